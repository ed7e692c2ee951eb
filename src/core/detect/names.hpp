#pragma once
// Detectors by a word that is not quite their name.

#include <string>
#include <string_view>
#include <vector>

namespace flatline::detect {

/// Whom one may mean who asks for `name`: the nearest name, and those that hold the word or are
/// held by it ("phi": phi_normal, phi_exponential ...). Empty if there is none.
std::vector<std::string> detectors_like(std::string_view name);

}  // namespace flatline::detect
