// The answer of `flatline inspect` for logs of pauses, such as those of a garbage collector.

#include <algorithm>
#include <filesystem>

#include "base/units.hpp"
#include "recordings/inspect_parts.hpp"
#include "recordings/left_out.hpp"
#include "trace/pauses/pauses.hpp"

namespace flatline::study {
namespace {

struct PausedHost {
  std::string name;
  std::int64_t pauses = 0;  // from 1 ms on
  Duration longest{}, sum{};
};

PausedHost host_of(const std::string& path, const trace::PauseLog& log) {
  constexpr Duration kShortest = milliseconds(1);
  PausedHost out;
  out.name = std::filesystem::path(path).filename().string();
  for (const trace::Pause& pause : log.pauses) {
    if (pause.length_ns < kShortest.ns) continue;
    ++out.pauses;
    out.longest = std::max(out.longest, Duration{pause.length_ns});
    out.sum += Duration{pause.length_ns};
  }
  return out;
}

}  // namespace

std::vector<std::pair<std::string, trace::PauseLog>> pause_logs_of(
    const std::vector<TraceInput>& files) {
  std::vector<std::pair<std::string, trace::PauseLog>> out;
  if (files.empty()) return out;
  AlarmInput input;
  input.kind = trace::Kind::pauses;
  for (const TraceInput& host :
       files.front().pauses ? files : Observed(files, input).traces(trace::Kind::pauses))
    out.emplace_back(host.path, host.pauses->log);
  return out;
}

Inspected inspect_pauses(const std::vector<TraceInput>& files) {
  Inspected out;
  PausedHost all;
  report::PageTable table;
  table.columns = {"log", "pauses", "longest", "together", "over"};
  out.rows.columns = {"log", "pauses", "longest_s", "sum_s", "span_s"};
  for (const auto& [path, log] : pause_logs_of(files)) {
    const PausedHost host = host_of(path, log);
    all.pauses += host.pauses;
    all.longest = std::max(all.longest, host.longest);
    all.sum += host.sum;
    table.rows.push_back({host.name, std::to_string(host.pauses),
                          exact_time(host.longest.seconds(), 3), exact_time(host.sum.seconds(), 3),
                          exact_time(log.watched.seconds(), 3)});
    out.rows.rows.push_back({host.name, host.pauses, host.longest.seconds(), host.sum.seconds(),
                             log.watched.seconds()});
    out.form = log.format;
    out.left_out += log.passed_over;
    out.span_s = std::max(out.span_s, log.watched.seconds());
    if (log.since_1970) {
      const std::int64_t from = log.begins_ns + *log.since_1970;
      out.from_ns = std::min(out.from_ns.value_or(from), from);
    }
    for (std::string& remark : remarks_on_reading(log)) out.remarks.push_back(std::move(remark));
  }
  const std::size_t hosts = table.rows.size();
  out.numbers = {{"hosts", hosts},
                 {"pauses", all.pauses},
                 {"longest_s", all.longest.seconds()},
                 {"sum_s", all.sum.seconds()}};
  out.sentences.push_back(
      std::to_string(all.pauses) + " pauses of 1 ms or more" +
      (hosts > 1 ? " of " + std::to_string(hosts) + " hosts" : "") + " over " +
      exact_time(out.span_s, 3) +
      (all.pauses > 0 ? "; the longest took " + exact_time(all.longest.seconds(), 3) : "") + ".");
  if (hosts > 1) out.tables.push_back(std::move(table));
  return out;
}

}  // namespace flatline::study
