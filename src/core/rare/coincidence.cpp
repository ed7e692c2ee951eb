#include "rare/coincidence.hpp"

#include <algorithm>
#include <vector>

namespace flatline::rare {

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

}  // namespace flatline::rare
