#pragma once
// Forms that are known and not read: what they are called, and what to use in their place.

#include <optional>
#include <span>
#include <string_view>

namespace flatline::trace {

struct ForeignForm {
  std::string_view name;     ///< "an SQL dump"
  std::string_view instead;  ///< The command or option that gives a form that is read.
  bool is_sure = false;      ///< Its rows may look like others, but never are.
};
std::optional<ForeignForm> foreign_form(std::span<const std::string_view> lines);

}  // namespace flatline::trace
