#include "loading/completion.hpp"

#include <algorithm>
#include <variant>

#include "base/budgets.hpp"
#include "base/failure.hpp"
#include "base/text.hpp"
#include "base/words.hpp"
#include "init/starter_grid.hpp"
#include "loading/loading.hpp"
#include "rare/estimate.hpp"
#include "scenario/node.hpp"
#include "scenario/places.hpp"
#include "sim/uncertainty/knowledge.hpp"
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

std::string json_list(const init::Times& times) {
  std::vector<std::string> values;
  values.reserve(times.size());
  for (const Duration time : times) values.push_back(init::json_time(time));
  return "[" + joined(values, ", ") + "]";
}

// Adds the axes that neither the file nor an option has.
class Axes {
 public:
  Axes(Document document, const Overrides& overrides) : document_(std::move(document)) {
    std::vector<std::string> names;
    if (const scenario::Node* const axes = document_.root().find("sweep")) {
      for (const scenario::Member& axis : axes->members) names.push_back(axis.name);
    }
    for (const std::string& text : overrides.axes) names.push_back(text.substr(0, text.find('=')));
    for (const std::string& name : names) {
      if (const auto places = document_.places(name))
        taken_.insert(taken_.end(), places.value().begin(), places.value().end());
    }
  }

  bool add(const std::string& name, const std::string& values) {
    const auto places = document_.places(name);
    const auto is_taken = [&](const std::string& place) {
      return std::ranges::contains(taken_, place);
    };
    if (!places || std::ranges::any_of(places.value(), is_taken)) return false;
    put(name, values);
    return true;
  }
  void restrict_to(const std::string& where) {
    if (!where.empty() && document_.root().find("sweep")->find("where") == nullptr)
      put("where", scenario::in_quotes(where));
  }
  [[nodiscard]] const Document& document() const { return document_; }

 private:
  void put(const std::string& name, const std::string& value) {
    if (!has_key(document_, "sweep")) document_ = with_key(document_, "/sweep", "{}");
    document_ = with_key(document_, "/sweep/" + name, value);
  }

  Document document_;
  std::vector<std::string> taken_;
};

void add_other_wait(Axes& axes, const std::vector<scenario::Target>& targets) {
  std::optional<init::TimeAxis> wait = init::other_wait(axes.document(), targets);
  if (!wait) return;
  if (const std::optional<Duration> own = init::time_at(axes.document(), wait->name))
    wait->values.push_back(*own);
  std::ranges::sort(wait->values);
  wait->values.erase(std::unique(wait->values.begin(), wait->values.end()), wait->values.end());
  axes.add(wait->name, json_list(wait->values));
}

// The wait of phi_exponential grows in step with its threshold, and that of the others more slowly.
void add_thresholds(Axes& axes, const Scenario& own, const init::PushGrid& grid) {
  const auto places = axes.document().places("threshold");
  for (const scenario::DetectorEntry& one : own.detectors) {
    const std::string_view kind = one.info->name;
    const std::string name =
        places && places.value().size() == 1 ? "threshold" : one.label + ".threshold";
    if (kind == "phi_exponential") {
      axes.add(name, "[" + init::thresholds_beside(grid.timeouts, grid.intervals.front()) + "]");
    } else if (kind == "phi_normal") {
      axes.add(name, "[4, 8, 16, 50, 200, 1000]");
    } else if (kind.starts_with("phi_") || kind == "akka" || kind == "cassandra" ||
               kind == "hazelcast" || kind == "chitchat") {
      axes.add(name, "[4, 6, 8, 10, 12, 16]");
    }
  }
}

// What the length of the run depends on.
struct Workload {
  init::Times intervals;
  Duration longest_wait;
  double heartbeats = budget::kChosenRunHeartbeats;
};

Workload add_axes(Axes& axes, const Scenario& own, std::optional<Duration> limit) {
  const Duration interval = own.push.interval;
  const bool is_tcp = world::has_tcp(own.world);
  if (const auto* const pull = std::get_if<protocol::PullSettings>(&own.watch)) {
    const init::PingGrid grid = init::ping_grid(pull->interval, pull->asks.timeout, is_tcp, limit);
    axes.add("interval", json_list(grid.intervals));
    if (!is_tcp) axes.add("fall", "[1, 3, 5]");
    axes.add("timeout", json_list(grid.waits));
    return {grid.intervals, grid.waits.back(), grid.pings};
  }
  const init::PushGrid grid = init::push_grid(
      interval, init::time_at(axes.document(), "timeout").value_or(interval * init::kUsualMisses),
      is_tcp, limit);
  // Each group that is watched in its own way keeps its interval.
  const bool has_intervals =
      !axes.document().watches_in_several_ways() && axes.add("interval", json_list(grid.intervals));
  const bool has_timeouts = axes.add("timeout", json_list(grid.timeouts));
  add_thresholds(axes, own, grid);
  if (has_intervals && has_timeouts) axes.restrict_to(grid.where);
  return {grid.intervals, grid.timeouts.back()};
}

// Whether no protocol has a timeout of its own.
bool has_only_detectors(const Document& document) {
  const auto places = document.places("timeout");
  return places && std::ranges::all_of(places.value(), [](const std::string& place) {
           return place.starts_with("/detectors/");
         });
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

Document completed(Document document, const std::string& folder,
                   const scenario::ReadOptions& options, const Overrides& overrides) {
  if (document.root().kind != scenario::Kind::object) return document;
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
  const std::optional<Scenario> unjudged = without_judge(document, folder, options);
  if (unjudged) document = with_detectors(document, *unjudged);
  document = with_overrides(std::move(document), later);
  if (!unjudged && has_key(document, "duration")) return document;

  const Result<Scenario> outline = outline_of(document, folder, options);
  if (!outline) refuse(outline.problems(), document, folder, options);
  const Scenario& own = outline.value();
  Workload load{{own.push.interval},
                own.push.interval * 10,
                own.team ? budget::kChosenRunOfTeamMessages : budget::kChosenRunHeartbeats};
  if (overrides.grid_targets) {
    Axes axes(document, overrides);
    const std::vector<scenario::Target>& targets =
        init::time_limit_of(*overrides.grid_targets) ? *overrides.grid_targets : own.targets;
    const bool is_one_way = !document.watches_in_several_ways();
    if (!own.team && (is_one_way || has_only_detectors(document)))
      load = add_axes(axes, own, init::time_limit_of(targets));
    if (is_one_way) add_other_wait(axes, targets);
    document = axes.document();
  }
  if (has_key(document, "duration")) return document;
  const Duration length = init::run_length(load.intervals, static_cast<std::int64_t>(pairs_of(own)),
                                           load.longest_wait, load.heartbeats);
  const Duration usual = std::max(length, length_for_faults(document));
  return with_key(document, "/duration",
                  init::json_time(whole_periods(own, usual).value_or(usual)));
}

}  // namespace flatline::loading
