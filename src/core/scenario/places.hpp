// Looks up a JSON pointer in a scenario: the value there, and the type that the schema expects.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "flatline/scenario/document.hpp"
#include "scenario/node.hpp"

namespace flatline::scenario {

/// Whether the value at this pointer is a whole number.
bool takes_count(std::string_view pointer);

/// Null if the tree has nothing there. The empty pointer gives `root`, which is a Node.
template <typename Tree>
Tree* node_at(Tree& root, std::string_view pointer) {
  Tree* at = &root;
  for (const std::string& segment : split_pointer(pointer).value_or(std::vector<std::string>{})) {
    const auto index = index_of(segment);
    const bool is_entry = at->kind == Kind::list && index && *index < at->members.size();
    at = is_entry ? &at->members[*index].value : at->find(segment);
    if (at == nullptr) break;
  }
  return at;
}

/// `resolved` with its section `name` as the user wrote it, and so without the defaults there.
std::string with_section_as_written(const std::string& resolved, const Document& written,
                                    const char* name);

}  // namespace flatline::scenario
