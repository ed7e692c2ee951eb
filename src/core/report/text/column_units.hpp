#pragma once
// Gives each column of a table of settings one unit, in which its figures and its limit read
// easily.

#include <cstddef>
#include <string>

#include "report/terms.hpp"
#include "report/text/scope_words.hpp"

namespace flatline::report {

/// A column of detection times or of false alarms. Its unit suits `setting`, unless the user's
/// limit has one. REQUIRES: the conclusion outlives this.
class FigureColumn {
 public:
  static FigureColumn of_time(const Conclusion& conclusion, const MeasuredSetting& setting);
  static FigureColumn of_rate(const Conclusion& conclusion, const MeasuredSetting& setting);
  /// REQUIRES: Asked::has_further_limits().
  static FigureColumn of_limit(const Conclusion& conclusion, const MeasuredSetting& setting,
                               std::size_t limit);

  /// With its line breaks: "false alarms\\nof one node\\na year".
  [[nodiscard]] const std::string& heading() const { return heading_; }
  /// "2.4 s" or "8,400". A bound has its "<", and a rough rate its "~".
  [[nodiscard]] std::string cell(const MeasuredSetting& point) const;
  /// " (up to 22.7)" if that end of the figure's interval leaves the verdict open. Otherwise empty.
  [[nodiscard]] std::string open_end(const MeasuredSetting& point) const;
  /// " (lossy)" if the heading does not name the figure's group or state.
  [[nodiscard]] std::string scope(const MeasuredSetting& point) const {
    return point.always_suspects ? "" : scope_.beside(figure_in(point));
  }
  [[nodiscard]] const TimeUnit& time_unit() const { return of_time_; }
  /// Empty if there is none.
  [[nodiscard]] std::string limit() const;

 private:
  FigureColumn(const Grid& grid, bool is_rate, double most)
      : grid_(&grid), is_rate_(is_rate), most_(most), scope_(grid) {}
  void take_scope(const Conclusion& conclusion, const MeasuredSetting& setting);
  void choose_time_unit(const Conclusion& conclusion, const MeasuredSetting& setting);
  [[nodiscard]] const conclusion::Figure& figure_in(const MeasuredSetting& point) const;

  const Grid* grid_;
  bool is_rate_;
  double most_;                       // in seconds, or per second
  std::optional<std::size_t> limit_;  // in MeasuredSetting::by_limit
  SharedScope scope_;
  std::string heading_;
  TimeUnit of_time_{"s", 1};
  RatePeriod period_;
};

/// A copy of the grid whose names give each parameter of these rows in one unit. A wait has that of
/// the detection times where it fits.
Grid with_one_unit_each(const Conclusion& conclusion, const Shortlist& rows);

/// The name of a setting, listed or not, in the units of such a copy of `grid`.
std::string name_in_units(const Grid& in_units, const Grid& grid, const MeasuredSetting& point);

}  // namespace flatline::report
