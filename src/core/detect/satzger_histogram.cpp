// Satzger and others' detector: the level is the share of the kept gaps that the silence has
// outlasted.

#include "detect/family_of.hpp"
#include "detect/fixed_point.hpp"
#include "detect/sample_ring.hpp"

namespace flatline::detect {
namespace {

// Keeps a scaled gap inside 127 bits.
constexpr double kSmallestScale = 0.001;
constexpr double kLargestScale = 1000;

/// The latest `window` gaps, also in order of size. A beat moves the samples between the one that
/// leaves and the one that comes: some hundreds of bytes for a window of 1000.
class SortedGaps {
 public:
  explicit SortedGaps(std::int64_t window) : gaps_(window) {}

  void add(std::int64_t gap) {
    const bool full = gaps_.full();
    const std::int64_t oldest = gaps_.push(gap);
    const auto place = std::upper_bound(sorted_.begin(), sorted_.end(), gap);
    if (!full) {
      sorted_.insert(place, gap);
      return;
    }
    const auto leaves = std::lower_bound(sorted_.begin(), sorted_.end(), oldest);
    if (leaves < place) {
      std::move(leaves + 1, place, leaves);
      *(place - 1) = gap;
    } else {
      std::move_backward(place, leaves, leaves + 1);
      *place = gap;
    }
  }
  /// Forgets the samples but keeps the storage.
  void clear() {
    gaps_.clear();
    sorted_.clear();
  }
  [[nodiscard]] std::span<const std::int64_t> sorted() const { return sorted_; }
  [[nodiscard]] bool full() const { return gaps_.full(); }
  [[nodiscard]] std::int64_t window() const { return gaps_.window(); }
  /// Two, or one if the window holds no more.
  [[nodiscard]] bool ready() const {
    return gaps_.size() >= std::min<std::int64_t>(2, gaps_.window());
  }

 private:
  SampleRing gaps_;
  std::vector<std::int64_t> sorted_;
};

class SatzgerHistogram {
 public:
  struct Rule {
    explicit Rule(const SettingReader& setting)
        : threshold(setting.number("threshold")), scale(fixed_factor(setting.number("scale"))) {}
    bool operator==(const Rule&) const = default;

    double threshold;
    std::int64_t scale;  ///< 2^-32.
  };
  struct View {
    LocalInstant last;
    std::span<const std::int64_t> sorted;  ///< Empty: too few gaps to judge.
  };

  explicit SatzgerHistogram(const SettingReader& setting) : gaps_(setting.count("window")) {}

  void beat(LocalInstant now, const Observation& /*observation*/) {
    if (last_ != LocalInstant::never()) gaps_.add((now - last_).ns);
    last_ = now;
  }
  void reset() {
    gaps_.clear();
    last_ = LocalInstant::never();
  }
  [[nodiscard]] View view() const {
    if (!gaps_.ready()) return {last_, {}};
    return {last_, gaps_.sorted()};
  }
  [[nodiscard]] static LocalInstant deadline(const View& view, const Rule& rule) {
    if (view.sorted.empty()) return LocalInstant::never();
    const std::int64_t gap = view.sorted[rank(view.sorted.size(), rule.threshold) - 1];
    return silence(view.last, gap, rule.scale);
  }
  /// The share of the gaps that are no longer than the silence times the scale.
  [[nodiscard]] static double level(const View& view, const Rule& rule, LocalInstant now) {
    const auto outlasted = std::partition_point(
        view.sorted.begin(), view.sorted.end(),
        [&](std::int64_t gap) { return silence(view.last, gap, rule.scale) <= now; });
    if (outlasted == view.sorted.begin()) return 0;
    return share(static_cast<std::size_t>(outlasted - view.sorted.begin()), view.sorted.size());
  }
  [[nodiscard]] bool warmed_up() const { return gaps_.full(); }

  [[nodiscard]] Recall recall() const { return {gaps_.window()}; }
  void resume(LocalInstant now, std::int64_t /*passed*/) { last_ = now; }
  template <typename Use>
  void corners(const Range& gaps, Use use) const {
    if (!gaps_.ready()) return;
    for (const std::int64_t gap : {std::min(gaps.least.ns, gaps_.sorted().front()),
                                   std::max(gaps.most.ns, gaps_.sorted().back())})
      use(View{{}, {&gap, 1}});
  }

 private:
  [[nodiscard]] static double share(std::size_t k, std::size_t n) {
    return static_cast<double>(k) / static_cast<double>(n);
  }
  /// The least k with k / n >= threshold, the quotient as a double: so 0.07 of 100 is 7, though
  /// 0.07 * 100 is above it.
  [[nodiscard]] static std::size_t rank(std::size_t n, double threshold) {
    auto k = static_cast<std::size_t>(threshold * static_cast<double>(n));
    k = std::min(std::max<std::size_t>(k, 1), n);
    while (k > 1 && share(k - 1, n) >= threshold) --k;
    while (share(k, n) < threshold) ++k;
    return k;
  }
  /// The first instant at which the silence since `last` times `scale` is `gap` or more.
  [[nodiscard]] static LocalInstant silence(LocalInstant last, std::int64_t gap,
                                            std::int64_t scale) {
    const Wide length = ((Wide{gap} << kFactorBits) + scale - 1) / scale;
    return first_instant_after(last, length << (kTimeBits + kFactorBits));
  }

  SortedGaps gaps_;
  LocalInstant last_ = LocalInstant::never();
};

}  // namespace

Entry satzger_histogram_entry() {
  Entry entry = entry_for<FamilyOf<SatzgerHistogram>>("satzger_histogram");
  entry.info.summary =
      "Accrual detector without a distribution: the level is the share of the latest gaps that "
      "were shorter than the silence.";
  entry.info.notes = "It never waits longer than the longest kept gap, divided by the scale.";
  entry.info.source =
      "Satzger, Pietzowski, Trumler, Ungerer, A new adaptive accrual failure detector for "
      "dependable distributed systems, SAC 2007";
  entry.parameters = {
      Parameter::threshold(
          "Share of the kept gaps that must be shorter than the silence (U). At 1 it suspects at "
          "the longest kept gap: a new longest gap is then always a mistake.")
          .to(1)
          .rule(),
      Parameter::window(
          "Number of latest gaps between arrivals that are kept (S); the paper leaves it open."),
      Parameter::number("scale",
                        "Factor by which the silence is multiplied before it is compared with the "
                        "gaps: a value below 1 makes the detector more patient. The paper leaves "
                        "its value open; 1 is the plain share.")
          .from(kSmallestScale)
          .to(kLargestScale)
          .by_default(1.0)
          .rule()};
  entry.outgrows_jitter = [](const SettingReader& setting) { return setting.number("scale") < 1; };
  return entry;
}

}  // namespace flatline::detect
