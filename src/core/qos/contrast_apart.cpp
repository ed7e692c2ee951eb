// Compares the rates of two settings that met different faults, and tells whether the difference
// may be chance.

#include <algorithm>
#include <cmath>
#include <numeric>
#include <vector>

#include "flatline/base/check.hpp"
#include "qos/binomial_ratio.hpp"
#include "qos/contrast.hpp"

namespace flatline::qos {
namespace {

// Fewer batches on a side give no usable estimate of the variance.
constexpr std::size_t kFewestBatches = 5;

struct Series {
  std::vector<double> events;

  [[nodiscard]] double total() const { return std::accumulate(events.begin(), events.end(), 0.0); }
  [[nodiscard]] double mean() const { return total() / static_cast<double>(events.size()); }
  [[nodiscard]] double squares() const {
    const double middle = mean();
    double sum = 0;
    for (const double n : events) sum += (n - middle) * (n - middle);
    return sum;
  }
  /// The sum of the products of neighbouring deviations: the autocovariance at lag 1, not
  /// normalised.
  [[nodiscard]] double products() const {
    const double middle = mean();
    double sum = 0;
    for (std::size_t i = 1; i < events.size(); ++i)
      sum += (events[i - 1] - middle) * (events[i] - middle);
    return sum;
  }
  /// Merges the batches in pairs. An odd last batch is dropped.
  [[nodiscard]] Series in_twos() const {
    Series out;
    for (std::size_t i = 0; i + 1 < events.size(); i += 2)
      out.events.push_back(events[i] + events[i + 1]);
    return out;
  }
};

// Whether the autocorrelation at lag 1 is more than one standard error above zero.
bool are_autocorrelated(const Series& a, const Series& b) {
  const double squares = a.squares() + b.squares();
  const auto batches = static_cast<double>(a.events.size() + b.events.size());
  return squares > 0 && (a.products() + b.products()) / squares > 1 / std::sqrt(batches);
}

// The generator splitmix64 with a fixed seed, so that results are reproducible.
class SplitMix {
 public:
  std::size_t below(std::size_t end) {
    std::uint64_t z = (state_ += 0x9e3779b97f4a7c15ULL);
    z = (z ^ (z >> 30)) * 0xbf58476d1ce4e5b9ULL;
    z = (z ^ (z >> 27)) * 0x94d049bb133111ebULL;
    return static_cast<std::size_t>((z ^ (z >> 31)) % end);
  }

 private:
  std::uint64_t state_ = 1;
};

// A one-sided permutation test. Returns whether more than `tail` of the random assignments of
// batches give the shorter side a total at least as extreme as its own.
bool may_be_chance(const Series& shorter, const Series& longer, bool has_more, double tail) {
  constexpr double kWaysInTail = 50;
  std::vector<double> all = shorter.events;
  all.insert(all.end(), longer.events.begin(), longer.events.end());
  const double seen = shorter.total();
  const auto ways = static_cast<std::size_t>(std::ceil(kWaysInTail / tail));
  SplitMix generator;
  std::size_t as_far = 1;  // counts the observed assignment
  for (std::size_t way = 0; way < ways; ++way) {
    double sum = 0;
    for (std::size_t i = 0; i < shorter.events.size(); ++i) {
      std::swap(all[i], all[i + generator.below(all.size() - i)]);
      sum += all[i];
    }
    as_far += (has_more ? sum >= seen : sum <= seen) ? 1 : 0;
    if (static_cast<double>(as_far) > tail * static_cast<double>(ways)) return true;
  }
  return false;
}

// The index of dispersion (variance over mean) of the batches, pooled over both sides.
double cluster_size(const Series& a, const Series& b, double level) {
  const auto of_side = [](const Series& side) {
    const auto batches = static_cast<double>(side.events.size());
    return side.squares() * batches / (batches - 1);
  };
  const auto freedom = static_cast<double>(a.events.size() + b.events.size() - 2);
  const double p = (1 + level) / 2;
  const double inflation = student_t_quantile(p, freedom) / normal_quantile(p);
  const double events = std::max(1.0, a.total() + b.total());
  return std::max(1.0, (of_side(a) + of_side(b)) / events * inflation * inflation);
}

}  // namespace

RateRatio ratio_of_rates_apart(const EventsOverTime& a, const EventsOverTime& b, const Reach& reach,
                               const std::optional<std::pair<EventsInAll, EventsInAll>>& in_all) {
  FLATLINE_CHECK(a.events.size() == a.exposure.size() && b.events.size() == b.exposure.size(),
                 "every batch has a count and an exposure");
  const auto exposure = [](const EventsOverTime& side) {
    return std::accumulate(side.exposure.begin(), side.exposure.end(), 0.0);
  };
  Series in_a{{a.events.begin(), a.events.end()}}, in_b{{b.events.begin(), b.events.end()}};
  const double events_a = in_a.total(), events_b = in_b.total();
  const double watched_a = exposure(a), watched_b = exposure(b);
  if (events_a + events_b <= 0 || watched_a <= 0 || watched_b <= 0) return {};
  const auto fewest = [&] { return std::min(in_a.events.size(), in_b.events.size()); };
  while (fewest() >= 2 * kFewestBatches && are_autocorrelated(in_a, in_b)) {
    in_a = in_a.in_twos();
    in_b = in_b.in_twos();
  }
  const std::optional<double> known = in_all ? lump_of(in_all->first, in_all->second) : 1;
  const bool too_short = !known || fewest() < kFewestBatches || are_autocorrelated(in_a, in_b);
  const double exposures = watched_a / watched_b;
  const double lump =
      std::max(known.value_or(1), cluster_size(in_a, in_b, reach.level) * (1 + reach.per_record));
  RateRatio out = binomial_ratio(events_a, events_b, exposures, lump, reach.level);
  out.too_short = too_short;
  const bool b_has_more = events_b * exposures > events_a;
  const bool a_is_shorter = in_a.events.size() <= in_b.events.size();
  const Series& shorter = a_is_shorter ? in_a : in_b;
  const Series& longer = a_is_shorter ? in_b : in_a;
  if (too_short ||
      may_be_chance(shorter, longer, b_has_more != a_is_shorter, (1 - reach.level) / 2))
    include_one(out);
  return out;
}

}  // namespace flatline::qos
