#include "trace/time/durations.hpp"

#include <algorithm>
#include <limits>

#include "flatline/base/time.hpp"
#include "trace/heartbeats/outcomes.hpp"
#include "trace/heartbeats/source.hpp"
#include "trace/heartbeats/unread_rows.hpp"
#include "trace/table/rows.hpp"

namespace flatline::trace {
namespace {

Result<std::vector<std::int64_t>> from_table(LineReader lines, const DurationOptions& options) {
  Result<RowReader> opened = RowReader::open(std::move(lines), "durations");
  if (!opened) return opened.problems();
  RowReader rows = std::move(opened).value();
  const Result<std::size_t> column =
      options.column.empty() ? rows.guess_column({"delay", "gap", "rtt", "latency", "duration",
                                                  "pause", "interval", "length"})
                             : rows.find(options.column);
  if (!column) return column.problems();
  const Result<std::optional<Unit>> unit = choose_unit(rows, column.value(), options.unit);
  if (!unit) return unit.problems();
  std::vector<std::int64_t> durations;
  while (true) {
    const Result<std::span<const std::string_view>> row = rows.next_row();
    if (!row) return row.problems();
    if (const std::int64_t header = rows.header_above(); header > 0) {
      return rows.problem(column.value(),
                          "the header stands again at line " + std::to_string(header),
                          "one file for each");
    }
    if (row.value().empty()) return durations;
    const Result<std::int64_t> ns =
        read_duration(rows, column.value(), row.value()[column.value()], unit.value());
    if (!ns) return ns.problems();
    durations.push_back(ns.value());
  }
}

// Sent to received, of each row.
Result<std::vector<std::int64_t>> from_recording(LineReader lines, const std::string& path) {
  Result<std::unique_ptr<Source>> opened = open_recording(std::move(lines));
  if (!opened) return opened.problems();
  Source& source = *opened.value();
  Problem problem;
  problem.file = path;
  if (source.facts().clocks != Clocks::one) {
    problem.message = "the recording is of two clocks, so that it holds no delays";
    problem.expected = "a distribution that \"flatline fit\" has made of it";
    return problem;
  }
  std::vector<std::int64_t> durations;
  while (true) {
    const Result<std::optional<Arrival>> arrival = source.next();
    if (!arrival) return arrival.problems();
    if (!arrival.value()) return durations;
    const std::int64_t ns = (arrival.value()->at - *arrival.value()->sent).ns;
    if (ns < 0) {
      problem.line =
          static_cast<int>(std::min<std::int64_t>(source.line(), std::numeric_limits<int>::max()));
      problem.pointer = "received_ns";
      problem.message = "received before it was sent, by one clock";
      return problem;
    }
    durations.push_back(ns);
  }
}

}  // namespace

Result<std::int64_t> read_duration(const FieldRows& rows, std::size_t column,
                                   std::string_view field, std::optional<Unit> unit) {
  const NumberWithUnit parts = split_unit(field);
  // "1e5" is a number; "1e5s" and "12ms" have a unit.
  if (!parts.unit.empty()) {
    unit = unit_of(parts.unit);
    if (!unit && read_decimal(parts.number, Unit{}).status == DecimalStatus::good) {
      return rows.problem(column, "unknown unit \"" + shown(parts.unit) + "\"",
                          std::string(kUnitsExpected));
    }
  }
  const Decimal decimal = read_decimal(parts.number, unit.value_or(Unit{}));
  if (decimal.status != DecimalStatus::good) {
    return rows.problem(column, decimal_problem(field, decimal.status),
                        "a duration such as 12.3ms, or a bare number");
  }
  if (!unit) {
    return rows.problem(
        column, "\"" + shown(field) + "\" has no unit",
        std::string(kUnitsExpected) +
            " behind it, at the end of the column's name (\"delay_ms\") or as an option");
  }
  if (decimal.ns < 0) {
    return rows.problem(column, "\"" + shown(field) + "\" is negative", "a duration from 0 on");
  }
  if (decimal.ns > kLongestTime.ns) {
    return rows.problem(column, "\"" + shown(field) + "\" is longer than 36 years",
                        "durations in " + std::string(name_of(*unit)));
  }
  return decimal.ns;
}

Result<std::vector<std::int64_t>> read_durations(const std::string& path,
                                                 const DurationOptions& options) {
  Result<Opened> opened = open_trace(path);
  if (!opened) return opened.problems();
  if (const auto skipped = skip_to_form(opened.value()); !skipped) return skipped.problems();
  LineReader lines = std::move(opened.value().lines);
  const Format format = opened.value().format;
  if (format == Format::table || held_by(format) == Kind::round_trips ||
      format == Format::pause_table || format == Format::alarm_table)
    return from_table(std::move(lines), options);
  if (is_pause_log(format)) {
    return problem_at_next(lines, "this is a log of pauses, not a table of durations",
                           "a distribution that \"flatline fit\" has made of it");
  }
  if (!options.column.empty() || !options.unit.empty()) {
    return lines.problem("", "a column or unit is named, but the columns of this file are known",
                         "no options for columns and units");
  }
  if (format == Format::recording) return from_recording(std::move(lines), path);
  return lines.problem("", "these are round trips of ping, not one-way delays",
                       "a distribution that \"flatline fit\" has made of them");
}

Result<RoundTripList> read_round_trip_list(const std::string& path, const ArrivalOptions& options) {
  Result<Opened> opened = open_trace(path);
  if (!opened) return opened.problems();
  Result<RowReader> table = RowReader::open(std::move(opened.value().lines), "round trips");
  if (!table) return table.problems();
  RowReader& rows = table.value();
  const Columns all(rows);
  const std::string wanted = options.round_trips.empty()
                                 ? std::to_string(listed_round_trips(all).value_or(0) + 1)
                                 : options.round_trips;
  Result<RoundTripColumns> columns = round_trip_columns(rows, all, wanted, options.unit);
  if (!columns) return columns.problems();
  if (!options.target.empty())
    return file_problem(path, "a target is named, but a list is fitted as one link",
                        "a file with the rows of that target alone");
  RowLayout layout;
  layout.round_trips = columns.value().fields;
  if (layout.round_trips.size() != 1) return rows.unclear();
  const RoundTripField& field = layout.round_trips.front();
  layout.at.column.index = field.length.column;
  const std::vector<OutcomeField> outcomes = outcomes_of(rows, layout);
  // A failed probe in the first line is taken for a header, and so are all lines like it.
  const bool begins_with_loss =
      rows.width() == 1 && (says_failure(rows.name_of(0)) || is_missing(rows.name_of(0)));
  RoundTripList out{{}, begins_with_loss ? 1 : 0, columns.value().explanation};
  if (begins_with_loss) out.said = "Round trips are taken from column 1.";
  if (const auto sender = all.named(Meaning::sender, [](std::size_t) { return true; }))
    out.said += " All rows count as one link, whatever their " + rows.name_of(*sender) + " is.";
  OtherResults others;
  DamagedRows damaged;
  UnusedLosses unused_losses(rows, layout);
  for (std::int64_t last = rows.first_line();; last = rows.line()) {
    const Result<std::span<const std::string_view>> row = rows.next_row();
    if (!row && rows.line() == last + 1 && damaged.admit(rows, row.problems().front())) continue;
    if (!row) return damaged.refusal(row.problems());
    if (begins_with_loss && rows.header_above() > 0) out.lost += rows.header_above() - last;
    if (row.value().empty()) break;
    if (failed_column(outcomes, &field, row.value())) {
      ++out.lost;
      continue;
    }
    const Result<std::int64_t> ns = field.read(rows, row.value());
    if (!ns && damaged.admit(rows, ns.problems().front())) continue;
    if (!ns) return damaged.refusal(ns.problems());
    out.sorted_ns.push_back(ns.value());
    unused_losses.add(row.value());
    others.add(outcomes, row.value());
  }
  for (const std::string& doubt : {others.doubt(), unused_losses.doubt(), damaged.doubt()}) {
    if (!doubt.empty()) out.said += " " + doubt;
  }
  if (out.sorted_ns.empty()) return file_problem(path, "all probes failed", "a round trip");
  std::sort(out.sorted_ns.begin(), out.sorted_ns.end());
  return out;
}

}  // namespace flatline::trace
