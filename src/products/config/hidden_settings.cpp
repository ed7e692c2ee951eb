// Finds what may change a setting without naming it: includes, references and template insertions.

#include "config/hidden_settings.hpp"

#include <algorithm>
#include <array>
#include <set>
#include <string_view>

#include "base/words.hpp"
#include "config/condition.hpp"
#include "config/tree.hpp"
#include "config/value.hpp"
#include "config/word_kinds.hpp"

namespace flatline::config {
namespace {

std::string_view base_name(std::string_view path) {
  while (path.ends_with('/')) path.remove_suffix(1);
  return without_folders(path);
}

// Whether the name of an included file or a variable shows an unrelated subject, such as "tls".
bool has_other_subject(std::string_view name) {
  constexpr std::array<std::string_view, 19> kSubjects{
      "reference", "version", "auth",   "account", "user",      "secret",  "passw",
      "acl",       "tls",     "ssl",    "cert",    "logg",      "logback", "module",
      "resolver",  "label",   "header", "managed", "annotation"};
  const std::string lower = lower_case(base_name(name));
  return std::any_of(kSubjects.begin(), kSubjects.end(), [&](std::string_view subject) {
    return lower.find(subject) != std::string::npos;
  });
}

// Whether the include `target` covers `file`. It may name the file, with or without its ending, or
// the file's folder.
bool is_included(std::string_view file, std::string_view target) {
  if (const std::size_t star = target.find('*'); star != std::string_view::npos)
    target = target.substr(0, target.rfind('/', star) + 1);
  const std::string_view name = base_name(target), own = base_name(file);
  const std::string_view folder = base_name(file.substr(0, file.size() - own.size()));
  return !name.empty() &&
         (own == name || own.starts_with(std::string(name) + ".") || folder == name);
}

// "a", "a.b" and "a.b.c" of "a.b.c".
Paths beginnings_of(const Paths& paths) {
  Paths out;
  for (const std::string& path : paths) {
    if (path == "^" || path.starts_with('*')) continue;
    for (std::size_t dot = 0; (dot = path.find('.', dot)) != std::string::npos; ++dot)
      out.push_back(path.substr(0, dot));
    out.push_back(path);
  }
  return out;
}

bool begins_with_template(std::string_view word) {
  return word.starts_with("{{") || word.starts_with("{%") || word.starts_with("<%");
}

// The words at a path. Its last part may also be an attribute in XML: <icmp enabled="true">.
std::vector<std::size_t> words_of_key(const Text& text, const std::string& key) {
  std::vector<std::size_t> out;
  for (const Text::Match& match : text.find(key)) out.push_back(match.word);
  const std::size_t dot = key.rfind('.');
  if (dot == std::string::npos || dot < 2) return out;
  for (const Text::Match& match : text.find(key.substr(0, dot))) {
    const std::size_t next = match.word + 1;
    if (next < text.words().size() && text.words()[next].name == lower_case(key.substr(dot + 1)))
      out.push_back(next);
  }
  return out;
}

// The line of a key that stands twice, also once with dots and once as a block; 0 if none does.
int line_of_repeated_key(const Tree& tree, const Node& node, const std::string& above,
                         std::set<std::string>& seen) {
  std::set<std::string> own;
  for (std::size_t i = 0; node.kind == Node::Kind::mapping && i + 1 < node.children.size();
       i += 2) {
    const Node &key = tree.nodes[node.children[i]], &value = tree.nodes[node.children[i + 1]];
    if (key.text == "<<") continue;
    const std::string path = std::string(above).append(key.text).append(".");
    if (!own.insert(key.text).second) return key.line;
    if (value.kind != Node::Kind::mapping && !seen.insert(path).second) return key.line;
    if (const int line = line_of_repeated_key(tree, value, path, seen); line > 0) return line;
  }
  return 0;
}

// The line at which a whole text meets the condition "twice" or "documents" of Way::unknown, or 0.
int line_that_meets(const std::string& condition, std::string_view content, const Way& way) {
  const Tree tree = parse_tree(content, "");
  for (const std::size_t document : tree.documents) {
    const Node& root = tree.nodes[document];
    std::set<std::string> seen;
    if (condition == "twice") {
      if (const int line = line_of_repeated_key(tree, root, "", seen); line > 0) return line;
      continue;
    }
    // Manifests have several documents too, but no sign of the product at their top.
    const auto is_sign = [&](std::size_t child) {
      return std::ranges::any_of(way.signs, [&](const std::string& sign) {
        return sign.substr(0, sign.find('.')) == tree.nodes[child].text;
      });
    };
    if (tree.documents.size() > 1 && std::ranges::any_of(root.children, is_sign))
      return tree.nodes[tree.documents[1]].line;
  }
  return 0;
}

void add_odd_layout(const Text& text, const Way& way, std::vector<Given>& out) {
  for (const auto& [condition, why] : way.unknown) {
    if (!text.is_parsed() || !is_one_of(condition, {"twice", "documents"})) continue;
    if (const int line = line_that_meets(condition, text.content(), way); line > 0)
      out.push_back(unknown_block(text, line, why));
    for (const Embedded& inner : text.embedded()) {
      const auto is_in_it = [&](const std::string& sign) {
        return inner.text.find(sign.substr(0, sign.find_first_of(". "))) != std::string::npos;
      };
      if (std::ranges::none_of(way.signs, is_in_it)) continue;
      if (const int line = line_that_meets(condition, inner.text, way); line > 0)
        out.push_back(unknown_block(text, std::min(inner.last_line, inner.line + line - 1), why));
    }
  }
}

// The value of the key at this word, unless it is one of the simulated words of `choice`.
// `takes_none`: no value of the key is simulated.
std::optional<Given> unsimulated_value(const Text& text, std::size_t key, const Wanted& choice,
                                       bool takes_none) {
  if (const std::optional<Given> given = value_behind(text, key, choice).given)
    return takes_none || given->is_variable ? given : std::nullopt;
  // A key without a value, such as "wsrep_on", switches on.
  const KeyValue any = value_behind(text, key, {choice.name});
  return takes_none || (text.words()[key].begins && !any.is_vague) ? any.given : std::nullopt;
}

}  // namespace

Given unknown_block(const Text& text, int line, const std::string& why) {
  return {"<<", why, text.file(), line, true};
}

Given other_mode(const Text& text, int line, const std::string& mode) {
  Given out = unknown_block(text, line, mode + " is not simulated");
  out.is_other_mode = true;
  return out;
}

std::optional<Given> filled_in(const Text& text, std::size_t key) {
  const std::vector<Word>& words = text.words();
  const Word& word = words[key];
  std::string value = word.scalar;
  if (word.holds != Holds::reference) {
    if (!word.assigns || !word.begins || key + 1 == words.size()) return std::nullopt;
    const Word& next = words[key + 1];
    if (next.row != word.row || next.scope != word.scope || next.is_directive) return std::nullopt;
    value = next.text;
    const bool refers = has_variable(value) ||
                        (text.is_code() && !next.is_quoted && value.contains('.')) ||
                        value.starts_with('*') ||
                        (next.behind == '(' && value != "optional" && value != "object") ||
                        value.starts_with("var.") || value.starts_with("local.") ||
                        value.starts_with("each.") || value == "!include";
    if (!refers || value.starts_with("${?") || value.starts_with("//")) return std::nullopt;
  }
  constexpr std::size_t kLongest = 60;
  return unknown_block(text, word.line,
                       "settings come from " + (value.size() > kLongest ? "a template" : value));
}

void fill(Block& block, const Given& given) {
  if (block.find(given.name) == nullptr) block.settings.push_back(given);
}

void HiddenSettings::add_main(const Text& text, const Word& word, const std::string& why,
                              std::vector<Given>& out) const {
  for (const Wanted& setting : wanted_) {
    if (!setting.is_main) continue;
    out.push_back({setting.name, word.text, text.file(), word.line, true, 0, false, why});
    out.back().may_hide_others = true;
  }
}

void HiddenSettings::add_include(const Text& text, std::size_t at, std::vector<Given>& out) const {
  constexpr std::size_t kNear = 4;
  const std::vector<Word>& words = text.words();
  const Word& word = words[at];
  const auto is_it = [&](const std::string& one) { return lower_case(one) == word.name; };
  if (word.is_prose || std::none_of(way_.includes.begin(), way_.includes.end(), is_it)) return;
  if (word.holds == Holds::nothing || !(word.begins || word.assigns || word.text.starts_with('-')))
    return;
  // The name of the file may stand in a call, a list or an attribute: required(file("a.conf")).
  std::size_t name = at + 1;
  while (name < std::min(words.size(), at + kNear) &&
         (words[name].behind == '(' || words[name].assigns))
    ++name;
  if (name >= words.size()) return;
  std::string target = words[name].text;
  if (target.starts_with("-/")) target.erase(0, 1);
  const auto is_given = [&](const Text& other) {
    return &other != &text && is_included(other.file(), target);
  };
  const auto is_other = [&](const std::string& file) {
    return file != text.file() && is_included(file, target);
  };
  if (std::any_of(others_.begin(), others_.end(), is_other)) return;
  // A ConfigMap may hold the file beside the pod that reads it.
  const auto is_inside = [&](const Scope& scope) {
    return scope.is_file && is_included(scope.title, target);
  };
  if (has_other_subject(target) || std::any_of(files_.begin(), files_.end(), is_given) ||
      std::any_of(text.scopes().begin(), text.scopes().end(), is_inside))
    return;
  add_main(text, word, "may stand in " + target + ", which is included but was not given", out);
}

// Reports a template variable that stands for a key or for whole lines.
void HiddenSettings::add_inserted(const Text& text, std::size_t at, std::vector<Given>& out) const {
  const std::vector<Word>& words = text.words();
  const Word& word = words[at];
  if (word.name == "<<" && word.assigns)
    out.push_back(unknown_block(text, word.line, "settings come from an anchor"));
  if (!word.begins || word.is_directive || word.is_prose || !begins_with_template(word.text))
    return;
  std::size_t before = at;
  while (before > 0 && words[before - 1].is_directive) --before;
  const Word* const last = before > 0 ? &words[before - 1] : nullptr;
  // The variable hides nothing if it is the value of a flag, or a part of a one-line list.
  if (last != nullptr &&
      (last->row == word.row || (last->text.starts_with('-') && !last->assigns) ||
       (last->behind == '=' && last->text.starts_with('-'))))
    return;
  if (way_.each && inserts_block(word.text)) {
    out.push_back(unknown_block(text, word.line, "settings come from a template"));
  } else if (!has_other_subject(word.text) &&
             (word.text.ends_with('}') || word.text.ends_with('>'))) {
    add_main(text, word, "may be among the lines that a template inserts", out);
  }
}

// Some products take all options in one string. A variable may fill in all or a part of it.
void HiddenSettings::add_resets(const Text& text, std::vector<Given>& out) const {
  const std::vector<Word>& words = text.words();
  Paths keys = way_.also_resets;
  keys.push_back(way_.resets);
  std::optional<std::size_t> last;
  for (const std::string& key : keys) {
    for (const Text::Match& match : text.find(key)) last = std::max(last.value_or(0), match.word);
  }
  if (!last) return;
  // This string replaces all earlier options, so included files no longer matter.
  std::erase_if(out, [](const Given& doubt) { return doubt.name != "<<"; });
  for (std::size_t at = *last + 1; at < words.size() && words[at].row == words[*last].row; ++at) {
    const bool is_option = at == *last + 1 || words[at].begins;
    if (is_option && !words[at].is_directive && has_variable(words[at].text) &&
        !has_other_subject(words[at].text))
      add_main(text, words[at], "may be among the options that " + words[at].text + " fills in",
               out);
  }
}

void HiddenSettings::add_not_simulated(const Text& text, std::vector<Given>& out) const {
  for (const auto& pair : way_.only) {
    const std::string& key = pair.first;
    Wanted choice{key.substr(key.starts_with("*.") ? 2 : 0)};
    for (const auto& [other, value] : way_.only) {
      if (other == key) choice.words.push_back(value);
    }
    for (const std::size_t word : words_of_key(text, key)) {
      if (const auto mode = unsimulated_value(text, word, choice, pair.second.empty()))
        out.push_back(other_mode(text, mode->line, choice.name + " " + mode->value));
    }
  }
}

std::vector<Given> HiddenSettings::in_block(const Text& text, std::size_t scope) const {
  std::vector<Given> out;
  for (std::size_t at = text.scopes()[scope].first; at < text.scopes()[scope].end; ++at) {
    const Word& word = text.words()[at];
    // Some wrappers nest the settings deeper than the product does.
    const auto is_it = [&](const Wanted& one) { return lower_case(one.name) == word.name; };
    const auto setting = std::find_if(wanted_.begin(), wanted_.end(), is_it);
    if (word.scope != scope && (way_.each || text.scopes()[word.scope].parent == scope) &&
        word.assigns && !word.is_prose && !word.is_in_string && setting != wanted_.end())
      out.push_back({setting->name, word.text, text.file(), word.line, true, 0, false,
                     "stands in a deeper block than the product has it"});
    if (word.scope != scope) continue;
    add_include(text, at, out);
    add_inserted(text, at, out);
  }
  return out;
}

std::vector<Given> HiddenSettings::in_file(const Text& text, const std::vector<Hit>& hits) const {
  constexpr std::size_t kMost = 100;
  const std::vector<Word>& words = text.words();
  std::vector<Given> out;
  if (!text.flaw().empty()) out.push_back(unknown_block(text, text.flaw_line(), text.flaw()));
  add_not_simulated(text, out);
  add_odd_layout(text, way_, out);
  std::set<std::size_t> places;
  const Paths paths = beginnings_of(way_.under);
  for (const std::string& path : paths) {
    for (const std::size_t scope : text.blocks(path)) places.insert(scope);
    for (const Text::Match& match : text.find(path)) {
      if (const std::optional<Given> doubt = filled_in(text, match.word)) out.push_back(*doubt);
    }
  }
  for (const Hit& hit : hits) places.insert(named_around(text, hit.scope));
  if (paths.empty() || std::count(way_.under.begin(), way_.under.end(), "^") > 0) {
    for (const std::string& sign : way_.signs) {
      for (const std::size_t at : words_meeting(text, sign))
        places.insert(named_around(text, words[at].scope));
    }
  }
  for (std::size_t at = 0; at < words.size() && out.size() < kMost; ++at) {
    const std::size_t around = named_around(text, words[at].scope);
    const bool is_place = places.contains(around);
    if (is_place || way_.under.empty() || around == 0 || text.scopes()[around].is_file)
      add_include(text, at, out);
    if (is_place) add_inserted(text, at, out);
  }
  if (!way_.resets.empty()) add_resets(text, out);
  return out;
}

}  // namespace flatline::config
