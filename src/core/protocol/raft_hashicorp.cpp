// hashicorp/raft 1.7 (raft.go, replication.go), which Consul, Nomad and Vault run: a follower looks
// at random times whether it has heard its leader, and votes for nobody while it has one.

#include <algorithm>
#include <array>

#include "protocol/raft_member.hpp"

namespace flatline::protocol {
namespace {

// A leader sends its commit index so often, up to twice as long apart, besides the heartbeats.
constexpr Duration kCommitTimeout = milliseconds(50);
constexpr Duration kLeastCheck = milliseconds(10);  // of the leader's lease

class HashicorpMember final : public RaftMember {
 public:
  HashicorpMember(const RaftTeam& team, NodeId self)
      : RaftMember(team, self),
        timeout_(settings().election_timeout),
        lease_(settings().leader_lease_timeout.value_or(timeout_ / 2)),
        peers_(team.roster.size()) {}

  void on_start(Context& context) override {
    begin(context);
    heard_at_ = context.now() - timeout_;
    wait(context);
  }

  void on_timer(Context& context, TimerId timer, CatchUp) override {
    switch (timer.value) {
      case kDisk.value:
        return post(context);
      case kBeats.value:
        return beat(context);
      case kQuorum.value:
        return check_lease(context);
      default:
        wait(context);
        if (role() != Role::follower || context.now() - heard_at_ >= timeout_) campaign(context);
    }
  }

  void on_message(Context& context, NodeId from, std::span<const std::byte> payload) override {
    const auto letter = read_as<RaftLetter>(payload);
    const std::uint32_t sender = number_of(from);
    switch (letter.kind) {
      case Kind::heartbeat:
        return obey(context, sender, letter);
      case Kind::ask:
        return vote(context, sender, letter);
      case Kind::ask_first:
        return promise(context, sender, letter);
      case Kind::heard:
        if (letter.term > term()) return step_down(context, letter.term);
        peers_[sender].heard_at = context.now();
        break;
      case Kind::vote:
        if (letter.term > term()) return step_down(context, letter.term);
        if (role() == Role::candidate && letter.term == term()) count(context, sender, letter);
        break;
      case Kind::promise:
        if (role() != Role::asks_first) break;
        if (letter.term > term() + 1) return step_down(context, letter.term);
        count(context, sender, letter);
        break;
    }
  }

 private:
  struct Peer {
    LocalInstant heard_at{};
    std::array<LocalInstant, 2> next{};  // heartbeat, commit index
  };

  Duration once_to_twice(const Context& context, Duration time) {
    return random(context, time, time * 2);
  }
  // The next look at the silence, or the end of an election.
  void wait(Context& context) {
    context.set_timer(kClock, context.now() + once_to_twice(context, timeout_));
  }

  void campaign(Context& context) {
    if (!settings().pre_vote) return stand_for_real(context);
    stand(context, Role::asks_first);
    count_vote(self(), true);
    send_to_others(context, {Kind::ask_first, term() + 1, log(), 0});
  }
  void stand_for_real(Context& context) {
    enter(context, term() + 1, self());
    stand(context, Role::candidate);
    count_vote(self(), true);
    send_to_others(context, {Kind::ask, term(), log(), 0});
  }

  // A follower goes on with the timer that it has.
  void step_down(Context& context, std::uint32_t to_term) {
    if (role() != Role::follower) {
      context.cancel_timer(kBeats);
      context.cancel_timer(kQuorum);
      wait(context);
    }
    play(context, Role::follower);
    if (to_term > term()) enter(context, to_term);
  }

  void obey(Context& context, std::uint32_t sender, const RaftLetter& letter) {
    if (letter.term >= term()) {
      if (letter.term > term() || role() != Role::follower) step_down(context, letter.term);
      follow(context, sender);
      take_log(context);
      heard_at_ = context.now();
    }
    send(context, sender, {Kind::heard, term(), log(), 0});
  }

  [[nodiscard]] bool has_other_leader(std::uint32_t than) const {
    return leader() != kNoMember && leader() != than;
  }

  void vote(Context& context, std::uint32_t sender, const RaftLetter& letter) {
    bool yes = false;
    if (!has_other_leader(sender) && letter.term >= term()) {
      if (letter.term > term()) step_down(context, letter.term);
      yes = voted_for() == sender || (voted_for() == kNoMember && letter.log >= log());
      if (yes && voted_for() == kNoMember) {
        vote_for(context, sender);
        heard_at_ = context.now();
      }
    }
    send(context, sender, {Kind::vote, term(), log(), yes ? 1u : 0u});
  }

  void promise(Context& context, std::uint32_t sender, const RaftLetter& letter) {
    const bool yes = !has_other_leader(sender) && letter.term >= term() && letter.log >= log();
    send(context, sender, {Kind::promise, yes ? letter.term : term(), log(), yes ? 1u : 0u});
  }

  void count(Context& context, std::uint32_t sender, const RaftLetter& letter) {
    // Who has lost waits until the time of the election is over.
    if (count_vote(sender, letter.yes != 0) != Outcome::won) return;
    if (role() == Role::asks_first) {
      wait(context);
      return stand_for_real(context);
    }
    lead(context);
    context.cancel_timer(kClock);
    context.set_timer(kQuorum, context.now() + lease_);
    for (Peer& peer : peers_) peer = {context.now(), {context.now(), context.now()}};
    beat(context);
  }

  // Each member is sent heartbeats on a schedule of its own.
  void beat(Context& context) {
    const LocalInstant now = context.now();
    LocalInstant next = LocalInstant::never();
    for (std::uint32_t other = 0; other < members(); ++other) {
      if (other == self()) continue;
      Peer& peer = peers_[other];
      if (std::min(peer.next[0], peer.next[1]) <= now)
        send(context, other, {Kind::heartbeat, term(), log(), 0});
      if (peer.next[0] <= now) peer.next[0] = now + once_to_twice(context, heartbeat_interval());
      if (peer.next[1] <= now) peer.next[1] = now + once_to_twice(context, kCommitTimeout);
      next = std::min({next, peer.next[0], peer.next[1]});
    }
    context.set_timer(kBeats, next);
  }

  // A leader resigns if most members have been silent for the lease.
  void check_lease(Context& context) {
    const LocalInstant now = context.now();
    std::uint32_t heard = 1;
    Duration oldest{};
    for (std::uint32_t other = 0; other < members(); ++other) {
      const Duration silence = now - peers_[other].heard_at;
      if (other == self() || silence > lease_) continue;
      ++heard;
      oldest = std::max(oldest, silence);
    }
    if (heard < quorum()) return step_down(context, term());
    context.set_timer(kQuorum, now + std::max(kLeastCheck, lease_ - oldest));
  }

  Duration timeout_, lease_;
  LocalInstant heard_at_{};
  std::vector<Peer> peers_;
};

}  // namespace

std::unique_ptr<NodeProgram> make_hashicorp_member(const RaftTeam& team, NodeId self) {
  return std::make_unique<HashicorpMember>(team, self);
}

}  // namespace flatline::protocol
