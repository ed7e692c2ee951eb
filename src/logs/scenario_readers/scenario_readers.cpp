// Lets the core read the recordings that a scenario names (see loading/add_ons.hpp).

#include <algorithm>
#include <array>

#include "base/open_input.hpp"
#include "loading/add_ons.hpp"
#include "trace/heartbeats/arrivals.hpp"
#include "trace/table/rtt_matrix.hpp"
#include "trace/time/durations.hpp"

namespace flatline::loading {
namespace {

// What trace::read_rtt_matrix reads, as a scenario's zones take it.
Result<scenario::Matrix> read_round_trips(const std::string& path, const std::string& unit) {
  const auto read = trace::read_rtt_matrix(path, unit);
  if (!read.ok()) return read.problems();
  scenario::Matrix rows;
  const std::vector<std::int64_t>& ns = read.value().ns;
  for (auto row = ns.begin(); row != ns.end(); row += read.value().nodes) {
    rows.emplace_back(row, row + read.value().nodes);
  }
  return rows;
}

}  // namespace

scenario::ReadOptions add_on::file_readers() {
  scenario::ReadOptions options;
  options.read_durations = [](const std::string& path) -> Result<random::RecordedTimes> {
    auto ns = trace::read_durations(path);
    if (!ns) return ns.problems();
    return random::RecordedTimes(std::move(ns).value());
  };
  options.read_matrix = read_round_trips;
  return options;
}

bool add_on::is_recording(const std::string& path) {
  if (!is_plain_file(path)) return false;  // A pipe has been read already.
  const auto format = trace::format_of(path);
  if (!format.ok()) return false;
  // Any text may look like these, a damaged scenario too.
  constexpr std::array kAnyText{trace::Format::table, trace::Format::log,
                                trace::Format::json_lines};
  return std::find(kAnyText.begin(), kAnyText.end(), format.value()) == kAnyText.end() ||
         trace::ArrivalReader::open(path, {}).ok();
}

}  // namespace flatline::loading
