// flatline bound: what a count of false alarms proves.

#include "evidence/bound.hpp"

#include "base/text.hpp"
#include "cli/core/command.hpp"
#include "cli/core/deliver.hpp"

namespace flatline::cli {

namespace po = boost::program_options;

namespace {

template <typename T>
T value_of(const po::variables_map& values, const char* option,
           Result<T> (*read)(std::string_view)) {
  const auto text = values[option].as<std::string>();
  Result<T> value = read(text);
  if (!value.ok())
    fail(kUsage, std::string("--") + option + " " + text + ": " + text_of(value.problems()));
  return std::move(value).value();
}

int bound_command(const Command& command, const Arguments& arguments) {
  po::options_description options("Options");
  options.add_options()("seen", takes("N"), "the number of false alarms that were seen")(
      "in", takes("TIME"), "how long the nodes were watched: 3h, 30d")(
      "on", takes("N")->default_value("1"), "the number of watched nodes")(
      "claim-for", takes("NODES,TIME"),
      "\"1000 nodes, 30d\": the number to expect there, and the chance of none")(
      "at-most", takes("RATE"),
      "1/month, \"20/week per cluster\": exit 10 unless this may be claimed");
  add_delivery_options(options);
  po::variables_map values;
  if (!parse(command, arguments, options, {}, values)) return kOk;
  for (const char* option : {"seen", "in"}) {
    if (!values.contains(option))
      fail(kUsage, std::string("--") + option + " is missing; usage: flatline " + command.usage);
  }
  const Delivery delivery = delivery_of(values);
  study::BoundRequest request;
  request.seen = count_of(values, "seen", 0);
  request.watched = {static_cast<double>(count_of(values, "on", 1)), watched_time_of(values)};
  if (values.contains("claim-for"))
    request.claim = value_of(values, "claim-for", study::parse_extent);
  if (values.contains("at-most"))
    request.at_most = value_of(values, "at-most", scenario::parse_at_most);
  return deliver(study::bound(request), delivery);
}

}  // namespace

const Command commands::bound{
    "bound", "tell what a number of false alarms proves",
    "bound --seen N --in TIME [--on NODES] [options]",
    "  flatline bound --seen 0 --in 3h --on 20\n"
    "  flatline bound --seen 0 --in 3h --on 20 --claim-for \"1000 nodes, 30d\"\n"
    "  flatline bound --seen 4 --in 90d --on 60 --at-most 1/month\n",
    bound_command};

}  // namespace flatline::cli
