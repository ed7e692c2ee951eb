#pragma once
// Finds where a name begins that may have several words and an address: "Mail Server (192.0.2.9)".

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace flatline::trace {

struct WholeName {
  std::string text;
  std::size_t begin = 0;  ///< In the line.
};

/// The name that ends at `end`, and begins at `from` or later. Nothing if it is a single word.
std::optional<WholeName> whole_name(std::string_view line, std::size_t from, std::size_t end);

}  // namespace flatline::trace
