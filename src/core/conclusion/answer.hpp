#pragma once
// From a plan or a table to the conclusion that the screen, the page, the JSON and the exit code
// show.

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <variant>

#include "conclusion/conclusion.hpp"
#include "conclusion/onlooker.hpp"
#include "folders/job.hpp"
#include "sweep/control.hpp"

namespace flatline::conclusion {

/// Where the rows come from: a plan that still has to be measured into its folder, or a table.
using Origin = std::variant<folders::Job, MeasuredTable>;

/// Throws Failure, also if a job is stopped, which runs with its own options. If `control` stops a
/// later step, the conclusion is incomplete.
Conclusion answer(Origin origin, Question question, const sweep::Control& control,
                  const Onlooker& onlooker = {});

/// The first step of answer(), for a caller that only prints rows. Throws Failure.
MeasuredTable measured_table(Origin origin, const Question& question, const sweep::Control& control,
                             const Onlooker& onlooker = {});

/// Adds the values that are not listed to an answer of Depth::choice. `tune` takes no more of a
/// page.
Conclusion with_unlisted_values(Conclusion conclusion, const sweep::Control& control);

/// The question of a results folder, and the cell that its page shows.
struct Shown {
  Question question = {};
  std::optional<std::int64_t> cell = {};  ///< Empty if the tables alone decide the choice.
};

/// Without a page, the cell is the one that headroom chooses. Throws Failure.
Shown shown_in(const std::string& folder);

/// The conclusion of the rows alone, with that cell as its choice. Throws Failure.
Conclusion as_shown(MeasuredTable table, const Shown& shown = {});

}  // namespace flatline::conclusion
