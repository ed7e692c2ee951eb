#pragma once
// Finds free places for labels beside their points.

#include <optional>
#include <utility>
#include <vector>

#include "scene.hpp"

namespace flatline::report {

/// Labels never leave the area, and never cover each other or a mark. Who comes first chooses
/// first.
class LabelPlacer {
 public:
  explicit LabelPlacer(const Frame& area) : area_(area) {}

  /// A label that is closer to another mark of its series than to its own would mislead.
  void add_mark(Pixel at, double radius, int series);
  /// Labels avoid lines, and cross one only if they must.
  void add_line(const std::vector<Pixel>& points);
  void add_box(const Frame& box) { boxes_.push_back(box); }

  /// Whether the box lies in the area and covers no label or mark.
  [[nodiscard]] bool is_free(const Frame& box) const;
  [[nodiscard]] int lines_through(const Frame& box) const;

  /// Puts the label next to the mark at `point`. Nothing if there is no room.
  std::optional<SceneLabel> beside(Pixel point, double radius, SceneLabel label);
  /// As beside(), or else further away. Then it needs a line from the mark to the second result.
  std::optional<std::pair<SceneLabel, std::optional<Pixel>>> near(Pixel point, double radius,
                                                                  const SceneLabel& label);

 private:
  struct Spot {
    Pixel at;
    double radius;
    int series;
  };
  [[nodiscard]] std::optional<SceneLabel> best_at(Pixel point, double distance, SceneLabel label,
                                                  bool is_led) const;
  [[nodiscard]] double confusion(const Frame& box, Pixel point, int series) const;

  Frame area_;
  std::vector<Spot> marks_;
  std::vector<std::pair<Pixel, Pixel>> segments_;
  std::vector<Frame> boxes_;
};

}  // namespace flatline::report
