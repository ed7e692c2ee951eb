// Entries of "faults": one kind each, whom it strikes and when. After a problem a fault may hold
// anything: there will be no scenario.

#include <algorithm>
#include <initializer_list>
#include <map>

#include "base/text.hpp"
#include "scenario/read_victims.hpp"
#include "scenario/reader.hpp"
#include "scenario/shapes_faults.hpp"
#include "world/fault_list.hpp"

namespace flatline::scenario {
namespace {

class FaultReader {
 public:
  FaultReader(Context& context, Scenario& scenario)
      : context_(context), scenario_(scenario), faults_(scenario.world.faults) {
    if (scenario.duration.ns > 0) end_ = scenario.duration;
  }

  void read(const Spot& entry) {
    Fields fields(context_, entry, kFault);
    if (!fields.valid()) return;
    const std::vector<std::string> named = fields.chosen(1);
    if (named.size() > 1) {
      context_.refuse(entry, "one entry names several faults: " + list_of(named),
                      "an entry for each");
    }
    if (entry.node->members.empty()) {
      context_.refuse(entry, "the entry names no fault", list_of(key_names("fault")));
    }
    const auto read = [&](const auto& shape, void (FaultReader::*read_kind)(Fields&)) {
      const Spot spot = fields.get(shape.heading.name);
      if (!spot) return;
      Fields kind(context_, spot, shape);
      (this->*read_kind)(kind);
    };
    static_assert(std::tuple_size_v<decltype(kFaults)> == 8, "each kind needs a reader here");
    read(kCrash, &FaultReader::read_crash);
    read(kStall, &FaultReader::read_stall);
    read(kPartition, &FaultReader::read_partition);
    read(kHoldUp, &FaultReader::read_hold_up);
    read(kRouteChange, &FaultReader::read_route_change);
    read(kOverload, &FaultReader::read_overload);
    read(kGrayFailure, &FaultReader::read_gray_failure);
    read(kClockStep, &FaultReader::read_clock_step);
  }

  /// No node crashes at a set time while it is down. Of two crashes that both repeat, only the
  /// first of each is held against the other; in a run, what overlaps is one crash.
  void check_crashes() {
    std::stable_sort(crashes_.begin(), crashes_.end(), [](const Placed& a, const Placed& b) {
      return std::pair(a.crash.node, a.crash.at) < std::pair(b.crash.node, b.crash.at);
    });
    std::vector<const Placed*> repeating;  // of this node, and before this crash
    for (std::size_t i = 1; i < crashes_.size(); ++i) {
      const Placed& before = crashes_[i - 1];
      const Placed& crash = crashes_[i];
      if (before.crash.node != crash.crash.node) {
        repeating.clear();
        continue;
      }
      if (before.crash.repeat.every.ns > 0) repeating.push_back(&before);
      if (report_overlap(crash, before)) continue;
      for (const Placed* other : repeating) {
        if (other != &before && report_overlap(crash, *other)) break;
      }
    }
  }

 private:
  using Words = std::initializer_list<std::string_view>;
  enum class Timing { scheduled, random, unclear };
  /// What stands behind "length": nothing, a law, or a law that at a set time is above 0s.
  enum class Length { none, law, plain };
  struct When : world::Strikes {
    Timing timing = Timing::unclear;
  };
  /// What troubles the way from some nodes to others.
  struct Way {
    world::PartitionSides sides;
    std::string written;
  };
  /// A scheduled crash and where it stands.
  struct Placed {
    world::ScheduledCrash crash;
    Spot at;
  };

  /// "node", "nodes" or "places", exactly one of them. Its stream has no number yet.
  world::FaultTarget target(Fields& fields) {
    const std::string named =
        fields.only_one(kWhom, "the fault has both", "the fault names no nodes",
                        "\"node\", \"nodes\" or \"places\"");
    if (named.empty()) return {};
    const Spot spot = fields.get(named);
    const Nodes& nodes = context_.nodes();
    world::FaultTarget out;
    out.stream = std::string(fields.name()) + "/" + Nodes::written(spot);
    if (named == "places") {
      out.places = nodes.places_at(context_, spot, /*groups=*/false).value_or(out.places);
    } else if (named == "node" && spot.node->kind == Kind::list) {
      context_.refuse(spot, "a list is not one node", "\"nodes\" for several");
    } else {
      const NamedVictims victims = read_victims(fields, named, scenario_);
      out.nodes = victims.nodes;
      if (victims.names_leader) out.leader = world::Side::a;
    }
    if (named == "node" && out.nodes.size() > 1) {
      context_.refuse(
          spot, describe(*spot.node) + " means " + std::to_string(out.nodes.size()) + " nodes",
          "one node such as " + in_quotes(spot.node->text + "/0") + ", or \"nodes\"");
    }
    return out;
  }

  /// Exactly one way of timing; the keys that go with the other way alone are refused.
  When when(Fields& fields, Length length, Words only_scheduled = {}, Words only_random = {}) {
    When out;
    const std::string named = fields.only_one(
        kTimes, "the fault has both", "the fault has no time",
        "\"at\" for a set time, or \"mean_time_between\" or \"time_between\" for random ones");
    if (named.empty()) {
      if (length != Length::none) read_length(fields, false, out);  // It may be missing too.
      return out;
    }
    const bool is_set = named == "at";
    const auto refuse = [&](std::string_view key, const char* expected) {
      if (!fields.has(key)) return;
      context_.refuse(fields.get(key), in_quotes(key) + " does not go with " + in_quotes(named),
                      expected);
    };
    for (const auto key : is_set ? only_random : only_scheduled) {
      refuse(key, is_set ? "only at random times" : "only at a set time");
    }
    for (const char* key : {"every", "times"}) {
      if (!is_set) refuse(key, "only at a set time");
    }
    for (const char* key : {"diurnal", "bursty"}) {
      if (named != "mean_time_between") refuse(key, "only with \"mean_time_between\"");
    }
    out.timing = is_set ? Timing::scheduled : Timing::random;
    if (is_set) {
      read_times(fields, out);
    } else {
      read_rate(fields, out);
    }
    if (length != Length::none) read_length(fields, length == Length::plain && is_set, out);
    return out;
  }

  void read_times(Fields& fields, When& out) {
    out.at = fields.value<Duration>("at");
    if (out.at && end_ && *out.at >= *end_) {
      context_.refuse(fields.get("at"), "the fault strikes after the end of the run",
                      "less than the duration of " + format_duration(*end_));
    }
    out.repeat.every = fields.value<Duration>("every").value_or(Duration{});
    out.repeat.times = fields.value<std::int64_t>("times").value_or(0);
    if (fields.has("times") && !fields.has("every")) {
      context_.refuse(fields.get("times"), "\"times\" stands without \"every\"",
                      "\"every\", the time from one to the next");
    }
  }

  void read_rate(Fields& fields, When& out) {
    if (fields.has("time_between")) {
      out.variation.between = fields.value<Distribution>("time_between");
      return;
    }
    out.mean_time_between = fields.value<Duration>("mean_time_between").value_or(Duration{});
    if (fields.has("diurnal") && fields.has("bursty")) {
      context_.refuse(fields.get("bursty"), "the fault has both \"diurnal\" and \"bursty\"",
                      "one of them");
    }
    out.variation.diurnal = fields.value<world::Diurnal>("diurnal");
    out.variation.bursty = fields.value<world::Bursty>("bursty");
  }

  void read_length(Fields& fields, bool plain, When& out) {
    auto length = fields.value<Distribution>("length");
    if (!length) return;
    if (plain && length->family == random::Family::constant && length->plus.ns == 0 &&
        length->value.ns == 0)
      length = plain_law(fields, "length");
    if (!length) return;
    out.length = *length;
    if (length->family == random::Family::constant)
      check_every(fields, out, length->value + length->plus);
  }

  /// A duration above 0s where other faults have a law.
  std::optional<Distribution> plain_law(Fields& fields, std::string_view name) {
    const Spot spot = fields.get(name);
    Duration value;
    const bool good =
        spot && read_into(context_, spot, row(name, Takes::duration, "", key::above(0)), value);
    return good ? std::optional(Distribution::constant(value)) : std::nullopt;
  }

  /// A fault that repeats is over before it comes again.
  void check_every(Fields& fields, const When& when, Duration length) {
    if (when.repeat.every.ns == 0 || when.repeat.every > length) return;
    context_.refuse(fields.get("every"),
                    "a fault of " + format_duration(length) + " comes again every " +
                        format_duration(when.repeat.every) + ", before it is over",
                    "more than " + format_duration(length));
  }

  /// The last of so many steps lies within the run.
  void check_stagger(Fields& fields, Duration at, Duration stagger, std::size_t steps) {
    const Duration end = end_.value_or(kLongestTime);
    const __int128 last = __int128{at.ns} + __int128{stagger.ns} * static_cast<std::int64_t>(steps);
    if (last < end.ns || at >= end) return;
    context_.refuse(fields.get("stagger"), "the last crash comes after the end of the run",
                    "a last one before " + format_duration(end));
  }

  void schedule_crashes(Fields& fields, const world::FaultTarget& target, const When& when) {
    world::ScheduledCrash crash;
    crash.recover_after = fields.value<Duration>("recover_after");
    crash.repeat = when.repeat;
    crash.closes = fields.value<bool>("notice").value_or(false);
    if (const auto slow = plain_law(fields, "slow_start")) crash.slow_start = slow->value;
    for (const char* key : {"every", "slow_start"}) {
      if (!fields.has(key) || fields.has("recover_after")) continue;
      context_.refuse(fields.get(key), in_quotes(key) + " needs a node that recovers",
                      "\"recover_after\", the time that it stays down");
    }
    if (crash.recover_after) check_every(fields, when, *crash.recover_after);
    const Duration stagger = fields.value<Duration>("stagger").value_or(Duration{});
    if (fields.has("stagger") && fields.has("node")) {
      context_.refuse(fields.get("stagger"), "\"stagger\" does not go with \"node\"",
                      "\"nodes\" or \"places\"");
    }
    if (fields.has("stagger") && fields.has("nodes") && target.leader != world::Side::none) {
      context_.refuse(fields.get("stagger"), "\"stagger\" does not go with \"leader\"",
                      "an entry of its own for the crash of the leader");
    }
    // A node by itself is a place of one.
    std::vector<std::vector<NodeId>> together;
    for (const auto& place : target.places) together.push_back(place.nodes);
    for (const NodeId node : target.nodes) together.push_back({node});
    if (!when.at || together.empty()) return;
    check_stagger(fields, *when.at, stagger, together.size() - 1);
    crash.at = *when.at;
    for (const auto& nodes : together) {
      for (const NodeId node : nodes) {
        crash.node = node;
        if (&nodes == &together.back()) crash.leader = target.leader;
        if (crash.leader == world::Side::none) crashes_.push_back({crash, fields.get("at")});
        faults_.scheduled_crashes.push_back(crash);
      }
      crash.at += stagger;
    }
  }

  void read_crash(Fields& fields) {
    const world::FaultTarget target = this->target(fields);
    const When when =
        this->when(fields, Length::none, {"recover_after", "stagger"}, {"down", "timing_only"});
    if (when.timing == Timing::scheduled) schedule_crashes(fields, target, when);
    if (when.timing != Timing::random) return;
    const auto down = fields.value<Distribution>("down");
    faults_.random_crashes.push_back({numbered(target), when.mean_time_between,
                                      down.value_or(Distribution::constant(minutes(10))),
                                      when.variation, fields.value<Distribution>("slow_start"),
                                      fields.value<bool>("notice").value_or(false),
                                      fields.value<bool>("timing_only").value_or(false)});
  }

  /// Gives a stall or a partition at set times its length.
  template <typename Fault>
  Fault lasting(Fault fault, const std::string& kind, const When& when) {
    if (when.length.family == random::Family::constant) {
      fault.length = when.length.value + when.length.plus;
    } else {
      fault.random_length = {when.length, stream(kind + " at " + std::to_string(fault.at.ns))};
    }
    return fault;
  }

  void read_stall(Fields& fields) {
    const world::FaultTarget target = this->target(fields);
    const auto on_wake = fields.value<world::OnWake>("on_wake").value_or(world::OnWake::send);
    const When when = this->when(fields, Length::plain);
    if (when.timing == Timing::random) {
      faults_.random_stalls.push_back(
          {numbered(target), when.mean_time_between, when.length, on_wake, when.variation});
    }
    if (when.timing != Timing::scheduled || !when.at) return;
    world::ScheduledStall stall{target.nodes, *when.at, {}, on_wake, when.repeat};
    stall.leader = target.leader;
    if (target.places.empty()) faults_.scheduled_stalls.push_back(lasting(stall, "stall", when));
    stall.whole_host = true;
    for (const auto& place : target.places) {
      stall.nodes = place.nodes;
      faults_.scheduled_stalls.push_back(lasting(stall, "stall", when));
    }
  }

  void read_partition(Fields& fields) {
    const Spot a = fields.get("a");
    const Spot b = fields.get("b");
    world::PartitionSides sides = read_sides(fields, scenario_);
    sides.direction = fields.value<world::Direction>("direction").value_or(sides.direction);
    const When when = this->when(fields, Length::plain);
    const bool each = fields.value<bool>("each").value_or(false);
    if (each && when.timing == Timing::scheduled) {
      context_.refuse(
          fields.get("each"),
          "\"each\" gives every node times of its own, but \"at\" sets one time for all",
          "\"mean_time_between\" or \"time_between\" in place of \"at\", or no \"each\"");
    }
    if (when.timing == Timing::scheduled && when.at) {
      faults_.scheduled_partitions.push_back(
          lasting(world::ScheduledPartition{sides, *when.at, {}, when.repeat}, "partition", when));
    }
    if (when.timing != Timing::random || !a || !b) return;
    const std::string name = "partition/" + Nodes::written(a) + "|" + Nodes::written(b);
    faults_.random_partitions.push_back(
        {sides, stream(name), when.mean_time_between, when.length, when.variation, each});
  }

  Way way(Fields& fields) {
    const Spot from = fields.get("from");
    const Spot to = fields.get("to");
    const Nodes& nodes = context_.nodes();
    Way out;
    if (from) out.sides.a = nodes.at(context_, from).value_or(out.sides.a);
    if (to) out.sides.b = nodes.at(context_, to).value_or(out.sides.b);
    const bool both = fields.value<bool>("both_ways").value_or(false);
    out.sides.direction = both ? world::Direction::both : world::Direction::a_to_b;
    if (from && to) out.written = Nodes::written(from) + ">" + Nodes::written(to);
    return out;
  }

  void read_hold_up(Fields& fields) {
    const Way way = this->way(fields);
    const When when = this->when(fields, Length::law);
    faults_.hold_ups.push_back({way.sides, stream("hold_up/" + way.written), when});
  }

  void read_route_change(Fields& fields) {
    const Way way = this->way(fields);
    world::RouteChange change{
        way.sides, stream("route_change/" + way.written), when(fields, Length::law), {}};
    fields.read(kRouteChange, change);
    faults_.route_changes.push_back(std::move(change));
  }

  void read_overload(Fields& fields) {
    world::Overload overload;
    overload.target = numbered(target(fields));
    overload.strikes = when(fields, Length::law);
    fields.read(kOverload, overload);
    faults_.overloads.push_back(std::move(overload));
  }

  void read_gray_failure(Fields& fields) {
    const world::FaultTarget target = numbered(this->target(fields));
    faults_.gray_failures.push_back({target, when(fields, Length::law)});
  }

  void read_clock_step(Fields& fields) {
    const world::FaultTarget target = numbered(this->target(fields));
    const When when = this->when(fields, Length::none);
    const auto forward = fields.value<Duration>("forward");
    const auto back = fields.value<Duration>("back");
    fields.only_one(kWays, "the clock is set both", "the clock is not set",
                    "\"forward\" or \"back\"");
    const Duration by = forward.value_or(-back.value_or(Duration{}));
    faults_.clock_steps.push_back({target, when, by});
  }

  void report_down(const Placed& crash, const world::ScheduledCrash& before, Duration from) {
    const std::string until = before.recover_after
                                  ? " until " + format_duration(from + *before.recover_after)
                                  : " for good";
    context_.refuse(crash.at,
                    context_.nodes().cluster.name(crash.crash.node) + " is down already, from " +
                        format_duration(from) + until,
                    "a crash while the node is up");
  }

  /// Whether `other`, which begins no later, has the node down when `crash` first strikes, or
  /// strikes again while that one lasts.
  bool report_overlap(const Placed& crash, const Placed& other) {
    const world::ScheduledCrash& later = crash.crash;
    const world::ScheduledCrash& before = other.crash;
    const world::Repeat& repeat = before.repeat;
    const std::int64_t every = repeat.every.ns;
    std::int64_t strike = every > 0 ? (later.at - before.at).ns / every : 0;
    if (repeat.times > 0) strike = std::min(strike, repeat.times - 1);
    const Duration from = before.at + Duration{strike * every};
    if (!before.recover_after || later.at < from + *before.recover_after) {
      report_down(crash, before, from);
      return true;
    }
    const Duration next = from + repeat.every;
    const bool comes = every > 0 && (repeat.times == 0 || strike + 1 < repeat.times) &&
                       next < end_.value_or(kLongestTime);
    if (!comes || (later.recover_after && next >= later.at + *later.recover_after)) return false;
    report_down(other, later, later.at);
    return true;
  }

  /// "kind/nodes#n": the n-th fault of its kind on these nodes, whatever stands between them.
  std::string stream(const std::string& name) {
    return name + "#" + std::to_string(ordinals_[name]++);
  }
  world::FaultTarget numbered(world::FaultTarget target) {
    target.stream = stream(target.stream);
    return target;
  }

  Context& context_;
  const Scenario& scenario_;
  std::optional<Duration> end_;  // of the run, if that is known
  world::Faults& faults_;
  std::vector<Placed> crashes_;
  std::map<std::string, int> ordinals_;
};

}  // namespace

void read_faults(Fields& scenario, Scenario& out) {
  world::Faults& faults = out.world.faults;
  const Spot list = scenario.get("faults");
  Context& context = scenario.context();
  if (!list || !is_list(context, list, 0)) return;
  FaultReader reader(context, out);
  const std::vector<std::size_t>& idle = context.session().options.idle_faults;
  for (std::size_t i = 0; i < list.node->members.size(); ++i) {
    if (std::find(idle.begin(), idle.end(), i) == idle.end()) {
      reader.read(list.at(i));
    } else {
      const world::Faults others = faults;
      reader.read(list.at(i));
      faults = others;
    }
  }
  reader.check_crashes();
  // The run is simulated up to each of these faults once more, so the work grows with their square.
  constexpr std::int64_t kMostOfLeader = 300;
  std::int64_t of_leader = 0;
  for (const auto& fault : list_of(faults)) {
    if (fault.at && fault.names_leader() && of_leader <= kMostOfLeader)
      of_leader += fault.repeat->count(out.duration - *fault.at);
  }
  if (of_leader > kMostOfLeader) {
    context.refuse(list, "the leader is struck " + std::to_string(of_leader) + " times in one run",
                   "at most " + std::to_string(kMostOfLeader) +
                       ": a shorter duration with more replications, or fewer \"times\"");
  }
}

}  // namespace flatline::scenario
