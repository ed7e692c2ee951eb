// Tables of pauses: when each was, and how long.

#include "trace/pauses/pause_source.hpp"
#include "trace/table/columns.hpp"
#include "trace/text/vocabulary.hpp"

namespace flatline::trace {
namespace {

const WordList kPauseNames("column pause within");

struct PauseColumns {
  std::size_t at = 0, length = 0;
  std::optional<std::size_t> host;
};

// Needs a column of times and one of pauses. A table with sequence numbers holds heartbeats.
std::optional<PauseColumns> pause_columns(const Columns& all) {
  const auto length = all.only([&](std::size_t i) {
    return kPauseNames.is_within(column_words(all.name(i))) && all[i].stamps == 0;
  });
  const auto counts = [&](std::size_t i) { return surely_holds(all.name(i), Meaning::number); };
  if (!length || all.named(Meaning::number, counts)) return std::nullopt;
  const auto is_time = [&](std::size_t i) { return i != length && !all[i].mostly(all[i].days); };
  auto at = all.named(Meaning::begin, is_time);
  if (!at) at = all.named(Meaning::arrival, is_time);
  if (!at) at = all.only([&](std::size_t i) { return all[i].half(all[i].stamps); });
  if (!at || all.name(*at).empty()) return std::nullopt;
  return PauseColumns{*at, *length,
                      all.named(Meaning::sender, [&](std::size_t i) { return i != at; })};
}

}  // namespace

bool is_pause_table(std::span<const std::string_view> lines) {
  const TableShape shape = shape_of(lines);
  return !shape.columns.empty() && pause_columns(Columns(shape));
}

Result<ToldPauses> read_pause_table(LineReader lines) {
  Result<RowReader> opened = RowReader::open(std::move(lines), "pauses");
  if (!opened) return opened.problems();
  RowReader& rows = opened.value();
  const Columns all(rows);
  const auto columns = pause_columns(all);
  if (!columns) return rows.unclear();
  const TimeField times = all.instants(columns->at);
  const LengthField lengths = all.lengths(columns->length);
  StampClock clock;
  PauseCollector out(rows.lines());
  std::string host;
  while (true) {
    const Result<std::span<const std::string_view>> row = rows.next_row();
    if (!row) return row.problems();
    if (row.value().empty()) return out.take(clock.since_1970());
    const std::string_view whose = columns->host ? row.value()[*columns->host] : "";
    if (host.empty()) host = whose;
    if (whose != host)
      return rows.problem(*columns->host,
                          "the pauses of several hosts stand in this table: " + shown(host) +
                              " and " + shown(whose),
                          "a file for each");
    const Result<RowInstant> at = read_instant(rows, row.value(), times, clock);
    if (!at) return at.problems();
    const Result<std::int64_t> length = read_length(rows, row.value(), lengths);
    if (!length) return length.problems();
    if (auto problem = out.add(at.value().ns, length.value(), "pause")) return *std::move(problem);
  }
}

}  // namespace flatline::trace
