#pragma once
// Builds the settings that `tune` tries: those of a product, or the values of a detector's tuned
// parameter (the dial) in a scenario.

#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "tune/advice.hpp"
#include "tune/settings/cluster_setup.hpp"

namespace flatline::study {

/// One setting, with all that is needed to simulate it. With its figures it becomes a Candidate.
struct TrialSetting {
  Candidate candidate;  ///< Only its names are filled in.
  std::shared_ptr<const ClusterSetup> setup;
  /// In a scenario, this range holds only this setting. A product brings its own detector.
  std::optional<SettingRange> range = {};
  std::string key = {};  ///< In a scenario, this is its setting_key().

  [[nodiscard]] bool is_same(const TrialSetting& other) const;
  /// Returns the setup in which nodes watch each other by this setting, and a range of it alone.
  [[nodiscard]] std::pair<ClusterSetup, SettingRange> setup_and_range() const;
  /// Returns the first of that setup's worlds with the rarest heartbeats, which survive least. This
  /// setting is its only detector.
  [[nodiscard]] scenario::Scenario scenario() const;
};

/// The values of a product's dial that may be chosen; empty if all may.
std::vector<detect::Value> dial_values_in(const TuneRequest& request);

/// Returns the only setup of a request on a product. Throws Failure(kUsage) if it has more.
std::shared_ptr<const ClusterSetup> setup_of_product(const TuneRequest& request);

/// Makes a setting of a product. `turned` names the parameters in which the tried settings differ.
/// `today` is the setting that they are compared with.
TrialSetting trial_setting(const systems::System& system, std::shared_ptr<const ClusterSetup> setup,
                           const std::vector<std::string>& turned, const systems::System& today);

/// Makes one setting of a range. REQUIRES: the range belongs to that setup.
TrialSetting trial_setting(const TuneRequest& request, std::shared_ptr<const ClusterSetup> setup,
                           const SettingRange& range, const scenario::JudgedSetting& judged);

/// The settings that --now names, as KEY=VALUE each.
std::vector<std::string> now_of(const TuneRequest& request);

/// The product with these settings. Throws Failure(kUsage).
systems::System with_now(const systems::System& system, const std::vector<std::string>& now);

/// Makes today's setting in the first setup. Throws Failure(kUsage) if --now names no valid
/// setting. REQUIRES: now_of() is not empty.
TrialSetting todays_setting(const TuneRequest& request);

/// The exact value of a time setting: "250 ms", "3 min 30 s".
std::string set_time(Duration time);

/// The value of a setting as people read it: "1000 (1 s)", "50 s".
NamedValue named_value(const systems::System& system, const std::string& setting);

/// The value of a setting as the product writes it.
std::string value_in(const systems::System& system, const std::string& setting);

/// Each value of an axis over a setting, and the product with it. Throws Failure(kUsage).
std::vector<std::pair<std::string, systems::System>> along(const systems::System& product,
                                                           const std::string& axis);

}  // namespace flatline::study
