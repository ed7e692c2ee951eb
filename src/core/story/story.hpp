// What happened in a run: as a story, as a list of events, and in a sentence on what was simulated.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "conclusion/conclusion.hpp"
#include "report/story/story_view.hpp"
#include "story/retelling.hpp"

namespace flatline::story {

/// One line on who watches whom and on the links, and one on the faults if there are any. Values
/// that differ between the worlds of a plan are listed.
std::vector<std::string> simulated_in(const sweep::Plan& plan);
std::vector<std::string> simulated_in(const std::vector<sweep::World>& worlds);

/// All worlds of a plan without axes, or the world of one cell with that cell alone. Throws Failure
/// if a detector is a program.
std::vector<sweep::World> worlds_to_tell(const sweep::Plan& plan, std::optional<std::size_t> cell);

/// It has charts if the request wanted them. `name` replaces that of the only setting.
report::Story story_of(const Retelling& retelling, const std::string& name = {});

/// What the page of a folder tells. It always says what was simulated. If there are faults at set
/// times, it has the story of a run or of a sweep's choice, or else the command that tells it.
report::Story story_for_page(const std::string& folder, const sweep::Plan& plan,
                             const conclusion::Conclusion& conclusion, unsigned jobs = 1,
                             const std::atomic<bool>* stop = nullptr);

enum class EventFormat : std::uint8_t { csv, ndjson, json };
/// Hands over the events in the order of time, piece by piece. JSON also has the story.
/// REQUIRES: the retelling has all events, unless the format is JSON. There they are null then.
void write_events(const Retelling& retelling, const report::Story& story, EventFormat format,
                  const std::function<void(std::string_view)>& write);

/// Says that a fault of the leader was left out, if nobody had led by its time. Else empty.
std::string left_out_fault(const sweep::World& world);

}  // namespace flatline::story
