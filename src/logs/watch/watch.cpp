// Reads the log as it grows, and reports at the right times.

#include "watch/watch.hpp"

#include <algorithm>
#include <climits>
#include <utility>

#include "base/failure.hpp"
#include "base/layout.hpp"
#include "base/utf8.hpp"
#include "live/metrics_server.hpp"
#include "watch/growing_log.hpp"
#include "watch/reports.hpp"

namespace flatline::study {
namespace {

// A log that cannot be read incrementally is read again whenever it has grown, up to this size.
constexpr std::size_t kLargestDocument = std::size_t{64} << 20;
// After reading the beginning, rest this many times as long as the reading took.
constexpr std::int64_t kRestFactor = 60;

constexpr Duration kFarAhead = hours(1);

struct Heard {
  trace::Arrival arrival;
  std::int64_t line = 0;
  bool begins_file = false;
};

class Watcher {
 public:
  explicit Watcher(const WatchRequest& request)
      : request_(request),
        name_(request.path == "-" ? "stdin" : request.path),
        candidates_(candidates_of(request.candidates)),
        log_(request.path, [this] { return look_around(); }) {
    if (request.metrics.empty()) return;
    Result<live::MetricsServer> server = live::MetricsServer::open(request.metrics);
    if (!server) fail(kUsage, "--metrics: " + server.problems().front().text());
    server_ = std::move(server).value();
    request.remark("metrics at " + server_->url());
  }

  void run() {
    request_.on_open();
    std::optional<Problem> problem;
    if (learn()) {
      trace::ArrivalReader reader = value_or_fail(
          trace::ArrivalReader::follow(name_, log_, *format_, request_.columns), kInvalid);
      problem = judge(reader);
    }
    if (!has_heartbeats())
      fail(kInvalid, name_ + ": no heartbeat has come; expected a line for each heartbeat");
    request_.print(request_.output == WatchOutput::json ? watch_json(*board_, context_) : table());
    if (problem) fail(kInvalid, Problems{*problem});
  }

 private:
  [[nodiscard]] bool has_heartbeats() const { return board_ && !board_->senders().empty(); }

  [[nodiscard]] std::string table() const {
    return watch_table(*board_, context_, request_.width ? request_.width() : layout::kUsualWidth);
  }

  // Serves Prometheus and redraws the screen. Returns whether the watch goes on.
  bool look_around() {
    if (server_)
      server_->serve([&] { return watch_metrics(has_heartbeats() ? &*board_ : nullptr); });
    if (request_.output == WatchOutput::screen && is_changed_ && has_heartbeats() &&
        log_.now() >= draw_at_) {
      request_.print(table());
      draw_at_ = log_.now() + seconds(1).ns;
      is_changed_ = false;
    }
    return !request_.is_stopped();
  }

  // Reads the beginning until its format is sure. Returns whether the log can be followed from
  // there.
  bool learn() {
    std::size_t read = 0;
    std::int64_t read_at = 0;
    for (;;) {
      const bool has_grown = log_.gather();
      const std::size_t size = log_.beginning().size();
      const bool is_last = !look_around() || log_.ended();
      const bool is_enough =
          may_follow_ && size >= trace::bytes_to_learn(format_.value_or(trace::Format::log));
      if (is_last || is_enough || (!has_grown && size > read && log_.now() >= read_at)) {
        const std::int64_t began = log_.now();
        if (size > 0) read_beginning(is_last, is_enough);
        read = size;
        read_at = log_.now() + (log_.now() - began) * kRestFactor;
        if (is_last) return false;
        if (may_follow_ && format_ && size >= trace::bytes_to_learn(*format_)) return true;
      }
      if (size > kLargestDocument)
        fail(kInvalid, name_ +
                           ": this cannot be read while it grows, and is larger than 64 MiB; "
                           "expected plain lines, the oldest first, or flatline replay");
      if (!has_grown) log_.wait();
    }
  }

  Result<trace::ArrivalReader> open_beginning() {
    log_.set_stamps(false);
    auto reader = trace::ArrivalReader::open(log_.copy_of_beginning(), request_.columns);
    if (reader || !trace::has_no_times(log_.beginning())) return reader;
    log_.set_stamps(true);
    return trace::ArrivalReader::open(log_.copy_of_beginning(), request_.columns);
  }

  // A problem is not final while more lines may still resolve it.
  void read_beginning(bool is_last, bool is_enough) {
    // A warning about the encoding must name the log, not the copy that is read.
    TextDecoder(name_).text_of(log_.beginning());
    const UnobservedEncoding of_copy;
    Result<trace::ArrivalReader> reader = open_beginning();
    if (reader) reader.value().report_damage();
    std::optional<Problem> problem = reader ? judge(reader.value()) : reader.problems().front();
    may_follow_ = trace::can_be_followed(log_.beginning(),
                                         reader ? reader.value().facts() : trace::TraceFacts{});
    format_ = reader ? std::optional(reader.value().facts().format) : std::nullopt;
    if (!problem) return;
    problem->file = name_;
    // A document is not whole before its end has come.
    const bool is_document = log_.beginning().starts_with('{') && !reader;
    if (is_last || (is_enough && may_follow_ && !is_document)) fail(kInvalid, Problems{*problem});
    may_follow_ = may_follow_ && !is_enough;
    if (!std::exchange(has_waited_, true)) request_.remark("waiting for more: " + problem->text());
  }

  // Judges all that the reader gives, from its first heartbeat on.
  std::optional<Problem> judge(trace::ArrivalReader& reader) {
    expect_silences(name_, reader.facts());
    board_.emplace(candidates_,
                   interval_for(candidates_.settings, candidates_.interval, reader.facts()),
                   request_.targets, request_.off_after, request_.crash_after);
    unreadable_ = 0;
    minute_ends_ = LocalInstant::before_all();
    std::size_t files = 0;
    std::int64_t headers = 0;
    std::optional<Heard> ahead;
    for (;;) {
      const Result<std::optional<trace::Arrival>> next = reader.next();
      if (!next && !reader.pass_over_problem()) return next.problems().front();
      if (!next) {
        pass_over(next.problems().front(), reader);
        continue;
      }
      if (!next.value()) break;
      const std::size_t before = files;
      const std::vector<std::int64_t>& first_lines = log_.first_lines();
      while (files < first_lines.size() && first_lines[files] <= reader.line()) ++files;
      const std::int64_t headers_now = reader.facts().headers_again;
      const bool has_header = std::exchange(headers, headers_now) != headers_now;
      const Heard heard{*next.value(), reader.line(), files > before || has_header};
      if (ahead) settle(*std::exchange(ahead, std::nullopt), heard, reader);
      if (has_heartbeats() && heard.arrival.at - board_->now() > kFarAhead) {
        ahead = heard;
      } else {
        take(heard, reader);
      }
    }
    if (ahead) take(*ahead, reader);
    take_notes(reader);
    return std::nullopt;
  }

  void take(const Heard& heard, const trace::ArrivalReader& reader) {
    const trace::Arrival& arrival = heard.arrival;
    if (arrival.at >= minute_ends_) minute_ends_ = end_minute(arrival, reader);
    board_->take(arrival, reader.senders()[arrival.sender], heard.begins_file);
    is_changed_ = true;
  }

  // A heartbeat that is dated far ahead counts only if the next one confirms the jump.
  void settle(const Heard& ahead, const Heard& next, const trace::ArrivalReader& reader) {
    if (ahead.arrival.at - next.arrival.at <= kFarAhead) return take(ahead, reader);
    Problem problem = file_problem(name_, "its time is far ahead of the lines around it");
    problem.line = static_cast<int>(std::min<std::int64_t>(ahead.line, INT_MAX));
    pass_over(problem, reader);
  }

  // A watch of weeks must not end at one damaged line.
  void pass_over(Problem problem, const trace::ArrivalReader& reader) {
    problem.file = name_;
    if (unreadable_++ == 0) first_unreadable_ = problem.text();
    take_notes(reader);
  }

  // Reports the minute that ended before this heartbeat, and returns the end of the current one.
  LocalInstant end_minute(const trace::Arrival& arrival, const trace::ArrivalReader& reader) {
    if (!arrival.sent) refuse_send_times(candidates_.settings);
    take_notes(reader);
    if (!has_heartbeats()) return arrival.at + minutes(1);
    const std::int64_t minute = (arrival.at - board_->first()).ns / minutes(1).ns;
    if (minute > minutes_reported_ && request_.output != WatchOutput::screen) {
      request_.print(request_.output == WatchOutput::json ? watch_json(*board_, context_)
                                                          : watch_line(*board_, context_));
      minutes_reported_ = minute;
    }
    return board_->first() + minutes(minute + 1);
  }

  void take_notes(const trace::ArrivalReader& reader) {
    const trace::TraceFacts& facts = reader.facts();
    context_.since_1970 = facts.since_1970.value_or(context_.since_1970);
    context_.notes = facts.notes;
    for (const trace::Repair& repair : facts.repairs) context_.notes.push_back(remark_on(repair));
    if (!facts.guess.empty()) context_.notes.push_back(facts.guess);
    if (log_.stamps())
      context_.notes.emplace_back("the lines have no times, so they count when they arrive");
    context_.lines_left_out = unreadable_ + facts.other_words.count;
    if (unreadable_ > 0)
      warn("lines that cannot be read are left out (" + std::to_string(unreadable_) + "), first " +
               first_unreadable_,
           warned_of_unreadable_);
    if (const trace::OtherWords& cut = log_.long_lines(); cut.count > 0)
      warn("lines longer than 1 MiB are cut (" + std::to_string(cut.count) + "), first line " +
               std::to_string(cut.first_line),
           warned_of_long_lines_);
    if (facts.other_words.count > 0) warn(remark_on(facts.other_words), warned_of_other_words_);
  }

  void warn(const std::string& text, bool& has_warned) {
    context_.notes.push_back(text);
    if (!std::exchange(has_warned, true)) request_.remark(text);
  }

  const WatchRequest& request_;
  std::string name_;
  WatchedCandidates candidates_;
  GrowingLog log_;
  std::optional<live::MetricsServer> server_;
  std::optional<Scoreboard> board_;
  WatchContext context_;
  std::optional<trace::Format> format_;
  bool may_follow_ = true, is_changed_ = false;
  bool has_waited_ = false, warned_of_unreadable_ = false, warned_of_other_words_ = false;
  bool warned_of_long_lines_ = false;
  LocalInstant minute_ends_{};
  std::int64_t minutes_reported_ = 0, draw_at_ = 0, unreadable_ = 0;
  std::string first_unreadable_;
};

}  // namespace

void watch(const WatchRequest& request) {
  Watcher(request).run();
}

}  // namespace flatline::study
