#include "study/older_folder.hpp"

#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <vector>

#include "flatline/results/begun.hpp"
#include "flatline/results/own_files.hpp"
#include "flatline/scenario/node.hpp"
#include "flatline/study/failure.hpp"
#include "flatline/study/load.hpp"
#include "flatline/study/product.hpp"
#include "flatline/sweep/execute.hpp"
#include "flatline/sweep/rows.hpp"

namespace flatline::study {
namespace {

using results::ResultsFolder;

// What a folder says of the work in it.
struct Noted {
  std::string plan_sha256;
  std::string command;
  std::uint64_t edition = results::kEdition;
};

Noted noted_in(const std::string& folder) {
  Noted out;
  if (const auto manifest = results::read_manifest(folder); manifest.ok())
    out = {manifest.value().plan_sha256, manifest.value().command, manifest.value().edition};
  if (std::string begun = results::plan_begun_in(folder); !begun.empty())
    out.plan_sha256 = std::move(begun);
  if (const auto begun = results::read_begun(folder)) {
    out.command = begun->command;
    out.edition = begun->edition;
  }
  return out;
}

// What a product's scenario says of pauses since the first edition, as settings. A folder that was
// begun by the product's name asks the same without them.
std::vector<std::string> pauses_of_product(const sweep::Plan& plan) {
  if (!systems::System::is_known(plan.base.name)) return {};
  const scenario::Node root = scenario::parse_node(scenario::resolved_json(plan.base), "").value();
  std::vector<std::string> out;
  for (const std::string pointer :
       {"/reconnect", "/watch/lease/after_pause", "/watch/totem/carrier"}) {
    const scenario::Node* node = &root;
    const std::vector<std::string> path = *scenario::split_pointer(pointer);
    for (const std::string& key : path) node = node == nullptr ? nullptr : node->find(key);
    if (node != nullptr) out.push_back(pointer + "=" + scenario::setting_of(*node));
  }
  return out;
}

// Whether the folder's own scenario, read today, gives the same plan. A key that is new since has
// its default in both, but changes the digest.
bool asks_the_same(const std::string& folder, const Noted& noted, const sweep::Plan& plan) {
  const bool has_plugin = noted.command.find(" --plugin") != std::string::npos;
  const bool has_axes = noted.command.starts_with("flatline sweep ");
  if (has_plugin || !(has_axes || noted.command.starts_with("flatline run "))) return false;
  // An edited scenario no longer says what the folder holds.
  if (results::has_changed_scenario(folder)) return false;
  try {
    Overrides since;
    if (noted.edition == 1) since.set = pauses_of_product(plan);
    const Loaded there = load(folder + "/scenario.json", since);
    // Most folders hold another scenario: then there is no need to plan.
    return scenario::resolved_without_texts(there.scenario) ==
               scenario::resolved_without_texts(plan.base) &&
           plan_of(there, has_axes).sha256("") == plan.sha256("");
  } catch (const Failure&) {
    return false;
  }
}

// Whether the command names this product, with these values of --set and no others.
bool has_same_settings(const std::string& command, const std::string& product,
                       const std::vector<std::string>& set) {
  const std::string line = command + " ";
  std::size_t count = 0;
  for (std::size_t at = 0; (at = line.find(" --set", at)) != std::string::npos; ++at) ++count;
  const auto has_word = [&](const std::string& word) {
    return line.find(word + " ") != std::string::npos ||
           line.find(word + "' ") != std::string::npos;
  };
  return count == set.size() && has_word(" " + product) && std::ranges::all_of(set, has_word);
}

// The faults and losses of the folder's scenario, as settings, where today's are others.
std::vector<std::string> troubles_in(const std::string& folder, const scenario::Scenario& today) {
  const auto tree = [](const scenario::Scenario& one) {
    return scenario::parse_node(scenario::resolved_json(one), "").value();
  };
  const scenario::Node then = tree(load(folder + "/scenario.json", {}).scenario), now = tree(today);
  std::vector<std::string> out;
  const auto add = [&](const char* pointer, const scenario::Node* was, const scenario::Node* is) {
    if (was != nullptr && (is == nullptr || scenario::json_of(*was) != scenario::json_of(*is)))
      out.push_back(std::string(pointer) + "=" + scenario::setting_of(*was));
  };
  add("/faults", then.find("faults"), now.find("faults"));
  if (then.find("link") != nullptr && now.find("link") != nullptr)
    add("/link/loss", then.find("link")->find("loss"), now.find("link")->find("loss"));
  return out;
}

void require_nobody(const std::string& folder) {
  const auto run = results::unfinished(folder);
  if (!run) return;
  for (const results::Progress& shard : run->shards) {
    if (shard.state == results::State::at_work)
      fail(kInputOutput, folder + ": " + shard.who +
                             " is at work here with an earlier flatline; expected another folder, "
                             "or to wait until it is done");
  }
}

// Writes the tables of the worlds that were done. Where they had other columns than today, they
// stay as they are.
void write_tables(const std::string& path, const sweep::Plan& plan, const KnownPlan& known) {
  const auto begun = results::read_begun(path);
  const auto folder = value_or_fail(ResultsFolder::open(path, known.sha256), kInputOutput);
  value_or_fail(folder.take(), kInputOutput);
  value_or_fail(sweep::keep_inputs(plan, folder), kInputOutput);
  std::vector<std::size_t> missing;
  for (std::size_t w = 0; w < plan.worlds.size(); ++w) {
    if (!folder.has_part(w)) missing.push_back(w);
  }
  if (!begun || missing.size() == plan.worlds.size()) return;
  results::Manifest manifest = manifest_for(plan, {begun->engine, begun->command, missing});
  manifest.version = begun->version;
  manifest.edition = known.edition;
  (void)folder.preview(sweep::earlier_files(plan, folder, missing), manifest);
}

}  // namespace

KnownPlan known_in(const std::string& folder, const sweep::Plan& plan, const DigestOf& digest) {
  KnownPlan today{digest(results::kEdition)};
  const Noted noted = noted_in(folder);
  if (noted.plan_sha256.empty() || noted.plan_sha256 == today.sha256) return today;
  for (std::uint64_t edition = 1; edition < results::kEdition; ++edition) {
    if (noted.plan_sha256 == digest(edition)) return {noted.plan_sha256, edition};
  }
  if (asks_the_same(folder, noted, plan)) return {noted.plan_sha256, noted.edition};
  return today;
}

std::string as_begun(const std::string& given, const std::string& folder) {
  if (folder.empty() || !is_system(given)) return given;
  std::error_code error;
  const bool was_handed_over =
      std::filesystem::exists(folder + "/" + results::folder_of_edition(1), error);
  if (!was_handed_over && noted_in(folder).edition != 1) return given;
  const std::string former = system_named(given).former().name;
  return former.empty() ? given : former;
}

Loaded load_as_begun(const std::string& given, const std::string& folder, Overrides overrides) {
  const std::string input = as_begun(given, folder);
  Loaded today = load(input, overrides);
  if (folder.empty() || !is_system(input) ||
      !has_same_settings(noted_in(folder).command, given, overrides.set) ||
      results::has_changed_scenario(folder))
    return today;
  try {
    const std::vector<std::string> troubles = troubles_in(folder, today.scenario);
    if (troubles.empty()) return today;
    overrides.set.insert(overrides.set.end(), troubles.begin(), troubles.end());
    Loaded then = load(input, overrides);
    if (then.system)
      then.system = then.system->with_remark(
          folder + " was begun when flatline assumed other faults for " + given +
          ", and keeps them. For today's, run the same command with a new --out.");
    return then;
  } catch (const Failure&) {
    return today;  // The folder is then refused as one of another plan.
  }
}

void hand_over(const std::string& folder, const sweep::Plan& plan, const KnownPlan& from,
               const std::string& to, bool is_shared) {
  constexpr int kMostTries = 100;
  constexpr unsigned kPauseUs = 100'000;
  const auto old = value_or_fail(ResultsFolder::open(folder, from.sha256), kInputOutput);
  require_nobody(folder);
  for (int tries = 1;; ++tries) {
    auto taken = old.take();
    if (taken.ok()) break;
    if (results::plan_begun_in(folder) == to) return;
    if (!is_shared || tries == kMostTries) value_or_fail(std::move(taken), kInputOutput);
    ::usleep(kPauseUs);
  }
  const std::string inside = results::folder_of_edition(from.edition);
  value_or_fail(old.hand_over(inside, to), kInputOutput);
  write_tables(folder + "/" + inside, plan, from);
}

}  // namespace flatline::study
