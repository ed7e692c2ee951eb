#include "oracle/lease.hpp"

#include <algorithm>
#include <cmath>

#include "flatline/base/check.hpp"

namespace flatline::oracle {

double longest_holding(double ttl, double drift, double margin) {
  return (ttl / (1 + drift) - margin) * (1 - drift);
}

double ttl_needed(double holding, double drift, double margin) {
  return (holding / (1 - drift) + margin) * (1 + drift);
}

double margin_left(double ttl, double holding, double drift) {
  return ttl / (1 + drift) - holding / (1 - drift);
}

Vacancy vacancy_after_crash(double ttl, double renew_every, double round_trip, double drift) {
  const double way = round_trip / 2;  // the last renewal arrives, whether its sender lives or not
  return {std::max(0.0, ttl / (1 + drift) + way - renew_every), ttl + way - renew_every / 2,
          ttl / (1 - drift) + way};
}

double renewals_to_lose(double holding, double renew_every, double round_trip) {
  return std::max(0.0, std::floor((holding - round_trip) / renew_every));
}

double needless_losses(double holding, double renew_every, double round_trip, double loss) {
  const double fails = 1 - (1 - loss) * (1 - loss);
  return (1 - fails) * std::pow(fails, renewals_to_lose(holding, renew_every, round_trip)) /
         renew_every;
}

double PauseTail::beyond(double seconds) const {
  return seconds <= longer * length ? 1 : longer * length / seconds;
}

double outlasting_pauses(const PauseTail& pauses, double time, double renew_every) {
  FLATLINE_CHECK(renew_every > 0 && renew_every <= time, "a lease outlives a renewal interval");
  // The mean of beyond(y) for y from time - renew_every to time; up to `sure` all pauses last.
  const double begin = time - renew_every, sure = pauses.longer * pauses.length;
  if (time <= sure) return 1;
  const double from = std::max(begin, sure);
  const double certain = from - begin;
  return (certain + (sure > 0 ? sure * std::log(time / from) : 0)) / renew_every;
}

}  // namespace flatline::oracle
