#include "flatline/scenario/target.hpp"
#include "helpers.hpp"

using namespace flatline;
using namespace flatline::scenario;
using namespace flatline::scenario::test;

namespace {

struct Meant {
  const char* text;
  const char* measure;
  double most;
  const char* canonical;
};

void check_target(const Result<Target>& target, const Meant& meant) {
  CAPTURE(meant.text);
  REQUIRE(target.ok());
  CHECK(target.value().measure == meant.measure);
  CHECK(target.value().most == Approx(meant.most).epsilon(1e-5));  // written with six digits
  CHECK(target.value().text == meant.canonical);
  // What is written down is read as the same.
  const auto again = parse_target(target.value().text);
  REQUIRE(again.ok());
  CHECK(again.value().most == target.value().most);
  CHECK(again.value().state == target.value().state);
  CHECK(again.value().text == target.value().text);
}

template <typename Parse>
void check_refused(Parse parse, const char* text, const std::string& words,
                   const std::string& suggestion = "") {
  const Result<Target> target = parse(text);
  CAPTURE(text);
  REQUIRE_FALSE(target.ok());
  const Problem& problem = target.problems().front();
  CAPTURE(problem.text());
  CHECK(problem.message.find(words) != std::string::npos);
  CHECK(problem.suggestion == suggestion);
}

constexpr const char* kMonthly = "false_alarms_per_node_month";
constexpr const char* kWeekly = "false_alarms_per_cluster_week";

}  // namespace

TEST_CASE("targets of a scenario are read in the units of their columns") {
  for (const Meant& meant : {
           Meant{"detection_time p99 <= 30s", "detection_time_p99_s", 30,
                 "detection_time p99 <= 30s"},
           Meant{" detection_time<=1m30s ", "detection_time_p99_s", 90,
                 "detection_time p99 <= 1m30s"},
           Meant{"detection_time p999 <= 2s", "detection_time_p999_s", 2,
                 "detection_time p99.9 <= 2s"},
           Meant{"detection_time mean <= 500ms", "detection_time_mean_s", .5,
                 "detection_time mean <= 500ms"},
           Meant{"false_alarms <= 1 per node-month", kMonthly, 1,
                 "false_alarms <= 1 per node-month"},
           Meant{"false_alarms <= 1 per node-day", kMonthly, 30,
                 "false_alarms <= 30 per node-month"},
           Meant{"false_alarms <= 3 per node-90d", kMonthly, 1, "false_alarms <= 1 per node-month"},
           Meant{"false_alarms <= 20 per cluster-week", kWeekly, 20,
                 "false_alarms <= 20 per cluster-week"},
           Meant{"false_alarms <= 1 per cluster-month", kWeekly, 7 / 30.0,
                 "false_alarms <= 0.233333 per cluster-week"},
       }) {
    check_target(parse_target(meant.text), meant);
  }
}

TEST_CASE("a target may name the state that it judges") {
  const auto target = parse_target("false_alarms <= 1 per node-month of majority");
  check_target(target,
               {"of majority", kMonthly, 1, "false_alarms <= 1 per node-month of majority"});
  CHECK(target.value().state == "majority");
  CHECK(parse_within("30s of dead").value().state == "dead");
  CHECK(parse_at_most("1/month of first").value().state == "first");
}

TEST_CASE("targets of the command line are short") {
  check_target(parse_within("30s"),
               {"30s", "detection_time_p99_s", 30, "detection_time p99 <= 30s"});
  check_target(parse_within("p50:10s"),
               {"p50:10s", "detection_time_p50_s", 10, "detection_time p50 <= 10s"});
  check_target(parse_at_most("1/month"),
               {"1/month", kMonthly, 1, "false_alarms <= 1 per node-month"});
  check_target(parse_at_most("20/week per cluster"),
               {"20/week per cluster", kWeekly, 20, "false_alarms <= 20 per cluster-week"});
  for (const char* text : {"p99:30s", "99%:30s", "99 % : 30 s", "99%: 30 sec", "p99 30s", "99% 30s",
                           "P99: 30 S", "30 s", "00:00:30"}) {
    check_target(parse_within(text),
                 {text, "detection_time_p99_s", 30, "detection_time p99 <= 30s"});
  }
  for (const char* text :
       {"1 per month", "1/mo", "1 / month", "once a month", "one per month", "1 per 30 days",
        "1/30d", "3 per 90 days", "once in 30 days", "every 30 days", "1 per node and month",
        "at most 2 times in 2 months", "3 false alarms in 90 days"}) {
    check_target(parse_at_most(text), {text, kMonthly, 1, "false_alarms <= 1 per node-month"});
    check_target(parse_target("false_alarms <= " + std::string(text)),
                 {text, kMonthly, 1, "false_alarms <= 1 per node-month"});
  }
  for (const char* text :
       {"20/week per cluster", "20 per week and cluster", "20 a week per cluster", "20/wk/cluster",
        "20 per cluster-week", "40 per cluster in 2 weeks"}) {
    check_target(parse_at_most(text), {text, kWeekly, 20, "false_alarms <= 20 per cluster-week"});
  }
  check_target(parse_at_most("50,800 a month"),
               {"50,800 a month", kMonthly, 50'800, "false_alarms <= 50800 per node-month"});
  check_target(parse_at_most("1/year per node"),
               {"1/year", kMonthly, 30 / 365.0, "false_alarms <= 0.0821918 per node-month"});
}

TEST_CASE("what is no target is told with the nearest that is") {
  check_refused(parse_target, "detection_tim <= 30s", "nothing that a target bounds",
                "detection_time");
  check_refused(parse_target, "false_alarm <= 1 per node-month", "nothing that a target bounds",
                "false_alarms");
  check_refused(parse_target, "detection_time p99 < 30s", "is no target");
  check_refused(parse_target, "detection_time p98 <= 30s", "no part of a detection time", "p90");
  check_refused(parse_target, "detection_time p99 <= 30", "no unit");
  check_refused(parse_target, "detection_time p99 <= 0s", "no crash is detected within 0s");
  check_refused(parse_target, "false_alarms <= 1", "is no rate");
  check_refused(parse_target, "false_alarms <= 1 per nod-month", "not counted per \"nod\"", "node");
  check_refused(parse_target, "false_alarms <= 1 per node-moth", "no time to count", "month");
  check_refused(parse_target, "false_alarms <= few per node-month", "no number of false alarms");
  check_refused(parse_target, "false_alarms <= 0 per node-month", "never a false alarm");
  check_refused(parse_target, "detection_time <= 3s of majorty", "no row is of", "majority");
  check_refused(parse_within, "p5:10s", "no part of a detection time", "p50");
  check_refused(parse_at_most, "1", "is no rate");
  check_refused(parse_at_most, "-1/month", "no number of false alarms");
  check_refused(parse_at_most, "1/M", "a minute or a month");
  check_refused(parse_at_most, "1/5M", "minutes or months");
  check_refused(parse_at_most, "a month", "is no rate");
  check_refused(parse_at_most, "1/day/node/cluster", "says twice");
  check_refused(parse_within, "1:30", "minutes or hours");
  check_refused(parse_at_most, "1/0s", "no time to count");
}

TEST_CASE("a scenario has its targets written out, and none decides a result") {
  const Scenario scenario = scenario_of(with_member(
      R"("targets": ["detection_time <= 30s", "false_alarms <= 1 per node-day of first"])"));
  REQUIRE(scenario.targets.size() == 2);
  const std::string resolved = resolved_json(scenario);
  CHECK(resolved.find("\"detection_time p99 <= 30s\"") != std::string::npos);
  CHECK(resolved.find("\"false_alarms <= 1 per node-day of first\"") != std::string::npos);
  CHECK(resolved_json(scenario_of(resolved)) == resolved);
  CHECK(resolved_without_texts(scenario) == resolved_without_texts(scenario_of(kSmall)));
}

TEST_CASE("a wrong target of a scenario is named with its line and place") {
  check_one(with_member(R"("targets": ["detection_time p99 <= 30s", "false_alarm <= 1"])"), 7,
            "/targets/1", "nothing that a target bounds", "false_alarms");
  check_one(with_member(R"("targets": "detection_time p99 <= 30s")"), 7, "/targets",
            "is not a list");
  check_one(with_member(R"("targets": [30])"), 7, "/targets/0", "is not a text");
}
