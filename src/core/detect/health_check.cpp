// Checkers that count: down after so many failures in a row, up after so many successes in a row.

#include <array>
#include <utility>

#include "detect/family_of_each.hpp"

namespace flatline::detect {
namespace {

constexpr double kMostInRow = 1000;
constexpr double kOneYear = 366 * kOneDay;  // products take checks that are weeks apart

/// How failures and successes are counted.
struct CountingRule {
  std::int64_t fall = 1;          ///< Failures in a row that take it down.
  std::int64_t rise = 1;          ///< Successes in a row that bring it up again.
  bool first_suffices = true;     ///< The very first success brings it up, whatever `rise`.
  bool starts_on_edge = false;    ///< The first failure takes it down, whatever `fall`.
  bool bad_answer_fells = false;  ///< An answer that is not ok takes it down at once.
  bool knows_restarts = false;    ///< A restart makes it a fresh target; else nobody tells.
  Duration interval{};            ///< Between checks, or between awaited heartbeats.
  Duration timeout{};             ///< How much later than due a heartbeat is still in time.
  bool is_timed = false;          ///< Surroundings::times_checks.
  Ties ties = Ties::in_time;
};

struct Product {
  std::string_view name;
  CountingRule rule;
};

// fall, rise, first_suffices, starts_on_edge, bad_answer_fells, knows_restarts, interval, timeout.
constexpr std::array<Product, 5> kProducts{{
    {"alb", {2, 5, true, false, false, false, seconds(30), seconds(5)}},
    {"haproxy", {3, 2, true, true, false, false, seconds(2), seconds(2)}},
    {"envoy", {3, 2, true, false, true, false, seconds(5), seconds(1)}},
    {"consul", {1, 1, false, false, false, false, seconds(10), seconds(10)}},
    {"kubernetes", {3, 1, false, false, false, true, seconds(10), seconds(1)}},
}};

CountingRule rule_of(const SettingReader& setting) {
  CountingRule rule;
  for (const Product& product : kProducts) {
    if (product.name == setting.choice("product")) rule = product.rule;
  }
  rule.fall = setting.optional_count("fall").value_or(rule.fall);
  rule.rise = setting.optional_count("rise").value_or(rule.rise);
  rule.interval = setting.optional_duration("interval").value_or(rule.interval);
  rule.timeout = setting.optional_duration("timeout").value_or(rule.timeout);
  rule.is_timed = setting.surroundings().times_checks;
  rule.ties = setting.ties();
  return rule;
}

/// Counts results. Heartbeats alone are counted against their schedule: after each, another is due
/// every interval, and one that is not there `timeout` later has failed. As soon as there is a
/// result of a probe, such results alone count and silence does not.
class ConsecutiveResults {
 public:
  explicit ConsecutiveResults(const CountingRule& rule) : rule_(rule) {}

  void beat(LocalInstant now, const Observation& observation) {
    if (seen_ && !probed_) count_missed(now);
    if (observation.kind == ObservationKind::reply) probed_ = true;
    failures_ = 0;
    if (!up_ && ++successes_ >= (first_success_ && rule_.first_suffices ? 1 : rule_.rise)) {
      up_ = true;
    }
    first_success_ = false;
    if (!seen_ && !up_) down_since_ = now;
    seen_ = true;
    last_ = rule_.is_timed ? observation.sent_at : now;
    refresh();
  }

  void probe_failed(LocalInstant now, const Observation& observation) {
    if (rule_.is_timed) return take_timed(now, observation);
    if (seen_ && !probed_) count_missed(now);
    probed_ = true;
    successes_ = 0;
    const bool answered = observation.kind == ObservationKind::reply;
    const bool at_once = (answered && rule_.bad_answer_fells) || (!seen_ && rule_.starts_on_edge);
    ++failures_;
    if ((up_ || !seen_) && (at_once || failures_ >= rule_.fall)) {
      up_ = false;
      down_since_ = now;
      seen_ = true;
      first_success_ = false;
    }
    refresh();
  }

  void reset() {
    if (rule_.knows_restarts) *this = ConsecutiveResults(rule_);
  }
  [[nodiscard]] LocalInstant view() const { return deadline_; }

  void resume(LocalInstant now, std::int64_t /*passed*/) {
    last_ = now;
    refresh();
  }
  template <typename Use>
  void corners(const Range& /*gaps*/, Use use) const {
    if (!probed_) use(due_after({}));
  }

 private:
  [[nodiscard]] LocalInstant due_after(LocalInstant last) const {
    const __int128 at =
        __int128{last.ns} + rule_.timeout.ns + __int128{rule_.interval.ns} * rule_.fall;
    return at >= LocalInstant::never().ns ? LocalInstant::never()
                                          : LocalInstant{static_cast<std::int64_t>(at)};
  }

  /// Books the heartbeats that were due and missed before this one. One at the very end of its own
  /// interval always counts as a success, or a node without jitter could never come up again.
  void count_missed(LocalInstant now) {
    if (is_late(now, deadline_, rule_.ties)) go_down();
    if (!rule_.is_timed && now - last_ - rule_.timeout > rule_.interval) successes_ = 0;
  }

  void take_timed(LocalInstant now, const Observation& check) {
    if (now >= deadline_) go_down();
    if (!check.ok) successes_ = 0;
    last_ = check.sent_at;
    refresh();
  }

  void go_down() {
    if (!up_) return;
    up_ = false;
    successes_ = 0;
    down_since_ = deadline_;
  }

  void refresh() {
    if (!seen_) return;
    if (!up_) {
      deadline_ = down_since_;
    } else if (probed_) {
      deadline_ = LocalInstant::never();
    } else {
      deadline_ = due_after(last_);
    }
  }

  CountingRule rule_;
  bool up_ = false;
  bool seen_ = false;  ///< Whether there is a verdict.
  bool first_success_ = true;
  bool probed_ = false;
  std::int64_t failures_ = 0;
  std::int64_t successes_ = 0;
  LocalInstant last_{};
  LocalInstant down_since_{};
  LocalInstant deadline_ = LocalInstant::never();
};

class HealthCheck : public ConsecutiveResults {
 public:
  explicit HealthCheck(const SettingReader& setting) : ConsecutiveResults(rule_of(setting)) {}
};

/// A check on a grid that waits for longer than the interval holds up the next one.
class OneCheckAtATime : public ConsecutiveResults {
 public:
  explicit OneCheckAtATime(const SettingReader& setting) : ConsecutiveResults(paced(setting)) {}

 private:
  static CountingRule paced(const SettingReader& setting) {
    CountingRule rule = rule_of(setting);
    if (rule.timeout > rule.interval) std::swap(rule.timeout, rule.interval);
    return rule;
  }
};

/// The rule of missed_beats.
CountingRule missed_rule(const SettingReader& setting) {
  CountingRule rule;
  rule.fall = setting.count("misses");
  rule.rise = setting.count("up_after");
  rule.interval = setting.surroundings().heartbeat_interval;
  rule.timeout = setting.duration("tolerance");
  rule.ties = setting.ties();
  return rule;
}

/// Counts heartbeats against the interval from the last one. Replies are heartbeats.
class MissedSinceBeat {
 public:
  explicit MissedSinceBeat(const SettingReader& setting) : counter_(missed_rule(setting)) {}

  void beat(LocalInstant now, const Observation& /*observation*/) { counter_.beat(now, {}); }
  void reset() {}  // Nobody tells the coordinator.
  [[nodiscard]] LocalInstant view() const { return counter_.view(); }

  void resume(LocalInstant now, std::int64_t passed) { counter_.resume(now, passed); }
  template <typename Use>
  void corners(const Range& gaps, Use use) const {
    counter_.corners(gaps, use);
  }

 private:
  ConsecutiveResults counter_;
};

/// Asks at every whole interval of its own clock whether a heartbeat came since the last asking.
class MissedOnGrid {
 public:
  explicit MissedOnGrid(const SettingReader& setting) : rule_(missed_rule(setting)) {}

  void beat(LocalInstant now, const Observation& /*observation*/) {
    const std::int64_t window = floor_div(now.ns, rule_.interval.ns);
    if (!seen_) {
      up_ = true;
    } else {
      if (up_ && window - last_ > rule_.fall) up_ = false;
      if (!up_) count_full(window);
    }
    seen_ = true;
    last_ = window;
    if (up_) deadline_ = end_of(window);
  }
  void reset() {}
  [[nodiscard]] LocalInstant view() const { return deadline_; }

  void resume(LocalInstant now, std::int64_t /*passed*/) {
    last_ = floor_div(now.ns, rule_.interval.ns);
    deadline_ = end_of(last_);
  }
  template <typename Use>
  void corners(const Range& /*gaps*/, Use use) const {
    use(end_of(-1));
    use(end_of(0));
  }

 private:
  /// Takes note of a window with a heartbeat while down; several in a row bring it up.
  void count_full(std::int64_t window) {
    if (window - last_ > 1) full_ = 0;
    if (window > last_) ++full_;
    if (full_ < rule_.rise) return;
    up_ = true;
    full_ = 0;
  }

  /// When the last of `fall` empty windows after this one ends.
  [[nodiscard]] LocalInstant end_of(std::int64_t window) const {
    const __int128 at = (__int128{window} + rule_.fall + 1) * rule_.interval.ns;
    if (at >= LocalInstant::never().ns) return LocalInstant::never();
    return {static_cast<std::int64_t>(at)};
  }

  CountingRule rule_;
  bool up_ = false;
  bool seen_ = false;
  std::int64_t last_ = 0;  ///< The last window with a heartbeat.
  std::int64_t full_ = 0;  ///< Windows with a heartbeat, in a row, while down.
  LocalInstant deadline_ = LocalInstant::never();
};

}  // namespace

Entry health_check_entry() {
  Entry entry = entry_for<FamilyOfEach<HealthCheck>>("health_check");
  entry.info.summary =
      "A checker that counts failures and successes in a row. It counts probes (replies and failed "
      "probes) if they are reported, otherwise the heartbeats that are due.";
  entry.info.notes =
      "If probes are reported, silence is not a result. If there are only heartbeats, one is due "
      "every interval after the last, and has failed if it is missing at the timeout. A new target "
      "is up after one success (alb, envoy), or down after its first failure (haproxy). A "
      "restarted target is new only to kubernetes.";
  entry.info.source =
      "AWS Application Load Balancer documentation; HAProxy 3.2.0; Envoy health checking; Consul "
      "agent checks; Kubernetes kubelet probes";
  entry.parameters = {
      Parameter::choice("product", {"alb", "haproxy", "envoy", "consul", "kubernetes"},
                        "The product whose rules and defaults apply: interval, timeout, fall, rise "
                        "are 30s 5s 2 5 (alb), 2s 2s 3 2 (haproxy), 10s 10s 1 1 (consul), 10s 1s 3 "
                        "1 (kubernetes); envoy has no defaults and gets 5s 1s 3 2.")
          .by_default(std::string("kubernetes")),
      Parameter::duration(
          "interval",
          "Time between checks (interval, inter, periodSeconds); the product's default if absent.")
          .above(0)
          .to(kOneYear)
          .may_be_absent(),
      Parameter::duration(
          "timeout",
          "How long a check waits (timeout, timeoutSeconds); the product's default if absent.")
          .to(kOneYear)
          .may_be_absent(),
      Parameter::count("fall",
                       "Failures in a row after which it is down (UnhealthyThresholdCount, fall, "
                       "unhealthy_threshold, failures_before_critical + 1, failureThreshold); the "
                       "product's default if absent.")
          .dial()
          .from(1)
          .to(kMostInRow)
          .may_be_absent(),
      Parameter::count("rise",
                       "Successes in a row after which it is up (HealthyThresholdCount, rise, "
                       "healthy_threshold, success_before_passing + 1, successThreshold); the "
                       "product's default if absent.")
          .from(1)
          .to(kMostInRow)
          .may_be_absent()};
  return entry;
}

Entry one_check_at_a_time_entry() {
  Entry entry = health_check_entry();
  entry.make = entry_for<FamilyOfEach<OneCheckAtATime>>("health_check").make;
  for (const Parameter& parameter : entry.parameters)
    entry.info.parameters.push_back(parameter.info);
  return entry;
}

Entry missed_beats_entry() {
  Entry entry = entry_for<FamilyOfEach<MissedSinceBeat>>("missed_beats");
  entry.info.summary =
      "The coordinator that counts misses: it suspects a node after a number of missed intervals "
      "in a row.";
  entry.info.notes =
      "It trusts the node again after a number of heartbeats without a miss between them. A "
      "heartbeat at the very end of the last interval is late in a simulation, and in time in a "
      "replay.";
  entry.info.source =
      "Common practice; the simple timeout of k intervals, with a count of heartbeats for the way "
      "back";
  entry.parameters = {
      Parameter::count(
          "misses", "Number of intervals in a row without a heartbeat after which it suspects (k).")
          .dial()
          .from(1)
          .to(kMostInRow)
          .by_default(std::int64_t{3}),
      Parameter::count(
          "up_after",
          "Number of heartbeats in a row, without a miss between them, that end a suspicion (m).")
          .from(1)
          .to(kMostInRow)
          .by_default(std::int64_t{1}),
      Parameter::duration(
          "tolerance", "How late a heartbeat may be without counting as a miss; since_beat only.")
          .by_default(Duration{0}),
      Parameter::choice("windows", {"since_beat", "grid"},
                        "Whether intervals are counted from the last heartbeat, or are the whole "
                        "intervals of the monitor's own clock.")
          .by_default(std::string("since_beat"))
          .kind()};
  entry.info.needs_interval = true;
  entry.make = [](const Order& order) {
    return order.reader(0).choice("windows") == "grid" ? make<FamilyOfEach<MissedOnGrid>>(order)
                                                       : make<FamilyOfEach<MissedSinceBeat>>(order);
  };
  return entry;
}

}  // namespace flatline::detect
