// flatline tune: which setting to run.

#include "tune/tune.hpp"

#include <algorithm>
#include <filesystem>

#include "base/text.hpp"
#include "cli/advice/advice_options.hpp"
#include "cli/advice/rules_file.hpp"
#include "cli/core/command.hpp"
#include "cli/core/cost_options.hpp"
#include "cli/core/deliver.hpp"
#include "cli/core/folder.hpp"
#include "cli/core/large_job.hpp"
#include "cli/core/output.hpp"
#include "cli/core/plugins.hpp"
#include "cli/core/program_runs.hpp"
#include "cli/core/shard.hpp"
#include "cli/core/simulation.hpp"
#include "cli/core/terminal.hpp"
#include "cli/core/view.hpp"
#include "cli/logs/alarm_input.hpp"
#include "cli/logs/trace_input.hpp"
#include "conclusion/verdict/question.hpp"
#include "loading/input_file.hpp"
#include "product_study/product.hpp"
#include "recordings/left_out.hpp"
#include "recordings/record.hpp"
#include "shards/shared_work.hpp"
#include "tune/products/preview.hpp"
#include "tune/request/alarms.hpp"
#include "tune/request/recorded.hpp"

namespace flatline::cli {

namespace po = boost::program_options;

namespace {

using Texts = std::vector<std::string>;

constexpr const char* kSearches = "interval|detector|window|between";

void add_options(po::options_description& options) {
  add_targets(options);
  add_headroom_option(options);
  add_advice_options(options);
  add_prefer_option(options);
  add_cost_options(options);
  options.add_options()(
      "search", takes_many(kSearches),
      "what may change besides timeouts, thresholds and margins; between: also values that an "
      "axis does not list; separate several with commas")(
      "seen", takes("RATE"),
      "false alarms that you count today, written as for --at-most, and how long they last if you "
      "know it: \"20/week: 30s to 2m\"; with --now")(
      "now", takes_many("KEY=VALUE"),
      "the setting that you run today, to compare it with the proposal: timeout=40s; repeatable")(
      "system", takes("SYSTEM"),
      "the product that judges, by name or file (see flatline list systems); with traces, it runs "
      "on the recorded network")(
      "detector", takes_many("DETECTOR"),
      "for traces: the detector that judges the heartbeats (default: fixed_timeout); repeatable")(
      "axis", takes_many("KEY=VALUES"),
      "values to choose from: timeout=3s,5s,10s, timeout=1s:10s:500ms or timeout=log:1s:1m:64; "
      "repeatable. With a log of alarms: values to count its alarms for")(
      "preview", "for a product: only estimate from formulas, at once, how long it must wait");
  add_extent_options(options);
  add_rules_option(options);
  add_simulation_options(options);
  add_shard_option(options);
  add_set_option(options);
  add_plugin_option(options);
  add_trace_options(options);
  add_alarm_options(options);
  add_delivery_options(options);
}

void read_search(const po::variables_map& values, study::TuneRequest& request) {
  for (const std::string& word : words_of(values, "search", kSearches)) {
    bool& wanted = word == "interval"   ? request.search_interval
                   : word == "detector" ? request.search_detector
                   : word == "window"   ? request.search_window
                                        : request.search_between;
    wanted = true;
  }
}

std::optional<study::Seen> seen_of(const po::variables_map& values) {
  const std::string seen = option_or(values, "seen");
  const Texts now = texts_of(values, "now");
  if (seen.empty()) return std::nullopt;
  if (now.empty())
    fail(kUsage,
         "--seen needs --now: the setting that makes these false alarms, such as timeout=40s");
  auto read = study::parse_seen(seen, now.front());
  if (!read.ok()) fail(kUsage, "--seen " + seen + ": " + text_of(read.problems()));
  return std::move(read).value();
}

// What is searched cannot be held as well.
void remark_on_search(const Texts& set, const loading::LoadedScenario& loaded,
                      study::TuneRequest& request) {
  for (const std::string& text : set) {
    const std::string key = text.substr(0, text.find('='));
    if (loaded.product) continue;
    std::string remark = study::is_dial(loaded, key)
                             ? "tune searches " + key + " itself, so --set " + text +
                                   " is ignored. To compare that value with the proposal: --now " +
                                   text
                             : overruled_remark(loaded.document, loaded.scenario.sweep.axes, text);
    if (!remark.empty()) request.origin.remarks.push_back(std::move(remark));
  }
}

// The table has the values that the product makes of an axis, which may not be the typed ones.
void remark_on_axes(const Texts& axes, study::TuneRequest& request) {
  constexpr std::size_t kMostRemarks = 5;
  Texts& remarks = request.origin.remarks;
  for (const std::string& text : axes) {
    const scenario::Axis axis = value_or_fail(scenario::parse_axis(text), kUsage);
    for (const std::string& value : axis.values) {
      const auto one = request.system->with(axis.name, value);
      for (const std::string& remark : one ? one.value().remarks() : Texts{}) {
        if (remarks.size() < kMostRemarks && !std::ranges::contains(remarks, remark) &&
            !std::ranges::contains(request.system->remarks(), remark))
          remarks.push_back(remark);
      }
    }
  }
}

void take_scenario(const std::string& input, loading::Overrides overrides,
                   const std::vector<scenario::Target>& given, study::TuneRequest& request) {
  const bool searches = request.search_interval || request.search_detector || request.search_window;
  request.targets = given;
  if (request.has_wish()) request.dial_values = study::dial_values_of(input, overrides);
  if (!searches && request.dial_values.empty()) {
    loading::Overrides rest = overrides;
    std::vector<study::Choice> choices =
        study::choices_of(input, rest, request.now.empty() ? "" : request.now.front());
    // Targets choose among settings. They have to be met under all values of any other axis.
    if (!choices.empty() &&
        (!request.has_wish() || study::is_setting(choices.front().system, choices.front().name))) {
      request.choices = std::move(choices);
      overrides = std::move(rest);
    }
  }
  const loading::LoadedScenario loaded = study::load(input, overrides);
  require_programs(loaded.scenario);
  request.plans = {loading::plan_of(loaded, true)};
  request.targets = conclusion::with_given(loaded.scenario.targets, given);
  if (request.choices.empty()) remark_on_search(overrides.set, loaded, request);
  request.system = study::product_of(loaded);
  if (!request.system) return;
  // A product chooses an interval that is left open by itself.
  const std::string& interval = request.system->pace().interval;
  if (!interval.empty() && !request.system->is_given(interval)) request.search_interval = false;
  request.set_besides = study::set_besides(*request.system, overrides.set);
}

// The input of the command line: a scenario or product, or what users' files hold.
struct TuneInput {
  std::string scenario;
  std::shared_ptr<const study::Observed> observed;
};

void warn_of_long_reading(const std::vector<study::TraceInput>& files) {
  constexpr std::uintmax_t kMegabyte = 1'000'000, kLarge = 100 * kMegabyte, kPacked = 5;
  std::uintmax_t bytes = 0, unpacked = 0;
  for (const study::TraceInput& file : files) {
    std::error_code error;
    const std::uintmax_t size = std::filesystem::file_size(file.path, error);
    if (error) continue;
    bytes += size;
    unpacked += size * (file.path.ends_with(".gz") ? kPacked : 1);
  }
  if (unpacked < kLarge) return;
  print_remark(std::to_string(bytes / kMegabyte) +
               " MB may take minutes, and each question reads them again. To ask about many "
               "settings in one run, list them with --axis KEY=A,B,C, and keep the answer with "
               "--out FOLDER.");
}

TuneInput input_of(const po::variables_map& values, const Command& command) {
  Texts files = texts_of(values, "input");
  const std::string system = option_or(values, "system");
  if (!system.empty() && values.contains("detector"))
    fail(kUsage, "--system brings its own detector; expected no --detector");
  if (files.empty() && system.empty())
    fail(kUsage, "a scenario or a trace is missing; usage: flatline " + std::string(command.usage));
  if (files.empty()) return {system, {}};
  const bool is_system = study::is_system(files.front());
  if (files.size() > 1 && std::all_of(files.begin(), files.end(), study::is_system))
    fail(kUsage,
         "tune takes one product at a time. To judge several together, give their "
         "configurations to check:  flatline check FOLDER --within 60s");
  if (is_system && files.size() > 1)
    fail(kUsage, files[1] + ": with traces, name the product by --system " + files[0]);
  if (!is_system) {
    for (const std::string& file : files) study::require_input(file);
    // What comes from a pipe is looked at before it is read.
    files.front() = loading::readable_path(files.front(), "a scenario or a trace");
  }
  if (is_system || loading::is_scenario(files.front())) {
    if (files.size() > 1)
      fail(kUsage, files[1] + ": one scenario at a time; only traces are taken together");
    if (values.contains("detector"))
      fail(kUsage, "--detector is for traces: a scenario names its detectors itself");
    if (!system.empty())
      fail(kUsage, "--system is for traces: a scenario names its detectors itself");
    return {files.front(), {}};
  }
  std::vector<study::TraceInput> traces{trace_at(values, files.front())};
  for (std::size_t i = 1; i < files.size(); ++i) traces.push_back(trace_input_of(values, files[i]));
  study::AlarmInput alarms = alarms_of(values);
  // Who says how long a log was watched expects that it may be quiet.
  alarms.may_be_quiet = values.contains("in");
  if (!values.contains("quiet")) warn_of_long_reading(traces);
  return {"", std::make_shared<const study::Observed>(observed_files(traces, alarms))};
}

// Whether --set describes another network than the recorded one.
bool changes_network(const Texts& set) {
  return std::ranges::any_of(set, [](const std::string& text) {
    const std::string key = text.substr(0, text.find('='));
    return key == "loss" || key == "delay" || key.starts_with("pause_") ||
           key.starts_with("partition_") || key.starts_with("/link") || key.starts_with("/faults");
  });
}

void take_traces(const po::variables_map& values,
                 const std::shared_ptr<const study::Observed>& observed, loading::Overrides overrides,
                 study::TuneRequest& request) {
  observed->require_times();
  const trace::Kind kind = observed->kind();
  const std::optional<systems::System> system = alarms_of(values).system;
  const bool is_countable = !changes_network(overrides.set) && !request.seen;
  const study::SaidExtent said = extent_of(values);
  if (said.nodes)
    overrides.set.insert(overrides.set.begin(), "nodes=" + std::to_string(*said.nodes));
  if (system && system->dial().judge->of_team() && is_countable) {
    // No model of the record has the messages of members, but its silences can be counted.
    take_scenario(option_or(values, "system"), overrides, targets_of(values), request);
  } else {
    std::vector<study::FitRequest> traces;
    for (const study::TraceInput& file : observed->traces(kind)) {
      for (const study::TraceInput& sender : study::senders_of(file))
        traces.push_back({study::without_crashes(sender), {}, {}, {}, {}, false});
    }
    Texts detectors = texts_of(values, "detector");
    if (detectors.empty()) detectors = {"fixed_timeout"};
    for (const std::string& name : detectors) detector_named(name);
    study::Recorded recorded = study::recorded(traces, detectors, overrides, system);
    request.plans = std::move(recorded.plans);
    request.origin = std::move(recorded.origin);
    request.system = std::move(recorded.system);
    request.cluster = recorded.cluster;
    request.dial_values = std::move(recorded.dial_values);
    request.targets = targets_of(values);
  }
  request.origin.doubts = observed->found().doubts_on(kind);
  request.origin.left_aside = study::sentences_on_reading(*observed, kind);
  for (std::string& aside : observed->left_aside(kind))
    request.origin.left_aside.push_back(std::move(aside));
  study::add_remarks_on_reading(*observed, request.origin.remarks);
  if (said.time)
    request.origin.remarks.emplace_back(
        "--in is for logs of alarms; a recording shows itself how long it was watched");
  if (!is_countable) return;
  const auto cluster =
      request.cluster ? std::optional(static_cast<std::int64_t>(*request.cluster)) : std::nullopt;
  request.record = std::make_shared<const study::Record>(observed, request.system,
                                                         study::SaidExtent{{}, {}, cluster});
  // The record adds the doubts that depend on the product.
  request.origin.doubts = request.record->doubts();
}

study::TuneRequest request_on_alarms(const po::variables_map& values, const TuneInput& input,
                                     const Simulation& simulation) {
  if (const auto option =
          first_given(values, {"seen", "false-alarm-costs", "crashes", "search", "shard"})) {
    fail(kUsage, *option +
                     " is of no use with a log of alarms, which counts them itself; expected "
                     "--now, --set, --axis, --survives, --within or --at-most");
  }
  for (const std::string& name : texts_of(values, "detector")) detector_named(name);
  study::AlarmTuneRequest asked;
  asked.input = alarms_of(values);
  asked.now = texts_of(values, "now");
  asked.overrides = simulation.overrides;
  asked.targets = targets_of(values);
  const study::SaidExtent said = extent_of(values);
  asked.time = said.time;
  asked.nodes = said.nodes;
  study::TuneRequest request = study::request_on_alarms(asked, input.observed);
  request.survives = silences_of(values);
  request.prefer = preference_of(values);
  if (values.contains("detector"))
    request.origin.remarks.emplace_back("--detector is not used with a log of alarms");
  return request;
}

study::TuneRequest request_of(const po::variables_map& values, const Command& command,
                              const Simulation& simulation) {
  const TuneInput input = input_of(values, command);
  if (input.observed && input.observed->kind() == trace::Kind::alarms)
    return request_on_alarms(values, input, simulation);
  study::TuneRequest request;
  request.prefer = preference_of(values);
  request.seen = seen_of(values);
  request.now = texts_of(values, "now");
  request.survives = silences_of(values);
  read_search(values, request);
  if (input.observed) {
    take_traces(values, input.observed, simulation.overrides, request);
  } else if (const auto option = first_given(values, {"in", "on", "kind", "crash-after"})) {
    fail(kUsage, *option + " tells of a log; expected flatline tune LOG... with it");
  } else {
    take_scenario(input.scenario, simulation.overrides, targets_of(values), request);
    if (!request.prefer) request.prefer = request.base().prefer;
  }
  request.costs = cost_options_of(values).applied_to(request.base().costs, request.nodes());
  if (request.costs && !request.costs->crashes_per_month && (request.system || input.observed))
    fail(kUsage,
         "a false alarm is weighed against the time that crashes go undetected; expected how often "
         "one node crashes: --crashes 1/90d");
  for (sweep::Plan& plan : request.plans) plan.base.costs = request.costs;
  return request;
}

// Formulas know a product's own troubles, and nothing else that tune takes.
void require_plain_question(const po::variables_map& values) {
  const Texts input = texts_of(values, "input");
  if (!input.empty() && (input.size() > 1 || !study::is_system(input.front())))
    fail(kUsage, "--preview is for a product without files; expected its name, such as etcd");
  if (const auto option =
          first_given(values, {"seen", "false-alarm-costs", "search", "axis", "shard", "rules"}))
    fail(kUsage, *option + " needs the simulation; expected no --preview");
}

int tune_command(const Command& command, const Arguments& arguments) {
  po::options_description options("Options");
  add_options(options);
  po::variables_map values;
  if (!parse(command, arguments, options, {"input..."}, values)) return kOk;
  Delivery delivery = delivery_of(values, {"scenario.json", "settings.csv"});
  delivery.has_why = true;
  if (values.contains("preview")) require_plain_question(values);
  RulesFile rules(values);
  Simulation simulation = simulation_of(values);
  simulation.overrides.axes = texts_of(values, "axis");
  simulation.overrides.is_searched = simulation.overrides.may_lack_waits = true;
  // A profile also sets timers that no search turns, so the whole simulation has to have it.
  for (const std::string& text : texts_of(values, "now")) {
    if (text.starts_with("profile="))
      simulation.overrides.set.insert(simulation.overrides.set.begin(), text);
  }
  study::TuneRequest request = request_of(values, command, simulation);
  if (request.system) {
    study::require_own_settings(*request.system, "--now", texts_of(values, "now"));
    study::require_own_settings(*request.system, "--axis", texts_of(values, "axis"));
  }
  std::optional<double>& headroom = request.plans.front().base.headroom;
  const bool has_own_faults = !request.system && !request.record;
  take_headroom(option_or(values, "headroom"), request.costs && has_own_faults, headroom);
  if (headroom && !has_own_faults)
    fail(kUsage,
         "--headroom makes the faults of a scenario worse; expected a scenario, not a product or a "
         "recording. For these, ask for a longer pause with --survives");
  if (values.contains("preview")) return deliver(study::preview(request), delivery);

  if (request.system) {
    rules.make(*request.system, request.targets, request.nodes());
  } else if (rules.is_wanted()) {
    fail(kUsage,
         "--rules needs the metrics of a product; expected its name, or --system with traces");
  }

  // Of independent pairs tune simulates only a few, and of a product only short runs.
  if (request.plans.front().worlds.front().coupled && (!request.system || request.base().team))
    forecast_run(request.plans.front(), delivery.quiet || request.system);
  if (!request.dial_values.empty()) remark_on_axes(simulation.overrides.axes, request);

  // Nobody reads the names of sixty logs.
  constexpr std::size_t kFewFiles = 4;
  const std::string asked = command_line(command, without_shard(arguments));
  if (request.plans.size() < kFewFiles) request.command = asked;
  request.in_detail = !delivery.html.empty() || !delivery.out.empty();
  request.is_explained = delivery.tells_why;
  ProgressMeter meter(delivery.quiet);
  request.on_look = [&](const std::string& what) { meter.begin(what); };
  request.execute =
      execute_options(simulation, engine_of(simulation, request.plans.front()), meter);
  std::optional<study::SharedWork> shared;
  if (const auto shard = shard_of(values)) {
    if (delivery.out.empty())
      fail(kUsage, "--shard needs --out: the folder through which the shards share their work");
    std::string question = asked;
    for (const sweep::Plan& plan : request.plans)
      question += "\n" + plan.sha256(version_of(plan.base, simulation.plugins));
    shared.emplace(delivery.out, question, *shard);
    request.execute.together = shared->together();
  }
  const report::Answer answer = study::tune(request);
  meter.finish();
  rules.write(delivery.quiet);
  const int code = deliver(answer, delivery);
  if (shared) shared->remove();
  return code;
}

}  // namespace

const Command commands::tune{
    "tune",
    "recommend the setting that meets your targets, and show what it costs",
    "tune SCENARIO|SYSTEM|TRACE... [options]",
    "  flatline tune scenario.json --within 30s --at-most 1/month\n"
    "  flatline tune ping.txt --within 30s --at-most 1/month\n"
    "  flatline tune haproxy --now inter=1s --at-most 1/month --html decision.html\n"
    "  flatline tune gc-*.log --system cassandra --set nodes=60 --within 40s --at-most 1/month\n"
    "  flatline tune scenario.json --within 30s --at-most 1/month --search interval --prefer "
    "cheap\n"
    "  flatline tune prometheus.json --system kubernetes --now node-monitor-grace-period=40s\n"
    "  flatline tune *.log --in 30d --on 100 --at-most 1/month --axis inter=3s,5s\n"
    "  flatline tune kubernetes --axis node-monitor-grace-period=40s,50s,60s\n"
    "  flatline tune scenario.json --false-alarm-costs 30s --crashes 1/90d\n"
    "  flatline tune scenario.json --at-most 1/month --seen 20/week --now timeout=40s\n",
    tune_command,
    {"  flatline tune etcd\n"
     "  flatline tune zookeeper --survives full-gc --within 60s\n"
     "  flatline tune heartbeat --set interval=5s --set misses=3 --set nodes=300\n"
     "  flatline tune heartbeat --set transport=tcp --set loss=0.01 --within 20s\n"
     "  flatline tune heartbeats.csv --false-alarm-costs 30m --crashes 1/week\n"
     "  flatline tune /var/log/haproxy.log --at-most 1/month\n",
     "within    detect 99 % of crashes within this time: 30s\n"
     "survives  outlast this pause: 10s, or one of flatline list silences\n"
     "at-most   false alarms per node: 1/month, or \"2/week per cluster\"\n"
     "now       the setting that you run today, to compare it\n"
     "set       describe your cluster: nodes=300, machines=rough\n"
     "system    the product that a log is for; see flatline list systems\n"
     "why       add the assumptions, the rollout and the sources\n"
     "html      also write the answer as a page\n"}};

}  // namespace flatline::cli
