#include "cli/core/fleet_hint.hpp"

#include <algorithm>

#include "cli/core/estimate.hpp"
#include "cli/core/terminal.hpp"
#include "flatline/report/units.hpp"
#include "scenario/node_sample.hpp"

namespace flatline::cli {
namespace {

constexpr std::size_t kSample = 200;
constexpr std::size_t kWorthIt = 3;  // the least size of the fleet, in samples
constexpr double kLongSeconds = 20;

// The hint, whatever the run takes.
std::string sample_advice(const study::LoadedScenario& loaded, const sweep::Plan& plan) {
  if (loaded.scenario.sample_nodes) return {};
  // An axis may change the number of nodes.
  const auto busiest =
      std::max_element(plan.worlds.begin(), plan.worlds.end(),
                       [](const auto& a, const auto& b) { return a.heartbeats < b.heartbeats; });
  const sweep::World world = plan.world(static_cast<std::size_t>(busiest - plan.worlds.begin()));
  const std::size_t watched = watched_at_once(world.scenario);
  if (watched < kWorthIt * kSample) return {};
  const auto document = scenario::Document::parse(resolved_json(world.scenario), "")
                            .value()
                            .with("/sample_nodes", std::to_string(kSample), "");
  const auto sampled = scenario::read_scenario(document.value(), loaded.folder, loaded.options);
  if (!sampled || watched < kWorthIt * watched_at_once(sampled.value())) return {};
  const auto count = [](std::size_t nodes) {
    return report::readable_count(static_cast<double>(nodes));
  };
  return "All " + count(watched) +
         " watched nodes are simulated. With --set sample_nodes=" + std::to_string(kSample) +
         ", only " + count(watched_at_once(sampled.value())) +
         " are, and the figures of the cluster still hold for all.";
}

}  // namespace

std::string fleet_hint(const study::LoadedScenario& loaded, const sweep::Plan& plan,
                       double seconds) {
  return seconds < kLongSeconds ? "" : sample_advice(loaded, plan);
}

void remark_on_fleet(const study::LoadedScenario& loaded, const sweep::Plan& plan,
                     sweep::Engine engine) {
  constexpr double kSlowestPingNs = 500;
  const double most_ns =
      std::max(sweep::expected_ns(plan), plan.base.push.asks || engine != sweep::Engine::stream
                                             ? sweep::planned_heartbeats(plan) * kSlowestPingNs
                                             : 0);
  const std::string hint = fleet_hint(loaded, plan, most_ns * 1e-9);
  if (hint.empty()) return;
  if (const double seconds = estimated_seconds(plan, engine); seconds >= kLongSeconds)
    print_remark("This takes " + time_on_one_core(seconds) + ". " + hint);
}

}  // namespace flatline::cli
