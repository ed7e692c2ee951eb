// Given the length L of a shared fault, its n nodes err independently, each with a chance p(L). One
// node that goes through many occurrences of that length measures p(L). Then
//   restarts = occurrences * sum over L of chance(L) * (1 - (1 - p(L))^n).
#include "conclusion/costs/restarts.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <ranges>
#include <set>
#include <tuple>

#include "base/budgets.hpp"
#include "base/portable.hpp"
#include "base/rates.hpp"
#include "base/time_units.hpp"
#include "conclusion/trials/rerun.hpp"
#include "rare/senders.hpp"
#include "rare/tails.hpp"
#include "scenario/fault_facts.hpp"
#include "scenario/node_sample.hpp"
#include "sim/uncertainty/knowledge.hpp"
#include "world/fault_list.hpp"
#include "world/link_rules.hpp"
#include "world/own_cuts.hpp"

namespace flatline::conclusion {
namespace {

using Fault = world::FaultIn<world::Faults>;
using Cells = std::vector<std::size_t>;

// Tells which parts of a fault concern several watched nodes.
class Sharing {
 public:
  explicit Sharing(const scenario::Scenario& scenario)
      : faults_(scenario.world.faults),
        monitors_(scenario.push.to.begin(), scenario.push.to.end()),
        watched_(scenario.push.from.begin(), scenario.push.from.end()) {}

  [[nodiscard]] bool is_shared(const Fault& fault) const {
    if (fault.kind == world::FaultKind::gray_failure || fault.is_timing_only) return false;
    if (fault.node != nullptr) return only_watches(*fault.node);
    if (fault.together != nullptr) return is_shared(*fault.together);
    if (fault.sides != nullptr)
      return !world::cuts_each(faults_, fault.sides) || has_monitor(fault.sides->a);
    // The crash of a watched node stops the cluster anyway.
    const bool is_crash = fault.kind == world::FaultKind::crash;
    const auto concerns_several = [&](const std::vector<NodeId>& place) {
      return is_crash ? std::ranges::any_of(place, [&](NodeId one) { return only_watches(one); })
                      : is_shared(place);
    };
    return (!is_crash && strikes_nodes_at_once(fault)) ||
           std::ranges::any_of(fault.target->nodes,
                               [&](NodeId node) { return concerns_several({node}); }) ||
           std::ranges::any_of(fault.target->places, concerns_several, &world::Place::nodes);
  }

  [[nodiscard]] static bool strikes_nodes_at_once(const Fault& fault) {
    return fault.at && fault.target != nullptr && fault.target->nodes.size() > 1;
  }

  // Leaves what strikes single watched nodes.
  void take_shared_part(const Fault& fault) const {
    const auto is_monitor = [&](NodeId node) { return monitors_.contains(node); };
    if (fault.target != nullptr) {
      std::erase_if(fault.target->nodes, is_monitor);
      std::erase_if(fault.target->places, [&](const auto& one) { return is_shared(one.nodes); });
      if (!fault.target->nodes.empty() || !fault.target->places.empty()) return;
    } else if (fault.sides != nullptr && world::cuts_each(faults_, fault.sides)) {
      std::erase_if(fault.sides->a, is_monitor);
      if (!fault.sides->a.empty()) return;
    }
    fault.remove();
  }

 private:
  [[nodiscard]] bool has_monitor(const std::vector<NodeId>& nodes) const {
    return std::ranges::any_of(nodes, [&](NodeId node) { return monitors_.contains(node); });
  }
  [[nodiscard]] bool is_shared(const std::vector<NodeId>& place) const {
    return place.size() > 1 || has_monitor(place);
  }
  [[nodiscard]] bool only_watches(NodeId node) const {
    return monitors_.contains(node) && !watched_.contains(node);
  }

  const world::Faults& faults_;
  std::set<NodeId> monitors_, watched_;
};

Fault only_fault_of(SharedFault& shared) {
  return list_of(shared.world.scenario.world.faults).front();
}

random::Sampler lengths_of(const Fault& fault) {
  return random::compile(fault.length != nullptr
                             ? *fault.length
                             : random::Distribution::constant(*fault.set_length))
      .value();
}

// The struck nodes in sets whose members fare alike. A monitor that is watched too may be accused
// by all, while it accuses nobody whom the others hear.
std::vector<std::vector<NodeId>> parts_of(SharedFault& shared) {
  const Fault fault = only_fault_of(shared);
  const auto is_in_place = [&](NodeId node) {
    return fault.sides != nullptr ? std::ranges::contains(fault.sides->a, node)
                                  : fault.strikes_any({node});
  };
  std::vector<std::vector<NodeId>> out(2);
  for (const NodeId node : shared.struck) out[is_in_place(node) ? 0 : 1].push_back(node);
  std::erase(out, std::vector<NodeId>());
  return out;
}

// A fault at set times has an entry for each of its places, and the members of a mesh are each a
// place. Of those that are alike, one stands for all.
void add_place(SharedFault place, std::vector<SharedFault>& all) {
  const auto key_of = [](SharedFault& one) {
    constexpr double kTail = 0.01;
    const Fault fault = only_fault_of(one);
    const random::Sampler lengths = lengths_of(fault);
    const bool is_of_node = fault.target != nullptr && fault.target->places.empty();
    return std::tuple(fault.kind, fault.at, fault.at ? fault.repeat->every : Duration{},
                      is_of_node ? fault.target->stream : "", one.struck.size(),
                      lengths.mean_seconds(), rare::Tails(lengths).with_share(kTail).above);
  };
  const auto key = key_of(place);
  const bool may_be_alike = std::get<1>(key) || !std::get<3>(key).empty();
  const auto alike = may_be_alike ? std::ranges::find(all, key, key_of) : all.end();
  if (alike == all.end()) return all.push_back(std::move(place));
  alike->places += place.places;
}

// The chance that at least one of so many tries succeeds.
double chance_of_any(double chance, double tries) {
  return chance >= 1 ? 1 : -portable::expm1(tries * portable::log1p(-chance));
}

// Only stalls, partitions, hold-ups and overloads silence nodes.
void add_silence(const world::Faults& from, world::Faults& to) {
  to.scheduled_stalls.append_range(from.scheduled_stalls);
  to.random_stalls.append_range(from.random_stalls);
  to.scheduled_partitions.append_range(from.scheduled_partitions);
  to.random_partitions.append_range(from.random_partitions);
  to.hold_ups.append_range(from.hold_ups);
  to.overloads.append_range(from.overloads);
}

// One shared fault in one place. The faults of single nodes go on, because they can prolong it.
class RestartTrials {
 public:
  RestartTrials(SharedFault& shared, const std::vector<NodeId>& nodes, sweep::World rest,
                const std::vector<WithoutShared>& cells, const std::string& state,
                double heartbeats, const sweep::Control& control)
      : world_(std::move(rest)),
        all_(world_.cells),
        known_(cells),
        state_(state),
        control_(control),
        most_heartbeats_(heartbeats),
        nodes_(std::round(count_in_fleet(world_.scenario, nodes))) {
    scenario::Scenario& scenario = world_.scenario;
    add_silence(shared.world.scenario.world.faults, scenario.world.faults);
    watch_only(scenario, nodes);
    rare::sample_senders(scenario, 0);
    scenario.down_to.reset();
    scenario.replications = 1;
    world_.times_detection = false;
    const Fault alone = only_fault_of(shared);
    const std::vector<Fault> faults = list_of(scenario.world.faults);
    fault_ = std::ranges::find_last_if(faults, [&](const Fault& one) {
               return one.kind == alone.kind && one.at.has_value() == alone.at.has_value();
             }).front();
    lengths_ = lengths_of(fault_);
    const std::optional<random::Distribution> between =
        fault_.at ? std::nullopt : fault_.variation->between;
    gap_s_ = fault_.at ? fault_.repeat->every.seconds() - lengths_.mean_seconds()
             : between ? random::compile(*between).value().mean_seconds()
                       : fault_.mean_time_between->seconds();
  }
  RestartTrials(const RestartTrials&) = delete;
  RestartTrials& operator=(const RestartTrials&) = delete;

  [[nodiscard]] double cycle_s() const { return gap_s_ + lengths_.mean_seconds(); }

  // By cell: the chance that an occurrence makes any false alarm. It goes from long to short ones,
  // and a cell leaves at the first length that it survives.
  std::optional<std::vector<double>> chances() {
    constexpr double kStep = 1.03, kTooRare = 1e-10;
    // An overload makes a silence that is far shorter than itself.
    const double beyond = fault_.kind == world::FaultKind::overload ? 50 : 2;
    const rare::Tails tails(lengths_);
    std::vector<double> of_node(all_.size()), of_any(all_.size());
    Cells open = std::views::iota(0UZ, all_.size()) | std::ranges::to<Cells>();
    const double least_s = world_.scenario.push.interval.seconds() / 10;
    double longer = 0;  // the share of the occurrences that are done
    for (double top_s = beyond * longest_detection_s(open);
         !open.empty() && longer < 1 - kTooRare && top_s > least_s; top_s /= kStep) {
      const double with_these = tails.above(duration_of(top_s / kStep)).share;
      if (with_these - longer < kTooRare) continue;
      const double middle_s = tails.with_share((longer + with_these) / 2).above.seconds();
      const auto found = chances_at(std::clamp(middle_s, top_s / kStep, top_s), open);
      if (!found) return std::nullopt;
      for (const std::size_t cell : open) {
        of_node[cell] += (with_these - longer) * (*found)[cell];
        of_any[cell] += (with_these - longer) * chance_of_any((*found)[cell], nodes_);
      }
      std::erase_if(open, [&](std::size_t cell) { return (*found)[cell] == 0; });
      longer = with_these;
    }
    if (!fault_.has_own_lengths) return of_any;
    for (double& chance : of_node) chance = chance_of_any(chance, nodes_);
    return of_node;
  }

 private:
  [[nodiscard]] double longest_detection_s(const Cells& cells) const {
    double out = world_.scenario.push.interval.seconds();
    for (const std::size_t cell : cells) {
      if (std::isfinite(known_[cell].detection_s)) out = std::max(out, known_[cell].detection_s);
    }
    return out;
  }

  // By cell. A few occurrences show the cells in which some node surely errs.
  std::optional<std::vector<double>> chances_at(double length_s, Cells cells) {
    constexpr double kFew = 32, kMany = 200, kMost = 1e4, kForEachNode = 3;
    constexpr double kOftenSeen = 0.25, kSure = 0.999;
    std::vector<double> out(all_.size());
    if (!count(length_s, cells, kFew, out)) return std::nullopt;
    std::erase_if(cells, [&](std::size_t cell) {
      return out[cell] >= kSure || (out[cell] >= kOftenSeen && !fault_.has_own_lengths &&
                                    chance_of_any(out[cell], nodes_) >= kSure);
    });
    if (!cells.empty() &&
        !count(length_s, cells, std::clamp(kForEachNode * nodes_, kMany, kMost), out))
      return std::nullopt;
    return out;
  }

  // Returns the time from one occurrence to the next.
  double set_occurrences(double length_s, const Cells& cells) {
    constexpr double kRestInWaits = 1.5;
    constexpr double kSpread = 0.6180339887498949;  // golden ratio: spreads the phases evenly
    const Duration interval = world_.scenario.push.interval, length = duration_of(length_s);
    std::int64_t window = 0;
    for (const std::size_t cell : cells)
      window = std::max(window, samples_wanted(*all_[cell].judged.info, all_[cell].judged.setting));
    // Before the next one, TCP has to retry, a backlog has to go, and the detector has to forget.
    const bool lingers =
        has_tcp(world_.scenario.world) || fault_.kind == world::FaultKind::overload;
    const double needed_s = kRestInWaits * longest_detection_s(cells) +
                            (lingers ? 2 * length_s : 0) + (interval * window).seconds();
    const Duration rest = std::max(interval, duration_of(std::min(needed_s, gap_s_)));
    if (fault_.length != nullptr) *fault_.length = random::Distribution::constant(length);
    if (!fault_.at) {
      random::Distribution gaps = random::Distribution::constant(rest);
      gaps.family = random::Family::uniform;
      gaps.second = rest + interval;
      *fault_.variation = {gaps, {}, {}};
      return (length + rest + interval / 2).seconds();
    }
    *fault_.set_time = rest / 2;
    *fault_.repeat = {interval * ((length + rest).ns / interval.ns + 1) +
                      duration_of(kSpread * interval.seconds())};
    return fault_.repeat->every.seconds();
  }

  bool count(double length_s, const Cells& cells, double occurrences, std::vector<double>& out) {
    constexpr double kFewest = 16;
    scenario::Scenario& scenario = world_.scenario;
    const double cycle_s = set_occurrences(length_s, cells);
    const auto each = static_cast<double>(sim::heartbeats_of(scenario, duration_of(cycle_s)));
    occurrences = std::clamp(std::floor(most_heartbeats_ / each), kFewest, occurrences);
    scenario.duration = duration_of(std::min(occurrences * cycle_s, kLongestTime.seconds() / 2));
    world_.cells.clear();
    for (const std::size_t cell : cells) world_.cells.push_back(all_[cell]);
    sweep::Budget unlimited;
    const sweep::Evaluated found = evaluate(
        world_,
        {.trust = false, .times = false, .one_offs = false, .rates = false, .groups = false},
        unlimited, control_);
    if (!found) return false;
    for (const auto& [cell, rows] : std::views::zip(cells, *found)) {
      const Estimate& monthly = row_in_state(rows, state_).of(results::Measure::alarms_of_node);
      out[cell] = std::clamp(
          (std::fmax(monthly.mean, 0) * kOnceAMonth - known_[cell].alarms) * cycle_s, 0.0, 1.0);
    }
    return true;
  }

  sweep::World world_;
  std::vector<sweep::Cell> all_;
  const std::vector<WithoutShared>& known_;
  const std::string& state_;
  const sweep::Control& control_;
  double most_heartbeats_, nodes_;
  Fault fault_;  // in world_
  random::Sampler lengths_;
  double gap_s_ = 0;  // from the end of an occurrence to the next
};

bool has_shared_loss(const world::Model& model) {
  return has_shared_queue(model) || any_link_rule(model, [](const world::LinkRule& rule) {
           return rule.loss && rule.loss->bursts && !rule.loss->bursts->shared.empty();
         });
}

}  // namespace

SharedFaults take_shared_faults(sweep::World& world) {
  scenario::Scenario& scenario = world.scenario;
  if (watched_in_all(scenario) < 2) return {};
  SharedFaults out;
  std::set<std::string> others;
  if (has_shared_loss(scenario.world)) others.emplace("shared links");
  const Sharing sharing(scenario);
  const std::vector<Fault> faults = list_of(scenario.world.faults);
  for (std::size_t f = faults.size(); f-- > 0;) {
    const Fault& fault = faults[f];
    if (!sharing.is_shared(fault)) continue;
    if (!fault.silences() || !are_pairs_independent(scenario) ||
        Sharing::strikes_nodes_at_once(fault)) {
      others.emplace(scenario::facts_of_kind(fault.kind).noun.many);
      continue;
    }
    for (SharedFault& place : places_of_fault(world, f)) {
      if (!place.struck.empty() && Sharing(place.world.scenario).is_shared(only_fault_of(place)))
        add_place(std::move(place), out.measured);
    }
    sharing.take_shared_part(fault);
  }
  out.others.assign(others.begin(), others.end());
  return out;
}

std::optional<std::vector<double>> restarts_from(const std::vector<SharedFault>& faults,
                                                 const sweep::World& rest,
                                                 const std::vector<WithoutShared>& cells,
                                                 const std::string& state,
                                                 const sweep::Control& control) {
  const double heartbeats =
      (rest.scenario.push.asks ? budget::kRestartPings : budget::kRestartHeartbeats) /
      static_cast<double>(std::max(1UZ, faults.size()));
  std::vector<double> out(cells.size());
  // Faults that come at the same set times make one restart. By cell: the chance of none.
  std::map<std::pair<Duration, Duration>, std::vector<double>> quiet_at;
  for (SharedFault one : faults) {
    std::vector<double> chances(cells.size());
    double cycle_s = 0;
    // The part that errs at the shortest length decides.
    for (const std::vector<NodeId>& part : parts_of(one)) {
      RestartTrials trials(one, part, rest, cells, state, heartbeats, control);
      const std::optional<std::vector<double>> own = trials.chances();
      if (!own) return std::nullopt;
      std::ranges::transform(chances, *own, chances.begin(), std::ranges::max);
      cycle_s = trials.cycle_s();
    }
    if (const Fault fault = only_fault_of(one); fault.at) {
      const Duration every = fault.repeat->every, phase{fault.at->ns % every.ns};
      auto& quiet = quiet_at.try_emplace({phase, every}, cells.size(), 1.0).first->second;
      for (auto&& [none, chance] : std::views::zip(quiet, chances))
        none *= 1 - chance_of_any(chance, one.places);
    } else {
      for (auto&& [rate, chance] : std::views::zip(out, chances))
        rate += one.places * chance / cycle_s;
    }
  }
  for (const auto& [times, quiet] : quiet_at) {
    for (auto&& [rate, none] : std::views::zip(out, quiet))
      rate += (1 - none) / times.second.seconds();
  }
  return out;
}

}  // namespace flatline::conclusion
