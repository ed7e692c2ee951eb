#pragma once
// Searches the waits of one line. Times come first, because they are cheap and precise.

#include <optional>

#include "conclusion/search/probes.hpp"

namespace flatline::conclusion {

/// A time limit of more intervals says little about the wait that is needed.
inline constexpr double kManyIntervals = 200;

class LineSearch {
 public:
  /// Without a limit on false alarms, it aims at one a month. REQUIRES: `probes` outlives this.
  LineSearch(Probes& probes, const Question& question);

  /// Sets SearchLine::longest, if the time has a limit that some step keeps.
  void find_longest(SearchLine& line);
  /// Whether some wait meets all limits. With `needs_long_wait`, it begins at the time limit.
  bool meets_limits(SearchLine& line, bool needs_long_wait = false);
  /// Whether it also has the headroom that the question asks for. REQUIRES: meets_limits().
  bool has_headroom(const SearchLine& line);
  /// Sets SearchLine::shortest, if need be beyond the time limit.
  void find_shortest(SearchLine& line);
  /// Moves that on to a step that is surely quiet enough.
  void prove_shortest(SearchLine& line);

  /// The step that this preference takes. Empty if no step seems to meet the limits.
  [[nodiscard]] std::optional<std::size_t> step_for(const SearchLine& line,
                                                    Preference prefer) const;

  [[nodiscard]] const Question& question() const { return question_; }
  [[nodiscard]] bool limits_only_time() const { return limits_only_time_; }
  /// In seconds. Absent if the time has no limit.
  [[nodiscard]] double time_limit_s() const { return within_s_; }

 private:
  void narrow(SearchLine& line, Grade grade, bool needs_first);
  [[nodiscard]] std::size_t most_patient(const SearchLine& line) const;

  Probes& probes_;
  Question question_;
  bool limits_only_time_;
  double within_s_;
};

/// The step with the scenario's own value, if the line has it.
std::optional<std::size_t> own_step(const SearchLine& line);

}  // namespace flatline::conclusion
