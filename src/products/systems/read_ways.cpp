// Reads what `check` needs of a product's file: "config", "not_simulated" and "metrics".

#include <array>
#include <map>
#include <string_view>

#include "systems/like.hpp"
#include "systems/read_facts.hpp"

namespace flatline::systems {
namespace {

using Words3 = std::array<std::string_view, 3>;
using Words4 = std::array<std::string_view, 4>;

// Reads {"a": "x", "b": ["y", "z"]} as three pairs. If `product` is given, each key must be one of
// its parameters.
config::Pairs pairs_of(Reader& reader, const Spot& way, std::string_view key,
                       const Product* product) {
  config::Pairs out;
  const Spot spot = reader.get(way, key);
  if (!spot || !(product != nullptr ? reader.object(spot, product->names()) : reader.object(spot)))
    return out;
  for (const scenario::Member& member : spot.node->members) {
    for (std::string& text : reader.texts(spot, member.name))
      out.emplace_back(member.name, std::move(text));
  }
  return out;
}

config::Disuse disuse_of(Reader& reader, const Spot& spot) {
  if (!spot || !reader.object(spot, {"in", "unless", "keys", "values", "why"})) return {};
  return {reader.texts(spot, "in", true), reader.texts(spot, "unless"),
          reader.texts(spot, "keys", true), reader.texts(spot, "values", true),
          reader.text(spot, "why", true)};
}

config::Unsimulated rule_of(Reader& reader, const Spot& spot) {
  constexpr std::array<std::string_view, 6> kEffects{"slower", "sooner", "both",
                                                     "blind",  "spare",  "nothing"};
  const auto effect =
      static_cast<config::Effect>(reader.word(reader.get(spot, "can", true), kEffects));
  return {reader.texts(spot, "keys", true), effect,
          reader.text(spot, "why", effect != config::Effect::nothing), reader.texts(spot, "unless"),
          reader.texts(spot, "unsure")};
}

std::vector<config::Unsimulated> unsimulated_of(Reader& reader, const Spot& way) {
  std::vector<config::Unsimulated> out;
  for (const Spot& one : reader.entries(reader.get(way, "unsimulated"))) {
    if (reader.object(one, {"keys", "can", "why", "unless", "unsure"}))
      out.push_back(rule_of(reader, one));
  }
  for (const auto& [key, most] : pairs_of(reader, way, "not_simulated", nullptr))
    out.push_back({{std::string(key).append(">").append(most)},
                   config::Effect::both,
                   "is not simulated above " + most});
  return out;
}

void read_refusals(Reader& reader, const Spot& spot, config::Way& way) {
  for (const Spot& one : reader.entries(reader.get(spot, "refuses"))) {
    constexpr std::array<std::string_view, 2> kRefused{"comments", "flag_and_variable"};
    (reader.word(one, kRefused) == 0 ? way.refuses_comments : way.refuses_both) = true;
  }
}

// true for all settings, or a list of them.
config::Paths lacking_defaults(Reader& reader, const Spot& way, const Product& product) {
  const Spot spot = reader.get(way, "lacks_defaults");
  if (!spot || spot.node->kind == scenario::Kind::boolean)
    return reader.flag(way, "lacks_defaults") ? product.names() : config::Paths();
  config::Paths out = reader.texts(way, "lacks_defaults");
  for (const std::string& name : out) {
    if (!product.place_of(name))
      reader.add(spot, scenario::in_quotes(name) + " is no parameter", "true, or names of settings",
                 nearest_name(name, product.names()));
  }
  return out;
}

constexpr Words4 kBlocks{"merged", "each", "apart", "by_line"};

std::vector<std::string> keys_of_way() {
  return {"signs",      "unless",
          "under",      "names",
          "env",        "common",
          "blocks",     "inside",
          "with",       "without",
          "resets",     "nodes",
          "version",    "syntax",
          "units",      "guessed",
          "bare",       "defaults",
          "notes",      "as",
          "largest",    "largest_default",
          "not_behind", "not_simulated",
          "needs",      "in_yaml",
          "roles",      "unlike",
          "includes",   "whole_with",
          "unset",      "same",
          "only",       "refuses",
          "rooted",     "lacks_defaults",
          "unknown",    "off",
          "sections",   "traits",
          "disuse",     "implies",
          "harmless",   "unsimulated",
          "name",       "like",
          "fallback"};
}

config::Way way_of(Reader& reader, const Spot& spot, const Product& product) {
  config::Way way;
  if (!reader.object(spot, keys_of_way())) return way;
  way.signs = reader.texts(spot, "signs");
  way.unless = reader.texts(spot, "unless");
  way.under = reader.texts(spot, "under");
  way.env = reader.texts(spot, "env");
  way.common = reader.texts(spot, "common");
  way.inside = reader.texts(spot, "inside");
  way.with = reader.texts(spot, "with");
  way.without = reader.texts(spot, "without");
  way.version = reader.texts(spot, "version");
  way.also_resets = reader.texts(spot, "resets");
  if (!way.also_resets.empty()) {
    way.resets = way.also_resets.front();
    way.also_resets.erase(way.also_resets.begin());
  }
  way.nodes = reader.text(spot, "nodes");
  way.largest = reader.text(spot, "largest");
  way.largest_default = reader.text(spot, "largest_default");
  way.not_behind = reader.text(spot, "not_behind");
  way.unsimulated = unsimulated_of(reader, spot);
  way.harmless = reader.texts(spot, "harmless");
  way.as = reader.text(spot, "as");
  const std::size_t blocks = reader.word(reader.get(spot, "blocks"), kBlocks);
  way.each = blocks == 1;
  way.apart = blocks == 2;
  way.by_line = blocks == 3;
  way.syntax = static_cast<config::Syntax>(
      reader.word(reader.get(spot, "syntax"), Words3{"any", "haproxy", "sentinel"}));
  way.units = static_cast<config::Units>(
      reader.word(reader.get(spot, "units"), Words4{"refused", "read", "ignored", "needed"}));
  constexpr std::array<std::string_view, 5> kGuessed{"yes", "last", "never", "beside", "along"};
  way.guessed = static_cast<config::Guessed>(reader.word(reader.get(spot, "guessed"), kGuessed));
  way.names = pairs_of(reader, spot, "names", &product);
  way.bare = pairs_of(reader, spot, "bare", &product);
  way.defaults = pairs_of(reader, spot, "defaults", &product);
  way.notes = pairs_of(reader, spot, "notes", nullptr);
  way.needs = reader.texts(spot, "needs");
  way.in_yaml = reader.texts(spot, "in_yaml");
  way.roles = reader.texts(spot, "roles");
  way.unlike = reader.texts(spot, "unlike");
  way.includes = reader.texts(spot, "includes");
  way.whole_with = reader.texts(spot, "whole_with");
  way.unset = pairs_of(reader, spot, "unset", &product);
  way.same = pairs_of(reader, spot, "same", nullptr);
  way.only = pairs_of(reader, spot, "only", nullptr);
  way.unknown = pairs_of(reader, spot, "unknown", nullptr);
  way.off = pairs_of(reader, spot, "off", &product);
  way.sections = reader.texts(spot, "sections");
  way.implies = pairs_of(reader, spot, "implies", nullptr);
  way.traits = reader.texts(spot, "traits");
  way.disuse = disuse_of(reader, reader.get(spot, "disuse"));
  way.is_rooted = reader.flag(spot, "rooted");
  way.is_fallback = reader.flag(spot, "fallback");
  way.lacks_defaults = lacking_defaults(reader, spot, product);
  way.has_release_zero =
      !product.releases.empty() && product.releases.back().from.starts_with("0.");
  read_refusals(reader, spot, way);
  return way;
}

// A way with "like" inherits the keys that it lacks from the earlier way of that "name".
void read_ways(Reader& reader, const Spot& list, Product& out) {
  std::map<std::string, scenario::Node> named;
  for (const Spot& spot : reader.entries(list)) {
    scenario::Node whole = *spot.node;
    if (const Spot like = reader.get(spot, "like")) {
      const auto base = named.find(reader.text(like));
      if (base == named.end()) {
        reader.add(like, "no way above has this name", "the \"name\" of an earlier way");
        continue;
      }
      whole = base->second;
      overlay(whole, *spot.node, 0);
    }
    out.ways.push_back(way_of(reader, {&whole, spot.pointer}, out));
    if (const Spot name = reader.get(spot, "name")) named[reader.text(name)] = std::move(whole);
  }
}

// The keys of an entry count in all ways.
Gap gap_of(Reader& reader, const Spot& entry, Product& out) {
  if (entry.node->kind != scenario::Kind::object) return {reader.text(entry)};
  reader.object(entry, {"text", "matters_with", "keys", "can", "why", "unless", "unsure", "only",
                        "remark_with"});
  Gap gap{reader.text(entry, "text", true), reader.text(entry, "remark_with")};
  constexpr std::array<std::string_view, 2> kFaults{"loss", "cuts"};
  for (const Spot& fault : reader.entries(reader.get(entry, "matters_with")))
    (reader.word(fault, kFaults) == 0 ? gap.matters_with_loss : gap.matters_with_cuts) = true;
  if (reader.get(entry, "keys") || reader.get(entry, "can")) {
    const config::Unsimulated rule = rule_of(reader, entry);
    for (config::Way& way : out.ways) way.unsimulated.push_back(rule);
  }
  const config::Pairs only = pairs_of(reader, entry, "only", nullptr);
  for (config::Way& way : out.ways) way.only.append_range(only);
  return gap;
}

void read_metrics(Reader& reader, const Spot& spot, Metrics& out) {
  if (!spot || !reader.object(spot, {"from", "together", "series", "caveat"})) return;
  out.from = reader.text(spot, "from", true);
  out.together = reader.text(spot, "together", true);
  out.caveat = reader.text(spot, "caveat");
  for (const Spot& one : reader.entries(reader.get(spot, "series", true))) {
    if (!reader.object(one, {"counts", "is_up", "is_down", "node", "planned"})) continue;
    const bool counts = static_cast<bool>(reader.get(one, "counts"));
    const bool is_down = !counts && reader.get(one, "is_down");
    const char* const state = is_down ? "is_down" : "is_up";
    out.series.push_back({reader.text(one, counts ? "counts" : state, true), counts,
                          reader.text(one, "node"), is_down, reader.text(one, "planned")});
  }
}

}  // namespace

void read_ways_and_metrics(Reader& reader, const Spot& whole, Product& out) {
  read_ways(reader, reader.get(whole, "config"), out);
  // Without "config", a default way finds the settings by their names.
  if (out.ways.empty()) out.ways.emplace_back();
  for (const Spot& entry : reader.entries(reader.get(whole, "not_simulated")))
    out.gaps.push_back(gap_of(reader, entry, out));
  out.known_by = reader.texts(whole, "known_by");
  read_metrics(reader, reader.get(whole, "metrics"), out.metrics);
}

}  // namespace flatline::systems
