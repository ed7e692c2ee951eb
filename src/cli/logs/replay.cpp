// flatline replay: detectors on recorded arrivals.

#include "recordings/replay.hpp"

#include <iostream>

#include "cli/core/command.hpp"
#include "cli/core/deliver.hpp"
#include "cli/core/folder.hpp"
#include "cli/core/output.hpp"
#include "cli/core/plugins.hpp"
#include "cli/core/terminal.hpp"
#include "cli/logs/replaying.hpp"
#include "cli/logs/trace_input.hpp"
#include "conclusion/answer.hpp"
#include "folders/results_folder.hpp"
#include "recordings/query.hpp"

namespace flatline::cli {

namespace po = boost::program_options;

namespace {

using Texts = std::vector<std::string>;

// One detector with one setting, and no rows.
void require_query_alone(const po::variables_map& values) {
  const auto refuse = [](const std::string& what) {
    fail(kUsage, "--query asks one detector with one setting; expected " + what);
  };
  if (texts_of(values, "detector").size() > 1) refuse("one --detector");
  if (texts_of(values, "trace").size() > 1) refuse("one trace");
  if (values.contains("deadlines")) refuse("no --deadlines");
  if (values.contains("program")) refuse("no --program");
  if (values.contains("crash-after")) refuse("no --crash-after");
  if (values.contains("summary")) refuse("no --summary");
  if (values.contains("axis")) refuse("--set in place of --axis");
  if (values.contains("out")) refuse("no --out: the answers go to stdout");
  if (values.contains("within") || values.contains("at-most"))
    refuse("no --within and no --at-most");
}

int query(const study::Judged& judged, const po::variables_map& values, const std::string& path) {
  Delivery delivery;
  delivery.format = format_of(values);
  // Who pipes answers into a program wants nothing else.
  delivery.quiet = values.contains("quiet") || delivery.format != "table";
  const study::Query query = study::query_of(judged, values["query"].as<std::string>());
  return deliver(study::answer_queries(query, trace_input_of(values, path)), delivery);
}

bool is_for_people(const View& view) {
  return view.prints_rows() && (view.format == "table" || view.format == "markdown");
}

void print_across_traces(const results::Table& traces, const results::Table& wins,
                         const std::string& format) {
  report::ChartPage page;
  page.tables = {study::spread_of(traces)};
  if (!wins.rows.empty()) page.tables.push_back(study::wins_of(wins));
  print_as(format, "\n" + (format == "table" ? report::plain_text(page, terminal_width())
                                             : report::markdown(page)));
}

void print_remarks_of(const study::Replay& replay, const po::variables_map& values) {
  if (values.contains("quiet")) return;
  const bool is_table = format_of(values) == "table";
  for (const std::string& remark : is_table ? replay.remarks() : replay.doubts())
    print_remark(remark);
}

int replay_and_keep(study::Replay& replay, const po::variables_map& values,
                    const std::vector<LoadedPlugin>& plugins, const std::string& command_line) {
  const View view = view_of(values);
  const ReplayedInto done = replay_into(option_or(values, "out"), replay, plugins, command_line);
  if (!done.was_there) print_remarks_of(replay, values);
  const int code = (done.was_there ? show_stored : show_new)(done.folder, replay.plan(), view);
  const auto stored = [&](const char* name) {
    const auto text = results::read_file(done.folder.path() + "/" + name);
    return value_or_fail(results::read_csv(value_or_fail(text, kInputOutput)), kInputOutput);
  };
  if (texts_of(values, "trace").size() > 1 && is_for_people(view))
    print_across_traces(stored(study::kTracesFile), stored(study::kWinsFile), view.format);
  return code;
}

int replay_and_print(study::Replay& replay, const po::variables_map& values) {
  const View view = view_of(values);
  replay.run();
  print_remarks_of(replay, values);
  const results::Table rows = replay.rows();
  const results::TableLots lots = [&](const results::UseLot& use) { return use(rows); };
  const sweep::Plan& plan = replay.plan();
  conclusion::Question question = conclusion::question_for(plan.base, false);
  question.doubt = replay.doubt_on_rates();
  if (view.prints_rows())
    print_cells({.cells = lots}, question, view.format, view.quiet || view.summary);
  if (!replay.traces().empty() && is_for_people(view))
    print_across_traces(study::traces_table(replay.traces()),
                        study::wins_table(rows, replay.traces()), view.format);
  if (!view.summary && question.targets.empty()) return kOk;
  question.depth = conclusion::Depth::rows;
  const conclusion::Conclusion conclusion =
      conclusion::answer(conclusion::table_of_replay(plan, lots), question, {});
  if (view.summary) print_conclusion(conclusion, "Report: add --out FOLDER", view);
  return finish_with(conclusion, view);
}

int print_arrivals(const po::variables_map& values, const Texts& paths) {
  if (const auto option = first_given(values, {"detector", "deadlines", "program", "query", "out",
                                               "within", "at-most", "summary", "why", "prefer"}))
    fail(kUsage, "--arrivals judges nothing; expected no " + *option);
  study::write_arrivals(traces_of(values, paths),
                        [](const std::string& text) { print_as("csv", text); });
  return kOk;
}

int replay_command(const Command& command, const Arguments& arguments) {
  po::options_description options("Options");
  add_replay_options(options);
  options.add_options()("query", takes("FILE"),
                        "file of times, one per line, by the clock of the trace: print level, "
                        "verdict and deadline of one detector at each")(
      "arrivals", "only print the arrivals as CSV, for a detector of your own (see --deadlines)")(
      "out", takes("FOLDER"), "results folder to write, as run does (default: none)");
  add_detection_option(options);
  add_targets(options);
  add_view_options(options);
  options.add_options()("quiet,q", "no messages");
  po::variables_map values;
  if (!parse(command, arguments, options, {"trace..."}, values)) return kOk;
  const Texts paths = texts_of(values, "trace");
  const std::string usage = "; usage: flatline " + std::string(command.usage);
  if (paths.empty()) fail(kUsage, "a trace is missing" + usage);
  view_of(values);
  if (values.contains("arrivals")) return print_arrivals(values, paths);
  if (!first_given(values, {"detector", "deadlines", "program"}))
    fail(kUsage, "--detector is missing" + usage);
  const std::vector<LoadedPlugin> plugins = load_plugins(values);
  const study::ReplayRequest request = replay_request_of(values);
  // What is wrong with the command line comes before what is with the file.
  const std::vector<scenario::Target> targets = targets_of(values);
  const bool queries = values.contains("query");
  if (queries) require_query_alone(values);
  study::Judged judged = study::judged_of(request);
  if (queries) return query(judged, values, paths.front());
  judged.plan.base.targets = targets;
  judged.plan.base.prefer = preference_of(values);
  judged.plan.with_detection = !values.contains(kNoDetection);
  study::Replay replay(std::move(judged), traces_of(values, paths));
  if (option_or(values, "out").empty()) return replay_and_print(replay, values);
  return replay_and_keep(replay, values, plugins, command_line(command, arguments));
}

}  // namespace

const Command commands::replay{
    "replay", "run detectors on recorded arrivals", "replay TRACE... --detector NAME [options]",
    "  flatline replay arrivals.csv --unit ms --detector fixed_timeout --set timeout=3s\n"
    "  flatline replay arrivals.csv.gz --column received --unit ns \\\n"
    "      --detector phi_normal --set threshold=8 --set window=1000 --format json\n"
    "  flatline replay recording.csv.gz --detector fixed_timeout --detector phi_normal \\\n"
    "      --axis timeout=log:50ms:2s:16 --axis threshold=1,2,4,8,16 --out results/mine\n"
    "  flatline replay a.csv b.csv --detector Short=fixed_timeout --set Short.timeout=2s \\\n"
    "      --deadlines Mine=deadlines.csv\n"
    "  flatline replay recording.csv.gz --program 'Mine=java Mine' --axis Mine.setting=4,8,16\n"
    "  flatline replay arrivals.csv --detector akka --set acceptable_heartbeat_pause=3s \\\n"
    "      --query times.csv --unit ms --format json\n",
    replay_command};

}  // namespace flatline::cli
