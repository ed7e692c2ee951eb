// Holds the leaders of a run against its faults, for the table and the chart of a timeline.
#include "story/leaders.hpp"

#include <algorithm>
#include <set>

#include "base/units.hpp"
#include "story/words.hpp"

namespace flatline::story {
namespace {

// The tracks of this kind that strike the node at that time.
std::vector<std::uint32_t> under_way(const world::FaultHistory& faults, world::FaultKind kind,
                                     NodeId node, SimInstant at) {
  std::vector<std::uint32_t> out;
  for (const std::uint32_t number : faults.tracks_of(node)) {
    const world::Occurrence* const latest = faults.tracks()[number].latest(at);
    if (faults.tracks()[number].kind == kind && latest != nullptr && at < latest->end)
      out.push_back(number);
  }
  return out;
}

// Raft needs the answers of its followers. A router only has to be heard.
bool is_cut_from_most(const scenario::Scenario& scenario, const world::FaultHistory& faults,
                      NodeId leader, SimInstant at) {
  const bool needs_answers = std::holds_alternative<protocol::RaftSettings>(scenario.watch);
  std::vector<std::uint32_t> cuts = under_way(faults, world::FaultKind::partition, leader, at);
  std::erase_if(cuts, [&](std::uint32_t cut) {
    const world::PartitionSides& sides = *faults.tracks()[cut].sides;
    return !needs_answers &&
           sides.direction == (std::ranges::contains(sides.a, leader) ? world::Direction::b_to_a
                                                                      : world::Direction::a_to_b);
  });
  const auto is_beyond = [&](NodeId other) {
    return std::ranges::any_of(
        cuts, [&](std::uint32_t cut) { return faults.separates(cut, leader, other); });
  };
  const std::vector<NodeId>& voters = scenario.team->members;
  return 2 * std::ranges::count_if(voters, is_beyond) > std::ssize(voters);
}

}  // namespace

TimeSpans leader_gaps(const Setting& setting, bool several, SimInstant begin, SimInstant end) {
  TimeSpans gaps;
  const std::vector<sim::LeaderCount>& counts = setting.leader_counts;
  for (std::size_t i = 0; i <= counts.size(); ++i) {
    const std::uint32_t count = i == 0 ? 0 : counts[i - 1].count;
    const SimInstant first = i == 0 ? begin : std::max(begin, counts[i - 1].at);
    const SimInstant last = i == counts.size() ? end : std::min(end, counts[i].at);
    if (first < last && (several ? count > 1 : count == 0)) gaps.emplace_back(first, last);
  }
  return gaps;
}

TimeSpans cut_off_leaders(const Retelling& retelling, const Setting& setting, SimInstant begin,
                          SimInstant end) {
  const scenario::Scenario& scenario = retelling.scenario_of(setting);
  // The holder of a lease serves without its store.
  if (std::holds_alternative<protocol::LeaseSettings>(scenario.watch)) return {};
  const world::FaultHistory& faults = retelling.faults(setting.world);
  std::set<SimInstant> changes{end};
  const auto add = [&](SimInstant at) {
    if (at > begin && at < end) changes.insert(at);
  };
  for (const sim::LeaderCount& count : setting.leader_counts) add(count.at);
  for (const world::FaultTrack& track : faults.tracks()) {
    if (track.kind != world::FaultKind::partition) continue;
    for (const world::Occurrence& one : track.occurrences) {
      add(one.start);
      add(one.end);
    }
  }
  TimeSpans spans;
  std::vector<sim::Leadership> leading;
  auto next = setting.leaders.begin();
  for (SimInstant at = begin; const SimInstant until : changes) {
    for (; next != setting.leaders.end() && next->start <= at; ++next) leading.push_back(*next);
    std::erase_if(leading, [&](const sim::Leadership& one) { return one.end <= at; });
    int awake = 0, cut_off = 0;
    for (const sim::Leadership& one : leading) {
      if (!under_way(faults, world::FaultKind::stall, one.node, at).empty()) continue;
      ++awake;
      cut_off += is_cut_from_most(scenario, faults, one.node, at) ? 1 : 0;
    }
    if (awake > 0 && cut_off == awake && at < until) spans.emplace_back(at, until);
    at = until;
  }
  return spans;
}

TimeSpans without_leader(const Retelling& retelling, const Setting& setting, SimInstant begin,
                         SimInstant end) {
  TimeSpans all = cut_off_leaders(retelling, setting, begin, end), out;
  for (const auto& gap : leader_gaps(setting, false, begin, end)) all.push_back(gap);
  std::ranges::sort(all);
  for (const auto& [first, last] : all) {
    if (out.empty() || out.back().second < first) out.emplace_back(first, last);
    out.back().second = std::max(out.back().second, last);
  }
  return out;
}

bool is_pause_of_leader(const Setting& setting, SimInstant first, SimInstant last) {
  const auto later = std::ranges::upper_bound(setting.leaders, first, {}, &sim::Leadership::start);
  return later != setting.leaders.begin() && (later - 1)->end > last &&
         (later == setting.leaders.end() || later->start > last);
}

std::string format_return(const Retelling& retelling, const Setting& setting,
                          const Incident& incident, NodeId old, SimInstant until) {
  const auto strikes = [&](const world::FaultTrack* track) {
    return std::ranges::contains(track->struck(), old) ||
           (!track->node && std::ranges::contains(track->sides->b, old));
  };
  if (incident.end >= retelling.to ||
      std::ranges::none_of(retelling.tracks_of(setting.world, incident), strikes) ||
      !retelling.is_up(setting.world, old, incident.end, incident.end))
    return "";
  const auto after = [&](SimInstant at) {
    return " after " + readable_time((at - incident.start).seconds());
  };
  const auto follows = std::ranges::find_if(setting.followings, [&](const sim::Following& one) {
    return one.node == old && one.at > incident.start;
  });
  const bool has_followed = follows != setting.followings.end();
  std::string election;
  for (const sim::Leadership& one : setting.leaders) {
    if (one.start > (has_followed ? follows->at : until)) break;
    if (one.node == old && one.start > incident.start && one.end > incident.end)
      return "leads again" + after(one.start);
    if (one.node == old && one.end >= until) return "goes on leading";
    if (one.start > incident.end) election = ", after a new election";
  }
  if (has_followed)
    return "follows " + format_nodes(retelling.scenario(), {follows->leader}) + after(follows->at) +
           election;
  const bool is_raft =
      std::holds_alternative<protocol::RaftSettings>(retelling.scenario_of(setting).watch);
  return is_raft ? "follows nobody" : "stands by";
}

}  // namespace flatline::story
