#pragma once
// Writes the HTML report of a results folder, with an example false alarm and a run's timeline.

#include <optional>
#include <string>
#include <vector>

#include "report/html/report.hpp"
#include "report/story/story_view.hpp"

namespace flatline::report {

struct ShownAlarm {
  BeatChart beats;
  std::string caption;
  bool disconnects = false;  ///< Then it has no length.
};

/// Writes report.html and one .svg for each chart into a folder of results. Each file appears whole
/// or not at all. A chart that the results do not allow is left out, and the page says why.
Result<WrittenPage> write_report(const std::string& folder, const Conclusion& conclusion,
                                 const std::vector<Episode>& episodes,
                                 const std::optional<ShownAlarm>& alarm, const Story& story);

}  // namespace flatline::report
