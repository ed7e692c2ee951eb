#pragma once
// Numbers of an answer as one would say them.

#include <string>

#include "flatline/detect/registry.hpp"
#include "flatline/scenario/target.hpp"
#include "report/input/asked.hpp"

namespace flatline::study {

/// Two digits: "1.3", "0.25", "1,200".
std::string rounded(double value);
/// The low end of an interval as people are told it: next to nothing is nothing.
double low_end(double lo, double mean);
/// The same, never less than `value`: for what is promised. REQUIRES: value >= 0, finite.
std::string rounded_up(double value);

/// "4.2 s", "10": as one types it, with a blank before the unit.
std::string said(const detect::Value& value);

/// How long so many nodes are watched, never less than `seconds`: "1 node for 120 days".
std::string watched_for(double nodes, double seconds);

/// The limit of a target: "30 s", "once a month", "twice a week in the cluster".
std::string limit_text(const scenario::Target& target);

/// The share of crashes that a target is about, as digits: "99" for 99 %, "999" for 99.9 %. Empty
/// if it is about no quantile.
std::string quantile_digits(const scenario::Target& target);

/// With a capital letter at its beginning.
std::string capital(std::string sentence);

/// The period in which a target counts false alarms. Empty for a limit on a time.
report::RatePeriod rate_period_of(const scenario::Target& target);

}  // namespace flatline::study
