// flatline check: whether the settings in a product's own configuration meet the targets.

#include "flatline/check/check.hpp"

#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <string_view>

#include "cli/alarm_input.hpp"
#include "cli/command.hpp"
#include "cli/deliver.hpp"
#include "cli/folder.hpp"
#include "cli/output.hpp"
#include "cli/rules_file.hpp"
#include "cli/simulation.hpp"
#include "cli/trace_input.hpp"
#include "flatline/base/printable.hpp"
#include "flatline/study/input_file.hpp"

namespace flatline::cli {

namespace po = boost::program_options;

namespace {

void add_check_options(po::options_description& options) {
  add_targets(options);
  options.add_options()(
      "system", takes("SYSTEM"),
      "the product, by name or file (default: the one whose settings are in the files)")(
      "against", takes_many("FILE"),
      "the configuration before a change: only what got worse fails; repeatable")(
      "evidence", takes_many("FILE"),
      "a log of alarms, heartbeats or pauses, which then judges the false alarms; repeatable")(
      "in", takes("TIME"), "how long the nodes were watched, if the log does not show it: 30d")(
      "on", takes("N"), "how many nodes were watched, if the log does not show it")(
      "annotate", "also print the verdict as an annotation for GitHub (default in GitHub Actions)");
  add_rules_option(options);
  add_set_option(options);
  add_simulation_options(options);
  add_trace_options(options);
  add_alarm_options(options);
  add_delivery_options(options);
}

std::vector<study::ConfigFile> config_files(const po::variables_map& values, const char* option) {
  std::vector<study::ConfigFile> out;
  for (const std::string& name : texts_of(values, option))
    out.push_back(
        {name, name == "/dev/null" ? name : study::readable_path(name, "a configuration")});
  return out;
}

study::EvidenceInput evidence_of(const po::variables_map& values) {
  study::EvidenceInput out;
  for (const std::string& path : texts_of(values, "evidence"))
    out.files.push_back(trace_input_of(values, path));
  out.alarms = alarms_of(values);
  if (values.contains("in")) out.time = watched_time_of(values);
  if (values.contains("on")) out.nodes = count_of(values, "on", 1);
  if (out.files.empty() && (out.time || out.nodes))
    fail(kUsage, "--in and --on tell of a log; expected --evidence FILE with them");
  return out;
}

// GitHub reads these marks in its commands.
std::string for_github(const std::string& text, bool is_property) {
  std::string out;
  for (const char c : text) {
    const bool is_mark =
        c == '%' || c == '\r' || c == '\n' || (is_property && (c == ':' || c == ','));
    constexpr std::string_view kDigits = "0123456789ABCDEF";
    const auto code = static_cast<unsigned char>(c);
    out += is_mark ? std::string{'%', kDigits[code / 16U], kDigits[code % 16U]} : std::string(1, c);
  }
  return printable(out);
}

// GitHub shows an annotation at its line only if the path begins at the root of the repository.
std::string path_in_repository(const std::string& file) {
  namespace fs = std::filesystem;
  const char* const workspace = std::getenv("GITHUB_WORKSPACE");
  std::error_code error;
  const fs::path inside = workspace != nullptr ? fs::relative(file, workspace, error) : fs::path();
  const bool is_inside = !inside.empty() && *inside.begin() != "..";
  return (is_inside ? inside : fs::path(file).lexically_normal()).string();
}

void annotate(const study::Checked& checked, const Delivery& delivery) {
  if (checked.promise == study::Promise::held) return;
  // GitHub reads both streams, and the answer may be data, or go into a summary.
  (delivery.format == "table" ? std::cout : std::cerr)
      << (checked.promise == study::Promise::broken ? "::error" : "::warning")
      << " file=" << for_github(path_in_repository(checked.file), true) << ",line=" << checked.line
      << ",title=flatline check::" << for_github(checked.sentence, false) << std::endl;
}

int check_command(const Command& command, const Arguments& arguments) {
  po::options_description options("Options");
  add_check_options(options);
  po::variables_map values;
  if (!parse(command, arguments, options, {"file..."}, values)) return kOk;
  if (texts_of(values, "file").empty())
    fail(kUsage, "a configuration is missing; usage: flatline " + std::string(command.usage));
  const Delivery delivery = delivery_of(values);
  const Simulation simulation = simulation_of(values);
  RulesFile rules(values);
  study::CheckRequest request;
  request.targets = targets_of(values);
  request.files = config_files(values, "file");
  request.against = config_files(values, "against");
  request.evidence = evidence_of(values);
  request.system = request.evidence.alarms.system;
  request.set = simulation.overrides.set;
  request.seed = simulation.overrides.seed;
  ProgressMeter meter(delivery.quiet);
  request.execute = [&](const sweep::Plan& plan) {
    return execute_options(simulation, engine_of(simulation, plan), meter);
  };
  request.on_product = [&](const systems::System& system, std::size_t nodes) {
    rules.make(system, request.targets,
               static_cast<std::size_t>(
                   request.evidence.nodes.value_or(static_cast<std::int64_t>(nodes))));
  };
  const study::Checked checked = study::check(request);
  meter.finish();
  rules.write(delivery.quiet);
  deliver(checked.answer, delivery);
  const char* const in_github = std::getenv("GITHUB_ACTIONS");
  if (values.contains("annotate") ||
      (in_github != nullptr && std::string_view(in_github) == "true"))
    annotate(checked, delivery);
  if (checked.promise == study::Promise::held) return kOk;
  return checked.promise == study::Promise::broken ? kTargetsNotMet : kCannotTell;
}

}  // namespace

const Command commands::check{
    "check", "judge a product's configuration file: exit 0 held, 10 broken, 12 cannot tell",
    "check FILE... --within TIME --at-most RATE [options]",
    "  flatline check sentinel.conf --within 40s --at-most 1/month\n"
    "  flatline check haproxy.cfg --against <(git show main:haproxy.cfg) --within 15s --at-most "
    "1/month\n"
    "  flatline check cassandra.yaml --evidence system.log --in 30d --on 60 --at-most 1/month\n"
    "  flatline check etcd.yaml --at-most 1/month --rules etcd.rules.yml\n"
    "  patronictl show-config | flatline check - --within 40s --at-most 1/month\n",
    check_command};

}  // namespace flatline::cli
