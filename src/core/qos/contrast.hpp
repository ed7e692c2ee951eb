#pragma once
// How much two settings differ, beyond chance. What both met in the same stretch of time is
// compared stretch by stretch: troubles that struck both alike then cancel out.

#include <cstdint>
#include <optional>
#include <span>
#include <utility>

#include "qos/intervals.hpp"

namespace flatline::qos {

/// Events of one side, per time batch.
struct EventsOverTime {
  std::span<const std::int64_t> events;
  std::span<const double> exposure;
};

/// Events of one side, known by their number and the interval of their rate alone.
struct EventsInAll {
  std::int64_t events = 0;
  double exposure = 0;
  Estimate rate;  ///< As rate_of_events gives it, at 95 %.
};

/// The rate of B over that of A.
struct RateRatio {
  /// No mean if A saw nothing; the upper bound is then empty too. All empty if neither did.
  Estimate ratio;
  /// So many independent events, half of them on each side, would tell as much.
  double worth = 0;
  /// Trouble lasts so long that a side of this length is no sample of it: any difference may be
  /// chance.
  bool too_short = false;

  /// The least ratio that would be found in four of five cases; infinite if none would.
  [[nodiscard]] double noticeable(double level = kLevel) const;
};

/// From the same batches. Given how many events there were in all, those of B are a binomial count:
/// the interval is Clopper and Pearson's, each event worth as much or as little as the spread of
/// the batches says. It excludes 1 only if an exact test agrees: were A and B alike, each batch
/// might as well have favoured the other, so of all 2^B ways to swap them at most a share of
/// (1 - level) / 2 may favour one side as much. That holds however events cluster, and is the
/// binomial test where each batch has one at most.
/// REQUIRES: as many batches, are_alike() exposures, events >= 0.
RateRatio ratio_of_rates(const EventsOverTime& a, const EventsOverTime& b, const Reach& reach = {});

/// From one recording that both judged: nothing but the setting differs, so each false alarm that
/// only one of them made tells, however they cluster. It says nothing of another recording.
/// REQUIRES: as ratio_of_rates.
RateRatio ratio_on_recording(const EventsOverTime& a, const EventsOverTime& b,
                             double level = kLevel);

/// From worlds of their own. The batches of both sides have one length, and the longer side has
/// more of them. While neighbours resemble each other, they are put together in twos, for they are
/// parts of one trouble; `too_short` if that leaves too few. The interval is that of the same
/// binomial count, with clusters as large as both sides together show. It excludes 1 only if few of
/// all ways to share out the batches favour one side as much, which holds however large or rare
/// clusters are. `in_all`: of A and B, whose intervals may know of larger clusters than the batches
/// show. REQUIRES: as many batches as exposures on each side, events >= 0.
RateRatio ratio_of_rates_apart(
    const EventsOverTime& a, const EventsOverTime& b, const Reach& reach = {},
    const std::optional<std::pair<EventsInAll, EventsInAll>>& in_all = std::nullopt);

/// Whether both were watched for about as long, so that batches can be swapped.
bool are_alike(std::span<const double> exposure_a, std::span<const double> exposure_b);

/// From separate worlds, or from a table. `too_short` if a side had events, but no interval.
/// REQUIRES: exposures above 0.
RateRatio ratio_of_rates(const EventsInAll& a, const EventsInAll& b, double level = kLevel);

/// Sums of times, and of what they are the times of, per time batch.
struct TimesOverTime {
  std::span<const double> sums;
  std::span<const double> counts;
};

/// Mean time of B less that of A, from the same batches. REQUIRES: as many batches.
Estimate difference_of_means(const TimesOverTime& a, const TimesOverTime& b,
                             const Reach& reach = {});
/// From separate worlds, or from a table; without a bound where one of them has none. `level`: of
/// the result; the means have 95 %.
Estimate difference_of_means(const Estimate& a, const Estimate& b, double level = kLevel);

}  // namespace flatline::qos
