#include "evidence/compare_side.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <numeric>
#include <tuple>

#include "base/failure.hpp"
#include "base/months.hpp"
#include "base/text.hpp"
#include "base/units.hpp"
#include "conclusion/table/table.hpp"
#include "results/begun.hpp"
#include "results/folder_notes.hpp"
#include "results/judged_state.hpp"
#include "results/rows.hpp"
#include "results/store.hpp"
#include "scenario/node.hpp"
#include "scenario/node_sample.hpp"
#include "sim/uncertainty/knowledge.hpp"
#include "sweep/rows.hpp"

namespace flatline::study {
namespace {

constexpr std::size_t kRowsOfLot = 4096;

using results::Measure;

// What is set, as one would say it: "timeout", "3 s".
std::vector<std::pair<std::string, std::string>> values_of(const results::Rows& all,
                                                           const results::Row& row) {
  std::vector<std::pair<std::string, std::string>> out;
  for (std::size_t p = 0; p < all.parameters.size(); ++p) {
    const results::Parameter& parameter = all.parameters[p];
    if (!row.parameters[p].empty())
      out.emplace_back(parameter.name, results::parameter_value(parameter, row.parameters[p]));
  }
  return out;
}

// Reads the row's count. How long was watched, a row says only through its rates.
void add_count(const results::Row& row, SideRow& out) {
  const Estimate& rate = row.of(Measure::alarms_of_node);
  // An older table with a "down_to" of its own lacks the rate of its count.
  const bool is_known = row.down_to.empty() || row.counted.has_mean() || row.counted.has_hi();
  const Estimate& counted = row.down_to.empty() ? rate : row.counted;
  // The bounds of these two differ by how many heartbeats a month has.
  const double months = counted.mean > 0 ? row.mistakes() / counted.mean
                                         : row.of(Measure::heartbeats).mean *
                                               row.of(Measure::mistakes_per_heartbeat).hi / rate.hi;
  out.false_alarms = row.mistakes() > 0 ? std::llround(row.mistakes()) : 0;
  out.watched_s = std::isfinite(months) ? months * kMonth : 0;
  out.monthly = results::known_parts(counted);
  if (is_known || out.watched_s <= 0) return;
  // Its false alarms may have come in clusters, so the interval also takes in the estimate's.
  const qos::Bounds alone = qos::garwood(out.false_alarms, months);
  out.monthly.hi = std::fmax(alone.hi, rate.hi);
  if (out.false_alarms > 0) out.monthly = {row.mistakes() / months, std::fmin(alone.lo, rate.lo), out.monthly.hi};
}

std::vector<SideSetting> settings_in(const results::Rows& all, bool with_estimates) {
  std::vector<SideSetting> out;
  for (std::size_t r = 0; r < all.rows.size(); ++r) {
    const results::Row& row = all.rows[r];
    if (r == 0 || row.cell != all.rows[r - 1].cell) {
      const std::string own = results::setting_text(all, row);
      out.push_back({row.kind, row.label, values_of(all, row), {},
                     own.empty() ? row.label : all.labels.size() > 1 ? row.label + ": " + own : own});
    }
    SideRow& own = out.back().rows.emplace_back();
    own.state = row.state;
    own.detection_mean = row.measured(Measure::detection_mean);
    own.detection_p99 = row.measured(Measure::detection_p99);
    add_count(row, own);
    own.accuracy = row.measured(Measure::query_accuracy);
    own.counts = row.counts;
    own.recurring = without_one_offs(row).measured(Measure::alarms_of_node);
    if (with_estimates && !row.down_to.empty()) own.estimate = own.recurring;
  }
  return out;
}

// --- from a results folder ---------------------------------------------------------------------

// The mistakes that a folder lists one by one: of each row replication and beginning.
// A row goes by its cell, label and state.
using Listed = std::map<std::tuple<std::string, std::string, std::string>,
                        std::vector<std::pair<std::uint32_t, std::int64_t>>>;

Listed mistakes_listed(const std::string& folder) {
  Listed out;
  const std::string path = folder + "/mistakes.csv";
  const auto use = [&](const results::Table& lot) -> Result<std::monostate> {
    for (const char* column : {"cell", "label", "state", "start", "replication"}) {
      if (!lot.index_of(column)) return std::monostate{};  // of an older flatline
    }
    for (std::size_t r = 0; r < lot.rows.size(); ++r) {
      const auto text = [&](const char* column) { return results::cell_text(lot.at(r, column)); };
      const auto start = results::cell_number(lot.at(r, "start"));
      const auto replication = results::cell_number(lot.at(r, "replication"));
      if (!start || !replication) continue;
      out[{text("cell"), text("label"), text("state")}].emplace_back(
          static_cast<std::uint32_t>(*replication), std::llround(*start * 1e9));
    }
    return std::monostate{};
  };
  // They sharpen the comparison; without them the intervals of cells.csv have to do.
  (void)results::read_csv_lots(path, kRowsOfLot, use);
  return out;
}

// When false alarms began, if all of a row are listed.
std::optional<std::vector<std::int64_t>> alarms_at(const Side& side, const SideRow& row,
                                                   const Listed::mapped_type& mistakes) {
  if (mistakes.size() != static_cast<std::size_t>(row.false_alarms)) return std::nullopt;
  std::vector<std::int64_t> out;
  for (const auto& [replication, start] : mistakes) {
    if (start < 0 || start >= side.duration.ns || replication >= side.replications)
      return std::nullopt;
    out.push_back(side.duration.ns * replication + start);
  }
  return out;
}

// The same per time batch.
std::optional<qos::OverTime> over_time_of(const Side& side, const SideRow& row) {
  if (!row.alarms_at_ns || row.watched_s <= 0) return std::nullopt;
  const qos::BatchPlan batches(side.duration, static_cast<std::uint32_t>(side.replications));
  qos::OverTime out;
  out.mistakes.assign(batches.size(), 0);
  out.watched_s.assign(batches.size(), row.watched_s / static_cast<double>(batches.size()));
  for (const std::int64_t at : *row.alarms_at_ns) {
    const auto replication = static_cast<std::size_t>(at / side.duration.ns);
    ++out.mistakes[replication * batches.per_replication() + batches.index(at % side.duration.ns)];
  }
  return out;
}

results::Manifest manifest_of(const std::string& folder) {
  if (const auto begun = results::unfinished(folder)) {
    fail(kInvalid, folder + ": only " + std::to_string(begun->worlds_done()) + " of " +
                       std::to_string(begun->begun.worlds) +
                       " simulations are done; expected finished results, and \"" +
                       begun->begun.command + "\" goes on with them");
  }
  return value_or_fail(results::read_manifest(folder), kInputOutput);
}

bool may_be_sampled(const std::string& folder) {
  const auto text = results::read_file(folder + "/scenario.json");
  const auto root = scenario::parse_node(text.ok() ? text.value() : "", folder);
  return root.ok() && root.value().find("sample_nodes") != nullptr;
}

// The digest of the trace that a folder replays, with what was read of it; empty if it says none.
std::string replayed_in(const std::string& folder) {
  const auto text = results::read_file(folder + "/scenario.json");
  const auto root = scenario::parse_node(text.ok() ? text.value() : "", folder);
  const scenario::Node* replay = root.ok() ? root.value().find("replay") : nullptr;
  if (replay == nullptr || replay->find("sha256") == nullptr) return "";
  std::string out = replay->find("sha256")->text;
  const scenario::Node* options = replay->find("options");
  for (std::size_t i = 0; options != nullptr && i + 1 < options->members.size(); ++i) {
    const std::string& option = options->members[i].value.text;
    if (option == "--target" || option == "--column")
      out.append(" ").append(options->members[i + 1].value.text);
  }
  return out;
}

// A gate shows only counts, because only those have a test of chance.
Side stored(const std::string& folder, bool is_gate) {
  const results::Manifest manifest = manifest_of(folder);
  Side side{true,
            folder,
            manifest.name,
            manifest.seed,
            std::max<std::uint64_t>(1, manifest.replications),
            value_or_fail(parse_duration(manifest.duration), kInvalid),
            {}};
  if (manifest.engine == results::kReplay) {
    side.trace = manifest.name + ", " + manifest.duration;
    side.trace_digest = replayed_in(folder);
  }
  // The tables alone are enough for a comparison.
  const results::TableLots cells = results::read_source(folder) ? conclusion::table_of_folder(folder, {}).cells
                                                              : results::file_lots(folder + "/cells.csv");
  results::RowsReader reader({});
  value_or_fail(cells([&](const results::Table& lot) { return reader.add(lot); }), kInvalid);
  const results::Rows all = reader.take();
  side.settings = settings_in(all, !is_gate);
  // The listed false alarms of a sample may differ in weight, which only the intervals know.
  if (side.duration.ns <= 0 || may_be_sampled(folder)) return side;
  const Listed listed = mistakes_listed(folder);
  std::size_t at = 0;
  for (SideSetting& setting : side.settings) {
    for (SideRow& row : setting.rows) {
      const results::Row& read = all.rows[at++];
      // What a short record leaves open, only the intervals know.
      if (read.has_record) continue;
      const auto found = listed.find({std::to_string(read.cell), read.label, read.state});
      row.alarms_at_ns =
          alarms_at(side, row, found == listed.end() ? Listed::mapped_type{} : found->second);
      row.over_time = over_time_of(side, row);
    }
  }
  return side;
}

// --- simulated now -----------------------------------------------------------------------------

Side simulated(const Compared& compared, const sweep::World& world, const qos::Tally& tally) {
  const scenario::Scenario& scenario = world.scenario;
  Side side{
      false, compared.name, scenario.name, scenario.seed, scenario.replications, scenario.duration,
      {}};
  side.settings = settings_in(
      value_or_fail(results::read_rows(sweep::cells_table(*compared.plan, world, tally)), kFailed), false);
  if (has_strata(scenario)) return side;  // only the intervals weigh its false alarms
  const qos::Measurer measurer(tally, sim::knowledge_of(scenario));
  const std::vector<sim::JudgedRow> judged = sweep::judged_rows(world);
  std::size_t at = 0;
  for (SideSetting& setting : side.settings) {
    for (SideRow& row : setting.rows) {
      const std::size_t tallied = judged[at++].tallied;
      row.over_time = measurer.over_time(tallied);
      Listed::mapped_type mistakes;
      for (const qos::Mistake& mistake : tally.first_mistakes.of(tallied))
        mistakes.emplace_back(mistake.replication, mistake.start.ns);
      row.alarms_at_ns = alarms_at(side, row, mistakes);
      row.watched_s =
          std::accumulate(row.over_time->watched_s.begin(), row.over_time->watched_s.end(), 0.0);
    }
  }
  return side;
}

}  // namespace

const SideRow& SideSetting::acted_on() const {
  const auto found = std::ranges::find_if(rows, &SideRow::counts);
  if (found != rows.end()) return *found;
  std::vector<std::string> states;
  for (const SideRow& row : rows) states.push_back(row.state);
  return rows[results::judged_state(states).value_or(0)];
}

bool judged_one_recording(const Side& a, const Side& b) {
  if (!a.trace_digest.empty() && !b.trace_digest.empty()) return a.trace_digest == b.trace_digest;
  return !a.trace.empty() && a.trace == b.trace;
}

bool met_the_same(const Side& a, const Side& b) {
  if (!a.trace.empty() || !b.trace.empty()) return judged_one_recording(a, b);
  return a.seed == b.seed && a.replications == b.replications && a.duration == b.duration;
}

std::pair<Side, Side> sides_of(const CompareRequest& request) {
  const std::array<const Compared*, 2> compared{&request.a, &request.b};
  std::array<Side, 2> sides;
  std::vector<sweep::Plan> plans;
  std::vector<std::size_t> whose;
  Duration warm_up{};
  for (std::size_t i = 0; i < compared.size(); ++i) {
    if (!compared[i]->plan) {
      sides[i] = stored(compared[i]->name, request.fail_if_worse || request.fail_if_slower);
      continue;
    }
    plans.push_back(*compared[i]->plan);
    whose.push_back(i);
    warm_up = std::max(warm_up, plans.back().automatic_warm_up);
  }
  // Troubles begin with the warm-up: only where it is as long do both meet the same.
  for (sweep::Plan& plan : plans) plan.automatic_warm_up = warm_up;
  const auto use = [&](std::size_t plan, const sweep::World& world, const qos::Tally& tally) {
    sides[whose[plan]] = simulated(*compared[whose[plan]], world, tally);
  };
  sweep::ExecuteOptions execute = request.execute;
  execute.lists_mistakes = true;
  const sweep::Executed done = sweep::execute_in_memory(plans, use, execute);
  if (done.outcome == sweep::Outcome::interrupted)
    fail(kInterrupted, "interrupted; nothing is kept, the same command starts anew");
  return {std::move(sides[0]), std::move(sides[1])};
}

}  // namespace flatline::study
