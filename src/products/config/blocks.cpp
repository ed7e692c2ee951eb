// Reads products in which each block has its own settings: probes, health checks, instances.

#include <algorithm>
#include <map>
#include <set>
#include <span>
#include <utility>

#include "config/hidden_settings.hpp"
#include "config/shared_settings.hpp"
#include "config/syntaxes.hpp"
#include "config/word_kinds.hpp"
#include "flatline/base/text.hpp"

namespace flatline::config {
namespace {

// A name for the block: the nearest enclosing head with a label, or a "name" or "id" in a block.
std::string title_of(const Text& text, std::size_t scope) {
  constexpr std::size_t kNear = 200;
  for (std::size_t at = scope; at != 0; at = text.scopes()[at].parent) {
    const Scope& block = text.scopes()[at];
    if (block.title.find(' ') != std::string::npos) return block.title;
    for (std::size_t i = block.first; i + 1 < std::min(block.end, block.first + kNear); ++i) {
      const Word& word = text.words()[i];
      if (word.scope == at && word.assigns && (word.name == "name" || word.name == "id"))
        return text.words()[i + 1].text;
    }
  }
  return text.scopes()[scope].title;
}

bool counts(const Text& text, const Way& way, std::size_t scope) {
  const auto is_named = [&](std::size_t at) {
    const std::string head = " " + text.scopes()[at].title + " ";
    return std::any_of(way.inside.begin(), way.inside.end(), [&](const std::string& word) {
      return head.find(" " + word + " ") != std::string::npos;
    });
  };
  if (!way.inside.empty()) {
    while (scope != 0 && !is_named(scope)) scope = text.scopes()[scope].parent;
    if (scope == 0) return false;
  }
  return (way.with.empty() || mentions_any(text, way.with, scope)) &&
         !mentions_any(text, way.without, scope);
}

// The blocks at the way's `under` paths, by scope. In a list, each item is a block.
std::map<std::size_t, Block> own_blocks(const Text& text, const Way& way) {
  std::set<std::size_t> named;
  for (const std::string& under : way.under) {
    for (const std::size_t scope : text.blocks(under)) named.insert(scope);
  }
  std::set<std::size_t> all = named;
  for (std::size_t scope = 1; scope < text.scopes().size(); ++scope) {
    const Scope& item = text.scopes()[scope];
    if (!item.name.empty() || !named.contains(item.parent)) continue;
    all.erase(item.parent);
    all.insert(scope);
  }
  std::map<std::size_t, Block> out;
  for (const std::size_t scope : all) {
    const Scope& block = text.scopes()[scope];
    if ((block.first < block.end || !way.inside.empty()) && counts(text, way, scope))
      out[scope] = {title_of(text, scope), text.file(), block.line, {}};
  }
  return out;
}

bool is_above(const std::string& value, const std::string& other) {
  const auto a = parse_number(value), b = parse_number(other);
  return a.ok() && b.ok() && a.value() > b.value();
}

// The arm of a template in which the block begins.
std::size_t arm_of_head(const Text& text, std::size_t scope) {
  const Scope& block = text.scopes()[scope];
  if (block.name.empty()) return block.first < block.end ? text.words()[block.first].arm : 0;
  std::size_t head = block.first;
  while (head > 0 && text.words()[head - 1].is_directive) --head;
  return head > 0 ? text.words()[head - 1].arm : 0;
}

void keep_largest(const Text& text, const Way& way, std::vector<Hit>& hits) {
  const std::string& name = way.largest;
  std::string largest;
  std::set<std::string> spellings;
  bool is_unknown = false;
  for (const Hit& hit : hits) {
    if (hit.given.name != name || hit.is_vague) continue;
    spellings.emplace(text.words()[hit.word].text);
    is_unknown = is_unknown || hit.given.is_variable;
    if (!is_above(largest, hit.given.value)) largest = hit.given.value;
  }
  if (spellings.size() == 1 && is_above(way.largest_default, largest))
    largest = way.largest_default;
  std::erase_if(hits, [&](const Hit& hit) {
    if (hit.given.name != name || hit.arm != 0) return false;
    return is_unknown ? !hit.given.is_variable : is_above(largest, hit.given.value);
  });
}

void mark_not_simulated(const Text& text, const Way& way, std::size_t scope, Block& block) {
  const std::vector<Word>& words = text.words();
  for (const auto& [key, most] : way.not_simulated) {
    for (std::size_t i = text.scopes()[scope].first; i + 1 < text.scopes()[scope].end; ++i) {
      if (words[i].scope == scope && words[i].name == key && is_above(words[i + 1].text, most))
        block.set(other_mode(text, words[i].line, std::string(key).append(" above ").append(most)));
    }
  }
}

// A key that opens a block gives a trait for each of its lines. A path from the top holds for all
// blocks.
void add_traits(const Text& text, const Way& way, std::size_t scope, Block& block) {
  const std::vector<Word>& words = text.words();
  for (const std::string& key : way.traits) {
    for (const Text::Match& match : text.find(key)) {
      const std::size_t first = match.word + 1, own = words[match.word].scope;
      if (first == words.size() || (own != scope && !key.starts_with('^'))) continue;
      const std::size_t end =
          words[first].scope > own ? text.scopes()[words[first].scope].end : first + 1;
      for (std::size_t at = first; at < end; ++at) {
        const Word& word = words[at];
        // The scanner splits an address of IPv6 at its colons.
        if (at == first || word.begins)
          block.traits.push_back({std::string(last_part(key)),
                                  word.text.substr(0, word.text.find('/')), text.file(), word.line,
                                  has_variable(word.text) || word.behind == ':'});
      }
    }
  }
}

bool is_global(const Way& way, const Hit& hit) {
  return std::ranges::any_of(way.traits, [&](const std::string& key) {
    return key.starts_with('^') && last_part(key) == hit.given.name;
  });
}

// The settings that words at the top of a file imply for all blocks.
std::vector<Given> implied_at_top(const Text& text, const Way& way) {
  std::vector<Given> out;
  for (const auto& [setting, key] : way.implies) {
    if (!key.starts_with('^')) continue;
    for (const Text::Match& match : text.find(key)) {
      const Word& word = text.words()[match.word];
      const std::size_t equals = setting.find('=');
      Given& given = out.emplace_back(
          Given{setting.substr(0, equals), setting.substr(equals + 1), text.file(), word.line});
      given.is_variable = word.arm != 0 || !word.begins;
      if (given.is_variable) given.why_unknown = "depends on a condition";
    }
  }
  return out;
}

// The hits that the block inherits: those that stand in a block that encloses it, and those
// that are also a trait of all blocks.
std::vector<Hit> near_to(const Text& text, const Way& way, const std::vector<Hit>& hits,
                         std::size_t scope) {
  std::vector<Hit> out;
  const std::size_t first = text.scopes()[scope].first;
  for (const Hit& hit : hits) {
    const Scope& around = text.scopes()[hit.scope];
    if ((around.first <= first && first <= around.end) || is_global(way, hit)) out.push_back(hit);
  }
  return out;
}

// Adds the blocks that a variable fills in as a whole: "livenessProbe: {{ probe }}".
void add_filled_in(const Text& text, const Way& way, std::vector<Block>& blocks) {
  constexpr std::size_t kMost = 100;
  std::size_t count = 0;
  for (const std::string& under : way.under) {
    for (const Text::Match& match : text.find(under)) {
      const std::optional<Given> doubt = filled_in(text, match.word);
      const Word& key = text.words()[match.word];
      if (!doubt || ++count > kMost || !counts(text, way, way.inside.empty() ? 0 : key.scope))
        continue;
      // The key may have lines below it too. Its block exists already in that case.
      const auto is_it = [&](const Block& one) { return one.line == key.line; };
      if (std::none_of(blocks.begin(), blocks.end(), is_it))
        blocks.push_back({title_of(text, key.scope), text.file(), key.line, {}});
      std::find_if(blocks.begin(), blocks.end(), is_it)->set(*doubt);
    }
  }
}

}  // namespace

void add_implied(const Text& text, const Way& way, std::size_t scope, Block& block) {
  for (const auto& [setting, word] : way.implies) {
    const auto is_key = [&, key = word.substr(0, word.size() - 1)](const Word& one) {
      return one.assigns && one.scope == scope && one.name == key;
    };
    const auto has_ipv6 = [key = word.substr(0, word.size() - 1)](const Word& one,
                                                                  const Word& next) {
      return one.name == key && (next.assigns || next.text.find(':') != std::string::npos);
    };
    const auto inside =
        std::span(text.words()).first(text.scopes()[scope].end).subspan(text.scopes()[scope].first);
    if (word.ends_with('=') ? std::ranges::any_of(inside, is_key)
        : word.ends_with(':')
            ? std::adjacent_find(inside.begin(), inside.end(), has_ipv6) != inside.end()
            : !word.starts_with('^') && text.mentions(word, scope))
      block.traits.push_back({kImplied, setting, block.file, block.line});
  }
}

std::vector<Given> shared_by_includes(const Text& own, const std::vector<Text>& files,
                                      const Way& way, const std::vector<Wanted>& wanted) {
  const auto key = std::ranges::find_if(
      way.traits, [](const std::string& one) { return one.starts_with("^."); });
  if (key == way.traits.end()) return {};
  const std::string top = key->substr(0, key->rfind('.'));
  std::size_t tops = own.blocks(top).empty() ? 0 : 1;
  std::vector<Given> out;
  for (const Text& text : files) {
    if (text.file() == own.file() || text.blocks(top).empty()) continue;
    // Another whole configuration is that of a peer.
    if (!mentions_any(own, way.includes) && !mentions_any(text, way.includes) &&
        !own_blocks(text, way).empty())
      continue;
    ++tops;
    std::vector<Hit> hits = hits_in(text, way, wanted);
    std::erase_if(hits, [&](const Hit& hit) { return !is_global(way, hit); });
    for (const auto& found : {final_values(text, hits, 0), implied_at_top(text, way)})
      out.insert(out.end(), found.begin(), found.end());
  }
  if (tops == 1) return out;
  for (Given& given : out) {
    given.is_variable = true;
    given.why_unknown = "stands in a file that may belong to another configuration";
  }
  return out;
}

std::vector<Block> each_block(const HiddenSettings& hidden, const Text& text, const Way& way,
                              const std::vector<Hit>& hits,
                              const std::function<bool(std::size_t)>& is_off) {
  std::map<std::size_t, std::vector<Hit>> inside;
  std::vector<Hit> outside;
  for (const Hit& hit : hits) (hit.is_under ? inside[hit.scope] : outside).push_back(hit);
  std::vector<Block> out;
  for (auto& [scope, block] : own_blocks(text, way)) {
    if (is_off(scope)) continue;
    const std::size_t arm = arm_of_head(text, scope);
    keep_largest(text, way, inside[scope]);
    block.settings = final_values(text, inside[scope], arm);
    for (const Given& given : final_values(text, near_to(text, way, outside, scope), arm)) {
      if (block.find(given.name) == nullptr) block.set(given);
    }
    for (const Given& doubt : hidden.in_block(text, scope)) fill(block, doubt);
    mark_not_simulated(text, way, scope, block);
    add_traits(text, way, scope, block);
    add_implied(text, way, scope, block);
    for (const Given& given : implied_at_top(text, way)) fill(block, given);
    out.push_back(std::move(block));
  }
  add_filled_in(text, way, out);
  return out;
}

}  // namespace flatline::config
