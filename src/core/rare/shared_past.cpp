// A shared past is right only if its faults do not depend on those of the episode. A run meets few
// pasts and cannot force one, so the false alarms must not come from rare pasts either.
#include "rare/shared_past.hpp"

#include <algorithm>

#include "base/plain_math.hpp"
#include "base/time_units.hpp"
#include "rare/episodes.hpp"
#include "rare/model_queries.hpp"
#include "rare/tails.hpp"
#include "world/fault_list.hpp"
#include "world/link_rules.hpp"

namespace flatline::rare {
namespace {

// A window without a long gap can have a far shorter wait. If a window has 2 such gaps on average,
// one window in seven has none.
constexpr double kMostLongGaps = 2;
// The share of windows that may hold a fault which does not fit into a renewal, and is cut short.
constexpr double kMostCutShort = 0.01;
// Heartbeats that a fault has held up arrive at once. When the long gap before them has left the
// window, they shorten the wait, and may cause 100 false alarms. For that, they have to fill a
// third of the window, or three quarters for a patient setting. TCP can double the length of a
// fault, so the constants are half of those shares.
constexpr double kAlarmsOfBacklog = 100, kPartOfWindow = 1. / 6, kPartIfPatient = 3. / 8;

bool is_poisson(const world::FaultIn<const world::Faults>& fault) {
  const bool is_known =
      fault.kind == world::FaultKind::stall || fault.kind == world::FaultKind::partition;
  return is_known && !fault.at && !fault.variation->between && !fault.variation->diurnal &&
         !fault.variation->bursty;
}

}  // namespace

bool may_share_past(const scenario::Scenario& steady, double memory_s, bool is_patient,
                    double negligible) {
  const world::Model& model = steady.world;
  const auto has_memory = [](const world::LinkRule& rule) {
    return rule.correlation_time.value_or(Duration{}).ns != 0 ||
           (has_bursts(rule) && rule.loss->bursts->laws);
  };
  if (!std::ranges::all_of(list_of(model.faults), is_poisson) || any_link_rule(model, has_memory))
    return false;
  const Duration harmful = time_of(memory_s * (is_patient ? kPartIfPatient : kPartOfWindow));
  double long_gaps = 0, cut_short = 0, backlogs = 0;  // in a second
  const auto add = [&](Duration between, bool holds_up, const auto& share_above) {
    long_gaps += share_above(steady.push.interval) / between.seconds();
    cut_short += share_above(time_of(memory_s / kEpisodesOfSharedPast / 2)) / between.seconds();
    if (holds_up) backlogs += share_above(harmful) / between.seconds();
  };
  const auto share_in = [](const random::Distribution& length) {
    return [tails = Tails(random::compile(length).value())](Duration least) {
      return tails.above(least).share;
    };
  };
  const auto is_monitor = [&](NodeId node) { return std::ranges::contains(steady.push.to, node); };
  for (const world::RandomStalls& stall : model.faults.random_stalls) {
    add(stall.mean_time_between,
        stall.on_wake == world::OnWake::burst || !stall.target.places.empty() ||
            std::ranges::any_of(stall.target.nodes, is_monitor),
        share_in(stall.length));
  }
  for (const world::RandomPartitions& cut : model.faults.random_partitions)
    add(cut.mean_time_between, has_tcp(model), share_in(cut.length));
  for_each_rule(model, [&](const world::LinkRule& rule) {
    if (!has_bursts(rule)) return;
    const world::GilbertElliott& bursts = *rule.loss->bursts;
    add(bursts.good_mean, has_tcp(model),
        [&](Duration least) { return plain_exp(-least.seconds() / bursts.bad_mean.seconds()); });
  });
  return long_gaps * memory_s <= kMostLongGaps && cut_short * memory_s <= kMostCutShort &&
         backlogs * units::kSecondsPerMonth * kAlarmsOfBacklog <= negligible;
}

}  // namespace flatline::rare
