#pragma once
// The conclusion of a results table, judged as `--within` and `--at-most` judge its rows.

#include <string>
#include <vector>

#include "conclusion/judging.hpp"
#include "report/choice/conclusion.hpp"
#include "report/html/page_of_charts.hpp"
#include "results/store.hpp"

namespace flatline::study {

/// The targets in the scenario.json of a results folder. A target in `given` replaces the folder's
/// target on the same measure. Throws Failure if the folder cannot be read.
Judging judging_in(const std::string& folder, const std::vector<scenario::Target>& given = {});

/// The conclusion of rows that are not in a folder. `scenario` is the text of their scenario.json.
report::Conclusion conclude(const report::TableLots& cells, const results::Manifest& manifest,
                            const std::string& scenario, const Judging& judging);

/// Converts the targets to the form that the report takes.
report::Asked asked_by(const Judging& given);

}  // namespace flatline::study
