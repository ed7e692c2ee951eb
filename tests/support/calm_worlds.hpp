#pragma once
// Generates random test scenarios with rare faults from a seed, and detectors for them, such that
// the fast (stream) simulator can skip much of the time.

#include <cstdint>
#include <string>
#include <vector>

#include "support/random_worlds.hpp"

namespace flatline::test {

class CalmWorldMaker {
 public:
  explicit CalmWorldMaker(std::uint64_t seed)
      : dice_(seed * 49'979'687 + 3),
        // Every fifth world counts in single nanoseconds, where arrivals and deadlines tie.
        eta_(dice_.one_in(5) ? Duration{static_cast<std::int64_t>(10 + dice_.below(30))}
                             : dice_.tenths(dice_.one_in(8) ? s(60) : ms(100), 1, 10)),
        scenario_(push_world(1, eta_, delay(), 0,
                             eta_ * static_cast<std::int64_t>(1500 + dice_.below(2000)))) {
    scenario_.seed = seed;
    nodes();
    link();
    faults();
  }

  [[nodiscard]] const scenario::Scenario& scenario() const { return scenario_; }

  /// One to three settings, or many on one line.
  std::vector<sim::JudgedSetting> settings() {
    std::vector<sim::JudgedSetting> out;
    const bool many = dice_.one_in(3);
    const std::uint64_t kind = dice_.below(4);
    if (many && dice_.one_in(3)) shortest_ = 3;
    for (std::uint64_t n = many ? 4 + dice_.below(20) : 1 + dice_.below(3); n > 0; --n) {
      out.push_back(many ? learner_or_timeout(kind) : setting());
      if (dice_.one_in(6)) out.back().dead_after = tenths(5, 50);
      if (!many && dice_.one_in(6)) out.back().check_every = tenths(2, 20);
      if (!many && dice_.one_in(8)) out.back().trust_after = 3;
    }
    return out;
  }

 private:
  Duration tenths(std::uint64_t low, std::uint64_t high) { return dice_.tenths(eta_, low, high); }
  // Some are whole intervals, as users choose them.
  std::string time(std::uint64_t low, std::uint64_t high) {
    const Duration any = tenths(low, high);
    return format_duration(dice_.one_in(3) ? eta_ * (any.ns / eta_.ns + 1) : any);
  }
  std::string count(std::uint64_t low, std::uint64_t high) {
    return std::to_string(low + dice_.below(high - low + 1));
  }

  random::Distribution delay() {
    switch (dice_.below(7)) {
      case 0:
        return random::Distribution::constant(dice_.one_in(2) ? Duration{} : tenths(1, 40));
      case 1:
        return law(random::Family::uniform, {0}, 0, {}, tenths(1, 9));
      case 2:
        return law(random::Family::pareto, tenths(1, 2), 3);
      case 3:
        return law(random::Family::exponential, tenths(1, 2), 0, tenths(10, 50));
      case 4:
        return mixture();
      case 5:
        return recorded();
      default:
        return exponential(tenths(1, 2));
    }
  }
  random::Distribution mixture() {
    random::Distribution out;
    out.family = random::Family::mixture;
    out.mixture = {{0.003, exponential(tenths(10, 60))}, {0.997, exponential(tenths(1, 2))}};
    if (dice_.one_in(2)) std::swap(out.mixture[0], out.mixture[1]);
    return out;
  }
  random::Distribution recorded() {
    random::Distribution out;
    out.family = random::Family::empirical;
    for (int i = 0; i < 300; ++i) out.values.push_back((i == 0 ? tenths(1, 70) : tenths(1, 4)).ns);
    return out;
  }

  void nodes() {
    world::Cluster& cluster = scenario_.world.cluster;
    cluster = world::Cluster(
        {{"worker", dice_.one_in(3) ? 2U : 1U}, {"monitor", dice_.one_in(8) ? 2U : 1U}});
    protocol::PushSettings& push = scenario_.push;
    push.from = cluster.find("worker");
    push.to = cluster.find("monitor");
    push.jitter_of = static_cast<protocol::JitterOf>(dice_.below(3));
    if (push.jitter_of != protocol::JitterOf::none)
      push.jitter_ratio = dice_.one_in(4) ? 0.25 : 0.1;
    push.timers_first = dice_.one_in(3);
    // Batches end the calm, and there are fewer to a replication if it is one of many.
    scenario_.replications = dice_.one_in(8) ? 2 : 1;
  }

  void link() {
    world::LinkRule& link = scenario_.world.default_link;
    const std::vector<double> losses{0, 0.002, 0.02, 0.05, 0.15};
    const double loss = losses[dice_.below(losses.size())];
    link.loss = world::Loss{loss, std::nullopt};
    if (dice_.one_in(3))
      link.loss->bursts = world::GilbertElliott{eta_ * 300, eta_ * (dice_.one_in(2) ? 4 : 100),
                                                loss, dice_.one_in(2) ? 1 : 0.1};
    if (dice_.one_in(3)) link.order = world::Order::fifo;
  }

  world::Strikes strikes() {
    world::Strikes out;
    out.mean_time_between = eta_ * 400;
    out.length = exponential(tenths(5, 60));
    return out;
  }

  void faults() {
    world::Faults& faults = scenario_.world.faults;
    const std::vector<NodeId>&workers = scenario_.push.from, &monitors = scenario_.push.to;
    for (const std::string group : {"worker", "monitor"}) {
      const std::vector<NodeId> nodes = scenario_.world.cluster.find(group);
      if (dice_.one_in(3))
        faults.random_stalls.push_back({{nodes, "stall/" + group + "#0"},
                                        eta_ * 300,
                                        exponential(tenths(3, 50)),
                                        static_cast<world::OnWake>(dice_.below(3))});
      if (dice_.one_in(4))
        faults.random_crashes.push_back(
            {{nodes, "crash/" + group + "#0"}, eta_ * 500, exponential(tenths(3, 80))});
    }
    if (dice_.one_in(4)) {
      world::RandomPartitions cut;
      cut.sides = {workers, monitors, world::Direction::a_to_b};
      cut.stream = "partition/worker|monitor#0";
      cut.mean_time_between = eta_ * 400;
      cut.length = exponential(tenths(5, 50));
      faults.random_partitions.push_back(cut);
    }
    if (dice_.one_in(5))
      faults.hold_ups.push_back(
          {{workers, monitors, world::Direction::a_to_b}, "hold_up/worker>monitor#0", strikes()});
    if (dice_.one_in(6))
      faults.gray_failures.push_back({{workers, "gray_failure/worker#0"}, strikes()});
  }

  sim::JudgedSetting learner_or_timeout(std::uint64_t kind) {
    if (kind == 0) return judged("phi_exponential", {{"threshold", count(2, 5)}, {"window", "7"}});
    if (kind == 1)
      return judged("phi_normal", {{"threshold", dice_.one_in(9) ? "0.1" : count(1, 12)},
                                   {"window", "5"},
                                   {"min_deviation", format_duration(eta_ / 3)},
                                   {"acceptable_pause", format_duration(eta_ * 2)}});
    return judged("fixed_timeout",
                  {{"timeout", time(shortest_, 70)}, {"restart_on", kind == 2 ? "any" : "newest"}});
  }

  sim::JudgedSetting setting() {
    switch (dice_.below(eta_ < ms(10) ? 9 : 18)) {
      case 0:
        return judged("missed_beats", {{"misses", count(2, 5)},
                                       {"up_after", count(1, 2)},
                                       {"windows", dice_.one_in(2) ? "grid" : "since_beat"}});
      case 1:
        return judged("health_check", {{"product", dice_.one_in(2) ? "haproxy" : "kubernetes"},
                                       {"interval", time(8, 12)},
                                       {"timeout", time(1, 10)},
                                       {"rise", "2"}});
      case 2:
        return judged("cassandra", {{"phi_convict_threshold", count(2, 4)},
                                    {"sample_size", count(1, 9)},
                                    {"fd_initial_value", time(10, 25)}});
      case 3:
        return judged("satzger_histogram",
                      {{"threshold", "0.8"}, {"window", count(1, 9)}, {"scale", "0.2"}});
      case 4:
        return judged("phi_logistic", {{"threshold", count(2, 9)},
                                       {"window", count(1, 9)},
                                       {"deviation", "sample"},
                                       {"min_deviation", time(3, 9)}});
      case 9:
        return judged("akka", {{"threshold", count(1, 8)},
                               {"max_sample_size", count(1, 9)},
                               {"min_std_deviation", time(2, 5)},
                               {"acceptable_heartbeat_pause", time(5, 30)},
                               {"first_heartbeat_estimate", time(5, 15)}});
      case 10:
        return judged("akka_deadline", {{"acceptable_heartbeat_pause", time(5, 40)},
                                        {"heartbeat_interval", time(9, 11)}});
      case 11:
        return judged("hazelcast", {{"type", dice_.one_in(3) ? "deadline" : "phi-accrual"},
                                    {"max_no_heartbeat", time(10, 40)},
                                    {"heartbeat_interval", time(9, 11)},
                                    {"sample_size", count(1, 9)},
                                    {"min_std_deviation", time(2, 4)}});
      case 12:
      case 13:
        return judged("session", {{"timeout", time(15, 60)},
                                  {"tick", time(2, 15)},
                                  {"expiry", dice_.one_in(3) ? "plain" : "bucketed"},
                                  {"after_expiry", dice_.one_in(3) ? "closed" : "reopen"}});
      case 14:
      case 15:
        return judged("election_timer", {{"product", dice_.one_in(2) ? "etcd" : "hashicorp"},
                                         {"election_timeout", time(20, 60)},
                                         {"heartbeat_interval", time(2, 10)}});
      default:
        return learner_or_timeout(dice_.below(4));
    }
  }

  Dice dice_;
  Duration eta_;
  scenario::Scenario scenario_;
  std::uint64_t shortest_ = 14;  // of timeouts, in tenths of an interval
};

}  // namespace flatline::test
