#include "scenario/key_suggestions.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <sstream>

#include "base/text.hpp"
#include "base/words.hpp"
#include "scenario/keys.hpp"
#include "scenario/manual.hpp"

namespace flatline::scenario {
namespace {

struct Guess {
  std::string_view word, key;
};

// If a word appears twice, the first key that the object's shape accepts is suggested.
constexpr std::array kGuesses{Guess{"latency", "delay"},
                              Guess{"packet_loss", "loss"},
                              Guess{"drop", "loss"},
                              Guess{"network", "link"},
                              Guess{"pause", "stall"},
                              Guess{"pauses", "stall"},
                              Guess{"gc", "stall"},
                              Guess{"freeze", "stall"},
                              Guess{"stalls", "stall"},
                              Guess{"crashes", "crash"},
                              Guess{"restart", "crash"},
                              Guess{"partitions", "partition"},
                              Guess{"netsplit", "partition"},
                              Guess{"failures", "faults"},
                              Guess{"events", "faults"},
                              Guess{"troubles", "faults"},
                              Guess{"grid", "sweep"},
                              Guess{"axes", "sweep"},
                              Guess{"heartbeat", "watch"},
                              Guess{"heartbeats", "watch"},
                              Guess{"protocol", "watch"},
                              Guess{"topology", "watch"},
                              Guess{"mesh", "all_to_all"},

                              Guess{"regions", "zones"},
                              Guess{"racks", "places"},
                              Guess{"period", "interval"},
                              Guess{"interval", "period"},
                              Guess{"duration", "length"},
                              Guess{"duration", "down"},
                              Guess{"length", "down"},
                              Guess{"downtime", "down"},
                              Guess{"rate", "mean_time_between"},
                              Guess{"mtbf", "mean_time_between"},
                              Guess{"start", "at"},
                              Guess{"nodes", "members"},
                              Guess{"from", "members"},
                              Guess{"to", "members"},
                              Guess{"distribution", "law"},
                              Guess{"distributions", "law"}};

/// What to write for any of `words` in an object of that shape. An empty shape stands for all.
struct KeyAdvice {
  std::string_view shape, words, instead;
};

constexpr std::array kAdvice{
    KeyAdvice{"link", "rtt", R"("round_trip")"},
    KeyAdvice{"watch", "ping pings",
              R"("pull", where a monitor pings and waits for each answer: "pull": {"from": )"
              R"("server", "to": "client", "interval": "25s", "timeout": "20s", "fall": 1}. )"
              R"(It needs no "detectors")"},
    KeyAdvice{"detector", "chen",
              R"("nfd_e", the detector of Chen, Toueg and Aguilera, whose alpha is )"
              R"("safety_margin": {"nfd_e": {"safety_margin": "100ms", "window": 1000}})"},
    KeyAdvice{
        "detector", "phi_accrual phiaccrual accrual phi",
        R"("phi_normal" for the published detector, or "phi_exponential" for that of )"
        R"(Cassandra. Take "phi_exponential" if heartbeats can be lost: "phi_normal" may trip )"
        R"(on a single lost one, unless it has a "min_deviation" of about half an interval. )"
        R"(There are also "phi_logistic", and "akka" and "cassandra" as in those products)"},
    KeyAdvice{"", "idle_timeout",
              R"(no such key, because flatline simulates no proxy. To keep only the settings that )"
              R"(an idle timeout of 60 s allows, write into "sweep": )"
              R"("where": "interval + timeout <= 60s")"}};

// Words for one thing. Each stands for the first of its group that is known where it is written.
constexpr std::string_view kMeans = "mean median average avg mu";
constexpr std::string_view kDeviations =
    "deviation sigma min_deviation stddev stdev std_dev std sd standard_deviation spread";
constexpr std::array<std::string_view, 10> kSynonyms{
    kMeans,
    kDeviations,
    "threshold phi_threshold phi_convict_threshold setting phi suspicion level",
    "timeout setting deadline ttl grace grace_period expiry heartbeat_timeout",
    "interval period heartbeat heartbeat_interval heartbeat_period frequency hz",
    "misses fall retries missed max_missed failures",
    "window window_size samples sample_size history",
    "safety_margin alpha",
    "loss loss_rate drop_rate",
    "normal gaussian gauss"};

bool is_among(std::string_view group, const std::string& word) {
  return (" " + std::string(group) + " ").find(" " + lower_case(word) + " ") != std::string::npos;
}

Duration time_or(const Node* value, Duration otherwise) {
  const bool is_time = value != nullptr && value->kind == Kind::text && parse_duration(value->text);
  return is_time ? parse_duration(value->text).value() : otherwise;
}

// The delay that netem means by "delay 20ms 5ms": uniform, unless it is given a table.
std::string varying_delay(const Node* jitter) {
  const Duration mean = milliseconds(20), reach = time_or(jitter, milliseconds(5));
  return R"("delay": {"uniform": [)" + in_quotes(format_duration(mean - std::min(mean, reach))) +
         ", " + in_quotes(format_duration(mean + reach)) + "]}";
}

bool is_protocol(std::string_view shape) {
  const std::span<const Key> protocols = keys_of("watch");
  return std::any_of(protocols.begin(), protocols.end(),
                     [&](const Key& key) { return key.shape == shape; });
}

enum class Wait : std::uint8_t { none, time, threshold, count };

// The kind of wait that people mean by a key.
Wait wait_named(const std::string& key) {
  if (is_among("misses retries fall max_missed failures failure_threshold", key))
    return Wait::count;
  if (is_among("threshold phi phi_threshold phi_convict_threshold", key)) return Wait::threshold;
  const bool is_time = lower_case(key).contains("timeout") ||
                       is_among("deadline ttl grace grace_period fail_after dead_after wait", key);
  return is_time ? Wait::time : Wait::none;
}

// A detector with the user's value. A bare number from 100 on is taken for milliseconds.
std::string detector_for(Wait kind, const Node& value) {
  const auto number = parse_number(value.text);
  if (kind == Wait::threshold)
    return R"({"phi_exponential": {"threshold": )" + (number ? value.text : "8") + "}}";
  if (kind == Wait::count)
    return R"({"missed_beats": {"misses": )" + (number ? value.text : "3") + "}}";
  const std::string time = number ? value.text + (number.value() < 100 ? "s" : "ms")
                                  : format_duration(time_or(&value, seconds(3)));
  return R"({"fixed_timeout": {"timeout": )" + in_quotes(time) + "}}";
}

// Says where a wait belongs that stands in a protocol: in the protocol's own key, or in a detector.
std::string home_of_wait(std::string_view protocol, const Node& object, const Member& wait) {
  const Wait kind = wait_named(wait.name);
  const Key* own = kind == Wait::time ? tuned_key(protocol, Tunes::answer_wait) : nullptr;
  if (own == nullptr) own = tuned_key(protocol, Tunes::wait);
  const Node* const style = object.find("style");
  if (own == nullptr || (style != nullptr && style->text == "cassandra"))
    return R"(it in "detectors", beside "watch": "detectors": [)" + detector_for(kind, wait.value) +
           "]";
  return in_quotes(own->name) + " in " + in_quotes(protocol) + ", which takes " +
         value_kind(own->takes).expected;
}

// The same for a wait, an interval or a detector that stands in "watch", or in its protocol.
std::string home_in_watch(std::string_view shape, const Node& object, const Member& member) {
  const bool is_wait = wait_named(member.name) != Wait::none;
  if (shape == "detector" && is_wait)
    return "it inside a detector: " + detector_for(wait_named(member.name), member.value);
  if (shape != "watch" && !is_protocol(shape)) return {};
  if (is_among("detector detectors", member.name))
    return R"("detectors" beside "watch": )" + example_of("detector");
  if (shape != "watch") {
    const Key* const interval = tuned_key(shape, Tunes::interval);
    if (member.name == "interval" && interval != nullptr) return in_quotes(interval->name);
    return is_wait ? home_of_wait(shape, object, member) : "";
  }
  for (const Member& other : object.members) {
    if (is_wait && is_protocol(other.name)) return home_of_wait(other.name, other.value, member);
  }
  return {};
}

// Says where a key belongs that was wrongly put at the top level of the file.
std::string home_of(std::string_view key) {
  if (find_key("fault", key) != nullptr)
    return R"(it in the list "faults": "faults": [{)" + example_of(key) + "}]";
  if (key == "interval" || key == "jitter") return R"(it in "watch": )" + example_of("watch");
  if (find_key("link", key) != nullptr) return R"(it in "link": )" + example_of("link");
  if (key == "timeout" || key == "threshold")
    return R"(it in "detectors": )" + example_of("detector");
  return {};
}

}  // namespace

std::string example_of(std::string_view shape) {
  if (shape == "watch") return R"("watch": {)" + example_of("push") + "}";
  if (shape == "fault") return R"("faults": [{)" + example_of("stall") + "}]";
  for (const Object& object : objects()) {
    if (object.heading.name == shape) return std::string(object.heading.example);
  }
  return {};
}

std::string_view key_meant_by(std::string_view word) {
  const auto found = std::find_if(kGuesses.begin(), kGuesses.end(),
                                  [&](const Guess& guess) { return guess.word == word; });
  return found == kGuesses.end() ? std::string_view() : found->key;
}

std::string name_meant(std::string_view word, const std::vector<std::string>& known) {
  const std::string small = lower_case(word);
  std::string nearest = std::ranges::contains(known, small) ? small : nearest_name(word, known);
  const std::size_t distance = edit_distance(small, lower_case(nearest));
  if (distance <= 1) return nearest;
  for (const std::string_view group : kSynonyms) {
    std::istringstream names(is_among(group, small) ? std::string(group) : "");
    for (std::string name; names >> name;) {
      if (std::ranges::contains(known, name)) return name;
    }
  }
  if (std::string key(key_meant_by(small)); std::ranges::contains(known, key)) return key;
  // With most letters changed it is another word: "phi" is no slip for "why".
  return 2 * distance <= word.size() || nearest.find(word) != std::string::npos ? nearest : "";
}

std::string instead_of_key(std::string_view shape, const Node& object, const Member& member) {
  const std::string& word = member.name;
  const bool is_link = shape == "link" || shape == "link_rule";
  if ((is_link || shape == "law") && (is_among(kMeans, word) || is_among(kDeviations, word)))
    return (is_link ? R"(a delay that varies: "delay": {)"
                    : "it inside a distribution, such as {") +
           example_of("law_normal") + "}";
  if (shape == "law" && is_among("min max from to low high", word))
    return R"(a range in place of the object, such as "20ms..40ms")";
  for (const KeyAdvice& advice : kAdvice) {
    const bool fits = advice.shape.empty() || advice.shape == (is_link ? "link" : shape);
    if (fits && is_among(advice.words, word)) return std::string(advice.instead);
  }
  if (is_protocol(shape) && word == "jitter") {
    return R"(none, because this protocol keeps the timers of its product; to vary when messages )"
           R"(arrive: "link": {)" +
           varying_delay(&member.value) + "}";
  }
  if (shape == "watch" && (word == "jitter" || word == "interval"))
    return R"(it inside the protocol: "watch": {"push": {..., )" + in_quotes(word) + ": ...}}";
  if (shape == "partition" && (word == "between" || word == "nodes" || word == "from"))
    return R"(the two sides as "a" and "b": )" + example_of("partition");
  if (shape == "link_rule" && (word == "between" || word == "a" || word == "b"))
    return R"("from" and "to": )" + example_of(shape);
  if ((word == "type" || word == "kind") &&
      (shape == "fault" || shape == "watch" || shape == "detector"))
    return "the kind as a key: " + example_of(shape);
  if (shape == "zones" && member.value.kind != Kind::text && object.find("round_trips") == nullptr)
    return R"(the nodes of each zone as a group in "nodes" or in "places", and then )" +
           example_of(shape);
  for (const Guess& guess : kGuesses) {
    if (guess.word == word && find_key(shape, guess.key) != nullptr) return in_quotes(guess.key);
  }
  // A slip of one letter is better told by the key that it misses.
  const auto is_near = [&](const Key& key) {
    return edit_distance(lower_case(word), std::string(key.name)) <= 1;
  };
  if (shape != "scenario")
    return std::ranges::any_of(keys_of(shape), is_near) ? "" : home_in_watch(shape, object, member);
  const std::string home = home_of(word);
  return home.empty() ? home_of(key_meant_by(word)) : home;
}

}  // namespace flatline::scenario
