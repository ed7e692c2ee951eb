// All faults of a world, brought to life per node and per pair.

#include <algorithm>

#include "flatline/world/extra_delay.hpp"
#include "flatline/world/timeline.hpp"
#include "world/clock.hpp"
#include "world/late_faults.hpp"
#include "world/laws.hpp"
#include "world/process.hpp"
#include "world/roster.hpp"
#include "world/stand_ins.hpp"
#include "world/steering.hpp"

namespace flatline::world {
namespace {

using random::Distribution;

// A crash or stall at a set time, of one length. Forever, if it has none.
IntervalSource scheduled(Duration at, std::optional<Duration> length, const Repeat& repeat,
                         OnWake on_wake) {
  const SimInstant start{at.ns};
  if (!length || repeat.every.ns == 0) {
    const SimInstant end = length ? start + *length : SimInstant::never();
    return IntervalSource(std::vector<Interval>{{start, end, on_wake, 0, {}}});
  }
  return {Periodic{start, repeat}, compiled(Distribution::constant(*length)), {}, on_wake};
}

// By fault. Those with one length have no sampler.
template <typename Fault>
std::vector<std::optional<random::Sampler>> random_lengths_of(const std::vector<Fault>& faults) {
  std::vector<std::optional<random::Sampler>> out(faults.size());
  for (std::size_t i = 0; i < faults.size(); ++i) {
    if (faults[i].random_length) out[i] = compiled(faults[i].random_length->of);
  }
  return out;
}

void append(std::vector<IntervalSource>& sources, std::vector<IntervalSource> more) {
  for (IntervalSource& source : more) sources.push_back(std::move(source));
}

// The name of the streams with which a target strikes a node.
std::string stream_of(const FaultTarget& target, const Roster::Line& line, const Cluster& cluster) {
  return target.stream + "/" +
         (line.place == 0 ? cluster.name({line.node}) : target.places[line.place - 1].name);
}

// All faults of one kind that strike a node; processes[i] is that of faults[i].
template <typename Fault, typename SourceOf>
std::vector<IntervalSource> sources_of(const std::vector<Fault>& faults,
                                       const std::vector<Process>& processes,
                                       std::span<const Roster::Line> lines, const Cluster& cluster,
                                       const SourceOf& source_of) {
  std::vector<IntervalSource> sources;
  for (const Roster::Line& line : lines) {
    sources.push_back(
        source_of(processes[line.fault], stream_of(faults[line.fault].target, line, cluster)));
  }
  return sources;
}

template <typename Fault>
Roster roster_of(const std::vector<Fault>& faults) {
  Roster roster;
  for (std::size_t i = 0; i < faults.size(); ++i) roster.add(i, faults[i].target);
  roster.settle();
  return roster;
}

}  // namespace

struct FaultLaws {
  struct RouteChanges {
    Cut cut;
    Process process;
    random::Sampler extra;
  };
  struct BetweenSides {
    Cut cut;
    Process process;
  };
  std::vector<Process> crashes, stalls, overloads, gray_failures, clock_steps;
  std::vector<Cut> scheduled_partitions;
  std::vector<std::optional<random::Sampler>> stall_lengths, partition_lengths;  // at set times
  std::vector<BetweenSides> partitions, hold_ups;
  std::vector<RouteChanges> route_changes;
  std::vector<ClockLaw> clocks;
  std::optional<random::Sampler> reconnect;
  // Whom they strike.
  Roster scheduled_crashed, crashed, scheduled_stalled, stalled, overloaded, gray, set;

  explicit FaultLaws(const Model& model) : clocks(clock_laws(model)) {
    const Faults& faults = model.faults;
    for (const RandomCrashes& each : faults.random_crashes) {
      crashes.push_back(random_process(each.mean_time_between, each.variation, each.down));
      if (each.slow_start) crashes.back().slow_start = compiled(*each.slow_start);
    }
    for (const RandomStalls& each : faults.random_stalls) {
      stalls.push_back(random_process(each.mean_time_between, each.variation, each.length));
      stalls.back().on_wake = each.on_wake;
    }
    for (const ScheduledPartition& each : faults.scheduled_partitions)
      scheduled_partitions.emplace_back(each.sides);
    for (const RandomPartitions& each : faults.random_partitions) {
      partitions.push_back(
          {Cut(each.sides), random_process(each.mean_time_between, each.variation, each.length)});
    }
    for (const RouteChange& each : faults.route_changes) {
      route_changes.push_back(
          {Cut(each.sides), process_of(each.strikes, each.strikes.length), compiled(each.extra)});
    }
    for (const HoldUp& each : faults.hold_ups) {
      hold_ups.push_back({Cut(each.sides), process_of(each.strikes, each.strikes.length)});
    }
    for (const Overload& each : faults.overloads) {
      overloads.push_back(process_of(each.strikes, each.strikes.length));
      overloads.back().drains_in = each.growth / each.drain;
    }
    for (const GrayFailure& each : faults.gray_failures) {
      gray_failures.push_back(process_of(each.strikes, each.strikes.length));
    }
    for (const ClockStep& each : faults.clock_steps) {
      clock_steps.push_back(process_of(each.strikes, Distribution::constant(nanoseconds(1))));
    }
    if (model.reconnect) reconnect = compiled(model.reconnect->takes);
    stall_lengths = random_lengths_of(faults.scheduled_stalls);
    partition_lengths = random_lengths_of(faults.scheduled_partitions);
    call_the_roll(faults);
  }

 private:
  void call_the_roll(const Faults& faults) {
    for (std::size_t i = 0; i < faults.scheduled_crashes.size(); ++i)
      scheduled_crashed.add(i, std::vector{faults.scheduled_crashes[i].node});
    scheduled_crashed.settle();
    for (std::size_t i = 0; i < faults.scheduled_stalls.size(); ++i)
      scheduled_stalled.add(i, faults.scheduled_stalls[i].nodes);
    scheduled_stalled.settle();
    crashed = roster_of(faults.random_crashes);
    stalled = roster_of(faults.random_stalls);
    overloaded = roster_of(faults.overloads);
    gray = roster_of(faults.gray_failures);
    set = roster_of(faults.clock_steps);
  }
};

bool Faults::crashes_close() const {
  const auto closes = [](const auto& crash) { return crash.closes; };
  return scheduled_crashes.size() + random_crashes.size() > 0 &&
         std::all_of(scheduled_crashes.begin(), scheduled_crashes.end(), closes) &&
         std::all_of(random_crashes.begin(), random_crashes.end(), closes);
}

std::shared_ptr<const FaultLaws> compile_faults(const Model& model) {
  return std::make_shared<const FaultLaws>(model);
}

Truth::Truth(const Model& model, const random::StreamFactory& streams, Duration warm_up,
             SimInstant end, std::shared_ptr<const FaultLaws> laws)
    : model_(&model),
      streams_(streams),
      begin_{-warm_up.ns},
      end_(end),
      laws_(laws ? std::move(laws) : compile_faults(model)) {}

IntervalSource Truth::source_of(const Process& process, const std::string& stream,
                                const void* entry) const {
  const std::optional<double> cycle_s = steering_ != nullptr ? process.cycle_s() : std::nullopt;
  if (!cycle_s) return world::source_of(process, {streams_, begin_}, stream);
  const auto source = [process, stream](const random::StreamFactory& streams, SimInstant begin) {
    return world::source_of(process, {streams, begin}, stream);
  };
  return IntervalSource(
      steering_->intervals(stream, {entry != nullptr ? entry : &process, process.length, *cycle_s,
                                    source, std::make_shared<Process>(process)}));
}

IntervalSource Truth::source_of(const void* entry, const std::string& stream, const Periodic& when,
                                Duration length, OnWake on_wake) const {
  const Duration at{when.first.ns};
  IntervalSource plain = scheduled(at, length, when.repeat, on_wake);
  if (steering_ == nullptr) return plain;
  Process process = scheduled_process(at, when.repeat, Distribution::constant(length));
  process.on_wake = on_wake;
  const std::optional<double> cycle_s = process.cycle_s();
  if (!cycle_s) return plain;
  const auto source = [plain](const random::StreamFactory&, SimInstant) { return plain; };
  return IntervalSource(steering_->intervals(
      stream, {entry, process.length, *cycle_s, source, std::make_shared<Process>(process)}));
}

SimInstant Truth::last_stall() const {
  constexpr std::int64_t kTimes = 10;
  if (end_ == SimInstant::never()) return end_;
  return end_ + Duration{kTimes * std::min((end_ - begin_).ns, kLongestTime.ns / kTimes)};
}

std::vector<IntervalSource> Truth::crash_sources(NodeId node, bool slow_starts) const {
  std::vector<IntervalSource> sources;
  for (const Roster::Line& line : laws_->scheduled_crashed.of(node)) {
    const ScheduledCrash& crash = model_->faults.scheduled_crashes[line.fault];
    if (slow_starts && crash.slow_start.ns == 0) continue;
    IntervalSource source = scheduled(crash.at, crash.recover_after, crash.repeat, OnWake::send);
    if (steering_ != nullptr && crash.recover_after) {
      Process process =
          scheduled_process(crash.at, crash.repeat, Distribution::constant(*crash.recover_after));
      process.slow_start = compiled(Distribution::constant(crash.slow_start));
      if (process.cycle_s())
        source = source_of(process, "scheduled crash/" + std::to_string(line.fault));
    }
    if (slow_starts) {
      source =
          std::move(source).followed_by(compiled(Distribution::constant(crash.slow_start)), {});
    }
    sources.push_back(std::move(source));
  }
  for (const Roster::Line& line : laws_->crashed.of(node)) {
    const RandomCrashes& fault = model_->faults.random_crashes[line.fault];
    const Process& process = laws_->crashes[line.fault];
    if (fault.is_timing_only || (slow_starts && !process.slow_start)) continue;
    const std::string stream = stream_of(fault.target, line, model_->cluster);
    IntervalSource source = source_of(process, stream);
    if (slow_starts) {
      const random::Stream lengths = streams_.stream(stream + "/slow_start");
      source = std::move(source).followed_by(*process.slow_start, lengths);
    }
    sources.push_back(std::move(source));
  }
  return sources;
}

std::vector<IntervalSource> Truth::stall_sources(NodeId node, bool shared_only) const {
  std::vector<IntervalSource> sources;
  for (const Roster::Line& line : laws_->scheduled_stalled.of(node)) {
    const ScheduledStall& stall = model_->faults.scheduled_stalls[line.fault];
    if (shared_only && !stall.whole_host) continue;
    if (const std::optional<random::Sampler>& lengths = laws_->stall_lengths[line.fault]) {
      Process process = scheduled_process(stall.at, stall.repeat, *lengths);
      process.on_wake = stall.on_wake;
      const std::string own = stall.whole_host ? "" : "/" + model_->cluster.name(node);
      sources.push_back(source_of(process, stream_of_lengths(stall) + own, &stall));
      continue;
    }
    sources.push_back(source_of(&stall, "scheduled stall/" + std::to_string(line.fault),
                                {{stall.at.ns}, stall.repeat}, stall.length, stall.on_wake));
  }
  for (const Roster::Line& line : laws_->stalled.of(node)) {
    if (shared_only && line.place == 0) continue;
    const FaultTarget& target = model_->faults.random_stalls[line.fault].target;
    sources.push_back(
        source_of(laws_->stalls[line.fault], stream_of(target, line, model_->cluster)));
  }
  if (!laws_->reconnect) return sources;
  const random::Stream draws = streams_.stream("reconnect/" + model_->cluster.name(node));
  for (IntervalSource& source : sources)
    source.lengthen(model_->reconnect->after, *laws_->reconnect, draws);
  return sources;
}

Timeline Truth::crashes(NodeId node) const {
  if (late_ != nullptr && late_->has_crashes)
    return late_->joined([node](const Truth& one) { return one.crashes(node); });
  return Timeline(crash_sources(node, false));
}

Timeline Truth::stalls(NodeId node) const {
  if (late_ != nullptr && late_->has_stalls)
    return late_->joined([node](const Truth& one) { return one.stalls(node); });
  std::vector<IntervalSource> sources = stall_sources(node, false);
  append(sources, crash_sources(node, true));
  return Timeline(std::move(sources), last_stall());
}

Timeline Truth::host_stalls(NodeId node) const {
  return Timeline(stall_sources(node, true), last_stall());
}

Timeline Truth::partitions(NodeId from, NodeId to) const {
  if (late_ != nullptr && late_->has_partitions)
    return late_->joined([from, to](const Truth& one) { return one.partitions(from, to); });
  std::vector<IntervalSource> sources;
  if (laws_->scheduled_partitions.empty() && laws_->partitions.empty()) return {};
  const auto ways =
      model_->stand_ins ? model_->stand_ins->ways(from, to) : std::vector{std::pair(from, to)};
  for (std::size_t i = 0; i < laws_->scheduled_partitions.size(); ++i) {
    const auto is_cut = [&](const auto& way) {
      return laws_->scheduled_partitions[i].lies_between(way.first, way.second);
    };
    if (std::ranges::none_of(ways, is_cut)) continue;
    const ScheduledPartition& partition = model_->faults.scheduled_partitions[i];
    if (const std::optional<random::Sampler>& lengths = laws_->partition_lengths[i]) {
      sources.push_back(source_of(scheduled_process(partition.at, partition.repeat, *lengths),
                                  stream_of_lengths(partition), &partition));
      continue;
    }
    sources.push_back(source_of(&partition, "scheduled partition/" + std::to_string(i),
                                {{partition.at.ns}, partition.repeat}, partition.length,
                                OnWake::send));
  }
  for (std::size_t i = 0; i < laws_->partitions.size(); ++i) {
    const auto& [cut, process] = laws_->partitions[i];
    // Pairs that use the same stream see the same intervals: all pairs across the cut, or with
    // `each` all pairs of one node.
    const RandomPartitions& fault = model_->faults.random_partitions[i];
    const auto add = [&, &drawn = process](NodeId end) {
      const std::string own = fault.each ? "/" + model_->cluster.name(end) : "";
      sources.push_back(source_of(drawn, fault.stream + own));
    };
    for (const auto& [start, end] : ways) {
      if (cut.leaves_a(start, end)) add(start);
      if (cut.enters_a(start, end)) add(end);
    }
  }
  return Timeline(std::move(sources));
}

Timeline Truth::hold_ups(NodeId from, NodeId to) const {
  std::vector<IntervalSource> sources;
  for (std::size_t i = 0; i < laws_->hold_ups.size(); ++i) {
    const auto& [cut, process] = laws_->hold_ups[i];
    if (!cut.lies_between(from, to)) continue;
    sources.push_back(source_of(process, model_->faults.hold_ups[i].stream));
  }
  return Timeline(std::move(sources));
}

Timeline Truth::gray_failures(NodeId node) const {
  return Timeline(sources_of(model_->faults.gray_failures, laws_->gray_failures,
                             laws_->gray.of(node), model_->cluster,
                             [this](const auto&... of) { return source_of(of...); }));
}

Timeline Truth::overloads(NodeId node) const {
  return Timeline(sources_of(model_->faults.overloads, laws_->overloads, laws_->overloaded.of(node),
                             model_->cluster,
                             [this](const auto&... of) { return source_of(of...); }));
}

std::vector<RouteShift> Truth::route_shifts(NodeId from, NodeId to) const {
  std::vector<RouteShift> shifts;
  for (std::size_t i = 0; i < laws_->route_changes.size(); ++i) {
    const auto& [cut, process, extra] = laws_->route_changes[i];
    if (!cut.lies_between(from, to)) continue;
    const std::string& stream = model_->faults.route_changes[i].stream;
    shifts.emplace_back(source_of(process, stream), extra, streams_.stream(stream + "/extra"));
  }
  return shifts;
}

std::vector<Backlog> Truth::backlogs(NodeId from, NodeId to) const {
  std::vector<Backlog> backlogs;
  for (const NodeId node : {from, to}) {
    // One for each overload, however many of its places strike the node.
    std::span<const Roster::Line> left = laws_->overloaded.of(node);
    while (!left.empty()) {
      const std::uint32_t fault = left.front().fault;
      std::size_t n = 1;
      while (n < left.size() && left[n].fault == fault) ++n;
      const Overload& overload = model_->faults.overloads[fault];
      backlogs.emplace_back(
          Timeline(sources_of(model_->faults.overloads, laws_->overloads, left.first(n),
                              model_->cluster,
                              [this](const auto&... of) { return source_of(of...); })),
          overload.growth, overload.drain);
      left = left.subspan(n);
    }
  }
  return backlogs;
}

Clock Truth::clock(NodeId node) const {
  std::vector<IntervalSource> steps;
  for (const Roster::Line& line : laws_->set.of(node)) {
    const ClockStep& step = model_->faults.clock_steps[line.fault];
    steps.push_back(
        source_of(laws_->clock_steps[line.fault], stream_of(step.target, line, model_->cluster)));
    steps.back().set_by(step.by);
  }
  return {laws_->clocks.empty() ? ClockLaw{} : laws_->clocks[node.value],
          streams_,
          model_->cluster.name(node),
          Timeline(std::move(steps)),
          begin_,
          end_};
}

}  // namespace flatline::world
