#pragma once
// The scenario to start from: `flatline init` writes it, and the demo and the playground show it.

#include <cstdint>
#include <optional>
#include <string>

#include "flatline/base/time.hpp"

namespace flatline::init {

/// Where `flatline init` writes it unless told otherwise.
inline constexpr const char* kStarterFile = "scenario.json";

/// The user's current settings. A missing time follows from the other one: the timeout is three
/// intervals, and the wait of a ping is one.
struct Starter {
  std::optional<Duration> interval;  ///< Without either: 1 s; for pings 25 s, with a wait of 20 s.
  std::optional<Duration> timeout;
  std::int64_t nodes = 20;
  bool ping = false;             ///< The monitor pings, and `timeout` is its wait for the answer.
  std::optional<bool> tcp = {};  ///< Empty: TCP for pings, and UDP otherwise.
};

/// The text of a scenario with comments and a grid around these values. It has fewer than 60 lines
/// of at most 80 columns. Throws Failure(kUsage) for values that make no sense.
std::string starter_scenario(const Starter& starter = {});

/// Sentences if the example faults differ from the default ones, or the timeout is far too short.
std::string remark_on_starter(const Starter& starter);

}  // namespace flatline::init
