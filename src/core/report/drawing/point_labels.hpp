#pragma once
// Writes the labels of points into a scene.

#include <vector>

#include "report/drawing/label_placer.hpp"
#include "report/drawing/scene.hpp"

namespace flatline::report {

struct PointLabel {
  Pixel at{};  ///< Of the mark.
  double radius = 0;
  bool is_in_row = false;  ///< The mark lies in a row of the strip.
  SceneLabel label;
};

/// Adds the choice's label on a filled background, in its row of the strip or with a line to its
/// ring. Returns false if there is no room.
bool add_tag(Scene& scene, LabelPlacer& placer, const PointLabel& choice);

/// Puts each label beside its mark, or further away with a leader line. Returns false if a label
/// finds no room.
bool add_point_labels(Scene& scene, LabelPlacer& placer, const std::vector<PointLabel>& labels);

}  // namespace flatline::report
