// Explanations in words, as tables and as JSON.

#include <algorithm>
#include <nlohmann/json.hpp>

#include "base/text.hpp"
#include "build_info.hpp"
#include "explain/explain.hpp"
#include "explain/explanation.hpp"

namespace flatline::study {
namespace {

using detect::DetectorInfo;
using detect::ParameterInfo;
using detect::ParameterType;
using Json = nlohmann::ordered_json;

// To the millisecond from 1 s on, to the microsecond below.
std::string readable(Duration d) {
  const Duration step = d >= seconds(1) ? milliseconds(1) : microseconds(1);
  return format_duration({(d.ns + step.ns / 2) / step.ns * step.ns});
}

std::string silence_text(const Patience& silence) {
  if (silence.never) return "never";
  const std::string mean = readable(silence.mean);
  const std::string least = readable(silence.least);
  const std::string most = readable(silence.most);
  return least == most ? mean : mean + " (" + least + " to " + most + ")";
}

std::string traits_text(const DetectorInfo& info) {
  std::string out =
      info.has_level
          ? (info.level_with.empty() ? "Has a level." : "Has a level with " + info.level_with + ".")
          : "Has no level, only a deadline.";
  out += info.initial == detect::InitialOutput::suspect
             ? " Suspects before the first heartbeat."
             : " Does not suspect before the first heartbeat.";
  if (info.needs_interval) out += " Needs the sender's interval.";
  if (info.needs_sent_at) out += " Needs the sender's time stamps.";
  if (info.needs_draws) out += " Uses random numbers.";
  if (info.resolution > nanoseconds(1))
    out += " Reads its clock in steps of " + format_duration(info.resolution) + ".";
  return out;
}

std::string kind_text(const ParameterInfo& parameter) {
  switch (parameter.type) {
    case ParameterType::duration:
      return "duration";
    case ParameterType::number:
      return "number";
    case ParameterType::count:
      return "whole number";
    case ParameterType::choice:
      break;
  }
  return "word";
}

std::string range_text(const ParameterInfo& parameter) {
  if (parameter.type == ParameterType::choice) {
    std::string out;
    for (const std::string& choice : parameter.choices) out += (out.empty() ? "" : " | ") + choice;
    return out;
  }
  const std::string unit = parameter.type == ParameterType::duration ? " s" : "";
  std::string out = (parameter.min_exclusive ? "> " : ">= ") + format_number(parameter.min) + unit;
  if (parameter.max > 0) out += ", at most " + format_number(parameter.max) + unit;
  return out;
}

std::string default_text(const ParameterInfo& parameter) {
  if (parameter.default_value) return detect::format_value(*parameter.default_value);
  return parameter.optional ? "optional" : "required";
}

std::string parameter_head(const ParameterInfo& parameter) {
  std::string out = kind_text(parameter);
  const std::string range = range_text(parameter);
  if (!range.empty()) out += (parameter.type == ParameterType::choice ? ": " : " ") + range;
  const std::string otherwise = default_text(parameter);
  return out + (parameter.default_value ? "; default " : "; ") + otherwise;
}

std::string link_sentence(const Link& link) {
  return "Measured with the detector itself on a simulated link: " + link.text +
         ". The silence counts from the last arrival: the mean, and the range if it varies. A star "
         "marks the default, or the value of --set.";
}

report::PageTable parameters_table(const DetectorInfo& info) {
  report::PageTable table;
  table.columns = {"parameter", "value", "meaning"};
  for (const ParameterInfo& parameter : info.parameters)
    table.rows.push_back({parameter.name, parameter_head(parameter), parameter.help});
  return table;
}

// A star marks the rows that the reader asked for.
std::string starred(const std::string& text, bool star) {
  return star ? text + " *" : text;
}

report::PageTable silences_table(const Explanation& explained) {
  report::PageTable table;
  if (!explained.setting.empty()) table.lead = {"With " + explained.setting + ":"};
  table.columns = {"setting", "suspects after a silence of"};
  for (const Meaning& meaning : explained.meanings)
    table.rows.push_back({starred(meaning.setting, meaning.given), silence_text(meaning.silence)});
  return table;
}

report::PageTable namesakes_table(const Namesakes& group, const std::string& asked) {
  report::PageTable table;
  table.lead = {group.about};
  table.columns = {"detector", "setting", "suspects after a silence of"};
  for (const Namesake& member : group.members) {
    table.rows.push_back({starred(member.detector, member.detector == asked), member.setting,
                          silence_text(member.silence)});
  }
  return table;
}

std::vector<std::string> words_of(const DetectorInfo& info) {
  std::vector<std::string> out{info.summary};
  if (!info.notes.empty()) out.push_back(info.notes);
  out.push_back(traits_text(info));
  out.push_back("Source: " + info.source + (info.source.ends_with('.') ? "" : "."));
  return out;
}

report::ChartPage page_about(const Explanation& explained, const Link& link) {
  const DetectorInfo& info = *explained.info;
  report::ChartPage page;
  page.title = info.name;
  page.summary = words_of(info);
  page.tables = {parameters_table(info), silences_table(explained)};
  page.tables[0].heading = "Parameters";
  page.tables[1].heading = "In time";
  page.tables[1].lead.insert(page.tables[1].lead.begin(), link_sentence(link));
  for (const Namesakes& group : explained.namesakes) {
    page.tables.push_back(namesakes_table(group, info.name));
    page.tables.back().heading = "Beside others on the same link: " + group.word;
  }
  return page;
}

report::ChartPage manual_of(const std::vector<Explanation>& explanations, const Link& link) {
  report::ChartPage page;
  page.title = "Detectors";
  page.summary = {
      "A failure detector decides from the arrivals of heartbeats when to suspect a node. A "
      "[scenario](scenario.md) lists its detectors as in `\"detectors\": [{\"phi_normal\": "
      "{\"threshold\": 8}}]`. Each has a deadline for the next heartbeat. Some also have a level "
      "of suspicion, such as phi, that grows with the silence.",
      "Each section has the parameters of a detector, and the silence after which it suspects. "
      "`flatline explain detectors --format markdown` prints this page. For another link use "
      "`flatline explain detector NAME --interval 5s --jitter 100ms`, or `--scenario FILE`.",
      link_sentence(link)};
  for (const Explanation& explained : explanations) {
    page.tables.push_back(parameters_table(*explained.info));
    page.tables.back().heading = explained.info->name;
    page.tables.back().lead = words_of(*explained.info);
    page.tables.push_back(silences_table(explained));
  }
  std::vector<std::string> done;
  for (const Explanation& explained : explanations) {
    for (const Namesakes& group : explained.namesakes) {
      if (std::find(done.begin(), done.end(), group.about) != done.end()) continue;
      page.tables.push_back(namesakes_table(group, ""));
      page.tables.back().heading = "Detectors compared at " + group.word;
      done.push_back(group.about);
    }
  }
  return page;
}

Json silence_json(const Patience& silence) {
  if (silence.never) return nullptr;
  // Division rounds once, so that 3 s is 3.
  const auto seconds_of = [](Duration d) { return static_cast<double>(d.ns) / 1e9; };
  return {{"mean_s", seconds_of(silence.mean)},
          {"least_s", seconds_of(silence.least)},
          {"most_s", seconds_of(silence.most)}};
}

Json parameter_json(const ParameterInfo& parameter) {
  Json out{{"name", parameter.name}, {"type", kind_text(parameter)}};
  out["unit"] = parameter.type == ParameterType::duration ? Json("s") : Json(nullptr);
  out["default"] = parameter.default_value ? Json(detect::format_value(*parameter.default_value))
                                           : Json(nullptr);
  out["required"] = !parameter.default_value && !parameter.optional;
  if (parameter.type == ParameterType::choice) {
    out["choices"] = parameter.choices;
  } else {
    out["min"] = parameter.min;
    out["min_exclusive"] = parameter.min_exclusive;
    out["max"] = parameter.max > 0 ? Json(parameter.max) : Json(nullptr);
  }
  out["help"] = parameter.help;
  return out;
}

Json explanation_json(const Explanation& explained, const Link& link) {
  const DetectorInfo& info = *explained.info;
  Json out{{"name", info.name}, {"summary", info.summary}, {"source", info.source}};
  out["notes"] = info.notes;
  out["has_level"] = info.has_level;
  out["level_with"] = info.level_with.empty() ? Json(nullptr) : Json(info.level_with);
  out["suspects_before_first_heartbeat"] = info.initial == detect::InitialOutput::suspect;
  out["needs_interval"] = info.needs_interval;
  out["needs_sent_at"] = info.needs_sent_at;
  out["resolution_s"] = static_cast<double>(info.resolution.ns) / 1e9;
  out["parameters"] = Json::array();
  for (const ParameterInfo& parameter : info.parameters)
    out["parameters"].push_back(parameter_json(parameter));
  out["link"] = {{"text", link.text}, {"interval_s", static_cast<double>(link.interval.ns) / 1e9}};
  out["setting"] = explained.setting;
  out["silence"] = Json::array();
  for (const Meaning& meaning : explained.meanings) {
    out["silence"].push_back({{"setting", meaning.setting},
                              {"given", meaning.given},
                              {"silence", silence_json(meaning.silence)}});
  }
  out["namesakes"] = Json::array();
  for (const Namesakes& group : explained.namesakes) {
    Json members = Json::array();
    for (const Namesake& member : group.members) {
      members.push_back({{"detector", member.detector},
                         {"setting", member.setting},
                         {"silence", silence_json(member.silence)}});
    }
    out["namesakes"].push_back({{"about", group.about}, {"members", std::move(members)}});
  }
  return out;
}

results::Table rows_of(const std::vector<Explanation>& explanations) {
  results::Table table{{"detector", "setting", "given", "mean_s", "least_s", "most_s"}, {}};
  for (const Explanation& explained : explanations) {
    for (const Meaning& meaning : explained.meanings) {
      const Patience& silence = meaning.silence;
      std::vector<results::Cell> row(table.columns.size());
      row[0] = explained.info->name;
      row[1] = meaning.setting;
      row[2] = std::string(meaning.given ? "yes" : "no");
      if (!silence.never) {
        row[3] = silence.mean.seconds();
        row[4] = silence.least.seconds();
        row[5] = silence.most.seconds();
      }
      table.rows.push_back(std::move(row));
    }
  }
  return table;
}

}  // namespace

report::Answer answer_of(const std::vector<Explanation>& explanations, const Link& link) {
  report::Answer answer;
  answer.page = explanations.size() == 1 ? page_about(explanations.front(), link)
                                         : manual_of(explanations, link);
  answer.page.kind = "flatline explain";
  answer.page.version = FLATLINE_VERSION;
  answer.rows = rows_of(explanations);
  Json all = Json::array();
  for (const Explanation& explained : explanations)
    all.push_back(explanation_json(explained, link));
  answer.json = (all.size() == 1 ? all.front() : all).dump(2) + "\n";
  return answer;
}

}  // namespace flatline::study
