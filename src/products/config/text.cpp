// Reads a configuration into words in nested blocks, and looks up dotted paths such as "a.b.c".

#include "config/text.hpp"

#include <algorithm>
#include <array>
#include <ranges>
#include <set>
#include <span>
#include <utility>

#include "base/utf8.hpp"
#include "base/words.hpp"
#include "config/scanner.hpp"
#include "config/template_branches.hpp"
#include "config/tree.hpp"
#include "config/word_kinds.hpp"

namespace flatline::config {
namespace {

// A mention in the form in which path_of() writes a path: ".a.b.".
std::string as_listed(std::string_view path) {
  const bool is_end = path.starts_with('*');
  path.remove_prefix(is_end ? 1 : 0);
  const bool is_beginning = path.ends_with('*') || path.ends_with('_');
  path.remove_suffix(path.ends_with('*') ? 1 : 0);
  return (is_end ? "" : ".") + lower_case(path) + (is_beginning ? "" : ".");
}

// Those of the ascending words that lie in the block.
std::span<const std::size_t> within(const Scope& block, const std::vector<std::size_t>& words) {
  return {std::ranges::lower_bound(words, block.first), std::ranges::lower_bound(words, block.end)};
}

bool is_template(std::string_view content) {
  constexpr std::array<std::string_view, 7> kSigns{"{{", "{%", "<%", "${", "%{", "$(", ": @"};
  return std::ranges::any_of(
      kSigns, [&](std::string_view sign) { return content.find(sign) != std::string_view::npos; });
}

Problem problem_in(const std::string& file, int line, const std::string& message,
                   const std::string& expected) {
  Problem problem = file_problem(file, message, expected);
  problem.line = line;
  return problem;
}

}  // namespace

Result<Text> Text::read(std::string_view content, const std::string& file) {
  if (content.size() > kMostBytes)
    return file_problem(file, "is larger than 4 MB", "the file that configures the product");
  if (content.find('\0') != std::string_view::npos)
    return file_problem(file, "is no text", "the file that configures the product, saved as UTF-8");
  // Editors and web pages leave no-break spaces, which look like blanks.
  std::string plain(content);
  plain.resize(make_blanks_plain(plain));
  const Tree tree = parse_tree(plain, file);
  TreeWords converted = tree.is_read() ? tree_to_words(tree, plain) : TreeWords{};
  if (tree.too_large_at > 0 || converted.too_large_at > 0)
    return problem_in(file, std::max(tree.too_large_at, converted.too_large_at),
                      "its aliases repeat too much", "at most 4 MB of repeated text");
  const bool is_for_yaml =
      has_ending(file, {"yaml", "yml"}) || plain.find("apiVersion: ") != std::string::npos;
  if (!tree.is_read() && tree.too_deep_at == 0)
    converted.scanned = scan(plain, is_for_yaml ? Form::yaml : Form::any);
  if (const int line = std::max(tree.too_deep_at, converted.scanned.too_deep_at); line > 0)
    return problem_in(file, line, "blocks lie too deep within each other",
                      "at most " + std::to_string(kMostDepth) + " levels");
  Text text;
  text.is_parsed_ = tree.is_read();
  text.is_yaml_ = tree.is_read() ? !tree.is_json : has_ending(file, {"yaml", "yml"});
  const bool is_broken = text.is_yaml_ ? !tree.error.empty()
                                       : converted.scanned.is_cut_off && has_ending(file, {"json"});
  if (is_broken && !is_template(plain)) {
    const bool is_fenced = plain.starts_with("```") || plain.find("\n```") != std::string::npos;
    text.flaw_ = text.is_yaml_ ? "the file is no valid YAML: " +
                                     (is_fenced ? "it has a Markdown fence (```)" : tree.error)
                               : "the file ends before its brackets are closed";
    text.flaw_line_ = std::max(1, tree.error_line);
  }
  text.file_ = file;
  text.content_ = std::move(plain);
  text.words_ = std::move(converted.scanned.words);
  text.scopes_ = std::move(converted.scanned.scopes);
  text.embedded_ = std::move(converted.embedded);
  text.index();
  return text;
}

void Text::index() {
  arms_ = mark_arms(words_);
  for (std::size_t i = 0; i < words_.size(); ++i) {
    const Word& word = words_[i];
    if (!word.is_prose) by_last_part_[std::string(last_part(word.name))].push_back(i);
    if (is_key(words_, i)) keys_by_letters_[letters_of(word.name)].push_back(i);
    const DirectiveKind directive =
        word.is_directive ? directive_kind_of(word.text) : DirectiveKind::none;
    if (directive == DirectiveKind::next_branch || directive == DirectiveKind::else_branch)
      branch_lines_.push_back(word.line);
  }
  std::sort(branch_lines_.begin(), branch_lines_.end());
  std::set<std::string> paths;
  for (std::size_t i = 0; i < words_.size(); ++i) paths.insert(path_of(i));
  for (const std::string& path : paths) paths_ += path;
}

bool Text::is_code() const {
  return has_ending(file_, {"go",  "rs",  "java",   "kt",   "scala", "groovy", "cs",  "fs",  "py",
                            "rb",  "js",  "mjs",    "cjs",  "jsx",   "ts",     "tsx", "kts", "ex",
                            "exs", "erl", "config", "toml", "cpp",   "cc",     "php"});
}

bool Text::lies_in(std::size_t inner, std::size_t outer) const {
  while (inner > outer) inner = arms_[inner].parent;
  return inner == outer;
}

std::size_t Text::branch_of(int line) const {
  return static_cast<std::size_t>(
      std::lower_bound(branch_lines_.begin(), branch_lines_.end(), line) - branch_lines_.begin());
}

// The path of a word as ".outer.inner.word.", followed by a line break.
std::string Text::path_of(std::size_t word) const {
  constexpr int kLevels = 3;
  constexpr std::size_t kLongestName = 100;
  if (words_[word].is_prose) return "";
  std::string path = "." + words_[word].name.substr(0, kLongestName) + ".\n";
  std::size_t around = words_[word].scope;
  for (int level = 0; level < kLevels && around != 0; around = scopes_[around].parent) {
    if (scopes_[around].name.empty()) continue;
    path.insert(0, "." + scopes_[around].name.substr(0, kLongestName));
    ++level;
  }
  return path;
}

bool Text::mentions(std::string_view path, std::size_t scope) const {
  const std::string part = as_listed(path);
  if (scope == 0) return paths_.contains(part);
  for (std::size_t i = scopes_[scope].first; i < scopes_[scope].end; ++i) {
    if (path_of(i).contains(part)) return true;
  }
  return false;
}

std::vector<std::size_t> Text::mentioning(std::string_view path) const {
  std::vector<std::size_t> out;
  if (!mentions(path)) return out;
  const std::string part = as_listed(path);
  for (std::size_t i = 0; i < words_.size(); ++i) {
    const std::string own = path_of(i);
    // The match must overlap the word's own name, and not only its enclosing blocks.
    const std::size_t at = own.rfind(part);
    if (at != std::string::npos && at + part.size() + words_[i].name.size() + 2 > own.size())
      out.push_back(i);
  }
  return out;
}

std::vector<std::size_t> Text::keys_spelt(const std::string& letters, bool has_any_prefix,
                                          std::size_t scope) const {
  const auto [first, end] = has_any_prefix
                                ? std::pair(keys_by_letters_.begin(), keys_by_letters_.end())
                                : keys_by_letters_.equal_range(letters);
  std::vector<std::size_t> out;
  for (const auto& [own, keys] : std::ranges::subrange(first, end)) {
    if (own.ends_with(letters)) out.append_range(within(scopes_[scope], keys));
  }
  return out;
}

// Whether `name` and the blocks around it spell `path`. Moves `scope` out to the block that
// encloses the whole path.
bool Text::ends_path(std::string_view name, std::size_t& scope, std::string_view path) const {
  const bool is_top = path.starts_with("^."), is_anywhere = path.starts_with("*.");
  if (is_top || is_anywhere) path.remove_prefix(2);
  const auto ends_with_part = [](std::string_view whole, std::string_view part) {
    return whole.size() > part.size() && whole.ends_with(part) &&
           whole[whole.size() - part.size() - 1] == '.';
  };
  const auto leave_items = [&] {
    while (scope != 0 && scopes_[scope].name.empty()) scope = scopes_[scope].parent;
  };
  while (name != path && !(is_anywhere && ends_with_part(name, path))) {
    if (!ends_with_part(path, name)) return false;
    path.remove_suffix(name.size() + 1);
    leave_items();
    if (scope == 0) return false;
    name = scopes_[scope].name;
    scope = scopes_[scope].parent;
  }
  while (is_top && scope != 0 && scopes_[scope].name.empty() && !scopes_[scope].is_file)
    scope = scopes_[scope].parent;
  return !is_top || scope == 0 || scopes_[scope].is_file;
}

std::vector<Text::Match> Text::find(std::string_view path, std::size_t scope) const {
  const std::string wanted = lower_case(path);
  std::vector<Match> out;
  const auto candidates = by_last_part_.find(last_part(wanted));
  if (candidates == by_last_part_.end()) return out;
  for (const std::size_t word : within(scopes_[scope], candidates->second)) {
    std::size_t outer = words_[word].scope;
    if (ends_path(words_[word].name, outer, wanted)) out.push_back({word, outer});
  }
  return out;
}

std::vector<std::size_t> Text::blocks(std::string_view path) const {
  const std::string wanted = lower_case(path);
  std::vector<std::size_t> out;
  for (std::size_t scope = 1; scope < scopes_.size(); ++scope) {
    std::size_t outer = scopes_[scope].parent;
    if (!scopes_[scope].name.empty() && ends_path(scopes_[scope].name, outer, wanted))
      out.push_back(scope);
  }
  return out;
}

std::string_view without_folders(std::string_view path) {
  return path.substr(path.rfind('/') + 1);
}

}  // namespace flatline::config
