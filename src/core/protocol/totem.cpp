#include "flatline/protocol/totem.hpp"

#include <bit>
#include <cstring>
#include <span>
#include <utility>

#include "protocol/knet_links.hpp"
#include "protocol/member.hpp"
#include "protocol/service_barriers.hpp"

namespace flatline::protocol {
namespace {

constexpr TimerId kTokenLost{0}, kSendAgain{1}, kHeld{2}, kMerge{3}, kJoin{4}, kConsensus{5},
    kLinkPing{6}, kProbeLost{7};
constexpr Duration kJoinsEvery = milliseconds(50);
constexpr Duration kMergesAfter = milliseconds(200);
// So often the token goes round before a new ring counts, and before it is held for the first time.
constexpr std::uint32_t kRoundsToRecover = 4, kRoundsToIdle = 30;

/// Members by their place in the list, a bit each.
using Set = std::uint64_t;
constexpr Set only(std::uint32_t place) {
  return Set{1} << place;
}
constexpr std::uint32_t first_in(Set set) {
  return static_cast<std::uint32_t>(std::countr_zero(set));
}
constexpr bool has_all(Set set, Set part) {
  return (part & ~set) == 0;
}

/// Later rings have higher numbers; the one who founded it tells rings of two halves apart.
struct Ring {
  std::uint64_t number = 0;
  std::uint32_t founder = 0;
  bool operator==(const Ring&) const = default;
};

struct TotemLetter {
  enum class Kind : std::uint32_t {
    token,
    join,    // whom the sender knows, and whom it leaves out
    commit,  // goes round a new ring, before its token
    merge,   // to those outside: here is a ring
    barrier,
    ping,  // knet's own, from here on
    pong,
    probe,  // of the largest packet size
    probed
  };
  Kind kind{};
  std::uint64_t hops = 0;  // of a token or commit; or the barrier, a ping's time, a probe's size
  Ring ring{};             // of a join: the newest that the sender knows
  Set members = 0, failed = 0;
};

struct TotemTeam final : Team {
  TotemTeam(const TotemSettings& of, std::uint32_t nodes, bool with_pings)
      : settings(of), places(places_in(of.members, nodes)), pings(with_pings) {}
  [[nodiscard]] std::unique_ptr<NodeProgram> start(NodeId member) override;

  const TotemSettings settings;
  const std::vector<std::uint32_t> places;
  const bool pings;
};

class RingMember final : public NodeProgram {
 public:
  RingMember(const TotemTeam& team, NodeId self)
      : team_(&team), self_(team.places[self.value]), members_(only(self_)), told_(members_) {}

  void on_start(Context& context) override {
    looked_at_ = context.now();
    // The number of the last ring is on the disk: no two rings of one founder have the same.
    if (context.storage().size() == sizeof newest_)
      std::memcpy(&newest_, context.storage().data(), sizeof newest_);
    if (team_->pings) {
      const std::uint32_t life = context.incarnation().value;
      next_ping_ = looked_at_ + time_below(context.draw(context.open_draws("knet"), life),
                                           settings().ping_every());
      links_.emplace(settings().members.size(), self_, settings().token_timeout(),
                     next_ping_ - settings().ping_every(), life == 0);
      context.set_timer(kLinkPing, next_ping_);
    }
    gather(context);
  }

  void on_timer(Context& context, TimerId timer, CatchUp) override {
    look(context);
    switch (timer.value) {
      case kLinkPing.value:
        return ping(context);
      case kProbeLost.value:
        links_->end_probe(false, context.now());
        return probe(context);
      case kTokenLost.value:
        return gather(context);
      case kSendAgain.value:
        context.set_timer(kSendAgain, context.now() + settings().retransmits_after());
        return send(context, next(), passed_on_);
      case kHeld.value:
        return send(context, next(), passed_on_);
      case kMerge.value:
        return call_outsiders(context);
      case kJoin.value:
        suspect_the_silent(context);
        return join(context);
      case kConsensus.value:
        failed_ |= known_ & ~agreed_;
        return gather(context);
    }
  }

  void on_message(Context& context, NodeId from, std::span<const std::byte> payload) override {
    look(context);
    const auto letter = read_as<TotemLetter>(payload);
    const std::uint32_t place = team_->places[from.value];
    const Set sender = only(place);
    if (letter.kind < TotemLetter::Kind::ping && !is_linked(context, place)) return;
    switch (letter.kind) {
      case TotemLetter::Kind::ping:
        return send(context, place, {TotemLetter::Kind::pong, letter.hops});
      case TotemLetter::Kind::pong:
        links_->take_pong(place, {static_cast<std::int64_t>(letter.hops)}, context.now());
        return probe(context);
      case TotemLetter::Kind::probe:
        return send(context, place, {TotemLetter::Kind::probed, letter.hops});
      case TotemLetter::Kind::probed:
        if (links_->awaits(place, letter.hops)) links_->end_probe(true, context.now());
        return probe(context);
      case TotemLetter::Kind::barrier:
        if (letter.ring != ring_ || !barriers_) return;
        barriers_->hear(place, letter.hops);
        return tell_if_agreed(context);
      case TotemLetter::Kind::token:
        return take_token(context, letter);
      case TotemLetter::Kind::join:
        // What came in while it was stalled says how things were.
        if (woke_at_ == context.now()) return;
        // Members that set off each other repeat their joins in step. Such a tie is late.
        if (phase_ == Phase::gathers && joins_at_ == context.now()) suspect_the_silent(context);
        return take_join(context, sender, letter);
      case TotemLetter::Kind::commit:
        return take_commit(context, letter);
      case TotemLetter::Kind::merge:
        if (letter.ring == ring_ || (phase_ != Phase::operates && phase_ != Phase::gathers)) return;
        if (phase_ == Phase::gathers && has_all(known_, sender)) return;
        known_ |= sender;
        return gather(context);
    }
  }

 private:
  enum class Phase : std::uint8_t { gathers, commits, recovers, operates };

  [[nodiscard]] const TotemSettings& settings() const { return team_->settings; }
  [[nodiscard]] std::uint32_t next() const {
    const Set behind = ring_members_ & ~(only(self_) | (only(self_) - 1));
    return first_in(behind != 0 ? behind : ring_members_);
  }
  void send(Context& context, std::uint32_t to, const TotemLetter& letter) {
    constexpr std::int64_t kBytes = 100;
    if (letter.kind >= TotemLetter::Kind::ping || is_linked(context, to))
      context.send(settings().members[to], bytes_of(letter), kBytes);
  }
  bool is_linked(const Context& context, std::uint32_t other) {
    return links_ ? links_->is_up(other, context.now()) : context.now() >= linked_at_;
  }
  void probe(Context& context) {
    const std::optional<KnetLinks::Probe> next = links_->next_probe(context.now());
    if (!next) return;
    send(context, next->to, {TotemLetter::Kind::probe, next->size});
    context.set_timer(kProbeLost, next->until);
  }
  void ping(Context& context) {
    const LocalInstant now = context.now();
    send_to(context, all_others(), {TotemLetter::Kind::ping, static_cast<std::uint64_t>(now.ns)});
    // After a pause, the pings go on from its end.
    next_ping_ =
        (now - next_ping_ < settings().ping_every() ? next_ping_ : now) + settings().ping_every();
    context.set_timer(kLinkPing, next_ping_);
  }
  void send_to(Context& context, Set others, const TotemLetter& letter) {
    for (; others != 0; others &= others - 1) send(context, first_in(others), letter);
  }
  [[nodiscard]] Set all_others() const {
    const std::size_t unused = TotemSettings::kMostMembers - settings().members.size();
    return ~Set{0} >> unused & ~only(self_);
  }

  // Notices that it was stalled, as corosync does: it has something to do more often than that.
  void look(Context& context) {
    const Duration idle = context.now() - looked_at_;
    if (idle > settings().token_timeout() / 2) {
      woke_at_ = context.now();
      // With a single retransmit, it has nothing to do for longer than that without a stall.
      if (settings().carrier == TotemSettings::Carrier::knet &&
          idle > settings().retransmits_after())
        linked_at_ = woke_at_ + settings().links_up_after();
    }
    looked_at_ = context.now();
  }

  // Asks who is there, and waits until all who are known have said the same.
  void gather(Context& context) {
    phase_ = Phase::gathers;
    for (const TimerId timer : {kTokenLost, kSendAgain, kHeld, kMerge}) context.cancel_timer(timer);
    calls_ = false;
    barriers_.reset();
    known_ |= only(self_);
    agreed_ = only(self_);
    commit_hops_ = 0;
    join(context);
    context.set_timer(kConsensus, context.now() + settings().agrees_within());
    conclude(context);
  }

  void join(Context& context) {
    send_to(context, all_others(), {TotemLetter::Kind::join, 0, {newest_, self_}, known_, failed_});
    joins_at_ = context.now() + kJoinsEvery;
    context.set_timer(kJoin, joins_at_);
  }

  // Who was in the ring and has not agreed by now: silent, or of another view.
  void suspect_the_silent(Context& context) {
    Set silent = members_ & told_ & ~(agreed_ | failed_ | suspects_);
    suspects_ |= silent;
    for (; silent != 0; silent &= silent - 1)
      context.announce(
          {Fact::Kind::believes, settings().members[first_in(silent)], Belief::suspect});
  }

  void take_join(Context& context, Set sender, const TotemLetter& letter) {
    newest_ = std::max(newest_, letter.ring.number);
    // Under loss the first ring can take long. A member that crashes before it has to leave too.
    if (links_ && !has_all(std::exchange(met_, met_ | sender), sender)) {
      told_ |= sender;
      context.announce({Fact::Kind::believes, settings().members[first_in(sender)], Belief::alive});
    }
    if (phase_ != Phase::gathers) {
      // What was sent before this ring began is done with.
      const bool is_inside = has_all(ring_members_, sender);
      if (is_inside ? letter.ring.number < ring_.number : phase_ != Phase::operates) return;
      if (phase_ == Phase::operates && has_all(letter.failed, only(self_))) return;
    } else if (letter.members == known_ && letter.failed == failed_) {
      agreed_ |= sender;
      return conclude(context);
    } else if ((has_all(known_, letter.members) && has_all(failed_, letter.failed)) ||
               has_all(failed_, sender)) {
      return;
    }
    const std::pair before{known_, failed_};
    known_ |= letter.members;
    // Who leaves this member out is left out.
    if (has_all(letter.failed, only(self_))) {
      failed_ |= sender;
    } else if (!links_ || has_all(members_, sender)) {  // An outsider's verdicts do not count.
      failed_ |= letter.failed;
    }
    // Two outsiders that disagree would otherwise answer each other's joins without end.
    if (phase_ != Phase::gathers || before != std::pair(known_, failed_)) gather(context);
  }

  // If all agree, the first of them founds the ring.
  void conclude(Context& context) {
    const Set all = known_ & ~failed_;
    if (!has_all(agreed_, all) || first_in(all) != self_) return;
    const TotemLetter commit{TotemLetter::Kind::commit, 0, {newest_ + 1, self_}, all, 0};
    enter(context, commit);
    if (all != only(self_)) return pass_on(context, commit);
    operate(context);
    call_later(context, kMergesAfter);
  }

  void enter(Context& context, const TotemLetter& commit) {
    phase_ = Phase::commits;
    ring_ = commit.ring;
    newest_ = ring_.number;
    const auto stored = bytes_of(newest_);
    context.storage().assign(stored.begin(), stored.end());
    ring_members_ = commit.members;
    if (links_) barriers_.emplace(settings().members.size(), ring_members_, self_);
    context.cancel_timer(kJoin);
    context.cancel_timer(kConsensus);
  }

  // Goes round three times: who is in, all are in, and the founder sends the first token.
  void take_commit(Context& context, const TotemLetter& letter) {
    if (letter.hops <= commit_hops_) return;
    if (phase_ == Phase::gathers) {
      if (letter.members != (known_ & ~failed_) || letter.ring.number <= ring_.number) return;
      enter(context, letter);
    } else if (letter.ring != ring_ || phase_ == Phase::operates) {
      return;
    } else if (phase_ == Phase::commits) {
      phase_ = Phase::recovers;
      rounds_ = 0;
      token_hops_ = 0;
    } else {
      return pass_on(context, {TotemLetter::Kind::token, 0, ring_, 0, 0});
    }
    commit_hops_ = letter.hops;
    pass_on(context, letter);
  }

  void take_token(Context& context, TotemLetter letter) {
    if (letter.ring != ring_ || phase_ == Phase::gathers || phase_ == Phase::commits) return;
    // One that was sent again still says that the member before this one lives.
    context.set_timer(kTokenLost, context.now() + settings().token_timeout());
    if (letter.hops <= token_hops_) return;
    token_hops_ = letter.hops;
    if (phase_ == Phase::operates && barriers_ && barriers_->take_token(letter.members)) {
      send_to(context, ring_members_ & ~only(self_),
              {TotemLetter::Kind::barrier, barriers_->own(), ring_});
      rounds_ = kRoundsToRecover;
      tell_if_agreed(context);
    }
    if (++rounds_ == kRoundsToRecover) operate(context);
    if (ring_.founder != self_) return pass_on(context, letter);
    if (phase_ == Phase::operates) call_later(context, kMergesAfter);
    pass_on(context, letter, rounds_ > kRoundsToIdle);
  }

  void pass_on(Context& context, TotemLetter letter, bool holds = false) {
    ++letter.hops;
    passed_on_ = letter;
    const LocalInstant now = context.now();
    context.set_timer(kTokenLost, now + settings().token_timeout());
    context.set_timer(kSendAgain, now + settings().retransmits_after());
    if (holds) return context.set_timer(kHeld, now + settings().holds_for());
    send(context, next(), letter);
  }

  // The ring counts from now on.
  void operate(Context& context) {
    phase_ = Phase::operates;
    members_ = known_ = ring_members_;
    failed_ = 0;
    if (!links_ || members_ == only(self_)) tell(context);
  }

  void tell_if_agreed(Context& context) {
    if (barriers_->are_passed()) tell(context);
  }

  // Who was in the last ring that was told, and is not in this one, has left.
  void tell(Context& context) {
    Set changed = (told_ ^ ring_members_) | suspects_;
    for (; changed != 0; changed &= changed - 1) {
      const std::uint32_t other = first_in(changed);
      const bool left = !has_all(ring_members_, only(other));
      context.announce(
          {Fact::Kind::believes, settings().members[other], left ? Belief::dead : Belief::alive});
    }
    told_ = ring_members_;
    suspects_ = 0;
  }

  void call_later(Context& context, Duration wait) {
    if (!std::exchange(calls_, true)) context.set_timer(kMerge, context.now() + wait);
  }
  void call_outsiders(Context& context) {
    calls_ = false;
    // Those inside would not mind it.
    send_to(context, all_others() & ~members_, {TotemLetter::Kind::merge, 0, ring_, 0, 0});
    if (members_ == only(self_)) call_later(context, settings().holds_for());
  }

  const TotemTeam* team_;
  std::uint32_t self_;
  Phase phase_ = Phase::gathers;
  Set members_;                 // of the last ring that counted
  Set told_;                    // of the last ring that applications learnt of
  Set met_ = 0;                 // have asked to join at any time
  Set known_ = 0, failed_ = 0;  // as this member says when it joins
  Set agreed_ = 0;              // have said the same
  Set suspects_ = 0;            // have not answered in time
  Ring ring_{};               // that it is in, or about to be
  Set ring_members_ = 0;      // of that
  std::uint64_t newest_ = 0;  // number of a ring that it has heard of
  std::uint64_t rounds_ = 0;  // of the token
  std::uint64_t token_hops_ = 0, commit_hops_ = 0;
  TotemLetter passed_on_{};
  bool calls_ = false;  // outsiders, soon
  LocalInstant joins_at_{};  // next, while it gathers
  LocalInstant looked_at_{}, woke_at_ = LocalInstant::never();
  // Without pings, only a pause takes links down. Until then it hears and reaches nobody.
  LocalInstant linked_at_ = LocalInstant::before_all();
  std::optional<KnetLinks> links_;
  std::optional<ServiceBarriers> barriers_;  // of this ring; only with `links_`
  LocalInstant next_ping_{};
};

std::unique_ptr<NodeProgram> TotemTeam::start(NodeId member) {
  return std::make_unique<RingMember>(*this, member);
}

}  // namespace

std::unique_ptr<Team> TotemSettings::gather(std::uint32_t nodes) const {
  return std::make_unique<TotemTeam>(*this, nodes, has_pings());
}

// Pings outnumber the token by far, and here they would all be answered.
std::unique_ptr<Team> TotemSettings::gather_on_sound_links(std::uint32_t nodes) const {
  return std::make_unique<TotemTeam>(*this, nodes, false);
}

const detect::DetectorInfo& TotemSettings::verdicts() const {
  static const detect::DetectorInfo info = verdicts_of(
      "totem", {State::suspected, State::dead, State::first, State::majority, State::all});
  return info;
}

}  // namespace flatline::protocol
