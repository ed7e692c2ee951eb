#pragma once
// The sentence in which a log tells of a heartbeat: its fixed words, and where sender and number
// stand in it.

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace flatline::trace {

/// A word of a text, with the key in front of it if it has one: "seq=8123", "from: worker-17",
/// msg="all is well".
struct Word {
  std::string_view key, text;
};
/// Splits a text into words, without the marks around them.
void split_words(std::string_view text, std::vector<Word>& out);

/// Whether a text speaks of a heartbeat that came, not of one that is missed or sent.
bool tells_of_heartbeat(std::string_view text);
/// Whether it tells of anything that did not come or work.
bool tells_of_failure(std::string_view text);
/// Whether it says that something works, as the line of a loop does.
bool tells_of_life(std::string_view text);
/// Whether it speaks of heartbeats at all.
bool speaks_of_heartbeats(std::string_view text);

class Phrase {
 public:
  /// The sentence that most texts about heartbeats have in common; if next to none speaks of
  /// heartbeats, the one of most texts. Nothing if no sentence makes up a good part of them.
  static std::optional<Phrase> learn(std::span<const std::string_view> texts);

  /// What the texts fill in, by the key or by the word before it: "seq", "from".
  [[nodiscard]] const std::vector<std::string>& names() const { return names_; }
  /// Whether the sentence speaks of heartbeats.
  [[nodiscard]] bool speaks() const { return speaks_; }
  /// How many of the texts that learn() was given have it.
  [[nodiscard]] std::size_t count() const { return count_; }
  /// Adds what stands there in `text` to `fields`, empty where it has none; false, and nothing
  /// added, if it is another sentence.
  bool match(std::string_view text, std::vector<std::string_view>& fields);
  /// The sentence for people: "heartbeat from * seq=*".
  [[nodiscard]] std::string text() const;

 private:
  std::vector<std::string> words_;  // without keys; empty: anything
  std::vector<std::string> keys_;   // in any order, any may be missing
  std::vector<std::string> names_;
  bool speaks_ = false;
  bool may_go_on_ = false;  // numbers may follow its last word
  std::size_t count_ = 0;
  std::vector<Word> found_;
};

}  // namespace flatline::trace
