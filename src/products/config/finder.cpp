// Finds a product's settings in configuration files. A Way describes one style of writing them. The
// hits of each file are grouped by their enclosing block, and the groups are merged unless they
// disagree. A value that cannot be known for sure is marked `is_variable`, with the reason.

#include "config/finder.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "base/text.hpp"
#include "base/words.hpp"
#include "config/condition.hpp"
#include "config/hidden_settings.hpp"
#include "config/hits.hpp"
#include "config/reach.hpp"
#include "config/switches.hpp"
#include "config/syntaxes.hpp"
#include "config/unread_keys.hpp"
#include "config/word_kinds.hpp"

namespace flatline::config {
namespace {

bool is_about_programs(const Way& way) {
  return std::ranges::any_of(way.signs, names_program);
}

bool holds_for(const Text& text, const Way& way) {
  if (!is_about_programs(way) && holds_any(text, way.unless)) return false;
  if (!way.needs.empty() && !holds_any(text, way.needs)) return false;
  if (!way.in_yaml.empty() && text.is_yaml() && !is_marked(text, way.in_yaml)) return false;
  return way.each || way.apart || is_wanted_block(text, way, 0);
}

// Whether the product's settings or signs are variables of a role, such as "patroni_ttl". In
// capitals they are the product's own environment.
bool has_role_variables(const Text& text, const Way& way, const std::vector<Hit>& hits) {
  if (way.roles.empty() || text.is_code()) return false;
  std::vector<std::size_t> words;
  for (const std::string& sign : way.signs) words.append_range(words_meeting(text, sign));
  for (const Hit& hit : hits) words.push_back(hit.word);
  return std::ranges::any_of(words, [&](std::size_t at) {
    const Word& word = text.words()[at];
    const auto begins_it = [&](const std::string& role) { return word.text.starts_with(role); };
    return word.assigns && std::ranges::any_of(way.roles, begins_it);
  });
}

// A key for the place of a scope, made of the file and the enclosing blocks. Two blocks of the same
// name are one place. Two items of a top-level list, or two documents, are separate places.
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

// Whether the hit is in a file that is only a list of flags or variables. All items of such a list
// belong to one program.
bool is_in_bare_list(const Text& text, const Hit& hit) {
  const std::vector<Word>& words = text.words();
  const bool is_item = words[hit.word].text.starts_with("--") || is_name_of_entry(words, hit.word);
  return is_item && text.is_yaml() && named_around(text, hit.outer) == 0;
}

// Merges the places into one block. If they disagree on a setting, each place that has the setting
// becomes a block instead, and inherits the undisputed settings of the other files.
std::vector<Block> merged(const std::vector<Block>& places, const Way& way) {
  Block all = places.front();
  all.name.clear();
  std::set<std::string> disputed;
  for (const Block& place : places) {
    for (const Given& given : place.settings) {
      const Given* const known = all.find(given.name);
      if (known != nullptr &&
          (known->value != given.value || known->is_variable != given.is_variable))
        disputed.insert(given.name);
      if (known == nullptr || known->refusal.empty()) all.set(given);
    }
  }
  std::vector<Block> out;
  for (Block place : places) {
    const auto is_disputed = [&](const Given& given) { return disputed.contains(given.name); };
    if (std::ranges::none_of(place.settings, is_disputed)) continue;
    for (const Given& given : all.settings) {
      if (place.find(given.name) != nullptr || is_disputed(given) || given.file == place.file)
        continue;
      place.set(given);
      // Name the block after its own file, or all clients would be named after the server's line.
      if (way.by_line) place.name = without_folders(place.file);
    }
    out.push_back(std::move(place));
  }
  return out.empty() ? std::vector{all} : out;
}

class Search {
 public:
  Search(const std::vector<Text>& files, const Way& way, const std::vector<Wanted>& wanted,
         const Paths& others)
      : files_(files), way_(way), wanted_(wanted), hidden_(files, way, wanted, others) {}

  void read(const Text& text) {
    if (is_about_programs(way_)) return read_silent_programs(text);
    const Switches switches(text);
    const auto is_on = [&](std::size_t at) { return !switch_of(text, switches, at); };
    const bool has_sign = std::ranges::any_of(way_.signs, [&](const std::string& sign) {
      return holds(text, sign) &&
             (switches.all().empty() || std::ranges::any_of(words_meeting(text, sign), is_on));
    });
    found_.has_sign = found_.has_sign || has_sign;
    for (const auto& [condition, sentence] : way_.notes) {
      if (holds(text, condition)) note(sentence);
    }
    if (way_.syntax == Syntax::haproxy) return unread_.append_range(unread_keys(text, way_, {}, 0));
    std::vector<Hit> hits = hits_in(text, way_, wanted_);
    std::erase_if(hits, [&](const Hit& hit) { return is_optional(hit.given); });
    if (way_.apart) drop_unwanted(text, hits);
    if (way_.apart && hits.empty() && !is_wanted_block(text, way_, 0)) return;
    doubt_several_values(text, way_, hits);
    if (way_.syntax == Syntax::sentinel)
      return add(text, sentinel_blocks(hidden_, files_, text, wanted_, hits));
    const auto note_off = [&](const std::optional<std::size_t>& key) {
      if (key) note(switches.note_on(*key));
      return key.has_value();
    };
    if (way_.each)
      return add(text, each_block(hidden_, text, way_, wanted_, hits, [&](std::size_t scope) {
                   return note_off(switches.around(scope));
                 }));
    const std::size_t off = std::erase_if(hits, [&](const Hit& hit) {
      return !is_on(hit.word) && (!hit.is_own || note_off(switch_of(text, switches, hit.word)));
    });
    if (off > 0 && hits.empty() && !has_sign) return;
    const auto is_own = [](const Hit& hit) { return hit.is_own && !hit.is_vague; };
    const bool has_own = std::ranges::any_of(hits, is_own);
    found_.has_own = found_.has_own || has_own;
    if (places_.empty()) places_.push_back({"", text.file(), 1, {}});
    read_places(text, hits);
    read_context(text);
    if (!has_sign && !has_own) {
      if (!way_.apart) hidden_.add_not_simulated(text, doubts_);
      return;
    }
    if (!way_.apart) unread_.append_range(unread_keys(text, way_, wanted_, 0));
    is_of_role_ = is_of_role_ || has_role_variables(text, way_, hits);
    for (const Hit& hit : hits) {
      if (hit.is_vague) doubts_.push_back(hit.given);
    }
    for (Given& doubt : hidden_.in_file(text, hits)) doubts_.push_back(std::move(doubt));
  }

  void add(const std::vector<Block>& blocks) {
    for (const Block& block : blocks) {
      for (const Given& given : block.settings)
        found_.has_own = found_.has_own || !std::ranges::contains(way_.common, given.name);
      found_.blocks.push_back(block);
    }
  }

  Found found() && {
    // The first place is empty, and stands for the defaults.
    if (way_.apart && places_.size() > 1) {
      found_.blocks.assign(places_.begin() + 1, places_.end());
    } else if (!places_.empty()) {
      found_.blocks = merged(places_, way_);
    }
    // A block in the product's own syntax proves that the file is the product's.
    found_.has_sign = found_.has_sign || (way_.syntax != Syntax::any && !found_.blocks.empty());
    for (Block& block : found_.blocks) {
      for (const Given& doubt : doubts_) fill(block, doubt);
      block.unread.insert(block.unread.end(), unread_.begin(), unread_.end());
      const bool was_set = !block.settings.empty();
      found_.has_setting = found_.has_setting || was_set;
      for (const Given& given : context_.settings) block.set(given);
      std::erase_if(block.settings, [&](const Given& given) { return is_unset(given); });
      // A connection that leaves the value to the server has no setting, so its line names it.
      if (way_.by_line && was_set && block.settings.empty() && found_.blocks.size() > 1)
        block.name = std::string(without_folders(block.file)) + ":" + std::to_string(block.line);
      if (way_.units == Units::needed) doubt_bare_numbers(block);
      if (block.find("version") == nullptr || has_two_releases_) doubt_what_lacks(block);
    }
    return std::move(found_);
  }

 private:
  // The key that switches off the word. One that the way lists in `only` makes a block unknown
  // instead.
  [[nodiscard]] std::optional<std::size_t> switch_of(const Text& text, const Switches& switches,
                                                     std::size_t at) const {
    const std::optional<std::size_t> key = switches.around(text.words()[at].scope);
    const auto lists_it = [&](const auto& only) {
      return std::ranges::count(text.find(only.first), *key, &Text::Match::word) > 0;
    };
    return key && std::ranges::none_of(way_.only, lists_it) ? key : std::nullopt;
  }

  void add(const Text& text, std::vector<Block> blocks) {
    for (Block& block : blocks) {
      if (!text.flaw().empty()) block.set(unknown_block(text, text.flaw_line(), text.flaw()));
    }
    add(blocks);
  }

  // Adds a block with the defaults for each container that runs one of the way's programs and sets
  // nothing.
  void read_silent_programs(const Text& text) {
    std::map<std::size_t, std::string> programs;  // by word
    for (const std::string& sign : way_.signs) {
      if (!names_program(sign)) continue;
      for (const std::size_t at : words_meeting(text, sign))
        programs[at] = without_folders(text.words()[at].text);
    }
    if (programs.empty()) return;
    std::set<std::size_t> deciding_words;
    for (const Hit& hit : hits_in(text, way_, wanted_)) {
      if (!hit.is_vague) deciding_words.insert(hit.word);
    }
    for (const std::string& condition : way_.unless) {
      for (const std::size_t at : words_meeting(text, condition)) deciding_words.insert(at);
    }
    const std::vector<Word>& words = text.words();
    const std::string file(without_folders(text.file()));
    std::set<std::size_t> containers;
    for (const auto& [at, program] : programs) {
      const std::size_t own = text.scopes()[named_around(text, words[at].scope)].parent;
      const auto deciding = deciding_words.lower_bound(text.scopes()[own].first);
      if (deciding != deciding_words.end() && *deciding < text.scopes()[own].end) continue;
      if (!containers.insert(own).second) continue;
      std::string name = file.find(program) == std::string::npos ? program + " of " : "";
      found_.blocks.push_back({name.append(file), text.file(), words[at].line, {}});
      doubt_inserted_flags(text, text.scopes()[own], found_.blocks.back());
      found_.has_sign = true;
    }
    if (containers.empty()) return;
    for (Given& doubt : hidden_.in_file(text, {})) doubts_.push_back(std::move(doubt));
  }

  // A variable that stands for a whole flag, or for all arguments, may hide any setting.
  void doubt_inserted_flags(const Text& text, const Scope& container, Block& block) const {
    const std::vector<Word>& words = text.words();
    for (std::size_t at = container.first + 1; at < container.end; ++at) {
      const Word &word = words[at], &before = words[at - 1];
      const bool is_variable =
          word.text.starts_with('$') || word.text.starts_with("{{") || word.text.starts_with("<%");
      if (!is_variable || word.is_directive) continue;
      const bool is_flag =
          holds_flags(text.scopes()[named_around(text, word.scope)].name) && !before.assigns;
      if (!is_flag && !holds_flags(before.name)) continue;
      for (const Wanted& setting : wanted_) {
        if (setting.is_main)
          fill(block, {setting.name, word.text, text.file(), word.line, true, 0, false,
                       "may be among the flags that a variable inserts"});
      }
    }
  }

  static void doubt_bare_numbers(Block& block) {
    for (Given& given : block.settings) {
      if (given.is_variable || !parse_number(given.value).ok()) continue;
      given.is_variable = true;
      given.why_unknown = "has no unit, and programs differ in which one they take";
    }
  }

  // A default belongs to a program. A library or a role that wraps it may have another one.
  void doubt_what_lacks(Block& block) const {
    const auto doubt = [&](const std::string& name, const char* why) {
      fill(block, {name, "", block.file, block.line, true, 0, false, why});
    };
    for (const Wanted& setting : wanted_) {
      if (std::ranges::contains(way_.lacks_defaults, setting.name))
        doubt(setting.name, way_.version.empty()
                                ? "is not set, and what reads the file may have its own default"
                                : "is not set, and its default depends on the release");
      if (is_of_role_ && setting.is_main &&
          !std::ranges::contains(way_.defaults, setting.name, &Pairs::value_type::first))
        doubt(setting.name, "is not set, and the role may have its own default");
    }
  }

  // Keeps the hits of the blocks that meet `with` and `without`. If none meets `with`, the rest of
  // the file may speak for all.
  void drop_unwanted(const Text& text, std::vector<Hit>& hits) const {
    std::set<std::size_t> blocks;
    for (const Hit& hit : hits) blocks.insert(hit.outer);
    const bool is_told_by_file =
        way_.with.empty() || std::ranges::none_of(blocks, [&](std::size_t one) {
          return holds_any(text, way_.with, one);
        });
    const bool fits_file = way_.with.empty() || holds_any(text, way_.with);
    std::erase_if(blocks, [&](std::size_t one) {
      return holds_any(text, way_.without, one) ||
             !(is_told_by_file ? fits_file : holds_any(text, way_.with, one));
    });
    std::erase_if(hits, [&](const Hit& hit) { return !blocks.contains(hit.outer); });
  }

  void note(const std::string& sentence) {
    constexpr std::size_t kMost = 20;
    std::vector<std::string>& notes = found_.notes;
    if (notes.size() < kMost && !std::ranges::contains(notes, sentence)) notes.push_back(sentence);
  }

  void read_places(const Text& text, const std::vector<Hit>& hits) {
    std::map<std::size_t, std::vector<Hit>> by_place;
    for (const Hit& hit : hits) {
      if (hit.is_vague) continue;
      by_place[place(text, hit)].push_back(hit);
      if (way_.is_rooted) note_root(text, hit);
    }
    const std::size_t arm = arm_of_product(text, way_.signs, hits);
    for (const auto& [number, own] : by_place)
      places_[number].settings = final_values(text, own, arm);
  }

  void note_root(const Text& text, const Hit& hit) {
    const Scope& around = text.scopes()[named_around(text, hit.outer)];
    if (around.name.empty() || around.is_file) return;
    note(hit.given.name + " (" + text.file() + ":" + std::to_string(hit.given.line) +
         ") stands inside \"" + around.name +
         "\". It counts only if the program takes its configuration from that block.");
  }

  [[nodiscard]] bool is_unset(const Given& given) const {
    if (way_.by_line && given.value.empty() && !given.is_variable) return true;
    return std::ranges::contains(way_.unset, std::pair(given.name, given.value));
  }

  // Reads the number of nodes and the release. They are no settings, but affect the verdict.
  void read_context(const Text& text) {
    const std::vector<std::size_t> nodes =
        way_.nodes.empty() ? std::vector<std::size_t>() : text.blocks(way_.nodes);
    if (nodes.size() > 1)
      context_.set({"nodes", std::to_string(nodes.size()), text.file(),
                    text.scopes()[nodes[0]].line, false});
    const std::vector<Word>& words = text.words();
    for (const std::string& ending : way_.version) {
      for (std::size_t i = 0; i + 1 < words.size(); ++i) {
        if (!words[i].assigns || words[i].is_prose || !words[i].name.ends_with(lower_case(ending)))
          continue;
        const std::string& next = words[i + 1].text;
        const std::string release = next.substr(0, next.find_first_not_of("v0123456789."));
        const std::string major = release.substr(release.starts_with('v') ? 1 : 0, 2);
        if ((major != "1." && (major != "0." || !way_.has_release_zero)) || release.back() == '.')
          continue;
        const Given* const earlier = context_.find("version");
        has_two_releases_ = has_two_releases_ || (earlier != nullptr && earlier->value != release);
        context_.set({"version", release, text.file(), words[i].line, false});
      }
    }
  }

  // HOCON's ${?NAME} changes nothing unless the environment has it.
  bool is_optional(const Given& given) {
    if (!given.value.starts_with("${?")) return false;
    note(given.name + " is judged without " + given.value + " (" + given.file + ":" +
         std::to_string(given.line) + "); to judge a value, add --set " + given.name + "=VALUE.");
    return true;
  }

  std::size_t place(const Text& text, const Hit& hit) {
    // A setting inside a string and a parsed key are separate places: neither replaces the other.
    const std::string kind = text.words()[hit.word].holds == Holds::unparsed ? "\n" : "\n:";
    const std::size_t scope = way_.apart && is_in_bare_list(text, hit) ? 0 : hit.outer;
    const std::string word = way_.by_line && text.is_code() ? std::to_string(hit.word) : "";
    const auto [known, is_new] = numbers_.try_emplace(
        place_of(text, scope) + (way_.apart ? "" : kind) + word, places_.size());
    if (is_new) {
      places_.push_back({"", text.file(), hit.given.line, {}});
      add_implied(text, way_, scope, places_.back());
      if (way_.apart) places_.back().unread = unread_keys(text, way_, wanted_, scope);
    }
    return known->second;
  }

  const std::vector<Text>& files_;
  const Way& way_;
  const std::vector<Wanted>& wanted_;
  HiddenSettings hidden_;
  Found found_;
  std::vector<Given> doubts_;  // They apply only to settings that no file sets.
  std::vector<UnreadKey> unread_;
  std::vector<Block> places_;
  Block context_;
  bool has_two_releases_ = false, is_of_role_ = false;
  std::map<std::string, std::size_t> numbers_;
};

}  // namespace

void Block::set(const Given& given) {
  Given next = given;
  const Given* const known = find(given.name);
  if (known != nullptr && known->file == given.file && known->branch != given.branch &&
      given.name != "<<" && known->value != given.value) {
    constexpr std::size_t kLongest = 100;
    next.value = known->value.substr(0, kLongest) + " or " + given.value;
    next.is_variable = true;
    next.why_unknown = "differs between the branches of a template";
  }
  std::erase_if(settings, [&](const Given& one) { return one.name == next.name; });
  settings.push_back(std::move(next));
}

const Given* Block::find(const std::string& setting) const {
  const auto found = std::ranges::find(settings, setting, &Given::name);
  return found == settings.end() ? nullptr : &*found;
}

bool is_marked(const Text& text, const Paths& words) {
  const std::string name = lower_case(without_folders(text.file()));
  const auto is_in_name = [&](const std::string& word) {
    return name.find(word) != std::string::npos;
  };
  return holds_any(text, words) || std::ranges::any_of(words, is_in_name);
}

Found find_settings(const std::vector<Text>& files, const Way& way,
                    const std::vector<Wanted>& wanted, const Paths& others) {
  Search search(files, way, wanted, others);
  for (const Text& text : files) {
    if (holds_for(text, way)) search.read(text);
  }
  if (way.syntax == Syntax::haproxy) search.add(haproxy_blocks(files, way, wanted));
  return std::move(search).found();
}

}  // namespace flatline::config
