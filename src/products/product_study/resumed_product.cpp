// A run that an earlier release began is resumed with the product as that release defined it.

#include <algorithm>
#include <filesystem>
#include <vector>

#include "base/failure.hpp"
#include "folders/older_folder.hpp"
#include "product_study/product.hpp"
#include "product_study/product_folder.hpp"
#include "results/edition.hpp"
#include "results/folder_notes.hpp"
#include "results/own_files.hpp"
#include "scenario/node.hpp"
#include "scenario/places.hpp"

namespace flatline::study {
namespace {

// Whether the command names this product, with these values of the option and no others.
bool has_same_settings(const std::string& command, const std::string& product,
                       const std::vector<std::string>& set, const char* option = " --set") {
  const std::string line = command + " ";
  std::size_t count = 0;
  for (std::size_t at = 0; (at = line.find(option, at)) != std::string::npos; ++at) ++count;
  const auto has_word = [&](const std::string& word) {
    return line.find(word + " ") != std::string::npos ||
           line.find(word + "' ") != std::string::npos;
  };
  return count == set.size() && has_word(" " + product) && std::ranges::all_of(set, has_word);
}

scenario::Node tree(const scenario::Scenario& one) {
  return scenario::parse_node(scenario::resolved_json(one), "").value();
}

// Overrides that restore the faults, duration, losses and transport of the folder's scenario, where
// today's differ.
std::vector<std::string> faults_in(const std::string& folder, const scenario::Scenario& today) {
  const scenario::Node then = tree(load(folder + "/scenario.json", {}).scenario), now = tree(today);
  std::vector<std::string> out;
  const auto add = [&](const char* pointer, const scenario::Node* was, const scenario::Node* is) {
    if (was != nullptr && (is == nullptr || scenario::json_of(*was) != scenario::json_of(*is)))
      out.push_back(std::string(pointer) + "=" + scenario::setting_of(*was));
  };
  add("/faults", then.find("faults"), now.find("faults"));
  if (today.team) add("/duration", then.find("duration"), now.find("duration"));
  if (then.find("link") == nullptr || now.find("link") == nullptr) return out;
  add("/link/loss", then.find("link")->find("loss"), now.find("link")->find("loss"));
  add("/link/transport", then.find("link")->find("transport"), now.find("link")->find("transport"));
  return out;
}

// Whether the product's nodes watched each other in another way, which no override can restore.
bool was_watched_otherwise(const scenario::Scenario& then, const scenario::Scenario& today) {
  if (then.name != today.name || then.seed != today.seed) return false;
  const scenario::Node before = tree(then), now = tree(today);
  for (const char* pointer : {"/watch/memberlist", "/watch/vrrp", "/watch/totem", "/link/tcp",
                              "/detectors/0/fixed_timeout", "/sweep"}) {
    const scenario::Node *was = node_at(before, pointer), *is = node_at(now, pointer);
    if (was != nullptr && is != nullptr && scenario::json_of(*was) != scenario::json_of(*is))
      return true;
  }
  return !today.team &&
         (then.watch.index() != today.watch.index() || then.push.interval != today.push.interval ||
          then.push.any_monitor != today.push.any_monitor ||
          then.push.questions != today.push.questions);
}

}  // namespace

std::string as_begun(const std::string& given, const std::string& folder) {
  if (folder.empty() || !is_system(given)) return given;
  std::error_code error;
  const bool was_handed_over =
      std::filesystem::exists(folder + "/" + results::folder_of_edition(1), error);
  if (!was_handed_over && results::noted_in(folder).edition != 1) return given;
  const std::string former = system_named(given).former().name;
  return former.empty() ? given : former;
}

loading::LoadedScenario load_as_begun(const std::string& given, const std::string& folder,
                                      loading::Overrides overrides) {
  const std::string input = as_begun(given, folder);
  loading::LoadedScenario today = load(input, overrides);
  if (folder.empty() || !is_system(input) ||
      !has_same_settings(results::noted_in(folder).command, given, overrides.set) ||
      results::has_changed_scenario(folder))
    return today;
  try {
    loading::Overrides depth;
    depth.down_to = overrides.down_to;
    loading::LoadedScenario then = load(folder + "/scenario.json", depth);
    const results::Noted noted = results::noted_in(folder);
    const bool is_older =
        noted.edition < results::kEdition || !results::earlier_rows(folder).empty();
    const bool keeps_all = is_older &&
                           has_same_settings(noted.command, given, overrides.axes, " --axis") &&
                           was_watched_otherwise(then.scenario, today.scenario);
    if (keeps_all) {
      then.product = today.product;
    } else {
      const std::vector<std::string> stored_faults = faults_in(folder, today.scenario);
      if (stored_faults.empty()) return today;
      overrides.set.insert(overrides.set.end(), stored_faults.begin(), stored_faults.end());
      then = load(input, overrides);
    }
    const std::optional<systems::System> product = product_of(then);
    if (!product) return then;
    const std::string remark =
        folder + " was begun when flatline assumed other " +
        (keeps_all ? "heartbeats or checks" : "faults, links or durations") + " for " + given +
        ", and keeps them. For today's, run the same command with a new --out.";
    return with_product(std::move(then), product->with_remark(remark));
  } catch (const Failure&) {
    return today;  // The caller then refuses the folder, because its plan differs.
  }
}

}  // namespace flatline::study
