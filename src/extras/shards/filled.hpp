#pragma once
// Texts with places to fill in, for scripts that read in the source as they come out.

#include <map>
#include <string>
#include <string_view>

namespace flatline::study {

/// `text` with each @name@ replaced by its value. A line with a place whose value is empty is left
/// out.
std::string filled(std::string_view text, const std::map<std::string, std::string>& values);

}  // namespace flatline::study
