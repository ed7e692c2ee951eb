#pragma once
// Helpers for both comparisons of rates: of settings that met the same faults, and of settings
// that met different ones.

#include "qos/contrast.hpp"

namespace flatline::qos {

double normal_quantile(double p);

/// The rate of B divided by the rate of A, from B's share of all events. `exposures`: A's exposure
/// divided by B's. `lump`: the overdispersion, that is, how many events count as one independent
/// event.
RateRatio binomial_ratio(double events_a, double events_b, double exposures, double lump,
                         double level);

/// The overdispersion that the intervals of both rates imply. Empty if a side has events but no
/// interval.
std::optional<double> lump_of(const EventsInAll& a, const EventsInAll& b);

/// Widens the interval until it contains 1, because the difference may be chance.
void include_one(RateRatio& ratio);

}  // namespace flatline::qos
