// Runs short calm trials that show which nodes a setting never trusts.
#include "sweep/never_trusted.hpp"

#include <algorithm>

#include "detect/program.hpp"
#include "flatline/world/link.hpp"
#include "rare/node_kinds.hpp"
#include "rare/teams/team_links.hpp"
#include "scenario/node_sample.hpp"
#include "sweep/measure.hpp"
#include "sweep/reported_rows.hpp"
#include "world/link_rules.hpp"

namespace flatline::sweep {
namespace {

// A node that is trusted for less of the time gets an answer through only by luck.
constexpr double kHardlyEver = 0.01;

template <typename Batch>
double total_over_batches(const std::vector<Batch>& batches, qos::Wide Batch::* member) {
  qos::Wide sum = 0;
  for (const Batch& batch : batches) sum += batch.*member;
  return static_cast<double>(sum);
}

// An upper bound on the time in which any node was without trust, or a team without one leader.
double untrusted_ns(const scenario::Scenario& scenario, const qos::Tally& tally) {
  if (scenario.team && scenario.team->has_leader())
    return total_over_batches(tally.of_nodes, &qos::CommonBatch::no_leader_ns) +
           total_over_batches(tally.of_nodes, &qos::CommonBatch::two_lead_ns);
  double most = 0;
  for (std::size_t row = 0; row < tally.rows.size(); ++row) {
    const auto& batches = tally.rows[row].batches;
    // With several monitors, the rows of nodes have the suspicions of the pairs.
    const bool suspects = row >= tally.pair_rows || tally.pair_rows == tally.rows.size();
    most = std::max(most,
                    total_over_batches(batches, &qos::RowBatch::unknown_ns) +
                        (suspects ? total_over_batches(batches, &qos::RowBatch::suspected_ns) : 0));
  }
  return most;
}

// The first half of the trial is its warm-up. A whole cluster is costly, so its trial is no longer
// than its run.
World calm_trial(World world) {
  constexpr std::int64_t kFewestBeats = 20, kBeats = 200;
  scenario::Scenario& scenario = world.scenario = rare::without_bursts(std::move(world.scenario));
  const protocol::PushSettings& push = scenario.push;
  const Duration beat = std::min(
      std::max(push.interval, push.asks ? push.asks->timeout : Duration{}), kLongestTime / 1000);
  scenario.duration =
      beat * (sim::needs_events(scenario)
                  ? std::clamp(scenario.duration.ns / beat.ns / 2, kFewestBeats, kBeats)
                  : kBeats);
  world.warm_up = std::max(scenario.duration, scenario.team ? world.warm_up : Duration{});
  // No router becomes master before it has missed its adverts.
  if (const auto* vrrp = std::get_if<protocol::VrrpSettings>(&scenario.watch))
    world.warm_up = std::max(world.warm_up, beat * (vrrp->down_timer_adverts + 2));
  scenario.world.faults = {};
  scenario.down_to.reset();
  scenario.replications = 1;
  for (Cell& cell : world.cells) cell.judged = without_program(std::move(cell.judged));
  return world;
}

// `own` has the rows of one setting in the tally of one node. A monitor that never hears the node
// has no verdict, and counts as one that suspects it.
bool is_never_trusted(const qos::Tally& tally, std::span<const sim::JudgedRow> own, State state,
                      std::size_t monitors) {
  const auto share = [&](const sim::JudgedRow& row, qos::Wide qos::RowBatch::* member) {
    const auto& common = row.tallied < tally.pair_rows ? tally.common : tally.of_nodes;
    return total_over_batches(tally.rows[row.tallied].batches, member) /
           std::max(1.0, total_over_batches(common, &qos::CommonBatch::both_up_ns));
  };
  const auto found = std::ranges::find(own, state, &sim::JudgedRow::state);
  const sim::JudgedRow& row = found != own.end() ? *found : own.back();
  const double deaf = share(own.front(), &qos::RowBatch::unknown_ns);
  if (state <= State::first && deaf * static_cast<double>(monitors) > 1 - kHardlyEver) return true;
  const double unknown = state == State::all ? deaf : share(row, &qos::RowBatch::unknown_ns);
  return unknown + share(row, &qos::RowBatch::suspected_ns) > 1 - kHardlyEver;
}

// The members whose messages reach no monitor. A trial would not single them out: they distrust all
// others in turn, and some protocols have no verdict on a member that they have never met.
std::vector<NodeId> unheard_members(const scenario::Scenario& scenario) {
  const protocol::PushSettings& push = scenario.push;
  const auto is_dead = [](const world::LinkRule& rule) {
    return rule.loss && !rule.loss->bursts && rule.loss->probability >= 1;
  };
  if (!world::any_link_rule(scenario.world, is_dead)) return {};
  const world::LinkTable links(scenario.world);
  std::vector<NodeId> out;
  for (const NodeId node : push.from) {
    const auto is_deaf = [&](NodeId monitor) {
      const world::LinkLaw link = links.law(node, monitor);
      return monitor == node || (!link.bursts && link.loss >= 1);
    };
    if ((scenario.team || std::ranges::contains(push.to, node)) &&
        std::ranges::all_of(push.to, is_deaf))
      out.push_back(node);
  }
  return out;
}

// The least share of the run in which a node is up.
double least_time_up(const scenario::Scenario& scenario) {
  double share = 0.25;  // of a node that crashes often
  for (const world::ScheduledCrash& crash : scenario.world.faults.scheduled_crashes)
    share = std::min(share, crash.at.seconds() / scenario.duration.seconds() / 2);
  return share;
}

}  // namespace

NeverTrusted never_trusted_in(const World& world, const qos::Tally* count) {
  const scenario::Scenario& scenario = world.scenario;
  const bool has_leader = scenario.team && scenario.team->has_leader();
  const std::vector<sim::JudgedRow> rows = simulated_rows(world);
  NeverTrusted out(std::max(kStates.size(), rows.size()),
                   has_leader ? std::vector<NodeId>() : unheard_members(scenario));
  if (!out.front().empty()) return out;
  const double up_ns =
      least_time_up(scenario) * static_cast<double>(scenario.duration.ns) * scenario.replications;
  const double may_be =
      count != nullptr && up_ns > 0 ? untrusted_ns(scenario, *count) / up_ns : HUGE_VAL;
  if (may_be < 1) return {};
  const World calm = calm_trial(world);
  if (has_leader) {
    if (2 * untrusted_ns(calm.scenario, count_world(calm).value()) >
        static_cast<double>(calm.scenario.duration.ns))
      out.assign(out.size(), calm.scenario.team->members);
    return out;
  }
  for (const std::vector<NodeId>& kind : rare::kinds_of_watched(calm.scenario)) {
    if (static_cast<double>(kind.size()) > may_be) continue;
    World one = calm;
    watch_only(one.scenario, {kind.front()});
    const qos::Tally tally = count_world(one).value();
    const std::vector<sim::JudgedRow> tried = simulated_rows(one);
    for (const sim::JudgedRow& row : rows) {
      const auto first = std::ranges::lower_bound(tried, row.setting, {}, &sim::JudgedRow::setting);
      const auto last = std::ranges::upper_bound(tried, row.setting, {}, &sim::JudgedRow::setting);
      const std::vector<sim::JudgedRow> own(first, last);
      if (is_never_trusted(tally, own, row.state, one.scenario.push.most_monitors()))
        out[row.tallied].insert(out[row.tallied].end(), kind.begin(), kind.end());
    }
  }
  return out;
}

}  // namespace flatline::sweep
