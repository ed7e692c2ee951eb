#include "flatline/recordings/inspect.hpp"

#include <algorithm>
#include <array>
#include <filesystem>

#include "flatline/base/text.hpp"
#include "flatline/study/failure.hpp"
#include "flatline/study/input_file.hpp"
#include "flatline/trace/instants.hpp"
#include "recordings/inspect_parts.hpp"

namespace flatline::study {
namespace {

using Files = std::vector<TraceInput>;

struct Known {
  trace::Kind kind;
  const char* name;  // in the JSON
  Inspected (*inspect)(const Files& files, const trace::AlarmWords& words);
};
constexpr std::array kKnown{
    Known{trace::Kind::heartbeats, "heartbeats",
          [](const Files& files, const trace::AlarmWords&) { return inspect_heartbeats(files); }},
    Known{trace::Kind::pauses, "pauses",
          [](const Files& files, const trace::AlarmWords&) { return inspect_pauses(files); }},
    Known{trace::Kind::alarms, "alarms", [](const Files& files, const trace::AlarmWords& words) {
            std::vector<std::string> paths;
            paths.reserve(files.size());
            for (const TraceInput& file : files) paths.push_back(file.path);
            return inspect_alarms(paths, words);
          }}};

const Known& kind_of(const TraceInput& file, const trace::AlarmWords& words) {
  const trace::Format format = value_or_fail(trace::format_of(file.path), kInvalid);
  trace::Kind kind = trace::held_by(format);
  if (holds_alarms(file.path, words)) kind = trace::Kind::alarms;
  const auto* const known = std::find_if(kKnown.begin(), kKnown.end(),
                                         [&](const Known& one) { return one.kind == kind; });
  if (known == kKnown.end())
    fail(kInvalid, file.path +
                       ": a matrix of round trips does not show what happened over time; "
                       "expected heartbeats or pauses (flatline fit reads a matrix)");
  return *known;
}

}  // namespace

Answer inspect(const std::vector<TraceInput>& files, const AlarmInput& alarms) {
  const trace::AlarmWords words = alarm_words(alarms);
  const auto is_empty = [](const TraceInput& file) { return is_empty_file(file.path); };
  auto first = std::find_if_not(files.begin(), files.end(), is_empty);
  if (first == files.end()) first = files.begin();
  const Known& kind = kind_of(*first, words);
  for (auto file = first + 1; file != files.end(); ++file) {
    if (is_empty(*file)) continue;
    const Known& other = kind_of(*file, words);
    if (other.kind != kind.kind)
      fail(kInvalid, file->path + ": holds " + other.name + ", but " + first->path + " holds " +
                         kind.name + "; expected files of one kind");
  }
  Inspected found = kind.inspect(files, words);
  nlohmann::ordered_json json{
      {"kind", kind.name},
      {"form", found.form},
      {"files", files.size()},
      {"from", found.from_ns ? nlohmann::ordered_json(trace::in_utc(*found.from_ns)) : nullptr},
      {"span_s", found.span_s},
      {"left_out", found.left_out}};
  json.update(found.numbers);
  Answer answer;
  answer.page.kind = "flatline inspect";
  answer.page.title = std::filesystem::path(files.front().path).filename().string();
  answer.page.summary = std::move(found.sentences);
  if (found.left_out > 0)
    answer.page.summary.push_back(std::to_string(found.left_out) +
                                  (found.left_out == 1 ? " line was" : " lines were") +
                                  " left out.");
  answer.page.tables = std::move(found.tables);
  answer.rows = std::move(found.rows);
  answer.json = json.dump(2, ' ', false, nlohmann::json::error_handler_t::replace) + "\n";
  answer.ndjson = json.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace) + "\n";
  answer.remarks = std::move(found.remarks);
  return answer;
}

}  // namespace flatline::study
