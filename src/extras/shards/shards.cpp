#include "shards/shards.hpp"

#include <algorithm>
#include <filesystem>

#include "base/failure.hpp"
#include "base/text.hpp"
#include "base/units.hpp"
#include "report/text/text.hpp"
#include "results/begun.hpp"
#include "results/store.hpp"
#include "shards/submit.hpp"

namespace flatline::study {
namespace {

using results::Progress;
using results::State;
using results::Unfinished;

Unfinished unfinished_in(const std::string& folder) {
  auto run = results::unfinished(folder);
  std::error_code error;
  if (run && !std::filesystem::exists(folder + "/plan.json", error))
    fail(kInputOutput, folder + "/plan.json is gone; begin again, in a new folder");
  if (run) return *std::move(run);
  if (results::read_manifest(folder)) fail(kInputOutput, damaged(folder));
  fail(kInputOutput, folder +
                         ": no run or sweep was begun here; expected the folder that it fills "
                         "(tune says itself how far it is)");
}

std::vector<std::size_t> shards_in(const Unfinished& run, std::initializer_list<State> states) {
  std::vector<std::size_t> numbers;
  for (std::size_t i = 0; i < run.shards.size(); ++i) {
    if (std::find(states.begin(), states.end(), run.shards[i].state) != states.end())
      numbers.push_back(i + 1);
  }
  return numbers;
}

// How much is done of all, 0 to 1.
double share_done(const Unfinished& run) {
  const auto worlds = static_cast<double>(run.begun.worlds);
  if (run.shards.empty()) return static_cast<double>(run.worlds_done()) / worlds;
  double done = 0;
  const auto shards = static_cast<double>(run.shards.size());
  for (const Progress& shard : run.shards) {
    done += shard.state == State::done
                ? 1
                : std::min(1.0, static_cast<double>(shard.worlds_done) * shards / worlds);
  }
  return done / shards;
}

// What is left if it goes on as it went since it was begun; empty if that cannot be said.
std::string time_left(const Unfinished& run, double seconds_so_far) {
  const double done = share_done(run);
  const bool is_at_work =
      run.alone.state == State::at_work || !shards_in(run, {State::at_work}).empty();
  if (!is_at_work || done <= 0 || seconds_so_far <= 0) return {};
  return "About " + readable_time(std::max(1.0, seconds_so_far * (1 - done) / done)) +
         " are left at the pace so far.";
}

// What is done, and the command that does what comes next. That is not wrapped: it can be pasted.
report::ChartPage page_of(const std::string& folder, const Unfinished& run, double seconds_so_far) {
  report::ChartPage page;
  std::vector<std::string>& out = page.summary;
  if (run.shards.empty()) {
    out.push_back(
        folder + ": " + report::plural(run.worlds_done(), "simulation") + " of " +
        readable_count(static_cast<double>(run.begun.worlds)) + " are done" +
        (run.alone.state == State::at_work ? "; " + run.alone.who + " is at work." : "."));
    if (const std::string left = time_left(run, seconds_so_far); !left.empty()) out.push_back(left);
    if (run.alone.state != State::at_work)
      page.paste.push_back({"To go on", {}, run.begun.command + "\n"});
    return page;
  }
  std::string states;
  for (const State state : {State::at_work, State::stopped, State::damaged, State::missing}) {
    if (const std::size_t count = shards_in(run, {state}).size(); count > 0)
      states += ", " + std::to_string(count) + " " + name_of(state);
  }
  out.push_back(folder + ": " + std::to_string(shards_in(run, {State::done}).size()) + " of " +
                report::plural(run.shards.size(), "shard") + " are done" + states + ".");
  if (const std::string left = time_left(run, seconds_so_far); !left.empty()) out.push_back(left);
  const auto left = shards_in(run, {State::stopped, State::damaged, State::missing});
  if (!left.empty()) {
    out.push_back("To be done: " + index_list(left) + ".");
    page.paste.push_back({"To go on",
                          {},
                          run.begun.command + " --shard " + std::to_string(left.front()) + "/" +
                              std::to_string(run.shards.size()) + "\n"});
  } else if (shards_in(run, {State::at_work}).empty()) {
    page.paste.push_back(
        {"To put the tables together", {}, "flatline merge " + for_shell(folder) + "\n"});
  }
  return page;
}

report::Answer finished(const std::string& folder) {
  const results::Manifest manifest = value_or_fail(results::read_manifest(folder), kInputOutput);
  report::Answer answer;
  answer.page.summary.push_back(folder + ": finished, " + report::plural(manifest.rows, "row") +
                                " of " + report::plural(manifest.worlds, "simulation") + ".");
  answer.rows.columns = {"shard", "state", "worlds_done", "who"};
  answer.rows.rows.push_back(
      {{}, std::string("done"), static_cast<std::int64_t>(manifest.worlds), {}});
  return answer;
}

}  // namespace

std::string index_list(const std::vector<std::size_t>& numbers) {
  std::string out;
  for (std::size_t i = 0; i < numbers.size();) {
    std::size_t last = i;
    while (last + 1 < numbers.size() && numbers[last + 1] == numbers[last] + 1) ++last;
    out += (out.empty() ? "" : ",") + std::to_string(numbers[i]);
    if (last > i) out += (last == i + 1 ? "," : "-") + std::to_string(numbers[last]);
    i = last + 1;
  }
  return out;
}

std::string damaged(const std::string& folder) {
  const auto manifest = results::read_manifest(folder);
  return folder + ": a file of these results is gone or was changed; they were made by: " +
         (manifest ? manifest.value().command : "flatline sweep");
}

std::string missing_shards(const std::string& folder) {
  if (results::is_finished(folder)) return {};
  const Unfinished run = unfinished_in(folder);
  if (run.shards.empty()) {
    fail(kInputOutput,
         folder + ": this run is not shared out among shards; to go on: " + run.begun.command);
  }
  return index_list(shards_in(run, {State::stopped, State::damaged, State::missing}));
}

report::Answer status(const std::string& folder, double seconds_so_far) {
  if (results::is_finished(folder)) return finished(folder);
  const Unfinished run = unfinished_in(folder);
  report::Answer answer;
  answer.page = page_of(folder, run, seconds_so_far);
  answer.page.title = "How far " + folder + " is";
  answer.rows.columns = {"shard", "state", "worlds_done", "who"};
  const auto add = [&](const results::Cell& number, const Progress& progress) {
    const results::Cell who = progress.who.empty() ? results::Cell{} : progress.who;
    answer.rows.rows.push_back({number, std::string(name_of(progress.state)),
                                static_cast<std::int64_t>(progress.worlds_done), who});
  };
  for (std::size_t i = 0; i < run.shards.size(); ++i)
    add(static_cast<std::int64_t>(i + 1), run.shards[i]);
  if (run.shards.empty()) add({}, run.alone);
  return answer;
}

}  // namespace flatline::study
