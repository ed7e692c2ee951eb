#include "flatline/qos/first_mistakes.hpp"

#include <algorithm>

namespace flatline::qos {

void FirstMistakes::keep(std::vector<Mistake>& kept, const Mistake& mistake) const {
  if (kept.size() < limit_) {
    // Only a full list needs to know its last.
    kept.push_back(mistake);
    if (kept.size() < limit_) return;
    // One pair's mistakes come in order, so backwards they are a heap already.
    std::reverse(kept.begin(), kept.end());
    if (!std::is_heap(kept.begin(), kept.end())) std::make_heap(kept.begin(), kept.end());
  } else if (mistake < kept.front()) {
    std::pop_heap(kept.begin(), kept.end());
    kept.back() = mistake;
    std::push_heap(kept.begin(), kept.end());
  }
}

void FirstMistakes::merge(const FirstMistakes& other) {
  for (std::size_t row = 0; row < other.rows_.size(); ++row) {
    // A heap has its earliest last, and these keep the others out.
    const std::vector<Mistake>& theirs = other.rows_[row];
    for (auto mistake = theirs.rbegin(); mistake != theirs.rend(); ++mistake) add(row, *mistake);
  }
}

std::vector<Mistake> FirstMistakes::of(std::size_t row) const {
  if (limit_ == 0) return {};
  std::vector<Mistake> sorted = rows_[row];
  std::sort(sorted.begin(), sorted.end());
  return sorted;
}

}  // namespace flatline::qos
