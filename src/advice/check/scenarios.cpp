// The verdict on each scenario that was named, and its screen. The figures and the cautions are
// those of the scenario's conclusion.

#include <algorithm>
#include <cmath>
#include <filesystem>
#include <format>
#include <set>
#include <tuple>

#include "base/failure.hpp"
#include "base/rates.hpp"
#include "base/shell.hpp"
#include "base/words.hpp"
#include "check/gate.hpp"
#include "check/words.hpp"
#include "loading/edits.hpp"
#include "loading/loading.hpp"
#include "report/text/alarm_words.hpp"
#include "report/text/conclusion_words.hpp"
#include "report/text/verdict_words.hpp"
#include "scenario/axis_places.hpp"
#include "scenario/target_words.hpp"

namespace flatline::study {
namespace {

// The figures of a setting that cannot work say nothing.
qos::Estimate known_part(const ScenarioFigure& figure) {
  return std::isinf(figure.excess) ? qos::Estimate{} : figure.measured;
}

// The figure under the same condition. A new condition is held against the worst earlier one.
const ScenarioFigure* earlier_figure(const CurrentSetting& before, const ScenarioFigure& now) {
  const auto best = std::ranges::max_element(before.figures, {}, [&](const ScenarioFigure& one) {
    return std::tuple(one.target == now.target, one.condition == now.condition, one.verdict,
                      one.excess);
  });
  return best == before.figures.end() ? nullptr : &*best;
}

// A worst group that stays as it is hides the other nodes. Fewer quiet nodes raise the average too,
// but not the sum.
bool is_worse_on_average(const ScenarioFigure& before, const ScenarioFigure& now) {
  return now.recurring == Verdict::missed && now.of_node.mean && now.of_all.mean &&
         change_of(before.of_node, now.of_node, true) == Change::worse &&
         change_of(before.of_all, now.of_all, true) == Change::worse;
}

Change change_in(const ScenarioFigure& before, const ScenarioFigure& now, bool is_rate) {
  if (now.trips > before.trips || now.verdict > before.verdict) return Change::worse;
  if (is_worse_on_average(before, now)) return Change::worse;
  if (now.recurring == Verdict::met) return Change::no_worse;
  const Change change = change_of(known_part(before), known_part(now), is_rate);
  // A few false alarms, or none, cannot show a difference.
  const bool is_blind = is_rate && now.recurring != Verdict::missed &&
                        now.measured.hi.value_or(HUGE_VAL) >= 2 * now.measured.lo.value_or(0);
  return is_blind ? std::max(change, Change::unsure) : change;
}

std::string figure_text(const qos::Estimate& figure, const conclusion::Limit& limit) {
  const Estimate value = results::figure_of(figure, unit_of(limit));
  return limit.is_rate() ? rate_phrase(limit.period, value)
                         : report::format_detection_time(value, limit.most);
}

std::string clause_on(const CurrentSetting& now, const ScenarioFigure& figure) {
  const conclusion::Conclusion& c = now.conclusion;
  const scenario::Target& target = now.plan.base.targets[figure.target];
  const std::string share = share_of_crashes(target);
  const std::string state = target.state.empty() ? "" : " (" + target.state + ")";
  if (std::isinf(figure.excess) || (figure.trips > 0 && figure.recurring != Verdict::missed)) {
    std::string headline = report::words_of(c).headline;
    headline[0] = small_letter(headline[0]);
    return headline + ".";
  }
  return std::format(
      "{} {}; the limit is {}.{}",
      target.is_rate() ? report::alarm_word(c.grid) + "s" + state + " come"
      : share.empty()  ? "the mean time" + state + " is"
                       : "the time for " + share + " of crashes" + state + " is",
      figure_text(figure.measured, c.asked.limits[figure.target]), limit_text(target),
      figure.verdict == Verdict::beyond_evidence ? " The record is too short to promise that."
      : figure.verdict == Verdict::undecided     ? " The run cannot decide that."
                                                 : "");
}

std::string reason_for(const JudgedScenario& one, const ScenarioFigure* weakest) {
  const Complaint& at = one.complaint;
  const conclusion::Conclusion& c = one.now.conclusion;
  const std::string setting = std::format("{} ({}:{})", one.name, at.file, at.line);
  if (weakest == nullptr)
    return "there is no target for " + setting + ". Give --within or --at-most.";
  const conclusion::Limit& limit = c.asked.limits[weakest->target];
  const bool is_of_groups = report::condition_word(c.grid) == "group";
  const bool is_placed = !one.condition.empty() &&
                         !(is_of_groups && limit.measure == results::Measure::alarms_of_cluster);
  if (weakest->verdict == Verdict::met)
    return std::format("{} meets your target{}{}.{}", setting,
                       c.asked.limits.size() == 1 ? "" : "s", report::under(c.grid, "every"),
                       is_placed ? " The worst is " + one.condition + "." : "");
  std::string out = std::format("with {}{}, {}", setting,
                                !is_placed ? "" : (is_of_groups ? " in " : " and ") + one.condition,
                                clause_on(one.now, *weakest));
  std::set<std::size_t> told{weakest->target};
  for (const ScenarioFigure& other : one.now.figures) {
    if (other.verdict == Verdict::missed && std::isfinite(other.excess) && other.trips == 0 &&
        !one.before && told.insert(other.target).second)
      out += " Also, " + clause_on(one.now, other);
  }
  if (!one.is_excused && at.promise < promise_of(weakest->verdict))
    out += " The change may have made that worse.";
  const ScenarioFigure* const old = one.before ? earlier_figure(*one.before, *weakest) : nullptr;
  if (old != nullptr && old->of_node.mean < old->measured.mean &&
      limit.measure == results::Measure::alarms_of_node && is_worse_on_average(*old, *weakest))
    out += std::format(" For an average node, they come {}; before, they came {}.",
                       figure_text(weakest->of_node, limit), figure_text(old->of_node, limit));
  return out;
}

// The weakest figure decides. With an earlier version, one that is no worse passes.
void decide(JudgedScenario& one, bool is_unchanged) {
  const std::vector<scenario::Target>& targets = one.now.plan.base.targets;
  const ScenarioFigure* weakest = nullptr;
  std::tuple<Promise, bool, double> most{Promise::cannot_tell, false, 0};
  for (const ScenarioFigure& figure : one.now.figures) {
    Promise promise = promise_of(figure.verdict);
    const ScenarioFigure* const old = one.before ? earlier_figure(*one.before, figure) : nullptr;
    if (old != nullptr && promise != Promise::held) {
      const Change change = is_unchanged
                                ? Change::no_worse
                                : change_in(*old, figure, targets[figure.target].is_rate());
      if (change != Change::worse)
        promise = change == Change::no_worse ? Promise::held : Promise::cannot_tell;
    }
    one.by_condition[figure.condition] = std::max(one.by_condition[figure.condition], promise);
    const std::tuple rank{promise, promise == Promise::held && figure.verdict != Verdict::met,
                          figure.excess};
    if (weakest != nullptr && rank <= most) continue;
    weakest = &figure;
    most = rank;
  }
  std::tie(one.complaint.promise, one.is_excused, std::ignore) = most;
  const conclusion::Grid& grid = one.now.conclusion.grid;
  one.name =
      conclusion::name_in_sentence(grid, grid.points[weakest != nullptr ? weakest->point : 0]);
  if (weakest != nullptr) one.condition = weakest->condition;
  one.complaint.sentence =
      verdict_sentence(one.complaint.promise, one.is_excused, reason_for(one, weakest));
}

void write_page(JudgedScenario& one, const CheckRequest& request) {
  conclusion::Conclusion& c = one.now.conclusion;
  c.grid.facts.is_run = true;  // A step is then "run again with ...".
  const report::ConclusionWords words = report::words_of(c);
  report::ChartPage& page = one.page = page_of_check(one.complaint.file);
  page.facts = words.facts;
  report::Sentences answer = words.answer;
  // The groups of a system may have several settings, and the answer then names them all.
  if (!c.grid.facts.entries.is_system || answer.all.size() == 1)
    std::erase(answer.all, "Setting: " + one.name + ".");
  const std::string edits =
      one.before ? loading::edits_between(one.before->plan.resolved, one.now.plan.resolved) : "";
  page.summary = {one.complaint.sentence, edits.empty() ? "" : "You " + edits + ".", answer.text()};
  std::erase(page.summary, "");
  if (report::has_table(c)) {
    report::PageTable& table = page.tables.emplace_back(report::short_table(c, 0));
    table.is_early = true;
    for (std::string& heading : table.columns)
      std::replace(heading.begin(), heading.end(), '\n', ' ');
  }
  page.closing = one.now.notes;
  page.closing.push_back(words.cautions.text());
  // A looser limit is no way to a verdict.
  if (!c.next || c.next->kind != conclusion::NextStep::Kind::nearest_limit)
    page.closing.push_back(c.asked.limits.empty() ? "" : words.step);
  std::erase(page.closing, "");
  std::string options;
  for (const std::string& set : request.set) options += " --set " + for_shell(set);
  if (one.complaint.promise != Promise::held)
    page.closing.push_back("To compare other settings:  flatline sweep " +
                           for_shell(one.complaint.file) + options + request.target_arguments +
                           request.scenario_arguments);
  std::vector<std::string> details = words.figures.all;
  details.insert(details.end(), words.details.all.begin(), words.details.all.end());
  details.push_back(joined(words.facts, ", ") + ".");
  page.sections.push_back({"Details", details});
}

// The scenario whose path ends most like the earlier one. Without any, the only one.
const ConfigFile* later_version(const ConfigFile& old, const Gate& gate) {
  const auto likeness = [&](const ConfigFile& file) {
    const std::string a = "/" + std::filesystem::path(old.name).lexically_normal().string();
    const std::string b = "/" + std::filesystem::path(file.name).lexically_normal().string();
    return std::count(a.rbegin(), std::mismatch(a.rbegin(), a.rend(), b.rbegin(), b.rend()).first,
                      '/');
  };
  const std::vector<ConfigFile>& all = gate.files.scenarios;
  const auto best = std::ranges::max_element(all, {}, likeness);
  const bool is_pair = all.size() == 1 && gate.former_files->scenarios.size() == 1;
  return best != all.end() && (is_pair || likeness(*best) > 0) ? &*best : nullptr;
}

// The earlier version is judged by the targets of the new one. Returns whether both are the same.
bool add_earlier(JudgedScenario& one, const ConfigFile& old, CheckRequest request) {
  request.targets = one.now.plan.base.targets;
  try {
    one.before = current_setting(old, request, true);
  } catch (const Failure& failure) {
    one.now.notes.push_back(note_on_refused({kInvalid, failure.message}));
    return false;
  }
  const bool is_unchanged = one.before->plan.sha256("") == one.now.plan.sha256("");
  if (is_unchanged) one.before->figures = one.now.figures;
  if (!is_unchanged) measure(*one.before, request);
  return is_unchanged;
}

}  // namespace

void judge_scenarios(const CheckRequest& request, Gate& gate) {
  std::map<const ConfigFile*, const ConfigFile*> earlier;
  for (std::size_t i = 0; gate.former_files && i < gate.former_files->scenarios.size(); ++i) {
    const ConfigFile& old = gate.former_files->scenarios[i];
    const ConfigFile* const file = later_version(old, gate);
    if (file != nullptr && earlier.emplace(file, &old).second) continue;
    gate.doubts.push_back(
        {{Promise::cannot_tell, "no later version of the scenario " + old.name + " is named.",
          request.files.front().name, 1}});
  }
  for (const ConfigFile& file : gate.files.scenarios) {
    CheckRequest own = request;
    // A key that the scenario lacks is meant for the products, which have taken it.
    std::erase_if(own.set, [&](const std::string& text) {
      const std::string key = loading::key_value(text, "--set").first;
      return !gate.products.empty() && key != "nodes" &&
             !scenario::axis_places(loading::read_scenario_file(file.path).document, key);
    });
    JudgedScenario one{current_setting(file, own, false)};
    one.complaint = {Promise::held, "", file.name, one.now.line};
    if (request.on_scenario) request.on_scenario(file, one.now.plan);
    measure(one.now, own);
    if (!request.against.empty() && !earlier.contains(&file) && gate.former_files)
      one.now.notes.push_back("--against names no earlier version of " + file.name +
                              ", so it is judged by itself.");
    decide(one, earlier.contains(&file) && add_earlier(one, *earlier.at(&file), own));
    write_page(one, own);
    gate.scenarios.push_back(std::move(one));
  }
}

}  // namespace flatline::study
