#include "cli/core/cost_options.hpp"

#include "base/failure.hpp"
#include "base/text.hpp"
#include "cli/core/command.hpp"
#include "scenario/target_words.hpp"

namespace flatline::cli {
namespace {

void take_false_alarm(const std::string& given, scenario::Costs& costs) {
  const std::size_t per = given.find(" per ");
  const std::string whose = per == std::string::npos ? " per node" : given.substr(per);
  if ((whose != " per node" && whose != " per cluster") || given.contains('/'))
    fail(kUsage, "--false-alarm-costs " + given +
                     ": expected a time, and perhaps \"per cluster\": \"15m per cluster\"");
  const auto time = parse_duration(given.substr(0, per));
  if (!time.ok())
    fail(kUsage, "--false-alarm-costs " + given + ": " + text_of(time.problems()) +
                     "with prices, divide that of a false alarm by that of a minute of an "
                     "undetected crash: $50 and $5 give 10m");
  costs.false_alarm = time.value();
  costs.is_of_cluster = whose == " per cluster";
}

double crashes_per_month(const std::string& given, std::size_t nodes) {
  const auto rate = scenario::parse_at_most(given);
  if (!rate.ok() || rate.value().most <= 0)
    fail(kUsage, "--crashes " + given + " is no rate; expected one such as 1/90d");
  return rate.value().most * monthly_per(rate.value(), nodes);
}

}  // namespace

void add_cost_options(boost::program_options::options_description& options) {
  options.add_options()(
      "false-alarm-costs", takes("TIME"),
      "recommend the setting that loses the least time, if one false alarm wastes this much: 30s, "
      "or \"15m per cluster\" if a false alarm or a crash stops all nodes")(
      "crashes", takes("RATE"),
      "with --false-alarm-costs: how often one node crashes (1/90d), or \"40/day per cluster\" "
      "(default: as the scenario's faults say)");
}

CostOptions cost_options_of(const boost::program_options::variables_map& values) {
  return {option_or(values, "false-alarm-costs"), option_or(values, "crashes"),
          values.contains("prefer")};
}

std::optional<scenario::Costs> CostOptions::applied_to(std::optional<scenario::Costs> own,
                                                       std::size_t nodes) const {
  if (false_alarm.empty() && crashes.empty()) return has_preference ? std::nullopt : own;
  if (false_alarm.empty() && !own)
    fail(kUsage,
         "--crashes is weighed against the cost of a false alarm; expected --false-alarm-costs "
         "too, such as 30s");
  scenario::Costs costs = own.value_or(scenario::Costs());
  if (!false_alarm.empty()) take_false_alarm(false_alarm, costs);
  if (!crashes.empty()) costs.crashes_per_month = crashes_per_month(crashes, nodes);
  return costs;
}

}  // namespace flatline::cli
