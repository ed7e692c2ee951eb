#include "conclusion/search/steps_of_rule.hpp"

#include <algorithm>
#include <cmath>
#include <variant>

#include "conclusion/choice/safe.hpp"
#include "init/starter_parts.hpp"

namespace flatline::conclusion {
namespace {

double usual_near(double seconds) {
  return init::round_near(duration_of(seconds)).seconds();
}

// SWIM waits for a third of its period. If the usual answer misses that, suspicions abound, and
// take minutes to simulate.
double shortest_period_s(const scenario::Scenario& scenario) {
  constexpr double kOften = 0.1;
  const auto* const swim = std::get_if<protocol::SwimSettings>(&scenario.watch);
  if (swim == nullptr || swim->ping_timeout) return 0;
  scenario::Scenario usual = scenario;
  usual.world.links.clear();
  return 3 * healthy_answer_s(usual, kOften);
}

class RuleSteps {
 public:
  RuleSteps(const loading::LoadedScenario& loaded, const Tunable& tunable, bool may_change_interval,
            Probes& probes, const Question& question)
      : loaded_(loaded),
        of_(tunable),
        probes_(probes),
        question_(question),
        search_(probes, question),
        own_s_(tunable.interval ? tunable.interval->own : tunable.own_interval_s()),
        is_free_(may_change_interval && tunable.interval && tunable.interval->listed.empty()) {}

  FoundLines follow() {
    const std::vector<double> shorter = intervals(true);
    const bool lacks_own = of_.interval && !of_.interval->listed.empty() &&
                           !std::ranges::contains(of_.interval->listed, own_s_);
    if (lacks_own) own_s_ = shorter.empty() ? of_.interval->listed.front() : shorter.front();
    seconds_ = second_waits();
    auto [own, is_met] = line_at(own_s_);
    FoundLines out{std::move(own), {}, is_met};
    const bool is_enough = is_met && search_.has_headroom(out.own);
    if (!is_enough && !out.own.is_vague && question_.limits_time()) shorten_interval(out);
    if (is_enough && question_.prefer == Preference::cheap) lengthen_interval(out);

    // The table shows what the scenario's own interval would need, unless a shorter one will do.
    const bool is_only_aim = search_.limits_only_time() && !is_met;
    if (is_met || (!out.meets_limits && !is_only_aim)) search_.find_shortest(out.own);
    if (!out.meets_limits && !is_only_aim && !of_.shares_worlds()) search_.prove_shortest(out.own);
    if (out.meets_limits && !out.others.empty()) search_.find_shortest(out.others.back());
    if (is_met && out.others.empty()) add_fallback(out);
    return out;
  }

 private:
  // The nearest to the scenario's own come first.
  [[nodiscard]] std::vector<double> intervals(bool are_shorter) const {
    constexpr double kMostChange = 10, kLeastChange = 1.1;
    std::vector<double> out = of_.interval ? of_.interval->listed : std::vector<double>();
    if (is_free_) {
      const double longest_s =
          std::isnan(search_.time_limit_s()) ? kMostChange * own_s_ : search_.time_limit_s();
      // An interval beyond the time limit is no guide to what may do.
      const double shortest_s = std::max(std::fmin(own_s_, search_.time_limit_s()) / kMostChange,
                                         shortest_period_s(*of_.scenario));
      out = are_shorter ? round_times(shortest_s * (1 - 1e-9), own_s_ / kLeastChange, Grade::usual)
                        : round_times(own_s_ * kLeastChange, longest_s, Grade::round);
    }
    std::erase_if(out, [&](double one) { return are_shorter ? one >= own_s_ : one <= own_s_; });
    if (are_shorter) std::ranges::reverse(out);
    return out;
  }

  // The values of the other wait, in the order in which they are tried.
  std::vector<double> second_waits() {
    if (!of_.second || !of_.second->listed.empty()) return {kAbsent};
    const double own = of_.second->own, within_s = search_.time_limit_s();
    const bool is_of_answer = of_.entry().by_protocol;
    const double healthy_s = is_of_answer ? healthy_answer_s(*of_.scenario) : 0;
    const double roomy_s = is_of_answer ? usual_near(kRoom * healthy_s) : 0;
    if (own < healthy_s) return {roomy_s};
    if (const std::optional<double> found =
            is_of_answer ? std::nullopt : dead_after_for_two_states())
      return {kAbsent, *found};
    if (own > within_s / 3 && roomy_s < own)
      return {kAbsent, std::max(roomy_s, usual_near(within_s / 5))};
    return {kAbsent};
  }

  // With limits on both states, those on a suspicion decide the first wait, and the rest the
  // second.
  std::optional<double> dead_after_for_two_states() {
    Question first = question_, rest = question_;
    std::erase_if(first.targets,
                  [](const scenario::Target& one) { return one.state != "suspected"; });
    std::erase_if(rest.targets,
                  [](const scenario::Target& one) { return one.state == "suspected"; });
    if (first.targets.empty() || rest.targets.empty() || !of_.wait) return std::nullopt;
    const auto value_for = [&](SearchLine line, const Question& question) -> std::optional<double> {
      LineSearch search(probes_, question);
      if (search.meets_limits(line)) search.find_shortest(line);
      const auto step =
          search.step_for(line, Preference::safe).or_else([&] { return line.longest; });
      return step ? std::optional(line.steps[*step].value) : std::nullopt;
    };
    const std::optional<double> wait = value_for(line_of(loaded_, of_, own_s_), first);
    Tunable swapped = of_;
    std::swap(swapped.wait, swapped.second);
    const auto found =
        wait ? value_for(line_of(loaded_, swapped, own_s_, *wait), rest) : std::nullopt;
    return found == of_.second->own ? std::nullopt : found;
  }

  // If no value of the other wait meets the limits, the line is the first that is in time.
  std::pair<SearchLine, bool> line_at(double interval_s) {
    std::optional<SearchLine> nearest;
    for (const double second : seconds_) {
      SearchLine line = line_of(loaded_, of_, interval_s, second);
      // Each wait of a team is a probe of its own, and a shorter interval seldom needs far less.
      const bool needs_long_wait = interval_s < own_s_ && !of_.shares_worlds() &&
                                   search_.time_limit_s() <= kManyIntervals * own_s_;
      if (search_.meets_limits(line, needs_long_wait)) return {std::move(line), true};
      if (!nearest || (!nearest->longest && line.longest)) nearest = std::move(line);
    }
    return {std::move(nearest).value(), false};
  }

  // The shortest of these intervals that is worth a probe, and whether it meets the limits. `all`
  // then ends with it. A wait that holds very many heartbeats is dear, and gains little from more.
  std::pair<SearchLine, bool> shortest_line(const SearchLine& own, std::vector<double>& all) {
    constexpr double kManyHeartbeats = 40, kClearlyFewer = 0.6, kNearLimit = 2;
    if (!is_free_ || !own.longest || question_.headroom) return line_at(all.back());
    const Wait& longest = own.steps[*own.longest];
    const double enough_s = std::min(longest.silence_s / kManyHeartbeats, own_s_ / 2);
    const auto enough = std::ranges::find_if(all, [&](double one) { return one <= enough_s; });
    if (all.end() - enough < 2 || !(longest.rate_share() > 0)) return line_at(all.back());
    std::pair<SearchLine, bool> found = line_at(*enough);
    const SearchLine& line = found.first;
    // A team also reacts sooner, which leaves time for a longer wait.
    const double hopeless =
        std::max(kClearlyFewer * longest.rate_share(), of_.shares_worlds() ? 0 : kNearLimit);
    if (!found.second && !(line.longest && line.steps[*line.longest].rate_share() > hopeless))
      return line_at(all.back());
    all.erase(enough + 1, all.end());
    return found;
  }

  // Faults that outlast the time limit trip every interval, so the shortest tells whether any
  // helps.
  void shorten_interval(FoundLines& found) {
    std::vector<double> all = intervals(true);
    while (!all.empty() && line_of(loaded_, of_, all.back(), seconds_.front()).steps.empty())
      all.pop_back();
    if (all.empty()) return;
    auto [best, is_met] = shortest_line(found.own, all);
    const bool needs_headroom = is_met && search_.has_headroom(best);
    if (!is_met || (found.meets_limits && !needs_headroom)) {
      // It may still be the only line in time, or that with the most headroom.
      if (is_met || (best.longest && !found.own.longest)) found.others.push_back(std::move(best));
      return;
    }
    for (std::size_t first = 0, last = all.size() - 1; first < last;) {
      const std::size_t middle = (first + last) / 2;
      auto [line, holds] = line_at(all[middle]);
      if (holds && (!needs_headroom || search_.has_headroom(line))) {
        best = std::move(line);
        last = middle;
      } else {
        first = middle + 1;
      }
    }
    found.others.push_back(std::move(best));
    found.meets_limits = true;
  }

  // A count may yet show that the longest wait in time is too noisy. If that wait has little room,
  // the table also gets half the interval.
  void add_fallback(FoundLines& found) {
    constexpr double kLittleRoom = 1.5;
    const SearchLine& own = found.own;
    if (!is_free_ || !own.longest || !own.shortest ||
        own.steps[*own.longest].noise() != Noise::unseen ||
        own.steps[*own.longest].silence_s > kLittleRoom * own.steps[*own.shortest].silence_s)
      return;
    auto [line, holds] = line_at(usual_near(own_s_ / 2));
    if (holds) found.fallback = std::move(line);
  }

  // The longest interval only just meets the limits, so the table also gets the one before it.
  void lengthen_interval(FoundLines& found) {
    const std::vector<double> all = intervals(false);
    for (std::size_t first = 0, end = all.size(); first < end;) {
      const std::size_t middle = (first + end) / 2;
      auto [line, holds] = line_at(all[middle]);
      if (holds && search_.has_headroom(line)) {
        found.others.push_back(std::move(line));
        first = middle + 1;
      } else {
        end = middle;
      }
    }
    while (found.others.size() > 2) found.others.pop_front();
  }

  const loading::LoadedScenario& loaded_;
  const Tunable& of_;
  Probes& probes_;
  const Question& question_;
  LineSearch search_;
  double own_s_;
  bool is_free_;
  std::vector<double> seconds_;
};

}  // namespace

FoundLines follow_rule(const loading::LoadedScenario& loaded, const Tunable& tunable,
                       bool may_change_interval, Probes& probes, const Question& question) {
  return RuleSteps(loaded, tunable, may_change_interval, probes, question).follow();
}

bool listed_key_is_enough(const loading::LoadedScenario& loaded, const Tunable& tunable,
                          Probes& probes, const Question& question) {
  constexpr double kLikeWait = 1.05;
  const auto is_listed = [](const std::optional<TunedKey>& key) {
    return key && !key->listed.empty();
  };
  if (loaded.scenario.sweep.axes.empty() || !tunable.wait || std::isnan(tunable.wait->own) ||
      is_listed(tunable.wait) || is_listed(tunable.interval))
    return false;
  SearchLine line{&tunable, tunable.interval ? tunable.interval->own : tunable.own_interval_s()};
  line.steps = {{tunable.wait->own, line.interval_s}};
  // Any limit tells how the times differ.
  Question timed = with_usual_aim(question);
  if (!timed.limits_time()) timed.targets.append_range(given_targets({"365d"}, {}));
  if (!probes.time(line, {0}, timed)) return false;
  const auto all = line.steps.front().probed | std::views::values;
  const auto [least, most] = std::ranges::minmax(all | std::views::transform(&Probed::time_share));
  if (*most <= kLikeWait * *least || !probes.count(line, {0}, timed)) return false;
  return line.steps.front().is_in_time() && line.steps.front().noise() <= Noise::unseen;
}

}  // namespace flatline::conclusion
