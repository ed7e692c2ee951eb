// Chooses the columns that hold the time, round trip, sender and sequence number of heartbeats. The
// user's options decide first, then the names of the columns, then a sample of their cells.

#include "trace/table/layout.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "base/text.hpp"
#include "trace/table/cells.hpp"
#include "trace/table/columns.hpp"
#include "trace/table/layout_chooser.hpp"
#include "trace/table/table_shape.hpp"
#include "trace/text/labels.hpp"

namespace flatline::trace {

// The column of times whose name most surely means arrivals. Nothing in a tie.
std::optional<std::size_t> LayoutChooser::arrivals_by_name() const {
  std::optional<std::size_t> best;
  std::optional<int> best_rank;
  bool several = false;
  for (std::size_t i = 0; i < rows_.columns().size(); ++i) {
    const auto rank = rank_of(name(i), Meaning::arrival);
    const Contents& found = contents_[i];
    // An empty column qualifies, because all arrivals may be lost. A column of words does not.
    const bool has_units = found.given() > 0 && is_like_a_number(found.cells.front());
    if (!rank || (found.given() > 0 && !found.is_time() && !has_units)) continue;
    if (best_rank && *rank > *best_rank) continue;
    // Beside a column of stamps, "time_ms" may hold round trips, and "received" a flag or a count.
    const auto stamps = found.is_stamp() ? std::nullopt : arrivals_by_contents();
    const bool repeats = found.distinct <= found.given() / 10;
    const bool is_count =
        stamps && found.given() > 2 &&
        (found.distinct <= 2 || ((repeats || rank_of(name(*stamps), Meaning::arrival)) &&
                                 !time_field(i, options_.unit, nullptr)));
    if (stamps && (is_count || goes_up_and_down(contents_, i))) continue;
    several = best_rank && *rank == *best_rank;
    best = i;
    best_rank = rank;
  }
  return several ? std::nullopt : best;
}

// The only column with dates, else the only one with times of day. Columns with names such as
// "sent" are tried last.
std::optional<std::size_t> LayoutChooser::arrivals_by_contents() const {
  for (const bool with_date : {true, false}) {
    for (const bool others : {false, true}) {
      std::optional<std::size_t> found;
      std::size_t count = 0;
      for (std::size_t i = 0; i < contents_.size(); ++i) {
        const Contents& of = contents_[i];
        if (!of.mostly(with_date ? of.stamps : of.clocks)) continue;
        if (is_other_time(name(i)) != others) continue;
        found = i;
        ++count;
      }
      if (count == 1) return found;
      if (count > 1) return std::nullopt;
    }
  }
  return std::nullopt;
}

// Whether the numbers are spreadsheet dates: days in a plausible range, mostly up to 90 s apart.
// Read as seconds, the heartbeats would be about a millisecond apart at most.
bool LayoutChooser::holds_sheet_dates(std::size_t column, NumberStyle style) const {
  constexpr std::int64_t kMostBetween = 90'000'000'000;
  std::optional<std::int64_t> last;
  std::size_t near = 0, steps = 0;
  NumberRoom room;
  for (const std::string_view field : contents_[column].cells) {
    const auto date = sheet_date(plain_number(field, style, room));
    if (!date) return false;
    if (last) {
      ++steps;
      near += *last != date->ns && std::abs(date->ns - *last) <= kMostBetween ? 1U : 0U;
    }
    last = date->ns;
  }
  return steps > 1 && near * 4 >= steps * 3;
}

Result<TimeField> LayoutChooser::time_field(std::size_t column, const std::string& unit,
                                            const char* other) const {
  const Contents& found = contents_[column];
  TimeField out;
  out.column.index = column;
  out.style = found.style;
  const Result<std::optional<Unit>> chosen = choose_unit(rows_, column, unit);
  if (!chosen) return chosen.problems();
  out.column.unit = chosen.value().value_or(Unit{});
  // A bare number has the given unit. Without a unit, its number of digits decides.
  const std::size_t spelled = found.stamps - found.epochs + found.clocks;
  const bool written = spelled > 0 && spelled * 2 >= found.given();
  if (written ||
      (!chosen.value() && (found.is_stamp() || holds_sheet_dates(column, found.style)))) {
    const Unit named = out.column.unit;
    out = contents_.instants(column);
    out.column.unit = named;
  } else if (!chosen.value()) {
    if (other == nullptr) {
      Problem problem = no_unit(rows_, column);
      problem.expected += list_hint(rows_);
      return problem;
    }
    out.column.unit = out_.at.column.unit;
  }
  // In milliseconds, "5.000" is five thousand, because no record ends within one second.
  if (!out.is_stamp && out.column.unit.power < kSeconds.power)
    out.style = style_of(contents_[column].cells, true, rows_.by_commas());
  return out;
}

// The share of steps between a sender's numbers that are 1; -1 if there are no steps.
double LayoutChooser::share_of_ones(std::size_t column, NumberStyle style) const {
  std::map<RowLayout::Pair, std::int64_t> last;
  std::size_t steps = 0, ones = 0;
  for (const std::vector<std::string>& row : rows_.sample()) {
    const auto number = read_whole(row[column], style);
    if (!number) continue;
    const auto [before, is_first] = last.try_emplace(out_.pair_in(row), *number);
    if (is_first) continue;
    ++steps;
    ones += *number == before->second + (out_.newest_first ? -1 : 1) ? 1U : 0U;
    before->second = *number;
  }
  return steps == 0 ? -1 : static_cast<double>(ones) / static_cast<double>(steps);
}

void LayoutChooser::choose_number() {
  constexpr double kCounts = 0.5, kSurelyCounts = 0.8;
  std::optional<int> best;
  for (std::size_t i = 0; i < contents_.size(); ++i) {
    if (i == out_.at.column.index || i == out_.sender || i == out_.receiver ||
        (out_.sent && i == out_.sent->column.index))
      continue;
    // Wireshark numbers the packets of all senders.
    const auto rank = is_of_wireshark(rows_) ? std::nullopt : rank_of(name(i), Meaning::number);
    const std::vector<std::string_view>& fields = contents_[i].cells;
    if (!rank || fields.empty() || (best && *rank >= *best)) continue;
    const NumberStyle style = style_of(fields, true, rows_.by_commas());
    const auto wholes = static_cast<std::size_t>(std::ranges::count_if(
        fields, [&](auto field) { return read_whole(field, style).has_value(); }));
    const bool is_weak = *rank >= kWeakRank;
    const double ones = share_of_ones(i, style);
    // If there are no steps to judge by, a sure name decides.
    if (wholes * 10 < fields.size() * 9 ||
        (is_weak ? ones < kSurelyCounts : ones >= 0 && ones < kCounts))
      continue;
    best = rank;
    out_.seq = NumberField{i, style, false, is_weak};
  }
}

void LayoutChooser::read_times() {
  StampClock clock;
  NumberRoom room;
  for (const std::vector<std::string>& row : rows_.sample()) {
    std::optional<std::int64_t>& at = out_.times.emplace_back();
    if (!out_.at.is_stamp) {
      const TimeColumn& column = out_.at.column;
      const Decimal read =
          read_decimal(plain_number(row[column.index], out_.at.style, room), column.unit);
      if (read.status == DecimalStatus::good) at = read.ns;
    } else if (const auto stamp =
                   stamp_in(std::vector<std::string_view>(row.begin(), row.end()), out_.at)) {
      at = clock.at(*stamp);
      out_.has_dates = out_.has_dates || stamp->has_date;
      step_ns_ = std::max(step_ns_, stamp->step_ns);
    }
  }
}

// Whether rows come so fast that the sample may end before each sender has appeared twice.
bool LayoutChooser::is_crowded() const {
  constexpr std::size_t kFewest = 200;
  constexpr double kLeastPerSecond = 10;
  if (out_.times.size() < kFewest) return false;
  const auto first = out_.times.front(), last = out_.times.back();
  if (!first || !last) return false;
  const double span_s = std::abs(static_cast<double>(*last) - static_cast<double>(*first)) / 1e9;
  return static_cast<double>(out_.times.size()) >= kLeastPerSecond * span_s;
}

void LayoutChooser::look_at_order() {
  // Times of day wrap around, so a step back may be the next day.
  if (out_.at.is_stamp && !out_.has_dates) return;
  std::vector<std::int64_t> all;
  std::size_t up = 0, down = 0;
  for (const std::optional<std::int64_t>& at : out_.times) {
    if (at && !all.empty() && *at != all.back()) ++(*at > all.back() ? up : down);
    if (at) all.push_back(*at);
  }
  out_.newest_first = down >= 3 && down > 9 * up;
  constexpr std::size_t kFewest = 8, kFirstRows = 99;
  if (!out_.has_dates || all.size() < kFewest || out_.newest_first) return;
  all.resize(std::min(all.size(), kFirstRows));
  std::sort(all.begin(), all.end());
  const std::size_t middle = all.size() / 2;
  if (all[middle + 2] - all[middle - 2] < hours(24).ns) out_.usual_ns = all[middle];
}

// The gaps between the rows of each sender in the sample.
std::vector<std::int64_t> LayoutChooser::sorted_gaps() const {
  std::vector<std::pair<RowLayout::Pair, std::int64_t>> rows;
  for (std::size_t i = 0; i < out_.times.size(); ++i) {
    if (const auto& at = out_.times[i]) rows.emplace_back(out_.pair_in(rows_.sample()[i]), *at);
  }
  std::sort(rows.begin(), rows.end());
  std::vector<std::int64_t> gaps;
  for (std::size_t i = 1; i < rows.size(); ++i) {
    // Unsigned: bare numbers may lie more than 63 bits apart.
    const std::uint64_t gap =
        static_cast<std::uint64_t>(rows[i].second) - static_cast<std::uint64_t>(rows[i - 1].second);
    if (rows[i].first == rows[i - 1].first)
      gaps.push_back(static_cast<std::int64_t>(std::min<std::uint64_t>(gap, kLongestTime.ns)));
  }
  std::sort(gaps.begin(), gaps.end());
  return gaps;
}

// Sorted round trips go up as times do, but in steps of all sizes.
bool LayoutChooser::may_be_sorted_list() const {
  constexpr std::size_t kFewest = 10;
  if (rows_.width() != 1 || out_.at.is_stamp || !options_.column.empty()) return false;
  const std::vector<std::int64_t> gaps = sorted_gaps();
  return gaps.size() >= kFewest && gaps[gaps.size() * 3 / 4] >= 2 * gaps[gaps.size() / 4];
}

// Refuses rows that come in bursts or days apart, because heartbeats are regular. The test is
// stricter if the rows were only guessed to be heartbeats.
std::optional<Problem> LayoutChooser::irregular() const {
  const bool is_guess = !rows_.guess().why.empty();
  if (!out_.at.is_stamp || out_.seq || !options_.column.empty() || (!out_.has_dates && !is_guess))
    return std::nullopt;
  const std::vector<std::int64_t> gaps = sorted_gaps();
  const std::size_t enough = is_guess ? 3 : 6;
  if (gaps.size() < enough) return std::nullopt;
  const std::int64_t low = gaps[gaps.size() / 4], high = gaps[gaps.size() * 3 / 4];
  const bool regular =
      is_guess ? high <= 3 * low + step_ns_ : high < minutes(1).ns || high / 20 < low;
  if (regular) return std::nullopt;
  const std::string apart = "come at no regular interval, but " + rough_duration(Duration{low}) +
                            " to " + rough_duration(Duration{high}) + " apart";
  if (is_guess) return rows_.no_heartbeats(rows_.guess().why + ", and they " + apart);
  return rows_.header_problem(
      out_.at.column.index, "these rows are no heartbeats: they " + apart,
      "a row for each heartbeat; for outages a table with node, down_at and up_at");
}

void LayoutChooser::name_senders() {
  const std::vector<std::string_view>& cells = contents_[*out_.sender].cells;
  const std::set<std::string_view> names(cells.begin(), cells.end());
  if (names.size() > 1) out_.label = telling_label(std::vector(names.begin(), names.end()));
  std::set<std::string_view> hosts;
  for (const std::string_view name : names) {
    const auto host = without_port(name);
    if (!host) return;
    hosts.insert(*host);
  }
  out_.drops_port = hosts.size() == names.size();
}

// Gives the unit of the times. Stamps need none, so the user's unit is then that of the round
// trips.
Result<std::string> LayoutChooser::choose_round_trips(std::size_t times, bool is_log) {
  if (options_.round_trips.empty() && (is_log || !options_.send_column.empty()))
    return options_.unit;
  if (!options_.send_column.empty())
    return rows_.header_problem(std::nullopt, "both send times and round trips are named",
                                "--sent-column or --rtt");
  const Contents& found = contents_[times];
  const bool is_theirs = found.is_stamp() && (found.epochs == 0 || options_.unit != "s");
  Result<RoundTripColumns> chosen =
      round_trip_columns(rows_, contents_, options_.round_trips, is_theirs ? options_.unit : "");
  if (!chosen) return chosen.problems();
  for (const RoundTripField& field : chosen.value().fields) {
    if (field.length.column != times) continue;
    if (options_.round_trips.empty()) return options_.unit;
    return rows_.header_problem(times, "this column cannot hold both the times and the round trips",
                                "a column for each; flatline fit also reads round trips alone");
  }
  out_.round_trips = std::move(chosen.value().fields);
  out_.on_round_trips = std::move(chosen.value().explanation);
  return chosen.value().takes_unit ? std::string() : options_.unit;
}

void LayoutChooser::name_unused_columns() {
  if (out_.sent || options_.round_trips == "none") return;
  std::vector<std::size_t> taken{out_.at.column.index, out_.sender.value_or(rows_.width())};
  if (out_.seq) taken.push_back(out_.seq->column);
  for (const RoundTripField& field : out_.round_trips) taken.push_back(field.length.column);
  if (out_.receiver) taken.push_back(*out_.receiver);
  const auto [fields, takes_unit, unused] = unused_round_trips(rows_, contents_, taken);
  // A column that is mostly empty belongs to other rows than probes.
  for (const RoundTripField& field : fields) {
    if (out_.round_trips.empty() &&
        contents_[field.length.column].given() * 2 > rows_.sample().size())
      out_.unused_trips.push_back(field);
  }
  out_.on_round_trips += (out_.on_round_trips.empty() || unused.empty() ? "" : " ") + unused;
}

Result<RowLayout> LayoutChooser::run(bool is_log) {
  if (rows_.width() == 0) {
    Problem none =
        rows_.header_problem(std::nullopt, "the file holds no arrivals", "a row with a number");
    none.line = std::max(none.line, 1);
    return none;
  }
  std::size_t column = 0;
  if (!options_.column.empty()) {
    const Result<std::size_t> found = rows_.find(options_.column);
    if (!found) return found.problems();
    column = found.value();
  } else if (rows_.width() != 1) {
    const auto by_name = arrivals_by_name();
    const auto found = by_name ? by_name : arrivals_by_contents();
    if (!found) {
      Problem problem = rows_.unclear();
      problem.expected += list_hint(rows_);
      return problem;
    }
    column = *found;
  }
  const Result<std::string> unit = choose_round_trips(column, is_log);
  if (!unit) return unit.problems();
  const Result<TimeField> at = time_field(column, unit.value(), nullptr);
  if (!at) return at.problems();
  out_.at = at.value();
  if (!options_.send_column.empty()) {
    const Result<std::size_t> found = rows_.find(options_.send_column);
    if (!found) return found.problems();
    const Result<TimeField> sent = time_field(found.value(), "", "arrivals");
    if (!sent) return sent.problems();
    out_.sent = sent.value();
  }
  read_times();
  look_at_order();
  if (out_.round_trips.size() < 2) choose_sender();
  if (out_.sender) choose_receiver();
  out_.is_sorted = out_.sender && sorts_rows(*out_.sender);
  // The sample of a long sorted table shows only its first sender.
  for (std::size_t i = 0; i < contents_.size() && out_.sender_hint.empty(); ++i) {
    const Contents& found = contents_[i];
    if (i != column && i != out_.sender && i != out_.receiver && found.given() > 0 &&
        (found.distinct == 1 || sorts_rows(i)) && found.days == 0 &&
        (found.numbers == 0 || is_identifier(name(i))) && !says_success(found.cells[0]) &&
        !rank_of(name(i), Meaning::text))
      out_.sender_hint = "the rows are sorted by \"" + rows_.name_of(i) + "\", sort them by time";
  }
  if (step_ns_ >= minutes(1).ns) {
    const std::vector<std::int64_t> gaps = sorted_gaps();
    out_.allows_minutes = !gaps.empty() && gaps[gaps.size() / 4] >= 2 * step_ns_;
  }
  if (options_.seq_column.empty()) {
    choose_number();
  } else {
    const Result<std::size_t> found = rows_.find(options_.seq_column);
    if (!found) return found.problems();
    const NumberStyle style = style_of(contents_[found.value()].cells, true, rows_.by_commas());
    out_.seq = NumberField{found.value(), style, true, false};
  }
  if (auto problem = irregular()) return *std::move(problem);
  if (may_be_sorted_list())
    out_.doubt =
        "The numbers are taken for times of arrival, but they come at no regular "
        "interval. If they are sorted round trips, add " +
        option_for_list(rows_, options_.unit) + ".";
  if (out_.sender) name_senders();
  if (out_.round_trips.size() > 1) out_.sender = rows_.width();
  name_unused_columns();
  return std::move(out_);
}

std::optional<std::string_view> without_port(std::string_view name) {
  const std::size_t colon = name.find_last_of(':');
  if (colon == std::string_view::npos || colon + 1 == name.size() || colon == 0)
    return std::nullopt;
  const std::string_view port = name.substr(colon + 1);
  if (port.size() > 5 || port.find_first_not_of("0123456789") != std::string_view::npos)
    return std::nullopt;
  const std::string_view host = name.substr(0, colon);
  if (host.front() == '[' && host.back() == ']') return host.substr(1, host.size() - 2);
  if (host.find(':') != std::string_view::npos) return std::nullopt;
  return host;
}

Result<RowLayout> layout_of(const FieldRows& rows, const ArrivalOptions& options, bool is_log) {
  return LayoutChooser(rows, options).run(is_log);
}

}  // namespace flatline::trace
