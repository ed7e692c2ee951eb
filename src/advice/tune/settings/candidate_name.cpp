#include "tune/settings/candidate_name.hpp"

#include <algorithm>

#include "base/words.hpp"

namespace flatline::study {

std::vector<NamedValue> values_apart(const Candidate& candidate, const Candidate* other) {
  std::vector<NamedValue> out = candidate.values;
  if (other != nullptr)
    std::erase_if(
        out, [&](const NamedValue& one) { return std::ranges::count(other->values, one) > 0; });
  return out.empty() ? candidate.values : out;
}

std::string name_of(const Candidate& candidate, const Candidate* other) {
  std::vector<std::string> parts;
  std::string detector;
  for (const NamedValue& value : values_apart(candidate, other)) {
    if (value.name.empty()) {
      detector = value.full;
    } else {
      parts.push_back(text_of_value(value, value.full));
    }
  }
  return detector + (detector.empty() || parts.empty() ? "" : " with ") + joined(parts, " and ");
}

}  // namespace flatline::study
