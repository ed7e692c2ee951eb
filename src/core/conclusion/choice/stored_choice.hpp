#pragma once
// The choice that the page of a results folder shows.

#include <cstddef>
#include <optional>
#include <string>

namespace flatline::conclusion {

/// The cell that the page of a folder has chosen, if it has a page.
std::optional<std::size_t> stored_choice(const std::string& folder);

}  // namespace flatline::conclusion
