// Turns histograms of detection times into piecewise linear cumulative distributions, and adds
// them. A sum computes its points on demand, because a quantile needs only a few of them.
#include "qos/cumulative.hpp"

#include <algorithm>
#include <limits>

namespace flatline::qos {
namespace {

constexpr std::int64_t kNoEdge = std::numeric_limits<std::int64_t>::max();

// The weight below `x`, by linear interpolation. REQUIRES: a.edge <= x < b.edge.
Wide below_between(const EdgePoint& a, const EdgePoint& b, std::int64_t x) {
  const double share = static_cast<double>(x - a.edge) / static_cast<double>(b.edge - a.edge);
  const Wide between = b.below - a.below;
  // Converting 64 bits takes one instruction, which is many times faster than converting 128.
  if (between >> 62 == 0) {
    return a.below + static_cast<std::int64_t>(
                         static_cast<double>(static_cast<std::int64_t>(between)) * share);
  }
  return a.below + static_cast<Wide>(static_cast<double>(between) * share);
}

// The weight below `x`; `above` is the first point beyond it.
template <typename Points>
Wide below_at(const Points& points, std::size_t above, std::int64_t x) {
  if (above == 0) return 0;
  if (above == points.size()) return points[above - 1].below;
  return below_between(points[above - 1], points[above], x);
}

// As below_at(), but point `at` may lie exactly at `x`.
template <typename Points>
Wide below_up_to(const Points& points, std::size_t at, std::int64_t x) {
  return at < points.size() && points[at].edge == x ? points[at].below : below_at(points, at, x);
}

Wide below_at(const Around& around, std::int64_t x) {
  if (around.after && around.after->edge == x) return around.after->below;
  if (!around.before) return 0;
  return around.after ? below_between(*around.before, *around.after, x) : around.before->below;
}

template <typename Points>
std::int64_t edge_at(const Points& points, std::size_t at) {
  return at < points.size() ? points[at].edge : kNoEdge;
}

// Whether the edges ascend. Only ended_at() can break their order, and only at the last point. A
// sum with such a part is computed in full, not on demand.
template <typename Points>
bool ascends(const Points& points) {
  return points.size() < 2 || points[points.size() - 2].edge < points[points.size() - 1].edge;
}

// Binary search: the first index in [low, high) that passes, or `high`. REQUIRES: all later indices
// pass too.
template <typename Passes>
std::size_t first_by_halving(std::size_t low, std::size_t high, const Passes& passes) {
  while (low < high) {
    const std::size_t middle = low + (high - low) / 2;
    if (passes(middle)) {
      high = middle;
    } else {
      low = middle + 1;
    }
  }
  return low;
}

// The same by galloping search, which is faster if the result lies near `low`.
template <typename Passes>
std::size_t first_near(std::size_t low, std::size_t high, const Passes& passes) {
  for (std::size_t step = 1; step <= high - low; step *= 2) {
    if (passes(low + step - 1)) return first_by_halving(low, low + step - 1, passes);
    low += step;
  }
  return first_by_halving(low, high, passes);
}

}  // namespace

DetectionPoints points_of(FilledBins bins) {
  if (bins.empty()) return {};
  std::size_t first = bins.front().bin, last = first;
  for (const DetectionHistogram::Filled& each : bins) {
    first = std::min(first, each.bin);
    last = std::max(last, each.bin);
  }
  // At first the point at the end of a bin holds its count and its offsets.
  DetectionPoints points(last - first + 2);
  for (const DetectionHistogram::Filled& each : bins) {
    points[each.bin - first + 1].edge += each.count;
    points[each.bin - first + 1].below += each.offsets;
  }
  // An interval that begins in a bin covers the bin from its offset on. An interval that ends in a
  // bin covers the bin up to its offset, which was counted with a negative sign.
  std::int64_t open = 0;
  points[0].edge = DetectionHistogram::edge_of(first);
  for (std::size_t i = 1; i < points.size(); ++i) {
    const std::int64_t edge = DetectionHistogram::edge_of(first + i);
    open += points[i].edge;
    points[i] = {edge,
                 points[i - 1].below + Wide{open} * (edge - points[i - 1].edge) - points[i].below};
  }
  // Drop trailing points that add no weight.
  while (points.size() > 2 && points[points.size() - 2].below == points.back().below)
    points.pop_back();
  return points;
}

DetectionPoints ended_at(DetectionPoints points, std::int64_t longest) {
  if (!points.empty()) points.back().edge = std::min(points.back().edge, longest);
  return points;
}

std::size_t Shifted::above(std::int64_t edge) const {
  return first_by_halving(0, size(), [&](std::size_t i) { return (*this)[i].edge > edge; });
}

DetectionPoints sum_of(const DetectionPoints& x, const Shifted& y) {
  if (y.empty()) return x;
  DetectionPoints out;
  out.reserve(x.size() + y.size());
  if (x.empty()) {
    for (std::size_t j = 0; j < y.size(); ++j) out.push_back(y[j]);
    return out;
  }
  for (std::size_t i = 0, j = 0; i < x.size() || j < y.size();) {
    const std::int64_t edge = std::min(edge_at(x, i), edge_at(y, j));
    while (i < x.size() && x[i].edge <= edge) ++i;
    while (j < y.size() && y[j].edge <= edge) ++j;
    const auto below = [edge](const auto& points, std::size_t above) {
      return above > 0 && points[above - 1].edge == edge ? points[above - 1].below
                                                         : below_at(points, above, edge);
    };
    const Wide sum = below(x, i) + below(y, j);
    EdgePoint& point = out.emplace_back();
    point.edge = edge;
    point.below = sum;
  }
  return out;
}

BatchSum::BatchSum(FilledBins bins, std::int64_t longest, Shifted shared)
    : shared_(std::move(shared)) {
  if (bins.empty()) return;
  knots_.resize(bins.size());
  std::int64_t count = 0;
  Wide starts = 0;
  for (std::size_t k = 0; k < bins.size(); ++k) {
    count += bins[k].count;
    starts += Wide{bins[k].count} * DetectionHistogram::edge_of(bins[k].bin) + bins[k].offsets;
    knots_[k] = {bins[k].bin, count, starts};
  }
  last_bin_ = bins.back().bin + 1;
  const Wide all = own_at(last_bin_).below;
  while (last_bin_ > bins.front().bin + 1 && own_at(last_bin_ - 1).below == all) --last_bin_;
  last_ = {std::min(DetectionHistogram::edge_of(last_bin_), longest), all};
  if (last_.edge <= DetectionHistogram::edge_of(last_bin_ - 1) || !ascends(shared_))
    *this = BatchSum(points());
}

EdgePoint BatchSum::own_at(std::size_t bin) const {
  const std::int64_t edge = DetectionHistogram::edge_of(bin);
  const std::size_t before =
      first_by_halving(0, knots_.size(), [&](std::size_t k) { return knots_[k].bin >= bin; });
  if (before == 0) return {edge, 0};
  return {edge, Wide{knots_[before - 1].count} * edge - knots_[before - 1].starts};
}

Around BatchSum::own_around(std::int64_t time) const {
  if (time >= last_.edge) return {last_, {}};
  const std::int64_t first = DetectionHistogram::edge_of(knots_.front().bin);
  if (time < first) return {{}, EdgePoint{first, 0}};
  const std::size_t bin = DetectionHistogram::bin_of(time);
  return {own_at(bin), bin + 1 == last_bin_ ? last_ : own_at(bin + 1)};
}

Around BatchSum::around(std::int64_t time) const {
  Around shared;
  const std::size_t above = shared_.empty() || time < shared_[0].edge ? 0 : shared_.above(time);
  if (above > 0) shared.before = shared_[above - 1];
  if (above < shared_.size()) shared.after = shared_[above];
  if (knots_.empty()) return shared;
  const Around own = own_around(time);
  const auto sum_at = [&](std::int64_t edge) {
    return EdgePoint{edge, below_at(own, edge) + below_at(shared, edge)};
  };
  const EdgePoint earliest{std::numeric_limits<std::int64_t>::min()}, latest{kNoEdge};
  Around out;
  if (own.before || shared.before) {
    out.before =
        sum_at(std::max(own.before.value_or(earliest).edge, shared.before.value_or(earliest).edge));
  }
  if (own.after || shared.after) {
    out.after =
        sum_at(std::min(own.after.value_or(latest).edge, shared.after.value_or(latest).edge));
  }
  return out;
}

Wide BatchSum::weight() const {
  return last_.below + (shared_.empty() ? 0 : shared_[shared_.size() - 1].below);
}

DetectionPoints BatchSum::points() const {
  DetectionPoints own;
  if (!knots_.empty()) {
    for (std::size_t bin = knots_.front().bin; bin < last_bin_; ++bin) own.push_back(own_at(bin));
    own.push_back(last_);
  }
  return sum_of(own, shared_);
}

RowSum::RowSum(DetectionPoints own, Shifted shared)
    : own_(std::move(own)), shared_(std::move(shared)) {
  if (own_.empty() || (!shared_.empty() && ascends(own_) && ascends(shared_))) return;
  shared_ = Shifted(shared_.empty() ? std::move(own_) : points());
  own_.clear();
}

EdgePoint RowSum::operator[](At at) const {
  if (own_.empty()) return shared_[at.shared];
  const std::int64_t edge = std::min(edge_at(own_, at.own), edge_at(shared_, at.shared));
  return {edge, below_up_to(own_, at.own, edge) + below_up_to(shared_, at.shared, edge)};
}

RowSum::At RowSum::next(At at) const {
  const std::int64_t own = edge_at(own_, at.own), shared = edge_at(shared_, at.shared);
  return {at.own + (own <= shared ? 1 : 0), at.shared + (shared <= own ? 1 : 0)};
}

RowSum::At RowSum::previous(At at) const {
  if (at.own == 0) return {0, at.shared - 1};
  if (at.shared == 0) return {at.own - 1, 0};
  const std::int64_t own = own_[at.own - 1].edge, shared = shared_[at.shared - 1].edge;
  return {at.own - (own >= shared ? 1 : 0), at.shared - (shared >= own ? 1 : 0)};
}

// Finds the first point of `own_` that reaches the weight, and then searches the shared points in
// the bin before that.
RowSum::At RowSum::reaching(Wide weight, At from) const {
  std::size_t low = from.shared, high = shared_.size();
  if (own_.empty())
    return {0, first_near(low, high, [&](std::size_t j) { return shared_[j].below >= weight; })};
  const std::size_t own = first_near(from.own, own_.size(), [&](std::size_t i) {
    const std::int64_t edge = own_[i].edge;
    const std::size_t j =
        first_near(low, high, [&](std::size_t k) { return shared_[k].edge >= edge; });
    const bool reaches = own_[i].below + below_up_to(shared_, j, edge) >= weight;
    (reaches ? high : low) = j;
    return reaches;
  });
  return {own, first_by_halving(low, high, [&](std::size_t j) {
            return shared_[j].below + below_at(own_, own, shared_[j].edge) >= weight;
          })};
}

}  // namespace flatline::qos
