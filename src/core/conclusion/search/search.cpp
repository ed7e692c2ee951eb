#include "conclusion/search/search.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <ranges>

#include "base/budgets.hpp"
#include "base/rates.hpp"
#include "base/text.hpp"
#include "conclusion/costs/lost_time.hpp"
#include "conclusion/search/listing.hpp"
#include "conclusion/search/steps_of_rule.hpp"
#include "conclusion/trials/current_plan.hpp"
#include "conclusion/trials/rerun.hpp"
#include "init/starter_parts.hpp"
#include "loading/completion.hpp"
#include "loading/costs.hpp"
#include "loading/question_plan.hpp"
#include "random/kept_laws.hpp"
#include "scenario/axis_places.hpp"
#include "scenario/node.hpp"
#include "scenario/node_sample.hpp"
#include "scenario/places.hpp"
#include "scenario/target_words.hpp"
#include "sweep/estimated_plan.hpp"
#include "sweep/work_size.hpp"

namespace flatline::conclusion {
namespace {

// How many waits a line gets, from only those of the choice to all usual ones.
enum class Density : std::uint8_t { least, sparse, dense };

bool is_whole_curve(const Tunable& of, Density density) {
  return density == Density::dense && of.shares_worlds();
}

// Curves are compared at the same round waits. A fine step matters only to the line that found it.
void add_round_waits_of_others(const SearchLine& line, const std::vector<Listing>& all,
                               Listing& own) {
  if (own.waits.empty()) return;
  const double least = *own.waits.begin(), most = *own.waits.rbegin();
  for (const Wait& step : line.steps) {
    const auto lists_it = [&](const Listing& other) {
      return other.tunable == own.tunable && other.waits.contains(step.value);
    };
    if (step.grade >= Grade::round && step.value > least && step.value < most &&
        std::ranges::any_of(all, lists_it))
      own.waits.insert(step.value);
  }
}

double table_ns(const sweep::Plan& plan) {
  constexpr double kOfPairNs = 3e4;  // to set it up
  const sweep::Price price = price_of(plan);
  double out = price.estimate_ns + price.crashes_ns;
  for (std::size_t w = 0; w < plan.worlds.size(); ++w) {
    const sweep::World world = plan.world(w);
    const protocol::PushSettings& push = world.scenario.push;
    const auto pairs =
        static_cast<double>(world.scenario.team ? 0 : push.from.size() * push.most_monitors());
    out += sweep::count_ns(world) + kOfPairNs * pairs;
  }
  return out;
}

// With costs, the search looks for the wait whose false alarms cost next to nothing. It leaves the
// interval alone, unless a pair of limits may need another.
Question question_of_search(const scenario::Scenario& scenario) {
  Question out = question_for(scenario, true);
  if (!out.costs) return out;
  out.prefer = Preference::safe;
  if (out.limits_time() && out.limits_rate()) return out;
  double monthly = loading::negligible_alarms(scenario, *out.costs);
  if (out.rarest_per_hour) monthly = std::max(monthly, 2 * *out.rarest_per_hour * kHoursOfMonth);
  for (const scenario::Target& one : out.targets) {
    if (one.is_rate())
      monthly = std::min(monthly, one.most * monthly_per(one, watched_in_all(scenario)));
  }
  scenario::Target aim = given_targets({}, {format_number(monthly, 2) + "/month"}).front();
  if (!out.targets.empty()) aim.state = out.targets.back().state;
  out = with_limits_on(std::move(out), false);
  out.targets.push_back(std::move(aim));
  out.headroom.reset();
  return out;
}

class Search {
 public:
  Search(const loading::LoadedScenario& loaded, const SearchScope& scope,
         const sweep::Control& control)
      : loaded_(loaded),
        scope_(scope),
        question_(question_of_search(loaded.scenario)),
        tunables_(tunables_in(loaded, is_one_system(loaded))),
        probes_(loaded, scope.simulates ? budget::kSearchNs : 0, control),
        search_(probes_, question_) {
    if (!question_.costs) return;
    const Question own = question_for(loaded.scenario, true);
    scope_.may_change_interval &= own.limits_time() && own.limits_rate();
    scope_.has_curves = false;
  }

  loading::LoadedScenario run() {
    if (tunables_.empty() || (tunables_.size() == 1 && !has_chosen("/detectors") &&
                              listed_key_is_enough(loaded_, tunables_.front(), probes_, question_)))
      return loaded_;
    auto left =
        std::ranges::count_if(tunables_, [&](auto& one) { return !is_for_comparison(one); });
    for (const Tunable& one : tunables_) {
      if (is_for_comparison(one)) continue;
      probes_.begin_part(1 / static_cast<double>(left--));
      FoundLines found = follow_rule(loaded_, one, scope_.may_change_interval, probes_, question_);
      lines_.push_back(std::move(found.own));
      lines_.append_range(std::move(found.others));
      if (found.fallback) lines_.push_back(*std::move(found.fallback));
    }
    for (const Tunable& one : tunables_) {
      for (const double interval_s : one.interval ? one.interval->listed : std::vector<double>())
        add_line(one, interval_s);
    }
    add_missing_lines();
    return affordable();
  }

 private:
  [[nodiscard]] bool has_chosen(const char* part) const {
    return std::ranges::contains(loaded_.chosen, std::string(part));
  }

  // flatline adds phi only to compare it with the fixed timeout, so it gets the same silences.
  [[nodiscard]] bool is_for_comparison(const Tunable& one) const {
    return has_chosen("/detectors") && one.detector > 0;
  }

  void add_line(const Tunable& of, double interval_s) {
    const auto is_it = [&](const SearchLine& one) {
      return one.tunable == &of && one.interval_s == interval_s;
    };
    if (std::ranges::any_of(lines_, is_it)) return;
    const auto own = std::ranges::find(lines_, &of, &SearchLine::tunable);
    SearchLine line = line_of(loaded_, of, interval_s, own != lines_.end() ? own->second : kAbsent);
    if (!line.steps.empty()) {
      line.steps.resize(std::min(line.steps.size(), line.at_most(reach_s(of)) + 2));
      search_.find_longest(line);
    }
    lines_.push_back(std::move(line));
  }

  // The detectors of one protocol share its intervals.
  void add_missing_lines() {
    for (std::size_t l = 0, known = lines_.size(); l < known; ++l) {
      for (const Tunable& one : tunables_) {
        if (one.way == lines_[l].tunable->way) add_line(one, lines_[l].interval_s);
      }
    }
  }

  // The steps that the choice and its reason rest on.
  [[nodiscard]] std::set<std::size_t> decisive_steps(const SearchLine& line) const {
    std::set<std::size_t> out;
    if (line.longest) out.insert(*line.longest);
    if (!line.shortest) return out;
    const double shortest_s = line.steps[*line.shortest].silence_s;
    out.insert(*line.shortest);
    for (std::size_t s = *line.shortest; s-- > 0;) {
      if (line.steps[s].noise() != Noise::noisy) continue;
      out.insert(s);
      break;
    }
    const auto safe = search_.step_for(line, Preference::safe);
    if (safe) out.insert({*safe, search_.step_for(line, Preference::quiet).value()});
    // The table may not prove a rate that is near its limit.
    if (!safe || line.tunable->shares_worlds())
      out.insert(std::max(*line.shortest, line.at_most(1.25 * shortest_s, Grade::round)));
    return out;
  }

  // No longer wait can lose less time: its late detections alone cost more than all that a probed
  // one loses. Absent if none was probed.
  [[nodiscard]] double reach_of_costs_s(const Tunable& of) const {
    constexpr double kForNoise = 1.5;
    const scenario::Target& limit =
        *std::ranges::find_if(question_.targets, &scenario::Target::is_rate);
    const double halves = limit.most * monthly_per(limit, watched_in_all(*of.scenario)) /
                          loading::negligible_alarms(*of.scenario, *question_.costs);
    const double limit_s = halves * of.scenario->push.interval.seconds() / 2;
    double least_s = kAbsent, needed_s = 0;
    for (const SearchLine& line : lines_) {
      if (line.tunable->way != of.way) continue;
      if (line.shortest) needed_s = std::max(needed_s, line.steps[*line.shortest].silence_s);
      for (const Wait& step : line.steps) {
        if (!step.noise()) continue;
        const double share =
            step.noise() <= Noise::open ? std::fmin(1, step.rate_share()) : step.rate_share();
        least_s = std::fmin(least_s, step.silence_s + share * limit_s);
      }
    }
    // The user's own limit on false alarms may need a longer wait than the costs do.
    if (std::ranges::any_of(loaded_.scenario.targets, &scenario::Target::is_rate))
      least_s = std::fmax(least_s, needed_s);
    return std::fmin(kForNoise * loaded_.scenario.headroom.value_or(kHeadroomOfCosts) * least_s,
                     1.5 * search_.time_limit_s());
  }

  // The choice by costs may lie anywhere on a line. Waits that share their world cost little, so
  // those are about a tenth apart.
  void add_steps_for_costs(const SearchLine& line, double most_s,
                           std::set<std::size_t>& steps) const {
    constexpr double kWideGap = 1.15;
    const bool shares = line.tunable->shares_worlds();
    const double least_s = most_s / (shares ? 100 : 10);
    double last_s = HUGE_VAL;
    for (std::size_t s = 0; s < line.steps.size(); ++s) {
      const Wait& step = line.steps[s];
      if (step.grade < (shares ? Grade::round : Grade::usual) || step.silence_s < least_s) continue;
      if (step.silence_s > most_s) break;
      steps.insert(s);
      if (shares && step.silence_s > kWideGap * last_s)
        steps.insert(line.at_most(std::midpoint(last_s, step.silence_s) * (1 + 1e-6)));
      last_s = step.silence_s;
    }
  }

  // The longest silence that the searched lines of a protocol need.
  [[nodiscard]] double reach_s(const Tunable& of) const {
    if (const double for_costs = question_.costs ? reach_of_costs_s(of) : kAbsent; for_costs > 0)
      return for_costs;
    double out = 0;
    for (const SearchLine& line : lines_) {
      if (line.tunable->way != of.way) continue;
      for (const std::size_t s : decisive_steps(line)) out = std::max(out, line.steps[s].silence_s);
    }
    if (out == 0)
      return std::isnan(search_.time_limit_s()) ? 20 * of.own_interval_s() : search_.time_limit_s();
    // A curve goes on a little beyond the time limit.
    return std::max(out, std::fmin(1.5 * out, 1.5 * search_.time_limit_s()));
  }

  [[nodiscard]] Listing listing_of(const SearchLine& line, Density density) const {
    constexpr double kSpan = 25;
    const Tunable& of = *line.tunable;
    Listing out{&of, line.interval_s, line.second};
    if (line.steps.empty() || !of.wait) return out;
    const bool is_curve = is_whole_curve(of, density);
    std::set<std::size_t> steps = decisive_steps(line);
    const double most_s = reach_s(of);
    const std::size_t fewest =
        density == Density::least || (is_for_comparison(of) && !is_curve) ? 2 : 3;
    const auto safe = search_.step_for(line, Preference::safe);
    if (density == Density::least && safe && !question_.headroom) steps = {*line.shortest, *safe};
    if (density == Density::least && safe && has_own_setting(of) && own_step(line) < line.shortest)
      steps = {*safe, own_step(line).value_or(*line.shortest)};
    if (question_.costs) {
      // Only the user's own limits make a fine step matter.
      if (loaded_.scenario.targets.empty()) steps.clear();
      add_steps_for_costs(line, most_s, steps);
    }
    for (std::size_t s = 0; s < line.steps.size() && is_curve; ++s) {
      const Wait& step = line.steps[s];
      if (step.grade == Grade::usual && step.silence_s <= most_s * (1 + 1e-6) &&
          step.silence_s * kSpan >= most_s)
        steps.insert(s);
    }
    // The table may not prove the shortest wait, and waits that share its world cost little.
    for (const double times : {1.02, 1.04, 1.07, 1.11, 1.17}) {
      if (is_curve && line.shortest && !question_.costs)
        steps.insert(line.at_most(times * line.steps[*line.shortest].silence_s));
    }
    const double top_s = steps.empty() ? most_s : line.steps[*steps.rbegin()].silence_s;
    for (const double share : {1.0, 0.5, 0.25, 2.0}) {
      if (steps.size() < fewest) steps.insert(line.at_most(share * top_s, Grade::round));
    }
    for (const std::size_t s : steps) out.waits.insert(line.steps[s].value);
    return out;
  }

  // The first detector's is the current setting, and the others' are what the user compares it
  // with.
  [[nodiscard]] bool has_own_setting(const Tunable& of) const {
    return of.wait && of.wait->own > 0 && !has_chosen("/detectors") &&
           (&of != &tunables_.front() || loaded_.scenario.has_current != false);
  }

  void add_own_setting(const Tunable& of, std::vector<Listing>& listings) const {
    if (!has_own_setting(of)) return;
    const double interval_s = of.interval ? of.interval->own : of.own_interval_s();
    const auto is_at_own = [&](const Listing& one) {
      return one.tunable == &of && one.interval_s == interval_s;
    };
    const auto line = std::ranges::find_if(listings, is_at_own);
    if (line == listings.end()) return;
    if (!std::isnan(line->second)) {
      listings.push_back({&of, interval_s, kAbsent, {of.wait->own}});
    } else {
      line->waits.insert(of.wait->own);
    }
  }

  [[nodiscard]] Duration duration_for(const std::vector<Listing>& listings) const {
    Duration least = kLongestTime;
    for (const Tunable& of : tunables_) {
      init::Times worlds;
      for (const Listing& one : listings) {
        if (one.tunable == &of)
          worlds.insert(worlds.end(), of.shares_worlds() ? 1 : one.waits.size(),
                        duration_of(one.interval_s));
      }
      if (!worlds.empty())
        least = std::min(least, loading::chosen_duration(of.alone, *of.scenario, worlds,
                                                         duration_of(reach_s(of)), true));
    }
    return least;
  }

  [[nodiscard]] loading::LoadedScenario listed(Density density) const {
    std::vector<Listing> listings;
    listings.reserve(lines_.size());
    // The comparison with phi is the first thing that a dear table goes without. Costs need none.
    const auto names_detector = [&](const scenario::Axis& axis) {
      return scenario::axis_places(loaded_.document, axis.name)
          .value()
          .places.back()
          .starts_with("/detectors/1");
    };
    const bool compares = (density != Density::least && !question_.costs) ||
                          !has_chosen("/detectors") || !loaded_.scenario.sweep.where.empty() ||
                          std::ranges::any_of(loaded_.scenario.sweep.axes, names_detector);
    for (const SearchLine& line : lines_) {
      if (compares || !is_for_comparison(*line.tunable))
        listings.push_back(listing_of(line, density));
    }
    for (const auto& [line, listing] : std::views::zip(lines_, listings)) {
      if (is_whole_curve(*line.tunable, density))
        add_round_waits_of_others(line, listings, listing);
    }
    loading::LoadedScenario base = loaded_;
    if (!compares)
      base.document =
          base.document
              .with("/detectors",
                    "[" + json_of(*node_at(base.document.root(), "/detectors/0")) + "]", "")
              .value();
    for (const Tunable& one : tunables_) add_own_setting(one, listings);
    return with_listings(
        base, listings,
        has_chosen("/duration") ? std::optional(duration_for(listings)) : std::nullopt);
  }

  [[nodiscard]] static sweep::Plan plan_of_table(const loading::LoadedScenario& loaded) {
    const sweep::Plan plan = plan_of(loaded, true);
    return aimed(plan.base.down_to || declines_estimate(plan)
                     ? plan
                     : with_estimate(plan, loading::depth_for(plan, loaded.scenario.targets)));
  }

  void add_lines_for_curves() {
    const Tunable& first = tunables_.front();
    if (first.way || !first.shares_worlds() || !first.interval || !first.interval->listed.empty())
      return;
    for (const double times : {0.5, 2.0}) {
      const double interval_s =
          init::round_near(duration_of(times * first.interval->own)).seconds();
      if (!(2 * interval_s > search_.time_limit_s()) &&
          !line_of(loaded_, first, interval_s).steps.empty())
        add_line(first, interval_s);
    }
    add_missing_lines();
  }

  // The curves get what the choice leaves of the budget. The choice always gets its estimate.
  loading::LoadedScenario affordable() {
    // The price of a plan knows little of TCP. A table's estimate takes several times a probe's.
    constexpr double kOfProbe = 10;
    loading::LoadedScenario out = listed(Density::dense);
    const double of_probes_ns =
        tunables_.front().shares_worlds() ? kOfProbe * probes_.dearest_ns() : 0;
    const double dense_ns = std::max(table_ns(plan_of_table(out)), of_probes_ns);
    if (dense_ns <= budget::kTableWithCurvesNs && scope_.has_curves) {
      add_lines_for_curves();
      out = listed(Density::dense);
    }
    if (dense_ns <= budget::kDenseTableNs) return out;
    out = listed(Density::sparse);
    if (std::max(table_ns(plan_of_table(out)), of_probes_ns) > budget::kSparseTableNs)
      out = listed(Density::least);
    const sweep::Plan plan = plan_of_table(out);
    if (!plan.estimates_by_itself || !has_estimate(plan)) return out;
    // An estimate that the scenario asks for is never left out, and need go no deeper than the
    // limit.
    const double limit = wanted_for(search_.question(), plan.base).front().limit;
    const double depth = scenario::parse_down_to(*plan.base.down_to).value();
    const double needed = std::min(1.0, limit) / 2;
    const std::string down_to = question_.costs && needed < 2 * depth
                                    ? *plan.base.down_to
                                    : format_number(std::max(depth, needed), 2) + "/month";
    out.document = out.document.with("/down_to", down_to, "").value();
    out.chosen.emplace_back("/down_to");
    loading::read_again(out);
    return out;
  }

  const loading::LoadedScenario& loaded_;
  SearchScope scope_;
  Question question_;
  std::vector<Tunable> tunables_;
  Probes probes_;
  LineSearch search_;
  std::vector<SearchLine> lines_;
};

}  // namespace

loading::LoadedScenario with_searched_axes(const loading::LoadedScenario& loaded,
                                           const SearchScope& scope,
                                           const sweep::Control& control) {
  const random::KeptLaws kept;
  return Search(loaded, scope, control).run();
}

}  // namespace flatline::conclusion
