#pragma once
// The charts of a report, drawn from rows and tables.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "conclusion/grid/grid.hpp"
#include "flatline/base/time.hpp"
#include "report/drawing/svg.hpp"
#include "report/story/story_view.hpp"

namespace flatline::report {

/// How wide charts are; two of half width stand side by side on a wide page.
inline constexpr double kWholeWidth = 912;
inline constexpr double kHalfWidth = 460;
inline constexpr double kPhoneWidth = 358;

/// A chart and what a reader must know to read it.
struct Chart {
  std::string file;  ///< "latency_mistakes.svg"
  std::string heading;
  std::string caption;     ///< What is drawn, and what was left out.
  std::optional<Svg> svg;  ///< None if the results do not allow the chart; `caption` then says why.
  std::optional<Svg> phone = {};  ///< The same for a narrow screen, if it is drawn differently.
};

/// The row that a point has its rate from; nothing if `rows` lacks it.
std::optional<std::size_t> row_of(const Rows& rows, const MeasuredSetting& point);

/// "87 % by stalls of the watched node, 10 % by lost messages": what made most of a row's false
/// alarms; empty if it had none.
std::string causes_in_words(const Rows& rows, std::size_t row);

/// One distribution of the detection time.
struct Curve {
  std::int64_t cell = 0;
  std::string label;
  std::string state;
  std::string name;
  std::vector<double> seconds;
  std::vector<double> share;  ///< Share of crash instants detected within `seconds`.
};
/// The rows of these settings whose distributions a page shows. Indices in Rows::rows, ascending.
std::vector<std::size_t> rows_with_curves(const Rows& rows, const std::vector<MeasuredSetting>& settings);

/// Reads detection.csv lot by lot and keeps the distributions of some rows.
class CurveReader {
 public:
  /// `wanted`: indices in Rows::rows. REQUIRES: `rows` outlives this.
  CurveReader(const Rows& rows, const std::vector<std::size_t>& wanted);
  /// Fails on a missing column or a field that is not a number.
  Result<std::monostate> add(const results::Table& lot);
  /// Whether this line of the file is sound and of no wanted cell. If so, it counts as read.
  bool skips(std::string_view line);
  /// The curves in the order of the file. REQUIRES: called once, after the last lot.
  std::vector<Curve> take();

 private:
  using Key = std::tuple<std::int64_t, std::string, std::string>;
  const Rows& rows_;
  std::map<Key, const Row*> wanted_;
  std::vector<Curve> curves_;
  std::string skipped_;  // the cell, label and state of the last line that was skipped
  int line_ = 1;
};
/// `in_all`: the distributions that there are.
Chart distribution_chart(const std::vector<Curve>& curves, std::size_t in_all);

/// Something that held from `from` to `to` (seconds).
struct Span {
  double from = 0;
  double to = 0;
  std::string what;   ///< crash, stall, partition, gray; or the state of a suspicion.
  std::string label;  ///< Detector of a suspicion.
  std::string merit = {};  ///< "right" or "wrong" colours a suspicion; empty: its detector does.
};
/// What one monitor saw of one node.
struct Lane {
  std::string monitored;
  std::string monitor;
  std::vector<double> sends;
  std::vector<double> losses;
  std::vector<double> arrivals;
  std::vector<Span> truth;
  std::vector<Span> suspicions;
};
struct Timeline {
  Duration origin{};  ///< Of measured time: all instants below count from here.
  std::vector<Lane> lanes;
  std::vector<std::string> labels;
  double begin = 0;        ///< First event, seconds.
  double end = 0;          ///< Last event.
  double window_from = 0;  ///< The part that the static chart shows.
  double window_to = 0;
  std::size_t hidden_lanes = 0;
  bool recorded = false;  ///< Of a trace, not of a simulated run.
};
/// Reads timeline.csv; keeps the first `most_lanes` pairs. What begins late counts from its own
/// begin. Fails on a missing column, a time that
/// is no number, an event that is not known. `labels` are the detectors to show, also those that
/// never suspect, in this order; those that appear only in the table follow.
Result<Timeline> read_timeline(const results::Table& table, std::size_t most_lanes,
                               std::vector<std::string> labels = {});
/// What its axis is called: "time since 1d5h of the measurement".
std::string time_axis(const Timeline& timeline);
struct BeatWords {
  std::string axis;
  std::vector<std::string> series;  ///< Labels in the order of their colours.
  std::vector<std::string> rows;  ///< Above the bar of each of Timeline::labels; empty: the label.
  std::vector<std::optional<Gauge>> gauges = {};  ///< The same; empty: none has one.
};
/// What a key calls the shade of this class: "pause" for "stall".
std::string shade_name(std::string_view what);
/// REQUIRES: the window is not empty.
Svg draw_beats(const Timeline& timeline, const BeatWords& words, const Chart& chart, double width);
Chart timeline_chart(const Timeline& timeline, const std::vector<std::string>& series,
                     const Facts& facts = {}, const std::vector<std::string>& names = {});

}  // namespace flatline::report
