#pragma once
// Evaluates the conditions of a product's file, such as "tcpSocket & !type | type=tcp".
// docs/reference/CONFIGS.md has the syntax.

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "config/text.hpp"

namespace flatline::config {

/// `maybe`: it depends on a value that is not known, such as a variable.
enum class Truth : std::uint8_t { no, maybe, yes };

/// One part of a condition: "!a", "^a", "a,b=x,y" or "a>@b?3". It refers to the condition's text.
struct Term {
  explicit Term(std::string_view text);

  /// Whether this value of the key has the relation to `value`. REQUIRES: `value` names no key.
  [[nodiscard]] Truth accepts(std::string_view own) const;

  bool is_denied = false;
  bool is_around = false;              ///< The key stands in a block around.
  std::vector<std::string_view> keys;  ///< Any one of them will do.
  std::string_view relation, value;
};

/// All terms of a condition.
std::vector<Term> terms_of(std::string_view condition);

/// Whether the condition surely holds in the block.
bool holds(const Text& text, std::string_view condition, std::size_t scope = 0);
bool holds_any(const Text& text, const std::vector<std::string>& conditions, std::size_t scope = 0);

/// The words of the file that meet one of the condition's terms, if the condition holds.
std::vector<std::size_t> words_meeting(const Text& text, std::string_view condition);

struct MetKey {
  std::size_t word = 0;
  Truth truth = Truth::yes;
  std::string_view name = {};  ///< As the condition has it.
};

/// The keys that the first term names, if the condition holds in the block or may hold there.
std::vector<MetKey> keys_meeting(const Text& text, std::string_view condition, std::size_t scope);

/// The value of the key at this word, as a condition compares it.
std::string value_of_key(const Text& text, std::size_t key);

/// Whether the condition is "$ name", which asks for a container that starts this program.
bool names_program(std::string_view condition);

}  // namespace flatline::config
