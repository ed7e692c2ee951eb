// Finds the hits in a configuration: the keys, flags, variables, arguments and URI parameters that
// name a setting. The last hit wins, unless that depends on a branch ("arm") of a template.

#include "config/hits.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "base/text.hpp"
#include "base/words.hpp"
#include "config/calls.hpp"
#include "config/condition.hpp"
#include "config/tree.hpp"
#include "config/value.hpp"
#include "config/word_kinds.hpp"

namespace flatline::config {
namespace {

std::string as_variable(std::string name) {
  std::ranges::replace_if(name, [](char c) { return c == '.' || c == '-'; }, '_');
  return name;
}

// The container or service that owns a word in its arguments or its environment.
std::size_t owner_of(const Text& text, const Word& word) {
  const std::size_t list = named_around(text, word.scope);
  const std::string& name = text.scopes()[list].name;
  const bool is_list = name.starts_with("env") || holds_flags(name);
  return is_list ? text.scopes()[list].parent : word.scope;
}

class Finder {
 public:
  Finder(const Text& text, const Way& way)
      : text_(text), words_(text.words()), way_(way), calls_(text) {}

  std::vector<Hit> hits(const std::vector<Wanted>& wanted) && {
    for (const Wanted& setting : wanted) {
      look_for(setting, setting.name);
      for (const auto& [of, name] : way_.names) {
        if (of == setting.name) look_for(setting, name);
      }
      for (const std::string& prefix : way_.env)
        take(setting, prefix + as_variable(setting.name), false);
    }
    look_at_other_spellings(wanted);
    std::ranges::stable_sort(hits_, {}, &Hit::word);
    drop_cancelled();
    drop_arguments();
    drop_mentions();
    if (way_.refuses_both) refuse_both();
    for (Hit& hit : hits_) mark_unknown(hit);
    if (way_.by_line && text_.is_code()) follow_connections(text_, way_, calls_, hits_);
    return std::move(hits_);
  }

 private:
  void look_for(const Wanted& setting, const std::string& name) {
    if (const auto argument = argument_named(name)) {
      if (argument->key) look_in_calls(setting, argument->function, *argument->key);
      return;
    }
    if (name.find('?') != std::string::npos) return look_in_uris(setting, name, "");
    const std::size_t first = hits_.size();
    if (name.starts_with('/')) take(setting, name.substr(1), false);
    if (!name.starts_with('/') && way_.under.empty()) take(setting, name, false);
    for (std::size_t i = 0; !name.starts_with('/') && i < way_.under.size(); ++i)
      take(setting, way_.under[i] + "." + name, true);
    for (std::size_t i = first; i < hits_.size(); ++i) {
      Hit& hit = hits_[i];
      if (std::ranges::contains(way_.common, "/" + name)) hit.is_own = false;
      const Word& key = words_[hit.word];
      const bool is_line = key.begins && lower_case(key.text) == lower_case(setting.name) &&
                           key.holds == Holds::unparsed &&
                           (hit.is_under || key.scope == 0 || text_.scopes()[key.scope].is_file);
      if (way_.refuses_comments && is_line && hit.word + 1 < words_.size())
        refuse_comment(text_, hit.word + 1, hit.given);
    }
  }

  void look_in_calls(const Wanted& setting, const std::string& function, const std::string& key) {
    if (key.find('?') != std::string::npos) return look_in_uris(setting, key, function);
    const std::vector<Text::Match> matches = text_.find(key);
    std::set<std::size_t> arguments;
    bool unpacks = false;
    for (const Call& call : calls_.calls_of(function)) {
      const auto named = call.named.find(lower_case(key));
      unpacks = unpacks || (call.unpacks && named == call.named.end());
      if (named == call.named.end()) continue;
      auto match = std::ranges::lower_bound(matches, call.word + 1, {}, &Text::Match::word);
      while (match != matches.end() && words_[match->word].line < named->second) ++match;
      if (match != matches.end() && words_[match->word].line == named->second)
        arguments.insert(match->word);
    }
    for (const Text::Match& match : matches) {
      const Word& word = words_[match.word];
      if (arguments.contains(match.word)) {
        take(setting, match, false);
      } else if (unpacks && (word.assigns || word.is_quoted)) {
        taken_.insert(match.word);
        const Given given{setting.name, word.text,
                          text_.file(), word.line,
                          true,         0,
                          false,        "may be among the arguments that ** gives to " + function};
        hits_.push_back({given, match.word, word.scope, word.scope, word.arm, false, true, false});
      }
    }
  }

  // Finds a URI parameter such as "amqp?heartbeat". `function`, if given, takes such a URI, so a
  // query without a scheme counts too.
  void look_in_uris(const Wanted& setting, const std::string& name, const std::string& function) {
    const std::size_t mark = name.find('?');
    const std::string scheme = name.substr(0, mark);
    const bool is_data = !text_.is_code() || has_ending(text_.file(), {"config", "toml"});
    std::vector<std::size_t> in_whole_uris;  // indices into hits_
    for (const UriParameter& found : parameters_named(text_, name.substr(mark))) {
      if (taken_.contains(found.word)) continue;
      const bool is_sure = is_written_in_call(found.word);
      if (found.scheme) {
        const std::string& written = words_[*found.scheme].name;
        if (!written.ends_with(scheme) && !written.ends_with(scheme + "s")) continue;
        in_whole_uris.push_back(hits_.size());
        take_parameter(setting, found.word,
                       is_sure || is_data ? "" : "stands in a URI that may not be the one in use");
      } else if (!function.empty() && !calls_.calls_of(function).empty()) {
        take_parameter(setting, found.word,
                       is_sure ? "" : "may be added to the URI that " + function + " is given");
      }
    }
    doubt_unless_equal(in_whole_uris);
  }

  // Code can replace a string in countless ways. So a URI is sure only if it is written as the
  // whole argument of a function that the way names.
  bool is_written_in_call(std::size_t at) {
    return std::ranges::any_of(way_.names, [&](const auto& name) {
      const std::optional<Argument> argument = argument_named(name.second);
      if (!argument || argument->key.value_or("").find('?') == std::string::npos) return false;
      const std::vector<Call>& calls = calls_.calls_of(argument->function);
      const auto next = std::ranges::lower_bound(calls, at, {}, &Call::word);
      if (next == calls.begin()) return false;
      const Call& call = *std::prev(next);
      return words_[at].line <= call.last_line &&
             call.sole_string.find(words_[at].text + "=") != std::string::npos;
    });
  }

  // A later URI does not replace an earlier one, so different values make all of them unknown.
  void doubt_unless_equal(const std::vector<std::size_t>& in_uris) {
    const auto differs = [&](std::size_t i) {
      return hits_[i].given.value != hits_[in_uris.front()].given.value;
    };
    if (std::ranges::none_of(in_uris, differs)) return;
    for (const std::size_t i : in_uris) {
      hits_[i].given.is_variable = true;
      hits_[i].given.why_unknown = "differs between the URIs of the file";
    }
  }

  void take_parameter(const Wanted& setting, std::size_t at, const std::string& why_unknown) {
    const Word &word = words_[at], &next = words_[at + 1];
    const std::string value =
        next.row == word.row ? next.text.substr(0, next.text.find_first_of("&`")) : "";
    Given given{setting.name, value, text_.file(), word.line};
    given.why_unknown = parse_number(value).ok() ? why_unknown : "is filled into a URI";
    given.is_variable = !given.why_unknown.empty();
    taken_.insert(at);
    hits_.push_back({given, at, word.scope, word.scope, word.arm, false, true, false});
  }

  void mark_unknown(Hit& hit) const {
    for (const auto& [condition, why] : way_.unknown) {
      const Term term(condition);
      const auto is_it = [&](std::string_view key) {
        return lower_case(key) == last_key(words_[hit.word]);
      };
      if (term.relation.empty() || hit.given.is_variable || std::ranges::none_of(term.keys, is_it))
        continue;
      const bool is_met = parse_number(hit.given.value).ok()
                              ? term.accepts(hit.given.value) == Truth::yes
                              : term.value == "unit";
      if (!is_met) continue;
      hit.given.is_variable = true;
      hit.given.why_unknown = "is " + hit.given.value + ", " + why;
    }
  }

  void take(const Wanted& setting, const std::string& path, bool is_under) {
    for (const Text::Match& match : text_.find(path)) take(setting, match, is_under);
  }

  void take(const Wanted& setting, const Text::Match& match, bool is_under) {
    const Word& key = words_[match.word];
    taken_.insert(match.word);
    if (key.joined && !way_.not_behind.empty() && words_[match.word - 1].name == way_.not_behind)
      return;
    KeyValue value = value_behind(text_, match.word, setting, way_.same);
    const bool is_common = std::ranges::contains(way_.common, setting.name);
    // Everyday words such as "interval" and "quorum" are often only mentioned.
    const bool is_word = setting.name.find_first_of(".-_") == std::string::npos || is_common;
    if (!value.given || (value.is_vague && is_word && !key.assigns &&
                         key.name == lower_case(setting.name) && !is_under))
      return;
    hits_.push_back({std::move(*value.given), match.word, key.scope, match.outer,
                     std::max(key.arm, words_[value.word].arm), is_under, !is_common,
                     value.is_vague});
  }

  // A name with a role's prefix, such as "patroni_loop_wait", gives the setting. Any other variant
  // of the name, such as "electionTimeout", only makes the setting unknown.
  void look_at_other_spellings(const std::vector<Wanted>& wanted) {
    const bool is_near = way_.syntax == Syntax::sentinel
                             ? text_.mentions("sentinel")
                             : way_.under.empty() && holds_any(text_, way_.signs);
    if (!is_near && way_.roles.empty()) return;
    for (std::size_t at = 0; at < words_.size(); ++at) {
      const Word& word = words_[at];
      const auto begins_it = [&](const std::string& role) { return word.name.starts_with(role); };
      const bool has_role = std::ranges::any_of(way_.roles, begins_it);
      const bool sets = word.assigns || word.text.starts_with('-') || is_name_of_entry(words_, at);
      const bool may_hide =
          word.text.find_first_of("</$") != std::string::npos && !word.is_directive;
      if ((!is_near && !has_role) || !(sets || may_hide) || word.is_prose || taken_.contains(at))
        continue;
      const std::string letters = letters_of(word.name);
      for (const Wanted& setting : wanted) {
        if (sets) compare(setting, at, letters, has_role);
        if (may_hide && is_near) look_inside(setting, at, letters);
      }
    }
  }

  void compare(const Wanted& setting, std::size_t at, const std::string& letters, bool has_role) {
    // A shorter name is the ending of too many others.
    constexpr std::size_t kShortestDistinct = 8;
    const std::string own = letters_of(setting.name);
    if (!letters.ends_with(own)) return;
    const std::string front = letters.substr(0, letters.size() - own.size());
    const auto is_front = [&](const std::string& role) { return letters_of(role) == front; };
    const std::size_t before = hits_.size();
    if (has_role && std::ranges::any_of(way_.roles, is_front)) {
      take(setting, Text::Match{at, words_[at].scope}, false);
      if (hits_.size() > before) hits_.back().is_own = true;
      return;
    }
    const bool is_common = std::ranges::contains(way_.common, setting.name) ||
                           std::ranges::contains(way_.common, "/" + setting.name);
    if (own.size() < kShortestDistinct || (is_common && !has_role && !front.empty()) ||
        !setting.words.empty() || is_unlike(front))
      return;
    take(setting, Text::Match{at, words_[at].scope}, false);
    if (hits_.size() == before) return;
    Hit& hit = hits_.back();
    hit.is_vague = hit.given.is_variable = true;
    hit.given.why_unknown = "may be set by " + words_[at].text;
  }

  // Finds a setting's name inside a word, as in a pattern of sed or in "${NAME:=5}".
  void look_inside(const Wanted& setting, std::size_t at, const std::string& letters) {
    constexpr std::size_t kShortestDistinct = 14;
    const std::string own = letters_of(setting.name);
    const Word& word = words_[at];
    if (own.size() < kShortestDistinct || letters.find(own) == std::string::npos ||
        taken_.contains(at) || std::ranges::contains(way_.common, setting.name) ||
        is_unlike(letters))
      return;
    const Given given{
        setting.name, word.text, text_.file(), word.line,
        true,         0,         false,        "may be set by a line that is not understood"};
    hits_.push_back({given, at, word.scope, word.scope, word.arm, false, false, true});
  }

  [[nodiscard]] bool is_unlike(const std::string& letters) const {
    return std::ranges::any_of(way_.unlike, [&](const std::string& word) {
      return letters.find(word) != std::string::npos;
    });
  }

  // A later list of options replaces an earlier one, unless it belongs to another node or branch.
  void drop_cancelled() {
    if (way_.resets.empty()) return;
    std::map<std::size_t, std::size_t> last;  // by scope
    Paths keys = way_.also_resets;
    keys.push_back(way_.resets);
    for (const std::string& key : keys) {
      for (const Text::Match& match : text_.find(key)) {
        std::size_t& word = last[named_around(text_, words_[match.word].scope)];
        word = std::max(word, match.word);
      }
    }
    for (Hit& hit : hits_) {
      const auto reset = last.find(named_around(text_, hit.scope));
      if (reset == last.end() || reset->second < hit.word) continue;
      const std::size_t arm = words_[reset->second].arm;
      if (text_.lies_in(hit.arm, arm)) hit.given.name.clear();
      if (hit.arm != arm && text_.lies_in(arm, hit.arm)) hit.arm = arm;
    }
    std::erase_if(hits_, [](const Hit& hit) { return hit.given.name.empty(); });
  }

  // The second name in `interval = lookup(x, "interval", 30)` sets nothing.
  void drop_arguments() {
    std::set<std::pair<std::size_t, std::string>> calls;
    std::vector<Hit> kept;
    for (Hit& hit : hits_) {
      const std::pair row(words_[hit.word].row, hit.given.name);
      if (calls.contains(row)) continue;
      if (hit.given.is_variable && !hit.is_vague) calls.insert(row);
      kept.push_back(std::move(hit));
    }
    hits_ = std::move(kept);
  }

  // Inside a string, "NAME 8" is prose if more words follow, or if NAME is also a key of the file.
  void drop_mentions() {
    std::set<std::string> keys;
    for (const Hit& hit : hits_) {
      if (words_[hit.word].holds != Holds::unparsed) keys.insert(hit.given.name);
    }
    std::erase_if(hits_, [&](const Hit& hit) {
      const Word& key = words_[hit.word];
      if (!key.is_in_string || key.assigns || key.text.starts_with('-')) return false;
      if (key.joined && words_[hit.word - 1].text.starts_with('-')) return false;
      const std::size_t third = hit.word + 2;
      const bool goes_on =
          !hit.is_vague && third < words_.size() && words_[third].joined &&
          hit.given.value == words_[third - 1].text &&
          words_[third].name.find_first_not_of("abcdefghijklmnopqrstuvwxyz") == std::string::npos &&
          !words_[third].text.starts_with('-') && !words_[third].assigns;
      return goes_on || (keys.contains(hit.given.name) && !text_.scopes()[key.scope].is_file);
    });
  }

  void refuse_both() {
    std::map<std::pair<std::size_t, std::string>, const Hit*> variables;
    for (const Hit& hit : hits_) {
      const std::string& key = words_[hit.word].text;
      const auto begins_it = [&](const std::string& prefix) { return key.starts_with(prefix); };
      if (!hit.given.is_variable && std::ranges::any_of(way_.env, begins_it))
        variables[{owner_of(text_, words_[hit.word]), hit.given.name}] = &hit;
    }
    for (Hit& hit : hits_) {
      const auto variable = variables.find({owner_of(text_, words_[hit.word]), hit.given.name});
      if (variable == variables.end() || !words_[hit.word].text.starts_with('-') ||
          hit.given.is_variable || hit.arm != variable->second->arm)
        continue;
      hit.given.refusal = "either this flag or " + words_[variable->second->word].text + " (line " +
                          std::to_string(variable->second->given.line) +
                          "): the product does not start with both";
    }
  }

  const Text& text_;
  const std::vector<Word>& words_;
  const Way& way_;
  CallIndex calls_;
  std::vector<Hit> hits_;
  std::set<std::size_t> taken_;
};

// Whether at least one of the hits takes effect, whichever branches a template takes within `arm`.
bool covers(const Text& text, const std::vector<const Hit*>& hits, std::size_t arm) {
  const std::vector<Arm>& arms = text.arms();
  std::set<std::size_t> covered;
  for (const Hit* hit : hits) covered.insert(hit->arm);
  // A condition is covered if it has an "else" and all its arms are covered. The "else" has the
  // highest index among them.
  for (bool grew = true; grew && !covered.contains(arm);) {
    grew = false;
    for (const std::size_t last : std::set(covered)) {
      if (!arms[last].is_else || covered.contains(arms[last].parent)) continue;
      bool has_all = true;
      for (std::size_t i = arms[last].choice; i < last; ++i)
        has_all = has_all && (arms[i].choice != arms[last].choice || covered.contains(i));
      if (has_all) grew = covered.insert(arms[last].parent).second;
    }
  }
  return covered.contains(arm);
}

// All `hits` are of one setting.
Given final_value(const Text& text, const std::vector<const Hit*>& hits, std::size_t arm) {
  std::vector<const Hit*> possible;
  bool is_certain = false;
  for (const Hit* hit : hits) {
    if (hit->is_vague) continue;
    if (text.lies_in(arm, hit->arm)) {
      is_certain = true;
      possible.clear();
    }
    possible.push_back(hit);
  }
  if (possible.empty()) return hits.front()->given;
  Given out = possible.back()->given;
  for (const Hit* hit : hits) {
    if (!hit->given.refusal.empty() && text.lies_in(arm, hit->arm)) return hit->given;
  }
  for (const Hit* hit : possible) {
    if (hit->given.is_variable) return hit->given;
    if (hit->given.value == out.value) continue;
    out.value = hit->given.value + " or " + out.value;
    out.is_variable = true;
    out.why_unknown = "differs between the branches of a template or a script";
    return out;
  }
  if (is_certain || covers(text, possible, arm)) return out;
  out.is_variable = true;
  out.why_unknown = "stands in a branch of a template or a script";
  return out;
}

}  // namespace

bool is_wanted_block(const Text& text, const Way& way, std::size_t scope) {
  return (way.with.empty() || holds_any(text, way.with, scope)) &&
         !holds_any(text, way.without, scope);
}

std::size_t named_around(const Text& text, std::size_t scope) {
  while (scope != 0 && text.scopes()[scope].name.empty() && !text.scopes()[scope].is_file)
    scope = text.scopes()[scope].parent;
  return scope;
}

std::vector<Hit> hits_in(const Text& text, const Way& way, const std::vector<Wanted>& wanted) {
  return Finder(text, way).hits(wanted);
}

void refuse_comment(const Text& text, std::size_t word, Given& given) {
  const Word& value = text.words()[word];
  const bool is_own_file = text.scopes()[value.scope].is_file ||
                           (!text.is_yaml() && !text.is_code()) ||
                           text.scopes()[text.scopes()[value.scope].parent].is_file;
  if (value.behind == '#' && is_own_file && !given.is_variable)
    given.refusal =
        "no comment behind the value: the product takes it for a part of the line. Move it to a "
        "line of its own";
}

std::size_t common_arm(const Text& text, std::size_t a, std::size_t b) {
  while (!text.lies_in(b, a)) a = text.arms()[a].parent;
  return a;
}

std::size_t arm_of_product(const Text& text, const Paths& signs, const std::vector<Hit>& hits) {
  const auto is_in_arm = [](const Hit& hit) { return hit.arm != 0; };
  const auto first = std::ranges::find_if(hits, is_in_arm);
  if (first == hits.end()) return 0;
  const std::vector<Word>& words = text.words();
  std::size_t of_hits = first->arm;
  std::set<std::size_t> rows;
  for (const Hit& hit : hits) {
    if (!hit.is_vague) of_hits = common_arm(text, of_hits, hit.arm);
    rows.insert(words[hit.word].row);
  }
  std::size_t file = words[first->word].scope;
  while (file != 0 && !text.scopes()[file].is_file) file = text.scopes()[file].parent;
  std::size_t of_file = of_hits, of_signs = of_hits;
  for (std::size_t i = text.scopes()[file].first; i < text.scopes()[file].end; ++i) {
    if (!words[i].is_directive) of_file = common_arm(text, of_file, words[i].arm);
  }
  // A sign on the same line as a setting does not prove that the whole product is in that arm.
  bool has_sign = false;
  for (const std::string& sign : signs) {
    for (const std::size_t at : words_meeting(text, sign)) {
      if (words[at].is_directive) continue;
      of_signs = common_arm(text, of_signs, words[at].arm);
      has_sign = has_sign || !rows.contains(words[at].row);
    }
  }
  return has_sign ? std::max(of_signs, of_file) : of_file;
}

std::vector<Given> final_values(const Text& text, const std::vector<Hit>& hits, std::size_t arm) {
  std::map<std::string, std::vector<const Hit*>> by_name;
  for (const Hit& hit : hits) by_name[hit.given.name].push_back(&hit);
  std::vector<Given> out;
  for (const Hit& hit : hits) {
    const std::vector<const Hit*>& own = by_name[hit.given.name];
    if (own.back() == &hit) out.push_back(final_value(text, own, arm));
  }
  return out;
}

}  // namespace flatline::config
