#pragma once
// The time that the lines of logs cover. Outlying timestamps do not change it.

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>

namespace flatline::trace {

class Coverage {
 public:
  /// The instant of the next line. It is left out if it lies far from both of its neighbours.
  void add_in_order(std::int64_t ns);
  /// Call it after the last add_in_order(), to judge the first and the last line.
  void end_order();
  /// An instant that counts wherever it lies, because an alarm has it.
  void add_sure(std::int64_t ns);
  /// Adds all of `other`, with each instant moved by `placed`.
  void take(const Coverage& other, const std::function<std::int64_t(std::int64_t)>& placed);

  [[nodiscard]] std::int64_t lines() const { return lines_; }
  [[nodiscard]] bool is_newest_first() const { return steps_back_ > 3 * steps_on_; }

  struct Span {
    std::int64_t first = 0, last = 0;
    std::int64_t length = 0;       ///< Without gaps of more than a year.
    std::int64_t strays = 0;       ///< Lines whose stamps were left out.
    std::int64_t empty = 0;        ///< The part of `length` in gaps of more than five weeks.
    std::int64_t longest_gap = 0;  ///< Between lines that are no outliers.
    /// If the log has lines at a steady pace but for long holes: their time, and the usual gap.
    std::int64_t holes = 0, usual_gap = 0;
  };
  [[nodiscard]] Span span() const;

 private:
  struct Stretch {
    std::int64_t first = 0, last = 0, lines = 0;
    bool is_sure = false;
  };
  void add(const Stretch& stretch);
  [[nodiscard]] std::int64_t empty_in(const Span& span) const;
  void find_holes(Span& span) const;
  void settle(std::int64_t ns, bool is_stray);

  struct Gaps {
    std::int64_t count = 0, sum = 0, longest = 0;
  };

  std::map<std::int64_t, Stretch> days_;
  std::array<Gaps, 64> gaps_{};  // between neighbouring lines, by the binary digits of the length
  std::int64_t lines_ = 0, strays_ = 0, steps_on_ = 0, steps_back_ = 0, sure_ = 0;
  std::int64_t in_order_ = 0;                 // lines that add_in_order() got
  std::int64_t before_ = 0, pending_ = 0;     // the last two of them
  std::optional<std::int64_t> top_, second_;  // the first two, judged once the order is known
};

}  // namespace flatline::trace
