#pragma once
// Formats that flatline recognises but does not read: their names, and what to use instead.

#include <optional>
#include <span>
#include <string_view>

namespace flatline::trace {

struct ForeignForm {
  std::string_view name;     ///< "an SQL dump"
  std::string_view instead;  ///< The command or option that gives a readable format.
  bool is_sure = false;      ///< Refused even if its rows look like a readable table.
};
std::optional<ForeignForm> foreign_form(std::span<const std::string_view> lines);

}  // namespace flatline::trace
