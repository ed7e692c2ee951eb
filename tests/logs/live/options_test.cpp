#include "live/options.hpp"

#include "support/catch.hpp"

using namespace flatline;
using namespace flatline::live;

TEST_CASE("a place has a host and a port, and to listen a port is enough") {
  const Place there = parse_place("db1.example:7000", false).value();
  CHECK((there.host == "db1.example" && there.port == 7000));
  CHECK(parse_place("[::1]:7000", false).value().host == "::1");
  CHECK(parse_place(":0", true).value().host.empty());
  CHECK(parse_place("7000", true).value().port == 7000);
  for (const char* wrong : {"7000", ":7000", "db1:0", "db1:70000", "::1:7000", "[]:7000", "[::1]"})
    CHECK_FALSE(parse_place(wrong, false).ok());
}

TEST_CASE("an interval of another program's unit is told the right one") {
  CHECK(parse_interval("250ms").value() == milliseconds(250));
  CHECK(parse_interval("250millis").value() == milliseconds(250));
  CHECK(parse_interval("250").problems().front().text().find("250ms") != std::string::npos);
  for (const char* wrong : {"99us", "61m", "soon"}) CHECK_FALSE(parse_interval(wrong).ok());
}
