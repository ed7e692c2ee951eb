// Defines and reads the options for logs of alarms: --kind, --down, --up, --in and --on.

#include "cli/logs/alarm_input.hpp"

#include "cli/core/command.hpp"
#include "product_study/product.hpp"

namespace flatline::cli {

namespace po = boost::program_options;

namespace {

constexpr const char* kKindsOfRecord = "alarms|pauses|heartbeats";

}  // namespace

void add_alarm_options(po::options_description& options) {
  options.add_options()(
      "kind", takes(kKindsOfRecord),
      "what to use if the files hold several kinds (default: the first of these that they hold)")(
      "down", takes_many("PATTERN"),
      "text of the lines of a log that say that a node is given up, with {node} for its name "
      "if it has one; repeatable")("up", takes_many("PATTERN"),
                                   "the same of lines that say that it is back");
}

void add_extent_options(po::options_description& options) {
  options.add_options()("in", takes("TIME"),
                        "how long the nodes were watched, if the log does not show it: 30d")(
      "on", takes("N"), "how many nodes were watched, if the log does not show it");
}

study::SaidExtent extent_of(const po::variables_map& values) {
  study::SaidExtent out;
  if (values.contains("in")) out.time = watched_time_of(values);
  if (values.contains("on")) out.nodes = count_of(values, "on", 1);
  return out;
}

std::optional<trace::Kind> kind_of(const po::variables_map& values, const std::string& known) {
  if (!values.contains("kind")) return std::nullopt;
  const std::string word = word_of(values, "kind", known);
  if (word == "alarms") return trace::Kind::alarms;
  return word == "pauses" ? trace::Kind::pauses : trace::Kind::heartbeats;
}

study::AlarmInput alarms_of(const po::variables_map& values) {
  study::AlarmInput out;
  out.down = texts_of(values, "down");
  out.up = texts_of(values, "up");
  out.kind = kind_of(values, kKindsOfRecord);
  const std::string system = option_or(values, "system");
  if (!system.empty()) out.system = study::system_named(system);
  return out;
}

}  // namespace flatline::cli
