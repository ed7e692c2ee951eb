// Finds the cells of CSV that a spreadsheet would run as formulas. An apostrophe guards them.
#include "base/formula_guard.hpp"

#include "base/words.hpp"

namespace flatline {
namespace {

// "-5", "+1e-09", "-1m30s", "-inf", or a sign alone.
bool is_signed_amount(std::string_view text) {
  if (text.size() == 1 || text == "-inf") return true;
  if (!is_digit(text[1]) && text[1] != '.') return false;
  for (std::size_t i = 1; i < text.size(); ++i) {
    const char c = text[i];
    const bool is_exponent = (c == '+' || c == '-') && text[i - 1] == 'e' && is_digit(text[i - 2]);
    if (!is_digit(c) && (c < 'a' || c > 'z') && c != '.' && c != '%' && !is_exponent) return false;
  }
  return true;
}

}  // namespace

// Leading apostrophes are skipped. So text such as '=x gets a guard too, and a reader can always
// tell the guard from the text's own apostrophes.
bool needs_guard(std::string_view text) {
  while (text.starts_with('\'')) text.remove_prefix(1);
  if (text.empty()) return false;
  const char first = text.front();
  if (first == '+' || first == '-') return !is_signed_amount(text);
  return first == '=' || first == '@' || first == '\t' || first == '\r';
}

std::string_view without_guard(std::string_view cell) {
  return cell.starts_with('\'') && needs_guard(cell) ? cell.substr(1) : cell;
}

}  // namespace flatline
