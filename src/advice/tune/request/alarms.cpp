// tune with a log of alarms: finds the product and the settings that wrote the log.

#include "tune/request/alarms.hpp"

#include <algorithm>
#include <format>
#include <set>

#include "base/failure.hpp"
#include "base/text.hpp"
#include "base/words.hpp"
#include "product_study/product.hpp"
#include "recordings/alarm_setting.hpp"
#include "tune/request/logged_cluster.hpp"
#include "tune/request/set_values.hpp"
#include "tune/settings/trial_setting.hpp"

namespace flatline::study {
namespace {

systems::System system_of(const AlarmTuneRequest& request, const Observed& observed) {
  const trace::AlarmLog& log = observed.alarms();
  if (request.input.system) return *request.input.system;
  if (!log.product.empty()) return value_or_fail(systems::System::find(log.product), kFailed);
  fail(kUsage,
       std::format(
           "{}: {} does not say which product gave the nodes up; expected --system, "
           "such as --system kubernetes, or --system heartbeat for a service of your own (see "
           "flatline list systems)",
           observed.files().front().path, log.form));
}

// The first value that the log names for this parameter. Nothing if the product refuses one of the
// values, or if they give different scenarios.
std::optional<std::string> as_logged(const std::vector<std::string>& values,
                                     const systems::System& system, const std::string& name) {
  std::set<std::string> clusters;
  for (const std::string& value : values) {
    const Result<systems::System> one = system.with(name, value);
    if (!one.ok()) return std::nullopt;
    clusters.insert(one.value().scenario());
  }
  return clusters.size() == 1 ? std::optional(values.front()) : std::nullopt;
}

// Takes the value that the lines name as today's, and says so.
void take_logged_dial(const trace::AlarmLog& log, const systems::System& system, TuneRequest& out) {
  const std::string& dial = system.dial().name;
  const LoggedDial logged = dial_in(log, system);
  const auto value = as_logged(logged.values, system, dial);
  if (!value) return;
  out.now = {dial + "=" + *value};
  // The value has run, so a limit that would cut it must have been moved.
  const auto grants = [&](const Result<systems::System>& one) {
    return one.ok() && std::ranges::all_of(one.value().parameters(), [](const auto& parameter) {
             return parameter.asked.empty() || parameter.asked == parameter.value;
           });
  };
  if (!grants(system.with(dial, *value))) {
    for (const systems::Parameter& limit : system.parameters()) {
      if (!limit.is_setting || !grants(system.with({{limit.name, *value}, {dial, *value}})))
        continue;
      out.now.push_back(std::format("{}={}", limit.name, *value));
      break;
    }
  }
  const std::string among =
      logged.nodes ? std::format(", if there are {} nodes (--set nodes)", *logged.nodes) : "";
  out.origin.remarks.push_back(std::format("The log says that {} was {}{}.", dial,
                                           value_in(with_now(system, out.now), dial), among));
}

std::vector<Choice> choices_along(const systems::System& now, const std::vector<std::string>& axes,
                                  const loading::Overrides& rest) {
  if (axes.empty()) return {};
  if (axes.size() > 1)
    fail(kUsage,
         std::format("--axis {}: a log of alarms is counted along one setting; expected one "
                     "--axis, with commas between its values",
                     axes[1]));
  const std::string name = axes.front().substr(0, axes.front().find('='));
  if (now.has(name) && !is_setting(now, name))
    fail(kUsage, std::format("--axis {0}: {1} describes the cluster that wrote the log; expected "
                             "--set {1}=VALUE, and a setting for --axis",
                             axes.front(), name));
  std::vector<Choice> out;
  for (auto [value, system] : along(now, axes.front())) {
    // Settings that belong to the dial move with it, as they do for flatline's own values.
    if (name == now.dial().name && system.dial_value() != now.dial_value() &&
        system.remarks() == now.remarks())
      system = now.dialled(system.dial_value()).value_or(system);
    out.push_back({name, value, "", system, plan_of(load(system, rest), false)});
  }
  return out;
}

}  // namespace

TuneRequest request_on_alarms(const AlarmTuneRequest& request,
                              std::shared_ptr<const Observed> observed) {
  const trace::AlarmLog& log = observed->alarms();
  loading::Overrides rest{request.overrides.set, {}, request.overrides.seed, {}};
  const systems::System product = system_of(request, *observed);
  require_own_settings(product, "--set", rest.set);
  require_own_settings(product, "--axis", request.overrides.axes);
  require_own_settings(product, "--now", request.now);
  systems::System system = with_settings(product, rest.set);
  const auto is_set = [&](const std::string& name) {
    return !values_set_for(name, request.overrides.set).empty();
  };
  TuneRequest out;
  out.origin.remarks = remarks_on(log);
  const bool is_own = log.product == system.name();
  if (is_own && !log.limits.other_setting.empty())
    fail(kUsage, observed->files().front().path + ": " + log.limits.other_setting);
  const bool tells_release = is_own && !log.releases.empty() && !is_set("version");
  const auto release = tells_release ? as_logged(log.releases, system, "version") : std::nullopt;
  if (release) system = system.with("version", *release).value();
  if (release) out.origin.remarks.push_back("The log is from release " + *release + ".");
  SaidExtent extent{request.time, request.nodes, std::nullopt};
  if (is_set("nodes") && system.has("nodes"))
    extent.cluster = parse_count(value_in(system, "nodes")).value();
  system = with_logged_cluster(system, Record(observed, system, extent));
  out.now = request.now;
  if (out.now.empty() && is_set(system.dial().name))
    out.now = {system.dial().name + "=" + value_in(system, system.dial().name)};
  out.origin.left_aside = observed->left_aside(trace::Kind::alarms);
  if (is_own && out.now.empty()) take_logged_dial(log, system, out);
  system = with_now(system, out.now);
  const bool is_other = is_foreign(log, system);
  if (is_other)
    out.origin.left_aside.push_back(
        std::format("The log is one of {}, but it is held against {}, as --system says.",
                    log.product, system.name()));

  out.record =
      std::make_shared<const Record>(std::move(observed), system, extent, std::vector{system});
  out.origin.doubts = out.record->doubts();
  if (!log.limits.unspared.empty() && log.count(trace::Fate::alive) > 0)
    out.origin.doubts.push_back({log.limits.unspared, true, false});
  if (tells_release && !release && out.now.empty())
    out.origin.doubts.push_back(
        {std::format("The log is from {}, which may have had other defaults. Add --now {}=VALUE.",
                     joined(log.releases, " and "), system.dial().name),
         true, true});
  out.cluster = static_cast<std::size_t>(out.record->extent().nodes);
  if (std::string note = note_on_size(system, *out.record); !note.empty())
    out.origin.left_aside.push_back(std::move(note));

  const loading::LoadedScenario loaded = load(system, rest);
  out.plans = {plan_of(loaded, false)};
  out.system = product_of(loaded);
  out.set_besides = rest.set;
  out.choices = choices_along(system, request.overrides.axes, rest);
  out.targets = request.targets;
  return out;
}

}  // namespace flatline::study
