// Builds the table in the timeline of a run (its "story"): a "chapter" for each notable fault,
// which says how each detector setting reacted to it.
#pragma once

#include <vector>

#include "report/story/story_view.hpp"
#include "story/retelling.hpp"

namespace flatline::story {

/// The incidents that get a chapter, in the order of time. Of few, these are all. Otherwise they
/// are the scripted ones, the most harmful ones, and the longest of each kind.
std::vector<Incident> notable_incidents(const Retelling& retelling);

std::vector<report::Chapter> chapters_of(const Retelling& retelling,
                                         const std::vector<Incident>& notable);

/// Pictures of the run and of the scripted faults.
void add_charts(const Retelling& retelling, const std::vector<Incident>& notable,
                report::Story& story);

}  // namespace flatline::story
