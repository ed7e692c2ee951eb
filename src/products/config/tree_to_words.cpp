// Flattens parsed YAML or JSON into the words and blocks that the scanner makes of other syntaxes.

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "base/text.hpp"
#include "config/tree.hpp"
#include "config/word_kinds.hpp"

namespace flatline::config {
namespace {

using Entries = std::vector<std::pair<const Node*, const Node*>>;

bool is_merge(const Node& key) {
  return key.text == "<<" && key.style == Node::Style::plain;
}

// A mapping's own keys win over merged keys. Among merged mappings, the first in the list wins.
Entries entries_of(const Tree& tree, const Node& mapping) {
  Entries own, out;
  std::map<std::string_view, std::size_t> last;
  std::vector<const Node*> merged;
  for (std::size_t i = 0; i + 1 < mapping.children.size(); i += 2) {
    const Node &key = tree.nodes[mapping.children[i]], &value = tree.nodes[mapping.children[i + 1]];
    std::vector<const Node*> sources;
    if (is_merge(key) && value.kind == Node::Kind::mapping) sources.push_back(&value);
    if (is_merge(key) && value.kind == Node::Kind::list) {
      for (const std::size_t item : value.children) sources.push_back(&tree.nodes[item]);
    }
    merged.insert(merged.end(), sources.rbegin(), sources.rend());
    const auto is_mapping = [](const Node* one) { return one->kind == Node::Kind::mapping; };
    // A merge that cannot be followed stays as a key.
    if (!sources.empty() && std::all_of(sources.begin(), sources.end(), is_mapping)) continue;
    last[key.text] = own.size();
    own.emplace_back(&key, &value);
  }
  for (auto source = merged.rbegin(); source != merged.rend(); ++source) {
    if ((*source)->kind != Node::Kind::mapping) continue;
    for (const auto& entry : entries_of(tree, **source)) {
      if (last.try_emplace(entry.first->text, own.size()).second) out.push_back(entry);
    }
  }
  for (std::size_t i = 0; i < own.size(); ++i) {
    if (last[own[i].first->text] == i) out.push_back(own[i]);
  }
  return out;
}

// A schema, as in a CustomResourceDefinition, names settings and sets none.
bool is_schema(const Entries& entries) {
  const auto has = [&](std::string_view key, std::string_view value) {
    return std::any_of(entries.begin(), entries.end(), [&](const auto& entry) {
      return entry.first->text == key && entry.second->text == value;
    });
  };
  return has("kind", "CustomResourceDefinition") ||
         (has("type", "object") && has("properties", ""));
}

// By convention, such a key only defines an anchor. Its settings count where aliases use them.
bool only_holds_anchor(const std::string& key) {
  return key.starts_with("x-") || key.starts_with('.') || key.starts_with('_') || key == "base" ||
         key == "common" || key == "defaults";
}

Holds holds_of(const Node& value) {
  if (!value.tag.empty()) return Holds::reference;
  if (value.kind != Node::Kind::scalar) return Holds::block;
  const bool is_plain = value.style == Node::Style::plain;
  if (value.text.empty() || (is_plain && (value.text == "~" || lower_case(value.text) == "null")))
    return Holds::nothing;
  const bool is_number =
      is_digit(value.text[0]) &&
      value.text.find_first_not_of("0123456789_.+xabcdefABCDEF") == std::string::npos;
  const bool has_base_60 = value.text[0] > '0' && is_digit(value.text.back()) &&
                           value.text.find_first_not_of("0123456789:") == std::string::npos;
  return is_plain && (is_number || has_base_60) ? Holds::number : Holds::text;
}

bool has_lines(const Node& node) {
  return node.text.find('\n') < node.text.find_last_not_of(" \n");
}

int first_line_of(const Node& node) {
  const bool is_block = node.style == Node::Style::literal || node.style == Node::Style::folded;
  return std::min(node.last_line, node.line + (is_block ? 1 : 0));
}

class TreeWalker {
 public:
  // `level` is the number of strings that enclose this tree. `budget` is the number of bytes that
  // may still be written.
  TreeWalker(const Tree& tree, std::string_view content, int level, std::size_t& budget)
      : tree_(tree), content_(content), level_(level), budget_(budget) {
    scopes().emplace_back();
    for (std::size_t at = 0; at < content.size(); ++at) {
      if (content[at] == '\n') line_begins_.push_back(at + 1);
    }
  }

  TreeWords run() && {
    for (const std::size_t document : tree_.documents) {
      const Node& root = tree_.nodes[document];
      if (tree_.documents.size() > 1) open("", root.line);
      write(root, true);
      if (tree_.documents.size() > 1) close();
    }
    scopes().front().end = words().size();
    return std::move(out_);
  }

 private:
  std::vector<Word>& words() { return out_.scanned.words; }
  std::vector<Scope>& scopes() { return out_.scanned.scopes; }

  void open(const std::string& title, int line) {
    scopes().push_back({name_of(title), title, scope_, line, words().size(), 0});
    scope_ = scopes().size() - 1;
  }
  void close() {
    scopes()[scope_].end = words().size();
    scope_ = scopes()[scope_].parent;
  }

  bool affords(const Node& node) {
    const std::size_t cost = node.text.size() + 1;
    if (cost > budget_ && out_.too_large_at == 0) out_.too_large_at = node.line;
    budget_ -= std::min(cost, budget_);
    return out_.too_large_at == 0;
  }

  Word& add(const std::string& text, int line) {
    Word& word = words().emplace_back();
    word.text = text;
    word.name = name_of(text);
    word.line = line;
    word.scope = scope_;
    word.row = row_;
    return word;
  }

  void write(const Node& node, bool is_document = false) {
    if (node.kind == Node::Kind::list) {
      for (const std::size_t child : node.children) write_item(tree_.nodes[child]);
      return;
    }
    const Entries entries = entries_of(tree_, node);
    if (is_schema(entries)) return;
    for (const auto& [key, value] : entries) {
      if (!(is_document && value->is_aliased && only_holds_anchor(key->text)))
        write_entry(*key, *value);
    }
  }

  void write_item(const Node& item) {
    if (!affords(item)) return;
    // Arguments in one line are one row.
    if (words().empty() || words().back().line != item.line || words().back().assigns) ++row_;
    open("", item.line);
    if (item.kind != Node::Kind::scalar) {
      write(item);
    } else if (!item.tag.empty() && !has_lines(item)) {
      add("${" + item.tag + "}", item.line).begins = true;
      write_text(item, "");
    } else {
      scopes()[scope_].is_file = has_lines(item);
      write_text(item, "");
    }
    close();
  }

  void write_entry(const Node& key, const Node& value) {
    constexpr std::size_t kLongest = 200;
    if (!affords(key) || !affords(value)) return;
    ++row_;
    // YAML takes a script's line with ": " for a mapping, so its key is read as text too.
    if (key.text.find_first_of(" =") != std::string::npos) write_text(key, "");
    const std::size_t at = words().size();
    Word& word = add(key.text, key.line);
    // Spring puts keys with dots into brackets.
    if (key.text.starts_with('[') && key.text.ends_with(']'))
      word.name = name_of(key.text.substr(1, key.text.size() - 2));
    word.begins = word.assigns = true;
    word.holds = holds_of(value);
    word.scalar = plain_blanks((value.tag + " " + value.text).substr(0, kLongest));
    while (word.scalar.ends_with('\n')) word.scalar.pop_back();
    const bool is_block = value.kind != Node::Kind::scalar;
    if (!is_block && holds_prose(word.name)) return;
    if (!is_block && !has_lines(value) && !value.text.starts_with("{\"")) {
      write_text(value, key.text);
      if (at + 1 < words().size()) words()[at + 1].begins = false;
      return;
    }
    open(key.text, key.line);
    scopes()[scope_].is_file = !is_block;
    is_block ? write(value) : write_text(value, key.text);
    close();
  }

  void write_text(const Node& node, const std::string& key) {
    constexpr int kMostLevels = 4;
    const std::string& text = node.text;
    if (text.empty() || node.tag == "!vault") return;
    if (text.find_first_of(" \t\n=:;,\"'(){}[]|\\*") == std::string::npos) {
      add(text, first_line_of(node)).begins = true;
      return;
    }
    const bool is_long = has_lines(node);
    if (is_long && level_ == 0 && listed_.insert(&node).second)
      out_.embedded.push_back({text, first_line_of(node), node.last_line});
    const bool may_parse = level_ < kMostLevels && (is_long || text.starts_with("{\""));
    const Tree inner = may_parse ? parse_tree(text, key) : Tree{};
    TreeWords converted =
        inner.is_read()
            ? TreeWalker(inner, text, level_ + 1, budget_).run()
            : TreeWords{scan(text, is_long ? Form::any : Form::string), {}, inner.too_large_at};
    if (converted.too_large_at > 0) out_.too_large_at = node.line;
    if (converted.scanned.too_deep_at > 0) out_.scanned.too_deep_at = node.line;
    move_lines(converted.scanned, node);
    insert(std::move(converted.scanned), is_long);
  }

  // Converts the line numbers of an embedded text to those of the enclosing file.
  void move_lines(Scanned& inner, const Node& node) const {
    constexpr std::size_t kFarthest = 400;
    const int first = first_line_of(node);
    const bool keeps_lines = node.style == Node::Style::literal || first == node.last_line;
    const auto moved = [&](int line) { return std::min(node.last_line, first + line - 1); };
    // The other styles fold their lines, so each word is searched for after the previous word.
    std::size_t at = line_begins_[static_cast<std::size_t>(first) - 1];
    for (Word& word : inner.words) {
      if (keeps_lines) {
        word.line = moved(word.line);
        continue;
      }
      const std::size_t found = content_.substr(at, kFarthest).find(word.text);
      if (found != std::string_view::npos) at += found + word.text.size();
      const auto next = std::upper_bound(line_begins_.begin(), line_begins_.end(), at);
      word.line = std::min(node.last_line, static_cast<int>(next - line_begins_.begin()));
    }
    for (Scope& scope : inner.scopes) {
      const bool has_word = !keeps_lines && scope.first < inner.words.size();
      scope.line = has_word ? inner.words[scope.first].line : moved(scope.line);
    }
  }

  // Appends the words and blocks of an embedded text. A one-line text shares the row of its key.
  void insert(Scanned inner, bool has_own_rows) {
    const std::size_t first_word = words().size(), first_scope = scopes().size() - 1;
    const auto moved = [&](std::size_t scope) { return scope == 0 ? scope_ : first_scope + scope; };
    for (std::size_t i = 1; i < inner.scopes.size(); ++i) {
      Scope& scope = scopes().emplace_back(std::move(inner.scopes[i]));
      scope.parent = moved(scope.parent);
      scope.first += first_word;
      scope.end += first_word;
    }
    const std::size_t first_row = row_ + (has_own_rows ? 1 : 0);
    for (Word& one : inner.words) {
      Word& word = words().emplace_back(std::move(one));
      word.scope = moved(word.scope);
      word.is_in_string = word.holds == Holds::unparsed;
      row_ = word.row = first_row + word.row - 1;
    }
  }

  const Tree& tree_;
  std::string_view content_;
  int level_;
  std::size_t& budget_;
  std::vector<std::size_t> line_begins_{0};
  TreeWords out_;
  std::set<const Node*> listed_;  // the nodes that are in out_.embedded already
  std::size_t scope_ = 0, row_ = 0;
};

}  // namespace

TreeWords tree_to_words(const Tree& tree, std::string_view content) {
  // The budget allows for embedded text, which is counted again at each level of nesting.
  constexpr std::size_t kTimes = 6;
  std::size_t budget = kTimes * content.size() + Text::kMostBytes;
  return TreeWalker(tree, content, 0, budget).run();
}

}  // namespace flatline::config
