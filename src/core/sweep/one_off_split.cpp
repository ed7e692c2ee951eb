#include "sweep/one_off_split.hpp"

#include <algorithm>
#include <numeric>

#include "results/one_off_columns.hpp"
#include "sim/external/programs.hpp"
#include "sweep/axes.hpp"

namespace flatline::sweep {

namespace {

std::vector<std::string> counts_of_mistakes() {
  std::vector<std::string> out{"mistakes"};
  for (std::size_t c = 0; c < qos::kCauses; ++c)
    out.push_back("mistakes_by_" + std::string(qos::name_of(static_cast<qos::Cause>(c))));
  return out;
}

std::int64_t alarms_by(const qos::RowTally& row, const std::vector<qos::Cause>& causes) {
  std::int64_t count = 0;
  for (const qos::Cause cause : causes) count += row.causes[static_cast<std::size_t>(cause)];
  return count;
}

std::int64_t all_alarms(const qos::RowTally& row) {
  return std::accumulate(row.causes.begin(), row.causes.end(), std::int64_t{0});
}

}  // namespace

std::optional<World> recurring_world(const Plan& plan, const World& world) {
  if (!summary_of(plan).has_one_offs || !rare::has_one_offs(world.scenario)) return std::nullopt;
  World out = world;
  out.scenario = rare::without_one_offs(std::move(out.scenario));
  return out;
}

std::vector<std::string> one_off_columns() {
  std::vector<std::string> columns{results::kOneOffMistakes};
  for (const std::string_view measure : results::kRecurringMeasures) {
    for (const char* end : {"", "_lo", "_hi"})
      columns.push_back(results::recurring_column(measure) + end);
  }
  for (const std::string& count : counts_of_mistakes())
    columns.push_back(results::recurring_column(count));
  return columns;
}

OneOffSplit::OneOffSplit(const Plan& plan, const World& world, const qos::Tally& with,
                         const qos::Tally& without)
    : world_(world),
      with_(with),
      without_(without),
      recurring_(recurring_world(plan, world)),
      faults_(rare::one_offs_in(world.scenario)),
      trials_(faults_.size()) {
  if (recurring_) measurer_.emplace(*recurring_, without);
}

// The two runs decide if only one of them has false alarms of the faults' causes, or neither has.
// Otherwise a difference may be chance, or a long fault may hide other false alarms. A short run
// with these faults alone decides then.
bool OneOffSplit::trips(std::size_t faults, std::size_t row) {
  const rare::ScriptedFaults& own = faults_[faults];
  const qos::RowTally &with = with_.rows[row], &without = without_.rows[row];
  std::vector<qos::Cause> causes = own.causes;
  if (own.kind == world::FaultKind::crash)
    return alarms_by(with, causes) > alarms_by(without, causes);
  const auto is_new = [&] {
    return alarms_by(with, causes) > 0 && alarms_by(without, causes) == 0;
  };
  if (is_new()) return true;
  causes.push_back(qos::Cause::combination);
  if (faults_.size() == 1 && is_new()) return true;
  if (alarms_by(with, causes) == 0 && all_alarms(with) <= all_alarms(without)) return false;
  // Tables are also made where no program may be started.
  if (sim::has_program(world_.scenario))
    return alarms_by(with, causes) != alarms_by(without, causes);
  std::optional<std::vector<bool>>& trial = trials_[faults];
  if (!trial) {
    std::vector<sim::JudgedSetting> settings;
    for (const Cell& cell : world_.cells) settings.push_back(cell.judged);
    trial = rare::rows_tripped_by(own, world_.scenario, settings, world_.warm_up);
  }
  return !trial->empty() && (*trial)[row];
}

void OneOffSplit::add_cells(std::size_t row, const std::vector<qos::Estimate>& measures,
                            const std::optional<Estimated>& estimated,
                            std::vector<results::Cell>& cells) {
  std::string names;
  std::vector<qos::Cause> causes{qos::Cause::combination};
  for (std::size_t f = 0; f < faults_.size(); ++f) {
    if (!trips(f, row)) continue;
    names.append(names.empty() ? "" : "; ")
        .append(faults_[f].kind == world::FaultKind::crash ? results::kRestart : faults_[f].name);
    causes.insert(causes.end(), faults_[f].causes.begin(), faults_[f].causes.end());
  }
  const auto more = [&] {
    return alarms_by(with_.rows[row], causes) - alarms_by(without_.rows[row], causes);
  };
  // Faults of different kinds may trip a setting only together.
  if (names.empty() && faults_.size() > 1 && more() > 0 &&
      alarms_by(without_.rows[row], causes) == 0)
    names = "scripted faults";
  if (!estimated) cells.emplace_back(names);
  cells.emplace_back(names.empty() ? 0 : std::max<std::int64_t>(0, more()));
  const std::vector<qos::Estimate> recurring =
      measurer_ ? measurer_->measure(row, 0, estimated).measures : measures;
  // An estimate leaves one-off faults out already.
  const bool has_estimate = estimated && estimated->why_counted(row, measures).empty();
  for (const std::string_view name : results::kRecurringMeasures) {
    const bool stays = has_estimate && name != "query_accuracy";
    const qos::Estimate& measure = (stays ? measures : recurring)[qos::measure_index(name)];
    for (const auto& value : {measure.mean, measure.lo, measure.hi})
      cells.push_back(results::cell_of(value));
  }
  static const std::vector<std::string> kCounts = counts_of_mistakes();
  for (const std::string& count : kCounts)
    cells.emplace_back(
        static_cast<std::int64_t>(recurring[qos::measure_index(count)].mean.value_or(0)));
}

}  // namespace flatline::sweep
