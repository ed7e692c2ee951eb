#pragma once
// The conclusion of a results table, judged as `--within` and `--at-most` judge its rows.

#include <string>
#include <vector>

#include "flatline/report/conclusion.hpp"
#include "flatline/report/page_of_charts.hpp"
#include "flatline/results/store.hpp"
#include "flatline/tune/judging.hpp"

namespace flatline::study {

/// What the scenario.json of a results folder asks, with `given` in place of its targets on the
/// same measure. Throws Failure if the folder cannot be read.
Judging judging_in(const std::string& folder, const std::vector<scenario::Target>& given = {});

/// The conclusion of a results folder. Conclusion::meeting is Outcome::meeting. Throws Failure.
report::Conclusion conclude(const std::string& folder, const Judging& judging);

/// The same of rows that are in no folder. `scenario` is the text that scenario.json would have.
report::Conclusion conclude(const report::TableLots& cells, const results::Manifest& manifest,
                            const std::string& scenario, const Judging& judging);

/// Writes report.html and its charts into the folder that the conclusion is of. Throws Failure.
report::WrittenPage write_report(const std::string& folder, const report::Conclusion& conclusion);

/// The targets in the terms of the room report.
report::Asked asked_by(const Judging& given);

}  // namespace flatline::study
