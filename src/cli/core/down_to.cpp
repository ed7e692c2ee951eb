// Implements --down-to, which estimates rare false alarms instead of only counting them.
#include "cli/core/down_to.hpp"

#include <map>

#include "base/text.hpp"
#include "cli/core/command.hpp"
#include "cli/core/terminal.hpp"
#include "loading/question_plan.hpp"
#include "rare/vouched.hpp"
#include "report/text/text.hpp"
#include "results/rows.hpp"
#include "results/table.hpp"

namespace flatline::cli {

namespace po = boost::program_options;

void add_down_to_option(po::options_description& options) {
  options.add_options()(
      kDownTo, takes("RATE"),
      "estimate false alarms down to this rate of one node, however short the run is: 1/year; "
      "none: only count them (default: as the scenario says, or else as the targets need)");
}

std::optional<std::string> down_to_of(const po::variables_map& values) {
  if (!values.contains(kDownTo)) return std::nullopt;
  return option_or(values, kDownTo);
}

sweep::Plan plan_to_run(loading::LoadedScenario& loaded, bool axes, bool quiet) {
  const Duration given = loaded.scenario.duration;
  sweep::Plan plan = loading::plan_for(loaded, axes);
  if (!quiet && plan.base.duration != given) {
    print_remark("The run lasts " + format_duration(plan.base.duration) + ", not " +
                 format_duration(given) +
                 ": false alarms are estimated, and detection times need no more. To simulate all "
                 "of it, add --set detection_times=sample");
  }
  return plan;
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

std::string remark_on_estimates(const results::TableLots& table, bool shows_rows) {
  std::uint64_t wide = 0, unheard = 0;
  std::map<std::string, std::uint64_t> counted;  // by reason
  const auto count = [&](const results::Table& batch) -> Result<std::monostate> {
    const Result<results::Rows> read = results::read_rows(batch);
    if (!read) return read.problems();
    for (const results::Row& row : read.value().rows) {
      if (!row.is_short_of_goal || row.counted_because == rare::kNotNeeded) continue;
      if (!row.is_estimated()) {
        ++counted[row.counted_because];
        continue;
      }
      // Neither the estimate nor the ordinary run had a moment in which a node was judged.
      const bool is_unheard = !row.of(results::Measure::alarms_of_node).has_hi() &&
                              !row.of(results::Measure::query_accuracy).has_mean();
      ++(is_unheard ? unheard : wide);
    }
    return std::monostate{};
  };
  value_or_fail(table(count), kInputOutput);
  std::string out;
  for (const auto& [reason, rows] : counted)
    out += "In " + report::plural(rows, "row") + " false alarms are only counted, because " +
           reason + ". ";
  if (!counted.empty()) out += "A longer duration narrows a counted interval. ";
  if (unheard > 0)
    out += "In " + report::plural(unheard, "row") +
           " no heartbeat ever arrives, so false alarms have no rate. Check the loss and the "
           "partitions. ";
  if (wide > 0 && shows_rows)  // A conclusion gives the interval of its choice instead.
    out += "The estimate reached its limit of work: in " + report::plural(wide, "row") +
           ", the rate of false alarms is not known within a factor of 2. ";
  return out.empty() ? out : out + "The column \"estimated\" marks each such row.";
}

}  // namespace flatline::cli
