// The table of settings that the answers of `tune` and `check` share.

#include <algorithm>
#include <format>

#include "base/months.hpp"
#include "base/units.hpp"
#include "base/words.hpp"
#include "recordings/regular_alarms.hpp"
#include "report/text/cost_words.hpp"
#include "report/text/grid_words.hpp"
#include "report/text/verdict_words.hpp"
#include "results/consequence.hpp"
#include "scenario/target_words.hpp"
#include "tune/output/advice_words.hpp"
#include "tune/output/reasons.hpp"
#include "tune/output/shown_figures.hpp"

namespace flatline::study {
namespace {

using Candidates = std::vector<const Candidate*>;

// Marks today's setting and the defaults in a table. A product lists its newest default first.
std::string row_mark(const Advice& advice, const Candidate& one) {
  if (one.is_now && (advice.is_today_told || one.default_of.empty())) return ", current";
  if (one.default_of.empty()) return "";
  const std::vector<systems::System::Default> all = one.system->dial_defaults();
  const auto own = std::ranges::find(all, one.default_of, &systems::System::Default::whose);
  if (all.size() == 1 || own == all.end() || one.dial == one.system->usual_dial_value())
    return ", default";
  return own == all.begin() ? ", new default" : ", old default";
}

// A column for each value in which the rows differ. Long names share one column, and so do rows
// whose names differ.
void add_setting_columns(const Candidates& rows, report::PageTable& table) {
  constexpr std::size_t kWidestNames = 32;
  const std::vector<NamedValue>& first = rows.front()->values;
  const bool are_alike = std::ranges::all_of(rows, [&](const Candidate* one) {
    return std::ranges::equal(one->values, first, {}, &NamedValue::name, &NamedValue::name);
  });
  std::vector<std::size_t> shown;
  for (std::size_t v = 0; are_alike && v < first.size(); ++v) {
    if (std::ranges::any_of(rows, [&](const Candidate* one) { return one->values[v] != first[v]; }))
      shown.push_back(v);
  }
  if (are_alike && shown.empty()) shown = {first.size() - 1};
  for (const std::size_t v : shown)
    table.columns.push_back(first[v].name.empty() ? "detector" : first[v].name);
  // Names that stand side by side need no common prefix.
  for (std::string& name : table.columns) name.erase(0, shown.size() > 1 ? name.rfind('.') + 1 : 0);
  const std::string names = are_alike ? joined_by(table.columns, " / ") : "setting";
  const bool is_one = !are_alike || names.size() > kWidestNames;
  if (is_one) table.columns = {names};
  for (const Candidate* one : rows) {
    std::vector<std::string> cells;
    cells.reserve(one->values.size());
    for (const std::size_t v : shown) cells.push_back(one->values[v].brief);
    for (const NamedValue& value : one->values) {
      if (!are_alike) cells.push_back(text_of_value(value, value.brief));
    }
    if (is_one) cells = {joined_by(cells, are_alike ? " / " : ", ")};
    table.rows.push_back(std::move(cells));
  }
}

template <typename Cell>
void add_column(const Candidates& rows, std::string heading, report::PageTable& table, Cell cell) {
  table.columns.push_back(std::move(heading));
  for (std::size_t r = 0; r < rows.size(); ++r) table.rows[r].push_back(cell(*rows[r]));
}

void add_counted_columns(const Advice& advice, const Candidates& rows, report::PageTable& table) {
  const RateWords rates(advice);
  table.group = rates.alarms();
  // The count is of all recorded nodes, and the rates may be of one.
  const AlarmExtent& extent = advice.record->extent();
  const bool has_many = extent.nodes > 1 && extent.knows_nodes && !extent.is_of_leader;
  const std::string counted =
      std::format("in the {}{}", advice.basis == Basis::alarms ? "log" : "record",
                  has_many ? " of " + so_many(extent.nodes, "node") : "");
  const bool may_remain = has_regular_alarms(advice.record.get());
  add_column(rows, counted, table, [&](const Candidate& one) {
    if (may_remain && !one.count->may_be_more && one.count->most > one.count->expected)
      return std::format("{:.0f} to {}", one.count->expected, count_text(one.count->most));
    if (one.count->may_be_more && one.count->expected <= 0) return std::string("not known");
    return count_text(one.count->expected) + (one.count->may_be_more ? " or more" : "");
  });
  if (rates.limit().empty() && advice.basis == Basis::alarms) return;
  add_column(rows, "at most, " + rates.unit(), table, [&](const Candidate& one) {
    return one.monthly.hi ? rates.bound(*one.monthly.hi) : "not known";
  });
  if (std::ranges::none_of(rows, [](const Candidate* one) { return one->estimate.has_value(); }))
    return;
  add_column(rows, "cautious estimate, " + rates.unit(), table, [&](const Candidate& one) {
    return one.estimate ? rates.number(*one.estimate) : "not known";
  });
}

void add_simulated_columns(const Advice& advice, const Candidates& rows, report::PageTable& table) {
  const RateWords rates(advice);
  const bool as_sweep = has_rates_of_sweep(advice);
  const auto cell = [&](const qos::Estimate& monthly) {
    return rate_figure(asked_period(advice), for_report(monthly, sweep_factor(advice)));
  };
  if (as_sweep) table.group = rates.alarms() + rates.scope();
  add_column(rows, "simulated", table, [&](const Candidate& one) -> std::string {
    if (one.defect == Defect::no_trust) return "not known";
    if (!(one.monthly.mean > 0)) return is_always_suspecting(one) ? "all the time" : "none seen";
    if (!as_sweep) return rates.number(*one.monthly.mean);
    if (is_always_suspecting(one)) return "all the time";
    return one.always_suspects ? "too often" : cell(one.monthly);
  });
  add_column(rows, as_sweep ? "upper bound" : "95 % interval", table, [&](const Candidate& one) {
    if (!one.monthly.mean && is_always_suspecting(one)) return std::string("-");
    return as_sweep ? cell({{}, {}, one.monthly.hi}) : rates.interval(one.monthly);
  });
}

// The bound that decides against a rate which looks quiet enough; empty if there is none. For a
// count that is the upper end of today's count, scaled like the rate.
std::string deciding_bound(const Advice& advice, const Candidate& one) {
  const scenario::Target* limit = first_rate_limit(advice);
  if (limit == nullptr || !one.monthly.mean || !one.monthly.hi) return "";
  const double most = limit->most * monthly_per(*limit, advice.nodes);
  double bound = *one.monthly.hi;
  if (advice.basis == Basis::count && advice.base)
    bound *= *one.monthly.mean / advice.candidates[*advice.base].monthly.mean.value_or(0);
  return *one.monthly.mean <= most && bound > most ? RateWords(advice).bound(bound) : "";
}

void add_rate_columns(const Advice& advice, const Candidates& rows, report::PageTable& table) {
  const RateWords rates(advice);
  table.grouped_from = table.columns.size();
  if (advice.basis == Basis::alarms || advice.basis == Basis::recording)
    return add_counted_columns(advice, rows, table);
  table.group = rates.alarms() + " " + rates.unit();
  if (advice.axis != "machines" && std::ranges::all_of(rows, [](const Candidate* one) {
        return one->on_machines.has_value();
      })) {
    for (const systems::Machines kind : systems::kAllMachines) {
      add_column(
          rows,
          std::format("{}{}", name_of(kind), kind == systems::Machines::rough ? " machines" : ""),
          table, [&](const Candidate& one) {
            const double own = one.on_machines->at(static_cast<std::size_t>(kind));
            const std::string rate = rates.number(own);
            std::string bound = kind == one.machines() ? deciding_bound(advice, one) : "";
            if (bound.empty()) bound = unseen_bound(advice, own, one.unseen);
            return bound.empty() ? rate : std::format("{} to {}", rate, bound);
          });
    }
    return;
  }
  if (advice.basis == Basis::scenario) return add_simulated_columns(advice, rows, table);
  add_column(rows, std::exchange(table.group, ""), table, [&](const Candidate& one) {
    std::string bound = deciding_bound(advice, one);
    if (bound.empty() && one.monthly.mean)
      bound = unseen_bound(advice, *one.monthly.mean, one.unseen);
    if (advice.basis == Basis::count && one.is_now)
      return rates.counted(*one.monthly.mean) + ", counted" +
             (bound.empty() ? "" : "; up to " + bound);
    if (!bound.empty()) return rates.number(*one.monthly.mean) + " to " + bound;
    return is_rate_unknown(advice, one) ? "not known" : rates.rough(one.monthly.mean.value_or(0));
  });
}

void add_lost_time_column(const Advice& advice, const Candidates& rows, report::PageTable& table) {
  const bool is_share = advice.costs->is_of_cluster;
  const char* const heading = is_share           ? "time lost"
                              : advice.nodes > 1 ? "time lost a month per node"
                                                 : "time lost a month";
  add_column(rows, heading, table, [&](const Candidate& one) {
    return !one.time_lost_s ? "not known"
           : is_share       ? report::share_said(*one.time_lost_s / kMonth)
                            : round_time(*one.time_lost_s);
  });
}

}  // namespace

report::PageTable table_of(const Advice& advice, int rank) {
  report::PageTable table;
  table.is_early = true;
  Candidates rows;
  for (const Candidate& one : advice.candidates) {
    if (one.rank <= rank) rows.push_back(&one);
  }
  // Scripts get the values of --axis as they were typed, and people get them in order.
  if (!advice.axis.empty() && advice.axis == advice.dial)
    std::ranges::stable_sort(rows, {}, &Candidate::dial);
  for (std::size_t r = 0; advice.chosen && r < rows.size(); ++r) {
    if (rows[r] == &advice.choice()) table.marked = {r};
  }
  add_setting_columns(rows, table);
  for (std::size_t r = 0; r < rows.size(); ++r) table.rows[r].back() += row_mark(advice, *rows[r]);
  const char* const heading = results::consequence_of(advice.protocol, advice.state).heading;
  add_column(rows, std::string(heading != nullptr ? heading : "detects") + " within", table,
             [&](const Candidate& one) {
               return is_always_suspecting(one) ? "-" : time_text(advice, one.detection_p99.mean);
             });
  add_column(rows, "survives pauses of", table, [](const Candidate& one) {
    return one.survives_s ? survives_text(one.survives_s) : "-";
  });
  if (std::ranges::any_of(rows, [](const Candidate* one) { return one->time_lost_s.has_value(); }))
    add_lost_time_column(advice, rows, table);
  add_rate_columns(advice, rows, table);
  return table;
}

}  // namespace flatline::study
