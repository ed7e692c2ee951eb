// The base of the parsers for ping, fping and mtr: it strips timestamps and groups replies in runs.

#include "trace/heartbeats/echo_parser.hpp"

#include <algorithm>
#include <utility>

#include "trace/time/decimal.hpp"

namespace flatline::trace {
namespace {

constexpr std::size_t kMostRuns = 500'000;
constexpr std::int64_t kLatestStamp = 4'500'000'000'000'000'000;  // leaves room for sums
constexpr std::int64_t kSeenNumbers = 64;

// "[1609459200.123456]", as ping -D and fping -D write it.
std::optional<Stamp> take_seconds_in_brackets(std::string_view& text) {
  const std::size_t close = text.starts_with('[') ? text.find(']') : std::string_view::npos;
  if (close == std::string_view::npos) return std::nullopt;
  const Decimal epoch = read_decimal(text.substr(1, close - 1), kSeconds);
  if (epoch.status != DecimalStatus::good || epoch.ns < 0) return std::nullopt;
  text.remove_prefix(close + 1);
  Stamp stamp;
  stamp.ns = epoch.ns;
  stamp.has_date = stamp.has_year = stamp.has_zone = true;
  // "[1609459200]" comes from date +%s.
  stamp.step_ns = close == 11 && epoch.ns >= seconds(1'000'000'000).ns ? seconds(1).ns : 1000;
  return stamp;
}

}  // namespace

std::optional<Stamp> take_front_of_echo(std::string_view& text) {
  std::optional<Stamp> out;
  if (!text.starts_with("[1")) {
    const Wrapping wrapping = wrapping_of(text);
    std::string_view outer = wrapping.stamp;
    out = take_stamp(outer);
    text.remove_prefix(wrapping.own);
  }
  for (int count = 0; count < 3; ++count) {
    // Removes a separator behind a timestamp, but keeps the line's indentation.
    if (out && !text.empty() &&
        std::string_view("-:|,;>\t").find(text.front()) != std::string_view::npos &&
        !text.starts_with("--"))
      text.remove_prefix(text.substr(1).starts_with(' ') ? 2 : 1);
    std::string_view rest = text;
    auto stamp = take_seconds_in_brackets(rest);
    if (!stamp) stamp = take_stamp(rest);
    if (!stamp) break;
    if (!out || stamp->step_ns <= out->step_ns) out = stamp;
    text = rest.substr(rest.starts_with(' ') ? 1 : 0);
  }
  return out;
}

std::optional<Problem> EchoParser::read(std::string_view line) {
  found_.clear();
  std::string_view text = line;
  if (is_note_of_journal(text)) return std::nullopt;
  const std::optional<Stamp> stamp = take_front_of_echo(text);
  if (stamp && stamp->ns < kLatestStamp && trimmed(text).empty()) date_ns_ = date_clock_.at(*stamp);
  return take(text, stamp);
}

std::optional<Problem> EchoParser::begin(EchoRun run) {
  if (runs_.size() == kMostRuns)
    return lines_.problem("", "the file holds more than 500,000 runs", "a part of it");
  run.first_line = lines_.line();
  run.date_ns = std::exchange(date_ns_, std::nullopt);
  runs_.push_back(std::move(run));
  return std::nullopt;
}

bool EchoParser::begins_again(const Echo& echo, const std::optional<Stamp>& stamp) const {
  const EchoRun& run = runs_[echo.run];
  if (run.answers == 0 || echo.number >= kSeenNumbers) return false;
  // A duplicate follows at once, and a late reply has a long round trip. Neither is a restart.
  if (echo.number == run.last.number) {
    StampClock clock = clock_;
    return stamp && clock.at(*stamp).value_or(0) - run.last.stamp_ns > milliseconds(900).ns;
  }
  if (echo.time_ns >= milliseconds(500).ns * std::min(run.highest - echo.number, kSeenNumbers))
    return false;
  return (run.seen >> echo.number & 1) != 0 || run.highest > echo.number + kSeenNumbers;
}

std::optional<Problem> EchoParser::add(Echo echo, const std::optional<Stamp>& stamp) {
  EchoRun& run = runs_[echo.run];
  if (run.answers > 0 && (run.step_ns > 0) != stamp.has_value())
    return lines_.problem("stamp", "only some replies have a time stamp", "the output of ping -D");
  if (stamp) {
    const auto at = clock_.at(*stamp);
    if (!at)
      return lines_.problem("stamp", "day and month could be either way", "dates as 2026-12-01");
    if (*at > kLatestStamp || *at < -kLatestStamp)
      return lines_.problem("stamp", "the time lies beyond the year 2112", "the output of ping -D");
    echo.stamp_ns = *at;
    run.step_ns = std::max({run.step_ns, stamp->step_ns, std::int64_t{1}});
  }
  echo.line = lines_.line();
  run.highest = std::max(run.highest, echo.number);
  if (echo.number < kSeenNumbers) run.seen |= std::uint64_t{1} << echo.number;
  if (run.answers++ == 0) run.first = echo;
  run.last = echo;
  found_.push_back(echo);
  return std::nullopt;
}

std::optional<Problem> EchoParser::add_in_turn(Echo echo, std::optional<Stamp> stamp,
                                               Duration assumed) {
  const EchoRun& run = runs_[echo.run];
  StampClock clock = clock_;
  const auto at = stamp ? clock.at(*stamp) : std::nullopt;
  // The losses can be counted even if the clock was set back.
  assumes_times_ = assumes_times_ || !at || (run.answers > 0 && *at < run.last.stamp_ns);
  if (assumes_times_) {
    stamp.emplace().ns = assumed.ns;
    // A run that began with timestamps goes on from the last of them.
    if (run.step_ns > 1) stamp->ns = run.last.stamp_ns + seconds(1).ns;
  }
  return add(echo, stamp);
}

// A program that waits shows all silences if it never waited in vain, and stamped each reply when
// it came. A buffered pipe stamps many replies at once.
TraceFacts EchoParser::facts() const {
  TraceFacts out = facts_;
  out.waits = out.waits && (assumes_times_ || std::ranges::any_of(runs_, [](const EchoRun& run) {
                              return run.answers < run.count() ||
                                     run.last.stamp_ns - run.first.stamp_ns <
                                         (run.answers - 3) * milliseconds(500).ns;
                            }));
  return out;
}

std::optional<Duration> option_in_command(std::string_view line, std::string_view program,
                                          std::string_view option, std::int64_t ns_per_unit) {
  const std::size_t called = line.find(program);
  if (called == std::string_view::npos) return std::nullopt;
  const std::size_t at = line.find(option, called + program.size() - 1);
  if (at == std::string_view::npos) return std::nullopt;
  const std::string_view rest = trimmed(line.substr(at + option.size()));
  const Decimal value = read_decimal(rest.substr(0, rest.find(' ')), kSeconds);
  constexpr std::int64_t kMost = seconds(86400).ns;
  if (value.status != DecimalStatus::good || value.ns <= 0 || value.ns > kMost) return std::nullopt;
  return Duration{std::max<std::int64_t>(1, value.ns / (seconds(1).ns / ns_per_unit))};
}

}  // namespace flatline::trace
