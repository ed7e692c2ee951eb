#pragma once
// Turns the lines of a panel into paths of pixels.

#include <algorithm>
#include <cmath>
#include <optional>
#include <vector>

#include "conclusion/curves/joining.hpp"
#include "report/charts/curves.hpp"

namespace flatline::report {

/// REQUIRES: both arguments outlive this.
class CurvePaths {
 public:
  CurvePaths(const Curves& curves, const Frame& plot) : curves_(curves), plot_(plot) {}

  [[nodiscard]] Scale across() const {
    return {true, curves_.time_lo, curves_.time_hi, plot_.left, plot_.right};
  }

  // Splits a line into runs of consecutive points that have a rate. A measured curve also has the
  // points whose bound lies below the axis, so that it reaches the axis.
  [[nodiscard]] std::vector<std::vector<const MeasuredSetting*>> runs_of(
      const ShownLine& line) const {
    std::vector<const MeasuredSetting*> all =
        line.curve.empty() ? line.points : std::vector<const MeasuredSetting*>();
    for (const MeasuredSetting& point : line.curve) all.push_back(&point);
    std::vector<std::vector<const MeasuredSetting*>> runs(1);
    for (const MeasuredSetting* point : all) {
      if (std::ranges::contains(line.apart, point)) continue;
      if (curves_.is_drawn(*point) &&
          (point->rate.has_mean() || (!line.curve.empty() && point->rate.hi < curves_.rate_lo))) {
        if (!runs.back().empty() && is_gap(line, *runs.back().back(), *point)) runs.emplace_back();
        runs.back().push_back(point);
      } else if (!runs.back().empty()) {
        runs.emplace_back();
      }
    }
    if (runs.back().empty()) runs.pop_back();
    return runs;
  }

  // The path through the rates of a run. Where the rates leave the plot, the path follows its
  // edge if `follows_axis` is set, and is interrupted otherwise.
  template <typename RateOf>
  std::vector<std::vector<Pixel>> paths_of(const std::vector<const MeasuredSetting*>& run,
                                           bool follows_axis, RateOf rate_of) const {
    const double per_log = (plot_.top - plot_.bottom) / std::log(curves_.rate_hi / curves_.rate_lo);
    std::vector<std::vector<Pixel>> paths(1);
    std::optional<Pixel> before;
    for (const MeasuredSetting* point : run) {
      constexpr double kFarBelow = 1e-3, kFarAbove = 1e30;
      const double share = std::max(kFarBelow, rate_of(*point) / curves_.rate_lo);
      const Pixel at{across().at(point->time.mean),
                     plot_.bottom + per_log * std::log(std::min(share, kFarAbove))};
      const bool is_below = at.y > plot_.bottom, is_above = at.y < plot_.top;
      if (before && is_above != (before->y < plot_.top)) {
        const double part = (plot_.top - before->y) / (at.y - before->y);
        if (!is_above && !follows_axis) paths.emplace_back();
        paths.back().push_back({before->x + part * (at.x - before->x), plot_.top});
      }
      if (before && is_below != (before->y > plot_.bottom)) {
        const double part = (plot_.bottom - before->y) / (at.y - before->y);
        if (!is_below && !follows_axis) paths.emplace_back();
        paths.back().push_back({before->x + part * (at.x - before->x), plot_.bottom});
      }
      if ((!is_below && !is_above) || follows_axis)
        paths.back().push_back({at.x, std::clamp(at.y, plot_.top, plot_.bottom)});
      before = at;
    }
    return paths;
  }

  // Cuts a path where it first falls below a height, and returns the lower part.
  static std::vector<Pixel> cut_off_below(std::vector<Pixel>& path, double y) {
    const auto low = std::ranges::find_if(path, [&](Pixel at) { return at.y > y; });
    std::vector<Pixel> rest(low, path.end());
    path.erase(low, path.end());
    if (path.empty() || rest.empty()) return rest;
    const Pixel from = path.back(), to = rest.front();
    path.push_back({from.x + (to.x - from.x) * (y - from.y) / (to.y - from.y), y});
    rest.insert(rest.begin(), path.back());
    return rest;
  }

  // Where a confidence interval has no end, the band reaches the edge of the plot.
  [[nodiscard]] std::vector<Pixel> band_of(const std::vector<const MeasuredSetting*>& run) const {
    std::vector<Pixel> band = paths_of(run, true, [&](const MeasuredSetting& p) {
                                return p.rate.has_hi() ? p.rate.hi : curves_.rate_hi;
                              }).front();
    const std::vector<Pixel> lower = paths_of(run, true, [](const MeasuredSetting& p) {
                                       return p.rate.has_lo() ? p.rate.lo : 0;
                                     }).front();
    band.insert(band.end(), lower.rbegin(), lower.rend());
    return band;
  }

 private:
  // A page says that a thin line only joins marks. A figure for print travels without that note.
  [[nodiscard]] bool is_gap(const ShownLine& line, const MeasuredSetting& a,
                            const MeasuredSetting& b) const {
    return curves_.is_for_print && line.curve.empty() &&
           !conclusion::may_join(a.time.mean, a.rate.mean, b.time.mean, b.rate.mean);
  }

  const Curves& curves_;
  const Frame& plot_;
};

}  // namespace flatline::report
