// Draws the crashes of a long time, and moves them together.
#include "rare/crash_history.hpp"

#include <algorithm>
#include <cmath>

#include "rare/sequential_draws.hpp"
#include "world/process.hpp"

namespace flatline::rare {
namespace {

// After so many cycles, a fault no longer shows that it began with a whole gap.
constexpr double kCyclesToForget = 4;

// All instants of a history stay below kLongestTime: it begins and lasts within this time.
Duration within_reach(double seconds) {
  return {static_cast<std::int64_t>(std::min(seconds, (kLongestTime / 3).seconds()) * 1e9)};
}

// Steers nothing. It only records the faults that it is asked about.
struct CrashRecorder final : world::Steering {
  std::vector<world::Interval> intervals(const std::string& stream,
                                         const world::Recurring& fault) override {
    asked.emplace(stream, fault);
    return {};
  }
  world::LinkSteering* link(NodeId /*from*/, NodeId /*to*/) override { return nullptr; }

  std::map<std::string, world::Recurring> asked;
};

// A crash or a recovery.
struct Event {
  SimInstant* at = nullptr;
  const CrashSources::Source* source = nullptr;
  int down = 0;      // 1 for a crash, -1 for a recovery
  Duration lasts{};  // how long the history is kept after it
};

// Who is down. Several sources can strike one node at once.
class Downs {
 public:
  explicit Downs(std::size_t monitors) : of_monitors_(monitors) {}

  void add(const Event& event) {
    if (event.source->strikes_node) of_node_ += event.down;
    for (const std::size_t monitor : event.source->monitors) of_monitors_[monitor] += event.down;
  }
  [[nodiscard]] double share_of_pairs_up() const {
    const auto up = of_node_ > 0 ? 0 : std::ranges::count(of_monitors_, 0);
    return static_cast<double>(up) / static_cast<double>(of_monitors_.size());
  }

 private:
  int of_node_ = 0;
  std::vector<int> of_monitors_;
};

}  // namespace

CrashSources::CrashSources(const sim::PreparedWorld& world, std::size_t of_sender)
    : sender(of_sender) {
  const auto sources_of = [&](NodeId node) {
    CrashRecorder recorder;
    world::Truth truth = world.truth({0, 0});
    truth.steer(&recorder);
    static_cast<void>(truth.crashes(node));
    std::vector<Source*> out;
    for (const auto& [stream, crashes] : recorder.asked)
      out.push_back(&by_stream.emplace(stream, Source{crashes}).first->second);
    return out;
  };
  const protocol::PushSettings& push = world.scenario().push;
  for (Source* const source : sources_of(push.from[sender])) source->strikes_node = true;
  for (const NodeId monitor : push.monitors_of(sender)) {
    for (Source* const source : sources_of(monitor)) source->monitors.push_back(monitors);
    ++monitors;
  }
  for (const auto& [stream, source] : by_stream) per_second += 1 / source.crashes.cycle_s;
}

CrashHistory::CrashHistory(const scenario::Scenario& scenario, const CrashSources& sources,
                           Settling settling, double wanted, std::uint32_t replication)
    : settling_(settling), streams_(scenario.seed, replication) {
  // A history grows by so much at most, to have whole periods of the crashes at set times.
  constexpr double kMostLonger = 64;
  Duration first{}, period = nanoseconds(1);
  double cycle_s = 0;
  const double length_s = wanted / sources.per_second;
  for (const auto& [stream, source] : sources.by_stream) {
    const world::Process& process = *source.crashes.process;
    first = std::max(first, process.at.value_or(Duration{}));
    cycle_s = std::max(cycle_s, source.crashes.cycle_s);
    if (process.at && process.repeat.every.seconds() < kMostLonger * length_s)
      period = std::max(period, process.repeat.every);
  }
  // Crashes at set times keep their distances, so all sources begin at one instant.
  zero_ = late_instant("crashes", first, cycle_s);
  const Duration length =
      std::min(period * (within_reach(length_s).ns / period.ns + 1), kLongestTime / 3);
  for (const auto& [stream, source] : sources.by_stream) {
    std::vector<world::Interval>& crashes = by_stream_[stream] =
        draw(stream, source.crashes, zero_, length);
    std::erase_if(crashes, [](const world::Interval& crash) { return crash.start.ns < 0; });
    crashes_ += crashes.size();
    const std::optional<random::Sampler>& slow_start = source.crashes.process->slow_start;
    if (!slow_start || slow_start->max_ns() == 0) continue;
    const random::Stream draws = streams_.stream(stream + "/slow_start");
    // With 0, the truth would draw again.
    for (world::Interval& crash : crashes)
      crash.by.ns = std::max<std::int64_t>(1, (*slow_start)(draws.bits(crash.index)));
  }
  cut_calm_time(sources, scenario.push.interval, length);
}

std::vector<world::Interval> CrashHistory::intervals(const std::string& stream,
                                                     const world::Recurring& fault) {
  const auto [known, is_new] = by_stream_.try_emplace(stream);
  if (!is_new) return known->second;
  if (fault.process->at) return known->second = in_kept_time(stream, fault);
  const Duration warm_up = settling_.of_recovery;
  known->second = draw(stream, fault, late_instant(stream, {}, fault.cycle_s), warm_up + duration_);
  for (world::Interval& one : known->second) {
    one.start = std::max(one.start, SimInstant{}) - warm_up;
    one.end = one.end - warm_up;
  }
  return known->second;
}

// The occurrences of a fault at set times that begin in the kept time.
std::vector<world::Interval> CrashHistory::in_kept_time(const std::string& stream,
                                                        const world::Recurring& fault) const {
  const world::Process& process = *fault.process;
  const std::int64_t every = process.repeat.every.ns;
  const std::int64_t phase = (SimInstant{process.at->ns} - zero_).ns;
  const random::Stream lengths = streams_.stream(stream + "/length");
  std::vector<world::Interval> out;
  for (const auto& [from, to, removed] : kept_) {
    for (SimInstant at = from + Duration{((phase - from.ns) % every + every) % every}; at < to;
         at += Duration{every}) {
      const SimInstant start = at - removed;
      if (!out.empty() && start < out.back().end) continue;
      const Duration length{process.length(lengths.bits(out.size()))};
      out.push_back({start, start + length, process.on_wake, out.size(), {}});
    }
  }
  return out;
}

// An instant at which a fault has any phase, and any time of day.
SimInstant CrashHistory::late_instant(const std::string& name, Duration first,
                                      double cycle_s) const {
  SequentialDraws draws(streams_.stream(name + "/history"));
  const Duration cycles = within_reach(kCyclesToForget * cycle_s);
  return SimInstant{} + std::min(first, kLongestTime / 3) + draws.within(std::max(cycles, days(1)));
}

// The occurrences that reach into the time after `from`, which becomes zero.
std::vector<world::Interval> CrashHistory::draw(const std::string& stream,
                                                const world::Recurring& fault, SimInstant from,
                                                Duration length) const {
  SequentialDraws draws(streams_.stream(stream + "/history/begin"));
  const Duration cycles = within_reach(kCyclesToForget * fault.cycle_s);
  world::IntervalSource source = fault.source(streams_, from - cycles - draws.within(cycles));
  const Duration shift = from - SimInstant{};
  std::vector<world::Interval> out;
  for (auto one = source.next(); one && one->start < from + length; one = source.next()) {
    if (one->end <= from) continue;
    out.push_back({one->start - shift, std::min(one->end, from + length * 2) - shift, one->on_wake,
                   out.size(), one->by});
  }
  return out;
}

void CrashHistory::cut_calm_time(const CrashSources& sources, Duration interval, Duration length) {
  SimInstant last{length.ns};
  const CrashSources::Source nobody;
  std::vector<Event> events{{&last, &nobody}};
  for (auto& [stream, crashes] : by_stream_) {
    const CrashSources::Source* const source = &sources.by_stream.at(stream);
    for (world::Interval& crash : crashes) {
      events.push_back({&crash.start, source, 1, settling_.of_crash});
      events.push_back({&crash.end, source, -1, crash.by + settling_.of_recovery});
    }
  }
  std::ranges::stable_sort(events, {}, [](const Event& event) { return *event.at; });
  SequentialDraws draws(streams_.stream("history/phases"));
  Downs downs(sources.monitors);
  kept_.emplace_back();
  bool has_ended = false;
  for (const Event& event : events) {
    // A part of an interval stays too, so that the event meets the heartbeats at any phase.
    const SimInstant from = *event.at - settling_.of_crash - draws.within(interval);
    if (const Duration calm = from - kept_.back().to; calm.ns > 0 && !has_ended) {
      const double up = downs.share_of_pairs_up();
      kept_.push_back({from, from, kept_.back().removed + calm});
      cut_.all_s += calm.seconds();
      cut_.watched_s += up > 0 ? calm.seconds() : 0;
      cut_.of_pair_s += up * calm.seconds();
    }
    downs.add(event);
    has_ended = has_ended || event.at == &last;
    kept_.back().to =
        std::min(SimInstant{length.ns}, std::max(kept_.back().to, *event.at + event.lasts));
    *event.at = *event.at - kept_.back().removed;
  }
  duration_ = last - SimInstant{};
}

}  // namespace flatline::rare
