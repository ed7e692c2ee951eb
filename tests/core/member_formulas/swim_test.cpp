// SWIM against its analysis. Tolerances are four standard errors of what is measured; where the
// model of the analysis differs from the protocol, the difference is named and allowed for.

#include "oracle/swim.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <queue>
#include <random>
#include <utility>
#include <vector>

#include "support/catch.hpp"
#include "support/teams.hpp"

using namespace flatline;
using namespace flatline::test;
using protocol::SwimSettings;

namespace {

// Mean number of messages of one probe: ping, ack, and what the helpers send.
double swim_messages(double arrives, int helpers) {
  const double q = arrives;
  return 1 + q + (1 - q * q) * helpers * (1 + q + q * q + q * q * q);
}

// Mean number of whole periods until somebody probes a given one of `members` who all probe at the
// same instants, each going round in an order of its own.
double swim_periods_to_probe(std::uint32_t members) {
  const double others = members - 1.0;
  return 1 / (1 - std::pow(1 - 1 / others, others));
}

SwimSettings swim(std::int64_t helpers, protocol::Phase phase = protocol::Phase::spread) {
  SwimSettings settings;
  settings.indirect = helpers;
  settings.phase = phase;
  return settings;
}

}  // namespace

TEST_CASE("swim: false alarms and messages of each period as in closed form", "[slow]") {
  struct Case {
    double loss;
    std::int64_t helpers;
    double exact;  // as the paper's formula gives it for one period
  };
  for (const Case& each :
       {Case{0.05, 1, 1.808564e-2}, Case{0.05, 3, 6.222895e-4}, Case{0.1, 3, 7.727698e-3}}) {
    INFO(each.loss << " " << each.helpers);
    const int helpers = static_cast<int>(each.helpers);
    CHECK(oracle::swim_false_alarms(1 - each.loss, helpers) == Approx(each.exact).epsilon(1e-6));
    // With suspicion nobody is taken for dead, and so all go on being probed.
    SwimSettings settings = swim(each.helpers);
    settings.suspicion.reset();
    const scenario::Scenario scenario = team_world(settings, 30, each.loss, hours(10));
    const TeamRun run(scenario);
    const double periods = 30 * scenario.duration.seconds();
    const double alarms = run.value(TeamRun::kFirst, "suspicions_per_member_hour") / 3600 * periods;
    CHECK(std::abs(alarms - each.exact * periods) <= 4 * std::sqrt(alarms));
    const double messages = run.value(TeamRun::kFirst, "messages_per_s") / 30;
    CHECK(messages == Approx(swim_messages(1 - each.loss, helpers)).epsilon(0.003));
  }
}

TEST_CASE("swim: the first knows of a crash after as many periods as the analysis says", "[slow]") {
  CHECK(swim_periods_to_probe(1000) == Approx(1.58152).epsilon(1e-5));
  struct Case {
    std::uint32_t members;
    double periods;  // from a crash until a ping is sent to it, members being out of step
  };
  for (const Case& each : {Case{8, 0.93937}, Case{16, 0.97194}, Case{55, 0.99224}}) {
    INFO(each.members);
    scenario::Scenario scenario = team_world(swim(3), each.members, 0, hours(30));
    crash_in_turn(scenario, seconds(30));
    const TeamRun run(scenario);
    // The period in which it is not answered ends one later. Times of single crashes deviate by one
    // period.
    CHECK(std::abs(run.value(TeamRun::kFirst, "detection_time_mean_s") - each.periods - 1) <=
          4 / std::sqrt(60.0 * 60));
  }
}

namespace {

// SWIM in step, without a line of the protocol's own code: after how many periods the first, and
// the last, know of a crash.
struct Rounds {
  double first = 0, all = 0;
};

class Epidemic {
 public:
  Epidemic(std::uint32_t members, std::uint64_t seed)
      : dice_(seed), orders_(members), at_(members), knows_(members) {
    for (std::uint32_t m = 0; m < members; ++m) {
      orders_[m].resize(members);
      std::iota(orders_[m].begin(), orders_[m].end(), 0u);
      std::shuffle(orders_[m].begin(), orders_[m].end(), dice_);
      at_[m] = dice_() % members;
    }
  }

  // Member 0 crashes. With `one_source` member 1 alone finds it out, and answers are written before
  // the round's pings are read: the model of the literature.
  Rounds run(bool one_source) {
    const auto members = static_cast<std::uint32_t>(orders_.size());
    std::vector<bool> unanswered(members);
    tell(0);
    if (one_source) tell(1);
    Rounds rounds;
    for (int round = 1; known_ < members; ++round) {
      for (std::uint32_t m = 1; m < members && !one_source; ++m) {
        if (unanswered[m]) tell(m);
      }
      if (rounds.first == 0 && known_ > 1) rounds.first = round - 1;
      const std::vector<bool> before = knows_;
      for (std::uint32_t m = 1; m < members; ++m) {
        const std::uint32_t target = next(m, knows_[m]);
        unanswered[m] = target == 0;
        if (target != 0) on_way_.push({-delay_(dice_), target, m, knows_[m], true});
      }
      while (!on_way_.empty()) {
        const Message message = on_way_.top();
        on_way_.pop();
        const bool says = one_source ? before[message.to] : knows_[message.to];
        if (message.says_so) tell(message.to);
        if (message.is_ping)
          on_way_.push({message.minus_time - delay_(dice_), message.from, message.to, says, false});
      }
      rounds.all = round;
    }
    return rounds;
  }

 private:
  struct Message {
    double minus_time = 0;  // the first is on top
    std::uint32_t to = 0, from = 0;
    bool says_so = false, is_ping = false;
    bool operator<(const Message& other) const { return minus_time < other.minus_time; }
  };
  void tell(std::uint32_t m) {
    known_ += knows_[m] ? 0u : 1u;
    knows_[m] = true;
  }
  std::uint32_t next(std::uint32_t m, bool knows) {
    for (;;) {
      if (at_[m] == orders_[m].size()) {
        std::shuffle(orders_[m].begin(), orders_[m].end(), dice_);
        at_[m] = 0;
      }
      const std::uint32_t target = orders_[m][at_[m]++];
      if (target != m && (target != 0 || !knows)) return target;
    }
  }

  std::mt19937_64 dice_;
  std::vector<std::vector<std::uint32_t>> orders_;
  std::vector<std::size_t> at_;
  std::vector<bool> knows_;
  std::uint32_t known_ = 0;
  std::priority_queue<Message> on_way_;
  std::uniform_real_distribution<double> delay_{0.0001, 0.0005};
};

Rounds mean_rounds(std::uint32_t members, bool one_source) {
  constexpr int kRuns = 4000;
  Rounds mean;
  for (int i = 0; i < kRuns; ++i) {
    const Rounds rounds = Epidemic(members, static_cast<std::uint64_t>(i) + 1).run(one_source);
    mean.first += rounds.first / kRuns;
    mean.all += rounds.all / kRuns;
  }
  return mean;
}

}  // namespace

TEST_CASE("swim: news spreads as fast as an epidemic", "[slow]") {
  struct Case {
    std::uint32_t members;
    double rounds;  // until all know, each meeting one other at random in a round
  };
  for (const Case& each : {Case{8, 3.135}, Case{16, 4.17}, Case{32, 5.08}, Case{56, 5.82}}) {
    INFO(each.members);
    // Going round in an order spreads news almost as fast as meeting at random.
    CHECK(mean_rounds(each.members + 1, true).all == Approx(each.rounds).margin(0.1));
    const Rounds model = mean_rounds(each.members, false);
    scenario::Scenario scenario =
        team_world(swim(3, protocol::Phase::synchronised), each.members, 0, hours(30));
    crash_in_turn(scenario, seconds(30));
    const TeamRun run(scenario);
    // A crash waits half a period for the first tick. Single times deviate by 1.2 periods at most,
    // and there are 4,000 of the model and 3,600 of the simulation.
    const double error = 1.2 * std::sqrt(1 / 4000.0 + 1 / 3600.0);
    CHECK(std::abs(run.value(TeamRun::kFirst, "detection_time_mean_s") - (model.first + 0.5)) <=
          4 * error);
    CHECK(std::abs(run.value(TeamRun::kAll, "detection_time_mean_s") - (model.all - 0.5)) <=
          4 * error);
  }
}
