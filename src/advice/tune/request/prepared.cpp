// Completes a request of `tune`, and refuses it if no simulation could answer it.

#include "tune/request/prepared.hpp"

#include <algorithm>

#include "flatline/study/failure.hpp"
#include "flatline/study/few_nodes.hpp"
#include "flatline/tune/judging.hpp"
#include "scenario/node_sample.hpp"
#include "study/small_cluster.hpp"
#include "tune/search/swept_grid.hpp"
#include "tune/trials/steps.hpp"

namespace flatline::study {
namespace {

// Without a check that succeeds, the monitor suspects a node or has no opinion on it.
bool trusts_a_node(sweep::World world) {
  constexpr std::size_t kNodes = 8;
  constexpr std::int64_t kChecks = 200;
  scenario::Scenario& scenario = world.scenario;
  const Duration check = std::max(scenario.push.interval, scenario.push.asks->timeout);
  scenario.world.faults = {};
  keep_few(scenario, kNodes);
  scenario.node_sample = nullptr;
  drop_unused_nodes(scenario);
  scenario.down_to.reset();
  scenario.replications = 1;
  scenario.duration = std::min(check, kLongestTime / (2 * kChecks)) * kChecks;
  const sweep::Plan plan = sweep::plan_of({std::move(world)});
  bool is_trusted = false;
  const auto use = [&](std::size_t, const sweep::World&, const qos::Tally& tally) {
    for (std::size_t row = 0; row < tally.pair_rows; ++row) {
      for (std::size_t b = 0; b < tally.common.size(); ++b) {
        const qos::RowBatch& batch = tally.rows[row].batches[b];
        is_trusted |= batch.unknown_ns + batch.suspected_ns < tally.common[b].both_up_ns;
      }
    }
  };
  sweep::execute_in_memory(std::span(&plan, 1), use, {});
  return is_trusted;
}

// A search learns nothing from checks that are never answered in time, however long it simulates.
void refuse_unanswered_checks(const TuneRequest& request) {
  const sweep::Plan& plan = request.plans.front();
  Duration longest{};
  for (std::size_t w = 0; w < plan.worlds.size(); ++w) {
    const sweep::World world = plan.world(w);
    if (world.scenario.team || !world.scenario.push.asks || trusts_a_node(world)) return;
    longest = std::max(longest, world.scenario.push.asks->timeout);
  }
  fail(kInvalid, "no check is answered within a wait of " + set_time(longest) +
                     "; expected a timeout of \"pull\" that is longer than the round trip, and a "
                     "link that lets answers through");
}

}  // namespace

TuneRequest prepared(TuneRequest request) {
  if (request.seen && request.seen->count.most <= 0)
    fail(kUsage, "--seen 0 says nothing about your faults; flatline bound tells what it proves");
  // Other intervals and other networks exist only in the model that was fitted to the record.
  if (request.evidence() &&
      (request.seen || request.search_interval || !request.plans.front().world_axes.empty()))
    request.record = nullptr;
  // A limit of the cluster has to hold for the largest one that an axis asks about.
  const sweep::Plan& plan = request.plans.front();
  if ((request.system || !request.seen) && !request.evidence() && !plan.world_axes.empty()) {
    for (std::size_t w = 0; w < plan.worlds.size(); ++w)
      request.cluster =
          std::max(request.cluster.value_or(0), watched_in_all(plan.world(w).scenario));
  }
  if (!request.system) refuse_unanswered_checks(request);
  plan_with_estimate(request);
  // Only the estimate comes with crash experiments.
  const bool is_estimated = plan.base.down_to && (!request.seen || request.seen->lengths.empty());
  const auto is_time = [](const scenario::Target& target) { return !target.is_rate(); };
  const std::string missing = is_estimated ? "" : missing_crashes(request.base());
  if (!missing.empty() && (request.losses || std::ranges::any_of(request.targets, is_time)))
    fail(kInvalid, missing);
  return request;
}

}  // namespace flatline::study
