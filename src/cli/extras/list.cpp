// flatline list.

#include <iostream>

#include "base/text.hpp"
#include "cli/core/command.hpp"
#include "cli/core/deliver.hpp"
#include "cli/core/output.hpp"
#include "cli/core/plugins.hpp"
#include "explain/lists.hpp"

namespace flatline::cli {

namespace po = boost::program_options;

namespace {

int list_command(const Command& command, const Arguments& arguments) {
  po::options_description options("Options");
  add_format(options);
  add_plugin_option(options);
  po::variables_map values;
  if (!parse(command, arguments, options, {"topic"}, values)) return kOk;
  Delivery delivery;
  delivery.format = format_of(values);
  load_plugins(values);
  const std::string topic = option_or(values, "topic");
  std::vector<std::string> names;
  for (const study::Topic& known : study::topics()) {
    if (known.name == topic) return deliver(known.list(), delivery);
    names.push_back(known.name);
  }
  if (!topic.empty()) {
    const std::string nearest = nearest_name(topic, names);
    fail(kUsage, "nothing to list under \"" + topic + "\"; see flatline list" +
                     (nearest.empty() ? "" : "; did you mean " + nearest + "?"));
  }
  if (delivery.format != "table") {
    report::Answer answer;
    answer.rows.columns = {"topic"};
    report::PageTable& table = answer.page.tables.emplace_back();
    table.columns = answer.rows.columns;
    for (const std::string& name : names) {
      answer.rows.rows.push_back({name});
      table.rows.push_back({name});
    }
    return deliver(answer, delivery);
  }
  for (const std::string& name : names) std::cout << name << "\n";
  return kOk;
}

}  // namespace

const Command commands::list{
    "list", "list systems, silences, scenarios, detectors, protocols and more",
    "list [detectors|distributions|measures|protocols|scenarios|silences|systems] [options]",
    "  flatline list detectors\n  flatline list detectors --plugin ./libmine.so\n", list_command};

}  // namespace flatline::cli
