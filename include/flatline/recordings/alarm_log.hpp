#pragma once
// Logs, events and metrics of what a cluster has called dead.

#include <optional>
#include <string>
#include <vector>

#include "flatline/systems/system.hpp"
#include "flatline/trace/alarms.hpp"

namespace flatline::study {

/// What the user says of his log. Without it the patterns of all products are tried.
struct AlarmInput {
  std::optional<systems::System> system;  ///< The product that wrote it.
  std::vector<std::string> down, up;      ///< Patterns of a log that no product's file knows.
  std::optional<trace::Kind> kind = {};   ///< What to use of all that the files hold.
  bool may_be_quiet = false;              ///< A log without an alarm is a record of none.
};

/// The patterns to read logs by. Throws Failure on one that is none.
trace::AlarmWords alarm_words(const AlarmInput& input);

/// Whether the file is such a log. Throws Failure(kInvalid) if it cannot be read.
bool holds_alarms(const std::string& path, const trace::AlarmWords& words);

/// What in the log points to a cause, a sentence each: one hour of the day, one node, one zone.
std::vector<std::string> causes_in(const trace::AlarmLog& log);

/// What a reader must know of how it was read, a sentence each.
std::vector<std::string> remarks_on(const trace::AlarmLog& log);

/// "15 pauses", "1 pause"
std::string so_many(std::int64_t count, const std::string& noun);
/// "15 false alarms", "1 false alarm"
std::string false_alarms_text(std::int64_t count);

/// What the lines say of the setting: "a timeout of 10s". REQUIRES: `log.dials` is not empty.
std::string timeouts_text(const trace::AlarmLog& log);

}  // namespace flatline::study
