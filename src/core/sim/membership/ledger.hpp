#pragma once
// What the members of a team say of each other, held against the truth. A member that is held dead
// and lives is a mistake; how long after a crash the first, most and all others know is what the
// team is worth. Room grows with what is believed wrongly, and with who is down.

#include <array>
#include <boost/container/small_vector.hpp>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "base/huge_pages.hpp"
#include "base/pair_map.hpp"
#include "base/prefetch.hpp"
#include "flatline/protocol/team.hpp"
#include "flatline/qos/tally.hpp"
#include "flatline/sim/run.hpp"
#include "flatline/world/timeline.hpp"
#include "sim/accounting/books.hpp"
#include "sim/listener.hpp"
#include "sim/membership/recent_faults.hpp"

namespace flatline::sim {

class Ledger {
 public:
  /// The tally of such a run. Its rows are those of State, in that order: the first two of pairs,
  /// the others of nodes.
  static qos::Tally make_tally(const protocol::TeamSettings& team, std::size_t batches,
                               std::size_t nodes, std::size_t mistakes);

  /// Only the members in push.from are measured. REQUIRES: all outlive this; a tally as made here.
  Ledger(const scenario::Scenario& scenario, const world::Truth& truth, Books& books,
         Listener* listener);

  /// Begins to fetch what a change of this member's beliefs reads first.
  void expect(NodeId node) { prefetch_all(std::span(&member(node), 1)); }
  void take(NodeId member, const protocol::Fact& fact, SimInstant now);
  /// Only a crash that `is_timed` adds to the detection times.
  void crash(NodeId node, SimInstant now, bool is_timed);
  void recover(NodeId node, SimInstant now);
  void stall(NodeId node, SimInstant now, SimInstant end);
  void wake(NodeId node, SimInstant now);
  void sent(SimInstant now, bool delivered) {
    if (now >= batch_end_) [[unlikely]]
      begin_batch(now);
    ++sent_;
    delivered_ += delivered ? 1 : 0;
  }
  /// The run has left out this much time just before `at`. Detection times include it.
  void skip(SimInstant at, Duration time) { skips_.emplace_back(at, time); }
  void drop_listener() { listener_ = nullptr; }
  /// The member that leads in the latest term.
  [[nodiscard]] std::optional<NodeId> leader() const;
  /// The same, or else the member that has led last.
  [[nodiscard]] std::optional<NodeId> last_leader() const { return last_leader_; }
  // See ShortRun.
  [[nodiscard]] bool is_up(NodeId node) const { return members_[number_of_[node.value]].up; }
  [[nodiscard]] bool is_settled(bool of_those_up) const;
  [[nodiscard]] bool is_detected(NodeId node, State state) const;
  /// What has no end yet ends here.
  void finish(SimInstant end);

 private:
  static constexpr std::size_t kLevels = 2;  // suspected, dead
  static constexpr std::size_t kStatesOfNode = kStates.size() - kLevels;
  static constexpr std::size_t kMostBegun = 32;
  static constexpr std::uint32_t kNobody = UINT32_MAX;

  /// Since when something is held, and whether that began as a mistake.
  struct Held {
    bool holds = false, mistake = false;
    qos::Cause cause{};
    NodeId by{};  // who tipped the scales
    SimInstant since{};
  };
  /// What a member holds of another that it does not hold alive.
  struct Opinion {
    std::uint32_t about = 0;
    std::array<Held, kLevels> held;
  };
  // Mostly of none or one: that one lies beside the member.
  using Opinions = PairMap<Opinion, boost::container::small_vector<Opinion, 1>>;
  // What a change of belief reads comes first: a large team's members are in no near cache.
  struct alignas(kCacheLine) Member {
    NodeId id{};
    bool up = true;
    bool watches = true;  // what it holds counts
    bool watched = true;  // its crash counts, and it is a mistake to hold it dead while it lives
    qos::Cause blamed{};
    SimInstant blamed_at = SimInstant::before_all();  // when a reason for a mistake was last found
    SimInstant since = SimInstant::before_all();      // it is up, or down
    SimInstant watched_since = SimInstant::before_all();
    std::uint32_t suspects = 0;   // so many suspect it
    std::uint32_t dead_to = 0;    // so many others that count
    std::uint32_t witnesses = 0;  // of its crash, that are still up
    // Its crash; or the return of the first watcher, if all were down then and know whom to watch.
    // never() until that return.
    SimInstant missed_from{};
    std::array<Held, kStatesOfNode> held;
    // By member and level, once it has many opinions: these few bytes are mostly in a cache.
    std::vector<bool> holds;
    Opinions opinions;
    SimInstant restarted = SimInstant::before_all(), stalled_until = SimInstant::before_all();
    SimInstant started = SimInstant::before_all();  // the end of its last slow start
    bool leads = false, stalled = false, is_timed = true;
    qos::Cause resigned_for{};
    SimInstant unanswered = SimInstant::before_all();  // when a probe of it last failed
    // When it gave up leading though it lives, if nobody has led since.
    std::optional<SimInstant> resigned;
    std::uint64_t term = 0;  // in which it leads, or last led
    std::uint32_t follows = kNobody;
  };
  /// Is held already, and has still to be written into an opinion.
  struct Begun {
    Member* by = nullptr;
    std::uint32_t about = 0, level = 0;
    Held held;
  };

  // Of a crash only those know who were up at the time: who came later never met the member.
  [[nodiscard]] static bool is_witness(const Member& member, const Member& about) {
    return member.watches && (about.up || member.since <= about.missed_from);
  }
  [[nodiscard]] Held& held(Member& about, State state) const {
    return about.held[static_cast<std::size_t>(state) - kLevels];
  }
  [[nodiscard]] Member& member(NodeId node) { return members_[number_of_[node.value]]; }
  void hold(Member& by, std::uint32_t about, protocol::Belief belief, SimInstant now);
  bool hold_worse(Member& by, std::uint32_t about, protocol::Belief belief, SimInstant now);
  void write_begun();
  void turn(std::size_t row, Held& held, Member& about, bool holds, SimInstant now,
            bool changes_mind, NodeId by);
  void chronicle_turn(std::size_t row, const Held& held, const Member& about, SimInstant now,
                      bool changes_mind);
  void believe(Member& member, std::uint32_t about, std::size_t level, Held& held, bool holds,
               SimInstant now, bool changes_mind);
  void weigh(Member& about, SimInstant now, bool changes_mind, NodeId by);
  void weigh_all(SimInstant now);
  void begin_mistake(std::size_t row, Held& held, qos::Cause cause);
  void end_mistake(std::size_t row, Held& held, const Member& about, SimInstant now, bool trusts);
  void close_mistake(std::size_t row, Held& held, const Member& about, SimInstant now, bool trusts);
  void close_mistakes(Member& about, SimInstant now, bool trusts);
  void close_opinions(SimInstant end, SimInstant lasting_since);
  void settle_crash(Member& dead, bool recovered);
  void settle_pair(const Member& dead, Member& witness, bool recovered);
  void book_crash(std::size_t row, const Held* held, SimInstant crash, bool recovered);
  void count_time(SimInstant now);
  void count_up(const Member& member, bool is_up);

  // In ledger_leaders.cpp.
  [[nodiscard]] bool has_leaders() const {
    return whom_ == Watched::leader || whom_ == Watched::holder;
  }
  void lead(Member& member, const protocol::Fact& fact, SimInstant now);
  void act(Member& by, Member& about, bool holds, SimInstant now);
  [[nodiscard]] const Member* successor_of(const Member& former) const;
  void find_replaced(SimInstant now, NodeId by);
  void replace_living(Member& former, SimInstant now, NodeId by);
  void count_leaders(SimInstant now);

  void begin_batch(SimInstant now);

  // In ledger_causes.cpp.
  void find_supporters(const scenario::Scenario& scenario);
  qos::Cause cause_of(const Member& by, Member& about, SimInstant now);
  qos::Cause find_cause(const Member& by, const Member& about, SimInstant from);

  using Watched = protocol::TeamSettings::Watched;

  Watched whom_;
  Opinions::Rows rows_;
  std::vector<Member, HugePages<Member>> members_;
  std::vector<std::uint32_t> number_of_;  // by NodeId
  std::vector<std::uint32_t> down_;       // members
  std::vector<Begun> begun_;
  std::vector<std::pair<SimInstant, Duration>> skips_;
  RecentFaults faults_;
  Books* books_;
  Listener* listener_;
  Duration pace_, to_recover_, longest_stall_{};
  std::vector<NodeId> supporters_;  // whom a watched member needs: voters, grantors or servers
  std::size_t too_many_away_ = 0;
  bool loses_ = false;
  // Members that are up: those that watch, those that are watched, and those that do both.
  std::uint32_t watching_ = 0, watched_ = 0, both_ = 0;
  std::uint32_t leading_ = 0;  // and are not stalled
  SimInstant led_until_{};     // counted
  bool some_follow_ = false;   // members say whom they follow
  std::optional<NodeId> last_leader_;
  SimInstant counted_until_{};
  // Messages of the batch that ends there.
  SimInstant batch_end_ = SimInstant::before_all();
  std::int64_t sent_ = 0, delivered_ = 0;
};

}  // namespace flatline::sim
