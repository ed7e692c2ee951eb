// Reads a table with a row for each outage, or for each change of state.

#include <filesystem>
#include <iterator>
#include <map>
#include <numeric>
#include <set>

#include "trace/alarms/alarm_documents.hpp"
#include "trace/alarms/alarm_rows.hpp"
#include "trace/text/vocabulary.hpp"

namespace flatline::trace {
namespace {

const WordList kPlannedReasons("reason planned within"), kCrashReasons("reason crash within");
const WordList kUnplannedReasons("reason unplanned within");
const WordList kEndsToCome("cell not yet"), kOutageNames("outage within");
constexpr std::size_t kMostQuietTimes = 100'000;

// Whether an end is missing. Some programs write the earliest possible date in its place.
bool has_not_come(std::string_view cell) {
  return is_blank_cell(cell) || kEndsToCome.has(cell) || cell.starts_with("0001-01-01") ||
         cell.starts_with("0000-00-00") || cell.starts_with("1970-01-01");
}

class AlarmRows {
 public:
  AlarmRows(FieldRows& rows, const AlarmColumns& columns, StampClock& clock, SignsRead& out)
      : rows_(rows), columns_(columns), clock_(clock), out_(out) {}
  std::optional<Problem> run();

 private:
  using Row = std::span<const std::string_view>;
  // A row that declares a node down and gives no end.
  struct OpenOutage {
    std::int64_t at_ns = 0, line = 0;
    const std::pair<const std::string, std::int64_t>* node = nullptr;  // in latest_
  };

  void name_only_node();
  Result<std::optional<std::int64_t>> end_of(Row row, std::int64_t begin);
  std::optional<Problem> take_outage(Row row, std::string_view node);
  std::optional<Problem> take_change(Row row, std::string_view node);
  std::optional<Problem> note_down(std::string_view node, std::int64_t at_ns, bool has_end);
  void add_open_outages();
  void doubt_bursts();

  FieldRows& rows_;
  AlarmColumns columns_;
  StampClock& clock_;
  SignsRead& out_;
  SampleReader samples_;
  AlertFilter alerts_;
  // The name to use if no column names a node.
  std::string only_node_;
  std::map<std::string, std::int64_t, std::less<>> latest_;  // the last time each node went down
  std::vector<OpenOutage> open_outages_;
  std::set<std::int64_t> quiet_times_;  // the minutes with a row, until the first alarm
  bool has_downs_ = false, has_returns_ = false, assumes_seconds_ = false;
  std::int64_t changes_ = 0, unknown_ = 0;
  Problem first_unknown_;
};

void AlarmRows::name_only_node() {
  only_node_ = std::filesystem::path(rows_.lines().path()).filename().string();
  const auto says_outage = [](std::string_view name) { return kOutageNames.is_within(name); };
  if (says_outage(only_node_) || std::ranges::any_of(rows_.columns(), says_outage) ||
      rows_.columns().empty() || columns_.state)
    return;
  out_.log.doubts.push_back({"No column of " + only_node_ +
                                 " names a node or says that its rows are outages. Each row is "
                                 "taken for an outage of one node.",
                             false, true});
}

Result<std::optional<std::int64_t>> AlarmRows::end_of(Row row, std::int64_t begin) {
  if (columns_.length) {
    if (has_not_come(row[columns_.length->column])) return std::optional<std::int64_t>();
    if (!columns_.length->unit && !length_in(row[columns_.length->column], *columns_.length)) {
      // Brackets in the header hold an unknown unit or a format, so seconds are not assumed then.
      const std::string name = rows_.name_of(columns_.length->column);
      assumes_seconds_ = name.find_first_of("([") == std::string::npos;
      if (assumes_seconds_) columns_.length->unit = seconds(1);
    }
    const Result<std::int64_t> length = read_length(rows_, row, *columns_.length);
    if (!length) return length.problems();
    return std::optional(begin + length.value());
  }
  const std::string_view cell = row[columns_.end->column.index];
  if (cell == "0" || has_not_come(cell)) return std::optional<std::int64_t>();
  const Result<RowInstant> end = read_instant(rows_, row, *columns_.end, clock_);
  if (!end) return end.problems();
  // Both times of day share one date column, so the outage went past midnight.
  const bool is_next_day =
      end.value().ns < begin && columns_.end->day && columns_.end->day == columns_.at.day;
  if (end.value().ns < begin && !is_next_day)
    return rows_.problem(columns_.end->column.index, "the node is up again before it is down",
                         "the time it came back");
  return std::optional(end.value().ns + (is_next_day ? hours(24).ns : 0));
}

std::optional<Problem> AlarmRows::note_down(std::string_view node, std::int64_t at_ns,
                                            bool has_end) {
  constexpr std::size_t kMostOpen = 2'000'000;
  auto known = latest_.find(node);
  if (known == latest_.end()) known = latest_.emplace(node, at_ns).first;
  known->second = std::max(known->second, at_ns);
  if (!has_end) open_outages_.push_back({at_ns, rows_.line(), &*known});
  if (open_outages_.size() <= kMostOpen && latest_.size() <= kMostOpen / 2) return std::nullopt;
  return rows_.problem(
      std::nullopt, "the table has more than 2 million outages without an end, or 1 million nodes",
      "a shorter part of it");
}

std::optional<Problem> AlarmRows::take_outage(Row row, std::string_view node) {
  if (columns_.has_ups && sign_of_state(row[*columns_.state]) == Sign::up) return std::nullopt;
  const Result<RowInstant> down = read_instant(rows_, row, columns_.at, clock_);
  if (!down) return down.problems().front();
  const std::int64_t begin = down.value().ns;
  const Result<std::optional<std::int64_t>> end = end_of(row, begin);
  if (!end) return end.problems().front();
  const std::string_view reason = columns_.reason ? row[*columns_.reason] : "";
  const bool is_planned = kPlannedReasons.is_within(reason) && !kUnplannedReasons.is_within(reason);
  if (is_planned) out_.signs.add(begin, Sign::leaves, node);
  if (const std::optional<std::int64_t>& up = end.value()) {
    out_.signs.add(begin, Sign::down, node);
    if (!is_planned && kCrashReasons.is_within(reason)) out_.signs.add(*up, Sign::restarted, node);
    out_.signs.add(*up, Sign::up, node);
  }
  return note_down(node, begin, end.value().has_value());
}

std::optional<Problem> AlarmRows::take_change(Row row, std::string_view node) {
  const std::string_view state = row[*columns_.state];
  auto sign = sign_of_state(state);
  if (!sign && is_bad_result(state)) sign = Sign::down;
  ++changes_;
  if (!sign) {
    ++out_.log.left_out;
    if (unknown_++ == 0)
      first_unknown_ =
          rows_.problem(*columns_.state, "\"" + shown(state) + "\" says neither up nor down",
                        "a word such as DOWN or UP, 0 or 1");
    return std::nullopt;
  }
  const Result<RowInstant> at = read_instant(rows_, row, columns_.at, clock_);
  if (!at) return at.problems().front();
  const std::int64_t ns = at.value().ns;
  if (columns_.is_sampled) {
    samples_.at(rows_.lines().path(), rows_.line());
    samples_.add(node, meaning_of_cell(node, state), ns / 1'000'000, *sign == Sign::down ? 0 : 1);
    return samples_.is_full() ? std::optional(too_large(rows_.lines().path())) : std::nullopt;
  }
  has_downs_ = has_downs_ || sign == Sign::down;
  if (!has_downs_ && quiet_times_.size() < kMostQuietTimes) quiet_times_.insert(ns / minutes(1).ns);
  // Until the first return, it is unclear whether this table reports returns at all.
  if (sign == Sign::down && !has_returns_) return note_down(node, ns, false);
  if (!has_returns_ && (sign == Sign::up || sign == Sign::restarted)) {
    has_returns_ = true;
    add_open_outages();
    out_.signs.at_line(rows_.line());
  }
  out_.signs.add(ns, *sign, node);
  return std::nullopt;
}

// Adds the rows without an end. A node that goes down again must have come back in between.
void AlarmRows::add_open_outages() {
  OtherWords returned;
  for (const OpenOutage& one : open_outages_) {
    const bool came_back = !has_returns_ && one.at_ns < one.node->second;
    out_.signs.at_line(one.line);
    out_.signs.add(one.at_ns, came_back ? Sign::flapped : Sign::down, one.node->first);
    if (came_back && returned.count++ == 0) returned.first_line = one.line;
  }
  if (!columns_.has_outages() && !has_returns_ && !open_outages_.empty()) {
    out_.log.tells_ends = false;
  } else if (returned.count > 0) {
    out_.log.doubts.push_back(
        {"Rows without an end or a length count as false alarms if their node has a later row (" +
             std::to_string(returned.count) + ", first in line " +
             std::to_string(returned.first_line) + " of " + rows_.lines().path() +
             "). They may have been crashes.",
         false, true});
  }
  open_outages_ = {};
}

// A table without a row that says "down" proves nothing if its rows come only in bursts.
void AlarmRows::doubt_bursts() {
  std::vector<std::int64_t> gaps;
  std::adjacent_difference(quiet_times_.begin(), quiet_times_.end(), std::back_inserter(gaps));
  if (gaps.size() < 2) return;
  const std::int64_t usual = *std::min_element(gaps.begin() + 1, gaps.end());
  if (10 * usual * std::ssize(gaps) >= *quiet_times_.rbegin() - *quiet_times_.begin()) return;
  out_.log.doubts.push_back(
      {"No row says that a node is down, but the rows cover little of the "
       "time. They may be the outages themselves. Export all of the time.",
       true, false});
}

std::optional<Problem> AlarmRows::run() {
  if (!columns_.node) name_only_node();
  if (columns_.leaves_values)
    out_.log.doubts.push_back({"The column " + rows_.name_of(*columns_.state) +
                                   " is taken for the state, and the values beside it are left "
                                   "out. If it is a label, export only one of its values.",
                               true, true});
  while (true) {
    const Result<Row> read = rows_.next_row();
    if (!read) return read.problems().front();
    const Row row = read.value();
    if (row.empty()) break;
    const std::string node(columns_.node ? row[*columns_.node] : only_node_);
    // A last line may hold a sum or a remark.
    const bool is_remark = std::ranges::count(row, "") + 1 == std::ssize(row) && columns_.node;
    if (node.empty() || is_remark || !alerts_.passes_series(node) ||
        (columns_.alert && !alerts_.passes(row[*columns_.alert]))) {
      ++out_.log.left_out;
      continue;
    }
    out_.signs.at_line(rows_.line());
    auto problem = columns_.has_outages() ? take_outage(row, node) : take_change(row, node);
    if (problem && !rows_.lines().ended() && !out_.signs.is_empty()) {
      out_.log.repairs.push_back({"last line cut off", 1, rows_.line()});
      problem.reset();
    }
    if (!problem) problem = out_.signs.overflow();
    if (problem) return problem;
    if (columns_.zone) out_.signs.in_zone(node, row[*columns_.zone]);
  }
  // Some tools also log other things than states, so a few unknown words are allowed.
  if (unknown_ * 4 > changes_) return first_unknown_;
  add_open_outages();
  if (!has_downs_) doubt_bursts();
  if (assumes_seconds_)
    out_.log.repairs.push_back({"The column " + rows_.name_of(columns_.length->column) +
                                    " names no unit. Its numbers are taken for seconds.",
                                0, 0});
  alerts_.remark(out_.log.repairs);
  return samples_.has_samples() ? add_table_samples(samples_, rows_, out_) : std::nullopt;
}

}  // namespace

std::optional<Problem> read_alarm_rows(FieldRows& rows, const AlarmColumns& columns,
                                       StampClock& clock, SignsRead& out) {
  return AlarmRows(rows, columns, clock, out).run();
}

}  // namespace flatline::trace
