#pragma once
// The cluster's view of one node: when the first of its monitors suspects it, when most of them do,
// and when all do. Pairs report; what they say is put together afterwards, in order of time (ADR
// 0011).

#include <cstddef>
#include <cstdint>
#include <vector>

#include "flatline/base/time.hpp"
#include "flatline/qos/tally.hpp"
#include "sim/accounting/books.hpp"
#include "sim/verdicts/panel.hpp"

namespace flatline::sim {

/// Moments at which the node might crash: one in every stretch of `spacing`, at ever new places in
/// it, so that all phases between two heartbeats come alike. `draw` says where in the first.
class CrashMoments {
 public:
  CrashMoments(Duration spacing, std::uint64_t draw) : spacing_(spacing), draw_(draw) {}
  [[nodiscard]] Duration spacing() const { return spacing_; }
  /// Moment number i >= 0.
  [[nodiscard]] SimInstant at(std::int64_t i) const {
    // Multiples of the golden ratio, as fractions of 2^64, leave the smallest gaps.
    const std::uint64_t share = draw_ + static_cast<std::uint64_t>(i) * 0x9e3779b97f4a7c15u;
    const auto part =
        static_cast<unsigned __int128>(share) * static_cast<std::uint64_t>(spacing_.ns);
    return {i * spacing_.ns + static_cast<std::int64_t>(part >> 64)};
  }
  /// The first at `t` or later. REQUIRES: t >= 0.
  [[nodiscard]] std::int64_t first_from(SimInstant t) const {
    const std::int64_t i = t.ns / spacing_.ns;
    return at(i) < t ? i + 1 : i;
  }

 private:
  Duration spacing_;
  std::uint64_t draw_;
};

class NodeView {
 public:
  /// REQUIRES: both outlive this; the tally has rows for what a panel with several monitors shares.
  NodeView(NodeId node, const Panel& panel, std::size_t monitors, const CrashMoments& moments,
           Books& books);

  [[nodiscard]] const CrashMoments& moments() const { return moments_; }

  // What each monitor says. `shared` is Panel::shared_by() of the row that it is about.

  /// Node and monitor are both up from now on, or not any more.
  void watch(SimInstant at, bool begins) {
    changes_.push_back({at, kWatching, static_cast<std::int8_t>(begins ? 1 : -1)});
  }
  /// It has a verdict from now on, or none any more.
  void know(SimInstant at, std::uint32_t shared, bool begins) {
    changes_.push_back({at, shared | kKnows, static_cast<std::int8_t>(begins ? 1 : -1)});
  }
  /// It begins to suspect by mistake, for this reason.
  void suspect(SimInstant at, std::uint32_t shared, qos::Cause cause, NodeId monitor) {
    changes_.push_back({at, shared, 1, true, false, cause, monitor});
  }
  /// It suspects from now on, but that is no mistake: it did so before both were up.
  void suspect_without_mistake(SimInstant at, std::uint32_t shared, NodeId monitor) {
    changes_.push_back({.at = at, .shared = shared, .delta = 1, .monitor = monitor});
  }
  /// It suspects no more, because it trusts or because somebody went down. `is_momentary`: this
  /// ends a mistake that began at the same instant.
  void stop_suspecting(SimInstant at, std::uint32_t shared, NodeId monitor, bool trusts,
                       bool is_momentary) {
    changes_.push_back({at, shared, -1, trusts, is_momentary, {}, monitor});
  }

  /// What happened to the node.
  enum class Death : std::uint8_t { experiment, crash, gray_failure };
  /// Where to write when one monitor suspects the node after its death at `at`: an instant for each
  /// row that the panel shares, never() until it is written. `ended`: the node works again by now.
  /// `is_down`: the monitor is down at `at`. Valid until the next call.
  SimInstant* report(Death death, SimInstant at, bool ended, bool is_down = false);
  /// The same for `count` moments from number `first` on, one after the other.
  SimInstant* report_many(std::int64_t first, std::size_t count);

  /// Puts together what happened before `until`. REQUIRES: all monitors have said all that they
  /// hold of that time, and of deaths before `deaths`.
  void merge(SimInstant until, SimInstant deaths);

 private:
  static constexpr std::uint32_t kWatching = UINT32_MAX, kKnows = std::uint32_t{1} << 31;
  static constexpr std::size_t kQuorums = kStatesOfNodes, kAll = kQuorums - 1;

  struct Change {
    SimInstant at{};
    std::uint32_t shared = 0;
    std::int8_t delta = 0;
    bool turns = false;  // of mind: to a mistake, or to trust
    bool is_momentary = false;
    qos::Cause cause{};
    NodeId monitor{};  // who begins or ceases to suspect
  };
  struct Report {
    SimInstant at{};
    std::uint32_t first = 0;  // of its instants
    Death death{};
    bool ended = false, is_down = false;
  };
  // What enough monitors hold together.
  struct Held {
    bool suspects = false, mistake = false;
    Change began_with;
  };
  struct Shared {
    std::int32_t suspecting = 0, knowing = 0;
    Held held[kQuorums];
    SimInstant known_since[kQuorums];
  };

  static std::int32_t momentary_mistakes(const Change* first, const Change* last);
  void apply(const Change* first, const Change* last);
  void apply_watching(SimInstant at, std::int32_t delta);
  void apply_knowing(std::uint32_t shared, SimInstant at, std::int32_t delta);
  void turn(std::uint32_t shared, std::size_t quorum, const Change& change);
  void merge_deaths(SimInstant until);
  void book_death(const Report* first, const Report* last);
  void book(qos::RowTally& row, Death death, SimInstant at, SimInstant suspicion, bool ended);
  [[nodiscard]] qos::RowTally& row(std::uint32_t shared, std::size_t quorum) const;

  NodeId node_;
  const Panel* panel_;
  Books* books_;
  CrashMoments moments_;
  std::int32_t needed_[kQuorums];  // monitors
  std::int32_t watching_ = 0;
  SimInstant watched_since_{};
  std::vector<Shared> shared_;
  std::vector<Change> changes_;
  std::vector<Report> reports_;
  std::vector<SimInstant> instants_;
};

}  // namespace flatline::sim
