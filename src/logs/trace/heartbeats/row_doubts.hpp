#pragma once
// Plausibility checks on the heartbeats of a whole table or log.

#include <array>
#include <cstdint>
#include <optional>
#include <vector>

#include "trace/heartbeats/arrivals.hpp"

namespace flatline::trace {

class RowDoubts {
 public:
  /// Lines so far that gave no heartbeat.
  struct Passed {
    std::int64_t all = 0;
    std::int64_t failures = 0;     ///< Those of them that report a failure.
    std::int64_t other_words = 0;  ///< Those that report a heartbeat in other words.
  };

  /// Notes the gap between two heartbeats of one sender. `missing`: the numbers between them.
  void add_gap(std::int64_t ns, std::int64_t missing, const Passed& passed);
  /// Call it for every heartbeat, after add_gap().
  void add_arrival(std::int64_t line, const Passed& passed);
  /// A row whose stamp lies far from the others.
  void add_stray(std::int64_t line);

  /// `step_ns`: the resolution of the timestamps.
  [[nodiscard]] std::vector<Doubt> finish(const Passed& passed, std::int64_t step_ns) const;
  /// Adds the doubts on lines or senders that were guessed, if the whole file does not bear them
  /// out.
  void judge_guess(const Passed& passed, std::int64_t step_ns, bool has_numbers,
                   std::vector<Doubt>& out) const;

 private:
  /// Gaps of about one length.
  struct Gaps {
    std::int64_t count = 0, other_words = 0;
    double sum_ns = 0;
    std::int64_t unexplained = 0;  ///< Lines within them that report no failure.
  };
  /// The mean length of the gaps around a quartile, without those of 0. 2 gives the median.
  [[nodiscard]] double quartile_ns(std::int64_t which) const;
  [[nodiscard]] std::optional<Doubt> doubt_on_filled_silences(double usual_ns) const;

  std::array<Gaps, 256> gaps_{};  // a histogram with four bins for each power of two
  std::int64_t arrivals_ = 0, first_line_ = 0, last_line_ = 0;
  double missing_ = 0;
  Passed before_first_, before_last_;
  OtherWords strays_;
};

}  // namespace flatline::trace
