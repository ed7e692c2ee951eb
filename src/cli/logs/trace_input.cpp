#include "cli/logs/trace_input.hpp"

#include <algorithm>
#include <array>

#include "base/shell_path.hpp"
#include "base/text.hpp"
#include "base/words.hpp"
#include "check/check.hpp"
#include "cli/core/command.hpp"
#include "loading/input_file.hpp"
#include "recordings/column_options.hpp"

namespace flatline::cli {

namespace po = boost::program_options;

namespace {

constexpr const char* kClocks = "auto|one|two";

// Fails with a pointer to check if one of the files configures a product.
void refuse_configurations(const std::vector<study::TraceInput>& files, int code) {
  for (const study::TraceInput& file : files) {
    const std::vector<std::string> products = study::products_configured({file.path, file.path});
    if (products.empty() || study::is_evidence({file.path, file.path})) continue;
    fail(code, file.path + ": this is a configuration of " + joined(products, " or ") +
                   ", not a log. To judge it:  flatline check " + path_for_shell(file.path));
  }
}

bool is_named_as_configuration(const study::TraceInput& file) {
  constexpr std::array<std::string_view, 14> kEnds{".yml", ".yaml", ".conf", ".config",    ".cfg",
                                                   ".cnf", ".ini",  ".xml",  ".toml",      ".hcl",
                                                   ".tf",  ".env",  ".json", ".properties"};
  return std::ranges::any_of(kEnds, [&](auto end) { return file.path.ends_with(end); });
}

}  // namespace

void add_column_options(po::options_description& options) {
  options.add_options()("column", takes("NAME"),
                        "column of the arrival times: name, or number from 1 (default: the one "
                        "that is called so, or has dates)")(
      "unit", takes("ns|us|ms|s"), "unit of the times (default: from the column's name)")(
      "seq-column", takes("NAME"),
      "column of the sequence numbers (default: the one that counts heartbeats, if any)")(
      "sent-column", takes("NAME"),
      "column of the sender's time stamps; a row without an arrival then counts as a lost "
      "heartbeat")(
      "rtt", takes("NAME[:UNIT]"),
      "column of the round trips, with their unit if the file states none: 2:ms; several, with "
      "commas, are several targets; none: use none (default: the one that is called so)")(
      "target", takes("NAME"),
      "one sender of a file that has several, as it is called there (default: all, as "
      "hosts of one network)");
}

trace::ArrivalOptions columns_of(const po::variables_map& values) {
  trace::ArrivalOptions columns;
  for (const auto& [name, value] : study::kColumnOptions) columns.*value = option_or(values, name);
  return columns;
}

void add_crash_option(po::options_description& options) {
  options.add_options()(study::kCrashAfter, takes("TIME"),
                        "take every longer silence or alarm of a recording for a real crash "
                        "(default: an hour, and at least ten intervals)");
}

std::optional<Duration> crash_after_of(const po::variables_map& values) {
  if (!values.contains(study::kCrashAfter)) return std::nullopt;
  const std::string text = option_or(values, study::kCrashAfter);
  const auto time = parse_duration(text);
  if (!time.ok()) fail(kUsage, "--crash-after " + text + ": " + time.problems().front().text());
  if (time.value().ns == 0)
    fail(kUsage, "--crash-after " + text + " is no time above 0; expected one such as 60s");
  return time.value();
}

void add_trace_options(po::options_description& options) {
  add_crash_option(options);
  add_column_options(options);
  options.add_options()(
      "clocks", takes(kClocks)->default_value("auto"),
      "one: both time stamps come from the same clock; two: remove offset and drift");
}

study::TraceInput trace_at(const po::variables_map& values, const std::string& path) {
  return {.path = path,
          .columns = columns_of(values),
          .clocks = word_of(values, "clocks", kClocks),
          .crash_after = crash_after_of(values)};
}

study::TraceInput trace_input_of(const po::variables_map& values, const std::string& path) {
  study::TraceInput input = trace_at(values, path);
  input.path = loading::readable_path(path, "a trace");
  if (loading::is_scenario(input.path))
    fail(kInvalid, input.path + ": this is a scenario; flatline run takes it");
  return input;
}

study::Observed observed_files(const std::vector<study::TraceInput>& files,
                               const study::AlarmInput& input, bool lists_lines) {
  std::optional<study::Observed> out;
  try {
    out.emplace(files, input, lists_lines);
  } catch (const Failure& failure) {
    refuse_configurations(files, failure.code);
    const auto named = std::ranges::find_if(files, is_named_as_configuration);
    if (named == files.end() || failure.code != kInvalid) throw;
    fail(failure.code, failure.message + "\nIf this is a configuration:  flatline check " +
                           path_for_shell(named->path));
  }
  // Any text passes for the quiet log of a product, but a configuration has no times.
  if (out->kind() == trace::Kind::alarms && out->alarms().alarms.empty() &&
      out->alarms().span_ns == 0)
    refuse_configurations(files, kInvalid);
  return *std::move(out);
}

}  // namespace flatline::cli
