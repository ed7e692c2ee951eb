#pragma once
// What a comparison found, as one would say it.

#include <string>
#include <utility>
#include <vector>

#include "evidence/compare_pairs.hpp"

namespace flatline::study {

/// "B makes 1.3 times as many false alarms (1.2 to 1.5)", "no difference that these 12 false alarms
/// could show; only one above a factor of 5 would be seen".
std::string alarms_said(const Contrast& contrast, double level);
/// "B detects a crash 2 s later", "both detect a crash after 2.5 s".
std::string delay_said(const Contrast& contrast);
/// "1.3 (1.2 to 1.5)", "under 0.4", "over 1.7", "-".
std::string in_short(const qos::Estimate& estimate);

/// What is set otherwise in A and in B: "timeout 3 s" and "timeout 4 s". Both may be empty.
std::pair<std::string, std::string> differing(const SideSetting& a, const SideSetting& b);

/// The verdict first; then setting by setting, if they are few; what was compared; what was left.
std::vector<std::string> sentences_of(const Side& a, const Side& b, const Comparison& comparison,
                                      std::string SideSetting::*name);

}  // namespace flatline::study
