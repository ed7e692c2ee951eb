// Reads products in which each block has its own settings: probes, health checks, instances.

#include <algorithm>
#include <map>
#include <set>
#include <span>
#include <utility>

#include "base/text.hpp"
#include "config/condition.hpp"
#include "config/hidden_settings.hpp"
#include "config/shared_settings.hpp"
#include "config/switches.hpp"
#include "config/syntaxes.hpp"
#include "config/unread_keys.hpp"
#include "config/word_kinds.hpp"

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
  return is_wanted_block(text, way, scope);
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

// Whether a block copies this setting when it is read, so that a line below it comes too late.
bool is_copied(const Way& way, const Hit& hit) {
  return std::ranges::contains(way.unset, std::pair(hit.given.name, std::string("below")));
}

// The settings that words at the top of a file imply for all blocks. The last word counts, and
// "off" behind it takes it back.
std::vector<Given> implied_at_top(const Text& text, const Way& way) {
  std::vector<Given> out;
  for (const auto& [setting, key] : way.implies) {
    if (!key.starts_with('^')) continue;
    const std::vector<Text::Match> matches = text.find(key);
    if (matches.empty()) continue;
    const std::size_t at = matches.back().word, equals = setting.find('=');
    const Word &word = text.words()[at], &next = text.words()[at + (at + 1 < text.words().size())];
    Given given{setting.substr(0, equals), setting.substr(equals + 1), text.file(), word.line};
    const bool is_off = is_false(text, at);
    if (!is_off && !next.begins && !is_one_of(next.text, {"on", "true", "yes"}))
      given.why_unknown = "depends on the value " + next.text;
    if (word.arm != 0 || !word.begins) given.why_unknown = "depends on a condition";
    given.is_variable = !given.why_unknown.empty();
    if (given.is_variable || !is_off) out.push_back(given);
  }
  return out;
}

// The hits that the block inherits: those that stand in a block that encloses it, and those
// that are also a trait of all blocks. One that comes too late gives the block a remark.
std::vector<Hit> near_to(const Text& text, const Way& way, const std::vector<Hit>& hits,
                         std::size_t scope, Block& block) {
  std::vector<Hit> out;
  const std::size_t first = text.scopes()[scope].first;
  for (const Hit& hit : hits) {
    const Scope& around = text.scopes()[hit.scope];
    if (is_copied(way, hit) && hit.word > first) {
      const std::string remark =
          hit.given.name + " does not count for " + block.name + " above it.";
      block.traits.push_back({kRemark, remark, text.file(), hit.given.line});
    } else if ((around.first <= first && first <= around.end) || is_global(way, hit)) {
      out.push_back(hit);
    }
  }
  return out;
}

// Whether the word `at` of `other` may be read after a block of `own`. Files that a third one
// includes are taken in the order of their names.
bool may_come_later(const Text& other, std::size_t at, const Text& own, const Way& way) {
  const std::map<std::size_t, Block> blocks = own_blocks(own, way);
  for (const std::string& key : way.includes) {
    if (const auto lines = own.find(key); !lines.empty() && !blocks.empty())
      return lines.back().word > own.scopes()[blocks.begin()->first].first;
    if (const auto lines = other.find(key); !lines.empty()) return lines.front().word < at;
  }
  return other.file() > own.file();
}

// A block may name a section, as a peer of BFD does with "profile fast". It then has the section's
// hits, except where it gives a value other than the default. A block that adds nothing is left to
// its section, and a section that only serves blocks with their own values is left to these.
void follow_sections(const HiddenSettings& hidden, const Text& text, const Way& way,
                     std::map<std::size_t, Block>& blocks,
                     std::map<std::size_t, std::vector<Hit>>& hits) {
  const std::vector<Word>& words = text.words();
  std::map<std::string, std::size_t> bodies, uses;  // by name; the body of an empty section is 0
  std::map<std::size_t, std::string> named;         // by the block that names it
  std::vector<const Word*> subjects;                // the X of each "neighbor X bfd profile fast"
  for (const Text::Match& match : text.find(way.sections.front())) {
    const std::size_t at = match.word, scope = words[at].scope;
    if (at + 1 == words.size()) continue;
    if (at >= 3 && !words[at].begins && words[at - 3].begins && !words[at - 2].begins)
      subjects.push_back(&words[at - 2]);
    const std::string& name = words[at + 1].text;
    if (!words[at].begins || blocks.contains(scope)) {
      ++uses[name];
      if (words[at].begins) named[scope] = name;
    } else if (!bodies[name] && at + 2 < words.size() && words[at + 2].scope > scope) {
      bodies[name] = words[at + 2].scope;
    }
  }
  for (auto& [scope, block] : blocks) {
    const auto is_in_head = [&, &head = block.name](const Word* word) {
      return head.ends_with(" " + word->text) ||
             head.find(" " + word->text + " ") != std::string::npos;
    };
    if (!named.contains(scope) && std::ranges::any_of(subjects, is_in_head))
      block.set(
          unknown_block(text, block.line, "another line may give it a " + way.sections.front()));
  }
  for (const auto& [scope, name] : named) {
    std::vector<Hit>& own = hits[scope];
    const auto body = bodies.find(name);
    if (own.empty() && (body == bodies.end() ? has_variable(name) : body->second != 0)) {
      blocks.erase(scope);
    } else if (body == bodies.end()) {
      blocks[scope].set(unknown_block(text, blocks[scope].line,
                                      "the file lacks " + way.sections.front() + " " + name));
    } else if (body->second != 0) {
      for (const Hit& hit : hits[body->second]) {
        const auto is_its = [&, in = scope](const Hit& one) {
          return one.scope == in && words[one.word].name == words[hit.word].name;
        };
        std::erase_if(own, [&](const Hit& one) {
          return is_its(one) &&
                 std::ranges::contains(way.defaults, std::pair(one.given.name, one.given.value));
        });
        if (std::ranges::none_of(own, [&](const Hit& one) { return is_its(one) && one.arm == 0; }))
          own.insert(own.begin(), hit);
      }
      if (--uses[name] == 0 && hidden.in_block(text, body->second).empty())
        blocks.erase(body->second);
    }
  }
}

// Adds the blocks that are only a head, as a peer of BFD with all defaults is. A line outside the
// blocks, such as "neighbor X bfd profile fast", may give them a section.
void add_bare_heads(const Text& text, const Way& way, std::vector<Block>& blocks) {
  const std::vector<Word>& words = text.words();
  const std::string& section = way.sections.front();
  const auto is_outside = [&](const Text::Match& match) { return !words[match.word].begins; };
  for (const std::string& sign : way.signs) {
    for (const Text::Match& match : text.find(sign)) {
      const Word& head = words[match.word];
      std::size_t next = match.word + 1;
      while (next < words.size() && !words[next].begins) ++next;
      if (!head.begins || head.name == section || next == match.word + 1 ||
          (next < words.size() && words[next].scope > head.scope))
        continue;
      blocks.push_back({head.text + " " + words[match.word + 1].text, text.file(), head.line, {}});
      if (std::ranges::any_of(text.find(section), is_outside))
        blocks.back().set(unknown_block(text, head.line, "another line may give it a " + section));
    }
  }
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
    const auto has_ipv6 = [key = word.substr(0, word.size() - 1)](const Word& one,
                                                                  const Word& next) {
      return one.name == key && (next.assigns || next.text.find(':') != std::string::npos);
    };
    const auto inside =
        std::span(text.words()).first(text.scopes()[scope].end).subspan(text.scopes()[scope].first);
    if (word.ends_with(':')
            ? std::adjacent_find(inside.begin(), inside.end(), has_ipv6) != inside.end()
            : !word.starts_with('^') && holds(text, word, scope))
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
    if (!holds_any(own, way.includes) && !holds_any(text, way.includes) &&
        !own_blocks(text, way).empty())
      continue;
    ++tops;
    std::vector<Hit> hits = hits_in(text, way, wanted);
    std::erase_if(hits, [&](const Hit& hit) { return !is_global(way, hit); });
    for (Hit& hit : hits) {
      if (!is_copied(way, hit) || !may_come_later(text, hit.word, own, way)) continue;
      hit.given.is_variable = true;
      hit.given.why_unknown = "counts only if it is read before the blocks of " + own.file();
    }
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
                              const std::vector<Wanted>& wanted, const std::vector<Hit>& hits,
                              const std::function<bool(std::size_t)>& is_off) {
  std::map<std::size_t, std::vector<Hit>> inside;
  std::vector<Hit> outside;
  for (const Hit& hit : hits) (hit.is_under ? inside[hit.scope] : outside).push_back(hit);
  std::vector<Block> out;
  std::map<std::size_t, Block> blocks = own_blocks(text, way);
  if (!way.sections.empty()) follow_sections(hidden, text, way, blocks, inside);
  for (auto& [scope, block] : blocks) {
    if (is_off(scope)) continue;
    const std::size_t arm = arm_of_head(text, scope);
    keep_largest(text, way, inside[scope]);
    for (const Given& given : final_values(text, inside[scope], arm)) fill(block, given);
    for (const Given& given : final_values(text, near_to(text, way, outside, scope, block), arm)) {
      if (block.find(given.name) == nullptr) block.set(given);
    }
    for (const Given& doubt : hidden.in_block(text, scope)) fill(block, doubt);
    block.unread = unread_keys(text, way, wanted, scope, arm);
    add_traits(text, way, scope, block);
    add_implied(text, way, scope, block);
    for (const Given& given : implied_at_top(text, way)) fill(block, given);
    out.push_back(std::move(block));
  }
  if (!way.sections.empty()) add_bare_heads(text, way, out);
  add_filled_in(text, way, out);
  return out;
}

}  // namespace flatline::config
