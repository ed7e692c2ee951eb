#pragma once
// Why a folder of results does not fit a plan.

#include <string>

#include "sweep/plan.hpp"

namespace flatline::folders {

/// What is other there than in `plan`: "/seed is 1 there and 2 here"; empty if nothing can be
/// named.
std::string what_differs(const std::string& folder, const sweep::Plan& plan);

}  // namespace flatline::folders
