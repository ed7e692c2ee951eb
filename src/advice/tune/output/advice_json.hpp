#pragma once
// The parts of the JSON that `tune` and `check` share.

#include <cstddef>
#include <nlohmann/json.hpp>
#include <optional>

#include "results/rows.hpp"
#include "tune/output/advice_words.hpp"

namespace flatline::study {

/// Writes a number, or null. `tune` rounds its numbers, and `check` does not.
using NumberWriter = nlohmann::ordered_json (*)(const std::optional<double>&);

/// {"value", "lo", "hi"}
inline nlohmann::ordered_json estimate_json(const qos::Estimate& estimate, NumberWriter number) {
  return {
      {"value", number(estimate.mean)}, {"lo", number(estimate.lo)}, {"hi", number(estimate.hi)}};
}

/// The same for a rate of false alarms. One of which only the ends are known has no value.
inline nlohmann::ordered_json rate_json(const qos::Estimate& rate, NumberWriter number) {
  const bool is_range = results::figure_of(rate).is_range();
  return estimate_json({is_range ? std::nullopt : rate.mean, rate.lo, rate.hi}, number);
}

/// {"target", "value", "lo", "hi"} for the chosen setting. `t` is an index into Candidate::targets.
inline nlohmann::ordered_json target_json(const Advice& advice, std::size_t t,
                                          NumberWriter number) {
  const std::size_t limits = advice.targets.size();
  nlohmann::ordered_json out{
      {"target", t < limits ? advice.targets[t].text : target_text(advice.survives[t - limits])}};
  const bool is_rate = t < limits && advice.targets[t].is_rate();
  out.update((is_rate ? rate_json : estimate_json)(advice.choice().targets[t].found, number));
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
