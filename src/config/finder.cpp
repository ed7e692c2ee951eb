#include "flatline/config/finder.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "config/scanner.hpp"
#include "config/syntaxes.hpp"
#include "config/value.hpp"
#include "flatline/base/text.hpp"
#include "flatline/base/words.hpp"

namespace flatline::config {
namespace {

bool mentions_any(const Text& text, const Paths& paths, std::size_t scope = 0) {
  return std::any_of(paths.begin(), paths.end(),
                     [&](const std::string& path) { return text.mentions(path, scope); });
}

bool holds_for(const Text& text, const Way& way) {
  if (mentions_any(text, way.unless)) return false;
  return way.each ||
         ((way.with.empty() || mentions_any(text, way.with)) && !mentions_any(text, way.without));
}

std::string as_variable(std::string name) {
  std::replace_if(
      name.begin(), name.end(), [](char c) { return c == '.' || c == '-'; }, '_');
  return name;
}

// A setting and where it was found.
struct Hit {
  Given given;
  std::size_t word = 0;
  std::size_t scope = 0, outer = 0;  // around the word, and around its whole path
  bool is_under = false;
};

class Finder {
 public:
  Finder(const Text& text, const Way& way) : text_(text), way_(way) {}

  // In the order of the file.
  std::vector<Hit> hits(const std::vector<Wanted>& wanted) && {
    for (const Wanted& setting : wanted) {
      Paths names{setting.name};
      for (const auto& [of, name] : way_.names) {
        if (of == setting.name) names.push_back(name);
      }
      for (const std::string& name : names) look_for(setting, name);
      for (const std::string& prefix : way_.env)
        take(setting, prefix + as_variable(setting.name), false);
    }
    if (!way_.resets.empty()) {
      const std::vector<Text::Match> resets = text_.find(way_.resets);
      std::erase_if(
          hits_, [&](const Hit& hit) { return !resets.empty() && hit.word < resets.back().word; });
    }
    std::stable_sort(hits_.begin(), hits_.end(),
                     [](const Hit& a, const Hit& b) { return a.word < b.word; });
    return std::move(hits_);
  }

 private:
  void look_for(const Wanted& setting, const std::string& name) {
    if (name.starts_with('/')) return take(setting, name.substr(1), false);
    if (way_.under.empty()) return take(setting, name, false);
    for (const std::string& under : way_.under)
      take(setting, std::string(under).append(".").append(name), true);
  }

  void take(const Wanted& setting, const std::string& path, bool is_under) {
    for (const Text::Match& match : text_.find(path)) {
      const Word& key = text_.words()[match.word];
      if (key.joined && text_.words()[match.word - 1].name == way_.not_behind) continue;
      if (const auto given = value_behind(text_, match.word, setting))
        hits_.push_back(
            {*given, match.word, text_.words()[match.word].scope, match.outer, is_under});
    }
  }

  const Text& text_;
  const Way& way_;
  std::vector<Hit> hits_;
};

// What its author would call a block: by the nearest head with a label, or by a name in it.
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

// Charts of Helm keep the settings of what is turned off.
bool is_turned_off(const Text& text, std::size_t scope) {
  const std::vector<Word>& words = text.words();
  for (std::size_t i = text.scopes()[scope].first; i + 1 < text.scopes()[scope].end; ++i) {
    if (words[i].scope == scope && words[i].name == "enabled" && words[i + 1].name == "false")
      return true;
  }
  return false;
}

// Each block under one of the way's paths, or each item if it is a list.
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
    if ((block.first < block.end || !way.inside.empty()) && counts(text, way, scope) &&
        !is_turned_off(text, scope))
      out[scope] = {title_of(text, scope), text.file(), block.line, {}};
  }
  return out;
}

bool is_above(const std::string& value, const std::string& other) {
  const auto a = parse_number(value), b = parse_number(other);
  return a.ok() && b.ok() && a.value() > b.value();
}

// What keeps a block from being judged: settings from elsewhere, and those that are not simulated.
void mark_unknown(const Text& text, const Way& way, std::size_t scope, Block& block) {
  const std::vector<Word>& words = text.words();
  const std::size_t end = text.scopes()[scope].end;
  for (std::size_t i = text.scopes()[scope].first; i < end; ++i) {
    const Word& word = words[i];
    if (word.scope != scope) continue;
    const auto mark = [&](const std::string& why) {
      block.set({"<<", why, text.file(), word.line, true});
    };
    if (word.name == "<<") mark("settings come from an anchor");
    if (word.begins && inserts_block(word.text)) mark("settings come from a template");
    for (const auto& [key, most] : way.not_simulated) {
      if (word.name == key && i + 1 < end && is_above(words[i + 1].text, most))
        mark(std::string(key).append(" above ").append(most).append(" is not simulated"));
    }
  }
}

std::vector<Block> each_block(const Text& text, const Way& way, const std::vector<Hit>& hits) {
  std::map<std::size_t, Block> blocks = own_blocks(text, way);
  Block outside;
  for (const Hit& hit : hits) {
    const auto block = blocks.find(hit.scope);
    if (!hit.is_under) outside.set(hit.given);
    if (!hit.is_under || block == blocks.end()) continue;
    const Given* const known = block->second.find(hit.given.name);
    if (known == nullptr || known->name != way.largest || !is_above(known->value, hit.given.value))
      block->second.set(hit.given);
  }
  std::vector<Block> out;
  for (auto& [scope, block] : blocks) {
    for (const Given& given : outside.settings) {
      if (block.find(given.name) == nullptr) block.set(given);
    }
    mark_unknown(text, way, scope, block);
    out.push_back(std::move(block));
  }
  return out;
}

// The named blocks around a path. Two blocks of one name go on with each other, but two items of a
// list and two documents do not.
std::string place_of(const Text& text, std::size_t scope) {
  while (scope != 0 && text.scopes()[scope].name.empty() && text.scopes()[scope].parent != 0)
    scope = text.scopes()[scope].parent;
  std::string out = text.file();
  for (; scope != 0; scope = text.scopes()[scope].parent) {
    const Scope& block = text.scopes()[scope];
    out += "\n" + (block.name.empty() ? std::to_string(scope) : block.name);
  }
  return out;
}

// One block, unless places differ in a setting: then each of those, with what only other files set.
std::vector<Block> merged(const std::vector<Block>& places) {
  Block all = places.front();
  all.name.clear();
  std::set<std::string> disputed;
  for (const Block& place : places) {
    for (const Given& given : place.settings) {
      const Given* const known = all.find(given.name);
      if (known != nullptr && known->value != given.value) disputed.insert(given.name);
      all.set(given);
    }
  }
  std::vector<Block> out;
  for (Block place : places) {
    const auto is_disputed = [&](const Given& given) { return disputed.contains(given.name); };
    if (std::none_of(place.settings.begin(), place.settings.end(), is_disputed)) continue;
    for (const Given& given : all.settings) {
      if (place.find(given.name) == nullptr && !is_disputed(given) && given.file != place.file)
        place.set(given);
    }
    out.push_back(std::move(place));
  }
  return out.empty() ? std::vector{all} : out;
}

class Search {
 public:
  Search(const Way& way, const std::vector<Wanted>& wanted) : way_(way), wanted_(wanted) {}

  void read(const Text& text) {
    found_.has_sign = found_.has_sign || mentions_any(text, way_.signs);
    for (const auto& [path, sentence] : way_.notes) {
      if (text.mentions(path)) found_.notes.push_back(sentence);
    }
    if (way_.syntax == Syntax::haproxy) return;
    if (way_.syntax == Syntax::sentinel) return add(sentinel_blocks(text, wanted_));
    std::vector<Hit> hits = Finder(text, way_).hits(wanted_);
    std::erase_if(hits, [&](const Hit& hit) { return is_optional(hit.given); });
    if (way_.each) return add(each_block(text, way_, hits));
    if (places_.empty()) places_.push_back({"", text.file(), 1, {}});
    for (const Hit& hit : hits) place(text, hit).set(hit.given);
    read_surroundings(text);
  }

  void add(const std::vector<Block>& blocks) {
    found_.blocks.insert(found_.blocks.end(), blocks.begin(), blocks.end());
  }

  Found found() && {
    // The first place is the empty one that stands for the defaults.
    if (way_.apart && places_.size() > 1) {
      add({places_.begin() + 1, places_.end()});
    } else if (!places_.empty()) {
      add(merged(places_));
    }
    for (const Block& block : found_.blocks) {
      for (const Given& given : block.settings) {
        found_.has_setting = true;
        found_.has_own =
            found_.has_own || std::count(way_.common.begin(), way_.common.end(), given.name) == 0;
      }
    }
    // Only the product's own files have blocks in its own syntax.
    found_.has_sign = found_.has_sign || (way_.syntax != Syntax::any && !found_.blocks.empty());
    for (Block& block : found_.blocks) {
      for (const Given& given : surroundings_.settings) block.set(given);
    }
    return std::move(found_);
  }

 private:
  // What is no setting, but decides what the settings do.
  void read_surroundings(const Text& text) {
    const std::vector<std::size_t> nodes =
        way_.nodes.empty() ? std::vector<std::size_t>() : text.blocks(way_.nodes);
    if (nodes.size() > 1)
      surroundings_.set({"nodes", std::to_string(nodes.size()), text.file(),
                         text.scopes()[nodes[0]].line, false});
    const std::vector<Word>& words = text.words();
    for (const std::string& ending : way_.version) {
      for (std::size_t i = 0; i + 1 < words.size(); ++i) {
        const std::string& next = words[i + 1].text;
        const std::string release = next.substr(0, next.find_first_not_of("v0123456789."));
        if (words[i].name.ends_with(lower_case(ending)) && words[i].assigns &&
            release.starts_with("v1.") && release.back() != '.')
          surroundings_.set({"version", release, text.file(), words[i].line, false});
      }
    }
  }

  // HOCON's ${?NAME} changes nothing unless the environment has it.
  bool is_optional(const Given& given) {
    if (!given.value.starts_with("${?")) return false;
    found_.notes.push_back(given.name + " is judged without " + given.value + " (" + given.file +
                           ":" + std::to_string(given.line) +
                           "); if that is set, give its value with --set.");
    return true;
  }

  Block& place(const Text& text, const Hit& hit) {
    const auto [known, is_new] = numbers_.try_emplace(place_of(text, hit.outer), places_.size());
    if (is_new) places_.push_back({"", text.file(), hit.given.line, {}});
    return places_[known->second];
  }

  const Way& way_;
  const std::vector<Wanted>& wanted_;
  Found found_;
  std::vector<Block> places_;
  Block surroundings_;
  std::map<std::string, std::size_t> numbers_;
};

}  // namespace

void Block::set(const Given& given) {
  Given next = given;
  const Given* const known = find(given.name);
  if (known != nullptr && known->file == given.file && known->branch != given.branch &&
      known->value != given.value) {
    constexpr std::size_t kLongest = 100;
    next.value = known->value.substr(0, kLongest) + " or " + given.value;
    next.is_variable = true;
  }
  std::erase_if(settings, [&](const Given& one) { return one.name == next.name; });
  settings.push_back(std::move(next));
}

const Given* Block::find(const std::string& setting) const {
  const auto found = std::find_if(settings.begin(), settings.end(),
                                  [&](const Given& one) { return one.name == setting; });
  return found == settings.end() ? nullptr : &*found;
}

bool is_marked(const Text& text, const Paths& words) {
  const std::string name = lower_case(text.file().substr(text.file().rfind('/') + 1));
  const auto is_in_name = [&](const std::string& word) {
    return name.find(word) != std::string::npos;
  };
  return mentions_any(text, words) || std::any_of(words.begin(), words.end(), is_in_name);
}

Found find_settings(const std::vector<Text>& files, const Way& way,
                    const std::vector<Wanted>& wanted) {
  Search search(way, wanted);
  for (const Text& text : files) {
    if (holds_for(text, way)) search.read(text);
  }
  if (way.syntax == Syntax::haproxy) search.add(haproxy_blocks(files, wanted));
  return std::move(search).found();
}

}  // namespace flatline::config
