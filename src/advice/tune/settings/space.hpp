#pragma once
// What is searched: the scenario's own axes, the dial of each detector, and what --search opens.

#include <vector>

#include "tune/settings/cluster_setup.hpp"
#include "tune/tune.hpp"

namespace flatline::study {

struct Space {
  std::vector<ClusterSetup> sites;
  std::vector<SettingRange> lines;
};

/// One setting of a line.
struct Place {
  std::size_t line = 0;
  std::size_t value = 0;
};

/// Each value once.
std::vector<detect::Value> ascending(std::vector<detect::Value> values);

/// The values of a page's slider around one value of the line's dial, from what is too fast to what
/// is slower than anyone would take.
std::vector<detect::Value> slider_stops(const SettingRange& line, const detect::Value& value);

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
/// The same at one interval.
Space space_at(const TuneRequest& request, Duration longest, Duration interval);

}  // namespace flatline::study
