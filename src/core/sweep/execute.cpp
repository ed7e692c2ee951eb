#include "sweep/execute.hpp"

#include <algorithm>
#include <mutex>
#include <vector>

#include "results/edition.hpp"
#include "sweep/executor.hpp"
#include "sweep/rows.hpp"
#include "sweep/strands.hpp"
#include "sweep/tables.hpp"
#include "sweep/timeline.hpp"
#include "sweep/together.hpp"

namespace flatline::sweep {
namespace {

// What processes have left of a portion. They may have done the same: of sums that do not meet,
// those that hold the most together are taken.
std::vector<std::string> begun_in(const results::ResultsFolder& folder, const Portion& portion) {
  std::vector<Strands> known;
  std::vector<std::string> sums, out;
  for (std::string& bytes : folder.read_unfinished(portion.world)) {
    auto strands = strands_of(bytes);
    if (!strands || !portion.strands().hold(*strands)) continue;
    known.push_back(*std::move(strands));
    sums.push_back(std::move(bytes));
  }
  for (const std::size_t i : most_apart(known)) out.push_back(std::move(sums[i]));
  return out;
}

Sum sum_in(const results::ResultsFolder& folder, const Portion& portion) {
  Sum all;
  for (const std::string& bytes : begun_in(folder, portion)) {
    // What cannot be read is done again.
    if (const auto sum = sum_of(bytes)) all.add(*sum);
  }
  return all;
}

// Whether the world is whole, or all of it was done by several.
bool is_done(const results::ResultsFolder& folder, const Plan& plan, const Portion& world) {
  if (stored_part(folder, plan, world.world)) return true;
  Strands done;
  for (const std::string& bytes : begun_in(folder, world)) done.add(*strands_of(bytes));
  return done.size() == world.last;
}

Store store_in(const results::ResultsFolder& folder, const Plan& plan) {
  const auto keep_begun = [&folder](const Portion& portion, const Sum& sum) {
    return folder.write_part(portion.world, to_bytes(sum), results::Kept::begun);
  };
  return {[&folder, &plan, keep_begun](const Portion& portion, const World& world, const Measured& found) {
            if (found.count.strands.size() < plan.worlds[portion.world].strands)
              return keep_begun(portion, found.count);
            return store_part(folder, plan, portion.world, piece_of(plan, world, found));
          },
          keep_begun,
          [&folder](const Portion& portion) { return sum_in(folder, portion); },
          [&folder, &plan](const Portion& portion) {
            return stored_part(folder, plan, portion.world).has_value();
          },
          false,
          Want{}};
}

}  // namespace

Engine suitable_engine(const Plan& plan) {
  const auto coupled = [](const WorldOutline& world) { return world.coupled; };
  return std::any_of(plan.worlds.begin(), plan.worlds.end(), coupled) ? Engine::event
                                                                      : Engine::stream;
}

Result<std::monostate> keep_inputs(const Plan& plan, const results::ResultsFolder& folder) {
  if (auto kept = folder.keep_scenario(plan.resolved); !kept) return kept;
  for (const NamedFile& file : plan.files) {
    if (auto kept = folder.keep_file(file.name, file.path); !kept) return kept;
  }
  return std::monostate{};
}

Result<Executed> execute(const Plan& plan, const results::ResultsFolder& folder,
                         const ExecuteOptions& options) {
  const std::optional<results::Shard> shard = folder.shard();
  if (!shard) {
    const auto taken = folder.take();
    if (!taken) return taken.problems();
    if (taken.value() == results::ResultsFolder::Taken::complete)
      return Executed{Outcome::finished, plan.worlds.size(), plan.worlds.size()};
  }
  if (const auto kept = keep_inputs(plan, folder); !kept) return kept.problems();
  const std::vector<Portion> portions =
      shard ? portions_of(std::span(&plan, 1), *shard) : all_portions(plan);
  Store store = store_in(folder, plan);
  store.wants_timeline = !shard;
  auto executed = run_portions(std::span(&plan, 1), portions, std::move(store), options, true);
  if (!executed || !shard || executed.value().outcome != Outcome::finished) return executed;
  std::vector<std::uint64_t> numbers;
  for (const Portion& portion : portions)
    numbers.push_back(stored_part(folder, plan, portion.world).value_or(portion.world));
  if (const auto delivered = folder.deliver(numbers); !delivered) return delivered.problems();
  return executed;
}

std::vector<std::size_t> missing_worlds(const Plan& plan, const results::ResultsFolder& folder) {
  std::vector<std::size_t> missing;
  for (const Portion& portion : all_portions(plan)) {
    if (!is_done(folder, plan, portion)) missing.push_back(portion.world);
  }
  return missing;
}

Result<Executed> combine(const Plan& plan, const results::ResultsFolder& folder,
                         const std::vector<std::size_t>& missing, const ExecuteOptions& options) {
  std::vector<Portion> portions;
  for (const Portion& portion : all_portions(plan)) {
    if (!std::binary_search(missing.begin(), missing.end(), portion.world))
      portions.push_back(portion);
  }
  return run_portions(std::span(&plan, 1), portions, store_in(folder, plan), options, true);
}

Executed execute_in_memory(std::span<const Plan> plans, const UseTally& use,
                           const ExecuteOptions& options) {
  std::vector<Portion> portions;
  for (std::size_t p = 0; p < plans.size(); ++p) {
    const std::vector<Portion> more = all_portions(plans[p], p);
    portions.insert(portions.end(), more.begin(), more.end());
  }
  if (options.together != nullptr && is_worth_sharing(plans))
    return execute_together(plans, portions, use, options);
  std::mutex one_at_a_time;
  const auto keep = [&](const Portion& portion, const World& world, const Measured& measured) {
    const std::lock_guard lock(one_at_a_time);
    use(portion.plan, world, measured.count.tally);
    return Result<std::monostate>(std::monostate{});
  };
  // Nothing is written, so nothing can go wrong.
  return run_portions(plans, std::move(portions), {.keep = keep}, options,
                      options.lists_mistakes)
      .value();
}

std::optional<std::vector<results::TablePiece>> pieces_in_memory(const Plan& plan,
                                                                 const ExecuteOptions& options) {
  std::vector<results::TablePiece> pieces(plan.worlds.size());
  const auto keep = [&](const Portion& portion, const World& world, const Measured& measured) {
    pieces[portion.world] = piece_of(plan, world, measured);
    return Result<std::monostate>(std::monostate{});
  };
  const Result<Executed> done = run_portions(std::span(&plan, 1), all_portions(plan),
                                             {.keep = keep, .want = Want{}}, options, true);
  return done.value().outcome == Outcome::finished ? std::optional(std::move(pieces)) : std::nullopt;
}

results::FinishedFiles stored_files(const Plan& plan, const results::ResultsFolder& folder,
                                    const std::vector<std::size_t>& missing) {
  results::FinishedFiles files = files_of_edition(results::kEdition, plan, folder, missing);
  files.timeline = simulated_timeline(plan);
  return files;
}

results::FinishedFiles executed_files(const Plan& plan, const results::ResultsFolder& folder,
                                      const Executed& executed) {
  if (!executed.timeline) return stored_files(plan, folder);
  results::FinishedFiles files = files_of_edition(results::kEdition, plan, folder, {});
  files.timeline = *executed.timeline;
  return files;
}

}  // namespace flatline::sweep
