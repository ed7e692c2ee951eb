#include "report/text/markdown_text.hpp"

#include <algorithm>

#include "base/printable.hpp"
#include "base/words.hpp"

namespace flatline::report {
namespace {

bool is_word_character(char c) {
  const char small = small_letter(c);
  return is_digit(c) || (small >= 'a' && small <= 'z');
}

// Whether `rest` follows the "&" of "&amp;" or "&#60;".
bool continues_entity(std::string_view rest) {
  const auto end = std::find_if(rest.begin(), rest.end(),
                                [](char c) { return !is_word_character(c) && c != '#'; });
  return end != rest.begin() && end != rest.end() && *end == ';';
}

// Whether the character at `at` needs a backslash.
bool is_markup(std::string_view text, std::size_t at) {
  const char before = at > 0 ? text[at - 1] : ' ';
  const char after = at + 1 < text.size() ? text[at + 1] : ' ';
  switch (text[at]) {
    case '`':
      return true;
    case '\\':
      return !is_word_character(after);
    case '*':
      return before != ' ' || after != ' ';
    case '_':
      return !is_word_character(before) || !is_word_character(after);
    case '~':
    case '$':  // These marks act in pairs, and a pair cannot end after a blank.
      return before != ' ' && text.find(text[at]) < at;
    case '#':  // These would close a heading.
      return before == ' ' && text.find_first_not_of("# ", at) == std::string_view::npos;
    case '(':  // A link or an image.
      return before == ']';
    default:
      return false;
  }
}

// Whether `rest` follows the "<" of a tag, and not that of "< 5" or "<= 30s".
bool continues_tag(std::string_view rest) {
  return !rest.empty() && !is_digit(rest.front()) && rest.front() != ' ' && rest.front() != '=';
}

// The length of the `code` span that `text` begins with; 0 if there is none. Such spans stay
// unescaped: they are harmless, and flatline's own texts use them. A span that contains markup does
// not count, because renderers treat it differently.
std::size_t code_length(std::string_view text) {
  const std::size_t end = text.starts_with('`') ? text.find('`', 1) : 0;
  if (end < 2 || end == std::string_view::npos || text.substr(end + 1).starts_with('`')) return 0;
  for (std::size_t at = 1; at < end; ++at) {
    const std::string_view rest = text.substr(at + 1);
    if (text[at] == '\\' || (text[at] == '<' && continues_tag(rest)) ||
        (text[at] == ']' && rest.starts_with('(')))
      return 0;
  }
  return end + 1;
}

// The length of the link to a page of the manual that `text` begins with, such as
// [glossary](RESULTS.md#glossary); 0 if there is none.
std::size_t manual_link_length(std::string_view text) {
  if (!text.starts_with('[')) return 0;
  const auto end_of_name = [&](std::size_t at) {
    while (at < text.size() && (is_word_character(text[at]) || text[at] == '.' || text[at] == '-'))
      ++at;
    return at;
  };
  const std::size_t middle = end_of_name(1);
  if (!text.substr(middle).starts_with("](")) return 0;
  std::size_t end = end_of_name(middle + (text.substr(middle).starts_with("](../") ? 5 : 2));
  if (!text.substr(0, end).ends_with(".md") && !text.substr(0, end).ends_with(".json")) return 0;
  if (text.substr(end).starts_with('#')) end = end_of_name(end + 1);
  return text.substr(end).starts_with(')') ? end + 1 : 0;
}

// The length of what GitHub would turn into a mention, a reference, an emoji or a link at `at`:
// "@team", "#12", "GH-12", ":tada:", "www.example.org". 0 if there is none. GitHub looks for these
// after it has rendered the Markdown, so only a code span keeps them as text.
std::size_t autolink_length(std::string_view text, std::size_t at) {
  const std::string_view here = text.substr(at);
  const auto length_from = [&](std::size_t end, std::string_view marks) {
    while (end < here.size() && (is_word_character(here[end]) || marks.contains(here[end]))) ++end;
    while (end > 0 && (here[end - 1] == '.' || here[end - 1] == ':')) --end;
    return end;
  };
  if (here.size() < 2) return 0;
  if ((here[0] == '@' && is_word_character(here[1])) || (here[0] == '#' && is_digit(here[1])))
    return length_from(1, "-_/.");
  if (at > 0 && is_word_character(text[at - 1])) return 0;
  const std::string front = lower_case(here.substr(0, 8));
  if (front.starts_with("gh-") && is_digit(front[3])) return length_from(3, "");
  if (front.starts_with("www.") || front.starts_with("http://") || front.starts_with("https://"))
    return length_from(0, "-_/.:?=%#@+~");
  const std::size_t end = here[0] == ':' ? length_from(1, "-_+") : 0;
  return end > 1 && here.substr(end).starts_with(':') ? end + 1 : 0;
}

}  // namespace

std::string markdown_words(std::string_view text) {
  const std::string plain = printable(text);
  std::string out;
  for (std::size_t at = 0; at < plain.size(); ++at) {
    const std::string_view rest = std::string_view(plain).substr(at + 1);
    const std::string_view here = std::string_view(plain).substr(at);
    if (const std::size_t kept = code_length(here) + manual_link_length(here); kept > 0) {
      out.append(plain, at, kept);
      at += kept - 1;
    } else if (const std::size_t link = autolink_length(plain, at); link > 0) {
      // Backticks that touch would be read as one mark.
      if (out.ends_with('`')) out += "&#8203;";
      out += markdown_inline_code(here.substr(0, link));
      if (here.substr(link).starts_with('`')) out += "&#8203;";
      at += link - 1;
    } else if (plain[at] == '<' && continues_tag(rest)) {
      out += "&lt;";
    } else if (plain[at] == '&' && continues_entity(rest)) {
      out += "&amp;";
    } else {
      if (is_markup(plain, at)) out += '\\';
      out += plain[at];
    }
  }
  return out;
}

std::string markdown_paragraph(std::string_view text) {
  std::string out = markdown_words(text.substr(std::min(text.find_first_not_of(' '), text.size())));
  // Escapes a first character that would begin a heading, a quotation, a rule, a list or the
  // definition of a link.
  const std::size_t mark = std::min(out.find_first_not_of("0123456789"), out.size());
  const std::string_view rest = std::string_view(out).substr(mark);
  const bool is_item =
      rest.size() > 1 && rest[1] == ' ' && rest.find_first_of(mark == 0 ? "+*-" : ".)") == 0;
  const bool is_rule =
      rest.starts_with('-') && rest.find_first_not_of("- ") == std::string_view::npos;
  const bool is_definition = rest.starts_with('[') && rest.find("]:") != std::string_view::npos;
  const bool begins_block =
      is_item || (mark == 0 && (is_rule || is_definition || rest.find_first_of("#>~") == 0));
  if (begins_block) out.insert(mark, "\\");
  return out;
}

std::string markdown_inline_code(std::string_view text) {
  std::string ticks = "`";
  while (text.find(ticks) != std::string_view::npos) ticks += '`';
  const std::string blank = ticks.size() > 1 ? " " : "";
  return ticks + blank + printable(text) + blank + ticks;
}

std::string markdown_code(std::string_view text) {
  std::string fence = "```";
  while (text.find(fence) != std::string_view::npos) fence += '`';
  return fence + "\n" + std::string(text) + fence + "\n";
}

}  // namespace flatline::report
