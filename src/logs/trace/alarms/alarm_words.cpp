// Searches a line for the anchors of all patterns at once, then tries only the patterns whose
// anchor it has.

#include "trace/alarms/alarm_words.hpp"

#include <algorithm>
#include <array>
#include <memory>

#include "trace/alarms/alarm_pattern.hpp"
#include "trace/text/text_finder.hpp"

namespace flatline::trace {
namespace {

// A check tries thousands of files with the same patterns, and their automaton takes long to make.
std::shared_ptr<const TextFinder> finder_of_anchors(const std::vector<std::string_view>& anchors) {
  thread_local std::vector<std::string> last;
  thread_local std::shared_ptr<const TextFinder> finder;
  if (!finder || !std::ranges::equal(last, anchors)) {
    finder = std::make_shared<const TextFinder>(anchors);
    last.assign(anchors.begin(), anchors.end());
  }
  return finder;
}

}  // namespace

std::string_view name_of(Sign sign) {
  static constexpr std::array<std::string_view, kSigns> kNames{
      "down",       "up",      "restarted",  "leaves",         "stays",    "leads",
      "leaderless", "ignore",  "still_down", "left",           "flapped",  "alive",
      "named",      "acts",    "gone",       "beyond_timeout", "leader",   "handover",
      "self",       "starts",  "stops",      "cut_off",        "symptom",  "mark",
      "dial",       "release", "stands_by",  "acquires",       "gives_up", "joins",
      "rejoins",    "holder",  "address",    "witness",        "blind"};
  return kNames.at(static_cast<std::size_t>(sign));
}

struct SignFinder::State {
  struct Known {
    SignMatcher matcher;
    std::size_t product = 0, telling = 0;
  };
  std::vector<Known> patterns;
  std::shared_ptr<const TextFinder> texts;
  std::vector<std::size_t> near;
  std::vector<Found> found;
};

SignFinder::SignFinder(const std::vector<LogWords>& products) : x_(std::make_unique<State>()) {
  for (std::size_t p = 0; p < products.size(); ++p) {
    for (std::size_t t = 0; t < products[p].tellings.size(); ++t) {
      for (const SignPattern& pattern : products[p].tellings[t])
        x_->patterns.push_back({SignMatcher(pattern), p, t});
    }
  }
  std::vector<std::string_view> anchors;
  for (const State::Known& known : x_->patterns) anchors.push_back(known.matcher.anchor());
  x_->texts = finder_of_anchors(anchors);
}

SignFinder::SignFinder(SignFinder&&) noexcept = default;
SignFinder& SignFinder::operator=(SignFinder&&) noexcept = default;
SignFinder::~SignFinder() = default;

const std::vector<SignFinder::Found>& SignFinder::find(std::string_view line) {
  State& s = *x_;
  s.near.clear();
  s.found.clear();
  s.texts->find(line, s.near);
  if (s.near.empty()) return s.found;
  std::sort(s.near.begin(), s.near.end());
  s.near.erase(std::unique(s.near.begin(), s.near.end()), s.near.end());
  const State::Known* last = nullptr;
  // Signs that the current telling has matched; all signs except additions share entry 0.
  std::array<bool, kSigns> matched{};
  for (const std::size_t which : s.near) {
    const State::Known& known = s.patterns[which];
    const bool is_same =
        last != nullptr && last->product == known.product && last->telling == known.telling;
    if (!is_same) matched = {};
    last = &known;
    const Sign sign = known.matcher.sign();
    bool& has_matched = matched.at(is_addition(sign) ? static_cast<std::size_t>(sign) : 0);
    Found found{known.product, known.telling, 0, {}};
    if (has_matched || !known.matcher.match(line, found.begin, found.seen)) continue;
    has_matched = true;
    if (sign == Sign::nothing && found.seen.front().ago_ns == 0) {
      matched.fill(true);
      matched.at(static_cast<std::size_t>(Sign::mark)) = false;
    } else if (!s.found.empty() && s.found.back().product == known.product &&
               s.found.back().telling == known.telling) {
      s.found.back().seen.insert(s.found.back().seen.end(), found.seen.begin(), found.seen.end());
    } else {
      s.found.push_back(std::move(found));
    }
  }
  return s.found;
}

}  // namespace flatline::trace
