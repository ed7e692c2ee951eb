#pragma once
// What there is to choose from.

#include <string>
#include <vector>

#include "report/answer.hpp"

namespace flatline::study {

/// A list by name.
struct Topic {
  std::string name;  ///< "detectors"
  report::Answer (*list)();
};
const std::vector<Topic>& topics();

}  // namespace flatline::study
