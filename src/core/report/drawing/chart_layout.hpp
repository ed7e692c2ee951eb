#pragma once
// The parts of layout that all charts share, on a page and in print.

#include <utility>
#include <vector>

#include "report/drawing/svg.hpp"

namespace flatline::report {

/// Clockwise from the top left.
std::vector<Pixel> corners_of(const Frame& frame);

/// Keeps the labels along one axis apart. An earlier label has priority over a later one.
class LabelSpacing {
 public:
  /// `gap` is the least distance between the ends of two labels.
  explicit LabelSpacing(double gap) : gap_(gap) {}

  /// Changes the gap for the labels that follow.
  void set_gap(double gap) { gap_ = gap; }

  /// Reserves `length` around `centre`. Returns false if an earlier label is too near.
  bool reserve(double centre, double length = 0);

 private:
  double gap_;
  std::vector<std::pair<double, double>> reserved_;  // centre and length
};

/// Places the entries of a legend from left to right, and starts a new row where one does not fit.
class LegendFlow {
 public:
  /// The first entry begins at `origin`. A row ends at `right`.
  LegendFlow(Pixel origin, double right, double gap, double row_height)
      : left_(origin.x), right_(right), gap_(gap), row_height_(row_height), next_(origin) {}

  /// Returns where an entry of this width begins.
  Pixel place(double width);
  /// The next entry begins a new row.
  void end_row() { next_.x = right_ + gap_; }

 private:
  double left_, right_, gap_, row_height_;
  Pixel next_;
};

}  // namespace flatline::report
