// Reads a table into a grid, one batch at a time, and gives each setting its verdict.

#include <algorithm>
#include <cmath>
#include <map>
#include <ranges>
#include <set>
#include <tuple>
#include <utility>

#include "base/rates.hpp"
#include "base/text.hpp"
#include "base/words.hpp"
#include "conclusion/choice/choosing.hpp"
#include "conclusion/grid/grid.hpp"
#include "conclusion/grid/grid_counter.hpp"
#include "conclusion/grid/grid_roles.hpp"
#include "conclusion/grid/system_sums.hpp"
#include "conclusion/table/one_offs.hpp"
#include "conclusion/table/stored_facts.hpp"
#include "conclusion/verdict/judge.hpp"
#include "results/judged_row.hpp"

namespace flatline::conclusion {
namespace {

// "loss 0.1 %, pause length 200 ms"
std::string format_condition(const Grid& grid, const results::Row& row, const std::string& group) {
  const results::Rows& rows = grid.table;
  std::vector<std::string> parts(group.empty() ? 0 : 1, group);
  for (std::size_t p = 0; p < rows.parameters.size(); ++p) {
    const results::Parameter& parameter = rows.parameters[p];
    if (!parameter.varies || !parameter.is_condition || row.parameters[p].empty() ||
        (!group.empty() && parameter.column == "watch"))
      continue;
    std::string name = parameter.name;
    const std::string& key = grid.facts.columns[p].key;
    std::replace(name.begin(), name.end(), '_', ' ');
    const auto number = parse_number(row.parameters[p]);
    const bool is_share =
        !grid.facts.columns[p].is_count &&
        (key == "loss" || key == "loss_good" || key == "loss_bad" || key == "duplicate");
    parts.push_back(name + " " +
                    (is_share && number.ok()
                         ? plain_number(100 * number.value()) + " %"
                         : short_parameter_value(parameter, row.parameters[p])));
  }
  return joined(parts, ", ");
}

// A rate of 0 has no mean: no false alarm was seen.
Estimate per_second(const Estimate& rate, double unit) {
  return {rate.mean > 0 ? rate.mean * unit : kAbsent, rate.lo * unit, rate.hi * unit};
}

// The cluster's rate divided by that of a node.
double nodes_in(const results::Row& row) {
  return row.of(results::Measure::alarms_of_cluster).hi * kOnceAWeek /
         (row.of(results::Measure::alarms_of_node).hi * kOnceAMonth);
}

// The strictest limit on false alarms, or null.
const Limit* strictest_rate(const Asked& asked, double nodes) {
  const auto of_node = [&](const Limit& limit) {
    return limit.measure == results::Measure::alarms_of_cluster
               ? limit.most * kOnceAWeek / std::fmax(nodes, 1)
               : limit.most * kOnceAMonth;
  };
  const Limit* out = nullptr;
  for (const Limit& limit : asked.limits) {
    if (limit.is_rate() && (out == nullptr || std::pair(of_node(limit), limit.state) <
                                                  std::pair(of_node(*out), out->state)))
      out = &limit;
  }
  return out;
}

// The limit whose detection time the grid shows. One in the state of the rate comes first, and then
// that on p99, or else on the highest percentile.
const Limit* leading_time(const Asked& asked, const std::string& state) {
  const auto rank = [&](const Limit& limit) {
    return std::tuple(limit.state == state, limit.measure == results::Measure::detection_p99,
                      limit.measure, -limit.most, limit.state);
  };
  const Limit* out = nullptr;
  for (const Limit& limit : asked.limits) {
    if (!limit.is_rate() && (out == nullptr || rank(limit) > rank(*out))) out = &limit;
  }
  return out;
}

void hold_against(const Limit& limit, const Estimate& value, MeasuredSetting& point) {
  const double most = limit.most * kRoundingOfLimit;
  if (limit.is_rate()) {
    point.is_surely_quiet = point.is_surely_quiet && value.hi <= most;
    point.seems_quiet =
        point.seems_quiet && (value.has_mean() ? value.mean <= most : value.has_hi());
  } else {
    point.is_fast_enough = point.is_fast_enough && value.mean <= most;
  }
}

void take_main_cause(const std::vector<double>& shares, auto& out) {
  const auto most = std::ranges::max_element(shares);
  if (most == shares.end()) return;
  out.cause = static_cast<std::uint16_t>(most - shares.begin());
  out.cause_share = static_cast<float>(*most);
}

// Numbers the keys in the order of their first appearance.
template <typename Key>
std::uint32_t number_in(std::map<Key, std::uint32_t>& numbers, const Key& key) {
  return numbers.try_emplace(key, static_cast<std::uint32_t>(numbers.size())).first->second;
}

class GridReader {
 public:
  GridReader(const MeasuredTable& input, const Asked& asked, const OneOffAlarms& one_offs,
             const std::string& state)
      : input_(input), asked_(asked), one_offs_(one_offs) {
    if (const Limit* limit = strictest_rate(asked, input.source.nodes)) {
      rate_state_ = limit->state;
      grid_.is_of_cluster = limit->measure == results::Measure::alarms_of_cluster;
      grid_.period = limit->period;
    }
    if (const Limit* limit = leading_time(asked, rate_state_)) {
      time_state_ = limit->state;
      grid_.time_measure = limit->measure;
    }
    const auto on_rate = std::ranges::count_if(asked.limits, &Limit::is_rate);
    if (on_rate == 0) rate_state_ = time_state_;
    if (on_rate == std::ssize(asked.limits)) time_state_ = rate_state_;
    if (!state.empty()) time_state_ = rate_state_ = state;
    grid_.state_of_time_limit = time_state_;
    grid_.state_of_rate_limit = rate_state_;
    number_in(trips_, {});
    number_in(reasons_, {});
  }

  void add(results::Rows& batch) {
    causes_ = batch.causes;
    columns_ = batch.parameters | std::views::transform(&results::Parameter::column) |
               std::ranges::to<std::vector>();
    value_numbers_.resize(columns_.size(), {{"", 0}});
    for (const results::Row& row : batch.rows) {
      if (sampled_.emplace(row.label, row.state).second) samples_.push_back(row);
    }
    for (const std::span<results::Row> setting : by_setting(batch.rows)) add_setting(setting);
    grid_.rows += batch.rows.size();
  }

  Grid take() {
    grid_.table = describe_rows(std::move(samples_), columns_, causes_, input_.source.conditions);
    const std::string& usual = grid_.usual_state =
        grid_.table.rows.empty() ? "" : usual_state(grid_.table);
    grid_.table.rows.clear();
    for (std::size_t p = 0; p < value_numbers_.size(); ++p) {
      std::vector<GridValue>& values = grid_.values.emplace_back(value_numbers_[p].size());
      for (const auto& [text, id] : value_numbers_[p]) values[id].text = text;
      grid_.table.parameters[p].varies = values.size() > 2;
    }
    grid_.trips.resize(trips_.size());
    for (const auto& [names, id] : trips_) grid_.trips[id] = names;
    grid_.state = rate_state_.empty() ? usual : rate_state_;
    grid_.time_state = time_state_.empty() ? usual : time_state_;
    grid_.names_states = could_mean_another_state();
    grid_.reasons_to_count.resize(reasons_.size());
    for (const auto& [reason, id] : reasons_) grid_.reasons_to_count[id] = reason;
    take_facts();
    rule_out_two_holders(grid_);
    name_points();
    assign_roles(grid_);
    add_up_entries(grid_);
    for (MeasuredSetting& point : grid_.points) {
      if (!grid_.is_of_cluster || !grid_.facts.entries.is_system) break;
      const double most = strictest_rate(asked_, input_.source.nodes)->most * kOnceAWeek;
      hold_against({results::Measure::alarms_of_cluster, most, ""}, point.rate = point.cluster_rate,
                   point);
    }
    return std::move(grid_);
  }

 private:
  [[nodiscard]] bool could_mean_another_state() const {
    std::set<std::string> judged;
    for (const scenario::Target& target :
         asked_.question ? asked_.question->targets : std::vector<scenario::Target>())
      judged.insert(target.state.empty() ? grid_.usual_state : target.state);
    return judged.size() > 1 || (std::ranges::contains(grid_.table.states, std::string("dead")) &&
                                 (grid_.state == "suspected" || grid_.state == "dead"));
  }

  void take_facts() {
    std::vector<results::Parameter>& parameters = grid_.table.parameters;
    const Facts& facts = grid_.facts = facts_for(input_, parameters);
    // The scenario of a product only has the values that its axes begin with.
    if (input_.survives) grid_.facts.has_current = false;
    // Without a plan, only the run can tell.
    if (!facts.is_planned)
      grid_.facts.misses_gray_failures = has_missed_gray_ && !has_detected_gray_;
    if (grid_.is_estimated)
      grid_.down_to = facts.down_to > 0 ? facts.down_to : rate_down_to(estimated_);
    if (facts.pull && facts.pull->wait.axis) parameters[*facts.pull->wait.axis].name = "wait";
    for (const auto& [detector, id] : labels_) {
      if (!results::may_be_counter(detector.second, detector.first) || facts.names_pull) continue;
      for (results::Parameter& parameter : parameters)
        parameter.varies = parameter.varies && parameter.label != detector.first;
      drop_meaningless(grid_, id);
    }
  }

  void add_setting(std::span<results::Row> rows) {
    MeasuredSetting point;
    const auto rate_at = judged_row(rows, rate_state_);
    const auto time_at = judged_row(rows, time_state_);
    point.splits = rate_at && rows[*rate_at].splits();
    point.no_leader_share = rows.back().of(results::Measure::no_leader_share).mean;
    point.has_unforeseen_crashes =
        time_at && rows[*time_at].of(results::Measure::unforeseen_crashes).mean > 0;
    point.own_nodes = nodes_in(rows[rate_at.value_or(0)]);
    Tripped tripped;
    for (std::size_t r = 0; r < rows.size(); ++r) {
      Tripped own = one_offs_.take_out(rows[r], causes_);
      if (r == rate_at) tripped = std::move(own);
    }
    if (!asked_.limits.empty()) point.judged = judge(rows, *asked_.question);
    for (const Limit& limit : asked_.limits) {
      const auto at = judged_row(rows, limit.state);
      const Estimate figure = at ? rows[*at].judged(limit.measure) : Estimate{};
      hold_against(limit, figure, point);
      if (!asked_.has_further_limits()) continue;
      const bool is_of_nodes = at && limit.measure == results::Measure::alarms_of_node;
      point.by_limit.push_back({{limit.is_rate() ? per_second(figure, unit_of(limit)) : figure,
                                 at ? scope_of(rows[*at], is_of_nodes) : nullptr}});
      if (at && limit.is_rate()) take_main_cause(rows[*at].cause_shares(), point.by_limit.back());
    }
    const results::Row& row = rows[rate_at.value_or(0)];
    point.never_trusts = row.never_trusts() || (time_at && rows[*time_at].never_trusts());
    point.always_suspects = row.always_suspects() || point.never_trusts;
    point.has_two_holders = input_.facts && input_.facts->two_holders.contains(row.cell);
    point.outlasts = rate_at && !tripped.is_unknown && tripped.by.empty();
    point.cell = row.cell;
    point.index = static_cast<std::uint32_t>(grid_.points.size());
    point.row = static_cast<std::uint32_t>(rate_at.value_or(0));
    point.detector = number_in(labels_, {row.label, row.kind});
    point.tripped = number_in(trips_, tripped.by);
    point.messages = row.of(results::Measure::messages).mean;
    point.bytes = row.of(results::Measure::bytes).mean;
    point.busiest = row.of(results::Measure::messages_busiest).mean;
    if (time_at) point.time = {rows[*time_at].of(grid_.time_measure), scope_of(rows[*time_at])};
    point.mean_s = row.of(results::Measure::detection_mean).mean;
    point.p99_s = row.of(results::Measure::detection_p99).mean;
    point.monthly = row.of(results::Measure::alarms_of_node);
    point.rate.scope = point.cluster_rate.scope = scope_of(row);
    if (rate_at) add_rate(row, point);
    point.has_two_states = time_at && rate_at && *time_at != *rate_at;
    if (point.has_two_states) point.time_in_rate_state = row.of(grid_.time_measure).mean;
    point.is_of_pair =
        (row.state == "suspected" || row.state == "dead") && judged_row(rows, "first").has_value();
    grid_.mixed += tripped.is_mixed ? 1U : 0U;
    for (std::size_t p = 0; p < row.parameters.size(); ++p)
      grid_.value_ids.push_back(number_in(value_numbers_[p], row.parameters[p]));
    grid_.points.push_back(point);
  }

  // The figures of many settings share it.
  std::shared_ptr<const Figure::Scope> scope_of(const results::Row& row,
                                                bool is_of_worst_group = false) {
    const std::string group = is_of_worst_group ? row.worst_group : "";
    std::shared_ptr<const Figure::Scope>& scope = scopes_[{row.state, group}];
    if (!scope) scope = std::make_shared<const Figure::Scope>(Figure::Scope{row.state, group});
    return scope;
  }

  void add_rate(const results::Row& row, MeasuredSetting& point) {
    const Estimate& hourly = row.of(results::Measure::mistake_rate);
    const Estimate& weekly = row.of(results::Measure::alarms_of_cluster);
    point.cluster_rate = {per_second(weekly, kOnceAWeek), scope_of(row)};
    point.node_rate = {
        row.worst ? per_second(*row.worst, kOnceAMonth) : per_second(hourly, kOnceAnHour),
        scope_of(row, true)};
    point.rate = grid_.is_of_cluster ? point.cluster_rate : point.node_rate;
    point.average = per_second(hourly, kOnceAnHour).mean;
    grid_.has_worst_groups = row.worst.has_value();
    point.watched = (hourly.has_hi() ? weekly.hi / hourly.hi : weekly.mean / hourly.mean) *
                    kOnceAWeek / kOnceAnHour;
    point.is_assumed = row.assumed;
    point.misses_crashes = row.of(results::Measure::missed).mean > 0;
    const std::vector<double> shares = row.cause_shares();
    take_main_cause(shares, point);
    for (std::size_t c = 0; c < std::min(shares.size(), point.cause_percents.size()); ++c)
      point.cause_percents[c] = static_cast<std::uint8_t>(std::lround(100 * shares[c]));
    has_missed_gray_ = has_missed_gray_ || row.of(results::Measure::gray_missed).mean > 0;
    has_detected_gray_ = has_detected_gray_ || row.of(results::Measure::gray_detected).mean > 0;
    point.is_estimated = row.is_estimated();
    point.counted_because = static_cast<std::uint16_t>(number_in(reasons_, row.counted_because));
    if (point.is_estimated && !grid_.is_estimated) {
      grid_.is_estimated = true;
      estimated_ = row.down_to;
    }
  }

  // Runs after the whole table is read, because a name mentions only the parameters that vary.
  void name_points() {
    std::vector<std::pair<std::string, std::string>> labels(labels_.size());
    for (const auto& [label, id] : labels_) labels[id] = label;
    std::map<std::string, std::uint32_t> names;
    std::map<std::pair<std::string, std::vector<std::uint32_t>>, std::uint32_t> conditions;
    const results::WatchEntries& entries = grid_.facts.entries;
    results::Row row;
    row.parameters.resize(grid_.values.size());
    for (MeasuredSetting& point : grid_.points) {
      std::tie(row.label, row.kind) = labels[point.detector];
      std::vector<std::uint32_t> condition;
      for (std::size_t p = 0; p < row.parameters.size(); ++p) {
        row.parameters[p] = grid_.value_of(point, p).text;
        if (grid_.table.parameters[p].is_condition) condition.push_back(grid_.id_of(point, p));
      }
      const std::string name = name_of(grid_.table, row);
      point.detector = number_in(names, name);
      if (point.detector == grid_.detectors.size())
        grid_.detectors.push_back({name, row.label, row.kind, {}, {}, {}, {}});
      const std::string group = entries.is_system ? entries.of(point.cell).group : "";
      point.put_under(number_in(conditions, {group, condition}));
      if (point.condition < grid_.conditions.size()) continue;
      grid_.conditions.push_back(format_condition(grid_, row, group));
      grid_.condition_keys.push_back(condition_text(grid_.table, row));
    }
    if (grid_.conditions.empty()) grid_.conditions.emplace_back();
    grid_.table.names.clear();
    for (const GridDetector& detector : grid_.detectors) grid_.table.names.push_back(detector.name);
  }

  const MeasuredTable& input_;
  const Asked& asked_;
  const OneOffAlarms& one_offs_;
  std::string time_state_, rate_state_, estimated_;
  bool has_missed_gray_ = false, has_detected_gray_ = false;
  Grid grid_;
  std::vector<results::Row> samples_;  // one row for each label and state
  std::set<std::pair<std::string, std::string>> sampled_;
  std::vector<std::string> columns_, causes_;
  std::vector<std::map<std::string, std::uint32_t>> value_numbers_;
  std::map<std::pair<std::string, std::string>, std::uint32_t> labels_;  // with their kinds
  std::map<std::vector<std::string>, std::uint32_t> trips_;
  std::map<std::string, std::uint32_t> reasons_;
  std::map<std::pair<std::string, std::string>, std::shared_ptr<const Figure::Scope>> scopes_;
};

}  // namespace

Result<Grid> read_grid(const MeasuredTable& input, const Asked& asked, const std::string& state) {
  const Result<OneOffAlarms> one_offs = OneOffAlarms::read(input, asked.scenario());
  if (!one_offs) return one_offs.problems();
  GridReader reader(input, asked, one_offs.value(), state);
  const auto done = for_each_batch(input, [&](results::Rows& batch) { reader.add(batch); });
  if (!done) return done.problems();
  return reader.take();
}

Result<std::monostate> for_each_setting(
    const MeasuredTable& table, const Asked& asked,
    const std::function<void(std::span<const results::Row>)>& use) {
  const Result<OneOffAlarms> one_offs = OneOffAlarms::read(table, asked.scenario());
  if (!one_offs) return one_offs.problems();
  return for_each_batch(table, [&](results::Rows& batch) {
    for (results::Row& row : batch.rows) one_offs.value().take_out(row, batch.causes);
    for (const std::span<const results::Row> setting : by_setting(batch.rows)) use(setting);
  });
}

void rule_out_two_holders(Grid& grid) {
  std::optional<Verdict> safe;  // the best verdict of a setting with one holder
  for (const MeasuredSetting& point : grid.points) {
    if (!point.has_two_holders && !point.always_suspects)
      safe = std::min(safe.value_or(Verdict::missed), point.judged.verdict);
  }
  for (MeasuredSetting& point : grid.points)
    point.is_ruled_out = point.has_two_holders && safe && *safe <= point.judged.verdict;
}

}  // namespace flatline::conclusion
