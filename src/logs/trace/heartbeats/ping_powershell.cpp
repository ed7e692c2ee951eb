// Arrivals from the tables of PowerShell's Test-Connection, of version 7 and of Windows' own 5.1:
//
//   Ping Source           Address                   Latency BufferSize Status
//                                                      (ms)        (B)
//   ---- ------           -------                   ------- ---------- ------
//      1 ops-1            192.0.2.7                      12         32 Success
//      2 ops-1            *                               *         32 TimedOut
//
//   Source        Destination     IPV4Address      IPV6Address      Bytes    Time(ms)
//   ------        -----------     -----------      -----------      -----    --------
//   OPS-1         db.example      192.0.2.7                         32       12
//
// Both wait for a reply and then a second more before the next ping, so the length of a silence is
// not measured. 5.1 reports lost pings only as errors, which a file may lack.

#include <algorithm>
#include <vector>

#include "trace/heartbeats/echo_parser.hpp"
#include "trace/text/predicates.hpp"

namespace flatline::trace {
namespace {

constexpr Duration kBetweenPings = seconds(1);
constexpr Duration kTimeout = seconds(5);

std::vector<std::string_view> words_in(std::string_view line) {
  std::vector<std::string_view> out;
  out.reserve(8);
  for (line = trimmed(line); !line.empty(); line = trimmed(line)) {
    const std::size_t length = std::min(line.find_first_of(" \t"), line.size());
    out.push_back(line.substr(0, length));
    line.remove_prefix(length);
  }
  return out;
}

bool is_state(std::string_view word) {
  return word == "Success" || word == "TimedOut" || word.ends_with("Unreachable") ||
         word.ends_with("Expired") || word.ends_with("Exceeded");
}

std::optional<std::int64_t> milliseconds_in(std::string_view word) {
  const Decimal time = read_decimal(word, kMilliseconds);
  if (!all_digits(word) || time.status != DecimalStatus::good || time.ns > kLongestTime.ns)
    return std::nullopt;
  return time.ns;
}

/// A row of version 7.
struct PingRow {
  std::optional<std::int64_t> time_ns;  // nothing: lost
};

std::optional<PingRow> row_of_7(const std::vector<std::string_view>& words) {
  if (words.size() < 5 || !all_digits(words.front()) || !is_state(words.back()))
    return std::nullopt;
  if (words.back() != "Success") return PingRow{};
  const auto time = milliseconds_in(words[words.size() - 3]);
  return time ? std::optional(PingRow{time}) : std::nullopt;
}

bool is_header_of_5(std::string_view line) {
  return line.contains("IPV4Address") && line.contains("Time(ms)");
}

class TestConnection : public EchoParser {
 public:
  explicit TestConnection(const LineReader& lines) : EchoParser(lines) {
    facts_.format = Format::ping_powershell;
    facts_.waits = true;
  }

 private:
  std::optional<Problem> take(std::string_view line, const std::optional<Stamp>& stamp) override;
  std::optional<Problem> answer(std::int64_t time_ns, const std::optional<Stamp>& stamp);
  void lose();

  std::string target_;
  std::int64_t next_number_ = 0;
  Duration clock_now_{};
  bool is_of_5_ = false;
};

std::optional<Problem> TestConnection::answer(std::int64_t time_ns,
                                              const std::optional<Stamp>& stamp) {
  if (runs_.empty()) {
    EchoRun run;
    run.target = target_;
    if (auto problem = begin(std::move(run))) return problem;
    runs_.back().highest = next_number_ - 1;
  }
  if (auto problem = add_in_turn({runs_.size() - 1, next_number_, time_ns}, stamp,
                                 clock_now_ + Duration{time_ns}))
    return problem;
  ++next_number_;
  clock_now_ = clock_now_ + Duration{time_ns} + kBetweenPings;
  return std::nullopt;
}

void TestConnection::lose() {
  if (!runs_.empty()) runs_.back().highest = next_number_;
  ++next_number_;
  clock_now_ = clock_now_ + kTimeout + kBetweenPings;
}

std::optional<Problem> TestConnection::take(std::string_view line,
                                            const std::optional<Stamp>& stamp) {
  const std::vector<std::string_view> words = words_in(line);
  if (words.empty() || words.front().starts_with("--")) return std::nullopt;
  if (const auto row = row_of_7(words)) {
    if (row->time_ns) return answer(*row->time_ns, stamp);
    lose();
    return std::nullopt;
  }
  if (is_header_of_5(line)) {
    is_of_5_ = true;
    facts_.numbered_by_rows = next_number_ == 0;
    return std::nullopt;
  }
  if (words.front() == "Destination:" && words.size() > 1) target_ = words[1];
  // "Test-Connection : Testing connection to computer 'db.example' failed: ..."
  if (line.contains("Testing connection to computer")) {
    facts_.numbered_by_rows = false;
    lose();
    return std::nullopt;
  }
  const bool is_row = is_of_5_ && words.size() >= 4 && all_digits(words[words.size() - 2]);
  const auto time = is_row ? milliseconds_in(words.back()) : std::nullopt;
  if (time) {
    if (target_.empty()) target_ = words[1];
    return answer(*time, stamp);
  }
  const bool is_header = words.back() == "Status" || words.back() == "(B)";
  if (!is_header && words.front() != "Destination:") ++facts_.left_out;
  return std::nullopt;
}

}  // namespace

bool is_test_connection(std::string_view line) {
  take_front_of_echo(line);
  return is_header_of_5(line) || row_of_7(words_in(line)).has_value();
}

std::unique_ptr<EchoParser> test_connection_parser(const LineReader& lines) {
  return std::make_unique<TestConnection>(lines);
}

}  // namespace flatline::trace
