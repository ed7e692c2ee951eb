// Assembles the "story" of a run, which is the table, notes and charts of `flatline timeline`. A
// results page gets the story too if simulating the run again is cheap.
#include "story/story.hpp"

#include <algorithm>

#include "base/budgets.hpp"
#include "base/failure.hpp"
#include "base/shell_path.hpp"
#include "base/text.hpp"
#include "detect/program.hpp"
#include "report/text/text.hpp"
#include "scenario/lost_majority.hpp"
#include "scenario/node_sample.hpp"
#include "sim/prices.hpp"
#include "story/chapters.hpp"
#include "story/words.hpp"
#include "sweep/axes.hpp"

namespace flatline::story {
namespace {

// What the real programs do, where a scenario has not asked for their rule and the run shows that.
std::string real_behaviour(const Retelling& retelling, std::size_t s) {
  const protocol::Protocol& watch = retelling.scenario_of(retelling.settings[s]).watch;
  if (const auto* vrrp = std::get_if<protocol::VrrpSettings>(&watch);
      vrrp != nullptr && vrrp->version == protocol::VrrpSettings::Version::v2 &&
      vrrp->advert_interval.ns % seconds(1).ns != 0)
    return R"(Under version 2, keepalived would round this interval to whole seconds. )"
           R"(For fractions, add "version": "v3".)";
  const auto stays_dead = [&](const Outcomes& outcomes) {
    return outcomes.contains({s, State::dead}) && outcomes.at({s, State::dead}).open > 0;
  };
  const auto* list = std::get_if<protocol::MemberlistSettings>(&watch);
  if (list == nullptr || list->reconnect_interval ||
      !(stays_dead(retelling.without_fault) ||
        std::ranges::any_of(retelling.outcomes,
                            [&](const auto& one) { return stays_dead(one.second); })))
    return "";
  return "This is the bare library. Agents of Serf, Consul and Nomad would try to join failed "
         "members again, "
         R"(and so heal a partition. For that, add "reconnect_interval": "30s".)";
}

// Says what the story leaves out, and what it only samples.
std::vector<std::string> notes_on(const Retelling& retelling, std::size_t notable) {
  const scenario::Scenario& scenario = retelling.scenario();
  std::vector<std::string> notes;
  if (notable > 0) notes.emplace_back("Times count from the start of each fault.");
  if (!has_leaders(scenario) && scenario.push.most_monitors() > 1)
    notes.emplace_back("If two monitors suspect the same node, that counts twice.");
  if (retelling.from.ns > 0 || retelling.to.ns < scenario.duration.ns)
    notes.push_back("This is the part from " + format_clock(retelling, retelling.from) + " to " +
                    format_clock(retelling, retelling.to) + ".");
  if (!retelling.request.nodes.empty())
    notes.push_back("Only what concerns " + format_nodes(scenario, retelling.request.nodes) +
                    " is shown.");
  if (scenario.replications > 1)
    notes.push_back("This is the first of " + report::plural(scenario.replications, "run") + ".");
  if (const auto& sample = scenario.node_sample)
    notes.push_back(
        "Only a sample is simulated: " + readable_count(static_cast<double>(sample->simulated)) +
        " of the " + report::plural(sample->watched, "watched node") + ".");
  if (const std::size_t all = retelling.incidents().size(); all > notable)
    notes.push_back("Of " + report::plural(all, "fault") +
                    ", the table has the scripted, the longest and the most harmful ones.");
  if (std::ranges::any_of(retelling.worlds,
                          [](const sweep::World& world) { return disconnects(world.scenario); }))
    notes.emplace_back(
        "A real connection would close at such an alarm. The simulation keeps it open, to go on "
        "counting.");
  if (std::ranges::any_of(retelling.worlds,
                          [](const sweep::World& world) { return has_leaders(world.scenario); }))
    notes.emplace_back(
        "The time without a leader includes the time in which the leader is paused, or cut off "
        "from most members.");
  for (const auto& fault : list_of(retelling.scenario().world.faults)) {
    if (fault.sides == nullptr || !fault.names_leader()) continue;
    const std::vector<NodeId>& other =
        *fault.leader == world::Side::a ? fault.sides->b : fault.sides->a;
    if (other.size() == 1 && retelling.struck_leader(SimInstant{} + *fault.at) == other.front())
      notes.push_back("The fault at " + format_duration(*fault.at) +
                      " was left out, because its other side was the leader itself.");
  }
  for (std::size_t s = 0; s < retelling.settings.size(); ++s) {
    const sweep::World& world = retelling.worlds[retelling.settings[s].world];
    for (const std::string& note : {real_behaviour(retelling, s), left_out_fault(world),
                                    scenario::lost_majority(world.scenario)}) {
      if (!note.empty() && !std::ranges::contains(notes, note)) notes.insert(notes.begin(), note);
    }
  }
  return notes;
}

bool has_set_times(const scenario::Scenario& scenario) {
  return std::ranges::any_of(list_of(scenario.world.faults), [&](const auto& fault) {
    return fault.at && *fault.at < scenario.duration;
  });
}

// About how long one core takes for the first replication of a world with so many settings.
double ns_to_simulate(const sweep::Plan& plan, const sweep::WorldOutline& world,
                      std::size_t settings) {
  constexpr double kStreamNs = 4;
  return world.heartbeats / plan.base.replications *
         (world.coupled ? sim::price::kMessageNs : kStreamNs * static_cast<double>(1 + settings));
}

// A run tells its story unless that takes long, because it at most doubles the work. The page of a
// sweep spends only a small part of the sweep's time on it.
bool is_cheap(const sweep::Plan& plan, std::optional<std::size_t> cell) {
  double all = 0;
  for (const sweep::WorldOutline& world : plan.worlds)
    all += ns_to_simulate(plan, world, world.cells);
  if (!cell) return all <= budget::kStoryNs;
  return ns_to_simulate(plan, sweep::outline_of_cell(plan, *cell), 1) <=
         std::clamp(budget::kStoryOfSweep * all * plan.base.replications, budget::kStoryAtLeastNs,
                    budget::kStoryNs);
}

}  // namespace

std::string left_out_fault(const sweep::World& world) {
  const std::optional<Duration> at = sim::fault_before_any_leader(world.scenario, world.warm_up);
  if (!at) return "";
  return "The fault of the leader at " + format_duration(*at) +
         " was left out, because nobody had led by then.";
}

std::vector<sweep::World> worlds_to_tell(const sweep::Plan& plan, std::optional<std::size_t> cell) {
  std::vector<sweep::World> worlds;
  if (cell) worlds.push_back(sweep::world_of_cell(plan, *cell));
  if (cell) worlds.front().first_cell = *cell;
  for (std::size_t w = 0; !cell && w < plan.worlds.size(); ++w) worlds.push_back(plan.world(w));
  for (const sweep::World& world : worlds) {
    for (const sweep::Cell& one : world.cells) {
      if (detect::is_program(*one.judged.info))
        fail(kInvalid, "the detector " + world.scenario.detectors[one.detector].label +
                           " is a program, which a timeline cannot ask again; expected detectors "
                           "that are built in, or plug-ins");
    }
  }
  return worlds;
}

report::Story story_of(const Retelling& retelling, const std::string& name) {
  report::Story story{simulated_in(retelling.worlds)};
  const std::string& scenario = retelling.scenario().name;
  story.title = "What happened in one run" + (scenario.empty() ? "" : " of \"" + scenario + "\"");
  for (const Setting& setting : retelling.settings)
    story.settings.push_back(name.empty() ? format_setting(retelling, setting) : name);
  const std::vector<Incident> notable = notable_incidents(retelling);
  story.chapters = chapters_of(retelling, notable);
  story.notes = notes_on(retelling, notable.size());
  if (retelling.request.wants_charts) add_charts(retelling, notable, story);
  return story;
}

report::Story story_for_page(const std::string& folder, const sweep::Plan& plan,
                             const conclusion::Conclusion& conclusion, unsigned jobs,
                             const std::atomic<bool>* stop) {
  // The scenario of a replay only holds its detectors.
  if (conclusion.input.source.replayed) return {};
  report::Story plain{simulated_in(plan)};
  const std::optional<conclusion::MeasuredSetting>& choice = conclusion.choice.best;
  const bool is_swept = sweep::summary_of(plan).is_swept;
  if (conclusion.input.source.earlier || (is_swept && !choice)) return plain;
  const auto cell = is_swept ? std::optional(static_cast<std::size_t>(choice->cell)) : std::nullopt;
  if (cell.value_or(0) >= plan.cells ||
      !has_set_times(sweep::world_of_cell(plan, cell.value_or(0)).scenario))
    return plain;
  std::vector<sweep::World> worlds;
  try {
    worlds = worlds_to_tell(plan, cell);
  } catch (const Failure&) {
    return plain;  // A page starts no program.
  }
  try {
    if (is_cheap(plan, cell)) {
      const Retelling retelling(std::move(worlds), {{}, {}, {}, true, 0, jobs, stop});
      std::string name = cell ? conclusion::setting_name(conclusion.grid, *choice) : "";
      if (cell && !conclusion.grid.conditions[choice->condition].empty())
        name += ", with " + conclusion.grid.conditions[choice->condition];
      report::Story story = story_of(retelling, name);
      story.simulated = std::move(plain.simulated);
      story.is_of_run = !is_swept;
      return story;
    }
  } catch (const Failure& failure) {
    if (failure.code == kInterrupted) return plain;
  }
  plain.is_of_run = !is_swept;
  plain.notes = {"To see what the faults at set times did, simulate the run again:"};
  plain.command = "flatline timeline " + path_for_shell(folder);
  return plain;
}

}  // namespace flatline::story
