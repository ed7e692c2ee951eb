#include "flatline/protocol/memberlist.hpp"

#include <algorithm>
#include <array>

#include "protocol/memberlist_team.hpp"

namespace flatline::protocol {
namespace {

constexpr TimerId kProbing{0}, kSuspecting{1}, kGossip{2}, kExchange{3}, kRelaying{4}, kRejoin{5};

enum class Kind : std::uint8_t { ping, ask, ack, nack, gossip, tcp_ping, tcp_ack, state, reply };

// Sizes as its encoding gives them for names of eight letters.
constexpr std::int64_t kBytesOfKind[] = {80, 110, 25, 16, 7, 80, 25, 5, 5};
constexpr std::int64_t kItemBytes = 48, kStateBytes = 72;  // a piece of news, a member's state

/// Numbers of probes that are made for others.
constexpr std::uint32_t kForOthers = 1u << 31;

class MemberlistMember : public Member {
 public:
  MemberlistMember(MemberlistTeam& team, NodeId self)
      : Member(team.roster, self), settings_(&team.settings), team_(&team) {}

  void on_start(Context& context) override {
    begin(context);
    if (context.incarnation().value > 0) forget_disputed([&](auto m) { return not_known(m); });
    const Phase phase = settings_->phase;
    next_tick_ = first_of(context, settings_->probe_interval, phase);
    context.set_timer(kProbing, next_tick_);
    if (settings_->gossip_interval.ns > 0)
      gossip_tick_ = first_of(context, settings_->gossip_interval, phase);
    if (settings_->push_pull_interval.ns > 0) {
      context.set_timer(
          kExchange, first_of(context, settings_->push_pull_interval, phase) + exchange_interval());
    }
    if (context.incarnation().value > 0) exchange(context);  // It joins anew.
  }

  void on_timer(Context& context, TimerId timer, CatchUp) override {
    switch (timer.value) {
      case kProbing.value:
        return go_on_probing(context);
      case kSuspecting.value:
        return bury(context);
      case kGossip.value:
        return gossip(context);
      case kExchange.value:
        exchange(context);
        return context.set_timer(kExchange, context.now() + exchange_interval());
      case kRejoin.value:
        return rejoin(context);
      default:
        return give_up_relaying(context);
    }
  }

  void on_message(Context& context, NodeId from, std::span<const std::byte> payload) override {
    const Head head = read_head(payload);
    const std::uint32_t sender = number_of(from);
    const auto kind = static_cast<Kind>(head.kind);
    const bool is_many = is_worth_fetching(payload);
    if (is_many) {
      prefetch_all(std::span(this, 1));
      expect_news();
      read_items(payload, [known = held()](const Item& item) { known.expect(item.about); });
    }
    answer(context, kind, sender, head);
    if (!has_items(payload)) [[likely]]
      return;
    if (dead_.has_forgotten())
      read_items(payload, [&](const Item& item) { meet_again(context, item); });
    if (kind == Kind::state || kind == Kind::reply) {
      hear_many(context, count_items(payload),
                [&](std::size_t i) { return merged(read_item(payload, i)); });
    } else if (is_many) {
      hear_many(context, count_items(payload),
                [payload](std::size_t i) { return read_item(payload, i); });
    } else {
      read_items(payload, [&](const Item& item) { hear(context, item); });
    }
    set_moved_timers(context);
  }

 private:
  struct Relay {
    std::uint32_t number = 0, asked_by = 0, their_number = 0;
    LocalInstant due{};
  };

  [[nodiscard]] Duration exchange_interval() const {
    return settings_->push_pull_interval * push_pull_scale(known());
  }
  /// So many members, as it sees it: the dead count for a while.
  [[nodiscard]] std::uint32_t known() const { return team_->most_members - dead_.reaped(); }

  // --- Probing -------------------------------------------------------------------------------

  void go_on_probing(Context& context) {
    const LocalInstant now = context.now();
    if (waits_ && now < deadline_) {
      ask_others(context);
      context.set_timer(kProbing, deadline_);
      return;
    }
    if (waits_) reached_by_tcp_ ? adjust_health(-1) : fail(context);
    waits_ = false;
    if (now < next_tick_) return context.set_timer(kProbing, next_tick_);
    const Duration interval = settings_->probe_interval;
    next_tick_ = next_tick(next_tick_, interval, now);
    probe(context, now);
  }

  void probe(Context& context, LocalInstant now) {
    const auto target = next_to_probe([&] {
      dead_.reap(now - settings_->gossip_to_the_dead_time, !!settings_->reconnect_interval);
    });
    if (!target) return context.set_timer(kProbing, next_tick_);
    target_ = *target;
    claim_ = held(target_);
    // Who has reason to mistrust itself waits longer.
    deadline_ = now + settings_->probe_interval * (health_ + 1);
    waits_ = true;
    expected_nacks_ = nacks_ = 0;
    reached_by_tcp_ = false;
    const Head ping{static_cast<std::uint8_t>(Kind::ping), ++number_ & ~kForOthers, 0};
    if (claim_.belief() == Belief::alive) {
      send(context, target_, ping);
    } else {
      Letter letter(ping);
      letter.add({target_, claim_, self()});
      context.send(roster().member(target_), letter.bytes(), kBytesOfKind[0] + kItemBytes);
    }
    context.set_timer(kProbing, std::min(deadline_, now + settings_->probe_timeout));
  }

  void ask_others(Context& context) {
    const auto fits = [&](std::uint32_t m) {
      return m != target_ && held(m).belief() == Belief::alive;
    };
    const auto others = some(context, static_cast<std::size_t>(settings_->indirect_checks), fits);
    expected_nacks_ = static_cast<std::int64_t>(others.size());
    for (const std::uint32_t other : others)
      send(context, other, {static_cast<std::uint8_t>(Kind::ask), number_, target_});
    if (!settings_->disable_tcp_pings)
      stream(context, target_, {static_cast<std::uint8_t>(Kind::tcp_ping), number_, 0},
             Dialogue::opens);
  }

  void fail(Context& context) {
    adjust_health(expected_nacks_ > 0 ? expected_nacks_ - nacks_ : 1);
    context.announce({Fact::Kind::probe_failed, roster().member(target_)});
    hear(context, {target_, Claim(claim_.revision(), Belief::suspect), self()});
    set_moved_timers(context);
  }

  void adjust_health(std::int64_t by) {
    health_ = std::clamp<std::int64_t>(health_ + by, 0, settings_->awareness_max_multiplier - 1);
  }

  // --- Answering -----------------------------------------------------------------------------

  void answer(Context& context, Kind kind, std::uint32_t sender, const Head& head) {
    const auto as = [&](Kind reply) {
      return Head{static_cast<std::uint8_t>(reply), head.number, 0};
    };
    const auto is_mine = [&] {
      return waits_ && head.number == number_ && context.now() < deadline_;
    };
    switch (kind) {
      case Kind::ping:
        return send(context, sender, as(Kind::ack));
      case Kind::tcp_ping:
        return stream(context, sender, as(Kind::tcp_ack), Dialogue::answers);
      case Kind::ask:
        return relay(context, sender, head);
      case Kind::nack:
        nacks_ += is_mine() ? 1 : 0;
        return;
      case Kind::tcp_ack:
        reached_by_tcp_ = reached_by_tcp_ || is_mine();
        return;
      case Kind::ack:
        if ((head.number & kForOthers) != 0) return pass_on(context, head.number);
        if (!is_mine()) return;
        waits_ = false;
        adjust_health(-1);
        return context.set_timer(kProbing, std::max(next_tick_, context.now()));
      case Kind::state:
        return send_state(context, sender, Kind::reply, Dialogue::answers);
      case Kind::gossip:
      case Kind::reply:
        return;
    }
  }

  void relay(Context& context, std::uint32_t sender, const Head& head) {
    const std::uint32_t number = kForOthers | ++relayed_;
    relays_.push_back({number, sender, head.number, context.now() + settings_->probe_timeout});
    if (relays_.size() == 1) context.set_timer(kRelaying, relays_.front().due);
    send(context, head.about, {static_cast<std::uint8_t>(Kind::ping), number, 0});
  }

  void pass_on(Context& context, std::uint32_t number) {
    const auto at = std::find_if(relays_.begin(), relays_.end(),
                                 [&](const Relay& relay) { return relay.number == number; });
    if (at == relays_.end()) return;
    const Relay relay = *at;
    relays_.erase(at);
    send(context, relay.asked_by, {static_cast<std::uint8_t>(Kind::ack), relay.their_number, 0});
  }

  // Tells those who asked that there was no answer, so that they need not blame themselves.
  void give_up_relaying(Context& context) {
    while (!relays_.empty() && relays_.front().due <= context.now()) {
      const Relay relay = relays_.front();
      relays_.erase(relays_.begin());
      send(context, relay.asked_by, {static_cast<std::uint8_t>(Kind::nack), relay.their_number, 0});
    }
    if (!relays_.empty()) context.set_timer(kRelaying, relays_.front().due);
  }

  // --- Beliefs -------------------------------------------------------------------------------

  // Most items change nothing, and nothing foretells which, so they are sifted without a branch.
  template <typename Read>
  void hear_many(Context& context, std::size_t items, const Read& item_at) {
    std::array<std::uint32_t, Letter::kMostItems> left;
    for (std::size_t next = 0; next < items;) {
      const Beliefs::Row known = held();
      std::size_t count = 0;
      for (const std::size_t end = std::min(items, next + left.size()); next < end; ++next) {
        const Item item = item_at(next);
        // A suspicion that is known may still be confirmed.
        const std::uint32_t is_suspicion = item.claim.belief() == Belief::suspect ? 1 : 0;
        left[count] = static_cast<std::uint32_t>(next);
        count += item.claim.word + is_suspicion > known.of(item.about).word ? 1u : 0u;
      }
      if (count > 0) hear_fetched(context, {left.data(), count}, item_at);
    }
  }

  // What a large team holds is in no cache: fetched for many items at once, it is waited for once.
  // No two items of a letter are about the same member, so none changes what another one meets.
  template <typename Read>
  void hear_fetched(Context& context, std::span<std::uint32_t> places, const Read& item_at) {
    for (const std::uint32_t place : places) suspicions().expect(item_at(place).about);
    suspicions().expect_due();
    std::array<std::uint32_t, Letter::kMostItems> changing;
    std::size_t count = 0;
    for (const std::uint32_t place : places) {
      const Item item = item_at(place);
      const Suspicion* const suspicion = suspicions().find(item.about);
      if (item.claim.belief() != Belief::suspect) {
        dead_.expect(item.about);
      } else if (suspicion != nullptr && !confirms(*suspicion, item.from)) {
        continue;
      }
      if (suspicion != nullptr) suspicions().expect_due(*suspicion);
      places[count] = place;
      changing[count++] = item.about;
    }
    if (count == 0) return;
    news_.expect({changing.data(), count});
    for (const std::uint32_t place : places.first(count)) hear(context, item_at(place));
  }

  /// set_moved_timers() must follow.
  void hear(Context& context, const Item& item) {
    const Claim known = held(item.about);
    if (item.claim.revision() < known.revision()) return;
    if (item.about == self()) {
      if (item.claim > known) contradict(context, item.claim);
      return;
    }
    const Belief said = item.claim.belief(), before = known.belief();
    if (said == Belief::suspect) {
      if (before == Belief::alive) suspect(context, item);
      if (before == Belief::suspect) confirm(context, item);
      return;
    }
    if (said == Belief::alive && item.claim.revision() == known.revision()) return;
    if (said == Belief::dead && before == Belief::dead) return;
    if (before == Belief::suspect) {
      suspicions().drop(item.about);
      moves_suspecting_ = true;
    }
    if (before == Belief::dead) dead_.remove(item.about);
    if (said == Belief::dead) dead_.add(item.about, context.now(), team_->dead_rows);
    if (said == Belief::dead && settings_->reconnect_interval && !std::exchange(rejoins_, true))
      context.set_timer(kRejoin, first_of(context, *settings_->reconnect_interval, Phase::spread));
    hold(context, item.about, item.claim);
    spread(item);
  }

  void suspect(Context& context, const Item& item) {
    hold(context, item.about, item.claim);
    spread(item);
    const LocalInstant now = context.now();
    const std::span<const Duration> times = team_->suspicion_times.among(known());
    Suspicion& added = suspicions().add({.about = item.about,
                                         .members = known(),
                                         .since = now,
                                         .missing = static_cast<std::uint16_t>(times.size() - 1)},
                                        now + times.front());
    suspicions().share(added, item.from);
    moves_suspecting_ = true;
  }

  // Whether somebody new shares a suspicion that needs to be shared by more.
  bool confirms(const Suspicion& suspicion, std::uint32_t from) {
    return (suspicion.missing > 0) & !suspicions().is_shared_by(suspicion, from);
  }
  void confirm(Context& context, const Item& item) {
    Suspicion& suspicion = *suspicions().find(item.about);
    if (!confirms(suspicion, item.from)) return;
    if (--suspicion.missing > 0) suspicions().share(suspicion, item.from);
    const std::span<const Duration> times = team_->suspicion_times.among(suspicion.members);
    const Duration time = times[times.size() - 1 - suspicion.missing];
    suspicions().set_due(suspicion, std::max(context.now(), suspicion.since + time));
    moves_suspecting_ = true;
    spread(item);
  }

  void set_moved_timers(Context& context) {
    if (std::exchange(moves_suspecting_, false)) wait_for_suspicions(context, kSuspecting);
    if (std::exchange(moves_gossip_, false)) wait_for_gossip(context);
  }

  void contradict(Context& context, Claim claim) {
    const std::uint32_t revision = std::max(held(self()).revision(), claim.revision()) + 1;
    hold(context, self(), Claim(revision, Belief::alive));
    adjust_health(1);
    spread({self(), Claim(revision, Belief::alive), self()});
  }

  void bury(Context& context) {
    expect_news();
    const std::vector<std::uint32_t> overdue = suspicions().overdue(context.now());
    for (const std::uint32_t about : overdue) {
      held().expect(about);
      suspicions().expect(about);
      dead_.expect(about);
    }
    news_.expect(overdue);
    for (const std::uint32_t about : overdue)
      hear(context, {about, Claim(held(about).revision(), Belief::dead), self()});
    moves_suspecting_ = true;
    set_moved_timers(context);
  }

  // --- Gossip and full exchanges -------------------------------------------------------------

  void spread(const Item& item) {
    tell(item);
    moves_gossip_ = true;
  }

  void wait_for_gossip(Context& context) {
    if (settings_->gossip_interval.ns == 0) return;
    const Duration interval = settings_->gossip_interval;
    const LocalInstant now = context.now();
    // A round that is due now has still to come.
    if (gossip_tick_ < now)
      gossip_tick_ += interval * (((now - gossip_tick_).ns - 1) / interval.ns + 1);
    context.set_timer(kGossip, gossip_tick_);
  }

  void gossip(Context& context) {
    prefetch_all(std::span(this, 1));
    expect_news();
    const LocalInstant now = context.now();
    const auto fits = [&](std::uint32_t m) {
      return held(m).belief() != Belief::dead ||
             dead_.died_since(m, now - settings_->gossip_to_the_dead_time);
    };
    const auto count = static_cast<std::size_t>(settings_->gossip_nodes);
    if (is_large()) {
      expect_some(context, count, [&](std::uint32_t m) {
        held().expect(m);
        dead_.expect(m);
      });
      news_.prefetch_messages(count *
                              room_beside(kBytesOfKind[static_cast<std::size_t>(Kind::gossip)]));
    }
    for (const std::uint32_t to : some(context, count, fits)) {
      if (news_.empty()) break;
      send(context, to, {static_cast<std::uint8_t>(Kind::gossip), 0, 0});
    }
    gossip_tick_ = std::max(gossip_tick_, now) + settings_->gossip_interval;
    if (!news_.empty()) context.set_timer(kGossip, gossip_tick_);
  }

  void exchange(Context& context) {
    // A new process that knows nobody tries the addresses of its configuration.
    const bool joins = context.incarnation().value > 0 && dead_.reaped() + 1 == roster().size();
    const auto fits = [&](std::uint32_t m) { return joins || held(m).belief() == Belief::alive; };
    for (const std::uint32_t other : some(context, 1, fits))
      send_state(context, other, Kind::state, Dialogue::opens);
  }

  // Serf tries a failed member so seldom that the whole cluster tries each about once an interval.
  void rejoin(Context& context) {
    const std::vector<std::uint32_t> failed = dead_.since(context.now() - hours(24));
    rejoins_ = !failed.empty();
    if (!rejoins_) return;
    context.set_timer(kRejoin, context.now() + *settings_->reconnect_interval);
    const std::size_t alive = roster().size() - failed.size();
    const std::uint64_t drawn = uniform_below(draw(context), std::max(alive, failed.size()));
    if (drawn < failed.size()) send_state(context, failed[drawn], Kind::state, Dialogue::opens);
  }

  // Nothing is said of a member that is unknown or forgotten, and any sign of its life is news.
  Belief not_known(std::uint32_t about) {
    dead_.add_unknown(about, team_->dead_rows);
    return Belief::dead;
  }
  void meet_again(Context& context, const Item& item) {
    if (item.claim.belief() != Belief::alive || !dead_.is_forgotten(item.about)) return;
    dead_.remove(item.about);
    hold(context, item.about, item.claim);
    spread(item);
  }

  void send_state(Context& context, std::uint32_t to, Kind kind, Dialogue by) {
    const auto payload = list_of({static_cast<std::uint8_t>(kind), 0, 0},
                                 [&](std::uint32_t m) { return !dead_.is_forgotten(m); });
    context.send(roster().member(to), payload, kStateBytes * known(), by);
  }

  // A death learnt in an exchange counts only as a suspicion.
  [[nodiscard]] Item merged(Item item) const {
    if (item.claim.belief() == Belief::dead)
      item.claim = Claim(item.claim.revision(), Belief::suspect);
    item.from = self();
    return item;
  }

  // For items, in a packet that has so many bytes already.
  [[nodiscard]] std::size_t room_beside(std::int64_t bytes) const {
    return static_cast<std::size_t>(std::max<std::int64_t>(0, settings_->udp_buffer_size - bytes) /
                                    kItemBytes);
  }

  void send(Context& context, std::uint32_t to, const Head& head) {
    Letter letter(head);
    const std::int64_t bytes = kBytesOfKind[head.kind];
    if (!news_.empty()) [[unlikely]]
      news_.write(letter, room_beside(bytes),
                  retransmit_limit(settings_->retransmit_mult, known()));
    context.send(roster().member(to), letter.bytes(),
                 bytes + kItemBytes * static_cast<std::int64_t>(letter.items()));
  }

  void stream(Context& context, std::uint32_t to, const Head& head, Dialogue by) {
    context.send(roster().member(to), Letter(head).bytes(), kBytesOfKind[head.kind], by);
  }

  const MemberlistSettings* settings_;
  MemberlistTeam* team_;
  LocalInstant next_tick_{}, gossip_tick_{};
  std::int64_t health_ = 0;  // 0: it trusts itself
  // What was heard may have moved these timers.
  bool moves_suspecting_ = false, moves_gossip_ = false;
  bool rejoins_ = false;  // the timer for that is set

  // The probe that is going on.
  std::uint32_t number_ = 0, target_ = 0;
  Claim claim_;
  LocalInstant deadline_{};
  bool waits_ = false, reached_by_tcp_ = false;
  std::int64_t expected_nacks_ = 0, nacks_ = 0;

  std::uint32_t relayed_ = 0;
  std::vector<Relay> relays_;  // by rising due
  DeadMembers dead_;
};

}  // namespace

std::unique_ptr<Team> MemberlistSettings::gather(std::uint32_t nodes) const {
  return std::make_unique<Neighbours<MemberlistTeam, MemberlistMember>>(*this, nodes);
}

const detect::DetectorInfo& MemberlistSettings::verdicts() const {
  static const detect::DetectorInfo info = verdicts_of("memberlist");
  return info;
}

}  // namespace flatline::protocol
