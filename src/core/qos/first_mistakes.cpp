#include "flatline/qos/first_mistakes.hpp"

#include <algorithm>

#include "base/sort_stretches.hpp"

namespace flatline::qos {

void FirstMistakes::keep(std::vector<Mistake>& kept, const Mistake& mistake) const {
  if (kept.size() >= limit_ && !(mistake < kept[limit_ - 1])) return;
  const std::size_t most = limit_ + limit_ / 16 + 1;
  if (kept.size() == kept.capacity() && kept.size() >= limit_ / 2) kept.reserve(most);
  kept.push_back(mistake);
  if (kept.size() == limit_ || kept.size() == most) settle(kept);
}

// Leaves the first `limit_`, in order. One pair's mistakes come in order, so most need no sorting.
void FirstMistakes::settle(std::vector<Mistake>& kept) const {
  sort_stretches(std::span(kept));
  kept.resize(std::min(kept.size(), limit_));
}

void FirstMistakes::merge(const FirstMistakes& other) {
  for (std::size_t row = 0; row < other.rows_.size(); ++row) {
    for (const Mistake& mistake : other.rows_[row]) add(row, mistake);
  }
}

std::vector<Mistake> FirstMistakes::of(std::size_t row) const {
  if (limit_ == 0) return {};
  std::vector<Mistake> sorted = rows_[row];
  settle(sorted);
  return sorted;
}

}  // namespace flatline::qos
