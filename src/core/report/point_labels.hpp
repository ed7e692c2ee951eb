#pragma once
// Writes the labels of points into a scene.

#include <vector>

#include "label_placer.hpp"
#include "scene.hpp"

namespace flatline::report {

struct PointLabel {
  Pixel at{};  ///< Of the mark.
  double radius = 0;
  bool is_in_row = false;  ///< The mark lies in a row of the strip.
  SceneLabel label;
};

/// The label of the choice: on a ground of its own, and tied to its ring. False if it has no room.
bool add_tag(Scene& scene, LabelPlacer& placer, const PointLabel& choice);

/// Each label stands beside its mark, or else a line leads to it. False if one is left out.
bool add_point_labels(Scene& scene, LabelPlacer& placer, const std::vector<PointLabel>& labels);

}  // namespace flatline::report
