#pragma once
// What is searched: the scenario's own axes, the dial of each detector, and what --search opens.

#include <array>
#include <vector>

#include "tune/settings/cluster_setup.hpp"
#include "tune/tune.hpp"

namespace flatline::study {

struct Space {
  std::vector<ClusterSetup> sites;
  std::vector<SettingRange> lines;
};

/// Each value once.
std::vector<detect::Value> ascending(std::vector<detect::Value> values);

/// At most so many of the line's values, rounded up if "where" allows that. Ascending.
std::vector<detect::Value> rounded_values(const SettingRange& line, std::size_t most);

/// Those of the values of a plan's world axes that an operator sets.
Chosen chosen_in(const sweep::Plan& plan, const std::vector<std::string>& values);

/// Whether the scenario itself says which intervals there are to choose from.
bool sweeps_interval(const TuneRequest& request, const std::vector<ClusterSetup>& sites);

/// Worlds with equal settings are one site: they differ in what no operator sets, or in the host.
/// Their cells are those of the scenario's sweep.
std::vector<ClusterSetup> sites_of(const TuneRequest& request);

/// `longest`: the longest silence worth waiting for; `longest_interval`: where --search interval
/// begins.
Space space_of(const TuneRequest& request, Duration longest, Duration longest_interval);
/// What --search tries besides the scenario's own detectors and windows.
std::vector<scenario::JudgedSetting> known_detectors(Duration interval);
inline constexpr std::array<std::int64_t, 6> kWindows{10, 30, 100, 300, 1000, 3000};

/// Throws Failure: no setting of the plan was tried under all of its conditions.
[[noreturn]] void fail_without_common_setting(const sweep::Plan& plan);

}  // namespace flatline::study
