#pragma once
// What engines that run one after the other share: laws compiled once, settings grouped once.

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "flatline/protocol/program.hpp"
#include "flatline/sim/run.hpp"
#include "flatline/world/bottleneck.hpp"
#include "flatline/world/timeline.hpp"
#include "sim/accounting/pair_account.hpp"
#include "sim/leader_faults.hpp"
#include "sim/stream/calm.hpp"
#include "sim/stream/run_buffer.hpp"
#include "sim/stream/sample.hpp"
#include "sim/verdicts/panel.hpp"
#include "world/wire.hpp"

namespace flatline::sim {

/// Bytes of a message besides its payload: IPv4 and UDP (28), Ethernet with preamble and gap (38).
inline constexpr std::int64_t kHeaderBytes = 66;

/// The order of arrivals of one pair at one instant: by the message's index, so those of an earlier
/// incarnation first; copies last.
constexpr std::uint64_t arrival_order(std::uint64_t index, bool copy) {
  return index << 1 | (copy ? 1u : 0u);
}

/// What a program does about what came due during a stall that ends so.
constexpr protocol::CatchUp catch_up_of(world::OnWake on_wake) {
  switch (on_wake) {
    case world::OnWake::skip:
      return protocol::CatchUp::none;
    case world::OnWake::burst:
      return protocol::CatchUp::all;
    case world::OnWake::send:
      break;
  }
  return protocol::CatchUp::last;
}

/// Whether monitors ask over connections (asking_pair.hpp).
inline bool pings_over_connections(const protocol::PushSettings& push) {
  return push.asks && (push.asks->connected || push.asks->connects_anew());
}

class BlockPrograms;

struct Stage {
  Stage(const PreparedWorld& prepared, const std::vector<JudgedSetting>& settings,
        std::uint32_t replication, world::Steering* steering = nullptr,
        const std::atomic<bool>* stop = nullptr);

  /// One crash experiment in so many is booked row by row where rows share a slope: few enough to
  /// be cheap, and a power of two. Seen from the plan alone.
  static std::int64_t sample_every(const scenario::Scenario& scenario);

  /// An empty tally of the world.
  [[nodiscard]] qos::Tally make_tally() const;
  /// How far so many pairs may go before their views must put together what they hold: as long as
  /// that fits into memory, whatever they suspect. For ever if nobody shares a view.
  [[nodiscard]] Duration view_slice(std::size_t pairs) const;
  /// What the monitors of push.from[sender] hold of it together; null if nobody has several.
  [[nodiscard]] std::unique_ptr<NodeView> open_view(std::size_t sender, Books& books) const;
  /// The account of one pair. `stalls` are the monitor's, walked by the engine. REQUIRES: they, the
  /// books and the view outlive it.
  [[nodiscard]] std::unique_ptr<PairAccount> open_account(NodeId monitored, NodeId monitor,
                                                          world::TimelineView& stalls, Books& books,
                                                          NodeView* view, Listener* listener);
  /// One direction of a pair.
  [[nodiscard]] world::Link open_link(NodeId from, NodeId to);
  /// What that link is made from, without the way back that tcp needs.
  [[nodiscard]] world::LinkParts parts_of_link(NodeId from, NodeId to);
  /// The name below which the streams of a link hang.
  [[nodiscard]] std::string link_name(NodeId from, NodeId to) const;
  /// What tells calm time on that link; null if all its heartbeats must be simulated.
  [[nodiscard]] CalmFinder* calm_finder(NodeId from, NodeId to);

  std::unique_ptr<const AimedWorld> aimed;  ///< Null unless a fault names the leader.
  const PreparedWorld* world;
  std::uint32_t replication;
  random::StreamFactory streams;
  world::Truth truth;
  Panel panel;
  JudgeScratch judge_scratch;
  BlockPrograms* programs = nullptr;  ///< Null if no detector is a program.
  Chronicle* chronicle = nullptr;     ///< Hears of every suspicion; null in measured runs.
  /// In these stretches of time, sorted by their start, the stream engine goes one by one and
  /// reports messages to `heard_by`.
  std::vector<std::pair<SimInstant, SimInstant>> heard;
  Listener* heard_by = nullptr;
  SimInstant end{world->scenario().duration.ns};  ///< Where the stream engine stops.
  RunBuffer run_buffer;
  std::int64_t passed_over = 0;  ///< Heartbeats that were counted and not simulated.
  std::int64_t in_runs = 0;      ///< Heartbeats that the stream engine has handed over in runs.
  static constexpr std::uint32_t kAbsent = UINT32_MAX;
  /// Where the running engine has a node: its place among others, or kAbsent.
  struct Address {
    std::uint32_t place = kAbsent;
    std::uint32_t rank = 0;  ///< world::Cluster::rank()
  };
  std::vector<Address> addresses;  ///< By NodeId.

 private:
  [[nodiscard]] Duration moment_spacing() const;
  const Monitor& monitor(NodeId node);
  [[nodiscard]] std::optional<detect::Range> usual_delays(NodeId from, NodeId to) const;
  [[nodiscard]] std::unique_ptr<DetectionSample> open_sample(NodeId monitored,
                                                             NodeId monitor) const;
  [[nodiscard]] world::Conditions conditions_of(NodeId from, NodeId to) const;
  [[nodiscard]] world::ReturnPath return_path(NodeId from, NodeId to) const;
  void add_questions(NodeId node, NodeId monitor, world::ReturnPath& back) const;

  std::vector<qos::Notice> notices_;                                  // by row of a tally
  std::map<NodeId, Monitor> monitors_;                                // those asked for
  std::map<std::string, std::shared_ptr<world::Bottleneck>> queues_;  // those that links share
  std::vector<std::size_t> rows_without_checks_;
  std::map<std::pair<NodeId, NodeId>, std::shared_ptr<SimInstant>> connected_;  // see ReturnPath
  std::map<SamplePlan::Key, CalmFinder> calm_finders_;
};

}  // namespace flatline::sim
