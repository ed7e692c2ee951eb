#pragma once
// Parses YAML and JSON configurations into a tree of scalars, lists and mappings.

#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

#include "config/scanner.hpp"

namespace flatline::config {

struct Node {
  enum class Kind : std::uint8_t { scalar, list, mapping };
  /// `literal` is a block behind "|"; `folded` is one behind ">".
  enum class Style : std::uint8_t { plain, quoted, literal, folded };

  Kind kind = Kind::scalar;
  Style style = Style::plain;
  std::string text;
  std::string tag;  ///< Set only for a tag that computes the value elsewhere: "!Ref".
  int line = 1, last_line = 1;
  /// Indices into Tree::nodes. In a mapping, keys and values alternate. An alias has the index of
  /// its anchor's node.
  std::vector<std::size_t> children;
  bool is_aliased = false;
};

struct Tree {
  std::vector<Node> nodes;
  std::vector<std::size_t> documents;  ///< Empty if the text is neither YAML nor JSON.
  bool is_json = false;
  std::string error;  ///< The message of the YAML parser, if it failed.
  int error_line = 0;
  int too_deep_at = 0, too_large_at = 0;  ///< The line at which a limit was exceeded, or 0.

  [[nodiscard]] bool is_read() const { return !documents.empty(); }
};

/// The file's name in lower case, without a template's ending such as ".j2".
std::string rendered_name(std::string_view file);
/// Whether the file's name has one of these endings. A template's ending after it is ignored.
bool has_ending(std::string_view file, std::initializer_list<std::string_view> endings);

Tree parse_json(std::string_view content);
/// Text in another syntax can be valid YAML by accident. Such text gives no documents.
Tree parse_yaml(std::string_view content);
/// Tries JSON and then YAML, unless the file's ending rules out both.
Tree parse_tree(std::string_view content, std::string_view file);

struct TreeWords {
  Scanned scanned;
  std::vector<Embedded> embedded;
  int too_large_at = 0;  ///< The line at which aliases exceeded the size limit, or 0.
};

/// Expands aliases and merges. The last of two equal keys wins. A string that holds a configuration
/// is read as one. `content` is the source of the tree.
TreeWords tree_to_words(const Tree& tree, std::string_view content);

}  // namespace flatline::config
