#pragma once
// Measures as JSON: what is not known is null, and never a zero.

#include <cmath>
#include <nlohmann/json.hpp>
#include <optional>

#include "qos/intervals.hpp"

namespace flatline::study {

inline nlohmann::ordered_json number_json(const std::optional<double>& value) {
  if (!value || std::isnan(*value)) return nullptr;
  if (std::isinf(*value)) return *value > 0 ? "inf" : "-inf";
  return *value;
}

inline nlohmann::ordered_json interval_json(const qos::Estimate& e) {
  return {{"value", number_json(e.mean)}, {"lo", number_json(e.lo)}, {"hi", number_json(e.hi)}};
}

}  // namespace flatline::study
