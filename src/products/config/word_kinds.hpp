#pragma once
// Classifies and normalises single words by their spelling.

#include <cstddef>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "config/text.hpp"

namespace flatline::config {

bool is_one_of(std::string_view word, std::initializer_list<std::string_view> words);

/// The word in lower case, without the dashes of a flag or the -D of a JVM.
std::string name_of(std::string_view word);

/// Whether a name in code may have this character: a letter, a digit or an underscore.
bool belongs_to_name(char c);

/// The number of such characters at the start of `code`.
std::size_t size_of_name(std::string_view code);

/// "url" of "self.url".
std::string_view last_part(std::string_view path);

/// The key as a condition names it: the last part of a path, or "?name" in a URI.
std::string last_key(const Word& word);

/// Lower case without separators, so that "tickTime", "tick-time" and "TICK_TIME" are equal.
std::string letters_of(std::string_view name);

/// Whether the word at this index is a name whose value stands under another key of its block, as
/// in {name: A, value: 1}, {ParameterKey: A, ParameterValue: 1} and {path: /a, value: 1}.
bool is_name_of_entry(const std::vector<Word>& words, std::size_t at);

/// Whether the word at this index names a value, a block or a statement.
bool is_key(const std::vector<Word>& words, std::size_t at);

/// Whether a template or a shell fills in a part of the word.
bool has_variable(std::string_view word);

/// Whether the word is common in English sentences, and does not occur in configurations.
bool is_english(const Word& word);

/// Whether a key of this name holds text for people: "description".
bool holds_prose(std::string_view name);

/// Whether a key of this name holds the command line of a container.
bool holds_flags(std::string_view name);

/// Whether the text begins with a directive of Helm that inserts a whole block.
bool inserts_block(std::string_view text);

/// The 8 of "{{ toYaml . | nindent 8 }}".
std::optional<int> indent_asked_by(std::string_view piece);

}  // namespace flatline::config
