#include "sweep/estimated.hpp"

#include <utility>

#include "base/time_units.hpp"
#include "flatline/base/text.hpp"
#include "flatline/qos/measures.hpp"
#include "flatline/qos/scaled.hpp"
#include "flatline/rare/one_offs.hpp"
#include "flatline/sweep/rows.hpp"

namespace flatline::sweep {
namespace {

// The rate in a normal form such as "1/year", however the scenario wrote it.
std::string rate_text(double monthly) {
  constexpr int kDigits = 6;
  for (const auto& [days, name] :
       {std::pair(1., "day"), std::pair(7., "week"), std::pair(30., "month")}) {
    const std::string count = format_number(monthly * days / 30, kDigits);
    if (count.find('.') == std::string::npos && count.find('e') == std::string::npos)
      return count + "/" + name;
  }
  return format_number(monthly * 365 / 30, kDigits) + "/year";
}

}  // namespace

std::vector<std::string> estimate_columns() {
  std::vector<std::string> columns{"estimated"};
  for (std::size_t c = 0; c < qos::kCauses; ++c)
    columns.push_back("share_by_" + std::string(qos::name_of(static_cast<qos::Cause>(c))));
  columns.emplace_back("tripped_by");
  return columns;
}

std::optional<Estimated> Estimated::of(const World& world, const rare::GoOn& go_on) {
  std::vector<sim::JudgedSetting> settings;
  settings.reserve(world.cells.size());
  for (const Cell& cell : world.cells) settings.push_back(cell.judged);
  Estimated out;
  out.world_ = &world;
  out.down_to_ = scenario::parse_down_to(*world.scenario.down_to).value();
  auto rates = rare::estimate(world.scenario, settings, out.down_to_, go_on);
  if (!rates) return std::nullopt;
  out.rates_ = *std::move(rates);
  out.tripped_by_ = rare::tripped_by(world.scenario, settings, world.warm_up);
  return out;
}

void Estimated::replace_rates(std::vector<qos::Estimate>& measures, std::size_t row,
                              const qos::Tally& tally) const {
  double watched_s = 0, heartbeats = 0;
  for (const qos::CommonBatch& batch : row < tally.pair_rows ? tally.common : tally.of_nodes)
    watched_s += static_cast<double>(batch.both_up_ns) * 1e-9;
  for (const qos::RowBatch& batch : tally.rows[row].batches)
    watched_s -= static_cast<double>(batch.unknown_ns) * 1e-9;
  for (const qos::CommonBatch& batch : tally.common)
    heartbeats += static_cast<double>(batch.heartbeats);
  const scenario::Scenario& scenario = world_->scenario;
  const double at_once = watched_s / (scenario.duration.seconds() * scenario.replications);
  const qos::Estimate hourly = qos::times(rates_[row].monthly, 1 / units::kHoursPerMonth);
  const auto set = [&](std::string_view name, const qos::Estimate& to) {
    measures[qos::measure_index(name)] = to;
  };
  set("mistake_rate_per_hour", hourly);
  set("false_alarms_per_node_month", rates_[row].monthly);
  set("false_alarms_per_cluster_week",
      at_once > 0 ? qos::times(hourly, units::kHoursPerWeek * at_once) : qos::Estimate{});
  set("mistakes_per_heartbeat",
      heartbeats > 0 ? qos::times(hourly, watched_s / units::kSecondsPerHour / heartbeats)
                     : qos::Estimate{});
  set("mistake_recurrence_mean_s", qos::reciprocal(qos::times(hourly, 1 / units::kSecondsPerHour)));
}

std::vector<results::Cell> Estimated::cells(std::size_t row, const qos::Tally& tally) const {
  const rare::Rate& rate = rates_[row];

  std::vector<results::Cell> out;
  out.emplace_back(std::string(rare::is_tight(rate.monthly, down_to_) ? kTight : kNotTight) +
                   rate_text(down_to_));
  for (const double share : rate.shares)
    out.push_back(rate.monthly.mean ? results::Cell(share) : results::Cell());
  std::vector<std::string> faults = tripped_by_[row];
  if (tally.rows[row].causes[static_cast<std::size_t>(qos::Cause::restart)] > 0)
    faults.emplace_back("restart");
  std::string text;
  for (const std::string& fault : faults) text += (text.empty() ? "" : "; ") + fault;
  out.emplace_back(text);
  return out;
}

}  // namespace flatline::sweep
