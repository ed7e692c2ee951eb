#include "conclusion/choice/safe.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>

#include "base/plain_math.hpp"
#include "conclusion/choice/current.hpp"
#include "conclusion/grid/grid_roles.hpp"

namespace flatline::conclusion {
namespace {

using Why = SafeReason::Kind;

// The column of a setting's wait. A line on which only the interval varies has none.
std::optional<std::size_t> wait_column(const Grid& grid, const MeasuredSetting& point) {
  const std::optional<std::size_t> dial = grid.detectors[point.detector].dial;
  return dial && part_of(grid, *dial) != Tunes::interval ? dial : std::nullopt;
}

// Whether the value of the wait itself counts. A threshold's wait is the silence that it tolerates.
bool has_plain_wait(const Grid& grid, const MeasuredSetting& point) {
  const std::optional<std::size_t> wait = wait_column(grid, point);
  if (!wait) return false;
  if (part_of(grid, *wait) == Tunes::wait) return true;
  return grid.detectors[point.detector].kind == "fixed_timeout" &&
         grid.table.parameters[*wait].name == "timeout" &&
         (grid.state != "dead" || !point.by_limit.empty());
}

double wait_in(const Grid& grid, const MeasuredSetting& point) {
  if (has_plain_wait(grid, point)) return grid.value_of(point, *wait_column(grid, point)).number;
  const double time_s =
      point.by_limit.empty() && !point.has_two_states ? point.time.mean : point.p99_s;
  return std::isnan(time_s) ? HUGE_VAL : time_s;
}

// First the scenario's own interval, then shorter ones, and then longer ones: each the nearest
// first.
std::pair<int, double> interval_rank(const Grid& grid, const MeasuredSetting& point) {
  const std::optional<std::size_t> column = interval_of(grid, point);
  if (!column) return {0, 0};
  const double interval_s = grid.value_of(point, *column).number;
  const double own_s = grid.facts.columns[*column].today.value_or(GridValue()).number;
  if (std::isnan(interval_s) || std::fabs(interval_s - own_s) <= 1e-9 * own_s) return {0, 0};
  return interval_s > own_s ? std::pair(2, interval_s) : std::pair(1, -interval_s);
}

// The settings that differ only in their wait, from the shortest wait on.
std::vector<Candidates> by_line(const Grid& grid, const Candidates& all) {
  std::map<std::vector<std::uint32_t>, Candidates> lines;
  for (const MeasuredSetting* point : all) {
    std::vector<std::uint32_t> key{point->detector};
    for (const std::size_t p : grid.detectors[point->detector].named)
      key.push_back(p == wait_column(grid, *point) ? 0 : grid.id_of(*point, p));
    lines[key].push_back(point);
  }
  std::vector<Candidates> out;
  for (auto& [key, line] : lines) {
    const std::optional<std::size_t> wait = wait_column(grid, *line.front());
    if (wait)
      std::ranges::stable_sort(line, {},
                               [&](const auto* one) { return grid.value_of(*one, *wait).number; });
    // A larger value of a few keys, such as `fan_out`, detects sooner.
    if (line.front()->time.lo > line.back()->time.hi) std::ranges::reverse(line);
    out.push_back(std::move(line));
  }
  return out;
}

// The settings of which only an upper bound is known, far above that of most others on their line.
Candidates with_wide_bounds(const std::vector<Candidates>& lines, double most) {
  Candidates out;
  for (const Candidates& line : lines) {
    // The choice may have had a far longer run, so the second narrowest bound is the usual one.
    std::multiset<double> longer;
    for (const MeasuredSetting* point : line | std::views::reverse) {
      if (point->rate.has_mean() || !point->rate.has_hi()) continue;
      const double usual =
          longer.empty() ? HUGE_VAL : *std::next(longer.begin(), longer.size() > 1 ? 1 : 0);
      if (point->rate.hi > kFarWider * std::max(usual, kFarWider * most)) out.push_back(point);
      longer.insert(point->rate.hi);
    }
  }
  return out;
}

// Step 2 on one line.
struct LinePick {
  const Candidates* line = nullptr;
  const MeasuredSetting *pick = nullptr, *last_noisy = nullptr, *first_quiet = nullptr;
  double shortest = 0;  // The wait at which the rate crosses its limit.
  Why kind = Why::room;
  bool is_near = false;  // No value between the listed ones would be clearly better.
};

class SafeRule {
 public:
  SafeRule(const Grid& grid, const Asked& asked, const Candidates& meeting, const Candidates& all)
      : grid_(grid),
        asked_(asked),
        limits_rate_(std::ranges::any_of(asked.limits, &Limit::is_rate)),
        most_(limits_rate_ ? rate_limit(grid, asked) : kOnceAMonth),
        lines_(by_line(grid, all)),
        vague_(with_wide_bounds(lines_, most_)),
        good_(meeting) {
    misses_aim_ = !limits_rate_ &&
                  !keep_if_any([](const auto& one) { return surely_keeps(one, kOnceAMonth); }) &&
                  !keep_if_any([](const auto& one) { return seems_to_keep(one, kOnceAMonth); });
    keep_if_any([](const MeasuredSetting& one) { return one.tripped == 0; });
    std::ranges::sort(good_);
  }

  [[nodiscard]] SafeChoice choose() const {
    std::map<std::uint32_t, LinePick> of_detector;
    for (const Candidates& line : lines_) {
      const LinePick own = on_line(line);
      if (own.pick == nullptr) continue;
      const auto [known, is_new] = of_detector.try_emplace(own.pick->detector, own);
      if (!is_new && comes_first(*own.pick, *known->second.pick)) known->second = own;
    }
    // A fixed timeout stands in for a current detector that the scenario lacks.
    const auto is_simple = [&](const auto& one) {
      return grid_.detectors[one.first].kind == "fixed_timeout";
    };
    const auto simple = std::ranges::find_if(of_detector, is_simple);
    const LinePick& stays =
        (grid_.facts.has_current || simple == of_detector.end() ? of_detector.begin() : simple)
            ->second;
    const LinePick* best = &stays;
    for (const auto& [detector, rival] : of_detector) {
      if (&rival != best && beats(rival, *best)) best = &rival;
    }
    return with_reason(*best, of_detector.begin()->second);
  }

 private:
  template <typename Wanted>
  bool keep_if_any(const Wanted& wanted) {
    const auto is_wanted = [&](const MeasuredSetting* one) { return wanted(*one); };
    if (std::ranges::none_of(good_, is_wanted)) return false;
    std::erase_if(good_, std::not_fn(is_wanted));
    return true;
  }

  [[nodiscard]] bool is_good(const MeasuredSetting* point) const {
    return std::ranges::binary_search(good_, point);
  }

  [[nodiscard]] bool is_noisy(const MeasuredSetting& point) const {
    return point.always_suspects || std::ranges::contains(vague_, &point) ||
           (point.tripped != 0 && good_.front()->tripped == 0) ||
           !(limits_rate_ ? point.seems_quiet : seems_to_keep(point, most_));
  }

  // Between two settings, a rate falls about exponentially.
  [[nodiscard]] double crossing(const MeasuredSetting* noisy, const MeasuredSetting& quiet) const {
    const double wait = wait_in(grid_, quiet),
                 low = quiet.rate.has_mean() ? quiet.rate.mean : quiet.rate.hi;
    if (noisy == nullptr || !(noisy->rate.mean > most_) || !(low > 0 && low < most_) ||
        !(wait_in(grid_, *noisy) < wait))
      return wait;
    const double share = plain_log(noisy->rate.mean / most_) / plain_log(noisy->rate.mean / low);
    return std::lerp(wait_in(grid_, *noisy), wait, share);
  }

  [[nodiscard]] double least_wait(const MeasuredSetting& point) const {
    const std::optional<std::size_t> interval = interval_of(grid_, point),
                                     wait = wait_column(grid_, point);
    const double interval_s =
        interval ? grid_.value_of(point, *interval).number : grid_.facts.own_interval_s;
    const bool is_answer = wait && grid_.facts.pull && grid_.facts.pull->wait.axis == wait;
    const bool counts_losses = grid_.facts.idles_over_udp && !is_answer && interval_s > 0;
    if (has_plain_wait(grid_, point) && grid_.facts.columns[*wait].is_count)
      return least_count(counts_losses);
    return least_wait_s(interval_s, counts_losses);
  }

  [[nodiscard]] LinePick on_line(const Candidates& line) const {
    // Waits are round, so the aim is a little lower: the nearest one may be a quarter above it.
    constexpr double kAim = 0.95, kNear = 1.4, kAtLimit = 0.85;
    LinePick out{&line};
    Candidates good;
    for (const MeasuredSetting* point : line) {
      if (good.empty() && is_noisy(*point) && !is_good(point)) out = {&line, nullptr, point};
      if (out.first_quiet == nullptr && out.last_noisy != point) out.first_quiet = point;
      if (is_good(point)) good.push_back(point);
    }
    if (good.empty()) return out;
    out.shortest = crossing(out.last_noisy, *out.first_quiet);
    const bool takes_longest = !limits_rate_ && !asked_.limits.empty();
    const double least = least_wait(*good.front()),
                 roomy = takes_longest ? HUGE_VAL : kAim * kRoom * out.shortest;
    const auto distance = [&](const MeasuredSetting* one) {
      const double ratio = std::max(wait_in(grid_, *one), 1e-9) / std::max({roomy, least, 1e-9});
      return std::pair(wait_in(grid_, *one) < least, std::max(ratio, 1 / ratio));
    };
    out.pick = takes_longest ? good.back() : *std::ranges::min_element(good, {}, distance);
    const bool is_short =
        out.pick == good.back() && wait_in(grid_, *out.pick) < std::max(kAtLimit * roomy, least);
    const bool is_at_limit = out.pick->time.mean >= kAtLimit * time_limit(grid_, asked_);
    const auto next = std::ranges::find(line, out.pick) + 1;
    const bool is_bound = is_at_limit || (next != line.end() && !(*next)->is_fast_enough);
    out.kind = is_short && (is_bound || takes_longest) ? Why::longest
               : least > roomy                         ? Why::least
                                                       : Why::room;
    out.is_near = is_short ? is_at_limit
                           : distance(out.pick).second <= kNear &&
                                 (out.last_noisy != nullptr || least > roomy);
    return out;
  }

  // The smaller change comes first, and then the faster setting.
  [[nodiscard]] bool comes_first(const MeasuredSetting& a, const MeasuredSetting& b) const {
    const auto change = [&](const MeasuredSetting& one) {
      const auto is_changed = [&](std::size_t p) {
        return p != wait_column(grid_, one) && !has_current_value(grid_, one, p);
      };
      return std::pair(interval_rank(grid_, one),
                       std::ranges::count_if(grid_.detectors[one.detector].named, is_changed));
    };
    if (change(a) != change(b)) return change(a) < change(b);
    const Candidates both{&a, &b};
    return fastest_of(grid_, asked_.limits.empty() || limits_rate_
                                 ? both
                                 : finalists_of(grid_, asked_, Preference::quiet, both)) == &a;
  }

  // Another detector must be over 10 % faster, or have under half the false alarms at the same
  // time. The steps between listed values must not decide that.
  [[nodiscard]] bool beats(const LinePick& rival, const LinePick& stays) const {
    constexpr double kFaster = 1.1, kStep = 1.25;
    const MeasuredSetting &other = *rival.pick, &own = *stays.pick;
    const bool shares_interval = interval_of(grid_, other) == interval_of(grid_, own);
    if (shares_interval && interval_rank(grid_, other) > interval_rank(grid_, own)) return false;
    const double quiet_s = stays.first_quiet->time.mean;
    const double needs_s = stays.last_noisy == nullptr
                               ? quiet_s
                               : std::fmax(stays.last_noisy->time.mean, quiet_s / kStep);
    if (kFaster * other.time.mean < own.time.mean &&
        kFaster * rival.first_quiet->time.mean < needs_s && !misses_aim_)
      return true;
    const auto at_same_interval = std::ranges::find_if(lines_, [&](const Candidates& line) {
      return line.front()->detector == own.detector &&
             interval_rank(grid_, *line.front()) == interval_rank(grid_, other);
    });
    const bool is_elsewhere =
        shares_interval && interval_rank(grid_, other) != interval_rank(grid_, own);
    const Candidates& line =
        is_elsewhere && at_same_interval != lines_.end() ? *at_same_interval : *stays.line;
    const auto as_slow = std::ranges::find_if(
        line, [&](const auto* one) { return one->time.mean >= other.time.mean; });
    if (as_slow == line.end() || other.time.mean > kFaster * own.time.mean) return false;
    const Estimate& rate = (*as_slow)->rate;
    return rate.mean > negligible_rate(grid_, asked_) && rate.lo > other.rate.hi &&
           rate.mean > 2 * (other.rate.has_mean() ? other.rate.mean : other.rate.hi);
  }

  [[nodiscard]] SafeChoice with_reason(const LinePick& best, const LinePick& of_first) const {
    constexpr double kThin = 1.25;
    SafeChoice out{best.pick, {best.kind, *best.pick}};
    if (best.last_noisy != nullptr) out.reason.shortest = *best.first_quiet;
    out.reason.is_near = best.is_near;
    out.reason.changes_interval = interval_rank(grid_, *best.pick).first != 0;
    out.reason.misses_aim = misses_aim_;
    const auto current =
        std::ranges::find_if(good_, [&](const auto* one) { return is_current(grid_, *one); });
    if (current == good_.end() || misses_aim_) return out;
    out.best = *current;
    out.reason.kind = Why::kept;
    out.reason.changes_interval = false;
    out.reason.by_steps = *of_first.pick;
    out.reason.is_thin = std::ranges::contains(*of_first.line, *current) &&
                         of_first.last_noisy != nullptr &&
                         wait_in(grid_, **current) <
                             std::min(kThin * of_first.shortest, wait_in(grid_, *of_first.pick));
    return out;
  }

  const Grid& grid_;
  const Asked& asked_;
  bool limits_rate_;
  double most_;  // False alarms per second.
  std::vector<Candidates> lines_;
  Candidates vague_;
  Candidates good_;
  bool misses_aim_ = false;
};

}  // namespace

double least_wait_s(double interval_s, bool counts_losses) {
  // The heartbeat after the lost ones may be a little late.
  constexpr double kForJitter = 0.25;
  return counts_losses ? (least_count(true) + kForJitter) * interval_s : std::fmin(1, interval_s);
}

SafeChoice safe_choice(const Grid& grid, const Asked& asked, const Candidates& meeting,
                       const Candidates& all) {
  return SafeRule(grid, asked, meeting, all).choose();
}

bool keeps_aim(const Asked& asked, const MeasuredSetting& point) {
  return std::ranges::any_of(asked.limits, &Limit::is_rate) || surely_keeps(point, kOnceAMonth);
}

const MeasuredSetting* most_patient_of(const Grid& grid, const Candidates& candidates) {
  return *std::ranges::min_element(candidates, {}, [&](const MeasuredSetting* one) {
    return std::tuple(interval_rank(grid, *one), one->detector, -one->time.mean,
                      measured_rate(*one));
  });
}

Candidates without_refuted(const Grid& grid, const Asked& asked, const Candidates& all) {
  const double most = rate_limit(grid, asked);
  const std::vector<Candidates> lines = by_line(grid, all);
  Candidates refuted = with_wide_bounds(lines, most);
  for (const Candidates& line : lines) {
    bool is_too_noisy = false;
    for (const MeasuredSetting* point : line | std::views::reverse) {
      if (is_too_noisy && point->judged.verdict == Verdict::undecided) refuted.push_back(point);
      is_too_noisy = is_too_noisy || (point->rate.lo > most && wait_column(grid, *point));
    }
  }
  Candidates out = all;
  std::erase_if(out,
                [&](const MeasuredSetting* one) { return std::ranges::contains(refuted, one); });
  return out;
}

}  // namespace flatline::conclusion
