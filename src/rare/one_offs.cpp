#include "flatline/rare/one_offs.hpp"

#include <algorithm>
#include <array>
#include <string_view>

#include "flatline/base/evenly.hpp"
#include "flatline/base/text.hpp"
#include "flatline/random/kept_laws.hpp"
#include "flatline/sim/run.hpp"
#include "flatline/world/fault_list.hpp"
#include "rare/groups.hpp"

namespace flatline::rare {
namespace {

using scenario::JudgedSetting;
using scenario::Scenario;
using world::FaultKind;
using Fault = world::FaultIn<world::Faults>;

// Pairs that a fault is tried on. They differ in where its beginning falls between two heartbeats.
constexpr std::size_t kPairs = 32;
constexpr double kLongestInIntervals = 1e5;

// In the order of FaultKind.
constexpr std::array<std::string_view, 8> kNames{"crash",        "stall",        "partition",
                                                 "hold_up",      "route_change", "overload",
                                                 "gray_failure", "clock_step"};

// During these a suspicion is right.
bool is_failure(const Fault& fault) {
  return fault.kind == FaultKind::crash || fault.kind == FaultKind::gray_failure;
}

bool is_one_off(const Fault& fault) {
  return fault.at && (fault.repeat->every.ns == 0 || fault.repeat->times != 0);
}

template <typename Keeps>
void keep_only(world::Faults& faults, const Keeps& keeps) {
  const std::vector<Fault> all = list_of(faults);
  for (std::size_t f = all.size(); f-- > 0;) {
    if (!keeps(f, all[f])) all[f].remove();
  }
}

bool holds(const std::vector<NodeId>& nodes, NodeId node) {
  return std::find(nodes.begin(), nodes.end(), node) != nodes.end();
}

bool strikes(const Fault& fault, NodeId node) {
  if (fault.together != nullptr) return holds(*fault.together, node);
  if (fault.target == nullptr) return false;
  return holds(fault.target->nodes, node) ||
         std::any_of(fault.target->places.begin(), fault.target->places.end(),
                     [&](const world::Place& place) { return holds(place.nodes, node); });
}

// Some senders that the fault strikes itself, and some that it concerns in another way.
std::vector<std::size_t> senders_for(const Fault& fault, const protocol::PushSettings& push) {
  std::array<std::vector<std::size_t>, 2> concerned;
  for (std::size_t s = 0; s < push.from.size(); ++s) {
    const NodeId sender = push.from[s];
    const std::vector<NodeId> monitors = push.monitors_of(s);
    const auto any = [&](const auto& is) {
      return std::any_of(monitors.begin(), monitors.end(), is);
    };
    const auto cuts = [&](const std::vector<NodeId>& own, const std::vector<NodeId>& other) {
      return holds(own, sender) && any([&](NodeId monitor) { return holds(other, monitor); });
    };
    if (fault.sides != nullptr ? cuts(fault.sides->a, fault.sides->b)
                               : strikes(fault, sender) && !monitors.empty())
      concerned[0].push_back(s);
    else if (fault.sides != nullptr ? cuts(fault.sides->b, fault.sides->a)
                                    : any([&](NodeId monitor) { return strikes(fault, monitor); }))
      concerned[1].push_back(s);
  }
  std::vector<std::size_t> out;
  const std::size_t most = std::max<std::size_t>(2, kPairs / push.most_monitors());
  for (const std::vector<std::size_t>& senders : concerned) {
    for (const std::size_t i : evenly(senders.size(), most)) out.push_back(senders[i]);
  }
  return out;
}

Duration longest_of(const Fault& fault) {
  if (fault.set_length != nullptr) return *fault.set_length;
  if (fault.length == nullptr) return {};
  return {random::compile(*fault.length).value().max_ns()};
}

// The rows of a tally that the only fault of a scenario trips.
std::vector<bool> rows_tripped(Scenario alone, const std::vector<JudgedSetting>& settings,
                               Duration warm_up, Duration patience) {
  const Fault fault = list_of(alone.world.faults).front();
  const Duration interval = alone.push.interval;
  // The fault comes sooner by whole intervals, so it meets the heartbeats as in the ordinary run.
  *fault.set_time = interval + Duration{fault.at->ns % interval.ns};
  const Duration lasts =
      std::min(longest_of(fault), time_of(kLongestInIntervals * interval.seconds()));
  alone.duration = lasts + time_of(3 * (patience + interval * 3).seconds());
  alone.replications = qos::BatchPlan::kBatches;
  Scenario without = alone;
  without.world.faults = {};
  const sim::PreparedWorld struck(alone, warm_up, 0, false), spared(without, warm_up, 0, false);
  std::vector<bool> tripped;
  for (const std::size_t sender : senders_for(fault, alone.push)) {
    const sim::Block block{0, sender, sender + 1};
    const qos::Tally with = sim::run_steered(struck, settings, block, nullptr);
    const qos::Tally calm = sim::run_steered(spared, settings, block, nullptr);
    tripped.resize(with.rows.size());
    for (std::size_t row = 0; row < with.rows.size(); ++row) {
      const auto& causes = with.rows[row].causes;
      const std::int64_t alarms = with.rows[row].batches.front().mistakes;
      // Links cause these by themselves, but a route change shows as delay too.
      const std::int64_t of_links = causes[static_cast<std::size_t>(qos::Cause::loss)] +
                                    causes[static_cast<std::size_t>(qos::Cause::delay)];
      if (alarms > std::min(of_links, calm.rows[row].batches.front().mistakes)) tripped[row] = true;
    }
  }
  return tripped;
}

}  // namespace

Scenario steady_part(Scenario scenario) {
  keep_only(scenario.world.faults, [](std::size_t, const Fault& fault) {
    return !is_failure(fault) && !is_one_off(fault);
  });
  return scenario;
}

std::optional<Duration> last_set_time(const world::Faults& faults) {
  std::optional<Duration> last;
  for (const auto& fault : list_of(faults)) last = std::max(last, fault.at);
  return last;
}

std::vector<std::vector<std::string>> tripped_by(const Scenario& scenario,
                                                 const std::vector<JudgedSetting>& settings,
                                                 Duration warm_up) {
  std::vector<std::vector<std::string>> out(
      sim::rows_of(settings, sim::has_several_monitors(scenario.push)).size());
  const random::KeptLaws kept;
  world::Faults faults = scenario.world.faults;
  const std::vector<Fault> all = list_of(faults);
  std::optional<Duration> patience;
  for (std::size_t f = 0; f < all.size(); ++f) {
    if (is_failure(all[f]) || !is_one_off(all[f])) continue;
    if (!patience) {
      const Scenario steady = steady_part(scenario);
      const std::vector<Duration> each = patience_of(steady, classes_of(steady), settings);
      patience = *std::max_element(each.begin(), each.end());
    }
    Scenario alone = scenario;
    keep_only(alone.world.faults, [f](std::size_t other, const Fault&) { return other == f; });
    const std::string name = std::string(kNames[static_cast<std::size_t>(all[f].kind)]) + " at " +
                             format_duration(*all[f].at);
    const std::vector<bool> tripped = rows_tripped(std::move(alone), settings, warm_up, *patience);
    for (std::size_t row = 0; row < tripped.size(); ++row) {
      if (tripped[row] && std::find(out[row].begin(), out[row].end(), name) == out[row].end())
        out[row].push_back(name);
    }
  }
  return out;
}

}  // namespace flatline::rare
