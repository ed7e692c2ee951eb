// Looks for a setting of a product that survives a lost heartbeat.

#include "tune/products/lost_heartbeats.hpp"

#include <algorithm>
#include <cmath>
#include <format>

#include "base/round_numbers.hpp"
#include "base/text.hpp"
#include "base/units.hpp"
#include "sweep/dial.hpp"
#include "tune/settings/candidate_name.hpp"
#include "tune/settings/setting_rules.hpp"

namespace flatline::study {
namespace {

Duration in_milliseconds(double seconds) {
  return milliseconds(std::llround(seconds * 1e3));
}

// The times among the settings that decide how often the monitor looks, and then how often nodes
// send.
std::vector<systems::Parameter> paces_of(const systems::System& system) {
  std::vector<systems::Parameter> out;
  for (const char* pointer : {"/detectors/0/check_every", "/watch/push/interval"}) {
    for (const systems::Parameter& one : system.parameters()) {
      if (one.is_setting && one.time > Duration{} &&
          !std::ranges::contains(system.turned(), one.name) && one.name != system.dial().name &&
          std::ranges::count(system.places(one.name), pointer, &systems::Place::pointer) > 0)
        out.push_back(one);
    }
  }
  return out;
}

class SpareSearch {
 public:
  SpareSearch(const TuneRequest& request, const systems::System& today, SettingEvaluator::Id chosen,
              SettingEvaluator& evaluator)
      : request_(request), today_(today), chosen_(chosen), evaluator_(evaluator) {}

  // Takes the longest round value that serves. Far shorter ones would gain next to nothing.
  std::optional<SpareHeartbeat> along(const systems::Parameter& pace) {
    constexpr double kShortest = 0.05, kShorter = 0.99;
    std::vector<double> values =
        round_times(kShortest * pace.time->seconds(), kShorter * pace.time->seconds());
    std::ranges::reverse(values);
    std::vector<std::string> turned{pace.name};
    for (const NamedValue& value : evaluator_.setting(chosen_).candidate.values) {
      if (value.name != pace.name) turned.push_back(value.name);
    }
    const auto found = std::partition_point(values.begin(), values.end(), [&](double value) {
      return !quick_setting(pace.name, value, turned);
    });
    const auto id = found == values.end() ? std::nullopt : quick_setting(pace.name, *found, turned);
    if (!id || (evaluator_.survives_enough(chosen_) && !evaluator_.survives_enough(*id)))
      return std::nullopt;
    const Candidate& one = evaluator_.setting(*id).candidate;
    // A record and a count tell of the pace that ran.
    const bool is_open = evaluator_.basis() == Basis::assumed && dial_values_in(request_).empty() &&
                         !today_.pace().interval.empty() && !request_.system->is_given(pace.name);
    return SpareHeartbeat{
        {*one.system, turned, sweep::size_of(*one.dial)},
        is_open && (evaluator_.is_quiet(*id) || !evaluator_.is_quiet(chosen_)),
        std::format("To survive a lost heartbeat and still be quick enough, take {}.",
                    name_of(one, &evaluator_.setting(chosen_).candidate))};
  }

 private:
  // The setting with this pace that just survives a lost heartbeat, if it is quick enough.
  std::optional<SettingEvaluator::Id> quick_setting(const std::string& name, double value_s,
                                                    const std::vector<std::string>& turned) {
    constexpr double kRoom = 1.05;
    const TrialSetting& from = evaluator_.setting(chosen_);
    const auto add = [&](const systems::System& system) {
      return evaluator_.add(trial_setting(system, from.setup, turned, today_));
    };
    const auto paced = from.candidate.system->with(name, format_duration(in_milliseconds(value_s)));
    const auto lost = paced.ok() ? evaluator_.lost_heartbeats(add(paced.value())) : std::nullopt;
    if (!lost) return std::nullopt;
    std::optional<systems::System> system = paced.value();
    if (lost->survived == 0) {
      const double times = kRoom * lost->next.seconds() / lost->timeout.seconds();
      system = system->dialled(
          in_milliseconds(in_digits(times * sweep::size_of(system->dial_value()), 2)));
    }
    if (!system || fails_check(*system)) return std::nullopt;
    const SettingEvaluator::Id id = add(*system);
    if (evaluator_.lost_heartbeats(id)->survived == 0 || !evaluator_.is_quick(id))
      return std::nullopt;
    // Without a time limit that has pressed the timeout, the user wants it as short as it is.
    const bool has_room = !request_.prefer && !request_.costs &&
                          !std::ranges::all_of(request_.targets, &scenario::Target::is_rate);
    const auto p99 = [&](SettingEvaluator::Id one) {
      return evaluator_.figures(one).detection_p99.mean.value_or(HUGE_VAL);
    };
    return has_room || p99(id) <= kRoom * p99(chosen_) ? std::optional(id) : std::nullopt;
  }

  const TuneRequest& request_;
  const systems::System& today_;
  SettingEvaluator::Id chosen_;
  SettingEvaluator& evaluator_;
};

}  // namespace

std::optional<SpareHeartbeat> with_spare_heartbeat(const TuneRequest& request,
                                                   const systems::System& today,
                                                   SettingEvaluator::Id chosen,
                                                   SettingEvaluator& evaluator) {
  const systems::System& system = *evaluator.setting(chosen).candidate.system;
  const auto lost = evaluator.lost_heartbeats(chosen);
  if (!lost || lost->survived > 0 || !std::holds_alternative<Duration>(system.dial_value()) ||
      !(system.dial_value() < start_of_product(request).system.dial_value()))
    return std::nullopt;
  SpareSearch search(request, today, chosen, evaluator);
  std::optional<SpareHeartbeat> named;
  for (const systems::Parameter& pace : paces_of(system)) {
    auto found = search.along(pace);
    if (found && found->may_be_taken) return found;
    if (!named) named = std::move(found);
  }
  return named;
}

}  // namespace flatline::study
