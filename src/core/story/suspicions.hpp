// Says who suspected whom, and when: at a lane of a chart, and in a table.
#pragma once

#include <string>
#include <vector>

#include "report/story/story_view.hpp"
#include "story/retelling.hpp"

namespace flatline::story {

/// REQUIRES: the profile is of the time from `begin` to `end`.
std::vector<report::LaneTip> tips_of(const Retelling& retelling, const Profile& profile,
                                     SimInstant begin, SimInstant end);

/// `names` are those of the settings.
report::PageTable suspicion_table(const Retelling& retelling,
                                  const std::vector<std::string>& names);

}  // namespace flatline::story
