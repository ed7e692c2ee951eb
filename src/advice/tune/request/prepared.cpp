// Completes a request of `tune`, and refuses it if no simulation could answer it.

#include "tune/request/prepared.hpp"

#include <algorithm>

#include "base/failure.hpp"
#include "base/text.hpp"
#include "loading/question_plan.hpp"
#include "sweep/estimated_plan.hpp"
#include "sweep/never_trusted.hpp"
#include "tune/settings/space.hpp"
#include "tune/settings/trial_setting.hpp"

namespace flatline::study {
namespace {

bool trusts_a_node(const sweep::World& world) {
  const sweep::NeverTrusted never = sweep::never_trusted_in(world);
  return std::ranges::any_of(judged_rows(world), [&](const sim::JudgedRow& row) {
    return never[row.tallied].size() < world.scenario.push.from.size();
  });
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

// Gives the plan of a scenario a "down_to" if the estimate serves it: the scenario's own, or else
// one for its targets. A very long run is then shortened, as in a sweep.
void plan_with_estimate(TuneRequest& request) {
  const sweep::Plan& given = request.plans.front();
  if (request.system || request.plans.size() != 1 || declines_estimate(given)) return;
  sweep::Plan plan =
      with_estimate(given, given.base.down_to.value_or(loading::depth_for(given, request.targets)));
  if (plan.not_estimable.empty()) request.plans.front() = shortened(std::move(plan));
}

}  // namespace

bool is_estimated(const TuneRequest& request) {
  return request.base().down_to && request.plans.front().not_estimable.empty();
}

TuneRequest prepared(TuneRequest request) {
  // It is the default of each way to choose.
  if (request.prefer == Preference::safe && (request.system || request.evidence()))
    request.prefer.reset();
  if (request.seen && request.seen->count.most <= 0)
    fail(kUsage, "--seen 0 says nothing about your faults; flatline bound tells what it proves");
  // Other intervals and other networks exist only in the model that was fitted to the record.
  if (request.evidence() &&
      (request.seen || request.search_interval || !request.plans.front().world_axes.empty()))
    request.record = nullptr;
  // A limit of the cluster has to hold for the largest one that an axis asks about.
  if ((request.system || !request.seen) && !request.evidence() &&
      !request.plans.front().world_axes.empty()) {
    for (const ClusterSetup& setup : sites_of(request))
      request.cluster = std::max(request.cluster.value_or(0), setup.nodes());
  }
  // The search gives the checks of a short scenario the wait that they need.
  if (!request.system && request.plans.front().chosen.empty()) refuse_unanswered_checks(request);
  plan_with_estimate(request);
  return request;
}

}  // namespace flatline::study
