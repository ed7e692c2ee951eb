// Writes Prometheus rules that fire when false alarms exceed their limit by more than chance.

#include "check/rules.hpp"

#include <algorithm>
#include <cmath>

#include "base/failure.hpp"
#include "base/months.hpp"
#include "base/text.hpp"
#include "report/text/verdict_words.hpp"
#include "scenario/node.hpp"
#include "scenario/target_words.hpp"

namespace flatline::study {
namespace {

// Prometheus keeps 15 days unless it is told otherwise.
constexpr double kWindowDays = 14;
constexpr const char* kWindow = "[14d]";

// JSON's strings are YAML's too.
using scenario::in_quotes;

std::string alarms_in(const systems::Series& series) {
  const std::string range = series.selector + kWindow;
  if (series.counts) return "round(increase(" + range + "))";
  // Only an alarm that has ended was false.
  if (series.is_down) return "resets(" + range + ")";
  // A node that went down and is not back is no false alarm; nor is one that has only joined.
  return "clamp_min(resets(" + range + ") - 1 + last_over_time(" + range + "), 0)";
}

std::string each_node(const char* operation, const systems::Metrics& metrics,
                      const systems::Series& series, const std::string& value) {
  return std::string(operation) + " by (" + metrics.together +
         (series.node.empty() ? "" : ", " + series.node) + ") (" + value + ")";
}

std::string nodes_of(const systems::Metrics& metrics, const systems::Series& series) {
  return each_node("max", metrics, series, "last_over_time(" + series.selector + "[1h])");
}

// A member also counts a change when it loses the leader and finds the same one again. So the
// lowest count is used, but only among members that were there for nearly the whole window.
std::string alarms_of_cluster(const systems::Metrics& metrics, const systems::Series& series) {
  const std::string seen = "count_over_time(" + series.selector + kWindow + ")";
  return each_node("min", metrics, series,
                   alarms_in(series) + "\n    and " + seen + "\n    >= on (" + metrics.together +
                       ") group_left () 0.9 * " + each_node("max", metrics, series, seen));
}

// A restarted exporter begins new series, which add up. Exporters that run side by side report the
// same alarms, so the sum is divided by their number.
std::string alarms_of_nodes(const systems::Metrics& metrics, const systems::Series& series) {
  if (series.node.empty()) return alarms_of_cluster(metrics, series);
  std::string alarms = each_node("sum", metrics, series, alarms_in(series));
  if (!series.planned.empty()) {
    const std::string range = series.planned + kWindow;
    const std::string begun = "changes(" + range + ") - resets(" + range + ")";
    alarms = "(clamp_min(" + alarms + "\n      - " + each_node("sum", metrics, series, begun) +
             ", 0)\n    or " + alarms + ")";
  }
  const std::string exporters =
      each_node("count", metrics, series, "last_over_time(" + series.selector + "[10m])");
  return alarms + "\n    / on (" + metrics.together + ") group_left () max by (" +
         metrics.together + ") (" + exporters + ")";
}

// Each node is counted by the first series that it has.
template <typename ValueOf>
std::string over_nodes(const char* operation, const systems::Metrics& metrics, ValueOf value_of) {
  std::string out = std::string(operation) + " by (" + metrics.together + ") (";
  for (const systems::Series& series : metrics.series) {
    out += &series == &metrics.series.front() ? "\n  " : "\n  or ";
    out += value_of(metrics, series);
  }
  return out + "\n)";
}

// The count whose 95 % interval begins above `allowed`. It differs from Garwood's by one at most.
double most_by_chance(double allowed) {
  return allowed + 2 * std::sqrt(allowed) + 1;
}

double fires_from(double allowed) {
  return std::floor(most_by_chance(allowed)) + 1;
}

std::string indented(const std::string& text, std::size_t by) {
  std::string out(by, ' ');
  for (const char c : text) out += c == '\n' ? "\n" + std::string(by, ' ') : std::string(1, c);
  return out + "\n";
}

// Says how soon the rule fires: for the smallest excess that the window shows, and for a larger
// one.
std::string how_soon(double allowed) {
  const double needed = fires_from(allowed);
  // Allow for one more alarm, because the first can come at the end of its period.
  const double times = std::max(2.0, std::ceil((needed + 1) / allowed));
  const auto within = [&](double factor) {
    return format_number(std::ceil(kWindowDays * (needed + 1) / (factor * allowed)));
  };
  constexpr double kLarger = 5;
  const auto days_text = [&](double factor) {
    return within(factor) + (within(factor) == "1" ? " day" : " days");
  };
  return "At " + format_number(times) + " times the promised rate it fires within " +
         days_text(times) + ", at " + format_number(kLarger * times) + " times within " +
         days_text(kLarger * times) + ".";
}

std::string rule_of(const systems::System& system, const scenario::Target& target,
                    std::size_t nodes) {
  const systems::Metrics& metrics = system.metrics();
  const double each = target.most * kWindowDays * kDay / (target.of_cluster() ? kWeek : kMonth);
  const bool counts_nodes = !target.of_cluster() && !metrics.series.front().node.empty();
  const double allowed = each * (counts_nodes ? static_cast<double>(nodes) : 1);
  std::string expression = over_nodes("sum", metrics, alarms_of_nodes) + "\n> ";
  if (counts_nodes) {
    // The same bound, written so that the nodes are counted once: (sqrt(allowed) + 1)^2.
    expression += "(sqrt(" + format_number(each) + " * " + over_nodes("count", metrics, nodes_of) +
                  ") + 1) ^ 2";
  } else {
    expression += format_number(most_by_chance(allowed));
  }
  const std::string with =
      counts_nodes ? "With " + std::to_string(nodes) + " nodes, 14 days allow " : "14 days allow ";
  return std::string("      - alert: ") +
         (target.of_cluster() ? "FlatlineClusterFalseAlarms" : "FlatlineFalseAlarms") +
         "\n        expr: |\n" + indented(expression, 10) +
         "        labels:\n          severity: warning\n          system: " +
         in_quotes(system.name()) + "\n        annotations:\n          summary: " +
         in_quotes("{{ $value }} false alarms in 14 days: more than the promised " +
                   limit_text(target)) +
         "\n          description: " +
         in_quotes(with + report::rounded(allowed) + ". The alert fires from " +
                   format_number(fires_from(allowed)) + " on, which chance does not explain. " +
                   how_soon(allowed) + " " + metrics.caveat) +
         "\n";
}

[[noreturn]] void refuse_product(const systems::System& system) {
  std::string known;
  for (const std::string& name : systems::System::names()) {
    if (!systems::System::find(name).value().metrics().series.empty())
      known += (known.empty() ? "" : ", ") + name;
  }
  fail(kUsage, "--rules: no metric of " + system.name() +
                   " is known that counts false alarms; expected one of " + known +
                   ", or flatline check --evidence with its log");
}

}  // namespace

std::string prometheus_rules(const systems::System& system,
                             const std::vector<scenario::Target>& targets, std::size_t nodes) {
  const systems::Metrics& metrics = system.metrics();
  if (metrics.series.empty()) refuse_product(system);
  std::string rules;
  for (const scenario::Target& target : targets) {
    if (target.is_rate()) rules += rule_of(system, target, std::max<std::size_t>(1, nodes));
  }
  if (rules.empty())
    fail(kUsage,
         "--rules: nothing was promised about false alarms; expected --at-most, such as 1/month");
  return "# Written by flatline. Add it to rule_files in prometheus.yml; it needs 14 days of "
         "stored data.\n"
         "# The alert is silent without its metric. This query must have an answer:\n#   " +
         plain_blanks(metrics.series.front().selector) + "\n# It comes from " +
         plain_blanks(metrics.from) +
         ".\ngroups:\n  - name: " + in_quotes("flatline-" + system.name()) +
         "\n    interval: 5m\n    rules:\n" + rules;
}

}  // namespace flatline::study
