#pragma once
// Counts for `watch` the alarms that each candidate setting would have raised so far, for each
// sender of heartbeats. Times in which logging was off are left out.

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "conclusion/verdict/limit.hpp"
#include "flatline/scenario/target.hpp"
#include "sim/replay/shadow.hpp"
#include "trace/heartbeats/arrivals.hpp"
#include "watch/candidates.hpp"

namespace flatline::study {

class Scoreboard {
 public:
  struct Sender {
    std::string name;
    std::int64_t arrived = 0;
    LocalInstant last{};
    Duration watched{}, judged{};  ///< Since its first heartbeat, and since the detectors are warm.
    Duration longest_silence{};
    std::vector<std::int64_t> alarms;  ///< By row.
    Duration left_out{};
    std::size_t offs_passed = 0;
    std::int64_t last_seq = 0, numbers_left_out = 0;

    [[nodiscard]] Duration usual_gap() const {
      return arrived > 1 ? watched / (arrived - 1) : Duration{};
    }
  };

  /// Of one candidate over all senders.
  struct Total {
    /// Both tallies exclude silences that are long enough to count as crashes.
    conclusion::AlarmTally alarms;
    conclusion::AlarmTally
        with_common;      ///< Also counts the times in which the log is only guessed to be off.
    double waited_s = 0;  ///< Sum over the sample of heartbeats.
    std::vector<double> too_long;  ///< For each target, the sampled waits that exceed it.
  };

  /// REQUIRES: `candidates` and `targets` outlive this.
  Scoreboard(const WatchedCandidates& candidates, Duration interval,
             const std::vector<scenario::Target>& targets, std::optional<Duration> off_after,
             std::optional<Duration> crash_after);

  /// `begins_file`: the log was rotated since the arrival before.
  void take(const trace::Arrival& arrival, const std::string& name, bool begins_file);

  [[nodiscard]] const WatchedCandidates& candidates() const { return *candidates_; }
  [[nodiscard]] const std::vector<scenario::Target>& targets() const { return *targets_; }
  /// In the order in which they appeared.
  [[nodiscard]] const std::vector<Sender>& senders() const { return senders_; }
  /// False alarms by row, as a replay counts them that ends now.
  [[nodiscard]] std::vector<std::int64_t> alarms_of(std::size_t sender) const;
  /// Since its last heartbeat, or since the log was last off.
  [[nodiscard]] Duration silent_for(const Sender& sender) const {
    return now_ - (offs_.empty() ? sender.last : std::max(sender.last, offs_.back().to));
  }
  [[nodiscard]] const std::vector<Total>& totals() const { return totals_; }
  [[nodiscard]] double sampled() const { return sampled_; }
  /// REQUIRES: a heartbeat has come.
  [[nodiscard]] LocalInstant first() const { return first_; }
  [[nodiscard]] LocalInstant now() const { return now_; }
  [[nodiscard]] std::size_t times_off() const { return offs_.size(); }
  [[nodiscard]] Duration time_off() const { return time_off_; }
  /// A silence of all senders is taken once as a sign that the log was off. If it recurs, this is
  /// true, and upper bounds count these silences.
  [[nodiscard]] bool counts_common() const { return times_guessed_ > 1; }
  /// The time that was left out on such a guess, summed over senders.
  [[nodiscard]] double guessed_s() const { return guessed_s_; }
  [[nodiscard]] std::uint64_t crashes() const { return crashes_; }
  /// The judged time of senders in silences that count as crashes.
  [[nodiscard]] double crashed_s() const { return crashed_s_; }
  [[nodiscard]] conclusion::WatchedDays days() const;

 private:
  struct Off {
    LocalInstant from, to;
  };

  std::size_t place_of(std::size_t sender, const std::string& name);
  void advance(LocalInstant at, std::size_t place, bool begins_file);
  Duration silence_before(LocalInstant at, Sender& sender) const;
  void count(std::size_t place, const sim::Arrival& beat, LocalInstant at, Duration silence);
  void sample_waits(std::size_t place);

  const WatchedCandidates* candidates_;
  const std::vector<scenario::Target>* targets_;
  std::optional<Duration> off_after_, crash_after_;
  sim::Shadow shadow_;
  std::vector<std::size_t> places_;  // by the reader's number of a sender
  std::vector<Sender> senders_;
  std::vector<Total> totals_;
  double sampled_ = 0;
  LocalInstant first_{}, now_{};
  std::size_t newest_ = 0;                      // the sender that was heard at now_
  std::optional<LocalInstant> other_heard_at_;  // the last heartbeat of anybody else
  std::optional<LocalInstant> long_gap_ended_;
  std::vector<Off> offs_;
  Duration time_off_{};
  std::size_t times_guessed_ = 0;
  LocalInstant guessed_from_ = LocalInstant::before_all();  // the start of the last guess
  double guessed_s_ = 0, crashed_s_ = 0;
  std::uint64_t crashes_ = 0;
  conclusion::WatchedDays absent_;  // the times of crashes, with a negative weight
};

}  // namespace flatline::study
