#pragma once
// What both ways to compare rates share.

#include "flatline/qos/contrast.hpp"

namespace flatline::qos {

double normal_quantile(double p);

/// The rate of B over that of A, from the share that B has of all events. `exposures`: that of A
/// over that of B. `lump`: so many events count as one.
RateRatio binomial_ratio(double events_a, double events_b, double exposures, double lump,
                         double level);

/// So many events count as one, by the intervals of both rates. Nothing if a side had events, but
/// no interval.
std::optional<double> lump_of(const EventsInAll& a, const EventsInAll& b);

/// Widens the interval until it holds 1: the difference may be chance.
void include_one(RateRatio& ratio);

}  // namespace flatline::qos
