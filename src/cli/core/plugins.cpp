#include "cli/core/plugins.hpp"

#include <algorithm>

#include "cli/core/command.hpp"
#include "detect/names.hpp"
#include "detect/program.hpp"
#include "flatline/detect/plugin.hpp"
#include "flatline/plugin/load.hpp"
#include "folders/results_folder.hpp"
#include "results/sha256.hpp"
#include "results/store.hpp"

namespace flatline::cli {

namespace po = boost::program_options;

void add_plugin_option(po::options_description& options) {
  options.add_options()(
      "plugin", takes_many("FILE"),
      "shared library with a detector of your own (docs/reference/PLUGINS.md); its code is run; "
      "repeatable");
}

std::vector<LoadedPlugin> load_plugins(const po::variables_map& values) {
  std::vector<LoadedPlugin> loaded;
  for (const std::string& path : texts_of(values, "plugin")) {
    const std::string bytes = value_or_fail(results::read_file(path), kInputOutput);
    const Result<const flatline_plugin*> library = plugin::load(path);
    if (!library)
      fail(kUsage,
           text_of(library.problems()) +
               "\nA detector in any language can run as a program: --program "
               "'NAME=COMMAND'. See \"Test your own detector\", docs/guide/own-detector.md");
    const flatline_plugin* plugin = library.value();
    const std::vector<std::string> reserved = scenario::shape_names();
    const auto* info = value_or_fail(detect::add_plugin(plugin, path, reserved), kUsage);
    loaded.push_back({info, results::sha256_hex(bytes)});
  }
  return loaded;
}

const detect::DetectorInfo& detector_named(const std::string& name) {
  if (const detect::DetectorInfo* info = detect::find_detector(name)) return *info;
  std::string hint;
  for (const std::string& known : detect::detectors_like(name))
    hint += (hint.empty() ? "" : ", ") + ("\"" + known + "\"");
  fail(kUsage, "no detector \"" + name + "\"" +
                   (hint.empty() ? "" : "; did you mean " + hint + "?") +
                   "\ntry: flatline list detectors");
}

namespace {

bool is_used(const LoadedPlugin& plugin, const scenario::Scenario& scenario,
             std::uint64_t edition) {
  const auto is_named = [&](const auto& entry) { return entry.info == plugin.info; };
  return std::any_of(scenario.detectors.begin(), scenario.detectors.end(), is_named) ||
         (edition > 1 &&
          std::any_of(scenario.idle_detectors.begin(), scenario.idle_detectors.end(), is_named));
}

}  // namespace

std::string version_of(const scenario::Scenario& scenario, const std::vector<LoadedPlugin>& plugins,
                       std::uint64_t edition) {
  std::string version = results::name_of_edition(edition);
  for (const LoadedPlugin& plugin : plugins) {
    if (is_used(plugin, scenario, edition))
      version += "\nplug-in " + plugin.info->name + " " + plugin.sha256;
  }
  return version;
}

std::map<std::string, std::string> digests_of(const scenario::Scenario& scenario,
                                              const std::vector<LoadedPlugin>& plugins) {
  std::map<std::string, std::string> out;
  for (const LoadedPlugin& plugin : plugins) {
    if (is_used(plugin, scenario, results::kEdition) && !detect::is_program(*plugin.info))
      out[plugin.info->name] = plugin.sha256;
  }
  return out;
}

folders::DigestOf digest_of(const sweep::Plan& plan, const std::vector<LoadedPlugin>& plugins) {
  return
      [&](std::uint64_t edition) { return plan.sha256(version_of(plan.base, plugins, edition)); };
}

}  // namespace flatline::cli
