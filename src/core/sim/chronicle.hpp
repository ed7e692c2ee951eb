// Writes down every suspicion and every leader of a run, for `flatline timeline`.
//
// The accounts of pairs and the ledger of a team report here when they book a change of mind. So a
// chronicle has the same false alarms as the tally, and the engine keeps its shortcuts for the
// heartbeats that change nothing. Only the pairs of a close-up go heartbeat by heartbeat.
#pragma once

#include <atomic>
#include <map>
#include <optional>
#include <tuple>
#include <vector>

#include "flatline/sim/run.hpp"
#include "sim/listener.hpp"

namespace flatline::sim {

class Judge;
struct Verdicts;

/// Whether a suspicion was justified when it began.
enum class Merit : std::uint8_t {
  mistaken,  ///< The run counts it as a false alarm.
  right,     ///< The node or its service was down.
  uncounted  ///< The node was up, but no trust was lost: it began in the warm-up, for example.
};

/// One stretch of time in which a row holds a node suspected, dead or replaced.
struct Suspicion {
  SimInstant start{}, end = SimInstant::never();
  NodeId node{}, by{};
  std::uint32_t row = 0;  ///< Of the tally.
  Merit merit = Merit::right;
  qos::Cause cause{};          ///< Only if it is mistaken.
  bool is_taken_back = false;  ///< It ends with trust, and not with a crash of `by` or the run.
};

struct Leadership {
  NodeId node{};
  SimInstant start{}, end = SimInstant::never();
};

/// A member that has once led takes another one for its leader.
struct Following {
  NodeId node{}, leader{};
  SimInstant at{};
};

/// From `at` on, so many members lead and are not paused.
struct LeaderCount {
  SimInstant at{};
  std::uint32_t count = 0;
};

/// What one row expects after a heartbeat, if no further one comes.
struct Outlook {
  SimInstant at{}, deadline{};
  std::uint32_t row = 0;
  /// The level of suspicion by the seconds since `at`. Empty if the deadline is not ahead.
  std::vector<std::pair<float, float>> levels;
};

/// The single heartbeats of one pair. For a team: all messages that one member sends.
struct CloseUp {
  NodeId node{};
  std::optional<NodeId> monitor;
  SimInstant from{}, to{};
  std::vector<SimInstant> sends = {}, losses = {}, arrivals = {};
  std::vector<Outlook> outlooks = {};
};

class Chronicle final : public Listener {
 public:
  /// Keeps the suspicions that last into the time from `from` on, and at most `most` of them.
  /// REQUIRES: `scenario` outlives this.
  Chronicle(const scenario::Scenario& scenario, SimInstant from, std::size_t most)
      : scenario_(&scenario), from_(from), most_(most) {}

  /// Simulates the block up to `end`, on the engine that `run` takes. It stops early once `*stop`
  /// is set. REQUIRES: no setting is a program.
  void record(const PreparedWorld& world, const std::vector<JudgedSetting>& settings,
              const Block& block, SimInstant end, const std::atomic<bool>* stop);
  [[nodiscard]] bool is_complete() const { return !is_full_; }

  std::vector<CloseUp> close_ups;     ///< The caller names them, and record() fills them.
  std::vector<Suspicion> suspicions;  ///< Those of one pair and row are in the order of time.
  std::vector<Leadership> leaders;    ///< In the order of their start.
  std::vector<LeaderCount> leader_counts;
  std::vector<Following> followings;  ///< In the order of time.

  // What the accounts and the ledger report.

  /// `by_all`: the row is about all monitors together, so another one may end the suspicion.
  void begin(const Suspicion& suspicion, bool by_all = false);
  /// `by` is empty for a row about all monitors together. Ignores what has not begun.
  void end(NodeId node, std::optional<NodeId> by, std::size_t row, SimInstant at,
           bool is_taken_back);
  /// Nobody watches the node any more, because it no longer leads.
  void end_all(NodeId node, SimInstant at, bool is_taken_back);
  void lead(NodeId node, bool holds, SimInstant at);
  void count_leaders(std::uint32_t count, SimInstant at);
  [[nodiscard]] bool looks_closely(NodeId node, NodeId monitor, SimInstant at) const;
  /// The monitor has judged a heartbeat of the node.
  void note_arrival(NodeId node, NodeId monitor, const Judge& judge, const Verdicts& verdicts,
                    SimInstant at);

  void message(const char* event, NodeId from, NodeId to, SimInstant at) override;
  void passage(NodeId from, NodeId to, const world::Passage& passage, SimInstant at) override;

 private:
  using Open = std::map<std::tuple<std::uint32_t, std::uint32_t, std::size_t>, Suspicion>;
  Open::iterator close(Open::iterator open, SimInstant at, bool is_taken_back);
  [[nodiscard]] bool sends_blindly() const;

  const scenario::Scenario* scenario_;
  SimInstant from_;
  std::size_t most_;
  std::atomic<bool> is_full_ = false;
  Open open_;  // by node, monitor and row
};

}  // namespace flatline::sim
