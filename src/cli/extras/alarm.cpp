// flatline explain alarm.

#include "explain/alarm.hpp"

#include "base/text.hpp"
#include "cli/core/command.hpp"
#include "cli/core/deliver.hpp"
#include "cli/core/plugins.hpp"

namespace flatline::cli {

int alarm_command(const Arguments& arguments) {
  static constexpr Command kAlarm{
      "explain",
      "simulate row N of a folder's mistakes.csv again, and show that false alarm event by event",
      "explain alarm FOLDER N [options]",
      "  flatline explain alarm results/mine 1\n"
      "  flatline explain alarm results/mine 1 --out alarm\n",
      nullptr};  // explain calls it
  boost::program_options::options_description options("Options");
  add_plugin_option(options);
  add_delivery_options(options);
  boost::program_options::variables_map values;
  if (!parse(kAlarm, arguments, options, {"folder", "row"}, values)) return kOk;
  const std::string folder = required(values, "folder", kAlarm);
  const std::string row = required(values, "row", kAlarm);
  const auto number = parse_typed_count(row);
  if (!number.ok() || number.value() < 1)
    fail(kUsage, "\"" + row + "\" is no row of mistakes.csv; expected a whole number from 1 on");
  const Delivery delivery = delivery_of(values);
  load_plugins(values);
  return deliver(study::explain_alarm(folder, number.value()), delivery);
}

}  // namespace flatline::cli
