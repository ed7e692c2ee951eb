// Pairs "down" and "up" statements (signs) into alarms, with a state machine for each node and
// observer. Stops and restarts near an alarm mark that alarm as planned or as a real crash.

#include <algorithm>
#include <map>

#include "trace/alarms/alarm_merging.hpp"

namespace flatline::trace {
namespace {

// If a log shows no returns, two down lines within this time belong to one alarm.
constexpr std::int64_t kSameLineNs = seconds(5).ns;
// Even the slowest product declares a stopped node dead within this time.
constexpr std::int64_t kAfterStopNs = minutes(30).ns;
constexpr std::int64_t kLongAgo = INT64_MIN / 2;

// The state of one node, as one observer sees it.
struct NodeView {
  std::ptrdiff_t alarm = -1;  // the index of the latest alarm
  bool is_down = false;
  bool may_be_back = false;  // the node restarted, but this observer has not reported its return
  bool has_left = false;
  bool has_line = false;  // a line declared the node dead, not only a change of the leader
  std::uint32_t id = 0;
  std::int64_t rejoined_ns = kLongAgo;
  std::int64_t reported_ns = 0;            // when the observer last reported the node down
  std::optional<std::int64_t> others_end;  // when another observer first saw the node back
};

// The state of a node that all observers share.
struct NodeLife {
  bool is_leaving = false;
  std::int64_t stop_ns = kLongAgo, restart_ns = kLongAgo, gone_ns = kLongAgo;
  std::int64_t beyond_timeout_ns = kLongAgo;
  std::map<std::uint32_t, NodeView> views;  // by observer

  // Whether the node's own log shows a clean stop, and the node has not started since or has only
  // just started.
  [[nodiscard]] bool is_stopped(std::int64_t at_ns) const {
    return at_ns - stop_ns <= kAfterStopNs &&
           (restart_ns <= stop_ns || at_ns - restart_ns <= kNearStartNs);
  }
};

struct ObserverState {
  bool logs_returns = false;
  std::int64_t started_ns = kLongAgo;
};

class Views {
 public:
  explicit Views(const Signs& signs) : signs_(signs) {
    for (const NodeSign& sign : signs.all) {
      if (sign.sign == Sign::up || sign.sign == Sign::restarted ||
          (sign.sign == Sign::alive && !sign.is_change))
        observers_[sign.observer].logs_returns = true;
    }
  }

  void take(const NodeSign& sign) {
    if (sign.node == 0 || sign.sign == Sign::symptom) return;
    NodeLife& life = lives_[sign.node];
    switch (sign.sign) {
      case Sign::down:
      case Sign::still_down:
      case Sign::left:
      case Sign::flapped:
        down(sign, life);
        if (sign.at_ns - life.views[sign.observer].rejoined_ns <= kTogetherNs) up(sign, life);
        return;
      case Sign::rejoins:
        life.views[sign.observer].rejoined_ns = sign.at_ns;
        return;
      case Sign::joins:
        if (NodeView& view = life.views[sign.observer];
            view.is_down && sign.at_ns - last(view).begin <= kOneEventNs)
          last(view).planned = true;
        return;
      case Sign::up:
      case Sign::alive:
        return up(sign, life);
      case Sign::starts:
        observers_[sign.observer].started_ns = sign.at_ns;
        if (!life.is_stopped(sign.at_ns)) life.stop_ns = kLongAgo;
        return restarted(sign, life);
      case Sign::restarted:
        // In a log, a restart ends a planned absence.
        if (signs_.capabilities.is_log) life.is_leaving = false;
        return restarted(sign, life);
      case Sign::stops:
        life.stop_ns = sign.at_ns;
        return mark_fresh(sign, life, &SeenAlarm::planned);
      case Sign::leaves:
        life.is_leaving = true;
        return mark_fresh(sign, life, &SeenAlarm::planned);
      case Sign::stays:
        life.is_leaving = false;
        return;
      case Sign::beyond_timeout:
        life.beyond_timeout_ns = sign.at_ns;
        return mark_fresh(sign, life, &SeenAlarm::beyond_timeout);
      case Sign::gone:
        life.gone_ns = sign.at_ns;
        // A living client also closes a connection, once it has lost its session.
        if (signs_.capabilities.names_sessions) return;
        for (auto& [observer, view] : life.views) {
          if (view.is_down) last(view).restarted = true;
        }
        return mark_fresh(sign, life, &SeenAlarm::restarted);
      default:
        return;
    }
  }

  std::vector<SeenAlarm> finish(std::int64_t last_ns) {
    for (auto& [node, life] : lives_) {
      for (auto& [observer, view] : life.views) {
        if (!view.is_down || view.may_be_back) continue;
        SeenAlarm& alarm = last(view);
        const bool has_log = observer < signs_.observers.size();
        alarm.is_back = view.others_end.has_value();
        alarm.is_own_end = observers_[observer].logs_returns || !has_log;
        alarm.end = std::max(
            alarm.begin,
            view.others_end.value_or(has_log ? signs_.observers[observer].last_ns : last_ns));
      }
    }
    return std::move(alarms_);
  }

 private:
  SeenAlarm& last(const NodeView& view) { return alarms_[static_cast<std::size_t>(view.alarm)]; }

  // Sets a flag on the node's newest alarms. The line that explains an alarm may come just after
  // it.
  void mark_fresh(const NodeSign& sign, NodeLife& life, bool SeenAlarm::* quality) {
    for (auto& [observer, view] : life.views) {
      if (view.alarm < 0 || sign.at_ns - last(view).begin > kTogetherNs) continue;
      if (view.is_down || !last(view).has_length || last(view).is_change)
        last(view).*quality = true;
    }
  }

  // Whether a further down line belongs to the node's current alarm.
  bool is_same_alarm(const NodeSign& sign, const NodeView& view, const NodeLife& life) {
    if (view.may_be_back) return sign.at_ns - life.restart_ns <= kOneEventNs;
    if (sign.sign == Sign::flapped && !sign.is_change) return false;
    if (sign.is_change)
      return !last(view).is_change && sign.at_ns - last(view).begin <= kOneEventNs;
    if (!signs_.capabilities.is_log || (sign.sign == Sign::left && !view.has_left)) return true;
    const ObserverState& observer = observers_[sign.observer];
    const std::int64_t since = sign.at_ns - view.reported_ns;
    if (!observer.logs_returns)
      return since <= (sign.sign == Sign::still_down ? kOneEventNs : kSameLineNs);
    // An observer that restarts reports the node as down again.
    if (sign.sign == Sign::still_down || observer.started_ns > view.reported_ns)
      return !view.others_end || since <= kRepeatedNs;
    return since <= (signs_.capabilities.may_repeat ? kLongestAbsence.ns : kRepeatedNs);
  }

  void down(const NodeSign& sign, NodeLife& life) {
    NodeView& view = life.views[sign.observer];
    if (sign.id != 0) view.id = sign.id;
    // A log may report one expiry in a line, and again in an exception.
    const bool is_echo = sign.sign == Sign::flapped && !sign.is_change &&
                         signs_.capabilities.is_log && view.alarm >= 0 &&
                         sign.at_ns - view.reported_ns <= kTogetherNs;
    const bool goes_on = is_echo || (view.is_down && is_same_alarm(sign, view, life));
    view.reported_ns = sign.at_ns;
    view.has_left = (goes_on && view.has_left) || sign.sign == Sign::left;
    view.has_line = (goes_on && view.has_line) || !sign.is_change;
    const bool is_planned = life.is_leaving || life.is_stopped(sign.at_ns);
    if (goes_on) {
      SeenAlarm& alarm = last(view);
      alarm.has_only_left = alarm.has_only_left && sign.sign == Sign::left;
      alarm.is_change = alarm.is_change || sign.is_change;
      alarm.planned = alarm.planned || (sign.is_change && is_planned);
      return;
    }
    if (view.is_down && !view.may_be_back) {
      SeenAlarm& former = last(view);
      former.is_back = true;
      former.has_length = view.others_end.has_value();
      former.is_repeated = !former.has_length;
      former.end = view.others_end.value_or(sign.at_ns);
    }
    SeenAlarm alarm{sign.at_ns, sign.at_ns, sign.node, sign.observer};
    alarm.planned = is_planned;
    alarm.beyond_timeout = sign.at_ns - life.beyond_timeout_ns <= kTogetherNs;
    // A session does not outlive its process. It expires a timeout after that has closed its
    // socket.
    const bool is_session = signs_.capabilities.names_sessions;
    const std::int64_t gone_for = sign.at_ns - life.gone_ns;
    alarm.restarted = sign.at_ns - life.restart_ns <= (is_session ? kAfterStopNs : kNearStartNs) ||
                      (is_session ? gone_for > kTogetherNs && gone_for <= 2 * kOneEventNs
                                  : gone_for <= kOneEventNs);
    alarm.is_change = sign.is_change;
    alarm.has_only_left = sign.sign == Sign::left;
    alarm.is_back = sign.sign == Sign::flapped;
    alarm.has_length = !alarm.is_back;
    view.is_down = !alarm.is_back;
    view.may_be_back = false;
    view.others_end.reset();
    view.alarm = static_cast<std::ptrdiff_t>(alarms_.size());
    alarms_.push_back(alarm);
  }

  void up(const NodeSign& sign, NodeLife& life) {
    life.views.try_emplace(sign.observer);
    bool was_down = false;
    for (auto& [observer, view] : life.views) {
      const bool is_own = observer == sign.observer;
      const bool has_new_id = sign.id != 0 && view.id != 0 && sign.id != view.id;
      if (sign.id != 0 && is_own) view.id = sign.id;
      if (!view.is_down) continue;
      was_down = true;
      SeenAlarm& alarm = last(view);
      // A client that asks for its session again had only closed its socket.
      const bool was_not_gone =
          signs_.capabilities.names_sessions && life.gone_ns > life.restart_ns;
      alarm.restarted = (alarm.restarted && !was_not_gone) || has_new_id;
      if (sign.id != 0 && !has_new_id) alarm.has_only_left = false;
      // Observers may disagree. If an observer logs returns, only its own line ends its alarm.
      if (!is_own && sign.sign == Sign::up && observers_[observer].logs_returns &&
          !alarm.is_change) {
        if (!view.others_end) view.others_end = sign.at_ns;
        continue;
      }
      // A much later line on a former leader may be the end of a different outage.
      alarm.is_repeated = !view.has_line && !sign.is_change && !alarm.restarted &&
                          sign.at_ns - alarm.begin > kOneEventNs;
      alarm.has_length = !alarm.is_repeated;
      alarm.end = sign.at_ns;
      alarm.is_back = true;
      alarm.is_own_end = observers_[observer].logs_returns;
      view.is_down = view.may_be_back = false;
    }
    life.is_leaving = false;
    life.gone_ns = kLongAgo;
    // A node that stops may still answer for a while.
    if (was_down && sign.at_ns - life.stop_ns > kOneEventNs) life.stop_ns = kLongAgo;
  }

  void restarted(const NodeSign& sign, NodeLife& life) {
    life.restart_ns = sign.at_ns;
    for (auto& [observer, view] : life.views) {
      if (view.alarm < 0) continue;
      SeenAlarm& alarm = last(view);
      if (view.is_down && !view.may_be_back && !view.others_end) {
        alarm.restarted = alarm.is_back = view.may_be_back = true;
        alarm.is_own_end = observers_[observer].logs_returns;
        alarm.end = sign.at_ns;
      } else if (sign.at_ns - view.others_end.value_or(alarm.end) <= kNearStartNs &&
                 life.stop_ns < alarm.end) {
        alarm.restarted = true;
      }
    }
  }

  const Signs& signs_;
  std::map<std::uint32_t, NodeLife> lives_;
  std::map<std::uint32_t, ObserverState> observers_;
  std::vector<SeenAlarm> alarms_;
};

}  // namespace

std::vector<SeenAlarm> alarms_as_seen(const Signs& signs, std::int64_t last_ns) {
  Views views(signs);
  for (const NodeSign& sign : signs.all) views.take(sign);
  return views.finish(last_ns);
}

}  // namespace flatline::trace
