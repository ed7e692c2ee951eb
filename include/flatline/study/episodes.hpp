#pragma once
// One partition and one crash, simulated for the page of a results folder.

#include <string>
#include <vector>

#include "flatline/report/report.hpp"

namespace flatline::study {

/// For the choice of a conclusion of this folder. Empty if the folder's scenario cannot be run
/// again, as that of a replay or a plug-in cannot, or if that would take more than about a second.
std::vector<report::Episode> episodes_of(const std::string& folder,
                                         const report::Conclusion& conclusion);

}  // namespace flatline::study
