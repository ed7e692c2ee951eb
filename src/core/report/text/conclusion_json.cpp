#include "report/text/conclusion_json.hpp"

#include <array>
#include <cmath>
#include <nlohmann/json.hpp>

#include "base/rates.hpp"
#include "conclusion/choice/contenders.hpp"
#include "conclusion/choice/grid_gap.hpp"
#include "conclusion/choice/shortlist.hpp"
#include "conclusion/table/stored_facts.hpp"
#include "report/text/robustness_words.hpp"

namespace flatline::report {
namespace {

using OrderedJson = nlohmann::ordered_json;

// The library writes NaN as null.
double json_figure(double value) {
  return std::isfinite(value) ? in_digits(value, 4) : kAbsent;
}

OrderedJson lost_json(const conclusion::LostTime& lost) {
  return {{"share", json_figure(lost.all())},
          {"to_crashes", json_figure(lost.to_crashes)},
          {"to_false_alarms", json_figure(lost.to_alarms)},
          {"is_upper_bound", lost.is_bound()},
          {"with_headroom", json_figure(lost.with_headroom)}};
}

OrderedJson costs_json(const conclusion::Weighing& weighing) {
  return {{"false_alarm_s", weighing.false_alarm_s},
          {"per", weighing.is_of_cluster ? "cluster" : "node"},
          {"crashes_per_month", json_figure(weighing.crashes / kOnceAMonth)},
          {"headroom", weighing.has_headroom() ? weighing.headroom.asked : kAbsent},
          {"counted_singly", weighing.counted_singly}};
}

OrderedJson margin_json(const Margin& margin) {
  constexpr std::array kAspects{"rate", "length", "level"};
  constexpr std::array kEnds{"found", "beyond", "unknown"};
  const bool is_known = margin.end != Margin::End::unknown || margin.factor > 1;
  return {{"trouble", margin.fault},
          {"aspect", kAspects[static_cast<std::size_t>(margin.aspect)]},
          {"factor", is_known ? OrderedJson(margin.factor) : OrderedJson()},
          {"end", kEnds[static_cast<std::size_t>(margin.end)]}};
}

OrderedJson gap_json(const Conclusion& c) {
  const std::optional<GridGap> gap = c.alternatives.gap;
  if (!gap) return nullptr;
  const OrderedJson chosen = gap->chosen.number;
  const OrderedJson other = gap->neighbour ? OrderedJson(gap->neighbour->number) : OrderedJson();
  return {{"column", c.grid.table.parameters[gap->parameter].column},
          {"from", gap->is_below ? other : chosen},
          {"to", gap->is_below ? chosen : other}};
}

OrderedJson setting_json(const Conclusion& c, const MeasuredSetting& best,
                         const std::optional<std::vector<std::string>>& set) {
  OrderedJson out{
      {"cell", best.named ? OrderedJson() : OrderedJson(best.cell)},
      {"setting", best.named ? best.named->name : setting_name(c.grid, best)},
      {"targets",
       c.asked.limits.empty() ? OrderedJson() : OrderedJson(name_of(best.judged.verdict))},
      {"label", c.grid.detectors[best.detector].label},
      {"set", set ? OrderedJson(*set) : OrderedJson()},
      {"targets_recurring",
       c.asked.limits.empty() ? OrderedJson() : OrderedJson(name_of(best.judged.recurring))}};
  if (c.weighing) out["time_lost"] = lost_json(best.lost);
  return out;
}

OrderedJson row_json(const Conclusion& c, const ShortRow& row) {
  const MeasuredSetting& at = row.at;
  OrderedJson out = setting_json(c, at, row.set);
  const auto tried = c.robustness.has_headroom.find(at.cell);
  const bool has_it =
      at.cell == c.chosen()->cell || (tried != c.robustness.has_headroom.end() && tried->second);
  out["headroom"] = c.robustness.headroom && has_it
                        ? c.robustness.headroom->promised().value_or(kAbsent)
                        : kAbsent;
  if (at.named && row.has(Role::unlisted)) out["headroom"] = at.named->headroom.value_or(kAbsent);
  const double monthly = kOnceAMonth * (c.grid.is_of_cluster ? at.watched : 1);
  out.update({{"detection_time_s", json_figure(at.time.mean)},
              {"false_alarms_per_node_month",
               at.rate.is_range() ? kAbsent : json_figure(at.rate.mean / monthly)},
              {"false_alarms_per_node_month_lo", json_figure(at.rate.lo / monthly)},
              {"false_alarms_per_node_month_hi", json_figure(at.rate.hi / monthly)},
              {"messages_per_s", json_figure(at.messages)},
              {"roles", OrderedJson::array()}});
  for (const Role role : row.roles) out["roles"].push_back(name_of(role));
  return out;
}

}  // namespace

std::string conclusion_json(const Conclusion& c) {
  OrderedJson margins = OrderedJson::array();
  for (const Margin& margin : c.margins.of_faults) margins.push_back(margin_json(margin));
  const std::optional<Headroom>& headroom = c.robustness.headroom;
  OrderedJson contenders = OrderedJson::array();
  for (const Contender& one : c.alternatives.contenders) {
    const bool has_it = headroom && !c.keeps_unlisted && one.ground == c.choice.ground &&
                        one.headroom == RivalHeadroom::same;
    contenders.push_back(setting_json(c, one.best, one.set));
    contenders.back()["headroom"] = has_it ? headroom->promised().value_or(kAbsent) : kAbsent;
  }
  OrderedJson all{
      {"choice", c.chosen() ? setting_json(c, *c.chosen(),
                                           c.keeps_unlisted ? c.chosen()->named->set : c.choice.set)
                            : OrderedJson()},
      {"contenders", contenders},
      {"estimated", c.chosen() && c.chosen()->is_estimated},
      {"example_troubles", c.assumptions.examples},
      {"margins", margins},
      {"untried", gap_json(c)}};
  all.update(OrderedJson::parse(
      robustness_json(c.robustness.headroom, c.caveats.groups, c.caveats.incident)));
  if (c.chosen()) all["choice"]["headroom"] = all["headroom"];
  all.erase("headroom");
  all["between"] = nullptr;
  if (const std::optional<MeasuredSetting>& between = c.curves.between)
    all["between"] = {{"setting", between->named->name},
                      {"label", between->named->label},
                      {"set", between->named->set.value()}};
  all["prefer"] = c.choice.is_by_costs ? "costs" : flatline::name_of(rule_of(c));
  if (c.weighing) {
    all["costs"] = costs_json(*c.weighing);
    for (const MeasuredSetting& point : c.grid.points)
      all["costs"]["cells"].push_back({{"cell", point.cell}, {"time_lost", lost_json(point.lost)}});
  }
  all["shortlist"] = OrderedJson::array();
  for (const ShortRow& row : c.alternatives.shortlist) all["shortlist"].push_back(row_json(c, row));
  all["next"] = nullptr;
  if (c.next) all["next"] = {{"add", c.next->options()}};
  // The file is served beside the page, so no name in it may read as markup.
  std::string out;
  for (const char letter : all.dump(2, ' ', false, OrderedJson::error_handler_t::replace))
    out += letter == '<' ? "\\u003c" : std::string(1, letter);
  return out + "\n";
}

}  // namespace flatline::report
