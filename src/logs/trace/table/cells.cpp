// Interprets one cell of a table: as missing, as success or failure, as a count or as a duration.

#include "trace/table/cells.hpp"

#include <algorithm>

#include "base/text.hpp"
#include "trace/text/vocabulary.hpp"
#include "trace/text/wrappers.hpp"

namespace flatline::trace {
namespace {

const WordList kBlankCells("cell missing"), kSuccessCells("cell success");
const WordList kFailureCells("cell failure"), kFailureEnds("cell failure within");
const WordList kBadResults("cell bad result");

// "0:05:42.5", or "05:42" if the unit of its last part is known.
std::optional<std::int64_t> length_of_clock(std::string_view clock, const LengthField& field) {
  const auto colons = std::count(clock.begin(), clock.end(), ':');
  if (colons > 2 || (colons == 1 && !field.clock_unit)) return std::nullopt;
  std::int64_t sum = 0;
  for (Duration unit = colons == 1 ? *field.clock_unit : seconds(1);; unit = unit * 60) {
    const std::size_t colon = clock.rfind(':');
    const std::string_view part = clock.substr(colon + 1);
    // .NET writes "1.02:03:04" for a day and more.
    if (colon == std::string_view::npos && part.find('.') != std::string_view::npos) {
      const auto days = times_unit(part.substr(0, part.find('.')), {}, hours(24));
      const auto rest = times_unit(part.substr(part.find('.') + 1), {}, unit);
      return days && rest ? std::optional(sum + *days + *rest) : std::nullopt;
    }
    const auto ns = times_unit(part, {part.find(',') == std::string_view::npos ? '.' : ','}, unit);
    if (!ns) return std::nullopt;
    sum += *ns;
    if (colon == std::string_view::npos) return sum;
    clock = clock.substr(0, colon);
  }
}

}  // namespace

bool is_blank_cell(std::string_view cell) {
  return cell.find_first_not_of('-') == std::string_view::npos || kBlankCells.has(cell);
}

bool is_missing(std::string_view cell) {
  return is_blank_cell(cell) || kFailureCells.has(cell);
}

bool is_http_code(std::string_view cell, std::string_view first) {
  return cell.size() == 3 && first.find(cell.front()) != std::string_view::npos &&
         std::all_of(cell.begin(), cell.end(), is_digit);
}

bool says_success(std::string_view cell) {
  return is_http_code(cell, "2") || kSuccessCells.has(cell);
}

bool says_failure(std::string_view cell) {
  constexpr std::size_t kLongestEnd = 11;
  cell = cell.substr(0, cell.find(" ("));
  return !cell.empty() && !is_digit(cell.back()) &&
         (kFailureCells.has(cell) ||
          kFailureEnds.is_within(cell.substr(cell.size() - std::min(cell.size(), kLongestEnd))));
}

bool is_bad_result(std::string_view cell) {
  return says_failure(cell) || kBadResults.has(cell);
}

std::optional<std::int64_t> read_whole(std::string_view cell, NumberStyle style) {
  if (cell.starts_with('#')) cell.remove_prefix(1);
  if (cell.starts_with("icmp_seq=")) cell.remove_prefix(9);
  NumberRoom room;
  const Decimal read = read_decimal(plain_number(cell, style, room), Unit{});
  if (read.status != DecimalStatus::good || read.rounded || read.ns < 0) return std::nullopt;
  return read.ns;
}

std::optional<std::int64_t> length_in(std::string_view cell, const LengthField& field) {
  if (field.unit) {
    if (const auto bare = times_unit(cell, field.style, *field.unit)) return bare;
  }
  if (cell.empty() || cell.front() == 'P') {
    const Result<Duration> iso = parse_duration(cell);
    return iso ? std::optional(iso.value().ns) : std::nullopt;
  }
  std::int64_t sum = 0;
  while (!cell.empty()) {
    const std::string_view number = cell.substr(0, cell.find_first_not_of("0123456789.,:"));
    cell = trimmed(cell.substr(number.size()));
    const std::string_view word = cell.substr(0, cell.find_first_of("0123456789., "));
    cell.remove_prefix(std::min(cell.size(), cell.find_first_not_of(".,\t ", word.size())));
    const auto unit = unit_word(word);
    const auto part =
        number.find(':') != std::string_view::npos && word.empty() ? length_of_clock(number, field)
        : unit ? times_unit(number, style_of({&number, 1}, false, field.style.point == '.'), *unit)
               : std::nullopt;
    if (!part || *part > kLongestTime.ns - sum) return std::nullopt;
    sum += *part;
  }
  return sum;
}

}  // namespace flatline::trace
