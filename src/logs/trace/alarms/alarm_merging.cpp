// Merges the observers' views of each alarm, and decides what became of its node.

#include "trace/alarms/alarm_merging.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

namespace flatline::trace {
namespace {

// Clocks of observers differ, and one of them notices sooner.
constexpr std::int64_t kApartNs = seconds(5).ns;

bool has_between(const std::vector<std::int64_t>& instants, std::int64_t from, std::int64_t to) {
  const auto first = std::lower_bound(instants.begin(), instants.end(), from);
  return first != instants.end() && *first <= to;
}

// Removes and returns the alarms on which the product did not act. The log of an observer without
// any action may have been filtered, so all of its alarms stay.
std::vector<SeenAlarm> take_those_without_act(const Signs& signs, std::vector<SeenAlarm>& alarms) {
  // By node; 0: actions on no particular node.
  std::map<std::uint32_t, std::vector<std::int64_t>> acts;
  std::set<std::uint32_t> with_acts;
  for (const NodeSign& sign : signs.all) {
    const bool is_change =
        sign.is_change && (sign.sign == Sign::down || sign.sign == Sign::flapped);
    if (sign.sign == Sign::acts || is_change) acts[sign.node].push_back(sign.at_ns);
    if (sign.sign == Sign::acts || sign.sign == Sign::leads) with_acts.insert(sign.observer);
  }
  const auto counts = [&](const SeenAlarm& alarm) {
    if (!with_acts.contains(alarm.observer) || alarm.is_change || !alarm.is_back) return true;
    const std::int64_t from = alarm.begin - kTogetherNs, to = alarm.end + kTogetherNs;
    return has_between(acts[alarm.node], from, to) ||
           has_between(acts[0], from, std::min(to, from + kOneEventNs));
  };
  if (with_acts.empty()) return {};
  const auto rest = std::stable_partition(alarms.begin(), alarms.end(), counts);
  std::vector<SeenAlarm> out(rest, alarms.end());
  alarms.erase(rest, alarms.end());
  return out;
}

// A stop and the following start, from a log that does not name its own node.
struct Downtime {
  std::uint32_t observer = 0;
  std::optional<std::int64_t> stop, start;
};

std::vector<Downtime> unnamed_downtimes(const Signs& signs, const std::vector<bool>& is_named) {
  std::vector<Downtime> out;
  std::map<std::uint32_t, std::size_t> lasts;  // by observer
  for (const NodeSign& sign : signs.all) {
    const bool is_start = sign.sign == Sign::starts;
    if ((!is_start && sign.sign != Sign::stops) || !sign.is_self || is_named[sign.observer])
      continue;
    const auto known = lasts.find(sign.observer);
    Downtime* const last = known == lasts.end() ? nullptr : &out[known->second];
    if (last != nullptr && !last->start) {
      if (is_start) last->start = sign.at_ns;
    } else if (last == nullptr || !is_start || sign.at_ns - *last->start > kNearStartNs) {
      lasts[sign.observer] = out.size();
      out.push_back({sign.observer, std::nullopt, std::nullopt});
      (is_start ? out.back().start : out.back().stop) = sign.at_ns;
    }
  }
  return out;
}

// Guesses which alarms the downtime explains. The log's node is the one that others saw back
// soonest after its start. Without a start, it is the first node that they lost after the stop and
// that did not return without a restart.
void explain_by(const Downtime& downtime, const std::vector<SeenAlarm*>& by_end,
                std::vector<SeenAlarm>& by_begin) {
  std::vector<SeenAlarm*> fitting;
  if (downtime.start) {
    auto at = std::partition_point(by_end.begin(), by_end.end(), [&](const SeenAlarm* alarm) {
      return alarm->end < *downtime.start - kTogetherNs;
    });
    for (; at != by_end.end() && (*at)->end <= *downtime.start + 2 * kOneEventNs; ++at) {
      if ((*at)->begin <= *downtime.start + kTogetherNs) fitting.push_back(*at);
    }
  } else {
    auto at = std::partition_point(by_begin.begin(), by_begin.end(), [&](const SeenAlarm& alarm) {
      return alarm.begin < *downtime.stop - kTogetherNs;
    });
    for (; at != by_begin.end() && at->begin <= *downtime.stop + 2 * kOneEventNs; ++at) {
      if (!at->is_back || at->restarted) fitting.push_back(&*at);
    }
  }
  // An observer cannot be a node that it has itself declared dead.
  std::set<std::uint32_t> others;
  for (const SeenAlarm* alarm : fitting) {
    if (alarm->observer == downtime.observer) others.insert(alarm->node);
  }
  std::erase_if(fitting, [&](const SeenAlarm* alarm) { return others.contains(alarm->node); });
  for (SeenAlarm* alarm : fitting) {
    if (alarm->node != fitting.front()->node) continue;
    alarm->restarted = alarm->restarted || downtime.start.has_value();
    alarm->planned =
        alarm->planned || (downtime.stop && alarm->begin >= *downtime.stop - kTogetherNs);
  }
}

void explain_by_own_logs(const Signs& signs, const std::vector<bool>& is_named,
                         std::vector<SeenAlarm>& alarms) {
  const std::vector<Downtime> downtimes = unnamed_downtimes(signs, is_named);
  if (downtimes.empty()) return;
  std::vector<SeenAlarm*> by_end;
  for (SeenAlarm& alarm : alarms) {
    if (alarm.is_back && alarm.has_length) by_end.push_back(&alarm);
  }
  std::ranges::stable_sort(by_end,
                           [](const SeenAlarm* a, const SeenAlarm* b) { return a->end < b->end; });
  for (const Downtime& downtime : downtimes) explain_by(downtime, by_end, alarms);
}

// Merges another observer's view into the alarm. The longest known length counts.
void join(SeenAlarm& one, const SeenAlarm& other) {
  const auto worth = [](const SeenAlarm& alarm) {
    return std::tuple(alarm.is_back && alarm.has_length, alarm.is_back, alarm.end - alarm.begin);
  };
  if (worth(other) > worth(one)) {
    one.end = one.begin + (other.end - other.begin);
    one.is_back = other.is_back;
    one.has_length = other.has_length;
    one.is_repeated = other.is_repeated;
  }
  one.restarted = one.restarted || other.restarted;
  one.planned = one.planned || other.planned;
  one.is_change = one.is_change || other.is_change;
  one.beyond_timeout = one.beyond_timeout || other.beyond_timeout;
  one.has_only_left = one.has_only_left && other.has_only_left;
}

// Merges views that all overlap into one alarm. Two views of one observer are never merged, so
// another observer cannot lower the count.
void merge_views(std::vector<SeenAlarm>& alarms) {
  std::ranges::stable_sort(alarms, {}, &SeenAlarm::node);
  std::size_t kept = 0;
  std::int64_t until = 0;
  std::set<std::uint32_t> observers;
  for (const SeenAlarm alarm : alarms) {
    const std::int64_t end = alarm.is_own_end ? alarm.end
                             : alarm.end > alarm.begin && alarm.is_back && alarm.has_length
                                 ? std::min(alarm.end, alarm.begin + kRepeatedNs)
                                 : alarm.begin + kRepeatedNs;
    const bool is_same = kept > 0 && alarms[kept - 1].node == alarm.node && alarm.begin <= until &&
                         !(alarm.is_change && alarms[kept - 1].is_change) &&
                         observers.insert(alarm.observer).second;
    if (is_same) {
      join(alarms[kept - 1], alarm);
    } else {
      alarms[kept++] = alarm;
      observers = {alarm.observer};
    }
    until = is_same ? std::min(until, end + kApartNs) : end + kApartNs;
  }
  alarms.resize(kept);
}

// Only a client's own lines may show that it lived on after its session.
bool has_only_ended_sessions(const Signs& signs, const std::vector<SeenAlarm>& alarms) {
  return signs.capabilities.names_sessions && std::ranges::none_of(alarms, &SeenAlarm::is_back);
}

// Whether the record says what became of the nodes.
bool tells_ends(const Signs& signs, const std::vector<SeenAlarm>& alarms) {
  const auto is_explained = [](const SeenAlarm& alarm) {
    return (alarm.is_back && !alarm.is_repeated) || alarm.restarted || alarm.planned;
  };
  std::size_t changes = 0, explained_changes = 0, explained = 0;
  for (const SeenAlarm& alarm : alarms) {
    changes += alarm.is_change ? 1U : 0U;
    explained += is_explained(alarm) ? 1U : 0U;
    explained_changes += alarm.is_change && is_explained(alarm) ? 1U : 0U;
  }
  if (changes > 0) return 2 * explained_changes >= changes;
  if (alarms.empty()) return true;
  if (has_only_ended_sessions(signs, alarms)) return 2 * explained > alarms.size();
  if (2 * explained >= alarms.size()) return true;
  if (!signs.capabilities.shows_returns || (signs.capabilities.names_sessions && explained == 0))
    return false;
  // A log without any return may have been filtered for the down lines.
  return alarms.size() == 1 || std::ranges::any_of(signs.all, [](const NodeSign& sign) {
           return sign.sign == Sign::up || sign.sign == Sign::alive || sign.sign == Sign::restarted;
         });
}

// Whether restarts are visible even if no log is known to be the node's own.
bool shows_restarts(const Signs& signs, const std::vector<bool>& is_named) {
  if (signs.capabilities.shows_restarts || signs.capabilities.names_sessions) return true;
  std::set<std::uint32_t> only_starting, judging;
  for (const NodeSign& sign : signs.all) {
    // An id is new after a restart, but an address mostly stays.
    const std::string& id = signs.names[sign.id];
    if (sign.sign == Sign::up && !id.empty() && id.find_first_of(".:") == std::string::npos)
      return true;
    if (sign.sign != Sign::starts && sign.sign != Sign::stops) judging.insert(sign.observer);
    if (sign.sign == Sign::starts && !is_named[sign.observer]) only_starting.insert(sign.observer);
  }
  return !std::includes(judging.begin(), judging.end(), only_starting.begin(), only_starting.end());
}

Fate fate_of(const SeenAlarm& alarm, bool tells_ends, const AlarmLog& log) {
  if (alarm.planned) return Fate::planned;
  if (!tells_ends) return Fate::unknown;
  if (alarm.has_only_left) return Fate::planned;
  if (alarm.restarted) return Fate::crashed;
  // No line has to report that a former leader is back.
  if (alarm.is_change && (!alarm.is_back || alarm.is_repeated)) return Fate::unknown;
  if (alarm.has_length && alarm.end - alarm.begin > log.crash_after.value_or(kLongestAbsence).ns)
    return Fate::crashed;
  return alarm.is_back ? Fate::alive : Fate::open;
}

void note_symptoms(const Signs& signs, AlarmLog& log) {
  std::map<std::string, std::vector<std::int64_t>> instants;
  for (const NodeSign& sign : signs.all) {
    if (sign.sign == Sign::symptom) instants[signs.names[sign.node]].push_back(sign.at_ns);
  }
  for (const auto& entry : instants) {
    const auto has_it = [&](const Alarm& alarm) {
      const std::int64_t length =
          alarm.fate == Fate::alive && alarm.has_length ? alarm.length_ns : 0;
      return (alarm.fate == Fate::alive || alarm.fate == Fate::unknown) &&
             has_between(entry.second, alarm.at_ns - kNearStartNs, alarm.at_ns + length + kApartNs);
    };
    log.symptoms.push_back({entry.first, static_cast<std::int64_t>(entry.second.size()),
                            std::ranges::count_if(log.alarms, has_it)});
  }
}

std::int64_t nodes_named(const Signs& signs) {
  std::vector<bool> is_node(signs.names.size(), false);
  for (const NodeSign& sign : signs.all) {
    if ((!sign.is_self || signs.capabilities.is_nameless) && sign.sign != Sign::symptom)
      is_node[sign.node] = true;
  }
  return std::count(is_node.begin() + 1, is_node.end(), true);
}

void list_alarms(const Signs& signs, std::vector<SeenAlarm> alarms, AlarmLog& log) {
  std::sort(alarms.begin(), alarms.end(), [&](const SeenAlarm& a, const SeenAlarm& b) {
    return std::tie(a.begin, signs.names[a.node], a.end) <
           std::tie(b.begin, signs.names[b.node], b.end);
  });
  log.alarms.reserve(alarms.size());
  const bool tells_only_crashes = has_only_ended_sessions(signs, alarms);
  std::int64_t event_ns = 0;
  for (const SeenAlarm& seen : alarms) {
    const bool is_first = log.alarms.empty(),
               is_new = is_first || seen.begin - event_ns > kOneEventNs;
    if (is_new) event_ns = seen.begin;
    Alarm alarm;
    alarm.event = is_first ? 0 : log.alarms.back().event + (is_new ? 1 : 0);
    alarm.node = signs.names[seen.node];
    alarm.at_ns = seen.begin;
    alarm.is_back = seen.is_back;
    alarm.has_length = seen.has_length;
    alarm.length_ns =
        seen.has_length || seen.is_repeated ? seen.end - seen.begin : kLongestAbsence.ns;
    alarm.fate = fate_of(seen, tells_only_crashes ? seen.restarted : log.tells_ends, log);
    alarm.by_absence = alarm.fate == Fate::crashed && !seen.restarted;
    alarm.beyond_timeout = seen.beyond_timeout;
    log.alarms.push_back(std::move(alarm));
  }
}

}  // namespace

void build_alarms(Signs signs, std::int64_t last_ns, AlarmLog& log) {
  name_from_above(signs, log);
  std::ranges::stable_sort(signs.all, {}, &NodeSign::at_ns);
  std::erase_if(signs.all, [](const NodeSign& sign) { return is_of_sight(sign.sign); });
  drop_ignored(signs);
  const std::vector<bool> is_named = name_nodes(signs, log);
  log.names_sessions = signs.capabilities.names_sessions;
  log.nodes = log.names_sessions ? 0 : std::max(log.nodes, nodes_named(signs));
  follow_leader(signs, is_named, log);
  std::vector<SeenAlarm> alarms = alarms_as_seen(signs, last_ns);
  explain_by_own_logs(signs, is_named, alarms);
  blame_cut_off(signs, alarms);
  std::vector<SeenAlarm> without_act = take_those_without_act(signs, alarms);
  merge_views(without_act);
  log.without_act = std::ranges::count_if(without_act, [&](const SeenAlarm& alarm) {
    return fate_of(alarm, true, log) == Fate::alive;
  });
  merge_views(alarms);
  log.tells_ends = log.tells_ends && tells_ends(signs, alarms);
  const std::int64_t repeated = std::ranges::count_if(alarms, [&](const SeenAlarm& alarm) {
    return alarm.is_repeated && !alarm.is_change && fate_of(alarm, true, log) == Fate::alive;
  });
  // A log with alarms but without a change of the leader counts as an ordinary log of alarms.
  if (log.leader_changed_at_ns.empty() && !alarms.empty()) log.is_of_leader = false;
  if (log.is_of_leader && !log.tells_ends)
    log.leader_changes = static_cast<std::int64_t>(log.leader_changed_at_ns.size());
  signs.capabilities.shows_restarts = shows_restarts(signs, is_named);
  doubt_shared_addresses(alarms, signs, log);
  name_holders(signs, alarms);
  const std::vector<SeenAlarm> of_leases = alarms_of_leases(signs, log);
  log.is_of_lease = alarms.empty() && !of_leases.empty();
  alarms.insert(alarms.end(), of_leases.begin(), of_leases.end());
  std::map<std::string_view, std::int64_t> first_ups;
  for (const NodeSign& sign : signs.all) {
    if (sign.sign == Sign::up) first_ups.try_emplace(signs.names[sign.node], sign.at_ns);
  }
  std::erase_if(signs.all, [](const NodeSign& sign) { return sign.sign != Sign::symptom; });
  signs.all.shrink_to_fit();
  list_alarms(signs, std::move(alarms), log);
  note_regularities(first_ups, log);
  note_symptoms(signs, log);
  doubt_alarms(signs.capabilities, repeated, log);
}

std::int64_t AlarmLog::count(Fate fate) const {
  return std::ranges::count_if(alarms, [&](const Alarm& alarm) { return alarm.fate == fate; });
}

std::vector<std::int64_t> AlarmLog::false_alarm_lengths() const {
  std::vector<std::int64_t> out;
  for (const Alarm& alarm : alarms) {
    if (alarm.fate == Fate::alive && alarm.has_length) out.push_back(alarm.length_ns);
  }
  return out;
}

std::int64_t AlarmLog::remaining(Duration longer) const {
  return std::ranges::count_if(alarms, [&](const Alarm& alarm) {
    return alarm.fate == Fate::alive &&
           (alarm.length_ns > longer.ns || alarm.beyond_timeout || alarm.may_remain);
  });
}

}  // namespace flatline::trace
