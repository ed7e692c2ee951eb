// Health checks: monitors ask, and nodes answer.

#include <algorithm>
#include <cstring>
#include <queue>

#include "flatline/base/check.hpp"
#include "flatline/base/draws.hpp"
#include "flatline/protocol/push.hpp"
#include "protocol/timer_jitter.hpp"

namespace flatline::protocol {
namespace {

constexpr TimerId kNextCheck{0};

// Questions have a number that no answer has.
constexpr std::int64_t kQuestion = std::int64_t{1} << 62;
// An answer brings back which try it answers, above the incarnation of who gives it.
constexpr unsigned kTryShift = 32;

class AskingNode final : public NodeProgram {
 public:
  AskingNode(const PushSettings& settings, std::vector<NodeId> watched)
      : asking_(*settings.asks),
        interval_(settings.interval),
        jitter_(Jitter::get(settings)),
        phase_(settings.phase),
        bytes_(settings.bytes) {
    std::sort(watched.begin(), watched.end());
    for (const NodeId node : watched) checks_.push_back({node, {}, {}, 0, 0, false, 0});
  }

  void on_start(Context& context) override {
    if (checks_.empty()) return;
    if (jitter_) jitter_draws_.open(context, "jitter");
    const DrawsId draws = context.open_draws("checks");
    for (std::size_t i = 0; i < checks_.size(); ++i) {
      const std::uint64_t bits = context.draw(draws, i);
      const auto width = static_cast<std::uint64_t>(interval_.ns);
      const std::int64_t wait =
          phase_ == Phase::synchronised ? 0 : static_cast<std::int64_t>(uniform_below(bits, width));
      wake(i, context.now() + Duration{wait});
    }
    set_timer(context);
  }

  void on_timer(Context& context, TimerId, CatchUp) override {
    const LocalInstant now = context.now();
    while (!due_.empty() && due_.top().at <= now) {
      const Due due = due_.top();
      due_.pop();
      if (checks_[due.check].due == due.at) go_on(context, due.check, now);
    }
    set_timer(context);
  }

  void on_message(Context& context, NodeId from, std::span<const std::byte> payload) override {
    Heartbeat message;
    FLATLINE_CHECK(payload.size() == sizeof message, "questions and answers alone are sent");
    std::memcpy(&message, payload.data(), sizeof message);
    if (message.seq >= kQuestion) {
      message.seq -= kQuestion;
      message.sent_at = context.now().ns;
      message.incarnation = message.incarnation << kTryShift | context.incarnation().value;
      context.beat(from, std::as_bytes(std::span(&message, 1)), bytes_, SeqNo{message.seq});
    } else {
      take_answer(context, from, message);
    }
  }

 private:
  struct Check {
    NodeId node{};
    LocalInstant begun{}, due{};  // due: the next thing to do about it
    // Checks are numbered as their schedule has them, so that a detector can tell when the next
    // answer is due.
    std::int64_t number = -1;
    std::uint32_t asked = 0;  // the last try of all
    std::int64_t tries = 0;   // of this check
    bool waits = false;       // for an answer
    std::uint32_t incarnation = 0;
    TimerJitter stray = {};
    Duration strayed = {};  // what jitter added to the wait for this check
  };
  struct Due {
    LocalInstant at{};
    std::size_t check = 0;
    bool operator<(const Due& other) const {  // the first on top
      return at != other.at ? at > other.at : check > other.check;
    }
  };

  void wake(std::size_t i, LocalInstant at) {
    checks_[i].due = at;
    due_.push({at, i});
  }
  void set_timer(Context& context) {
    if (!due_.empty()) context.set_timer(kNextCheck, std::max(due_.top().at, context.now()));
  }

  void go_on(Context& context, std::size_t i, LocalInstant now) {
    Check& check = checks_[i];
    if (check.waits && check.tries <= asking_.retries) return ask(context, i, now);
    if (check.waits) {  // in vain
      check.waits = false;
      return plan_next(context, i);
    }
    const bool is_first = check.number < 0;
    const Duration since = is_first ? interval_ : check.due - check.begun - check.strayed;
    check.number += asking_.after_reply ? 1 : std::max<std::int64_t>(1, since.ns / interval_.ns);
    check.begun = check.due;
    check.tries = 0;
    ask(context, i, now);
  }

  void ask(Context& context, std::size_t i, LocalInstant now) {
    Check& check = checks_[i];
    ++check.tries;
    check.waits = true;
    const Heartbeat question{kQuestion + check.number, 0, ++check.asked};
    context.send(check.node, std::as_bytes(std::span(&question, 1)), bytes_);
    // If the next check follows at once, its answer would tie with the verdict on this one.
    const bool is_followed_at_once =
        !asking_.after_reply &&
        asking_.timeout * (asking_.retries + 1) >= interval_ - interval_ / 1000;
    wake(i, now + asking_.timeout + (is_followed_at_once ? asking_.timeout / 100 : Duration{}));
  }

  // Of what came due while the node was stalled one check is made up for.
  [[nodiscard]] LocalInstant next_after(const Check& check, LocalInstant now) const {
    if (asking_.after_reply) return now + interval_;
    const std::int64_t missed = (now - check.begun).ns / interval_.ns;
    return check.begun + interval_ * std::max<std::int64_t>(1, missed);
  }

  void plan_next(Context& context, std::size_t i) {
    Check& check = checks_[i];
    if (jitter_) check.strayed = check.stray.next(*jitter_, interval_, jitter_draws_.next(context));
    wake(i, next_after(check, context.now()) + check.strayed);
  }

  void take_answer(Context& context, NodeId from, const Heartbeat& answer) {
    const auto at =
        std::lower_bound(checks_.begin(), checks_.end(), from,
                         [](const Check& check, NodeId node) { return check.node < node; });
    if (!at->waits || answer.incarnation >> kTryShift != at->asked) return;
    at->waits = false;
    const Incarnation incarnation{static_cast<std::uint32_t>(answer.incarnation)};
    detect::Observation observation{
        detect::ObservationKind::heartbeat, incarnation, {answer.seq}, {answer.sent_at}, true};
    if (incarnation.value > at->incarnation) {
      at->incarnation = incarnation.value;
      observation.kind = detect::ObservationKind::restarted;
      context.observe(from, observation);
      observation.kind = detect::ObservationKind::heartbeat;
    }
    context.observe(from, observation);
    plan_next(context, static_cast<std::size_t>(at - checks_.begin()));
    set_timer(context);
  }

  Asking asking_;
  Duration interval_;
  std::optional<Jitter> jitter_;
  OwnDraws jitter_draws_;
  Phase phase_;
  std::int64_t bytes_;
  std::vector<Check> checks_;
  std::priority_queue<Due> due_;
};

}  // namespace

std::unique_ptr<NodeProgram> make_asking_node(const PushSettings& settings,
                                              std::vector<NodeId> watched) {
  return std::make_unique<AskingNode>(settings, std::move(watched));
}

}  // namespace flatline::protocol
