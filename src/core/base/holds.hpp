#pragma once
// std::ranges::contains, which C++20 lacks.

#include <algorithm>
#include <vector>

namespace flatline {

template <typename Item>
bool holds(const std::vector<Item>& items, const Item& item) {
  return std::find(items.begin(), items.end(), item) != items.end();
}

}  // namespace flatline
