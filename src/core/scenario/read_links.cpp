// Links: what goes together in one of them, and what several share.

#include <map>

#include "base/text.hpp"
#include "scenario/resolve.hpp"
#include "scenario/shapes_links.hpp"

namespace flatline::scenario {

bool read_into(Context& context, const Spot& spot, const KeyInfo&, world::Loss& out) {
  if (spot.node->kind != Kind::object) {
    const auto probability = number_at(context, spot);
    if (!probability) return false;
    out.probability = *probability;
    return (*probability >= 0 && *probability <= 1) ||
           context.refuse(spot, describe(*spot.node) + " is not a probability",
                          "a number from 0 to 1");
  }
  Fields fields(context, spot, kLoss);
  const std::vector<std::string> named = fields.chosen(1);
  const std::string kinds = list_of(key_names("loss"));
  if (named.size() > 1)
    return context.refuse(spot,
                          "the loss names several processes: \"gilbert_elliott\", \"alternating\"",
                          "exactly one of " + kinds);
  if (named.empty() && fields.all_known())
    context.refuse(spot, "the loss names no process", "a number from 0 to 1, or " + kinds);
  if (named.empty()) return false;
  out.bursts.emplace();
  const auto read = [&](const auto& shape) {
    if (shape.heading.name == named.front())
      Fields(context, fields.get(named.front()), shape).read(shape, *out.bursts);
  };
  read(kGilbertElliott);
  read(kAlternating);
  return true;
}

namespace {

class LinkReader {
 public:
  explicit LinkReader(Context& context) : context_(context) {}

  /// An object that has the keys of a link.
  template <typename Shape>
  void read(const Spot& spot, const Shape& shape, world::LinkRule& rule) {
    const std::size_t before = context_.problems().size();
    Fields fields(context_, spot, shape);
    fields.read(shape, rule);
    if (!fields.valid()) return;
    read_round_trip(fields, rule);
    read_jitter(fields, rule);
    if (fields.has("stretches")) check_stretches(fields, rule);
    if (rule.queue && rule.queue->bytes_per_second == 0)
      rule.queue->shared.clear();  // there is none
    if (context_.problems().size() == before) check_shared(spot, rule);
  }

 private:
  /// The document has made a delay of every round trip that is right.
  void read_round_trip(Fields& fields, world::LinkRule& rule) {
    const auto round_trip = fields.value<Duration>("round_trip");
    if (fields.has("round_trip") && fields.has("delay")) {
      context_.refuse(fields.get("round_trip"), R"(the link has both "delay" and "round_trip")",
                      "one of them, because the round trip is twice the delay");
    } else if (round_trip) {
      rule.delay = Distribution::constant(*round_trip / 2);
    }
  }

  void read_jitter(Fields& fields, world::LinkRule& rule) {
    const bool is_default = fields.spot().pointer == "/link";
    const std::optional<Duration> own = fields.value<Duration>("jitter");
    if (is_default) default_jitter_ = own;
    const Spot delay = fields.get("delay");
    if (delay && context_.has_problem_at(delay.pointer)) return;
    if (!delay) {
      if (own && !fields.has("round_trip") && fields.all_known())
        context_.refuse(fields.get("jitter"), "the link has no delay that could vary",
                        R"("delay" or "round_trip" beside "jitter")");
      return;
    }
    const Duration jitter = (fields.has("jitter") ? own : default_jitter_).value_or(Duration{});
    if (jitter.ns == 0 || !rule.delay) return;
    const Spot spot = own ? fields.get("jitter") : delay;
    const Duration mean = rule.delay->value + rule.delay->plus;
    if (rule.delay->family != random::Family::constant) {
      if (own)
        context_.refuse(spot, "the delay is a distribution, so it varies already",
                        R"(a constant delay such as "20ms", or no "jitter")");
    } else if (jitter > mean) {
      context_.refuse(spot,
                      "the jitter of " + format_duration(jitter) + (own ? "" : " in \"link\"") +
                          " exceeds the one-way delay of " + format_duration(mean),
                      "a \"jitter\" of at most " + format_duration(mean) + " here");
    } else {
      rule.delay = Distribution::constant(mean - jitter);
      rule.delay->family = random::Family::uniform;
      rule.delay->second = mean + jitter;
    }
  }

  void check_shared(const Spot& spot, const world::LinkRule& rule) {
    if (rule.loss && rule.loss->bursts && !rule.loss->bursts->shared.empty()) {
      const Member process = bursts_node(*rule.loss->bursts).members.front();
      const auto& times = process.value.members;
      share(spot.find("loss").find(process.name), rule.loss->bursts->shared, "state",
            "has other times", "times",
            process.name + json_of(times[0].value) + json_of(times[1].value));
    }
    if (rule.queue && !rule.queue->shared.empty()) {
      share(spot.find("queue"), rule.queue->shared, "queue", "is another", "values",
            json_of(object_of({}, kShape<world::Queue>, *rule.queue)));
    }
  }

  /// What links give one name is one thing, so they say the same of it.
  void share(const Spot& spot, const std::string& name, const std::string& what,
             const std::string& differs, const std::string& terms, const std::string& said) {
    const auto [found, is_new] =
        shared_.emplace(std::pair(what, name), std::pair(said, spot.pointer));
    if (is_new || found->second.first == said) return;
    context_.refuse(
        spot.find("shared"),
        "the " + what + " " + in_quotes(name) + " " + differs + " at " + found->second.second,
        "the same " + terms + " wherever it is shared");
  }

  void check_stretches(Fields& fields, const world::LinkRule& rule) {
    const bool has_delay = fields.has("delay");
    const bool has_stalls =
        rule.stretches && (rule.stretches->sender_stalls || rule.stretches->monitor_stalls);
    const bool is_recorded = rule.delay && rule.delay->family == random::Family::empirical;
    // A delay that cannot be read has its own problem.
    if (!has_delay || (rule.delay && !is_recorded && !has_stalls)) {
      context_.refuse(fields.get("stretches"), "there are no recorded delays to take in stretches",
                      "beside it \"delay\": {\"empirical\": FILE}");
    }
    if (has_stalls) check_stalls(fields.get("stretches"), rule, is_recorded);
    if (rule.correlation_time.value_or(Duration{}).ns > 0) {
      context_.refuse(fields.get("stretches"),
                      "\"stretches\" does not go with \"correlation_time\"", "one of them");
    }
  }

  /// They belong to the recorded values, one to each.
  void check_stalls(const Spot& spot, const world::LinkRule& rule, bool is_recorded) {
    std::size_t places = is_recorded ? rule.delay->values.size() : 0;
    const auto check = [&](const char* key, const std::optional<random::Distribution>& stalls) {
      if (!stalls) return;
      if (stalls->family != random::Family::empirical || stalls->plus.ns != 0) {
        context_.refuse(spot.find(key), "stalls of a record are no distribution",
                        "{\"empirical\": FILE}, with a value for each of the recorded ones");
        return;
      }
      if (places == 0) places = stalls->values.size();
      if (stalls->values.size() == places) return;
      context_.refuse(spot.find(key),
                      in_quotes(stalls->file) + " has " + std::to_string(stalls->values.size()) +
                          " values, and the record " + std::to_string(places),
                      "as many");
    };
    check("sender_stalls", rule.stretches->sender_stalls);
    check("monitor_stalls", rule.stretches->monitor_stalls);
  }

  Context& context_;
  std::optional<Duration> default_jitter_;
  /// By kind and name: what was said of it, and where.
  std::map<std::pair<std::string, std::string>, std::pair<std::string, std::string>> shared_;
};

}  // namespace

void read_links(Fields& scenario, world::Model& model) {
  Context& context = scenario.context();
  LinkReader reader(context);
  world::LinkRule& standard = model.default_link;
  standard = standard_link();
  if (const Spot spot = scenario.get("link")) reader.read(spot, kLink, standard);
  if (standard.transport == world::Transport::tcp && !standard.tcp) standard.tcp = world::Tcp{};
  const Spot list = scenario.get("links");
  if (!list || !is_list(context, list, 0)) return;
  for (std::size_t i = 0; i < list.node->members.size(); ++i)
    reader.read(list.at(i), kShape<world::LinkRule>, model.links.emplace_back());
}

}  // namespace flatline::scenario
