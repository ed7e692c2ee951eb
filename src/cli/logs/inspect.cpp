// The command `flatline inspect`, which shows what recorded files hold.

#include "recordings/inspect.hpp"

#include "cli/core/command.hpp"
#include "cli/core/deliver.hpp"
#include "cli/core/output.hpp"
#include "cli/logs/alarm_input.hpp"
#include "cli/logs/trace_input.hpp"

namespace flatline::cli {

namespace po = boost::program_options;

namespace {

int inspect_command(const Command& command, const Arguments& arguments) {
  po::options_description options("Options");
  add_trace_options(options);
  add_format(options);
  add_alarm_options(options);
  options.add_options()("system", takes("SYSTEM"),
                        "the product that wrote the log, by name or file (see flatline list "
                        "systems)")(
      "lines", "list the lines that were taken, and what each was taken for")("quiet,q",
                                                                              "no messages");
  po::variables_map values;
  if (!parse(command, arguments, options, {"file..."}, values)) return kOk;
  const std::vector<std::string> paths = texts_of(values, "file");
  if (paths.empty()) fail(kUsage, "inspect needs a file; expected flatline inspect FILE...");
  Delivery delivery;
  delivery.format = format_of(values);
  delivery.quiet = values.contains("quiet");
  std::vector<study::TraceInput> files;
  files.reserve(paths.size());
  for (const std::string& path : paths) files.push_back(trace_input_of(values, path));
  const bool lists_lines = values.contains("lines");
  const study::Observed observed = observed_files(files, alarms_of(values), lists_lines);
  return deliver(study::inspect(observed, lists_lines), delivery);
}

}  // namespace

const Command commands::inspect{"inspect", "show what is in a log or a recording",
                                "inspect FILE... [options]",
                                "  flatline inspect heartbeats.csv\n"
                                "  flatline inspect gc.log gc.log.1\n"
                                "  flatline inspect node*/system.log --lines\n"
                                "  kubectl get events -A -o json | flatline inspect -\n"
                                "  flatline inspect app.log --down \"lost {node}\" --up \"found "
                                "{node}\"\n",
                                inspect_command};

}  // namespace flatline::cli
