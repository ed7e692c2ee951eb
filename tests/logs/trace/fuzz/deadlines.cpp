// Fuzzes the reader of the files of heartbeat deadlines that a user's own failure detector writes.

#include "trace/time/deadlines.hpp"

#include "flatline/base/time.hpp"
#include "support/fuzz.hpp"

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using flatline::fuzz::expect;
  using flatline::trace::Deadlines;
  const flatline::fuzz::MemoryFile file(flatline::fuzz::text_of(data, size));
  const auto read = flatline::trace::read_deadlines(file.path(), "");
  if (!read) {
    flatline::fuzz::expect_words(read.problems());
    return 0;
  }
  const Deadlines& table = read.value();
  expect(!table.lines.empty() && table.lines.size() == table.arrivals_ns.size(),
         "there are arrivals, each with its line");
  expect(!table.names.empty() && table.names.size() == table.waits_ns.size(),
         "there are columns, each with its name");
  for (const std::vector<std::int64_t>& waits : table.waits_ns) {
    expect(waits.size() == table.lines.size(), "each arrival has a wait");
    for (const std::int64_t ns : waits)
      expect(ns == Deadlines::kNone || std::abs(ns) <= flatline::kLongestTime.ns,
             "a wait can be added to any time");
  }
  return 0;
}
