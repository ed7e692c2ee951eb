#pragma once
// Finds which of many texts stand in a line, in one pass (Aho and Corasick, 1975).

#include <array>
#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

namespace flatline::trace {

class TextFinder {
 public:
  /// Each text is identified by its index. REQUIRES: none is empty.
  explicit TextFinder(const std::vector<std::string_view>& texts);

  /// Appends the index of a text for each of its occurrences in the line.
  void find(std::string_view line, std::vector<std::size_t>& found) const;

 private:
  // A flag in a step: a text ends in the next state.
  static constexpr std::uint32_t kEnds = 1U << 31;

  std::array<std::uint8_t, 256> kinds_{};  // the class of each byte; 0: in none of the texts
  std::uint32_t width_ = 1;
  std::vector<std::uint32_t> steps_;  // by state and kind: where the row of the next state begins
  std::vector<std::vector<std::size_t>> ends_;
};

}  // namespace flatline::trace
