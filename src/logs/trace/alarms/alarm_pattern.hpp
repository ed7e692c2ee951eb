#pragma once
// Matches log lines against one pattern of alarm_words.hpp, such as "{node} is DOWN".

#include <string>
#include <string_view>
#include <vector>

#include "trace/alarms/alarm_words.hpp"

namespace flatline::trace {

class SignMatcher {
 public:
  /// REQUIRES: problem_of_pattern() accepts the pattern.
  explicit SignMatcher(const SignPattern& pattern);

  [[nodiscard]] Sign sign() const { return sign_; }
  /// The longest fixed text of the pattern. Every matching line contains it.
  [[nodiscard]] std::string_view anchor() const;
  /// Adds a sign for each node that the line names, and sets `begin` to where the match begins.
  /// False if the pattern does not match.
  bool match(std::string_view line, std::size_t& begin, std::vector<SignSeen>& seen) const;

 private:
  enum class Placeholder : std::uint8_t { none, node, name, member, nodes, id, zone };
  /// Fixed text, and the placeholder that follows it, if any.
  struct Piece {
    std::string text;
    Placeholder placeholder = Placeholder::none;
  };
  /// Adjacent pieces. Any text may precede a run.
  using Run = std::vector<Piece>;
  struct Captures {
    std::string node;
    std::vector<std::string_view> nodes;
    std::string_view id, zone;
  };

  bool match_at(const Run& run, std::string_view line, std::size_t& at, Captures& captures) const;
  /// Searches from `at` on. On success the run lies from `begin` to `at`.
  bool match_run(const Run& run, std::string_view line, std::size_t& begin, std::size_t& at,
                 Captures& captures) const;
  static void keep(Placeholder placeholder, std::string_view text, Captures& captures);
  void add(const Captures& captures, std::vector<SignSeen>& seen) const;

  friend bool names_a_node(std::string_view pattern);
  friend std::optional<Problem> problem_of_pattern(const SignPattern& pattern);
  struct Parsed {
    std::vector<Run> once, each;
    bool at_front = false, is_self = false, is_of_above = false;
    std::int64_t ago_ns = 0;
    std::string problem, expected;
  };
  static Parsed parse(std::string_view text);
  /// Removes the markers at both ends of a pattern that match no text, such as {self} and {10s
  /// ago}.
  static void take_ends(std::string_view& text, Parsed& out);

  Sign sign_;
  std::vector<Run> once_, each_;  // `each_` is matched repeatedly behind `once_`
  bool at_front_ = false, is_self_ = false;
  Author author_;
  std::int64_t ago_ns_ = 0;
};

}  // namespace flatline::trace
