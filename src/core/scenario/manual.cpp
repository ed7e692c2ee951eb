#include "scenario/manual.hpp"

#include <type_traits>
#include <variant>

#include "flatline/protocol/protocols.hpp"
#include "scenario/keys.hpp"

namespace flatline::scenario {
namespace {

constexpr std::size_t kMostListed =
    8;  // of keys that exclude each other: laws and detectors are seen

std::string value_of(const Key& key) {
  const bool has_limits = key.takes == Takes::duration || key.takes == Takes::ratio ||
                          key.takes == Takes::number || key.takes == Takes::count;
  const std::string limits = has_limits ? limits_of(key) : "";
  std::string out = key.choices.empty() ? value_kind(key.takes).name : "";
  for (const std::string& word : key.choices) out += (out.empty() ? "" : " | ") + word;
  if (!limits.empty()) out += " " + limits;
  if (!key.preset.empty()) return out + "; default " + key.preset;
  return out + (key.required ? "; required" : "");
}

/// "`a`, `b` and `c`"
std::string listed(const std::vector<std::string>& names) {
  std::string out;
  for (std::size_t i = 0; i < names.size(); ++i) {
    if (i > 0) out += i + 1 == names.size() ? " and " : ", ";
    out += "`" + names[i] + "`";
  }
  return out;
}

std::vector<ManualKey> keys_under(const std::string& object, std::span<const Key> keys) {
  std::vector<ManualKey> out;
  for (const Key& key : keys)
    out.push_back({object + std::string(key.name), value_of(key), std::string(key.help),
                   std::string(key.shape)});
  return out;
}

ManualSection section_of(const Object& object) {
  const Heading& heading = object.heading;
  const std::string name(heading.name);
  const bool is_file = name == "scenario";
  ManualSection section{name, std::string(heading.title), {std::string(heading.about)}, {}};
  for (const auto& names : choices_of(name)) {
    if (names.size() <= kMostListed) section.about[0] += " Exactly one of " + listed(names) + ".";
  }
  if (!heading.example.empty())
    section.about.push_back("Example: `" + std::string(heading.example) + "`");
  section.keys = keys_under(is_file ? "" : name + ".", object.keys);
  if (name == "detector") {
    for (const auto& info : detect::detectors())
      section.keys.push_back({"detector." + info.name, "object", info.summary});
  }
  return section;
}

ManualSection section_of(const detect::DetectorInfo& info) {
  std::string about = info.summary + (info.notes.empty() ? "" : " " + info.notes);
  return {info.name,
          "The detector `" + info.name + "`",
          {std::move(about), "Source: " + info.source},
          keys_under(info.name + ".", keys_of(info))};
}

template <typename Settings>
void add_states(std::vector<ManualSection>& sections) {
  if constexpr (std::is_base_of_v<protocol::TeamSettings, Settings>) {
    for (ManualSection& section : sections) {
      if (section.name == kShape<Settings>.heading.name)
        section.states = Settings().verdicts().states;
    }
  }
}

template <typename... Settings>
void add_all_states(std::vector<ManualSection>& sections,
                    std::type_identity<std::variant<Settings...>>) {
  (add_states<Settings>(sections), ...);
}

}  // namespace

std::vector<ManualSection> manual() {
  std::vector<ManualSection> sections;
  for (const Object& object : objects()) sections.push_back(section_of(object));
  add_all_states(sections, std::type_identity<protocol::Protocol>());
  for (const auto& info : detect::detectors()) sections.push_back(section_of(info));
  return sections;
}

}  // namespace flatline::scenario
