#include "trace/time/month_names.hpp"

#include <array>
#include <string>
#include <utility>

#include "trace/time/decimal.hpp"

namespace flatline::trace {
namespace {

// The first letters of each month in English, German, Dutch, French, Spanish, Italian, Portuguese
// and Romanian, in lower case. "juin" and "juil" are told apart by their fourth letter.
constexpr std::array<std::pair<std::string_view, int>, 41> kMonthNames{{{"jan", 1},
                                                                        {"ene", 1},
                                                                        {"gen", 1},
                                                                        {"feb", 2},
                                                                        {"fev", 2},
                                                                        {"f\xc3\xa9v", 2},
                                                                        {"mar", 3},
                                                                        {"mrz", 3},
                                                                        {"mrt", 3},
                                                                        {"m\xc3\xa4r", 3},
                                                                        {"apr", 4},
                                                                        {"abr", 4},
                                                                        {"avr", 4},
                                                                        {"may", 5},
                                                                        {"mai", 5},
                                                                        {"mei", 5},
                                                                        {"mag", 5},
                                                                        {"jun", 6},
                                                                        {"juin", 6},
                                                                        {"giu", 6},
                                                                        {"jul", 7},
                                                                        {"juil", 7},
                                                                        {"lug", 7},
                                                                        {"aug", 8},
                                                                        {"ago", 8},
                                                                        {"ao\xc3\xbb", 8},
                                                                        {"sep", 9},
                                                                        {"set", 9},
                                                                        {"oct", 10},
                                                                        {"okt", 10},
                                                                        {"ott", 10},
                                                                        {"out", 10},
                                                                        {"nov", 11},
                                                                        {"dec", 12},
                                                                        {"dez", 12},
                                                                        {"dic", 12},
                                                                        {"d\xc3\xa9\x63", 12},
                                                                        {"ian", 1},
                                                                        {"iun", 6},
                                                                        {"iul", 7},
                                                                        {"noi", 11}}};

}  // namespace

std::optional<std::int64_t> month_of(std::string_view word) {
  std::string lower(word.substr(0, 5));
  for (char& c : lower) c = small_letter(c);
  for (const auto& [name, month] : kMonthNames) {
    if (!lower.empty() && lower.front() == name.front() && lower.starts_with(name)) return month;
  }
  return std::nullopt;
}

}  // namespace flatline::trace
