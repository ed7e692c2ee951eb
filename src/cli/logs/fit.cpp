// flatline fit: a trace turned into a scenario and a report.

#include "recordings/fit.hpp"

#include "base/shell_path.hpp"
#include "base/text.hpp"
#include "cli/core/answer_folder.hpp"
#include "cli/core/command.hpp"
#include "cli/core/deliver.hpp"
#include "cli/core/output.hpp"
#include "cli/logs/alarm_input.hpp"
#include "cli/logs/trace_input.hpp"
#include "recordings/left_out.hpp"
#include "recordings/observed.hpp"
#include "recordings/outage_sentences.hpp"
#include "results/store.hpp"

namespace flatline::cli {

namespace po = boost::program_options;

namespace {

constexpr const char* kLaws = "auto|family|recorded";
constexpr const char* kFittedKinds = "pauses|heartbeats";

Duration positive_duration(const po::variables_map& values, const char* name) {
  if (!values.contains(name)) return {};
  const auto text = values[name].as<std::string>();
  const auto duration = parse_duration(text);
  const std::string source = "--" + std::string(name) + " " + text;
  if (!duration.ok()) fail(kUsage, source + ": " + duration.problems().front().text());
  if (duration.value().ns == 0) fail(kUsage, source + " is not a duration above 0, such as 100ms");
  return duration.value();
}

fit::LawChoice law_choice(const po::variables_map& values) {
  const std::string word = word_of(values, "laws", kLaws);
  if (word == "family") return fit::LawChoice::family;
  return word == "recorded" ? fit::LawChoice::recorded : fit::LawChoice::automatic;
}

// Whether the folder is free for this fit, or holds it already.
bool takes_fit(const Delivery& delivery, const study::Fitted& fitted) {
  const auto text = results::read_file(delivery.out + "/" + delivery.document);
  return takes_answer(delivery) &&
         (!text.ok() || text.value().find(fitted.identity) != std::string::npos);
}

// The first default name that can take the fit. A folder in which the user has edited a file
// cannot.
std::string default_folder(Delivery delivery, const study::Fitted& fitted) {
  for (int i = 1;; ++i) {
    delivery.out = "results/fit-" + fitted.name + (i == 1 ? "" : "-" + std::to_string(i));
    if (takes_fit(delivery, fitted) && protected_files(delivery).empty()) return delivery.out;
  }
}

void add_fit_options(po::options_description& options) {
  options.add_options()("interval", takes("TIME"),
                        "the sender's nominal interval (default: from the trace, or measured)")(
      "stall", takes("TIME"),
      "a heartbeat later than this counts as stalled (default: ten times the ordinary lateness); "
      "in logs of pauses, only longer pauses count")(
      "least-delay", takes("TIME"),
      "added to all delays: the part that two clocks cannot measure, for example half a round "
      "trip")("laws", takes(kLaws)->default_value("auto"),
              "distribution of delays and stalls: family: the best one; recorded: the durations "
              "themselves; auto: the best family if it fits")(
      "resolution", takes("TIME"),
      "resolution of jHiccup (-r); the values that it makes up are removed (default: 1ms)");
  options.add_options()("kind", takes(kFittedKinds),
                        "what to fit if the file holds both (default: pauses)");
  add_trace_options(options);
  options.add_options()("out", takes("FOLDER"),
                        "folder for scenario, report and numbers (default: results/fit-NAME)");
  add_format(options);
  options.add_options()("quiet,q", "no messages");
}

// The first kind that can be fitted.
trace::Kind fitted_kind(const study::Observed& observed) {
  for (const trace::Kind kind : observed.found().kinds) {
    if (kind != trace::Kind::alarms) return kind;
  }
  fail(kInvalid,
       observed.files().front().path + ": this is " + observed.alarms().form +
           ", with alarms only; expected heartbeats or pauses (flatline tune takes alarms)");
}

// The parts of a rotated log of pauses are one trace already. Several files of heartbeats become
// one, with the senders of all.
void take_traces(const std::vector<study::TraceInput>& traces, study::FitRequest& request) {
  request.input = traces.front();
  if (const auto& pauses = request.input.pauses)
    request.rotated.assign(pauses->paths.begin() + 1, pauses->paths.end());
  if (traces.size() == 1) return;
  trace::HeardFile all{request.input.path, request.input.format(), {}};
  for (const study::TraceInput& one : traces) {
    if (!one.heartbeats || one.heartbeats->senders.empty() || one.format() != all.format)
      fail(kInvalid, traces[0].path + " and " + traces[1].path +
                         " cannot be fitted together; expected the rotated log of one host, or "
                         "heartbeats in one format (flatline tune takes the logs of many hosts)");
    if (&one != &traces.front()) request.rotated.push_back(one.path);
    for (const auto& sender : one.heartbeats->senders) {
      const auto named = std::make_shared<trace::SenderTrace>(*sender);
      named->name = one.path + (sender->name.empty() ? "" : ": " + sender->name);
      all.senders.push_back(named);
    }
  }
  request.input.heartbeats = std::make_shared<const trace::HeardFile>(std::move(all));
}

int fit_command(const Command& command, const Arguments& arguments) {
  po::options_description options("Options");
  add_fit_options(options);
  po::variables_map values;
  if (!parse(command, arguments, options, {"trace..."}, values)) return kOk;
  study::FitRequest request;
  const std::vector<std::string> paths = texts_of(values, "trace");
  if (paths.empty()) required(values, "trace", command);
  request.interval = positive_duration(values, "interval");
  request.resolution = positive_duration(values, "resolution");
  request.options.stall = positive_duration(values, "stall");
  request.options.least_delay = positive_duration(values, "least-delay");
  if (request.options.least_delay > hours(24)) {
    fail(kUsage, "--least-delay " + values["least-delay"].as<std::string>() +
                     " is longer than a day; expected the shortest delay of a heartbeat");
  }
  request.options.laws = law_choice(values);
  request.checks_itself = true;
  Delivery delivery;
  delivery.format = format_of(values);
  delivery.quiet = values.contains("quiet");
  delivery.document = "fit.json";
  delivery.side_files = {"scenario.json"};
  delivery.named = input_files(values);
  delivery.out = option_or(values, "out");
  if (!delivery.out.empty()) require_answer_folder(delivery);
  study::AlarmInput input;
  input.kind = kind_of(values, kFittedKinds);
  std::vector<study::TraceInput> files;
  files.reserve(paths.size());
  for (const std::string& path : paths) files.push_back(trace_input_of(values, path));
  const study::Observed observed = observed_files(files, input);
  const trace::Kind kind = fitted_kind(observed);
  take_traces(observed.traces(kind), request);
  study::Fitted fitted = study::fit_file(request);
  const study::OutageSentences outages = study::outage_sentences(observed, kind);
  for (std::vector<std::string>* summary : {&fitted.answer.page.summary, &fitted.screen.summary}) {
    summary->insert_range(summary->begin(), outages.lead);
    summary->append_range(study::sentences_on(outages.doubts));
    summary->append_range(study::sentences_on_reading(observed, kind));
    summary->append_range(observed.left_aside(kind));
  }
  if (delivery.out.empty()) delivery.out = default_folder(delivery, fitted);
  if (!takes_fit(delivery, fitted)) {
    fail(kInputOutput,
         delivery.out + ": holds other files; expected a new folder, or that of the same fit");
  }
  fitted.answer.files.push_back({"scenario.json", std::move(fitted.scenario)});
  const std::string sweep = "flatline sweep " + path_for_shell(delivery.out + "/scenario.json");
  // A scenario that disagrees with its recording has proposed a replay instead.
  if (fitted.screen.closing.empty())
    fitted.screen.closing = {"To draw the curves of intervals and timeouts:  " + sweep};
  delivery.screen = &fitted.screen;
  if (delivery.format != "table") fitted.answer.remarks.push_back("to find settings: " + sweep);
  return deliver(fitted.answer, delivery);
}

}  // namespace

const Command commands::fit{
    "fit", "turn a trace into a scenario and a report", "fit TRACE... [options]",
    "  flatline fit recording.csv.gz\n"
    "  flatline fit ping.txt --out results/my-network\n"
    "  flatline fit gc.log.0 gc.log --interval 500ms\n"
    "  flatline fit arrivals.csv --unit ms --seq-column seq --interval 1s --stall 200ms\n",
    fit_command};

}  // namespace flatline::cli
