#pragma once
// What the tests of the proposals share.
//
// A proposal is right if its weights average to 1, and if the weighted indicator of an event
// averages to the event's probability. The events are mostly too rare to occur unforced.

#include <cmath>
#include <cstddef>

#include "rare/episodes.hpp"
#include "rare/sequential_draws.hpp"
#include "support/catch.hpp"
#include "support/worlds.hpp"

namespace flatline::rare::kit {

inline const random::StreamFactory kStreams(1995, 0);

class Average {
 public:
  void add(double value) {
    count_ += 1;
    sum_ += value;
    squares_ += value * value;
  }

  /// The tolerance is 4 standard errors, which a right average exceeds for about one seed in
  /// 10,000. It must be below the share `tolerance` of the truth, so that noise cannot pass.
  void check(double truth, double tolerance) const {
    const double mean = sum_ / count_;
    const double margin = 4 * std::sqrt((squares_ / count_ - mean * mean) / (count_ - 1));
    CAPTURE(truth, tolerance);
    CHECK(std::abs(mean / truth - 1) <= margin / truth);
    CHECK(margin / truth <= tolerance);
  }

 private:
  double count_ = 0, sum_ = 0, squares_ = 0;
};

/// Each has a past and a window of 10 intervals.
inline Episodes episodes_of(std::size_t count, Duration interval = seconds(1)) {
  return {interval, interval * 10, interval * 4, interval * 6, interval, true, count};
}

inline random::Sampler compiled(const random::Distribution& distribution) {
  return random::compile(distribution).value();
}

}  // namespace flatline::rare::kit
