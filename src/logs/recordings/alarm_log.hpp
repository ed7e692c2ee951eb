#pragma once
// Logs, events and metrics in which a cluster declares nodes dead.

#include <optional>
#include <string>
#include <vector>

#include "systems/system.hpp"
#include "trace/alarms/alarms.hpp"

namespace flatline::study {

/// What the user says about a log. By default the patterns of all products are tried.
struct AlarmInput {
  std::optional<systems::System> system;  ///< The product that wrote it.
  std::vector<std::string> down, up;      ///< Patterns of a log that no product's file knows.
  std::optional<trace::Kind> kind = {};   ///< Which kind of data to use if there are several.
  bool may_be_quiet = false;              ///< Accepts a log without any alarm.
};

/// The patterns for reading logs. Throws Failure if a pattern is invalid.
trace::AlarmWords alarm_words(const AlarmInput& input);

/// Sentences on how the log was read.
std::vector<std::string> remarks_on(const trace::AlarmLog& log);

/// "15 pauses", "1 pause"
std::string so_many(std::int64_t count, const std::string& noun);
/// "15 false alarms", "1 false alarm"
std::string false_alarms_text(std::int64_t count);

/// What the lines say of the setting: "a timeout of 10s". REQUIRES: `log.dials` is not empty.
std::string timeouts_text(const trace::AlarmLog& log);

}  // namespace flatline::study
