// The faults and link models that the benchmarks add to their plain world, one at a time.
#include "troubles.hpp"

#include <algorithm>
#include <optional>

namespace flatline::bench {
namespace {

random::Distribution exponential(Duration mean) {
  random::Distribution law;
  law.family = random::Family::exponential;
  law.value = mean;
  return law;
}

std::vector<NodeId> workers(const scenario::Scenario& s) {
  return s.world.cluster.find("worker");
}
std::vector<NodeId> monitor(const scenario::Scenario& s) {
  return s.world.cluster.find("monitor");
}

world::Strikes strikes(Duration between, Duration length) {
  world::Strikes out;
  out.mean_time_between = between;
  out.length = exponential(length);
  return out;
}

world::RandomStalls stalls(const std::vector<NodeId>& nodes, const char* stream, Duration every) {
  return {{nodes, stream}, every, exponential(seconds(1)), world::OnWake::send};
}

void add_queue(scenario::Scenario& s, double load) {
  world::Queue queue;
  queue.bytes_per_second = 125'000;
  queue.load = load;
  s.world.default_link.queue = queue;
}

void add_spells(scenario::Scenario& s, Duration every) {
  world::GilbertElliott spells;
  spells.laws = {exponential(every), exponential(seconds(1))};
  s.world.default_link.loss->bursts = spells;
}

void add_record(scenario::Scenario& s) {
  world::LinkRule& link = s.world.default_link;
  const random::Sampler law = random::compile(link.delay.value()).value();
  const random::Stream draws = random::StreamFactory(1, 0).stream("record");
  random::Distribution record;
  record.family = random::Family::empirical;
  for (std::uint64_t i = 0; i < 20'000; ++i) record.values.push_back(law(draws.bits(i)));
  link.delay = record;
  link.stretches = world::Stretches{seconds(10), milliseconds(100)};
}

// As `flatline fit` writes it for a busy host: a value for each heartbeat, and stalls of both ends.
// Heartbeats that a stall has held back arrive in any order.
void add_fitted_record(scenario::Scenario& s) {
  add_record(s);
  world::LinkRule& link = s.world.default_link;
  random::Distribution stalls = link.delay.value();
  std::vector<std::int64_t> ns(stalls.values.size());
  for (std::size_t i = 0; i < ns.size(); ++i) {
    const auto since_stall = static_cast<std::int64_t>(i % 600);
    ns[i] = (s.push.interval * std::max<std::int64_t>(0, 2 - since_stall)).ns;
  }
  stalls.values = ns;
  link.stretches = world::Stretches{s.push.interval * 3000, s.push.interval, stalls};
  std::rotate(ns.begin(), ns.begin() + 300, ns.end());
  stalls.values = ns;
  link.stretches->monitor_stalls = stalls;
}

void add_long_tail(scenario::Scenario& s) {
  std::optional<random::Distribution>& delay = s.world.default_link.delay;
  random::Distribution mixture;
  mixture.family = random::Family::mixture;
  mixture.mixture = {{0.9999, delay.value()}, {0.0001, exponential(seconds(2))}};
  delay = mixture;
}

using S = scenario::Scenario;

std::vector<TroubleCase> troubles_of_links(Duration every) {
  return {
      {"Gilbert-Elliott loss", true,
       [=](S& s) {
         s.world.default_link.loss->bursts = world::GilbertElliott{every, seconds(1), 0.001, 0.9};
       }},
      {"outages of any law", true, [=](S& s) { add_spells(s, every); }},
      {"one delay in 10,000 takes seconds", true, add_long_tail},
      {"duplicates 1 %", false, [](S& s) { s.world.default_link.duplicate = 0.01; }},
      {"duplicates 10 %", false, [](S& s) { s.world.default_link.duplicate = 0.1; }},
      {"order fifo", true, [](S& s) { s.world.default_link.order = world::Order::fifo; }},
      {"correlated delay", false,
       [](S& s) { s.world.default_link.correlation_time = seconds(10); }},
      {"recorded delays in stretches", false, add_record},
      {"recorded delays and stalls", false, add_fitted_record},
      {"queue, own traffic only", false, [](S& s) { add_queue(s, 0); }},
      {"queue, 1 Mbit/s half full", false, [](S& s) { add_queue(s, 0.5); }},
      {"tcp", false, [](S& s) { s.world.default_link.transport = world::Transport::tcp; }},
      {"route changes", false,
       [=](S& s) {
         s.world.faults.route_changes.push_back({{workers(s), monitor(s), world::Direction::a_to_b},
                                                 "route_change/worker>monitor#0",
                                                 strikes(every, minutes(1)),
                                                 exponential(milliseconds(20))});
       }},
      {"hold-ups", true,
       [=](S& s) {
         s.world.faults.hold_ups.push_back({{workers(s), monitor(s), world::Direction::a_to_b},
                                            "hold_up/worker>monitor#0",
                                            strikes(every, milliseconds(250))});
       }},
  };
}

std::vector<TroubleCase> troubles_of_nodes(Duration every) {
  return {
      {"overload of senders", false,
       [=](S& s) {
         s.world.faults.overloads.push_back(
             {{workers(s), "overload/worker#0"}, strikes(every, seconds(5)), 0.5, 0.5});
       }},
      {"stalls of senders", true,
       [=](S& s) {
         s.world.faults.random_stalls.push_back(stalls(workers(s), "stall/worker#0", every));
       }},
      {"the same, diurnal", true,
       [=](S& s) {
         s.world.faults.random_stalls.push_back(stalls(workers(s), "stall/worker#0", every));
         s.world.faults.random_stalls.back().variation.diurnal = world::Diurnal{hours(1), {}, 0.8};
       }},
      {"stalls of the monitor", true,
       [=](S& s) {
         s.world.faults.random_stalls.push_back(stalls(monitor(s), "stall/monitor#0", every));
       }},
      {"partitions", true,
       [=](S& s) {
         s.world.faults.random_partitions.push_back({{workers(s), monitor(s), {}},
                                                     "partition/worker|monitor#0",
                                                     every,
                                                     exponential(seconds(1))});
       }},
      {"crashes", true,
       [=](S& s) {
         s.world.faults.random_crashes.push_back(
             {{workers(s), "crash/worker#0"}, every, exponential(seconds(1))});
       }},
      {"gray failures", true,
       [=](S& s) {
         s.world.faults.gray_failures.push_back(
             {{workers(s), "gray_failure/worker#0"}, strikes(every, seconds(1))});
       }},
  };
}

void add_drift(S& s) {
  s.world.clocks.push_back({workers(s), 20.0, {}, {}, {}});
  s.world.clocks.push_back({monitor(s), -20.0, {}, {}, {}});
}

std::vector<TroubleCase> troubles_of_clocks(Duration every) {
  return {
      {"clocks that drift", false, add_drift},
      {"clocks that drift and wander", false,
       [](S& s) {
         add_drift(s);
         for (world::ClockRule& clock : s.world.clocks) clock.wander_ppm = 1;
       }},
      {"timers in steps of 4 ms", false,
       [](S& s) {
         add_drift(s);
         for (world::ClockRule& clock : s.world.clocks) clock.granularity = milliseconds(4);
       }},
      {"clocks that are set", false,
       [=](S& s) {
         add_drift(s);
         s.world.faults.clock_steps.push_back(
             {{monitor(s), "clock_step/monitor#0"}, strikes(every, seconds(1)), seconds(1)});
       },
       true},
  };
}

}  // namespace

std::vector<TroubleCase> troubles(Duration every) {
  std::vector<TroubleCase> out = troubles_of_links(every);
  for (const auto& more : {troubles_of_nodes(every), troubles_of_clocks(every)})
    out.insert(out.end(), more.begin(), more.end());
  return out;
}

}  // namespace flatline::bench
