// Identifies each --program by its answers to a sample, so that a folder never mixes two programs.
#include "cli/core/program_runs.hpp"

#include <algorithm>
#include <filesystem>

#include "base/open_input.hpp"
#include "cli/core/command.hpp"
#include "cli/core/programs.hpp"
#include "cli/core/terminal.hpp"
#include "results/begun.hpp"
#include "sim/external/programs.hpp"
#include "sweep/rows.hpp"

namespace flatline::cli {
namespace {

// The first pair of a world, until a few thousand heartbeats after the warm-up.
void ask_for_sample(sweep::World world, const std::vector<sim::JudgedSetting>& settings) {
  constexpr std::int64_t kIntervals = 2500;
  scenario::Scenario& scenario = world.scenario;
  const std::size_t sender = scenario.push.first_watched();
  if (scenario.duration / kIntervals > scenario.push.interval)
    scenario.duration = scenario.push.interval * kIntervals;
  scenario.replications = 1;
  sim::ask_for_one_pair(sim::PreparedWorld(scenario, world.warm_up), settings,
                        sim::coupled(scenario, {0, sender, sender + 1}), &interrupted());
}

[[noreturn]] void refuse_other_answers(const std::string& folder, const std::string& program) {
  fail(kInputOutput, folder + ": " + program +
                         " gives other answers than it gave for the results in this folder; "
                         "expected a new folder with --out");
}

}  // namespace

void require_programs(const scenario::Scenario& scenario) {
  for (const scenario::DetectorEntry& entry : scenario.detectors) {
    if (!detect::is_program(*entry.info)) continue;
    if (!is_named_program(entry.label)) fail(kUsage, detect::missing_program(*entry.info));
  }
}

std::vector<results::ProgramRecord> sample_programs(const sweep::Plan& plan, double share) {
  std::vector<const detect::DetectorInfo*> open = sim::named_programs();
  expect_heartbeats(share * sweep::planned_heartbeats(plan));
  for (std::size_t w = 0; w < plan.worlds.size() && !open.empty(); ++w) {
    const sweep::World world = plan.world(w);
    std::vector<sim::JudgedSetting> settings;
    for (const sweep::Cell& cell : world.cells) {
      if (std::ranges::contains(open, cell.judged.info)) settings.push_back(cell.judged);
    }
    if (!settings.empty()) ask_for_sample(world, settings);
    if (interrupted()) fail(kInterrupted, "interrupted; nothing is kept");
    for (const sim::JudgedSetting& judged : settings) std::erase(open, judged.info);
  }
  return recorded_answers();
}

std::vector<LoadedPlugin> with_answers(std::vector<LoadedPlugin> plugins,
                                       const std::vector<results::ProgramRecord>& programs) {
  for (const results::ProgramRecord& program : programs)
    plugins.push_back({&detect::program_named(program.label), program.answers_sha256});
  return plugins;
}

void require_same_answers(const std::string& folder, const sweep::Plan& plan,
                          const std::vector<results::ProgramRecord>& programs) {
  if (folder.empty() || programs.empty()) return;
  const auto stored = results::read_file(folder + "/scenario.json");
  if (!stored || stored.value() != plan.resolved) return;
  const std::string other = results::with_other_answers(results::programs_in(folder), programs);
  if (!other.empty()) refuse_other_answers(folder, "the program " + other);
}

void require_same_rows(const std::string& folder, const sweep::Plan& plan,
                       const Simulation& simulation, bool quiet) {
  if (!sim::has_program(plan.base)) return;
  if (!quiet)
    print_remark("checking that the rows in " + folder + " still follow from the answers");
  ProgressMeter meter(quiet);
  const auto rows = sweep::pieces_in_memory(
      plan, execute_options(simulation, engine_of(simulation, plan), meter));
  meter.finish();
  if (!rows) fail(kInterrupted, "interrupted; flatline report shows what " + folder + " holds");
  const std::string text = value_or_fail(results::read_file(folder + "/cells.csv"), kInputOutput);
  const auto plain = [](const std::string& csv) {
    return write_csv(value_or_fail(results::read_csv(csv), kInputOutput));
  };
  if (plain(cells_csv(plan, *rows)) != plain(text)) refuse_other_answers(folder, "a program");
}

void keep_programs(const results::ResultsFolder& folder,
                   const std::vector<results::ProgramRecord>& programs) {
  if (programs.empty()) return;
  value_or_fail(folder.keep_table(results::kProgramsFile, results::programs_json(programs)),
                kInputOutput);
}

bool is_untouched(const std::string& folder) {
  return !results::read_begun(folder) && !is_plain_file(folder + "/cells.csv");
}

void discard_run(const std::string& folder, const sweep::Plan& plan) {
  namespace fs = std::filesystem;
  std::error_code error;
  std::vector<fs::path> own;
  for (const fs::directory_entry& entry : fs::directory_iterator(folder, error)) {
    if (results::ResultsFolder::is_result(entry.path().filename().string()))
      own.push_back(entry.path());
  }
  for (const sweep::NamedFile& file : plan.files) own.push_back(fs::path(folder) / file.name);
  for (const fs::path& path : own) {
    fs::remove_all(path, error);
    // Only an empty folder goes.
    for (fs::path above = path.parent_path(); above.string().size() >= folder.size();
         above = above.parent_path()) {
      if (!fs::remove(above, error)) break;
    }
  }
}

}  // namespace flatline::cli
