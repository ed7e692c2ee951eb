// Implements --down-to, which estimates rare false alarms instead of only counting them.
#include "cli/core/down_to.hpp"

#include <map>
#include <tuple>

#include "cli/core/command.hpp"
#include "cli/core/terminal.hpp"
#include "flatline/base/shell.hpp"
#include "flatline/base/text.hpp"
#include "flatline/report/rows.hpp"
#include "flatline/report/text.hpp"
#include "flatline/results/store.hpp"
#include "flatline/results/table.hpp"
#include "flatline/sweep/execute.hpp"
#include "results/one_off_columns.hpp"
#include "sweep/estimated_plan.hpp"

namespace flatline::cli {

namespace po = boost::program_options;

void add_down_to_option(po::options_description& options) {
  options.add_options()(
      kDownTo, takes("RATE"),
      "estimate false alarms down to this rate of one node, however short the run is: 1/year; "
      "none: only count them, also for a conclusion (default: as the scenario says)");
}

std::optional<std::string> down_to_of(const po::variables_map& values) {
  if (!values.contains(kDownTo)) return std::nullopt;
  return option_or(values, kDownTo);
}

sweep::Plan plan_to_run(study::LoadedScenario& loaded, bool axes, bool quiet) {
  sweep::Plan plan = study::plan_of(loaded, axes);
  if (const auto refusal = sweep::refusal_of(plan)) {
    const std::string from_record =
        plan.base.evidence ? ". For a setting beyond the record, marked as assumed, run flatline "
                             "tune RECORD --at-most " +
                                 for_shell(plan.base.down_to.value_or("RATE"))
                           : "";
    fail(kInvalid, refusal->text() + ". To count false alarms in an ordinary run, use --down-to " +
                       std::string(scenario::kNoEstimate) + " and a long duration" + from_record);
  }
  const std::optional<Duration> shorter = sweep::shorter_duration(plan);
  if (!shorter) return plan;
  if (!quiet) {
    print_remark("The run lasts " + format_duration(*shorter) + ", not " +
                 format_duration(plan.base.duration) +
                 ": false alarms are estimated, and detection times need no more. To simulate all "
                 "of it, add --set detection_times=sample");
  }
  loaded.document = value_or_fail(
      loaded.document.with("/duration", format_duration(*shorter), "--down-to"), kFailed);
  loaded.scenario.duration = *shorter;
  return study::plan_of(loaded, axes);
}

void note_only_counts(const std::string& folder, bool only_counts) {
  Result<results::Manifest> read = results::read_manifest(folder);
  if (!read) return;
  results::Manifest& manifest = read.value();
  if (manifest.edition < results::kFirstWithEstimate || manifest.down_to.has_value() == only_counts)
    return;
  manifest.down_to = only_counts ? std::optional<std::string>(scenario::kNoEstimate) : std::nullopt;
  // The rows of a folder that cannot be written are none the worse.
  std::ignore = results::write_file(folder + "/manifest.json", to_json(manifest));
}

void count_only(scenario::Document& document, scenario::Scenario& scenario, const std::string& who,
                bool quiet) {
  if (!scenario.down_to) return;
  if (!quiet)
    print_remark(who +
                 " counts the false alarms of a run and does not use \"down_to\". Rare false "
                 "alarms need a long run.");
  document = document.without("/down_to");
  scenario.down_to.reset();
}

std::string remark_on_estimates(const report::TableLots& table, bool shows_rows) {
  std::uint64_t wide = 0, unheard = 0;
  std::map<std::string, std::uint64_t> counted;  // by reason
  const auto count = [&](const results::Table& batch) -> Result<std::monostate> {
    const Result<report::Rows> read = report::read_rows(batch);
    if (!read) return read.problems();
    for (const report::Row& row : read.value().rows) {
      if (!row.is_short_of_goal) continue;
      if (!row.is_estimated()) {
        ++counted[row.counted_because];
        continue;
      }
      // Neither the estimate nor the ordinary run had a moment in which a node was judged.
      const bool is_unheard = !row.of(report::Measure::alarms_of_node).has_hi() &&
                              !row.of(report::Measure::query_accuracy).has_mean();
      ++(is_unheard ? unheard : wide);
    }
    return std::monostate{};
  };
  value_or_fail(table(count), kInputOutput);
  std::string out;
  for (const auto& [reason, rows] : counted)
    out += "In " + report::plural(rows, "row") + " false alarms are only counted, because " +
           reason + ". ";
  if (!counted.empty()) out += "A longer duration narrows such an interval. ";
  if (unheard > 0)
    out += "In " + report::plural(unheard, "row") +
           " no heartbeat ever arrives, so false alarms have no rate. Check the loss and the "
           "partitions. ";
  if (wide > 0 && shows_rows)  // A conclusion gives the interval of its choice instead.
    out += "The estimate reached its limit of work: in " + report::plural(wide, "row") +
           ", the rate of false alarms is not known within a factor of 2. ";
  return out.empty() ? out : out + "The column \"estimated\" marks these rows.";
}

}  // namespace flatline::cli
