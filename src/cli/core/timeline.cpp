// flatline timeline: simulates one run again, and shows its faults and who suspected whom.
#include <filesystem>
#include <iostream>
#include <utility>

#include "base/text.hpp"
#include "base/words.hpp"
#include "build_info.hpp"
#include "cli/core/answer_folder.hpp"
#include "cli/core/command.hpp"
#include "cli/core/deliver.hpp"
#include "cli/core/down_to.hpp"
#include "cli/core/folder.hpp"
#include "cli/core/large_job.hpp"
#include "cli/core/live_screen.hpp"
#include "cli/core/simulation.hpp"
#include "cli/core/terminal.hpp"
#include "cli/core/view.hpp"
#include "conclusion/answer.hpp"
#include "conclusion/choice/stored_choice.hpp"
#include "loading/add_ons.hpp"
#include "results/folder_notes.hpp"
#include "story/listed_alarm.hpp"
#include "story/story.hpp"
#include "sweep/axes.hpp"

namespace flatline::cli {

namespace po = boost::program_options;

namespace {

// A folder of --out gets the events unless there are more suspicions than this.
constexpr std::size_t kMostEventsInFolder = 100'000;
constexpr std::size_t kMostEventsPrinted = 20'000'000;
constexpr const char* kEventsFile = "events.csv";

// Reads a duration, or a clock time as the table prints it: "10:00" and "3d 2:05:00".
std::optional<Duration> time_option(const po::variables_map& values, const char* option) {
  if (!values.contains(option)) return std::nullopt;
  const std::string text = option_or(values, option);
  if (text == "0") return Duration{};
  const bool is_clock = text.find(':') != std::string::npos;
  const std::size_t days = is_clock ? text.find("d ") : std::string::npos;
  const std::string rest = days == std::string::npos ? text : text.substr(days + 2);
  const char* const hours = std::ranges::count(rest, ':') != 1 ? ""
                            : rest.find(':') == 1              ? "0:0"
                                                               : "0:";
  const auto time = parse_duration(hours + rest);
  const auto day = parse_duration(days == std::string::npos ? "0d" : text.substr(0, days + 1));
  if (!time || !day)
    fail(kUsage, std::string("--") + option + " " + text +
                     " is no time of the run; expected one such as 90s, 10m or 1:30:00");
  return day.value() + time.value();
}

// The choice that the folder's page shows. A folder without a page is concluded now.
std::size_t chosen_cell(const std::string& folder, const sweep::Plan& plan, unsigned jobs,
                        bool quiet) {
  if (const auto cell = conclusion::stored_choice(folder); cell && *cell < plan.cells) return *cell;
  conclusion::Question question = conclusion::question_in(folder);
  question.depth = conclusion::Depth::shown_choice;
  View view{.format = "table", .quiet = quiet, .jobs = jobs};
  LiveScreen screen(view);
  const conclusion::Conclusion conclusion = conclusion::answer(
      conclusion::table_of_folder(folder), question, screen.control(), screen.onlooker());
  if (interrupted()) fail(kInterrupted, "interrupted");
  if (!conclusion.choice.best || std::cmp_greater_equal(conclusion.choice.best->cell, plan.cells))
    fail(kInvalid, folder + " has no choice, because none of its settings is usable; expected a " +
                       "sweep with a choice, or its scenario with --set");
  return static_cast<std::size_t>(conclusion.choice.best->cell);
}

// The choice of a sweep becomes a scenario of its own, which --set and --seed then change.
std::vector<sweep::World> changed_choice(const std::string& folder, const sweep::Plan& plan,
                                         std::size_t cell, loading::Overrides overrides) {
  const sweep::World chosen = sweep::world_of_cell(plan, cell);
  const std::string& label = chosen.scenario.detectors[chosen.cells.front().detector].label;
  std::vector<std::string> set{"/warm_up=" + format_duration(chosen.warm_up)};
  std::vector<sweep::Assignment> values = sweep::assignments_of(plan, cell);
  // Another way to watch may have a key of the same name as a detector.
  std::stable_partition(values.begin(), values.end(),
                        [](const sweep::Assignment& one) { return one.axis->of_detectors; });
  for (const auto& [axis, value] : values) set.push_back(axis->name_in_cell() + "=" + value);
  overrides.set.insert(overrides.set.begin(), set.begin(), set.end());
  const sweep::Plan changed =
      loading::plan_of(loading::add_on::load(folder + "/scenario.json", overrides), false);
  const sweep::World world = changed.world(0);
  for (std::size_t own = 0; own < world.cells.size(); ++own) {
    if (world.scenario.detectors[world.cells[own].detector].label == label)
      return story::worlds_to_tell(changed, own);
  }
  return story::worlds_to_tell(changed, std::nullopt);
}

std::string note_on_choice(const sweep::Plan& plan, std::size_t cell) {
  std::vector<std::string> conditions;
  for (const auto& [axis, value] : sweep::assignments_of(plan, cell)) {
    if (axis->is_setting) continue;
    conditions.push_back(
        scenario::is_axis_of_ways(axis->axis.name)
            ? sweep::summary_of(plan).entries.of(static_cast<std::int64_t>(cell)).group
            : axis->axis.name + "=" + scenario::brief(value));
  }
  if (conditions.empty()) return "The setting is the choice of the sweep.";
  return "The setting is the choice of the sweep, under one of its conditions: " +
         joined(conditions, " and ") + ". --set shows another.";
}

std::vector<sweep::World> worlds_in(const std::string& source, const loading::Overrides& overrides,
                                    unsigned jobs, bool quiet, std::vector<std::string>& notes) {
  std::error_code error;
  std::string input = source;
  if (std::filesystem::exists(source + "/manifest.json", error)) {
    const sweep::Plan plan = story::repeatable_plan(source);
    plan_with_doubts(source, quiet);
    if (!results::remark_on_edition(source).empty())
      notes.emplace_back(
          "An earlier flatline wrote this folder, so the story can differ from its tables.");
    const bool is_changed = !overrides.set.empty() || !overrides.seed.empty();
    if (sweep::summary_of(plan).is_swept) {
      const std::size_t cell = chosen_cell(source, plan, jobs, quiet);
      if (!is_changed) notes.push_back(note_on_choice(plan, cell));
      return is_changed ? changed_choice(source, plan, cell, overrides)
                        : story::worlds_to_tell(plan, cell);
    }
    if (!is_changed) return story::worlds_to_tell(plan, std::nullopt);
    input = source + "/scenario.json";
  } else if (std::filesystem::exists(source + "/scenario.json", error)) {
    fail(kInputOutput, source + " holds no finished run or sweep; expected a results folder, or " +
                           "a scenario such as " + source + "/scenario.json");
  }
  loading::LoadedScenario loaded = loading::add_on::load(input, overrides);
  if (!quiet) print_remarks(loaded);
  return story::worlds_to_tell(plan_to_run(loaded, false, quiet), std::nullopt);
}

story::Request part_of(const po::variables_map& values, const scenario::Scenario& scenario) {
  story::Request request{time_option(values, "from").value_or(Duration{}),
                         time_option(values, "to")};
  if (request.from >= scenario.duration)
    fail(kUsage, "--from " + option_or(values, "from") + " is not within the run; expected less " +
                     "than its duration of " + format_duration(scenario.duration));
  if (request.to && *request.to <= request.from)
    fail(kUsage, "--to " + option_or(values, "to") + " is not after " +
                     format_duration(request.from) + "; expected a later time");
  for (const std::string& name : texts_of(values, "node")) {
    const std::vector<NodeId> nodes = scenario.world.cluster.find(name);
    request.nodes.insert(request.nodes.end(), nodes.begin(), nodes.end());
    if (!nodes.empty()) continue;
    std::vector<std::string> known;
    for (const world::NodeGroup& group : scenario.world.cluster.groups())
      known.push_back(
          group.name + "/0" +
          (group.count > 1 ? " to " + group.name + "/" + std::to_string(group.count - 1) : ""));
    fail(kUsage, "--node " + name + " names no simulated node; expected a group, or " +
                     joined(known, ", or "));
  }
  return request;
}

// Returns the title of another answer that the folder held.
std::string write_story(const story::Retelling& retelling, const report::Story& story,
                        const Delivery& delivery) {
  std::vector<results::OwnFile> page = report::story_files(story, FLATLINE_VERSION);
  if (!delivery.html.empty()) write_output(delivery.html, page.back().bytes, delivery.quiet);
  if (delivery.out.empty()) return "";
  const auto text_as = [&](story::EventFormat format) {
    std::string text;
    story::write_events(retelling, story, format, [&](std::string_view piece) { text += piece; });
    return text;
  };
  std::vector<report::SideFile> files;
  if (retelling.has_all_events) {
    files.push_back({kEventsFile, text_as(story::EventFormat::csv)});
  } else if (!delivery.quiet) {
    print_remark("the folder gets no " + std::string(kEventsFile) +
                 ", because there are more than 100,000 suspicions; --format csv prints them all");
  }
  return write_answer_folder(files, std::move(page), text_as(story::EventFormat::json), delivery);
}

int timeline_command(const Command& command, const Arguments& arguments) {
  po::options_description options("Options");
  options.add_options()("from", takes("TIME"), "show the run from this time on")(
      "to", takes("TIME"), "show it up to this time")(
      "node", takes_many("NAME"),
      "show only this node or group, as its monitors see it; repeatable")(
      "seed", takes("N"), "seed of all randomness (default: the scenario's, else 1)");
  add_jobs_option(options);
  add_set_option(options);
  add_plugin_option(options);
  add_delivery_options(options);
  po::variables_map values;
  if (!parse(command, arguments, options, {"source"}, values)) return kOk;
  const std::string source = required(values, "source", command);
  const Delivery delivery = delivery_of(values, {kEventsFile});
  const Simulation simulation = simulation_of(values);
  std::vector<std::string> notes;
  std::vector<sweep::World> worlds =
      worlds_in(source, simulation.overrides, simulation.jobs, delivery.quiet, notes);
  const bool prints_events = delivery.format != "table" && delivery.format != "markdown";
  story::Request request = part_of(values, worlds.front().scenario);
  std::vector<sweep::World> runs = worlds;
  for (sweep::World& run : runs) {
    run.scenario.replications = 1;
    if (!run.scenario.team)
      run.scenario.duration = std::min(run.scenario.duration, request.to.value_or(kLongestTime));
  }
  forecast_run(sweep::plan_of(std::move(runs)), delivery.quiet);
  request.jobs = simulation.jobs;
  request.wants_charts = !delivery.out.empty() || !delivery.html.empty();
  request.most_events = prints_events          ? kMostEventsPrinted
                        : delivery.out.empty() ? 0
                                               : kMostEventsInFolder;
  const story::Retelling retelling(std::move(worlds), request);
  if (prints_events && !retelling.has_all_events)
    fail(kUsage,
         "this run has more than 20 million suspicions, which is more than a timeline "
         "lists; expected a part of it, with --from, --to or --node");
  report::Story story = story::story_of(retelling);
  story.notes.insert(story.notes.begin(), notes.begin(), notes.end());
  const std::string replaced = request.wants_charts ? write_story(retelling, story, delivery) : "";
  if (prints_events) {
    const auto format = delivery.format == "csv"    ? story::EventFormat::csv
                        : delivery.format == "json" ? story::EventFormat::json
                                                    : story::EventFormat::ndjson;
    story::write_events(retelling, story, format,
                        [&](std::string_view piece) { print_as(delivery.format, piece); });
  } else {
    print_as(delivery.format, delivery.format == "table"
                                  ? report::story_text(story, terminal_width())
                                  : report::story_markdown(story));
  }
  std::cout << std::flush;
  if (!delivery.quiet) remark_on_pages(delivery, replaced);
  return kOk;
}

}  // namespace

const Command commands::timeline{
    "timeline", "tell what happened in a run: the faults, and who suspected whom",
    "timeline SCENARIO|SYSTEM|FOLDER [options]",
    "  flatline timeline partition-and-crash\n"
    "  flatline timeline scenario.json --set timeout=5s --out story\n"
    "  flatline timeline scenario.json --from 19m --to 21m --node node/4 --format csv\n"
    "  flatline timeline results/mine                  the choice of a sweep\n",
    timeline_command};

}  // namespace flatline::cli
