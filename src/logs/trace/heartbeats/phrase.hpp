#pragma once
// The sentence in which a log reports a heartbeat: its fixed words, and the positions of the sender
// and the number.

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
/// Splits a text into words, without the punctuation around them.
void split_words(std::string_view text, std::vector<Word>& out);

/// Whether a text reports a received heartbeat, not a missed or a sent one.
bool tells_of_heartbeat(std::string_view text);
/// Whether it reports one that was sent, skipped or is still awaited.
bool tells_of_other_heartbeat(std::string_view text);
bool tells_of_failure(std::string_view text);
/// Whether a text says that something works, as the line of a shell loop does.
bool tells_of_life(std::string_view text);
/// Whether a text mentions heartbeats at all.
bool speaks_of_heartbeats(std::string_view text);

class Phrase {
 public:
  /// The most frequent sentence among the texts about heartbeats. If hardly any text mentions
  /// heartbeats, the most frequent one of all texts, or nothing if it covers less than half of
  /// them. A more frequent sentence of success also wins if the first reports no received
  /// heartbeat, or if the two stand in blocks of their own.
  static std::optional<Phrase> learn(std::span<const std::string_view> texts);

  /// The names of the variable parts, from the key or the preceding word: "seq", "from".
  [[nodiscard]] const std::vector<std::string>& names() const { return names_; }
  /// Whether the sentence speaks of heartbeats.
  [[nodiscard]] bool speaks() const { return speaks_; }
  /// Whether it was preferred to a sentence that speaks of heartbeats.
  [[nodiscard]] bool passes_over_others() const { return passes_over_others_; }
  /// Whether its fixed words tell of a failure.
  [[nodiscard]] bool is_failure() const;
  /// How many of the texts given to learn() have the sentence.
  [[nodiscard]] std::size_t count() const { return count_; }
  /// Appends the variable parts of `text` to `fields`; a missing one is empty. Returns false and
  /// appends nothing if `text` is another sentence.
  bool match(std::string_view text, std::vector<std::string_view>& fields);
  /// The sentence for people: "heartbeat from * seq=*".
  [[nodiscard]] std::string text() const;

 private:
  std::vector<std::string> words_;  // without keys; empty: anything
  std::vector<std::string> keys_;   // in any order, any may be missing
  std::vector<std::string> names_;
  bool speaks_ = false, passes_over_others_ = false;
  bool may_go_on_ = false;  // numbers may follow its last word
  std::size_t count_ = 0;
  std::vector<Word> found_;
  std::string plain_;  // the last text without its markup
};

}  // namespace flatline::trace
