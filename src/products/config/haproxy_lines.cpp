// Splits haproxy.cfg into words, and notes the branches of ".if" or of a template around each.

#include "config/haproxy_lines.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "config/text.hpp"

namespace flatline::config {
namespace {

using Enclosure = std::pair<std::string_view, std::string_view>;
constexpr std::array<Enclosure, 3> kTemplateComments{{{"{#", "#}"}, {"<%#", "%>"}, {"{{/*", "}}"}}};
constexpr std::array<Enclosure, 6> kTemplateTags{
    {{"{{", "}}"}, {"{%", "%}"}, {"<%", "%>"}, {"%{ ", "}"}, {"%{~", "}"}, {"${", "}"}}};

class HaproxySplitter {
 public:
  HaproxySplitter(std::string_view content, int first_line, int& choices)
      : rest_(content), choices_(choices) {
    line_.number = number_ = first_line;
  }

  std::vector<HaproxyLine> lines() && {
    while (!rest_.empty()) step();
    end_line();
    return std::move(lines_);
  }

 private:
  void step() {
    const char c = rest_.front();
    if (!enclosed(kTemplateComments).empty()) return;
    if (const std::string_view tag = enclosed(kTemplateTags); !tag.empty()) return take_tag(tag);
    if (c == '\n') {
      ++number_;
      end_line();
    } else if (is_comment_) {
      // Skips the comment. Template tags inside it still take effect, and are read above.
    } else if (c == '\\' && rest_.size() > 1 && rest_[1] != '\n') {
      rest_.remove_prefix(1);
      word_.text += rest_.front();
    } else if (quote_ != 0 ? c == quote_ : c == '"' || c == '\'') {
      quote_ = quote_ != 0 ? '\0' : c;
    } else if (quote_ == 0 && (c == ' ' || c == '\t' || c == '\r' || c == '#')) {
      end_word();
      is_comment_ = c == '#';
    } else {
      word_.has_variable = word_.has_variable || (c == '$' && quote_ != '\'');
      word_.text += c;
    }
    rest_.remove_prefix(1);
  }

  // If one of the pairs opens here, consumes and returns the text through its closing mark.
  template <std::size_t N>
  std::string_view enclosed(const std::array<Enclosure, N>& pairs) {
    constexpr std::size_t kLongest = 2000;
    for (const auto& [begin, end] : pairs) {
      if (!rest_.starts_with(begin)) continue;
      const std::size_t found = rest_.substr(0, kLongest).find(end, begin.size());
      if (found == std::string_view::npos) continue;
      const std::string_view text = rest_.substr(0, found + end.size());
      number_ += static_cast<int>(std::count(text.begin(), text.end(), '\n'));
      rest_.remove_prefix(text.size());
      return text;
    }
    return {};
  }

  void take_tag(std::string_view tag) {
    std::string_view keyword =
        tag.substr(std::min(tag.size(), tag.find_first_not_of("{%<-+~ \t\n")));
    const bool opens_ruby_block = tag.find(" do") != std::string_view::npos;
    const bool is_assignment =
        keyword.starts_with('$') && keyword.find(":=") != std::string_view::npos;
    keyword = keyword.substr(0, keyword.find_first_of(" \t\n(-~%}"));
    const bool writes_nothing = tag.starts_with("{%") || tag.starts_with("%{") || is_assignment ||
                                (tag.starts_with("<%") && !tag.starts_with("<%="));
    const bool is_branch_tag =
        !tag.starts_with("${") && follow_branch(keyword, writes_nothing && opens_ruby_block);
    if (is_comment_ || is_branch_tag || (writes_nothing && keyword != "include")) return;
    word_.text += tag;
    word_.has_variable = true;
  }

  // Opens, switches or closes a branch, and returns whether the keyword does any of that. A loop is
  // a branch too, because it may run zero times.
  bool follow_branch(std::string_view keyword, bool opens) {
    constexpr std::array<std::string_view, 6> kOpening{"if",  "unless", "range",
                                                       "for", "with",   "define"};
    constexpr std::array<std::string_view, 3> kOther{"else", "elif", "elsif"};
    constexpr std::array<std::string_view, 4> kClosing{"end", "endif", "endfor", "endwith"};
    opens = opens || is_keyword(kOpening, keyword);
    if (!opens && !is_keyword(kOther, keyword) && !is_keyword(kClosing, keyword)) return false;
    // A word that continues after the tag depends on the branch, so it counts as a variable.
    if (rest_.find_first_of(" \t\r\n") == 0 || rest_.empty()) end_word();
    word_.has_variable = word_.has_variable || !word_.text.empty();
    if (opens) {
      if (branches_.size() < Text::kMostDepth) branches_.push_back({++choices_, 0});
    } else if (!branches_.empty()) {
      ++branches_.back().arm;
      if (is_keyword(kClosing, keyword)) branches_.pop_back();
    }
    return true;
  }

  void end_word() {
    word_.branches = branches_;
    if (!word_.text.empty()) line_.words.push_back(std::move(word_));
    word_ = {};
  }

  void end_line() {
    end_word();
    const std::string first = line_.words.empty() ? "" : line_.words.front().text;
    if (first.starts_with('.')) {
      follow_branch(first.substr(1), false);
    } else if (!first.empty()) {
      lines_.push_back(std::move(line_));
    }
    line_ = {number_, {}};
    quote_ = 0;
    is_comment_ = false;
  }

  std::string_view rest_;
  int& choices_;
  int number_ = 1;
  std::vector<HaproxyLine> lines_;
  HaproxyLine line_;
  HaproxyWord word_;
  Branches branches_;
  char quote_ = 0;
  bool is_comment_ = false;
};

}  // namespace

bool lies_within(const Branches& inner, const Branches& outer) {
  return outer.size() <= inner.size() && std::equal(outer.begin(), outer.end(), inner.begin());
}

bool exclude_each_other(const Branches& a, const Branches& b) {
  const auto [in_a, in_b] = std::mismatch(a.begin(), a.end(), b.begin(), b.end());
  return in_a != a.end() && in_b != b.end() && in_a->choice == in_b->choice;
}

std::vector<HaproxyLine> haproxy_lines(std::string_view content, int first_line, int& choices) {
  return HaproxySplitter(content, first_line, choices).lines();
}

}  // namespace flatline::config
