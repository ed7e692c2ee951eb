// The story of one run, as the terminal and the page show it. The module `story` fills these types.
// All times are in seconds.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "report/html/page_of_charts.hpp"
#include "report/terms.hpp"

namespace flatline::report {

/// A stretch of time in a lane. `what` is a kind of fault, "leads", "no_leader" or "two_leaders".
struct Shade {
  double from = 0, to = 0;
  std::string what;
};

/// What a reader learns by pointing at a stretch of a lane.
struct LaneTip {
  double from = 0, to = 0;
  std::string text;
};

struct NodeLane {
  std::string name;
  /// For columns of equal length, the share of the node's monitors that hold it wrongly suspected,
  /// wrongly dead, rightly suspected and rightly dead. A bar is empty if it is 0 throughout.
  std::array<std::vector<double>, 4> bars = {};
  std::vector<Shade> shades = {};
  std::vector<double> actions = {};             ///< When the system acted on the node.
  std::vector<double> sends = {}, losses = {};  ///< Single messages.
  std::vector<LaneTip> tips = {};
};

struct LanePanel {
  std::string title;
  std::vector<NodeLane> lanes;
};

struct LaneChart {
  std::string file, heading, caption;
  double from = 0, to = 0;
  std::optional<double> origin = {};  ///< If it is set, the axis counts from there.
  std::vector<std::pair<double, std::string>> marks = {};  ///< Above the lanes, by importance.
  std::vector<LanePanel> panels = {};
  std::string action = {};  ///< What the system does about a node: "evicted".
};

/// A level of suspicion, or the length of the silence, and the limit at which a detector suspects.
struct Gauge {
  std::string name, limit_name;
  std::vector<std::pair<double, double>> curve = {}, limit = {};  ///< Times and values.
};

/// The heartbeats of one pair around a fault or a false alarm. Times count from its start.
struct PairCloseUp {
  struct Detector {
    std::string name, outcome;
    std::optional<Gauge> gauge = {};
    /// "suspected" or "dead", and whether that began rightly.
    std::vector<std::pair<Shade, bool>> suspicions = {};
  };
  std::string file, heading, caption;
  std::string node, monitor;
  double from = 0, to = 0;
  std::vector<double> sends = {}, losses = {}, arrivals = {};
  std::vector<std::pair<Shade, std::string>> faults = {};  ///< Each with the node that it strikes.
  std::vector<Detector> detectors = {};
  std::string axis = {};
};

/// A fault or a part of the run, and what each setting made of it.
struct Chapter {
  struct Row {
    std::string name;
    std::vector<std::string> cells;  ///< One for each setting.
    bool is_detail = false;          ///< Of a row above it.
  };
  std::string time;  ///< Empty for a part of the run.
  std::string heading;
  std::vector<Row> rows = {};
};

struct Story {
  std::vector<std::string> simulated;  ///< Who watches whom, the links, and the faults.
  std::string title = {};
  std::vector<std::string> settings = {};
  std::vector<Chapter> chapters = {};  ///< Empty if no run is told.
  std::vector<std::string> notes = {};
  std::optional<LaneChart> run = {};
  std::vector<PairCloseUp> pairs = {};
  std::vector<LaneChart> teams = {};  ///< The close-ups of teams.
  PageTable suspicions = {};          ///< Who suspected whom, and when. Only for pages.
  std::string command = {};           ///< Tells the story; set if that was too costly for a page.
  bool is_of_run = false;             ///< `run` tells it, or names the command, before its figures.
};

/// "10:00", "2:05:00" or "3d 2:05:00", as a run of this length needs it, and tenths if it has any.
/// A run of less than a minute has times such as "10.2 ms".
std::string clock_time(double seconds, double length);

/// What was simulated, the chapters and the notes, in lines of at most `width` columns.
std::string story_text(const Story& story, std::size_t width);
std::string story_markdown(const Story& story);

/// The page of `flatline timeline`: its charts, and last report.html.
std::vector<results::OwnFile> story_files(const Story& story, const std::string& version);

}  // namespace flatline::report
