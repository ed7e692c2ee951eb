#pragma once
// Cumulative distributions of detection times. Each is exact at its own edges and linear between
// them, and a sum has the edges of both parts. A row needs few of those points, so the classes here
// compute each point on demand.

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "flatline/qos/histogram.hpp"

namespace flatline::qos {

using EdgePoint = DetectionHistogram::Point;
using DetectionPoints = std::vector<EdgePoint>;
using FilledBins = std::span<const DetectionHistogram::Filled>;

inline double number(Wide wide) {
  // Converting 64 bits takes one instruction, which is many times faster than converting 128.
  const auto narrow = static_cast<std::int64_t>(wide);
  return narrow == wide ? static_cast<double>(narrow) : static_cast<double>(wide);
}

/// The distribution of these bins at every edge, as DetectionHistogram::cumulative() has it. They
/// may be those of several histograms, in any order.
DetectionPoints points_of(FilledBins bins);

/// Moves the last edge down to `longest`, the longest counted time, because the last bin is empty
/// above it.
DetectionPoints ended_at(DetectionPoints points, std::int64_t longest);

/// A view of a distribution that many rows share, shifted in time for one of them.
class Shifted {
 public:
  Shifted() = default;
  explicit Shifted(DetectionPoints points)
      : owner_(std::make_shared<const DetectionPoints>(std::move(points))), points_(*owner_) {}

  [[nodiscard]] Shifted later(std::int64_t shift) const {
    Shifted out = *this;
    out.shift_ += shift;
    return out;
  }
  [[nodiscard]] bool empty() const { return points_.empty(); }
  [[nodiscard]] std::size_t size() const { return points_.size(); }
  [[nodiscard]] EdgePoint operator[](std::size_t i) const {
    return {points_[i].edge + shift_, points_[i].below};
  }
  /// The first point beyond `edge`.
  [[nodiscard]] std::size_t above(std::int64_t edge) const;

 private:
  std::shared_ptr<const DetectionPoints> owner_;
  std::span<const EdgePoint> points_;
  std::int64_t shift_ = 0;
};

/// All points of the sum.
DetectionPoints sum_of(const DetectionPoints& x, const Shifted& y);

/// The points on both sides of a time: the last one up to it, and the first one beyond it.
struct Around {
  std::optional<EdgePoint> before, after;
};

/// The sum of a histogram and a shared distribution, to look up single times.
class BatchSum {
 public:
  /// `longest`: as in ended_at(). REQUIRES: the bins ascend.
  BatchSum(FilledBins bins, std::int64_t longest, Shifted shared);
  explicit BatchSum(DetectionPoints points) : shared_(std::move(points)) {}

  [[nodiscard]] Around around(std::int64_t time) const;
  [[nodiscard]] Wide weight() const;
  [[nodiscard]] DetectionPoints points() const;

 private:
  // For each edge between this bin and the next filled bin, the weight below the edge is count *
  // edge - starts.
  struct Knot {
    std::size_t bin = 0;
    std::int64_t count = 0;
    Wide starts = 0;
  };
  [[nodiscard]] EdgePoint own_at(std::size_t bin) const;
  [[nodiscard]] Around own_around(std::int64_t time) const;

  std::vector<Knot> knots_;
  std::size_t last_bin_ = 0;  // the first bin whose lower edge has all weight below it
  EdgePoint last_;
  Shifted shared_;
};

/// The sum of a row's own distribution and a shared one, to walk through and to search by weight.
class RowSum {
 public:
  /// A position in the sum: the number of points of each part that lie before it.
  struct At {
    std::size_t own = 0, shared = 0;
    bool operator==(const At&) const = default;
  };

  RowSum() = default;
  RowSum(DetectionPoints own, Shifted shared);

  [[nodiscard]] bool empty() const { return end() == At{}; }
  [[nodiscard]] At end() const { return {own_.size(), shared_.size()}; }
  /// REQUIRES, for these three: the point exists.
  [[nodiscard]] EdgePoint operator[](At at) const;
  [[nodiscard]] At next(At at) const;
  [[nodiscard]] At previous(At at) const;
  /// The first point from `from` on with at least this weight below it, or end().
  [[nodiscard]] At reaching(Wide weight, At from) const;
  [[nodiscard]] DetectionPoints points() const { return sum_of(own_, shared_); }

 private:
  DetectionPoints own_;
  Shifted shared_;
};

}  // namespace flatline::qos
