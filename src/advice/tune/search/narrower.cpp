// Searches for the value of a tuned parameter (dial) at which a target begins to hold. A range is a
// list of settings that differ only in that value, and a look is one round of simulation. Each look
// adds finer values around the best one. A look at a value that was tried before is pooled with the
// earlier ones.

#include "tune/search/narrower.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <numeric>
#include <utility>

#include "sweep/dial.hpp"
#include "tune/trials/trial_worlds.hpp"

namespace flatline::study {
namespace {

// Ratios of detection times. Nobody needs a gap below kFineGap, and a bracket below kNarrow is
// not worth another look.
constexpr double kFineGap = 1.015, kNarrow = 1.03;
constexpr int kLooksToConfirm = 3;

// The setting that misses the targets by the least factor.
std::optional<Place> least_missing(const Found& found, const Question& question) {
  constexpr double kInfinite = std::numeric_limits<double>::infinity();
  // An undecided setting is nearer than one that surely misses.
  std::optional<Place> nearest;
  std::pair least{Verdict::missed, kInfinite};
  // Of those without any false alarm the slowest is the safest, if a time was asked for.
  const bool is_bounded =
      std::any_of(question.asked.begin(), question.asked.end(),
                  [](const Asked& asked) { return !asked.target.is_rate() && asked.decides; });
  for (std::size_t l = 0; l < found.figures.size(); ++l) {
    // A longer wait makes no more false alarms, so the bound of a setting holds for all later ones.
    std::vector<double> most(question.asked.size(), kInfinite);
    for (std::size_t i = 0; i < found.figures[l].size(); ++i) {
      const Figures& seen = found.at({l, i});
      if (seen.always_suspects) continue;
      double worst = 0;
      for (std::size_t t = 0; t < question.asked.size(); ++t) {
        if (!question.asked[t].decides) continue;
        // By its upper bound, a setting without any false alarm is nearer than one with some.
        const qos::Estimate& figure = seen.asked[t];
        double value = figure.hi ? *figure.hi : figure.mean.value_or(kInfinite);
        if (question.asked[t].target.is_rate()) value = most[t] = std::min(most[t], value);
        worst = std::max(worst, value / std::max(1e-12, question.asked[t].target.most));
      }
      const std::pair own{question.standing(seen), worst};
      const bool is_in_time = question.standing(seen, false) == Verdict::met;
      if (own > least || (own == least && !(is_bounded && is_in_time))) continue;
      least = own;
      nearest = {l, i};
    }
  }
  return nearest;
}

}  // namespace

double detection_p99_s(const Figures& figures) {
  return std::max(1e-9, figures.detection_p99.mean.value_or(1e100));
}

std::optional<detect::Value> time_asked(const Question& question, const detect::Value& like) {
  constexpr double kThreeYears = 1e8;
  for (const Asked& asked : question.asked) {
    const bool is_time = !asked.target.is_rate() && std::holds_alternative<Duration>(like);
    if (is_time && asked.wished < kThreeYears) return Duration{std::llround(asked.wished * 1e9)};
  }
  return std::nullopt;
}

Narrower::Narrower(const TuneRequest& request, const Question& question,
                   const TrialOptions& options, Space space)
    : request_(request), question_(question), options_(options), space_(std::move(space)) {
  found_.ranges = space_.lines;
  for (SettingRange& range : found_.ranges) range.values.clear();
  found_.figures.resize(space_.lines.size());
  std::vector<std::size_t> all(space_.lines.size());
  std::iota(all.begin(), all.end(), std::size_t{0});
  look_at(all, space_.lines);
}

void Narrower::look_at(const std::vector<std::size_t>& numbers,
                       const std::vector<SettingRange>& ranges) {
  std::size_t settings = 0;
  for (const SettingRange& range : ranges) settings += range.size();
  if (request_.on_look)
    request_.on_look("trying " + std::to_string(settings) +
                     (settings == 1 ? " setting" : " settings"));
  TrialOptions options = options_;
  options.wants_fastest = !question_.losses && !wants_quiet();
  auto all = try_out(space_.sites, ranges, looks_++, options);
  for (std::size_t l = 0; l < ranges.size(); ++l) {
    std::vector<detect::Value>& values = found_.ranges[numbers[l]].values;
    std::vector<Figures>& figures = found_.figures[numbers[l]];
    if (!ranges[l].dial) figures = all[l];
    for (std::size_t i = 0; ranges[l].dial && i < ranges[l].size(); ++i) {
      const auto at = std::ranges::lower_bound(values, ranges[l].values[i]);
      const auto known = figures.begin() + (at - values.begin());
      if (at == values.end() || *at != ranges[l].values[i]) {
        values.insert(at, ranges[l].values[i]);
        figures.insert(known, std::move(all[l][i]));
      } else if (may_improve(*known)) {
        pool(*known, std::move(all[l][i]), request_.targets);
      }
    }
  }
}

// Whether another look at this setting narrows its interval.
bool Narrower::may_improve(const Figures& figures) const {
  // No further estimate narrows the uncertainty of the user's count.
  return !request_.seen && is_worth_pooling(figures);
}

bool Narrower::wants_quiet() const {
  return !question_.losses && question_.prefer == Preference::quiet;
}

bool Narrower::meets(const Figures& figures, std::optional<bool> of_rates) const {
  const bool is_of_times = of_rates.has_value() && !*of_rates;
  return (is_of_times || !figures.always_suspects) &&
         question_.standing(figures, of_rates) == Verdict::met;
}

// Within a range the slower setting is the quieter one, whatever two estimates say by chance.
std::optional<std::size_t> Narrower::best_on(std::size_t range) const {
  const std::vector<Figures>& figures = found_.figures[range];
  std::optional<std::size_t> out;
  for (std::size_t i = 0; i < figures.size(); ++i) {
    if (!meets(figures[i])) continue;
    if (!out || wants_quiet() || question_.rank(figures[i]) < question_.rank(figures[*out]))
      out = i;
    if (wants_quiet() && question_.is_negligible(figures[i].monthly)) break;
  }
  return out;
}

std::optional<Narrower::Bracket> Narrower::bracket_on(std::size_t range) const {
  const std::vector<Figures>& figures = found_.figures[range];
  if (!found_.ranges[range].dial || found_.ranges[range].given) return std::nullopt;
  if (const auto best = question_.losses ? best_on(range) : std::nullopt)
    return Bracket{range, *best - std::min<std::size_t>(*best, 1),
                   std::min(*best + 1, figures.size() - 1)};
  // The first value that is too slow, or that is quiet enough for the preference.
  const auto end = std::ranges::find_if(figures, [&](const Figures& one) {
    const bool is_enough = !wants_quiet() || question_.is_negligible(one.monthly);
    return !one.always_suspects &&
           (question_.standing(one, false) == Verdict::missed || (is_enough && meets(one, true)));
  });
  if (end == figures.begin() || end == figures.end()) return std::nullopt;
  const auto last = static_cast<std::size_t>(end - figures.begin());
  std::size_t first = last - 1;
  // Keep undecided lower values for later rounds.
  const auto is_open = [&](const Figures& one) {
    return !meets(one, true) && !one.always_suspects && question_.is_within(one, true);
  };
  while (first > 0 && is_open(figures[first])) --first;
  return Bracket{range, first, last};
}

std::vector<Narrower::Bracket> Narrower::promising() const {
  constexpr std::size_t kMostRanges = 4;
  constexpr double kNearlyAsFast = 1.1;
  const std::optional<Place> known = best();
  std::vector<std::pair<std::pair<double, double>, Bracket>> all;
  for (std::size_t l = 0; l < found_.ranges.size(); ++l) {
    const std::optional<Bracket> bracket = bracket_on(l);
    if (!bracket) continue;
    const Figures &first = found_.at({l, bracket->first}), &last = found_.at({l, bracket->last});
    Figures at_best = first;
    at_best.monthly = last.monthly;
    // A fixed timeout wins if it is nearly as fast.
    if (found_.rival({l, 0}).kind == "fixed_timeout")
      at_best.detection_p99.mean = detection_p99_s(first) / kNearlyAsFast;
    const bool is_at_limit = wants_quiet() && !question_.is_negligible(last.monthly);
    const bool is_beaten =
        known && known->line != l && !question_.losses &&
        question_.rank(is_at_limit ? last : at_best) > question_.rank(found_.at(*known));
    if (is_beaten) continue;
    const double excess = known && known->line == l ? -1
                          : meets(last, true)       ? 0
                                                    : last.monthly.hi.value_or(1e300);
    all.push_back({{excess, question_.rank(last)}, *bracket});
  }
  std::ranges::stable_sort(all, {}, &decltype(all)::value_type::first);
  std::vector<Bracket> out;
  for (std::size_t i = 0; i < std::min(all.size(), kMostRanges); ++i) out.push_back(all[i].second);
  return out;
}

// New values in the bracket; none if its values are close enough.
std::vector<detect::Value> Narrower::finer_values(const Bracket& bracket) const {
  constexpr std::size_t kFinerValues = 16;
  const SettingRange& range = found_.ranges[bracket.range];
  if (bracket.first == bracket.last) return {};
  const Place first{bracket.range, bracket.first}, last{bracket.range, bracket.last};
  // With losses the optimum is flat, so one finer look is enough.
  const bool is_wide_gap =
      question_.losses && best_on(bracket.range)
          ? is_coarse(first) && is_coarse(last)
          : detection_p99_s(found_.at(last)) /
                    detection_p99_s(found_.at({bracket.range, bracket.last - 1})) >
                kFineGap;
  if (!is_wide_gap) return {};
  const auto new_from = [&](std::size_t from) {
    std::vector<detect::Value> out = range.allowed(
        sweep::even_values(range.judged.info->parameters[*range.dial], range.values[from],
                           range.values[bracket.last], kFinerValues));
    std::erase_if(out, [&](const detect::Value& value) {
      return std::ranges::contains(range.values, value);
    });
    return out;
  };
  const std::vector<detect::Value> whole = new_from(bracket.first);
  return whole.empty() ? new_from(bracket.last - 1) : whole;
}

// Whether narrower intervals in the bracket could change the answer.
bool Narrower::needs_precision(const Bracket& bracket) const {
  if (bracket.first == bracket.last) return false;
  const Figures& passed = found_.at({bracket.range, bracket.last});
  for (std::size_t i = bracket.first; i <= bracket.last; ++i) {
    const Figures& one = found_.at({bracket.range, i});
    const bool is_open =
        i < bracket.last && question_.standing(one) != Verdict::missed && !meets(one, true);
    const bool matters = detection_p99_s(passed) / detection_p99_s(one) > kNarrow || !meets(passed);
    if (is_open && matters && question_.is_within(one, true) && may_improve(one)) return true;
  }
  // The first value that passes is often one whose estimate is low by chance.
  if (!meets(passed, true) || !may_improve(passed)) return false;
  const double upper = *passed.monthly.hi, mean = *passed.monthly.mean;
  return passed.estimates < kLooksToConfirm && question_.monthly * mean < upper * upper;
}

// The values to try next; nothing if another look would not change the answer.
std::optional<SettingRange> Narrower::next_look_at(const Bracket& bracket) const {
  std::vector<detect::Value> values = finer_values(bracket);
  if (values.empty() && !needs_precision(bracket)) return std::nullopt;
  SettingRange range = found_.ranges[bracket.range];
  for (std::size_t i = bracket.first; i <= bracket.last; ++i) {
    if (may_improve(found_.at({bracket.range, i}))) values.push_back(range.values[i]);
  }
  range.values = ascending(std::move(values));
  return range;
}

bool Narrower::has_hope() const {
  return std::ranges::any_of(promising(), [&](const Bracket& bracket) {
    return question_.standing(found_.at({bracket.range, bracket.last}), true) != Verdict::missed;
  });
}

bool Narrower::narrow(int looks) {
  // Each monitor makes an estimate dearer, and a count takes its whole budget at every look.
  constexpr std::size_t kFewestLooks = 3, kLooksOfCount = 2;
  const std::size_t monitors = space_.sites.front().scenario().push.most_monitors();
  const std::size_t most = method_for(space_.sites, options_) == Method::estimate
                               ? std::max(kFewestLooks, kAllLooks / monitors)
                               : kLooksOfCount;
  for (; looks > 0; --looks) {
    if (looks_ > most) return false;
    std::vector<std::size_t> numbers;
    std::vector<SettingRange> ranges;
    for (const Bracket& bracket : promising()) {
      std::optional<SettingRange> range = next_look_at(bracket);
      if (!range) continue;
      numbers.push_back(bracket.range);
      ranges.push_back(*std::move(range));
    }
    if (ranges.empty()) return false;
    look_at(numbers, ranges);
  }
  return true;
}

void Narrower::extend(std::size_t number) {
  constexpr double kReachOfOtherEnd = 5;
  constexpr std::size_t kFurtherValues = 16;
  SettingRange range = found_.ranges[number];
  const Figures& slowest = found_.figures[number].back();
  // Without a limit on time, the first look has gone as far as anyone would.
  if (!range.dial || range.given || meets(slowest, true) || meets(slowest, false)) return;
  const detect::ParameterInfo& dial = range.judged.info->parameters[*range.dial];
  const detect::Value last = range.values.back();
  range.values.clear();
  for (const detect::Value& value :
       sweep::values_around(dial, last, kReachOfOtherEnd, kFurtherValues)) {
    if (last < value) range.values.push_back(sweep::rounder(dial, value).back());
  }
  range.values = range.allowed(ascending(range.values));
  if (!range.values.empty()) look_at({number}, {range});
}

Place Narrower::add_slider_values(Place place) {
  SettingRange range = found_.ranges[place.line];
  if (!range.dial || range.given) return place;
  const detect::Value value = range.values[place.value];
  range.values = slider_stops(range, value);
  const std::vector<detect::Value>& known = found_.ranges[place.line].values;
  std::erase_if(range.values,
                [&](const detect::Value& stop) { return std::ranges::contains(known, stop); });
  if (!range.values.empty()) look_at({place.line}, {range});
  return {place.line, static_cast<std::size_t>(std::ranges::find(known, value) - known.begin())};
}

Place Narrower::rounded(Place place) const {
  constexpr double kRoundGap = 1.05, kSameRate = 1.5;
  const SettingRange& range = found_.ranges[place.line];
  if (!range.dial || range.given) return place;
  const detect::Value& value = range.values[place.value];
  std::vector<detect::Value> round =
      sweep::rounder(range.judged.info->parameters[*range.dial], value);
  const std::optional<detect::Value> time = time_asked(question_, value);
  if (time) round.insert(round.begin(), *time);
  const Verdict own = question_.standing(found_.at(place));
  for (const detect::Value& one : round) {
    const auto at = std::ranges::find(range.values, one);
    if (at == range.values.end()) continue;
    const Place other{place.line, static_cast<std::size_t>(at - range.values.begin())};
    const double ratio = detection_p99_s(found_.at(other)) / detection_p99_s(found_.at(place));
    const Figures &here = found_.at(place), &there = found_.at(other);
    // For the quietest, a round value is worth a wider gap, unless it has clearly more false
    // alarms.
    const bool is_as_quiet =
        there.monthly.mean.value_or(0) <= kSameRate * here.monthly.mean.value_or(0);
    const double gap = wants_quiet() && is_as_quiet ? kRoundGap : kFineGap;
    // A value of the grid is never given up for a worse one.
    if (!here.is_swept && question_.standing(there) <= own && std::max(ratio, 1 / ratio) <= gap &&
        question_.standing(there, false) <= question_.standing(here, false))
      return other;
  }
  return place;
}

std::optional<Place> Narrower::best() const {
  std::vector<Place> places;
  std::vector<Question::Rival> rivals;
  for (std::size_t l = 0; l < found_.ranges.size(); ++l) {
    if (const std::optional<std::size_t> own = best_on(l))
      rivals.push_back(found_.rival(places.emplace_back(Place{l, *own})));
  }
  if (places.empty()) return std::nullopt;
  return rounded(places[question_.best_of(rivals)]);
}

std::optional<Place> Narrower::nearest() const {
  std::optional<Place> out = least_missing(found_, question_);
  if (!out) return out;
  const std::vector<Figures>& figures = found_.figures[out->line];
  // If no wait is too long, the lowest estimate on a level stretch wins by chance. Take its start.
  const Figures& own = found_.at(*out);
  if (meets(figures.back(), false) && own.monthly.mean) {
    const auto first = std::ranges::find_if(figures, [&](const Figures& one) {
      return !one.always_suspects && one.monthly.lo <= own.monthly.hi &&
             question_.standing(one) <= question_.standing(own);
    });
    out->value = std::min(out->value, static_cast<std::size_t>(first - figures.begin()));
  }
  return rounded(*out);
}

bool Narrower::is_coarse(Place place) const {
  return std::ranges::contains(space_.lines[place.line].values,
                               found_.ranges[place.line].values[place.value]);
}

}  // namespace flatline::study
