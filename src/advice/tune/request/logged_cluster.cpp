#include "tune/request/logged_cluster.hpp"

#include <nlohmann/json.hpp>
#include <set>

#include "base/text.hpp"
#include "product_study/product.hpp"
#include "tune/settings/trial_setting.hpp"

namespace flatline::study {
namespace {

// Nodes that are watched one by one have the same times in any cluster, unless a setting grows
// with the size, as the heartbeat of Nomad does.
bool has_same_times(const systems::System& one, const systems::System& resized) {
  if (one.dial().judge->of_team()) return false;
  auto before = nlohmann::json::parse(one.scenario());
  auto after = nlohmann::json::parse(resized.scenario());
  const bool is_pairwise = before["watch"].contains("push") || before["watch"].contains("pull");
  return is_pairwise && before["watch"] == after["watch"] &&
         before["detectors"] == after["detectors"];
}

}  // namespace

systems::System with_logged_cluster(const systems::System& system, const Record& record) {
  const AlarmExtent& extent = record.extent();
  if (record.kind() != trace::Kind::alarms || !system.has("nodes") || system.is_given("nodes") ||
      extent.is_of_leader)
    return system;
  std::set<std::string> alarmed;
  for (const trace::Alarm& alarm : record.observed().alarms().alarms) alarmed.insert(alarm.node);
  const bool is_whole = extent.is_said || (extent.nodes > 2 && extent.nodes > std::ssize(alarmed));
  if (!is_whole && extent.nodes < parse_count(value_in(system, "nodes")).value()) return system;
  const auto sized = system.with("nodes", std::to_string(extent.nodes));
  return sized && !has_same_times(system, sized.value()) ? sized.value() : system;
}

std::string note_on_size(const systems::System& system, const Record& record) {
  if (!system.dial().judge->of_team() || !system.has("nodes") || system.is_given("nodes") ||
      record.extent().is_of_leader)
    return "";
  const std::string nodes = value_in(system, "nodes");
  if (nodes == std::to_string(record.extent().nodes)) return "";
  return "The times are those of " + nodes + " nodes. For another size, add  --set nodes=N";
}

}  // namespace flatline::study
