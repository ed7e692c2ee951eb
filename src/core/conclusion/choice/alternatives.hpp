#pragma once
// Gathers the settings that a reader weighs against the choice.

#include "conclusion/conclusion.hpp"

namespace flatline::conclusion {

Alternatives alternatives_of(const Conclusion& conclusion);

}  // namespace flatline::conclusion
