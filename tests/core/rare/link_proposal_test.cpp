// Tests the weights of importance sampling for lost or late messages and failed checks. Every
// second episode is forced, so one with the likelihood ratio R has the weight 2 / (1 + R).

#include "rare/link_proposal.hpp"

#include <cmath>
#include <vector>

#include "core/rare/kit.hpp"
#include "sim/check_exchange.hpp"

namespace flatline::rare {
namespace {

world::LinkLaw link_with(double loss, const random::Distribution& delay) {
  world::LinkLaw link;
  link.loss = loss;
  link.delay = kit::compiled(delay);
  return link;
}

// The two directions of a pair.
struct SteeredPair {
  SteeredPair(const world::LinkLaw& link, LinkForcing way, const Episodes& of_run,
              const std::vector<world::Interval>* bursts = nullptr)
      : forcing(way),
        episodes(of_run),
        forced(link, 2, episodes, 1),
        out(forced, run, bursts, kit::kStreams.stream("out")),
        back(forced, run, nullptr, kit::kStreams.stream("back")) {
    run.episodes = &episodes;
    run.may_force_all_links = true;
    run.joint_runs.resize(episodes.count);
    for (std::size_t e = 0; e < episodes.count; ++e)
      run.forcing.push_back(e % 2 == 0 ? way : LinkForcing::none);
  }

  // `play` sends the messages of a window from its first instant on, and returns whether the event
  // has happened.
  template <typename Play>
  void check(double probability, double tolerance, const Play& play) {
    kit::Average weights, event;
    for (std::size_t e = 0; e < episodes.count; ++e) {
      run.steps.clear();
      const bool has_happened = play(episodes.window_begin(e));
      double ratio = 1;
      for (const LinkStep& step : run.steps) {
        ratio *= forcing == LinkForcing::one_link    ? step.one_link
                 : forcing == LinkForcing::all_links ? step.all_links
                                                     : step.failed_checks;
      }
      weights.add(2 / (1 + ratio));
      event.add(has_happened ? 2 / (1 + ratio) : 0);
    }
    weights.check(1, 0.015);
    event.check(probability, tolerance);
  }

  LinkForcing forcing;
  Episodes episodes;
  ForcedLink forced;
  LinkProposal::Run run;
  LinkProposal out, back;
};

world::Transmission send_on(LinkProposal& link, SimInstant at) {
  return link.transmit(at, at, false).value();
}

// Makes 8 attempts, and returns whether the last `failures` of them have failed.
template <typename Fails>
bool ends_with_failures(int failures, SimInstant begin, Duration gap, const Fails& fails) {
  int in_a_row = 0;
  for (int i = 0; i < 8; ++i) in_a_row = fails(begin + gap * i) ? in_a_row + 1 : 0;
  return in_a_row >= failures;
}

TEST_CASE("forced losses and delays of a link have the right weights") {
  const LinkForcing forcing = GENERATE(LinkForcing::one_link, LinkForcing::all_links);
  CAPTURE(forcing);
  SteeredPair pair(link_with(0.01, test::exponential(milliseconds(200))), forcing,
                   kit::episodes_of(200'000));
  SECTION("five losses in a row") {
    pair.check(std::pow(0.01, 5), 0.15, [&](SimInstant begin) {
      return ends_with_failures(5, begin, seconds(1),
                                [&](SimInstant at) { return send_on(pair.out, at).is_lost; });
    });
  }
  SECTION("a long delay after a silence") {
    pair.check(0.99 * std::exp(-2.1 / 0.2), 0.25, [&](SimInstant begin) {
      send_on(pair.out, begin);
      const world::Transmission next = send_on(pair.out, begin + seconds(3));
      send_on(pair.out, begin + seconds(4));
      return !next.is_lost && next.delay->time > milliseconds(2100);
    });
  }
}

TEST_CASE("forced losses have the right weights on a link with bursts") {
  constexpr double kGoodS = 200, kBadS = 2, kShareBad = kBadS / (kGoodS + kBadS);
  constexpr double kLossGood = 0.002, kLossBad = 0.7;
  world::LinkLaw link = link_with(0, random::Distribution::constant(milliseconds(1)));
  link.bursts = {{test::s(kGoodS), test::s(kBadS), kLossGood, kLossBad},
                 kit::compiled(test::exponential(test::s(kGoodS))),
                 kit::compiled(test::exponential(test::s(kBadS)))};
  const Episodes episodes = kit::episodes_of(100'000);
  SequentialDraws draws(kit::kStreams.stream("bursts"));
  std::vector<world::Interval> bursts;  // The proposal reads them only where a window begins.
  for (std::size_t e = 0; e < episodes.count; ++e) {
    if (!draws.hits(kShareBad)) continue;
    bursts.emplace_back().start = episodes.past_begin(e);
    bursts.back().end = episodes.slot_begin(e);
  }
  // The probability of five losses, by the state of the Gilbert-Elliott chain.
  double good = 1 - kShareBad, bad = kShareBad;
  const double mixed = 1 - std::exp(-1 / kGoodS - 1 / kBadS);
  for (int i = 0; i < 5; ++i) {
    const double to_bad = mixed * (good * kShareBad - bad * (1 - kShareBad));
    good = (good - to_bad) * kLossGood;
    bad = (bad + to_bad) * kLossBad;
  }
  SteeredPair pair(link, LinkForcing::one_link, episodes, &bursts);
  pair.check(good + bad, 0.15, [&](SimInstant begin) {
    return ends_with_failures(5, begin, seconds(1),
                              [&](SimInstant at) { return send_on(pair.out, at).is_lost; });
  });
}

TEST_CASE("forced losses of messages and acknowledgements have the right weights") {
  world::LinkLaw link = link_with(0.02, test::exponential(milliseconds(50)));
  link.transport = world::Transport::tcp;
  SteeredPair pair(link, LinkForcing::one_link, kit::episodes_of(100'000));
  pair.back.carry_acks_of(pair.out);
  const Duration gap = milliseconds(250);  // So short a gap makes an attempt a retry.
  SECTION("four failed attempts") {
    pair.check(std::pow(1 - 0.98 * 0.98, 4), 0.15, [&](SimInstant begin) {
      return ends_with_failures(4, begin, gap, [&](SimInstant at) {
        return send_on(pair.out, at).is_lost || send_on(pair.back, at).is_lost;
      });
    });
  }
  SECTION("a hole, and three lost retries") {
    pair.check(0.02 * 0.98 * std::pow(0.02, 3), 0.25, [&](SimInstant begin) {
      bool matches = true;
      for (int i = 0; i < 5; ++i) {
        const bool is_lost = send_on(pair.out, begin + gap * i).is_lost;
        if (!is_lost) send_on(pair.back, begin + gap * i);
        matches = matches && is_lost == (i != 1);
      }
      return matches;
    });
  }
}

TEST_CASE("forced runs of lost or late checks have the right weights") {
  const world::LinkLaw link = link_with(0.002, test::exponential(milliseconds(100)));
  const Duration wait = milliseconds(700);
  const Lateness lateness(link, link, wait, 0);
  // The sum of two exponential delays has an Erlang distribution.
  const double late = (1 + 7) * std::exp(-7);
  CHECK(lateness.share >= late);
  CHECK(lateness.share <= 1.1 * late);
  SteeredPair pair(link, LinkForcing::failed_checks, kit::episodes_of(60'000));
  AttemptProposal attempts(0, 1, &lateness, false, kit::kStreams.stream("attempts"));
  pair.out.attach_attempts(attempts, &pair.back);
  pair.check(std::pow(1 - 0.998 * 0.998 * (1 - late), 4), 0.15, [&](SimInstant begin) {
    return ends_with_failures(4, begin, seconds(1), [&](SimInstant at) {
      const world::Transmission request = send_on(pair.out, at);
      if (request.is_lost) return true;
      const world::Transmission reply = send_on(pair.back, at);
      return reply.is_lost || request.delay->time + reply.delay->time > wait;
    });
  });
}

// Carries the packets of a sim::CheckExchange.
struct SteeredPackets {
  [[nodiscard]] SimInstant carry(sim::Toward toward, SimInstant at) const {
    const world::Transmission fate =
        send_on(toward == sim::Toward::node ? pair->out : pair->back, at);
    return fate.is_lost ? SimInstant::never() : at + fate.delay->time;
  }
  static bool is_dead(SimInstant /*at*/) { return false; }
  static SimInstant awake_from(SimInstant at) { return at; }

  SteeredPair* pair = nullptr;
};

TEST_CASE("forced failures of checks that open a connection have the right weights") {
  constexpr double kLoss = 0.05;
  world::LinkLaw link = link_with(kLoss, random::Distribution::constant(milliseconds(1)));
  link.transport = world::Transport::tcp;
  protocol::Asking asks;
  asks.timeout = milliseconds(1500);
  asks.exchange = protocol::Exchange::connect;
  // The wait allows a second SYN, which has to fail. So must the first SYN, or else both its answer
  // and the repetition of that answer.
  const double failure = (1 - (1 - kLoss) * (1 - kLoss)) * (kLoss + (1 - kLoss) * kLoss * kLoss);
  const CheckLosses losses(asks, link, link);
  CHECK(losses[CheckLosses::kFirst].failure == Approx(failure).epsilon(1e-12));

  SteeredPair pair(link, LinkForcing::failed_checks, kit::episodes_of(60'000, seconds(2)));
  AttemptProposal attempts(0, 1, nullptr, false, kit::kStreams.stream("attempts"));
  attempts.use_check_losses(losses);
  pair.out.attach_attempts(attempts, &pair.back);
  const sim::CheckRules rules(asks, link);
  SteeredPackets packets{&pair};
  pair.check(std::pow(failure, 3), 0.15, [&](SimInstant begin) {
    return ends_with_failures(3, begin, seconds(2), [&](SimInstant at) {
      return !sim::CheckExchange(rules, packets, at).play().passed();
    });
  });
}

}  // namespace
}  // namespace flatline::rare
