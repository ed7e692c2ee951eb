#pragma once
// Phrases the total false alarms and traffic of a "fleet": a cluster with so many nodes that their
// sum is what an operator sees.

#include <string>

#include "report/terms.hpp"

namespace flatline::report {

bool is_fleet(const Conclusion& conclusion);

/// "the whole fleet has about 1,200 false alarms a day (1,100 to 1,300)". REQUIRES: the rate of the
/// cluster has a mean or an upper end.
std::string format_fleet_rate(const Grid& grid, const MeasuredSetting& point);

/// That rate as a sentence. Empty if it is unknown, or if it is the rate of the answer.
std::string fleet_sentence(const Conclusion& conclusion, const MeasuredSetting& point);

/// The messages of all nodes, and for a fleet their bytes.
std::string traffic_sentence(const Conclusion& conclusion, const MeasuredSetting& point);

/// "200 of 50,000 nodes were simulated." Empty if all were.
std::string format_sample(const Conclusion& conclusion);

}  // namespace flatline::report
