#pragma once
// Exponential times of any mean, for what comes at random: failures once a year, states that last.

#include "flatline/base/time.hpp"
#include "flatline/random/distribution.hpp"

namespace flatline::random {

/// The law with this mean.
Distribution exponential_law(Duration mean);

/// As compile() makes them, but for the tail: a time beyond kLongestTime is given as that, which no
/// run lives to see. REQUIRES: 0 < mean <= kLongestTime.
Sampler exponential_times(Duration mean);

}  // namespace flatline::random
