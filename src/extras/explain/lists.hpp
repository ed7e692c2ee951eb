#pragma once
// What there is to choose from.

#include <string>
#include <vector>

#include "study/answer.hpp"

namespace flatline::study {

/// A list by name.
struct Topic {
  std::string name;  ///< "detectors"
  Answer (*list)();
};
const std::vector<Topic>& topics();

}  // namespace flatline::study
