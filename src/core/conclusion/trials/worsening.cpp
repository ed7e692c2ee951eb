// Scales a scenario's faults, loss and delays, to try a setting in a worse world.
#include "conclusion/trials/worsening.hpp"

#include <algorithm>
#include <cmath>
#include <functional>
#include <map>
#include <set>

#include "random/exponential_times.hpp"
#include "rare/scripted.hpp"
#include "scenario/fault_facts.hpp"
#include "sim/uncertainty/duration_statistics.hpp"
#include "world/fault_list.hpp"

namespace flatline::conclusion {
namespace {

using qos::Cause;
using random::Distribution;
using world::FaultKind;
using Aspect = Margin::Aspect;
using ListedFault = world::FaultIn<world::Faults>;

constexpr double kSecondsOfMonth = 30 * 86400;
constexpr double kMostLoss = 0.9;          // where a factor would leave no message
constexpr std::size_t kMostOfOneKind = 3;  // More of them are taken together.

// Scales one value of a scenario in place. `apply` returns false if the result is invalid.
struct Scaler {
  Worsening what;
  std::function<bool(double factor)> apply;
  bool is_scheduled = false;
};

bool stretch(Duration& time, double factor) {
  const double ns = static_cast<double>(time.ns) * factor;
  if (ns > static_cast<double>(kLongestTime.ns) || (time.ns > 0 && ns < 1)) return false;
  time = Duration{std::llround(ns)};
  return true;
}

bool stretch(Distribution& distribution, double factor) {
  bool fits = stretch(distribution.value, factor) && stretch(distribution.second, factor) &&
              stretch(distribution.plus, factor);
  std::vector<std::int64_t> values = distribution.values.all();
  for (std::int64_t& ns : values) {
    Duration time{ns};
    fits = fits && stretch(time, factor);
    ns = time.ns;
  }
  distribution.values = std::move(values);
  for (Distribution::Component& part : distribution.mixture)
    fits = fits && stretch(part.of, factor);
  return fits && random::compile(distribution).ok();
}

double mean_seconds(const Distribution& distribution) {
  return sim::DurationStatistics(distribution).mean_s();
}

// Whether recurring crashes are a cause of false alarms like any other fault. In a team, that needs
// members that depend on each other's roles, or return too slowly.
bool crashes_do_harm(const scenario::Scenario& scenario) {
  return !scenario.team || scenario.team->whom() != protocol::TeamSettings::Watched::each_other ||
         rare::restarts_may_alarm(scenario, 0);
}

// A name for all faults of a kind, and their causes. Gray failures get neither.
Worsening worsening_of_kind(FaultKind kind) {
  const qos::FaultFacts& facts = scenario::facts_of_kind(kind);
  if (facts.cause_count == 0) return {};
  return {facts.noun.many, Aspect::rate, facts.causes(), std::nullopt, 0};
}

// The first node's group if `nodes` include all of it, and else that node.
std::string name_of_nodes(const world::Cluster& cluster, const std::vector<NodeId>& nodes) {
  const std::string node = cluster.name(nodes.front()), group = node.substr(0, node.find('/'));
  const std::set<NodeId> named(nodes.begin(), nodes.end());
  const auto is_among = [&](NodeId member) { return named.contains(member); };
  return std::ranges::all_of(cluster.find(group), is_among) ? group : node;
}

std::string struck_by(const world::Cluster& cluster, const ListedFault& fault) {
  if (fault.target != nullptr && !fault.target->places.empty()) {
    const std::string& place = fault.target->places.front().name;
    return fault.target->places.size() > 1 ? place.substr(0, place.find('/')) : place;
  }
  const std::vector<NodeId>& nodes = fault.target != nullptr     ? fault.target->nodes
                                     : fault.together != nullptr ? *fault.together
                                                                 : fault.sides->a;
  return nodes.empty() ? "nobody" : name_of_nodes(cluster, nodes);
}

// A repeated fault has to end before it comes again.
bool leaves_a_gap(const ListedFault& fault) {
  if (!fault.at) return true;
  if (fault.set_length != nullptr) return *fault.set_length < fault.repeat->every;
  return fault.length == nullptr || mean_seconds(*fault.length) < fault.repeat->every.seconds();
}

void add_fault(const ListedFault& fault, Worsening what, std::vector<Scaler>& out) {
  Distribution* const gaps =
      !fault.at && fault.variation->between ? &*fault.variation->between : nullptr;
  Duration* const gap = fault.at ? &fault.repeat->every : fault.mean_time_between;
  what.monthly = kSecondsOfMonth / (gaps != nullptr ? mean_seconds(*gaps) : gap->seconds());
  if (fault.silences())
    what.silence =
        fault.length != nullptr ? *fault.length : Distribution::constant(*fault.set_length);
  out.push_back({what,
                 [=](double factor) {
                   if (fault.at) fault.repeat->times = 0;
                   return (gaps != nullptr ? stretch(*gaps, 1 / factor)
                                           : stretch(*gap, 1 / factor)) &&
                          leaves_a_gap(fault);
                 },
                 fault.at.has_value()});
  if (fault.length == nullptr && fault.set_length == nullptr) return;
  what.aspect = Aspect::length;
  out.push_back({what, [=](double factor) {
                   return (fault.length != nullptr ? stretch(*fault.length, factor)
                                                   : stretch(*fault.set_length, factor)) &&
                          leaves_a_gap(fault);
                 }});
}

void add_faults(scenario::Scenario& scenario, std::vector<Scaler>& out) {
  std::vector<ListedFault> faults = list_of(scenario.world.faults);
  const bool has_crashes = crashes_do_harm(scenario);
  std::erase_if(faults, [&](const ListedFault& fault) {
    if (fault.kind == FaultKind::crash) return !has_crashes || fault.at || fault.is_timing_only;
    return worsening_of_kind(fault.kind).causes.empty() || !fault.recurs(scenario.duration);
  });
  std::map<FaultKind, std::set<std::string>> struck;
  for (const ListedFault& fault : faults)
    struck[fault.kind].insert(struck_by(scenario.world.cluster, fault));
  for (ListedFault& fault : faults) {
    for (world::RandomCrashes& crashes : scenario.world.faults.random_crashes) {
      if (&crashes.target == fault.target) fault.length = &crashes.down;
    }
    Worsening what = worsening_of_kind(fault.kind);
    if (const std::size_t count = struck[fault.kind].size(); count > 1 && count <= kMostOfOneKind)
      what.name += " of " + struck_by(scenario.world.cluster, fault);
    add_fault(fault, std::move(what), out);
  }
}

void add_bursts(world::GilbertElliott& bursts, std::vector<Scaler>& out) {
  const double good_s = bursts.laws ? mean_seconds(bursts.laws->good) : bursts.good_mean.seconds();
  Worsening what{"bursts of loss",
                 Aspect::rate,
                 {Cause::loss},
                 bursts.laws ? bursts.laws->bad : random::exponential_law(bursts.bad_mean),
                 kSecondsOfMonth / good_s};
  out.push_back({what, [&bursts](double factor) {
                   return bursts.laws ? stretch(bursts.laws->good, 1 / factor)
                                      : stretch(bursts.good_mean, 1 / factor);
                 }});
  what.aspect = Aspect::length;
  out.push_back({what, [&bursts](double factor) {
                   return bursts.laws ? stretch(bursts.laws->bad, factor)
                                      : stretch(bursts.bad_mean, factor);
                 }});
  if (bursts.loss_bad <= 0 || bursts.loss_bad >= 1) return;
  out.push_back({{.name = "loss within bursts",
                  .aspect = Aspect::level,
                  .causes = {Cause::loss},
                  .is_strength = true},
                 [&bursts](double factor) {
                   bursts.loss_bad = std::min(1.0, bursts.loss_bad * factor);
                   return true;
                 }});
}

// A delay that never varies makes no false alarm.
void add_delay(std::optional<Distribution>& delay, std::vector<Scaler>& out) {
  if (!delay || delay->family == random::Family::constant) return;
  out.push_back({{"delays", Aspect::length, {Cause::delay}, std::nullopt, 0},
                 [&delay](double factor) { return stretch(*delay, factor); }});
}

// How hard a fault strikes, where that is not its length.
void add_strengths(scenario::Scenario& scenario, std::vector<Scaler>& out) {
  const auto add = [&](const char* name, FaultKind kind, auto apply) {
    out.push_back({{.name = name,
                    .aspect = Aspect::length,
                    .causes = worsening_of_kind(kind).causes,
                    .is_strength = true},
                   apply});
  };
  const auto recurs = [](const world::Strikes& strikes) {
    return !strikes.at || strikes.repeat.every.ns > 0;
  };
  world::Faults& faults = scenario.world.faults;
  for (world::RandomCrashes& crash : faults.random_crashes) {
    if (crash.is_timing_only || !crash.slow_start || mean_seconds(*crash.slow_start) == 0) continue;
    add("slow starts", FaultKind::crash,
        [&crash](double factor) { return stretch(*crash.slow_start, factor); });
  }
  for (world::RouteChange& change : faults.route_changes) {
    if (!recurs(change.strikes)) continue;
    add("delays of changed routes", FaultKind::route_change,
        [&change](double factor) { return stretch(change.extra, factor); });
  }
  for (world::ClockStep& step : faults.clock_steps) {
    if (!recurs(step.strikes)) continue;
    add("clock steps", FaultKind::clock_step, [&step](double factor) {
      const bool is_back = step.by.ns < 0;
      Duration size = is_back ? -step.by : step.by;
      const bool fits = stretch(size, factor);
      step.by = is_back ? -size : size;
      return fits;
    });
  }
}

void add_link(world::LinkRule& rule, std::vector<Scaler>& out) {
  add_delay(rule.delay, out);
  if (!rule.loss) return;
  if (rule.loss->bursts) add_bursts(*rule.loss->bursts, out);
  double& steady = rule.loss->bursts ? rule.loss->bursts->loss_good : rule.loss->probability;
  if (steady <= 0 || steady >= 1) return;
  out.push_back({steady_loss(), [&steady](double factor) {
                   const bool fits = steady * factor < 1;
                   steady = fits ? steady * factor : std::max(steady, kMostLoss);
                   return fits;
                 }});
}

// REQUIRES: the scenario outlives the result.
std::vector<Scaler> scalers_of(scenario::Scenario& scenario) {
  std::vector<Scaler> out;
  add_faults(scenario, out);
  add_strengths(scenario, out);
  add_link(scenario.world.default_link, out);
  for (world::LinkRule& rule : scenario.world.links) add_link(rule, out);
  if (scenario.world.zones) add_delay(scenario.world.zones->jitter, out);
  return out;
}

bool is_random_silence(const Scaler& scaler) {
  return !scaler.is_scheduled && scaler.what.aspect == Aspect::rate && scaler.what.silence;
}

}  // namespace

Worsening steady_loss() {
  return {"loss", Aspect::level, {Cause::loss}, std::nullopt, 0};
}

std::vector<Worsening> random_silences_of(scenario::Scenario scenario) {
  std::vector<Worsening> out;
  for (const Scaler& scaler : scalers_of(scenario)) {
    if (is_random_silence(scaler)) out.push_back(scaler.what);
  }
  return out;
}

void come_more_often(scenario::Scenario& scenario, double factor,
                     const std::vector<bool>& selected) {
  if (factor == 1) return;
  std::size_t place = 0;
  for (const Scaler& scaler : scalers_of(scenario)) {
    const bool is_random = !scaler.is_scheduled && !scaler.what.is_strength;
    const bool is_taken = selected.empty() ? is_random && scaler.what.aspect != Aspect::length
                                           : is_random_silence(scaler) && place < selected.size() &&
                                                 selected[place++];
    if (is_taken) scaler.apply(factor);
  }
}

std::vector<Worsening> worsenings_of(const scenario::Scenario& scenario) {
  scenario::Scenario copy = scenario;
  std::vector<Worsening> out;
  for (const Scaler& scaler : scalers_of(copy)) {
    if (!std::ranges::contains(out, scaler.what)) out.push_back(scaler.what);
  }
  return out;
}

void add_unchangeable(const scenario::Scenario& scenario, std::vector<std::string>& names) {
  const auto add = [&](const std::string& name) {
    if (!std::ranges::contains(names, name)) names.push_back(name);
  };
  world::Model model = scenario.world;
  for (const ListedFault& fault : list_of(model.faults)) {
    const std::string kind = worsening_of_kind(fault.kind).name;
    if (fault.kind == FaultKind::crash) {
      if (fault.at && fault.repeat->every.ns > 0 && crashes_do_harm(scenario))
        add("crashes at set times");
    } else if (!kind.empty() && !fault.recurs(scenario.duration) && fault.repeat->every.ns > 0 &&
               fault.repeat->times > 1)
      add(kind + " with \"times\"");
  }
  model.links.push_back(model.default_link);
  for (const world::LinkRule& rule : model.links) {
    if (rule.stretches)
      add(rule.stretches->sender_stalls || rule.stretches->monitor_stalls ? "recorded pauses"
                                                                          : "recorded slow times");
  }
}

bool worsen(scenario::Scenario& scenario, const Worsening& worsening, double factor) {
  return std::ranges::all_of(scalers_of(scenario), [&](const Scaler& scaler) {
    return scaler.what != worsening || scaler.apply(factor);
  });
}

bool worsen_faults(scenario::Scenario& scenario, double factor) {
  return std::ranges::all_of(scalers_of(scenario), [&](const Scaler& scaler) {
    return !scaler.what.recurs() || scaler.apply(factor);
  });
}

bool scale_delays(world::Model& model, double factor) {
  const auto scale = [&](auto& delay) { return !delay || stretch(*delay, factor); };
  bool fits = scale(model.default_link.delay);
  for (world::LinkRule& rule : model.links) fits = fits && scale(rule.delay);
  if (!model.zones) return fits;
  for (Duration& delay : model.zones->one_way)
    fits = fits && (delay == world::Zones::kNotMeasured || stretch(delay, factor));
  return fits && scale(model.zones->jitter);
}

}  // namespace flatline::conclusion
