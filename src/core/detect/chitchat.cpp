// chitchat's failure detector.

#include <limits>

#include "detect/family_of_each.hpp"
#include "detect/sample_ring.hpp"

namespace flatline::detect {
namespace {

/// Seconds as the product's standard library gives them: whole seconds, then the rest.
double as_seconds(std::int64_t ns) {
  constexpr std::int64_t kNsPerSecond = 1'000'000'000;
  return static_cast<double>(ns / kNsPerSecond) +
         static_cast<double>(ns % kNsPerSecond) / static_cast<double>(kNsPerSecond);
}

/// The latest gaps. A death empties them.
class Chitchat {
 public:
  struct Rule {
    explicit Rule(const SettingReader& setting) : threshold(setting.number("phi_threshold")) {}
    bool operator==(const Rule&) const = default;

    double threshold;
  };
  struct View {
    LocalInstant last;  ///< before_all(): none yet.
    double mean;        ///< s; 0: no gap is known.
  };

  explicit Chitchat(const SettingReader& setting)
      : prior_(static_cast<double>(setting.count("prior_weight"))),
        prior_sum_(prior_ * as_seconds(setting.duration("initial_interval").ns)),
        max_interval_(setting.duration("max_interval")),
        gaps_(setting.count("sampling_window_size")),
        ties_(setting.ties()) {}
  bool operator==(const Chitchat&) const = default;

  [[nodiscard]] bool suspected(LocalInstant deadline, LocalInstant now) const {
    return is_late(now, deadline, ties_);
  }
  void beat(LocalInstant now, const Observation& /*observation*/, bool suspected) {
    if (last_ != LocalInstant::before_all()) {
      if (suspected) clear();
      if (now - last_ <= max_interval_) add((now - last_).ns);
    }
    last_ = now;
  }

  void reset() {
    clear();
    last_ = LocalInstant::before_all();
  }

  /// Without a gap there is no level, which counts as dead: since when, the last deadline says.
  [[nodiscard]] bool judges() const {
    return gaps_.size() > 0 || last_ == LocalInstant::before_all();
  }
  [[nodiscard]] View view() const {
    if (gaps_.size() == 0) return {last_, 0};
    return {last_, (sum_ + prior_sum_) / (static_cast<double>(gaps_.size()) + prior_)};
  }

  /// After the first silence whose level is above the threshold.
  [[nodiscard]] static LocalInstant deadline(const View& view, const Rule& rule) {
    if (view.last == LocalInstant::before_all()) return view.last;
    constexpr std::int64_t kFar = std::int64_t{1} << 62;
    const double about = rule.threshold * view.mean * 1e9;
    return view.last + Duration{first_above(about, 1, kFar, [&](std::int64_t ns) {
             return as_seconds(ns) / view.mean > rule.threshold;
           })};
  }

  [[nodiscard]] static double level(const View& view, LocalInstant now) {
    if (view.mean == 0) return std::numeric_limits<double>::infinity();
    return as_seconds((now - view.last).ns) / view.mean;
  }

  [[nodiscard]] bool warmed_up() const { return gaps_.full(); }

 private:
  void add(std::int64_t gap) {
    // In the product's order: the oldest leaves the running sum before the newest joins it.
    sum_ -= as_seconds(gaps_.push(gap));
    sum_ += as_seconds(gap);
  }

  void clear() {
    gaps_.clear();
    sum_ = 0;
  }

  double prior_;
  double prior_sum_;  ///< s.
  Duration max_interval_;
  LocalInstant last_ = LocalInstant::before_all();
  double sum_ = 0;  ///< s.
  SampleRing gaps_;
  Ties ties_;
};

}  // namespace

Entry chitchat_entry() {
  Entry entry = entry_for<FamilyOfEach<Chitchat>>("chitchat");
  entry.info.summary =
      "chitchat's detector: the silence divided by the mean gap, without a logarithm. A few "
      "made-up gaps smooth the mean.";
  entry.info.notes =
      "Threshold 8 suspects eight mean gaps after the last heartbeat. A node with fewer than two "
      "heartbeats counts as dead. A death empties the window.";
  entry.info.source = "quickwit-oss/chitchat at 1e77360, failure_detector.rs";
  entry.parameters = {
      Parameter::number("phi_threshold", "Level above which the node is dead (phi_threshold).")
          .dial()
          .above(0)
          .to(kLargestThreshold)
          .by_default(8.0)
          .rule(),
      Parameter::samples("sampling_window_size",
                         "Number of latest gaps that are kept (sampling_window_size).")
          .by_default(std::int64_t{1000}),
      Parameter::duration("max_interval", "Longest gap that enters the window (max_interval).")
          .above(0)
          .to(kOneDay)
          .by_default(seconds(10)),
      Parameter::duration("initial_interval",
                          "Length of each made-up gap that smooths the mean (initial_interval).")
          .above(0)
          .to(kOneDay)
          .by_default(seconds(5)),
      Parameter::count("prior_weight", "Number of made-up gaps; fixed in the product.")
          .from(1)
          .to(static_cast<double>(kLargestWindow))
          .by_default(std::int64_t{5})};
  entry.info.initial = InitialOutput::suspect;
  return entry;
}

}  // namespace flatline::detect
