#pragma once
// Finds free places for labels beside their points.

#include <optional>
#include <utility>
#include <vector>

#include "report/drawing/scene.hpp"

namespace flatline::report {

/// Labels stay inside the area, and never cover each other, a mark or a line. An earlier label has
/// priority over a later one.
class LabelPlacer {
 public:
  explicit LabelPlacer(const Frame& area) : area_(area) {}

  /// If `is_named` is set, other labels keep away, because readers would take them for this mark's
  /// name.
  void add_mark(Pixel at, double radius, bool is_named);
  void add_line(const std::vector<Pixel>& points);
  void add_box(const Frame& box) { boxes_.push_back(box); }

  /// Whether the box lies in the area and covers no label or mark.
  [[nodiscard]] bool is_free(const Frame& box) const;
  [[nodiscard]] int lines_through(const Frame& box) const;

  /// Puts the label next to the mark at `point`, nearer to that mark than to any other. Returns
  /// nothing if there is no room.
  std::optional<SceneLabel> beside(Pixel point, double radius, const SceneLabel& label);

  /// A label and the line that leads from its mark to it.
  struct LabelWithLeader {
    SceneLabel label;
    Pixel from{}, to{};
  };
  /// Puts the label at a distance between `nearest` and `furthest` from the mark.
  std::optional<LabelWithLeader> with_leader(Pixel point, double radius, const SceneLabel& label,
                                             double nearest, double furthest);

 private:
  struct Spot {
    Pixel at;
    double radius;
    bool is_named;
  };
  /// The box's distance to the nearest other named mark, minus its distance to `point`.
  [[nodiscard]] double clearance_of(const Frame& box, Pixel point) const;
  [[nodiscard]] bool is_clear_way(Pixel from, Pixel to) const;

  Frame area_;
  std::vector<Spot> marks_;
  std::vector<std::pair<Pixel, Pixel>> segments_, leaders_;
  std::vector<Frame> boxes_;
};

struct PointLabel {
  Pixel at{};  ///< Of the mark.
  double radius = 0;
  bool is_in_row = false;  ///< The mark lies in a row of the strip.
  SceneLabel label;
};

/// Adds the choice's label on a filled background, in its row of the strip or with a line to its
/// ring that is at most `furthest` long. Returns false if there is no room.
bool add_tag(Scene& scene, LabelPlacer& placer, const PointLabel& choice, double furthest);

/// Puts each label beside its mark, or further away with a leader line. Returns false if a label
/// finds no room.
bool add_point_labels(Scene& scene, LabelPlacer& placer, const std::vector<PointLabel>& labels);

}  // namespace flatline::report
