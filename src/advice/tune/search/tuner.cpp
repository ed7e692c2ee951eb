// Finds the best setting for a scenario. If the scenario lists all values, the choice is that of
// `sweep`. Otherwise a Narrower searches the values, beginning with a coarse list.

#include "tune/search/tuner.hpp"

#include <algorithm>
#include <memory>
#include <utility>

#include "base/failure.hpp"
#include "base/words.hpp"
#include "conclusion/trials/node_groups.hpp"
#include "rare/scripted.hpp"
#include "sweep/axes.hpp"
#include "sweep/dial.hpp"
#include "tune/request/prepared.hpp"
#include "tune/search/narrower.hpp"
#include "tune/search/robust_choice.hpp"

namespace flatline::study {
namespace {

// Beyond the time that is allowed, so that the limit lies between two values.
Duration reach_of_search(const TuneRequest& request, const Question& question) {
  const Duration longest = longest_time(request, question);
  return longest + longest / 4;
}

// Leaves each range a few values that people would type, and those that the scenario has.
Space coarsen(Space space, const Question& question, const TrialOptions& options) {
  constexpr std::size_t kCoarseValues = 30;
  for (SettingRange& range : space.lines) {
    if (!range.dial || range.given) continue;
    const detect::ParameterInfo& dial = range.judged.info->parameters[*range.dial];
    std::vector<detect::Value> values = rounded_values(range, kCoarseValues);
    const detect::Value last = values.back();
    if (const auto time = time_asked(question, last); time && !detect::check_value(dial, *time))
      values.push_back(*time);
    range.values = range.listed;
    for (std::size_t i = 0; i < range.values.size(); ++i) {
      const bool is_swept = options.grid && options.grid->has(space.sites[range.setup], range, i);
      if (is_swept || range.values[i] < last) values.push_back(range.values[i]);
    }
    range.values = range.allowed(ascending(std::move(values)));
  }
  return space;
}

detect::ParameterInfo interval_parameter() {
  detect::ParameterInfo out;
  out.type = detect::ParameterType::duration;
  return out;
}

Place last_of(const Narrower& narrower) {
  const std::vector<SettingRange>& ranges = narrower.found().ranges;
  return {ranges.size() - 1, ranges.back().size() - 1};
}

// The names of the groups that even the last setting never trusts.
std::string never_trusted_by(const TuneRequest& request) {
  const sweep::Plan& plan = request.plans.front();
  return joined(conclusion::never_trusted_names(sweep::world_of_cell(plan, plan.cells - 1), ""),
                " and ");
}

// Where no setting meets all targets, the longest wait that is quick enough is named.
void take_quick_end(const Question& question, Selection& selection) {
  const auto is_quick = [&](const Figures& one) {
    return !one.always_suspects && question.standing(one, false) == Verdict::met;
  };
  const Figures& own = selection.all[selection.chosen].figures;
  if (question.standing(own) != Verdict::missed && !question.is_refuted(own)) return;
  if (is_quick(own)) return;
  for (std::size_t i = 0; i < selection.all.size(); ++i) {
    if (is_quick(selection.all[i].figures)) selection.chosen = i;
  }
}

class ScenarioSearch {
 public:
  ScenarioSearch(const TuneRequest& request, const Question& question, const TrialOptions& options)
      : request_(request),
        question_(question),
        options_(options),
        longest_(reach_of_search(request, question)) {}

  [[nodiscard]] Selection select() const {
    const bool is_cheap = request_.search_interval && question_.prefer == Preference::cheap &&
                          !sweeps_interval(request_, sites_of(request_));
    Selection out = is_cheap ? cheapest() : selection_of(narrower_of(whole_space()));
    take_quick_end(question_, out);
    return out;
  }

  // The setting that a sweep names. Nothing if losses decide, or if more than the grid is searched.
  [[nodiscard]] std::optional<Selection> as_swept() const {
    if (!options_.grid || request_.losses) return std::nullopt;
    const Space space = whole_space();
    std::optional<SweepChoice> choice = options_.grid->choose(request_, space);
    if (!choice) return std::nullopt;
    const Narrower narrower(request_, question_, options_, space);
    const Place last = last_of(narrower);
    if (!choice->place && !narrower.nearest() && !rare::has_one_offs(request_.base()) &&
        !narrower.found().at(last).never_trusts)
      fail_as_useless(request_);
    Selection out = around(narrower, choice->place.value_or(last));
    out.is_swept = true;
    out.told = *std::move(choice);
    return out;
  }

 private:
  [[nodiscard]] Space whole_space() const {
    return space_of(request_, longest_, longest_time(request_, question_));
  }

  [[nodiscard]] Narrower narrower_of(Space space) const {
    return {request_, question_, options_, coarsen(std::move(space), question_, options_)};
  }

  // Looks only until a setting meets the targets at this interval, or none can.
  [[nodiscard]] Narrower at(Duration interval) const {
    Narrower out = narrower_of(space_at(request_, longest_, interval));
    while (!out.best() && out.has_hope() && out.narrow(1)) continue;
    return out;
  }

  // Shorter intervals meet the targets more easily. So this halves the interval until one does, and
  // then bisects. If none does, it gives the longest undecided interval, or else the shortest.
  [[nodiscard]] Narrower at_longest_interval() const {
    constexpr double kNear = 1.01, kShortestShare = 256;
    Duration too_long = longest_time(request_, question_), interval = too_long;
    const double shortest_s = std::max(too_long.seconds() / kShortestShare, 1e-6);
    std::optional<Narrower> found(at(interval)), undecided;
    while (!found->best() && interval.seconds() > shortest_s) {
      const std::optional<Place> nearest = undecided ? std::nullopt : found->nearest();
      if (nearest && question_.standing(found->found().at(*nearest)) != Verdict::missed)
        undecided.emplace(*found);
      too_long = interval;
      interval = std::get<Duration>(sweep::rounder(interval_parameter(), interval / 2).front());
      found.emplace(at(interval));
    }
    if (!found->best() && undecided) return *std::move(undecided);
    while (found->best() && too_long.seconds() > kNear * interval.seconds()) {
      const std::vector<detect::Value> three =
          sweep::values_between(interval_parameter(), interval, too_long, 2);
      if (three.size() < 3) break;
      const Duration middle = std::get<Duration>(three[1]);
      Narrower here = at(middle);
      (here.best() ? interval : too_long) = middle;
      if (here.best()) found.emplace(std::move(here));
    }
    return *std::move(found);
  }

  // The longest interval only just meets the targets, so further looks may not confirm it. Then a
  // slightly shorter one is tried.
  [[nodiscard]] Selection cheapest() const {
    Narrower longest = at_longest_interval();
    const bool has_passed = longest.best().has_value();
    const Duration interval = longest.setup_of(0).interval();
    Selection out = selection_of(std::move(longest));
    for (const std::int64_t percent : {97, 92, 80}) {
      if (!has_passed || question_.standing(out.all[out.chosen].figures) == Verdict::met) break;
      out = selection_of(at(std::get<Duration>(
          sweep::rounder(interval_parameter(), interval / 100 * percent).front())));
    }
    return out;
  }

  [[nodiscard]] Selection selection_of(Narrower narrower) const {
    narrower.narrow(Narrower::kAllLooks);
    const std::optional<Place> best = narrower.best();
    std::optional<Place> chosen = best ? best : narrower.nearest();
    if (!chosen) {
      if (!narrower.found().at(last_of(narrower)).never_trusts) fail_as_useless(request_);
      Selection out = around(narrower, last_of(narrower));
      out.told.cautions = "The nodes of " + never_trusted_by(request_) + " are never trusted.";
      return out;
    }
    // Then people ask how slow a setting would have to be.
    if (!best) narrower.extend(chosen->line);
    std::optional<conclusion::Headroom> headroom;
    if (best && !request_.targets.empty() && !request_.seen && is_estimated(request_)) {
      chosen = proved_by_run(request_, question_, options_, narrower, *chosen);
      if (request_.base().headroom)
        headroom = move_to_headroom(request_, question_, options_, narrower, *chosen);
    }
    const Place place = request_.in_detail ? narrower.add_slider_values(*chosen) : *chosen;
    Selection out = around(narrower, place);
    out.told.headroom = headroom;
    return out;
  }

  [[nodiscard]] Shown shown(const Narrower& narrower, Place place,
                            std::shared_ptr<const ClusterSetup> setup) const {
    const SettingRange& range = narrower.found().ranges[place.line];
    return {trial_setting(request_, std::move(setup), range, range.setting(place.value)),
            narrower.found().at(place)};
  }

  // The chosen setting among its neighbours.
  [[nodiscard]] Selection around(const Narrower& narrower, Place chosen) const {
    constexpr double kBeside = 2, kOnPage = 7;
    const Found& found = narrower.found();
    const SettingRange& range = found.ranges[chosen.line];
    if (range.size() == 1) return among_other_ranges(narrower, chosen);
    const auto setup = std::make_shared<const ClusterSetup>(narrower.setup_of(chosen.line));
    const bool is_quiet = question_.standing(found.at(chosen), true) == Verdict::met;
    Selection out;
    out.is_listed = range.given;
    for (std::size_t i = 0; i < range.size(); ++i) {
      const double ratio =
          detection_p99_s(found.figures[chosen.line][i]) / detection_p99_s(found.at(chosen));
      const double apart = std::max(ratio, 1 / ratio);
      if (is_quiet && !range.given && apart > kOnPage) continue;
      if (i == chosen.value) out.chosen = out.all.size();
      out.all.push_back(shown(narrower, {chosen.line, i}, setup));
      out.all.back().is_beside =
          range.given || (apart <= kBeside && narrower.is_coarse({chosen.line, i}));
    }
    return out;
  }

  // A setting without neighbours in its range stands among the single settings of its detector,
  // such as those of an axis `fall`.
  [[nodiscard]] Selection among_other_ranges(const Narrower& narrower, Place chosen) const {
    constexpr std::size_t kEachSide = 12;
    const Found& found = narrower.found();
    std::vector<std::size_t> ranges;
    for (std::size_t l = 0; l < found.ranges.size(); ++l) {
      if (found.figures[l].size() == 1 &&
          found.ranges[l].detector == found.ranges[chosen.line].detector)
        ranges.push_back(l);
    }
    std::ranges::stable_sort(ranges, {}, [&](std::size_t l) {
      return detection_p99_s(found.at({l, 0}));
    });
    const auto at =
        static_cast<std::size_t>(std::ranges::find(ranges, chosen.line) - ranges.begin());
    Selection out;
    out.chosen = std::min(at, kEachSide);
    for (std::size_t i = at - out.chosen; i < std::min(ranges.size(), at + kEachSide + 1); ++i)
      out.all.push_back(shown(narrower, {ranges[i], 0},
                              std::make_shared<const ClusterSetup>(narrower.setup_of(ranges[i]))));
    return out;
  }

  const TuneRequest& request_;
  const Question& question_;
  const TrialOptions& options_;
  Duration longest_;
};

}  // namespace

Duration longest_time(const TuneRequest& request, const Question& question) {
  std::optional<double> within;
  for (const Asked& asked : question.asked) {
    const double most = asked.wished;
    if (!asked.target.is_rate() && asked.decides) within = std::min(within.value_or(most), most);
  }
  constexpr double kThreeYears = 1e8;
  if (within) return Duration{static_cast<std::int64_t>(std::min(*within, kThreeYears) * 1e9)};
  return std::min(kLongestTime / 8, std::max(request.base().push.interval * 1000, minutes(10)));
}

void fail_as_useless(const TuneRequest& request) {
  if (const std::string names = never_trusted_by(request); !names.empty())
    fail(kInvalid, "the nodes of " + names +
                       " are never trusted, even without faults; expected links that let their "
                       "messages through in time");
  fail(kInvalid,
       "every setting that was tried suspects healthy nodes too often; expected a link that "
       "lets more heartbeats through, or longer times allowed by --within");
}

Selection best_setting(const TuneRequest& request, const Question& question,
                       const TrialOptions& options) {
  const ScenarioSearch search(request, question, options);
  if (std::optional<Selection> swept = search.as_swept()) return *std::move(swept);
  Selection out = search.select();
  Question recurring = question;
  recurring.counts_one_offs = false;
  const Figures& own = out.all[out.chosen].figures;
  // If no setting in time outlasts a one-off fault, the best one apart from that fault is named.
  const bool is_tripped = !own.tripped_by.empty() && question.standing(own) == Verdict::missed;
  return is_tripped ? ScenarioSearch(request, recurring, options).select() : out;
}

}  // namespace flatline::study
