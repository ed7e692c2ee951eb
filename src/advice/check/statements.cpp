// Extracts the statement around a word, so that `check` can compare two versions of a file.

#include "check/statements.hpp"

#include <algorithm>

#include "base/words.hpp"
#include "config/word_kinds.hpp"

namespace flatline::study {
namespace {

// Words of templates and shells that name no variable, or that every second variable has.
bool is_keyword(std::string_view name) {
  return config::is_one_of(
      name,
      {"if",     "elif",    "else", "end",     "endif",     "endfor", "for",     "in",   "is",
       "not",    "and",     "or",   "eq",      "ne",        "with",   "range",   "then", "true",
       "false",  "defined", "none", "default", "toyaml",    "tpl",    "include", "ref",  "values",
       "value",  "key",     "item", "name",    "valuefrom", "var",    "local",   "int",  "quote",
       "indent", "nindent", "set",  "context", "define"});
}

// Adds the last part of each path: "ttl" of "{{ .Values.db.ttl | int }}" and of "ttl.get()".
void add_names_in(std::string_view text, VariableNames& names) {
  std::string last;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const std::size_t size = config::size_of_name(text.substr(at));
    const std::string name = config::letters_of(text.substr(at, size));
    at += size;
    const char behind = at < text.size() ? text[at] : ' ';
    if (!name.empty() && !is_digit(name[0]) && !is_keyword(name) && behind != '(') last = name;
    if (behind == '.' || last.empty()) continue;
    names.insert(last);
    last.clear();
  }
  if (!last.empty()) names.insert(last);
}

}  // namespace

Statements::Statements(const config::Text& text)
    : text_(text), words_(text.words()), heads_(text.arms().size(), words_.size()) {
  for (std::size_t at = words_.size(); at-- > 0;) heads_[words_[at].arm] = at;
}

std::size_t Statements::end_of_row(std::size_t at) const {
  const std::size_t row = words_[at].row;
  while (at < words_.size() && words_[at].row == row) ++at;
  return at;
}

// The words of all conditions that decide whether this word counts.
std::vector<std::size_t> Statements::conditions_of(std::size_t at) const {
  const std::vector<config::Arm>& arms = text_.arms();
  std::vector<std::size_t> out;
  for (std::size_t arm = words_[at].arm; arm != 0; arm = arms[arm].parent) {
    for (std::size_t other = arms[arm].choice; other <= arm; ++other) {
      const std::size_t head = heads_[other];
      if (arms[other].choice != arms[arm].choice || head == words_.size()) continue;
      const std::size_t end = words_[head].is_directive ? head + 1 : end_of_row(head);
      for (std::size_t i = head; i < end; ++i) out.push_back(i);
    }
  }
  return out;
}

Statement Statements::around(std::size_t at) const {
  const std::vector<config::Scope>& scopes = text_.scopes();
  const config::Word& word = words_[at];
  Statement out;
  for (out.first = at; out.first > 0 && words_[out.first - 1].row == word.row;) --out.first;
  out.end = end_of_row(at);
  const auto defines = [](const config::Word& one) {
    return one.text.starts_with("{{") && one.text.find("define \"") != std::string::npos;
  };
  if (defines(word)) {
    // A named template of Helm lasts until the next one at most.
    while (out.end < words_.size() && !defines(words_[out.end])) ++out.end;
  } else if (config::is_name_of_entry(words_, at) && word.scope != 0 && !word.assigns) {
    out.first = std::min(out.first, scopes[word.scope].first);
    out.end = std::max(out.end, scopes[word.scope].end);
  } else if (out.end < words_.size()) {
    const std::size_t next = out.end;
    for (std::size_t inner = words_[next].scope; inner > word.scope; inner = scopes[inner].parent) {
      const bool is_opened_here = !scopes[inner].name.empty() || words_[next - 1].behind != 0;
      if (scopes[inner].first <= next && is_opened_here)
        out.end = std::max(out.end, scopes[inner].end);
    }
    const bool lacks_value = at + 1 == next && word.holds == config::Holds::unparsed &&
                             !config::has_variable(word.text) && !words_[next].assigns &&
                             (word.begins || word.assigns);
    if (out.end == next && lacks_value) out.end = end_of_row(next);
  }
  out.line = out.last_line = word.line;
  for (std::size_t i = out.first; i < out.end; ++i) {
    out.text.append(words_[i].text).append(words_[i].scalar).append(" ");
    if (words_[i].behind != '#' && words_[i].behind != 0) out.text += words_[i].behind;
    out.line = std::min(out.line, words_[i].line);
    out.last_line = std::max(out.last_line, words_[i].line);
  }
  for (std::size_t scope = word.scope; scope != 0; scope = scopes[scope].parent)
    out.place.append(scopes[scope].name).append("\n");
  for (const std::size_t i : conditions_of(at)) out.place.append(words_[i].text).append("\n");
  return out;
}

void Statements::add_variables(const Statement& statement, VariableNames& names) const {
  for (const std::size_t at : conditions_of(statement.end - 1))
    add_names_in(words_[at].text, names);
  for (std::size_t at = statement.first; at < statement.end; ++at) {
    const config::Word& word = words_[at];
    // The path of a patch names the setting itself.
    if (at > 0 && words_[at - 1].name == "path" && !config::has_variable(word.text)) continue;
    if (word.holds == config::Holds::reference) add_names_in(word.scalar, names);
    if (config::has_variable(word.text)) {
      add_names_in(word.text.substr(word.text.find_first_of("${<%@")), names);
      continue;
    }
    // Elsewhere, any word in a value may be a variable, as in "var.interval" or "BASE * 2".
    const bool is_value = at > statement.first && !word.assigns && word.behind != '(' &&
                          !word.text.starts_with('-') && !is_digit(word.text[0]);
    // The arguments of a call are values too, except for a key in quotes.
    const bool is_argument = text_.is_code() && !(word.is_quoted && word.behind == ',');
    const auto assigns = [&](const config::Word& one) {
      return one.assigns || (is_argument && one.behind == '(');
    };
    const auto from = words_.begin() + static_cast<std::ptrdiff_t>(statement.first);
    if (is_value && !word.is_in_string
            ? std::any_of(from, from + static_cast<std::ptrdiff_t>(at - statement.first), assigns)
            : is_value && words_[at - 1].assigns)
      add_names_in(word.text, names);
  }
}

std::string variable_in(const config::Word& word, const VariableNames& names) {
  constexpr std::size_t kLongest = 600;
  const std::string_view text = std::string_view(word.text).substr(0, kLongest);
  const auto is_of_name = [&](std::size_t at) {
    return at < text.size() && config::belongs_to_name(text[at]);
  };
  for (std::size_t at = 0; at < text.size() && !names.empty(); ++at) {
    // Terraform takes "ttl" from TF_VAR_ttl.
    if (!is_of_name(at) || (at > 0 && is_of_name(at - 1) && text.substr(0, at) != "TF_VAR_"))
      continue;
    // A name may go on behind a dash, as in "failover-seconds".
    for (std::size_t end = at; is_of_name(end); ++end) {
      end += config::size_of_name(text.substr(end));
      if (std::string name = config::letters_of(text.substr(at, end - at)); names.contains(name))
        return name;
      if (end == text.size() || text[end] != '-') break;
    }
  }
  return "";
}

}  // namespace flatline::study
