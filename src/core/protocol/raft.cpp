// Raft as etcd has it, and as the paper does: they differ in how they measure silence.

#include "flatline/protocol/raft.hpp"

#include <algorithm>

#include "protocol/raft_member.hpp"

namespace flatline::protocol {
namespace {

// What etcd-io/raft does with each message (raft.go), the log left out.
class Elector : public RaftMember {
 public:
  void on_message(Context& context, NodeId from, std::span<const std::byte> payload) final {
    const auto letter = read_as<RaftLetter>(payload);
    const std::uint32_t sender = number_of(from);
    if (letter.term > term() && !take_new_term(context, letter)) return;
    if (letter.term < term()) return answer_the_past(context, sender, letter.kind);
    switch (letter.kind) {
      case Kind::heartbeat:
        return obey(context, sender);
      case Kind::heard:
        heard_[sender] = true;
        break;
      case Kind::ask:
      case Kind::ask_first:
        return vote(context, sender, letter);
      case Kind::vote:
        if (role() == Role::candidate) count(context, sender, letter);
        break;
      case Kind::promise:
        if (role() == Role::asks_first) count(context, sender, letter);
        break;
    }
  }

 protected:
  Elector(const RaftTeam& team, NodeId self) : RaftMember(team, self), heard_(team.roster.size()) {}

  /// It heard its leader, or gave its vote: the silence begins anew.
  virtual void end_silence(Context& context) = 0;
  /// It follows in another term, stands for election, or leads from now on.
  virtual void begin_role(Context& context) = 0;
  /// Whether its leader was heard within the shortest election timeout.
  [[nodiscard]] virtual bool heard_lately(const Context& context) const = 0;

  /// The silence was too long.
  void campaign(Context& context) {
    if (!settings().pre_vote) return stand_for_real(context);
    stand(context, Role::asks_first);
    ask_all(context, Kind::ask_first, term() + 1);
  }

  /// A leader that has not heard most members since the last call resigns.
  void check_quorum(Context& context) {
    heard_[self()] = true;
    const auto heard = std::count(heard_.begin(), heard_.end(), true);
    std::fill(heard_.begin(), heard_.end(), false);
    if (heard < quorum()) step_down(context);
  }

  void beat(Context& context) { send_to_others(context, {Kind::heartbeat, term(), log(), 0}); }

 private:
  void stand_for_real(Context& context) {
    enter(context, term() + 1, self());
    stand(context, Role::candidate);
    begin_role(context);
    ask_all(context, Kind::ask, term());
  }

  void ask_all(Context& context, Kind kind, std::uint32_t in_term) {
    count_vote(self(), true);
    send_to_others(context, {kind, in_term, log(), 0});
  }

  void step_down(Context& context) {
    play(context, Role::follower);
    begin_role(context);
  }

  // Whether the letter is to be read on.
  bool take_new_term(Context& context, const RaftLetter& letter) {
    const bool asks = letter.kind == Kind::ask || letter.kind == Kind::ask_first;
    if (asks && settings().check_quorum && leader() != kNoMember && heard_lately(context))
      return false;
    // Who only asks is not in that term yet, and neither is who only promises.
    if (letter.kind == Kind::ask_first || (letter.kind == Kind::promise && letter.yes != 0))
      return true;
    play(context, Role::follower);
    enter(context, letter.term);
    begin_role(context);
    return true;
  }

  // Who is cut off from its time learns the term, or it would go on for ever.
  void answer_the_past(Context& context, std::uint32_t sender, Kind kind) {
    const bool answers = settings().product == RaftSettings::Product::paper ||
                         settings().check_quorum || settings().pre_vote;
    if (kind == Kind::heartbeat && answers) {
      send(context, sender, {Kind::heard, term(), log(), 0});
    } else if (kind == Kind::ask_first) {
      send(context, sender, {Kind::promise, term(), log(), 0});
    } else if (kind == Kind::ask && settings().product == RaftSettings::Product::paper) {
      send(context, sender, {Kind::vote, term(), log(), 0});
    }
  }

  void obey(Context& context, std::uint32_t leader) {
    if (role() != Role::follower) step_down(context);
    end_silence(context);
    follow(context, leader);
    take_log(context);
    send(context, leader, {Kind::heard, term(), log(), 0});
  }

  void vote(Context& context, std::uint32_t sender, const RaftLetter& letter) {
    const bool is_free = voted_for() == sender ||
                         (voted_for() == kNoMember && leader() == kNoMember) ||
                         (letter.kind == Kind::ask_first && letter.term > term());
    const bool yes = is_free && letter.log >= log();
    const Kind answer = letter.kind == Kind::ask ? Kind::vote : Kind::promise;
    if (yes && letter.kind == Kind::ask) {
      vote_for(context, sender);
      end_silence(context);
    }
    send(context, sender, {answer, yes ? letter.term : term(), log(), yes ? 1u : 0u});
  }

  void count(Context& context, std::uint32_t sender, const RaftLetter& letter) {
    const Outcome outcome = count_vote(sender, letter.yes != 0);
    if (outcome == Outcome::lost) return step_down(context);
    if (outcome == Outcome::open) return;
    if (role() == Role::asks_first) return stand_for_real(context);
    lead(context);
    std::fill(heard_.begin(), heard_.end(), false);
    begin_role(context);
    beat(context);
  }

  std::vector<bool> heard_;  // by a leader, since it last checked
};

// Silence is a count of ticks, which come once a heartbeat.
class EtcdMember final : public Elector {
 public:
  EtcdMember(const RaftTeam& team, NodeId self)
      : Elector(team, self),
        timeout_(
            static_cast<std::uint32_t>(settings().election_timeout.ns / heartbeat_interval().ns)) {}

  void on_start(Context& context) override {
    begin(context);
    begin_role(context);
    // A server that starts does not wait for the whole timeout (initial-election-tick-advance).
    elapsed_ = timeout_ - 2;
    next_tick_ = context.now() + random(context, {}, heartbeat_interval());
    context.set_timer(kClock, next_tick_);
  }

  void on_timer(Context& context, TimerId timer, CatchUp) override {
    if (timer.value == kDisk.value) return post(context);
    // Of the ticks that a stall has swallowed one is made up for.
    const LocalInstant now = context.now();
    const Duration interval = heartbeat_interval();
    next_tick_ = next_tick(next_tick_, interval, now);
    context.set_timer(kClock, next_tick_);
    tick(context);
  }

 private:
  void tick(Context& context) {
    ++elapsed_;
    if (role() != Role::leader) {
      if (elapsed_ < patience_) return;
      elapsed_ = 0;
      return campaign(context);
    }
    if (elapsed_ >= timeout_) {
      elapsed_ = 0;
      if (settings().check_quorum) check_quorum(context);
    }
    if (role() == Role::leader) beat(context);
  }

  void end_silence(Context&) override { elapsed_ = 0; }
  void begin_role(Context& context) override {
    elapsed_ = 0;
    patience_ = timeout_ + uniform_below(draw(context), timeout_);
  }
  [[nodiscard]] bool heard_lately(const Context&) const override { return elapsed_ < timeout_; }

  std::uint64_t timeout_;  // in ticks, as all below
  std::uint64_t patience_ = 0, elapsed_ = 0;
  LocalInstant next_tick_{};
};

// Silence is measured by a timer that each heartbeat sets to a new random time.
class PaperMember final : public Elector {
 public:
  PaperMember(const RaftTeam& team, NodeId self) : Elector(team, self) {}

  void on_start(Context& context) override {
    begin(context);
    set_patience(context);
  }

  void on_timer(Context& context, TimerId timer, CatchUp) override {
    switch (timer.value) {
      case kDisk.value:
        return post(context);
      case kBeats.value:
        beat(context);
        return context.set_timer(kBeats, context.now() + heartbeat_interval());
      case kQuorum.value:
        context.set_timer(kQuorum, context.now() + settings().election_timeout);
        return check_quorum(context);
      default:
        set_patience(context);
        return campaign(context);
    }
  }

 private:
  void set_patience(Context& context) {
    const Duration least = settings().election_timeout;
    const Duration most = settings().election_timeout_max.value_or(least * 2);
    context.set_timer(kClock, context.now() + random(context, least, most));
  }

  void end_silence(Context& context) override {
    heard_at_ = context.now();
    set_patience(context);
  }

  void begin_role(Context& context) override {
    const bool leads = role() == Role::leader;
    if (leads == led_) return;
    led_ = leads;
    if (!leads) {
      context.cancel_timer(kBeats);
      context.cancel_timer(kQuorum);
      return set_patience(context);
    }
    context.cancel_timer(kClock);
    context.set_timer(kBeats, context.now() + heartbeat_interval());
    if (settings().check_quorum)
      context.set_timer(kQuorum, context.now() + settings().election_timeout);
  }

  [[nodiscard]] bool heard_lately(const Context& context) const override {
    return role() == Role::leader || context.now() - heard_at_ < settings().election_timeout;
  }

  LocalInstant heard_at_{};
  bool led_ = false;
};

}  // namespace

std::unique_ptr<NodeProgram> RaftTeam::start(NodeId member) {
  switch (settings.product) {
    case RaftSettings::Product::hashicorp:
      return make_hashicorp_member(*this, member);
    case RaftSettings::Product::paper:
      return std::make_unique<PaperMember>(*this, member);
    case RaftSettings::Product::etcd:
      break;
  }
  return std::make_unique<EtcdMember>(*this, member);
}

RaftSettings::RaftSettings(Product which) : product(which) {
  if (which != Product::etcd) heartbeat_interval.reset();
  if (which != Product::paper) return;
  election_timeout = milliseconds(150);
  pre_vote = check_quorum = false;
}

std::unique_ptr<Team> RaftSettings::gather(std::uint32_t nodes) const {
  return std::make_unique<RaftTeam>(*this, nodes);
}

const detect::DetectorInfo& RaftSettings::verdicts() const {
  static const detect::DetectorInfo info = verdicts_of("raft", {State::first, State::replaced});
  return info;
}

std::optional<Flaw> RaftSettings::no_member(const RaftSettings& raft) {
  const auto& all = raft.members;
  const auto is_member = [&](NodeId node) {
    return std::find(all.begin(), all.end(), node) != all.end();
  };
  if (std::all_of(raft.behind.begin(), raft.behind.end(), is_member)) return std::nullopt;
  return Flaw{"behind", "names a node that does not elect", "some of the members"};
}

std::optional<Flaw> RaftSettings::wrong_timeout(const RaftSettings& raft) {
  const Duration timeout = raft.election_timeout;
  if (raft.product == Product::etcd && timeout < raft.beats_every() * 5)
    return Flaw{"election_timeout", "is too short",
                R"(at least 5 heartbeat intervals, as in etcd, or "product": "paper". A sweep can )"
                R"(leave such settings out: "where": "election_timeout >= 5 * heartbeat_interval")",
                "heartbeat_interval"};
  if (raft.election_timeout_max && *raft.election_timeout_max < timeout)
    return Flaw{"election_timeout_max", "is too short", "no less than the shortest timeout"};
  if (raft.leader_lease_timeout && *raft.leader_lease_timeout > timeout)
    return Flaw{"leader_lease_timeout", "is too long", "no more than the election timeout"};
  return std::nullopt;
}

std::optional<Flaw> RaftSettings::wrong_product(const RaftSettings& raft) {
  if (raft.election_timeout_max && raft.product != Product::paper)
    return Flaw{"election_timeout_max", "cannot be set in this product", R"("product": "paper")"};
  if (raft.leader_lease_timeout && raft.product != Product::hashicorp)
    return Flaw{"leader_lease_timeout", "cannot be set in this product",
                R"("product": "hashicorp")"};
  if (!raft.check_quorum && raft.product == Product::hashicorp)
    return Flaw{"check_quorum", "cannot be switched off in this product", "true"};
  return std::nullopt;
}

}  // namespace flatline::protocol
