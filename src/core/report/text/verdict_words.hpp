#pragma once
// Numbers of an answer as one would say them.

#include <string>

#include "flatline/detect/registry.hpp"

namespace flatline::report {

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

/// With a capital letter at its beginning.
std::string capital(std::string sentence);

}  // namespace flatline::report
