// The detectors of a monitor that counts failed pings or health checks.
#include "detect/ping_counter.hpp"

#include <algorithm>
#include <array>

#include "detect/family_of.hpp"
#include "detect/family_of_each.hpp"

namespace flatline::detect {

Entry health_check_entry();
Entry one_check_at_a_time_entry();

namespace {

// One late answer is a false alarm. Trust returns when no ping is overdue, as if the node had
// connected again. All waits share this estimator: `interval` and `timeout` only shift its
// deadline.
class PingAndWait {
 public:
  explicit PingAndWait(const SettingReader& /*setting*/) {}

  void beat(LocalInstant /*now*/, const Observation& answer) { from_ = answer.sent_at; }
  void reset() {}
  [[nodiscard]] LocalInstant view() const { return from_; }

 private:
  LocalInstant from_ = LocalInstant::never();
};

class LateAnswers {
 public:
  explicit LateAnswers(const SettingReader& setting)
      : fall_(setting.count("fall")),
        rise_(setting.count("rise")),
        interval_(setting.surroundings().heartbeat_interval),
        cycle_(setting.duration("interval")),
        wait_(cycle_ + setting.duration("timeout") - interval_) {}

  void beat(LocalInstant now, const Observation& answer) {
    if (now > deadline_) is_up_ = false;
    const std::int64_t failed = failed_checks(now);
    if (failed > 0) successes_ = 0;
    failures_ = std::min(failures_ + failed, fall_ - 1);
    // On a grid, a late answer is only a failure. Otherwise it may answer a check that began since.
    if (failed == 0 || (cycle_ > interval_ && now >= asked_ + cycle_ * failed)) {
      failures_ = 0;
      is_up_ = is_up_ || ++successes_ >= rise_;
    }
    asked_ = answer.sent_at + interval_;
    if (is_up_) deadline_ = asked_ + cycle_ * (fall_ - 1 - failures_) + wait_;
  }
  // The monitor wakes, and finds the next answer in its socket.
  void looked(LocalInstant now) {
    asked_ = LocalInstant::never();
    if (is_up_) deadline_ = std::max(deadline_, now);
  }
  // A node that has restarted does not answer the pings of its former process.
  void reset() { asked_ = LocalInstant::never(); }
  [[nodiscard]] LocalInstant view() const { return deadline_; }

 private:
  // A monitor that waits for each answer goes on counting while the ping is unanswered.
  [[nodiscard]] std::int64_t failed_checks(LocalInstant now) const {
    if (now <= asked_ || now - asked_ <= wait_) return 0;
    return cycle_ > interval_ ? ((now - asked_ - wait_).ns - 1) / cycle_.ns + 1 : 1;
  }

  std::int64_t fall_, rise_;
  Duration interval_;
  Duration cycle_;  // from one failed check to the next
  Duration wait_;
  LocalInstant asked_ = LocalInstant::never();  // when the oldest unanswered ping left
  LocalInstant deadline_ = LocalInstant::never();
  std::int64_t failures_ = 0, successes_ = 0;
  bool is_up_ = true;
};

template <typename Family>
Entry like_health_check(Effect of_times) {
  Entry health_check = health_check_entry();
  Entry entry = entry_for<Family>(health_check.info.name.c_str());
  entry.info.summary = health_check.info.summary;
  entry.info.source = health_check.info.source;
  entry.info.needs_interval = true;
  entry.parameters = std::move(health_check.parameters);
  for (Parameter& parameter : entry.parameters) {
    if (parameter.info.type == ParameterType::duration) parameter.effect = of_times;
    entry.info.parameters.push_back(parameter.info);
  }
  return entry;
}

const std::array<Entry, 2>& ping_counters() {
  static const std::array kEntries{like_health_check<FamilyOf<PingAndWait>>(Effect::shift),
                                   like_health_check<FamilyOfEach<LateAnswers>>(Effect::estimator)};
  return kEntries;
}

}  // namespace

const DetectorInfo& ping_counter(std::int64_t fall, std::int64_t rise) {
  return ping_counters()[fall == 1 && rise == 1 ? 0 : 1].info;
}

const DetectorInfo& counter_on_grid() {
  return entry_of_counter_on_grid().info;
}

const Entry& entry_of_counter_on_grid() {
  static const Entry kEntry = one_check_at_a_time_entry();
  return kEntry;
}

const Entry* ping_counter_entry(const DetectorInfo& info) {
  for (const Entry& entry : ping_counters()) {
    if (&entry.info == &info) return &entry;
  }
  return nullptr;
}

}  // namespace flatline::detect
