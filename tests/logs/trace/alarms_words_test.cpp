// Tests the patterns that find the log lines in which a node is declared down or up.

#include <string>
#include <vector>

#include "support/catch.hpp"
#include "trace/alarms/alarm_words.hpp"

namespace {

using flatline::trace::LogWords;
using flatline::trace::Sign;
using flatline::trace::SignFinder;

// What a pattern catches: "node id zone", a line for each node.
std::string caught(const std::string& pattern, const std::string& line, Sign sign = Sign::down) {
  SignFinder finder({LogWords{"p", {{{sign, pattern}}}}});
  std::string out;
  for (const SignFinder::Found& found : finder.find(line)) {
    for (const auto& seen : found.seen)
      out += seen.node + (seen.id.empty() ? "" : " " + std::string(seen.id)) +
             (seen.zone.empty() ? "" : " @" + std::string(seen.zone)) + "\n";
  }
  return out;
}

std::string problem_of(const std::string& pattern, Sign sign = Sign::down) {
  const auto problem = flatline::trace::problem_of_pattern({sign, pattern});
  return problem ? problem->message : "";
}

}  // namespace

TEST_CASE("patterns: a name is what stands between the texts around it") {
  CHECK(caught("Server {node} is DOWN", "x Server be/s1 is DOWN, reason") == "be/s1\n");
  CHECK(caught("lost {node}", "now lost db-1.") == "db-1\n");
  CHECK(caught("{node} is gone", "12:00 (db-1 is gone") == "db-1\n");
  CHECK(caught("node '{node}' down", "node 'rabbit@a' down") == "rabbit@a\n");
  CHECK(caught("Server {node} is DOWN", "Server with a blank is DOWN").empty());
  CHECK(caught("Server {node} is DOWN", "Server is slow. Server s2 is DOWN") == "s2\n");
}

TEST_CASE("patterns: several names are one, or many") {
  CHECK(caught("+odown {*} {node} {node} #", "+odown m 10.0.0.1 6379 #quorum") ==
        "10.0.0.1:6379\n");
  CHECK(caught("failed: {nodes}", "failed: 1 3, 4") == "1\n3\n4\n");
  CHECK(caught("added: {nodes}, gone:", "added: , gone: 3").empty());
  CHECK(caught("added: {nodes}, all:", "added: , gone: 3, all: 4").empty());
  CHECK(caught("left[{{node}}{{id}}{each}, {{node}}{{id}}", "left[{a}{1} x, {b}{2} y]") ==
        "a 1\nb 2\n");
  CHECK(caught("DOWN [{each}M({node}, ", "DOWN [M(a, Up), M(b, Up)]") == "a\nb\n");
}

TEST_CASE("patterns: what changes with each start is no part of the name") {
  const std::string uuid = "0be947d8-8ab3-4f5a-bc1a-92ee5e407148";
  CHECK(caught("Member {member} has failed", "Member web-1-" + uuid + " has failed") == "web-1\n");
  CHECK(caught("Client {node} left", "Client auto-" + uuid + " left") == "auto-" + uuid + "\n");
  CHECK(caught("Member {member} has failed", "Member " + uuid + " has failed") == uuid + "\n");
}

TEST_CASE("patterns: a front has only blanks or another program's prefix before it") {
  CHECK(caught("^Member {node} ", "\tMember a this") == "a\n");
  CHECK(caught("^Member {node} ", "web-1  |   Member a this") == "a\n");
  CHECK(caught("^Member {node} ", "Suspecting Member a this").empty());
}

TEST_CASE("patterns: of one way of telling the first that fits speaks, of each the same line") {
  SignFinder finder(
      {LogWords{"a",
                {{{Sign::leaves, "{node} is DOWN for maintenance"}, {Sign::down, "{node} is DOWN"}},
                 {{Sign::down, "Server {node} is"}}}}});
  const auto& found = finder.find("Server s1 is DOWN for maintenance");
  REQUIRE(found.size() == 2);
  CHECK(found[0].seen.front().sign == Sign::leaves);
  CHECK(found[1].telling == 1);
  CHECK(found[1].begin == 0);
}

TEST_CASE("patterns: what is none is said") {
  CHECK(problem_of("{nod} is down") == "nothing is called {nod}");
  CHECK(problem_of("is down") == "it does not say which node is meant");
  CHECK(problem_of("is leader", Sign::leads).empty());
  CHECK(problem_of("{node}") == "there is too little text beside the names");
  CHECK(problem_of("{node}{id} is down") == "two names touch each other");
  CHECK(problem_of("{\"a\":{node}} is down").empty());
}

TEST_CASE("patterns: a hostile line takes no longer than its length") {
  std::string line;
  while (line.size() < 1'000'000) line += "Server x";
  CHECK(caught("Server {node} is {*} DOWN {*} now", line).empty());
  CHECK(caught("{each}Server {node} is", line).empty());
}
