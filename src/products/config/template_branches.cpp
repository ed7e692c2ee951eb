// Assigns each word of a template or a shell script to the branch ("arm") of its `if` or loop.

#include "config/template_branches.hpp"

#include <algorithm>

#include "config/word_kinds.hpp"

namespace flatline::config {
namespace {

std::string_view without_padding(std::string_view text) {
  constexpr std::string_view kPadding = "-+~ \t\r\n";
  text.remove_prefix(std::min(text.size(), text.find_first_not_of(kPadding)));
  return text.substr(0, text.find_last_not_of(kPadding) + 1);
}

DirectiveKind kind_of_keyword(std::string_view inner) {
  const std::string_view keyword = inner.substr(0, inner.find_first_of(" (\t\n"));
  if (keyword == "else")
    return is_one_of(inner, {"else", "else {"}) ? DirectiveKind::else_branch
                                                : DirectiveKind::next_branch;
  if (is_one_of(keyword, {"elif", "elsif", "elseif", "when"})) return DirectiveKind::next_branch;
  if (is_one_of(keyword, {"if", "unless", "for", "range", "with", "case"}))
    return DirectiveKind::first_branch;
  if (is_one_of(keyword, {"define", "block", "macro"}) && keyword != inner)
    return DirectiveKind::group;
  if (is_one_of(keyword, {"end", "endif", "endfor", "endwith", "endblock", "endmacro"}))
    return DirectiveKind::end;
  return DirectiveKind::none;
}

DirectiveKind kind_in_shell(const Word& word) {
  if (!word.begins || word.assigns) return DirectiveKind::none;
  if (word.text == "if") return DirectiveKind::first_branch;
  if (word.text == "elif") return DirectiveKind::next_branch;
  if (word.text == "else") return DirectiveKind::else_branch;
  return word.text == "fi" ? DirectiveKind::end : DirectiveKind::none;
}

// Other languages have "if" too, so an "if" counts as the shell's only if a "fi" closes it.
std::vector<DirectiveKind> directive_kinds_of(const std::vector<Word>& words) {
  std::vector<DirectiveKind> out(words.size(), DirectiveKind::none);
  std::vector<std::vector<std::size_t>> open;
  for (std::size_t i = 0; i < words.size(); ++i) {
    if (words[i].is_directive) out[i] = directive_kind_of(words[i].text);
    const DirectiveKind shell = kind_in_shell(words[i]);
    if (shell == DirectiveKind::first_branch) open.emplace_back();
    if (shell == DirectiveKind::none || open.empty()) continue;
    open.back().push_back(i);
    if (shell != DirectiveKind::end) continue;
    for (const std::size_t at : open.back()) out[at] = kind_in_shell(words[at]);
    open.pop_back();
  }
  return out;
}

// keepalived reads a line such as "@main priority 150" on the host of that name only.
void mark_lines_for_hosts(std::vector<Word>& words, std::vector<Arm>& arms) {
  for (std::size_t i = 0; i + 1 < words.size(); ++i) {
    const Word& host = words[i];
    if (!host.begins || host.text.rfind('@') != 0 || !words[i + 1].joined) continue;
    arms.push_back({host.arm, arms.size(), false});
    for (; i + 1 < words.size() && words[i + 1].row == host.row; ++i)
      words[i + 1].arm = arms.size() - 1;
  }
}

}  // namespace

DirectiveKind directive_kind_of(std::string_view piece) {
  constexpr std::size_t kShortest = 5;
  if (piece.size() < kShortest) return DirectiveKind::none;
  const std::string_view kind = piece.substr(0, 2);
  if (!is_one_of(kind, {"{{", "{%", "<%", "%{"})) return DirectiveKind::none;
  std::string_view inner = without_padding(piece.substr(2, piece.size() - (kind == "%{" ? 3 : 4)));
  if (kind == "<%" && inner.starts_with('=')) return DirectiveKind::none;
  if (kind == "<%" && inner == "}") return DirectiveKind::end;
  if (kind == "<%" && inner.starts_with('}')) inner = without_padding(inner.substr(1));
  if (const DirectiveKind directive = kind_of_keyword(inner); directive != DirectiveKind::none)
    return directive;
  if (kind == "{%")
    return inner.starts_with("include") ? DirectiveKind::none : DirectiveKind::statement;
  if (kind == "<%")
    return inner.ends_with('|') || inner.ends_with('{') || inner.ends_with(" do")
               ? DirectiveKind::first_branch
               : DirectiveKind::statement;
  if (kind != "{{") return DirectiveKind::none;
  if (inner.starts_with('#') || inner.starts_with('^')) return DirectiveKind::first_branch;
  if (inner.starts_with('/')) return DirectiveKind::end;
  const std::string_view behind = inner.substr(std::min(inner.size(), inner.find(' ')));
  return inner.starts_with('$') && (behind.starts_with(" := ") || behind.starts_with(" = "))
             ? DirectiveKind::statement
             : DirectiveKind::none;
}

std::vector<Arm> mark_arms(std::vector<Word>& words) {
  const std::vector<DirectiveKind> kinds = directive_kinds_of(words);
  std::vector<Arm> arms(1);
  std::vector<DirectiveKind> open;
  std::size_t arm = 0, too_deep = 0;
  for (std::size_t i = 0; i < words.size(); ++i) {
    // A fragment of a template may have an "else" without its "if".
    const bool is_stray = open.empty() && (kinds[i] == DirectiveKind::next_branch ||
                                           kinds[i] == DirectiveKind::else_branch);
    const DirectiveKind directive = is_stray ? DirectiveKind::first_branch : kinds[i];
    const bool begins =
        directive == DirectiveKind::first_branch || directive == DirectiveKind::group;
    const bool is_in_condition = !open.empty() && open.back() == DirectiveKind::first_branch;
    if (too_deep > 0 || (begins && open.size() == Text::kMostDepth)) {
      too_deep = too_deep + (begins ? 1 : 0) - (directive == DirectiveKind::end ? 1 : 0);
    } else if (begins) {
      open.push_back(directive);
      if (directive == DirectiveKind::first_branch) arms.push_back({arm, arms.size(), false});
      if (directive == DirectiveKind::first_branch) arm = arms.size() - 1;
    } else if ((directive == DirectiveKind::next_branch ||
                directive == DirectiveKind::else_branch) &&
               is_in_condition) {
      arms.push_back({arms[arm].parent, arms[arm].choice, directive == DirectiveKind::else_branch});
      arm = arms.size() - 1;
    } else if (directive == DirectiveKind::end && !open.empty()) {
      if (is_in_condition) arm = arms[arm].parent;
      open.pop_back();
    }
    words[i].arm = arm;
  }
  mark_lines_for_hosts(words, arms);
  return arms;
}

}  // namespace flatline::config
