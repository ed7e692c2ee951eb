#pragma once
// The fault timeline: when a node is down or stalled, when a pair is cut. Timelines are pure
// functions of the scenario and the seed, made lazily and forwards in time, so any engine can walk
// its own copy of the same truth and memory does not grow with simulated time.

#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "flatline/base/time.hpp"
#include "flatline/random/distribution.hpp"
#include "flatline/random/stream.hpp"
#include "flatline/world/burst_state.hpp"
#include "flatline/world/model.hpp"

namespace flatline::world {

/// A span of trouble: [start, end). `end` is SimInstant::never() if it lasts.
struct Interval {
  SimInstant start{};
  SimInstant end{};
  OnWake on_wake = OnWake::send;  ///< Stalls only.
  std::uint64_t index = 0;        ///< Its number in its source, from 0.
  Duration by{};                  ///< A step of a clock, or the slow start of a listed crash.

  /// What comes after the last.
  static constexpr Interval never() {
    return {SimInstant::never(), SimInstant::never(), OnWake::send, 0, {}};
  }
};

/// A fault that comes at set times: the first, then each `every` later, `times` in all (0: for
/// ever); with `every` 0 it comes once.
struct Periodic {
  SimInstant first{};
  Repeat repeat;
};

/// Random faults: alternating renewal from `begin` on. Draw i of each stream belongs to interval i.
struct Renewal {
  SimInstant begin{};
  random::Sampler gap;  ///< From an end to the next start.
  random::Stream gaps;
};

/// Random faults whose rate varies: the candidates of `fastest` are kept with the probability that
/// the rate of the moment has to the highest (thinning; Lewis and Shedler 1979). Draw k belongs to
/// candidate k.
struct Varying {
  Renewal fastest;  ///< Exponential gaps at the highest rate.
  random::Stream thinning;
  std::optional<Diurnal> diurnal;
  std::optional<Bursty> bursty;  ///< One of both.
  random::Sampler calm, busy;    ///< Sojourns in the states of `bursty`.
  random::Stream sojourns;       ///< Their draws.
};

/// One source of intervals: a fixed list in time order, or a process.
class IntervalSource {
 public:
  explicit IntervalSource(std::vector<Interval> scheduled);
  /// Exponential gaps (from an end to the next start), drawn lengths, from `begin` on; draw i of
  /// each stream belongs to interval i.
  IntervalSource(SimInstant begin, random::Sampler gap, random::Sampler length, random::Stream gaps,
                 random::Stream lengths, OnWake on_wake);
  /// Lengths are drawn: draw i of `lengths` belongs to interval i. An interval that begins before
  /// the one before it has ended is left out.
  IntervalSource(const Periodic& when, random::Sampler length, random::Stream lengths,
                 OnWake on_wake);
  IntervalSource(Varying when, random::Sampler length, random::Stream lengths, OnWake on_wake);
  /// For steps of clocks, which last no time: 1 ns each.
  void set_by(Duration by);
  /// Instead of each interval, what follows it (slow starts): from its end on, a length drawn from
  /// `length`, draw i for interval i, but not beyond the next interval's start.
  [[nodiscard]] IntervalSource followed_by(random::Sampler length, random::Stream lengths) &&;
  /// Intervals that are longer than `beyond` last a draw from `more` longer; the draw belongs to
  /// the instant at which the interval begins. They may then overlap.
  void lengthen(Duration beyond, random::Sampler more, random::Stream draws);

  /// The next interval, or nothing if there is none. Zero-length intervals are skipped.
  std::optional<Interval> next();

 private:
  enum class Kind : std::uint8_t { listed, periodic, renewal, varying };
  struct Follow {
    random::Sampler length;
    random::Stream lengths;
    std::optional<Interval> after;  // the strike to be followed next
    bool begun = false;
  };
  struct Lengthening {
    Duration beyond{};
    random::Sampler more;
    random::Stream draws;
  };
  std::optional<Interval> next_strike();
  std::optional<Interval> next_listed();
  std::optional<Interval> next_periodic();
  std::optional<Interval> next_random();
  // Whether a candidate of the highest rate at `t` is one at the rate of that moment.
  [[nodiscard]] bool keeps(SimInstant t, std::uint64_t bits);

  Kind kind_ = Kind::listed;
  OnWake on_wake_ = OnWake::send;
  std::vector<Interval> scheduled_;
  std::size_t position_ = 0;
  SimInstant from_{};  // end of the last; periodic: start of the next
  random::Sampler gap_;
  random::Sampler length_;
  random::Stream gaps_;
  random::Stream lengths_;
  std::uint64_t index_ = 0;      // of the next interval
  std::uint64_t candidate_ = 0;  // varying: of the next candidate
  Repeat repeat_;
  SimInstant over_ = SimInstant::before_all();  // periodic: end of the last
  random::Stream thinning_;
  std::optional<Diurnal> diurnal_;
  double factor_ = 1;
  std::optional<BurstState> busy_;  // varying: bursty
  std::optional<Follow> follow_;
  std::shared_ptr<const Lengthening> lengthening_;
  Duration by_{};
};

/// The union of several sources: disjoint, non-touching intervals in time order. Where intervals
/// merge, the one that ends last says what happens on waking, the first gives its index, and steps
/// of clocks add up.
class Timeline {
 public:
  Timeline() = default;
  /// No interval begins at `until` or later.
  explicit Timeline(std::vector<IntervalSource> sources, SimInstant until = SimInstant::never());

  /// The next interval, or nothing.
  std::optional<Interval> next();

  [[nodiscard]] bool empty() const { return sources_.empty() && !late_; }

 private:
  friend struct LateFaults;
  std::function<std::optional<Interval>()> late_;  // takes the place of the sources
  std::vector<IntervalSource> sources_;
  std::vector<std::optional<Interval>> heads_;
  SimInstant until_ = SimInstant::never();
};

/// Point queries on a timeline, forwards in time. One of a timeline on which nothing ever happens
/// is a pointer: links and pairs have several, and there may be millions.
class TimelineView {
 public:
  TimelineView() = default;
  explicit TimelineView(Timeline timeline) {
    if (!timeline.empty()) walk_ = std::make_unique<Walk>(Walk{std::move(timeline), {}});
  }

  /// Whether `t` lies in an interval. REQUIRES: no call of covers() or forget_before() named a
  /// later instant.
  [[nodiscard]] bool covers(SimInstant t) {
    if (quiet()) return false;
    forget_before(t);
    return walk_->ahead.front().start <= t;
  }

  /// The first instant from `t` on that lies in no interval (SimInstant::never() if there is none).
  [[nodiscard]] SimInstant defer(SimInstant t) { return quiet() ? t : defer_slow(t); }

  /// When the next interval starts: `t` if it lies in one, never() if there is none. REQUIRES: as
  /// covers().
  [[nodiscard]] SimInstant next_start(SimInstant t) {
    if (quiet()) return SimInstant::never();
    forget_before(t);
    return walk_->ahead.front().start < t ? t : walk_->ahead.front().start;
  }

  /// When the first interval that ends after `t` starts; never() if there is none. Nothing is
  /// dropped.
  [[nodiscard]] SimInstant start_after(SimInstant t) {
    return quiet() ? SimInstant::never() : ahead_of(t).start;
  }
  /// Whether no instant of [from, to] lies in an interval. Nothing is dropped.
  [[nodiscard]] bool free_of(SimInstant from, SimInstant to) {
    return quiet() || free_slow(from, to);
  }

  /// Whether there is no interval at all, ever.
  [[nodiscard]] bool quiet() const { return walk_ == nullptr; }

  /// Drops what ended at or before `t`: later questions are about `t` or later.
  void forget_before(SimInstant t) {
    if (quiet()) return;
    while (walk_->ahead.empty() || walk_->ahead.front().end <= t) advance();
  }

 private:
  void advance();
  // The first interval that ends after `t`, or the [never, never) at the end.
  const Interval& ahead_of(SimInstant t);
  SimInstant defer_slow(SimInstant t);
  bool free_slow(SimInstant from, SimInstant to) { return ahead_of(from).start > to; }

  struct Walk {
    Timeline timeline;
    // Made and not yet over; the last is [never, never) once there are no more.
    std::deque<Interval> ahead;
  };
  std::unique_ptr<Walk> walk_;
};

class RouteShift;
class Backlog;
class Clock;
class Steering;
struct LateFaults;
struct Process;

/// Every law of every fault, compiled, and whom each strikes.
struct FaultLaws;
/// Once for all truths of a world.
std::shared_ptr<const FaultLaws> compile_faults(const Model& model);

/// All timelines of one replication of a world.
class Truth {
 public:
  /// Time starts at -warm_up. Beyond `end` clocks are neither set nor do they wander, and from
  /// last_stall() on no stall begins: a deadline years ahead is found at once. REQUIRES: `model`
  /// outlives this; `laws` are its own, if given.
  Truth(const Model& model, const random::StreamFactory& streams, Duration warm_up,
        SimInstant end = SimInstant::never(), std::shared_ptr<const FaultLaws> laws = nullptr);

  /// From now on `steering` decides when recurring faults strike. REQUIRES: it outlives this.
  void steer(Steering* steering) { steering_ = steering; }
  /// Null in an ordinary run.
  [[nodiscard]] Steering* steering() const { return steering_; }

  [[nodiscard]] Timeline crashes(NodeId node) const;
  /// When the process neither sends nor receives: stalls and slow starts.
  [[nodiscard]] Timeline stalls(NodeId node) const;
  /// Of these, the stalls that strike other nodes at the same instants: of its host, its rack.
  [[nodiscard]] Timeline host_stalls(NodeId node) const;
  /// When messages from `from` to `to` are cut.
  [[nodiscard]] Timeline partitions(NodeId from, NodeId to) const;
  /// When messages from `from` to `to` are held up.
  [[nodiscard]] Timeline hold_ups(NodeId from, NodeId to) const;
  /// When the service is dead while heartbeats go on.
  [[nodiscard]] Timeline gray_failures(NodeId node) const;
  [[nodiscard]] Timeline overloads(NodeId node) const;
  /// What makes messages from `from` to `to` later, by when they are sent.
  [[nodiscard]] std::vector<RouteShift> route_shifts(NodeId from, NodeId to) const;
  /// Of sender and receiver.
  [[nodiscard]] std::vector<Backlog> backlogs(NodeId from, NodeId to) const;
  [[nodiscard]] Clock clock(NodeId node) const;

  [[nodiscard]] SimInstant begin() const { return begin_; }
  [[nodiscard]] const random::StreamFactory& streams() const { return streams_; }
  /// Ten times as long after the end as the run takes: what is due before it waits for a stalled
  /// monitor as within the run.
  [[nodiscard]] SimInstant last_stall() const;

 private:
  friend struct LateFaults;
  // `entry` tells the fault from others, if `process` is only a copy.
  [[nodiscard]] IntervalSource source_of(const Process& process, const std::string& stream,
                                         const void* entry = nullptr) const;
  // A stall or partition at set times; `entry` is its place in the model.
  [[nodiscard]] IntervalSource source_of(const void* entry, const std::string& stream,
                                         const Periodic& when, Duration length,
                                         OnWake on_wake) const;
  // Of the crashes of a node, or of the slow starts that follow them.
  [[nodiscard]] std::vector<IntervalSource> crash_sources(NodeId node, bool slow_starts) const;
  [[nodiscard]] std::vector<IntervalSource> stall_sources(NodeId node, bool shared_only) const;
  const Model* model_;
  random::StreamFactory streams_;
  SimInstant begin_{};
  SimInstant end_ = SimInstant::never();
  std::shared_ptr<const FaultLaws> laws_;
  Steering* steering_ = nullptr;
  const LateFaults* late_ = nullptr;
};

}  // namespace flatline::world
