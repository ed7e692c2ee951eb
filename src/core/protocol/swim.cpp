#include "flatline/protocol/swim.hpp"

#include <boost/container/static_vector.hpp>

#include "protocol/member.hpp"
#include "protocol/timer_jitter.hpp"

namespace flatline::protocol {
namespace {

constexpr TimerId kPeriod{0}, kPingTimeout{1}, kSuspicions{2};
constexpr std::size_t kMostSwimItems = 64;  // what fits into one packet
constexpr std::int64_t kSwimHeadBytes = 15, kSwimItemBytes = 20;

enum class SwimKind : std::uint8_t { ping, ack, ask, join, list };

/// 3 ceil(ln(n + 1)) without a logarithm, which no two machines compute alike to the last digit.
std::uint32_t passes_of(std::uint32_t members) {
  std::uint32_t steps = 0;
  for (double reached = 1; reached < members + 1.0; reached *= 2.718281828459045) ++steps;
  return 3 * steps;
}

struct SwimTeam {
  SwimTeam(const SwimSettings& settings, std::uint32_t nodes)
      : roster(settings.members, nodes),
        most_sends(passes_of(roster.size())),
        period(settings.period),
        ping_timeout(settings.ping_timeout.value_or(settings.period / 3)),
        suspicion(settings.suspicion.value_or(settings.period * most_sends)),
        indirect(static_cast<std::size_t>(settings.indirect)),
        phase(settings.phase),
        jitter(settings.jitter) {}

  Roster roster;
  std::uint32_t most_sends;  // of one piece of news by one member
  Duration period, ping_timeout, suspicion;
  std::size_t indirect;
  Phase phase;
  std::optional<Jitter> jitter;
};

class alignas(64) SwimMember : public Member {
 public:
  SwimMember(SwimTeam& team, NodeId self) : Member(team.roster, self), team_(&team) {}

  void on_start(Context& context) override {
    begin(context);
    joins_ = context.incarnation().value > 0;
    if (joins_) forget_disputed([](std::uint32_t) { return Belief::alive; });
    if (joins_) join(context);
    next_period_ = first_of(context, period(), team_->phase);
    context.set_timer(kPeriod, next_period_);
  }

  void on_timer(Context& context, TimerId timer, CatchUp) override {
    if (timer.value == kSuspicions.value) return bury(context);
    if (timer.value == kPingTimeout.value) return ask_others(context);
    const LocalInstant now = context.now();
    if (target_ != kNobody) fail(context);
    if (joins_) [[unlikely]]
      join(context);
    next_period_ = next_tick(next_period_, period(), now);
    if (team_->jitter) [[unlikely]]
      next_period_ =
          std::max(now, next_period_ + stray_.next(*team_->jitter, period(), draw(context)));
    context.set_timer(kPeriod, next_period_);
    probe(context, now);
  }

  void on_message(Context& context, NodeId from, std::span<const std::byte> payload) override {
    const Head head = read_head(payload);
    const std::uint32_t sender = number_of(from);
    switch (static_cast<SwimKind>(head.kind)) {
      case SwimKind::ping:
        send(context, sender, {static_cast<std::uint8_t>(SwimKind::ack), head.number, head.about});
        break;
      case SwimKind::ack:
        take_ack(context, head);
        break;
      case SwimKind::ask:
        // The number of who asks travels along, so that nothing is kept of it here.
        send(context, head.about,
             {static_cast<std::uint8_t>(SwimKind::ping), head.number, sender + 1});
        break;
      case SwimKind::join:
        send_list(context, sender);
        break;
      case SwimKind::list:
        return take_list(payload);
    }
    if (has_items(payload)) [[unlikely]]
      read_news(context, sender, payload);
  }

 private:
  [[nodiscard]] Duration period() const { return team_->period; }

  // A new process asks a member for its list until it has one. Without the present revisions,
  // nobody would contradict its suspicions.
  void join(Context& context) {
    for (const std::uint32_t other : some(context, 1, [](std::uint32_t) { return true; }))
      send(context, other, {static_cast<std::uint8_t>(SwimKind::join), 0, 0});
  }
  void send_list(Context& context, std::uint32_t to) {
    const auto payload = list_of({static_cast<std::uint8_t>(SwimKind::list), 0, 0},
                                 [](std::uint32_t) { return true; });
    context.send(roster().member(to), payload, kSwimHeadBytes + kSwimItemBytes * roster().size());
  }
  void take_list(std::span<const std::byte> payload) {
    joins_ = false;
    read_items(payload, [&](const Item& item) {
      const Claim alive(item.claim.revision(), Belief::alive), known = held(item.about);
      if (item.about != self() && known.belief() == Belief::alive && alive > known)
        learn(item.about, alive);
    });
  }

  void probe(Context& context, LocalInstant now) {
    const auto target = next_to_probe([] {});
    target_ = target.value_or(kNobody);
    if (!target) return;
    send(context, target_, {static_cast<std::uint8_t>(SwimKind::ping), ++number_, 0});
    context.set_timer(kPingTimeout, now + team_->ping_timeout);
  }

  void ask_others(Context& context) {
    if (target_ == kNobody) return;
    const auto fits = [&](std::uint32_t m) {
      return m != target_ && held(m).belief() != Belief::dead;
    };
    for (const std::uint32_t other : some(context, team_->indirect, fits))
      send(context, other, {static_cast<std::uint8_t>(SwimKind::ask), number_, target_});
  }

  void take_ack(Context& context, const Head& head) {
    if (head.about != 0 && head.about - 1 != self()) {
      send(context, head.about - 1,
           {static_cast<std::uint8_t>(SwimKind::ack), head.number, head.about});
    } else if (target_ != kNobody && head.number == number_) {
      target_ = kNobody;
      context.cancel_timer(kPingTimeout);
    }
  }

  // Whether the sender holds this member dead because it has missed the contradiction: the others
  // do not pass that on any more.
  [[nodiscard]] bool is_outdated(const Item& item, std::uint32_t sender) const {
    return item.about == self() && item.from == sender && item.claim.belief() == Belief::dead &&
           item.claim < held(self());
  }
  void remind(Context& context, std::uint32_t sender) {
    tell({self(), held(self()), self()});
    send(context, sender, {static_cast<std::uint8_t>(SwimKind::ack), 0, 0});
  }

  using Items = boost::container::static_vector<Item, kMostSwimItems>;

  void expect_changes(const Items& items) {
    boost::container::static_vector<std::uint32_t, kMostSwimItems> changing;
    for (const Item& item : items) {
      changing.push_back(item.about);
      suspicions().expect(item.about);
    }
    news_.expect({changing.data(), changing.size()});
  }

  [[gnu::noinline]] void read_news(Context& context, std::uint32_t sender,
                                   std::span<const std::byte> payload) {
    // What a large team holds is in no cache: fetched for all items at once, it is waited for once.
    const bool fetches = is_worth_fetching(payload);
    const Beliefs::Row known = held();
    if (fetches) read_items(payload, [&](const Item& item) { known.expect(item.about); });
    // Claims only rise, so what is stale now stays stale. After a partition that is most news.
    Items fresh;
    read_items(payload, [&](const Item& item) {
      if (item.claim > known.of(item.about) || item.about == self()) fresh.push_back(item);
    });
    if (fetches && !fresh.empty()) expect_changes(fresh);
    for (const Item& item : fresh) {
      if (is_outdated(item, sender)) remind(context, sender);
      hear(context, item);
    }
  }

  // Nobody got an answer within the period.
  void fail(Context& context) {
    context.announce({Fact::Kind::probe_failed, roster().member(target_)});
    const Belief verdict = team_->suspicion.ns > 0 ? Belief::suspect : Belief::dead;
    hear(context, {target_, Claim(held(target_).revision(), verdict), self()});
  }

  void hear(Context& context, const Item& item) {
    const Claim known = held(item.about);
    if (item.about == self()) {
      if (item.claim.belief() == Belief::alive || item.claim < known) return;
      const Claim contradiction(item.claim.revision() + 1, Belief::alive);
      hold(context, self(), contradiction);
      tell({self(), contradiction, self()});
      return;
    }
    if (item.claim <= known) return;
    hold(context, item.about, item.claim);
    tell(item);
    if (known.belief() == Belief::suspect) suspicions().drop(item.about);
    if (item.claim.belief() == Belief::suspect)
      suspicions().add({.about = item.about}, context.now() + team_->suspicion);
    wait_for_suspicions(context, kSuspicions);
  }

  // Suspects who have not contradicted in time.
  void bury(Context& context) {
    for (const std::uint32_t about : suspicions().overdue(context.now()))
      hear(context, {about, Claim(held(about).revision(), Belief::dead), self()});
    wait_for_suspicions(context, kSuspicions);
  }

  void send(Context& context, std::uint32_t to, const Head& head) {
    const Claim claim = held(to);
    if (claim.belief() != Belief::alive || !news_.empty()) [[unlikely]]
      return send_news(context, to, head, claim);
    const HeadWords words = words_of(head);
    context.send(roster().member(to), std::as_bytes(std::span(words)), kSwimHeadBytes);
  }

  [[gnu::noinline]] void send_news(Context& context, std::uint32_t to, const Head& head,
                                   Claim claim) {
    Letter letter(head);
    // Who is thought ill of learns it, and can contradict.
    if (claim.belief() != Belief::alive) letter.add({to, claim, self()});
    news_.write(letter, kMostSwimItems - letter.items(), team_->most_sends);
    context.send(roster().member(to), letter.bytes(),
                 kSwimHeadBytes + kSwimItemBytes * static_cast<std::int64_t>(letter.items()));
  }

  static constexpr std::uint32_t kNobody = UINT32_MAX;

  SwimTeam* team_;
  LocalInstant next_period_{};
  std::uint32_t number_ = 0;        // of the last probe
  std::uint32_t target_ = kNobody;  // whose answer is missing
  bool joins_ = false;              // it has restarted, and has no list yet
  TimerJitter stray_;
};

}  // namespace

std::unique_ptr<Team> SwimSettings::gather(std::uint32_t nodes) const {
  return std::make_unique<Neighbours<SwimTeam, SwimMember>>(*this, nodes);
}

const detect::DetectorInfo& SwimSettings::verdicts() const {
  static const detect::DetectorInfo info = verdicts_of("swim");
  return info;
}

}  // namespace flatline::protocol
