// Facts for results without a plan: older folders, replays and a missing plug-in.
#pragma once

#include <string>
#include <vector>

#include "conclusion/table/facts.hpp"

namespace flatline::conclusion {

/// Any text that is no scenario gives only the facts of the columns.
Facts stored_facts(const std::string& scenario_text,
                   const std::vector<results::Parameter>& parameters);

/// The rate per second in "1/year" or "3/90d"; NaN if it has another form.
double rate_down_to(const std::string& text);

/// "/link/loss" and "interval_s" give "loss" and "interval".
std::string key_of_axis(const results::Parameter& parameter);

}  // namespace flatline::conclusion
