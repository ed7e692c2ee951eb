// Who leads, who follows, and what was done about whom.

#include <algorithm>

#include "sim/chronicle.hpp"
#include "sim/membership/ledger.hpp"

namespace flatline::sim {

void Ledger::lead(Member& member, const protocol::Fact& fact, SimInstant now) {
  if (member.leads == fact.holds && (!fact.holds || member.term == fact.term)) return;
  count_time(now);
  count_up(member, false);
  if (fact.holds) {
    member.resigned.reset();
    if (!member.leads) member.watched_since = now;
    member.term = fact.term;
    member.watched = true;
  } else {
    const bool makes_way = fact.about != member.id;
    if (!makes_way && !held(member, State::replaced).holds) {
      member.resigned = now;
      member.resigned_for = cause_of(member, member, now);
    }
    close_mistakes(member, now, true);
    held(member, State::replaced).holds = false;
    member.watched = false;
  }
  if (Chronicle* const chronicle = books_->chronicle(); chronicle != nullptr) {
    if (member.leads != fact.holds) chronicle->lead(member.id, fact.holds, now);
    if (!fact.holds) chronicle->end_all(member.id, now, true);
  }
  member.leads = fact.holds;
  count_up(member, true);
  count_leaders(now);
  find_replaced(now, member.id);
}

std::optional<NodeId> Ledger::leader() const {
  const Member* latest = nullptr;
  for (const Member& each : members_) {
    if (each.leads && (latest == nullptr || each.term > latest->term)) latest = &each;
  }
  return latest != nullptr ? std::optional(latest->id) : std::nullopt;
}

// Members keep their opinion of a former leader, so only the present one has to be trusted.
bool Ledger::is_settled(bool of_those_up) const {
  constexpr std::size_t kActed = static_cast<std::size_t>(State::acted) - kLevels;
  if (has_leaders() && leading_ != 1) return false;
  const std::uint32_t head = some_follow_ ? number_of_[leader().value_or(NodeId{}).value] : kNobody;
  return std::ranges::all_of(members_, [&](const Member& each) {
    if (!each.up) return of_those_up;
    if (each.stalled || each.resigned) return false;
    if (has_leaders() && !each.leads) return !some_follow_ || each.follows == head;
    return each.suspects == 0 && (has_leaders() || !each.held[kActed].holds);
  });
}

bool Ledger::is_detected(NodeId node, State state) const {
  const Member& dead = members_[number_of_[node.value]];
  if (dead.missed_from == SimInstant::never() && state < State::replaced) return false;
  if (state == State::suspected) return dead.suspects >= dead.witnesses;
  if (state == State::dead) return dead.dead_to >= dead.witnesses;
  // A member that starts after the crash never meets the node, so no verdict can come any more.
  if (state < State::replaced && dead.witnesses == 0) return true;
  return dead.held[static_cast<std::size_t>(state) - kLevels].holds;
}

void Ledger::act(Member& by, Member& about, bool holds, SimInstant now) {
  Held& acted = held(about, State::acted);
  if (acted.holds == holds) return;
  constexpr auto kRow = static_cast<std::size_t>(State::acted);
  turn(kRow, acted, about, holds, now, true, by.id);
  if (listener_ != nullptr) listener_->verdict(about.id, by.id, kRow, holds, now);
}

// Who leads in a later term, if all who follow somebody follow it. While the former one lives it
// would have made way for another of its own term.
const Ledger::Member* Ledger::successor_of(const Member& former) const {
  const Member* next = nullptr;
  const std::uint64_t least = former.term + (former.up ? 1 : 0);
  for (const Member& each : members_) {
    // If one of two masters crashes, the other one goes on, although it may have begun earlier.
    const bool remains = !former.up && !some_follow_ && each.up && !each.stalled;
    if (each.leads && &each != &former && (each.term >= least || remains) &&
        (next == nullptr || each.term > next->term))
      next = &each;
  }
  if (next == nullptr || !some_follow_) return next;
  const auto agrees = [&](const Member& each) {
    return !each.up || !each.watches || &each == &former || &each == next ||
           each.follows == number_of_[next->id.value];
  };
  return std::all_of(members_.begin(), members_.end(), agrees) ? next : nullptr;
}

// A leader that crashed has a successor once and for all.
void Ledger::find_replaced(SimInstant now, NodeId by) {
  if (!has_leaders()) return;
  constexpr auto kRow = static_cast<std::size_t>(State::replaced);
  for (Member& each : members_) {
    if (each.resigned && successor_of(each) != nullptr) replace_living(each, now, by);
    Held& replaced = held(each, State::replaced);
    if (!each.watched || (replaced.holds && !each.up)) continue;
    const Member* const next = successor_of(each);
    if (replaced.holds == (next != nullptr)) continue;
    turn(kRow, replaced, each, next != nullptr, now, true, by);
    if (listener_ != nullptr) listener_->verdict(each.id, by, kRow, next != nullptr, now);
    if (next == nullptr || each.up || !each.is_timed || !books_->measured(each.since)) continue;
    qos::CommonBatch& batch = books_->tally().of_nodes[books_->batch_of(each.since)];
    ++batch.replaced;
    batch.replaced_late += next->term > each.term + 1 ? 1 : 0;
  }
}

// A mistake that lasts while nobody leads.
void Ledger::replace_living(Member& former, SimInstant now, NodeId by) {
  const SimInstant since = *former.resigned;
  former.resigned.reset();
  if (!books_->measured(since)) return;
  constexpr auto kRow = static_cast<std::size_t>(State::replaced);
  Held replaced{true, false, {}, by, since};
  begin_mistake(kRow, replaced, former.resigned_for);
  if (Chronicle* const chronicle = books_->chronicle(); chronicle != nullptr)
    chronicle->suspicions.push_back(
        {since, now, former.id, by, kRow, Merit::mistaken, replaced.cause, true});
  end_mistake(kRow, replaced, former, now, true);
}

// Books the time since the last change in which nobody led, or two did.
void Ledger::count_leaders(SimInstant now) {
  if (has_leaders() && leading_ != 1) {
    books_->split(led_until_, now, [&](std::size_t batch, std::int64_t ns) {
      qos::CommonBatch& common = books_->tally().of_nodes[batch];
      (leading_ == 0 ? common.no_leader_ns : common.two_lead_ns) += ns;
    });
  }
  led_until_ = now;
  if (const std::optional<NodeId> present = leader()) last_leader_ = present;
  leading_ = static_cast<std::uint32_t>(
      std::count_if(members_.begin(), members_.end(),
                    [](const Member& each) { return each.up && each.leads && !each.stalled; }));
  if (books_->chronicle() != nullptr) books_->chronicle()->count_leaders(leading_, now);
}

}  // namespace flatline::sim
