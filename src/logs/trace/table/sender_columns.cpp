#include "trace/table/sender_columns.hpp"

#include <map>
#include <set>

namespace flatline::trace {

bool are_numbered_names(const std::vector<std::string_view>& names) {
  constexpr std::size_t kNamesOfAKind = 20;
  std::set<std::string> kinds;
  for (const std::string_view name : names) {
    std::string kind(name);
    std::erase_if(kind, is_digit);
    kinds.insert(std::move(kind));
  }
  return kinds.size() * kNamesOfAKind <= names.size();
}

bool holds_addresses(const Contents& column) {
  return column.distinct > 1 && std::ranges::all_of(column.cells, [](std::string_view cell) {
           return std::ranges::count(cell, '.') == 3 &&
                  cell.find_first_not_of("0123456789.") == std::string_view::npos;
         });
}

bool tells_senders_apart(const Columns& all, std::size_t column) {
  const Contents& found = all[column];
  if (found.distinct < 2 || found.distinct * 3 > found.given() || found.is_stamp()) return false;
  const auto is_length = [](auto cell) { return length_in(cell, {}).has_value(); };
  if (!is_identifier(all.name(column)) &&
      (found.half(found.numbers) || found.half(all.count(column, is_length))))
    return false;
  std::map<std::string_view, std::size_t> last;
  std::size_t repeats = 0, at_once = 0;
  for (std::size_t row = 0; row < all.sample().size(); ++row) {
    const auto [at, is_new] = last.emplace(all.sample()[row][column], row);
    if (is_new) continue;
    at_once += row - at->second == 1 ? 1U : 0U;
    ++repeats;
    at->second = row;
  }
  // Senders take turns; states come in runs.
  return repeats > 0 && at_once * 4 < repeats;
}

}  // namespace flatline::trace
