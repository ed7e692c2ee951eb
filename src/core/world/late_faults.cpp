#include "world/late_faults.hpp"

#include <map>
#include <optional>
#include <utility>

namespace flatline::world {
namespace {

struct PeriodWalk {
  struct Cursor {
    Timeline timeline;
    std::optional<Interval> next = timeline.next();
  };

  const LateFaults* faults;
  std::function<Timeline(const Truth&)> select;
  std::map<const Truth*, Cursor> cursors = {};
  std::size_t period = 0;
  SimInstant last_end = SimInstant::before_all();

  // An interval that overlaps one of an earlier period is left out.
  std::optional<Interval> next_of_period() {
    const std::vector<SimInstant>& starts = faults->starts;
    const Truth& truth = faults->truth_of(period);
    if (!cursors.contains(&truth)) cursors.emplace(&truth, Cursor{select(truth)});
    auto& [timeline, next] = cursors.at(&truth);
    while (next && (period == starts.size() || next->start < starts[period])) {
      const Interval one = *std::exchange(next, timeline.next());
      if (one.start <= last_end || (period > 0 && one.start < starts[period - 1])) continue;
      last_end = one.end;
      return one;
    }
    return std::nullopt;
  }

  std::optional<Interval> operator()() {
    while (last_end != SimInstant::never()) {
      if (const auto one = next_of_period()) return one;
      if (period == faults->starts.size()) break;
      const SimInstant start = faults->starts[period++];
      if (start > last_end) return Interval{start, start};
    }
    return std::nullopt;
  }
};

}  // namespace

Timeline LateFaults::joined(std::function<Timeline(const Truth&)> select) const {
  Timeline out;
  out.late_ = PeriodWalk{this, std::move(select)};
  return out;
}

}  // namespace flatline::world
