#pragma once
// The interface for importance sampling. A Steering object decides when faults strike and what
// happens to some messages. The room `rare` implements it, and computes the likelihood of each
// outcome.

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "flatline/base/ids.hpp"
#include "flatline/base/time.hpp"
#include "flatline/random/distribution.hpp"
#include "flatline/random/stream.hpp"
#include "flatline/world/timeline.hpp"

namespace flatline::world {

/// A trouble that comes again and again, as it strikes one node, one place or one cut.
struct Recurring {
  const void* entry = nullptr;  ///< Identifies the scenario's entry, which may strike many nodes.
  random::Sampler length;
  double cycle_s = 0;  ///< From one start to the next, on average.
  /// Generates its intervals without steering.
  std::function<IntervalSource(const random::StreamFactory&, SimInstant begin)> source;
  std::shared_ptr<const Process> process = {};  ///< Its distributions, which `source` draws from.
};

/// The outcome of a steered transmission.
struct Transmission {
  /// A delay, and the random draw that gives it. A link with correlated delays uses the draw.
  struct Delay {
    Duration time{};
    std::uint64_t bits = 0;
  };
  bool is_lost = false;
  std::optional<Delay> delay = {};  ///< Empty: the link draws it.
};

/// Steers one direction of a pair.
class LinkSteering {
 public:
  virtual ~LinkSteering() = default;
  /// The first instant from `t` on at which messages are steered.
  [[nodiscard]] virtual SimInstant next_window(SimInstant t) const = 0;
  /// Decides the transmission at `at` of a message that was sent at `sent` and is not cut off. An
  /// empty result leaves the decision to the link. REQUIRES: `sent` never goes back.
  virtual std::optional<Transmission> transmit(SimInstant sent, SimInstant at, bool in_burst) = 0;
  /// When the link's bursts of loss begin and end, in turn. Null if the link has none.
  [[nodiscard]] virtual std::shared_ptr<const std::vector<SimInstant>> burst_changes() const = 0;
};

/// Steers one replication. The functions with a body steer nothing.
class Steering {
 public:
  /// Gives the wait of the deadline at an instant, as a share of the time between two checks.
  using Waits = std::function<double(SimInstant)>;

  virtual ~Steering() = default;
  /// The intervals that replace those of a trouble. The same stream must get the same intervals.
  virtual std::vector<Interval> intervals(const std::string& stream, const Recurring& trouble) = 0;
  /// Null if the link is left alone. The result lives as long as this object.
  virtual LinkSteering* link(NodeId from, NodeId to) = 0;
  /// The same for a second connection, which carries the questions of a monitor. Its link to the
  /// monitor carries only acknowledgements.
  virtual LinkSteering* link_of_questions(NodeId /*from*/, NodeId /*to*/) { return nullptr; }
  /// How long each deadline of the monitor waits for the next check.
  [[nodiscard]] virtual Waits waits_of(NodeId /*monitor*/) const { return {}; }
  /// The start and the end of each stretch that the detectors forget, in turn and ascending. At an
  /// end, those that keep a window of gaps get back the window that they had at the start. Only the
  /// stream engine does that, and only for pushed heartbeats. REQUIRES: no crash, no wrong clock,
  /// and no stall at a start or an end.
  [[nodiscard]] virtual std::span<const SimInstant> forgotten() const { return {}; }

  // Where any member may send to any other, most pairs have no Link. The network then asks about
  // each message instead.

  /// Whether every pair needs a Link, so that link() is asked about it.
  [[nodiscard]] virtual bool needs_every_link() const { return true; }
  /// If not, transmit() and partner() are never called.
  [[nodiscard]] virtual bool steers_messages() const { return false; }
  /// Decides a message that is not cut off. An empty result leaves the decision to the network.
  virtual std::optional<Transmission> transmit(NodeId /*from*/, NodeId /*to*/, SimInstant /*at*/) {
    return std::nullopt;
  }
  /// The receiver of a message that a timer of `from` has addressed to `to`.
  virtual NodeId partner(NodeId /*from*/, NodeId to, SimInstant /*at*/) { return to; }

  /// The member whose timer began the exchange of the current message. The engine sets it.
  NodeId initiator{};
  /// transmit() has lost the packet that a link asks about next. That link resets this.
  bool repeats_loss = false;
};

}  // namespace flatline::world
