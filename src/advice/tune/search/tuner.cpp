#include "tune/search/tuner.hpp"

#include <algorithm>
#include <format>
#include <ranges>

#include "base/failure.hpp"
#include "base/shell.hpp"
#include "base/text.hpp"
#include "base/words.hpp"
#include "conclusion/answer.hpp"
#include "conclusion/choice/choosing.hpp"
#include "conclusion/choice/shortlist.hpp"
#include "conclusion/grid/grid_roles.hpp"
#include "conclusion/search/search.hpp"
#include "conclusion/search/tunables.hpp"
#include "conclusion/steps/next_step.hpp"
#include "conclusion/trials/node_groups.hpp"
#include "loading/completion.hpp"
#include "loading/question_plan.hpp"
#include "rare/estimate.hpp"
#include "rare/scripted.hpp"
#include "report/charts/lost_time_chart.hpp"
#include "report/text/conclusion_notes.hpp"
#include "report/text/conclusion_words.hpp"
#include "report/text/cost_words.hpp"
#include "report/text/group_words.hpp"
#include "report/text/one_off_words.hpp"
#include "report/text/verdict_words.hpp"
#include "scenario/axis.hpp"
#include "sweep/axes.hpp"
#include "sweep/dial.hpp"
#include "sweep/estimated_plan.hpp"
#include "tune/search/opened.hpp"
#include "tune/settings/space.hpp"
#include "tune/trials/cell_figures.hpp"

namespace flatline::study {
namespace {

using conclusion::MeasuredSetting;

// The names of the groups that even the last setting never trusts.
std::string never_trusted_by(const TuneRequest& request) {
  const sweep::Plan& plan = request.plans.front();
  const std::vector<std::string> names =
      conclusion::never_trusted_names(sweep::world_of_cell(plan, plan.cells - 1), "");
  return names.empty() ? "" : report::nodes_of_groups(names);
}

// The unlisted value of a sweep, or else its next step, with the options of `tune`.
std::string step_of(const conclusion::Conclusion& c) {
  using Step = conclusion::NextStep::Kind;
  if (const std::optional<MeasuredSetting>& value = c.unlisted()) {
    const char* gain = c.next && c.next->kind == Step::headroom_value ? "has the headroom"
                       : value->time.mean < c.choice.best->time.mean  ? "is faster"
                                                                      : "is quieter";
    std::string out = is_proved(c.choice)
                          ? std::format("{} is not listed, but meets your targets too, and {}. ",
                                        report::capital(value->named->name), gain)
                          : "";
    return out + "To list that value, add " + shell_words(axis_options(*value));
  }
  if (c.next && c.next->kind == Step::estimate)
    return "To estimate rarer false alarms, add  --set down_to=" + c.next->add.back();
  if (c.next && c.next->kind == Step::longer_run)
    return "A longer run can tell more:  --set " + c.next->add.back();
  return "";
}

bool is_fully_listed(const loading::LoadedScenario& loaded) {
  return std::ranges::all_of(conclusion::tunables_in(loaded, false), [](const auto& one) {
    return !one.wait || !one.wait->listed.empty();
  });
}

sweep::Plan searched_plan(const TuneRequest& request, const sweep::Plan& given,
                          const Question& question) {
  loading::LoadedScenario loaded = loading::scenario_of(given);
  loaded.scenario.targets = request.targets;
  loaded.scenario.prefer = request.prefer;
  loaded.scenario.costs = question.costs;
  loaded = opened(std::move(loaded), request);
  // A fitted model is searched by the limits that its record can prove.
  loaded.scenario.targets.clear();
  for (const Asked& asked : question.asked) {
    if (asked.decides) loaded.scenario.targets.push_back(asked.target);
  }
  const bool frees_interval = request.search_interval || !given.chosen.empty();
  // Where false alarms can only be counted, a free value gets as long a run as it needs.
  if (given.chosen.empty() && !is_fully_listed(loaded) && !declines_estimate(given) &&
      !rare::obstacle_in(given.base).empty() &&
      std::ranges::all_of(question.asked, &Asked::decides))
    loading::choose_duration(loaded);
  if (request.on_look) request.on_look("searching");
  loaded = conclusion::with_searched_axes(
      loaded, {.may_change_interval = frees_interval, .has_curves = frees_interval},
      request.execute.silent());
  loaded.scenario.targets = request.targets;
  return loading::plan_for(loaded, true);
}

// Turns the settings of a measured table into those of `tune`.
class TableSettings {
 public:
  // `points` have the lost times, if there are any.
  TableSettings(const TuneRequest& request, const conclusion::MeasuredTable& table,
                const auto& points, const TrialOptions& options)
      : request_(request), plan_(*table.plan), options_(options) {
    request_.plans = {plan_};
    for (ClusterSetup& one : sites_of(request_))
      setups_.push_back(std::make_shared<const ClusterSetup>(std::move(one)));
    const std::vector<Figures> all = figures_in(*table.rows, plan_, options);
    for (const results::Row& row : table.rows->rows) {
      const auto cell = static_cast<std::size_t>(row.cell);
      if (!figures_.contains(cell)) figures_.emplace(cell, all[figures_.size()]);
    }
    for (auto&& [figures, point] : std::views::zip(figures_ | std::views::values, points))
      figures.lost = point.lost;
  }

  [[nodiscard]] std::vector<std::size_t> cells() const {
    return figures_ | std::views::keys | std::ranges::to<std::vector>();
  }

  // `cells` are those of one setting, under each condition.
  [[nodiscard]] Shown shown(const std::vector<std::size_t>& cells) const {
    const sweep::World world = world_of_cell(plan_, cells.front());
    const sweep::Cell& cell = world.cells.front();
    const Chosen chosen = chosen_in(plan_, cell.values.empty() ? world.values : cell.values);
    const auto setup =
        std::ranges::find(setups_, chosen, [](const auto& one) { return one->chosen; });
    if (setup == setups_.end() || (*setup)->worlds.size() != cells.size())
      fail_without_common_setting(plan_);
    const SettingRange range{0, cell.detector, cell.judged, sweep::dial_of(*cell.judged.info), {}};
    Shown out{trial_setting(request_, *setup, range, cell.judged), {}};
    std::vector<Figures> each;
    for (const std::size_t own : cells) {
      std::string name;
      for (const auto& [axis, value] : sweep::assignments_of(plan_, own)) {
        if (!axis->is_setting) name += (name.empty() ? "" : ", ") + axis->axis.name + "=" + value;
      }
      out.by_condition[name] = each.emplace_back(figures_.at(own));
    }
    out.figures = under_all_conditions(**setup, each, options_);
    out.figures.is_swept = true;
    out.figures.lost = each.front().lost;
    for (const Figures& one : each) out.figures.lost = worse_of(out.figures.lost, one.lost);
    return out;
  }

 private:
  TuneRequest request_;
  const sweep::Plan& plan_;
  const TrialOptions& options_;
  std::vector<std::shared_ptr<const ClusterSetup>> setups_;
  std::map<std::size_t, Figures> figures_;  // by cell
};

// The settings on the line of one, or else those of its detector, from the fastest on.
std::vector<MeasuredSetting> settings_beside(const conclusion::Grid& grid,
                                             const MeasuredSetting& own) {
  std::vector<MeasuredSetting> out = settings_on_line(grid, own);
  if (out.size() > 1) return out;
  out.clear();
  std::ranges::copy_if(settings_of(grid), std::back_inserter(out),
                       [&](const MeasuredSetting& one) { return one.detector == own.detector; });
  std::ranges::stable_sort(out, conclusion::is_sooner);
  return out;
}

// The slider of a page has evenly spaced values, from what is too fast to what nobody would take.
void add_slider_values(const TuneRequest& request, const TrialOptions& options, Selection& out) {
  constexpr std::size_t kStops = 150, kCostlyStops = 24;
  constexpr double kReach = 2.5;
  const TrialSetting chosen = out.all[out.chosen].setting;
  SettingRange range = *chosen.range;
  const auto value_of = [](const Shown& one) { return one.setting.candidate.dial; };
  if (!range.dial) return;
  const detect::ParameterInfo& dial = range.judged.info->parameters[*range.dial];
  const std::vector<detect::Value> far =
      sweep::values_around(dial, range.values.front(), kReach, 2);
  range.each_costs = !costs_as_one_value(range.judged, *range.dial, far);
  range.values =
      sweep::even_values(dial, far.front(), far.back(), range.each_costs ? kCostlyStops : kStops);
  std::erase_if(range.values, [&](const detect::Value& stop) {
    return std::ranges::contains(out.all, stop, value_of);
  });
  if (range.values.empty() || !std::ranges::is_sorted(out.all, {}, value_of)) return;
  const std::vector<Figures> figures = try_out({*chosen.setup}, {range}, 0, options).front();
  for (std::size_t i = 0; i < range.size(); ++i)
    out.all.push_back(
        {trial_setting(request, chosen.setup, range, range.setting(i)), figures[i], false});
  std::ranges::stable_sort(out.all, {}, value_of);
  out.chosen = static_cast<std::size_t>(
      std::ranges::find(out.all, chosen.candidate.dial, value_of) - out.all.begin());
}

// The plan of a current setting has no axes, but the answer names its values of all listed keys.
void add_own_values(const MeasuredSetting& current, Shown& out) {
  auto& setting = out.setting.candidate.setting;
  for (const std::string& pair : current.named->set.value_or(std::vector<std::string>())) {
    const std::string key = pair.substr(0, pair.find('='));
    if (!std::ranges::contains(setting | std::views::keys, key.substr(key.find_last_of("./") + 1)))
      setting.emplace_back(key, pair.substr(key.size() + 1));
  }
}

// With `has_now`, the current setting is another than the scenario's.
void take_conclusion(const conclusion::Conclusion& c, bool has_now, Selection& out) {
  out.is_swept = true;
  if (!c.chosen()) {
    out.cautions = report::verdict_sentences(c);
    return;
  }
  std::vector cautions{c.keeps_unlisted ? "" : report::outlasting_sentences(c),
                       report::never_trusted_sentence(c), report::two_holders_sentence(c)};
  std::erase(cautions, "");
  out.cautions = joined_by(cautions, " ");
  const Verdict own = c.chosen()->judged.verdict;
  out.standing = own == Verdict::met && !is_proved(c) ? Verdict::missed : own;
  // Where a record proves nothing, tune's own headline says so.
  if (own != Verdict::beyond_evidence) out.headline = report::opening_sentences(c);
  if (c.choice.is_by_costs) {
    report::ConclusionWords words;
    report::add_lost_time(c, !has_now, words);
    out.on_costs = {words.answer.text(), words.room.text(), words.cautions.text()};
    std::erase(out.on_costs, "");
    out.cost_chart = report::lost_time_chart(c);
  }
  out.step = step_of(c);
  std::tie(out.headroom, out.groups, out.incident) =
      std::tie(c.robustness.headroom, c.caveats.groups, c.caveats.incident);
}

conclusion::Conclusion concluded(const TuneRequest& request, const TrialOptions& options) {
  const sweep::Plan& plan = request.plans.front();
  if (request.on_look) request.on_look("simulating the settings");
  const sweep::Control control = request.execute.silent();
  conclusion::Conclusion c = with_unlisted_values(
      conclusion::answer(conclusion::table_of_rows(plan, rows_of_plan(plan, options)),
                         conclusion::question_for(plan.base, true), control),
      control);
  if (control.is_stopped()) fail(kInterrupted, "interrupted; nothing was saved");
  return c;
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
    fail(kInvalid, names +
                       " are never trusted, even without faults; expected links that let their "
                       "messages through in time");
  fail(kInvalid,
       "every setting that was tried suspects healthy nodes too often; expected a link that "
       "lets more heartbeats through, or longer times allowed by --within");
}

bool can_be_swept(const TuneRequest& request) {
  return !request.system && !request.seen && request.survives.empty() &&
         request.plans.size() == 1 && request.origin.files.empty() && !request.record;
}

Selection swept_setting(TuneRequest& request, const sweep::Plan& given, const Question& question,
                        const TrialOptions& options) {
  request.plans.front() = searched_plan(request, given, question);
  const conclusion::Conclusion c = concluded(request, options);
  const std::deque<MeasuredSetting> settings = settings_of(c.grid);
  if (settings.empty()) fail_without_common_setting(request.plans.front());
  const TableSettings table(request, c.input, c.grid.points, options);
  if (!c.chosen() && !rare::has_one_offs(request.base()) && !settings.back().never_trusts)
    fail_as_useless(request);

  const MeasuredSetting listed = c.choice.best.value_or(settings.back());
  Selection out;
  const auto dial = c.grid.detectors[listed.detector].dial;
  const sweep::PlacedAxis* const axis = dial ? parameters_of(*c.input.plan)[*dial].axis : nullptr;
  out.is_listed = axis != nullptr && std::ranges::contains(given.base.sweep.axes, axis->axis.name,
                                                           &scenario::Axis::name);
  for (const MeasuredSetting& one : settings_beside(c.grid, listed)) {
    if (is_same_setting(c.grid, one, listed)) out.chosen = out.all.size();
    out.all.push_back(table.shown(cells_of_setting(c.grid, one)));
  }
  if (c.keeps_unlisted) {
    const TableSettings own(request, *c.current->table, c.current->points, options);
    const auto slower = std::ranges::find_if(out.all, [&](const Shown& one) {
      return one.figures.detection_p99.mean > c.chosen()->p99_s;
    });
    out.chosen = static_cast<std::size_t>(slower - out.all.begin());
    add_own_values(*c.chosen(), *out.all.insert(slower, own.shown(own.cells())));
  }
  if (request.in_detail && !out.is_listed && given.base.sweep.where.empty())
    add_slider_values(request, options, out);
  take_conclusion(c, !request.now.empty(), out);
  return out;
}

}  // namespace flatline::study
