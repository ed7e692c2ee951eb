#include "conclusion/caveats/examples.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

#include "init/examples.hpp"
#include "init/starter_grid.hpp"

namespace flatline::conclusion {
namespace {

bool is_example(const random::Distribution& time, const init::Lognormal& example) {
  return time.family == random::Family::lognormal && time.value == example.median &&
         time.shape == example.sigma && time.plus == Duration{};
}

template <typename Fault>
bool has_fault(const std::vector<Fault>& faults, const init::ExampleFault& example) {
  return std::ranges::any_of(faults, [&](const Fault& fault) {
    return !fault.variation.between && fault.mean_time_between == example.mean_time_between &&
           is_example(fault.length, example.length);
  });
}

bool has_bursts(const world::LinkRule& link, const init::Examples& example) {
  if (!link.loss || !link.loss->bursts || link.loss->bursts->laws) return false;
  const world::GilbertElliott& bursts = *link.loss->bursts;
  return std::tie(bursts.good_mean, bursts.bad_mean, bursts.loss_good, bursts.loss_bad) ==
         std::tie(example.good_mean, example.bad_mean, example.loss_good, example.loss_bad);
}

std::vector<std::string> shared_with(const world::Model& model, const init::Examples& examples) {
  std::vector<std::string> out;
  if (has_bursts(model.default_link, examples)) out.emplace_back("bursts of loss");
  if (has_fault(model.faults.random_stalls, examples.pauses)) out.emplace_back("pauses");
  if (has_fault(model.faults.random_partitions, examples.partitions))
    out.emplace_back("partitions");

  // One fault alone may have the same round values by chance.
  const auto& delay = model.default_link.delay;
  const bool has_more = (delay && is_example(*delay, examples.delay)) ||
                        std::ranges::contains(model.faults.random_crashes, examples.between_crashes,
                                              &world::RandomCrashes::mean_time_between);
  if (out.size() == 1 && !has_more) out.clear();
  return out;
}

}  // namespace

std::vector<std::string> examples_in(const scenario::Scenario& scenario) {
  std::vector<std::string> most;
  // The examples depend on the way of watching, and are shorter for short intervals.
  for (const bool is_ping : {false, true}) {
    for (const Duration interval : {seconds(10), seconds(1), milliseconds(100), milliseconds(10)}) {
      std::vector<std::string> shared = shared_with(
          scenario.world, init::examples_for(is_ping, init::calmer_of(interval, {}, is_ping)));
      if (shared.size() > most.size()) most = std::move(shared);
    }
  }
  return most;
}

}  // namespace flatline::conclusion
