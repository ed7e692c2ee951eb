#include "conclusion/choice/comparison.hpp"

#include <algorithm>
#include <cmath>
#include <optional>
#include <utility>

#include "base/plain_math.hpp"
#include "conclusion/choice/choosing.hpp"
#include "conclusion/choice/contenders.hpp"
#include "conclusion/conclusion.hpp"

namespace flatline::conclusion {
namespace {

using Outcome = Compared::Result;

// Settings that differ in one dial, by rising detection time.
struct TimedLine {
  Candidates points;
  bool is_measured = false;
};
using TimedLines = std::vector<TimedLine>;

constexpr double kEqualTime = 0.03;  // Times that differ by this share count as equal.

// More messages also buy fewer false alarms. So a detector of the choice's protocol is compared at
// the choice's interval, if it was tried there.
TimedLines lines_of(const Conclusion& c, std::uint32_t detector) {
  const MeasuredSetting& best = *c.choice.best;
  TimedLines all, alike;
  for (const MeasuredLine& line : c.curves.lines) {
    const MeasuredSetting& first = line.points.front();
    if (first.detector != detector || first.condition != best.condition) continue;
    TimedLine own{{}, line.is_measured()};
    for (const MeasuredSetting& point : line.points) {
      if (is_usable(point) && std::isfinite(point.time.mean) && point.time.mean > 0)
        own.points.push_back(&point);
    }
    if (own.points.empty()) continue;
    std::ranges::stable_sort(own.points, {},
                             [](const MeasuredSetting* one) { return one->time.mean; });
    all.push_back(own);
    if (!is_cheaper(first, best) && !is_cheaper(best, first)) alike.push_back(own);
  }
  return alike.empty() || compares_protocols(c.grid) ? all : alike;
}

// The rate at some time. Between two listed settings that lie far apart, it is only known to lie
// between theirs.
struct Bracket {
  Estimate least, most;
};

std::optional<Bracket> rate_on(const TimedLine& line, double seconds) {
  const auto next = std::ranges::find_if(
      line.points, [&](const MeasuredSetting* one) { return one->time.mean >= seconds; });
  const MeasuredSetting* const slower = next == line.points.end() ? nullptr : *next;
  const MeasuredSetting* const faster = next == line.points.begin() ? nullptr : next[-1];
  if (line.is_measured && slower != nullptr && faster != nullptr && slower->rate.lo > 0 &&
      faster->rate.lo > 0) {
    const double part = (seconds - faster->time.mean) / (slower->time.mean - faster->time.mean);
    Estimate rate;
    for (const auto end : {&Estimate::mean, &Estimate::lo, &Estimate::hi})
      rate.*end =
          faster->rate.*end * plain_exp(part * plain_log(slower->rate.*end / faster->rate.*end));
    return Bracket{rate, rate};
  }
  for (const MeasuredSetting* near : {slower, faster}) {
    if (near != nullptr && std::fabs(plain_log(near->time.mean / seconds)) <= kEqualTime)
      return Bracket{near->rate.numbers(), near->rate.numbers()};
  }
  if (slower == nullptr || faster == nullptr) return std::nullopt;
  return Bracket{slower->rate.numbers(), faster->rate.numbers()};
}

// The lowest rate of any line.
std::optional<Bracket> rate_at(const TimedLines& lines, double seconds) {
  std::optional<Bracket> lowest;
  for (const TimedLine& line : lines) {
    const std::optional<Bracket> own = rate_on(line, seconds);
    if (!own || !own->most.has_hi() || !own->least.has_hi()) continue;
    if (!lowest) lowest = own;
    if (own->least.hi < lowest->least.hi) lowest->least = own->least;
    if (own->most.hi < lowest->most.hi) lowest->most = own->most;
  }
  return lowest;
}

Outcome outcome_of(const Bracket& own, const Bracket& base) {
  constexpr double kWellKnown = 5, kFarFewer = 2;
  const auto is_far_below = [](const Estimate& a, const Estimate& b) {
    return a.hi < b.lo && kFarFewer * (a.has_mean() ? a.mean : a.hi) <= b.mean;
  };
  if (is_far_below(own.most, base.least)) return Outcome::fewer;
  if (is_far_below(base.most, own.least)) return Outcome::more;
  const auto is_known = [](const Estimate& one) { return one.hi < kWellKnown * one.lo; };
  const bool is_no_better =
      is_known(own.least) && is_known(base.most) && kFarFewer * own.least.mean > base.most.mean;
  return is_no_better ? Outcome::similar : Outcome::unknown;
}

// A curve has steps, so one time could mislead. This takes the median of the few times nearest to
// `seconds` at which the rates can be compared.
Compared compared(const TimedLines& own, const TimedLines& base, double seconds) {
  constexpr std::size_t kTimes = 5;
  std::vector<double> times;
  for (const TimedLines* lines : {&own, &base}) {
    for (const TimedLine& line : *lines) {
      for (const MeasuredSetting* point : line.points) times.push_back(point->time.mean);
    }
  }
  std::ranges::stable_sort(times, {},
                           [&](double time) { return std::fabs(plain_log(time / seconds)); });
  std::vector<Compared> found;
  for (std::size_t i = 0; i < times.size() && found.size() < kTimes; ++i) {
    const std::optional<Bracket> a = rate_at(own, times[i]), b = rate_at(base, times[i]);
    if (!a || !b || outcome_of(*a, *b) == Outcome::unknown) continue;
    const bool is_exact = a->least.mean == a->most.mean && b->least.mean == b->most.mean;
    found.push_back({0, outcome_of(*a, *b), is_exact ? a->most.mean / b->most.mean : kAbsent});
  }
  if (found.empty()) return {};
  std::ranges::stable_sort(found, {}, [](const Compared& one) {
    return std::pair(one.result, std::fmax(one.ratio, 0));
  });
  return found[found.size() / 2];
}

}  // namespace

Comparison compare_detectors(const Conclusion& c) {
  const std::vector<Contender> contenders = contenders_of(c);
  if (contenders.size() < 2 || c.curves.lines.empty()) return {};
  const MeasuredSetting& best = *c.choice.best;
  const auto against = [&](std::uint32_t base) {
    Comparison out{base, {}};
    const TimedLines of_base = lines_of(c, base);
    for (const Contender& one : contenders) {
      if (one.best.detector == base) continue;
      Compared& own = out.others.emplace_back(
          compared(lines_of(c, one.best.detector), of_base, best.time.mean));
      own.detector = one.best.detector;
      const bool misses = one.ground == Ground::nearest || one.ground == Ground::nothing;
      if (own.result == Outcome::unknown && misses && is_proved(c.choice))
        own.result = Outcome::never_meets;
    }
    return out;
  };
  const auto timeout = std::ranges::find(c.grid.detectors, "fixed_timeout", &GridDetector::kind);
  if (timeout != c.grid.detectors.end() && !compares_protocols(c.grid)) {
    Comparison out = against(static_cast<std::uint32_t>(timeout - c.grid.detectors.begin()));
    const auto is_known = [](const Compared& one) { return one.result <= Outcome::more; };
    if (std::ranges::any_of(out.others, is_known)) return out;
  }
  return against(best.detector);
}

}  // namespace flatline::conclusion
