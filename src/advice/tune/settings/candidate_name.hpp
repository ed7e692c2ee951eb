#pragma once
// Names a setting by its values.

#include <string>
#include <vector>

#include "tune/advice.hpp"

namespace flatline::study {

inline std::string text_of_value(const NamedValue& value, const std::string& text) {
  return value.name.empty() ? text : value.name + " " + text;
}

/// The values in which a candidate differs from another; all if it does not, or `other` is null.
std::vector<NamedValue> values_apart(const Candidate& candidate, const Candidate* other);

/// Those values in a sentence: "election-timeout 1000 (1 s)", "interval 1 s and timeout 5 s".
std::string name_of(const Candidate& candidate, const Candidate* other = nullptr);

}  // namespace flatline::study
