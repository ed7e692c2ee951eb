#pragma once
// Builds the candidate settings ("steps") that `tune` tries: those of a product, or the values of a
// detector's main parameter ("dial") in a scenario.

#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "flatline/tune/advice_words.hpp"
#include "tune/settings/site.hpp"

namespace flatline::study {

struct Step {
  Candidate candidate;  ///< Only its names are filled in.
  std::shared_ptr<const Site> site;
  /// For a scenario, the detector with this one setting. A product has its own detector.
  std::optional<Line> line = {};
  std::string key = {};  ///< For a scenario, its setting_key().

  [[nodiscard]] bool is_same(const Step& other) const;
  /// The worlds in which nodes watch each other by this setting, and its line there.
  [[nodiscard]] std::pair<Site, Line> placed() const;
  /// The first of those worlds, with this setting as its only detector.
  [[nodiscard]] scenario::Scenario scenario() const;
};

/// The values of a product's dial that may be chosen; empty if all may.
std::vector<detect::Value> dial_values_in(const TuneRequest& request);

/// The only site of a request on a product. Throws Failure(kUsage) if the request has more.
std::shared_ptr<const Site> site_of_product(const TuneRequest& request);

/// A step of a product. `turned` names the settings in which steps differ. `today` is the setting
/// that they are compared with.
Step step_of(const systems::System& system, std::shared_ptr<const Site> site,
             const std::vector<std::string>& turned, const systems::System& today);

/// One setting of a line. REQUIRES: the line is at that site.
Step step_of(const TuneRequest& request, std::shared_ptr<const Site> site, const Line& line,
             const scenario::JudgedSetting& judged);

/// The settings that --now names, as KEY=VALUE each.
std::vector<std::string> now_of(const TuneRequest& request);

/// The product with these settings. Throws Failure(kUsage).
systems::System with_now(const systems::System& system, const std::vector<std::string>& now);

/// Today's setting, at the first site. Throws Failure(kUsage) if --now names no valid setting.
/// REQUIRES: now_of() is not empty.
Step step_now(const TuneRequest& request);

/// The exact value of a time setting: "250 ms", "3 min 30 s".
std::string set_time(Duration time);

/// The value of a setting as the product writes it.
std::string value_in(const systems::System& system, const std::string& setting);

/// Each value of an axis over a setting, and the product with it. Throws Failure(kUsage).
std::vector<std::pair<std::string, systems::System>> along(const systems::System& product,
                                                           const std::string& axis);

}  // namespace flatline::study
