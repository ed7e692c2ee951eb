#pragma once
// One partition and one crash, simulated for the page of a results folder.

#include <string>
#include <vector>

#include "flatline/report/report.hpp"

namespace flatline::study {

/// The episodes of the setting that the conclusion chose. Empty if the folder's scenario cannot run
/// again (a replay or a plug-in), or if that would take more than about a second.
std::vector<report::Episode> episodes_of(const std::string& folder,
                                         const report::Conclusion& conclusion);

}  // namespace flatline::study
