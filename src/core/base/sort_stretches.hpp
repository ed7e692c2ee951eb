#pragma once
// Sorts values that come in a few sorted stretches. The engines take one pair after the other, so
// what they report about several pairs has that form.

#include <algorithm>
#include <functional>
#include <span>
#include <utility>
#include <vector>

namespace flatline {

/// A stable sort. Its time grows with the logarithm of the number of stretches.
template <typename Value, typename IsBefore = std::less<>>
void sort_stretches(std::span<Value> values, const IsBefore& is_before = {}) {
  std::vector<std::size_t> ends;
  for (auto end = values.begin(); end != values.end();) {
    end = std::is_sorted_until(end, values.end(), is_before);
    ends.push_back(static_cast<std::size_t>(end - values.begin()));
  }
  if (ends.size() < 2) return;
  std::vector<Value> spare(values.size());
  Value* from = values.data();
  for (Value* to = spare.data(); ends.size() > 1; std::swap(from, to)) {
    for (std::size_t i = 0, first = 0; i < ends.size(); i += 2) {
      const std::size_t middle = ends[i], last = ends[std::min(i + 1, ends.size() - 1)];
      std::merge(from + first, from + middle, from + middle, from + last, to + first, is_before);
      first = ends[i / 2] = last;
    }
    ends.resize((ends.size() + 1) / 2);
  }
  if (from != values.data()) std::copy(spare.begin(), spare.end(), values.begin());
}

}  // namespace flatline
