#pragma once
// YAML and JSON as their parsers see them.

#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

namespace flatline::config {

struct Node {
  enum class Kind : std::uint8_t { scalar, list, mapping };
  /// `literal` is a block behind "|"; `folded` is one behind ">".
  enum class Style : std::uint8_t { plain, quoted, literal, folded };

  Kind kind = Kind::scalar;
  Style style = Style::plain;
  std::string text;
  std::string tag;  ///< One that leaves the value to somebody else: "!Ref".
  int line = 1, last_line = 1;
  /// Among Tree::nodes; keys and values take turns. An alias is the node of its anchor.
  std::vector<std::size_t> children;
  bool is_aliased = false;
};

struct Tree {
  std::vector<Node> nodes;
  std::vector<std::size_t> documents;  ///< Empty if the text is neither YAML nor JSON.
  bool is_json = false;
  std::string error;  ///< What the parser of YAML said, if it failed.
  int error_line = 0;
  int too_deep_at = 0, too_large_at = 0;  ///< The line at which a limit was passed; 0: none was.

  [[nodiscard]] bool is_read() const { return !documents.empty(); }
};

/// In lower case, and without the ending of a template.
std::string rendered_name(std::string_view file);
/// Whether the file's name has one of these endings, even with that of a template behind it.
bool has_ending(std::string_view file, std::initializer_list<std::string_view> endings);

Tree parse_json(std::string_view content);
/// Other syntaxes can be valid YAML by accident. They give no documents.
Tree parse_yaml(std::string_view content);
/// As JSON or else as YAML, unless the name of the file speaks against both.
Tree parse_tree(std::string_view content, std::string_view file);

}  // namespace flatline::config
