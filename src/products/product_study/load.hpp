#pragma once
// From a file or a product, and Overrides (input_file.hpp), to a validated scenario.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "flatline/scenario/scenario.hpp"
#include "loading/input_file.hpp"
#include "loading/loading.hpp"
#include "report/answer.hpp"
#include "systems/system.hpp"

namespace flatline::study {

/// The product whose scenario it is, as it was set.
std::optional<systems::System> product_of(const loading::LoadedScenario& loaded);
/// Makes it the scenario of that product, or of none.
loading::LoadedScenario with_product(loading::LoadedScenario loaded, std::optional<systems::System> system);

/// Options for read_scenario: recorded durations and round trips are read with the trace room.
scenario::ReadOptions read_options();

/// `path`: "-" is stdin. The name or the file of a product gives its scenario; what --set and
/// --axis say of its own settings goes to the product. Throws Failure: 4 if the file cannot be
/// read, 2 for a bad --set or --axis, 3 for a bad scenario.
loading::LoadedScenario load(const std::string& path, const loading::Overrides& overrides);
/// The same for a product.
loading::LoadedScenario load(const systems::System& product, loading::Overrides overrides);

/// The same for a scenario that is in no file, such as that of a fit. `files`: what it draws from.
/// `name` stands for its path in problems. `system`: the product that watches there.
loading::LoadedScenario load_text(const std::string& text, const std::string& name,
                         const std::vector<report::SideFile>& files, const loading::Overrides& overrides,
                         std::optional<systems::System> system = std::nullopt);

}  // namespace flatline::study
