#pragma once
// What all protocols of members that probe each other have in common.

#include <array>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <memory>
#include <new>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "base/huge_pages.hpp"
#include "flatline/base/draws.hpp"
#include "flatline/detect/registry.hpp"
#include "flatline/protocol/program.hpp"
#include "flatline/protocol/push.hpp"
#include "flatline/protocol/team.hpp"
#include "protocol/beliefs.hpp"
#include "protocol/news.hpp"
#include "protocol/program_parts.hpp"
#include "protocol/shuffled_order.hpp"
#include "protocol/suspicions.hpp"

namespace flatline::protocol {

/// Who is in a team, and what each holds of the others. Members are numbered from 0.
struct Roster {
  /// REQUIRES: at least one member.
  Roster(const std::vector<NodeId>& members, std::uint32_t nodes);
  [[nodiscard]] std::uint32_t size() const { return size_; }
  [[nodiscard]] NodeId member(std::uint32_t number) const {
    return consecutive_ ? NodeId{first_ + number} : members_[number];
  }
  [[nodiscard]] std::uint32_t number_of(NodeId node) const {
    return consecutive_ ? node.value - first_ : number_of_[node.value];
  }

  Beliefs beliefs;
  ShuffledOrder order;
  Suspicions::Rows suspicion_rows;
  News::Store news_store;

 private:
  std::uint32_t size_, first_;
  bool consecutive_ = true;  // mostly, and then no table is needed
  std::vector<NodeId> members_;
  std::vector<std::uint32_t> number_of_;  // by NodeId
};

/// What stands for the verdicts of a protocol of this name, which has rows for these states.
detect::DetectorInfo verdicts_of(std::string name, std::vector<State> states = {
                                                       State::suspected, State::dead, State::first,
                                                       State::majority, State::all});

class Member : public NodeProgram {
 protected:
  Member(Roster& roster, NodeId self)
      : roster_(&roster),
        self_(roster.number_of(self)),
        seldom_(std::make_unique<Seldom>(roster)) {}

  /// Opens the draws.
  void begin(Context& context);
  /// Replaces what it holds of each other member on which the team disagrees, or of which it
  /// thought ill before its crash, by forget(member). Any list that a new process gets has the
  /// rest.
  template <typename Forget>
  void forget_disputed(Forget&& forget) {
    std::vector<bool> is_disputed(roster_->size());
    for (const std::uint32_t about : roster_->beliefs.disputed()) is_disputed[about] = true;
    for (std::uint32_t about = 0; about < roster_->size(); ++about) {
      if (about != self_ && (is_disputed[about] || held(about).belief() != Belief::alive))
        learn(about, Claim(held(about).revision(), forget(about)));
    }
  }
  /// Holds the claim without a change of mind that anybody could see.
  void learn(std::uint32_t about, Claim claim) { roster_->beliefs.set(self_, about, claim); }

  [[nodiscard]] std::uint32_t self() const { return self_; }
  [[nodiscard]] std::uint32_t number_of(NodeId node) const { return roster_->number_of(node); }
  [[nodiscard]] Claim held(std::uint32_t about) const { return roster_->beliefs.of(self_, about); }
  [[nodiscard]] Beliefs::Row held() const { return roster_->beliefs.row(self_); }
  /// Believes it from now on.
  void hold(Context& context, std::uint32_t about, Claim claim);

  /// A letter with all that it holds of the members that it knows(). Both sides know what is common
  /// to all, so only what is disputed is written down.
  template <typename Knows>
  std::vector<std::byte> list_of(const Head& head, Knows&& knows) const {
    const std::vector<std::uint32_t>& disputed = roster_->beliefs.disputed();
    const Letter letter(head);
    const auto words = letter.bytes();
    std::vector<std::byte> payload(words.size() + disputed.size() * sizeof(Item));
    std::byte* at = std::copy(words.begin(), words.end(), payload.data());
    const Beliefs::Row claims = held();
    for (const std::uint32_t about : disputed) {
      if (!knows(about)) continue;
      const Item item{about, claims.of(about), self_};
      std::memcpy(at, &item, sizeof item);
      at += sizeof item;
    }
    payload.resize(static_cast<std::size_t>(at - payload.data()));
    return payload;
  }

  /// Passes it on from now on.
  void tell(const Item& item) { news_.add(item, roster_->news_store); }

  /// 64 bits that no other call has seen.
  std::uint64_t draw(const Context& context) { return seldom_->draws.next(context); }
  /// When something first happens that then comes every `interval`: at random, or at its next
  /// multiple on the clock, where it comes for all together.
  LocalInstant first_of(const Context& context, Duration interval, Phase phase) {
    const LocalInstant now = context.now();
    if (phase == Phase::spread) return now + time_below(draw(context), interval);
    const std::int64_t since = now.ns % interval.ns;  // negative before 0
    return now + Duration{since > 0 ? interval.ns - since : -since};
  }

  /// The next one to be probed: each once in a pass, in an order that is new in each pass, and
  /// nobody who is held dead. Calls passed() between two passes.
  template <typename Passed>
  std::optional<std::uint32_t> next_to_probe(Passed&& passed) {
    for (std::uint32_t looked_at = 0; looked_at <= roster_->size(); ++looked_at) {
      if (left_ == 0) {
        begin_pass(roster_->size());
        passed();
      }
      --left_;
      const std::uint32_t next = std::exchange(next_, roster_->order.next(walk_));
      if (next != self_ && held(next).belief() != Belief::dead) return next;
    }
    return std::nullopt;
  }

  /// Up to `count` different members at random for which fits() holds; as many tries as memberlist
  /// makes, so of few that fit some may be missed.
  template <typename Fits>
  std::span<const std::uint32_t> some(const Context& context, std::size_t count, Fits&& fits) {
    std::vector<std::uint32_t>& chosen = seldom_->chosen;
    chosen.clear();
    for (std::uint32_t tries = 3 * roster_->size(); tries > 0 && chosen.size() < count; --tries) {
      const std::uint32_t next = member_at(draw(context));
      if (next == self_ || !fits(next)) continue;
      if (std::find(chosen.begin(), chosen.end(), next) == chosen.end()) chosen.push_back(next);
    }
    return chosen;
  }

  /// Calls expect(member) for the first `count` members that some() will try.
  template <typename Expect>
  void expect_some(const Context& context, std::size_t count, Expect&& expect) const {
    for (std::size_t n = 1; n <= count; ++n) expect(member_at(seldom_->draws.coming(context, n)));
  }

  [[nodiscard]] const Roster& roster() const { return *roster_; }
  /// Whether what the team holds is too much for a cache.
  [[nodiscard]] bool is_large() const { return roster_->size() > kMembersInCache; }
  /// Whether it pays to fetch from memory what all items need before the first is heard.
  [[nodiscard]] bool is_worth_fetching(std::span<const std::byte> payload) const {
    constexpr std::size_t kFewItems = 8;
    return is_large() && payload.size() > sizeof(HeadWords) + kFewItems * sizeof(Item);
  }
  /// Begins to fetch what hearing any news reads first.
  void expect_news() const {
    prefetch_all(std::span(seldom_.get(), 1));
    news_.expect();
  }
  Suspicions& suspicions() { return seldom_->suspicions; }
  /// Has `timer` fire when the first suspicion is due.
  void wait_for_suspicions(Context& context, TimerId timer) {
    const LocalInstant due = suspicions().first_due();
    if (due == LocalInstant::never()) return context.cancel_timer(timer);
    context.set_timer(timer, std::max(due, context.now()));
  }

 private:
  [[nodiscard]] std::uint32_t member_at(std::uint64_t bits) const {
    return static_cast<std::uint32_t>(uniform_below(bits, roster_->size()));
  }
  // In an order that no other pass has.
  void begin_pass(std::uint32_t members) {
    left_ = members;
    walk_ = roster_->order.begin(std::uint64_t{self_} << 32 | ++key_);
    next_ = roster_->order.next(walk_);
  }

  // What most probes do without: of a hundred thousand members each should be small.
  struct Seldom {
    explicit Seldom(Roster& roster) : suspicions(roster.suspicion_rows) {}
    Suspicions suspicions;
    OwnDraws draws;
    std::vector<std::uint32_t> chosen;
  };

  Roster* roster_;
  std::uint32_t self_;
  std::uint32_t left_ = 0;  // to be probed in this pass
  // Who comes next is looked up a period early: in a large team that takes as long as a probe.
  std::uint32_t next_ = 0;
  ShuffledOrder::Walk walk_;
  std::uint32_t key_ = 0;  // of the order
  std::unique_ptr<Seldom> seldom_;

 protected:
  News news_;
};

/// A team whose programs live side by side: there may be a hundred thousand of them, and each is
/// needed for a moment. `Shared` is what they share, its roster among it.
template <typename Shared, typename Program>
class Neighbours final : public Team {
 public:
  template <typename Settings>
  Neighbours(const Settings& settings, std::uint32_t nodes)
      : shared_(settings, nodes), rooms_(shared_.roster.size()) {}
  [[nodiscard]] std::unique_ptr<NodeProgram> start(NodeId member) override {
    void* const room = &rooms_[shared_.roster.number_of(member)];
    return std::unique_ptr<NodeProgram>(new (room) Resident(shared_, member));
  }

 private:
  struct Resident final : Program {
    using Program::Program;
    static void operator delete(void*) {}  // the room stays
  };
  struct alignas(Resident) Room {
    std::array<std::byte, sizeof(Resident)> bytes;
  };
  Shared shared_;
  std::vector<Room, HugePages<Room>> rooms_;
};

}  // namespace flatline::protocol
