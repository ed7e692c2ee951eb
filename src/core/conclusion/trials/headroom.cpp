// Chooses a setting with headroom. A setting has headroom F if it still meets the targets when all
// recurring faults are F times as frequent and as long. That must hold in each "stress": under each
// condition, for each group of nodes, and over TCP also with halved and doubled delays.
// The search simulates the best setting that has not failed yet, until one holds. If none holds, it
// lowers F in steps, and takes the setting with the fewest false alarms at the first F that holds.
#include "conclusion/trials/headroom.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <numeric>
#include <utility>

#include "conclusion/trials/node_groups.hpp"
#include "conclusion/trials/rerun.hpp"
#include "conclusion/trials/worsening.hpp"
#include "conclusion/verdict/judge.hpp"
#include "detect/program.hpp"
#include "random/kept_laws.hpp"
#include "rare/scripted.hpp"
#include "scenario/node_sample.hpp"
#include "world/link_rules.hpp"

namespace flatline::conclusion {
namespace {

using Numbers = Contest::Numbers;

std::vector<Stress> stresses_in(const std::vector<sweep::World>& worlds, const Question& question) {
  const bool judges_cluster = std::ranges::any_of(question.targets, &scenario::Target::of_cluster);
  const bool judges_nodes = !for_each_node(question).targets.empty();
  std::vector<Stress> out;
  for (std::size_t c = 0; c < worlds.size(); ++c) {
    const std::size_t groups = judges_nodes ? unlike_groups(worlds[c].scenario).size() : 0;
    for (const double round_trip : {2.0, 1.0, 0.5}) {
      if (round_trip != 1 && !has_tcp(worlds[c].scenario.world)) continue;
      if (groups == 0 || judges_cluster) out.push_back({c, std::nullopt, round_trip});
      for (std::size_t g = 0; g < groups; ++g) out.push_back({c, g, round_trip});
    }
  }
  return out;
}

std::string obstacle_to_headroom(const std::vector<sweep::World>& worlds) {
  for (const sweep::World& world : worlds) {
    if (detect::is_program(*world.cells.front().judged.info))
      return "a program is not run in further worlds";
    if (std::string why = sweep::obstacle_to_groups(world.scenario); !why.empty()) return why;
  }
  return "";
}

// Tries settings at one factor after the other. A setting leaves at the first world that it fails.
class HeadroomSearch {
 public:
  struct Tried {
    bool is_done = false, holds = true;
    bool is_known = true;  // otherwise a world could not be simulated
    double load = 0;       // its most false alarms in any world, over their limit
    Stress hardest;
  };

  HeadroomSearch(const Contest& contest, const Question& question, sweep::Budget& budget,
                 sweep::Control control)
      : contest_(contest),
        question_(question),
        budget_(budget),
        control_(std::move(control)),
        all_(contest.settings.size()) {
    std::iota(all_.begin(), all_.end(), 0);
  }

  [[nodiscard]] const Numbers& all() const { return all_; }
  [[nodiscard]] const std::vector<Tried>& tried() const { return tried_; }

  // Later searches consider only these settings.
  void narrow_to(Numbers some) { all_ = std::move(some); }

  // Later searches choose by this rule of the contest.
  void follow(std::size_t rule) { rule_ = rule; }

  std::optional<std::size_t> best_at(double factor) {
    tried_.assign(contest_.settings.size(), {});
    return resume_at(factor);
  }

  // Only settings that might win are simulated, and none that was tried at this factor already.
  std::optional<std::size_t> resume_at(double factor) {
    for (Numbers left = holding(); !left.empty(); left = holding()) {
      const Numbers best =
          (rule_ == 0 ? contest_.best_of : contest_.further_rules[rule_ - 1])(left);
      const auto open = std::ranges::find_if(best, [&](auto s) { return !tried_[s].is_done; });
      if (open == best.end()) return best.front();
      try_around(*open, factor);
    }
    return std::nullopt;
  }

  std::optional<std::size_t> quietest_at(double factor) {
    tried_.assign(contest_.settings.size(), {});
    Numbers order = all_;
    std::ranges::stable_sort(order, {}, [&](std::size_t s) { return tie_break_key(s); });
    std::optional<std::size_t> best;
    for (const std::size_t s : order) {
      const double to_beat = best ? tried_[*best].load / kNoise : HUGE_VAL;
      if (!tried_[s].is_done && to_beat > 0) try_around(s, factor, to_beat);
      if (tried_[s].holds && tried_[s].load < to_beat) best = s;
    }
    return best;
  }

  [[nodiscard]] std::size_t quietest_as_given() const {
    double least = HUGE_VAL;
    for (const std::size_t s : all_) least = std::min(least, contest_.settings[s].rate);
    Numbers tied = all_;
    std::erase_if(tied, [&](std::size_t s) { return contest_.settings[s].rate > kNoise * least; });
    return contest_.best_of(tied).front();
  }

 private:
  static constexpr double kNoise = 1.2;  // Estimates that are closer than this tie.

  // Fewer messages win, and then the longer wait.
  [[nodiscard]] std::pair<double, double> tie_break_key(std::size_t s) const {
    return {in_digits(contest_.settings[s].messages, 2), -contest_.settings[s].time_s};
  }

  [[nodiscard]] Numbers holding() const {
    Numbers out = all_;
    std::erase_if(out, [&](std::size_t s) { return !tried_[s].holds; });
    return out;
  }

  // Settings with similar waits share their episodes, so they cost little more than one.
  [[nodiscard]] Numbers batch_around(std::size_t first) const {
    constexpr std::size_t kMostAtOnce = 64;
    constexpr double kSimilar = 3;
    const Contest::Setting& own = contest_.settings[first];
    Numbers batch{first};
    for (const std::size_t s : all_) {
      const Contest::Setting& other = contest_.settings[s];
      if (s != first && !tried_[s].is_done && other.family == own.family &&
          other.time_s <= kSimilar * own.time_s && own.time_s <= kSimilar * other.time_s &&
          batch.size() < kMostAtOnce)
        batch.push_back(s);
    }
    return batch;
  }

  void try_around(std::size_t first, double factor, double most_load = HUGE_VAL) {
    constexpr double kShareOfRest = 0.15;
    Numbers batch = batch_around(first);
    std::vector<sweep::World> worlds = contest_.worlds_of(batch);
    const bool is_possible = obstacle_to_headroom(worlds).empty();
    for (const std::size_t s : batch) tried_[s] = {true, is_possible, is_possible, 0, {}};
    if (!is_possible) return;
    std::vector<Stress> stresses = stresses_in(worlds, question_);
    if (factor == 1 && contest_.is_proved && stresses.size() == worlds.size()) {
      // These are the scenario's own worlds, in which these settings meet the targets.
      for (const std::size_t s : batch) tried_[s].load = contest_.settings[s].rate;
      return;
    }
    std::stable_partition(stresses.begin(), stresses.end(),
                          [&](const Stress& one) { return one == last_failed_; });
    for (const Stress& stress : stresses) {
      try_under(worlds[stress.condition], batch, stress, factor);
      for (const std::size_t s : batch) tried_[s].holds &= tried_[s].load < most_load;
      control_.report(done_ += kShareOfRest * (1 - done_));
      if (std::erase_if(batch, [&](std::size_t s) { return !tried_[s].holds; }) == 0) continue;
      last_failed_ = stress;
      if (batch.empty()) return;
      worlds = contest_.worlds_of(batch);
    }
  }

  void try_under(sweep::World world, const Numbers& batch, const Stress& stress, double factor) {
    const Question question = stress.group ? for_each_node(question_) : question_;
    // Faults that overlap leave no gap, so no setting holds.
    const bool has_gaps = apply_stress(world, stress, factor, question);
    const Rerun how{.rates = wanted_for(question, world.scenario),
                    .times = WhenTimed::if_quiet,
                    .decides_close_rates = contest_.decides_close_rates};
    const sweep::Evaluated found = has_gaps ? rerun(world, question, how, budget_, control_)
                                            : std::unexpected(sweep::Skipped::impossible);
    for (std::size_t i = 0; i < batch.size(); ++i) {
      Tried& own = tried_[batch[i]];
      own.holds = found.has_value();
      own.is_known = found || !has_gaps;
      for (std::size_t t = 0; found && t < question.targets.size(); ++t) {
        const Judgement judged = judge((*found)[i], question, t);
        const scenario::Target& target = question.targets[t];
        const double load = target.is_rate() ? judged.measured.mean.value_or(0) / target.most : 0;
        own.holds = own.holds && judged.verdict == Verdict::met;
        if (load > own.load || !own.holds) own.hardest = stress;
        own.load = std::max(own.load, load);
      }
    }
  }

  const Contest& contest_;
  const Question& question_;
  sweep::Budget& budget_;
  sweep::Control control_;
  Numbers all_;
  std::vector<Tried> tried_;           // by setting, at the latest factor
  std::optional<Stress> last_failed_;  // is tried first, because a failure ends the work
  std::size_t rule_ = 0;
  double done_ = 0;
};

// Continues the search of the first rule, which has found `first`, and takes the chosen rule's
// pick.
void add_picks(const Contest& contest, HeadroomSearch& search, std::size_t first,
               HeadroomChoice& out) {
  out.picks = {first};
  while (out.picks.size() <=
         (contest.has_details ? contest.further_rules.size() : contest.chosen_rule)) {
    search.follow(out.picks.size());
    out.picks.push_back(search.resume_at(out.headroom.has_faults ? out.headroom.asked : 1).value());
  }
  search.follow(contest.chosen_rule);
  for (const std::size_t s : search.all()) {
    const HeadroomSearch::Tried& own = search.tried()[s];
    if (own.is_done && own.is_known) out.tried.emplace_back(s, own.holds);
  }
}

// Continues the search of the choice, so that a setting which lost there cannot hold here.
void add_rivals(const Contest& contest, HeadroomSearch& search, HeadroomChoice& out) {
  std::map<std::size_t, Numbers> contenders;
  for (const std::size_t s : search.all()) contenders[contest.settings[s].contender].push_back(s);
  contenders.erase(contest.settings[out.setting].contender);
  const Headroom& headroom = out.headroom;
  for (const auto& [contender, own] : contenders) {
    search.narrow_to(own);
    std::optional<std::size_t> found;
    if (headroom.factor)
      found = *headroom.factor < headroom.asked
                  ? search.quietest_at(*headroom.factor)
                  : search.resume_at(headroom.has_faults ? headroom.asked : 1);
    const std::size_t setting = found.value_or(search.quietest_as_given());
    out.rivals.emplace_back(setting, found || !headroom.factor          ? RivalHeadroom::same
                                     : search.tried()[setting].is_known ? RivalHeadroom::less
                                                                        : RivalHeadroom::unknown);
  }
}

}  // namespace

void describe_stresses(const std::vector<sweep::World>& worlds, const Question& question,
                       Headroom& headroom) {
  headroom.has_rate_limit = question.limits_rate();
  const bool judges_cluster = std::ranges::any_of(question.targets, &scenario::Target::of_cluster);
  for (const Stress& stress : stresses_in(worlds, question)) {
    headroom.has_groups = headroom.has_groups || (stress.group && !judges_cluster);
    headroom.has_round_trips = headroom.has_round_trips || stress.round_trip != 1;
  }
  for (const sweep::World& world : worlds) {
    headroom.has_faults |= std::ranges::any_of(worsenings_of(world.scenario), &Worsening::recurs);
    add_unchangeable(world.scenario, headroom.unchanged);
    headroom.has_one_offs |= !rare::one_offs_in(world.scenario).empty();
  }
}

bool apply_stress(sweep::World& world, const Stress& stress, double factor,
                  const Question& question) {
  scenario::Scenario& scenario = world.scenario;
  if (stress.group) watch_only(scenario, unlike_groups(scenario)[*stress.group]);
  prepare_rerun(world, question);
  return worsen_faults(scenario, factor) && scale_delays(scenario.world, stress.round_trip);
}

HeadroomChoice choose_with_headroom(const Contest& contest, double asked, const Question& question,
                                    const sweep::Control& control) {
  const random::KeptLaws kept;
  sweep::Budget unlimited;
  HeadroomSearch search(contest, question, unlimited, control);
  HeadroomChoice out{{asked}, contest.best_of(search.all()).front()};
  const std::vector<sweep::World> worlds = contest.worlds_of({out.setting});
  out.headroom.obstacle = obstacle_to_headroom(worlds);
  if (!out.headroom.obstacle.empty()) return out;
  describe_stresses(worlds, question, out.headroom);
  double factor = asked;
  std::optional<std::size_t> found = search.best_at(out.headroom.has_faults ? asked : 1);
  if (found) {
    add_picks(contest, search, *found, out);
    found = out.picks[contest.chosen_rule];
  }
  const std::vector<HeadroomSearch::Tried> as_asked = search.tried();
  if (std::ranges::none_of(as_asked, &HeadroomSearch::Tried::is_known)) {
    out.headroom.obstacle = "the worse world takes too long to simulate";
    return out;
  }
  for (const double less : {9., 8., 7., 6., 5., 4., 3., 2.5, 2., 1.5, 1.25, 1.1, 1.}) {
    if (!found && less < asked && out.headroom.has_faults)
      found = search.quietest_at(factor = less);
  }
  if (found) out.headroom.factor = factor;
  out.setting = found.value_or(search.quietest_as_given());
  out.hardest = as_asked[out.setting].hardest;
  if (contest.has_details) add_rivals(contest, search, out);
  return out;
}

Numbers those_with_headroom(const Contest& contest, double factor, const Question& question,
                            sweep::Budget& budget, const sweep::Control& control) {
  HeadroomSearch search(contest, question, budget, control);
  search.best_at(factor);
  Numbers out = search.all();
  std::erase_if(out,
                [&](auto s) { return !search.tried()[s].is_done || !search.tried()[s].holds; });
  return out;
}

bool is_fragile(const std::vector<sweep::World>& worlds, const Question& question,
                const sweep::Control& control) {
  const Contest alone{{Contest::Setting{}},
                      [&](const Numbers&) { return worlds; },
                      [](const Numbers& left) { return left; }};
  sweep::Budget unlimited;
  HeadroomSearch search(alone, question, unlimited, control.silent());
  return !search.best_at(kUsualHeadroom) && search.tried().front().load > 1;
}

std::size_t count_stresses(const sweep::World& world, const Question& question) {
  return stresses_in({world}, question).size();
}

}  // namespace flatline::conclusion
