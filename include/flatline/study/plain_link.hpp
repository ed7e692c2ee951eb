#pragma once
// Scenarios that are as simple as the formulas of the literature assume.

#include <optional>

#include "flatline/oracle/delay_law.hpp"
#include "flatline/scenario/scenario.hpp"

namespace flatline::study {

/// The law as the closed forms know it; nothing for the others.
std::optional<oracle::DelayLaw> law_of(const random::Distribution& law);

/// Whether all links are the default one, on which each message has a delay of its own, and all
/// clocks are right. Losses may come in bursts.
bool has_plain_links(const scenario::Scenario& scenario);

/// Whether, besides, one monitor gets heartbeats at even intervals, and nothing else happens.
bool has_plain_heartbeats(const scenario::Scenario& scenario);

}  // namespace flatline::study
