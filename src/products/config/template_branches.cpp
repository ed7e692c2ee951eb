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

Steers steering_of_keyword(std::string_view inner) {
  const std::string_view keyword = inner.substr(0, inner.find_first_of(" (\t\n"));
  if (keyword == "else")
    return is_one_of(inner, {"else", "else {"}) ? Steers::otherwise : Steers::next;
  if (is_one_of(keyword, {"elif", "elsif", "elseif", "when"})) return Steers::next;
  if (is_one_of(keyword, {"if", "unless", "for", "range", "with", "case"})) return Steers::opens;
  if (is_one_of(keyword, {"define", "block", "macro"}) && keyword != inner) return Steers::groups;
  if (is_one_of(keyword, {"end", "endif", "endfor", "endwith", "endblock", "endmacro"}))
    return Steers::ends;
  return Steers::no;
}

Steers steering_in_shell(const Word& word) {
  if (!word.begins || word.assigns) return Steers::no;
  if (word.text == "if") return Steers::opens;
  if (word.text == "elif") return Steers::next;
  if (word.text == "else") return Steers::otherwise;
  return word.text == "fi" ? Steers::ends : Steers::no;
}

// Other languages have "if" too, so only one that a "fi" closes is the shell's.
std::vector<Steers> steering_of_all(const std::vector<Word>& words) {
  std::vector<Steers> out(words.size(), Steers::no);
  std::vector<std::vector<std::size_t>> open;
  for (std::size_t i = 0; i < words.size(); ++i) {
    if (words[i].is_directive) out[i] = steering_of(words[i].text);
    const Steers shell = steering_in_shell(words[i]);
    if (shell == Steers::opens) open.emplace_back();
    if (shell == Steers::no || open.empty()) continue;
    open.back().push_back(i);
    if (shell != Steers::ends) continue;
    for (const std::size_t at : open.back()) out[at] = steering_in_shell(words[at]);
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

Steers steering_of(std::string_view piece) {
  constexpr std::size_t kShortest = 5;
  if (piece.size() < kShortest) return Steers::no;
  const std::string_view kind = piece.substr(0, 2);
  if (!is_one_of(kind, {"{{", "{%", "<%", "%{"})) return Steers::no;
  std::string_view inner = without_padding(piece.substr(2, piece.size() - (kind == "%{" ? 3 : 4)));
  if (kind == "<%" && inner.starts_with('=')) return Steers::no;
  if (kind == "<%" && inner == "}") return Steers::ends;
  if (kind == "<%" && inner.starts_with('}')) inner = without_padding(inner.substr(1));
  if (const Steers steers = steering_of_keyword(inner); steers != Steers::no) return steers;
  if (kind == "{%") return inner.starts_with("include") ? Steers::no : Steers::quietly;
  if (kind == "<%")
    return inner.ends_with('|') || inner.ends_with('{') || inner.ends_with(" do") ? Steers::opens
                                                                                  : Steers::quietly;
  if (kind != "{{") return Steers::no;
  if (inner.starts_with('#') || inner.starts_with('^')) return Steers::opens;
  if (inner.starts_with('/')) return Steers::ends;
  const std::string_view behind = inner.substr(std::min(inner.size(), inner.find(' ')));
  return inner.starts_with('$') && (behind.starts_with(" := ") || behind.starts_with(" = "))
             ? Steers::quietly
             : Steers::no;
}

std::vector<Arm> mark_arms(std::vector<Word>& words) {
  const std::vector<Steers> steering = steering_of_all(words);
  std::vector<Arm> arms(1);
  std::vector<Steers> open;
  std::size_t arm = 0, too_deep = 0;
  for (std::size_t i = 0; i < words.size(); ++i) {
    // A part of a template may begin within a condition.
    const bool is_stray =
        open.empty() && (steering[i] == Steers::next || steering[i] == Steers::otherwise);
    const Steers steers = is_stray ? Steers::opens : steering[i];
    const bool begins = steers == Steers::opens || steers == Steers::groups;
    const bool is_in_condition = !open.empty() && open.back() == Steers::opens;
    if (too_deep > 0 || (begins && open.size() == Text::kMostDepth)) {
      too_deep = too_deep + (begins ? 1 : 0) - (steers == Steers::ends ? 1 : 0);
    } else if (begins) {
      open.push_back(steers);
      if (steers == Steers::opens) arms.push_back({arm, arms.size(), false});
      if (steers == Steers::opens) arm = arms.size() - 1;
    } else if ((steers == Steers::next || steers == Steers::otherwise) && is_in_condition) {
      arms.push_back({arms[arm].parent, arms[arm].choice, steers == Steers::otherwise});
      arm = arms.size() - 1;
    } else if (steers == Steers::ends && !open.empty()) {
      if (is_in_condition) arm = arms[arm].parent;
      open.pop_back();
    }
    words[i].arm = arm;
  }
  mark_lines_for_hosts(words, arms);
  return arms;
}

}  // namespace flatline::config
