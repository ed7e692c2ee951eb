#pragma once
// One pattern of alarm_words.hpp, taken apart.

#include <string>
#include <string_view>
#include <vector>

#include "flatline/trace/alarm_words.hpp"

namespace flatline::trace {

class SignMatcher {
 public:
  /// REQUIRES: problem_of_pattern() has nothing against it.
  explicit SignMatcher(const SignPattern& pattern);

  [[nodiscard]] Sign sign() const { return sign_; }
  /// The longest text that must stand in a line.
  [[nodiscard]] std::string_view anchor() const;
  /// Adds what the line says of each node, and where it begins to say so; false if the pattern does
  /// not fit.
  bool match(std::string_view line, std::size_t& begin, std::vector<SignSeen>& seen) const;

 private:
  enum class Hole : std::uint8_t { none, node, nodes, id, zone };
  /// Text with a hole behind it or none.
  struct Piece {
    std::string text;
    Hole hole = Hole::none;
  };
  /// Pieces that stand close together. Anything may stand before them.
  using Run = std::vector<Piece>;
  struct Caught {
    std::string node;
    std::vector<std::string_view> nodes;
    std::string_view id, zone;
  };

  static bool match_at(const Run& run, std::string_view line, std::size_t& at, Caught& caught);
  /// Looks from `at` on; the run stands from `begin` to `at` then.
  static bool match_run(const Run& run, std::string_view line, std::size_t& begin, std::size_t& at,
                        Caught& caught);
  static void keep(Hole hole, std::string_view text, Caught& caught);
  void add(const Caught& caught, std::vector<SignSeen>& seen) const;

  friend std::optional<Problem> problem_of_pattern(const SignPattern& pattern);
  struct Parsed {
    std::vector<Run> once, each;
    bool at_front = false, is_self = false, is_of_above = false;
    std::int64_t ago_ns = 0;
    std::string problem, expected;
  };
  static Parsed parse(std::string_view text);
  /// Takes off what stands at the ends of a pattern and matches no text.
  static void take_ends(std::string_view& text, Parsed& out);

  Sign sign_;
  std::vector<Run> once_, each_;  // `each_` is looked for behind `once_`, again and again
  bool at_front_ = false, is_self_ = false;
  std::int64_t ago_ns_ = 0;
};

}  // namespace flatline::trace
