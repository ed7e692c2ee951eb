// Gossip as Apache Cassandra does it (gms/Gossiper): two members compare how far they have heard
// everybody count, and each tells the other what is newer with it.

#include <algorithm>
#include <cstring>
#include <vector>

#include "flatline/base/draws.hpp"
#include "flatline/protocol/push.hpp"
#include "protocol/program_parts.hpp"
#include "protocol/timer_jitter.hpp"

namespace flatline::protocol {
namespace {

constexpr TimerId kNextRound{0};

// On the wire, as release 4.0 writes them: an address with its port, the process and how far it has
// counted; news says besides that there is no more of it.
constexpr std::int64_t kDigestBytes = 15, kNewsBytes = 19;

/// What a message is for, and how much news is in it.
struct Title {
  enum class Step : std::uint32_t { asks, answers, ends } step = Step::asks;
  std::uint32_t news = 0;
};

/// How far a member has counted: a later process counts on above all earlier ones. 0: nothing has
/// been heard of it.
using Count = std::uint64_t;
constexpr int kBeatsOfAProcess = 32;  // bits

struct CountOf {
  std::uint64_t about = 0;
  Count count = 0;
};

/// Reads one thing after the other out of a message.
class Received {
 public:
  explicit Received(std::span<const std::byte> bytes) : left_(bytes) {}
  [[nodiscard]] bool empty() const { return left_.empty(); }
  template <typename Value>
  Value next() {
    const auto value = read_as<Value>(left_);
    left_ = left_.subspan(sizeof value);
    return value;
  }

 private:
  std::span<const std::byte> left_;
};

class CassandraMember final : public NodeProgram {
 public:
  CassandraMember(const PushSettings& settings, NodeId self)
      : settings_(&settings), counts_(settings.to.size()), heard_in_(settings.to.size()) {
    const std::vector<NodeId>& members = settings.to;
    self_ = number_of(self);
    for (const NodeId seed : settings.gossips->seeds) {
      if (seed != self) seeds_.push_back(number_of(seed));
    }
    others_ = static_cast<std::uint32_t>(members.size() - 1);
  }

  void on_start(Context& context) override {
    draws_.open(context, "gossip");
    counts_[self_] = Count{context.incarnation().value} << kBeatsOfAProcess;
    beat(context);  // others may ask before its first round
    Duration wait = settings_->interval;
    if (settings_->phase == Phase::spread && context.incarnation().value == 0)
      wait = time_below(draws_.next(context), wait);
    context.set_timer(kNextRound, context.now() + wait);
  }

  // What a stall has kept from being done is done once.
  void on_timer(Context& context, TimerId, CatchUp) override {
    beat(context);
    choose_partners(context);
    for (const std::uint32_t other : asked_) ask(context, settings_->to[other]);
    Duration gap = settings_->interval;
    if (const auto jitter = Jitter::get(*settings_))
      gap = gap + stray_.next(*jitter, gap, draws_.next(context));
    context.set_timer(kNextRound, context.now() + gap);
  }

  void on_message(Context& context, NodeId from, std::span<const std::byte> payload) override {
    Received letter(payload);
    const auto title = letter.next<Title>();
    if (title.step == Title::Step::asks) return answer(context, from, letter);
    for (std::uint32_t i = 0; i < title.news; ++i) take_in(context, letter.next<CountOf>());
    if (title.step == Title::Step::ends) return;
    begin_letter(Title::Step::ends);
    while (!letter.empty()) tell(letter.next<std::uint32_t>());
    send(context, from, 0);
  }

 private:
  // All settings of a sweep share these messages, so Cassandra's default decides who is down:
  // phi 8 is reached after 8 ln 10 intervals. Rounds do not pass while the member itself pauses.
  [[nodiscard]] bool is_down(std::uint32_t other) const {
    constexpr std::uint32_t kSilentRounds = 18;
    return round_ - heard_in_[other] > kSilentRounds;
  }
  std::uint32_t draw_other(const Context& context, bool down) {
    for (;;) {
      const auto drawn = static_cast<std::uint32_t>(below(context, others_));
      const std::uint32_t other = drawn < self_ ? drawn : drawn + 1;
      if (is_down(other) == down) return other;
    }
  }

  // Live members come first. One that is down, and a seed, are tried only in addition.
  void choose_partners(const Context& context) {
    heard_in_[self_] = ++round_;
    std::uint32_t down = 0;
    for (std::uint32_t other = 0; other <= others_; ++other) down += is_down(other) ? 1U : 0U;
    const std::uint32_t live = others_ - down;
    asked_.clear();
    while (std::ssize(asked_) < std::min<std::int64_t>(settings_->gossips->fan_out, live)) {
      const std::uint32_t other = draw_other(context, false);
      if (std::find(asked_.begin(), asked_.end(), other) == asked_.end()) asked_.push_back(other);
    }
    const bool asks_seed = std::ranges::find_first_of(asked_, seeds_) != asked_.end();
    if (down > 0 && below(context, live + 1) < down) asked_.push_back(draw_other(context, true));
    // So that those who know few members, or were cut off, find the others again.
    if (seeds_.empty() || (asks_seed && live >= seeds_.size())) return;
    if (live == 0 || below(context, others_) < seeds_.size())
      asked_.push_back(seeds_[below(context, seeds_.size())]);
  }

  [[nodiscard]] std::uint32_t number_of(NodeId node) const {
    const std::vector<NodeId>& members = settings_->to;
    return static_cast<std::uint32_t>(std::find(members.begin(), members.end(), node) -
                                      members.begin());
  }
  void beat(Context& context) {
    ++counts_[self_];
    context.announce({Fact::Kind::beats, context.self()});
  }
  std::uint64_t below(const Context& context, std::uint64_t limit) {
    return uniform_below(draws_.next(context), limit);
  }

  void begin_letter(Title::Step step) {
    title_ = {step, 0};
    letter_.resize(sizeof title_);
  }
  template <typename Value>
  void write(const Value& value) {
    const auto bytes = bytes_of(value);
    letter_.insert(letter_.end(), bytes.begin(), bytes.end());
  }
  void tell(std::uint32_t about) {
    write(CountOf{about, counts_[about]});
    ++title_.news;
  }
  void send(Context& context, NodeId to, std::int64_t digests) {
    std::memcpy(letter_.data(), &title_, sizeof title_);
    context.send(to, letter_, digests * kDigestBytes + title_.news * kNewsBytes);
  }

  void ask(Context& context, NodeId other) {
    begin_letter(Title::Step::asks);
    const auto counts = std::as_bytes(std::span(counts_));
    letter_.insert(letter_.end(), counts.begin(), counts.end());
    send(context, other, static_cast<std::int64_t>(counts_.size()));
  }

  // Tells what is newer here, and asks for what is older.
  void answer(Context& context, NodeId to, Received& theirs) {
    begin_letter(Title::Step::answers);
    // No processor can predict who knows more, so both lists grow without a branch.
    wanted_.resize(2 * counts_.size());
    std::uint32_t *const older = wanted_.data(), *const newer = older + counts_.size();
    std::size_t asked = 0, told = 0;
    for (std::uint32_t about = 0; about < counts_.size(); ++about) {
      const auto count = theirs.next<Count>();
      older[asked] = newer[told] = about;
      asked += count > counts_[about] ? 1U : 0U;
      told += count < counts_[about] ? 1U : 0U;
    }
    for (const std::uint32_t about : std::span(newer, told)) tell(about);
    const auto questions = std::as_bytes(std::span(older, asked));
    letter_.insert(letter_.end(), questions.begin(), questions.end());
    send(context, to, static_cast<std::int64_t>(asked));
  }

  // Only what is new counts, whoever tells it.
  void take_in(Context& context, const CountOf& news) {
    Count& known = counts_[news.about];
    if (news.count <= known || news.about == self_) return;
    const NodeId subject = settings_->to[news.about];
    const Incarnation process{static_cast<std::uint32_t>(news.count >> kBeatsOfAProcess)};
    constexpr Count kNumber = (Count{1} << kBeatsOfAProcess) - 1;
    // The first heartbeat has the number 0.
    detect::Observation observation{detect::ObservationKind::heartbeat,
                                    process,
                                    {static_cast<std::int64_t>(news.count & kNumber) - 1},
                                    {},
                                    true};
    if (process.value > known >> kBeatsOfAProcess) {
      observation.kind = detect::ObservationKind::restarted;
      context.observe(subject, observation);
      observation.kind = detect::ObservationKind::heartbeat;
    }
    known = news.count;
    heard_in_[news.about] = round_;
    context.observe(subject, observation);
  }

  const PushSettings* settings_;
  std::vector<Count> counts_;  // by member, as they stand in settings_->to
  std::vector<std::uint32_t> heard_in_;  // by member: the round that last brought news of it
  std::uint32_t self_ = 0, others_ = 0, round_ = 0;
  std::vector<std::uint32_t> seeds_;  // others than this
  OwnDraws draws_;
  TimerJitter stray_;

  Title title_;
  std::vector<std::byte> letter_;
  std::vector<std::uint32_t> asked_, wanted_;  // room
};

}  // namespace

std::unique_ptr<NodeProgram> make_gossiping_node(const PushSettings& settings, NodeId self) {
  return std::make_unique<CassandraMember>(settings, self);
}

}  // namespace flatline::protocol
