#pragma once
// Tests whether a scenario is as simple as the published formulas for failure detectors assume.

#include <optional>

#include "flatline/scenario/scenario.hpp"
#include "oracle/delay_law.hpp"

namespace flatline::study {

/// The distribution in the form that the oracle's formulas take; empty if they do not cover it.
std::optional<oracle::DelayLaw> law_of(const random::Distribution& law);

/// Whether all links are the default one, on which each message has an independent delay, and all
/// clocks are right. Losses may come in bursts.
bool has_plain_links(const scenario::Scenario& scenario);

/// Whether, besides, one monitor gets heartbeats at even intervals, and nothing else happens.
bool has_plain_heartbeats(const scenario::Scenario& scenario);

}  // namespace flatline::study
