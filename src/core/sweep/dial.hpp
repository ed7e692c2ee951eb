#pragma once
// The parameter that a detector is tuned by: which values are worth trying, and what each means as
// a silence.

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "flatline/detect/registry.hpp"
#include "flatline/scenario/scenario.hpp"
#include "sweep/calm_link.hpp"

namespace flatline::sweep {

/// A duration in seconds, any other value as it is. REQUIRES: it is no word.
double size_of(const detect::Value& value);

/// Where the dial stands among the parameters; nothing if the detector has none.
std::optional<std::size_t> dial_of(const detect::DetectorInfo& info);

/// The name of the dial of a kind of detector; empty if the kind is unknown or has none.
std::string dial_of_kind(const std::string& kind);

/// About `count` values between two, evenly by ratio, each with three digits at most; both ends are
/// among them. Ascending. REQUIRES: both of the parameter's type, from <= to.
std::vector<detect::Value> values_between(const detect::ParameterInfo& parameter,
                                          const detect::Value& from, const detect::Value& to,
                                          std::size_t count);

/// Values that people would type, in even steps from the first to the last, `most` of them at most;
/// of a probability by ratio. Both ends need not be among them. REQUIRES: as values_between.
std::vector<detect::Value> even_values(const detect::ParameterInfo& parameter,
                                       const detect::Value& from, const detect::Value& to,
                                       std::size_t most);

/// What people would rather type, below and above: 54 s and 55 s for 54.7 s. The value itself where
/// there is none.
std::vector<detect::Value> rounder(const detect::ParameterInfo& parameter,
                                   const detect::Value& value);

/// The value with others around it, from a `reach`-th of it to `reach` times as much.
std::vector<detect::Value> values_around(const detect::ParameterInfo& parameter,
                                         const detect::Value& value, double reach,
                                         std::size_t count);

/// The heartbeats of a scenario's first pair without crashes, stalls and cuts: what a detector
/// takes for ordinary.
class OrdinaryLink {
 public:
  explicit OrdinaryLink(const scenario::Scenario& scenario);

  /// How long after an arrival each setting suspects if nothing more comes, on average; nothing if
  /// it never does. REQUIRES: the settings differ in the dial alone.
  [[nodiscard]] std::vector<std::optional<Duration>> silences(
      const detect::DetectorInfo& info, const std::vector<detect::Setting>& settings) const;

  /// Values of the dial that mean silences from one interval to `longest`, about `count` of them.
  [[nodiscard]] std::vector<detect::Value> useful_values(const scenario::JudgedSetting& judged,
                                                         std::size_t dial, Duration longest,
                                                         std::size_t count) const;

 private:
  Duration interval_;
  std::vector<LinkBeat> beats_;
};

}  // namespace flatline::sweep
