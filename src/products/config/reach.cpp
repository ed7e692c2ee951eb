// Decides which configured values may apply to a connection whose host and route are not known.

#include "config/reach.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "base/words.hpp"
#include "config/condition.hpp"
#include "config/hidden_settings.hpp"

namespace flatline::config {
namespace {

bool lies_within(const Text& text, std::size_t word, std::size_t scope) {
  return text.scopes()[scope].first <= word && word < text.scopes()[scope].end;
}

bool has_mark(const Text& text, std::size_t scope, const std::string& mark) {
  const Scope& block = text.scopes()[scope];
  std::string all = lower_case(block.title) + " ";
  for (std::size_t at = block.first; at < block.end; ++at) all += text.words()[at].name + " ";
  return all.find(mark) != std::string::npos;
}

// The value of the innermost block around the word. A branch of a template may be left out.
void add_value_at(const Text& text, std::size_t word, const std::vector<Hit>& hits,
                  std::vector<Given>& out) {
  for (std::size_t scope = text.words()[word].scope;; scope = text.scopes()[scope].parent) {
    bool is_set = false;
    for (const Hit& hit : hits) {
      if (hit.scope != scope) continue;
      out.push_back(hit.given);
      is_set = is_set || text.lies_in(text.words()[word].arm, hit.arm);
    }
    if (is_set) return;
    if (scope == 0)
      return out.push_back({"", "", text.file(), text.words()[word].line, false, 0, true});
  }
}

}  // namespace

void doubt_several_values(const Text& text, const Way& way, std::vector<Hit>& hits) {
  const auto rule = std::ranges::find(way.unknown, "several", &Pairs::value_type::first);
  if (rule == way.unknown.end()) return;
  std::set<std::size_t> heads;
  for (const std::string& key : way.sections) {
    for (const Text::Match& match : text.find(key)) heads.insert(match.word);
  }
  std::map<std::string, std::set<std::string>> values;
  std::map<std::string, std::set<std::size_t>> sections;
  for (const Hit& hit : hits) {
    if (hit.is_vague) continue;
    values[hit.given.name].insert(hit.given.value);
    const auto next = heads.lower_bound(hit.word);
    const auto names_all = [&](std::size_t head) {
      const Word& peers = text.words()[head + 1];
      return (peers.text == "*" || peers.name == "all") && text.words()[head + 2].begins;
    };
    const bool is_for_all = next == heads.begin() || names_all(*std::prev(next));
    sections[hit.given.name].insert(is_for_all ? heads.begin() : std::prev(next),
                                    is_for_all ? heads.end() : next);
  }
  for (Hit& hit : hits) {
    if (hit.is_vague || (values[hit.given.name].size() == 1 && sections[hit.given.name] == heads))
      continue;
    hit.given.is_variable = true;
    hit.given.why_unknown = rule->second;
  }
}

std::optional<Given> cause_of_disuse(const std::vector<Text>& files, const Disuse& disuse) {
  constexpr std::size_t kNear = 6;  // The value may be the default in a call.
  for (const Text& text : files) {
    const std::vector<Word>& words = text.words();
    for (std::size_t key = 0; key < words.size(); ++key) {
      const auto ends_key = [&](const std::string& one) { return words[key].name.ends_with(one); };
      if (words[key].is_prose || std::ranges::none_of(disuse.keys, ends_key)) continue;
      for (std::size_t at = key + 1; at < std::min(words.size(), key + kNear); ++at) {
        const bool is_below = words[at].row != words[key].row && words[key + 1].name != "value";
        if (words[at].name.starts_with("//") ||
            (is_below && (words[at].assigns || !words[key].assigns)))
          break;
        const auto is_in_it = [&](const std::string& one) {
          return words[at].name.find(one) != std::string::npos;
        };
        if (std::ranges::any_of(disuse.values, is_in_it))
          return unknown_block(text, words[key].line, disuse.why);
      }
    }
  }
  return std::nullopt;
}

RoutedValues values_on_routes(const std::vector<Text>& files, const Way& way, const Wanted& setting,
                              const Routes& routes) {
  const auto mark = std::ranges::find_if(routes.marks, [&](const std::string& one) {
    return std::ranges::any_of(files, [&](const Text& text) {
      return std::ranges::any_of(text.find(routes.key), [&](const Text::Match& route) {
        return has_mark(text, text.words()[route.word].scope, one);
      });
    });
  });
  RoutedValues out{{}, mark != routes.marks.end()};
  for (const Text& text : files) {
    const std::vector<Hit> hits = hits_in(text, way, {setting});
    const std::vector<Text::Match> all = text.find(routes.key);
    for (const Text::Match& route : all) {
      const bool is_taken = !out.is_marked || has_mark(text, text.words()[route.word].scope, *mark);
      std::vector<Given> own;
      add_value_at(text, route.word, hits, own);
      // Only the surest mark rules out what other routes have written.
      for (const Given& one : own) {
        if (is_taken || (mark != routes.marks.begin() && !one.is_assumed)) out.all.push_back(one);
      }
      // The connection may take a route that is not in these files.
      if (!out.is_marked) add_value_at(text, route.word, {}, out.all);
    }
    // A value apart from all routes may be included anywhere, or belong to a proxy in front.
    for (const Hit& hit : hits) {
      const auto is_below = [&](const Text::Match& one) {
        return lies_within(text, one.word, hit.scope);
      };
      if (std::ranges::none_of(all, is_below)) out.all.push_back(hit.given);
    }
    if (hits.empty() && holds_any(text, routes.signs)) add_value_at(text, 0, {}, out.all);
  }
  if (routes.needs_mark && !out.is_marked)
    std::erase_if(out.all, [](const Given& one) { return one.is_assumed; });
  return out;
}

}  // namespace flatline::config
