#pragma once
// The options --false-alarm-costs and --crashes.

#include <boost/program_options.hpp>
#include <optional>
#include <string>

#include "flatline/scenario/scenario.hpp"

namespace flatline::cli {

void add_cost_options(boost::program_options::options_description& options);

/// What the options say. An empty text was not given.
struct CostOptions {
  std::string false_alarm, crashes;
  bool has_preference = false;

  /// The scenario's own costs, as the options change them. --prefer alone puts them aside. `nodes`
  /// are the watched ones. Throws Failure(kUsage).
  [[nodiscard]] std::optional<scenario::Costs> applied_to(std::optional<scenario::Costs> own,
                                                          std::size_t nodes) const;
};

CostOptions cost_options_of(const boost::program_options::variables_map& values);

}  // namespace flatline::cli
