// Finds untried values next to the chosen setting, among which a better setting may lie.
#include "conclusion/choice/grid_gap.hpp"

#include <cmath>

#include "conclusion/choice/choosing.hpp"
#include "conclusion/choice/shortlist.hpp"
#include "conclusion/grid/grid_roles.hpp"

namespace flatline::conclusion {
namespace {

constexpr double kWorthSearching = 1.1;  // times as fast, or as slow
constexpr double kFarApart = 1.5;        // in detection time

// The settings that differ from the choice only in the dial, and are nearest to it.
struct Neighbours {
  const MeasuredSetting* below = nullptr;
  const MeasuredSetting* above = nullptr;
};

Neighbours neighbours_of(const Grid& grid, const MeasuredSetting& best, std::size_t dial) {
  const auto value = [&](const MeasuredSetting& point) {
    return grid.value_of(point, dial).number;
  };
  Neighbours out;
  for (const MeasuredSetting& point : grid.points) {
    if (!share_line(grid, point, best)) continue;
    if (value(point) < value(best) && (out.below == nullptr || value(point) > value(*out.below)))
      out.below = &point;
    if (value(point) > value(best) && (out.above == nullptr || value(point) < value(*out.above)))
      out.above = &point;
  }
  return out;
}

// Counts of failures or misses have no value between 2 and 3, and none below 1.
bool is_next_count(const Grid& grid, std::size_t parameter, double a, double b) {
  const std::vector<ColumnFacts>& columns = grid.facts.columns;
  return parameter < columns.size() && columns[parameter].is_count && a == std::floor(a) &&
         std::fabs(a - b) == 1;
}

// Whether a value between the choice and a faster neighbour would probably do. Between two
// settings, a rate falls roughly like a power of the time.
bool has_room_towards(const MeasuredSetting& faster, const MeasuredSetting& best, double most) {
  if (surely_keeps(faster, most)) return false;
  const double apart = best.time.mean / faster.time.mean;
  if (apart >= kFarApart) return true;
  const double share = std::log(most / best.rate.hi) / std::log(faster.rate.hi / best.rate.hi);
  return std::pow(apart, share) >= kWorthSearching;
}

}  // namespace

std::vector<MeasuredSetting> line_around(const Grid& grid, const MeasuredSetting& point, int below,
                                         int above) {
  std::vector<MeasuredSetting> line{point};
  const std::optional<std::size_t> dial = grid.detectors[point.detector].dial;
  for (int n = 0; dial && n < below; ++n) {
    if (const MeasuredSetting* next = neighbours_of(grid, line.front(), *dial).below)
      line.insert(line.begin(), *next);
  }
  for (int n = 0; dial && n < above; ++n) {
    if (const MeasuredSetting* next = neighbours_of(grid, line.back(), *dial).above)
      line.push_back(*next);
  }
  return line;
}

std::optional<GridGap> gap_beside_choice(const Decision& c) {
  if (c.keeps_unlisted || (c.choice.safe && (c.choice.safe->is_near || keeps_current(c))))
    return std::nullopt;
  if (c.robustness.chosen) return std::nullopt;  // The rows do not tell which values have headroom.
  const Grid& grid = c.grid;
  if (!c.choice.best || !c.choice.best->time.has_mean()) return std::nullopt;
  const MeasuredSetting& best = *c.choice.best;
  const std::optional<std::size_t> dial = grid.detectors[best.detector].dial;
  if (!dial) return std::nullopt;
  const auto [below, above] = neighbours_of(grid, best, *dial);
  // A larger value of most dials makes a detector slower. Where crashes wait for other faults, the
  // times differ by little more than their noise, which must not turn the direction.
  const auto is_slower = [](const MeasuredSetting& one, const MeasuredSetting& other) {
    return std::fmin(one.time.lo, one.time.mean) > std::fmax(other.time.hi, other.time.mean);
  };
  const bool rises =
      below != nullptr ? !is_slower(*below, best) : above == nullptr || !is_slower(best, *above);
  const double most = quiet_limit(grid, c.asked), within = time_limit(grid, c.asked);
  const bool wants_faster = is_proved(c.choice) && !std::isnan(most) &&
                            preference_of(c.asked) != Preference::quiet &&
                            !(c.choice.safe && c.choice.safe->kind == SafeReason::Kind::longest);
  const MeasuredSetting* const next = wants_faster == rises ? below : above;
  if (wants_faster) {
    if (next != nullptr && !has_room_towards(*next, best, most)) return std::nullopt;
  } else {
    // A slower setting may be better: only the time has a limit, or the rate is still too high.
    const bool is_too_noisy = next == nullptr && best.rate.lo > most;
    const bool may_be_quieter = is_proved(c.choice) && best.rate.has_mean() &&
                                (next == nullptr || next->time.mean > within);
    if (!(is_too_noisy || may_be_quieter) || kWorthSearching * best.time.mean > within)
      return std::nullopt;
  }
  GridGap gap{*dial, std::nullopt, grid.value_of(best, *dial), wants_faster == rises};
  if (next != nullptr) gap.neighbour = grid.value_of(*next, *dial);
  const bool has_end = gap.neighbour || gap.is_below;
  const double end = gap.neighbour ? gap.neighbour->number : 0;
  if (has_end && (gap.chosen.number == end || is_next_count(grid, *dial, gap.chosen.number, end)))
    return std::nullopt;
  const MeasuredSetting* const other = below != nullptr ? below : above;
  for (const std::size_t p : grid.detectors[best.detector].named)
    gap.is_tied = gap.is_tied ||
                  (other != nullptr && p != dial && grid.id_of(*other, p) != grid.id_of(best, p));
  return gap;
}

}  // namespace flatline::conclusion
