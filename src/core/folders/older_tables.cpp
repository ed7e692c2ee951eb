// In editions 12 to 14, cells.csv is counted, and has the estimate that came by itself beside it.
// notebooks/flatline.py reads such a folder by the same rule.

#include "folders/older_tables.hpp"

#include <algorithm>
#include <utility>

#include "base/evenly.hpp"
#include "base/failure.hpp"
#include "loading/input_file.hpp"
#include "rare/one_offs.hpp"
#include "results/counted_mark.hpp"
#include "results/one_off_columns.hpp"
#include "results/own_files.hpp"
#include "results/sha256.hpp"
#include "sweep/estimated_plan.hpp"
#include "sweep/groups.hpp"
#include "world/fault_list.hpp"
#include "world/link_rules.hpp"

namespace flatline::folders {
namespace {

using results::Table;

// Older manifests lack the digest of the estimate. But that repeats the settings of its count, and
// since edition 13 also its counted figures.
bool repeats_count(const Table& estimate, const Table& count, std::uint64_t edition) {
  constexpr std::uint64_t kFirstWithSameCounts = 13;
  std::vector<std::string> shared(count.columns.begin(),
                                  std::ranges::find(count.columns, "detection_time_mean_s"));
  if (edition >= kFirstWithSameCounts)
    shared.insert(shared.end(), {"mistakes", "heartbeats", "delivered_ratio"});
  return std::ranges::all_of(shared, [&](const std::string& column) {
    const auto own = estimate.index_of(column), other = count.index_of(column);
    const auto is_same = [&](const auto& a, const auto& b) { return a[*own] == b[*other]; };
    return own && other && std::ranges::equal(estimate.rows, count.rows, is_same);
  });
}

// Gives the estimate what today's table has of the count. That had trials of one-off faults of its
// own, and in edition 12 it could be longer than the run of the estimate.
void add_count(const Table& count, Table& estimate) {
  constexpr std::string_view kRate = "false_alarms_per_node_month";
  for (std::size_t from = 0; from < count.columns.size(); ++from) {
    std::string column = count.columns[from];
    const bool is_trial = column == "tripped_by";
    if (column.starts_with(kRate))
      column = estimate.columns.emplace_back(results::kCountedRate + column.substr(kRate.size()));
    else if (!is_trial && column != "mistakes" && column != "heartbeats" &&
             !column.starts_with("mistakes_by_"))
      continue;
    const auto to = estimate.index_of(column);
    for (std::size_t r = 0; to && r < count.rows.size(); ++r) {
      std::vector<results::Cell>& row = estimate.rows[r];
      row.resize(estimate.columns.size());
      if (!is_trial || results::cell_text(row[*to]).empty()) row[*to] = count.rows[r][from];
    }
  }
}

// Whether a heartbeat may arrive exactly on a deadline, which these editions took as in time.
bool may_tie(const scenario::Scenario& scenario) {
  const world::Model& model = scenario.world;
  const auto is_constant = [](const auto& delay) {
    return delay && delay->family == random::Family::constant;
  };
  return scenario.push.jitter_of == protocol::JitterOf::none &&
         (!model.default_link.delay ||
          (model.zones && (!model.zones->jitter || is_constant(model.zones->jitter))) ||
          any_link_rule(model, [&](const auto& rule) { return is_constant(rule.delay); }));
}

// Whether edition 18 could miss false alarms here: those of one of several monitors that wakes, of
// a group that it did not measure alone, or of cuts in a row over TCP.
bool was_too_low(const scenario::Scenario& scenario) {
  const world::Model& model = scenario.world;
  const auto pauses_monitor = [&](const auto& fault) {
    return fault.kind == world::FaultKind::stall && fault.strikes_any(scenario.push.to);
  };
  if (!sweep::obstacle_to_groups(scenario).empty()) return true;
  if (scenario.team) return sweep::unlike_groups(scenario) != earlier_groups(scenario);
  const bool has_cuts =
      !model.faults.random_partitions.empty() ||
      any_link_rule(model, [](const auto& rule) { return rule.loss && rule.loss->bursts; });
  return (scenario.down_to && has_tcp(model) && has_cuts) ||
         (scenario.push.timers_first && !scenario.push.gossips &&
          sim::has_several_monitors(scenario.push) &&
          std::ranges::any_of(list_of(model.faults), pauses_monitor));
}

std::optional<Table> estimate_beside_count(const std::string& folder,
                                           const results::Manifest& manifest) {
  const std::string path = folder + "/" + kEstimateFile;
  const Result<std::string> csv = results::read_file(path);
  if (!csv || manifest.down_to || results::origin_of(path) == results::Origin::changed ||
      loading::file_sha256(folder + "/cells.csv") != manifest.digest)
    return std::nullopt;
  Result<Table> read = results::read_csv(csv.value());
  const Table count = value_or_fail(
      results::read_csv(value_or_fail(results::read_file(folder + "/cells.csv"), kInputOutput)),
      kInputOutput);
  if (!read || count.rows.empty() || read.value().rows.size() != count.rows.size() ||
      !read.value().index_of("estimated") ||
      !(manifest.estimate_sha256 ? results::sha256_hex(csv.value()) == manifest.estimate_sha256
                                 : repeats_count(read.value(), count, manifest.edition)))
    return std::nullopt;
  add_count(count, read.value());
  return std::move(read).value();
}

}  // namespace

std::optional<Table> migrate_estimate(const std::string& folder, const results::Manifest& manifest,
                                      std::optional<sweep::Plan>& plan) {
  if (manifest.edition >= results::kFirstWithOneTable) return std::nullopt;
  std::optional<Table> estimate = estimate_beside_count(folder, manifest);
  const std::string mark = estimate ? results::cell_text(estimate->at(0, "estimated")) : "";
  const std::string head = mark.substr(0, mark.find(';')), depth = head.substr(head.rfind(' ') + 1);
  if (!scenario::parse_down_to(depth)) estimate.reset();
  if (plan && (estimate || plan->estimates_by_itself))
    plan = with_estimate(*std::move(plan), estimate ? std::optional(depth) : std::nullopt);
  return estimate;
}

bool understates(std::uint64_t edition, const sweep::Plan& plan) {
  constexpr std::size_t kMostWorlds = 20;
  if (edition >= results::kFirstWithMomentaryAlarms) return false;
  return std::ranges::any_of(evenly(plan.worlds.size(), kMostWorlds),
                             [&](std::size_t w) { return was_too_low(plan.world(w).scenario); }) ||
         (edition < results::kFirstWithOneTable &&
          (plan.has_groups || may_tie(plan.base) ||
           (!plan.base.down_to && counts_few_phases(plan))));
}

std::vector<std::vector<NodeId>> earlier_groups(const scenario::Scenario& scenario) {
  return sweep::unlike_groups(scenario.team ? rare::steady_part(scenario) : scenario);
}

}  // namespace flatline::folders
