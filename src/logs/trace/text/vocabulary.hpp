#pragma once
// The lists of words in words.txt: names of columns, states, words of logs.

#include <atomic>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/built_in.hpp"

namespace flatline::trace {

/// One list, by its name in words.txt. REQUIRES: the file has that list.
class WordList {
 public:
  constexpr WordList(const char* name)  // NOLINT(google-explicit-constructor)
      : name_(name) {}

  /// The index of the entry that equals `text`. Case is ignored, and so are blanks, "_", "-" and
  /// "." after the first character.
  [[nodiscard]] std::optional<int> place_of(std::string_view text) const;
  [[nodiscard]] bool has(std::string_view text) const { return place_of(text).has_value(); }
  /// Whether `text` contains an entry. A "_" in an entry matches a word boundary.
  [[nodiscard]] bool is_within(std::string_view text) const;
  /// All entries, in the order of the file. A quoted entry keeps its case and its blanks.
  [[nodiscard]] std::vector<std::string> texts() const;

  struct Entries;

 private:
  [[nodiscard]] const Entries& entries() const;

  std::string_view name_;
  mutable std::atomic<const Entries*> entries_ = nullptr;
};

/// The files of the folder embedded/. The build writes this function.
std::span<const BuiltInFile> embedded_files();

}  // namespace flatline::trace
