#include "tune/search/chen.hpp"

#include <algorithm>
#include <cmath>

#include "base/months.hpp"
#include "base/text.hpp"
#include "base/units.hpp"
#include "oracle/chen_configurator.hpp"
#include "product_study/plain_link.hpp"

namespace flatline::study {
namespace {

double variance_of(const random::Distribution& law) {
  using random::Family;
  const double value = law.value.seconds();
  switch (law.family) {
    case Family::exponential:
      return value * value;
    case Family::lognormal: {
      const double s2 = law.shape * law.shape;
      return value * value * std::exp(s2) * (std::exp(s2) - 1);
    }
    case Family::gamma:
      return law.shape * value * value;
    case Family::uniform:
      return std::pow(law.second.seconds() - value, 2) / 12;
    default:
      return 0;
  }
}

// Every heartbeat fares by itself, and nothing else happens.
bool is_as_assumed(const scenario::Scenario& scenario) {
  const auto& loss = scenario.world.default_link.loss;
  return has_plain_heartbeats(scenario) && !(loss && loss->bursts);
}

}  // namespace

std::string chen_sentence(const TuneRequest& request, const scenario::JudgedSetting& setting) {
  const std::string& name = setting.info->name;
  const scenario::Scenario& scenario = request.base();
  if ((name != "nfd_s" && name != "nfd_u" && name != "nfd_e") || !is_as_assumed(scenario))
    return "";
  oracle::QosRequirement wanted;
  for (const scenario::Target& target : request.targets) {
    // They bound the longest time, which is near the 99th percentile and far from the others.
    const bool is_longest =
        target.measure == "detection_time_p99_s" || target.measure == "detection_time_max_s";
    if (is_longest && (wanted.detection_time == 0 || target.most < wanted.detection_time))
      wanted.detection_time = target.most;
    if (target.is_rate() && !target.of_cluster() && target.most > 0)
      wanted.mistake_recurrence = kMonth / target.most;
  }
  if (wanted.detection_time <= 0 || wanted.mistake_recurrence <= 0) return "";
  // How long a false alarm may last was not asked: so long that it decides nothing.
  wanted.mistake_duration = 2 * wanted.detection_time;
  const auto& loss = scenario.world.default_link.loss;
  const double lost = loss ? loss->probability : 0;
  const random::Distribution& delay = *scenario.world.default_link.delay;
  std::optional<oracle::ChenSetting> chosen;
  if (name == "nfd_s") {
    const auto law = law_of(delay);
    if (law) chosen = oracle::configure_nfd_s(wanted, *law, lost);
  } else if (law_of(delay)) {
    chosen = oracle::configure_nfd_e(wanted, variance_of(delay), lost);
  }
  if (!chosen) return "";
  const auto text = [](double seconds) { return readable_time(seconds); };
  return "Chen, Toueg and Aguilera's procedure gives interval " + text(chosen->interval) + " and " +
         (name == "nfd_s" ? "shift " : "safety_margin ") + text(chosen->shift) +
         " for crashes that are all detected within " + text(wanted.detection_time) +
         (name == "nfd_s" ? "." : " and a delay; it knows only the variance of the delays.");
}

}  // namespace flatline::study
