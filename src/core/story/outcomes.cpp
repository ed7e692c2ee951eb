// Attributes each suspicion of a timeline to a fault, and adds it to the chart of its node.
//
// The simulation gives a false alarm a cause, such as "partition", but not the single fault. That
// is the latest fault of this kind that struck the pair.

#include <algorithm>
#include <iterator>

#include "story/retelling.hpp"
#include "world/link_rules.hpp"
#include "world/stand_ins.hpp"

namespace flatline::story {
namespace {

using qos::Cause;
using world::FaultKind;

// Whether a fault of this kind can give that cause, if it strikes the node or else its monitor.
bool explains(FaultKind kind, bool strikes_node, Cause cause, bool is_team) {
  const bool is_any = cause == Cause::combination;
  switch (kind) {
    case FaultKind::crash:
      return (strikes_node || is_team) && (is_any || cause == Cause::restart);
    case FaultKind::stall:
      return is_any || cause == Cause::host_stall ||
             cause == (strikes_node ? Cause::sender_stall : Cause::monitor_stall);
    case FaultKind::partition:
      return is_any || cause == Cause::partition;
    case FaultKind::hold_up:
      return is_any || cause == Cause::hold_up;
    case FaultKind::route_change:
      return cause == Cause::delay;
    case FaultKind::overload:
      return is_any || cause == Cause::overload;
    case FaultKind::clock_step:
      return !strikes_node && (is_any || cause == Cause::clock);
    case FaultKind::gray_failure:
      break;
  }
  return false;
}

bool has_recorded_stalls(const world::Model& model) {
  return any_link_rule(model, [](const world::LinkRule& rule) {
    return rule.stretches && (rule.stretches->sender_stalls || rule.stretches->monitor_stalls);
  });
}

auto first_ending_after(const world::FaultTrack& track, SimInstant at) {
  return std::partition_point(track.occurrences.begin(), track.occurrences.end(),
                              [&](const world::Occurrence& one) { return one.end <= at; });
}

// Finds the peak number of suspecting monitors in each column. A change is a time, and +1 or -1.
std::vector<Profile::Stretch> stretches_of(std::vector<std::pair<SimInstant, int>> changes,
                                           SimInstant begin, SimInstant end) {
  if (changes.empty()) return {};
  std::sort(changes.begin(), changes.end());
  const auto column_of = [&](SimInstant at) {
    return static_cast<std::size_t>(qos::Wide{(at - begin).ns} * kColumns / (end - begin).ns);
  };
  std::array<std::uint32_t, kColumns> peaks{};
  int count = 0;
  for (std::size_t i = 0; i + 1 < changes.size(); ++i) {
    count += changes[i].second;
    if (count == 0 || changes[i].first == changes[i + 1].first) continue;
    const std::size_t last = column_of(changes[i + 1].first - nanoseconds(1));
    for (std::size_t column = column_of(changes[i].first); column <= last; ++column)
      peaks[column] = std::max(peaks[column], static_cast<std::uint32_t>(count));
  }
  std::vector<Profile::Stretch> stretches;
  for (std::uint16_t column = 0; column < kColumns; ++column) {
    if (peaks[column] == 0) continue;
    if (column == 0 || peaks[column - 1U] != peaks[column])
      stretches.push_back({column, column, peaks[column]});
    stretches.back().last = column;
  }
  return stretches;
}

std::size_t part_at(Duration time, Duration length) {
  return std::min(kParts - 1, static_cast<std::size_t>(time.seconds() / length.seconds() * kParts));
}

// The times count from the beginning of a lane of this length.
void add_to_parts(const StorySuspicion& one, Duration from, Duration to, Duration length,
                  std::size_t most, Profile& profile) {
  if (from >= to) return;
  for (std::size_t p = part_at(from, length); p <= part_at(to - nanoseconds(1), length); ++p) {
    Profile::Part& part = profile.parts[p];
    ++part.count;
    const auto place =
        std::upper_bound(part.first.begin(), part.first.end(), one, is_listed_before);
    if (place == part.first.end() && part.first.size() == most) continue;
    part.first.insert(place, one);
    if (part.first.size() > most) part.first.pop_back();
  }
}

}  // namespace

// A team's ledger knows nothing of gray failures.
bool Retelling::is_failure(const world::FaultTrack& track, std::size_t setting) const {
  return track.kind == FaultKind::crash ||
         (track.kind == FaultKind::gray_failure && !scenario_of(settings[setting]).team);
}

std::optional<Incident> Retelling::culprit_of(const StorySuspicion& one, SimInstant at) const {
  const sim::Suspicion& alarm = one.suspicion;
  const scenario::Scenario& world = scenario_of(settings[one.setting]);
  if (alarm.cause == Cause::loss && !world.team) return std::nullopt;
  // Members also suspect a node on the word of others, from whom a partition has cut it off.
  const bool has_hearsay = world.team || world.push.gossips;
  const world::FaultHistory& history = faults(settings[one.setting].world);
  std::optional<Incident> culprit;
  const auto nearness = [&](const Incident& incident) {
    return std::tuple(std::min(incident.end, at), at - incident.start, incident.kind);
  };
  std::vector nodes{alarm.node, alarm.by};
  if (const auto& stand_ins = world.world.stand_ins;
      stand_ins && alarm.cause == qos::Cause::partition)
    nodes.push_back(stand_ins->peer(alarm.node, alarm.by).value_or(alarm.by));
  // The fault may have struck the members that the node needs: voters, grantors or servers.
  if (world.team && world.team->whom() != protocol::TeamSettings::Watched::each_other) {
    std::ranges::copy_if(world.team->members, std::back_inserter(nodes), [&](NodeId node) {
      return !std::ranges::contains(world.team->watched, node);
    });
  }
  for (const NodeId node : nodes) {
    for (const std::uint32_t number : history.tracks_of(node)) {
      const world::FaultTrack& track = history.tracks()[number];
      const world::Occurrence* const latest = track.latest(at);
      if (latest == nullptr) continue;
      // In a team, a node keeps its cause for as long as anybody suspects it. That may be long ago.
      const bool is_silenced =
          world.team && latest->end > at &&
          (track.kind == FaultKind::stall ? node == alarm.node
                                          : track.kind == FaultKind::partition &&
                                                history.separates(number, alarm.node, alarm.by));
      if (!is_silenced && !explains(track.kind, node == alarm.node, alarm.cause, !!world.team))
        continue;
      if (track.sides != nullptr && !has_hearsay &&
          !history.separates(number, alarm.node, alarm.by))
        continue;
      // Links have delays of their own, and recorded ones have stalls. So these causes prove no
      // fault that is over.
      if (latest->end < at &&
          (track.kind == FaultKind::route_change ||
           (track.kind == FaultKind::stall && has_recorded_stalls(world.world))))
        continue;
      const Incident incident{latest->start, track.kind, latest->end};
      if (!culprit || nearness(*culprit) < nearness(incident)) culprit = incident;
    }
  }
  return culprit;
}

// As in the tables, a crash is detected by the suspicion that still stands when the node is back.
void Retelling::add_detections(StorySuspicion& one) {
  const world::FaultHistory& history = faults(settings[one.setting].world);
  const sim::Suspicion& suspicion = one.suspicion;
  for (const std::uint32_t number : history.tracks_of(suspicion.node)) {
    const world::FaultTrack& track = history.tracks()[number];
    if (!is_failure(track, one.setting)) continue;
    auto failure = first_ending_after(track, suspicion.start);
    for (; failure != track.occurrences.end() && failure->start < suspicion.end; ++failure) {
      if (failure->start <= suspicion.start) one.fault = failure->start;
      const SimInstant detected_at = std::max(suspicion.start, failure->start);
      const bool is_witness =
          one.state > State::dead ||
          is_up(settings[one.setting].world, suspicion.by, failure->start, detected_at);
      if (!is_witness || failure->end <= from ||
          (suspicion.is_taken_back && suspicion.end < failure->end))
        continue;
      Outcome& outcome =
          outcomes[{failure->start, track.kind, failure->end}][{one.setting, one.state}];
      ++outcome.detections;
      outcome.first_detection = std::min(outcome.first_detection, {detected_at, suspicion.by});
      outcome.last_detection = std::max(outcome.last_detection, detected_at);
    }
  }
}

// `suspected` is the latest suspicion before this one in the state `suspected`; it may be null.
void Retelling::add_alarm(StorySuspicion& one, const sim::Suspicion* suspected) {
  const sim::Suspicion& alarm = one.suspicion;
  // A node is called dead for the fault that made it a suspect, whatever came since.
  const bool follows = one.state == State::dead && suspected != nullptr &&
                       suspected->node == alarm.node && suspected->by == alarm.by &&
                       suspected->start <= alarm.start && suspected->end >= alarm.start;
  std::optional<Incident> culprit = follows ? culprit_of(one, suspected->start) : std::nullopt;
  if (!culprit) culprit = culprit_of(one, alarm.start);
  one.fault = culprit ? culprit->start : SimInstant::never();
  Outcome& outcome = (culprit ? outcomes[*culprit] : without_fault)[{one.setting, one.state}];
  ++outcome.alarms;
  outcome.open += alarm.end == SimInstant::never() ? 1 : 0;
  outcome.first_alarm = std::min(outcome.first_alarm, alarm.start);
  outcome.last_end = std::max(outcome.last_end, alarm.end);
  const auto rank = [](const StorySuspicion& any) {
    const sim::Suspicion& own = any.suspicion;
    return std::tuple(-static_cast<int>(any.state), own.start, any.setting, own.node, own.by);
  };
  if (alarm.start >= from && (!first_alarm_ || rank(one) < rank(*first_alarm_))) first_alarm_ = one;
}

void Retelling::add_to_close_ups(std::size_t world, const StorySuspicion& one) {
  const sim::Suspicion& suspicion = one.suspicion;
  for (IncidentCloseUp& close_up : close_ups) {
    const sim::CloseUp& beats = close_up.beats;
    if (close_up.world == world && suspicion.start < beats.to && suspicion.end >= beats.from &&
        (!beats.monitor || (beats.node == suspicion.node && beats.monitor == suspicion.by)))
      close_up.suspicions.push_back(one);
  }
}

bool is_listed_before(const StorySuspicion& a, const StorySuspicion& b) {
  const sim::Suspicion &one = a.suspicion, &other = b.suspicion;
  return std::tie(one.start, a.setting, one.node, a.state, one.by, one.end) <
         std::tie(other.start, b.setting, other.node, b.state, other.by, other.end);
}

void Retelling::add_to_list(const StorySuspicion& one) {
  ++suspicion_count;
  const std::size_t part = part_at(std::max(one.suspicion.start, from) - from, to - from);
  std::vector<StorySuspicion>& earliest =
      listed[{part, one.setting, one.suspicion.merit == sim::Merit::right,
              one.fault != SimInstant::never()}];
  earliest.push_back(one);
  if (earliest.size() < 2 * kMostListed) return;
  std::nth_element(earliest.begin(), earliest.begin() + kMostListed, earliest.end(),
                   is_listed_before);
  earliest.resize(kMostListed);
}

void Retelling::add(std::size_t world, std::vector<StorySuspicion> suspicions) {
  const sim::Suspicion* suspected = nullptr;
  for (StorySuspicion& one : suspicions) {
    const sim::Suspicion& suspicion = one.suspicion;
    if (one.state == State::suspected) suspected = &suspicion;
    const bool is_event = std::ranges::contains(settings[one.setting].states, one.state);
    if (is_event) add_detections(one);
    if (is_event && suspicion.merit == sim::Merit::mistaken) add_alarm(one, suspected);
    add_to_close_ups(world, one);
    if (!is_event || suspicion.merit == sim::Merit::uncounted) continue;
    if (request.wants_charts) add_to_list(one);
    if (!has_all_events) continue;
    has_all_events = events.size() < request.most_events;
    if (has_all_events) {
      events.push_back(one);
    } else {
      events = {};
    }
  }
}

Profile Retelling::profile_of(std::span<const StorySuspicion> suspicions, SimInstant begin,
                              SimInstant end) const {
  // Each node of a large cluster has a profile, although few get a lane.
  const std::size_t most_in_part = scenario().world.cluster.size() > 1000 ? 1 : 6;
  Profile profile;
  std::array<std::vector<std::pair<SimInstant, int>>, 4> changes;
  const auto add_bar = [&](std::size_t bar, SimInstant first, SimInstant last) {
    if (std::max(first, begin) >= std::min(last, end)) return;
    changes[bar].emplace_back(std::max(first, begin), 1);
    changes[bar].emplace_back(std::min(last, end), -1);
  };
  for (const StorySuspicion& one : suspicions) {
    const sim::Suspicion& suspicion = one.suspicion;
    const bool is_right = suspicion.merit == sim::Merit::right;
    if (one.state >= State::replaced && suspicion.start >= begin && suspicion.start < end)
      profile.actions.push_back(suspicion.start);
    if (one.state > State::dead) continue;
    const world::FaultHistory& history = faults(settings[one.setting].world);
    // A false alarm becomes right if the node then fails.
    SimInstant right_from = is_right ? suspicion.start : SimInstant::never();
    for (const std::uint32_t number : history.tracks_of(suspicion.node)) {
      const world::FaultTrack& track = history.tracks()[number];
      if (!is_failure(track, one.setting)) continue;
      const auto next = first_ending_after(track, suspicion.start);
      if (next != track.occurrences.end())
        right_from = std::min(right_from, std::max(next->start, suspicion.start));
    }
    // A suspicion that is taken back at the same instant must still show.
    const SimInstant last = std::max(suspicion.end, suspicion.start + nanoseconds(1));
    const auto level = static_cast<std::size_t>(one.state);
    add_bar(level, suspicion.start, std::min(last, right_from));
    add_bar(2 + level, right_from, last);
    add_to_parts(one, std::max(suspicion.start, begin) - begin, std::min(last, end) - begin,
                 end - begin, most_in_part, profile);
  }
  for (std::size_t bar = 0; bar < changes.size(); ++bar)
    profile.bars[bar] = stretches_of(std::move(changes[bar]), begin, end);
  return profile;
}

// Threads may call this at once, because each has nodes of its own.
void Retelling::add_profiles(std::span<const StorySuspicion> suspicions) {
  while (!suspicions.empty()) {
    const StorySuspicion& first = suspicions.front();
    std::size_t count = 1;
    while (count < suspicions.size() && suspicions[count].setting == first.setting &&
           suspicions[count].suspicion.node == first.suspicion.node)
      ++count;
    settings[first.setting].profiles[first.suspicion.node.value] =
        profile_of(suspicions.first(count), from, to);
    suspicions = suspicions.subspan(count);
  }
}

}  // namespace flatline::story
