#include "product_study/tolerance.hpp"

#include <cmath>

#include "base/failure.hpp"
#include "product_study/load.hpp"
#include "product_study/survival.hpp"
#include "qos/measures.hpp"
#include "results/judged_state.hpp"
#include "sim/uncertainty/knowledge.hpp"
#include "support/catch.hpp"

namespace tolerance_test {

namespace study = flatline::study;
using flatline::scenario::Scenario;
using study::Interruption;
using study::Tolerance;

Scenario scenario_of(const std::string& watch, const std::string& rest = "", int nodes = 5) {
  const std::string text = R"({"name": "stops", "duration": "1h", "nodes": {"a": )" +
                           std::to_string(nodes) +
                           R"(, "b": 3}, "link": {"delay": "1ms"}, "watch": )" + watch + rest + "}";
  return study::load_text(text, "stops", {}, {}).scenario;
}

// Nodes "a" send to one monitor each second.
Scenario pushed(const std::string& detector, const std::string& rest = "") {
  return scenario_of(R"({"push": {"from": "a", "to": "b/0", "interval": "1s"}})",
                     R"(, "detectors": [)" + detector + "]" + rest);
}

double survived(const Scenario& scenario, const std::string& state = "",
                Interruption interruption = Interruption::stop) {
  return study::tolerance_of(scenario, state, interruption).survives_s().value_or(-1);
}

const std::string kFiveSeconds = R"({"fixed_timeout": {"timeout": "5s"}})";

std::string stalls(const std::string& nodes, const std::string& length) {
  return R"(, "faults": [{"stall": {"nodes": ")" + nodes +
         R"(", "mean_time_between": "1d", "length": )" + length + "}}]";
}

// Gives each stalled node lognormal stops of about the verdict's time, and compares monthly() with
// a full simulation of about `stops` such stops.
void check_rate(Scenario scenario, const std::string& state, double stops, double within) {
  namespace sweep = flatline::sweep;
  const Tolerance tolerance = study::tolerance_of(scenario, state, Interruption::stop);
  const double verdict_s = tolerance.roles.at(0).points.back().length_s;
  const auto times = [&](double factor) {
    return flatline::Duration{std::llround(factor * verdict_s * 1e9)};
  };
  flatline::world::Faults& faults = scenario.world.faults;
  faults.random_stalls.resize(1);
  faults.random_stalls[0].length.family = flatline::random::Family::lognormal;
  faults.random_stalls[0].length.value = times(0.6);
  faults.random_stalls[0].length.shape = 0.6;
  faults.random_crashes.clear();
  // Stops must seldom overlap in a team. An adaptive detector must forget one before the next.
  const auto stalled = static_cast<double>(faults.random_stalls[0].target.nodes.size());
  const auto& judged = scenario.detectors.front();
  const bool learns = samples_wanted(*judged.info, judged.setting) > 0;
  const double apart = scenario.team ? 40 * stalled : learns ? 1000 : 60;
  faults.random_stalls[0].mean_time_between = times(apart);
  // Many short runs renew the leader's term, and vary the phases.
  scenario.replications = static_cast<std::uint32_t>(stops / (scenario.team ? 3 : 20));
  scenario.duration = times(apart * stops / stalled / scenario.replications);
  const flatline::Duration warm_up =
      std::max(times(5), flatline::sim::automatic_warm_up(
                             samples_wanted(*judged.info, judged.setting), scenario.push.interval));
  const sweep::Plan plan = sweep::plan_of({{{}, scenario, warm_up, {{0, judged}}, 0, false}});
  double simulated = 0;
  const auto use = [&](std::size_t, const sweep::World& world, const flatline::qos::Tally& tally) {
    const auto rows = sweep::judged_rows(world);
    std::vector<std::string> states;
    states.reserve(rows.size());
    for (const auto& row : rows) states.emplace_back(name_of(row.state));
    const auto measures =
        flatline::qos::Measurer(tally, flatline::sim::knowledge_of(scenario))
            .measure(rows[flatline::results::judged_state(states, state).value_or(0)].tallied,
                     scenario.duration, scenario.replications);
    simulated =
        measures[flatline::qos::measure_index("false_alarms_per_node_month")].mean.value_or(0);
  };
  sweep::execute_in_memory(std::span(&plan, 1), use, {{}, sweep::suitable_engine(plan)});
  CHECK(tolerance.monthly(scenario) / simulated == Approx(1).margin(within));
}

TEST_CASE("plain detectors survive what their formulas say, to 1 %") {
  const auto near = [](double seconds) { return Approx(seconds).epsilon(0.01); };
  CHECK(survived(pushed(kFiveSeconds)) == near(5 - 0.99));
  CHECK(survived(pushed(R"({"fixed_timeout": {"timeout": "1.2s"}})")) == near(1.2 - 0.99));
  CHECK(survived(pushed(R"({"fixed_timeout": {"timeout": "2h"}})")) == near(7200));
  CHECK(survived(pushed(R"({"health_check": {"interval": "1s", "timeout": "2s", "fall": 3}})")) ==
        near(3 + 2 - 0.99));
  // The phases of sender and check add up to a triangle, whose first 1 % is sqrt(2 x 4 x 0.01)
  // wide.
  CHECK(survived(pushed(R"({"fixed_timeout": {"timeout": "9s"}, "check_every": "4s"})")) ==
        near(8 + std::sqrt(0.08)));
  const Scenario two_steps = pushed(R"({"fixed_timeout": {"timeout": "5s"}, "dead_after": "10s"})");
  CHECK(survived(two_steps) == near(15 - 0.99));
  CHECK(survived(two_steps, "suspected") == near(5 - 0.99));
  CHECK_THROWS_AS(survived(two_steps, "majority"), flatline::Failure);
}

TEST_CASE("a cut costs a heartbeat more than a stop, and a tie counts against the setting") {
  CHECK(survived(pushed(R"({"fixed_timeout": {"timeout": "5.5s"}})"), "", Interruption::cut) ==
        Approx(4.01).epsilon(0.01));
  CHECK(survived(pushed(kFiveSeconds), "", Interruption::cut) == Approx(3.01).epsilon(0.01));
  CHECK(survived(pushed(R"({"fixed_timeout": {"timeout": "1s"}})")) == 0);
  CHECK(survived(pushed(R"({"fixed_timeout": {"timeout": "300ms"}})")) == 0);
}

TEST_CASE("the more monitors must agree, the longer a stop is survived") {
  const Scenario scenario =
      scenario_of(R"({"push": {"from": "a", "to": "b", "interval": "1s"}})",
                  R"(, "detectors": [{"fixed_timeout": {"timeout": "5s"}, "check_every": "10s"}])");
  CHECK(survived(scenario, "first") < survived(scenario, "suspected"));
  CHECK(survived(scenario, "suspected") < survived(scenario, "majority"));
  CHECK(survived(scenario, "majority") < survived(scenario, "all"));
}

TEST_CASE("the curve ignores seed, losses and faults, and can be interrupted") {
  Scenario noisy = pushed(kFiveSeconds, stalls("a", R"("1m")"));
  noisy.seed = 7;
  noisy.world.default_link.loss = flatline::world::Loss{0.5, {}};
  CHECK(survived(noisy) == survived(pushed(kFiveSeconds)));
  const std::atomic<bool> stop = true;
  CHECK_THROWS_AS(study::tolerance_of(noisy, "", Interruption::stop, {{.stop = &stop}}),
                  flatline::Failure);
}

TEST_CASE("an independent node survives the same pause in a fleet of any size") {
  const auto among = [](int nodes) {
    return survived(scenario_of(
        R"({"push": {"from": "a", "to": "b/1", "interval": "60s"}})",
        R"(, "detectors": [{"fixed_timeout": {"timeout": "90s"}, "check_every": "1s"}])", nodes));
  };
  CHECK(among(10) == Approx(31.1).epsilon(0.02));
  CHECK(among(80'000) == among(10));
}

TEST_CASE("a leader that nobody can replace survives any cut") {
  const Scenario alone = scenario_of(
      R"({"lease": {"holders": "a", "grantors": "b/0", "ttl": "3s", "renew_every": "1s"}})", "", 1);
  CHECK(study::tolerance_of(alone, "replaced", Interruption::cut).points.empty());
}

TEST_CASE("the monthly rate is the integral over the lengths of the stops") {
  const Tolerance curve = study::tolerance_of(pushed(kFiveSeconds), "", Interruption::stop);
  const auto monthly = [&](const std::string& nodes, const std::string& length) {
    return curve.monthly(pushed(kFiveSeconds, stalls(nodes, length)));
  };
  const auto near = [](double rate) { return Approx(rate).epsilon(0.02); };
  CHECK(monthly("a", R"("4.5s")") == near(15));
  CHECK(monthly("a/2", R"("10s")") == near(30.0 / 5));
  CHECK(monthly("b", R"("10s")") == near(30));  // It judges before it reads.
  const std::string exponential = R"({"exponential": {"mean": "1s"}})";
  const double rate = 30 * (std::exp(-4) - std::exp(-5));
  CHECK(monthly("a", exponential) == near(rate));
  CHECK(monthly("a", R"({"mixture": [{"weight": 3, "of": "1s"}, {"weight": 1, "of": )" +
                         exponential + "}]}") == near(rate / 4));
  // Far in a tail, where the rate is 1e-24, it is still right to 10 %.
  double share = 0;
  for (int i = 0; i < 1000; ++i)
    share += std::erfc(std::log((4 + (i + 0.5) / 1000) / 0.02) / 0.5 / std::sqrt(2)) / 2 / 1000;
  CHECK(monthly("a", R"({"lognormal": {"median": "20ms", "sigma": 0.5}})") / (30 * share) ==
        Approx(1).margin(0.1));
}

TEST_CASE("the alarms from a monitor's own stops agree with their formula") {
  const auto stopped_for = [](const std::string& length) {
    return scenario_of(
        R"({"push": {"from": "a", "to": "b/0", "interval": "25s", "on_monitor_wake": "timers"}})",
        R"(, "detectors": [{"fixed_timeout": {"timeout": "45s"}}])" + stalls("b/0", length));
  };
  const Tolerance curve = study::tolerance_of(stopped_for(R"("1s")"), "", Interruption::stop);
  for (const int seconds : {20, 25, 30, 35, 40, 45}) {
    const double monthly = curve.monthly(stopped_for('"' + std::to_string(seconds) + "s\""));
    CHECK(monthly / 30 == Approx((seconds - 20) / 25.0).margin(0.03));
  }
  // Most stops are short, so the foot of the curve decides the rate. The tolerance is 15 %.
  const double rate = 30 * (5.0 / 25) * (std::exp(-20.0 / 5) - std::exp(-45.0 / 5));
  CHECK(curve.monthly(stopped_for(R"({"exponential": {"mean": "5s"}})")) ==
        Approx(rate).epsilon(0.15));
}

TEST_CASE("stops that the curve does not cover stay in the scenario") {
  Scenario scenario = pushed(kFiveSeconds, R"(, "faults": [
      {"stall": {"nodes": "a", "mean_time_between": "1d", "length": "9s"}},
      {"stall": {"nodes": "a", "mean_time_between": "1h", "length": "9s", "on_wake": "skip"}},
      {"crash": {"nodes": "a", "mean_time_between": "1d", "down": "1m"}}])");
  const Tolerance curve = study::tolerance_of(scenario, "", Interruption::stop);
  CHECK(curve.monthly(scenario) == Approx(30).epsilon(0.01));
  study::remove_stops(scenario);
  CHECK(scenario.world.faults.random_stalls.size() == 1);
  CHECK(scenario.world.faults.random_crashes.size() == 1);
  CHECK(curve.monthly(scenario) == 0);
}

TEST_CASE("the rate agrees with a full simulation where monitors stop or one node leads") {
  const std::string detectors = R"(, "detectors": [)" + kFiveSeconds + "]";
  const std::string judges_first =
      R"({"push": {"from": "a", "to": "b", "interval": "1s", "on_monitor_wake": "timers"}})";
  check_rate(scenario_of(judges_first, detectors + stalls("b", R"("1s")")), "suspected", 3000,
             0.15);
  const std::string routers = R"({"vrrp": {"members": "b"}})";
  check_rate(scenario_of(routers, stalls("b", R"("1s")")), "replaced", 6000, 0.15);
}

TEST_CASE("the rate of every product agrees with a full simulation", "[exhaustive]") {
  for (const std::string& name : flatline::systems::System::names()) {
    flatline::loading::LoadedScenario loaded = study::load(name, {});
    auto& stops = loaded.scenario.world.faults.random_stalls;
    if (stops.empty()) continue;
    // The broker's own stops cause no alarm and give no ratio, so the clients stop instead.
    if (name == "mqtt") stops.erase(stops.begin());
    INFO(name);
    check_rate(loaded.scenario, loaded.product->verdict_state(), loaded.scenario.team ? 6000 : 3000,
               0.15);
  }
}

TEST_CASE("the rate of every way to watch agrees with a full simulation", "[exhaustive]") {
  const std::string detectors = R"(, "detectors": [)" + kFiveSeconds + "]";
  for (const std::string& watch :
       {R"({"pull": {"from": "b", "to": "a", "interval": "1s", "timeout": "1s"}})" + detectors,
        R"({"all_to_all": {"members": "a", "interval": "1s"}})" + detectors,
        R"({"ring": {"members": "a", "interval": "1s"}})" + detectors,
        R"({"tree": {"members": "a", "group": 2, "interval": "1s"}})" + detectors,
        std::string(R"({"gossip": {"members": "a", "interval": "1s", "fail_after": "20s"}})"),
        std::string(R"({"swim": {"members": "a"}})"),
        std::string(R"({"raft": {"members": "a", "product": "hashicorp"}})"),
        std::string(R"({"session": {"clients": "a", "servers": "b", "timeout": "6s"}})")}) {
    INFO(watch);
    check_rate(scenario_of(watch, stalls("a", R"("1s")")), "", 6000, 0.15);
  }
}

TEST_CASE("the words for a survived pause round down and name the silences around it") {
  CHECK(study::survives_text(0.865) == "0.86 s");
  CHECK(study::survives_text(4.96) == "4.9 s");
  CHECK(study::survives_text(0.3) == "0.3 s");
  CHECK(study::survives_text(0.0456) == "45 ms");
  CHECK(study::survives_text(0) == "0 s");
  CHECK(study::survives_text(119.9) == "110 s");
  CHECK(study::survives_text(579) == "9 min 30 s");
  CHECK(study::survives_text(7300) == "2 h");
  const auto until = [](double seconds) { return Tolerance{{{seconds, 0, 0}, {seconds, 1, 1}}}; };
  int cuts_asked = 0;
  const auto said = [&](double stop_s, double cut_s) {
    std::string sentence = study::survival_sentence(study::survival_of(until(stop_s), [&] {
      ++cuts_asked;
      return until(cut_s);
    }));
    CHECK(sentence.size() < 110);
    return sentence;
  };
  CHECK(said(0.8, 0) ==
        "That is enough for a vMotion (0.5 s), but not for a snapshot of the machine (4 s).");
  CHECK(said(0.1, 0) == "That is not enough even for a young Java garbage collection (0.2 s).");
  CHECK(cuts_asked == 0);
  CHECK(said(100, 100).starts_with("That is enough even for "));
  CHECK(said(46, 40).ends_with("(30 s), but not for a stalled cloud disk (60 s)."));
  CHECK(said(70, 40) == "That is enough even for a stalled cloud disk (60 s).");
  CHECK(cuts_asked == 3);
  CHECK(study::survival_sentence(study::survival_of(until(12), {}, true))
            .ends_with("Azure's long maintenance (30 s)."));
}

}  // namespace tolerance_test
