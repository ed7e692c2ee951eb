#pragma once
// Finds how much worse a fault may be with few trials, because each takes a simulation.

#include <cstdint>
#include <functional>

#include "conclusion/choice/robustness.hpp"

namespace flatline::conclusion {

inline constexpr double kLargestFactor = 10;
/// From this factor on a margin is wide, and its exact value is worth little work.
inline constexpr double kWideFactor = 4;
/// A margin is found if the choice fails at most this many times beyond it. The gap is that between
/// an estimate and the end of its interval, and one step of the factors.
inline constexpr double kNearFactor = 1.6;

/// What the chosen setting does in a worse world.
struct ProbeResult {
  enum class Outcome : std::uint8_t {
    holds,
    fails,
    undecided,   ///< The estimate keeps the limit, but its interval does not.
    impossible,  ///< This factor gives no valid scenario, but a smaller one may.
    unknown      ///< It takes too long to find out.
  };
  Outcome outcome = Outcome::unknown;
  /// The upper bound of the false alarms divided by their limit, or NaN if it is unknown.
  double load = kAbsent;
};

/// A guess at how the load grows. It only steers the search.
struct LoadGrowth {
  double of_others = 0;  ///< The load that does not come from this fault.
  double own = 0;        ///< The fault's part of the load as it is now; 0 if too small to tell.
  /// The fault's part at a factor, or a multiple of that if `own` is above 0.
  std::function<double(double factor)> shape;
};

/// The largest round factor at which `growth` expects the choice to hold.
double guessed_factor(const LoadGrowth& growth);

/// Raises the factor of a margin from what is known to hold, and fills in its end.
void search_margin(const LoadGrowth& growth, const std::function<ProbeResult(double factor)>& probe,
                   Margin& margin);

}  // namespace flatline::conclusion
