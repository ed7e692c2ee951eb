#include "fit/stalls.hpp"

#include <algorithm>
#include <cmath>
#include <limits>

#include "base/portable.hpp"
#include "fit/correlation.hpp"
#include "fit/rounded_bounds.hpp"
#include "flatline/base/check.hpp"

namespace flatline::fit {
namespace {

constexpr double kNever = std::numeric_limits<double>::infinity();
constexpr double kMostDrawn = 200'000;
constexpr int kRounds = 300;  // of the iteration; it gains next to nothing later
constexpr std::size_t kEnough = 10;  // stalls to tell where their lengths end

/// Lengths that explain the lateness, and how many stalls had each.
struct Lengths {
  std::vector<std::int64_t> length;  // ascending
  std::vector<double> count;
  bool has_short = false;  // some come from add_short()
};

/// Only lengths in the overlaps of the ranges (late, late + interval] count. Within one, none is
/// likelier than another, unless all of them are short enough to be missed: then the shortest is,
/// as more of the longer ones would have been seen to be later.
std::vector<std::int64_t> overlaps_of(const std::vector<std::int64_t>& late, std::int64_t range,
                                      std::int64_t threshold) {
  std::vector<std::int64_t> out;
  std::size_t first = 0;  // the first whose range ends beyond late[i]
  for (std::size_t i = 0; i < late.size(); ++i) {
    while (late[first] + range <= late[i]) ++first;
    const std::int64_t end = late[first] + range;
    if (i + 1 < late.size() && late[i + 1] < end) continue;
    std::int64_t length = late[i] + (end - late[i] + 1) / 2;
    const std::size_t count = i + 1 - first;
    if (late[i] < threshold + range && count >= kEnough) {
      const auto beyond = (late[i] - threshold) / static_cast<std::int64_t>(count) + 1;
      length = std::min(length, late[i] + beyond);
    }
    out.push_back(length);
  }
  return out;
}

/// Stalls of one length below the interval make beats late by anything up to that length, evenly.
/// So where `late` (ascending, above `from`) thins out by more than chance, a shorter length ends.
void add_short(std::span<const std::int64_t> late, std::int64_t from,
               std::vector<std::int64_t>& lengths) {
  constexpr double kLeastGain = 6;  // of the log likelihood
  const auto likelihood = [](std::size_t count, std::int64_t width) {
    const auto n = static_cast<double>(count);
    return n * portable::log(n / static_cast<double>(width));
  };
  std::size_t below = 0;
  double best = kLeastGain;
  for (std::size_t n = kEnough; n < late.size(); ++n) {
    const std::int64_t low = late[n - 1] - from, high = late.back() - late[n - 1];
    const bool thins = static_cast<double>(n) * static_cast<double>(high) >
                       static_cast<double>(late.size() - n) * static_cast<double>(low);
    if (late[n] == late[n - 1] || !thins) continue;
    const double gain = likelihood(n, low) + likelihood(late.size() - n, high) -
                        likelihood(late.size(), low + high);
    if (gain <= best) continue;
    best = gain;
    below = n;
  }
  if (below == 0) return;
  const std::int64_t end = late[below - 1];
  lengths.push_back(end + (end - from) / static_cast<std::int64_t>(below) + 1);
  add_short(late.subspan(below), end, lengths);
}

/// The most likely numbers of stalls of each length, by expectation and maximisation (Dempster,
/// Laird, Rubin 1977): every stall seen is shared out among the lengths that it may have had, and
/// each length is counted up by the chance to be seen.
Lengths lengths_of(const std::vector<std::int64_t>& late, Duration interval, Duration threshold) {
  Lengths out;
  out.length = overlaps_of(late, interval.ns, threshold.ns);
  const auto first_above = [](const std::vector<std::int64_t>& values, std::int64_t x) {
    return static_cast<std::size_t>(std::upper_bound(values.begin(), values.end(), x) -
                                    values.begin());
  };
  const std::size_t overlaps = out.length.size();
  add_short(
      {late.data(), first_above(late, std::min(out.length.front(), interval.ns + threshold.ns))},
      threshold.ns, out.length);
  std::sort(out.length.begin(), out.length.end());
  const std::size_t n = out.length.size();
  out.has_short = n > overlaps;
  out.count.assign(n, static_cast<double>(late.size()) / static_cast<double>(n));
  std::vector<double> sum(n + 1, 0), weight(late.size() + 1, 0);
  for (int round = 0; round < kRounds; ++round) {
    for (std::size_t j = 0; j < n; ++j) sum[j + 1] = sum[j] + out.count[j];
    for (std::size_t i = 0; i < late.size(); ++i) {
      const double may = sum[first_above(out.length, late[i] + interval.ns)] -
                         sum[first_above(out.length, late[i])];
      weight[i + 1] = weight[i] + 1 / std::max(may, 1e-300);
    }
    for (std::size_t j = 0; j < n; ++j) {
      const std::int64_t length = out.length[j];
      const double seen = std::min(
          1.0, static_cast<double>(length - threshold.ns) / static_cast<double>(interval.ns));
      out.count[j] *= (weight[first_above(late, length - 1)] -
                       weight[first_above(late, length - interval.ns - 1)]) /
                      seen;
    }
  }
  return out;
}

}  // namespace

std::vector<SeenStall> stalls_behind(const Sends& sends, std::span<const std::int64_t> late_ns,
                                     Duration interval, Duration threshold) {
  FLATLINE_CHECK(sends.slot.size() == late_ns.size(), "a lateness for every send");
  FLATLINE_CHECK(interval.ns > 0 && threshold.ns > 0, "an interval and a threshold");
  std::vector<SeenStall> seen;
  for (std::size_t i = 1; i < sends.slot.size(); ++i) {
    // A sender that wakes up sends the beat that was due and skips the places that passed
    // meanwhile. They belong to the stall that made this beat late, not to one after it.
    const std::int64_t before = late_ns[i - 1] > threshold.ns ? late_ns[i - 1] + threshold.ns : 0;
    const std::int64_t skipped = or_zero(sends.skipped, i) - or_zero(sends.skipped, i - 1);
    const std::int64_t missed =
        std::max<std::int64_t>(0, skipped > 0 ? skipped - before / interval.ns : 0);
    const std::int64_t late = late_ns[i] + missed * interval.ns;
    if (late <= threshold.ns) continue;
    const std::int64_t distance = (sends.slot[i] - sends.slot[i - 1]) * interval.ns;
    // A sender that sends all it has missed: the later beats are late by what is left.
    const std::int64_t left = late_ns[i - 1] - distance;
    const bool same = late_ns[i - 1] > threshold.ns && left > 0 && late <= left + threshold.ns;
    if (!same) seen.push_back({sends.sent_ns[i], late});
  }
  return seen;
}

StallFit fit_stalls(std::span<const SeenStall> seen, std::int64_t begin_ns, std::int64_t end_ns,
                    Duration interval, Duration threshold) {
  FLATLINE_CHECK(begin_ns < end_ns && interval.ns > 0, "a time watched and an interval");
  StallFit fit;
  fit.seen = static_cast<std::int64_t>(seen.size());
  fit.threshold = threshold;
  fit.observed_s = static_cast<double>(end_ns - begin_ns) * 1e-9;
  std::vector<std::int64_t> at, late;
  for (const SeenStall& stall : seen) {
    at.push_back(stall.at_ns);
    late.push_back(stall.late_ns);
  }
  fit.dispersion_p_value = dispersion_p_value(at, begin_ns, end_ns);
  if (seen.empty()) {
    fit.mean_time_between = {"mean_time_between", true, kNever,
                             fit.observed_s / rounded_bounds(qos::garwood(0, 1)).hi, kNever};
    return fit;
  }
  std::sort(late.begin(), late.end());
  const Lengths lengths = lengths_of(late, interval, threshold);
  double all = 0, stalled_s = 0;
  for (std::size_t j = 0; j < lengths.length.size(); ++j) {
    const auto ns = static_cast<double>(lengths.length[j]);
    all += lengths.count[j];
    stalled_s += lengths.count[j] * ns * 1e-9;
    fit.unseen += lengths.count[j] * std::min(1.0, ns / static_cast<double>(interval.ns));
  }
  fit.unseen = std::max(0.0, fit.unseen - static_cast<double>(fit.seen));
  double below = 0;
  // Most short stalls are not seen. The few long ones must keep their place among them.
  const std::size_t drawn =
      lengths.has_short
          ? std::max(seen.size(), static_cast<std::size_t>(std::min(all + 1, kMostDrawn)))
          : seen.size();
  for (std::size_t j = 0, i = 0; i < drawn; ++i) {
    const double rank = (static_cast<double>(i) + 0.5) / static_cast<double>(drawn) * all;
    while (j + 1 < lengths.length.size() && below + lengths.count[j] < rank)
      below += lengths.count[j++];
    fit.lengths_ns.push_back(lengths.length[j]);
  }
  // Stalls that fill the record leave no time between them, but for one interval each.
  const double least = std::min(fit.observed_s, interval.seconds() * (all + 1));
  const double mean = std::max(fit.observed_s - stalled_s, least) / all;
  const qos::Bounds count = rounded_bounds(qos::garwood(fit.seen, static_cast<double>(fit.seen)));
  fit.mean_time_between = {"mean_time_between", true, mean, mean / count.hi, mean / count.lo};
  return fit;
}

}  // namespace flatline::fit
