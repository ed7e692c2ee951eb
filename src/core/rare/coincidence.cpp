// Formulas for the false alarms that independent failures cause. They check an estimate from below.
#include "rare/coincidence.hpp"

#include <algorithm>
#include <cmath>
#include <vector>

#include "base/plain_math.hpp"
#include "base/time_units.hpp"

namespace flatline::rare {

Suspicion Suspicion::mean(double runs, Duration least, std::size_t monitors) const {
  const double least_share = monthly / runs * least.seconds() / units::kSecondsPerMonth;
  return {monthly / runs,
          std::max(share_of_time / runs, least_share / static_cast<double>(monitors))};
}

double monthly_coincidences(std::span<const Suspicion> monitors, std::size_t enough) {
  // By the number of monitors that suspect: its chance, and how often one more begins to.
  std::vector<double> chance(enough), monthly(enough);
  chance.front() = 1;
  for (const Suspicion& monitor : monitors) {
    const double suspects = std::min(1.0, monitor.share_of_time);
    for (std::size_t n = enough; n-- > 0;) {
      monthly[n] = monthly[n] * (1 - suspects) + (n > 0 ? monthly[n - 1] * suspects : 0) +
                   chance[n] * monitor.monthly;
      chance[n] = chance[n] * (1 - suspects) + (n > 0 ? chance[n - 1] * suspects : 0);
    }
  }
  return monthly.back();
}

double monthly_runs(double failure, Duration interval, Duration patience) {
  constexpr double kUnmeasured = 0.3;  // intervals by which the measured patience may be too short
  if (failure <= 0 || patience.ns == 0) return 0;
  const double needed =
      std::max(1.0, std::floor(patience.seconds() / interval.seconds() + kUnmeasured));
  return units::kSecondsPerMonth / interval.seconds() * (1 - failure) *
         plain_exp(needed * plain_log(failure));
}

}  // namespace flatline::rare
