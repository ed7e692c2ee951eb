// tells_of_alarms() and read_alarms(), which are built on observe().

#include "flatline/trace/alarms.hpp"

#include "flatline/trace/observe.hpp"

namespace flatline::trace {

Result<bool> tells_of_alarms(const std::string& path, const AlarmWords& words) {
  if (words.are_given) return true;
  const Result<Format> format = format_of(path);
  if (!format) return format.problems();
  if (held_by(format.value()) == Kind::alarms) return true;
  // The reader of another kind says what is wrong with the file.
  const Result<Observations> seen = observe({path}, {words, {}, {}, false});
  return seen && seen.value().kind() == Kind::alarms;
}

Result<AlarmLog> read_alarms(const std::vector<std::string>& paths, const AlarmWords& words) {
  Result<Observations> seen = observe(paths, {words, {}, Kind::alarms, false});
  if (!seen) return seen.problems();
  AlarmLog log = *std::move(seen.value().alarms);
  log.doubts.insert(log.doubts.begin(), seen.value().doubts.begin(), seen.value().doubts.end());
  return log;
}

}  // namespace flatline::trace
