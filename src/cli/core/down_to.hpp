#pragma once
// The plan of a command, and its option --down-to: false alarms are estimated down to a rate, and
// not only counted.

#include <boost/program_options.hpp>
#include <optional>
#include <string>

#include "conclusion/grid/grid.hpp"
#include "loading/loading.hpp"
#include "sweep/plan.hpp"

namespace flatline::cli {

inline constexpr const char* kDownTo = "down-to";

void add_down_to_option(boost::program_options::options_description& options);
std::optional<std::string> down_to_of(const boost::program_options::variables_map& values);

/// loading::plan_for(), with a remark if that shortens the run. Throws Failure(kInvalid).
sweep::Plan plan_to_run(loading::LoadedScenario& loaded, bool axes, bool quiet);

/// Takes "down_to" out of the scenario, and says that `who` does not use it.
void count_only(scenario::Document& document, scenario::Scenario& scenario, const std::string& who,
                bool quiet);

/// A sentence if some estimates are less tight than promised; else empty.
std::string remark_on_estimates(const results::TableLots& table, bool shows_rows);

}  // namespace flatline::cli
