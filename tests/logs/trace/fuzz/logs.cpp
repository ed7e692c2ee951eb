// Logs of pauses, matrices and lists of round trips, recorded durations and lists of times.

#include "support/fuzz.hpp"
#include "trace/heartbeats/arrivals.hpp"
#include "trace/pauses/pauses.hpp"
#include "trace/table/rtt_matrix.hpp"
#include "trace/time/durations.hpp"
#include "trace/time/times.hpp"

using namespace flatline;
using namespace flatline::fuzz;

namespace {

template <typename T>
bool taken(const Result<T>& read, const MemoryFile& file) {
  if (read.ok()) return true;
  expect_words(read.problems());
  expect(read.problems()[0].file == file.path(), "a problem names its file",
         read.problems()[0].text());
  return false;
}

void check_pauses(const MemoryFile& file, const trace::PauseOptions& options) {
  const auto log = trace::read_pauses({file.path()}, options);
  if (!taken(log, file)) return;
  const std::vector<trace::Pause>& pauses = log.value().pauses;
  expect(pauses.size() >= 2, "a log has two pauses");
  expect(log.value().watched.ns >= 0, "a log was watched for some time");
  for (std::size_t i = 0; i < pauses.size(); ++i) {
    expect(pauses[i].length_ns >= 0, "a pause has a length");
    expect(i == 0 || pauses[i - 1].at_ns <= pauses[i].at_ns, "pauses stand in order");
  }
}

}  // namespace

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const MemoryFile file(fuzz::text_of(data, size));
  const auto format = trace::format_of(file.path());
  if (!taken(format, file)) return 0;
  if (is_pause_log(format.value())) {
    check_pauses(file, {});
    check_pauses(file, {seconds(0), milliseconds(1), "us", ""});
    return 0;
  }
  const auto matrix = trace::read_rtt_matrix(file.path(), "ms");
  if (taken(matrix, file)) {
    const auto nodes = static_cast<std::size_t>(matrix.value().nodes);
    expect(matrix.value().ns.size() == nodes * nodes, "a matrix is square");
  }
  const char* const unit = size % 2 == 0 ? "" : "us";
  const auto durations = trace::read_durations(file.path(), {"", unit});
  if (taken(durations, file)) {
    expect(!durations.value().empty(), "there are durations");
    for (const std::int64_t ns : durations.value()) expect(ns >= 0, "durations are not negative");
  }
  trace::ArrivalOptions of_list;
  of_list.unit = unit;
  const auto list = trace::read_round_trip_list(file.path(), of_list);
  if (taken(list, file))
    expect(list.value().sorted_ns.front() >= 0 && list.value().lost >= 0, "a list has round trips");
  const auto times = trace::read_times(file.path(), unit);
  if (taken(times, file)) expect(!times.value().at.empty(), "there are times");
  return 0;
}
