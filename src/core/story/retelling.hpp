// Simulates the first replication of some worlds again, and sums up what each fault led to.
//
// The suspicions of a few nodes at a time pass through here and are dropped. What stays is one
// outcome for each fault, a coarse profile for each lane of the chart, and the events if the caller
// wants them. So memory does not grow with the heartbeats, and hardly with the false alarms.
#pragma once

#include <array>
#include <atomic>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <tuple>
#include <vector>

#include "sim/chronicle.hpp"
#include "sim/leader_faults.hpp"
#include "sweep/plan.hpp"
#include "world/fault_history.hpp"

namespace flatline::story {

/// The part of a run to show, and what is needed of it.
struct Request {
  Duration from{};
  std::optional<Duration> to = {};
  std::vector<NodeId> nodes = {};  ///< Empty: all.
  bool wants_charts = false;
  std::size_t most_events = 0;  ///< If there are more suspicions, none is kept as an event.
  unsigned jobs = 1;
  const std::atomic<bool>* stop = nullptr;
};

/// Faults of one kind with the same start and end, such as the pauses of one rack.
struct Incident {
  SimInstant start{};
  world::FaultKind kind = world::FaultKind::crash;
  SimInstant end{};
  auto operator<=>(const Incident&) const = default;
};

/// What an incident led to, for one setting and state.
struct Outcome {
  std::int64_t alarms = 0;  ///< False ones.
  std::int64_t open = 0;    ///< Those that last beyond the part that is shown.
  SimInstant first_alarm = SimInstant::never(), last_end = SimInstant::before_all();
  /// Of a crash: the monitors that were up, and that still suspected the node at its end.
  std::int64_t detections = 0;
  std::pair<SimInstant, NodeId> first_detection{SimInstant::never(), {}};
  SimInstant last_detection = SimInstant::before_all();
};
/// By the number of the setting, and by state.
using Outcomes = std::map<std::pair<std::size_t, State>, Outcome>;

/// A chart divides its time into so many columns.
inline constexpr std::size_t kColumns = 420;

struct StorySuspicion {
  sim::Suspicion suspicion;
  std::uint32_t setting = 0;
  State state = State::suspected;
  SimInstant fault = SimInstant::never();  ///< When the fault behind it began, if there is one.
};

/// The order in which suspicions are listed: by time, and then so that no two are equal.
bool is_listed_before(const StorySuspicion& a, const StorySuspicion& b);

/// A reader points at one of so many parts of a lane.
inline constexpr std::size_t kParts = 42;
/// The page lists so many suspicions.
inline constexpr std::size_t kMostListed = 400;

/// What the chart shows of one node under one setting.
struct Profile {
  /// In these columns, at most so many monitors suspected the node at once.
  struct Stretch {
    std::uint16_t first = 0, last = 0;
    std::uint32_t monitors = 0;
  };
  /// Wrongly suspected, wrongly dead, rightly suspected, rightly dead.
  std::array<std::vector<Stretch>, 4> bars;
  std::vector<SimInstant> actions;  ///< When the system acted on the node.
  /// The suspicions that last into one part of the lane.
  struct Part {
    std::size_t count = 0;
    std::vector<StorySuspicion> first = {};
  };
  std::map<std::size_t, Part> parts;
};

/// One detector setting, which is a column in the table that `flatline timeline` prints.
struct Setting {
  std::size_t world = 0, cell = 0;  ///< In Retelling::worlds, and in that world's cells.
  std::vector<State> states;        ///< Those that have events.
  std::uint32_t first_row = 0;      ///< The tally's row for the state `suspected`.
  std::vector<sim::Leadership> leaders = {};
  std::vector<sim::LeaderCount> leader_counts = {};
  std::vector<sim::Following> followings = {};
  std::vector<Profile> profiles = {};  ///< By NodeId; empty without charts.
};

struct IncidentCloseUp {
  Incident incident;
  std::size_t world = 0;
  sim::CloseUp beats;
  std::vector<StorySuspicion> suspicions = {};  ///< Of its pair, or of a whole team.
  /// If it is set, the close-up is of this false alarm, and `incident` has only a start: the last
  /// arrival before the alarm, or else its own.
  std::optional<StorySuspicion> alarm = {};
};

class Retelling {
 public:
  /// REQUIRES: the worlds differ only in how nodes are watched, and no setting is a program.
  /// Throws Failure if there is too much to hold, or once `*request.stop` is set.
  Retelling(std::vector<sweep::World> simulated, Request asked);
  Retelling(const Retelling&) = delete;
  Retelling& operator=(const Retelling&) = delete;

  const std::vector<sweep::World> worlds;
  const Request request;
  const SimInstant from, to;  ///< The part is [from, to).
  std::vector<Setting> settings;
  std::map<Incident, Outcomes> outcomes;
  Outcomes without_fault;
  std::vector<IncidentCloseUp> close_ups;
  std::vector<StorySuspicion> events;  ///< In no order.
  bool has_all_events = true;
  /// For the page: the count of the events' suspicions, and in no order some of each kind, which
  /// include its first kMostListed. A kind is a part of the run, a setting, and whether the
  /// suspicion is right, or follows a fault.
  std::size_t suspicion_count = 0;
  std::map<std::tuple<std::size_t, std::size_t, bool, bool>, std::vector<StorySuspicion>> listed;

  [[nodiscard]] const scenario::Scenario& scenario() const { return worlds.front().scenario; }
  [[nodiscard]] const scenario::Scenario& scenario_of(const Setting& setting) const {
    return worlds[setting.world].scenario;
  }
  /// The worlds share their faults, unless one of them names the leader.
  [[nodiscard]] std::size_t histories() const { return faults_.size(); }
  [[nodiscard]] const world::FaultHistory& faults(std::size_t world) const {
    return faults_[world % faults_.size()];
  }
  /// Whom a fault of the leader has struck at this time in the first world.
  [[nodiscard]] std::optional<NodeId> struck_leader(SimInstant at) const;
  /// Whether the request asks for this node, or for a monitor that watches it.
  [[nodiscard]] bool shows(NodeId node) const { return is_shown_[node.value]; }
  [[nodiscard]] bool shows(const world::FaultTrack& track) const;
  /// All incidents of the part in the order of time, each with whether it is scripted.
  [[nodiscard]] std::vector<std::pair<Incident, bool>> incidents() const;
  [[nodiscard]] std::vector<const world::FaultTrack*> tracks_of(std::size_t world,
                                                                const Incident& incident) const;
  /// The monitors of a node whose suspicions are shown.
  [[nodiscard]] std::vector<NodeId> monitors_of(std::size_t world, NodeId node) const;
  [[nodiscard]] bool is_up(std::size_t world, NodeId node, SimInstant from_time,
                           SimInstant to_time) const;
  /// REQUIRES: the suspicions are those of one node and one setting.
  [[nodiscard]] Profile profile_of(std::span<const StorySuspicion> suspicions, SimInstant begin,
                                   SimInstant end) const;

 private:
  void select_nodes();
  void plan_close_ups();
  void add_close_up_of_alarm();
  [[nodiscard]] std::optional<sim::CloseUp> close_up_subject(std::size_t world,
                                                             const Incident& incident) const;
  [[nodiscard]] std::vector<sim::Block> blocks_of(std::size_t world) const;
  void simulate(std::size_t world, bool only_close_ups = false);
  [[nodiscard]] std::vector<StorySuspicion> requested_suspicions(
      std::size_t world, const sim::Chronicle& chronicle) const;
  void add_profiles(std::span<const StorySuspicion> suspicions);
  void add(std::size_t world, std::vector<StorySuspicion> suspicions);
  void add_to_close_ups(std::size_t world, const StorySuspicion& one);
  void add_to_list(const StorySuspicion& one);
  void add_detections(StorySuspicion& one);
  void add_alarm(StorySuspicion& one, const sim::Suspicion* suspected);
  [[nodiscard]] std::optional<Incident> culprit_of(const StorySuspicion& one, SimInstant at) const;
  [[nodiscard]] bool is_failure(const world::FaultTrack& track, std::size_t setting) const;

  std::vector<std::unique_ptr<const sim::AimedWorld>> aimed_;  // by world; may be null
  std::vector<world::FaultHistory> faults_;
  std::optional<StorySuspicion> first_alarm_;                 // of the latest state that has one
  std::vector<bool> is_named_, is_named_monitor_, is_shown_;  // by NodeId
  std::vector<std::vector<std::uint32_t>> sender_numbers_;    // by world and NodeId
};

/// Whether one member leads the others, or holds a lease.
bool has_leaders(const scenario::Scenario& scenario);

}  // namespace flatline::story
