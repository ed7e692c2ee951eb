#pragma once
// From a crash until a product has acted, step by step.

#include <optional>
#include <string>
#include <vector>

#include "product_study/crashes.hpp"
#include "report/html/page_of_charts.hpp"
#include "systems/system.hpp"

namespace flatline::study {

/// A step, and when it is over.
struct ChainStep {
  systems::Stage stage;
  Noticed over;       ///< Since the crash. The last step before the verdict ends with it.
  double median = 0;  ///< By so much the step moves the median.
};

/// Simulated on a quiet network, with the settings as they are; empty where the product's file has
/// no chain. A range after the verdict counts with its middle in mean and median, and with its end
/// in the others, so that no promise is broken. `known` are crashes_of(system), if those are
/// known.
std::vector<ChainStep> chain_of(const systems::System& system,
                                const std::optional<Crashes>& known = {});

/// Seconds from the verdict until the product has acted, on average; nothing if it does nothing, or
/// if that is not known.
std::optional<double> acts_after(const systems::System& system);

/// The steps as a table and a picture. Nothing for a product without a chain.
void add_chain(const systems::System& system, const std::vector<ChainStep>& chain,
               report::ChartPage& page);

}  // namespace flatline::study
