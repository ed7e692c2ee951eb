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
  /// Each text is known by its place in the list. REQUIRES: none is empty.
  explicit TextFinder(const std::vector<std::string_view>& texts);

  /// Adds the place of a text for each time that it stands in the line.
  void find(std::string_view line, std::vector<std::size_t>& found) const;

 private:
  static constexpr std::uint32_t kEnds = 1U << 31;  // in a step: a text ends in that state

  std::array<std::uint8_t, 256> kinds_{};  // 0: in none of the texts
  std::uint32_t width_ = 1;
  std::vector<std::uint32_t> steps_;  // by state and kind: where the row of the next state begins
  std::vector<std::vector<std::size_t>> ends_;
};

}  // namespace flatline::trace
