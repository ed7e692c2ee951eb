// Splits a configuration of any syntax into words and nested blocks, without a grammar. Brackets,
// indentation and XML properties open blocks. Comments are dropped, template tags stay whole, and
// English sentences are marked as prose, so that a mere mention of a setting does not count.

#include "config/scanner.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <utility>

#include "base/words.hpp"
#include "config/template_branches.hpp"
#include "config/word_kinds.hpp"

namespace flatline::config {
namespace {

constexpr std::size_t kNowhere = std::string_view::npos;
constexpr std::size_t kLongestVariable = 600;

bool is_blank(char c) {
  return c == ' ' || c == '\t' || c == '\r';
}

class Scanner {
 public:
  Scanner(std::string_view content, Form form)
      : all_(content),
        form_(form),
        last_closer_(content.rfind("*/")),
        last_jinja_closer_(content.rfind("#}")) {
    const std::size_t first = all_.find_first_not_of(" \t\r\n");
    is_all_xml_ = first != kNowhere && all_[first] == '<' && all_.substr(first, 2) != "<%";
    has_xml_ = all_.find("</property>") != kNowhere;
    out_.scopes.emplace_back();
    open_.push_back({0, Kind::file, -1});
  }

  Scanned run() && {
    while (at_ < all_.size() && out_.too_deep_at == 0) {
      begin_line();
      while (at_ < all_.size() && all_[at_] != '\n' && out_.too_deep_at == 0) step();
      end_quote();
      end_phrase();
      ++at_;
      ++line_;
    }
    out_.is_cut_off = open_.back().kind == Kind::brace || open_.back().kind == Kind::list;
    while (!open_.empty()) close();
    return std::move(out_);
  }

 private:
  enum class Kind { file, indented, item, brace, list, element };
  struct Open {
    std::size_t scope = 0;
    Kind kind = Kind::file;
    int indent = 0;  // of its head
  };
  struct InnerText {
    int indent;        // of its key
    std::size_t open;  // the number of open blocks around it
    bool is_prose;
  };

  [[nodiscard]] std::string_view rest() const { return all_.substr(std::min(at_, all_.size())); }
  [[nodiscard]] char peek(std::size_t ahead) const {
    return at_ + ahead < all_.size() ? all_[at_ + ahead] : '\n';
  }
  [[nodiscard]] bool ends_word(std::size_t ahead) const {
    return is_blank(peek(ahead)) || peek(ahead) == '\n';
  }
  [[nodiscard]] bool after_blank() const {
    return at_ == 0 || is_blank(all_[at_ - 1]) || all_[at_ - 1] == '\n';
  }
  [[nodiscard]] bool by_indentation() const { return !is_xml_ && open_.back().kind <= Kind::item; }
  void skip_blanks() {
    while (is_blank(peek(0))) ++at_;
  }
  void skip_line() { at_ = std::min(all_.size(), all_.find('\n', at_)); }
  void skip_past(std::string_view end) {
    const std::size_t found = all_.find(end, at_ + 1);
    const std::size_t to = found == kNowhere ? all_.size() : found + end.size();
    const std::string_view skipped = all_.substr(at_, to - at_);
    line_ += static_cast<int>(std::count(skipped.begin(), skipped.end(), '\n'));
    at_ = to;
  }

  // Marks the words of the phrase as prose if they read as English. A phrase ends at a quote, a
  // brace, the end of a command or the end of a line.
  void end_phrase() {
    constexpr std::size_t kShortest = 4;
    const auto first = out_.words.begin() + static_cast<std::ptrdiff_t>(phrase_);
    if (out_.words.size() - phrase_ >= kShortest &&
        std::any_of(first, out_.words.end(), is_english)) {
      for (auto word = first; word != out_.words.end(); ++word) word->is_prose = true;
      // Code has such words too: "timeout = 5 if x is None".
      if (form_ != Form::string && !first->is_quoted && first->behind == '=' && first->begins)
        first->is_prose = false;
    }
    phrase_ = out_.words.size();
  }
  void note_behind(char c) {
    if (out_.words.empty()) return;
    Word& last = out_.words.back();
    if (last.line == line_ && last.behind == 0) last.behind = c;
  }

  // Opens a block. `head` is the first word of its head, or kNowhere.
  void open(Kind kind, int indent, std::size_t head) {
    constexpr std::size_t kLongestTitle = 4;
    if (open_.size() > Text::kMostDepth) out_.too_deep_at = line_;
    Scope scope{"", "", open_.back().scope, line_, out_.words.size(), 0};
    if (head < out_.words.size()) {
      scope.name = out_.words[head].name;
      scope.line = out_.words[head].line;
      for (std::size_t i = head; i < std::min(out_.words.size(), head + kLongestTitle); ++i)
        scope.title.append(i > head ? " " : "").append(out_.words[i].text);
    }
    // Terraform writes `dynamic "a" { content {` for `a {`.
    constexpr std::string_view kDynamic = "dynamic ";
    const std::string& around = out_.scopes[scope.parent].title;
    if (scope.name == "content" && around.starts_with(kDynamic))
      scope.name = lower_case(around.substr(kDynamic.size()));
    open_.push_back({out_.scopes.size(), kind, indent});
    out_.scopes.push_back(std::move(scope));
    head_ = last_head_ = kNowhere;
  }
  void close() {
    out_.scopes[open_.back().scope].end = out_.words.size();
    open_.pop_back();
    head_ = last_head_ = kNowhere;
  }
  void close_back_to(Kind kind) {
    const auto is_it = [&](const Open& one) { return one.kind == kind; };
    const std::size_t outside = std::min(open_.size(), quote_ != 0 ? open_at_quote_
                                                       : text_     ? text_->open
                                                                   : 0);
    if (std::none_of(open_.begin() + static_cast<std::ptrdiff_t>(outside), open_.end(), is_it))
      return;
    while (!is_it(open_.back())) close();
    close();
  }
  void end_quote() {
    while (quote_ != 0 && open_.size() > open_at_quote_) close();
    quote_ = 0;
  }

  [[nodiscard]] bool at_comment(bool is_first) const {
    const char c = peek(0);
    if (quote_ != 0 || is_xml_) return false;
    if (c == '#') return at_ == 0 || all_[at_ - 1] != '$';
    if (c == '%' && variable_length() > 0) return false;
    // HOCON needs no blank between a value and a comment.
    if (rest().starts_with("//") && follows_amount()) return true;
    if (is_first && (c == ';' || c == '%' || (c == '!' && !rest().starts_with("!include"))))
      return true;
    if (!after_blank()) return false;
    return rest().starts_with("//") || ((c == '%' || c == '!') && (ends_word(1) || peek(1) == '%'));
  }

  [[nodiscard]] bool follows_amount() const {
    constexpr std::size_t kLongest = 16;
    std::size_t begin = at_;
    while (begin > 0 && at_ - begin < kLongest && all_[begin - 1] >= 'a' && all_[begin - 1] <= 'z')
      --begin;
    if (begin > 0 && all_[begin - 1] == ' ') --begin;
    return begin > 0 && is_digit(all_[begin - 1]);
  }

  // Begins the embedded text after `key: |`. Blocks that the text leaves open close at its end.
  void begin_text() {
    const std::string_view line = rest().substr(0, kLongestVariable);
    const std::size_t end = line.find_first_not_of("+-0123456789 \r", 1);
    const bool is_last = end == kNowhere || line[end] == '\n' || line[end] == '#';
    const bool is_item = line_head_ == out_.words.size() && open_.back().kind == Kind::item;
    const bool has_key = line_head_ < out_.words.size() && out_.words.back().assigns;
    if (text_ || quote_ != 0 || !by_indentation() || !is_last || !(is_item || has_key)) return;
    const int indent = is_item ? open_.back().indent : line_indent_;
    const bool is_prose = has_key && holds_prose(out_.words.back().name);
    if (has_key) open(Kind::indented, indent, line_head_);
    out_.scopes[open_.back().scope].is_file = true;
    text_ = {indent, open_.size(), is_prose};
    line_head_ = kNowhere;
    skip_line();
  }
  void end_text() {
    while (open_.size() > text_->open) close();
    text_.reset();
    line_head_ = kNowhere;
  }

  // redis-cli numbers its lines: 1) and 1#.
  void skip_numbers() {
    for (;;) {
      std::size_t digits = 0;
      while (is_digit(peek(digits))) ++digits;
      if (digits == 0 || (peek(digits) != ')' && peek(digits) != '#') || !ends_word(digits + 1))
        return;
      at_ += digits + 1;
      skip_blanks();
    }
  }

  void begin_line() {
    const std::size_t begin = at_;
    skip_blanks();
    skip_numbers();
    is_xml_ = is_all_xml_ || (has_xml_ && has_tag());
    if (at_comment(true)) skip_line();
    if (peek(0) == '\n') return;
    if (head_ != kNowhere) last_head_ = head_;
    head_ = kNowhere;
    joined_ = false;
    const bool is_template = variable_length() > 0 && (peek(0) == '{' || is_directive_here());
    if (text_ && !is_template && static_cast<int>(at_ - begin) <= text_->indent) end_text();
    if (form_ == Form::yaml && !text_ && !is_template) end_brackets(static_cast<int>(at_ - begin));
    if (!by_indentation() || is_directive_here()) return;
    if (at_ == begin && rest().starts_with("---") && ends_word(3)) {
      while (open_.size() > 1) close();
      open(Kind::file, -1, kNowhere);
      return skip_line();
    }
    const int column = static_cast<int>(at_ - begin);
    if (peek(0) != '{' || (is_template && has_key_here())) return indent_to(begin, column);
    const std::string_view piece = rest().substr(0, variable_length());
    if (const std::optional<int> indent = indent_asked_by(piece)) return indent_to(begin, *indent);
    // The template indents the block that it inserts, so the block is the value of the key above.
    if (inserts_block(piece) && line_head_ < out_.words.size() && out_.words[last_plain_].assigns) {
      open(Kind::indented, line_indent_, line_head_);
      line_head_ = kNowhere;
    } else if (is_template && column > 0) {
      indent_to(begin, column);
    }
  }

  // In YAML, a line without further indentation closes the brackets that a script left open.
  void end_brackets(int column) {
    if (column > line_indent_ || peek(0) == ']' || peek(0) == '}') return;
    while (open_.back().kind == Kind::brace || open_.back().kind == Kind::list) close();
  }
  // XML may stand in a template of another syntax, or in a script.
  [[nodiscard]] bool has_tag() const {
    const std::string_view line = rest().substr(0, rest().find('\n'));
    if (line.starts_with('#') || line.starts_with("<%") || line.starts_with("<<")) return false;
    return line.starts_with('<') || line.find("</") != kNowhere;
  }
  // Whether the variable here is a key: "{{ name }}: value".
  [[nodiscard]] bool has_key_here() const { return peek(variable_length()) == ':'; }
  [[nodiscard]] bool is_directive_here() const {
    return directive_kind_of(rest().substr(0, variable_length())) != DirectiveKind::none;
  }

  // Opens and closes blocks by indentation. A line is the head of the lines below it that are
  // indented further, and of list items at its own indentation.
  void indent_to(std::size_t line_begin, int indent) {
    const auto is_item = [&] { return peek(0) == '-' && ends_word(1); };
    const auto column = [&] { return static_cast<int>(at_ - line_begin); };
    if (line_head_ < out_.words.size() &&
        (indent > line_indent_ ||
         (indent == line_indent_ && is_item() && out_.words[line_head_].assigns)))
      open(Kind::indented, line_indent_, line_head_);
    while (open_.back().kind != Kind::file &&
           (open_.back().indent > indent ||
            (open_.back().indent == indent && (!is_item() || open_.back().kind == Kind::item))))
      close();
    line_indent_ = indent;
    while (is_item() && out_.too_deep_at == 0) {
      open(Kind::item, column(), kNowhere);
      ++at_;
      skip_blanks();
      line_indent_ = column();
    }
    line_head_ = out_.words.size();
  }

  void step() {
    const char c = peek(0);
    if (is_blank(c)) return skip_blanks();
    if (at_comment(false)) {
      note_behind('#');
      return skip_line();
    }
    if ((c == '|' || c == '>') && after_blank()) {
      begin_text();
      if (peek(0) == '\n') return;
    }
    if (rest().starts_with("{{/*") || rest().starts_with("{{- /*")) return skip_go_comment();
    if (rest().starts_with("<!--")) return skip_past("-->");
    if (rest().starts_with("{#") && last_jinja_closer_ != kNowhere && last_jinja_closer_ > at_)
      return skip_past("#}");
    if (quote_ == 0 && after_blank() && rest().starts_with("/*") && last_closer_ != kNowhere &&
        last_closer_ > at_ && (ends_word(2) || peek(2) == '*' || head_ == kNowhere))
      return skip_past("*/");
    if (is_xml_ && c == '<') return tag();
    if (variable_length() > 0 || !is_mark(0)) return word();
    mark(c);
    joined_ = false;
    ++at_;
  }

  void skip_go_comment() {
    skip_past("*/");
    skip_blanks();
    if (rest().starts_with("-}}")) ++at_;
    if (rest().starts_with("}}")) at_ += 2;
  }

  void mark(char c) {
    note_behind(c);
    if (std::string_view("\"';{}|").find(c) != kNowhere || (c == '\\' && peek(1) == 'n'))
      end_phrase();
    if (c == '"' || (c == '\'' && quote_ != '"')) {
      if (quote_ == c) return end_quote();
      if (quote_ == 0) {
        quote_ = c;
        open_at_quote_ = open_.size();
      }
    } else if (c == '\\') {
      if (peek(1) == 'n' || peek(1) == '"') ++at_;
    } else if (c == '=' || c == ':') {
      if (head_ != kNowhere) out_.words.back().assigns = true;
      if (head_ == line_head_ && head_ + 1 == out_.words.size() && head_ != kNowhere &&
          holds_prose(out_.words.back().name))
        prose_line_ = line_;
      if (peek(1) == '>') ++at_;
    } else if (c == ',' || c == ';') {
      head_ = last_head_ = kNowhere;
    } else if (c == '{' || c == '[') {
      const bool has_head_above = c == '{' && head_ == kNowhere && open_.back().kind != Kind::list;
      open(c == '{' ? Kind::brace : Kind::list, 0, has_head_above ? last_head_ : own_head());
      line_head_ = kNowhere;
    } else if (c == '}' || c == ']') {
      close_back_to(c == '}' ? Kind::brace : Kind::list);
    }
  }

  // The first word of the head of the block that opens here: b in `a = 1 b {` and in `f(b{`, but
  // resource in `resource "a" "b" {`.
  [[nodiscard]] std::size_t own_head() const {
    if (head_ == kNowhere) return kNowhere;
    if (joined_ && !after_blank() && !out_.words.back().joined) return out_.words.size() - 1;
    for (std::size_t i = head_; i + 1 < out_.words.size(); ++i) {
      if (out_.words[i].assigns) return out_.words.size() - 1;
    }
    return head_;
  }

  void tag() {
    const auto is_named = [&](std::string_view start) {
      const char next = peek(start.size());
      return rest().starts_with(start) && (next == '>' || is_blank(next) || next == '\n');
    };
    joined_ = false;
    if (is_named("<description")) return skip_past("</description>");
    if (is_named("</property")) close_back_to(Kind::element);
    if (peek(1) == '/' || peek(1) == '?') return skip_past(">");
    if (is_named("<property")) {
      close_back_to(Kind::element);
      open(Kind::element, 0, kNowhere);
    }
    ++at_;
  }

  // The length of the template tag or shell variable that begins here, or 0. Punctuation inside it
  // does not split it.
  [[nodiscard]] std::size_t variable_length() const {
    constexpr std::array<std::pair<std::string_view, std::string_view>, 7> kPairs{{{"${", "}"},
                                                                                   {"$(", ")"},
                                                                                   {"{{", "}}"},
                                                                                   {"{%", "%}"},
                                                                                   {"<%", "%>"},
                                                                                   {"#{", "}"},
                                                                                   {"%{", "}"}}};
    if (std::string_view("${<#%").find(peek(0)) == kNowhere) return 0;
    for (const auto& [begin, end] : kPairs) {
      if (!rest().starts_with(begin)) continue;
      const std::string_view near = rest().substr(0, kLongestVariable);
      // Only tags that surely belong to a template may span lines, because code has "{{" too.
      const bool spans = begin == "{%" || begin == "<%" || near.starts_with("{{-");
      const std::size_t found =
          near.substr(0, spans ? kNowhere : near.find('\n')).find(end, begin.size());
      return found == kNowhere ? 0 : found + end.size();
    }
    return 0;
  }

  [[nodiscard]] bool is_mark(std::size_t ahead) const {
    const char c = peek(ahead);
    // Between digits, ":" and "," are a part of a number or a time of day.
    if (c == ':' || c == ',')
      return at_ + ahead == 0 || !is_digit(all_[at_ + ahead - 1]) || !is_digit(peek(ahead + 1));
    if (c == '<' || c == '>') return is_xml_;
    return std::string_view("=;\"'(){}[]|\\").find(c) != kNowhere;
  }

  void word() {
    const std::size_t begin = at_;
    if (is_directive_here()) return directive();
    // After a key, "*" begins a YAML alias. Elsewhere it is a multiplication sign.
    if (peek(0) == '*' && (head_ == kNowhere || !out_.words.back().assigns)) {
      ++at_;
    } else {
      do {
        at_ += std::max<std::size_t>(1, variable_length());
      } while (variable_length() > 0
                   ? !is_directive_here()
                   : !ends_word(0) && !is_mark(0) && peek(0) != '*' && !at_comment(false));
    }
    const std::string_view text = all_.substr(begin, at_ - begin);
    const bool begins = head_ == kNowhere;
    if (begins) head_ = out_.words.size();
    if (text == "&&") end_phrase();
    last_plain_ = out_.words.size();
    add(text).begins = begins;
    out_.words.back().joined = joined_ && !begins;
    joined_ = true;
  }

  // Reads a template directive. It does not belong to the statement around it.
  void directive() {
    const std::string_view text = rest().substr(0, variable_length());
    at_ += text.size();
    if (line_head_ == out_.words.size()) ++line_head_;
    add(text).is_directive = true;
    out_.words.back().begins = head_ == kNowhere;
  }

  Word& add(std::string_view text) {
    Word& word = out_.words.emplace_back();
    word.text = text;
    word.name = name_of(text);
    word.line = line_;
    word.row = static_cast<std::size_t>(line_);
    word.scope = open_.back().scope;
    word.is_quoted = quote_ != 0;
    word.is_prose = prose_line_ == line_ || (text_ && text_->is_prose);
    line_ += static_cast<int>(std::count(text.begin(), text.end(), '\n'));
    return word;
  }

  std::string_view all_;
  Form form_;
  std::size_t last_closer_, last_jinja_closer_;  // the last "*/" and the last "#}" of the text
  bool is_all_xml_ = false, has_xml_ = false;
  bool is_xml_ = false;  // whether the current line is XML
  std::size_t at_ = 0;
  int line_ = 1;
  Scanned out_;
  std::vector<Open> open_;
  std::size_t head_ = kNowhere;       // first word of this statement
  std::size_t last_head_ = kNowhere;  // first word of the previous statement
  std::size_t line_head_ = kNowhere;  // first word of the last line whose indentation counted
  int line_indent_ = 0;
  bool joined_ = false;
  char quote_ = 0;
  std::size_t open_at_quote_ = 0;
  std::optional<InnerText> text_;
  std::size_t last_plain_ = 0;  // the last word that is no directive
  std::size_t phrase_ = 0;      // first word of the current phrase
  int prose_line_ = 0;          // the last line whose key holds prose
};

}  // namespace

Scanned scan(std::string_view content, Form form) {
  return Scanner(content, form).run();
}

}  // namespace flatline::config
