#include "product_study/chain.hpp"

#include <algorithm>

#include "base/failure.hpp"
#include "base/rates.hpp"
#include "base/text.hpp"
#include "product_study/load.hpp"
#include "product_study/product.hpp"
#include "report/text/grid_words.hpp"

namespace flatline::study {
namespace {

// Who suspects when the first heartbeat is missing shows how long crashes wait for that.
std::string missing_heartbeat(const systems::System& system) {
  const Duration interval =
      load_text(system.scenario(), system.name(), {}, {}).scenario.push.interval;
  return "/detectors=[{\"fixed_timeout\": {\"timeout\": \"" + format_duration(interval) + "\"}}]";
}

// Cuts out of the scenario what comes after the step and before the verdict.
std::vector<std::string> without_the_rest(const systems::System& system,
                                          const std::vector<systems::Stage>& chain,
                                          std::size_t step) {
  const std::string& name = chain[step].name;
  if (name == "transport") return {missing_heartbeat(system)};
  if (name == "heartbeat") return {missing_heartbeat(system), "/link/delay=0s"};
  std::vector<std::string> changes;
  for (std::size_t i = step + 1; i < chain.size() && !chain[i].acts; ++i)
    changes.insert(changes.end(), chain[i].without.begin(), chain[i].without.end());
  return changes;
}

// When the step is over.
Noticed end_of(const systems::System& system, const std::vector<systems::Stage>& chain,
               std::size_t step, const Crashes& crashes) {
  const bool is_last = step + 1 == chain.size() || chain[step + 1].acts;
  if (is_last) return crashes.verdict;
  const std::vector<std::string> changes = without_the_rest(system, chain, step);
  const Crashes shorter = changes.empty() ? crashes : crashes_of(system, changes);
  const std::string& state = chain[step].state;
  return state.empty() ? shorter.verdict : shorter.states.at(state);
}

Noticed after(const Noticed& verdict, const systems::Stage& stage) {
  const double middle = (stage.least.seconds() + stage.most.seconds()) / 2;
  const double end = stage.most.seconds();
  return {verdict.mean + middle, verdict.p50 + middle, verdict.p99 + end, verdict.most + end};
}

// A step never ends after the one that follows it.
void keep_before(Noticed& step, const Noticed& next) {
  step.mean = std::min(step.mean, next.mean);
  step.p50 = std::min(step.p50, next.p50);
  step.p99 = std::min(step.p99, next.p99);
  step.most = std::min(step.most, next.most);
}

std::size_t steps_to_verdict(const std::vector<ChainStep>& chain) {
  return static_cast<std::size_t>(std::count_if(
      chain.begin(), chain.end(), [](const ChainStep& step) { return !step.stage.acts; }));
}

// Crashes happen, and the slowest of them is a matter of chance.
bool is_of_team(const systems::System& system) {
  return system.dial().judge->of_team();
}

report::PageTable steps_table(const systems::System& system, const std::vector<ChainStep>& chain) {
  report::PageTable table;
  table.heading = "From the crash on";
  table.columns = {"step", "takes", "over after", "99 % within", "at most", "what happens"};
  const auto add = [&](const std::string& name, const std::string& takes, const Noticed& over,
                       const std::string& what) {
    table.rows.push_back({name, takes, format_with_seconds(over.p50),
                          format_with_seconds(over.p99),
                          format_with_seconds(over.most), what});
  };
  const std::size_t verdict = steps_to_verdict(chain);
  for (std::size_t i = 0; i < chain.size(); ++i) {
    const systems::Stage& stage = chain[i].stage;
    add(stage.title, format_with_seconds(chain[i].median), chain[i].over,
        stage.meaning + " (" + stage.source + ")");
    if (i + 1 != verdict) continue;
    table.marked = {table.rows.size()};
    add("= verdict", "", chain[i].over,
        "The " + system.watched() + " is " + system.verdict() + ".");
  }
  table.note =
      "Times count from the crash, on a quiet network: for half of all crashes, for 99 %, for all.";
  return table;
}

report::Waterfall picture_of(const systems::System& system, const std::vector<ChainStep>& chain) {
  report::Waterfall picture;
  picture.file = "chain.svg";
  picture.heading = "From the crash on";
  picture.caption =
      "Each bar begins where the one above it ends, for half of all crashes; its thin line extends "
      "to the slowest crash" +
      std::string(is_of_team(system) ? ", except for the slowest 1 %" : "") +
      ". The vertical line is the verdict: " + system.verdict() + ".";
  for (const ChainStep& step : chain) {
    const double slowest = is_of_team(system) ? step.over.p99 : step.over.most;
    picture.steps.push_back({step.stage.title, format_with_seconds(step.median),
                             step.over.p50 - step.median, step.over.p50, slowest});
  }
  picture.verdict_s = chain[steps_to_verdict(chain) - 1].over.p50;
  return picture;
}

}  // namespace

std::vector<ChainStep> chain_of(const systems::System& system,
                                const std::optional<Crashes>& known) {
  const std::vector<systems::Stage> stages = system.chain();
  if (stages.empty()) return {};
  const Crashes crashes = known ? *known : crashes_of(system);
  std::vector<ChainStep> out;
  for (std::size_t i = 0; i < stages.size(); ++i) {
    const Noticed over =
        stages[i].acts ? after(out.back().over, stages[i]) : end_of(system, stages, i, crashes);
    out.push_back({stages[i], over, 0});
  }
  for (std::size_t i = out.size(); i-- > 1;) keep_before(out[i - 1].over, out[i].over);
  for (std::size_t i = 0; i < out.size(); ++i)
    out[i].median = out[i].over.p50 - (i == 0 ? 0 : out[i - 1].over.p50);
  return out;
}

std::optional<double> acts_after(const systems::System& system) {
  std::optional<double> out;
  for (const systems::Stage& stage : system.chain()) {
    if (stage.acts && !stage.delays_verdict())
      out = out.value_or(0) + (stage.least.seconds() + stage.most.seconds()) / 2;
  }
  return out;
}

void add_chain(const systems::System& system, const std::vector<ChainStep>& chain,
               report::ChartPage& page) {
  if (chain.empty()) return;
  page.tables.push_back(steps_table(system, chain));
  page.waterfall = picture_of(system, chain);
}

std::string chain_text(const systems::System& system, std::size_t width) {
  const std::vector<ChainStep> chain = chain_of(system);
  report::ChartPage page;
  add_chain(system, chain, page);
  return chain.empty() ? "" : "\n" + report::plain_text(page, width);
}

}  // namespace flatline::study
