#pragma once
// The functions that the core needs from the groups `products` and `logs`. Those groups define
// them, above all in product_study/product_add_on.cpp. For the core alone, without_add_ons.cpp
// does.

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "loading/loading.hpp"
#include "results/row_batches.hpp"
#include "results/source.hpp"
#include "sweep/control.hpp"

namespace flatline::loading::add_on {

// The group `products`.

bool is_product_name(const std::string& name);

/// Loads a file, a shipped scenario or a product. With a results `folder`, a product is loaded as
/// it was when the work there began. Throws Failure.
LoadedScenario load(const std::string& given, const Overrides& overrides,
                    const std::string& folder = {});

/// The state that counts as the verdict of the product behind these results; empty if they are not
/// a product's.
std::string verdict_state(const results::Source& source);

/// The pause that each setting of a product survives.
struct Survival {
  std::function<std::string(std::int64_t cell)> text;
  /// The same rows with the column "survives_s". REQUIRES: this outlives the result.
  std::function<results::TableLots(const results::TableLots&)> beside;
  std::string left_out;  ///< A sentence if `beside` leaves cells out.
};
/// Nothing unless the folder holds a simulation of a product.
std::optional<Survival> survival_in(const std::string& folder);

/// The longest pause, in seconds, after which the first detector or the protocol makes no false
/// alarm in this state. Nothing if that is unknown. Throws Failure(kInterrupted).
std::optional<double> pause_survived(const scenario::Scenario& scenario, const std::string& state,
                                     const sweep::Control& control);

// The group `logs`.

/// Reads the files that a scenario names: recorded durations and round trips.
scenario::ReadOptions file_readers();

/// Whether `flatline fit` takes the file.
bool is_recording(const std::string& path);

}  // namespace flatline::loading::add_on
