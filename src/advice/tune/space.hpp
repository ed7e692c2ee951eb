#pragma once
// What is searched: the scenario's own axes, the dial of each detector, and what --search opens.

#include <vector>

#include "flatline/tune/tune.hpp"
#include "tune/trial.hpp"

namespace flatline::study {

struct Space {
  std::vector<Site> sites;
  std::vector<Line> lines;
};

/// Each value once.
std::vector<detect::Value> ascending(std::vector<detect::Value> values);

/// Worlds with equal settings are one site: they differ in what no operator sets, or in the host.
/// Their cells are those of the scenario's sweep.
std::vector<Site> sites_of(const TuneRequest& request);

/// `longest`: the longest silence worth waiting for; `longest_interval`: where --search interval
/// begins.
Space space_of(const TuneRequest& request, Duration longest, Duration longest_interval);

}  // namespace flatline::study
