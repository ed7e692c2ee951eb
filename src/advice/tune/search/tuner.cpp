// Finds the best setting for a scenario. If the scenario lists all values, the choice is that of
// `sweep`: first by counted false alarms, then by estimated ones if the count proves nothing.
// Otherwise a Narrower searches the values, beginning with a coarse list.

#include "tune/search/tuner.hpp"

#include <algorithm>
#include <memory>
#include <utility>

#include "conclusion/node_groups.hpp"
#include "flatline/base/words.hpp"
#include "flatline/study/dial.hpp"
#include "flatline/study/failure.hpp"
#include "rare/scripted.hpp"
#include "sweep/axes.hpp"
#include "tune/request/prepared.hpp"
#include "tune/search/narrower.hpp"
#include "tune/search/robust_choice.hpp"
#include "tune/trials/swept_grid.hpp"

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
  return joined(never_trusted_names(sweep::world_of_cell(plan, plan.cells - 1), ""), " and ");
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
    out.rests_on_tie = rests_on_tie(out.all[out.chosen]);
    return out;
  }

  // The setting that a sweep names. If its count leaves the verdict open, this takes the estimate
  // where that serves. Nothing if losses decide, or if more than the grid is searched.
  [[nodiscard]] std::optional<Selection> as_swept(const std::shared_ptr<SweptGrid>& counted) const {
    if ((!options_.grid && !counted) || request_.losses || question_.is_beyond())
      return std::nullopt;
    const Space space = whole_space();
    TrialOptions swept = options_;
    std::optional<SweptGrid::Decision> decision;
    for (const auto& grid : {counted, options_.grid}) {
      if (!grid || (decision && !decision->is_open)) continue;
      auto own = grid->decide(request_, question_, space);
      if (decision && own && own->place && is_refuted_by(*counted, space, *own->place)) continue;
      swept.grid = grid;
      decision = std::move(own);
    }
    if (!decision) return std::nullopt;
    const Narrower narrower(request_, question_, swept, space);
    const Place last = last_of(narrower);
    if (!decision->place && !narrower.nearest() && !rare::has_one_offs(request_.base()) &&
        !narrower.found().at(last).never_trusts)
      fail_as_useless(request_);
    const Place place = decision->place.value_or(last);
    Selection out = around(narrower, place);
    out.concluded = decision->standing;
    out.is_counted = swept.grid == counted;
    out.headline = decision->headline;
    out.cautions = decision->cautions;
    out.headroom = decision->headroom;
    out.groups = decision->groups;
    out.incident = decision->incident;
    if (!is_estimated(request_)) return out;
    out.rests_on_tie = rests_on_tie(out.all[out.chosen]);
    const bool has_headroom = request_.base().headroom && decision->standing == Standing::met;
    if (!out.is_counted && !has_headroom) out.unlisted = unlisted_beside(narrower, place);
    return out;
  }

 private:
  [[nodiscard]] Space whole_space() const {
    return space_of(request_, longest_, longest_time(request_, question_));
  }

  // The count has faults that repeat a few times, and the estimate leaves them out.
  [[nodiscard]] bool is_refuted_by(SweptGrid& count, const Space& space, Place place) const {
    const SettingRange& range = space.lines[place.line];
    const Figures counted = count.figures(space.sites[range.setup], range, place.value);
    const Figures estimated = options_.grid->figures(space.sites[range.setup], range, place.value);
    return counted.monthly.lo > estimated.monthly.hi && !estimated.tripped_by.empty();
  }

  [[nodiscard]] Narrower narrower_of(Space space) const {
    return {request_, question_, options_, coarsen(std::move(space), question_, options_)};
  }

  // Whether the setting meets the targets only because a heartbeat that comes exactly at the
  // deadline is in time. That needs a link whose delay never varies.
  [[nodiscard]] bool rests_on_tie(const Shown& one) const {
    const scenario::Scenario& scenario = one.setting.setup->scenario();
    const auto& delay = scenario.world.default_link.delay;
    const auto& dial = one.setting.candidate.dial;
    const Duration* wait = dial ? std::get_if<Duration>(&*dial) : nullptr;
    if (!one.figures.is_swept || question_.standing(one.figures) != Standing::met ||
        wait == nullptr || wait->ns % scenario.push.interval.ns != 0 ||
        scenario.push.jitter_of != protocol::JitterOf::none ||
        (delay && delay->family != random::Family::constant))
      return false;
    TrialOptions off_grid = options_;
    off_grid.grid = nullptr;
    const auto [setup, range] = one.setting.setup_and_range();
    const Figures late = try_out({setup}, {range}, 0, off_grid)[0][0];
    return question_.standing(late, true) == Standing::missed;
  }

  // A value that is not listed, but does notably better than the chosen one.
  [[nodiscard]] std::optional<Shown> unlisted_beside(const Narrower& listed, Place chosen) const {
    constexpr double kNotablyFaster = 0.95;
    constexpr int kLooksBetween = 1;
    const Figures& own = listed.found().at(chosen);
    const bool is_met = question_.standing(own) == Standing::met;
    if (is_met && question_.prefer != Preference::fast) return std::nullopt;
    TuneRequest open = request_;
    open.search_between = true;
    Space space = coarsen(space_of(open, longest_, longest_), question_, options_);
    if (is_met) {
      SettingRange range = space.lines[chosen.line];
      std::erase_if(range.values, [&](const detect::Value& value) {
        return range.listed.size() < 2 || value > range.listed[chosen.value] ||
               (chosen.value > 0 && value < range.listed[chosen.value - 1]);
      });
      space.lines = {std::move(range)};
    }
    // A user who lists one value asks about that value.
    std::erase_if(space.lines, [](const SettingRange& range) { return range.listed.size() < 2; });
    if (space.lines.empty()) return std::nullopt;
    Narrower between(request_, question_, options_, std::move(space));
    between.narrow(kLooksBetween);
    const std::optional<Place> best = between.best();
    if (!best) return std::nullopt;
    const Figures& found = between.found().at(*best);
    if (found.is_swept || (is_met && question_.rank(found) > kNotablyFaster * question_.rank(own)))
      return std::nullopt;
    return shown(between, *best,
                 std::make_shared<const ClusterSetup>(between.setup_of(best->line)));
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
      if (nearest && question_.standing(found->found().at(*nearest)) != Standing::missed)
        undecided.emplace(*found);
      too_long = interval;
      interval = std::get<Duration>(rounder(interval_parameter(), interval / 2).front());
      found.emplace(at(interval));
    }
    if (!found->best() && undecided) return *std::move(undecided);
    while (found->best() && too_long.seconds() > kNear * interval.seconds()) {
      const std::vector<detect::Value> three =
          values_between(interval_parameter(), interval, too_long, 2);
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
      if (!has_passed || question_.standing(out.all[out.chosen].figures) == Standing::met) break;
      out = selection_of(
          at(std::get<Duration>(rounder(interval_parameter(), interval / 100 * percent).front())));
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
      out.cautions = "The nodes of " + never_trusted_by(request_) + " are never trusted.";
      return out;
    }
    // Then people ask how slow a setting would have to be.
    if (!best) narrower.extend(chosen->line);
    std::optional<report::Headroom> headroom;
    if (best && request_.base().headroom && !request_.targets.empty() && !request_.seen &&
        is_estimated(request_))
      headroom = move_to_headroom(request_, question_, options_, narrower, *chosen);
    const Place place = request_.in_detail ? narrower.add_slider_values(*chosen) : *chosen;
    Selection out = around(narrower, place);
    out.headroom = headroom;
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
    const bool is_quiet = question_.standing(found.at(chosen), true) == Standing::met;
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

// Where no setting meets all targets, the longest wait that is quick enough is named.
void take_quick_end(const Question& question, Selection& selection) {
  const auto is_quick = [&](const Figures& one) {
    return !one.always_suspects && question.standing(one, false) == Standing::met;
  };
  const Figures& own = selection.all[selection.chosen].figures;
  if (question.standing(own) != Standing::missed && !question.is_refuted(own)) return;
  if (is_quick(own)) return;
  for (std::size_t i = 0; i < selection.all.size(); ++i) {
    if (!is_quick(selection.all[i].figures)) continue;
    selection.chosen = i;
    // The allowance on the time limit serves only a value that is proved.
    const std::optional<detect::Value>& dial = selection.all[i].setting.candidate.dial;
    if (dial && dial == time_asked(question, *dial)) return;
  }
}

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

Selection best_setting(const TuneRequest& request, const sweep::Plan& given,
                       const Question& question, const TrialOptions& options) {
  const ScenarioSearch search(request, question, options);
  std::optional<Selection> swept = search.as_swept(counted_grid(request, given, options));
  if (swept && (options.grid || swept->concluded != Standing::undecided)) return *std::move(swept);
  Selection out = search.select();
  take_quick_end(question, out);
  // A longer simulation replaces the choice of a sweep only if it decides.
  if (swept && question.standing(out.all[out.chosen].figures) == Standing::undecided)
    return *std::move(swept);
  return out;
}

}  // namespace flatline::study
