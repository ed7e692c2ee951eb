#pragma once
// Months as people and programs write them.

#include <cstdint>
#include <optional>
#include <string_view>

namespace flatline::trace {

/// The month, from 1, whose name begins the word, in several languages: "Dec", "dezember".
std::optional<std::int64_t> month_of(std::string_view word);

}  // namespace flatline::trace
