#pragma once
// Parts of a distribution of durations: the components of a mixture, or the samples between two
// quantiles.

#include <cstddef>

#include "flatline/random/distribution.hpp"

namespace flatline::random {

/// The components of a mixture, with nested mixtures flattened and shifts applied. Any other
/// distribution gives itself. The weights add up to 1.
std::vector<Distribution::Component> plain_parts(const Distribution& law);

/// Pr(sample > length). REQUIRES: no mixture.
double share_above(const Sampler& law, Duration length);

/// The part of the distribution between the upper-tail probabilities `most` and `least`, as an
/// empirical distribution of `count` evenly spaced quantiles. REQUIRES: no mixture, 0 <= least <
/// most <= 1, count > 0.
Distribution longest_between(const Sampler& law, double most, double least, std::size_t count);

}  // namespace flatline::random
