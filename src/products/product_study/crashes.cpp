#include "product_study/crashes.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <nlohmann/json.hpp>

#include "base/failure.hpp"
#include "base/text.hpp"
#include "product_study/load.hpp"
#include "results/consequence.hpp"
#include "results/rows.hpp"
#include "sweep/execute.hpp"
#include "sweep/rows.hpp"
#include "sweep/tables.hpp"

namespace flatline::study {
namespace {

using Json = nlohmann::ordered_json;

Noticed noticed_in(const results::Row& row) {
  using results::Measure;
  const auto seconds_of = [&](Measure measure) { return row.measured(measure).mean.value_or(0); };
  return {seconds_of(Measure::detection_mean), seconds_of(Measure::detection_p50),
          seconds_of(Measure::detection_p99), seconds_of(Measure::detection_max)};
}

// `own_state`: that of a protocol which has its own.
Crashes crashes_in(const results::Table& table, const std::string& own_state) {
  const std::vector<results::Row> rows = value_or_fail(results::read_rows(table), kFailed).rows;
  Crashes out;
  std::vector<std::string> states;
  for (const results::Row& row : rows) {
    states.push_back(row.state);
    out.states[row.state] = noticed_in(row);
  }
  out.verdict = noticed_in(rows[results::decisive_state(states, own_state).value_or(0)]);
  return out;
}

// Few nodes for a short time are enough: every moment is tried as that of a crash. In many worlds,
// because a node that sends as often as its monitor looks keeps its phase for a whole run.
loading::LoadedScenario without_trouble(const systems::System& system,
                               const std::vector<std::string>& changes) {
  constexpr std::int64_t kHeartbeats = 100, kWorlds = 40, kFewNodes = 3;
  constexpr std::int64_t kMostPeers = 32, kPairsOfPeers = 3000, kFewestWorlds = 8;
  loading::Overrides quiet{{"/faults=[]"}, {}, {}};
  quiet.set.insert(quiet.set.end(), changes.begin(), changes.end());
  const protocol::PushSettings push =
      load_text(system.scenario(), system.name(), {}, quiet).scenario.push;
  // Where all watch each other, the first verdict comes the sooner the more nodes there are.
  const bool are_peers = push.from == push.to;
  const std::int64_t nodes =
      are_peers ? std::min<std::int64_t>(std::ssize(push.from), kMostPeers) : kFewNodes;
  const std::int64_t worlds =
      are_peers ? std::max(kFewestWorlds, kPairsOfPeers / (nodes * nodes)) : kWorlds;
  // Settings that follow the size of the cluster stay as they are.
  if (const auto sizes = system.places("nodes"); !sizes.empty())
    quiet.set.push_back(sizes.front().pointer + "=" + std::to_string(nodes));
  quiet.set.push_back("/duration=" + format_duration(push.interval * kHeartbeats));
  quiet.set.push_back("/replications=" + std::to_string(worlds));
  return load_text(system.scenario(), system.name(), {}, quiet);
}

// A crash that is over before anybody can notice it tells nothing, so it lasts some times as long
// as the setting.
Duration long_enough(const systems::System& system, const random::Distribution& down) {
  constexpr std::int64_t kLonger = 4;
  const detect::Value dial = system.dial_value();
  const auto* patience = std::get_if<Duration>(&dial);
  const Duration own = down.family == random::Family::constant ? down.value : minutes(2);
  return std::max({own, seconds(1), patience == nullptr ? Duration{} : *patience * kLonger});
}

// What members do after a crash changes their world: only crashes that happen tell how soon. They
// come one after the other, and among many members a few at a time.
loading::LoadedScenario with_crashes_alone(const systems::System& system,
                                  const std::vector<std::string>& changes) {
  constexpr std::int64_t kCrashes = 200, kOneOutOf = 30, kSlotInDowns = 3;
  constexpr double kGolden = 0.6180339887;  // its multiples spread crashes over all phases
  const scenario::Scenario usual =
      load_text(system.scenario(), system.name(), {}, {changes, {}, {}}).scenario;
  if (usual.world.faults.random_crashes.empty()) {
    fail(kInvalid, system.name() +
                       ": no node crashes in its scenario; expected an entry \"crash\" with "
                       "mean_time_between in \"faults\"");
  }
  const world::RandomCrashes& random = usual.world.faults.random_crashes.front();
  std::vector<NodeId> nodes = random.target.nodes;
  for (const world::Place& place : random.target.places)
    nodes.insert(nodes.end(), place.nodes.begin(), place.nodes.end());
  const std::int64_t members = std::ssize(nodes);
  const Duration down = long_enough(system, random.down);
  const Duration slot = down * kSlotInDowns / std::max<std::int64_t>(1, members / kOneOutOf);
  // Of an election only the crashes of the leader count.
  const std::int64_t count =
      kCrashes * std::max<std::int64_t>(1, std::min(members, kOneOutOf) /
                                               static_cast<std::int64_t>(watched_at_once(usual)));
  if (slot.seconds() * static_cast<double>(count + kSlotInDowns) > kLongestTime.seconds()) {
    fail(kInvalid, system.name() + ": " + system.dial().name +
                       " is too long to simulate crashes with it; expected at most a few hours");
  }
  Json faults = Json::array();
  double part = 0;
  for (std::int64_t i = 0; i < count; ++i) {
    // The gaps are spread, too, since each crash may restart the timers.
    part = std::fmod(part + static_cast<double>(i) * kGolden, 1);
    const Duration at = down + slot * i + Duration{std::llround(part * down.seconds() * 1e9)};
    const NodeId node = nodes[static_cast<std::size_t>(i % members)];
    faults.push_back({{"crash",
                       {{"node", usual.world.cluster.name(node)},
                        {"at", format_duration(at)},
                        {"recover_after", format_duration(down)},
                        {"notice", random.closes ? "closed" : "none"}}}});
  }
  loading::Overrides only_crashes{changes, {}, {}};
  only_crashes.set.push_back("/duration=" + format_duration(slot * count + down * kSlotInDowns));
  only_crashes.set.push_back("/faults=" + faults.dump());
  return load_text(system.scenario(), system.name(), {}, only_crashes);
}

}  // namespace

Crashes crashes_of(const systems::System& system, const std::vector<std::string>& changes) {
  const bool is_of_protocol = system.dial().judge->of_team();
  const loading::LoadedScenario loaded =
      is_of_protocol ? with_crashes_alone(system, changes) : without_trouble(system, changes);
  const std::array plans{plan_of(loaded, false)};
  Crashes crashes;
  sweep::execute_in_memory(plans,
                           [&](std::size_t, const sweep::World& world, const qos::Tally& tally) {
                             crashes = crashes_in(sweep::cells_with(plans[0], world, {{{}, tally}}),
                                                  system.dial().state);
                           },
                           {{}, sweep::suitable_engine(plans[0])});
  return crashes;
}

}  // namespace flatline::study
