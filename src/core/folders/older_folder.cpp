// Recognises a results folder of an earlier edition, and sets its unfinished work aside.
#include "folders/older_folder.hpp"

#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <ranges>
#include <sstream>
#include <vector>

#include "base/evenly.hpp"
#include "base/failure.hpp"
#include "folders/older_tables.hpp"
#include "folders/results_folder.hpp"
#include "loading/add_ons.hpp"
#include "loading/question_plan.hpp"
#include "results/begun.hpp"
#include "results/one_off_columns.hpp"
#include "results/own_files.hpp"
#include "scenario/node.hpp"
#include "scenario/places.hpp"
#include "sim/uncertainty/knowledge.hpp"
#include "sweep/axes.hpp"
#include "sweep/estimated_plan.hpp"
#include "sweep/execute.hpp"
#include "sweep/tables.hpp"

namespace flatline::folders {
namespace {

using results::ResultsFolder;

// The keys about pauses that products' scenarios gained after the first edition, as arguments of
// --set. A folder of the first edition that was started by a product's name lacks these keys, but
// still holds the same plan.
std::vector<std::string> pauses_of_product(const sweep::Plan& plan) {
  if (!loading::add_on::is_product_name(plan.base.name)) return {};
  const scenario::Node root = scenario::parse_node(scenario::resolved_json(plan.base), "").value();
  std::vector<std::string> out;
  for (const std::string pointer :
       {"/reconnect", "/watch/lease/after_pause", "/watch/totem/carrier"}) {
    const scenario::Node* const node = node_at(root, pointer);
    if (node != nullptr) out.push_back(pointer + "=" + scenario::setting_of(*node));
  }
  return out;
}

bool pauses_a_monitor(const sweep::Plan& plan) {
  constexpr std::size_t kMostWorlds = 200;
  return std::ranges::any_of(evenly(plan.worlds.size(), kMostWorlds), [&](std::size_t w) {
    return sim::pauses_a_monitor(plan.world(w).scenario);
  });
}

// The plan of the folder's stored scenario, if it is the same apart from the estimate that comes by
// itself. The digests cannot tell: a key that was added since changes the digest, even with its
// default value.
std::optional<sweep::Plan> same_plan_in(const std::string& folder, const results::Noted& noted,
                                        const sweep::Plan& plan, loading::Overrides since = {}) {
  const bool has_plugin = noted.command.find(" --plugin") != std::string::npos;
  const bool has_axes = noted.command.starts_with("flatline sweep ");
  if (has_plugin || !(has_axes || noted.command.starts_with("flatline run "))) return std::nullopt;
  // An edited scenario no longer says what the folder holds.
  if (results::has_changed_scenario(folder)) return std::nullopt;
  try {
    for (std::string& one :
         noted.edition == 1 ? pauses_of_product(plan) : std::vector<std::string>{})
      since.set.push_back(std::move(one));
    const loading::LoadedScenario there = loading::add_on::load(folder + "/scenario.json", since);
    scenario::Scenario here = plan.base;
    if (plan.estimates_by_itself) here.down_to.reset();
    // Most folders hold another scenario: then there is no need to plan.
    if (scenario::resolved_without_texts(there.scenario) != scenario::resolved_without_texts(here))
      return std::nullopt;
    sweep::Plan stored = plan_of(there, has_axes);
    if (stored.sha256("") != plan.sha256("")) return std::nullopt;
    return loading::with_needed_estimate(std::move(stored));
  } catch (const Failure&) {
    return std::nullopt;
  }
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

// Up to edition 16, each `fall` and `rise` had a world of its own, and up to edition 3 each wait of
// pings. The result only outlines the worlds.
sweep::Plan outlined_as_in(std::uint64_t edition, sweep::Plan plan) {
  constexpr std::uint64_t kFirstThatSharesWaits = 4, kFirstThatSharesCounts = 17;
  if (edition < kFirstThatSharesCounts) plan = without_shared_counts(std::move(plan));
  const auto had_groups = [&](std::size_t w) {
    return !earlier_groups(plan.world(w).scenario).empty();
  };
  if (edition < results::kFirstWithMomentaryAlarms && plan.has_groups)
    plan.has_groups =
        std::ranges::any_of(std::views::iota(std::size_t{0}, plan.worlds.size()), had_groups);
  sweep::Plan out = plan;
  if (edition >= kFirstThatSharesWaits) return out;
  out.worlds.clear();
  for (std::size_t w = 0; w < plan.worlds.size(); ++w) {
    const std::vector<sweep::Cell> cells = plan.world(w).cells;
    for (std::size_t c = 0; c < cells.size(); ++c) {
      if (c == 0 || cells[c].values != cells[c - 1].values) {
        out.worlds.push_back(plan.worlds[w]);
        out.worlds.back().first_cell += c;
        out.worlds.back().cells = 0;
      }
      ++out.worlds.back().cells;
    }
  }
  return out;
}

std::vector<std::size_t> unfinished_worlds(const ResultsFolder& folder, const sweep::Plan& plan) {
  std::vector<std::size_t> missing;
  for (std::size_t w = 0; w < plan.worlds.size(); ++w) {
    if (!stored_part(folder, plan, w)) missing.push_back(w);
  }
  return missing;
}

results::Manifest older_manifest(const sweep::Plan& plan, const results::Begun& begun,
                                 std::uint64_t edition, const std::vector<std::size_t>& missing) {
  results::Manifest manifest =
      manifest_for(plan, {begun.engine, begun.command, missing, {}, {}, begun.product});
  manifest.version = begun.version;
  manifest.edition = edition;
  if (edition < results::kFirstWithOneOffs) manifest.swept.reset();
  return manifest;
}

// Writes the tables of the finished worlds. If their columns differ from the current ones, the
// files stay as they are.
void write_tables(const std::string& path, sweep::Plan plan, const KnownPlan& known) {
  const auto begun = results::read_begun(path);
  plan.with_detection = begun && begun->with_detection;
  const auto folder = value_or_fail(ResultsFolder::open(path, known.sha256), kInputOutput);
  value_or_fail(folder.take(), kInputOutput);
  value_or_fail(sweep::keep_inputs(plan, folder), kInputOutput);
  const std::vector<std::size_t> missing = unfinished_worlds(folder, plan);
  if (!begun || missing.size() == plan.worlds.size()) return;
  (void)folder.preview(sweep::files_of_edition(known.edition, plan, folder, missing),
                       older_manifest(plan, *begun, known.edition, missing));
}

}  // namespace

bool finish_older(const ResultsFolder& folder, const sweep::Plan& plan, std::uint64_t edition) {
  const auto begun = results::read_begun(folder.path());
  const auto stored = results::read_file(folder.path() + "/scenario.json");
  sweep::Plan old = outlined_as_in(edition, plan);
  if (!begun || !stored || !folder.take()) return false;
  old.with_detection = begun->with_detection;
  // Shards leave sums of a world that they share. Those of edition 14 still give its counted rows.
  if (edition == results::kFirstWithOneTable - 1 &&
      (old.estimates_by_itself || !old.base.down_to) && missing_worlds(old, folder).empty()) {
    old = with_estimate(std::move(old), std::nullopt);
    old.has_groups = false;
    value_or_fail(combine(old, folder, {}, {}), kInputOutput);
  }
  if (!unfinished_worlds(folder, old).empty()) return false;
  old.resolved = stored.value();
  return folder
      .finish(sweep::files_of_edition(edition, old, folder, {}),
              older_manifest(old, *begun, edition, {}))
      .ok();
}

std::string doubt_on_defaults(const std::string& folder, std::uint64_t edition) {
  if (edition >= results::kFirstWithMovedDefaults) return "";
  const std::string path = folder + "/scenario.json";
  const auto text = results::read_file(path);
  const auto root = scenario::parse_node(text ? text.value() : "", "");
  const scenario::Node* const axes = root ? root.value().find("sweep") : nullptr;
  if (axes == nullptr) return "";
  const auto axis = std::ranges::find_if(axes->members, [](const scenario::Member& one) {
    return one.name.ends_with("profile") || one.name.ends_with("product");
  });
  if (axis == axes->members.end()) return "";
  return path + " cannot be trusted: an earlier flatline stored the defaults of one " + axis->name +
         " for all. Rows that a Kubernetes Job made from this file are wrong too. Sweep your own "
         "scenario again with a new --out.";
}

std::string product_in(const results::Source& source) {
  if (source.product) return *source.product;
  std::istringstream words(source.command);
  for (std::string before, word; words >> word; before = word) {
    if (before != "--out" && loading::add_on::is_product_name(word)) return word;
  }
  return "";
}

KnownPlan known_in(const std::string& folder, const sweep::Plan& plan, const DigestOf& digest) {
  KnownPlan today{digest(results::kEdition)};
  const results::Noted noted = results::noted_in(folder);
  if (noted.plan_sha256.empty() || noted.plan_sha256 == today.sha256) return today;
  for (std::uint64_t edition = 1; edition < results::kEdition; ++edition) {
    if (noted.plan_sha256 == digest(edition)) return {noted.plan_sha256, edition};
  }
  std::optional<sweep::Plan> same = same_plan_in(folder, noted, plan);
  // The earlier default makes no other plan where no monitor ever wakes.
  if (!same && noted.edition < results::kFirstWithOneTable && !pauses_a_monitor(plan))
    same = same_plan_in(folder, noted, plan, {{"on_monitor_wake=timers"}, {}, {}});
  if (!same) return today;
  return {noted.plan_sha256, noted.edition,
          noted.edition == results::kEdition && (same->base.down_to != plan.base.down_to ||
                                                 same->judged_states != plan.judged_states)};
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
  write_tables(folder + "/" + inside, outlined_as_in(from.edition, plan), from);
}

}  // namespace flatline::folders
