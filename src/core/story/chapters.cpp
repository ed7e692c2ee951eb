// Builds the table of `flatline timeline`. Each notable fault gets a "chapter": rows that say, for
// each setting, who detected the fault and which false alarms followed. Other faults are summed up.
#include "story/chapters.hpp"

#include <algorithm>
#include <set>

#include "base/units.hpp"
#include "story/leaders.hpp"
#include "story/words.hpp"

namespace flatline::story {
namespace {

using world::FaultKind;

constexpr const char* kWithoutLeader = "time without a leader";

bool is_real_failure(FaultKind kind) {
  return kind == FaultKind::crash || kind == FaultKind::gray_failure;
}

std::string count_text(std::int64_t count) {
  return count == 0 ? "none" : readable_count(static_cast<double>(count));
}

// False alarms in a later state weigh more than any number in an earlier one.
std::array<std::int64_t, kStates.size()> harm_of(const Outcomes& outcomes) {
  std::array<std::int64_t, kStates.size()> harm{};
  for (const auto& [key, outcome] : outcomes)
    harm[harm.size() - 1 - static_cast<std::size_t>(key.second)] += outcome.alarms;
  return harm;
}

Duration slowest_detection(const Incident& incident, const Outcomes& outcomes) {
  SimInstant last = incident.start;
  for (const auto& [key, outcome] : outcomes) last = std::max(last, outcome.last_detection);
  return last - incident.start;
}

Duration length_of(const TimeSpans& spans) {
  Duration sum{};
  for (const auto& [first, last] : spans) sum += last - first;
  return sum;
}

// An election that follows a fault's end within this time still belongs to it.
SimInstant aftermath_of(const Incident& incident, const scenario::Scenario& scenario) {
  constexpr std::int64_t kBeats = 40;
  return (incident.end == SimInstant::never() ? incident.start : incident.end) +
         std::min(scenario.push.interval, kLongestTime / kBeats) * kBeats;
}

// Collects the rows of one chapter. Settings share a row if it has the same name.
class ChapterWriter {
 public:
  ChapterWriter(const Retelling& retelling, std::string time, std::string heading)
      : retelling_(retelling), chapter_{std::move(time), std::move(heading)} {}

  report::Chapter take() { return std::move(chapter_); }

  // Times count from `start` if there is one.
  void add_alarms(const Outcomes& outcomes, std::optional<SimInstant> start, bool even_if_none) {
    for (std::size_t state = 0; state < kStates.size(); ++state) {
      const bool has_any = harm_of(outcomes)[kStates.size() - 1 - state] > 0;
      for (std::size_t s = 0; s < retelling_.settings.size(); ++s) {
        const std::vector<State>& states = retelling_.settings[s].states;
        const auto own = static_cast<State>(state);
        if (std::ranges::contains(states, own) &&
            (has_any || (even_if_none && own == states.front())))
          add_alarms_of(s, own, outcome_in(outcomes, s, own), start);
      }
    }
  }

  void add_detections(const Incident& incident, const Outcomes& outcomes) {
    for (std::size_t s = 0; s < retelling_.settings.size(); ++s) {
      const Setting& setting = retelling_.settings[s];
      std::int64_t witnesses = 0;
      const auto tracks = retelling_.tracks_of(setting.world, incident);
      for (const world::FaultTrack* track : tracks) {
        if (has_leaders(retelling_.scenario_of(setting)) &&
            !std::ranges::contains(leaders_at(setting, incident.start), *track->node))
          continue;
        for (const NodeId monitor : retelling_.monitors_of(setting.world, *track->node))
          witnesses +=
              retelling_.is_up(setting.world, monitor, incident.start, incident.start) ? 1 : 0;
      }
      const bool is_seen = std::ranges::any_of(
          setting.states, [&](State one) { return outcome_in(outcomes, s, one).detections > 0; });
      if (witnesses == 0 && !is_seen) {
        if (!has_leaders(retelling_.scenario_of(setting))) set("watched by", s, "nobody then");
        continue;
      }
      for (const State state : setting.states)
        add_detection(s, state, outcome_in(outcomes, s, state), incident,
                      state > State::dead ? static_cast<std::int64_t>(tracks.size()) : witnesses);
    }
  }

  // Who leads from the start of the incident until `until`, and then until one member leads alone.
  // Returns the end of that time.
  SimInstant add_leaders(std::size_t s, const Incident& incident, SimInstant until) {
    const SimInstant start = incident.start;
    const Setting& setting = retelling_.settings[s];
    for (const bool several : {false, true}) {
      for (const auto& [begin, end] : leader_gaps(setting, several, start, retelling_.to))
        until = begin < until || begin == start ? std::max(until, end + nanoseconds(1)) : until;
    }
    until = std::min(until, retelling_.to);
    const std::vector<NodeId> before = leaders_at(setting, start);
    set("leader at that time", s, before.empty() ? "none" : names_of(before));
    std::vector<sim::Leadership> later;
    std::optional<SimInstant> stopped;
    for (const sim::Leadership& one : setting.leaders) {
      if (one.start >= start && one.start < until) later.push_back(one);
      if (one.start < start && one.end >= start && one.end < until) stopped = one.end;
    }
    if (stopped > start) set("it stops leading", s, after(*stopped - start));
    set("next leader", s,
        !later.empty() ? names_of({later[0].node}) + " " + after(later[0].start - start)
        : stopped || before.empty() ? "none " + by_the_end()
                                    : "no change");
    if (later.size() > 1)
      set(later.size() == 2 ? "then" : "last of " + std::to_string(later.size()) + " new leaders",
          s, names_of({later.back().node}) + " " + after(later.back().start - start));
    add_gaps(s, start, until, !later.empty());
    if (before.empty() || later.empty()) return until;
    if (std::string back = format_return(retelling_, setting, incident, before.back(), until);
        !back.empty())
      set("the old leader, once back", s, std::move(back));
    return until;
  }

  void add_gaps(std::size_t s, SimInstant begin, SimInstant end, bool even_if_none) {
    const Setting& setting = retelling_.settings[s];
    add_time(kWithoutLeader, s, length_of(without_leader(retelling_, setting, begin, end)),
             even_if_none);
    add_time("time with two leaders", s, length_of(leader_gaps(setting, true, begin, end)),
             even_if_none);
  }

  // A part ends a nanosecond after --to.
  void add_time(const char* name, std::size_t s, Duration time, bool even_if_none = false) {
    if (time.ns > 1 || even_if_none)
      set(name, s, time.ns > 1 ? readable_time(time.seconds()) : "none");
  }

  // A row with a `key` is a detail of the row of that name.
  void set(const std::string& name, std::size_t setting, std::string cell,
           const std::string& key = {}) {
    const auto place =
        static_cast<std::size_t>(std::find(keys_.begin(), keys_.end(), key + name) - keys_.begin());
    if (place == keys_.size()) {
      keys_.push_back(key + name);
      chapter_.rows.push_back(
          {name, std::vector<std::string>(retelling_.settings.size(), "-"), !key.empty()});
    }
    chapter_.rows[place].cells[setting] = std::move(cell);
  }

  static Outcome outcome_in(const Outcomes& outcomes, std::size_t setting, State state) {
    const auto found = outcomes.find({setting, state});
    return found == outcomes.end() ? Outcome{} : found->second;
  }

  [[nodiscard]] std::string format_state(std::size_t s, State state) const {
    const scenario::Scenario& scenario = retelling_.scenario_of(retelling_.settings[s]);
    return state == State::suspected ? "suspected"
           : state == State::dead    ? "called dead"
           : state < State::replaced ? "marked dead"
                                     : format_action(scenario, state);
  }

 private:
  static std::string after(Duration time) {
    return time.ns == 0 ? "at once" : "after " + readable_time(time.seconds());
  }
  [[nodiscard]] std::string by_the_end() const {
    return "by " + format_clock(retelling_, retelling_.to);
  }
  [[nodiscard]] std::string names_of(const std::vector<NodeId>& nodes) const {
    return format_nodes(retelling_.scenario(), nodes);
  }

  static std::vector<NodeId> leaders_at(const Setting& setting, SimInstant at) {
    std::vector<NodeId> nodes;
    for (const sim::Leadership& one : setting.leaders) {
      if (one.start < at && one.end >= at) nodes.push_back(one.node);
    }
    return nodes;
  }

  void add_alarms_of(std::size_t s, State state, const Outcome& outcome,
                     std::optional<SimInstant> start) {
    const scenario::Scenario& scenario = retelling_.scenario_of(retelling_.settings[s]);
    const std::string name =
        state != State::suspected
            ? std::string(has_leaders(scenario) ? "live leader " : "wrongly ") +
                  format_state(s, state)
        : disconnects(scenario) ? "needless disconnects"
                                : "false suspicions";
    set(name, s, count_text(outcome.alarms));
    // A sum over many faults has no times.
    if (outcome.first_alarm == SimInstant::never() || has_leaders(scenario)) return;
    const auto when = [&](SimInstant at) {
      return start ? after(at - *start) : "at " + format_clock(retelling_, at);
    };
    set("the first begins", s, when(outcome.first_alarm), name);
    if (disconnects(scenario)) return;
    set("the last ends", s,
        outcome.last_end == outcome.first_alarm ? "at that instant"
        : outcome.open == 0                     ? when(outcome.last_end)
        : outcome.open == outcome.alarms        ? "not " + by_the_end()
                                                : count_text(outcome.open) + " not " + by_the_end(),
        name);
  }

  // `possible`: so many monitors could have noticed, or so many nodes failed.
  void add_detection(std::size_t s, State state, const Outcome& outcome, const Incident& incident,
                     std::int64_t possible) {
    const SimInstant start = incident.start;
    const std::string what = format_state(s, state);
    const bool names_monitor = state < State::replaced;
    const std::string name = what + (possible > 1 ? " first" : "") + (names_monitor ? " by" : "");
    if (outcome.detections == 0)
      return set(name, s,
                 (names_monitor ? "nobody " : "not ") +
                     (incident.end < retelling_.to ? "while it is down" : by_the_end()));
    const auto& [first, monitor] = outcome.first_detection;
    set(name, s,
        (names_monitor ? names_of({monitor}) + " " : "") +
            (first == start ? "already" : after(first - start)));
    if (possible <= 1) return;
    const Duration last = outcome.last_detection - start;
    set(what + (names_monitor ? " by" : ""), s,
        count_text(outcome.detections) + " of " +
            count_text(std::max(possible, outcome.detections)) +
            (last.ns == 0 ? " already" : " within " + readable_time(last.seconds())));
  }

  const Retelling& retelling_;
  report::Chapter chapter_;
  std::vector<std::string> keys_;  // of the rows
};

const Outcomes& outcomes_of(const Retelling& retelling, const Incident& incident) {
  static const Outcomes kNone;
  const auto found = retelling.outcomes.find(incident);
  return found == retelling.outcomes.end() ? kNone : found->second;
}

// `told` gets, by setting, the time whose leaders the chapter has.
report::Chapter incident_chapter(const Retelling& retelling, const Incident& incident,
                                 SimInstant next, std::vector<TimeSpans>& told) {
  ChapterWriter writer(retelling, format_clock(retelling, incident.start),
                       format_incident(retelling, incident, true));
  const Outcomes& outcomes = outcomes_of(retelling, incident);
  bool has_only_leaders = true;
  for (std::size_t s = 0; s < retelling.settings.size(); ++s) {
    const scenario::Scenario& scenario = retelling.scenario_of(retelling.settings[s]);
    has_only_leaders = has_only_leaders && has_leaders(scenario);
    if (!has_leaders(scenario)) continue;
    const SimInstant end = incident.end == SimInstant::never() ? incident.start : incident.end;
    const SimInstant over = aftermath_of(incident, scenario);
    told[s].emplace_back(incident.start,
                         writer.add_leaders(s, incident, next > end ? std::min(next, over) : over));
  }
  if (is_real_failure(incident.kind)) writer.add_detections(incident, outcomes);
  writer.add_alarms(outcomes, incident.start, !is_real_failure(incident.kind) && !has_only_leaders);
  return writer.take();
}

// The time without a leader that no chapter of a single fault has: by setting, and by the kind of
// the latest fault before it. So the rows of a story add up to its total.
using UntoldTimes = std::map<std::pair<std::size_t, std::optional<FaultKind>>, Duration>;
UntoldTimes untold_times(const Retelling& retelling, std::vector<TimeSpans> told,
                         const std::vector<Incident>& others) {
  UntoldTimes out;
  for (std::size_t s = 0; s < told.size(); ++s) {
    const Setting& setting = retelling.settings[s];
    if (!has_leaders(retelling.scenario_of(setting))) continue;
    told[s].emplace_back(retelling.to, retelling.to);
    SimInstant at = retelling.from;
    for (const auto& [begin, end] : told[s]) {
      for (const auto& [first, last] :
           at < begin ? without_leader(retelling, setting, at, begin) : TimeSpans()) {
        const auto later = std::ranges::upper_bound(others, first, {}, &Incident::start);
        const bool is_explained =
            later != others.begin() &&
            first <= aftermath_of(*(later - 1), retelling.scenario_of(setting));
        out[{s, is_explained ? std::optional((later - 1)->kind) : std::nullopt}] += last - first;
      }
      at = std::max(at, end);
    }
  }
  return out;
}

void add_untold(const UntoldTimes& times, std::optional<FaultKind> kind, ChapterWriter& writer) {
  for (const auto& [key, time] : times) {
    if (key.second == kind) writer.add_time(kWithoutLeader, key.first, time);
  }
}

// Sums up the incidents of one kind that have no chapter of their own.
report::Chapter other_incidents(const Retelling& retelling, const std::vector<Incident>& others,
                                bool has_notable, const UntoldTimes& untold) {
  const qos::FaultFacts& words = facts_of_kind(others.front().kind);
  ChapterWriter writer(retelling, "",
                       count_text(static_cast<std::int64_t>(others.size())) +
                           (has_notable ? " other " : " ") +
                           (others.size() == 1 ? words.noun.one : words.noun.many));
  Outcomes sum;
  std::map<std::pair<std::size_t, State>, Duration> slowest;
  for (const Incident& incident : others) {
    for (const auto& [key, outcome] : outcomes_of(retelling, incident)) {
      sum[key].alarms += outcome.alarms;
      if (outcome.detections == 0) continue;
      ++sum[key].detections;
      slowest[key] = std::max(slowest[key], outcome.last_detection - incident.start);
    }
  }
  for (std::size_t s = 0; is_real_failure(others.front().kind) && s < retelling.settings.size();
       ++s) {
    for (const State state : retelling.settings[s].states) {
      const std::int64_t noticed = ChapterWriter::outcome_in(sum, s, state).detections;
      const double time = slowest[{s, state}].seconds();
      writer.set(writer.format_state(s, state), s,
                 count_text(noticed) + (time > 0 ? " within " + readable_time(time) : ""));
    }
  }
  writer.add_alarms(sum, std::nullopt, !is_real_failure(others.front().kind));
  add_untold(untold, others.front().kind, writer);
  return writer.take();
}

}  // namespace

std::vector<Incident> notable_incidents(const Retelling& retelling) {
  constexpr std::size_t kMostScripted = 12, kFewOthers = 5, kMostHarmful = 3;
  std::set<Incident> notable;
  std::vector<Incident> others;
  for (const auto& [incident, is_scripted] : retelling.incidents()) {
    if (is_scripted && notable.size() < kMostScripted) {
      notable.insert(incident);
    } else {
      others.push_back(incident);
    }
  }
  if (others.size() <= kFewOthers) notable.insert(others.begin(), others.end());
  // Of crashes, the one that took longest to detect says more than the one that lasted longest.
  std::map<FaultKind, std::pair<Duration, Incident>> longest;
  std::vector<std::pair<std::array<std::int64_t, kStates.size()>, Incident>> harmful;
  for (const Incident& one : others) {
    const Outcomes& outcomes = outcomes_of(retelling, one);
    const Duration length =
        is_real_failure(one.kind) ? slowest_detection(one, outcomes) : one.end - one.start;
    auto& known = longest.try_emplace(one.kind, length, one).first->second;
    if (length > known.first) known = {length, one};
    if (const auto harm = harm_of(outcomes); harm != decltype(harm){})
      harmful.emplace_back(harm, one);
  }
  for (const auto& [kind, found] : longest) notable.insert(found.second);
  std::stable_sort(harmful.begin(), harmful.end(), [](const auto& a, const auto& b) {
    const auto length = [](const Incident& one) { return one.end.ns / 2 - one.start.ns / 2; };
    return std::pair(a.first, length(a.second)) > std::pair(b.first, length(b.second));
  });
  for (std::size_t i = 0; i < std::min(kMostHarmful, harmful.size()); ++i)
    notable.insert(harmful[i].second);
  return {notable.begin(), notable.end()};
}

std::vector<report::Chapter> chapters_of(const Retelling& retelling,
                                         const std::vector<Incident>& notable) {
  std::vector<report::Chapter> chapters;
  std::vector<TimeSpans> told(retelling.settings.size());
  chapters.reserve(notable.size());
  for (std::size_t i = 0; i < notable.size(); ++i)
    chapters.push_back(incident_chapter(
        retelling, notable[i], i + 1 < notable.size() ? notable[i + 1].start : retelling.to, told));
  std::map<FaultKind, std::vector<Incident>> others;
  std::vector<Incident> all_others;
  for (const auto& [incident, is_scripted] : retelling.incidents()) {
    if (!std::binary_search(notable.begin(), notable.end(), incident))
      others[incident.kind].push_back(all_others.emplace_back(incident));
  }
  const UntoldTimes untold = untold_times(retelling, std::move(told), all_others);
  for (const auto& [kind, incidents] : others) {
    const auto is_alike = [&, own = kind](const Incident& one) { return one.kind == own; };
    chapters.push_back(
        other_incidents(retelling, incidents, std::ranges::any_of(notable, is_alike), untold));
  }
  ChapterWriter rest(retelling, "", chapters.empty() ? "no fault strikes" : "the rest of the run");
  // In a team, such alarms may be the aftermath of a fault, which their times then show.
  Outcomes unexplained = retelling.without_fault;
  for (auto& [key, outcome] : unexplained) {
    if (!retelling.scenario_of(retelling.settings[key.first]).team)
      outcome.first_alarm = SimInstant::never();
  }
  rest.add_alarms(unexplained, std::nullopt, true);
  add_untold(untold, std::nullopt, rest);
  chapters.push_back(rest.take());
  ChapterWriter whole(retelling, "", retelling.from.ns > 0 ? "in this part" : "in all");
  for (std::size_t s = 0; s < retelling.settings.size(); ++s) {
    const Setting& setting = retelling.settings[s];
    if (!has_leaders(retelling.scenario_of(setting))) continue;
    // The first election is no change of leader.
    whole.set("new leaders", s,
              count_text(std::ranges::count_if(setting.leaders, [&](const sim::Leadership& one) {
                return &one != setting.leaders.data() && one.start >= retelling.from &&
                       one.start < retelling.to;
              })));
    whole.add_gaps(s, retelling.from, retelling.to, true);
  }
  if (report::Chapter all = whole.take(); !all.rows.empty()) chapters.push_back(std::move(all));
  return chapters;
}

}  // namespace flatline::story
