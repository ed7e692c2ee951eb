// Pauses that programs log themselves, among many other lines. A program writes such a line when
// the pause is over. If a log has lines of several programs, only the program with the most lines
// counts.

#include <algorithm>
#include <map>
#include <utility>

#include "trace/pauses/pause_patterns.hpp"
#include "trace/pauses/pause_source.hpp"
#include "trace/text/wrappers.hpp"
#include "trace/time/stamps.hpp"

namespace flatline::trace {
namespace {

constexpr std::size_t kMostPauseLines = 4'000'000;
constexpr std::string_view kGoTrace = "a trace of Go's garbage collector";

/// "gc 12 @3.456s 0%: 0.026+0.39+0.10 ms clock, ...": the first and the last phase stop the
/// program.
struct GoCycle {
  std::int64_t at = 0, first = 0, between = 0, last = 0;
};

std::optional<GoCycle> go_cycle(std::string_view line) {
  if (line.find('@') == std::string_view::npos) return std::nullopt;  // the quick way out
  const std::size_t begin = line.starts_with("gc ") ? 0 : line.find(" gc ");
  if (begin == std::string_view::npos) return std::nullopt;
  std::string_view text = trimmed(line.substr(begin)).substr(3);
  if (take_decimal(text).empty() || !text.starts_with(" @")) return std::nullopt;
  text.remove_prefix(2);
  GoCycle out;
  const Decimal at = read_decimal(take_decimal(text), kSeconds);
  const std::size_t colon = text.find("%: ");
  if (at.status != DecimalStatus::good || !text.starts_with("s ") ||
      colon == std::string_view::npos || colon > 12)
    return std::nullopt;
  out.at = at.ns;
  text.remove_prefix(colon + 3);
  for (int part = 0;; ++part) {
    const Decimal length = read_decimal(take_decimal(text), kMilliseconds);
    if (length.status != DecimalStatus::good || length.ns > kLongestTime.ns) return std::nullopt;
    (part == 0 ? out.first : out.last) = length.ns;
    if (!text.starts_with('+'))
      return part > 0 && text.starts_with(" ms clock") ? std::optional(out) : std::nullopt;
    if (part > 0) out.between += length.ns;
    text.remove_prefix(1);
  }
}

struct LoggedPause {
  const PausePattern* entry = nullptr;
  std::int64_t written = 0, length = 0;
};

bool is_same_pause(const LoggedPause& earlier, const LoggedPause& later) {
  const bool may_be = earlier.entry->reporting != PauseReporting::once ||
                      later.entry->reporting != PauseReporting::once;
  return may_be && later.entry->reporting != PauseReporting::stall &&
         later.written >= earlier.written && later.written - later.length < earlier.written;
}

// Of two lines on one pause, the longer counts. An approximate one must be more than twice as long.
std::int64_t weight_of(const LoggedPause& pause) {
  return pause.entry->reporting == PauseReporting::approximate ? pause.length / 2 : pause.length;
}

std::vector<LoggedPause> each_pause_once(const std::vector<LoggedPause>& lines) {
  std::vector<LoggedPause> out;
  for (const LoggedPause& pause : lines) {
    if (out.empty() || !is_same_pause(out.back(), pause)) {
      out.push_back(pause);
    } else if (weight_of(pause) > weight_of(out.back())) {
      out.back() = pause;
    }
  }
  return out;
}

class PauseLines : public PauseParser {
 public:
  PauseLines(const LineReader& lines, PauseCollector& out) : lines_(lines), out_(out) {}

  [[nodiscard]] std::size_t said_at(std::string_view line) const override {
    const auto match = match_pause_line(line);
    return match ? match->at : 0;
  }
  std::optional<Problem> take(std::string_view line) override;
  Result<std::string> finish() override;

 private:
  std::optional<Problem> add_cycles();
  std::optional<Problem> add_pauses(const std::vector<LoggedPause>& lines);

  const LineReader& lines_;
  PauseCollector& out_;
  std::map<std::string_view, std::vector<LoggedPause>> by_form_;
  std::vector<LoggedPause> starts_and_stops_;
  std::vector<std::pair<GoCycle, std::optional<std::int64_t>>>
      cycles_;  // and when each was written
  std::size_t pause_count_ = 0;
  std::optional<Problem> unstamped_;  // the first line without a time
};

std::optional<Problem> PauseLines::take(std::string_view line) {
  if (const auto cycle = go_cycle(line)) {
    // A line without its own prefix would inherit the timestamp of the line above.
    cycles_.emplace_back(*cycle, behind_prefix(line) == 0 ? std::nullopt : out_.written());
  } else if (const auto match = match_pause_line(line); match && !match->entry->is_pause()) {
    if (out_.written() && starts_and_stops_.size() < kMostPauseLines)
      starts_and_stops_.push_back({match->entry, *out_.written()});
    out_.passed_over();
    return std::nullopt;
  } else if (match && out_.written()) {
    by_form_[match->entry->form].push_back({match->entry, *out_.written(), match->length_ns});
  } else {
    if (match && !unstamped_)
      unstamped_ = lines_.problem("stamp", "the pause has no time stamp", "a log with times");
    out_.passed_over();
    return std::nullopt;
  }
  if (++pause_count_ > kMostPauseLines)
    return lines_.problem("", "the log tells of too many pauses", "a part of it");
  return std::nullopt;
}

std::optional<Problem> PauseLines::add_cycles() {
  for (const auto& [cycle, written] : cycles_) {
    out_.begin_line(written);
    out_.own_stamp(cycle.at);
    if (auto problem = out_.add(cycle.at, cycle.first, "sweep termination")) return problem;
    const std::int64_t last_at = cycle.at + cycle.first + cycle.between;
    if (auto problem = out_.add(last_at, cycle.last, "mark termination")) return problem;
  }
  return std::nullopt;
}

std::optional<Problem> PauseLines::add_pauses(const std::vector<LoggedPause>& lines) {
  // The earliest entry of pause_lines.txt is the usual line.
  const PausePattern* first = lines.front().entry;
  for (const LoggedPause& pause : each_pause_once(lines)) {
    first = std::min(first, pause.entry);
    out_.begin_line(pause.written);
    auto problem = pause.entry->reporting == PauseReporting::stall
                       ? out_.add_stall(std::nullopt, pause.length, "stall")
                       : out_.add(std::nullopt, pause.length, "pause");
    if (problem) return problem;
  }
  for (const LoggedPause& line : starts_and_stops_) {
    if (line.entry->form != first->form) continue;
    out_.ran(line.written);
    if (line.entry->reporting == PauseReporting::start) out_.started(line.written);
  }
  out_.note("the log tells only of pauses " + std::string(first->logged));
  return std::nullopt;
}

Result<std::string> PauseLines::finish() {
  if (pause_count_ == 0 && unstamped_) return *unstamped_;
  if (pause_count_ == 0) return std::string();
  std::string_view form = kGoTrace;
  std::size_t most = cycles_.size();
  for (const auto& [name, lines] : by_form_) {
    if (lines.size() <= most) continue;
    form = name;
    most = lines.size();
  }
  if (pause_count_ > most)
    out_.note(std::to_string(pause_count_ - most) +
              " pauses are told of in another way as well, and left out");
  if (auto problem = form == kGoTrace ? add_cycles() : add_pauses(by_form_[form]))
    return *std::move(problem);
  return std::string(form);
}

}  // namespace

bool is_pause_line(std::string_view line) {
  const auto match = match_pause_line(line);
  return (match && match->entry->is_pause()) || go_cycle(line);
}

bool is_line_of_run(std::string_view line) {
  return match_pause_line(line) || go_cycle(line);
}

std::unique_ptr<PauseParser> pause_line_parser(const LineReader& lines, PauseCollector& out) {
  return std::make_unique<PauseLines>(lines, out);
}

}  // namespace flatline::trace
