// Tables with a column for each node, as Grafana exports them.

#include "base/words.hpp"
#include "trace/alarms/alarm_documents.hpp"
#include "trace/alarms/alarm_rows.hpp"
#include "trace/table/round_trip_columns.hpp"
#include "trace/text/labels.hpp"

namespace flatline::trace {
namespace {

// Whether 1 means that an alert fires: ALERTS{alertname="NodeDown"}.
bool is_alert_series(std::string_view series) {
  return series.contains("ALERTS{") || series.contains("alertstate=");
}

// The node in the name of a column: up{instance="10.0.0.7:9100", job="node"}.
std::string node_of_column(const FieldRows& rows, std::size_t column) {
  if (column >= rows.columns().size() || rows.columns()[column].empty())
    return rows.name_of(column);
  const std::string& name = rows.columns()[column];
  for (const std::string_view label : {"node", "instance", "host", "hostname", "name"}) {
    if (const std::string_view node = label_in(name, label); !node.empty())
      return std::string(node);
  }
  return name;
}

std::optional<std::size_t> time_of_states(const Columns& all) {
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (all.has_instants(i))
      return all[i].clocks == 0 || all.instants(i).day ? std::optional(i) : std::nullopt;
  }
  return std::nullopt;
}

std::size_t states_in(const Columns& all, std::size_t column) {
  return all.count(column, [](std::string_view cell) { return sign_of_state(cell).has_value(); });
}

// A node that is added later has no state in the first rows.
bool is_state_column(const Columns& all, std::size_t column) {
  return is_alert_series(all.name(column)) ||
         states_in(all, column) * 11 >= all[column].given() * 10;
}

}  // namespace

SampleMeaning meaning_of_cell(std::string_view series, std::string_view cell) {
  if (is_alert_series(series)) return SampleMeaning::down;
  const bool is_number = !cell.empty() && is_digit(cell.front());
  const bool says_up = series == "up" || series.contains("up{") || series.contains("_success{") ||
                       series.contains("\"true\"");
  return is_number && !says_up ? SampleMeaning::either : SampleMeaning::up;
}

std::optional<Problem> add_table_samples(SampleReader& samples, const FieldRows& rows,
                                         SignsRead& out) {
  out.signs.take(samples.finish(), 0);
  if (samples.is_full()) return too_large(rows.lines().path());
  const AlarmLog& sampled = samples.log();
  out.log.step = sampled.step;
  out.log.repairs.insert(out.log.repairs.end(), sampled.repairs.begin(), sampled.repairs.end());
  out.log.doubts.insert(out.log.doubts.end(), sampled.doubts.begin(), sampled.doubts.end());
  return std::nullopt;
}

bool has_state_columns(const Columns& all) {
  constexpr std::size_t kFewestRows = 3, kManyColumns = 100;
  const auto time = time_of_states(all);
  if (!time || (all[*time].given() < kFewestRows && all.size() < kManyColumns)) return false;
  bool is_sure = false;
  std::size_t columns = 0;
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (i == time) continue;
    // A column of sequence numbers may also hold only 0 and 1, if there are thousands of senders.
    if (surely_holds(all.name(i), Meaning::number)) return false;
    // So may the receivers in a mesh of two nodes.
    if (column_words(all.name(i)) == "to") return false;
    const std::size_t states = states_in(all, i);
    // A column with other numbers makes this a table of something else.
    if (all[i].numbers > states) return false;
    // So does a column of round trips, or one that says "Success", whatever a coarse clock
    // measured.
    if ((all[i].numbers > 0 && rank_of(all.name(i), Meaning::round_trip) &&
         (unit_of_lengths(all.name(i)) || names_outcomes(all))) ||
        (states * 2 < all[i].given() && all[i].half(all.count(i, says_success))))
      return false;
    if (!is_state_column(all, i) || (states == 0 && !is_alert_series(all.name(i)))) continue;
    // A word such as "failed" in a few rows is a note.
    if (states > 0 && all[i].numbers == 0 && states * 2 < all[*time].given() &&
        !is_alert_series(all.name(i)))
      continue;
    // All nodes may be up for long. But a single column of ones counts only if its name shows a
    // state.
    is_sure =
        is_sure || ++columns > 1 || is_alert_series(all.name(i)) ||
        all.name(i).find("up{") != std::string_view::npos ||
        all.count(i, [](std::string_view cell) { return sign_of_state(cell) == Sign::down; }) > 0;
  }
  return is_sure;
}

std::optional<Problem> read_state_columns(FieldRows& rows, const Columns& all, StampClock& clock,
                                          SignsRead& out) {
  struct Series {
    std::size_t column = 0;
    std::string node;
    SampleMeaning meaning{};  // of the column's numeric cells
    SampleRuns* of_numbers = nullptr;
    SampleRuns* of_words = nullptr;
  };
  const TimeField time = all.instants(*time_of_states(all));
  AlertFilter alerts;
  std::vector<Series> series;
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (i != time.column.index && is_state_column(all, i) && alerts.passes_series(all.name(i)))
      series.push_back({i, node_of_column(rows, i), meaning_of_cell(all.name(i), "1")});
  }
  SampleReader samples;
  while (true) {
    const Result<std::span<const std::string_view>> row = rows.next_row();
    if (!row) return row.problems().front();
    if (row.value().empty()) break;
    const Result<RowInstant> at = read_instant(rows, row.value(), time, clock);
    // Sums and remarks may stand below the rows.
    if (!at && stamp_in(row.value(), time)) return at.problems().front();
    if (!at) {
      ++out.log.left_out;
      continue;
    }
    samples.at(rows.lines().path(), rows.line());
    for (Series& one : series) {
      const std::string_view cell = row.value()[one.column];
      const auto sign = sign_of_state(cell);
      const bool is_alert = one.meaning == SampleMeaning::down;
      if (!sign && !is_alert) continue;
      const bool is_number = is_alert || is_digit(cell.front());
      SampleRuns*& runs = is_number ? one.of_numbers : one.of_words;
      if (runs == nullptr)
        runs = samples.series(one.node, is_number ? one.meaning : SampleMeaning::up);
      samples.add(runs, at.value().ns / 1'000'000, !sign || *sign == Sign::down ? 0 : 1);
    }
    if (samples.is_full()) return too_large(rows.lines().path());
  }
  auto problem = add_table_samples(samples, rows, out);
  alerts.remark(out.log.repairs);
  return problem;
}

}  // namespace flatline::trace
