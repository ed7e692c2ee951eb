#include "evidence/compare.hpp"

#include <algorithm>
#include <cmath>

#include "base/failure.hpp"
#include "base/units.hpp"
#include "build_info.hpp"
#include "evidence/compare_pairs.hpp"
#include "evidence/compare_words.hpp"
#include "evidence/numbers_json.hpp"
#include "results/folder_notes.hpp"

namespace flatline::study {
namespace {

using Json = nlohmann::ordered_json;

std::string time_said(const qos::Estimate& time) {
  return readable_time(time.mean.value_or(kAbsent));
}

bool has_estimate(const Contrast& contrast) {
  return contrast.a->estimate || contrast.b->estimate;
}

// B to A, by the estimates where the rows have them. The interval joins the far ends of both.
qos::Estimate ratio_of_estimates(const SideRow& a, const SideRow& b) {
  const auto over = [](std::optional<double> top, std::optional<double> bottom) {
    return top && bottom > 0 ? std::optional(*top / *bottom) : std::nullopt;
  };
  const qos::Estimate of_a = a.estimate.value_or(a.recurring),
                      of_b = b.estimate.value_or(b.recurring);
  return {over(of_b.mean, of_a.mean), over(of_b.lo, of_a.hi), over(of_b.hi, of_a.lo)};
}

// For readers, the estimates decide where the counts are too few to differ. Where both show the
// same difference, the sentence takes the ratio that the table has.
Comparison with_estimates(Comparison comparison) {
  for (SettingPair& pair : comparison.pairs) {
    Contrast& judged = pair.judged;
    // Loss shortens the mean, because the last heartbeat before a crash may be lost. That is no gain.
    if (judged.is_faster() &&
        judged.b->detection_p99.mean > judged.a->detection_p99.mean.value_or(HUGE_VAL) + *judged.later.hi / 2)
      judged.later.hi = 0;
    if (!has_estimate(judged)) continue;
    Contrast estimated = judged;
    estimated.alarms = {ratio_of_estimates(*judged.a, *judged.b)};
    const bool differs = judged.is_worse() || judged.is_better();
    const bool agrees = estimated.alarms.ratio.mean > 0.0 &&
                        (judged.is_worse() ? estimated.is_worse() : estimated.is_better());
    if (!differs || agrees) judged = estimated;
    if (!differs) judged.is_by_estimates = true;
  }
  return comparison;
}

// Two lines for each contrast: A, and below it B with how it compares.
void add_lines(report::PageTable& table, const SettingPair& pair, const Contrast& contrast) {
  const auto [set_a, set_b] = differing(*pair.a, *pair.b);
  // The bound of a run without alarms allows for faults that strike all nodes at once. Beside a
  // count, whose interval does not, it would make the quieter side look worse.
  const bool has_count = contrast.a->false_alarms + contrast.b->false_alarms > 0;
  const auto line = [&](const std::string& side, const std::string& set, const SideRow& row) {
    const std::string rate = has_estimate(contrast) ? in_short(row.estimate.value_or(row.recurring))
                             : has_count && row.false_alarms == 0 && row.monthly.hi
                                 ? "none seen"
                                 : in_short(row.monthly);
    return std::vector<std::string>{side + (set.empty() ? "" : ": " + set), row.state,
                                    time_said(row.detection_mean), time_said(row.detection_p99),
                                    rate};
  };
  std::vector<std::string> a = line("A", set_a, *contrast.a);
  std::vector<std::string> b = line("B", set_b, *contrast.b);
  a.insert(a.begin(), pair.a->name);
  b.insert(b.begin(), pair.b->label == pair.a->label ? "" : pair.b->label);
  a.emplace_back("");
  b.push_back(in_short(has_estimate(contrast) ? ratio_of_estimates(*contrast.a, *contrast.b) : contrast.alarms.ratio));
  table.rows.push_back(std::move(a));
  table.rows.push_back(std::move(b));
}

report::PageTable table_of(const Comparison& comparison) {
  report::PageTable table;
  table.columns = {"detector",    "",
                   "state",       "mean detection time",
                   "99 % within", "false alarms per node per month",
                   "B to A"};
  if (has_estimate(comparison.pairs.front().judged))
    table.note = "Rare rates are estimates, without one-off faults. --fail-if tests only counted alarms.";
  for (const SettingPair& pair : comparison.pairs) {
    add_lines(table, pair, pair.judged);
    if (pair.a->name != pair.a->label) table.columns.front() = "setting";
    for (const Contrast& contrast : pair.others) add_lines(table, pair, contrast);
  }
  return table;
}

results::Table rows_of(const Comparison& comparison) {
  results::Table table{{"label",
                        "state_a",
                        "state_b",
                        "judged",
                        "detection_time_mean_s_a",
                        "detection_time_mean_s_b",
                        "detection_time_p99_s_a",
                        "detection_time_p99_s_b",
                        "false_alarms_a",
                        "false_alarms_b",
                        "false_alarms_per_node_month_a",
                        "false_alarms_per_node_month_b",
                        "ratio",
                        "ratio_lo",
                        "ratio_hi",
                        "later_s",
                        "later_s_lo",
                        "later_s_hi",
                        "worse",
                        "slower",
                        "setting"},
                       {}};
  const auto add = [&](const SettingPair& pair, const Contrast& c) {
    const qos::Estimate& ratio = c.alarms.ratio;
    table.rows.push_back({pair.a->label,
                          c.a->state,
                          c.b->state,
                          std::int64_t{&c == &pair.judged},
                          results::cell_of(c.a->detection_mean.mean),
                          results::cell_of(c.b->detection_mean.mean),
                          results::cell_of(c.a->detection_p99.mean),
                          results::cell_of(c.b->detection_p99.mean),
                          c.a->false_alarms,
                          c.b->false_alarms,
                          results::cell_of(c.a->monthly.mean),
                          results::cell_of(c.b->monthly.mean),
                          results::cell_of(ratio.mean),
                          results::cell_of(ratio.lo),
                          results::cell_of(ratio.hi),
                          results::cell_of(c.later.mean),
                          results::cell_of(c.later.lo),
                          results::cell_of(c.later.hi),
                          std::int64_t{c.is_worse()},
                          std::int64_t{c.is_slower()},
                          pair.a->name});
  };
  for (const SettingPair& pair : comparison.pairs) {
    add(pair, pair.judged);
    for (const Contrast& contrast : pair.others) add(pair, contrast);
  }
  return table;
}

Json row_json(const SideSetting& setting, const SideRow& row) {
  Json values = Json::object();
  for (const auto& [name, value] : setting.values) values[name] = value;
  return {{"label", setting.label},
          {"kind", setting.kind},
          {"setting", std::move(values)},
          {"state", row.state},
          {"detection_time_mean_s", number_json(row.detection_mean.mean)},
          {"detection_time_p99_s", number_json(row.detection_p99.mean)},
          {"false_alarms", row.false_alarms},
          {"node_time_s", row.watched_s},
          {"false_alarms_per_node_month", interval_json(row.monthly)}};
}

Json contrast_json(const SettingPair& pair, const Contrast& c, double level) {
  return {{"judged", &c == &pair.judged},
          {"a", row_json(*pair.a, *c.a)},
          {"b", row_json(*pair.b, *c.b)},
          {"ratio", interval_json(c.alarms.ratio)},
          {"noticeable_ratio", number_json(c.alarms.noticeable(level))},
          {"later_s", interval_json(c.later)},
          {"worse", c.is_worse()},
          {"slower", c.is_slower()},
          {"false_alarms", alarms_said(c, level)},
          {"detection", delay_said(c)}};
}

Json side_json(const Side& side, const std::vector<const SideSetting*>& alone) {
  Json labels = Json::array();
  for (const SideSetting* setting : alone) labels.push_back(setting->label);
  return {{"name", side.name},
          {"title", side.title},
          {"seed", side.seed},
          {"duration_s", side.duration.seconds()},
          {"replications", side.replications},
          {"without_partner", std::move(labels)}};
}

template <typename Holds>
bool any(const Comparison& comparison, const Holds& holds) {
  return std::any_of(comparison.pairs.begin(), comparison.pairs.end(),
                     [&](const SettingPair& pair) { return holds(pair.judged); });
}

std::string json_of(const Side& a, const Side& b, const Comparison& comparison, bool is_worse,
                    bool is_slower, const std::vector<std::string>& sentences) {
  Json out{{"worse", is_worse},
           {"slower", is_slower},
           {"level", comparison.level},
           {"a", side_json(a, comparison.a_alone)},
           {"b", side_json(b, comparison.b_alone)},
           {"pairs", Json::array()}};
  for (const SettingPair& pair : comparison.pairs) {
    out["pairs"].push_back(contrast_json(pair, pair.judged, comparison.level));
    for (const Contrast& contrast : pair.others)
      out["pairs"].push_back(contrast_json(pair, contrast, comparison.level));
  }
  out["sentences"] = sentences;
  return out.dump(1, ' ', false, Json::error_handler_t::replace) + "\n";
}

}  // namespace

report::Answer compare(const CompareRequest& request) {
  const auto [a, b] = sides_of(request);
  const Comparison comparison = comparison_of(a, b, request.slower_by);
  if (comparison.pairs.empty())
    fail(kInvalid, "nothing to compare: " + (a.settings.empty() ? a.name : b.name) +
                       " has no rows; expected at least one detector on each side");
  const bool is_worse = any(comparison, [](const Contrast& c) { return c.is_worse(); });
  const bool is_slower = any(comparison, [](const Contrast& c) { return c.is_slower(); });
  report::Answer answer;
  answer.page.kind = "flatline compare";
  answer.page.title = a.name == b.name ? a.name : a.name + " and " + b.name;
  answer.page.summary = sentences_of(a, b, with_estimates(comparison), &SideSetting::name);
  std::vector<std::string> by_label = sentences_of(a, b, comparison, &SideSetting::label);
  for (const Side* side : {&a, &b}) {
    const std::string remark = side->is_stored ? results::remark_on_edition(side->name) : std::string();
    if (!remark.empty()) answer.page.summary.push_back(by_label.emplace_back(remark + "."));
  }
  answer.page.tables = {table_of(comparison)};
  answer.page.version = FLATLINE_VERSION;
  answer.rows = rows_of(comparison);
  answer.json = json_of(a, b, comparison, is_worse, is_slower, by_label);
  const bool fails_worse = request.fail_if_worse && is_worse;
  const bool fails_slower = request.fail_if_slower && is_slower;
  answer.targets_met = !fails_worse && !fails_slower;
  if (!answer.targets_met) {
    answer.page.summary.insert(answer.page.summary.begin(),
                               std::string("FAILED: B ") +
                                   (fails_worse ? "makes more false alarms" : "") +
                                   (fails_worse && fails_slower ? " and " : "") +
                                   (fails_slower ? "detects crashes later" : "") + ".");
  }
  return answer;
}

}  // namespace flatline::study
