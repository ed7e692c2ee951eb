#pragma once
// The search for a setting: many are tried briefly, and those that may still be the best for
// longer, in a number of looks that is fixed beforehand.

#include <optional>
#include <vector>

#include "tune/request/question.hpp"
#include "tune/search/space.hpp"

namespace flatline::study {

/// A setting is chosen by intervals that are wider by this than those by which fresh worlds have to
/// confirm it.
inline constexpr double kMargin = 1.3;

/// One setting of a line.
struct Place {
  std::size_t line = 0;
  std::size_t value = 0;
};

/// What the last look showed.
struct Found {
  std::vector<Line> lines;
  std::vector<std::vector<Figures>> figures;  ///< By line and setting.

  /// The best of those that surely meet the targets, by intervals `margin` times as wide.
  [[nodiscard]] std::optional<Place> best(const Question& question, double margin) const;
  /// The one that misses them by the least factor.
  [[nodiscard]] std::optional<Place> nearest(const Question& question) const;
  [[nodiscard]] const Figures& at(const Place& place) const {
    return figures[place.line][place.value];
  }
};

Found search(const TuneRequest& request, const Space& space, const Question& question,
             const TrialOptions& options);

}  // namespace flatline::study
