#include <algorithm>
#include <map>

#include "flatline/scenario/scenario.hpp"
#include "support/catch.hpp"
#include "systems/system.hpp"

namespace {

using flatline::systems::System;
using Pairs = std::vector<std::pair<std::string, std::string>>;

System set_to(const std::string& name, const Pairs& settings = {}) {
  return System::find(name).value().with(settings).value();
}

// The values of these settings in each step, with blanks between them and a bar around each step.
std::string ladder_of(const System& system, const std::vector<std::string>& names) {
  std::string out;
  for (const System& step : system.steps()) {
    std::map<std::string, std::string> values;
    for (const auto& one : step.parameters()) values[one.name] = one.value;
    for (const std::string& name : names) out += (name == names.front() ? "|" : " ") + values[name];
  }
  return out + "|";
}

bool has(const std::string& text, const std::string& part) {
  UNSCOPED_INFO(text);
  return text.find(part) != std::string::npos;
}

}  // namespace

TEST_CASE("every ladder ascends, can be simulated, and holds the start and the shipped values") {
  for (const std::string& name : System::names()) {
    INFO(name);
    const System system = set_to(name);
    const std::vector<System> steps = system.steps();
    CHECK((steps.size() == 1) == !system.fixed().empty());
    std::vector<flatline::detect::Value> dials;
    std::vector<std::string> scenarios;
    for (const System& step : steps) {
      INFO(step.snippet({}));
      dials.push_back(step.dial_value());
      scenarios.push_back(step.scenario());
      CHECK(step.remarks().empty());
      const auto document = flatline::scenario::Document::parse(scenarios.back(), name);
      CHECK(flatline::scenario::read_scenario(document.value(), "").ok());
    }
    CHECK(std::is_sorted(dials.begin(), dials.end()));
    CHECK(std::adjacent_find(scenarios.begin(), scenarios.end()) == scenarios.end());
    CHECK(std::ranges::count(scenarios, system.scenario()) == 1);
    const auto shipped = system.shipped();
    if (!shipped || steps.size() == 1) continue;
    for (const auto& value : shipped->values) CHECK(std::ranges::count(dials, value) > 0);
  }
}

TEST_CASE("a ladder turns first what operators turn first") {
  const System probes = set_to("kubernetes-probes");
  CHECK(probes.turned() ==
        std::vector<std::string>{"timeoutSeconds", "failureThreshold", "periodSeconds"});
  CHECK(has(ladder_of(probes, probes.turned()),
            "|1 2 4|1 2 5|1 3 5|1 3 6|1 3 7|1 3 8|1 3 9|1 3 10|2 3 10|3 3 10|4 3 10|5 3 10|5 4 10|"
            "5 5 10|5 6 10|5 6 12|"));
  const System quick = set_to("kubernetes-probes", {{"periodSeconds", "2"}});
  CHECK(has(ladder_of(quick, quick.turned()), "|2 6 2|3 6 3|4 6 4|5 6 5|5 6 6|"));
  const System haproxy = set_to("haproxy", {{"fall", "2"}});
  CHECK(has(ladder_of(haproxy, {"inter", "fall"}), "|2s 2|2s 3|2s 4|2s 5|2500ms 5|"));
  CHECK(has(ladder_of(haproxy.holding({"fall"}), {"inter", "fall"}), "|2s 2|2500ms 2|"));
  CHECK(haproxy.holding({"fall", "inter"}).turned() == std::vector<std::string>{"inter"});
}

TEST_CASE("a step carries along what has to move with the dial") {
  CHECK(has(ladder_of(set_to("etcd"), {"election-timeout", "heartbeat-interval"}),
            "|1000 100|1200 120|1500 150|2000 200|2500 250|"));
  CHECK(has(ladder_of(set_to("patroni"), {"ttl", "loop_wait", "retry_timeout"}),
            "|20 6 6|25 8 8|30 10 10|35 10 10|40 10 12|"));
  const System limited = set_to("zookeeper", {{"maxSessionTimeout", "40000"}});
  const std::vector<std::string> both{"sessionTimeout", "maxSessionTimeout"};
  CHECK(has(ladder_of(limited, both), "|35000 40000|40000 40000|45000 45000|"));
  CHECK(ladder_of(limited.holding(both), both).ends_with("|40000 40000|"));
  CHECK(has(ladder_of(set_to("corosync", {{"consensus", "4400"}}), {"token", "consensus"}),
            "|3000 4400|3500 4980|"));
  CHECK(has(ladder_of(set_to("k8s"), {"node-monitor-grace-period", "nodeLeaseDurationSeconds"}),
            "|20s 20|25s 25|30s 30|35s 35|40s 40|45s 40|50s 40|"));
}

TEST_CASE("a service of one's own is turned in the terms that its user has") {
  const System counted = set_to("heartbeat", {{"interval", "2s"}, {"misses", "3"}});
  CHECK(counted.turned() == std::vector<std::string>{"misses"});
  CHECK(ladder_of(counted, {"misses", "timeout"}).starts_with("|2 4s|3 6s|4 8s|"));
  CHECK(counted.lines_to_paste({}).front().bare == "interval=2s\nmisses=3\n");
  const System timed = counted.with("timeout", "7s").value();
  CHECK(ladder_of(timed, {"timeout", "misses"}).starts_with("|2500ms 1.25|3s 1.5|"));
  CHECK(timed.lines_to_paste({}).front().bare == "interval=2s\ntimeout=7s\n");
  CHECK_FALSE(counted.with({{"timeout", "7s"}, {"misses", "4"}}).ok());
}

TEST_CASE("what a product says of itself fits a terminal") {
  for (const std::string& name : System::names()) {
    INFO(name);
    const System system = set_to(name);
    CHECK(system.alarms_name().size() <= 20);
    CHECK(system.cure().first_look.size() <= 90);
    for (const auto& stage : system.chain()) CHECK(stage.title != "action");
    for (const auto& lines : system.steps().back().lines_to_paste({})) {
      CHECK(("Paste this into " + lines.file + ":").size() <= 80);
      for (std::size_t at = 0; at < lines.bare.size(); at = lines.bare.find('\n', at) + 1) {
        INFO(lines.bare);
        CHECK(lines.bare.find('\n', at) - at <= 80);
      }
    }
  }
}
