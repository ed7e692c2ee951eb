#include "trace/alarms/alarm_guess.hpp"

#include <string>
#include <vector>

#include "support/catch.hpp"

namespace trace = flatline::trace;

namespace {

// The two sentences that were found: "down | up".
std::string guessed(const std::vector<std::string>& lines) {
  const std::vector<std::string_view> views(lines.begin(), lines.end());
  const auto words = trace::guessed_words(views);
  if (!words) return "";
  return words->tellings.front().front().text + " | " + words->tellings.front().back().text;
}

}  // namespace

TEST_CASE("an unknown log: the same nodes go and come") {
  CHECK(guessed({"12:00:01 a1 is offline", "12:00:02 a1 is online", "12:00:03 b2 is offline",
                 "12:00:04 b2 is online"}) == "{node} is offline | {node} is online");
  CHECK(guessed({"12:00:01 lost a", "12:00:02 found a", "12:00:03 lost b", "12:00:04 found b"}) ==
        "lost {node} | found {node}");
  // Words that vary are no part of the pattern, and a node's old state is ignored.
  CHECK(guessed({"12:00:01 a on eth1 from UP to DOWN", "12:00:02 a on eth1 from DOWN to UP",
                 "12:00:03 b on eth1 from UP to DOWN", "12:00:04 b on eth1 from DOWN to UP"}) ==
        "{node} on {*} from UP to DOWN | {node} on {*} from DOWN to UP");
}

TEST_CASE("an unknown log: nothing is guessed where nodes do not return, or heartbeats come") {
  CHECK(guessed({"12:00:01 a is dead", "12:00:02 b is dead", "12:00:03 c is alive",
                 "12:00:04 d is alive"})
            .empty());
  CHECK(guessed({}).empty());
  std::vector<std::string> beats{"12:00:01 a1 is offline", "12:00:02 a1 is online",
                                 "12:00:03 b2 is offline", "12:00:04 b2 is online"};
  for (int i = 10; i < 60; ++i) beats.push_back("12:01:" + std::to_string(i) + " heartbeat from c");
  CHECK(guessed(beats).empty());
}

TEST_CASE("an unknown log: only words that say so mean down") {
  CHECK(trace::says_down("peer a is unreachable"));
  CHECK(trace::says_down("peer a is not responding"));
  CHECK_FALSE(trace::says_down("peer a is no longer dead"));
  CHECK_FALSE(trace::says_down("download of a is done"));
}
