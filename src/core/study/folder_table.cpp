// Reads cells.csv and the estimate beside it. notebooks/flatline.py joins the two by the same rule.

#include "study/folder_table.hpp"

#include <algorithm>
#include <filesystem>

#include "flatline/results/sha256.hpp"
#include "flatline/study/answer.hpp"
#include "flatline/study/failure.hpp"
#include "flatline/study/input_file.hpp"
#include "report/input/facts.hpp"
#include "results/caches.hpp"
#include "results/one_off_columns.hpp"
#include "study/plan_facts.hpp"
#include "sweep/estimated_plan.hpp"

namespace flatline::study {
namespace {

using results::Table;

std::string trips_of(const Table& table, std::size_t row) {
  return table.index_of("tripped_by") ? results::cell_text(table.at(row, "tripped_by")) : "";
}

// An estimate also leaves out restarts, and faults that repeat a few times. No second run counts
// their false alarms, so such a table lacks the recurring_ columns.
void add_recurring_columns(Table& table) {
  for (const std::string_view measure : results::kRecurringMeasures) {
    for (const char* end : {"", "_lo", "_hi"}) {
      const auto plain = table.index_of(std::string(measure) + end);
      table.columns.push_back(results::recurring_column(measure) + end);
      for (auto& row : table.rows) row.push_back(plain ? row[*plain] : results::Cell());
    }
  }
}

void keep_tripped_counts(const Table& count, Table& table) {
  for (std::size_t r = 0; r < table.rows.size(); ++r) {
    if (trips_of(table, r).empty() && trips_of(count, r).empty()) continue;
    if (!table.index_of(results::kRecurringRate)) add_recurring_columns(table);
    const auto keep = [&](std::string_view measure) {
      for (const char* end : {"", "_lo", "_hi"}) {
        const std::string column = std::string(measure) + end;
        if (const auto from = count.index_of(column), to = table.index_of(column); from && to)
          table.rows[r][*to] = count.rows[r][*from];
      }
    };
    for (const std::string_view measure : results::kRecurringMeasures) keep(measure);
    keep("mistake_recurrence_mean_s");
    if (trips_of(table, r).empty()) keep("tripped_by");
  }
}

Table counted_rows(const std::string& folder) {
  const std::string cells = value_or_fail(results::read_file(folder + "/cells.csv"), kInputOutput);
  return value_or_fail(results::read_csv(cells), kInputOutput);
}

// Whether an estimate that names no plan was made for this count. Older manifests lack its digest,
// but the estimate repeats the settings of the count, and since edition 13 also its counted
// figures.
bool belongs_to(const FolderTable& count, const std::string& csv) {
  constexpr std::uint64_t kFirstWithSameCounts = 13;
  if (count.manifest.estimate_sha256)
    return results::sha256_hex(csv) == count.manifest.estimate_sha256;
  const Result<Table> read = results::read_csv(csv);
  const Table counted = counted_rows(count.folder);
  const auto measures = std::ranges::find(counted.columns, "detection_time_mean_s");
  std::vector<std::string> shared(counted.columns.begin(), measures);
  if (count.manifest.edition >= kFirstWithSameCounts)
    shared.insert(shared.end(), {"mistakes", "heartbeats", "delivered_ratio"});
  return read && std::ranges::all_of(shared, [&](const std::string& column) {
           const auto own = read.value().index_of(column), other = counted.index_of(column);
           const auto is_same = [&](const auto& a, const auto& b) { return a[*own] == b[*other]; };
           return own && other && std::ranges::equal(read.value().rows, counted.rows, is_same);
         });
}

}  // namespace

FolderTable counted_table(const std::string& folder, std::optional<sweep::Plan> plan) {
  report::GridInput input = input_of(folder, plan ? &*plan : nullptr);
  return {folder, value_or_fail(results::read_manifest(folder), kInputOutput), std::move(plan),
          std::move(input)};
}

bool takes_estimate(const FolderTable& count) {
  const results::Manifest& manifest = count.manifest;
  return !manifest.down_to && manifest.engine != kReplay && manifest.complete &&
         manifest.edition >= results::kFirstWithEstimate &&
         (count.plan ? may_estimate_by_itself(*count.plan)
                     : std::filesystem::exists(count.folder + "/" + report::kEstimateFile)) &&
         file_sha256(count.folder + "/cells.csv") == manifest.digest;
}

bool add_estimate(FolderTable& count, const std::string& csv) {
  Result<Table> read = results::read_csv(csv);
  if (!read || read.value().rows.size() != count.manifest.rows || read.value().rows.empty())
    return false;
  const auto table = std::make_shared<Table>(std::move(read).value());
  const Result<report::Rows> first = report::read_rows({table->columns, {table->rows.front()}});
  const std::string mark = first ? first.value().rows.front().estimated : "";
  const std::string down_to = mark.substr(mark.rfind(' ') + 1);
  const Table counted = counted_rows(count.folder);
  if (!scenario::parse_down_to(down_to) || counted.rows.size() != table->rows.size()) return false;
  keep_tripped_counts(counted, *table);
  if (count.plan) count.plan = with_estimate(*std::move(count.plan), down_to);
  if (count.plan) {
    count.input = input_of(*count.plan, count.manifest, {});
    report::Facts facts = *count.input.facts;
    facts.is_beside_count = true;
    count.input.facts = std::make_shared<const report::Facts>(std::move(facts));
  }
  count.input.cells = [table](const report::UseLot& use) { return use(*table); };
  count.estimate = csv;
  return true;
}

// The cache comes first, because the user may have edited estimate.csv. A copy of a folder often
// lacks the hidden files.
FolderTable with_stored_estimate(FolderTable count) {
  const std::string path = count.folder + "/" + report::kEstimateFile;
  const std::string cache = results::read_cache(count.folder, results::kEstimateCache);
  const bool is_edited = results::origin_of(path) == results::Origin::changed;
  const Result<std::string> file = is_edited ? Problem{} : results::read_file(path);
  if ((!file && cache.empty()) || !takes_estimate(count)) return count;
  const std::string cached = cache.substr(cache.find('\n') + 1);
  const bool is_own = cache.starts_with(count.manifest.plan_sha256) || belongs_to(count, cached);
  if (!(is_own && add_estimate(count, cached)) && file && belongs_to(count, file.value()))
    add_estimate(count, file.value());
  return count;
}

FolderTable table_of_folder(const std::string& folder) {
  return with_stored_estimate(counted_table(folder, plan_in(folder)));
}

}  // namespace flatline::study
