#pragma once
// What a single word tells by the way it is written.

#include <cstddef>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>

#include "flatline/config/text.hpp"

namespace flatline::config {

bool is_one_of(std::string_view word, std::initializer_list<std::string_view> words);

/// As Word::name.
std::string name_of(std::string_view word);

/// Whether a name in code may have this character: a letter, a digit or an underscore.
bool belongs_to_name(char c);

/// How many such characters begin the code.
std::size_t size_of_name(std::string_view code);

/// "url" of "self.url".
std::string_view last_part(std::string_view path);

/// The key as a condition names it: the last part of a path, or "?name" in a URI.
std::string last_key(const Word& word);

/// The same for "tickTime", "tick-time" and "TICK_TIME".
std::string letters_of(std::string_view name);

/// Whether a template or a shell fills in a part of it.
bool has_variable(std::string_view word);

/// Whether it is a word that sentences have and configurations do not.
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
