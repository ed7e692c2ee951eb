// A step is offered only if the figures at hand show that it changes the outcome. In this order: a
// value that a rerun has proved, an estimate, a longer count, and the nearest limit that is proved.
#include "conclusion/steps/next_step.hpp"

#include <algorithm>
#include <cmath>
#include <map>

#include "base/failure.hpp"
#include "base/rates.hpp"
#include "base/text.hpp"
#include "conclusion/choice/choosing.hpp"
#include "conclusion/choice/shortlist.hpp"
#include "conclusion/verdict/judge.hpp"
#include "loading/add_ons.hpp"
#include "loading/question_plan.hpp"
#include "rare/estimate.hpp"
#include "rare/vouched.hpp"
#include "scenario/target_period.hpp"
#include "scenario/target_words.hpp"
#include "sweep/estimated_plan.hpp"
#include "sweep/work_size.hpp"

namespace flatline::conclusion {
namespace {

using scenario::Target;

// For each setting, how many times as high a target's limit must be to be proved. It is infinite if
// no limit is enough.
std::vector<double> needed_factors(const Conclusion& c, const Question& question, std::size_t t) {
  constexpr double kForNoise = 1.05;  // Another limit on the rate may bring another estimate.
  // The next search stops a little short of its time limit.
  const double for_search = c.is_searched() ? 1.1 : 1;
  std::map<std::int64_t, double> by_cell;
  const auto add = [&](std::span<const results::Row> rows) {
    const Judgement now = judge(rows, question, t);
    double& factor = by_cell[rows.front().cell] = 1;
    if (now.verdict == Verdict::met) return;
    Question relaxed = question;
    Target& target = relaxed.targets[t];
    target.most = std::max(now.measured.hi.value_or(0), now.rarest.value_or(0)) *
                  (target.is_rate() ? kForNoise : for_search);
    const bool is_met = judge(rows, relaxed, t).verdict == Verdict::met;
    factor = is_met ? target.most / question.targets[t].most : HUGE_VAL;
  };
  value_or_fail(for_each_setting(c.input, c.asked, add), kInputOutput);
  // In this grid all settings are met, so the worst condition of each is that with the most excess.
  Grid grid = c.grid;
  for (MeasuredSetting& point : grid.points) point.judged = {.excess = by_cell.at(point.cell)};
  rule_out_two_holders(grid);
  std::vector<double> out;
  for (const MeasuredSetting& point : settings_of(grid))
    out.push_back(is_usable(point) ? point.judged.excess : HUGE_VAL);
  return out;
}

// Takes the time limit that the fastest quiet setting needs. If the false alarms are only open, or
// no setting is quiet enough, it takes the setting for which the product of all factors is least.
std::optional<NextStep> nearest_limit(const Conclusion& c, const Question& question) {
  constexpr double kLoosest = 10;  // A limit that is further away answers another question.
  const std::optional<MeasuredSetting>& quiet = c.choice.quiet_enough;
  const bool takes_time =
      quiet && quiet->is_surely_quiet && quiet->outlasts && quiet->time.has_hi();
  std::vector<Target> targets = question.targets;
  std::vector<std::vector<double>> factors;
  std::vector<double> products;
  for (std::size_t t = 0; t < targets.size(); ++t) {
    // Only a file can have two targets on one measure, and an option would replace both.
    if (std::ranges::count(targets, targets[t].measure, &Target::measure) > 1) return std::nullopt;
    const std::vector<double>& own = factors.emplace_back(needed_factors(c, question, t));
    products.resize(own.size(), 1);
    const double loosest = !takes_time ? kLoosest : targets[t].is_rate() ? 1 : HUGE_VAL;
    for (std::size_t s = 0; s < own.size(); ++s)
      products[s] *= own[s] <= loosest ? own[s] : HUGE_VAL;
    if (targets[t].state == loading::add_on::verdict_state(c.input.source))
      targets[t].state.clear();
  }
  const auto least = std::ranges::min_element(products);
  if (least == products.end() || std::isinf(*least)) return std::nullopt;
  const auto s = static_cast<std::size_t>(least - products.begin());
  NextStep step;
  for (std::size_t t = 0; t < targets.size(); ++t) {
    // An option replaces all options of its name, so those that stay are repeated.
    bool is_replaced = false;
    for (std::size_t other = 0; other < targets.size(); ++other)
      is_replaced |= targets[other].is_rate() == targets[t].is_rate() && factors[other][s] > 1;
    if (!is_replaced) continue;
    for (const std::string& word : option_for(targets[t], factors[t][s])) step.add.push_back(word);
  }
  return step.add.empty() ? std::nullopt : std::optional(step);
}

// Whether a rate is open, or the quietest setting unknown, because too few false alarms were seen.
bool lacks_alarms(const Conclusion& c) {
  const MeasuredSetting& best = *c.choice.best;
  return c.choice.ground == Ground::seems_quiet || is_quietest_unknown(c) ||
         (c.choice.ground == Ground::open && best.seems_quiet && !best.is_surely_quiet);
}

// A dear sweep has estimated only the states of its own limits, so it needs these.
std::optional<NextStep> judged_state(const Conclusion& c, const sweep::Plan& plan,
                                     const Question& question) {
  if (!question.can_estimate || !c.choice.best || !lacks_alarms(c) ||
      c.grid.reasons_to_count[c.choice.best->counted_because] != rare::kNotNeeded)
    return std::nullopt;
  NextStep step{
      NextStep::Kind::estimate, {}, 1e-9 * (sweep::expected_ns(plan) + price_of(plan).estimate_ns)};
  for (const Target& target : question.targets) step.add.append_range(option_for(target, 1));
  return step;
}

std::optional<NextStep> estimate(const Conclusion& c, const sweep::Plan& plan,
                                 const Question& question) {
  constexpr double kSame = 0.99;
  if (!question.can_estimate || !lacks_alarms(c)) return std::nullopt;
  const std::string down_to = loading::depth_for(plan, question.targets);
  const double depth = scenario::parse_down_to(down_to).value() * kOnceAMonth;
  const bool is_new = !has_estimate(plan) || (!is_proved(c.choice) && c.choice.best->is_estimated &&
                                              depth < kSame * c.grid.down_to);
  if (!is_new) return std::nullopt;
  const sweep::Plan deeper = with_estimate(plan, down_to);
  if (!deeper.not_estimable.empty()) return std::nullopt;
  return NextStep{NextStep::Kind::estimate,
                  {"--down-to", down_to},
                  1e-9 * (sweep::expected_ns(plan) + price_of(deeper).estimate_ns)};
}

// A longer count bounds a time that has no bound yet, and a rate of which no alarm was seen. It
// narrows an estimate only where that counts the losses, and gives a team no further crash
// experiments.
std::optional<NextStep> longer_run(const Conclusion& c, const sweep::Plan& plan,
                                   const Question& question) {
  constexpr double kForNoise = 1.2;
  const MeasuredSetting& best = *c.choice.best;
  if (is_proved(c.choice) || plan.base.evidence) return std::nullopt;
  double times = kAbsent;
  if (lacks_alarms(c) && !best.rate.has_mean() && !best.is_estimated) {
    times = kForNoise * best.rate.hi / quiet_limit(c.grid, c.asked);
  } else if (lacks_alarms(c) && !best.rate.has_mean() && c.caveats.counts_loss) {
    const double watched_s = plan.base.duration.seconds() * plan.base.replications *
                             (c.grid.is_of_cluster ? 1 : best.watched);
    times = kForNoise * std::max(best.rate.hi, qos::garwood(0, watched_s).hi) /
            quiet_limit(c.grid, c.asked);
  } else if (c.choice.ground == Ground::open && !best.time.has_hi() && !plan.base.team) {
    times = times_to_bound(&plan.base, question.targets[best.judged.target]);
  }
  if (!std::isfinite(times)) return std::nullopt;
  times = rounded_up(std::max(std::ceil(times), 2.0));
  const double seconds =
      1e-9 * times * sweep::count_ns(plan.world(0)) * static_cast<double>(plan.worlds.size());
  if (times * plan.base.duration.seconds() >= (kLongestTime / 2).seconds()) return std::nullopt;
  return NextStep{
      NextStep::Kind::longer_run,
      {"--set", "duration=" + format_duration(plan.base.duration * std::llround(times))},
      seconds};
}

std::optional<NextStep> step_after(const Conclusion& c, const sweep::Plan* plan,
                                   const Question& question) {
  if (auto step = plan != nullptr ? judged_state(c, *plan, question) : std::nullopt) return step;
  if (!is_proved(c.choice) && c.unlisted())
    return NextStep{NextStep::Kind::unlisted_value, axis_options(*c.unlisted())};
  if (c.curves.safer && c.robustness.headroom && c.robustness.headroom->is_short())
    return NextStep{NextStep::Kind::headroom_value, axis_options(*c.curves.safer)};
  if (!c.choice.best) return std::nullopt;
  constexpr double kLongestS = 120;
  std::optional<NextStep> longer;
  if (plan != nullptr && question.simulated) {
    if (auto step = estimate(c, *plan, question)) return step;
    longer = longer_run(c, *plan, question);
  }
  if (is_proved(c.choice) || (longer && longer->seconds < kLongestS)) return longer;
  const std::optional<NextStep> limit = nearest_limit(c, question);
  return limit ? limit : longer;
}

// A folder beside that of the table, if its command has --out.
std::string next_out_of(const MeasuredTable& table) {
  if (table.source.replayed || !table.manifest.command.contains(" --out")) return "";
  const std::string stem = table.folder.substr(0, table.folder.find_last_not_of('/') + 1);
  return stem + (stem.ends_with('.') ? "/next" : "-next");
}

}  // namespace

std::vector<std::string> axis_options(const MeasuredSetting& unlisted) {
  std::vector<std::string> out;
  for (const std::string& axis : unlisted.named->axes) out.insert(out.end(), {"--axis", axis});
  return out;
}

std::optional<NextStep> next_step(const Conclusion& c, const Question& question) {
  if (c.keeps_unlisted || c.choice.is_by_costs ||
      (c.plan != nullptr && question.depth < Depth::choice))
    return std::nullopt;
  std::optional<NextStep> step = step_after(c, c.plan, question);
  // Other limits change the plan only if flatline chooses the axes for them.
  if (step && (step->kind != NextStep::Kind::nearest_limit || c.is_searched()))
    step->out = next_out_of(c.input);
  return step;
}

std::optional<WayToDecide> way_to_decide(const Conclusion& c, const Question& question) {
  if (c.next || c.keeps_unlisted || c.choice.ground != Ground::open) return std::nullopt;
  const MeasuredSetting& best = *c.choice.best;
  // No longer run narrows an estimate, or the times of a team.
  if ((best.is_estimated && question.targets[best.judged.target].is_rate()) ||
      c.grid.facts.has_roles)
    return std::nullopt;
  return way_to_decide(best.judged, question);
}

std::vector<std::string> option_for(const Target& target, double times) {
  const auto scaled = [&](double limit) { return times > 1 ? rounded_up(times * limit) : limit; };
  const std::string state = target.state.empty() ? "" : " of " + target.state;
  if (target.is_rate()) {
    const scenario::TargetPeriod period = scenario::period_of(target);
    return {"--at-most", format_number(scaled(period.count)) + "/" + period.typed +
                             (target.of_cluster() ? " per cluster" : "") + state};
  }
  const std::string digits = quantile_digits(target);
  const bool is_mean = results::measure_named(target.measure) == results::Measure::detection_mean;
  const std::string part = digits.empty()    ? (is_mean ? "mean:" : "max:")
                           : digits == "99"  ? ""
                           : digits == "999" ? "p99.9:"
                                             : "p" + digits + ":";
  return {"--within", part + format_duration({std::llround(scaled(target.most) * 1e9)}) + state};
}

}  // namespace flatline::conclusion
