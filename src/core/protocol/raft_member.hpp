#pragma once
// What the members of every Raft have in common: terms and votes on a disk, letters, a count of
// votes, and what they say of their leader.

#include <cstdint>
#include <span>
#include <utility>
#include <vector>

#include "flatline/protocol/raft.hpp"
#include "protocol/member.hpp"

namespace flatline::protocol {

struct RaftTeam final : Team {
  RaftTeam(const RaftSettings& of, std::uint32_t nodes);
  [[nodiscard]] std::unique_ptr<NodeProgram> start(NodeId member) override;

  const RaftSettings settings;
  const Duration heartbeat_interval;
  const Roster roster;
  std::vector<std::uint32_t> newness;  // of the logs, by number
};

struct RaftLetter {
  enum class Kind : std::uint32_t {
    heartbeat,
    heard,
    ask,        // for a vote
    vote,       // an answer, yes or no
    ask_first,  // whether there would be one
    promise
  };
  Kind kind{};
  std::uint32_t term = 0;
  std::uint64_t log = 0;  // How new the sender's log is.
  std::uint64_t yes = 0;
};

class RaftMember : public NodeProgram {
 protected:
  using Kind = RaftLetter::Kind;
  enum class Role : std::uint8_t { follower, asks_first, candidate, leader };
  static constexpr std::uint32_t kNoMember = UINT32_MAX;
  static constexpr TimerId kClock{0}, kBeats{1}, kQuorum{2}, kDisk{3};

  RaftMember(const RaftTeam& team, NodeId self);

  /// What a process finds on its disk when it starts.
  void begin(Context& context);

  [[nodiscard]] const RaftSettings& settings() const { return team_->settings; }
  [[nodiscard]] Duration heartbeat_interval() const { return team_->heartbeat_interval; }
  [[nodiscard]] std::uint32_t members() const { return team_->roster.size(); }
  [[nodiscard]] std::uint32_t quorum() const { return members() / 2 + 1; }
  [[nodiscard]] std::uint32_t self() const { return self_; }
  [[nodiscard]] std::uint32_t number_of(NodeId node) const { return team_->roster.number_of(node); }

  [[nodiscard]] std::uint32_t term() const { return disk_.term; }
  [[nodiscard]] std::uint32_t voted_for() const { return disk_.vote; }
  [[nodiscard]] std::uint64_t log() const {
    return std::uint64_t{disk_.log_term} * (members() + 1) + team_->newness[self_];
  }
  /// A new term, in which nobody has the vote yet, or this member itself.
  void enter(Context& context, std::uint32_t term, std::uint32_t vote = kNoMember);
  void vote_for(Context& context, std::uint32_t candidate);
  /// Has the first entry that the leader of the term wrote.
  void take_log(Context& context);

  [[nodiscard]] Role role() const { return role_; }
  [[nodiscard]] std::uint32_t leader() const { return leader_; }
  /// It follows nobody from now on, until follow() says whom.
  void play(Context& context, Role role);
  void follow(Context& context, std::uint32_t leader);
  /// Stands for election, or asks who would vote: so much for the leader that it had.
  void stand(Context& context, Role role);
  void lead(Context& context);

  enum class Outcome : std::uint8_t { open, won, lost };
  /// The votes so far, with this one; a second of the same member does not count.
  Outcome count_vote(std::uint32_t from, bool yes);

  void send(Context& context, std::uint32_t to, const RaftLetter& letter);
  void send_to_others(Context& context, const RaftLetter& letter);
  /// The disk is done: what waited for it goes out.
  void post(Context& context);

  /// Uniform from `low` to below `high`; `low` if that is no less.
  Duration random(const Context& context, Duration low, Duration high);
  std::uint64_t draw(const Context& context) { return draws_.next(context); }

 private:
  struct Disk {
    std::uint32_t term = 0, vote = kNoMember, log_term = 0;
  };
  void write(Context& context);
  void believe(Context& context, std::uint32_t about, Belief belief);

  const RaftTeam* team_;
  std::uint32_t self_;
  Role role_ = Role::follower;
  std::uint32_t leader_ = kNoMember;
  std::uint32_t last_leader_ = kNoMember;  // that it had, or has
  Disk disk_;                              // as on the disk
  LocalInstant writes_since_ = LocalInstant::never();
  LocalInstant written_{};                                    // when the last change is on it
  std::vector<std::pair<std::uint32_t, RaftLetter>> outbox_;  // waits for that
  enum class Ballot : std::uint8_t { none, no, yes };
  std::vector<Ballot> ballots_;  // by member
  std::vector<Belief> beliefs_;  // the same
  OwnDraws draws_;
};

/// As hashicorp/raft has it (raft_hashicorp.cpp).
std::unique_ptr<NodeProgram> make_hashicorp_member(const RaftTeam& team, NodeId self);

}  // namespace flatline::protocol
