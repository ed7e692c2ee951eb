#pragma once
// Offers --crash-after for the few silences of a recording that may have been real outages.

#include <optional>
#include <vector>

#include "tune/advice.hpp"
#include "tune/trials/setting_evaluator.hpp"

namespace flatline::study {

/// `ids`: those of the advice's candidates. `is_search`: another candidate may be chosen once the
/// outages are left out.
std::optional<OutageOffer> offer_outages(const Advice& advice, SettingEvaluator& evaluator,
                                         const std::vector<SettingEvaluator::Id>& ids,
                                         bool is_search);

/// Whether the leading causes stay in the first lines. Silences of all senders do not if the choice
/// outlasts them within a time limit, or if the offer names them among others.
bool leads_with_causes(const Advice& advice);

}  // namespace flatline::study
