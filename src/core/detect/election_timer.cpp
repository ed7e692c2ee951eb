// Followers' election timers, as detectors of their leader.

#include <algorithm>

#include "detect/family_of_each.hpp"

namespace flatline::detect {
namespace {

/// SplitMix64: 64 bits that look random, for the k-th step from `seed`.
std::uint64_t mixed(std::uint64_t seed, std::uint64_t k) {
  std::uint64_t z = seed + 0x9e3779b97f4a7c15U * k;
  z = (z ^ (z >> 30)) * 0xbf58476d1ce4e5b9U;
  z = (z ^ (z >> 27)) * 0x94d049bb133111ebU;
  return z ^ (z >> 31);
}

/// What is drawn where nobody gives draws: the same for every monitor.
class FixedDraws final : public Draws {
 public:
  [[nodiscard]] std::uint64_t bits(std::string_view purpose, std::uint64_t index) const override {
    return mixed(index, purpose.size() + 1);
  }
};

const Draws& draws_of(const Surroundings& surroundings) {
  static const FixedDraws kFixed;
  return surroundings.draws != nullptr ? *surroundings.draws : kFixed;
}

/// The draws of one incarnation, in order.
class Timeouts {
 public:
  explicit Timeouts(const SettingReader& setting) : draws_(&draws_of(setting.surroundings())) {}

  void start(Incarnation incarnation) { first_ = std::uint64_t{incarnation.value} << 32; }
  [[nodiscard]] std::uint64_t bits(std::uint64_t k) const {
    return draws_->bits("election_timeout", first_ + k);
  }
  /// Below `n`, for the k-th timeout of the incarnation.
  [[nodiscard]] std::int64_t below(std::int64_t n, std::uint64_t k) const {
    return static_cast<std::int64_t>(uniform_below(bits(k), static_cast<std::uint64_t>(n)));
  }
  /// A phase within the tick, the same for all incarnations.
  [[nodiscard]] Duration phase(Duration tick) const {
    return {static_cast<std::int64_t>(uniform_below(draws_->bits("election_tick_phase", 0),
                                                    static_cast<std::uint64_t>(tick.ns)))};
  }

 private:
  const Draws* draws_;
  std::uint64_t first_ = 0;
};

/// The ticks of etcd's clock.
struct Ticks {
  explicit Ticks(const SettingReader& setting)
      : length(setting.duration("heartbeat_interval")),
        timeout(std::max<std::int64_t>(1, setting.duration("election_timeout").ns / length.ns)) {}

  Duration length;
  std::int64_t timeout;  ///< The election timeout in ticks.
};

/// etcd: counts ticks, up to a number that is drawn anew only when it follows again.
class TickCounter {
 public:
  explicit TickCounter(const SettingReader& setting)
      : TickCounter(Ticks(setting), Timeouts(setting)) {}

  /// A heartbeat at `now`; `follows_anew` if it is the first or comes after a campaign.
  LocalInstant beat(LocalInstant now, bool follows_anew, const Timeouts& timeouts) {
    if (follows_anew) allowed_ = ticks_ + timeouts.below(ticks_, drawn_++);
    // A tick at the very instant of the heartbeat has been counted already.
    const std::int64_t passed = floor_div((now - phase_).ns, tick_.ns);
    const Wide at = Wide{passed + allowed_} * tick_.ns + phase_.ns;
    return at >= LocalInstant::never().ns ? LocalInstant::never()
                                          : LocalInstant{static_cast<std::int64_t>(at)};
  }
  void reset() { drawn_ = 0; }
  [[nodiscard]] Range waits() const { return {tick_ * (ticks_ - 1), tick_ * (2 * ticks_ - 1)}; }

 private:
  using Wide = __int128;

  TickCounter(const Ticks& ticks, const Timeouts& timeouts)
      : tick_(ticks.length), ticks_(ticks.timeout), phase_(timeouts.phase(tick_)) {}

  Duration tick_;
  std::int64_t ticks_;  ///< The election timeout.
  Duration phase_;
  std::int64_t allowed_ = 0;  ///< Drawn from ticks_ to 2 ticks_ - 1.
  std::uint64_t drawn_ = 0;
};

/// All of etcd's followers in one: each heartbeat finds another, with its own number of ticks (from
/// E to 2E-1) and its own phase. The first tick is cut short by the phase, so the silence is
/// anything above E-1 ticks up to 2E-1, none more likely.
class AnyTickCounter {
 public:
  explicit AnyTickCounter(const SettingReader& setting) : AnyTickCounter(Ticks(setting)) {}

  LocalInstant beat(LocalInstant now, bool /*follows_anew*/, const Timeouts& timeouts) {
    // One draw a life and a quick generator: heartbeats are many.
    if (beats_ == 0) seed_ = timeouts.bits(0);
    const std::uint64_t below =
        uniform_below(mixed(seed_, ++beats_), static_cast<std::uint64_t>(range_.ns));
    return now + longest_ - Duration{static_cast<std::int64_t>(below)};
  }
  void reset() { beats_ = 0; }
  [[nodiscard]] Range waits() const { return {longest_ - range_, longest_}; }
  void pass(std::int64_t beats) { beats_ += static_cast<std::uint64_t>(beats); }

 private:
  explicit AnyTickCounter(const Ticks& ticks)
      : longest_(ticks.length * (2 * ticks.timeout - 1)), range_(ticks.length * ticks.timeout) {}

  Duration longest_;
  Duration range_;
  std::uint64_t seed_ = 0;
  std::uint64_t beats_ = 0;
};

/// hashicorp/raft: looks at random times whether the last contact is too old; no heartbeat moves
/// them.
class RandomPoll {
 public:
  explicit RandomPoll(const SettingReader& setting)
      : timeout_(setting.duration("election_timeout")) {}

  LocalInstant beat(LocalInstant now, bool follows_anew, const Timeouts& timeouts) {
    if (follows_anew) {
      next_ = now + wait(timeouts, drawn_++);
    } else {
      while (next_ <= now) next_ += wait(timeouts, drawn_++);
    }
    // Polls are at least a timeout apart, so the one after next is late enough.
    return next_ - now >= timeout_ ? next_ : next_ + wait(timeouts, drawn_);
  }
  void reset() { drawn_ = 0; }
  [[nodiscard]] Range waits() const { return {timeout_, timeout_ * 3}; }

 private:
  /// From the timeout up to, but below, twice that.
  [[nodiscard]] Duration wait(const Timeouts& timeouts, std::uint64_t k) const {
    return timeout_ + Duration{timeouts.below(timeout_.ns, k)};
  }

  Duration timeout_;
  LocalInstant next_{};  ///< The next poll.
  std::uint64_t drawn_ = 0;
};

template <typename Timer>
class ElectionTimer {
 public:
  explicit ElectionTimer(const SettingReader& setting)
      : timer_(setting), timeouts_(setting), ties_(setting.ties()) {}

  void beat(LocalInstant now, const Observation& observation) {
    if (!following_) timeouts_.start(observation.incarnation);
    deadline_ = timer_.beat(now, !following_ || is_late(now, deadline_, ties_), timeouts_);
    following_ = true;
  }
  void reset() {
    following_ = false;
    timer_.reset();
  }
  [[nodiscard]] LocalInstant view() const { return following_ ? deadline_ : LocalInstant::never(); }

  void resume(LocalInstant now, std::int64_t passed) {
    if constexpr (requires { timer_.pass(passed); }) timer_.pass(passed);
    deadline_ = timer_.beat(now, false, timeouts_);
  }
  template <typename Use>
  void corners(const Range& /*gaps*/, Use use) const {
    use(LocalInstant{} + timer_.waits().least);
    use(LocalInstant{} + timer_.waits().most);
  }

 private:
  Timer timer_;
  Timeouts timeouts_;
  Ties ties_;
  bool following_ = false;
  LocalInstant deadline_{};
};

std::unique_ptr<Family> make_election_timer(const Order& order) {
  if (order.reader(0).choice("product") != "etcd")
    return make<FamilyOfEach<ElectionTimer<RandomPoll>>>(order);
  return order.surroundings.stands_for_all
             ? make<FamilyOfEach<ElectionTimer<AnyTickCounter>>>(order)
             : make<FamilyOfEach<ElectionTimer<TickCounter>>>(order);
}

}  // namespace

Entry election_timer_entry() {
  // Bounds the ticks of a timeout and the polls of a silence.
  constexpr double kLeast = 1e-6;
  constexpr double kLongestTimeout = 86'400;
  Entry entry = entry_for<FamilyOfEach<ElectionTimer<TickCounter>>>("election_timer");
  entry.info.summary =
      "A follower's election timer: suspects the leader when the follower would campaign.";
  entry.info.notes =
      "etcd counts ticks up to a random number from E to 2E-1. It draws a new number only when it "
      "follows again: a silence of 0.9 to 1.9 timeouts. hashicorp/raft checks at random times, one "
      "to two timeouts apart: a silence of one to three timeouts. In a simulation, etcd's number "
      "is drawn for each heartbeat, so one pair represents all followers of a new leader. A real "
      "follower that campaigns by mistake draws a new number, and so ends up with a long timeout: "
      "over time it makes fewer mistakes and detects more slowly than shown.";
  entry.info.source =
      "etcd-io/raft 3.6.0, raft.go (etcd: --heartbeat-interval, --election-timeout); "
      "hashicorp/raft 1.7.3, raft.go";
  entry.parameters = {
      Parameter::choice("product", {"etcd", "hashicorp"}, "The product whose timer is simulated.")
          .by_default(std::string("etcd"))
          .kind(),
      Parameter::duration("election_timeout",
                          "Election timeout; etcd counts its whole ticks (E), in hashicorp/raft it "
                          "is HeartbeatTimeout.")
          .dial()
          .from(kLeast)
          .to(kLongestTimeout)
          .by_default(seconds(1)),
      Parameter::duration("heartbeat_interval",
                          "A tick of etcd's clock, whose phase is random; hashicorp/raft has none.")
          .from(kLeast)
          .to(kLongestTimeout)
          .by_default(milliseconds(100))};
  entry.info.needs_draws = true;
  entry.make = make_election_timer;
  return entry;
}

}  // namespace flatline::detect
