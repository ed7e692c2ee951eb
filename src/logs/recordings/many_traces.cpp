// Builds the tables of a replay of several traces: their spread, and which detector beats which.

#include "recordings/many_traces.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <optional>

#include "base/failure.hpp"
#include "qos/contrast.hpp"
#include "results/rows.hpp"

namespace flatline::study {
namespace {

using results::Measure;

double time_of(const results::Row& row) {
  return row.of(Measure::detection_mean).mean;
}

// The indices of two rows that are compared.
struct RowPair {
  std::size_t own = 0, other = 0;
};

// Pairs rows by detection time alone, so that a setting with few alarms by luck is not favoured.
std::vector<RowPair> row_pairs_in(const results::Rows& all) {
  const std::vector<results::Row>& rows = all.rows;
  const auto takes_part = [](const results::Row& row) {
    return row.counts && std::isfinite(time_of(row)) && !row.always_suspects();
  };
  std::vector<RowPair> out;
  for (const std::string& label : all.labels) {
    for (std::size_t other = 0; other < rows.size(); ++other) {
      if (rows[other].label == label || !takes_part(rows[other])) continue;
      std::optional<std::size_t> own;
      for (std::size_t i = 0; i < rows.size(); ++i) {
        if (rows[i].label == label && takes_part(rows[i]) &&
            time_of(rows[i]) <= time_of(rows[other]) &&
            (!own || time_of(rows[i]) > time_of(rows[*own])))
          own = i;
      }
      if (own) out.push_back({*own, other});
    }
  }
  return out;
}

// The stretches of all traces, one trace after the other.
qos::OverTime in_all_traces(const std::vector<TraceResult>& traces, std::size_t row) {
  qos::OverTime out;
  for (const TraceResult& trace : traces) {
    const qos::OverTime& one = trace.over_time[row];
    out.mistakes.insert(out.mistakes.end(), one.mistakes.begin(), one.mistakes.end());
    out.watched_s.insert(out.watched_s.end(), one.watched_s.begin(), one.watched_s.end());
  }
  return out;
}

std::int64_t mistakes_in(const qos::OverTime& time) {
  return std::accumulate(time.mistakes.begin(), time.mistakes.end(), std::int64_t{0});
}

// "0.1 (0 to 12)": the median, the least and the most.
std::string range_of(std::vector<double> values, std::string (*text)(double)) {
  std::erase_if(values, [](double value) { return std::isnan(value); });
  if (values.empty()) return "-";
  std::sort(values.begin(), values.end());
  const double median = (values[(values.size() - 1) / 2] + values[values.size() / 2]) / 2;
  return text(median) + " (" + text(values.front()) + " to " + text(values.back()) + ")";
}

}  // namespace

results::Table traces_table(const std::vector<TraceResult>& traces) {
  results::Table out{traces.front().rows.columns, {}};
  out.columns.insert(out.columns.begin(), "trace");
  for (const TraceResult& trace : traces) {
    for (std::vector<results::Cell> row : trace.rows.rows) {
      row.insert(row.begin(), trace.name);
      out.rows.push_back(std::move(row));
    }
  }
  return out;
}

results::Table wins_table(const results::Table& pooled, const std::vector<TraceResult>& traces) {
  const results::Rows rows = value_or_fail(results::read_rows(pooled), kFailed);
  const std::vector<RowPair> row_pairs = row_pairs_in(rows);
  qos::Reach reach;
  reach.level =
      1 - (1 - qos::kLevel) / static_cast<double>(std::max<std::size_t>(1, row_pairs.size()));
  results::Table out{
      {"label", "setting", "cell", "other_label", "other_setting", "other_cell",
       "detection_time_mean_s", "other_detection_time_mean_s", "mistakes", "other_mistakes",
       "ratio", "ratio_lo", "ratio_hi", "traces_with_fewer", "traces_with_more", "verdict"},
      {}};
  for (const RowPair& row_pair : row_pairs) {
    const results::Row &own = rows.rows[row_pair.own], &other = rows.rows[row_pair.other];
    const qos::OverTime mine = in_all_traces(traces, row_pair.own);
    const qos::OverTime theirs = in_all_traces(traces, row_pair.other);
    const qos::Estimate ratio =
        qos::ratio_of_rates(qos::EventsOverTime{theirs.mistakes, theirs.watched_s},
                            qos::EventsOverTime{mine.mistakes, mine.watched_s}, reach)
            .ratio;
    std::int64_t fewer = 0, more = 0;
    for (const TraceResult& trace : traces) {
      const std::int64_t apart =
          mistakes_in(trace.over_time[row_pair.own]) - mistakes_in(trace.over_time[row_pair.other]);
      fewer += apart < 0 ? 1 : 0;
      more += apart > 0 ? 1 : 0;
    }
    // A faster setting that errs more often has not lost: that is the price of speed.
    out.rows.push_back({own.label, results::knob_text(rows, own), own.cell, other.label,
                        results::knob_text(rows, other), other.cell, time_of(own), time_of(other),
                        mistakes_in(mine), mistakes_in(theirs), results::cell_of(ratio.mean),
                        results::cell_of(ratio.lo), results::cell_of(ratio.hi), fewer, more,
                        std::string(ratio.hi.value_or(1) < 1 ? "beats" : "not_shown")});
  }
  return out;
}

report::PageTable spread_of(const results::Table& traces) {
  results::Table cells = traces;
  cells.columns.erase(cells.columns.begin());
  for (std::vector<results::Cell>& row : cells.rows) row.erase(row.begin());
  const results::Rows all = value_or_fail(results::read_rows(cells), kInputOutput);
  const std::vector<results::Row>& rows = all.rows;
  const auto begins_again = [&](const results::Row& row) {
    return row.cell == rows.front().cell && row.state == rows.front().state;
  };
  const auto count = static_cast<std::size_t>(std::ranges::count_if(rows, begins_again));
  report::PageTable out;
  out.heading = "From trace to trace";
  out.lead = {"The median of " + std::to_string(count) +
              " traces, with the least and the most. The pooled intervals hold for these traces "
              "only; this spread suggests what another one may show."};
  out.columns = {"detector", "setting", "mean detection time", "false alarms per hour"};
  const std::size_t each = rows.size() / std::max<std::size_t>(1, count);
  for (std::size_t i = 0; i < each; ++i) {
    if (!rows[i].counts) continue;
    std::vector<double> times, rates;
    for (std::size_t at = i; at < rows.size(); at += each) {
      times.push_back(time_of(rows[at]));
      rates.push_back(rows[at].mistakes() > 0 ? rows[at].of(Measure::mistake_rate).mean : 0);
    }
    out.rows.push_back({rows[i].label, results::knob_text(all, rows[i]),
                        range_of(times, readable_time), range_of(rates, plain_number)});
  }
  return out;
}

report::PageTable wins_of(const results::Table& wins) {
  for (const char* column : {"label", "other_label", "verdict"}) {
    if (!wins.index_of(column))
      fail(kInputOutput, std::string(kWinsFile) + ": the column " + column + " is missing");
  }
  const auto text = [&](std::size_t row, const char* column) {
    return results::cell_text(wins.at(row, column));
  };
  std::vector<std::string> labels;
  for (const char* column : {"label", "other_label"}) {
    for (std::size_t row = 0; row < wins.rows.size(); ++row) {
      if (std::ranges::count(labels, text(row, column)) == 0) labels.push_back(text(row, column));
    }
  }
  report::PageTable out;
  out.heading = "Which detector beats which";
  out.lead = {
      "\"3 of 8\": the detector of the row is as fast as 8 settings of that of the column, and "
      "makes fewer false alarms than 3 of them, beyond chance (95 % for the whole table)."};
  out.columns = labels;
  out.columns.insert(out.columns.begin(), "detector");
  for (const std::string& own : labels) {
    std::vector<std::string>& line = out.rows.emplace_back(1, own);
    for (const std::string& other : labels) {
      int met = 0, won = 0;
      for (std::size_t row = 0; row < wins.rows.size(); ++row) {
        if (text(row, "label") != own || text(row, "other_label") != other) continue;
        ++met;
        won += text(row, "verdict") == "beats" ? 1 : 0;
      }
      line.push_back(met == 0 ? "-" : std::to_string(won) + " of " + std::to_string(met));
    }
  }
  return out;
}

}  // namespace flatline::study
