#include "conclusion/standing.hpp"

namespace flatline::study {

Standing standing_of(const scenario::Target& target, const qos::Estimate& measured,
                     std::optional<double> rarest) {
  // Between the edges of a histogram's bins a detection time is known to four digits.
  // The longest time is known exactly, so its limit is hard.
  const double same = target.measure == "detection_time_max_s" ? 1 + 1e-12 : 1 + 1e-4;
  // Its interval holds the whole bin however long is simulated: where it holds no more than that
  // and its neighbours, the mean decides.
  constexpr double kBin = 1 + 2.0 / 64;
  // A measure without an interval is exact; one that nothing bounds from above may be anything.
  std::optional<double> lo = measured.lo ? measured.lo : measured.mean;
  std::optional<double> hi = measured.hi || measured.lo ? measured.hi : measured.mean;
  if (!target.is_rate() && measured.mean && hi && *hi <= *lo * kBin * same) lo = hi = measured.mean;
  if (lo && *lo > target.most * same) return Standing::missed;
  if (target.is_rate() && rarest && target.most < *rarest) return Standing::beyond_evidence;
  return hi && *hi <= target.most * same ? Standing::met : Standing::undecided;
}

}  // namespace flatline::study
