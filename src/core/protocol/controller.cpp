#include "flatline/protocol/controller.hpp"

#include "protocol/member.hpp"
#include "protocol/reaction.hpp"

namespace flatline::protocol {
namespace {

constexpr TimerId kNextLook{0};
constexpr std::int64_t kBeatBytes = 64;

struct Controlled final : Team {
  Controlled(const ControllerSettings& of, std::uint32_t nodes)
      : settings(of), number_of(places_in(of.watched, nodes)) {}
  [[nodiscard]] std::unique_ptr<NodeProgram> start(NodeId member) override;

  const ControllerSettings settings;
  std::vector<std::uint32_t> number_of;  // by NodeId
};

/// A node that sends heartbeats, and copies what it is told to.
class Worker final : public NodeProgram {
 public:
  explicit Worker(const ControllerSettings& settings)
      : settings_(settings), copies_(settings.copy.value_or(Copying())) {}

  void on_start(Context& context) override {
    draws_.open(context, "heartbeats");
    // A node that comes back says so at once.
    const bool is_first = context.incarnation().value == 0;
    context.set_timer(
        kNextLook, context.now() + (is_first ? up_to(context, settings_.interval.ns) : Duration{}));
  }
  void on_timer(Context& context, TimerId, CatchUp) override {
    send_order(context, settings_.controller.front(),
               {Order::Kind::beat, context.incarnation().value, 0, 0, 0}, kBeatBytes);
    copies_.try_again(context);
    const double width = static_cast<double>(settings_.interval.ns) * settings_.jitter;
    context.set_timer(kNextLook, context.now() + settings_.interval +
                                     up_to(context, static_cast<std::int64_t>(width)));
  }
  void on_message(Context& context, NodeId from, std::span<const std::byte> payload) override {
    copies_.on_order(context, from, settings_.controller.front(), read_as<Order>(payload));
  }

 private:
  Duration up_to(const Context& context, std::int64_t width) {
    return time_below(draws_.next(context), nanoseconds(width + 1));
  }

  const ControllerSettings& settings_;
  Copies copies_;
  OwnDraws draws_;
};

class Controller final : public NodeProgram {
 public:
  explicit Controller(const Controlled& team) : team_(team) {}

  void on_start(Context& context) override {
    const ControllerSettings& settings = team_.settings;
    subjects_.assign(settings.watched.size(), {});
    // What it has found out outlives it.
    context.storage().resize(subjects_.size());
    for (std::size_t i = 0; i < subjects_.size(); ++i) {
      Subject& subject = subjects_[i];
      subject.id = settings.watched[i];
      subject.heard = subject.dead_since = context.now();
      const auto kept = std::to_integer<unsigned>(context.storage()[i]);
      subject.dead = (kept & kDead) != 0;
      subject.acted = (kept & kActed) != 0;
      if (subject.dead) context.announce({Fact::Kind::believes, subject.id, Belief::dead});
    }
    const DrawsId draws = context.open_draws("controller");
    const std::uint64_t first = std::uint64_t{context.incarnation().value} << 40;
    reaction_ = settings.evict ? make_eviction(*settings.evict, subjects_)
                               : make_copying(*settings.copy, subjects_, draws, first + 1);
    context.set_timer(kNextLook,
                      context.now() + time_below(context.draw(draws, first), settings.check_every));
  }

  void on_timer(Context& context, TimerId timer, CatchUp) override {
    const LocalInstant now = context.now();
    if (timer.value == kReaction.value) {
      reaction_->on_timer(context, now);
      return keep(context);
    }
    for (std::uint32_t i = 0; i < subjects_.size(); ++i) look_at(context, i, now);
    reaction_->look(context, now);
    keep(context);
    // Real looks drift against the heartbeats, so that a long run meets all phases. An early look
    // would lengthen the grace period by a whole look, so each 64th comes 1.618 % late.
    const Duration every = team_.settings.check_every, late = every / 50'000 * 809;
    context.set_timer(kNextLook, now + every + (++looks_ % 64 == 0 ? late : Duration{}));
  }

  void on_message(Context& context, NodeId from, std::span<const std::byte> payload) override {
    const Order order = read_as<Order>(payload);
    if (order.kind != Order::Kind::beat) return reaction_->on_order(context, order);
    Subject& subject = subjects_[team_.number_of[from.value]];
    subject.is_new = true;
    if (order.about <= subject.incarnation) return;
    subject.incarnation = order.about;
    // What the process before it was told to do is forgotten.
    reaction_->turned(context, team_.number_of[from.value]);
  }

 private:
  static constexpr unsigned kDead = 1, kActed = 2;

  void keep(Context& context) const {
    for (std::size_t i = 0; i < subjects_.size(); ++i) {
      context.storage()[i] = static_cast<std::byte>((subjects_[i].dead ? kDead : 0) |
                                                    (subjects_[i].acted ? kActed : 0));
    }
  }

  // The age of a heartbeat counts from the look that found it. Real looks take a moment each, so
  // that a grace period of ten looks is over at the tenth and not at the one after it.
  void look_at(Context& context, std::uint32_t number, LocalInstant now) {
    Subject& subject = subjects_[number];
    const bool was_dead = subject.dead;
    if (subject.is_new) subject.heard = now;
    subject.dead = !subject.is_new && (was_dead || now - subject.heard >= team_.settings.grace);
    subject.is_new = false;
    if (subject.dead == was_dead) return;
    subject.dead_since = now;
    context.announce(
        {Fact::Kind::believes, subject.id, subject.dead ? Belief::dead : Belief::alive});
    reaction_->turned(context, number);
    if (subject.dead || !subject.acted) return;
    subject.acted = false;
    context.announce({Fact::Kind::acted, subject.id, Belief::alive, false});
  }

  const Controlled& team_;
  std::vector<Subject> subjects_;
  std::unique_ptr<Reaction> reaction_;
  std::uint32_t looks_ = 0;
};

std::unique_ptr<NodeProgram> Controlled::start(NodeId member) {
  if (member == settings.controller.front()) return std::make_unique<Controller>(*this);
  return std::make_unique<Worker>(settings);
}

}  // namespace

void send_order(Context& context, NodeId to, const Order& order, std::int64_t bytes) {
  const auto payload = bytes_of(order);
  // Heartbeats are lost if the link loses them.
  if (order.kind == Order::Kind::beat) return context.send(to, payload, bytes);
  context.send(to, payload, bytes, Dialogue::answers);
}

std::unique_ptr<Team> ControllerSettings::gather(std::uint32_t nodes) const {
  return std::make_unique<Controlled>(*this, nodes);
}

const detect::DetectorInfo& ControllerSettings::verdicts() const {
  static const detect::DetectorInfo info =
      verdicts_of("controller", {State::suspected, State::dead, State::acted});
  return info;
}

}  // namespace flatline::protocol
