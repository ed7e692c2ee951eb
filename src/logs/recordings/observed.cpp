// Reads the user's files once, and hands out the alarms, pauses or heartbeats in them.

#include "recordings/observed.hpp"

#include <algorithm>
#include <utility>

#include "base/failure.hpp"
#include "flatline/base/check.hpp"
#include "loading/input_file.hpp"
#include "recordings/alarm_count.hpp"

namespace flatline::study {
namespace {

// Describes what the files hold of one kind, such as "15 pauses". Empty if it is not worth telling.
std::string holding_of(const trace::Observations& found, trace::Kind kind) {
  if (kind == trace::Kind::alarms && found.alarms) {
    const std::int64_t alarms = alarms_in(*found.alarms);
    if (alarms > 0) return so_many(alarms, "alarm");
    return found.alarms->product.empty() ? "" : found.alarms->form + " without an alarm";
  }
  if (kind != trace::Kind::pauses) return std::string(trace::name_of(kind));
  std::int64_t pauses = 0;
  for (const trace::HostPauses& host : found.pauses) pauses += std::ssize(host.log.pauses);
  return so_many(pauses, "pause");
}

}  // namespace

Observed::Observed(std::vector<TraceInput> files, const AlarmInput& input, bool lists_lines)
    : files_(std::move(files)) {
  FLATLINE_CHECK(!files_.empty(), "there is a file");
  std::vector<std::string> paths;
  paths.reserve(files_.size());
  for (const TraceInput& file : files_) paths.push_back(file.path);
  const bool asks_for_alarms = input.kind ? input.kind == trace::Kind::alarms : input.may_be_quiet;
  if (asks_for_alarms && std::ranges::all_of(paths, loading::is_empty_file)) {
    found_.alarms.emplace().form = "an empty log";
    found_.kinds = {trace::Kind::alarms};
    return;
  }
  found_ =
      value_or_fail(trace::observe(paths, {alarm_words(input), files_.front().columns, input.kind,
                                           lists_lines, files_.front().crash_after}),
                    kInvalid);
}

const trace::AlarmLog& Observed::alarms() const {
  FLATLINE_CHECK(found_.alarms.has_value(), "the files hold alarms");
  return *found_.alarms;
}

std::vector<TraceInput> Observed::traces(trace::Kind of) const {
  std::vector<TraceInput> out;
  const auto add = [&](const std::string& path) -> TraceInput& {
    const TraceInput& first = files_.front();
    return out.emplace_back(TraceInput{.path = path,
                                       .columns = first.columns,
                                       .clocks = first.clocks,
                                       .crash_after = first.crash_after});
  };
  if (of == trace::Kind::heartbeats) {
    for (const trace::HeardFile& file : found_.heartbeats)
      add(file.path).heartbeats = std::make_shared<const trace::HeardFile>(file);
  } else if (of == trace::Kind::pauses) {
    for (const trace::HostPauses& host : found_.pauses)
      add(host.paths.front()).pauses = std::make_shared<const trace::HostPauses>(host);
  } else if (of == trace::Kind::round_trips) {
    for (const std::string& path : found_.matrices) add(path);
  }
  return out;
}

std::vector<TraceInput> Observed::senders() const {
  std::vector<TraceInput> out;
  for (const TraceInput& file : traces(trace::Kind::heartbeats)) out.append_range(senders_of(file));
  return out;
}

void Observed::require_times() const {
  if (kind() != trace::Kind::round_trips) return;
  const TraceInput file = traces(kind()).front();
  fail(kInvalid, file.path + ": " + std::string(trace::name_of(file.format())) +
                     " does not show what happened over time; expected heartbeats, a ping or a log "
                     "(flatline fit reads it)");
}

std::vector<std::string> Observed::left_aside(trace::Kind used) const {
  std::vector<std::string> out;
  for (const trace::Kind other : found_.kinds) {
    const std::string held = other == used ? "" : holding_of(found_, other);
    if (held.empty()) continue;
    std::string& sentence =
        out.emplace_back(files_.size() == 1 ? "The file also holds " : "The files also hold ");
    sentence.append(held).append(", which this answer leaves aside");
    if (other != trace::Kind::round_trips)
      sentence.append(" (see inspect --kind ").append(trace::name_of(other)).append(")");
    sentence.append(".");
  }
  return out;
}

std::vector<std::string> texts_of(const std::vector<trace::Doubt>& doubts) {
  std::vector<std::string> out;
  for (const trace::Doubt& doubt : doubts) {
    if (std::count(out.begin(), out.end(), doubt.text) == 0) out.push_back(doubt.text);
  }
  return out;
}

std::vector<std::string> sentences_on(const std::vector<trace::Doubt>& doubts) {
  std::vector<std::string> out = texts_of(doubts);
  for (std::string& text : out) text.insert(0, "Doubt: ");
  return out;
}

bool may_be_more(const std::vector<trace::Doubt>& doubts) {
  return std::ranges::any_of(doubts, &trace::Doubt::may_be_more);
}

bool may_be_fewer(const std::vector<trace::Doubt>& doubts) {
  return std::ranges::any_of(doubts, &trace::Doubt::may_be_fewer);
}

}  // namespace flatline::study
