#include "loading/earlier_defaults.hpp"

#include <algorithm>
#include <filesystem>

#include "base/failure.hpp"
#include "flatline/scenario/target.hpp"
#include "results/folder_notes.hpp"
#include "results/one_off_columns.hpp"
#include "scenario/node.hpp"
#include "scenario/places.hpp"

namespace flatline::loading {
namespace {

// A monitor that woke used to read its heartbeats first. Adds that value for each protocol below
// `node` that has the key today, and does not state it.
void add_draining(const scenario::Node& node, const std::string& pointer,
                  std::vector<std::pair<std::string, std::string>>& out) {
  for (std::size_t i = 0; i < node.members.size(); ++i) {
    const auto& [name, line, value] = node.members[i];
    const std::string at =
        name.empty() ? scenario::child(pointer, i) : scenario::child(pointer, name);
    const scenario::Node* const connection = value.find("connection");
    const bool has_key =
        name == "push" || name == "all_to_all" || name == "ring" || name == "tree" ||
        (name == "pull" && connection != nullptr && connection->text == "each_check");
    if (has_key && value.find("interval") != nullptr && value.find("on_monitor_wake") == nullptr)
      out.emplace_back(at + "/on_monitor_wake", "drain");
    if (!pointer.empty() || name == "watch" || name == "sweep") add_draining(value, at, out);
  }
}

}  // namespace

scenario::Document with_earlier_defaults(scenario::Document document, const std::string& path) {
  const std::filesystem::path file(path);
  if (file.filename() != "scenario.json" ||
      results::noted_in(file.has_parent_path() ? file.parent_path().string() : ".").edition >=
          results::kFirstWithOneTable)
    return document;
  std::vector<std::pair<std::string, std::string>> earlier;
  add_draining(document.root(), "", earlier);
  // With a limit on false alarms, the fastest setting was the default.
  const auto limits_rate = [](const scenario::Member& one) {
    const auto target = scenario::parse_target(one.value.text);
    return target && target.value().is_rate();
  };
  if (const scenario::Node* const targets = document.root().find("targets");
      targets != nullptr && document.root().find("prefer") == nullptr &&
      std::ranges::any_of(targets->members, limits_rate))
    earlier.emplace_back("/prefer", "fast");
  for (const auto& [pointer, value] : earlier)
    document = value_or_fail(document.with(pointer, value, path), kInvalid);
  return document;
}

}  // namespace flatline::loading
