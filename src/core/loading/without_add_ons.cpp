// Implements loading/add_ons.hpp for the core alone, which knows no product and reads no recording.

#include "loading/add_ons.hpp"
#include "loading/shipped.hpp"

namespace flatline::loading {

bool add_on::is_product_name(const std::string& /*name*/) {
  return false;
}

LoadedScenario add_on::load(const std::string& given, const Overrides& overrides,
                            const std::string& /*folder*/) {
  return load_file(read_scenario_file(found_file(given)), overrides);
}

std::string add_on::verdict_state(const results::Source& /*source*/) {
  return "";
}

std::optional<add_on::Survival> add_on::survival_in(const std::string& /*folder*/) {
  return std::nullopt;
}

std::optional<double> add_on::pause_survived(const scenario::Scenario& /*scenario*/,
                                             const std::string& /*state*/,
                                             const sweep::Control& /*control*/) {
  return std::nullopt;
}

// Without readers, a scenario that names a file is refused.
scenario::ReadOptions add_on::file_readers() {
  return {};
}

bool add_on::is_recording(const std::string& /*path*/) {
  return false;
}

}  // namespace flatline::loading
