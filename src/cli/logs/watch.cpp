// flatline watch: what settings would have done so far, beside the running cluster.

#include "watch/watch.hpp"

#include <iostream>

#include "base/text.hpp"
#include "cli/core/command.hpp"
#include "cli/core/output.hpp"
#include "cli/core/plugins.hpp"
#include "cli/core/terminal.hpp"
#include "cli/logs/trace_input.hpp"

namespace flatline::cli {

namespace po = boost::program_options;

namespace {

constexpr const char* kWatchFormats = "table|json|ndjson";

void add_watch_options(po::options_description& options) {
  options.add_options()(
      "axis", takes_many("PARAMETER=VALUES"),
      "the settings to try: a,b,c, from:to:step or log:from:to:points; repeatable "
      "(default: timeouts from 2s to 60s)")(
      "detector", takes_many("DETECTOR"),
      "name of a detector (see flatline list detectors); repeatable (default: fixed_timeout)")(
      "set", takes_many("PARAMETER=VALUE"),
      "a parameter of the detectors, as for replay; repeatable")(
      "interval", takes("TIME"), "the senders' heartbeat interval, for detectors that need it");
  add_targets(options);
  options.add_options()("metrics", takes("[HOST:]PORT"),
                        "answer Prometheus there (default host: 127.0.0.1)")(
      "off-after", takes("TIME"),
      "if there are several senders and all are silent for longer, the log was off, and that time "
      "is left out (default: "
      "10s, and at least 5 intervals)");
  add_crash_option(options);
  add_plugin_option(options);
  add_column_options(options);
  options.add_options()("format", takes(kWatchFormats)->default_value("table"),
                        "table: it updates on a terminal, else a line for each minute of the log; "
                        "json: an object on one line for each minute")("quiet,q", "no messages");
}

std::optional<Duration> off_after_of(const po::variables_map& values) {
  if (!values.contains("off-after")) return std::nullopt;
  const auto time = parse_duration(option_or(values, "off-after"));
  if (!time.ok()) fail(kUsage, "--off-after: " + time.problems().front().text());
  if (time.value().ns == 0) fail(kUsage, "--off-after: the time is 0s; expected a longer one");
  return time.value();
}

int watch_command(const Command& command, const Arguments& arguments) {
  po::options_description options("Options");
  add_watch_options(options);
  po::variables_map values;
  if (!parse(command, arguments, options, {"file"}, values)) return kOk;
  study::WatchRequest request;
  request.path = required(values, "file", command);
  request.columns = columns_of(values);
  request.candidates = {texts_of(values, "detector"), texts_of(values, "set"),
                        texts_of(values, "axis"), option_or(values, "interval"),
                        option_or(values, "unit")};
  load_plugins(values);
  for (const std::string& name : request.candidates.detectors) detector_named(name);
  request.targets = targets_of(values);
  request.off_after = off_after_of(values);
  request.crash_after = crash_after_of(values);
  request.metrics = option_or(values, "metrics");
  if (word_of(values, "format", kWatchFormats) != "table") {
    request.output = study::WatchOutput::json;
  } else if (is_terminal(Stream::out)) {
    request.output = study::WatchOutput::screen;
  }
  request.print = [&](const std::string& text) {
    // The cursor goes home, and the screen is cleared from there.
    if (request.output == study::WatchOutput::screen) std::cout << "\x1b[H\x1b[J";
    print_as(option_or(values, "format"), text);
    if (!(std::cout << std::flush)) fail(kInputOutput, "cannot write to stdout");
  };
  request.remark = [&](const std::string& text) {
    if (!values.contains("quiet")) print_remark(text);
  };
  request.on_open = [&] {
    catch_signals();
    if (request.path != "-") request.remark("watching " + request.path + "; Ctrl-C ends it");
  };
  request.is_stopped = [] { return interrupted().load(); };
  request.width = [] { return terminal_width(); };
  study::watch(request);
  return kOk;
}

}  // namespace

const Command commands::watch{
    "watch", "follow a log of heartbeats, and say what each setting would have done so far",
    "watch FILE [options]",
    "  flatline watch /var/log/service.log --axis timeout=3s,5s,10s\n"
    "  flatline watch beats.csv --axis timeout=3s:10s:1s --at-most 1/month --metrics 9464\n"
    "  journalctl -fu monitor -o short-iso-precise | flatline watch - --format json\n"
    "  ping -D db-2 | flatline watch - --detector phi_normal --axis threshold=4,8,12\n",
    watch_command};

}  // namespace flatline::cli
