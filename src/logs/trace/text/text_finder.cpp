// Finds many texts in a line in one pass (Aho and Corasick, 1975). `steps_` is the automaton: it
// has a row for each prefix of a text, and a column for each byte that occurs in the texts.

#include "trace/text/text_finder.hpp"

namespace flatline::trace {

TextFinder::TextFinder(const std::vector<std::string_view>& texts) : ends_(1) {
  for (const std::string_view text : texts) {
    for (const char c : text) {
      std::uint8_t& kind = kinds_[static_cast<unsigned char>(c)];
      if (kind == 0) kind = static_cast<std::uint8_t>(width_++);
    }
  }
  steps_.resize(width_);
  for (std::size_t which = 0; which < texts.size(); ++which) {
    std::uint32_t row = 0;
    for (const char c : texts[which]) {
      const std::size_t step = row + kinds_[static_cast<unsigned char>(c)];
      if (steps_[step] == 0) {
        steps_[step] = static_cast<std::uint32_t>(steps_.size());
        steps_.resize(steps_.size() + width_);
        ends_.emplace_back();
      }
      row = steps_[step];
    }
    ends_[row / width_].push_back(which);
  }
  // Failure links: after a mismatch, continue from the longest suffix that is a prefix of some
  // text.
  std::vector<std::uint32_t> queue{0};
  std::vector<std::uint32_t> back(ends_.size(), 0);
  for (std::size_t q = 0; q < queue.size(); ++q) {
    const std::uint32_t row = queue[q];
    for (std::uint32_t kind = 1; kind < width_; ++kind) {
      const std::uint32_t next = steps_[row + kind];
      const std::uint32_t other = row == 0 ? 0 : steps_[back[row / width_] + kind];
      if (next == 0) {
        steps_[row + kind] = other;
        continue;
      }
      back[next / width_] = other;
      queue.push_back(next);
      const std::vector<std::size_t>& more = ends_[other / width_];
      ends_[next / width_].insert(ends_[next / width_].end(), more.begin(), more.end());
    }
  }
  for (std::uint32_t& step : steps_) step |= ends_[step / width_].empty() ? 0 : kEnds;
}

void TextFinder::find(std::string_view line, std::vector<std::size_t>& found) const {
  const std::uint32_t* const steps = steps_.data();
  std::uint32_t row = 0;
  for (const char c : line) {
    row = steps[row + kinds_[static_cast<unsigned char>(c)]];
    if ((row & kEnds) == 0) continue;
    row &= ~kEnds;
    const std::vector<std::size_t>& ends = ends_[row / width_];
    found.insert(found.end(), ends.begin(), ends.end());
  }
}

}  // namespace flatline::trace
