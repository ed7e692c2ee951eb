#pragma once
// Results folders that were begun with a product. answer.hpp has what holds for every folder.

#include <string>

#include "product_study/load.hpp"

namespace flatline::study {

/// The scenario or product to load for this folder. A name such as "nomad" meant another product in
/// the first edition, and still does for a folder from then.
std::string as_begun(const std::string& given, const std::string& folder);
/// Loads that. If the same command began the folder while the product assumed other faults, the
/// scenario keeps those faults, so that the work can go on.
loading::LoadedScenario load_as_begun(const std::string& given, const std::string& folder,
                             loading::Overrides overrides);

}  // namespace flatline::study
