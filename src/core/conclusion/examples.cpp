// Recognises the faults of a scenario that still have the example values of `flatline init`.
#include <algorithm>
#include <tuple>

#include "conclusion/worsening.hpp"
#include "study/failure.hpp"
#include "study/starter.hpp"

namespace flatline::study {
namespace {

// REQUIRES: `example` is neither empirical nor a mixture.
bool is_same_distribution(const random::Distribution& distribution,
                          const random::Distribution& example) {
  return std::tie(distribution.family, distribution.value, distribution.second, distribution.shape,
                  distribution.plus) ==
         std::tie(example.family, example.value, example.second, example.shape, example.plus);
}

template <typename Fault>
bool has_fault(const std::vector<Fault>& faults, const Fault& example) {
  return std::ranges::any_of(faults, [&](const Fault& fault) {
    return !fault.variation.between && fault.mean_time_between == example.mean_time_between &&
           is_same_distribution(fault.length, example.length);
  });
}

bool has_bursts(const world::LinkRule& link, const world::GilbertElliott& example) {
  if (!link.loss || !link.loss->bursts || link.loss->bursts->laws) return false;
  const world::GilbertElliott& bursts = *link.loss->bursts;
  return std::tie(bursts.good_mean, bursts.bad_mean, bursts.loss_good, bursts.loss_bad) ==
         std::tie(example.good_mean, example.bad_mean, example.loss_good, example.loss_bad);
}

std::vector<std::string> shared_with(const world::Model& model, const world::Model& example) {
  std::vector<std::string> out;
  if (has_bursts(model.default_link, *example.default_link.loss->bursts))
    out.emplace_back("bursts of loss");
  if (has_fault(model.faults.random_stalls, example.faults.random_stalls.front()))
    out.emplace_back("pauses");
  if (has_fault(model.faults.random_partitions, example.faults.random_partitions.front()))
    out.emplace_back("partitions");
  // One fault alone may have the same round values by chance.
  const auto& delay = model.default_link.delay;
  const auto is_example = [&](const world::RandomCrashes& crashes) {
    return crashes.mean_time_between == example.faults.random_crashes.front().mean_time_between;
  };
  const bool has_more = (delay && is_same_distribution(*delay, *example.default_link.delay)) ||
                        std::ranges::any_of(model.faults.random_crashes, is_example);
  if (out.size() == 1 && !has_more) out.clear();
  return out;
}

}  // namespace

std::vector<std::string> examples_in(const scenario::Scenario& scenario) {
  scenario::ReadOptions options;
  options.sweep = false;
  std::vector<std::string> most;
  // The examples depend on the way of watching, and are shorter for short intervals.
  for (const bool ping : {false, true}) {
    for (const Duration interval : {seconds(10), seconds(1), milliseconds(100), milliseconds(10)}) {
      const auto document =
          value_or_fail(scenario::Document::parse(
                            starter_scenario({interval, std::nullopt, 1, ping}), kStarterFile),
                        kFailed);
      const auto example = value_or_fail(scenario::read_scenario(document, ".", options), kFailed);
      std::vector<std::string> shared = shared_with(scenario.world, example.world);
      if (shared.size() > most.size()) most = std::move(shared);
    }
  }
  return most;
}

}  // namespace flatline::study
