#pragma once
// Tests whether a node's silence of a given length causes a false alarm. Each trial is a short
// simulation on a quiet network that interrupts one node once.

#include <atomic>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "flatline/sim/run.hpp"
#include "product_study/tolerance.hpp"

namespace flatline::study {

/// The number of a trial fixes the random world, the node and the moment. Only the length of the
/// interruption varies between its runs.
class InterruptionTrials {
 public:
  /// The node that a trial interrupts.
  enum class Victim : std::uint8_t {
    watched,    ///< A watched node, or the leader.
    candidate,  ///< A member that could lead, but does not.
    monitor     ///< A node that watches or serves the others.
  };
  struct Outcome {
    /// A false alarm was raised about the watched victim. For other victims: about any node.
    bool has_alarm = false;
    std::int64_t alarms = 0;        ///< False alarms about any node.
    std::optional<double> onset_s;  ///< From the start of the interruption to the alarm.
    /// The monitor did not trust the node before the interruption. False if runs_all_nodes().
    bool is_never_trusted = false;
  };

  InterruptionTrials(const scenario::Scenario& scenario, const std::string& state,
                     Interruption interruption, const std::atomic<bool>* stop);

  /// The nodes that can be this kind of victim.
  [[nodiscard]] Tolerance::Role role_of(Victim victim) const;
  /// The weight of one alarm of a trial in the rate of one watched node.
  [[nodiscard]] double share_of(Victim victim) const;
  /// Whether all nodes run together, which makes a trial expensive.
  [[nodiscard]] bool runs_all_nodes() const { return quiet_.team || quiet_.push.gossips; }
  [[nodiscard]] double interval_s() const { return quiet_.push.interval.seconds(); }
  /// 0 if nodes keep their connections.
  [[nodiscard]] double reconnects_after_s() const {
    return quiet_.world.reconnect ? quiet_.world.reconnect->after.seconds() : 0;
  }

  /// Sizes the runs for a verdict after `verdict_s`, and for interruptions of up to `longest_s`.
  void prepare(double verdict_s, double longest_s);
  /// Makes the runs end this long after the interruption begins. Their beginnings stay the same.
  void end_after(double seconds);
  /// REQUIRES: prepare() was called, and the role has nodes. Throws Failure(kInterrupted).
  Outcome run(Victim victim, std::uint32_t trial, double length_s);
  /// The work so far, in estimated seconds. It is counted and not timed, so results repeat.
  [[nodiscard]] double spent_s() const { return spent_s_; }

 private:
  /// The world in which one node is interrupted.
  struct TrialWorld {
    scenario::Scenario scenario;
    std::optional<sim::PreparedWorld> world;
    std::size_t row = 0;
  };
  struct Choice {
    NodeId victim{};
    std::size_t sender = 0;  ///< An index into push.from. Unused if runs_all_nodes().
    std::uint32_t replication = 0;
  };

  [[nodiscard]] bool has_leader() const;
  [[nodiscard]] std::vector<NodeId> monitors_of(std::size_t sender) const;
  std::optional<Choice> choose(Victim victim, std::uint32_t trial);
  std::optional<Choice> choose_by_leader(Victim victim, std::uint32_t trial);
  std::optional<NodeId> leader_in(std::uint32_t replication);
  TrialWorld& world_for(const Choice& choice);
  [[nodiscard]] Outcome outcome_of(const qos::Tally& tally, const TrialWorld& setup, Victim victim,
                                   const Choice& choice, Duration begin) const;
  void count_work(const TrialWorld& setup, const qos::Tally& tally);

  const scenario::Scenario& whole_;
  scenario::Scenario quiet_;
  std::vector<sim::JudgedSetting> judged_;
  State state_ = State::suspected;
  Interruption interruption_;
  const std::atomic<bool>* stop_;
  std::vector<std::size_t> senders_;  // the senders that have a monitor, as indices into push.from
  Duration warm_up_{}, phases_{};
  std::map<std::pair<std::uint32_t, std::size_t>, TrialWorld> worlds_;  // by victim and sender
  std::map<std::uint32_t, std::optional<NodeId>> leaders_;              // by replication
  double spent_s_ = 0, last_run_s_ = 0;
};

}  // namespace flatline::study
