#include "protocol/sentinel.hpp"

#include <cstring>
#include <type_traits>

#include "protocol/program_parts.hpp"

namespace flatline::protocol {
namespace {

// Names and values of sentinel.c.
constexpr Duration kPingPeriod = seconds(1), kAskPeriod = seconds(1), kAnswerHolds = seconds(5);
constexpr Duration kTiltTrigger = seconds(2), kTiltPeriod = seconds(30);
constexpr Duration kElectionTimeout = seconds(10), kMaxDesync = seconds(1);
constexpr Duration kInfoPeriod = seconds(10), kInfoPeriodOfFailover = seconds(1);
constexpr TimerId kLook{0};

enum class SentinelKind : std::uint8_t { ping, pong, ask, answer, switched };

/// All that they say to each other; numbers of sentinels count from 1, 0 is nobody.
struct SentinelLetter {
  SentinelKind kind = SentinelKind::ping;
  bool is_down = false;
  std::uint16_t leader = 0;  ///< ask: who wants the vote; answer: who has it.
  std::uint32_t about = 0;   ///< Number of the master.
  std::uint64_t epoch = 0;
};
static_assert(sizeof(SentinelLetter) == 16 && std::is_trivially_copyable_v<SentinelLetter>);
constexpr std::int64_t kSentinelBytes[] = {14, 7, 150, 70, 200};  // as Redis writes them

struct Sentinels final : Team {
  Sentinels(const QuorumSettings& of, std::uint32_t nodes) : settings(of), number_of(nodes) {
    for (std::uint32_t i = 0; i < of.monitors.size(); ++i) number_of[of.monitors[i].value] = i + 1;
  }
  [[nodiscard]] std::unique_ptr<NodeProgram> start(NodeId member) override;

  const QuorumSettings settings;
  std::vector<std::uint32_t> number_of;  // by NodeId; 0: no sentinel
};

/// A master answers pings.
class Master final : public NodeProgram {
  void on_start(Context&) override {}
  void on_timer(Context&, TimerId, CatchUp) override {}
  void on_message(Context& context, NodeId from, std::span<const std::byte> payload) override {
    auto letter = read_as<SentinelLetter>(payload);
    letter.kind = SentinelKind::pong;
    context.send(from, bytes_of(letter),
                 kSentinelBytes[static_cast<std::size_t>(SentinelKind::pong)]);
  }
};

class Sentinel final : public NodeProgram {
 public:
  Sentinel(const Sentinels& team, NodeId self)
      : settings_(team.settings), team_(team), self_(team.number_of[self.value]) {}

  void on_start(Context& context) override;
  void on_timer(Context& context, TimerId, CatchUp) override;
  void on_message(Context& context, NodeId from, std::span<const std::byte> payload) override;

 private:
  enum class Step : std::uint8_t { none, wait_start, select, promote, wait_promotion, end };
  /// What another sentinel last answered.
  struct Other {
    LocalInstant answered{};
    bool says_down = false;
    std::uint32_t leader = 0;
    std::uint64_t leader_epoch = 0;
  };
  /// What the disk keeps of a vote.
  struct Vote {
    std::uint64_t leader = 0, epoch = 0;
  };
  struct Watch {
    LocalInstant last_pong{}, last_ping{}, unanswered{};
    LocalInstant failover_start{};
    LocalInstant info{};  // when its replica last said who it is
    std::uint64_t failover_epoch = 0;
    bool waits = false;  // for an answer since `unanswered`
    bool suspected = false, dead = false, replaced = false;
    bool has_answers = false;  // some of `others` may say that it is down, or name a leader
    Step step = Step::none;
    Belief belief = Belief::alive;
    std::vector<Other> others;  // by number - 1
  };

  [[nodiscard]] Duration ping_period() const { return std::min(kPingPeriod, settings_.patience()); }
  Duration up_to(const Context& context, Duration width) {
    return time_below(draws_.next(context), width);
  }
  void send(Context& context, NodeId to, const SentinelLetter& letter) const {
    context.send(to, bytes_of(letter), kSentinelBytes[static_cast<std::size_t>(letter.kind)]);
  }
  void keep(Context& context);
  void ping(Context& context, std::uint32_t about, LocalInstant now);
  void look_at(Context& context, std::uint32_t about, LocalInstant now);
  [[nodiscard]] bool starts_failover(Context& context, std::uint32_t about, LocalInstant now);
  void ask(Context& context, std::uint32_t about, LocalInstant now, bool at_once);
  void go_on(Context& context, std::uint32_t about, LocalInstant now);
  void replace(Context& context, std::uint32_t about);
  Vote vote(Context& context, std::uint32_t about, std::uint64_t epoch, std::uint32_t leader);
  [[nodiscard]] std::uint32_t leader_of(Context& context, std::uint32_t about);
  void tell(Context& context, std::uint32_t about);
  [[nodiscard]] LocalInstant quiet_until(LocalInstant now) const;

  const QuorumSettings& settings_;
  const Sentinels& team_;
  std::uint32_t self_;
  OwnDraws draws_;
  std::uint64_t epoch_ = 0;
  std::vector<Watch> masters_;
  std::vector<Vote> votes_;  // by master
  LocalInstant next_look_{}, tilt_until_{};
  Duration period_{};  // between two looks
};

std::unique_ptr<NodeProgram> Sentinels::start(NodeId member) {
  if (number_of[member.value] == 0) return std::make_unique<Master>();
  return std::make_unique<Sentinel>(*this, member);
}

void Sentinel::on_start(Context& context) {
  draws_.open(context, "sentinel");
  const LocalInstant now = context.now();
  votes_.resize(settings_.watched.size());
  if (const std::vector<std::byte>& disk = context.storage(); !disk.empty()) {
    std::memcpy(&epoch_, disk.data(), sizeof epoch_);
    std::memcpy(votes_.data(), disk.data() + sizeof epoch_, votes_.size() * sizeof(Vote));
  }
  Watch fresh;
  // Everything that has a time has it behind it.
  fresh.last_pong = fresh.last_ping = now - kPingPeriod * 2;
  fresh.failover_start = now - settings_.failover_timeout * 2;
  fresh.others.resize(settings_.monitors.size(), {now - kAnswerHolds * 2});
  masters_.assign(settings_.watched.size(), fresh);
  for (Watch& master : masters_) master.info = now - up_to(context, kInfoPeriod);
  next_look_ = now + up_to(context, kPingPeriod);
  tilt_until_ = now;
  context.set_timer(kLook, next_look_);
}

void Sentinel::keep(Context& context) {
  std::vector<std::byte>& disk = context.storage();
  disk.resize(sizeof epoch_ + votes_.size() * sizeof(Vote));
  std::memcpy(disk.data(), &epoch_, sizeof epoch_);
  std::memcpy(disk.data() + sizeof epoch_, votes_.data(), votes_.size() * sizeof(Vote));
}

void Sentinel::on_timer(Context& context, TimerId, CatchUp) {
  const LocalInstant now = context.now();
  // Who was held up himself judges nobody for a while.
  if (now - next_look_ + period_ > kTiltTrigger) tilt_until_ = now + kTiltPeriod;
  for (std::uint32_t about = 0; about < masters_.size(); ++about) look_at(context, about, now);
  // 10 to 19 looks a second. Those at which nothing can be due are left out.
  const auto per_second = 10 + up_to(context, nanoseconds(10)).ns;
  period_ = milliseconds(1000 / static_cast<std::int32_t>(per_second));
  const LocalInstant quiet = quiet_until(now);
  next_look_ = std::max(now + period_, quiet + up_to(context, period_));
  context.set_timer(kLook, next_look_);
}

LocalInstant Sentinel::quiet_until(LocalInstant now) const {
  LocalInstant until = now + kPingPeriod;
  for (const Watch& master : masters_) {
    if (master.step != Step::none || (master.suspected && !master.replaced)) return now;
    until = std::min(
        until, std::max(master.last_pong + ping_period(), master.last_ping + ping_period() / 2));
    if (master.waits && !master.suspected)
      until = std::min(until, master.unanswered + settings_.patience());
  }
  return until;
}

void Sentinel::ping(Context& context, std::uint32_t about, LocalInstant now) {
  Watch& master = masters_[about];
  if (now - master.last_pong <= ping_period() || now - master.last_ping <= ping_period() / 2)
    return;
  master.last_ping = now;
  if (!master.waits) master.unanswered = now;
  master.waits = true;
  send(context, settings_.watched[about], {SentinelKind::ping, false, 0, about, 0});
}

void Sentinel::look_at(Context& context, std::uint32_t about, LocalInstant now) {
  ping(context, about, now);
  if (now < tilt_until_) return;
  Watch& master = masters_[about];
  master.suspected = master.waits && now - master.unanswered > settings_.patience();
  if (!master.suspected && !master.has_answers && master.belief == Belief::alive &&
      master.step == Step::none && !master.replaced) [[likely]] {
    if (now - master.info > kInfoPeriod) master.info = now;
    return;
  }
  std::uint32_t down = 1;
  for (const Other& other : master.others) down += other.says_down ? 1 : 0;
  master.dead = master.suspected && down >= settings_.votes_needed();
  tell(context, about);
  if (!master.replaced) {
    if (starts_failover(context, about, now)) ask(context, about, now, true);
    go_on(context, about, now);
  }
  ask(context, about, now, false);
  const bool in_need = master.dead || master.step != Step::none;
  if (now - master.info <= (in_need ? kInfoPeriodOfFailover : kInfoPeriod)) return;
  master.info = now;
  if (master.step == Step::wait_promotion) master.step = Step::end;
}

bool Sentinel::starts_failover(Context& context, std::uint32_t about, LocalInstant now) {
  Watch& master = masters_[about];
  if (!master.dead || master.step != Step::none) return false;
  if (now - master.failover_start < settings_.failover_timeout * 2) return false;
  master.step = Step::wait_start;
  master.failover_epoch = ++epoch_;
  master.failover_start = now + up_to(context, kMaxDesync);
  keep(context);
  return true;
}

// Whether the others hold it down too; who has begun a failover also wants their vote.
void Sentinel::ask(Context& context, std::uint32_t about, LocalInstant now, bool at_once) {
  Watch& master = masters_[about];
  master.has_answers = false;
  for (std::uint32_t i = 0; i < master.others.size(); ++i) {
    if (i + 1 == self_) continue;
    Other& other = master.others[i];
    if (now - other.answered > kAnswerHolds) {
      other.says_down = false;
      other.leader = 0;
    } else {
      master.has_answers = true;
    }
    if (!master.suspected || master.replaced) continue;
    if (!at_once && now - other.answered < kAskPeriod) continue;
    const bool wants = master.step != Step::none;
    send(context, settings_.monitors[i],
         {SentinelKind::ask, false, static_cast<std::uint16_t>(wants ? self_ : 0), about, epoch_});
  }
}

Sentinel::Vote Sentinel::vote(Context& context, std::uint32_t about, std::uint64_t epoch,
                              std::uint32_t leader) {
  Vote& mine = votes_[about];
  epoch_ = std::max(epoch_, epoch);
  if (mine.epoch < epoch && epoch_ <= epoch) {
    mine = {leader, epoch_};
    // Who voted for another does not begin a failover of his own for a long time.
    if (leader != self_)
      masters_[about].failover_start = context.now() + up_to(context, kMaxDesync);
  }
  keep(context);
  return mine;
}

// Who has most votes, if they are enough.
std::uint32_t Sentinel::leader_of(Context& context, std::uint32_t about) {
  const Watch& master = masters_[about];
  std::vector<std::uint32_t> votes(settings_.monitors.size() + 1);
  for (const Other& other : master.others) {
    if (other.leader != 0 && other.leader_epoch == epoch_) ++votes[other.leader];
  }
  const auto most = [&] {
    return static_cast<std::uint32_t>(std::max_element(votes.begin(), votes.end()) - votes.begin());
  };
  const std::uint32_t ahead = votes[most()] > 0 ? most() : self_;
  const Vote mine = vote(context, about, master.failover_epoch, ahead);
  if (mine.epoch == master.failover_epoch) ++votes[mine.leader];
  const auto majority = static_cast<std::uint32_t>(settings_.monitors.size() / 2 + 1);
  return votes[most()] >= std::max(majority, settings_.votes_needed()) ? most() : 0;
}

// One step of a failover at each look.
void Sentinel::go_on(Context& context, std::uint32_t about, LocalInstant now) {
  Watch& master = masters_[about];
  switch (master.step) {
    case Step::none:
    case Step::wait_promotion:
      return;
    case Step::wait_start:
      if (leader_of(context, about) == self_) {
        master.step = Step::select;
      } else if (now - master.failover_start >
                 std::min(kElectionTimeout, settings_.failover_timeout)) {
        master.step = Step::none;
      }
      return;
    case Step::select:
      master.step = Step::promote;
      return;
    case Step::promote:
      master.step = Step::wait_promotion;
      return;
    case Step::end:
      replace(context, about);
      context.announce({Fact::Kind::acted, settings_.watched[about]});
      for (std::uint32_t i = 0; i < settings_.monitors.size(); ++i) {
        if (i + 1 != self_)
          send(context, settings_.monitors[i], {SentinelKind::switched, false, 0, about, epoch_});
      }
  }
}

// Its replica has its place until it answers again.
void Sentinel::replace(Context& context, std::uint32_t about) {
  Watch& master = masters_[about];
  master.replaced = true;
  master.step = Step::none;
  master.failover_start = context.now() - settings_.failover_timeout * 2;
  master.others.assign(master.others.size(), {context.now() - kAnswerHolds * 2});
  tell(context, about);
}

void Sentinel::tell(Context& context, std::uint32_t about) {
  Watch& master = masters_[about];
  const Belief belief = master.dead || master.replaced ? Belief::dead
                        : master.suspected             ? Belief::suspect
                                                       : Belief::alive;
  if (belief == master.belief) return;
  master.belief = belief;
  context.announce({Fact::Kind::believes, settings_.watched[about], belief});
}

void Sentinel::on_message(Context& context, NodeId from, std::span<const std::byte> payload) {
  const auto letter = read_as<SentinelLetter>(payload);
  Watch& master = masters_[letter.about];
  switch (letter.kind) {
    case SentinelKind::ping:
      return;
    case SentinelKind::pong:
      master.last_pong = context.now();
      master.waits = false;
      if (!master.replaced) return;
      master.replaced = master.suspected = master.dead = false;
      tell(context, letter.about);
      context.announce({Fact::Kind::acted, from, Belief::alive, false});
      return;
    case SentinelKind::ask: {
      SentinelLetter answer{SentinelKind::answer, false, 0, letter.about, 0};
      answer.is_down = master.suspected && context.now() >= tilt_until_;
      if (letter.leader != 0) {
        const Vote mine = vote(context, letter.about, letter.epoch, letter.leader);
        answer.leader = static_cast<std::uint16_t>(mine.leader);
        answer.epoch = mine.epoch;
      }
      send(context, from, answer);
      return;
    }
    case SentinelKind::answer: {
      Other& other = master.others[team_.number_of[from.value] - 1];
      other.answered = context.now();
      master.has_answers = true;
      other.says_down = letter.is_down;
      if (letter.leader == 0) return;
      other.leader = letter.leader;
      other.leader_epoch = letter.epoch;
      return;
    }
    case SentinelKind::switched:
      epoch_ = std::max(epoch_, letter.epoch);
      replace(context, letter.about);
  }
}

}  // namespace

std::unique_ptr<Team> make_sentinels(const QuorumSettings& settings, std::uint32_t nodes) {
  return std::make_unique<Sentinels>(settings, nodes);
}

}  // namespace flatline::protocol
