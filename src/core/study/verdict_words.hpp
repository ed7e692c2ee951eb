#pragma once
// Numbers of an answer as one would say them.

#include <string>

#include "flatline/detect/registry.hpp"
#include "flatline/scenario/target.hpp"
#include "qos/intervals.hpp"

namespace flatline::study {

/// Two digits: "1.3", "0.25", "1,200".
std::string rounded(double value);
/// The low end of an interval as people are told it: next to nothing is nothing.
double low_end(double lo, double mean);
/// The same, never less than `value`: for what is promised. REQUIRES: value >= 0, finite.
std::string rounded_up(double value);

/// "4.2 s", "10": as one types it, with a blank before the unit.
std::string said(const detect::Value& value);

enum class Period { week, month };

/// How often something happens: "0.4 times a month", "once in 14 years". `count`: in each period.
std::string often(double count, Period period = Period::month);
/// Whether anything is known but that it happens less often than so.
bool says_how_often(const qos::Estimate& count);
/// The same with its interval: "0.4 times a month (0.2 to 0.8)", "less than 0.1 times a month".
std::string often(const qos::Estimate& count, Period period = Period::month);
/// Whether that interval is so wide that its upper end alone is told: "at most once in 2.5 months".
bool is_wide(const qos::Estimate& count);

/// "33 minutes", "6 days", "365 days": in the unit that people would take, rounded to two digits
/// unless it is a whole number of them.
std::string long_time(double seconds);

/// The same with two digits: "8 s".
std::string rounded_time(Duration time);

/// How long so many nodes are watched, never less than `seconds`: "1 node for 120 days".
std::string watched_for(double nodes, double seconds);

/// The limit of a target: "30 s", "once a month", "twice a week in the cluster".
std::string limit_text(const scenario::Target& target);

/// The share of crashes that a target is about, as digits: "99" for 99 %, "999" for 99.9 %. Empty
/// if it is about no quantile.
std::string quantile_digits(const scenario::Target& target);

/// With a capital letter at its beginning.
std::string capital(std::string sentence);

}  // namespace flatline::study
