#include "tune/search/narrower.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <utility>

#include "flatline/base/holds.hpp"
#include "flatline/study/dial.hpp"
#include "tune/search/tuner.hpp"
#include "tune/trials/estimated_trial.hpp"

namespace flatline::study {
namespace {

// Ratios of detection times. Nobody needs a step below kFineStep, and a bracket below kNarrow is
// not worth another look.
constexpr double kFineStep = 1.015, kNarrow = 1.03;
constexpr int kLooksToConfirm = 3;

}  // namespace

double detection_p99_s(const Figures& figures) {
  return std::max(1e-9, figures.detection_p99.mean.value_or(1e100));
}

Narrower::Narrower(const TuneRequest& request, const Question& question,
                   const TrialOptions& options, Space space)
    : request_(request), question_(question), options_(options), space_(std::move(space)) {
  found_.lines = space_.lines;
  for (Line& line : found_.lines) line.values.clear();
  found_.figures.resize(space_.lines.size());
  std::vector<std::size_t> all(space_.lines.size());
  std::iota(all.begin(), all.end(), std::size_t{0});
  look_at(all, space_.lines);
}

void Narrower::look_at(const std::vector<std::size_t>& numbers, const std::vector<Line>& lines) {
  std::size_t settings = 0;
  for (const Line& line : lines) settings += line.size();
  if (request_.on_look)
    request_.on_look("trying " + std::to_string(settings) +
                     (settings == 1 ? " setting" : " settings"));
  TrialOptions options = options_;
  options.wants_fastest = !question_.losses && !wants_quiet();
  auto all = try_out(space_.sites, lines, seconds_to_tell(question_), looks_++, options);
  for (std::size_t l = 0; l < lines.size(); ++l) {
    std::vector<detect::Value>& values = found_.lines[numbers[l]].values;
    std::vector<Figures>& figures = found_.figures[numbers[l]];
    if (!lines[l].dial) figures = all[l];
    for (std::size_t i = 0; lines[l].dial && i < lines[l].size(); ++i) {
      const auto at = std::ranges::lower_bound(values, lines[l].values[i]);
      const auto known = figures.begin() + (at - values.begin());
      if (at == values.end() || *at != lines[l].values[i]) {
        values.insert(at, lines[l].values[i]);
        figures.insert(known, std::move(all[l][i]));
      } else if (may_pool(*known)) {
        pool(*known, std::move(all[l][i]), options_);
      }
    }
  }
}

// No further estimate narrows the uncertainty of the user's count.
bool Narrower::may_pool(const Figures& figures) const {
  return !request_.seen && is_worth_pooling(figures);
}

bool Narrower::wants_quiet() const {
  return !question_.losses && question_.prefer == Preference::quiet;
}

bool Narrower::meets(const Figures& figures, std::optional<bool> of_rates) const {
  const bool is_of_times = of_rates.has_value() && !*of_rates;
  return (is_of_times || !figures.always_suspects) &&
         question_.standing(figures, 1, of_rates) == Standing::met;
}

// Along a line the slower setting is the quieter one, whatever two estimates say by chance.
std::optional<std::size_t> Narrower::best_on(std::size_t line) const {
  const std::vector<Figures>& figures = found_.figures[line];
  std::optional<std::size_t> out;
  for (std::size_t i = 0; i < figures.size(); ++i) {
    if (meets(figures[i]) &&
        (!out || wants_quiet() || question_.rank(figures[i]) < question_.rank(figures[*out])))
      out = i;
  }
  return out;
}

std::optional<Narrower::Bracket> Narrower::bracket_on(std::size_t line) const {
  const std::vector<Figures>& figures = found_.figures[line];
  if (!found_.lines[line].dial || found_.lines[line].given) return std::nullopt;
  if (const auto best = question_.losses ? best_on(line) : std::nullopt)
    return Bracket{line, *best - std::min<std::size_t>(*best, 1),
                   std::min(*best + 1, figures.size() - 1)};
  // The first value that is too slow, or that is quiet enough where the fastest is wanted.
  const auto end = std::ranges::find_if(figures, [&](const Figures& one) {
    return !one.always_suspects && (question_.standing(one, 1, false) == Standing::missed ||
                                    (!wants_quiet() && meets(one, true)));
  });
  if (end == figures.begin() || end == figures.end()) return std::nullopt;
  const auto last = static_cast<std::size_t>(end - figures.begin());
  std::size_t first = last - 1;
  // Keep undecided lower values for later rounds.
  while (first > 0 && !meets(figures[first], true) && !figures[first].always_suspects &&
         question_.is_within(figures[first], true))
    --first;
  return Bracket{line, first, last};
}

std::vector<Narrower::Bracket> Narrower::promising() const {
  constexpr std::size_t kMostLines = 4;
  const std::optional<Place> known = best();
  std::vector<std::pair<std::pair<double, double>, Bracket>> all;
  for (std::size_t l = 0; l < found_.lines.size(); ++l) {
    const std::optional<Bracket> bracket = bracket_on(l);
    if (!bracket) continue;
    const Figures &first = found_.at({l, bracket->first}), &last = found_.at({l, bracket->last});
    const bool is_beaten =
        known && known->line != l && !question_.losses &&
        question_.rank(wants_quiet() ? last : first) > question_.rank(found_.at(*known));
    if (is_beaten) continue;
    const double excess = meets(last, true) ? 0 : last.monthly.hi.value_or(1e300);
    all.push_back({{excess, question_.rank(last)}, *bracket});
  }
  std::ranges::stable_sort(all, {}, &decltype(all)::value_type::first);
  std::vector<Bracket> out;
  for (std::size_t i = 0; i < std::min(all.size(), kMostLines); ++i) out.push_back(all[i].second);
  return out;
}

// Empty if another look would not change the answer.
std::vector<detect::Value> Narrower::values_to_try(const Bracket& bracket) const {
  constexpr std::size_t kSteps = 16;
  const Line& line = found_.lines[bracket.line];
  const auto at = [&](std::size_t i) -> const Figures& { return found_.at({bracket.line, i}); };
  const auto ratio = [&](std::size_t i) {
    return detection_p99_s(at(bracket.last)) / detection_p99_s(at(i));
  };
  if (bracket.first == bracket.last) return {};
  std::vector<detect::Value> out;
  // With losses the optimum is flat, so one finer look is enough.
  const bool is_coarse_step =
      question_.losses && best_on(bracket.line)
          ? is_coarse({bracket.line, bracket.first}) && is_coarse({bracket.line, bracket.last})
          : ratio(bracket.last - 1) > kFineStep;
  for (const std::size_t from : {bracket.first, bracket.last - 1}) {
    if (!is_coarse_step || !out.empty()) break;
    out = line.allowed(even_values(line.judged.info->parameters[*line.dial], line.values[from],
                                   line.values[bracket.last], kSteps));
    std::erase_if(out, [&](const detect::Value& value) { return holds(line.values, value); });
  }
  std::vector<detect::Value> open;
  for (std::size_t i = bracket.first; i < bracket.last; ++i) {
    const bool is_open = question_.standing(at(i)) == Standing::undecided && !meets(at(i), true);
    const bool matters = ratio(i) > kNarrow || !meets(at(bracket.last));
    if (is_open && matters && question_.is_within(at(i), true) && may_pool(at(i)))
      open.push_back(line.values[i]);
  }
  // The first value that passes is often one whose estimate is low by chance.
  const Figures& passed = at(bracket.last);
  const bool is_unconfirmed =
      meets(passed, true) && may_pool(passed) && (passed.estimates < kLooksToConfirm) &&
      (*passed.monthly.hi * *passed.monthly.hi > question_.monthly * *passed.monthly.mean);
  if (out.empty() && open.empty() && !is_unconfirmed) return {};
  for (std::size_t i = bracket.first; i <= bracket.last; ++i) {
    if (may_pool(at(i))) out.push_back(line.values[i]);
  }
  return ascending(std::move(out));
}

bool Narrower::narrow(int looks) {
  // Each monitor makes an estimate dearer.
  constexpr std::size_t kFewestLooks = 3;
  const std::size_t most = std::max<std::size_t>(
      kFewestLooks, kAllLooks / space_.sites.front().scenario().push.most_monitors());
  for (; looks > 0; --looks) {
    if (looks_ > most) return false;
    std::vector<std::size_t> numbers;
    std::vector<Line> lines;
    for (const Bracket& bracket : promising()) {
      Line line = found_.lines[bracket.line];
      line.values = values_to_try(bracket);
      if (line.values.empty()) continue;
      numbers.push_back(bracket.line);
      lines.push_back(std::move(line));
    }
    if (lines.empty()) return false;
    look_at(numbers, lines);
  }
  return true;
}

void Narrower::extend(std::size_t number) {
  constexpr double kReachOfOtherEnd = 5;
  constexpr std::size_t kFurtherValues = 16;
  Line line = found_.lines[number];
  const Figures& slowest = found_.figures[number].back();
  // Without a limit on time, the first look has gone as far as anyone would.
  if (!line.dial || line.given || meets(slowest, true) || meets(slowest, false)) return;
  const detect::ParameterInfo& dial = line.judged.info->parameters[*line.dial];
  const detect::Value last = line.values.back();
  line.values.clear();
  for (const detect::Value& value : values_around(dial, last, kReachOfOtherEnd, kFurtherValues)) {
    if (last < value) line.values.push_back(rounder(dial, value).back());
  }
  line.values = line.allowed(ascending(line.values));
  if (!line.values.empty()) look_at({number}, {line});
}

Place Narrower::add_stops(Place place) {
  Line line = found_.lines[place.line];
  if (!line.dial || line.given) return place;
  const detect::Value value = line.values[place.value];
  line.values = slider_stops(line, value);
  const std::vector<detect::Value>& known = found_.lines[place.line].values;
  std::erase_if(line.values, [&](const detect::Value& stop) { return holds(known, stop); });
  if (!line.values.empty()) look_at({place.line}, {line});
  return {place.line, static_cast<std::size_t>(std::ranges::find(known, value) - known.begin())};
}

Place Narrower::rounded(Place place) const {
  const Line& line = found_.lines[place.line];
  if (!line.dial || line.given) return place;
  const detect::Value& value = line.values[place.value];
  std::vector<detect::Value> round = rounder(line.judged.info->parameters[*line.dial], value);
  if (const auto time = time_asked(question_, value)) round.insert(round.begin(), *time);
  for (const detect::Value& one : round) {
    const auto at = std::ranges::find(line.values, one);
    if (at == line.values.end()) continue;
    const Place other{place.line, static_cast<std::size_t>(at - line.values.begin())};
    const double ratio = detection_p99_s(found_.at(other)) / detection_p99_s(found_.at(place));
    // A value of the grid is never given up for a worse one.
    const bool may_yield = !found_.at(place).is_swept;
    if (may_yield && std::max(ratio, 1 / ratio) <= kFineStep &&
        question_.standing(found_.at(other)) <= question_.standing(found_.at(place)))
      return other;
  }
  return place;
}

std::optional<Place> Narrower::best() const {
  std::optional<Place> out;
  for (std::size_t l = 0; l < found_.lines.size(); ++l) {
    const std::optional<std::size_t> own = best_on(l);
    if (own && (!out || question_.rank(found_.at({l, *own})) < question_.rank(found_.at(*out))))
      out = {l, *own};
  }
  return out ? std::optional(rounded(*out)) : out;
}

std::optional<Place> Narrower::nearest() const {
  std::optional<Place> out = found_.nearest(question_);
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
  return holds(space_.lines[place.line].values, found_.lines[place.line].values[place.value]);
}

}  // namespace flatline::study
