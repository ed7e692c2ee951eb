// Reads a log as rows of two fields: the timestamp and the message.

#include <algorithm>
#include <array>

#include "trace/heartbeats/heartbeat_rows.hpp"
#include "trace/heartbeats/phrase.hpp"
#include "trace/heartbeats/source.hpp"
#include "trace/table/columns.hpp"
#include "trace/text/vocabulary.hpp"
#include "trace/text/wrappers.hpp"
#include "trace/time/log_stamps.hpp"
#include "trace/time/stamps.hpp"

namespace flatline::trace {
namespace {

constexpr std::size_t kMostStamps = 3;  // kubectl, journald and the program put one each
constexpr std::size_t kReach = 160;
const WordList kArrivalCues("log arrival"), kOtherCues("log other time");

struct Stamps {
  std::array<StampAt, kMostStamps> at;
  std::size_t count = 0;
};

// Whether a key shows that the time is not that of the arrival: "sent=2026-...".
bool is_named_otherwise(std::string_view line, std::size_t begin) {
  while (begin > 0 && (line[begin - 1] == '"' || line[begin - 1] == '\'')) --begin;
  if (begin == 0 || line[begin - 1] != '=') return false;
  const std::size_t blank = line.substr(0, begin - 1).find_last_of(" \t");
  const std::size_t from = blank == std::string_view::npos ? 0 : blank + 1;
  return is_other_time(line.substr(from, begin - 1 - from));
}

// What the words before a time say of it: 1 for "received at", -1 for "sent at", else 0.
int cue_of(std::string_view before) {
  constexpr int kWords = 3;
  for (int count = 0; count < kWords; ++count) {
    before = before.substr(0, before.find_last_not_of(" \t_=:,;[(\"'") + 1);
    const std::size_t begin = before.find_last_of(" \t_,;([") + 1;
    const std::string_view word = before.substr(begin);
    if (kArrivalCues.has(word)) return 1;
    if (kOtherCues.has(word) || is_other_time(word)) return -1;
    before = before.substr(0, begin);
  }
  return 0;
}

// The next time anywhere in the line. A bare number counts if it is a time from 2011 to 2039.
std::optional<StampAt> find_late_stamp(std::string_view line, std::size_t from) {
  if (auto found = find_stamp(line, from, line.size())) return found;
  for (std::size_t at = from; at < line.size(); ++at) {
    if (!is_digit(line[at]) ||
        (at > 0 && std::string_view(" \t=:@,;[(\"'").find(line[at - 1]) == std::string_view::npos))
      continue;
    std::string_view rest = line.substr(at);
    const auto stamp = take_stamp(rest);
    if (stamp && stamp->ns > seconds(1'300'000'000).ns && stamp->ns < seconds(2'200'000'000).ns)
      return StampAt{*stamp, at, line.size() - rest.size()};
  }
  return std::nullopt;
}

// The timestamps in front of a line's message, or with `are_late` anywhere in it. The search for a
// second one is slow. So if the log usually `has_one`, the search goes on only where a colon
// follows.
Stamps stamps_of(std::string_view line, bool are_late, bool has_one = false) {
  Stamps out;
  std::size_t from = 0;
  while (out.count < kMostStamps) {
    if (has_one && out.count > 0 && line.find(':', from) == std::string_view::npos) break;
    const auto found = are_late ? find_late_stamp(line, from) : find_stamp(line, from, kReach);
    if (!found) break;
    from = found->end;
    if (is_named_otherwise(line, found->begin)) continue;
    // "heartbeat from worker-17, sent at 2026-..."
    if (out.count > 0 &&
        speaks_of_heartbeats(line.substr(out.at[0].end, found->begin - out.at[0].end)) &&
        cue_of(line.substr(0, out.at[0].begin)) >= 0)
      break;
    out.at[out.count++] = *found;
  }
  return out;
}

class LogLines : public FieldRows {
 public:
  explicit LogLines(LineReader lines) : lines_(std::move(lines)) {
    columns_ = {"time", "message"};
    width_ = 2;
    first_line_ = 1;
    constexpr std::size_t kLookedAt = std::size_t{1} << 17;
    const std::vector<std::string_view> ahead = lines_.ahead(kLookedAt);
    choose_stamp(ahead);
    times_above_ = has_times_above(ahead);
    for (const std::string_view line : ahead) {
      if (split(line)) sample_.push_back({std::string(fields_[0]), std::string(fields_[1])});
    }
  }

  Result<std::span<const std::string_view>> next_row() override {
    while (true) {
      const Result<std::optional<std::string_view>> line = lines_.next();
      if (!line) return line.problems();
      if (!line.value()) return std::span<const std::string_view>();
      container_ = container_of(*line.value());
      if (split(*line.value())) return std::span<const std::string_view>(fields_);
      if (!trimmed(*line.value()).empty() && time_above_.empty()) ++left_out_;
    }
  }
  [[nodiscard]] std::string_view container() const override { return container_; }
  [[nodiscard]] const LineReader& lines() const override { return lines_; }

 private:
  void choose_stamp(const std::vector<std::string_view>& lines);
  bool split(std::string_view line);

  LineReader lines_;
  std::size_t stamp_ = 0;      // the index of the timestamp to use
  bool are_late_ = false;      // most lines have no timestamp near their front
  bool has_one_stamp_ = true;  // in each of the first lines
  std::string message_;
  bool times_above_ = false;  // times stand on lines of their own
  std::string time_above_, time_;
  std::string_view container_;
  std::array<std::string_view, 2> fields_;
};

// Prefers a time that its words call an arrival, then the finest, then one with a year. Among
// equals the last one wins: it is the program's own, and nearest to the event.
void LogLines::choose_stamp(const std::vector<std::string_view>& lines) {
  constexpr std::int64_t kFine = 1'000'000;
  std::array<std::size_t, kMostStamps> better{};
  const auto lines_with = [&](bool are_late) {
    return std::ranges::count_if(
        lines, [&](std::string_view line) { return stamps_of(line, are_late).count > 0; });
  };
  const auto early = lines_with(false);
  are_late_ = early * 2 < std::ssize(lines) && early * 2 < lines_with(true);
  std::size_t all = 0, unsure = 0;
  for (const std::string_view line : lines) {
    const Stamps stamps = stamps_of(line, are_late_);
    if (stamps.count == 0) continue;
    has_one_stamp_ = has_one_stamp_ && stamps.count == 1;
    const auto cue = [&](std::size_t i) {
      const std::size_t from = i == 0 ? 0 : stamps.at[i - 1].end;
      return cue_of(line.substr(from, stamps.at[i].begin - from));
    };
    const auto value = [&](std::size_t i) {
      const Stamp& stamp = stamps.at[i].stamp;
      return 8 * cue(i) +
             (stamp.step_ns <= kFine         ? 4
              : stamp.step_ns < 1000 * kFine ? 2
                                             : 0) +
             (stamp.has_year ? 1 : 0);
    };
    std::size_t best = 0;
    for (std::size_t i = 1; i < stamps.count; ++i) {
      if (value(i) >= value(best)) best = i;
    }
    ++better[best];
    ++all;
    const bool is_open =
        are_late_ && stamps.count > 1 && cue(best) == 0 && cue(best == 0 ? 1 : 0) == 0;
    unsure += cue(best) < 0 || is_open ? 1U : 0U;
  }
  if (all == 0) return;
  if (unsure * 2 > all)
    guess_.doubt = "The time that is taken from each line may not be that of the arrival.";
  stamp_ =
      static_cast<std::size_t>(std::max_element(better.begin(), better.end()) - better.begin());
}

bool LogLines::split(std::string_view line) {
  const Stamps stamps = stamps_of(line, are_late_, has_one_stamp_);
  if (times_above_) {
    const bool is_time = is_time_alone(line);
    time_ = is_time ? "" : std::move(time_above_);
    time_above_ = is_time ? std::string(trimmed(line)) : "";
    if (is_time) return false;
    if (stamps.count == 0 && !time_.empty() && !trimmed(line).empty()) {
      fields_ = {time_, line};
      return true;
    }
  }
  if (stamps.count <= stamp_) return false;
  const StampAt& chosen = stamps.at[stamp_];
  fields_[0] = line.substr(chosen.begin, chosen.end - chosen.begin);
  if (stamps.count == 1 && trimmed(line.substr(0, chosen.begin)).empty()) {
    fields_[1] = line.substr(chosen.end);
    return true;
  }
  message_.clear();
  std::size_t from = 0;
  for (std::size_t i = 0; i < stamps.count; ++i) {
    message_ += line.substr(from, stamps.at[i].begin - from);
    message_ += ' ';
    from = stamps.at[i].end;
  }
  message_ += line.substr(from);
  fields_[1] = message_;
  return true;
}

}  // namespace

bool is_log_line(std::string_view line) {
  constexpr std::size_t kPrefix = 60;
  const auto found = find_stamp(line, 0, kPrefix);
  if (!found || found->end == line.size()) return false;
  if (line.substr(0, found->begin).find_first_of(",;\t") != std::string_view::npos) return false;
  const char next = line[found->end];
  return next != ',' && next != ';' && next != '|';
}

bool has_times_within(std::span<const std::string_view> lines, const TableShape& shape) {
  const Columns all(shape);
  std::size_t timed = 0, speaking = 0, columns = 0;
  for (std::size_t i = 0; i < all.size(); ++i) columns += all[i].is_stamp() ? 1U : 0U;
  if (columns > 0 && shape.delimiter != ' ') return false;
  bool is_ragged = false;
  std::vector<std::string_view> fields;
  for (std::size_t i = 0; i < lines.size(); ++i) {
    split_fields(lines[i], ' ', false, fields);
    if (i + 1 >= shape.first_row && i + 1 < lines.size() && !is_decoration(lines[i]))
      is_ragged = is_ragged || fields.size() != shape.width;
    const auto found = fields.size() > 2 ? find_late_stamp(lines[i], 0) : std::nullopt;
    if (!found || found->begin == 0) continue;
    ++timed;
    speaking += speaks_of_heartbeats(lines[i]) ? 1U : 0U;
  }
  const bool is_table = columns > 0 && !is_ragged && (columns == 1 || !shape.columns.empty());
  return !is_table && timed > 2 && (speaking * 2 > timed || timed * 2 > lines.size());
}

std::optional<StampAt> stamp_of_event(std::string_view line) {
  auto first = find_late_stamp(line, 0);
  if (first) add_date_beside(line, *first);
  std::size_t from = 0;
  for (auto found = first; found;) {
    // "since" dates the event, unless a later time follows. A stamp may take it for a weekday.
    const auto next = find_late_stamp(line, found->end);
    if (line.substr(from, found->end - from).find("since") != std::string_view::npos
            ? next && next->stamp.ns < found->stamp.ns
            : cue_of(line.substr(from, found->begin - from)) >= 0)
      return found;
    from = found->end;
    found = next;
  }
  return first;
}

bool is_time_alone(std::string_view line) {
  std::string_view rest = trimmed(line);
  const auto stamp = take_stamp(rest);
  // A number alone is a row of a table.
  return stamp && trimmed(rest).empty() && line.find(':') != std::string_view::npos;
}

bool has_times_above(std::span<const std::string_view> lines) {
  constexpr std::size_t kShare = 4;
  std::size_t texts = 0, times = 0, behind = 0;
  bool was_time = false;
  for (const std::string_view line : lines) {
    if (trimmed(line).empty()) continue;
    const bool is_time = is_time_alone(line);
    ++texts;
    times += is_time ? 1 : 0;
    behind += was_time && !is_time ? 1 : 0;
    was_time = is_time;
  }
  return times > 1 && times * kShare >= texts && behind * 2 >= times;
}

Result<std::unique_ptr<FieldRows>> open_log_lines(LineReader lines) {
  return std::unique_ptr<FieldRows>(std::make_unique<LogLines>(std::move(lines)));
}

}  // namespace flatline::trace
