// Finds the columns of a table that hold round-trip times. A column's name gives a hint, which a
// sample of its values must confirm: counters, timestamps and HTTP codes are ruled out.

#include "trace/table/round_trip_columns.hpp"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <map>
#include <numeric>
#include <set>
#include <tuple>
#include <utility>

#include "base/text.hpp"
#include "base/words.hpp"
#include "trace/text/vocabulary.hpp"

namespace flatline::trace {
namespace {

const WordList kTripWords("column round trip within"), kWeakTrips("column weak round trip");
const WordList kOtherNumbers("column other number within"), kSummaries("column summary within");
const WordList kMeans("column mean within"), kGauges("column gauge within");
const WordList kNodeDown("state down");

// What the name of a column says about round trips, from "none" to "surely".
enum class TripHint : std::uint8_t { other, summary, open, weak, word, whole };

TripHint hint_of(std::string_view name) {
  const std::string words = column_words(name), text = words + " " + std::string(name);
  if (kOtherNumbers.is_within(text)) return TripHint::other;
  if (kSummaries.is_within(text)) return TripHint::summary;
  if (rank_of(name, Meaning::round_trip)) return TripHint::whole;
  if (kWeakTrips.has(words)) return TripHint::weak;
  const bool is_address = std::ranges::count(name, '.') == 3 && is_digit(name.front());
  if (is_address || kTripWords.is_within(words)) return TripHint::word;
  const bool is_time = words.find("time") != std::string::npos || unit_of_lengths(name);
  return kGauges.is_within(words) && !is_time ? TripHint::other : TripHint::open;
}

// The lengths in the sample of one column. Numbers without a unit count as ms here.
struct TripSample {
  TripSample(const Columns& all, std::size_t column) : field{all.lengths(column)} {
    choose_style(all[column].cells);
    RoundTripField in_ms = field;
    in_ms.length.unit = field.length.unit.value_or(milliseconds(1));
    std::size_t damaged = 0, with_unit = 0;
    std::set<std::string_view> negative;  // A marker of failure has few values, an offset many.
    for (const std::string_view cell : all[column].cells) {
      const auto ns = in_ms.in(cell);
      if (ns.value_or(0) > 0 && *ns <= kLongestTrip.ns) values.push_back(*ns);
      with_unit += ns.value_or(0) > 0 && field.in(cell) ? 1U : 0U;
      damaged += !ns && !in_ms.is_lost(cell) ? 1U : 0U;
      if (cell.starts_with('-')) negative.insert(cell);
    }
    if ((damaged + all[column].stamps) * 10 > values.size() || negative.size() > 2) values.clear();
    if (values.empty()) return;
    has_unit = with_unit * 2 > values.size();
    std::vector<std::int64_t> sorted = values;
    std::sort(sorted.begin(), sorted.end());
    median = Duration{sorted[sorted.size() / 2]};
    fits_ms = median >= milliseconds(1) && median <= seconds(3) && sorted.back() > 1'000'000;
    std::int64_t step = in_ms.length.unit->ns;
    for (const std::int64_t ns : values) step = std::gcd(step, ns);
    field.zero_is_lost = sorted.front() > 3 * step;
  }

  // "2.045" has thousands among whole numbers, and a fraction among its like. The "-1" or "0" of a
  // failed probe has no vote.
  void choose_style(std::vector<std::string_view> cells) {
    constexpr std::size_t kMany = 100;
    std::erase_if(cells, [](auto cell) { return cell == "0" || !is_digit(cell.front()); });
    const std::size_t measured = cells.size();
    const auto is_whole = [](auto cell) { return std::ranges::all_of(cell, is_digit); };
    field.is_whole = measured >= kMany && std::ranges::all_of(cells, is_whole) &&
                     field.length.unit.value_or(milliseconds(1)) < seconds(1);
    std::erase_if(cells, [](auto cell) { return cell.find_first_of(".,") == cell.npos; });
    if (cells.empty()) return;
    const NumberStyle of_marked = style_of(cells, false, false);
    if (measured > cells.size() && of_marked.point != field.length.style.point)
      ambiguous = cells.front();
    if (cells.size() * 2 > measured) field.length.style = of_marked;
  }

  // How many values are higher than the one above, and how many lower.
  [[nodiscard]] std::pair<std::size_t, std::size_t> steps() const {
    std::size_t up = 0, down = 0;
    for (std::size_t i = 1; i < values.size(); ++i) {
      if (values[i] != values[i - 1]) ++(values[i] > values[i - 1] ? up : down);
    }
    return {up, down};
  }
  [[nodiscard]] bool counts_up() const {
    const auto [up, down] = steps();
    return up >= 5 && down * 10 < up;
  }
  // Times that are a little out of order go up and down too, but hardly farther than to their end.
  [[nodiscard]] bool wanders() const {
    const auto [up, down] = steps();
    double way = 0;
    for (std::size_t i = 1; i < values.size(); ++i)
      way += static_cast<double>(std::abs(values[i] - values[i - 1]));
    return std::min(up, down) >= std::max<std::size_t>(2, (up + down) / 10) &&
           way > 4 * static_cast<double>(std::abs(values.back() - values.front()));
  }
  // The numbers of the probes in each round: 1, 2, 3, 1, 2, 3, or only 1.
  [[nodiscard]] bool counts_in_rounds() const {
    constexpr std::int64_t kOne = milliseconds(1).ns;
    const auto ones = std::ranges::count(values, kOne);
    if (has_unit || ones == 0) return false;
    const auto breaks_count = [](auto one, auto next) {
      return next != one + kOne && (next != kOne || one == kOne);
    };
    return ones == std::ssize(values) ||
           std::adjacent_find(values.begin(), values.end(), breaks_count) == values.end();
  }
  [[nodiscard]] bool may_be_trips() const {
    return !values.empty() && !counts_up() && !counts_in_rounds() &&
           (!has_unit || median < seconds(30));
  }

  RoundTripField field;
  std::vector<std::int64_t> values;  // those above 0
  Duration median{};
  std::string_view ambiguous;  // a cell whose mark may stand before a fraction or before thousands
  bool has_unit = false, fits_ms = false;
};

bool holds_http_codes(const Columns& all, std::size_t column) {
  return all[column].half(all.count(column, [](std::string_view cell) { return cell == "200"; }));
}

// The columns whose names show round trips most surely. Several are the targets of each row.
std::vector<std::size_t> named_round_trips(const Columns& all) {
  const auto any = [](std::size_t) { return true; };
  const bool has_text = all.named(Meaning::text, any).has_value();
  std::array<std::vector<std::size_t>, 6> by_hint;
  for (std::size_t i = 0; i < all.size(); ++i) {
    const bool is_nameless =
        all.name(i).empty() && !holds_http_codes(all, i) && goes_up_and_down(all, i);
    const TripHint hint = is_nameless ? TripHint::weak : hint_of(all.name(i));
    if (hint < TripHint::weak) continue;
    const TripSample sample(all, i);
    // In a log of other events, a row without a round trip is no failed probe.
    const bool is_sparse = has_text && all[i].given() * 2 <= all.sample().size();
    // Many rows without a duration show that it is that of some work, and not of a probe.
    const auto lacks_one = [](std::string_view cell) { return cell == "0"; };
    const std::size_t lacking = all.sample().size() - all[i].given() + all.count(i, lacks_one);
    const bool seems_probed =
        sample.median < milliseconds(500) && 4 * lacking < all.sample().size();
    if (sample.may_be_trips() && !is_sparse && (hint > TripHint::weak || seems_probed))
      by_hint.at(static_cast<std::size_t>(hint)).push_back(i);
  }
  for (const TripHint hint : {TripHint::whole, TripHint::word, TripHint::weak}) {
    std::vector<std::size_t>& found = by_hint.at(static_cast<std::size_t>(hint));
    if (found.empty()) continue;
    const auto differs = [&](std::size_t i) {
      return hint == TripHint::word
                 ? unit_of_lengths(all.name(i)) != unit_of_lengths(all.name(found[0]))
                 : column_words(all.name(i)) != column_words(all.name(found[0]));
    };
    const bool are_targets =
        found.size() > 1 && !all.name(found[0]).empty() && std::ranges::none_of(found, differs) &&
        !all.named(Meaning::sender, [&](std::size_t i) { return all[i].distinct > 1; });
    if (!are_targets) found.resize(hint == TripHint::whole || found.size() == 1 ? 1 : 0);
    return found;
  }
  return {};
}

// The column as --rtt takes it, without quotes for the shell.
std::string in_option(const FieldRows& rows, std::size_t column) {
  const std::string name = rows.name_of(column);
  const bool is_plain = std::ranges::all_of(name, [](char c) {
    return is_digit(c) || (small_letter(c) >= 'a' && small_letter(c) <= 'z') || c == '_' ||
           c == '.';
  });
  return is_plain && rows.find(name) ? name : std::to_string(column + 1);
}

std::string names_of_columns(const FieldRows& rows, const std::vector<std::size_t>& columns) {
  constexpr std::size_t kMostListed = 6;
  std::vector<std::string> names;
  names.reserve(columns.size());
  for (const std::size_t column : columns) names.push_back(rows.name_of(column));
  if (names.size() > kMostListed) {
    names.resize(kMostListed);
    names.back() = std::to_string(columns.size() - kMostListed + 1) + " more";
  }
  return flatline::joined(names, " and ");
}

// The columns of "a,b:ms". Puts the unit behind the colon into `unit`.
Result<std::vector<std::size_t>> wanted_columns(const FieldRows& rows, std::string wanted,
                                                std::string& unit) {
  if (const std::size_t colon = wanted.rfind(':');
      colon != std::string::npos && unit_of(wanted.substr(colon + 1))) {
    unit = wanted.substr(colon + 1);
    wanted.resize(colon);
  }
  std::vector<std::size_t> out;
  while (!wanted.empty()) {
    const std::string name = rows.find(wanted) ? wanted : wanted.substr(0, wanted.find(','));
    const Result<std::size_t> found = rows.find(name);
    if (!found) return found.problems();
    out.push_back(found.value());
    wanted.erase(0, name.size() + 1);
  }
  return out;
}

}  // namespace

std::optional<std::int64_t> RoundTripField::in(std::string_view cell) const {
  // A cell may keep the words of ping. Windows writes "<1ms".
  if (cell.starts_with("time=") || cell.starts_with("time<")) cell.remove_prefix(5);
  if (cell.starts_with('<')) cell.remove_prefix(1);
  if (cell == "0") return 0;
  if (!is_whole || cell.find_first_of(".,") == std::string_view::npos)
    return length_in(cell, length);
  LengthField among_whole = length;
  among_whole.style = style_of({&cell, 1}, true, false);
  return length_in(cell, among_whole);
}

bool RoundTripField::is_lost(std::string_view cell) const {
  const auto ns = in(cell);
  if (ns) return (*ns == 0 && zero_is_lost) || *ns > kLongestTrip.ns;
  if (cell.starts_with("time=")) cell.remove_prefix(5);
  return cell.empty() || !is_digit(cell.front()) || cell.find(" (") != std::string_view::npos;
}

Result<std::int64_t> RoundTripField::read(const FieldRows& rows,
                                          std::span<const std::string_view> row) const {
  if (const auto ns = in(row[length.column])) return *ns;
  return read_length(rows, row, length);
}

Result<RoundTripColumns> round_trip_columns(const FieldRows& rows, const Columns& all,
                                            const std::string& wanted, const std::string& unit) {
  std::string own_unit;
  if (wanted == "none") return RoundTripColumns{};
  const Result<std::vector<std::size_t>> columns =
      wanted.empty() ? named_round_trips(all) : wanted_columns(rows, wanted, own_unit);
  if (!columns) return columns.problems();
  RoundTripColumns out;
  std::string assumed, option, ambiguous;
  for (const std::size_t column : columns.value()) {
    TripSample sample(all, column);
    std::optional<Duration>& taken = sample.field.length.unit;
    option += (option.empty() ? "--rtt " : ",") + in_option(rows, column);
    if (!own_unit.empty() || (!sample.has_unit && !unit.empty())) {
      const auto chosen = choose_unit(rows, column, own_unit.empty() ? unit : own_unit);
      if (!chosen) return chosen.problems();
      taken = unit_word(name_of(*chosen.value()));
      out.takes_unit = own_unit.empty();
    } else if (!sample.has_unit && !taken) {
      const bool may_assume = sample.fits_ms && hint_of(all.name(column)) > TripHint::weak;
      if (!may_assume && wanted.empty()) return RoundTripColumns{};
      if (!may_assume)
        return rows.header_problem(column, "the unit of the round trips is not known",
                                   "--rtt " + in_option(rows, column) + ":ms, or :s, :us or :ns");
      taken = milliseconds(1);
      assumed = " The file states no unit, so they count as ms. If they are seconds, add ";
    }
    if (taken >= seconds(1)) sample.field.is_whole = false;
    if (const auto ns = sample.field.in(sample.ambiguous); ns && !sample.ambiguous.empty())
      ambiguous = " \"" + shown(sample.ambiguous) +
                  "\" may have a fraction or thousands, and is read as " + format_duration({*ns}) +
                  ".";
    out.fields.push_back(sample.field);
  }
  if (out.fields.empty()) return out;
  out.explanation = "Round trips are taken from " + names_of_columns(rows, columns.value()) +
                    (out.takes_unit ? ", in " + unit : "") +
                    (out.fields.size() > 1 ? "; each is a target." : ".") +
                    (assumed.empty() ? "" : assumed + option + ":s.") + ambiguous;
  return out;
}

bool LongestTrip::add(std::int64_t trip_ns) {
  const bool is_longer = trip_ns > ns;
  if (is_longer) *this = {trip_ns, 0, ns};
  if (trip_ns == ns) {
    ++rows;
  } else {
    second_ns = std::max(second_ns, trip_ns);
  }
  return is_longer;
}

RoundTripColumns unused_round_trips(const FieldRows& rows, const Columns& all,
                                    const std::vector<std::size_t>& taken) {
  std::vector<std::size_t> unused;
  for (std::size_t i = 0; i < all.size(); ++i) {
    const TripHint hint = hint_of(all.name(i));
    if (hint == TripHint::other || std::ranges::count(taken, i) > 0) continue;
    const TripSample sample(all, i);
    // A target may not answer within the sample.
    const bool is_mute = hint == TripHint::word && all[i].given() == 0;
    if (!(sample.may_be_trips() || is_mute) || holds_http_codes(all, i) ||
        (hint <= TripHint::open && !sample.has_unit && !sample.wanders()))
      continue;
    unused.push_back(i);
  }
  if (unused.empty()) return {};
  std::ranges::stable_sort(unused, std::greater{}, [&](std::size_t i) {
    const std::string words = column_words(all.name(i));
    const TripHint hint = hint_of(all.name(i));
    const auto has_point = [](std::string_view cell) {
      return cell.find('.') != std::string_view::npos;
    };
    return std::tuple(hint > TripHint::weak || kTripWords.is_within(words),
                      hint != TripHint::summary || kMeans.is_within(words),
                      unit_of_lengths(all.name(i)).has_value(), hint != TripHint::open,
                      all.count(i, has_point) > 0);
  });
  RoundTripColumns out;
  bool lacks_unit = false;
  for (const std::size_t column : unused) {
    const TripSample sample(all, column);
    LengthField& length = out.fields.emplace_back(sample.field).length;
    if (column == unused[0]) lacks_unit = !sample.has_unit && !length.unit;
    length.unit = length.unit.value_or(milliseconds(1));
  }
  const std::string option = "--rtt " + in_option(rows, unused[0]);
  out.explanation = "Round trips may stand in " + names_of_columns(rows, unused) +
                    (unused.size() > 1 ? ", which are not used. To use the first"
                                       : ", which is not used. To use it") +
                    ", add " + option +
                    (lacks_unit ? ":ms, " + option + ":s or another unit." : ".");
  return out;
}

std::string option_for_list(const FieldRows& rows, const std::string& unit) {
  return "--rtt 1" + (unit_suffix(rows.name_of(0)) ? "" : ":" + (unit.empty() ? "ms" : unit));
}

std::string list_hint(const FieldRows& rows) {
  const std::string fitted = "round trips are fitted with flatline fit FILE ";
  if (rows.width() == 1) return "; " + fitted + option_for_list(rows, "");
  if (!rows.columns().empty() || rows.sample().empty()) return "";
  const std::string& second = rows.sample().front()[1];
  if (rows.width() == 2 && unit_of(second)) return "; " + fitted + option_for_list(rows, second);
  return rows.sample().size() > 1 ? ""
                                  : "; all values stand on one line, but each needs a line of its "
                                    "own, and then " +
                                        fitted + option_for_list(rows, "");
}

FailureMarks failure_marks_of(const Columns& all, std::size_t column) {
  // An offset of a clock may be -1 too, but it has other values below 0.
  const auto is_below = [](std::string_view cell) { return cell.starts_with('-') && cell != "-1"; };
  if (all.name(column).empty() && all.count(column, is_below) == 0 &&
      named_round_trips(all) == std::vector{column})
    return FailureMarks::words;
  const TripHint hint = hint_of(all.name(column));
  const bool sums_up =
      hint == TripHint::summary && kTripWords.is_within(column_words(all.name(column)));
  if ((hint < TripHint::weak && !sums_up) || !TripSample(all, column).may_be_trips())
    return FailureMarks::none;
  if (named_round_trips(all) == std::vector{column}) return FailureMarks::words_and_blanks;
  // One of several targets does not speak for its row.
  return hint == TripHint::word ? FailureMarks::none : FailureMarks::words;
}

bool goes_up_and_down(const Columns& all, std::size_t column) {
  return TripSample(all, column).wanders();
}

bool names_outcomes(const Columns& all) {
  // "unhealthy" is the state of a node, and would count as a reply.
  const auto is_state = [](auto cell) { return kNodeDown.has(cell) && !is_bad_result(cell); };
  const auto fits = [&](std::size_t i) { return all.count(i, is_state) == 0; };
  return all.named(Meaning::result, fits) || all.named(Meaning::success, fits) ||
         all.named(Meaning::failure, fits);
}

bool holds_probes(const Columns& all) {
  if (all.sample().empty())
    return all.named(Meaning::round_trip, [](auto) { return true; }).has_value();
  std::vector<std::size_t> found = named_round_trips(all);
  // A coarse clock may measure nothing but 0 and 1.
  const auto coarse =
      all.named(Meaning::round_trip, [&](std::size_t i) { return all[i].numbers > 0; });
  if (found.empty() && coarse && names_outcomes(all)) found = {*coarse};
  if (found.empty() || all.named(Meaning::end, [&](std::size_t i) { return all[i].is_stamp(); }))
    return false;
  const TripSample sample(all, found[0]);
  // Columns of 0 and 1 hold states, unless another column does.
  if (!sample.has_unit && !sample.fits_ms && sample.median == milliseconds(1) &&
      !names_outcomes(all))
    return false;
  if (hint_of(all.name(found[0])) <= TripHint::weak &&
      !(sample.has_unit && sample.median < seconds(1)))
    return false;
  // In a table of changes, every other row of a node says "down".
  const auto sender =
      all.named(Meaning::sender, [&](std::size_t i) { return all[i].distinct > 1; });
  std::map<std::string_view, bool> was_lost;
  std::size_t changes = 0;
  for (const std::vector<std::string>& row : all.sample()) {
    const bool is_lost =
        sample.field.is_lost(row[found[0]]) || std::ranges::any_of(row, says_failure);
    const auto last = was_lost.emplace(sender ? std::string_view(row[*sender]) : "", is_lost).first;
    changes += std::exchange(last->second, is_lost) != is_lost ? 1U : 0U;
  }
  return changes * 4 < (all.sample().size() - was_lost.size()) * 3 && all.sample().size() >= 10;
}

bool lacks_times(const Columns& all, const std::string& wanted) {
  const std::string name = wanted.substr(0, wanted.rfind(':'));
  for (std::size_t i = 0; i < all.size(); ++i) {
    const bool is_wanted = all.name(i) == name || std::to_string(i + 1) == name;
    if (all[i].is_stamp() || (!is_wanted && rank_of(all.name(i), Meaning::arrival))) return false;
  }
  return wanted != "none";
}

std::optional<std::size_t> listed_round_trips(const Columns& all) {
  std::vector<std::size_t> found = named_round_trips(all);
  if (all.size() == 1) {
    // A failed probe in the first line looks like a header.
    const TripHint hint = is_missing(all.name(0)) ? TripHint::open : hint_of(all.name(0));
    const bool is_named = hint == TripHint::whole && !TripSample(all, 0).values.empty();
    const bool may_be = hint >= TripHint::open && all[0].clocks == 0 && goes_up_and_down(all, 0);
    return is_named || may_be ? std::optional<std::size_t>(0) : std::nullopt;
  }
  if (found.size() != 1 || all.name(found[0]).empty()) return std::nullopt;
  for (std::size_t i = 0; i < all.size(); ++i) {
    const bool may_be_time =
        all[i].is_stamp() || rank_of(all.name(i), Meaning::arrival) ||
        (!rank_of(all.name(i), Meaning::number) && TripSample(all, i).counts_up());
    if (i == found[0]
            ? !goes_up_and_down(all, i)
            : may_be_time || (all[i].distinct > 1 && rank_of(all.name(i), Meaning::sender)))
      return std::nullopt;
  }
  return found[0];
}

}  // namespace flatline::trace
