// flatline explain detector(s); the topics alarm, causes and lease have files of their own.

#include "explain/explain.hpp"

#include "base/text.hpp"
#include "base/words.hpp"
#include "cli/core/add_ons.hpp"
#include "cli/core/command.hpp"
#include "cli/core/deliver.hpp"
#include "cli/core/plugins.hpp"
#include "cli/core/terminal.hpp"
#include "cli/guess.hpp"
#include "explain/costs.hpp"
#include "loading/add_ons.hpp"
#include "loading/shipped.hpp"
#include "product_study/load.hpp"
#include "product_study/product.hpp"

namespace flatline::cli {

namespace po = boost::program_options;

namespace {

std::optional<Duration> duration_of(const po::variables_map& values, const char* name) {
  if (!values.contains(name)) return std::nullopt;
  const auto text = values[name].as<std::string>();
  const auto read = parse_duration(text);
  const std::string source = "--" + std::string(name) + " " + text + ": ";
  if (!read.ok()) fail(kUsage, source + read.problems().front().text());
  if (read.value() > days(1)) fail(kUsage, source + "expected at most a day");
  return read.value();
}

void read_link(const po::variables_map& values, study::ExplainRequest& request) {
  request.scenario = option_or(values, "scenario");
  if (!request.scenario.empty() && (values.contains("interval") || values.contains("jitter")))
    fail(kUsage, "--scenario sets interval and jitter; expected one or the other");
  request.interval = duration_of(values, "interval").value_or(request.interval);
  if (request.interval.ns == 0)
    fail(kUsage, "--interval " + option_or(values, "interval") + ": expected a duration above 0s");
  request.jitter = duration_of(values, "jitter");
}

void read_detectors(const po::variables_map& values, const Command& command,
                    study::ExplainRequest& request) {
  const std::string topic = required(values, "topic", command);
  if (topic == "detector") {
    request.detectors = {&detector_named(required(values, "name", command))};
    return;
  }
  if (values.contains("name") || !request.settings.empty())
    fail(kUsage, "explain detectors takes no name and no --set; expected explain detector NAME");
  for (const detect::DetectorInfo& info : detect::detectors()) request.detectors.push_back(&info);
}

// Split brain is no part of flatline, but a lesson that a shipped scenario teaches.
bool explains_split_brain(const Arguments& given) {
  std::string letters;
  for (const std::string& word : given) {
    for (const char c : word)
      letters += c == ' ' || c == '-' || c == '_' ? "" : lower_case({&c, 1});
  }
  if (letters != "splitbrain") return false;
  const scenario::Scenario lesson =
      loading::add_on::load(loading::found_file("split-brain"), {}).scenario;
  print_text(lesson.why + "\n\n" + lesson.expect +
             "\n\nTo watch both, and for Akka's split brain resolver:\n"
             "  flatline timeline split-brain --out lesson\n  flatline explain system akka");
  return true;
}

int explain_command(const Command& command, const Arguments& given) {
  if (explains_split_brain(given)) return kOk;
  const Arguments arguments = with_topic(given);
  for (const Topic& topic : add_on::topics_with_options()) {
    if (!arguments.empty() && arguments.front() == topic.name)
      return topic.run({arguments.begin() + 1, arguments.end()});
  }
  po::options_description options("Options");
  options.add_options()("interval", takes("TIME"), "heartbeat interval of the link (default: 1s)")(
      "jitter", takes("TIME"),
      "standard deviation of the delays; their mean is four times as long (default: a twentieth of "
      "the interval)")("scenario", takes("SCENARIO"),
                       "use the link of this scenario's first pair, without faults")(
      "set", takes_many("PARAMETER=VALUE"),
      "change a setting of the detector or product, or of its network: round_trip=80ms; "
      "repeatable");
  add_plugin_option(options);
  add_delivery_options(options);
  po::variables_map values;
  if (!parse(command, arguments, options, {"topic", "name"}, values)) return kOk;
  const Delivery delivery = delivery_of(values);
  load_plugins(values);
  if (option_or(values, "topic") == "system") {
    const loading::LoadedScenario loaded =
        study::load(study::system_named(required(values, "name", command)),
                    {texts_of(values, "set"), {}, {}, loading::Where::quiet_network});
    return deliver(study::explain_system(*study::product_of(loaded)), delivery);
  }
  const std::string topic = option_or(values, "topic");
  const bool is_on_screen =
      delivery.format == "table" && delivery.html.empty() && delivery.out.empty();
  if (topic == "scenario" && !values.contains("name") && is_on_screen)
    return deliver(study::scenario_overview(), delivery);
  if (topic == "scenario" || topic == "protocol")
    return deliver(study::explain_scenario(topic == "protocol" ? required(values, "name", command)
                                                               : option_or(values, "name")),
                   delivery);
  if (topic == "load") return deliver(study::explain_costs(), delivery);
  if (topic == "protocols") return deliver(study::explain_protocols(), delivery);
  if (topic == "measures") return deliver(study::explain_measures(), delivery);
  study::ExplainRequest request;
  request.settings = texts_of(values, "set");
  read_detectors(values, command, request);
  read_link(values, request);
  return deliver(study::explain_detectors(request), delivery);
}

}  // namespace

const Command commands::explain{
    "explain",
    "explain a product, a detector or a scenario's key, or find the causes of false alarms",
    "explain system SYSTEM | detector DETECTOR | detectors | protocol PROTOCOL | protocols | "
    "measures | scenario [OBJECT] | load | lease --ttl TIME | causes SCENARIO | alarm FOLDER N "
    "[options]",
    "  flatline explain system kubernetes\n"
    "  flatline explain detector akka\n"
    "  flatline explain detector phi_normal --interval 5s --jitter 100ms --set min_deviation=0s\n"
    "  flatline explain detector cassandra --scenario service-mesh\n"
    "  flatline explain detectors --format markdown\n"
    "  flatline explain protocol swim\n"
    "  flatline explain scenario faults\n"
    "  flatline explain load --html load.html\n"
    "  flatline explain lease --ttl 10s --drift 200ppm --pause p99.9:2s\n"
    "  flatline explain causes flapping-causes\n"
    "  flatline explain causes --help\n",
    explain_command};

}  // namespace flatline::cli
