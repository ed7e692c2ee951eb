// Warns before a job that takes minutes or gigabytes, and refuses one that cannot fit into memory.
#include "cli/core/large_job.hpp"

#include "base/platform.hpp"
#include "base/units.hpp"
#include "cli/core/command.hpp"
#include "cli/core/estimate.hpp"
#include "cli/core/terminal.hpp"
#include "conclusion/forecast.hpp"
#include "report/text/traffic_words.hpp"
#include "scenario/node_sample.hpp"

namespace flatline::cli {
namespace {

constexpr std::size_t kSample = 200;
constexpr std::size_t kWorthIt = 3;  // the least size of the fleet, in samples
constexpr double kLongSeconds = 20, kMinute = 60;
constexpr double kManyBytes = 1e9;

bool needs_much_memory(const sweep::WorkSize& size) {
  return size.bytes >= std::min(kManyBytes, platform::memory_limit());
}

std::string memory_sentence(const sweep::WorkSize& size) {
  if (!needs_much_memory(size)) return "";
  const double limit = platform::memory_limit();
  return " Each simulation may need " + report::format_bytes(size.bytes) + " of memory" +
         (size.bytes > limit ? ", but this process can get only " + report::format_bytes(limit)
                             : "") +
         ".";
}

}  // namespace

std::string fleet_hint(const loading::LoadedScenario& loaded, const sweep::Plan& plan,
                       double seconds) {
  if (seconds < kLongSeconds || loaded.scenario.sample_nodes) return {};
  // An axis may change the number of nodes.
  const sweep::World world = plan.world(busiest_world(plan));
  const std::size_t watched = watched_at_once(world.scenario);
  if (watched < kWorthIt * kSample) return {};
  const auto document = scenario::Document::parse(resolved_json(world.scenario), "")
                            .value()
                            .with("/sample_nodes", std::to_string(kSample), "");
  const auto sampled = scenario::read_scenario(document.value(), loaded.folder, loaded.options);
  if (!sampled || watched < kWorthIt * watched_at_once(sampled.value())) return {};
  const auto count = [](std::size_t nodes) { return readable_count(static_cast<double>(nodes)); };
  return "All " + count(watched) +
         " watched nodes are simulated. With --set sample_nodes=" + std::to_string(kSample) +
         ", only " + count(watched_at_once(sampled.value())) +
         " are, and the figures of the cluster still hold for all.";
}

std::string size_sentences(const sweep::Plan& plan, const sweep::WorkSize& size) {
  const double on_disk =
      plan.with_detection ? sweep::kRowBytes * static_cast<double>(plan.rows) : 0;
  std::string out;
  if (!allows_trial(size))
    out += " That time is a guess from the size, because even a short trial would take long.";
  out += memory_sentence(size);
  if (on_disk >= kManyBytes)
    out += " The tables take about " + report::format_bytes(on_disk) + " on disk.";
  return out.empty() ? out : out.substr(1);
}

void remark_on_large_grid(const scenario::Scenario& scenario) {
  constexpr double kManyCombinations = 200'000, kMillion = 1e6;
  double combinations = 1;
  for (const scenario::Axis& axis : scenario.sweep.axes)
    combinations *= static_cast<double>(axis.values.size());
  if (combinations < kManyCombinations) return;
  print_remark("The axes have up to " + readable_count(combinations) +
               " combinations, so their plan takes a while. Each million rows then takes " +
               time_on_one_core(kMillion * sweep::kRowNs * 1e-9) + ", and " +
               report::format_bytes(kMillion * sweep::kRowBytes) + " on disk.");
}

void require_memory(const sweep::WorkSize& size) {
  const double least = size.least_bytes, limit = platform::memory_limit();
  if (least <= limit) return;
  fail(kFailed,
       "out of memory: the nodes of this scenario keep state about each other, which takes "
       "at least " +
           report::format_bytes(least) + ", but this process can get only " +
           report::format_bytes(limit) + "; expected fewer nodes, or more memory");
}

void forecast_run(const sweep::Plan& plan, bool quiet) {
  const sweep::WorkSize size = size_of(plan);
  require_memory(size);
  if (quiet || (size.ns * 1e-9 < kMinute && !needs_much_memory(size))) return;
  print_remark("By its size, one run of this scenario takes " + time_on_one_core(size.ns * 1e-9) +
               "." + memory_sentence(size));
}

void remark_on_large_job(const loading::LoadedScenario& loaded, const sweep::Plan& plan,
                         const sweep::WorkSize& size, sweep::Engine engine, const View& view) {
  double most_ns = guessed_ns(plan, size);
  const auto is_small = [&] { return most_ns * 1e-9 < kLongSeconds && !needs_much_memory(size); };
  if (is_small() && view.summary && view.has_margins && allows_trial(size))
    most_ns += conclusion::planned_conclusion(plan, true).all();
  if (is_small()) return;
  const double seconds = estimated_seconds(plan, engine, view, {/*is_brief=*/true, size});
  const std::string hint = fleet_hint(loaded, plan, seconds);
  if (seconds < kMinute && !needs_much_memory(size) && hint.empty()) return;
  const std::string sentences = size_sentences(plan, size);
  print_remark("The whole job takes " + time_on_one_core(seconds) + "." +
               (sentences.empty() ? "" : " ") + sentences + (hint.empty() ? "" : " ") + hint);
}

}  // namespace flatline::cli
