// Simulates the first replication of a run again for `flatline timeline`, and records who suspected
// whom. It takes a few nodes at a time to save memory. outcomes.cpp sums up their suspicions.
#include "story/retelling.hpp"

#include <algorithm>
#include <mutex>

#include "base/failure.hpp"
#include "sweep/axes.hpp"
#include "sweep/cores.hpp"
#include "sweep/reported_rows.hpp"

namespace flatline::story {
namespace {

using world::FaultKind;
using Watched = protocol::TeamSettings::Watched;

// The most faults, and the most suspicions, in memory at once. So many take about a gigabyte.
constexpr std::size_t kMostHeld = 20'000'000;
constexpr std::size_t kMostCloseUps = 6;
// A close-up records so many intervals around the start of its fault. The chart shows a part.
constexpr std::int64_t kBeatsBefore = 8, kBeatsAfter = 2000;
constexpr std::uint32_t kNoSender = UINT32_MAX;

[[noreturn]] void refuse_size(const std::string& what) {
  fail(kUsage, "this run has more than 20 million " + what +
                   ", which is more than a timeline holds; expected a shorter part, "
                   "with --from and --to");
}

// Where pairs judge, the states of all monitors together follow from those of the pairs.
std::vector<State> states_with_events(const std::vector<sim::JudgedRow>& rows, std::size_t cell) {
  std::vector<State> states;
  for (const sim::JudgedRow& row : rows) {
    const bool follows_from_pairs = row.state > State::dead && row.state < State::replaced &&
                                    std::ranges::contains(states, State::suspected);
    if (row.setting == cell && !follows_from_pairs) states.push_back(row.state);
  }
  return states;
}

}  // namespace

bool has_leaders(const scenario::Scenario& scenario) {
  return scenario.team && scenario.team->has_leader();
}

Retelling::Retelling(std::vector<sweep::World> simulated, Request asked)
    : worlds(std::move(simulated)),
      request(std::move(asked)),
      from{request.from.ns},
      // An event exactly at --to belongs to the part.
      to{std::min(scenario().duration, request.to.value_or(kLongestTime) + nanoseconds(1)).ns} {
  for (std::size_t w = 0; w < worlds.size(); ++w) {
    const std::vector<sim::JudgedRow> rows = sweep::simulated_rows(worlds[w]);
    for (std::size_t cell = 0; cell < worlds[w].cells.size(); ++cell) {
      Setting& setting = settings.emplace_back(Setting{w, cell, states_with_events(rows, cell)});
      for (const sim::JudgedRow& row : rows) {
        if (row.setting == cell && row.state == State::suspected)
          setting.first_row = static_cast<std::uint32_t>(row.tallied);
      }
      if (request.wants_charts) setting.profiles.resize(scenario().world.cluster.size());
    }
  }
  const random::StreamFactory streams(scenario().seed, 0);
  for (const sweep::World& one : worlds) {
    const auto& aimed = aimed_.emplace_back(
        has_leaders(one.scenario)
            ? sim::aim_at_leaders({one.scenario, one.warm_up, 0, false}, 0, request.stop)
            : nullptr);
    if (!aimed && !faults_.empty()) continue;
    const world::Model& model = (aimed ? aimed->scenario : one.scenario).world;
    const world::Truth truth(model, streams, one.warm_up, {one.scenario.duration.ns});
    if (!faults_.emplace_back(model, streams, truth, from, to, kMostHeld).is_complete())
      refuse_size("faults");
  }
  select_nodes();
  if (request.wants_charts) plan_close_ups();
  for (std::size_t w = 0; w < worlds.size(); ++w) simulate(w);
  if (request.wants_charts && close_ups.empty()) add_close_up_of_alarm();
}

// A node that somebody watches is shown as its monitors see it. A mere monitor is shown with the
// nodes that it watches.
void Retelling::select_nodes() {
  const std::size_t nodes = scenario().world.cluster.size();
  is_named_.assign(nodes, request.nodes.empty());
  is_named_monitor_.assign(nodes, false);
  for (const NodeId node : request.nodes) is_named_[node.value] = true;
  is_shown_ = is_named_;
  std::vector<bool> is_watched(nodes);
  for (const sweep::World& world : worlds) {
    const scenario::Scenario& one = world.scenario;
    std::vector<std::uint32_t>& numbers = sender_numbers_.emplace_back(nodes, kNoSender);
    const std::vector<NodeId>& watched = !one.team                           ? one.push.from
                                         : one.team->whom() == Watched::some ? one.team->watched
                                                                             : one.team->members;
    for (std::uint32_t i = 0; i < watched.size(); ++i) {
      numbers[watched[i].value] = i;
      is_watched[watched[i].value] = true;
    }
  }
  bool names_monitor = false;
  for (const NodeId node : request.nodes) {
    is_named_monitor_[node.value] = !is_watched[node.value];
    names_monitor = names_monitor || !is_watched[node.value];
  }
  for (std::uint32_t node = 0; names_monitor && node < nodes; ++node) {
    for (std::size_t w = 0; w < worlds.size(); ++w)
      is_shown_[node] = is_shown_[node] || !monitors_of(w, {node}).empty();
  }
}

std::vector<NodeId> Retelling::monitors_of(std::size_t world, NodeId node) const {
  const scenario::Scenario& one = worlds[world].scenario;
  const std::vector<std::uint32_t>& numbers = sender_numbers_[world];
  if (numbers[node.value] == kNoSender) return {};
  std::vector<NodeId> monitors =
      one.team ? one.team->members : one.push.monitors_of(numbers[node.value]);
  const bool has_roles = one.team && one.team->whom() == Watched::some;
  std::erase_if(monitors, [&](NodeId monitor) {
    return monitor == node || (has_roles && numbers[monitor.value] != kNoSender) ||
           !(is_named_[node.value] || is_named_monitor_[monitor.value]);
  });
  return monitors;
}

bool Retelling::shows(const world::FaultTrack& track) const {
  const auto has_shown = [&](const std::vector<NodeId>& nodes) {
    return std::ranges::any_of(nodes, [&](NodeId node) { return shows(node); });
  };
  return (track.node ? shows(*track.node) : has_shown(track.sides->a)) ||
         (track.sides != nullptr && has_shown(track.sides->b));
}

std::vector<std::pair<Incident, bool>> Retelling::incidents() const {
  std::vector<std::pair<Incident, bool>> all;
  for (const world::FaultHistory& history : faults_) {
    for (const world::FaultTrack& track : history.tracks()) {
      const bool is_shown = shows(track);
      for (const world::Occurrence& one : track.occurrences) {
        const Incident incident{one.start, track.kind, one.end};
        if ((is_shown && (one.start >= from || one.end > from)) || outcomes.contains(incident))
          all.emplace_back(incident, one.is_scripted);
      }
    }
  }
  std::sort(all.begin(), all.end(), [](const auto& a, const auto& b) {
    return std::tie(a.first, b.second) < std::tie(b.first, a.second);
  });
  const auto is_same = [](const auto& a, const auto& b) { return a.first == b.first; };
  all.erase(std::unique(all.begin(), all.end(), is_same), all.end());
  return all;
}

std::optional<NodeId> Retelling::struck_leader(SimInstant at) const {
  if (!aimed_.front() || !aimed_.front()->leaders.contains({at.ns})) return std::nullopt;
  return aimed_.front()->leaders.at({at.ns});
}

std::vector<const world::FaultTrack*> Retelling::tracks_of(std::size_t world,
                                                           const Incident& incident) const {
  std::vector<const world::FaultTrack*> tracks;
  for (const world::FaultTrack& track : faults(world).tracks()) {
    const world::Occurrence* const one = track.latest(incident.start);
    if (one != nullptr && Incident{one->start, track.kind, one->end} == incident)
      tracks.push_back(&track);
  }
  return tracks;
}

bool Retelling::is_up(std::size_t world, NodeId node, SimInstant from_time,
                      SimInstant to_time) const {
  for (const std::uint32_t number : faults(world).tracks_of(node)) {
    const world::FaultTrack& track = faults(world).tracks()[number];
    if (track.kind != FaultKind::crash) continue;
    const world::Occurrence* const crash = track.latest(to_time);
    return crash == nullptr || crash->end <= from_time;
  }
  return true;
}

// The pair or the member that shows best what the incident does.
std::optional<sim::CloseUp> Retelling::close_up_subject(std::size_t world,
                                                        const Incident& incident) const {
  const bool is_team = worlds[world].scenario.team != nullptr;
  for (const world::FaultTrack* track : tracks_of(world, incident)) {
    const auto number = static_cast<std::uint32_t>(track - faults(world).tracks().data());
    std::vector<NodeId> nodes = track->struck();
    if (!track->node)
      nodes.insert(track->sides->b.size() < nodes.size() ? nodes.begin() : nodes.end(),
                   track->sides->b.begin(), track->sides->b.end());
    if (is_team && shows(*track)) return sim::CloseUp{nodes.front(), std::nullopt};
    if (is_team) continue;
    const NodeId struck = nodes.front();
    const std::vector<NodeId>& senders = worlds[world].scenario.push.from;
    // A step of a clock matters at the monitor, and so does any fault of a mere monitor.
    if (track->kind == FaultKind::clock_step) nodes.clear();
    nodes.insert(nodes.end(), senders.begin(), senders.end());
    for (const NodeId node : nodes) {
      for (const NodeId monitor : monitors_of(world, node)) {
        const bool is_cut =
            track->sides != nullptr && faults(world).separates(number, node, monitor);
        const bool is_hit = track->sides == nullptr &&
                            (node == struck ? track->kind != FaultKind::clock_step
                                            : monitor == struck && track->kind != FaultKind::crash);
        // A partition in one direction may leave this pair's heartbeats alone.
        const bool passes = is_cut && !worlds[world].scenario.push.asks &&
                            track->sides->direction == (std::ranges::contains(track->sides->a, node)
                                                            ? world::Direction::b_to_a
                                                            : world::Direction::a_to_b);
        const SimInstant before = incident.start - nanoseconds(1);
        if (((is_cut && !passes) || is_hit) && is_up(world, node, before, before) &&
            is_up(world, monitor, incident.start, incident.start))
          return sim::CloseUp{node, monitor};
      }
    }
  }
  return std::nullopt;
}

void Retelling::plan_close_ups() {
  for (const auto& [incident, is_scripted] : incidents()) {
    for (std::size_t w = 0; is_scripted && incident.start >= from && w < worlds.size(); ++w) {
      if (close_ups.size() == kMostCloseUps) return;
      std::optional<sim::CloseUp> beats = close_up_subject(w, incident);
      if (!beats) continue;
      const Duration interval =
          std::min(worlds[w].scenario.push.interval, kLongestTime / kBeatsAfter);
      beats->from = incident.start - interval * kBeatsBefore;
      beats->to = std::min(to, incident.start + interval * kBeatsAfter);
      close_ups.push_back({incident, w, *std::move(beats)});
    }
  }
}

// Only the first pass can tell where a false alarm is, so its block runs once more.
void Retelling::add_close_up_of_alarm() {
  if (!first_alarm_) return;
  const sim::Suspicion& alarm = first_alarm_->suspicion;
  const std::size_t world = settings[first_alarm_->setting].world;
  const scenario::Scenario& one = worlds[world].scenario;
  const Duration reach = std::min(one.push.interval, kLongestTime / kBeatsAfter) * kBeatsAfter;
  const sim::CloseUp beats{alarm.node, one.team ? std::nullopt : std::optional(alarm.by),
                           std::max(alarm.start - reach, SimInstant{} - worlds[world].warm_up),
                           std::min(to, alarm.start + reach)};
  close_ups.push_back({{alarm.start}, world, beats, {}, first_alarm_});
  simulate(world, true);
  const std::vector<SimInstant>& arrivals = close_ups.front().beats.arrivals;
  if (const auto next = std::ranges::lower_bound(arrivals, alarm.start); next != arrivals.begin())
    close_ups.front().incident.start = *(next - 1);
}

// Small blocks keep few suspicions in memory. Each block costs time for all nodes of the cluster.
std::vector<sim::Block> Retelling::blocks_of(std::size_t world) const {
  constexpr std::size_t kBlocks = 64, kLargestBlock = 64;
  const scenario::Scenario& one = worlds[world].scenario;
  const std::vector<NodeId>& senders = one.push.from;
  if (sim::needs_events(one)) return {{0, 0, senders.size()}};
  const std::size_t size = std::clamp<std::size_t>(senders.size() / kBlocks, 1, kLargestBlock);
  std::vector<sim::Block> blocks;
  for (std::size_t i = 0; i < senders.size(); ++i) {
    if (!shows(senders[i])) continue;
    if (blocks.empty() || blocks.back().last != i || i - blocks.back().first == size)
      blocks.push_back({0, i, i});
    ++blocks.back().last;
  }
  return blocks;
}

void Retelling::simulate(std::size_t world, bool only_close_ups) {
  const scenario::Scenario& one = worlds[world].scenario;
  const sim::PreparedWorld prepared(aimed_[world] ? aimed_[world]->scenario : one,
                                    worlds[world].warm_up, 0, false);
  const std::vector<sim::JudgedSetting> judged = settings_in(worlds[world].cells);
  // A leader that resigns counts as replaced only once it has a successor, which may come later.
  const SimInstant end = only_close_ups     ? close_ups.front().beats.to
                         : has_leaders(one) ? SimInstant{one.duration.ns}
                                            : to;
  const std::vector<sim::Block> blocks = blocks_of(world);
  std::mutex mutex;
  sweep::Cores(request.jobs - 1).for_each(blocks.size(), [&](std::size_t b) {
    sim::Chronicle chronicle(one, from, kMostHeld);
    std::vector<IncidentCloseUp*> own;
    for (IncidentCloseUp& close_up : close_ups) {
      if (close_up.world != world) continue;
      const std::uint32_t sender = sender_numbers_[world][close_up.beats.node.value];
      if (one.team || (sender >= blocks[b].first && sender < blocks[b].last)) {
        own.push_back(&close_up);
        chronicle.close_ups.push_back(close_up.beats);
      }
    }
    if (only_close_ups && own.empty()) return;
    chronicle.record(prepared, judged, blocks[b], end, request.stop);
    if (request.stop != nullptr && *request.stop) fail(kInterrupted, "interrupted");
    if (!chronicle.is_complete()) refuse_size("suspicions");
    std::vector<StorySuspicion> suspicions = requested_suspicions(world, chronicle);
    if (request.wants_charts && !only_close_ups) add_profiles(suspicions);
    const std::scoped_lock lock(mutex);
    for (std::size_t i = 0; i < own.size(); ++i) {
      sim::CloseUp& recorded = chronicle.close_ups[i];
      own[i]->beats.sends = std::move(recorded.sends);
      own[i]->beats.losses = std::move(recorded.losses);
      own[i]->beats.arrivals = std::move(recorded.arrivals);
      own[i]->beats.outlooks = std::move(recorded.outlooks);
    }
    if (only_close_ups) {
      for (const StorySuspicion& suspicion : suspicions) add_to_close_ups(world, suspicion);
      return;
    }
    for (Setting& setting : settings) {
      if (setting.world != world || !has_leaders(one)) continue;
      setting.leaders = chronicle.leaders;
      setting.leader_counts = chronicle.leader_counts;
      setting.followings = chronicle.followings;
    }
    add(world, std::move(suspicions));
  });
}

// Returns the requested suspicions, sorted by node, setting, monitor and time.
std::vector<StorySuspicion> Retelling::requested_suspicions(std::size_t world,
                                                            const sim::Chronicle& chronicle) const {
  std::map<std::uint32_t, std::pair<std::uint32_t, State>> rows;
  for (std::uint32_t s = 0; s < settings.size(); ++s) {
    if (settings[s].world != world) continue;
    const bool is_team = worlds[world].scenario.team != nullptr;
    // The chart also shows what single members think where the tables have no row for that.
    std::vector<State> states = settings[s].states;
    if (is_team) states.insert(states.end(), {State::suspected, State::dead});
    for (const State state : states)
      rows[settings[s].first_row + static_cast<std::uint32_t>(state)] = {s, state};
  }
  std::vector<StorySuspicion> out;
  out.reserve(chronicle.suspicions.size());
  for (sim::Suspicion one : chronicle.suspicions) {
    const auto row = rows.find(one.row);
    if (row == rows.end() || one.start >= to || one.end < from || !shows(one.node)) continue;
    // What the whole cluster does concerns each of its monitors.
    if (!is_named_[one.node.value] && !is_named_monitor_[one.by.value] &&
        row->second.second <= State::dead)
      continue;
    if (one.end >= to) std::tie(one.end, one.is_taken_back) = std::pair(SimInstant::never(), false);
    out.push_back({one, row->second.first, row->second.second});
  }
  std::stable_sort(out.begin(), out.end(), [](const StorySuspicion& a, const StorySuspicion& b) {
    return std::tie(a.suspicion.node, a.setting, a.suspicion.by, a.suspicion.start, a.state) <
           std::tie(b.suspicion.node, b.setting, b.suspicion.by, b.suspicion.start, b.state);
  });
  return out;
}

}  // namespace flatline::story
