#include "conclusion/search/line_search.hpp"

#include <algorithm>
#include <cmath>

#include "base/evenly.hpp"
#include "conclusion/choice/safe.hpp"
#include "init/starter_parts.hpp"
#include "world/link_rules.hpp"

namespace flatline::conclusion {
namespace {

using SomeSteps = std::vector<std::size_t>;

// Two steps with the end of a limit between them.
struct LimitBetween {
  std::optional<std::size_t> below, above;

  [[nodiscard]] SomeSteps inside(const SearchLine& line, Grade grade) const {
    SomeSteps out;
    for (std::size_t s = below ? *below + 1 : 0; s < above.value_or(line.steps.size()); ++s) {
      if (line.steps[s].grade >= grade) out.push_back(s);
    }
    return out;
  }
};

LimitBetween around_time_limit(const SearchLine& line) {
  LimitBetween out;
  for (std::size_t s = 0; s < line.steps.size() && !out.above; ++s) {
    if (line.steps[s].time_share()) (line.steps[s].is_in_time() ? out.below : out.above) = s;
  }
  return out;
}

LimitBetween around_rate_limit(const SearchLine& line) {
  LimitBetween out;
  for (std::size_t s = line.steps.size(); s-- > 0 && !out.below;) {
    if (const auto noise = line.steps[s].noise())
      (noise == Noise::noisy ? out.below : out.above) = s;
  }
  return out;
}

// The detection time grows about in step with the silence that a wait tolerates.
double next_silence_s(const SearchLine& line, const LimitBetween& bracket) {
  constexpr double kAim = 0.97;
  const auto point = [&](std::optional<std::size_t> s) {
    return s ? std::pair(line.steps[*s].silence_s, *line.steps[*s].time_share())
             : std::pair(0., 0.);
  };
  const auto [short_s, short_share] = point(bracket.below);
  const auto [long_s, long_share] = point(bracket.above);
  if (!bracket.above) return short_share > 0 ? short_s * kAim / short_share : 2 * short_s;
  if (!std::isfinite(long_share) || long_share <= kAim)
    return (short_s + 3 * long_s) / (std::isfinite(long_share) ? 4 : 8);
  return short_s + (long_s - short_s) * (kAim - short_share) / (long_share - short_share);
}

}  // namespace

std::optional<std::size_t> own_step(const SearchLine& line) {
  const std::optional<TunedKey>& wait = line.tunable->wait;
  const auto own = std::ranges::find(line.steps, wait ? wait->own : 0, &Wait::value);
  if (own == line.steps.end()) return std::nullopt;
  return static_cast<std::size_t>(own - line.steps.begin());
}

LineSearch::LineSearch(Probes& probes, const Question& question)
    : probes_(probes),
      question_(with_usual_aim(question)),
      limits_only_time_(question.limits_time() && !question.limits_rate()),
      within_s_(
          init::time_limit_of(question.targets).transform(&Duration::seconds).value_or(kAbsent)) {}

void LineSearch::find_longest(SearchLine& line) {
  constexpr int kMostRounds = 6;
  if (std::isnan(within_s_) || line.longest) return;
  const bool shares = line.tunable->shares_worlds(),
             is_team = line.tunable->scenario->team != nullptr;
  // A team needs part of the limit to notice a silence, and to agree on it.
  double silence_s = is_team ? within_s_ / 2 : within_s_;
  for (int round = 0; round < kMostRounds; ++round) {
    const LimitBetween bracket = around_time_limit(line);
    const SomeSteps open = bracket.inside(line, Grade::fine);
    const double near_enough = shares ? 0.97 : probes_.is_dear() ? 0.75 : 0.92;
    if (open.empty() || (bracket.below && line.steps[*bracket.below].time_share() >= near_enough))
      break;
    if (bracket.below || bracket.above) silence_s = next_silence_s(line, bracket);
    const std::size_t at = std::clamp(line.at_most(silence_s), open.front(), open.back());
    SomeSteps some;
    for (const std::size_t s : open) {
      if (shares ? s + 8 >= at && s <= at + 1 : s == at) some.push_back(s);
    }
    if (probes_.time(line, some, question_)) continue;
    line.longest = bracket.below.value_or(line.at_most(0.96 * silence_s));
    return;
  }
  line.longest = around_time_limit(line).below;
}

// Probes between the last noisy step and the first quiet one, until they are neighbours. With
// `needs_first`, it ends as soon as one step is quiet.
void LineSearch::narrow(SearchLine& line, Grade grade, bool needs_first) {
  const bool shares = line.tunable->shares_worlds();
  while (!line.steps.empty()) {
    const std::size_t at_once = shares && !probes_.is_dear() ? 6 : 1;
    const LimitBetween bracket = around_rate_limit(line);
    SomeSteps open = bracket.inside(line, grade);
    line.shortest = bracket.above;
    if (open.empty() || (bracket.above && needs_first)) return;
    const double noisy_s = bracket.below ? line.steps[*bracket.below].silence_s : 0;
    const double near_enough = probes_.is_dear() ? 1.5 : shares ? 1 : 1.26;
    if (bracket.above && line.steps[*bracket.above].silence_s <= near_enough * noisy_s) return;
    SomeSteps some;
    if (bracket.above) {
      for (const std::size_t i : evenly(open.size() + 2, at_once + 2)) {
        if (i > 0 && i <= open.size()) some.push_back(open[i - 1]);
      }
    } else {
      const double reach_s = (shares ? 4 : 2) * std::max(noisy_s, 3 * line.interval_s);
      while (open.size() > 1 && line.steps[open.back()].silence_s > reach_s) open.pop_back();
      for (const std::size_t i : evenly(open.size(), at_once + 1)) some.push_back(open[i]);
      if (some.size() > at_once) some.erase(some.begin());
    }
    if (!probes_.count(line, some, question_)) return;
  }
}

bool LineSearch::meets_limits(SearchLine& line, bool needs_long_wait) {
  constexpr double kMostOfShortest = 8;
  if (line.steps.empty()) return false;
  const bool is_far = !(within_s_ <= kManyIntervals * line.interval_s);
  if (is_far && !limits_only_time_ && !needs_long_wait) {
    // Nobody wants the waits near such a limit, unless they are needed.
    narrow(line, Grade::round, true);
    if (!line.shortest) return find_longest(line), false;
    const double reach_s =
        kMostOfShortest * std::max(line.steps[*line.shortest].silence_s, line.interval_s);
    if (line.tunable->wait && line.tunable->wait->listed.empty())
      line.steps.resize(line.at_most(reach_s, Grade::round) + 1);
  }
  find_longest(line);
  if (!line.longest && !std::isnan(within_s_)) return false;
  const std::size_t step = most_patient(line);
  const auto is_proved = [](const Wait& one) {
    return one.noise() == Noise::quiet && one.is_in_time();
  };
  if (std::ranges::any_of(line.steps | std::views::take(step + 1), is_proved)) return true;
  if (!line.steps[step].noise()) probes_.count(line, {step}, question_);
  // A rate that the rule only aims at is not worth a dear proof.
  if (limits_only_time_ && probes_.is_dear() && line.steps[step].noise() == Noise::open)
    return true;
  probes_.prove(line, step, question_);
  return line.steps[step].noise().value_or(Noise::noisy) <= Noise::unseen;
}

bool LineSearch::has_headroom(const SearchLine& line) {
  return !question_.headroom || probes_.has_headroom(line, most_patient(line), question_);
}

void LineSearch::find_shortest(SearchLine& line) {
  // Bounds that are dear and vague cannot tell where a line becomes quiet.
  const std::optional<std::size_t> known = around_rate_limit(line).above;
  if (known && probes_.is_dear() && line.steps[*known].noise() != Noise::quiet &&
      (limits_only_time_ || line.is_vague)) {
    line.shortest = known;
    return;
  }
  // A team's own value is a good first guess, and its verdict is needed anyway.
  const std::optional<std::size_t> own = own_step(line);
  if (own && !line.tunable->shares_worlds() && !line.steps[*own].noise() &&
      std::ranges::contains(around_rate_limit(line).inside(line, Grade::fine), *own))
    probes_.count(line, {*own}, question_);
  narrow(line, Grade::round, false);
  if (line.shortest && line.tunable->shares_worlds()) narrow(line, Grade::fine, false);
}

void LineSearch::prove_shortest(SearchLine& line) {
  constexpr int kMostSteps = 4;
  constexpr double kLonger = 1.3;
  for (int round = 0; round < kMostSteps && line.shortest; ++round) {
    const std::size_t step = *line.shortest;
    probes_.prove(line, step, question_);
    const std::optional<Noise> noise = line.steps[step].noise();
    if (noise <= Noise::unseen || line.is_vague) return;
    // A rate so near its limit would stay undecided in the table.
    for (Probed& one : line.steps[step].probed | std::views::values)
      one.noise = one.noise == Noise::open ? Noise::noisy : one.noise;
    const std::size_t next =
        std::max(step + 1, line.at_most(kLonger * line.steps[step].silence_s, Grade::round));
    if (next < line.steps.size() && !line.steps[next].noise())
      probes_.count(line, {next}, question_);
    narrow(line, Grade::round, true);
  }
}

std::size_t LineSearch::most_patient(const SearchLine& line) const {
  constexpr double kOfShortest = 4;
  if (line.longest || !line.shortest) return line.longest.value_or(0);
  return std::max(*line.shortest,
                  line.at_most(kOfShortest * line.steps[*line.shortest].silence_s, Grade::round));
}

std::optional<std::size_t> LineSearch::step_for(const SearchLine& line, Preference prefer) const {
  const std::size_t last = most_patient(line);
  if (!line.shortest || *line.shortest > last || (!line.longest && !std::isnan(within_s_)))
    return std::nullopt;
  if (prefer == Preference::quiet || (prefer == Preference::safe && limits_only_time_)) return last;
  if (prefer != Preference::safe) return line.shortest;
  const Tunable& of = *line.tunable;
  const bool counts_losses =
      of.interval && !of.waits_for_answer() && !world::has_tcp(of.scenario->world);
  const double least_s = of.wait && of.wait->is_count
                             ? least_count(counts_losses) * line.interval_s
                             : least_wait_s(line.interval_s, counts_losses);
  // If the search has left a wide gap, the shortest quiet wait lies about in its middle.
  constexpr double kNarrowGap = 1.26;
  const std::optional<std::size_t> noisy = around_rate_limit(line).below;
  const double quiet_s = line.steps[*line.shortest].silence_s,
               noisy_s = noisy ? line.steps[*noisy].silence_s : quiet_s;
  const double shortest_s = quiet_s > kNarrowGap * noisy_s
                                ? std::max(std::sqrt(quiet_s * noisy_s), quiet_s / kNarrowGap)
                                : quiet_s;
  std::size_t step = line.at_most(kRoom * shortest_s, Grade::round);
  while (step < last &&
         (line.steps[step].silence_s < least_s || line.steps[step].grade == Grade::fine))
    ++step;
  return std::clamp(step, *line.shortest, last);
}

}  // namespace flatline::conclusion
