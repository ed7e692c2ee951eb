#include "product_study/product.hpp"

#include <algorithm>
#include <array>
#include <filesystem>
#include <format>
#include <nlohmann/json.hpp>
#include <system_error>
#include <utility>

#include "base/failure.hpp"
#include "base/open_input.hpp"
#include "base/text.hpp"
#include "base/words.hpp"
#include "flatline/scenario/scenario.hpp"
#include "init/starter.hpp"
#include "loading/shipped.hpp"
#include "product_study/load.hpp"
#include "results/store.hpp"
#include "scenario/node.hpp"
#include "scenario/time_range.hpp"

namespace flatline::study {
namespace {

bool is_file(const std::string& path) {
  std::error_code error;
  return path == "-" ||
         (std::filesystem::exists(path, error) && !std::filesystem::is_directory(path, error));
}

// A word, or a name such as "pusher.com". Any other ending is taken for that of a file.
bool may_be_product(const std::string& input) {
  constexpr std::array kEndings{".com", ".io", ".net", ".org", ".dev", ".ai", ".cloud", ".js"};
  const auto is_ending = [&](const char* ending) { return lower_case(input).ends_with(ending); };
  return input.find('/') == std::string::npos &&
         (input.find('.') == std::string::npos || std::ranges::any_of(kEndings, is_ending));
}

// Problems of --set and --axis say which one.
template <typename T>
T value_or_blame(Result<T> result, const std::string& source) {
  if (result.ok()) return std::move(result).value();
  Problems problems = result.problems();
  for (Problem& problem : problems) problem.file = source;
  fail(kUsage, problems);
}

// Says what holds of a word that only seems to be a setting.
void require_no_mistake(const systems::System& system, const std::string& option,
                        const std::string& text) {
  const std::string instead = system.instead_of(text.substr(0, text.find('=')));
  if (!instead.empty()) fail(kUsage, option + " " + text + ": " + instead);
}

scenario::Document document_of(const systems::System& system) {
  return value_or_fail(scenario::Document::parse(system.scenario(), system.name()), kInvalid);
}

// Whether `key` names something in the scenario of the product.
bool is_in_scenario(const systems::System& system, const std::string& key) {
  const scenario::Document document = document_of(system);
  const auto path = scenario::split_pointer(key);
  if (!path) return document.places(key).ok();
  const scenario::Node* section = document.root().find(path->front());
  if (path->front() == "faults" && path->size() > 2) {
    const auto has_kind = [&](const scenario::Member& fault) {
      return fault.value.find((*path)[2]) != nullptr;
    };
    return section != nullptr &&
           std::any_of(section->members.begin(), section->members.end(), has_kind);
  }
  const bool has_names = path->front() == "watch" || path->front() == "nodes";
  return !has_names || path->size() < 2 || section->find((*path)[1]) != nullptr;
}

// A product may take a value that flatline cannot simulate.
void require_simulated(const systems::System& system, const std::string& source) {
  const auto read = scenario::read_scenario(document_of(system), "", read_options());
  if (read.ok()) return;
  const Problem& problem = read.problems().front();
  const std::string own = own_name(system, problem.pointer);
  fail(kInvalid, source + ": flatline cannot simulate " + system.name() + " with this" +
                     (own.empty() ? "" : " " + own) + ": " + problem.message + "; expected " +
                     problem.expected);
}

}  // namespace

bool is_system(const std::string& input) {
  return systems::System::is_known(input) && !is_file(input);
}

systems::System system_named(const std::string& name) {
  const bool is_path = name.find('/') != std::string::npos || name.ends_with(".json");
  if (systems::System::is_known(name) || !(is_path || is_file(name)))
    return value_or_fail(systems::System::find(name), kUsage);
  const std::string text = value_or_fail(results::read_text(name), kInputOutput);
  return value_or_fail(systems::System::parse(text, name), kInvalid);
}

std::string require_input(const std::string& input) {
  std::error_code error;
  std::string path = loading::found_file(input);
  if (path == "-" || path == kStdinPath || is_in_memory(path) ||
      std::filesystem::exists(path, error))
    return path;
  const auto read = results::read_file(path);
  if (read.ok()) return path;
  Problem problem = read.problems().front();
  problem.expected = "a file, or a name in flatline list systems or flatline list scenarios";
  if (input == init::kStarterFile) problem.expected = "a scenario file; to write one: flatline init";
  std::vector<std::string> names = systems::System::names();
  const std::vector<std::string> scenarios = loading::shipped_scenarios();
  names.insert(names.end(), scenarios.begin(), scenarios.end());
  problem.suggestion = nearest_name(input, names);
  const bool is_like_one = !systems::System::names_like(input).empty();
  if (!may_be_product(input) && !is_like_one) fail(kInputOutput, Problems{problem});
  const std::string meant = is_like_one || problem.suggestion.empty()
                                ? ""
                                : " did you mean \"" + problem.suggestion + "\"? If not,";
  fail(kInputOutput, input + ": no file and no product has this name;" + meant +
                         " try:" + systems::System::ways_on(input));
}

bool is_of_relative(const systems::System& system, const std::string& key) {
  if (system.former().name.empty()) return false;
  if (system.has(key) && (system.fixed().empty() || key != system.dial().name)) return false;
  const auto relative = value_or_fail(systems::System::find(system.former().name), kInvalid);
  return relative.has(key) || (is_in_scenario(relative, key) && !is_in_scenario(system, key));
}

void require_own_settings(const systems::System& system, const std::string& option,
                          const std::vector<std::string>& texts) {
  for (const std::string& text : texts) {
    if (is_of_relative(system, text.substr(0, text.find('='))))
      fail(kUsage, std::format("{} {}: {} If you run {}, name that product.", option, text,
                               system.former().meaning, system.former().name));
  }
}

systems::System with_settings(const systems::System& system, std::vector<std::string>& set) {
  std::vector<std::pair<std::string, std::string>> own;
  std::vector<std::string> others, names;
  std::string source = "--set";
  for (const std::string& text : set) {
    auto setting = loading::key_value(text, "--set");
    if (!system.has(setting.first)) {
      require_no_mistake(system, "--set", text);
      others.push_back(text);
      continue;
    }
    source = own.empty() ? "--set " + text : "--set";
    names.push_back(setting.first);
    own.push_back(std::move(setting));
  }
  set = std::move(others);
  if (own.empty()) return system;
  systems::System out = value_or_blame(system.with(own), source);
  require_simulated(out, source);
  return out.holding(names);
}

std::vector<std::string> setting_names(const systems::System& system) {
  std::vector<std::string> names;
  for (const systems::Parameter& one : system.parameters()) names.push_back(one.name);
  return names;
}

std::string own_name(const systems::System& system, const std::string& place) {
  for (const systems::Parameter& one : system.parameters()) {
    for (const systems::Place& own : system.places(one.name)) {
      if (own.pointer == place) return one.name;
    }
  }
  return "";
}

std::vector<std::string> set_besides(const systems::System& system,
                                     const std::vector<std::string>& set) {
  std::vector<std::string> out;
  for (const std::string& text : set) {
    if (!system.has(text.substr(0, text.find('=')))) out.push_back(text);
  }
  return out;
}

std::string assumptions(const systems::System& system, const std::vector<std::string>& besides) {
  std::string out = system.assumed();
  if (besides.empty()) return out;
  out += " You set ";
  for (std::size_t i = 0; i < besides.size(); ++i) out += (i == 0 ? "" : ", ") + besides[i];
  return out + ". All other assumptions still apply.";
}

OwnRecord own_record(const systems::System& system) {
  // A ping is what every host has.
  const std::string record =
      system.record().empty() ? "ping -D -c 86400 NODE > ping.txt" : system.record();
  constexpr std::string_view kInto = " > ";
  const std::size_t into = record.find(kInto);
  if (into == std::string::npos) return {record, ""};
  return {record.substr(into + kInto.size()), record};
}

std::string advice_of(const systems::System& system) {
  return system.advice().empty() ? "" : "Before you change it: " + system.advice();
}

std::vector<std::string> cure_of(const systems::System& system) {
  const systems::Cure& cure = system.cure();
  std::vector<std::string> out;
  if (!cure.cause.empty()) {
    out = {"Check first: " + cure.cause + " " + cure.helps, "How to see it: " + cure.sign};
  } else if (!system.advice().empty()) {
    out = {advice_of(system)};
  }
  if (!cure.false_alarm.empty()) out.push_back("After a false alarm: " + cure.false_alarm);
  return out;
}

void add_lines_to_paste(const systems::System& system, const std::vector<std::string>& comment,
                        report::ChartPage& page) {
  const char* heading = "Paste this";
  std::string rollout = rollout_of(system);
  for (systems::Lines& lines : system.lines_to_paste(comment))
    page.paste.push_back({std::exchange(heading, "And this"), std::exchange(rollout, ""),
                          std::move(lines.text), false, true});
}

std::string rollout_of(const systems::System& system) {
  return system.rollout().empty() ? "" : "Rollout: " + system.rollout();
}

std::string product_json(const systems::System& system, const std::vector<std::string>& comment) {
  using nlohmann::ordered_json;
  const auto or_null = [](const std::string& text) {
    return text.empty() ? ordered_json(nullptr) : ordered_json(text);
  };
  ordered_json out;
  out["snippet"] = system.snippet(comment);
  out["snippets"] = ordered_json::array();
  for (const systems::Lines& lines : system.lines_to_paste(comment))
    out["snippets"].push_back({{"where", or_null(lines.file)}, {"text", lines.text}});
  out["rollout"] = or_null(system.rollout());
  const systems::Cure& cure = system.cure();
  out["cure"] = {{"cause", or_null(cure.cause)},
                 {"helps", or_null(cure.helps)},
                 {"sign", or_null(cure.sign)},
                 {"false_alarm", or_null(cure.false_alarm)}};
  return out.dump(-1, ' ', false, ordered_json::error_handler_t::replace);
}

void require_own_name(const systems::System& system, const std::string& place,
                      const std::string& option, const std::string& text) {
  const std::string own = own_name(system, place);
  // The defaults of another product would stand beside settings of this one.
  if (own.empty() && (place.ends_with("/product") || place.ends_with("/profile")))
    fail(kUsage, option + " " + text + ": " + system.name() +
                     " has its own settings, which would stay; expected the name of another "
                     "product in its place (flatline list systems), or a scenario file");
  if (own.empty()) return;
  fail(kUsage, option + " " + text + ": " + system.name() + " sets this by " + own + "; expected " +
                   option + " " + own + "=VALUE");
}

std::string set_by(const std::string& input, const std::string& name) {
  try {
    std::optional<systems::System> system;
    if (is_system(input)) system = system_named(input);
    if (system && system->has(name)) return name;
    if (!system && !is_plain_file(loading::found_file(input))) return "";
    const std::string text =
        system ? system->scenario() : value_or_fail(results::read_text(loading::found_file(input)), kUsage);
    const auto places = value_or_fail(
        value_or_fail(scenario::Document::parse(text, input), kUsage).places(name), kUsage);
    const std::string own = system ? own_name(*system, places.front()) : "";
    return own.empty() ? name : own;
  } catch (const Failure&) {
    return "";
  }
}

systems::System prepared_for(const systems::System& system, const std::string& axis) {
  const std::string name = axis.substr(0, axis.find('='));
  const bool is_of_pauses = system.machines() && (name == "pause_every" || name == "pause_length");
  const bool is_of_gaps =
      system.has(name) && (name == "partition_every" || name == "partition_length");
  if (!is_of_pauses && !is_of_gaps) return system;
  const std::string source = "--axis " + axis;
  const std::vector<std::string> values = value_or_blame(scenario::parse_axis(axis), source).values;
  // A median needs the distribution that a range would replace.
  const auto median = std::find_if_not(values.begin(), values.end(), scenario::is_time_range);
  return value_or_blame(system.with(name, median == values.end() ? values.front() : *median),
                        source);
}

std::string scenario_axis(const systems::System& system, const std::string& text) {
  const std::string name = text.substr(0, text.find('='));
  const std::string source = "--axis " + text;
  const scenario::Document document = document_of(system);
  if (!system.has(name)) {
    require_no_mistake(system, "--axis", text);
    const auto places = document.places(name);
    for (const std::string& place : places.ok() ? places.value() : std::vector<std::string>{})
      require_own_name(system, place, "--axis", text);
    const std::string nearest = nearest_name(name, setting_names(system));
    if (!nearest.empty() && !places.ok())
      fail(kUsage, source + ": " + system.name() + " has no setting \"" + name +
                       "\"; did you mean \"" + nearest + "\"?");
    return text;
  }
  const std::vector<std::string> values = value_or_blame(scenario::parse_axis(text), source).values;
  const auto with = [&](const std::string& value) {
    return value_or_blame(system.with(name, value), source);
  };
  // The plan lets the checks follow an axis on their counter (sweep/counted_checks.hpp).
  const auto places_at = [&](const std::string& value) {
    std::vector<systems::Place> all = with(value).places(name);
    std::erase_if(all, [is_alone = all.size() == 1](const systems::Place& place) {
      return !is_alone && (place.pointer == "/watch/pull/timeout" ||
                           place.pointer == "/watch/pull/interval_after_failure");
    });
    const bool is_of_counter = !all.empty() && all.front().pointer.starts_with("/detectors/");
    return is_of_counter ? all : with(value).places(name);
  };
  const bool is_release = name == "version" && !system.release().empty();
  const auto places = is_release ? std::vector<systems::Place>{} : places_at(values.back());
  if (!is_release && name != "machines" && places.empty())
    fail(kUsage, source + ": " + name +
                     " changes nothing that a sweep simulates; expected flatline tune " +
                     system.name() + " --axis " + name + "=... without a target");
  if (places.size() != 1 || places.front().value.starts_with('['))
    fail(kUsage, source + ": " + name + " changes more than one thing in the scenario; expected " +
                     "one run for each value, with --set " + name + "=VALUE");
  // By the detector's own word if that says it all.
  const std::string& pointer = places.front().pointer;
  const std::string word = pointer.substr(pointer.rfind('/') + 1);
  const auto meant = document.places(word);
  const bool is_clear = meant.ok() && meant.value() == std::vector<std::string>{pointer};
  std::string out;
  std::vector<std::string> taken;
  for (const std::string& value : values) {
    // The product may round several values to one.
    const std::string granted = places_at(value).front().value;
    if (!std::ranges::contains(taken, granted))
      out += (out.empty() ? "=" : ",") + taken.emplace_back(granted);
  }
  return (is_clear ? word : pointer) + out;
}

std::string left_behind_by(const systems::System& system, const std::string& axis) {
  const std::string name = axis.substr(0, axis.find('='));
  if (!system.has(name)) return "";
  const auto values_of = [](const systems::System& at, const std::string& setting) {
    std::vector<std::string> out;
    for (const systems::Place& place : at.places(setting)) out.push_back(place.value);
    return out;
  };
  const std::vector<std::string> values = scenario::parse_axis(axis).value().values;
  for (const std::string& value : {values.front(), values.back()}) {
    const systems::System at = system.with(name, value).value();
    for (const std::string& other : setting_names(system)) {
      if (other == name || values_of(at, other) == values_of(system, other)) continue;
      return "With " + name + " " + value + ", what follows from " + other +
             " would change too. A sweep leaves it as it is, so that row may be wrong; flatline "
             "tune " +
             system.name() + " --axis " + axis + " changes it.";
    }
  }
  return "";
}

}  // namespace flatline::study
