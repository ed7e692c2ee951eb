#include "tune/trials/trial.hpp"

#include <algorithm>
#include <cmath>
#include <map>

#include "flatline/study/failure.hpp"
#include "flatline/study/months.hpp"
#include "flatline/tune/standing.hpp"
#include "rare/occurrences/occurrence_tally.hpp"
#include "sim/uncertainty/team_crashes.hpp"
#include "tune/trials/estimated_trial.hpp"
#include "tune/trials/trial_results.hpp"
#include "tune/trials/trial_worlds.hpp"

namespace flatline::study {
namespace {

// So many runs of a world, each of this length.
struct Runs {
  std::uint32_t count = 0;
  Duration length{};
  std::uint64_t times = 1;  // the same again with other draws
};

bool are_none(const std::vector<Runs>& runs) {
  return std::all_of(runs.begin(), runs.end(), [](const Runs& one) { return one.count == 0; });
}

// A tally has room for each run of its world: thousands at once would cost more than the runs.
Runs in_portions(double count, Duration length) {
  constexpr double kPortion = 100;
  const double times = std::ceil(count / kPortion);
  return {static_cast<std::uint32_t>(std::ceil(count / times)), length,
          static_cast<std::uint64_t>(times)};
}

// Worlds of a trial, simulated: first briefly, then for as long as the answer needs.
class Trial {
 public:
  Trial(const std::vector<Site>& sites, const std::vector<Line>& lines, double node_seconds,
        std::uint64_t number, const TrialOptions& options)
      : options_(options) {
    for (const Line& line : lines) found_.emplace_back(line.size());
    for (std::size_t s = 0; s < sites.size(); ++s) {
      intervals_.push_back(sites[s].interval());
      batches_.push_back(batch_at(s, lines));
      if (batches_.back().cells.empty()) continue;
      for (TrialWorld& one : trial_worlds(sites[s], s, lines, node_seconds, number, options))
        worlds_.push_back(std::move(one));
    }
    occurrences_.resize(worlds_.size());
    for (std::size_t w = 0; w < worlds_.size(); ++w) {
      Condition& condition = conditions_[{worlds_[w].site, worlds_[w].condition}];
      (worlds_[w].is_rare() ? condition.rare : condition.lasting).push_back(w);
    }
  }

  void look_briefly() {
    // What is frequent comes first: it tells how soon crashes are noticed, and so which of the rare
    // troubles cannot make anybody err.
    std::vector<Runs> first(worlds_.size()), runs(worlds_.size());
    for (std::size_t w = 0; w < worlds_.size(); ++w) {
      const scenario::Scenario& scenario = worlds_[w].world.scenario;
      (worlds_[w].is_rare() ? runs : first)[w] = {scenario.replications, scenario.duration};
    }
    simulate(first, 0);
    for (const auto& [whose, condition] : conditions_) {
      const TrialResults frequent = measured(condition);
      for (const std::size_t w : condition.rare)
        if (!frequent.may_err(worlds_[w])) runs[w].count = 0;
    }
    simulate(runs, 1);
  }

  [[nodiscard]] bool wants_more() const { return !are_none(still_wanted()); }

  // REQUIRES: look_briefly() came first.
  void look_closely() {
    const std::uint64_t rounds = options_.precision >= kOnlyOverview ? kCoarseRounds : kRounds;
    for (std::uint64_t round = 2; round <= rounds; ++round) {
      const std::vector<Runs> runs = still_wanted();
      if (are_none(runs)) break;
      simulate(runs, round);
    }
    for (std::uint64_t round = 1; round <= kRoundsOfCrashes; ++round) {
      const std::vector<Runs> runs = more_crashes();
      if (are_none(runs)) break;
      simulate(runs, kRounds + round);
    }
  }

  std::vector<std::vector<Figures>> figures() {
    for (auto& line : found_) line.assign(line.size(), std::nullopt);
    for (const auto& [whose, condition] : conditions_) take(whose.first, condition);
    std::vector<std::vector<Figures>> out;
    for (const auto& line : found_) {
      out.emplace_back();
      for (const auto& figures : line) out.back().push_back(*figures);
    }
    return out;
  }

 private:
  // What the hosts of one condition did: sums add up, in whatever order they come.
  struct Condition {
    qos::Tally tally;                  // of everything that is frequent
    std::vector<std::size_t> lasting;  // the worlds behind it
    std::vector<std::size_t> rare;
    Duration simulated{};  // of each run of the former
  };
  static constexpr std::uint64_t kRounds = 5, kCoarseRounds = 3, kRoundsOfCrashes = 3;
  static constexpr std::uint64_t kSeedOfRound = 0xd1b54a32d192ed03ULL;
  static constexpr double kMostCost = 4e7;  // of a round at one site, in heartbeats
  static constexpr double kMostCostOfTeam = 1e8;
  static constexpr double kMostCostOfMany = 1e7;  // members, whose settings all take long
  static constexpr std::size_t kMany = 100;
  static constexpr double kWorthIt = 0.2;  // fewer more would not be worth their beginning

  void simulate(const std::vector<Runs>& runs, std::uint64_t round) {
    std::vector<sweep::World> worlds;
    std::vector<std::size_t> numbers;
    for (std::size_t w = 0; w < worlds_.size(); ++w) {
      const TrialWorld& own = worlds_[w];
      if (runs[w].count == 0) continue;
      for (std::uint64_t again = 0; again < runs[w].times; ++again) {
        numbers.push_back(w);
        sweep::World& world = worlds.emplace_back(own.world);
        world.scenario.replications = runs[w].count;
        world.scenario.duration = runs[w].length;
        world.scenario.seed += (round + (again << 32)) * kSeedOfRound;
        // How soon crashes are noticed is known from the first round.
        world.times_detection = round == 0;
      }
    }
    const sweep::Plan plan = sweep::plan_of(std::move(worlds));
    const auto use = [&](std::size_t, const sweep::World& world, const qos::Tally& tally) {
      // Which world it was tells its first cell.
      std::size_t w = 0;
      while (plan.worlds[w].first_cell != world.first_cell) ++w;
      const TrialWorld& own = worlds_[numbers[w]];
      if (own.is_rare()) {
        occurrences_[numbers[w]].add(tally, runs[numbers[w]].count);
      } else {
        conditions_[{own.site, own.condition}].tally.merge(tally);
      }
    };
    const sweep::Executed done =
        sweep::execute_in_memory(std::span(&plan, 1), use, options_.execute);
    if (done.outcome == sweep::Outcome::interrupted) fail_as_interrupted(options_);
    for (auto& [whose, condition] : conditions_)
      condition.simulated += runs[condition.lasting.front()].length *
                             static_cast<std::int64_t>(runs[condition.lasting.front()].times);
  }

  [[nodiscard]] TrialResults measured(const Condition& condition) const {
    std::vector<RarePart> parts;
    for (const std::size_t w : condition.rare) parts.push_back({&worlds_[w], &occurrences_[w]});
    return {worlds_[condition.lasting.front()], condition.tally, condition.simulated,
            std::move(parts), options_};
  }

  static double most_cost(const scenario::Scenario& scenario) {
    if (!scenario.team) return kMostCost;
    if (scenario.team->members.size() > kMany) return kMostCostOfMany;
    // A sample of many members is larger than most whole teams.
    const auto* members = std::get_if<protocol::MemberlistSettings>(&scenario.watch);
    return members != nullptr && members->out_of > 0 ? kMostCostOfTeam / 2 : kMostCostOfTeam;
  }

  // What the answer still needs.
  [[nodiscard]] std::vector<Runs> still_wanted() const {
    std::vector<Runs> out(worlds_.size());
    for (const auto& [whose, condition] : conditions_) {
      const TrialResults all = measured(condition);
      const std::vector<double> wanted = all.wanted_for(batches_[whose.first]);
      double cost = 0;
      for (std::size_t p = 0; p < wanted.size(); ++p) cost += wanted[p] * all.cost_of_part(p);
      const std::size_t typical =
          condition.rare.empty() ? condition.lasting.front() : condition.rare.front();
      const double most = most_cost(worlds_[typical].world.scenario);
      const double share = std::min(1.0, most / std::max(1.0, cost));
      for (std::size_t p = 0; p < condition.rare.size(); ++p) {
        const std::size_t w = condition.rare[p];
        const double more = share * wanted[p + 1];
        if (more > kWorthIt * occurrences_[w].worlds())
          out[w] = in_portions(more, worlds_[w].lasts);
      }
      lengthen(condition, share * wanted.front(), out);
    }
    return out;
  }

  // Longer runs, not more of them, so that their pieces can be added to those before.
  void lengthen(const Condition& condition, double times, std::vector<Runs>& out) const {
    if (times <= kWorthIt) return;
    for (const std::size_t w : condition.lasting) {
      const TrialWorld& own = worlds_[w];
      out[w] = {own.world.scenario.replications, own.lasts};
      if (own.runs_whole) {
        out[w].times = static_cast<std::uint64_t>(std::ceil(times));
      } else {
        out[w].length = own.longer(times);
      }
    }
  }

  // Only simulated crashes bound the detection time of a team. While a limit on it is undecided,
  // this asks for enough of them, and then for twice as many.
  [[nodiscard]] std::vector<Runs> more_crashes() const {
    std::vector<Runs> out(worlds_.size());
    for (const auto& [whose, condition] : conditions_) {
      const TrialWorld& own = worlds_[condition.lasting.front()];
      double seen = 0, wanted = 0;
      for (const qos::CommonBatch& batch : condition.tally.of_nodes)
        seen += static_cast<double>(batch.span_ns);
      if (!own.world.scenario.team || seen == 0) continue;
      const TrialResults all = measured(condition);
      const Figures found = all.figures(0);  // a team has one setting in each world
      for (std::size_t t = 0; t < found.asked.size(); ++t) {
        const scenario::Target& target = (*options_.targets)[t];
        const qos::Estimate& time = found.asked[t];
        constexpr double kTooSlow = 1.02;  // also with the allowance that a question may grant
        if (target.is_rate() || !time.mean || time.lo > kTooSlow * target.most ||
            standing_of(target, time, std::nullopt) == Standing::met)
          continue;
        wanted = std::max({wanted, 2 * seen, sim::crashes_to_bound(own.world.scenario, target)});
      }
      const double times =
          (wanted / seen - 1) * condition.simulated.seconds() / own.lasts.seconds();
      lengthen(condition, std::min(times, kMostCostOfTeam / all.cost_of_part(0)), out);
    }
    return out;
  }

  void take(std::size_t site, const Condition& condition) {
    const TrialResults all = measured(condition);
    const SettingBatch& batch = batches_[site];
    for (std::size_t c = 0; c < batch.cells.size(); ++c) {
      std::optional<Figures>& figures = found_[batch.origins[c].first][batch.origins[c].second];
      Figures here = all.figures(c);
      here.interval = intervals_[site];
      here.precision = options_.precision;
      figures ? take_worst(*figures, here) : void(figures = here);
    }
  }

  const TrialOptions& options_;
  std::vector<Duration> intervals_;    // by site
  std::vector<SettingBatch> batches_;  // by site
  std::vector<TrialWorld> worlds_;
  std::vector<rare::OccurrenceTally> occurrences_;                       // by world
  std::map<std::pair<std::size_t, std::size_t>, Condition> conditions_;  // by site and condition
  std::vector<std::vector<std::optional<Figures>>> found_;               // by line and setting
};

// Whether a setting errs so often that a brief look has counted its rate well, and that its false
// alarms would take most of the time of a longer one.
bool is_plainly_noisy(const Figures& figures, const TrialOptions& options) {
  constexpr double kOfHeartbeat = 1e-3, kAboveLimit = 2, kTight = 1.5;
  const double least = figures.monthly.lo.value_or(0);
  return least * figures.interval.seconds() > kOfHeartbeat * kMonth &&
         least > kAboveLimit * options.monthly &&
         figures.monthly.hi.value_or(HUGE_VAL) < kTight * least;
}

std::vector<std::vector<Figures>> count_lines(const std::vector<Site>& sites,
                                              const std::vector<Line>& lines, double node_seconds,
                                              std::uint64_t number, const TrialOptions& options) {
  Trial all(sites, lines, node_seconds, number, options);
  all.look_briefly();
  std::vector<std::vector<Figures>> out;
  std::vector<Line> quiet = lines;
  std::vector<Figures*> open;
  bool sheds = false;
  if (std::ranges::any_of(lines, [](const Line& line) { return line.size() > 1; }) &&
      all.wants_more()) {
    out = all.figures();
    for (std::size_t l = 0; l < lines.size(); ++l) {
      // A line keeps its last value, so that it is never empty.
      if (lines[l].dial) quiet[l].values.clear();
      for (std::size_t i = 0; i < lines[l].size(); ++i) {
        const bool is_shed = i + 1 < lines[l].size() && is_plainly_noisy(out[l][i], options);
        sheds = sheds || is_shed;
        if (!is_shed) open.push_back(&out[l][i]);
        if (!is_shed && lines[l].dial) quiet[l].values.push_back(lines[l].values[i]);
      }
    }
  }
  if (!sheds) {
    all.look_closely();
    return all.figures();
  }
  Trial rest(sites, quiet, node_seconds, number, options);
  rest.look_briefly();
  rest.look_closely();
  auto place = open.begin();
  for (std::vector<Figures>& line : rest.figures()) {
    for (Figures& figures : line) **place++ = std::move(figures);
  }
  return out;
}

}  // namespace

void fail_as_interrupted(const TrialOptions& options) {
  fail(kInterrupted, options.execute.together == nullptr
                         ? "interrupted; nothing was saved, the same command starts again"
                         : "interrupted; the same command continues from what is done");
}

void fail_without_state(const scenario::Target& target) {
  fail(kInvalid, "\"" + target.text + "\": no setting has that state here; expected " +
                     (target.state == "dead" ? "detectors with dead_after" : "several monitors"));
}

double worth_of(const qos::Estimate& monthly) {
  if (!monthly.hi || *monthly.hi <= 0) return 0;
  if (!monthly.mean || *monthly.mean <= 0 || !monthly.lo || *monthly.hi <= *monthly.lo)
    return qos::garwood(0, 1).hi / *monthly.hi * kMonth;
  return qos::independent_events(monthly) / *monthly.mean * kMonth;
}

scenario::JudgedSetting Line::setting(std::size_t i) const {
  scenario::JudgedSetting out = judged;
  if (dial) out.setting[*dial] = values[i];
  return out;
}

std::vector<detect::Value> Line::allowed(std::vector<detect::Value> wanted) const {
  if (!where) return wanted;
  scenario::JudgedSetting one = judged;
  std::erase_if(wanted, [&](const detect::Value& value) {
    one.setting[*dial] = value;
    return !where(one);
  });
  return wanted;
}

bool is_one_line(const scenario::JudgedSetting& judged, std::size_t dial,
                 const std::vector<detect::Value>& values) {
  // Who looks now and then, or waits for several heartbeats, is judged by itself.
  if (judged.check_every || judged.guard || judged.trust_after > 1) return false;
  std::vector<detect::Setting> ends(2, judged.setting);
  ends[0][dial] = values.front();
  ends[1][dial] = values.back();
  const auto family = detect::make_family(*judged.info, ends, {seconds(1), nullptr, true});
  return family->lines() == 1 && !family->sloped();
}

bool is_by_occurrence(const std::vector<Site>& sites, const TrialOptions& options) {
  return !options.grid &&
         !std::ranges::all_of(sites, [&](const Site& site) { return can_estimate(site, options); });
}

std::vector<std::vector<Figures>> try_out(const std::vector<Site>& sites,
                                          const std::vector<Line>& lines, double node_seconds,
                                          std::uint64_t number, const TrialOptions& options) {
  if (!is_by_occurrence(sites, options)) return estimate_lines(sites, lines, number, options);
  return count_lines(sites, lines, node_seconds, number, options);
}

}  // namespace flatline::study
