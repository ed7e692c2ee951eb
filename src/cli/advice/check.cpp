// flatline check: whether the settings in a product's own configuration, or the current setting
// of a scenario, meet the targets.

#include "check/check.hpp"

#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <string_view>

#include "base/printable.hpp"
#include "cli/advice/advice_options.hpp"
#include "cli/advice/rules_file.hpp"
#include "cli/core/command.hpp"
#include "cli/core/deliver.hpp"
#include "cli/core/down_to.hpp"
#include "cli/core/estimate.hpp"
#include "cli/core/large_job.hpp"
#include "cli/core/output.hpp"
#include "cli/core/simulation.hpp"
#include "cli/logs/alarm_input.hpp"
#include "cli/logs/trace_input.hpp"
#include "loading/input_file.hpp"
#include "recordings/column_options.hpp"
#include "shards/submit.hpp"

namespace flatline::cli {

namespace po = boost::program_options;

namespace {

void add_check_options(po::options_description& options) {
  add_targets(options);
  add_advice_options(options);
  options.add_options()(
      "system", takes("SYSTEM"),
      "only this product, by name or file (default: all whose settings are in the files)")(
      "against", takes_many("FILE"),
      "the file or folder before a change: only what got worse fails; repeatable")(
      "exclude", takes_many("GLOB"),
      "leave out the files and folders that match, such as tests or '*.example'; repeatable")(
      "accept", takes_many("KEY"),
      "judge without this key, which flatline does not know or simulate; repeatable")(
      "evidence", takes_many("FILE"),
      "a log of alarms, heartbeats or pauses, which then judges the false alarms; further logs may "
      "follow it")(
      "annotate", "also print the verdict as an annotation for GitHub (default in GitHub Actions)");
  add_extent_options(options);
  add_rules_option(options);
  add_set_option(options);
  add_simulation_options(options);
  add_down_to_option(options);
  add_plugin_option(options);
  add_trace_options(options);
  add_alarm_options(options);
  add_delivery_options(options);
}

std::vector<study::ConfigFile> config_files(const po::variables_map& values, const char* option) {
  std::vector<study::ConfigFile> out;
  std::error_code error;
  for (const std::string& name : texts_of(values, option))
    out.push_back(
        {name, name == "/dev/null" || std::filesystem::is_directory(name, error)
                   ? name
                   : loading::readable_path(name, "a configuration", study::most_config_bytes())});
  return out;
}

// Writes repeatable options as they were typed, each after a blank.
std::string as_typed(const po::variables_map& values, std::initializer_list<const char*> options) {
  std::string out;
  for (const char* option : options) {
    for (const std::string& text : texts_of(values, option))
      out += " --" + std::string(option) + " " + study::for_shell(text);
  }
  return out;
}

// The arguments that give the same logs to `tune`.
std::string evidence_arguments(const po::variables_map& values,
                               const std::vector<std::string>& names) {
  constexpr std::size_t kMostNamed = 6;
  std::string out;
  for (const std::string& name : names.size() > kMostNamed ? std::vector<std::string>{} : names)
    out += (out.empty() ? "" : " ") + study::for_shell(name);
  if (out.empty()) out = "LOG...";
  std::vector<const char*> options{"in", "on", "kind", study::kCrashAfter};
  for (const study::ColumnOption& column : study::kColumnOptions) options.push_back(column.name);
  for (const char* option : options) {
    if (values.contains(option))
      out += " --" + std::string(option) + " " + study::for_shell(option_or(values, option));
  }
  return out + as_typed(values, {"down", "up"});
}

// Separates the logs from the configurations among the given files.
study::EvidenceInput evidence_of(const po::variables_map& values,
                                 std::vector<study::ConfigFile>& files) {
  study::EvidenceInput out;
  std::vector<std::string> names = texts_of(values, "evidence");
  for (const std::string& name : names) out.files.push_back(trace_input_of(values, name));
  if (files.size() + names.size() > 1) {
    std::erase_if(files, [&](const study::ConfigFile& file) {
      if (!study::is_evidence(file)) return false;
      out.files.push_back(trace_input_of(values, file.path));
      out.misplaced.push_back(file.name);
      return true;
    });
  }
  if (files.empty())
    fail(kUsage, out.misplaced.front() + " is a log; expected the product's configuration as well");
  names.insert(names.end(), out.misplaced.begin(), out.misplaced.end());
  out.arguments = evidence_arguments(values, names);
  out.alarms = alarms_of(values);
  const study::SaidExtent extent = extent_of(values);
  out.time = extent.time;
  out.nodes = extent.nodes;
  if (out.files.empty() && (out.time || out.nodes))
    fail(kUsage, "--in and --on tell of a log; expected --evidence FILE with them");
  if (const auto option = first_given(values, {"kind", study::kCrashAfter});
      option && out.files.empty())
    fail(kUsage, *option + " tells of a log; expected --evidence FILE with it");
  return out;
}

// Options that only the configuration of a product can take.
void refuse_for_scenario(const po::variables_map& values, const study::CheckRequest& request,
                         const std::string& file) {
  std::optional<std::string> option =
      first_given(values, {"survives", "system", "rules", "accept", "evidence", "down", "up"});
  for (const study::ColumnOption& column : study::kColumnOptions) {
    if (!option) option = first_given(values, {column.name});
  }
  if (!option && !values["clocks"].defaulted()) option = "--clocks";
  if (!option && !request.evidence.files.empty()) option = "a log";
  if (option)
    fail(kUsage, *option + " is for the configuration of a product, but " + file +
                     " is a scenario; expected a check of the scenario without it");
}

// Escapes the characters that have a meaning in a workflow command of GitHub.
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
  for (const study::Complaint& one : checked.complaints) {
    std::error_code error;
    // A pipe, or a file that the change has removed, is no place in the repository.
    const bool has_place = one.file != "-" && !one.file.starts_with("/dev/") &&
                           std::filesystem::is_regular_file(one.file, error);
    // GitHub reads annotations on both streams. Any format but the table needs a clean stdout.
    std::ostream& out = delivery.format == "table" ? std::cout : std::cerr;
    out << (one.promise == study::Promise::broken ? "::error " : "::warning ");
    if (has_place)
      out << "file=" << for_github(path_in_repository(one.file), true) << ",line=" << one.line
          << ",";
    out << "title=flatline check::" << for_github(one.sentence, false) << '\n' << std::flush;
  }
}

int check_command(const Command& command, const Arguments& arguments) {
  po::options_description options("Options");
  add_check_options(options);
  po::variables_map values;
  if (!parse(command, arguments, options, {"file..."}, values)) return kOk;
  if (texts_of(values, "file").empty())
    fail(kUsage, "a configuration is missing; usage: flatline " + std::string(command.usage));
  Delivery delivery = delivery_of(values);
  delivery.has_why = true;
  const Simulation simulation = simulation_of(values);
  RulesFile rules(values);
  study::CheckRequest request;
  request.targets = targets_of(values);
  request.survives = silences_of(values);
  request.target_arguments = as_typed(values, {"within", "at-most", "survives"});
  if (values.contains("system"))
    request.system_argument = study::for_shell(option_or(values, "system"));
  request.is_explained = delivery.tells_why || !delivery.html.empty() || !delivery.out.empty();
  request.files = config_files(values, "file");
  request.against = config_files(values, "against");
  request.exclude = texts_of(values, "exclude");
  request.accept = texts_of(values, "accept");
  request.evidence = evidence_of(values, request.files);
  request.system = request.evidence.alarms.system;
  request.set = simulation.overrides.set;
  request.seed = simulation.overrides.seed;
  ProgressMeter meter(delivery.quiet);
  meter.begin("");
  request.execute = [&](const sweep::Plan& plan) {
    return execute_options(simulation, engine_of(simulation, plan), meter);
  };
  request.on_product = [&](const systems::System& system, std::size_t nodes) {
    rules.make(system, request.targets,
               static_cast<std::size_t>(
                   request.evidence.nodes.value_or(static_cast<std::int64_t>(nodes))));
  };
  request.down_to = down_to_of(values);
  request.scenario_arguments = as_typed(values, {"plugin"});
  for (const std::string option : {"seed", "down-to"}) {
    if (values.contains(option))
      request.scenario_arguments +=
          " --" + option + " " + study::for_shell(option_or(values, option.c_str()));
  }
  request.on_scenario = [&](const study::ConfigFile& file, const sweep::Plan& plan) {
    refuse_for_scenario(values, request, file.name);
    require_memory(size_of(plan));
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
    "check",
    "judge configurations or a scenario (exit 0: pass, 10: fail, 12: unknown)",
    "check FILE... [options]",
    "  flatline check sentinel.conf --within 40s --at-most 1/month\n"
    "  flatline check deploy/ --within 60s --survives vmotion\n"
    "  flatline check scenario.json --against old/scenario.json\n"
    "  patronictl show-config | flatline check - --within 40s --at-most 1/month\n",
    check_command,
    {"  flatline check haproxy.cfg --against old/haproxy.cfg --at-most 1/month\n"
     "  flatline check cassandra.yaml --evidence *.log --at-most 1/month\n"
     "  flatline check scenario.json\n",
     "within    detect 99 % of crashes within this time: 30s\n"
     "survives  outlast this pause: 10s, or one of flatline list silences\n"
     "at-most   false alarms per node: 1/month, or \"2/week per cluster\"\n"
     "against   the file before a change: only what got worse fails\n"
     "exclude   leave out files and folders: tests, '*.example'\n"
     "evidence  a log of alarms, heartbeats or pauses to judge by\n"
     "set       describe your cluster: nodes=300, machines=rough\n"
     "system    judge only this product\n"
     "why       add the assumptions and the sources\n"
     "html      also write the answer as a page\n"}};

}  // namespace flatline::cli
