#include "report/text/alarm_words.hpp"

#include "base/words.hpp"

namespace flatline::report {

std::string ping_recommendation(const Grid& grid, const MeasuredSetting& point) {
  const Pulling& pull = *pulling_of(grid, point);
  const std::string fall = format_key(grid, point, pull.fall);
  const std::string every = " every " + format_key(grid, point, pull.interval) +
                            (pull.keeps_connection ? " on one connection" : "");
  const std::string wait = "wait " + format_key(grid, point, pull.wait) + " for the answer";
  const std::string with = joined(further_knobs(grid, point, pull), " and ");
  const std::string order =
      pull.is_ping ? "ping" + every + ", and " + wait
                   : (pull.keeps_connection ? "ping" : "check") + every + ", " + wait +
                         ", and mark a node dead after " +
                         (fall == "1" ? "the first failure" : fall + " failures in a row");
  return with.empty() ? order : order + ", with " + with;
}

}  // namespace flatline::report
