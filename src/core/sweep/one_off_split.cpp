// Finds what one-off faults do to a row, by comparing a world's runs with and without those faults.
#include "sweep/one_off_split.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>

#include "detect/program.hpp"
#include "results/one_off_columns.hpp"
#include "results/row_cells.hpp"
#include "sweep/axes.hpp"

namespace flatline::sweep {

namespace {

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

OneOffSplit::OneOffSplit(const Plan& plan, const World& world, const Measured& measured)
    : measured_(measured),
      with_(measured.count.tally),
      without_(measured.count.recurring),
      recurring_(recurring_world(plan, world)),
      faults_(rare::one_offs_in(world.scenario)),
      is_program_(with_.rows.size()) {
  for (const sim::JudgedRow& row : judged_rows(world))
    is_program_[row.tallied] = detect::is_program(*world.cells[row.setting].judged.info);
  if (recurring_) measurer_.emplace(*recurring_, without_);
}

// The faults whose causes have false alarms only in the first run. Crashes and programs have no
// trials, so any increase counts for them.
std::vector<std::string> OneOffSplit::tripped_in_run(std::size_t row) const {
  std::vector<std::string> names;
  if (faults_.empty()) return names;
  const qos::RowTally &with = with_.rows[row], &without = without_.rows[row];
  const auto is_crash = [](const rare::ScriptedFaults& own) {
    return own.kind == world::FaultKind::crash;
  };
  const auto name_of = [&](const rare::ScriptedFaults& own) {
    return is_crash(own) ? results::kRestart : own.name;
  };
  for (const rare::ScriptedFaults& own : faults_) {
    const std::int64_t usual = alarms_by(without, own.causes);
    if (alarms_by(with, own.causes) > usual && (usual == 0 || is_program_[row] || is_crash(own)))
      names.push_back(name_of(own));
  }
  if (names.empty() && all_alarms(with) > all_alarms(without) &&
      (all_alarms(without) == 0 || is_program_[row]))
    names.push_back(faults_.size() == 1 ? name_of(faults_.front()) : rare::kSomeOneOffs);
  return names;
}

void OneOffSplit::describe(std::size_t row, const std::vector<qos::Estimate>& measures,
                           results::Row& out) const {
  const std::optional<Estimated>& estimated = measured_.rates;
  std::vector<std::string> names;
  if (!measured_.trips.empty() && !is_program_[row]) names = measured_.trips[row];
  const bool is_named = !names.empty();
  for (const std::string& name : tripped_in_run(row)) {
    if (!std::ranges::contains(names, name) && (!is_named || name == results::kRestart))
      names.push_back(name);
  }
  if (estimated)
    names.insert(names.end(), estimated->tripped_by(row).begin(), estimated->tripped_by(row).end());
  out.set_trips(names);
  std::int64_t added = 0;
  if (!names.empty() && !faults_.empty()) {
    std::vector<qos::Cause> causes{qos::Cause::combination};
    for (const rare::ScriptedFaults& own : faults_)
      causes.insert(causes.end(), own.causes.begin(), own.causes.end());
    const qos::RowTally &with = with_.rows[row], &without = without_.rows[row];
    added = all_alarms(without) == 0 ? all_alarms(with)
                                     : alarms_by(with, causes) - alarms_by(without, causes);
  }

  std::vector<qos::Estimate> recurring =
      measurer_ ? measurer_->measure(row, 0, estimated).measures : measures;
  // An estimate leaves one-off faults out already.
  const bool has_estimate = estimated && !estimated->is_counted(row);
  for (const std::string_view name : results::kRecurringMeasures) {
    if (has_estimate && name != "query_accuracy" && name != "lasting_mistake_share")
      recurring[qos::measure_index(name)] = measures[qos::measure_index(name)];
  }
  out.recurring = results::recurring_of(recurring, std::fmax(0, static_cast<double>(added)));
}

}  // namespace flatline::sweep
