#pragma once
// What every pair of a run is judged by: settings grouped into families, the rows read off them,
// and the lines that the rows' deadlines lie on.

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <tuple>
#include <vector>

#include "detect/ties.hpp"
#include "flatline/detect/detector.hpp"
#include "flatline/qos/tally.hpp"
#include "flatline/sim/run.hpp"
#include "world/clock.hpp"

namespace flatline::sim {

/// One row.
struct Row {
  std::size_t family = 0, member = 0;  ///< The setting that it reads.
  bool starts_suspect = false;         ///< Output before the first beat.
  Duration check_every{};              ///< 0: a verdict changes at the deadline itself.
  std::int64_t trust_after = 1;        ///< Heartbeats in a row.
  bool keeps_schedule = false;         ///< It expects heartbeats on their sender's grid.
  world::Face clock = world::Face::monotonic;
  std::optional<detect::PauseGuard> guard = {};
  std::uint32_t shared = UINT32_MAX;  ///< Panel::shared_by().
  Duration dead_after{};              ///< What it adds to the deadline of its setting.
  /// A row `dead` whose suspicion, the row before it, can outlast heartbeats: by `trust_after`,
  /// by `rise`, or because a program says so.
  bool follows_suspicion = false;
  Duration nearly_empty{};  ///< After a restart, its window has only a few gaps for so long.
};

/// A window with fewer gaps than this gives unsteady deadlines.
inline constexpr std::int64_t kFewGaps = 30;

/// Rows whose deadlines lie on one line, in ascending order whatever the line: the first that
/// trusts tells that all after it do. A row by itself is a curve too.
struct Curve {
  std::size_t line = 0;    ///< Among the lines of all families, one after the other.
  bool sloped = false;     ///< Else all factors are 0.
  bool shared = false;     ///< Rows enough to book together what they have in common.
  Duration check_every{};  ///< 0: the verdict changes at the deadline itself. Else it has one row.
  bool guarded = false;    ///< It has a guard, and one row.
  bool slow_to_trust = false;                  ///< After one heartbeat it need not trust. One row.
  bool follows_suspicion = false;              ///< As in Row. One row.
  world::Face clock = world::Face::monotonic;  ///< That its deadlines are on.
  std::int64_t unsettled = 0;  ///< For so many heartbeats it may remember a long silence.
  bool sampled = false;  ///< Calm crash experiments may come from a sample (sample.hpp).
  /// A heartbeat exactly on a deadline is late by so much: 1 ns, or 0 if it is in time.
  Duration tie{};
  std::vector<std::uint32_t> rows;
  std::vector<std::int64_t> shift;   ///< ns; dead_after included.
  std::vector<std::int64_t> factor;  ///< 2^-32.
};

class Panel {
 public:
  /// `sample_every`: rows of a shared curve with a slope book every so manyth crash experiment one
  /// by one. A guard against pauses of a monitor has nothing to do where no monitor ever pauses.
  Panel(const std::vector<JudgedSetting>& settings, Duration interval, std::int64_t sample_every,
        bool several_monitors, bool monitors_pause = true, bool times_checks = false,
        detect::Ties ties = detect::Ties::in_time);

  [[nodiscard]] const std::vector<Row>& rows() const { return rows_; }
  /// Number of lines of all families.
  [[nodiscard]] std::size_t lines() const { return first_line_.back(); }
  /// The first line of each family, in the order of make_families(), and lines().
  [[nodiscard]] const std::vector<std::size_t>& first_line() const { return first_line_; }
  [[nodiscard]] const std::vector<Curve>& curves() const { return curves_; }
  [[nodiscard]] std::int64_t sample_every() const { return sample_every_; }
  [[nodiscard]] Duration interval() const { return interval_; }
  /// Whether a curve reads the verdict of another, so that none may run ahead of the others.
  [[nodiscard]] bool has_linked_curves() const { return has_linked_curves_; }
  /// Several monitors hold something together for each setting: so many, or 0 if there is one
  /// monitor.
  [[nodiscard]] std::size_t shared() const { return shared_; }
  /// For which of these a row counts; kNotShared if for none.
  [[nodiscard]] std::uint32_t shared_by(std::size_t row) const { return rows_[row].shared; }
  static constexpr std::uint32_t kNotShared = UINT32_MAX;
  /// Whether a detector draws at random, and whether a row has a guard.
  [[nodiscard]] bool needs_draws() const;
  /// Whether the family is that of a monitor that pings over a connection.
  [[nodiscard]] bool counts_pings(std::size_t family) const;
  /// Whether the family counts checks that the monitor times (Surroundings::times_checks).
  [[nodiscard]] bool counts_checks(std::size_t family) const { return groups_[family].is_timed; }
  [[nodiscard]] bool has_guards() const;
  /// How far back any of the detectors looks; empty if one needs every heartbeat.
  [[nodiscard]] const std::optional<detect::Recall>& recall() const { return recall_; }
  /// The largest Curve::unsettled of those that are sampled.
  [[nodiscard]] std::int64_t unsettled() const { return unsettled_; }
  /// Family::waits() over all rows, the waits for checks included. REQUIRES: all trust.
  [[nodiscard]] std::optional<detect::Range> waits(
      const std::vector<std::unique_ptr<detect::Family>>& families,
      const detect::Range& gaps) const;
  /// A tally for these rows, with the first `mistakes` of each one by one.
  [[nodiscard]] qos::Tally make_tally(std::size_t batches, std::size_t nodes,
                                      std::size_t mistakes = 0) const;
  /// One fresh family per group of settings that share an estimator; those that draw at random take
  /// `draws`, which outlives them (null: the same sequence always).
  [[nodiscard]] std::vector<std::unique_ptr<detect::Family>> make_families(
      const Draws* draws) const;
  [[nodiscard]] const detect::DetectorInfo& detector_of(std::size_t family) const {
    return *groups_[family].info;
  }
  /// The clock that each family is told times of.
  [[nodiscard]] const std::vector<world::Face>& family_clocks() const { return family_clocks_; }

 private:
  // Settings that share an estimator and its clock.
  struct Group {
    const detect::DetectorInfo* info = nullptr;
    world::Face clock = world::Face::monotonic;
    std::vector<detect::Setting> settings;
    bool is_timed = false;
    [[nodiscard]] bool takes(const JudgedSetting& judged) const;
  };
  // One row, where it lies.
  struct Placed {
    std::uint32_t row = 0;
    detect::Place place;  // the line among all
    bool sloped = false;
  };
  void place_rows();
  using CurveKey = std::tuple<std::size_t, std::int64_t, std::uint32_t>;
  void add_to_curve(const Placed& placed, std::map<CurveKey, std::size_t>& known);
  void sort_rows(Curve& curve) const;
  void find_recall();

  std::int64_t sample_every_;
  bool has_linked_curves_ = false;
  Duration interval_;
  detect::Ties ties_;
  std::vector<Group> groups_;
  std::vector<world::Face> family_clocks_;
  std::vector<std::unique_ptr<detect::Family>> fresh_;  // nothing observed
  std::vector<Row> rows_;
  std::size_t shared_ = 0;
  std::vector<std::size_t> first_line_;
  std::vector<Curve> curves_;
  std::optional<detect::Recall> recall_;
  std::int64_t unsettled_ = 0;
};

}  // namespace flatline::sim
