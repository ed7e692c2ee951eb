#pragma once
// The parts of the JSON that `tune` and `check` share.

#include <cstddef>
#include <nlohmann/json.hpp>
#include <optional>

#include "tune/output/advice_words.hpp"

namespace flatline::study {

/// Writes a number, or null. `tune` rounds its numbers, and `check` does not.
using NumberWriter = nlohmann::ordered_json (*)(const std::optional<double>&);

/// {"value", "lo", "hi"}
inline nlohmann::ordered_json estimate_json(const qos::Estimate& estimate, NumberWriter number) {
  return {
      {"value", number(estimate.mean)}, {"lo", number(estimate.lo)}, {"hi", number(estimate.hi)}};
}

/// {"target", "value", "lo", "hi"} for the chosen setting. `t` is an index into Candidate::targets.
inline nlohmann::ordered_json target_json(const Advice& advice, std::size_t t,
                                          NumberWriter number) {
  const std::size_t limits = advice.targets.size();
  nlohmann::ordered_json out{
      {"target", t < limits ? advice.targets[t].text : target_text(advice.survives[t - limits])}};
  out.update(estimate_json(advice.choice().targets[t].found, number));
  return out;
}

/// The rate of false alarms on each kind of machines. REQUIRES: candidate.on_machines.
inline nlohmann::ordered_json on_machines_json(const Candidate& candidate, NumberWriter number) {
  nlohmann::ordered_json out;
  for (const systems::Machines kind : systems::kAllMachines)
    out[name_of(kind)] = number(candidate.on_machines->at(static_cast<std::size_t>(kind)));
  return out;
}

}  // namespace flatline::study
