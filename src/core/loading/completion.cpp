#include "loading/completion.hpp"

#include <algorithm>

#include "base/budgets.hpp"
#include "base/failure.hpp"
#include "base/text.hpp"
#include "init/starter_grid.hpp"
#include "loading/loading.hpp"
#include "rare/estimate.hpp"
#include "scenario/axis_places.hpp"
#include "scenario/keys.hpp"
#include "scenario/node.hpp"
#include "scenario/places.hpp"
#include "sim/uncertainty/knowledge.hpp"
#include "sweep/dial.hpp"
#include "world/link_rules.hpp"

namespace flatline::loading {
namespace {

using scenario::Document;
using scenario::Scenario;

// Phi fills its window before the run is measured, which takes long with many pairs.
constexpr std::size_t kMostPairsForLongWindow = 300;

Document with_key(const Document& document, const std::string& pointer, const std::string& value) {
  return value_or_fail(document.with(pointer, value, document.file()), kInvalid);
}

bool has_key(const Document& document, const char* key) {
  return document.root().find(key) != nullptr;
}

// The scenario as far as it is known, without its axes.
Result<Scenario> outline_of(Document document, const std::string& folder,
                            scenario::ReadOptions options) {
  if (!has_key(document, "duration")) document = with_key(document, "/duration", "365d");
  options.sweep = false;
  return scenario::read_scenario(document, folder, options);
}

// Refuses with the problems that the added keys have not solved. Their words are those of the file
// as it is written, where a misspelt key still leads to the missing one.
[[noreturn]] void refuse(Problems left, const Document& written, const std::string& folder,
                         const scenario::ReadOptions& options) {
  const Result<Scenario> read = scenario::read_scenario(written, folder, options);
  for (Problem& problem : left) {
    if (read || problem.pointer.empty()) continue;
    const auto own = std::ranges::find(read.problems(), problem.pointer, &Problem::pointer);
    if (own != read.problems().end() && own->kind == Problem::Kind::unknown_name) problem = *own;
  }
  fail(kInvalid, left);
}

// The outline of a scenario that needs detectors and has none. Empty for any other.
std::optional<Scenario> without_judge(const Document& document, const std::string& folder,
                                      const scenario::ReadOptions& options) {
  if (has_key(document, "detectors") || outline_of(document, folder, options)) return std::nullopt;
  Result<Scenario> judged =
      outline_of(with_key(document, "/detectors", R"([{"fixed_timeout": {"timeout": "1d"}}])"),
                 folder, options);
  if (judged) return std::move(judged).value();
  if (std::ranges::count(judged.problems(), "/detectors", &Problem::pointer) > 0)
    return std::nullopt;
  refuse(judged.problems(), document, folder, options);
}

std::size_t pairs_of(const Scenario& own) {
  return own.push.from.size() * (own.team ? init::kUsualMisses : own.push.most_monitors());
}

Document with_detectors(const Document& document, const Scenario& own) {
  const std::string window = pairs_of(own) <= kMostPairsForLongWindow ? "1000" : "100";
  const std::string both = R"([{"fixed_timeout": {"timeout": )" +
                           init::json_time(own.push.interval * init::kUsualMisses) +
                           R"(}}, {"phi_exponential": {"threshold": 8, "window": )" + window +
                           "}}]";
  return with_key(with_key(document, "/detectors", both), "/current", "none");
}

// The protocols of a scenario, each with its JSON pointer.
std::vector<std::pair<const scenario::Member*, std::string>> protocols_in(
    const Document& document) {
  std::vector<std::pair<const scenario::Member*, std::string>> out;
  const auto add = [&](const scenario::Node* way, const std::string& place) {
    if (way == nullptr || way->kind != scenario::Kind::object || way->members.size() != 1) return;
    const scenario::Member& protocol = way->members.front();
    out.emplace_back(&protocol, scenario::child(place, std::string_view(protocol.name)));
  };
  const scenario::Node* const ways = scenario::swept_ways(document.root());
  add(document.root().find("watch"), "/watch");
  for (std::size_t w = 0; ways != nullptr && w < ways->members.size(); ++w)
    add(&ways->members[w].value, scenario::child("/sweep/watch", w));
  return out;
}

// A stand-in only has to be valid, because the search replaces it.
std::string stand_in_for(const scenario::Member& protocol) {
  constexpr std::int64_t kIntervals = 15;
  const scenario::Key* const key = scenario::tuned_key(protocol.name, Tunes::interval);
  const scenario::Node* const own = key != nullptr ? protocol.value.find(key->name) : nullptr;
  const auto interval = parse_duration(own != nullptr ? own->text : "");
  return format_duration((interval ? interval.value() : seconds(1)) * kIntervals);
}

// Whether the protocol is valid only with a wait, as gossip is in one of its styles.
bool needs_wait(const Document& document, const scenario::Member& protocol, const std::string& wait,
                const std::string& folder, const scenario::ReadOptions& options) {
  const std::string way =
      "{" + scenario::in_quotes(protocol.name) + ":" + json_of(protocol.value) + "}";
  const Document alone = with_key(document.without("/sweep"), "/watch", way);
  const auto problems = [&](const Document& one) {
    const Result<Scenario> read = outline_of(one, folder, options);
    return read ? 0 : std::ranges::count_if(read.problems(), [](const Problem& problem) {
      return problem.pointer.starts_with("/watch");
    });
  };
  const auto filled =
      alone.with("/watch/" + protocol.name + "/" + wait, stand_in_for(protocol), "");
  return filled && problems(alone) > 0 && problems(filled.value()) == 0;
}

void add_protocol_waits(Completed& out, const std::string& folder,
                        const scenario::ReadOptions& options) {
  const Document written = out.document;
  for (const auto& [protocol, place] : protocols_in(written)) {
    const scenario::Key* const key = scenario::tuned_key(protocol->name, Tunes::wait);
    if (key == nullptr || protocol->value.find(key->name) != nullptr ||
        !needs_wait(written, *protocol, std::string(key->name), folder, options))
      continue;
    out.chosen.push_back(scenario::child(place, key->name));
    out.document = with_key(out.document, out.chosen.back(), stand_in_for(*protocol));
  }
}

void add_detector_waits(Completed& out) {
  const Document written = out.document;
  const scenario::Node* const list = written.root().find("detectors");
  for (std::size_t d = 0; list != nullptr && d < list->members.size(); ++d) {
    for (const scenario::Member& kind : list->members[d].value.members) {
      const detect::DetectorInfo* const info = detect::find_detector(kind.name);
      const auto at = info != nullptr && kind.value.kind == scenario::Kind::object
                          ? sweep::dial_of(*info)
                          : std::nullopt;
      if (!at) continue;
      const detect::ParameterInfo& dial = info->parameters[*at];
      // An unknown key may be the wait, misspelt.
      const auto is_unknown = [&](const scenario::Member& one) {
        return !std::ranges::contains(info->parameters, one.name, &detect::ParameterInfo::name);
      };
      if (dial.default_value || dial.optional || kind.value.find(dial.name) != nullptr ||
          std::ranges::any_of(kind.value.members, is_unknown))
        continue;
      out.chosen.push_back(scenario::child("/detectors", d) + "/" + kind.name + "/" + dial.name);
      const bool is_share = dial.max > 0 && dial.max <= 1;
      out.document = with_key(out.document, out.chosen.back(),
                              dial.type == detect::ParameterType::duration ? "15s"
                              : is_share                                   ? "0.99"
                                                                           : "8");
    }
  }
}

// Only a wait that the user wrote, or a real product's default, makes a current setting.
bool has_current_wait(const Completed& out, const Document& written, const Scenario& own) {
  const auto is_first = [](const std::string& place) { return place.starts_with("/detectors/0/"); };
  if (!own.detectors.front().by_protocol) return std::ranges::none_of(out.chosen, is_first);
  const scenario::Member& protocol = written.root().find("watch")->members.front();
  const scenario::Key* const wait = scenario::tuned_key(protocol.name, Tunes::wait);
  if (wait == nullptr || wait->tunes == Tunes::shipped_wait) return true;
  const scenario::Node* const value = protocol.value.find(wait->name);
  const scenario::Key* const answer = scenario::tuned_key(protocol.name, Tunes::answer_wait);
  return (value != nullptr && is_single_ping(own) ? protocol.value.find(answer->name) : value) !=
         nullptr;
}

// Twice the time until the last fault with a set time begins, so that its effects are in the run.
Duration length_for_faults(const Document& document) {
  Duration last{};
  const scenario::Node* const faults = document.root().find("faults");
  if (faults == nullptr) return last;
  for (const scenario::Member& fault : faults->members) {
    for (const scenario::Member& kind : fault.value.members) {
      Duration end{};
      for (const char* key : {"at", "length", "recover_after"}) {
        const scenario::Node* const node = kind.value.find(key);
        if (const auto time = parse_duration(node != nullptr ? node->text : ""))
          end += time.value();
      }
      if (kind.value.find("at") != nullptr) last = std::max(last, end);
    }
  }
  return last.ns == 0 ? last : init::round_above(last * 2);
}

// Without an estimate, only whole periods give the rate of faults at set times. Empty if there are
// none, or if they would take far longer than a run of the `usual` length.
std::optional<Duration> whole_periods(const Scenario& own, Duration usual) {
  constexpr std::int64_t kMostTimesUsual = 50;
  const Duration period = sim::period_of_timetable(own);
  if (period.ns == 0 || period / kMostTimesUsual > usual || rare::obstacle_in(own).empty())
    return std::nullopt;
  return period * ((usual.ns - 1) / period.ns + 1);
}

}  // namespace

bool is_single_ping(const Scenario& scenario) {
  const auto* const pull = std::get_if<protocol::PullSettings>(&scenario.watch);
  return pull != nullptr && pull->fall == 1 && world::has_tcp(scenario.world);
}

Duration chosen_duration(const Document& document, const Scenario& own,
                         const std::vector<Duration>& intervals, Duration longest_wait,
                         bool is_swept) {
  // Each ping over UDP is an event of its own.
  const bool has_udp_pings = is_swept && own.push.asks && !world::has_tcp(own.world);
  const double heartbeats = own.team        ? budget::kChosenRunOfTeamMessages
                            : has_udp_pings ? budget::kChosenRunOfUdpPings
                                            : budget::kChosenRunHeartbeats;
  const Duration length = init::run_length(intervals, static_cast<std::int64_t>(pairs_of(own)),
                                           longest_wait, heartbeats);
  const Duration usual = std::max(length, length_for_faults(document));
  return whole_periods(own, usual).value_or(usual);
}

void choose_duration(LoadedScenario& loaded) {
  const Scenario& own = loaded.scenario;
  const Duration length =
      chosen_duration(loaded.document, own, {own.push.interval}, own.push.interval * 10, false);
  if (length > own.duration)
    loaded.document = with_key(loaded.document, "/duration", init::json_time(length));
  loaded.chosen.emplace_back("/duration");
  read_again(loaded);
}

Completed completed(Document document, const std::string& folder,
                    const scenario::ReadOptions& options, const Overrides& overrides) {
  if (document.root().kind != scenario::Kind::object) return {document};
  // A --set may name a key of a detector that is not chosen yet.
  std::vector<std::string> later;
  for (const std::string& text : overrides.set) {
    const std::string key = in_scenario_words(text).first;
    if (!has_key(document, "detectors") && !document.watches_in_several_ways() && key != "nodes" &&
        !document.places(key)) {
      later.push_back(text);
    } else {
      document = with_overrides(std::move(document), {text});
    }
  }
  Completed out{document};
  if (overrides.may_lack_waits) {
    add_protocol_waits(out, folder, options);
    add_detector_waits(out);
  }
  if (const std::optional<Scenario> unjudged = without_judge(out.document, folder, options)) {
    out.document = with_detectors(out.document, *unjudged);
    out.chosen.insert(out.chosen.end(), {"/detectors", "/current"});
  }
  out.document = with_overrides(std::move(out.document), later);
  if (out.chosen.empty() && has_key(out.document, "duration")) return out;

  const Result<Scenario> outline = outline_of(out.document, folder, options);
  if (!outline) refuse(outline.problems(), out.document, folder, options);
  const Scenario& own = outline.value();
  if (overrides.may_lack_waits && !has_key(out.document, "current") &&
      !has_current_wait(out, document, own)) {
    out.document = with_key(out.document, "/current", "none");
    out.chosen.emplace_back("/current");
  }
  if (has_key(out.document, "duration")) return out;
  const Duration length =
      chosen_duration(out.document, own, {own.push.interval}, own.push.interval * 10, false);
  out.document = with_key(out.document, "/duration", init::json_time(length));
  out.chosen.emplace_back("/duration");
  return out;
}

}  // namespace flatline::loading
