#pragma once
// The values that a wait may take at one interval, and what probes have found out about them.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "conclusion/search/tunables.hpp"

namespace flatline::conclusion {

/// How a rate stands to its limit.
enum class Noise : std::uint8_t {
  quiet,
  unseen,  ///< Only a long count can prove it, which the table's choice will get.
  open,    ///< It seems to keep the limit, but lies near it.
  noisy
};

/// What is known of one setting, under the worst condition.
struct Probed {
  std::optional<double> time_share = {};  ///< Of the time limit. 0 if it suspects all the time.
  bool is_in_time = true;
  std::optional<Noise> noise = {};
  double rate_share = kAbsent;  ///< The rate over its limit, if it has a figure.
  double bound = kAbsent;       ///< Of the rate over its limit, if that is all that is known.
};

/// How readily people type a value: 9.6 s, 8 s, 10 s.
enum class Grade : std::uint8_t { fine, round, usual };

/// A step of a line: one value of its wait.
struct Wait {
  double value = 0;
  double silence_s = 0;  ///< About the silence that it tolerates.
  Grade grade = Grade::fine;
  std::map<std::string, Probed> probed = {};  ///< By the values of the user's other axes.

  /// The best that those other values give. Empty if it was not probed.
  [[nodiscard]] std::optional<double> time_share() const;
  [[nodiscard]] bool is_in_time() const;
  [[nodiscard]] std::optional<Noise> noise() const;
  [[nodiscard]] double rate_share() const;
};

struct SearchLine {
  const Tunable* tunable = nullptr;
  double interval_s = 0;
  double second = kAbsent;       ///< Of Tunable::second. Absent: as the scenario has or lists it.
  std::vector<Wait> steps = {};  ///< They ascend. A detector without a wait has one.
  std::optional<std::size_t> longest = {};   ///< The last step within the time limit.
  std::optional<std::size_t> shortest = {};  ///< The first step that seems quiet enough.
  /// Even a long estimate has ended with nothing, or with a bound far above the limit. More of them
  /// would tell nothing.
  bool is_vague = false;

  /// The last step of at least this grade that tolerates no more than this, or else the first.
  [[nodiscard]] std::size_t at_most(double silence_s, Grade grade = Grade::fine) const;
};

/// All values that the scenario, its `where` and the real product accept, or the listed ones. It
/// has none if the interval is not valid. REQUIRES: `tunable` outlives the result.
SearchLine line_of(const loading::LoadedScenario& loaded, const Tunable& tunable, double interval_s,
                   double second = kAbsent);

/// The scenario with axes for the line's interval and for these of its steps.
scenario::Document with_steps(scenario::Document document, const SearchLine& line,
                              const std::vector<std::size_t>& steps);

/// Round times from `least_s` to `most_s`, in ascending order.
std::vector<double> round_times(double least_s, double most_s, Grade grade);

/// The scenario with this axis.
scenario::Document with_values(const scenario::Document& document, const TunedKey& key,
                               const std::vector<double>& values);

}  // namespace flatline::conclusion
