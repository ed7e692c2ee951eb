// Pairs layers by their relations, and finds their conflicts and recovery times.

#include "systems/layers.hpp"

#include <algorithm>
#include <format>
#include <limits>

#include "systems/relation_evaluation.hpp"

namespace flatline::systems {
namespace {

using RoleLayers = std::vector<const Layer*>;  // one layer for each role; null if missing

constexpr std::size_t kNearest = std::numeric_limits<std::size_t>::max();

// Higher is nearer. The same file ranks first, then the same folder, then the number of leading
// folders that the paths share.
std::size_t nearness(const Layer& a, const Layer& b) {
  const std::string &one = a.block.file, &other = b.block.file;
  if (one == other) return kNearest;
  const auto [end, others_end] = std::mismatch(one.begin(), one.end(), other.begin(), other.end());
  if (std::count(end, one.end(), '/') + std::count(others_end, other.end(), '/') == 0)
    return kNearest - 1;
  return static_cast<std::size_t>(std::count(one.begin(), end, '/'));
}

enum class Peers : std::uint8_t { no, maybe, surely };

// Whether two blocks belong to one group, by the traits that its members share.
Peers are_peers(const Layer& a, const Layer& b, const std::vector<std::string>& same) {
  std::size_t shared = 0;
  bool is_sure = nearness(a, b) >= kNearest - 1;
  // A folder with the files of several members is a group by itself.
  const auto has_trait = [&](const config::Text& text) { return text.mentions(same.front()); };
  if (!is_sure && b.beside && std::ranges::count_if(*b.beside, has_trait) > 1) return Peers::no;
  for (const std::string& name : same) {
    bool has_both = false, is_shared = false, is_known = true;
    for (const config::Given& one : a.block.traits) {
      for (const config::Given& other : b.block.traits) {
        if (one.name != name || other.name != name) continue;
        has_both = true;
        is_shared = is_shared || one.value == other.value;
        is_known = is_known && !one.is_variable && !other.is_variable;
      }
    }
    if (has_both && is_known && !is_shared) return Peers::no;
    is_sure = is_sure && is_shared && is_known;
    if (is_shared) ++shared;
  }
  if (&a == &b || shared == 0 || (!is_sure && nearness(a, b) == kNearest)) return Peers::no;
  return is_sure ? Peers::surely : Peers::maybe;
}

RoleLayers nearest_in_role(const Role& role, const Layer& to, const std::vector<Layer>& layers,
                           const std::vector<std::string>& same) {
  RoleLayers out;
  for (const Layer& layer : layers) {
    if (!std::ranges::contains(role.products, layer.product)) continue;
    if (same.empty() && layer.product == to.product) return {&to};
    if (!same.empty() && are_peers(layer, to, same) == Peers::no) continue;
    if (!out.empty() && nearness(layer, to) > nearness(*out.front(), to)) out.clear();
    if (out.empty() || nearness(layer, to) == nearness(*out.front(), to)) out.push_back(&layer);
  }
  return out;
}

// Members of one cluster have equal settings, so only the first of them is kept.
RoleLayers without_duplicates(const RoleLayers& all) {
  RoleLayers out;
  std::vector<std::string> seen;
  for (const Layer* layer : all) {
    std::string key = layer->system.scenario();
    for (const Parameter& one : layer->system.parameters()) key += " " + one.asked;
    for (const config::Given& given : layer->block.settings) key += " " + given.value;
    if (!std::ranges::contains(seen, key)) out.push_back(layer);
    seen.push_back(std::move(key));
  }
  return out;
}

std::vector<RoleLayers> role_assignments(const Relation& relation, const Layer& first,
                                         const std::vector<Layer>& layers) {
  std::vector<RoleLayers> out{{&first}};
  for (std::size_t role = 1; role < relation.roles.size(); ++role) {
    std::vector<RoleLayers> longer;
    for (const RoleLayers& assigned : out) {
      if (role > 1 && assigned[1] == nullptr) continue;
      RoleLayers next = without_duplicates(nearest_in_role(
          relation.roles[role], *assigned[role > 1 ? 1 : 0], layers, relation.same));
      if (next.empty()) next = {nullptr};
      for (const Layer* layer : next) longer.emplace_back(assigned).push_back(layer);
    }
    out = std::move(longer);
  }
  return out;
}

// The conflict, or nothing if the layers satisfy the rule.
std::optional<Conflict> conflict_of(const RelationContext& context, const ConflictRule& rule,
                                    const Wording& wording, Doubts doubts) {
  Doubts of_needs;
  const bool may_be_kept = !rule.needs.empty() && context.may_hold(rule.needs, of_needs);
  if ((may_be_kept && of_needs.unknown.empty()) || !context.may_hold(rule.when, doubts))
    return std::nullopt;
  const bool is_guess = of_needs.is_guess || rule.harm == Harm::remark;
  // A remark on an unknown value would say nothing.
  if (may_be_kept && (is_guess || rule.harm == Harm::unknown)) return std::nullopt;
  if (doubts.unknown.empty() && !of_needs.least.empty())
    doubts.unknown = std::format("the {} of this connection", of_needs.least);
  config::Given at;
  Conflict out{rule.name,
               {context.product(0), context.product(1)},
               is_guess ? Harm::remark : rule.harm,
               context.render(wording, at),
               rule.source,
               at.file,
               at.line};
  if (may_be_kept) {
    out.harm = Harm::unknown;
    out.text = std::format("{} is not known, so {} may have the conflict \"{}\".", of_needs.unknown,
                           context.relation().title, rule.name);
  } else if (!doubts.unknown.empty() && !is_guess) {
    out.harm = Harm::unknown;
    out.text = std::format("{} But {} is not known.", out.text, doubts.unknown);
  }
  if (const Inequality* one = rule.needs.empty() ? nullptr : &rule.needs.back();
      one != nullptr && one->less && !may_be_kept)
    out.excess =
        context.value(*one->less, doubts) / std::max(1.0, context.value(one->more, doubts));
  return out;
}

// Adds the recovery and the conflicts of these layers. False if the relation does not apply.
bool apply_relation(const Relation& relation, const RoleLayers& assigned, std::size_t first,
                    Relations& out) {
  RelationContext context(relation, assigned);
  Doubts doubts;
  const bool is_named = !relation.named_by.empty() && context.may_hold(relation.named_by, doubts);
  if ((assigned[1] == nullptr && !is_named) || !context.may_hold(relation.when, doubts))
    return false;
  if (!relation.same.empty() &&
      are_peers(*assigned[1], *assigned[0], relation.same) == Peers::maybe)
    doubts.unknown = "whether both blocks belong together";
  if (std::optional<Recovery> recovery = recovery_of(context)) {
    recovery->layer = first;
    out.recoveries.push_back(std::move(*recovery));
  }
  // Among rules of one name, only the first broken one is reported.
  std::vector<std::string> named;
  for (const ConflictRule& rule : relation.conflicts) {
    if (std::ranges::contains(named, rule.name)) continue;
    std::optional<Conflict> conflict = conflict_of(context, rule, rule.text, doubts);
    if (!conflict) continue;
    named.push_back(rule.name);
    conflict->layer = first;
    if (conflict->file.empty()) {
      conflict->file = assigned[0]->block.file;
      conflict->line = assigned[0]->block.line;
    }
    out.conflicts.push_back(std::move(*conflict));
  }
  return true;
}

}  // namespace

Relations relations_of(const std::vector<Layer>& layers) {
  std::vector<std::string> products;
  for (const Layer& layer : layers) {
    if (!std::ranges::contains(products, layer.product)) products.push_back(layer.product);
  }
  Relations out;
  for (const Relation& relation : relations_with(products)) {
    bool has_both = false, has_applied = false;
    for (std::size_t first = 0; first < layers.size(); ++first) {
      if (!std::ranges::contains(relation.roles[0].products, layers[first].product)) continue;
      for (const RoleLayers& assigned : role_assignments(relation, layers[first], layers)) {
        has_both = has_both || assigned[1] != nullptr;
        has_applied = apply_relation(relation, assigned, first, out) || has_applied;
      }
    }
    if (has_both && !has_applied && !relation.otherwise.empty())
      out.notes.push_back(relation.otherwise);
  }
  return out;
}

std::vector<Conflict> conflicts_with_usual_neighbours(const System& system) {
  const Layer layer{system, system.name()};
  std::vector<Conflict> out;
  for (const Relation& relation : relations_with({system.name()})) {
    const std::size_t role =
        std::ranges::contains(relation.roles[0].products, system.name()) ? 0 : 1;
    RoleLayers assigned(relation.roles.size(), nullptr);
    assigned[role] = &layer;
    RelationContext context(relation, assigned);
    recovery_of(context);
    for (const ConflictRule& rule : relation.conflicts) {
      if (rule.warns[role].empty()) continue;
      if (auto conflict = conflict_of(context, rule, rule.warns[role], {}))
        out.push_back(std::move(*conflict));
    }
  }
  return out;
}

}  // namespace flatline::systems
