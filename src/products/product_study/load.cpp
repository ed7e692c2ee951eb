#include "product_study/load.hpp"

#include <algorithm>
#include <charconv>
#include <map>
#include <utility>

#include "base/failure.hpp"
#include "base/text.hpp"
#include "loading/add_ons.hpp"
#include "loading/input_file.hpp"
#include "loading/loading.hpp"
#include "product_study/product.hpp"
#include "scenario/node.hpp"
#include "sim/external/programs.hpp"

namespace flatline::study {
namespace {

// A scenario has dozens of names more, most of no use to who set up the product.
std::string own_names(std::vector<std::string> names, const std::string& nearest) {
  constexpr std::size_t kMostShown = 12;
  for (const char* const of_link : {"delay", "loss"}) names.emplace_back(of_link);
  std::stable_partition(names.begin(), names.end(),
                        [&](const std::string& name) { return name == nearest; });
  std::string out = "one of ";
  for (std::size_t i = 0; i < names.size() && i < kMostShown; ++i)
    out += (i == 0 ? "" : ", ") + names[i];
  return out;
}

// Places for which the product has a name are called by it.
std::string with_own_names(std::string message, const systems::System& system) {
  for (std::size_t at = message.find('/'); at != std::string::npos;
       at = message.find('/', at + 1)) {
    const std::string place = message.substr(at, message.find_first_of(" ,;:", at) - at);
    if (const std::string own = own_name(system, place); !own.empty())
      message.replace(at, place.size(), own);
  }
  return message;
}

// Where `key` goes; with the nearest name, which may be one of the product's.
std::vector<std::string> places_of(const scenario::Document& document, const std::string& key,
                                   const systems::System& system) {
  auto places = document.places(key);
  if (places.ok()) return std::move(places).value();
  Problems problems = places.problems();
  std::vector<std::string> names = setting_names(system);
  names.emplace_back(loading::kRoundTrip);
  Problem& problem = problems.front();
  std::erase_if(names, [&](const std::string& name) { return is_of_relative(system, name); });
  if (!problem.suggestion.empty() && is_of_relative(system, problem.suggestion))
    problem.suggestion.clear();
  const std::string nearest = loading::suggest_name(problem, key, names);
  problem.message = with_own_names(std::move(problem.message), system);
  if (problem.kind == Problem::Kind::unknown_name)
    problem.expected = own_names(std::move(names), nearest);
  fail(kUsage, problems);
}

// Faults and durations are not for the product to know: it tells of crashes on a quiet network.
bool concerns_product(const std::string& place) {
  return place.starts_with("/link/") || place.starts_with("/watch/") ||
         place.starts_with("/detectors/");
}

scenario::Document with_setting(scenario::Document document, const std::string& text, loading::Where where,
                                systems::System& system) {
  const auto [key, value] = loading::in_scenario_words(text);
  bool matters = where == loading::Where::scenario;
  for (const std::string& place : places_of(document, key, system)) {
    require_own_name(system, place, "--set", text);
    // The product's own timers of TCP go with it.
    if (value == "udp") document = document.without("/link/tcp");
    document = value_or_fail(document.with(place, value, "--set " + text), kUsage);
    if (!concerns_product(place)) continue;
    system = system.with_world({place, value});
    matters = true;
  }
  if (!matters) {
    fail(kUsage, "--set " + text +
                     " changes nothing here: explain shows crashes on a quiet network; expected a "
                     "setting of " +
                     system.name() + " or of its links. To see what it changes: flatline run " +
                     system.name());
  }
  return document;
}

// A column of whole nanoseconds below its name, as fits write them.
std::vector<std::int64_t> durations_in(const report::SideFile& file) {
  std::vector<std::int64_t> out;
  const char* const end = file.text.data() + file.text.size();
  for (const char* at = file.text.data() + file.text.find('\n') + 1; at < end; ++at) {
    std::int64_t value = 0;
    at = std::from_chars(at, end, value).ptr;
    out.push_back(value);
  }
  return out;
}

// Names the first value of an axis that the product changes.
systems::System with_remark_on_rounding(const systems::System& system, const std::string& text) {
  const auto axis = scenario::parse_axis(text);
  if (!axis || !system.has(axis.value().name)) return system;
  for (const std::string& value : axis.value().values) {
    for (const std::string& remark : system.with(axis.value().name, value).value().remarks()) {
      if (!std::ranges::contains(system.remarks(), remark)) return system.with_remark(remark);
    }
  }
  return system;
}

// A product's crash that only serves for timing happens once a user changes it, by --set or --axis.
scenario::Document with_asked_crashes(scenario::Document document,
                                      const std::vector<std::string>& changes) {
  constexpr std::string_view kCrash = "/crash/";
  for (const std::string& text : changes) {
    const auto places = document.places(text.substr(0, text.find('=')));
    for (const std::string& place : places.ok() ? places.value() : std::vector<std::string>()) {
      const std::size_t at = place.find(kCrash);
      if (at == std::string::npos || place.ends_with("/notice") || place.ends_with("/timing_only"))
        continue;
      document = document.without(place.substr(0, at + kCrash.size()) + "timing_only");
    }
  }
  return document;
}

loading::LoadedScenario loaded(scenario::Document document, const scenario::ReadOptions& options,
                      const loading::Overrides& overrides, std::optional<systems::System> system) {
  if (system) {
    document = with_asked_crashes(std::move(document), overrides.set);
    document = with_asked_crashes(std::move(document), overrides.axes);
    for (const std::string& setting : overrides.set)
      document = with_setting(std::move(document), setting, overrides.where, *system);
  } else {
    document = loading::with_overrides(std::move(document), overrides.set);
  }
  return with_product(validated(std::move(document), "", options, overrides), std::move(system));
}

// Moves the KEY=VALUE that are for a program out of `texts`.
std::vector<std::string> take_for_programs(std::vector<std::string>& texts) {
  const auto is_for_product = [](const std::string& text) {
    return std::ranges::none_of(sim::named_programs(), [&](const detect::DetectorInfo* program) {
      return text.starts_with(detect::label_of(*program) + ".");
    });
  };
  const auto first = std::stable_partition(texts.begin(), texts.end(), is_for_product);
  std::vector<std::string> taken(first, texts.end());
  texts.erase(first, texts.end());
  return taken;
}

// A product knows nothing of --program, so programs join its finished scenario.
loading::LoadedScenario load_beside_programs(const systems::System& product, loading::Overrides overrides) {
  if (sim::named_programs().empty()) return load(product, std::move(overrides));
  const loading::Overrides own{take_for_programs(overrides.set), take_for_programs(overrides.axes), ""};
  const loading::LoadedScenario alone = load(product, std::move(overrides));
  scenario::Document document = loading::with_overrides(loading::with_programs(alone.document), own.set);
  return with_product(validated(std::move(document), alone.folder, alone.options, own),
                      product_of(alone));
}

}  // namespace

loading::LoadedScenario load(const systems::System& product, loading::Overrides overrides) {
  loading::require_different_axes(overrides.axes);
  require_own_settings(product, "--set", overrides.set);
  require_own_settings(product, "--axis", overrides.axes);
  systems::System system = with_settings(product, overrides.set);
  for (std::string& axis : overrides.axes) {
    system = prepared_for(system, axis);
    const std::string given = std::exchange(axis, scenario_axis(system, axis));
    const std::string stale = overrides.is_searched ? "" : left_behind_by(system, given);
    if (!stale.empty()) system = system.with_remark(stale);
    if (!overrides.is_searched) system = with_remark_on_rounding(system, given);
    if (overrides.is_searched && given.starts_with("pause_")) {
      system = system.with_remark("The setting has to do for each of " + given +
                                  ", in place of the value that is assumed below.");
    }
  }
  auto document =
      value_or_fail(scenario::Document::parse(system.scenario(), system.name()), kInvalid);
  return loaded(std::move(document), read_options(), overrides, std::move(system));
}

scenario::ReadOptions read_options() {
  return loading::add_on::file_readers();
}

loading::LoadedScenario load(const std::string& given, const loading::Overrides& overrides) {
  if (is_system(given)) return load_beside_programs(system_named(given), overrides);
  loading::ScenarioFile file = loading::read_scenario_file(require_input(given));
  if (file.document.root().find("system") != nullptr)
    return load_beside_programs(
        value_or_fail(systems::System::parse(file.text, file.path), kInvalid), overrides);
  return load_file(std::move(file), overrides);
}

loading::LoadedScenario load_text(const std::string& text, const std::string& name,
                         const std::vector<report::SideFile>& files, const loading::Overrides& overrides,
                         std::optional<systems::System> system) {
  std::map<std::string, random::RecordedTimes> durations;
  for (const report::SideFile& file : files) durations[file.name] = durations_in(file);
  scenario::ReadOptions options = read_options();
  options.read_durations = [durations,
                            from_disk = options.read_durations](const std::string& path) {
    const auto found = durations.find(path);
    return found == durations.end() ? from_disk(path)
                                    : Result<random::RecordedTimes>(found->second);
  };
  return loaded(value_or_fail(scenario::Document::parse(text, name), kInvalid), options, overrides,
                std::move(system));
}

}  // namespace flatline::study
