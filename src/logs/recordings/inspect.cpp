// Builds the answer of `flatline inspect`: what the files hold, and how they were read.

#include "recordings/inspect.hpp"

#include <algorithm>
#include <filesystem>

#include "base/failure.hpp"
#include "recordings/inspect_parts.hpp"
#include "recordings/left_out.hpp"
#include "recordings/outage_sentences.hpp"
#include "recordings/silences.hpp"
#include "trace/time/instants.hpp"

namespace flatline::study {
namespace {

Inspected inspected(const Observed& observed, trace::Kind kind) {
  if (kind == trace::Kind::alarms) return inspect_alarms(observed);
  if (kind == trace::Kind::pauses) return inspect_pauses(observed.traces(kind));
  Inspected out = inspect_heartbeats(observed.traces(kind));
  const auto tells_silences = [](const auto& sender) { return !sender.at("silences_s").is_null(); };
  const auto& senders = out.numbers.at("senders");
  if (kind != observed.kind() || senders.size() < 2 ||
      !std::all_of(senders.begin(), senders.end(), tells_silences))
    return out;
  const AlarmCauses causes = Silences(observed).causes();
  out.sentences.insert(out.sentences.begin() + 1, causes.sentences.begin(), causes.sentences.end());
  out.numbers["causes"] = nlohmann::ordered_json::parse(causes.json);
  return out;
}

nlohmann::ordered_json json_of_kind(const Observed& observed, trace::Kind kind,
                                    const Inspected& found) {
  nlohmann::ordered_json json{
      {"kind", trace::name_of(kind)},
      {"form", found.form},
      {"files", observed.files().size()},
      {"from", found.from_ns ? nlohmann::ordered_json(trace::in_utc(*found.from_ns)) : nullptr},
      {"span_s", found.span_s},
      {"left_out", found.left_out}};
  json.update(found.numbers);
  json["doubts"] = texts_of(observed.found().doubts_on(kind));
  return json;
}

// Mentions the other kinds of data that the files hold, and returns their JSON.
nlohmann::ordered_json add_other_kinds(const Observed& observed, report::Answer& answer) {
  nlohmann::ordered_json also = nlohmann::ordered_json::array();
  for (const trace::Kind kind : observed.found().kinds) {
    if (kind == observed.kind() || kind == trace::Kind::round_trips) continue;
    try {
      also.push_back(json_of_kind(observed, kind, inspected(observed, kind)));
    } catch (const Failure& failure) {
      answer.remarks.push_back("the " + std::string(trace::name_of(kind)) +
                               " cannot be used: " + failure.message);
    }
  }
  for (std::string& sentence : observed.left_aside(observed.kind()))
    answer.page.summary.push_back(std::move(sentence));
  return also;
}

// Puts the lines that were taken in the place of the tables, and gives their JSON.
nlohmann::ordered_json add_lines(const std::vector<trace::TakenLine>& lines,
                                 report::Answer& answer) {
  nlohmann::ordered_json list = nlohmann::ordered_json::array();
  answer.rows = {{"file", "line", "kind", "taken_for", "text"}, {}};
  report::CodeBlock block;
  block.heading = "The lines that were taken";
  for (const trace::TakenLine& one : lines) {
    const std::string kind(trace::name_of(one.kind));
    const bool has_line = one.line > 0;
    answer.rows.rows.push_back({one.path, has_line ? results::Cell(one.line) : results::Cell(),
                                kind, one.taken_for, one.text});
    list.push_back({{"file", one.path},
                    {"line", has_line ? nlohmann::ordered_json(one.line) : nullptr},
                    {"kind", kind},
                    {"taken_for", one.taken_for},
                    {"text", one.text}});
    block.text += one.path + (has_line ? ":" + std::to_string(one.line) : "") + ": " +
                  one.taken_for + "\n" + (one.text.empty() ? "" : "    " + one.text + "\n");
  }
  answer.page.tables.clear();
  if (lines.empty()) {
    answer.page.summary.emplace_back("No line was taken.");
  } else {
    answer.page.paste.push_back(std::move(block));
  }
  return list;
}

}  // namespace

report::Answer inspect(const Observed& observed, bool lists_lines) {
  observed.require_times();
  Inspected found = inspected(observed, observed.kind());
  nlohmann::ordered_json json = json_of_kind(observed, observed.kind(), found);
  report::Answer answer;
  answer.page.kind = "flatline inspect";
  answer.page.title = std::filesystem::path(observed.files().front().path).filename().string();
  answer.page.summary = std::move(found.sentences);
  const OutageSentences outages = outage_sentences(observed, observed.kind());
  answer.page.summary.insert_range(answer.page.summary.begin() + 1, outages.lead);
  answer.page.summary.append_range(sentences_on(outages.doubts));
  json["doubts"] = texts_of(outages.doubts);
  answer.page.tables = std::move(found.tables);
  answer.rows = std::move(found.rows);
  answer.remarks = std::move(found.remarks);
  json["also"] = add_other_kinds(observed, answer);
  std::vector<std::string> reading = sentences_on_reading(observed, observed.kind());
  answer.page.summary.insert(answer.page.summary.end(), reading.begin(), reading.end());
  reading.append_range(outages.lead);
  json["reading"] = reading;
  if (found.left_out > 0 && observed.kind() != trace::Kind::heartbeats)
    answer.page.summary.push_back(std::to_string(found.left_out) +
                                  (found.left_out == 1 ? " line was" : " lines were") +
                                  " left out.");
  constexpr auto kReplace = nlohmann::json::error_handler_t::replace;
  if (lists_lines) {
    json["lines"] = add_lines(observed.found().lines, answer);
  } else {
    answer.ndjson = json.dump(-1, ' ', false, kReplace) + "\n";
  }
  answer.json = json.dump(2, ' ', false, kReplace) + "\n";
  return answer;
}

}  // namespace flatline::study
