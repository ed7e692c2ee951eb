// Picks the published formula whose assumptions a scenario meets, to show it beside the results.
#include "paper/formulas.hpp"

#include <algorithm>

#include "flatline/protocol/swim.hpp"
#include "oracle/gilbert_elliott.hpp"
#include "oracle/nfd_s.hpp"
#include "oracle/simple_timeout.hpp"
#include "oracle/swim.hpp"
#include "product_study/plain_link.hpp"
#include "world/fault_list.hpp"

namespace flatline::study {
namespace {

using scenario::JudgedSetting;
using scenario::Scenario;

// A probability below this changes no printed digit.
constexpr double kNegligibleShare = 1e-9;

template <typename Type>
Type value_of(const JudgedSetting& judged, std::string_view name) {
  const auto& parameters = judged.info->parameters;
  const auto found = std::find_if(parameters.begin(), parameters.end(),
                                  [&](const auto& one) { return one.name == name; });
  return std::get<Type>(*judged.setting[static_cast<std::size_t>(found - parameters.begin())]);
}

Formula formula_of(std::string source, const oracle::MistakeQos& mistakes) {
  return {std::move(source), 1 / mistakes.mistake_recurrence, mistakes.one_minus_query_accuracy};
}

bool keeps_order(const oracle::DelayLaw& delay, double interval_s) {
  return delay.is_constant() || delay.upper_quantile(kNegligibleShare) - delay.lower() < interval_s;
}

class PlainHeartbeats {
 public:
  PlainHeartbeats(const Scenario& scenario, oracle::DelayLaw delay)
      : link_(scenario.world.default_link),
        delay_(delay),
        interval_s_(scenario.push.interval.seconds()),
        loss_(link_.loss ? link_.loss->probability : 0) {
    if (!link_.loss || !link_.loss->bursts) return;
    const world::GilbertElliott& bursts = *link_.loss->bursts;
    chain_ = oracle::slot_chain(bursts.good_mean.seconds(), bursts.bad_mean.seconds(), interval_s_,
                                bursts.loss_good, bursts.loss_bad);
  }

  [[nodiscard]] std::optional<Formula> formula(const JudgedSetting& judged) const {
    // The formulas multiply one factor for each heartbeat in the wait, so the wait is limited.
    constexpr double kMostIntervals = 200;
    // From this window size on, Chen et al. find no difference between NFD-E and NFD-U.
    constexpr std::int64_t kLargeWindow = 30;
    const std::string& name = judged.info->name;
    const auto seconds = [&](const char* key) { return value_of<Duration>(judged, key).seconds(); };
    double wait_s = -1;
    if (name == "fixed_timeout") wait_s = seconds("timeout");
    if (name == "nfd_s") wait_s = seconds("shift");
    if (name == "nfd_u") wait_s = seconds("expected_delay") + seconds("safety_margin");
    if (name == "nfd_e" && value_of<std::int64_t>(judged, "window") >= kLargeWindow)
      wait_s = random::compile(*link_.delay).value().mean_seconds() + seconds("safety_margin");
    if (wait_s < 0 || wait_s > kMostIntervals * interval_s_ ||
        (chain_ ? chain_->mean_loss() : loss_) >= 1)
      return std::nullopt;
    if (name != "fixed_timeout") return of_freshness_points(wait_s);
    return of_timeout(wait_s, value_of<std::string>(judged, "restart_on") == "newest");
  }

 private:
  [[nodiscard]] Formula of_freshness_points(double shift_s) const {
    if (chain_)
      return formula_of("Chen et al., in bursts",
                        oracle::nfd_s_gilbert_elliott(delay_, *chain_, interval_s_, shift_s));
    const oracle::NfdSQos qos = oracle::nfd_s(delay_, loss_, interval_s_, shift_s);
    return {"Chen et al.", 1 / qos.mistake_recurrence, qos.one_minus_query_accuracy,
            qos.detection_time};
  }

  [[nodiscard]] std::optional<Formula> of_timeout(double timeout_s, bool newest_only) const {
    if (chain_ && !delay_.is_constant()) return std::nullopt;
    if (chain_)
      return formula_of("losses in a row, in bursts",
                        oracle::simple_timeout_gilbert_elliott(*chain_, interval_s_, timeout_s));
    const bool is_newest = newest_only || keeps_order(delay_, interval_s_);
    const oracle::SimpleTimeoutQos qos =
        oracle::simple_timeout(delay_, loss_, interval_s_, timeout_s,
                               is_newest ? oracle::Restart::newest : oracle::Restart::any);
    Formula out = formula_of("losses in a row", qos.mistakes);
    out.detection_s = qos.detection_time.value_or(kAbsent);
    return out;
  }

  const world::LinkRule& link_;
  oracle::DelayLaw delay_;
  double interval_s_, loss_;
  std::optional<oracle::GilbertElliott> chain_;
};

std::optional<Formula> of_swim(const Scenario& scenario, const protocol::SwimSettings& swim,
                               const oracle::DelayLaw& delay) {
  const auto& loss = scenario.world.default_link.loss;
  const auto faults = list_of(scenario.world.faults);
  const auto is_crash = [](const auto& fault) { return fault.kind == world::FaultKind::crash; };
  // The SWIM paper models lost messages, but not late ones.
  const double slowest_s = delay.is_constant() ? delay.lower() : delay.upper_quantile(1e-6);
  const double timeout_s = swim.ping_timeout.value_or(swim.period / 3).seconds();
  if ((loss && loss->bursts) || !std::all_of(faults.begin(), faults.end(), is_crash) ||
      2 * slowest_s > timeout_s || timeout_s + 4 * slowest_s > swim.period.seconds() ||
      std::ssize(swim.members) < swim.indirect + 2)
    return std::nullopt;
  Formula out{"Das et al."};
  out.failed_probe_rate = oracle::swim_false_alarms(1 - (loss ? loss->probability : 0),
                                                    static_cast<int>(swim.indirect)) /
                          swim.period.seconds();
  // Without suspicion, each failed probe declares a living member dead.
  if (swim.suspicion == Duration{}) out.mistake_rate = out.failed_probe_rate;
  return out;
}

}  // namespace

std::optional<Formula> formula_for(const Scenario& scenario, const JudgedSetting& judged) {
  const world::LinkRule& link = scenario.world.default_link;
  const auto delay = has_plain_links(scenario) ? law_of(*link.delay) : std::nullopt;
  if (!delay) return std::nullopt;
  if (const auto* swim = dynamic_cast<const protocol::SwimSettings*>(scenario.team.get()))
    return of_swim(scenario, *swim, *delay);
  const bool has_own_bursts = link.loss && link.loss->bursts && link.loss->bursts->laws;
  if (!has_plain_heartbeats(scenario) || has_own_bursts || judged.check_every || judged.guard ||
      judged.trust_after != 1)
    return std::nullopt;
  return PlainHeartbeats(scenario, *delay).formula(judged);
}

bool is_slow_formula(const Scenario& scenario, const JudgedSetting& judged) {
  const auto delay =
      has_plain_heartbeats(scenario) ? law_of(*scenario.world.default_link.delay) : std::nullopt;
  return delay && judged.info->name == "fixed_timeout" &&
         !keeps_order(*delay, scenario.push.interval.seconds());
}

}  // namespace flatline::study
