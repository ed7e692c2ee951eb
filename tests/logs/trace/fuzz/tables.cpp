// Fuzzes the readers of tables of outages, state changes, node states and pauses, with any rows
// below each kind of header, and with single cells.

#include "base/utf8.hpp"
#include "support/fuzz.hpp"
#include "trace/observe.hpp"
#include "trace/table/cells.hpp"
#include "trace/table/column_words.hpp"

namespace trace = flatline::trace;
using flatline::fuzz::expect;

namespace {

constexpr std::string_view kHeaders[] = {"",
                                         "node,down,up,reason\n",
                                         "node,time,duration (min)\n",
                                         "date;host;start;end\n",
                                         "time,node,state\n",
                                         "time,node,value\n",
                                         "Time,a,b\n",
                                         "time,pause_ms\n"};

void read_table(const std::string& text) {
  const flatline::fuzz::MemoryFile file(text);
  const auto seen = trace::observe({file.path()}, {});
  if (!seen) return flatline::fuzz::expect_words(seen.problems());
  for (const trace::Doubt& doubt : seen.value().doubts_on(seen.value().kind()))
    expect(doubt.text.ends_with('.'), "a doubt has whole sentences", doubt.text);
  if (const auto& log = seen.value().alarms) {
    expect(log->span_ns >= 0, "a record has a span");
    for (const trace::Alarm& alarm : log->alarms)
      expect(alarm.length_ns >= 0 && !alarm.node.empty(), "an alarm has a length and a node");
  }
}

void read_cell(std::string_view cell) {
  const auto length =
      trace::length_in(cell, {0, {',', true}, trace::unit_of_lengths(cell), flatline::minutes(1)});
  expect(length.value_or(0) >= 0 && length.value_or(0) <= flatline::kLongestTime.ns,
         "a length is in range");
  const std::string text = flatline::valid_utf8(cell);
  expect(flatline::first_invalid_byte(text) == std::string::npos, "output is UTF-8");
}

}  // namespace

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string_view text = flatline::fuzz::text_of(data, size);
  if (text.empty()) return 0;
  // The first byte chooses the header.
  const std::string_view rows = text.substr(1);
  read_table(std::string(kHeaders[data[0] % std::size(kHeaders)]) + std::string(rows));
  read_cell(rows.substr(0, rows.find('\n')));
  return 0;
}
