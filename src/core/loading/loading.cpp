#include "loading/loading.hpp"

#include <algorithm>
#include <filesystem>
#include <map>

#include "base/failure.hpp"
#include "base/open_input.hpp"
#include "base/text.hpp"
#include "loading/add_ons.hpp"
#include "loading/completion.hpp"
#include "loading/earlier_defaults.hpp"
#include "loading/input_file.hpp"
#include "loading/set_in_axes.hpp"
#include "results/store.hpp"
#include "scenario/axis_places.hpp"
#include "scenario/node.hpp"
#include "sim/external/programs.hpp"
#include "sweep/axes.hpp"

namespace flatline::loading {
namespace {

std::vector<std::string> places_of_key(const scenario::Document& document, const std::string& key) {
  auto places = document.places(key);
  if (places.ok()) return std::move(places).value();
  Problems problems = places.problems();
  suggest_name(problems.front(), key, {std::string(kRoundTrip)});
  fail(kUsage, problems);
}

bool is_inside_watch(const std::string& place) {
  return place.starts_with("/watch/");
}

scenario::Document with_setting(scenario::Document document, const std::string& text) {
  const auto [key, value] = in_scenario_words(text);
  const std::string source = "--set " + text;
  // With a number, "nodes" is the size of the cluster, and not the key of a fault.
  if (const auto nodes = parse_typed_count(value); key == "nodes" && nodes.ok())
    return value_or_fail(document.with_cluster_size(nodes.value(), source), kUsage);
  const auto places = document.places(key);
  if (document.watches_in_several_ways() && (!places || is_inside_watch(places.value().front()))) {
    if (const auto changed = with_setting_in_axis(document, "watch", text)) {
      const scenario::Node& ways = *changed->root().find("sweep")->find("watch");
      return value_or_fail(changed->with("/watch", scenario::json_of(ways), source), kUsage);
    }
    if (places || is_inside_watch(key)) fail(kUsage, source + ": no way in \"watch\" has this key");
  }
  auto changed = scenario::with_value_at(document, places_of_key(document, key), value, source);
  const bool narrows = document.watches_in_several_ways() && scenario::is_axis_of_ways(key);
  document = narrows
                 ? without_idle_axes(document, value_or_fail(std::move(changed), kUsage), source)
                 : value_or_fail(std::move(changed), kUsage);
  const scenario::Document before = document;
  if (const scenario::Node* const axes = before.root().find("sweep")) {
    for (const scenario::Member& axis : axes->members)
      document = with_setting_in_axis(document, axis.name, text).value_or(document);
  }
  return document;
}

scenario::Document with_given_axes(scenario::Document document, const Overrides& overrides) {
  for (const std::string& axis : overrides.axes)
    document = value_or_fail(scenario::with_axis(document, axis, "--axis"), kUsage);
  return document;
}

[[noreturn]] void refuse_second_axis(const std::string& name, const std::string& first,
                                     const std::string& second) {
  fail(kUsage, "--axis " + first + " and --axis " + second +
                   ": the axis is given twice; expected one --axis " + name +
                   "=... with all its values");
}

}  // namespace

std::pair<std::string, std::string> key_value(const std::string& text, const std::string& option) {
  const std::size_t equals = text.find('=');
  if (equals == 0 || equals == std::string::npos) {
    fail(kUsage, option + " \"" + text + "\" is not KEY=VALUE");
  }
  return {text.substr(0, equals), text.substr(equals + 1)};
}

void require_different_axes(const std::vector<std::string>& axes) {
  std::map<std::string, std::string> given;
  for (const std::string& axis : axes) {
    const auto [first, is_new] = given.emplace(axis.substr(0, axis.find('=')), axis);
    if (!is_new) refuse_second_axis(first->first, first->second, axis);
  }
}

ScenarioFile read_scenario_file(const std::string& given) {
  const std::string path = given == "-" ? kStdinPath : given;
  constexpr std::size_t kMostBytes = std::size_t{64} << 20;
  std::error_code error;
  const bool may_be_endless = std::filesystem::is_other(path, error);
  std::string text = value_or_fail(
      results::read_text(may_be_endless ? readable_path(path, "a scenario", kMostBytes) : path),
      kInputOutput);
  auto parsed = scenario::Document::parse(text, path);
  if (!parsed.ok() && !is_scenario(path) && add_on::is_recording(path))
    fail(kInvalid, path + ": this is a recording; flatline tune and flatline fit take it");
  if (parsed.ok() && parsed.value().root().find("replay") != nullptr)
    fail(kInvalid, path + ": this repeats the replay of a trace; flatline run and sweep take it");
  // A scenario from a pipe names its files from the working directory.
  const bool is_pipe = path == kStdinPath || path.starts_with("/dev/fd/");
  return {path, std::move(text), is_pipe ? "" : std::filesystem::path(path).parent_path().string(),
          with_earlier_defaults(value_or_fail(std::move(parsed), kInvalid), path)};
}

// Half of a round trip is the delay one way.
std::pair<std::string, std::string> in_scenario_words(const std::string& text) {
  auto [key, value] = key_value(text, "--set");
  if (key != kRoundTrip) return {std::move(key), std::move(value)};
  const auto round_trip = parse_duration(value);
  if (!round_trip.ok()) fail(kUsage, "--set " + text + ": " + round_trip.problems().front().text());
  return {"delay", format_duration(round_trip.value() / 2)};
}

std::string suggest_name(Problem& problem, const std::string& key, std::vector<std::string> names) {
  names.push_back(problem.suggestion);
  std::string nearest = nearest_name(key, names);
  if (!nearest.empty()) problem.suggestion = nearest;
  return nearest;
}

scenario::Document with_overrides(scenario::Document document,
                                  const std::vector<std::string>& set) {
  for (const std::string& setting : set) document = with_setting(std::move(document), setting);
  return document;
}

LoadedScenario validated(scenario::Document document, const std::string& folder,
                         const scenario::ReadOptions& options, const Overrides& overrides) {
  if (!overrides.seed.empty())
    document = value_or_fail(document.with("/seed", overrides.seed, "--seed"), kUsage);
  if (overrides.down_to) {
    const auto rate = scenario::parse_down_to(*overrides.down_to);
    if (!rate && *overrides.down_to != scenario::kNoEstimate)
      fail(kUsage, "--down-to: " + rate.problems().front().text());
    document = value_or_fail(document.with("/down_to", *overrides.down_to, "--down-to"), kUsage);
  }
  require_different_axes(overrides.axes);
  scenario::Document whole = with_given_axes(document, overrides);
  auto scenario = scenario::read_scenario(whole, folder, options);
  if (!scenario && !overrides.set.empty()) {
    // One cell of a grid may be valid, although other values of its axes do not go with it.
    whole = with_given_axes(with_axes_pinned(document, overrides.set), overrides);
    if (auto pinned = scenario::read_scenario(whole, folder, options)) scenario = std::move(pinned);
  }
  return {std::move(whole), value_or_fail(std::move(scenario), kInvalid), folder, options, nullptr};
}

scenario::Document with_programs(scenario::Document document) {
  for (const detect::DetectorInfo* program : sim::named_programs()) {
    const std::string& label = detect::label_of(*program);
    const scenario::Node* const list = document.root().find("detectors");
    const auto has_label = [&](const scenario::Member& entry) {
      const scenario::Node* const own = entry.value.find("label");
      return entry.value.find(detect::kProgram) != nullptr && own != nullptr && own->text == label;
    };
    if (list != nullptr && std::any_of(list->members.begin(), list->members.end(), has_label))
      continue;
    const std::string entry = R"({"program":{},"label":)" + scenario::in_quotes(label) + "}";
    document = value_or_fail(document.with("/detectors/-", entry, "--program " + label), kInvalid);
  }
  return document;
}

LoadedScenario load_file(ScenarioFile file, const Overrides& overrides) {
  const scenario::ReadOptions options = add_on::file_readers();
  Completed whole =
      completed(with_programs(std::move(file.document)), file.folder, options, overrides);
  LoadedScenario out = validated(std::move(whole.document), file.folder, options, overrides);
  out.chosen = std::move(whole.chosen);
  return out;
}

sweep::Plan plan_of(const LoadedScenario& loaded, bool axes) {
  sweep::Plan plan = value_or_fail(
      sweep::make_plan(loaded.document, loaded.scenario, loaded.folder, loaded.options, axes),
      kInvalid);
  plan.chosen = loaded.chosen;
  return plan;
}

void read_again(LoadedScenario& loaded) {
  scenario::Scenario read = value_or_fail(
      scenario::read_scenario(loaded.document, loaded.folder, loaded.options), kInvalid);
  read.targets = loaded.scenario.targets;
  read.headroom = loaded.scenario.headroom;
  read.prefer = loaded.scenario.prefer;
  read.costs = loaded.scenario.costs;
  loaded.scenario = std::move(read);
}

LoadedScenario scenario_of(const sweep::Plan& plan) {
  sweep::Written written = written_of(plan);
  written.options.sweep = true;
  LoadedScenario out{std::move(written.document), plan.base, std::move(written.folder),
                     std::move(written.options),  nullptr,   plan.chosen};
  read_again(out);
  return out;
}

void set_default_state(std::vector<scenario::Target>& targets, const std::string& state) {
  for (scenario::Target& target : targets) {
    if (target.state.empty()) target.state = state;
  }
}

}  // namespace flatline::loading
