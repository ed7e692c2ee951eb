#include "systems/system.hpp"

#include "flatline/base/time.hpp"
#include "support/catch.hpp"

using namespace flatline;
using systems::System;

namespace {

System named(const std::string& name) {
  return System::find(name).value();
}

}  // namespace

TEST_CASE("every product has a dial that stands at its default, in the detector's terms") {
  REQUIRE(!System::names().empty());
  for (const std::string& name : System::names()) {
    const System system = named(name);
    INFO(name);
    CHECK(system.dial_value() == system.dial_defaults().front().value);
    CHECK(system.remarks().empty());
    const auto same = system.dialled(system.dial_value());
    REQUIRE(same);
    CHECK(same->scenario() == system.scenario());
    CHECK(same->snippet({"why"}) == system.snippet({"why"}));
  }
}

TEST_CASE("defaults of a dial are told with the releases that have them") {
  const auto kubernetes = named("k8s").dial_defaults();
  REQUIRE(kubernetes.size() == 2);
  CHECK(kubernetes[0].value == detect::Value(seconds(50)));
  CHECK(kubernetes[0].whose == "default since 1.32");
  CHECK(kubernetes[1].value == detect::Value(seconds(40)));
  CHECK(kubernetes[1].whose == "default up to 1.31");
  // Three releases that agree have one.
  const auto cassandra = named("cassandra").dial_defaults();
  REQUIRE(cassandra.size() == 1);
  CHECK(cassandra[0].whose == "default");
  const System wan = named("consul").with("profile", "wan").value();
  CHECK(wan.dial_defaults().front().value == detect::Value(std::int64_t{6}));
  CHECK(wan.dialled(wan.dial_value())->scenario() == wan.scenario());
  CHECK(wan.dialled(std::int64_t{4})->dial_value() == detect::Value(std::int64_t{4}));
}

TEST_CASE("a dial stands at what the product can be given, or nowhere") {
  const System alb = named("aws-alb");
  CHECK(alb.dial().moves_heartbeats);
  CHECK(alb.dialled(milliseconds(14'400))->dial_value() == detect::Value(seconds(14)));
  CHECK_FALSE(alb.dialled(seconds(301)));
  CHECK_FALSE(alb.dialled(seconds(4)));
  // Checks wait for 5 s, unless their timeout is free to follow.
  CHECK(alb.dialled(seconds(5))->snippet({}).find("timeout-seconds 4") != std::string::npos);
  CHECK_FALSE(alb.with("HealthCheckTimeoutSeconds", "5").value().dialled(seconds(5)));
  const System cassandra = named("cassandra");
  CHECK_FALSE(cassandra.dial().moves_heartbeats);
  CHECK(cassandra.dialled(9.504)->snippet({}).find("phi_convict_threshold: 9.5\n") !=
        std::string::npos);
  CHECK_FALSE(cassandra.dialled(16.2));
  // Taken, but not as it is.
  CHECK_FALSE(named("zookeeper").with("maxSessionTimeout", "40000").value().dialled(seconds(41)));
}

TEST_CASE("a dial may be a key of a protocol whose members judge by themselves") {
  const System etcd = named("raft");
  CHECK(etcd.name() == "etcd");
  CHECK(etcd.watched() == "leader");
  CHECK(etcd.dial().moves_heartbeats);
  CHECK(etcd.dial().state == "replaced");
  REQUIRE(etcd.dial().judge->of_team());
  CHECK(etcd.dial().judge->parameters.front().name == "election_timeout");
  CHECK(etcd.dial_value() == detect::Value(seconds(1)));
  // Less than five heartbeats.
  CHECK_FALSE(etcd.with("heartbeat-interval", "100").value().dialled(milliseconds(499)));
  CHECK(named("consul").dial_value() == detect::Value(std::int64_t{4}));
  CHECK(named("cassandra").dial().state.empty());
}

TEST_CASE("a place in the scenario may hold the sum of two settings") {
  const System patroni =
      named("patroni").with({{"loop_wait", "5"}, {"retry_timeout", "7"}}).value();
  CHECK(patroni.places("retry_timeout").front().value == "12s");
}

TEST_CASE("a setting that counts for another one changes its place, too") {
  const System haproxy = named("haproxy").with({{"fall", "4"}, {"inter", "5s"}}).value();
  const auto places = haproxy.places("fall");
  REQUIRE(places.size() == 2);
  CHECK(places[0].pointer == "/detectors/0/health_check/timeout");
  CHECK(places[0].value == "20s");
  CHECK(places[1].value == "4");
  // The namenode looks as often as its dial says: each value is a run of its own.
  CHECK(named("hdfs").dial().moves_heartbeats);
}

TEST_CASE("a setting that moves heartbeats moves them as far as the product does") {
  const auto interval_of = [](const char* timeout) {
    return named("zookeeper").with("sessionTimeout", timeout).value().places("sessionTimeout")[1];
  };
  CHECK(interval_of("12000").value == "4s");
  CHECK(interval_of("39000").value == "13s");
}
