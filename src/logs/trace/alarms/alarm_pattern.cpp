// Parses patterns such as "{node} is now DOWN" (see alarm_words.hpp), and matches log lines.

#include "trace/alarms/alarm_pattern.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "flatline/base/check.hpp"
#include "flatline/base/time.hpp"
#include "trace/alarms/near_lines.hpp"
#include "trace/alarms/whole_names.hpp"
#include "trace/text/wrappers.hpp"
#include "trace/time/decimal.hpp"

namespace flatline::trace {
namespace {

// No host name is longer.
constexpr std::size_t kLongestName = 255;
// Between the words of a name.
constexpr std::size_t kMostGaps = 4;

bool is_gap(char c) {
  return c == ' ' || c == '\t';
}

// A name at the end of a pattern stops here.
bool ends_name(char c) {
  return is_gap(c) || c == ',' || c == ';' || c == '"' || c == '\'' || c == ')' || c == ']' ||
         c == '}' || c == '>';
}

bool begins_name(char c) {
  return !ends_name(c) && c != '(' && c != '[' && c != '{' && c != '<' && c != '=';
}

std::string_view without_marks(std::string_view name) {
  while (!name.empty() && (name.back() == '.' || name.back() == ':' || ends_name(name.back())))
    name.remove_suffix(1);
  while (!name.empty() && !begins_name(name.front())) name.remove_prefix(1);
  return name;
}

// Removes the UUID from "consumer-7-0c1a2b3c-...", because it changes with each start.
std::string_view without_uuid(std::string_view name) {
  constexpr std::size_t kUuid = 36;
  if (name.size() < kUuid + 2 || name[name.size() - kUuid - 1] != '-') return name;
  const std::string_view last = name.substr(name.size() - kUuid);
  for (std::size_t i = 0; i < kUuid; ++i) {
    const char c = last[i];
    const bool is_dash = i == 8 || i == 13 || i == 18 || i == 23;
    const bool is_hex = (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f') || (c >= 'A' && c <= 'F');
    if (is_dash ? c != '-' : !is_hex) return name;
  }
  return name.substr(0, name.size() - kUuid - 1);
}

// Whether only blanks, or the prefix of another program, stand before the place: "web-1  | ".
bool is_front(std::string_view line, std::size_t place) {
  const std::size_t own = behind_prefix(line);
  const std::string_view before = trimmed(line.substr(0, place));
  return before.size() <= own || before.ends_with('|') || before.ends_with("]:");
}

}  // namespace

void SignMatcher::take_ends(std::string_view& text, Parsed& out) {
  constexpr std::string_view kAbove = "{above}", kAgo = "s ago}", kFor = "{for ";
  out.is_self = text.starts_with(kSelfMark);
  if (out.is_self) text.remove_prefix(kSelfMark.size());
  out.is_of_above = text.starts_with(kAbove);
  if (out.is_of_above) text.remove_prefix(kAbove.size());
  out.at_front = text.starts_with('^');
  if (out.at_front) text.remove_prefix(1);

  const std::size_t open = std::min(text.rfind('{'), text.size());
  const std::string_view end = text.substr(open);
  const bool is_for = end.starts_with(kFor) && end.ends_with("s}");
  if (!is_for && !end.ends_with(kAgo)) return;
  const std::size_t from = is_for ? kFor.size() : 1;
  const Decimal time = read_decimal(end.substr(from, end.rfind('s') - from), kSeconds);
  const Duration least = seconds(is_for ? 1 : 0), most = is_for ? minutes(4) : hours(1);
  if (time.status != DecimalStatus::good || time.ns < least.ns || time.ns > most.ns) {
    out.problem = std::string(end) + " is no time of up to " + (is_for ? "4 minutes" : "an hour");
    out.expected = "seconds: {10s ago}, {for 20s}";
  }
  out.ago_ns = is_for ? -time.ns : time.ns;
  text = text.substr(0, open);
}

SignMatcher::Parsed SignMatcher::parse(std::string_view text) {
  static constexpr std::array<std::pair<std::string_view, Placeholder>, 8> kPlaceholders{
      {{"{node}", Placeholder::node},
       {"{session}", Placeholder::node},
       {"{address}", Placeholder::node},
       {"{name}", Placeholder::name},
       {"{member}", Placeholder::member},
       {"{nodes}", Placeholder::nodes},
       {"{id}", Placeholder::id},
       {"{zone}", Placeholder::zone}}};
  Parsed out;
  take_ends(text, out);
  std::vector<Run>* runs = &out.once;
  runs->emplace_back(1);
  const auto begin_run = [&] {
    if (runs->back().size() > 1 || !runs->back().back().text.empty()) runs->emplace_back(1);
  };
  while (!text.empty()) {
    const auto placeholder = std::ranges::find_if(
        kPlaceholders, [&](const auto& one) { return text.starts_with(one.first); });
    if (placeholder != kPlaceholders.end()) {
      Run& run = runs->back();
      if (run.size() > 1 && run.back().text.empty() && run.back().placeholder == Placeholder::none)
        out.problem = "two names touch each other";
      run.back().placeholder = placeholder->second;
      run.emplace_back();
      text.remove_prefix(placeholder->first.size());
    } else if (text.starts_with("{*}")) {
      begin_run();
      text.remove_prefix(3);
    } else if (text.starts_with("{each}")) {
      if (runs == &out.each) out.problem = "{each} stands there twice";
      runs = &out.each;
      runs->emplace_back(1);
      text.remove_prefix(6);
    } else {
      const std::size_t end = text.find('}');
      const bool is_word =
          text.front() == '{' && end != std::string_view::npos && end > 1 &&
          std::all_of(text.begin() + 1, text.begin() + static_cast<std::ptrdiff_t>(end),
                      [](char c) { return c >= 'a' && c <= 'z'; });
      if (is_word && end > 2) {
        out.problem = "nothing is called " + std::string(text.substr(0, end + 1));
        out.expected =
            "{node}, {nodes}, {session}, {id}, {zone}, {each}, {*}, or {self} at the front";
      }
      runs->back().back().text += text.front();
      text.remove_prefix(1);
    }
  }
  for (std::vector<Run>* all : {&out.once, &out.each}) {
    for (Run& run : *all) {
      if (run.size() > 1 && run.back().text.empty()) run.pop_back();
    }
    std::erase_if(*all, [](const Run& run) {
      return run.size() == 1 && run.front().text.empty() &&
             run.front().placeholder == Placeholder::none;
    });
  }
  return out;
}

bool names_a_node(std::string_view pattern) {
  const SignMatcher::Parsed parsed = SignMatcher::parse(pattern);
  const auto has_name = [](const SignMatcher::Run& run) {
    return std::ranges::any_of(run, [](const SignMatcher::Piece& piece) {
      return piece.placeholder >= SignMatcher::Placeholder::node &&
             piece.placeholder <= SignMatcher::Placeholder::nodes;
    });
  };
  return parsed.is_self || parsed.is_of_above || std::ranges::any_of(parsed.once, has_name) ||
         std::ranges::any_of(parsed.each, has_name);
}

std::optional<Problem> problem_of_pattern(const SignPattern& pattern) {
  const SignMatcher::Parsed parsed = SignMatcher::parse(pattern.text);
  Problem problem;
  problem.message = parsed.problem;
  problem.expected = parsed.expected;
  if (parsed.ago_ns < 0 && pattern.sign != Sign::nothing)
    problem.message = "only a pattern to ignore may end with {for ...}";
  if ((pattern.sign == Sign::dial || pattern.sign == Sign::release) &&
      pattern.text.find("{id}") == std::string::npos)
    problem.message = "no {id} stands in the place of the value";
  if (!problem.message.empty()) return problem;
  std::size_t longest = 0;
  bool is_open = false;
  for (const auto* runs : {&parsed.once, &parsed.each}) {
    for (const SignMatcher::Run& run : *runs) {
      for (std::size_t i = 0; i < run.size(); ++i) {
        longest = std::max(longest, run[i].text.size());
        is_open = is_open || (run.size() == 1 && run[i].text.empty());
      }
    }
  }
  // A whole word may be as short as "Up".
  const std::size_t least = parsed.is_self && pattern.author != Author::product ? 2 : 3;
  if (longest < least || is_open) {
    problem.message = "there is too little text beside the names";
    problem.expected = "what always stands in such a line: \"{node} is DOWN\"";
    return problem;
  }
  if (!names_a_node(pattern.text) && is_of_node(pattern.sign)) {
    problem.message = "it does not say which node is meant";
    problem.expected = "{node} where its name stands: \"{node} is DOWN\"";
    return problem;
  }
  return std::nullopt;
}

SignMatcher::SignMatcher(const SignPattern& pattern)
    : sign_(pattern.sign), author_(pattern.author) {
  Parsed parsed = parse(pattern.text);
  FLATLINE_CHECK(parsed.problem.empty(), "the pattern was looked at before");
  once_ = std::move(parsed.once);
  each_ = std::move(parsed.each);
  at_front_ = parsed.at_front;
  is_self_ = parsed.is_self || sign_ == Sign::starts || sign_ == Sign::stops ||
             sign_ == Sign::cut_off || is_of_lease(sign_) || is_of_sight(sign_);

  ago_ns_ = parsed.ago_ns;
}

std::string_view SignMatcher::anchor() const {
  std::string_view longest;
  for (const auto* runs : {&once_, &each_}) {
    for (const Run& run : *runs) {
      for (const Piece& piece : run) {
        if (piece.text.size() > longest.size()) longest = piece.text;
      }
    }
  }
  return longest;
}

void SignMatcher::keep(Placeholder placeholder, std::string_view text, Captures& captures) {
  if (placeholder == Placeholder::id) {
    captures.id = text;
  } else if (placeholder == Placeholder::zone) {
    captures.zone = text;
  } else if (placeholder != Placeholder::nodes) {
    if (!captures.node.empty()) captures.node += ':';
    text = without_marks(text);
    captures.node += placeholder == Placeholder::member ? without_uuid(text) : text;
  }
}

// `at` is the position of the first piece's text. On success it moves behind the last piece.
bool SignMatcher::match_at(const Run& run, std::string_view line, std::size_t& at,
                           Captures& captures) const {
  std::size_t here = at;
  for (std::size_t i = 0; i < run.size(); ++i) {
    const Piece& piece = run[i];
    here += piece.text.size();
    if (piece.placeholder == Placeholder::none) continue;
    const bool is_last = i + 1 == run.size();
    const std::size_t begin = here;
    if (piece.placeholder == Placeholder::nodes) {
      const std::size_t end =
          is_last ? line.size() : std::min(line.find(run[i + 1].text, begin), line.size());
      if (!is_last && end == line.size()) return false;
      std::size_t from = begin;
      while (from < end) {
        std::size_t to = from;
        while (to < end && !is_gap(line[to]) && line[to] != ',') ++to;
        // A word that ends with a colon begins something other than a list of names.
        if (to > from && line[to - 1] == ':') return false;
        const std::string_view name = without_marks(line.substr(from, to - from));
        if (!name.empty()) captures.nodes.push_back(name);
        from = to + 1;
      }
      if (captures.nodes.empty()) return false;
      here = end;
      continue;
    }
    const std::size_t reach = std::min(line.size(), begin + kLongestName);
    if (is_last) {
      while (here < reach && !ends_name(line[here])) ++here;
      std::string_view name = line.substr(begin, here - begin);
      while (!name.empty() && (name.back() == '.' || name.back() == ':')) name.remove_suffix(1);
      if (name.empty()) return false;
      keep(piece.placeholder, name, captures);
      continue;
    }
    const std::string& next = run[i + 1].text;
    std::size_t gaps = author_ == Author::user ? kMostGaps : 0;
    for (; here < reach && !line.substr(here).starts_with(next); ++here) {
      if (piece.placeholder == Placeholder::name) continue;
      // The name begins behind the last copy of the text before it.
      if (is_gap(line[here]) && (gaps-- == 0 || line.substr(here + 1).starts_with(piece.text) ||
                                 line.substr(here).starts_with(piece.text)))
        return false;
    }
    if (here == begin || !line.substr(here).starts_with(next)) return false;
    // "Mail Server (192.0.2.9) is DOWN" is no line of HAProxy: the brackets follow a name.
    if (author_ == Author::product && piece.text.ends_with(' ') && line[begin] == '(' &&
        line[here - 1] == ')')
      return false;
    keep(piece.placeholder, line.substr(begin, here - begin), captures);
  }
  at = here;
  return true;
}

bool SignMatcher::match_run(const Run& run, std::string_view line, std::size_t& begin,
                            std::size_t& at, Captures& captures) const {
  // A run that begins with a name is found by the text behind the name.
  const bool name_first = run.front().text.empty();
  const std::string& text = run[name_first ? 1 : 0].text;
  for (std::size_t found = line.find(text, at); found != std::string_view::npos;
       found = line.find(text, found + 1)) {
    Captures now = captures;
    std::size_t here = found;
    std::size_t front = found;
    if (name_first) {
      const bool may_be_whole = author_ != Author::product && text.starts_with(' ') &&
                                run.front().placeholder == Placeholder::node;
      if (const auto whole = may_be_whole ? whole_name(line, at, found) : std::nullopt) {
        front = whole->begin;
        now.node += (now.node.empty() ? "" : ":") + whole->text;
      } else {
        while (front > at && found - front < kLongestName && begins_name(line[front - 1])) --front;
        if (front == found) continue;
        keep(run.front().placeholder, line.substr(front, found - front), now);
      }
      if (!match_at(Run(run.begin() + 1, run.end()), line, here, now)) continue;
    } else if (!match_at(run, line, here, now) ||
               (is_self_ && author_ != Author::product && !stands_alone(line, found, here))) {
      continue;
    }
    captures = std::move(now);
    begin = front;
    at = here;
    return true;
  }
  return false;
}

void SignMatcher::add(const Captures& captures, std::vector<SignSeen>& seen) const {
  const auto add_one = [&](std::string_view node) {
    seen.push_back({sign_, std::string(node), captures.id, captures.zone, is_self_ && node.empty(),
                    ago_ns_, anchor()});
  };
  if (captures.nodes.empty()) add_one(captures.node);
  for (const std::string_view node : captures.nodes) add_one(node);
}

bool SignMatcher::match(std::string_view line, std::size_t& begin,
                        std::vector<SignSeen>& seen) const {
  Captures common;
  std::size_t at = 0, next = 0;
  begin = line.size();
  const auto fits = [&](const Run& run, Captures& captures) {
    if (!match_run(run, line, next, at, captures)) return false;
    begin = std::min(begin, next);
    return true;
  };
  for (const Run& run : once_) {
    if (!fits(run, common)) return false;
    if (at_front_ && &run == &once_.front() && !is_front(line, begin)) return false;
  }
  const bool names_one = !common.node.empty() || !common.nodes.empty();
  if (each_.empty() || names_one) add(common, seen);
  if (each_.empty()) return true;
  while (true) {
    Captures one;
    for (const Run& run : each_) {
      if (!fits(run, one)) return !seen.empty();
    }
    add(one, seen);
  }
}

}  // namespace flatline::trace
