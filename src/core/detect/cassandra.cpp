// Apache Cassandra's failure detector.

#include "detect/family_of_each.hpp"
#include "detect/sample_ring.hpp"

namespace flatline::detect {
namespace {

// The product's 1.0 / Math.log(10.0).
constexpr double kPhiFactor = 0.43429448190325176;

/// fd_max_interval, or the release's default.
Duration max_interval_of(const SettingReader& setting) {
  if (const auto given = setting.optional_duration("fd_max_interval")) return *given;
  const Duration seed = setting.duration("fd_initial_value");
  if (setting.choice("release") != "5.0.0-5.0.6") return seed;
  // The default, in nanoseconds, is read as milliseconds there (CASSANDRA-21025).
  return seed.ns > kLongestTime.ns / kNsPerMs ? kLongestTime : seed * kNsPerMs;
}

/// The arrival window of one endpoint, and the guard against pauses of the monitor itself.
class Cassandra {
 public:
  struct Rule {
    explicit Rule(const SettingReader& setting)
        : threshold(setting.number("phi_convict_threshold")) {}
    bool operator==(const Rule&) const = default;

    double threshold;
  };
  struct View {
    LocalInstant last;        ///< The last report; never(): none yet.
    double mean;              ///< ns.
    LocalInstant tested;      ///< The last look since that might convict.
    LocalInstant guarded_to;  ///< No look before this may convict.
  };

  explicit Cassandra(const SettingReader& setting)
      : seed_(setting.duration("fd_initial_value")),
        max_interval_(max_interval_of(setting)),
        max_local_pause_(setting.duration("max_local_pause")),
        gaps_(setting.count("sample_size")) {}
  bool operator==(const Cassandra&) const = default;

  void beat(LocalInstant now, const Observation& /*observation*/) {
    if (last_ == LocalInstant::never()) {
      add(seed_.ns);
    } else if (now - last_ <= max_interval_) {
      add((now - last_).ns);
    }
    last_ = now;
    tested_ = LocalInstant::before_all();
  }

  /// Where nobody tells of looks, it was convicted from the deadline on.
  [[nodiscard]] bool suspected(LocalInstant deadline, LocalInstant now) const {
    return last_look_ != LocalInstant::never() ? deadline <= tested_ : deadline < now;
  }

  /// As Gossiper.notifyFailureDetector() at a new generation: the window of a node that was dead is
  /// learnt anew, that of a node that came back in time goes on.
  void restarted(bool suspected) {
    if (!suspected) return;
    gaps_.clear();
    sum_ = 0;
    last_ = LocalInstant::never();
    tested_ = LocalInstant::before_all();
  }

  /// As interpret(): after too long a pause between two looks, and for as long again, nobody is
  /// convicted. The pause is the monitor's own, so it outlives a restart of the other side.
  void looked(LocalInstant now) {
    const bool paused = last_look_ != LocalInstant::never() && now - last_look_ > max_local_pause_;
    last_look_ = now;
    if (paused) guarded_to_ = now + max_local_pause_;
    if (now >= guarded_to_) tested_ = now;
  }

  [[nodiscard]] View view() const {
    return {last_, static_cast<double>(sum_) / static_cast<double>(gaps_.size()), tested_,
            guarded_to_};
  }

  [[nodiscard]] static LocalInstant deadline(const View& view, const Rule& rule) {
    if (view.last == LocalInstant::never()) return view.last;
    const LocalInstant crossing = crossing_of(view, rule.threshold);
    // Who was convicted stays convicted until the next report.
    return crossing <= view.tested ? crossing : std::max(crossing, view.guarded_to);
  }

  [[nodiscard]] static double level(const View& view, LocalInstant now) {
    if (view.last == LocalInstant::never()) return 0;
    const std::int64_t silence = (now - view.last).ns;
    return silence == 0 ? 0 : scaled_phi(silence, view.mean);
  }

  [[nodiscard]] bool warmed_up() const { return gaps_.full(); }

  [[nodiscard]] Recall recall() const { return {gaps_.window(), max_interval_}; }
  void resume(LocalInstant now, std::int64_t /*passed*/) { last_ = now; }
  template <typename Use>
  void corners(const Range& gaps, Use use) const {
    if (last_look_ != LocalInstant::never()) return;
    const auto [shortest, longest] = gaps_.range_with(gaps.least.ns, gaps.most.ns);
    // The mean is rounded, so each bound has a little room.
    constexpr double kRoom = 0x1p-48;
    use(View{{}, static_cast<double>(shortest) * (1 - kRoom), tested_, guarded_to_});
    use(View{{}, static_cast<double>(longest) * (1 + kRoom), tested_, guarded_to_});
  }

 private:
  void add(std::int64_t gap) { sum_ += gap - gaps_.push(gap); }

  /// In the product's order: the quotient first, then the factor.
  static double scaled_phi(std::int64_t silence, double mean) {
    return kPhiFactor * (static_cast<double>(silence) / mean);
  }

  /// When the level first lies above the threshold.
  static LocalInstant crossing_of(const View& view, double threshold) {
    // Sums with any instant of a run stay below never().
    constexpr std::int64_t kFar = std::int64_t{1} << 62;
    const double about = threshold / kPhiFactor * view.mean;
    if (about >= static_cast<double>(kFar)) return LocalInstant::never();
    return view.last + Duration{first_above(about, 1, kFar, [&](std::int64_t ns) {
             return scaled_phi(ns, view.mean) > threshold;
           })};
  }

  Duration seed_;
  Duration max_interval_;
  Duration max_local_pause_;
  LocalInstant last_ = LocalInstant::never();
  LocalInstant tested_ = LocalInstant::before_all();
  LocalInstant last_look_ = LocalInstant::never();
  LocalInstant guarded_to_ = LocalInstant::before_all();
  std::int64_t sum_ = 0;
  SampleRing gaps_;
};

constexpr std::size_t kMaxLocalPause = 3;  // among the parameters

// A pause that is too long is followed by as long a hold.
PauseGuard guard_of(const Setting& setting) {
  const Duration pause = std::get<Duration>(*setting[kMaxLocalPause]);
  return {pause, pause};
}

}  // namespace

Entry cassandra_entry() {
  Entry entry = entry_for<FamilyOfEach<Cassandra>>("cassandra");
  entry.info.summary =
      "Apache Cassandra's failure detector, exactly as in the product: the silence divided by the "
      "mean gap, scaled by 1/ln 10.";
  entry.info.notes =
      "The window starts from an initial value, and gaps above a longest interval are not added to "
      "it. Threshold 8 suspects 18.42 mean gaps after the last report. A restart empties the "
      "window only if the process was convicted. The guard against pauses of the monitor itself "
      "works only with check_every.";
  entry.info.source =
      "Apache Cassandra 3.11 to 5.0, gms/FailureDetector.java (CASSANDRA-2597, CASSANDRA-21025) "
      "and Gossiper.notifyFailureDetector";
  entry.parameters = {
      Parameter::number("phi_convict_threshold",
                        "Level above which the process is convicted (phi_convict_threshold); the "
                        "product allows 5 to 16.")
          .dial()
          .above(0)
          .to(kLargestThreshold)
          .in_product(5, 16)
          .by_default(8.0)
          .rule(),
      Parameter::duration("fd_initial_value",
                          "Gap that the window starts from (cassandra.fd_initial_value_ms).")
          .above(0)
          .by_default(seconds(2)),
      Parameter::duration("fd_max_interval",
                          "Longest gap that enters the window (cassandra.fd_max_interval_ms); if "
                          "absent, the release's own default.")
          .above(0)
          .may_be_absent(),
      Parameter::duration("max_local_pause",
                          "Time between two checks above which the monitor mistrusts itself, and "
                          "for how long (cassandra.max_local_pause_in_ms).")
          .above(0)
          .by_default(seconds(5)),
      Parameter::samples("sample_size", "Number of latest gaps that are kept.")
          .by_default(std::int64_t{1000}),
      Parameter::choice(
          "release", {"3.11-4.1", "5.0.0-5.0.6", "5.0.7"},
          "Sets the default of fd_max_interval. That is fd_initial_value, but in 5.0.0 to "
          "5.0.6 a million times that, which turns the filter off.")
          .by_default(std::string("5.0.7"))};
  entry.info.guard = guard_of;
  return entry;
}

}  // namespace flatline::detect
