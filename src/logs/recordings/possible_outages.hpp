#pragma once
// Finds the few silences of a recording that may have been real outages. Only the user knows, so
// an answer names them and offers --crash-after.

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "recordings/silence_events.hpp"
#include "trace/alarms/alarms.hpp"

namespace flatline::study {

struct PossibleOutages {
  std::vector<SilenceEvent> events;  ///< The longest first. Not empty.
  std::optional<SilenceEvent> next;  ///< The longest of the others.
  Duration crash_after{};            ///< A round time that lies between the two.
  bool outlast_limit = false;        ///< They are all that outlast the time limit.
  bool are_like_others = false;      ///< `next` is nearly as long.
  bool are_alarms = false;

  /// Names them, with senders and lengths.
  [[nodiscard]] std::string sentence() const;
  /// "If these were real outages, add --crash-after 30s."
  [[nodiscard]] std::string step() const;
  [[nodiscard]] bool are_all_shared() const;
};

/// With a time limit, the few events that outlast it; without one, those that stand far apart.
/// `events`: the longest first. `ordinary`: no silence up to this length is an outage.
std::optional<PossibleOutages> possible_outages(std::span<const SilenceEvent> events,
                                                Duration ordinary, std::int64_t nodes,
                                                std::optional<Duration> time_limit);
/// The false alarms that stand far apart, and outlast the time limit if there is one.
std::optional<PossibleOutages> possible_outages(const trace::AlarmLog& log,
                                                std::optional<Duration> time_limit);

}  // namespace flatline::study
