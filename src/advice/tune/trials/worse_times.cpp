// Tries a setting with longer faults, with more loss, and with longer delays.

#include "tune/trials/worse_times.hpp"

#include <array>
#include <memory>
#include <utility>

#include "conclusion/trials/worsening.hpp"

namespace flatline::study {
namespace {

using scenario::Scenario;
using Aspect = conclusion::Margin::Aspect;

constexpr int kLonger = 2;

bool lengthen_silences(Scenario& scenario) {
  bool has_any = false;
  for (const conclusion::Worsening& one : conclusion::worsenings_of(scenario)) {
    if (one.aspect != Aspect::length || !one.silence) continue;
    // A fault that would fill its period stays as it is.
    Scenario longer = scenario;
    if (!worsen(longer, one, kLonger)) continue;
    scenario = std::move(longer);
    has_any = true;
  }
  return has_any;
}

// Where a fifth is lost already, nobody asks what more would do.
template <int kTimes>
bool lose_more(Scenario& scenario) {
  constexpr double kMostLoss = 0.2;
  const auto& loss = scenario.world.default_link.loss;
  const double lost = loss ? loss->probability : 0;
  return lost > 0 && lost * kTimes <= kMostLoss && (lost * 10 > kMostLoss) == (kTimes < 10) &&
         worsen(scenario, conclusion::steady_loss(), kTimes);
}

bool lose_some(Scenario& scenario) {
  auto& loss = scenario.world.default_link.loss;
  if (loss && (loss->probability > 0 || loss->bursts)) return false;
  loss = world::Loss{0.01, {}};
  return true;
}

bool slow_down(Scenario& scenario) {
  return (scenario.world.default_link.delay || scenario.world.zones) &&
         conclusion::scale_delays(scenario.world, 5);
}

struct WorseTime {
  const char* what;
  bool (*apply)(Scenario&);  // false: it does not apply
};
constexpr std::array kWorseTimes{
    WorseTime{"pauses and outages last twice as long", lengthen_silences},
    WorseTime{"ten times as many messages are lost", lose_more<10>},
    WorseTime{"twice as many messages are lost", lose_more<2>},
    WorseTime{"one message in a hundred is lost", lose_some},
    WorseTime{"messages take five times as long", slow_down}};

}  // namespace

TuneRequest as_simulated(TuneRequest request) {
  request.record = nullptr;
  request.seen.reset();
  return request;
}

std::vector<Variant> in_worse_times(const TuneRequest& request, const Question& question,
                                    const TrialOptions& options, const TrialSetting& setting) {
  const TuneRequest simulated = as_simulated(request);
  std::vector<Variant> out;
  for (const WorseTime& worse : kWorseTimes) {
    auto [setup, range] = setting.setup_and_range();
    bool applies = false;
    for (WeightedWorld& weighted : setup.worlds) {
      Scenario changed = weighted.world.scenario;
      if (!worse.apply(changed)) continue;
      weighted.world.scenario = std::move(changed);
      applies = true;
    }
    if (!applies) continue;
    TrialOptions own = options;
    own.is_rough = true;
    // What was recorded lasts longer too.
    std::vector<Duration> silences = request.origin.silences;
    for (Duration& one : silences) one = one * (worse.apply == lengthen_silences ? kLonger : 1);
    if (own.silences != nullptr) own.silences = &silences;
    SettingEvaluator evaluator(simulated, question, own, conclusion::Bar::proof);
    const SettingEvaluator::Id id =
        evaluator.add({setting.candidate, std::make_shared<const ClusterSetup>(std::move(setup)),
                       std::move(range), worse.what});
    out.push_back({worse.what, evaluator.figures(id).detection_p99, evaluator.monthly(id)});
  }
  return out;
}

}  // namespace flatline::study
