// Arrivals from the output of fping with -l, -c or -C, best with -D:
//
//   [1609459200.12345] example.net : [3], 64 bytes, 12.3 ms (12.1 avg, 0% loss)
//   [1609459201.62345] example.net : [4], timed out (12.1 avg, 20% loss)
//   {"resp": {"host": "example.net", "seq": 3, "size": 64, "rtt": 12.3}}          -J
//   example.net : 12.3 11.9 - 12.4                                                 -C 4 -q
//
// The number in brackets counts the pings to that target from 0. Timeouts are printed by fping 5
// and later; before, a number that is missing tells of them.

#include <algorithm>
#include <map>
#include <utility>

#include "base/text.hpp"
#include "base/words.hpp"
#include "trace/heartbeats/echo_parser.hpp"
#include "trace/text/json_object.hpp"
#include "trace/time/decimal.hpp"
#include "trace/time/stamps.hpp"

namespace flatline::trace {
namespace {

/// What a line tells of one ping, or of all of them.
struct FpingLine {
  std::string_view target;
  std::string_view number;
  std::string_view result;  // "64 bytes, 12.3 ms", "timed out"; of -C "12.3 11.9 - 12.4"
  bool is_list = false;
  bool is_json = false;
};

// The views hold until the next call.
std::optional<FpingLine> split_json(std::string_view text, FpingLine line) {
  if (!text.starts_with("{\"resp\"") && !text.starts_with("{\"timeout\"")) return std::nullopt;
  line.is_json = true;
  if (text.starts_with("{\"timeout\"")) line.result = "timed out";
  thread_local std::string store;
  read_json_object(text, store, [&](const JsonValue& value) {
    if (value.key == "host") line.target = value.text;
    if (value.key == "seq") line.number = value.text;
    if (value.path == "resp.rtt") line.result = value.text;
  });
  if (line.target.empty() || line.number.empty()) return std::nullopt;
  return line;
}

// Whether these are round trips, or "-" for a ping without one.
bool is_list_of_times(std::string_view text) {
  bool any = false;
  while (!text.empty()) {
    std::string_view word = text.substr(0, text.find(' '));
    text = trimmed(text.substr(word.size()));
    if (word == "-") continue;
    if (take_decimal(word).empty() || !word.empty()) return false;
    any = true;
  }
  return any;
}

// Splits a line; nothing if it is of another kind.
std::optional<FpingLine> split(std::string_view text) {
  FpingLine line;
  text = trimmed(text);
  if (text.starts_with('{')) return split_json(text, line);
  if (text.starts_with('[')) return std::nullopt;  // a stamp that is damaged, not a name
  const auto colon = text.find(" : ");
  if (colon == std::string_view::npos || colon == 0) return std::nullopt;
  line.target = trimmed(text.substr(0, colon));
  std::string_view rest = trimmed(text.substr(colon + 3));
  if (!rest.starts_with('[')) {
    line.result = rest;
    line.is_list = line.target.find(' ') == std::string_view::npos && is_list_of_times(rest);
    return line.is_list ? std::optional(line) : std::nullopt;
  }
  rest.remove_prefix(1);
  line.number = take_decimal(rest);
  if (line.number.empty() || !rest.starts_with("],")) return std::nullopt;
  line.result = trimmed(rest.substr(2));
  return line;
}

class Fping : public EchoParser {
 public:
  explicit Fping(const LineReader& lines) : EchoParser(lines) { facts_.format = Format::fping; }

  // The list at the end says again what single lines have said.
  [[nodiscard]] bool is_read(std::size_t run, const std::string& wanted) const override {
    return EchoParser::is_read(run, wanted) && (!is_list_[run] || !has_lines_);
  }

 private:
  std::optional<Problem> take(std::string_view text, const std::optional<Stamp>& stamp) override;
  std::optional<Problem> take_ping(const FpingLine& line, std::size_t run,
                                   const std::optional<Stamp>& stamp);
  std::optional<Problem> take_list(const FpingLine& line, std::size_t run);
  [[nodiscard]] Problem bad(std::string_view text) const;

  std::map<std::string, std::size_t, std::less<>> pings_, lists_;  // runs by target
  std::vector<bool> is_list_;                                      // as the runs
  bool has_lines_ = false;
  std::optional<bool> has_stamps_;
  std::optional<Duration> period_;
};

Problem Fping::bad(std::string_view text) const {
  return lines_.problem("", "\"" + shown(text) + "\" is not the result of a ping",
                        "64 bytes, 12.3 ms or timed out, as fping prints it");
}

std::optional<Problem> Fping::take(std::string_view text, const std::optional<Stamp>& stamp) {
  text = trimmed(text);
  const std::optional<FpingLine> line = split(text);
  if (!line) {
    // Errors of routers, statistics and what -v prints are passed over.
    if (const auto period = option_in_command(text, "fping ", " -p", milliseconds(1).ns))
      period_ = period;
    return std::nullopt;
  }
  const auto& places = line->is_list ? lists_ : pings_;
  const auto found = places.find(line->target);
  std::size_t run = runs_.size();
  const Result<std::int64_t> number = parse_count(line->number);
  // fping tells of each ping once and within its period, so a low number begins another run.
  const bool is_again = found != places.end() && number &&
                        (begins_again({found->second, number.value()}, stamp) ||
                         (number.value() == 0 &&
                          (runs_[found->second].highest > 3 || runs_[found->second].highest == 0)));
  if (found != places.end() && !is_again) {
    run = found->second;
  } else {
    EchoRun one;
    one.target = line->target;
    one.interval = period_;
    // The file may begin in the middle of a run.
    if (number && number.value() > 64) one.numbers_from = number.value();
    if (auto problem = begin(std::move(one))) return problem;
    (line->is_list ? lists_ : pings_).insert_or_assign(std::string(line->target), run);
    is_list_.push_back(line->is_list);
  }
  has_lines_ = has_lines_ || !line->is_list;
  auto problem = line->is_list ? take_list(*line, run) : take_ping(*line, run, stamp);
  runs_[run].sent = runs_[run].highest + 1 - runs_[run].numbers_from;
  return problem;
}

std::optional<Problem> Fping::take_ping(const FpingLine& line, std::size_t run,
                                        const std::optional<Stamp>& stamp) {
  const Result<std::int64_t> number = parse_count(line.number);
  if (!number || number.value() > hours(1).ns) return bad(line.result);
  // A clock that is set back makes a time negative.
  const bool is_negative = line.result.starts_with('-') || line.result.contains(" bytes, -");
  if (is_negative) add_repair(facts_.repairs, "damaged reply left out", lines_.line());
  if (is_negative || line.result.starts_with("timed out")) {
    runs_[run].is_set_back = runs_[run].is_set_back || is_negative;
    runs_[run].highest = std::max(runs_[run].highest, number.value());
    return std::nullopt;
  }
  std::string_view text = line.result;
  if (!line.is_json) {
    if (take_decimal(text).empty() || !text.starts_with(" bytes, ")) return bad(line.result);
    text.remove_prefix(8);
  }
  const std::string_view field = text.substr(0, text.find(' '));
  const Decimal time = read_decimal(field, kMilliseconds);
  if (time.status != DecimalStatus::good || time.ns < 0 || time.ns > kLongestTime.ns ||
      (!line.is_json && !text.substr(field.size()).starts_with(" ms"))) {
    return bad(line.result);
  }
  // The targets share one clock.
  if (std::exchange(has_stamps_, stamp.has_value()).value_or(stamp.has_value()) !=
      stamp.has_value())
    return lines_.problem("stamp", "only some replies have a time stamp", "the output of ping -D");
  return add({run, number.value(), time.ns}, stamp);
}

// One time after the other, in the order of their numbers.
std::optional<Problem> Fping::take_list(const FpingLine& line, std::size_t run) {
  for (std::string_view rest = line.result; !rest.empty();) {
    const std::string_view word = rest.substr(0, rest.find(' '));
    rest = trimmed(rest.substr(word.size()));
    const std::int64_t number = ++runs_[run].highest;
    if (word == "-") continue;
    const Decimal time = read_decimal(word, kMilliseconds);
    if (time.status != DecimalStatus::good || time.ns > kLongestTime.ns) return bad(word);
    if (auto problem = add({run, number, time.ns}, std::nullopt)) return problem;
  }
  return std::nullopt;
}

}  // namespace

bool is_fping(std::string_view line) {
  take_front_of_echo(line);
  return split(line).has_value();
}

std::unique_ptr<EchoParser> fping_parser(const LineReader& lines) {
  return std::make_unique<Fping>(lines);
}

}  // namespace flatline::trace
