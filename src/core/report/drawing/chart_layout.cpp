// Keeps the labels of an axis apart, and wraps the entries of a legend into rows.
#include "report/drawing/chart_layout.hpp"

#include <algorithm>
#include <cmath>

namespace flatline::report {

std::vector<Pixel> corners_of(const Frame& frame) {
  return {{frame.left, frame.top},
          {frame.right, frame.top},
          {frame.right, frame.bottom},
          {frame.left, frame.bottom}};
}

bool LabelSpacing::reserve(double centre, double length) {
  const auto is_too_near = [&](const std::pair<double, double>& other) {
    return std::fabs(centre - other.first) < (length + other.second) / 2 + gap_;
  };
  if (std::any_of(reserved_.begin(), reserved_.end(), is_too_near)) return false;
  reserved_.emplace_back(centre, length);
  return true;
}

Pixel LegendFlow::place(double width) {
  if (next_.x > left_ && next_.x + width > right_) next_ = {left_, next_.y + row_height_};
  const Pixel at = next_;
  next_.x += width + gap_;
  return at;
}

}  // namespace flatline::report
