#include "conclusion/steps/unlisted_value.hpp"

#include <algorithm>
#include <cmath>
#include <ranges>
#include <set>

#include "base/budgets.hpp"
#include "base/text.hpp"
#include "conclusion/choice/choosing.hpp"
#include "conclusion/choice/grid_gap.hpp"
#include "conclusion/choice/set_arguments.hpp"
#include "conclusion/choice/shortlist.hpp"
#include "conclusion/grid/grid_counter.hpp"
#include "conclusion/grid/grid_roles.hpp"
#include "conclusion/search/steps_of_rule.hpp"
#include "conclusion/trials/headroom.hpp"
#include "conclusion/trials/rerun.hpp"
#include "conclusion/verdict/judge.hpp"
#include "random/kept_laws.hpp"
#include "scenario/keys.hpp"
#include "scenario/node.hpp"
#include "scenario/write.hpp"
#include "sweep/axes.hpp"
#include "sweep/estimated_plan.hpp"

namespace flatline::conclusion {
namespace {

using NewValues = std::vector<std::pair<const TunedKey*, double>>;

std::size_t cell_of_choice(const Decision& d) {
  return static_cast<std::size_t>(d.choice.best->cell);
}

// Empty unless the choice has a wait.
std::optional<Tunable> tunable_of_choice(const Decision& d, const loading::LoadedScenario& loaded) {
  std::optional<std::size_t> way;
  for (const auto& [axis, value] : assignments_of(*d.plan, cell_of_choice(d))) {
    const std::vector<std::string>& all = axis->axis.values;
    if (axis->is_setting && scenario::is_axis_of_ways(axis->axis.name))
      way = static_cast<std::size_t>(std::ranges::find(all, value) - all.begin());
  }
  for (Tunable& one : tunables_in(loaded, d.grid.facts.entries.is_system)) {
    if (one.wait && one.way == way &&
        one.entry().label == d.grid.detectors[d.choice.best->detector].label)
      return std::move(one);
  }
  return std::nullopt;
}

// The listed values and the new one. Of a long list only its neighbours stay.
std::string axis_with(const TunedKey& key, double value, bool keeps_listed) {
  constexpr std::size_t kLongest = 50;
  std::set<double> values{value};
  if (keeps_listed) values.insert(key.listed.begin(), key.listed.end());
  std::string all, near;
  for (auto one = values.begin(); one != values.end(); ++one) {
    all += "," + key.text(*one);
    if (std::abs(std::distance(values.begin(), one) -
                 std::distance(values.begin(), values.find(value))) <= 1)
      near += "," + key.text(*one);
  }
  return key.axis + "=" + (all.size() > kLongest ? near : all).substr(1);
}

bool can_be_swept(loading::LoadedScenario loaded, const std::vector<std::string>& axes) {
  for (const std::string& axis : axes)
    loaded.document = scenario::with_axis(loaded.document, axis, "").value();
  const auto read = scenario::read_scenario(loaded.document, loaded.folder, loaded.options);
  return read &&
         sweep::make_plan(loaded.document, read.value(), loaded.folder, loaded.options, true);
}

// The choice with other values. It has no figures yet.
FoundValue named_with(const Decision& d, const loading::LoadedScenario& loaded,
                      const NewValues& values) {
  const MeasuredSetting& best = *d.choice.best;
  const std::vector<sweep::ParameterColumn> columns = parameters_of(*d.plan);
  Grid grid = d.grid;
  GridDetector& detector = grid.detectors[best.detector];
  Unlisted out{
      .name = "", .set = set_arguments_of(*d.plan, cell_of_choice(d), {}), .label = detector.label};
  std::string further;  // The keys without a column.
  for (const auto& [key, value] : values) {
    const std::string name = key->place.substr(key->place.rfind('/') + 1);
    const auto column = std::ranges::find_if(columns, [&](const sweep::ParameterColumn& one) {
      return one.axis != nullptr ? one.axis->axis.name == key->axis &&
                                       (one.label.empty() || one.label == detector.label)
                                 : key->place.starts_with("/detectors/") &&
                                       one.label == detector.label && one.name == name;
    });
    const auto p = static_cast<std::size_t>(column - columns.begin());
    const std::string said = key->is_time ? exact_time(value) : key->text(value);
    if (column != columns.end()) {
      grid.values[p][grid.id_of(best, p)] = {format_number(value), value, said};
      if (!std::ranges::contains(detector.named, p)) detector.named.push_back(p);
    } else if (grid.facts.pull && pulling_of(grid, best) != nullptr) {
      Pulling& pull = *grid.facts.pull;
      (key->is_count ? pull.fall : name == "interval" ? pull.interval : pull.wait).text = said;
      if (name == "interval" && !detector.named.empty()) further += ", every " + said;
    } else {
      further +=
          ", " + (scenario::tuning_of(name) == Tunes::interval ? "every" : name) + " " + said;
    }
    const bool is_in_cell =
        column != columns.end() && column->axis != nullptr && !grid.facts.entries.is_system;
    const std::string set = (is_in_cell                         ? column->axis->name_in_cell()
                             : key->axis.starts_with("/watch/") ? key->place
                                                                : key->axis) +
                            "=";
    std::erase_if(*out.set, [&](const std::string& one) { return one.starts_with(set); });
    out.set->push_back(set + key->text(value));
  }
  out.name = setting_name(grid, best) + further;
  out.numbers = numbers_of(grid, best);
  // A protocol may refuse some listed waits at the new interval.
  for (const bool keeps_listed : {true, false}) {
    if (!keeps_listed && can_be_swept(loaded, out.axes)) break;
    out.axes.clear();
    for (const auto& [key, value] : values) {
      if (!keeps_listed || !std::ranges::contains(key->listed, value))
        out.axes.push_back(axis_with(*key, value, keeps_listed));
    }
  }
  return {.named = out, .beside = best.cell};
}

// Whether the rows leave room for a clearly better value.
bool may_improve(const Decision& d) {
  if (!is_proved(d.choice) || (d.robustness.headroom && d.robustness.headroom->is_short()))
    return true;
  if (d.choice.safe) return !d.choice.safe->is_near && !keeps_current(d);
  if (preference_of(d.asked) == Preference::quiet)
    return d.choice.best->rate.mean > negligible_rate(d.grid, d.asked);
  return d.robustness.chosen || gap_beside_choice(d);
}

bool is_clearly_better(const Decision& d, const FoundValue& found) {
  const MeasuredSetting& best = *d.choice.best;
  const bool is_quieter =
      best.rate.mean > std::fmax(negligible_rate(d.grid, d.asked), 0) &&
      (found.rate.has_mean() ? found.rate.mean : found.rate.hi) <= kMuchQuieter * best.rate.mean;
  const Preference prefer = preference_of(d.asked);
  if (prefer == Preference::quiet) return is_quieter;
  return prefer == Preference::safe ? is_quieter || found.time_s < 0.7 * best.time.mean
                                    : found.time_s < 0.9 * best.time.mean;
}

class ValueSearch {
 public:
  ValueSearch(const Decision& d, const Question& question, const loading::LoadedScenario& loaded,
              const Tunable& listed, const sweep::Control& control)
      : d_(d),
        question_(question),
        loaded_(loaded),
        listed_(listed),
        free_(listed),
        pinned_(pinned()),
        probes_(pinned_, budget::kUnlistedValueNs, control) {
    if (question_.prefer == Preference::cheap) question_.prefer = Preference::fast;
    free_.wait->listed.clear();
    if (!free_.interval) return;
    // The scenario's own interval is the smallest change, unless the choice holds at another.
    const std::optional<std::size_t> column = interval_of(d.grid, *d.choice.best);
    if (column && (is_proved(d.choice) ||
                   !std::ranges::contains(free_.interval->listed, free_.interval->own)))
      free_.interval->own = d.grid.value_of(*d.choice.best, *column).number;
    free_.interval->listed.clear();
  }

  std::optional<FoundValue> find() {
    constexpr int kMostTries = 5;
    const FoundLines found = follow_rule(pinned_, free_, !is_proved(d_.choice), probes_, question_);
    const SearchLine& line = found.of_choice();
    const LineSearch search(probes_, question_);
    const Preference prefer = question_.prefer.value_or(Preference::safe);
    std::optional<std::size_t> step = search.step_for(line, prefer);
    if (!step && search.limits_only_time()) step = line.longest;
    if (!step) return std::nullopt;
    const std::size_t last = search.step_for(line, Preference::quiet).value_or(*step);
    // The fastest value keeps away from the edge, since a step must work at its first try.
    if (step == line.shortest && line.tunable->shares_worlds()) step = std::min(*step + 1, last);
    for (int tries = 1; tries <= kMostTries; ++tries) {
      if (std::optional<FoundValue> out = proved(line, *step)) return out;
      if (step == last) break;
      step = tries + 1 == kMostTries
                 ? last
                 : std::clamp(line.at_most(1.15 * line.steps[*step].silence_s), *step + 1, last);
    }
    return std::nullopt;
  }

 private:
  // All other keys that the user lists keep the values of the choice.
  [[nodiscard]] loading::LoadedScenario pinned() const {
    loading::LoadedScenario out = loaded_;
    for (const auto& [axis, value] : assignments_of(*d_.plan, cell_of_choice(d_))) {
      if (!axis->is_setting || scenario::is_axis_of_ways(axis->axis.name)) continue;
      const std::string one = json_of(scenario::list_node({scenario::setting_node(value)}));
      out.document = out.document.with(scenario::child("/sweep", axis->axis.name), one, "").value();
    }
    out.scenario.targets = question_.targets;
    return out;
  }

  std::optional<FoundValue> proved(const SearchLine& line, std::size_t step) {
    const double value = line.steps[step].value;
    NewValues values{{&*listed_.wait, value}};
    const std::optional<std::size_t> column = interval_of(d_.grid, *d_.choice.best);
    if (const auto& key = listed_.interval;
        key && (column || line.interval_s != key->own || (listed_.is_held && key->listed.empty())))
      values.emplace_back(&*key, line.interval_s);
    if (!std::isnan(line.second)) values.emplace_back(&*listed_.second, line.second);
    FoundValue out = named_with(d_, loaded_, values);
    const bool needs_headroom = question_.headroom && is_proved(d_.choice);
    if (out.named.axes.empty() || (needs_headroom && !probes_.has_headroom(line, step, question_)))
      return std::nullopt;
    Question timed = with_usual_aim(question_);
    if (!timed.limits_time()) timed.targets.append_range(given_targets({"365d"}, {}));
    const std::vector<sweep::SettingRows> settings = probes_.rows(line, step, timed);
    for (const sweep::SettingRows& rows : settings) {
      if (judge(rows, question_).verdict != Verdict::met) return std::nullopt;
      add_figures(rows, out);
    }
    if (needs_headroom) {
      Headroom promise{*question_.headroom, "", question_.headroom};
      describe_stresses(worlds_of(d_, *d_.choice.best), question_, promise);
      out.named.headroom = promise.promised();
    }
    return settings.empty() ? std::nullopt : std::optional(out);
  }

  // The worst of all conditions.
  void add_figures(const sweep::SettingRows& rows, FoundValue& out) const {
    const Grid& grid = d_.grid;
    const results::Row& row = row_in_state(rows, grid.state);
    const Estimate rate = row.judged(grid.is_of_cluster ? results::Measure::alarms_of_cluster
                                                        : results::Measure::alarms_of_node);
    const double unit = grid.is_of_cluster ? kOnceAWeek : kOnceAMonth;
    if (!(out.rate.hi > rate.hi * unit))
      out.rate = {rate.mean > 0 ? rate.mean * unit : kAbsent, rate.lo * unit, rate.hi * unit};
    out.time_s =
        std::fmax(out.time_s, row_in_state(rows, grid.time_state).of(grid.time_measure).mean);
    out.messages = std::fmax(out.messages, row.of(results::Measure::messages).mean);
  }

  const Decision& d_;
  Question question_;
  const loading::LoadedScenario& loaded_;
  const Tunable& listed_;
  Tunable free_;
  loading::LoadedScenario pinned_;
  Probes probes_;
};

}  // namespace

MeasuredSetting setting_at(const Decision& d, const FoundValue& value) {
  const MeasuredSetting& beside =
      *std::ranges::find(d.grid.points, value.beside, &MeasuredSetting::cell);
  const std::deque<MeasuredSetting> settings = settings_of(d.grid);
  const auto worst = std::ranges::find_if(
      settings, [&](const MeasuredSetting& one) { return is_same_setting(d.grid, one, beside); });
  MeasuredSetting at = worst == settings.end() ? beside : *worst;
  at.is_listed = false;
  at.named = std::make_shared<const Unlisted>(value.named);
  at.time.set({value.time_s});
  if (!std::isnan(value.messages)) at.messages = value.messages;
  at.rate.set(value.rate);
  at.node_rate.set(value.rate);
  take_worst_groups(d.grid, {settings.begin(), settings.end()}, at);
  if (!is_beyond_record(d.grid, d.asked, d.choice)) at.judged = {};
  // It waits longer than its neighbour, so it need not miss where that does.
  at.judged.verdict = std::min(at.judged.verdict, Verdict::beyond_evidence);
  at.always_suspects = at.never_trusts = false;
  // Its bound must not read as "none seen" where its neighbour had false alarms.
  at.is_estimated = d.grid.is_estimated || (beside.rate.has_mean() && !at.rate.has_mean());
  // It was measured only in the state of the curves.
  for (const auto& [figure, limit] : std::views::zip(at.by_limit, d.asked.limits))
    figure = {is_shown_limit(d.grid, limit) ? (limit.is_rate() ? at.rate : at.time) : Figure{}};
  return at;
}

// A fixed timeout detects a crash later by just as much as it is longer, and errs no more often. So
// this needs no simulation.
std::optional<MeasuredSetting> longest_wait(const Decision& c) {
  const Grid& grid = c.grid;
  if (!c.choice.best || !is_beyond_record(grid, c.asked, c.choice) || !c.can_be_rerun() ||
      c.asked.has_further_limits() || !where_of(*c.plan).empty())
    return std::nullopt;
  const MeasuredSetting& best = *c.choice.best;
  const GridDetector& detector = grid.detectors[best.detector];
  if (detector.kind != "fixed_timeout" || !detector.dial ||
      grid.table.parameters[*detector.dial].name != "timeout")
    return std::nullopt;
  const double own = grid.value_of(best, *detector.dial).number;
  const double spare = time_limit(grid, c.asked) - std::fmax(best.time.mean, best.time.hi);
  if (!(spare > 0)) return std::nullopt;
  const double value = rounded_down(own + spare);
  if (value <= own) return std::nullopt;
  const loading::LoadedScenario loaded = loading::scenario_of(*c.plan);
  const std::optional<Tunable> of = tunable_of_choice(c, loaded);
  if (!of) return std::nullopt;
  FoundValue found = named_with(c, loaded, {{&*of->wait, value}});
  found.time_s = best.time.mean + value - own;
  found.rate = best.rate.numbers();  // It may be lower.
  return setting_at(c, found);
}

UnlistedValues unlisted_values(const Decision& d, const Question& question,
                               const sweep::Control& control) {
  // A product has names and units of its own, and `tune` knows which values it takes.
  if (!d.choice.best || d.keeps_unlisted || !d.can_be_rerun() || d.grid.facts.is_run ||
      d.input.survives || d.plan->base.evidence || !may_improve(d))
    return {};
  // A bare count is meant to be quick, so it gets a search only if every setting is too slow.
  // Nor can a value beside the listed ones tell what a missing estimate leaves open.
  if ((declines_estimate(*d.plan) ||
       (!has_estimate(*d.plan) && d.choice.ground != Ground::nearest)) &&
      std::ranges::any_of(d.grid.points, &MeasuredSetting::is_fast_enough))
    return {};
  const random::KeptLaws kept;
  const loading::LoadedScenario loaded = loading::scenario_of(*d.plan);
  const std::optional<Tunable> of = tunable_of_choice(d, loaded);
  const bool is_proved = conclusion::is_proved(d.choice);
  if (!of || (is_proved && of->wait->listed.empty()) ||
      std::ranges::contains(d.plan->chosen, scenario::child("/sweep", of->wait->axis)))
    return {};
  const std::optional<FoundValue> found = ValueSearch(d, question, loaded, *of, control).find();
  if (!found || !is_proved) return {found, {}};
  if (d.robustness.headroom && d.robustness.headroom->is_short()) return {{}, found};
  if (!is_clearly_better(d, *found)) return {};
  return question.limits_rate() ? UnlistedValues{found, {}} : UnlistedValues{{}, found};
}

}  // namespace flatline::conclusion
