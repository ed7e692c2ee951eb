// Tests `tune` against formulas where faults are rare, shared by many nodes or long. FLATLINE_TELL
// prints a line for each answer; FLATLINE_WORLDS="bad hour" runs only scenarios of such a name.

#include "known_worlds.hpp"

#include <cstdio>
#include <cstdlib>
#include <ctime>

#include "base/failure.hpp"
#include "support/catch.hpp"
#include "support/seeds.hpp"
#include "support/worlds.hpp"
#include "tune/tune.hpp"

namespace flatline::study::known {
namespace {

struct Reply {
  bool is_met = false;   // the answer says that the targets are met
  bool is_none = false;  // the answer says that no setting will do
  double timeout = 0;
  double p99 = 0;    // detection time, which moves with the timeout
  double cpu_s = 0;  // the time that the answer took
};

sweep::Plan plan_of_world(const World& world, std::uint64_t seed) {
  auto document = scenario::Document::parse(world.scenario(), world.name).value();
  document = document.with("/seed", std::to_string(seed), "test").value();
  const scenario::Scenario scenario = scenario::read_scenario(document, "").value();
  return sweep::make_plan(document, scenario, "", {}, true).value();
}

Reply ask(const World& world, std::uint64_t seed) {
  TuneRequest request;
  request.plans = {plan_of_world(world, seed)};
  request.targets = {scenario::parse_at_most(world.at_most).value()};
  request.prefer = flatline::Preference::fast;
  if (world.within > 0)
    request.targets.push_back(scenario::parse_within(duration_text(world.within)).value());
  request.execute.engine = sweep::suitable_engine(request.plans.front());
  request.execute.jobs = 2;
  Reply reply;
  const std::clock_t begin = std::clock();
  try {
    const report::Answer answer = tune(request);
    reply.is_met = answer.targets_met;
    reply.is_none = answer.json.find(R"("verdict": "missed")") != std::string::npos;
    for (std::size_t r = 0; r < answer.rows.rows.size(); ++r) {
      if (std::get<std::int64_t>(answer.rows.at(r, "chosen")) == 0) continue;
      const std::string timeout = results::cell_text(answer.rows.at(r, "timeout"));
      reply.timeout = parse_duration(timeout).value().seconds();
      reply.p99 = results::cell_number(answer.rows.at(r, "detection_time_p99_s")).value_or(0);
    }
  } catch (const Failure& failure) {
    reply.is_none = true;
    UNSCOPED_INFO(world.name << ": " << failure.message);
  }
  reply.cpu_s = static_cast<double>(std::clock() - begin) / CLOCKS_PER_SEC;
  return reply;
}

// How the answers of many tunes stand to the truth.
struct Score {
  int answers = 0;
  int met = 0;   // answers that claim to meet the targets
  int held = 0;  // those of them that really do
  int near = 0;  // answers near the best setting, or rightly without any
};

void judge(const World& world, const Reply& reply, Score& score) {
  // Values have two digits. And an estimate proves no rate that is within a third of its limit.
  constexpr double kNear = 0.1, kNearRate = 2.0 / 3;
  const double best = world.best_timeout();
  const double monthly = reply.timeout > 0 ? world.monthly(reply.timeout) : 0;
  const bool can_be_met = world.can_be_met();
  const bool holds = can_be_met && monthly <= world.allowed();
  const double off = reply.timeout - best;
  const bool is_close =
      std::fabs(off) <= kNear * (reply.p99 - off) || monthly >= kNearRate * world.allowed();
  const bool is_near = can_be_met ? !reply.is_none && is_close : !reply.is_met;
  ++score.answers;
  score.met += reply.is_met ? 1 : 0;
  score.held += reply.is_met && holds ? 1 : 0;
  score.near += is_near ? 1 : 0;
  if (std::getenv("FLATLINE_TELL") == nullptr) return;
  std::fprintf(stderr, "| %s | %s | %s | %.4g | %.4g | %.3g | %.3g | %.1f s | %s%s |\n",
               world.name.c_str(), world.at_most.c_str(),
               reply.is_met    ? "met"
               : reply.is_none ? "none"
                               : "open",
               reply.timeout, best, monthly, world.allowed(), reply.cpu_s,
               reply.is_met && !holds ? "broken" : "", is_near ? "" : " far");
}

void check(test::Seeds seeds, std::size_t step) {
  Score score;
  const char* const wanted = std::getenv("FLATLINE_WORLDS");
  for (std::size_t w = 0; w < worlds().size(); w += step) {
    if (wanted != nullptr && worlds()[w].name.find(wanted) == std::string::npos) continue;
    for (std::uint64_t seed = seeds.first; seed <= seeds.last; ++seed)
      judge(worlds()[w], ask(worlds()[w], seed), score);
  }
  INFO(score.held << " of " << score.met << " that are called met keep to the target, "
                  << score.near << " of " << score.answers << " are near the best");
  CHECK(score.held >= 0.95 * score.met);
  CHECK(score.near >= 0.9 * score.answers);
}

// Simulated in worlds where the trouble comes so often that chance moves the count by 1.5 %.
double counted(const World& world, double timeout) {
  constexpr std::uint32_t kRuns = 100;  // each with other phases
  auto document = scenario::Document::parse(world.scenario(), world.name).value();
  scenario::Scenario scenario = scenario::read_scenario(document, "").value();
  scenario.replications = kRuns;
  scenario.duration = seconds(40'000);
  const auto setting = test::judged("fixed_timeout", {{"timeout", duration_text(timeout)}});
  const qos::Tally tally = test::run(scenario, {setting}, seconds(20), sim::run_stream);
  return test::measured(tally, 0, scenario, "false_alarms_per_node_month").mean.value_or(0);
}

}  // namespace

TEST_CASE("a simulation counts as many false alarms as the formulas of known troubles") {
  const double apart = 400;
  const std::vector<World> frequent{
      {"pauses", 1, 1, steady(), {pauses(apart, exponential(4))}},
      {"pauses amid losses", 1, 1, steady(0.1), {pauses(apart, lognormal(4, 0.5))}},
      {"pauses that skip", 1, 1, steady(), {pauses_that_skip(apart, between(1, 9))}},
      {"backups", 1, 1, steady(), {backups(apart, always(4))}},
      {"hosts", 5, 1, steady(), {pauses_of_hosts(apart, exponential(4))}},
      {"monitor", 1, 1, steady(), {pauses_of_monitor(apart, exponential(4))}},
      {"cuts", 1, 1, steady(), {cuts(apart, exponential(4))}},
      {"cuts amid losses", 1, 1, steady(0.1), {cuts(apart, exponential(4))}},
      {"hold-ups", 1, 1, steady(), {hold_ups(apart, exponential(4))}},
      {"bad times", 1, 1, bad_times(apart, 40, 0.5, Whose::own, 0.01), {}},
      {"bad evenings", 1, 1, bad_evenings(apart, 40, 0.5, Whose::shared), {}},
  };
  for (const World& world : frequent) {
    const double truth = world.monthly(4.3), seen = counted(world, 4.3);
    INFO(world.name);
    CHECK(seen == Approx(truth).epsilon(0.05));
  }
}

TEST_CASE("tune is right where trouble is rare, shared or long", "[slow]") {
  check({1, 1}, 4);
}

TEST_CASE("tune is right in each known world", "[exhaustive][rare-each]") {
  check(test::seeds_to_run({100, 104}), 1);
}

}  // namespace flatline::study::known
