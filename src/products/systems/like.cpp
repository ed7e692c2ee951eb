// Merges a product's file with the product that it is "like", or with one of its "variants".

#include "systems/like.hpp"

#include <algorithm>
#include <utility>

#include "systems/embedded.hpp"

namespace flatline::systems {
namespace {

// The entries of "not_simulated" that name keys belong to the ways of "config". So a file that
// inherits the ways keeps these entries beside its own.
std::vector<scenario::Member> gaps_to_keep(const scenario::Node& base, const scenario::Node& own) {
  const scenario::Node* const gaps = base.find("not_simulated");
  if (gaps == nullptr || own.find("not_simulated") == nullptr || own.find("config") != nullptr)
    return {};
  std::vector<scenario::Member> out = gaps->members;
  std::erase_if(out, [](const scenario::Member& gap) {
    const scenario::Node* const can = gap.value.find("can");
    return (can == nullptr || can->text == "nothing") && gap.value.find("only") == nullptr;
  });
  return out;
}

void add_gaps(scenario::Node& base, const std::vector<scenario::Member>& kept) {
  if (kept.empty()) return;
  scenario::Node all;
  all.kind = scenario::Kind::list;
  const scenario::Node* const own = base.find("not_simulated");
  if (own != nullptr && own->kind == scenario::Kind::list) all.members = own->members;
  if (own != nullptr && own->kind != scenario::Kind::list) all.members.emplace_back().value = *own;
  all.members.append_range(kept);
  std::erase_if(base.members, [](const auto& one) { return one.name == "not_simulated"; });
  base.members.push_back({"not_simulated", base.line, std::move(all)});
}

void take_differences(scenario::Node& base, const scenario::Node& differences) {
  const std::vector<scenario::Member> kept = gaps_to_keep(base, differences);
  scenario::Node parameters;
  if (const scenario::Node* theirs = base.find("parameters")) parameters = *theirs;
  overlay(base, differences, 0);
  add_gaps(base, kept);
  const scenario::Node* own = differences.find("parameters");
  if (own == nullptr || own->kind != scenario::Kind::object) return;
  overlay(parameters, *own, 1);
  *base.find("parameters") = std::move(parameters);
}

// Removes from `base` what the file must not inherit: the names, the machines if the file has its
// own scenario, and the advice on good values if it has other settings.
void drop_what_differs(scenario::Node& base, const scenario::Node& own) {
  std::vector<std::string> keys{"system", "also", "near", "formerly", "variants"};
  const scenario::Node* parameters = own.find("parameters");
  const auto is_setting = [](const scenario::Member& one) { return one.name != "nodes"; };
  if (own.find("dial") != nullptr ||
      (parameters != nullptr && std::ranges::any_of(parameters->members, is_setting)))
    keys.insert(keys.end(), {"shipped", "turns", "pace"});
  if (own.find("dial") != nullptr)
    keys.insert(keys.end(), {"stand_in", "off", "round_trips", "gives_up"});
  const bool has_own_faults = own.find("scenario") != nullptr && base.find("machines") != nullptr &&
                              own.find("machines") == nullptr;
  if (has_own_faults) keys.insert(keys.end(), {"machines", "assumed"});
  std::erase_if(base.members, [&](const auto& one) { return std::ranges::count(keys, one.name); });
  if (!has_own_faults) return;
  scenario::Member& assumed = base.members.emplace_back();
  assumed.name = "assumed";
  assumed.value.kind = scenario::Kind::text;
  assumed.value.text = "Assumed, not measured: the faults of the scenario in the product's file.";
}

}  // namespace

void overlay(scenario::Node& base, const scenario::Node& own, int depth) {
  for (const scenario::Member& member : own.members) {
    scenario::Node* const there = base.find(member.name);
    const bool merges = depth > 0 && there != nullptr && there->kind == scenario::Kind::object &&
                        member.value.kind == scenario::Kind::object;
    if (member.value.kind == scenario::Kind::null) {
      std::erase_if(base.members, [&](const auto& one) { return one.name == member.name; });
    } else if (merges) {
      overlay(*there, member.value, depth - 1);
    } else if (there != nullptr) {
      *there = member.value;
    } else {
      base.members.push_back(member);
    }
  }
}

Description described_by(const scenario::Document& file, Reader& reader) {
  const Spot whole{&file.root(), ""};
  const Spot like = reader.get(whole, "like");
  if (!like) return {file.root(), file};
  const std::string name = reader.text(like);
  std::vector<std::string> names;
  for (const EmbeddedFile& other : embedded_systems()) {
    names.emplace_back(other.name.substr(0, other.name.rfind('.')));
    if (names.back() != name) continue;
    Description out = described_by(
        scenario::Document::parse(other.text, std::string(other.name)).value(), reader);
    drop_what_differs(out.root, file.root());
    take_differences(out.root, file.root());
    if (file.root().find("scenario") != nullptr) out.with_scenario = file;
    return out;
  }
  reader.add(like, "there is no product " + scenario::in_quotes(name),
             "one of those in flatline list systems", nearest_name(name, names));
  return {file.root(), file};
}

void take_variant(const std::string& name, scenario::Node& root) {
  const scenario::Node differences = *root.find("variants")->find(name);
  take_differences(root, differences);
}

}  // namespace flatline::systems
