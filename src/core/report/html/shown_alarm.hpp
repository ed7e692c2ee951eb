#pragma once
// Writes the HTML report of a results folder, with an example false alarm and a run's timeline.

#include <optional>
#include <string>
#include <vector>

#include "flatline/report/report.hpp"
#include "report/story/story_view.hpp"

namespace flatline::report {

struct ShownAlarm {
  BeatChart beats;
  std::string caption;
  bool disconnects = false;  ///< Then it has no length.
};

Result<WrittenPage> write_report(const std::string& folder, const Conclusion& conclusion,
                                 const std::vector<Episode>& episodes,
                                 const std::optional<ShownAlarm>& alarm, const Story& story);

}  // namespace flatline::report
