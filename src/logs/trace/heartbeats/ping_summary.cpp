// Recognises the summaries that programs like ping print. They hold no single arrivals.

#include <algorithm>

#include "trace/heartbeats/source.hpp"

namespace flatline::trace {

bool is_ping_summary(std::string_view line) {
  const auto has = [&](std::string_view text) { return line.find(text) != std::string_view::npos; };
  // In fping's output only the host precedes the verdict. A log has a time and more words there.
  const std::string_view verdict = trimmed(line.substr(std::min(line.find(' '), line.size())));
  // fping -q and without -l or -c; mtr --report, --csv, --json and --xml.
  return has(" : xmt/rcv/%loss = ") || verdict == "is alive" || verdict == "is unreachable" ||
         (has("Loss%") && has("Avg")) || has(".|-- ") || line.starts_with("MTR.") ||
         line.starts_with("\"Loss%\":") || line.starts_with("<MTR ");
}

Result<std::unique_ptr<Source>> refuse_ping_summary(LineReader lines) {
  return lines.problem("", "this tells of many pings together, not when each answer came",
                       "ping -D HOST, fping -D -l HOST... or mtr --raw -c 3600 HOST");
}

}  // namespace flatline::trace
