#include "report/text/conclusion_json.hpp"

#include <array>
#include <cmath>
#include <nlohmann/json.hpp>

#include "report/adapter/stored_facts.hpp"
#include "report/choice/contenders.hpp"
#include "report/choice/grid_gap.hpp"
#include "report/choice/shortlist.hpp"
#include "report/text/rates.hpp"
#include "report/text/robustness_words.hpp"
#include "results/own_files.hpp"
#include "results/store.hpp"

namespace flatline::report {
namespace {

using OrderedJson = nlohmann::ordered_json;

OrderedJson margin_json(const Margin& margin) {
  constexpr std::array kAspects{"rate", "length", "level"};
  constexpr std::array kEnds{"found", "beyond", "unknown"};
  const bool is_known = margin.end != Margin::End::unknown || margin.factor > 1;
  return {{"trouble", margin.trouble},
          {"aspect", kAspects[static_cast<std::size_t>(margin.aspect)]},
          {"factor", is_known ? OrderedJson(margin.factor) : OrderedJson()},
          {"end", kEnds[static_cast<std::size_t>(margin.end)]}};
}

OrderedJson gap_json(const Conclusion& c) {
  const std::optional<GridGap> gap = gap_beside_choice(c);
  if (!gap) return nullptr;
  const OrderedJson chosen = gap->chosen.number;
  const OrderedJson other = gap->neighbour ? OrderedJson(gap->neighbour->number) : OrderedJson();
  return {{"column", c.grid.table.parameters[gap->parameter].column},
          {"from", gap->is_below ? other : chosen},
          {"to", gap->is_below ? chosen : other}};
}

OrderedJson setting_json(const Conclusion& c, const GridPoint& best) {
  const auto& known = c.sets;
  std::optional<std::vector<std::string>> set;
  if (best.cell == c.choice.best->cell) {
    set = c.choice.set;
  } else if (known.contains(best.cell)) {
    set = known.at(best.cell);
  } else if (!c.asked.survives) {  // The columns lack a product's names.
    set = set_in_columns(c.grid, best);
  }
  return {{"cell", best.cell},
          {"setting", setting_name(c.grid, best)},
          {"targets",
           c.asked.limits.empty() ? OrderedJson() : OrderedJson(name_of(best.verdict.standing))},
          {"label", c.grid.detectors[best.detector].label},
          {"set", set ? OrderedJson(*set) : OrderedJson()},
          {"targets_recurring",
           c.asked.limits.empty() ? OrderedJson() : OrderedJson(name_of(best.verdict.recurring))}};
}

OrderedJson row_json(const Conclusion& c, const ShortRow& row) {
  const GridPoint& at = row.at;
  OrderedJson out = setting_json(c, at);
  const auto tried = c.has_headroom.find(at.cell);
  const bool has_it =
      at.cell == c.choice.best->cell || (tried != c.has_headroom.end() && tried->second);
  out["headroom"] = c.headroom && has_it ? c.headroom->promised().value_or(kAbsent) : kAbsent;
  if (const std::optional<Unlisted>& value = c.unlisted(); value && row.has(Role::unlisted)) {
    out.update({{"cell", nullptr},
                {"setting", value->setting},
                {"set", value->set},
                {"headroom", value->headroom.value_or(kAbsent)}});
  }
  if (c.current && !row.is_listed() && row.has(Role::now)) {
    const std::optional<std::vector<std::string>>& set = c.current->set;
    out.update({{"cell", nullptr},
                {"setting", c.current->name},
                {"set", set ? OrderedJson(*set) : OrderedJson()}});
  }
  // The library writes NaN as null.
  const auto rounded = [](double value) {
    return std::isfinite(value) ? in_digits(value, 4) : kAbsent;
  };
  const double monthly = kOnceAMonth * (c.grid.is_of_cluster ? at.watched : 1);
  out.update({{"detection_time_s", rounded(at.time.mean)},
              {"false_alarms_per_node_month",
               at.rate.is_range() ? kAbsent : rounded(at.rate.mean / monthly)},
              {"false_alarms_per_node_month_lo", rounded(at.rate.lo / monthly)},
              {"false_alarms_per_node_month_hi", rounded(at.rate.hi / monthly)},
              {"messages_per_s", rounded(at.messages)},
              {"roles", OrderedJson::array()}});
  for (const Role role : row.roles) out["roles"].push_back(name_of(role));
  return out;
}

}  // namespace

std::string conclusion_json(const Conclusion& c) {
  OrderedJson margins = OrderedJson::array();
  for (const Margin& margin : c.doubts.margins) margins.push_back(margin_json(margin));
  const std::optional<Headroom>& headroom = c.headroom;
  OrderedJson contenders = OrderedJson::array();
  for (const Contender& one : contenders_of(c)) {
    const bool has_it =
        headroom && one.ground == c.choice.ground && one.headroom == RivalHeadroom::same;
    contenders.push_back(setting_json(c, one.best));
    contenders.back()["headroom"] = has_it ? headroom->promised().value_or(kAbsent) : kAbsent;
  }
  OrderedJson all{{"choice", c.choice.best ? setting_json(c, *c.choice.best) : OrderedJson()},
                  {"contenders", contenders},
                  {"estimated", c.choice.best && c.choice.best->is_estimated},
                  {"example_troubles", c.doubts.examples},
                  {"margins", margins},
                  {"untried", gap_json(c)}};
  all.update(OrderedJson::parse(robustness_json(c.headroom, c.groups, c.incident)));
  if (c.choice.best) all["choice"]["headroom"] = all["headroom"];
  all.erase("headroom");
  all["between"] = nullptr;
  if (const std::optional<Unlisted>& between = c.between)
    all["between"] = {
        {"setting", between->setting}, {"label", between->label}, {"set", between->set}};
  all["prefer"] = flatline::name_of(rule_of(c));
  all["shortlist"] = OrderedJson::array();
  for (const ShortRow& row : shortlist_of(c)) all["shortlist"].push_back(row_json(c, row));
  all["next"] = nullptr;
  if (c.next) all["next"] = {{"add", c.next_options()}};
  // The file is served beside the page, so no name in it may read as markup.
  std::string out;
  for (const char letter : all.dump(2, ' ', false, OrderedJson::error_handler_t::replace))
    out += letter == '<' ? "\\u003c" : std::string(1, letter);
  return out + "\n";
}

std::optional<std::size_t> stored_choice(const std::string& folder) {
  const std::string path = folder + "/" + kConclusionFile;
  const auto text = results::read_file(path);
  if (!text || results::origin_of(path) != results::Origin::own) return std::nullopt;
  const auto stored = OrderedJson::parse(text.value(), nullptr, false);
  const OrderedJson::json_pointer cell("/choice/cell");
  if (!stored.contains(cell) || !stored[cell].is_number_unsigned()) return std::nullopt;
  return stored[cell].get<std::size_t>();
}

}  // namespace flatline::report
