#pragma once
// What would break a setting: the same network in worse times.

#include <string>
#include <vector>

#include "tune/trials/trial.hpp"

namespace flatline::study {

struct Strain {
  std::string what;  ///< "pauses and outages last twice as long"
  Figures figures;
};

/// What the setting of a line of one value does under each strain, in worlds of `number`.
std::vector<Strain> strains_of(const Site& site, const Line& line, double node_seconds,
                               std::uint64_t number, const TrialOptions& options);

}  // namespace flatline::study
