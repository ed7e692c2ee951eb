// Reads the files of scenarios/troubles.

#include "systems/troubles.hpp"

#include <algorithm>
#include <format>

#include "base/text.hpp"
#include "base/words.hpp"
#include "flatline/base/check.hpp"
#include "systems/embedded.hpp"
#include "systems/machines.hpp"

namespace flatline::systems {
namespace {

scenario::Node troubles_file(const std::string& name) {
  const auto files = embedded_troubles();
  const auto file = std::ranges::find(files, name, &EmbeddedFile::name);
  FLATLINE_CHECK(file != files.end(), "the file is part of the program");
  return scenario::parse_node(file->text, name).value();
}

const scenario::Node& silences_file() {
  static const scenario::Node file = troubles_file("silences.json");
  return file;
}

std::vector<Silence> silences_below(const scenario::Node& groups) {
  std::vector<Silence> out;
  for (const std::string_view kind : {"timers", "stops", "cuts"}) {
    const scenario::Node* group = groups.find(kind);
    if (group == nullptr) continue;
    for (const scenario::Member& one : group->members) {
      out.push_back({one.name, one.value.find("what")->text,
                     parse_duration(one.value.find("length")->text).value(), kind == "cuts",
                     one.value.find("source")->text, kind == "timers"});
    }
  }
  return out;
}

}  // namespace

const scenario::Node& machines_file() {
  static const scenario::Node file = troubles_file("machines.json");
  return file;
}

const std::vector<Silence>& silences() {
  static const std::vector<Silence> all = silences_below(silences_file());
  return all;
}

const std::vector<Silence>& silences_of_clients() {
  static const std::vector<Silence> all = silences_below(*silences_file().find("of_clients"));
  return all;
}

Result<Silence> parse_silence(std::string_view text) {
  const std::string name = lower_case(text);
  std::vector<std::string> names, holding_it;  // "azure" is a part of three names
  for (const std::vector<Silence>* group : {&silences(), &silences_of_clients()}) {
    for (const Silence& silence : *group) {
      if (silence.name == name) return silence;
      names.push_back(silence.name);
      if (name.size() > 1 && silence.name.find(name) != std::string::npos)
        holding_it.push_back(silence.name);
    }
  }
  const auto length = parse_duration(text);
  if (length.ok() && length.value().ns > 0)
    return Silence{"", "a pause", length.value(), false, ""};
  Problem problem;
  problem.message = std::format("\"{}\" is neither a time nor the name of a silence", text);
  problem.expected = "a time such as 10s, or a name in flatline list silences";
  if (const scenario::Node* endless = silences_file().find("endless")->find(name)) {
    problem.message = std::format("no timeout outlasts {}: {}", name, endless->text);
    problem.expected = "the longest absence that you want to allow, such as 5m";
  } else if (length.ok() || text.starts_with('-') || text == "0") {
    problem.message = std::format("\"{}\" is no length of a pause", text);
    problem.expected = "a time above 0s";
  } else if (parse_number(text).ok()) {
    problem.message = std::format("\"{}\" has no unit", text);
    problem.expected = std::format("{0}s or {0}ms", text);
  } else if (holding_it.empty()) {
    problem.suggestion = nearest_name(name, names);
  } else {
    problem.expected = joined(holding_it, " or ");
  }
  return problem;
}

std::string_view name_of(Machines machines) {
  return machines_file().find("machines")->members[static_cast<std::size_t>(machines)].name;
}

const std::string& meaning_of(Machines machines) {
  return machines_file().find("machines")->find(name_of(machines))->find("meaning")->text;
}

}  // namespace flatline::systems
