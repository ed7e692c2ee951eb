#pragma once
// Finds features with "enabled: false", whose settings Helm charts and roles still list.

#include <cstddef>
#include <map>
#include <optional>
#include <string>

#include "config/text.hpp"

namespace flatline::config {

/// The keys "enabled" and "enable" of one file that are false.
class Switches {
 public:
  /// REQUIRES: `text` outlives this object.
  explicit Switches(const Text& text);

  /// The word of the key that switches off this block, or one around it.
  [[nodiscard]] std::optional<std::size_t> around(std::size_t scope) const;
  /// The words of all such keys, by the block that each switches off.
  [[nodiscard]] const std::map<std::size_t, std::size_t>& all() const { return by_scope_; }
  /// The path of the key in this block, from the top of the file, as Text::find() takes it.
  [[nodiscard]] std::string path_of(std::size_t scope) const;
  /// The note that says what the key at this word keeps from being judged.
  [[nodiscard]] std::string note_on(std::size_t word) const;

 private:
  const Text& text_;
  std::map<std::size_t, std::size_t> by_scope_;
};

/// Whether the note is one of Switches::note_on().
bool tells_of_switch(const std::string& note);

/// Whether the key at this word is plainly false.
bool is_false(const Text& text, std::size_t key);

}  // namespace flatline::config
