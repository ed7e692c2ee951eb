#include "sim/membership/ledger.hpp"

#include <algorithm>

#include "sim/chronicle.hpp"
#include "sim/short_run.hpp"

namespace flatline::sim {

qos::Tally Ledger::make_tally(const protocol::TeamSettings& team, std::size_t batches,
                              std::size_t nodes, std::size_t mistakes) {
  qos::Tally tally(kLevels, batches, nodes, kStatesOfNode);
  tally.first_mistakes = qos::FirstMistakes(tally.rows.size(), mistakes);
  switch (team.whom()) {
    case Watched::each_other:
      tally.team = qos::Team::probes;
      break;
    case Watched::some:
      tally.team = qos::Team::acts;
      break;
    case Watched::leader:
      tally.team = qos::Team::elects;
      break;
    case Watched::holder:
      tally.team = qos::Team::leases;
      break;
  }
  return tally;
}

Ledger::Ledger(const scenario::Scenario& scenario, const world::Truth& truth, Books& books,
               Listener* listener)
    : whom_(scenario.team->whom()),
      rows_(scenario.team->members.size()),
      members_(scenario.team->members.size()),
      number_of_(scenario.world.cluster.size(), kNobody),
      faults_(scenario.world, truth),
      books_(&books),
      listener_(listener),
      pace_(scenario.team->pace()),
      to_recover_(time_to_recover(scenario)) {
  const protocol::TeamSettings& team = *scenario.team;
  const world::Model& model = scenario.world;
  for (std::uint32_t i = 0; i < members_.size(); ++i) {
    members_[i].id = team.members[i];
    members_[i].watched = false;
    number_of_[team.members[i].value] = i;
  }
  if (whom_ == Watched::some) {
    for (const NodeId node : team.watched) member(node).watches = false;
  }
  for (const NodeId node : scenario.push.from)
    member(node).watched = whom_ == Watched::each_other || !member(node).watches;
  for (const Member& each : members_) count_up(each, true);
  find_supporters(scenario);
  const auto loses = [](const world::LinkRule& rule) {
    return rule.loss && (rule.loss->bursts || rule.loss->probability > 0);
  };
  loses_ = loses(model.default_link) || std::any_of(model.links.begin(), model.links.end(), loses);
}

void Ledger::take(NodeId node, const protocol::Fact& fact, SimInstant now) {
  Member& by = member(node);
  const std::uint32_t about = number_of_[fact.about.value];
  switch (fact.kind) {
    case protocol::Fact::Kind::believes:
      return hold(by, about, fact.belief, now);
    case protocol::Fact::Kind::probe_failed:
      members_[about].unanswered = now;
      if (members_[about].up && books_->measured(now))
        ++books_->tally().of_nodes[books_->batch_of(now)].failed_probes;
      return;
    case protocol::Fact::Kind::leads:
      return lead(by, fact, now);
    case protocol::Fact::Kind::follows:
      some_follow_ = true;
      by.follows = about;
      if (books_->chronicle() != nullptr && by.term > 0)
        books_->chronicle()->followings.push_back({by.id, fact.about, now});
      return find_replaced(now, by.id);
    case protocol::Fact::Kind::acted:
      return act(by, members_[about], fact.holds, now);
    case protocol::Fact::Kind::copies:
      if (listener_ != nullptr) listener_->node(fact.holds ? "copy" : "copied", fact.about, now);
      return;
    case protocol::Fact::Kind::beats:
      return;
  }
}

void Ledger::hold(Member& by, std::uint32_t about, protocol::Belief belief, SimInstant now) {
  if (!by.holds.empty() && hold_worse(by, about, belief, now)) return;
  write_begun();
  Opinion* opinion = by.opinions.find(about);
  if (opinion == nullptr) {
    if (belief == protocol::Belief::alive) return;
    opinion = &by.opinions.add({about, {}}, rows_);
  }
  for (std::size_t level = 0; level < kLevels; ++level)
    believe(by, about, level, opinion->held[level], level < static_cast<std::size_t>(belief), now,
            true);
  if (belief == protocol::Belief::alive) by.opinions.erase(*opinion);
  if (!by.holds.empty()) {
    for (std::size_t level = 0; level < kLevels; ++level)
      by.holds[about * kLevels + level] = level < static_cast<std::size_t>(belief);
  } else if (by.opinions.size() > kMostBegun + members_.size() / 64) {
    by.holds.resize(members_.size() * kLevels);
    by.opinions.for_each([&](const Opinion& each) {
      for (std::size_t level = 0; level < kLevels; ++level)
        by.holds[each.about * kLevels + level] = each.held[level].holds;
    });
  }
}

// What only adds to an opinion need not wait until that has come from memory. False: it takes
// something back, and nothing was done. A partition calls this millions of times, so all but the
// rare steps are inlined.
[[gnu::flatten]] bool Ledger::hold_worse(Member& by, std::uint32_t about, protocol::Belief belief,
                                         SimInstant now) {
  const auto levels = static_cast<std::uint32_t>(belief);
  if (levels < kLevels && by.holds[about * kLevels + levels]) return false;
  if (begun_.size() >= kMostBegun) write_begun();
  by.opinions.expect(about);
  for (std::uint32_t level = 0; level < levels; ++level) {
    auto holds = by.holds[about * kLevels + level];
    if (holds) continue;
    holds = true;
    begun_.push_back({&by, about, level, {}});
    believe(by, about, level, begun_.back().held, true, now, true);
  }
  return true;
}

// Comes before any opinion is read.
[[gnu::noinline]] void Ledger::write_begun() {
  for (const Begun& begun : begun_) {
    Opinions& opinions = begun.by->opinions;
    Opinion* opinion = opinions.find(begun.about);
    if (opinion == nullptr) opinion = &opinions.add({begun.about, {}}, rows_);
    opinion->held[begun.level] = begun.held;
  }
  begun_.clear();
}

void Ledger::believe(Member& by, std::uint32_t about, std::size_t level, Held& held, bool holds,
                     SimInstant now, bool changes_mind) {
  if (held.holds == holds) return;
  Member& other = members_[about];
  turn(level, held, other, holds, now, changes_mind, by.id);
  if (level == 0) holds ? ++other.suspects : --other.suspects;
  if (listener_ != nullptr) listener_->verdict(other.id, by.id, level, holds, now);
  if (level + 1 < kLevels || !is_witness(by, other)) return;
  holds ? ++other.dead_to : --other.dead_to;
  weigh(other, now, changes_mind, by.id);
}

// Something is held from now on, or no more. `changes_mind`: a member decided
// it, which may be a mistake; else only the number of members that are up has changed.
void Ledger::turn(std::size_t row, Held& held, Member& about, bool holds, SimInstant now,
                  bool changes_mind, NodeId by) {
  if (!holds) {
    close_mistake(row, held, about, now, changes_mind);
    held.holds = false;
  } else {
    held = {true, false, {}, by, now};
    if (about.up && about.watched && changes_mind && books_->measured(now))
      begin_mistake(row, held, cause_of(member(by), about, now));
  }
  if (books_->chronicle() != nullptr) [[unlikely]]
    chronicle_turn(row, held, about, now, changes_mind);
}

[[gnu::noinline]] void Ledger::chronicle_turn(std::size_t row, const Held& held,
                                              const Member& about, SimInstant now,
                                              bool changes_mind) {
  const bool by_all = row >= kLevels;
  if (!held.holds) {
    books_->chronicle()->end(about.id, by_all ? std::nullopt : std::optional(held.by), row, now,
                             changes_mind || by_all);
  } else if (about.watched) {
    const Merit merit = !about.up      ? Merit::right
                        : held.mistake ? Merit::mistaken
                                       : Merit::uncounted;
    books_->chronicle()->begin({held.since, SimInstant::never(), about.id, held.by,
                                static_cast<std::uint32_t>(row), merit, held.cause},
                               by_all);
  }
}

void Ledger::begin_mistake(std::size_t row, Held& held, qos::Cause cause) {
  held.mistake = true;
  held.cause = cause;
  qos::RowTally& tally = books_->row(row);
  ++tally.batches[books_->batch_of(held.since)].mistakes;
  ++tally.causes[static_cast<std::size_t>(held.cause)];
}

// `trusts`: it is taken back; else it is cut off.
void Ledger::end_mistake(std::size_t row, Held& held, const Member& about, SimInstant now,
                         bool trusts) {
  books_->tally().first_mistakes.add(
      row, {books_->replication(), held.since, now, about.id, held.by, held.cause});
  if (trusts) {
    qos::RowBatch& batch = books_->row(row).batches[books_->batch_of(held.since)];
    ++batch.ended;
    batch.ended_ns += (now - held.since).ns;
  }
  held.mistake = false;
}

void Ledger::close_mistake(std::size_t row, Held& held, const Member& about, SimInstant now,
                           bool trusts) {
  if (!held.holds || !about.up || !about.watched) return;
  qos::RowTally& tally = books_->row(row);
  books_->split(
      std::max({held.since, about.since, about.watched_since}), now,
      [&](std::size_t batch, std::int64_t ns) { tally.batches[batch].suspected_ns += ns; });
  if (held.mistake) end_mistake(row, held, about, now, trusts);
}

// Whether enough of those that are up hold the member dead.
void Ledger::weigh(Member& about, SimInstant now, bool changes_mind, NodeId by) {
  const std::uint32_t others = about.up ? watching_ - (about.watches ? 1 : 0) : about.witnesses;
  const std::uint32_t needed[kStatesOfNodes] = {1, others / 2 + 1,
                                                std::max<std::uint32_t>(1, others)};
  for (std::size_t quorum = 0; quorum < kStatesOfNodes; ++quorum) {
    const bool holds = about.dead_to >= needed[quorum];
    if (holds == about.held[quorum].holds) continue;
    turn(kLevels + quorum, about.held[quorum], about, holds, now, changes_mind, by);
    // An election has no rows of pairs that would tell.
    if (listener_ != nullptr && has_leaders())
      listener_->verdict(about.id, by, kLevels + quorum, holds, now);
  }
}

void Ledger::weigh_all(SimInstant now) {
  for (Member& each : members_) {
    if (each.dead_to > 0 || each.held[0].holds) weigh(each, now, false, each.id);
  }
}

void Ledger::count_up(const Member& member, bool is_up) {
  const auto change = [&](std::uint32_t& counter, bool counts) {
    if (counts) is_up ? ++counter : --counter;
  };
  change(watching_, member.watches);
  change(watched_, member.watched);
  change(both_, member.watches && member.watched);
}

// Pairs of which both are up, and nodes that somebody watches.
void Ledger::count_time(SimInstant now) {
  const qos::Wide pairs = qos::Wide{watching_} * watched_ - both_;
  // A team has one seat of a leader, also while nobody or two hold it.
  const std::uint32_t nodes = has_leaders()   ? 1
                              : watching_ > 1 ? watched_
                                              : watching_ * (watched_ - both_);
  books_->split(counted_until_, now, [&](std::size_t batch, std::int64_t ns) {
    books_->tally().common[batch].both_up_ns += ns * pairs;
    books_->tally().of_nodes[batch].both_up_ns += qos::Wide{ns} * nodes;
  });
  counted_until_ = now;
}

void Ledger::begin_batch(SimInstant now) {
  if (batch_end_.ns > 0) {
    qos::CommonBatch& batch = books_->tally().common[books_->batch_of(batch_end_ - nanoseconds(1))];
    batch.heartbeats += sent_;
    batch.delivered += delivered_;
  }
  sent_ = delivered_ = 0;
  batch_end_ = {now.ns < 0 ? 0 : books_->batches().end_of(now.ns)};
}

// Whatever anybody holds of the member counts no more.
void Ledger::close_mistakes(Member& about, SimInstant now, bool trusts) {
  write_begun();
  const std::uint32_t number = number_of_[about.id.value];
  for (Member& each : members_) {
    Opinion* const opinion = each.opinions.find(number);
    if (opinion == nullptr) continue;
    for (std::size_t level = 0; level < kLevels; ++level)
      close_mistake(level, opinion->held[level], about, now, trusts);
  }
  for (std::size_t state = 0; state < kStatesOfNode; ++state)
    close_mistake(kLevels + state, about.held[state], about, now, trusts);
}

void Ledger::crash(NodeId node, SimInstant now, bool is_timed) {
  count_time(now);
  Member& dead = member(node);
  const std::uint32_t number = number_of_[node.value];
  close_mistakes(dead, now, false);
  // It notices nothing any more.
  for (const std::uint32_t other : down_) settle_pair(members_[other], dead, false);
  // Who is left alone is watched by nobody: what was done about it counts no longer.
  if (watching_ == 2 && dead.watches && !has_leaders()) {
    for (Member& last : members_) {
      if (&last == &dead || !last.up || !last.watches) continue;
      turn(static_cast<std::size_t>(State::acted), held(last, State::acted), last, false, now,
           false, dead.id);
    }
  }
  // Fewer are needed from now on. That comes before its opinions are withdrawn, or `all` would end
  // for a moment.
  count_up(dead, false);
  for (const std::uint32_t other : down_)
    members_[other].witnesses -= is_witness(dead, members_[other]) ? 1u : 0u;
  dead.opinions.for_each([&](Opinion& opinion) {
    for (std::size_t level = 0; level < kLevels; ++level)
      believe(dead, opinion.about, level, opinion.held[level], false, now, false);
  });
  dead.opinions.clear();
  dead.holds.clear();
  dead.up = false;
  dead.is_timed = is_timed;
  dead.since = now;
  dead.witnesses = watching_;
  dead.missed_from = whom_ == Watched::some && watching_ == 0 ? SimInstant::never() : now;
  down_.push_back(number);
  weigh_all(now);
  if (!has_leaders()) return;
  if (dead.leads && books_->chronicle() != nullptr) books_->chronicle()->lead(node, false, now);
  dead.leads = false;
  dead.resigned.reset();
  dead.follows = kNobody;
  count_leaders(now);
  find_replaced(now, dead.id);
}

void Ledger::recover(NodeId node, SimInstant now) {
  write_begun();
  count_time(now);
  Member& back = member(node);
  settle_crash(back, true);
  std::erase(down_, number_of_[node.value]);
  back.up = true;
  back.since = back.restarted = now;
  if (has_leaders()) {
    back.watched = false;
    held(back, State::replaced).holds = false;
    if (books_->chronicle() != nullptr) books_->chronicle()->end_all(node, now, false);
  }
  count_up(back, true);
  for (const std::uint32_t other : down_) {
    Member& dead = members_[other];
    if (!back.watches || dead.missed_from != SimInstant::never()) continue;
    dead.missed_from = now;
    dead.witnesses = 1;
  }
  // Those that came later count again.
  back.dead_to = 0;
  for (Member& each : members_) {
    if (const Opinion* const opinion = each.opinions.find(number_of_[node.value]))
      back.dead_to += opinion->held[kLevels - 1].holds ? 1u : 0u;
  }
  weigh_all(now);
}

void Ledger::stall(NodeId node, SimInstant now, SimInstant end) {
  Member& stalled = member(node);
  stalled.stalled_until = std::max(stalled.stalled_until, end);
  if (now == stalled.restarted) stalled.started = end;
  longest_stall_ = std::max(longest_stall_, std::min(end, SimInstant{} + kLongestTime) - now);
  stalled.stalled = true;
  if (stalled.leads) count_leaders(now);
}

void Ledger::wake(NodeId node, SimInstant now) {
  Member& awake = member(node);
  awake.stalled = false;
  if (awake.leads) count_leaders(now);
}

void Ledger::finish(SimInstant end) {
  write_begun();
  begin_batch(end);
  count_time(end);
  count_leaders(end);
  for (const std::uint32_t number : down_) settle_crash(members_[number], false);
  // A mistake has come to stay if it has outlasted the longest fault by the time to recover. Only
  // equal members can split for good, because they stop talking to those whom they hold dead.
  const Duration longest = std::max(longest_stall_, faults_.longest_until(end));
  const SimInstant lasting_since = whom_ == Watched::each_other
                                       ? end - std::min(longest + to_recover_, kLongestTime)
                                       : SimInstant::before_all();
  close_opinions(end, lasting_since);
  for (Member& each : members_) {
    for (std::size_t state = 0; state < kStatesOfNode; ++state) {
      Held& held = each.held[state];
      books_->row(kLevels + state).lasting += held.mistake && held.since < lasting_since ? 1 : 0;
      close_mistake(kLevels + state, held, each, end, false);
    }
  }
}

// After a partition millions may be left, so the batches that they fill whole are booked together.
void Ledger::close_opinions(SimInstant end, SimInstant lasting_since) {
  std::vector<std::array<std::int64_t, kLevels>> begun(books_->batches().per_replication());
  const auto close = [&](std::size_t level, Held& held, const Member& about) {
    if (!held.holds || !about.up || !about.watched) return;
    books_->row(level).lasting += held.mistake && held.since < lasting_since ? 1 : 0;
    if (held.mistake && held.since <= books_->tally().first_mistakes.keeps_until(level))
      end_mistake(level, held, about, end, false);
    const SimInstant from = std::max({held.since, about.since, about.watched_since, SimInstant{0}});
    if (from >= end || !books_->measured(from)) return;
    const std::size_t batch = books_->batch_of(from);
    books_->row(level).batches[batch].suspected_ns -= (from - books_->batch_begin()).ns;
    ++begun[batch][level];
  };
  for (Member& by : members_) {
    by.opinions.for_each([&](Opinion& opinion) {
      for (std::size_t level = 0; level < kLevels; ++level)
        close(level, opinion.held[level], members_[opinion.about]);
    });
  }
  for (std::size_t level = 0; level < kLevels; ++level) {
    qos::Wide standing = 0;
    books_->split(SimInstant{0}, end, [&](std::size_t batch, std::int64_t ns) {
      standing += begun[batch][level];
      books_->row(level).batches[batch].suspected_ns += standing * ns;
    });
  }
}

// The node works again, or the run is over: who knew by now, and since when.
void Ledger::settle_crash(Member& dead, bool recovered) {
  if (!dead.watched || !dead.is_timed || !books_->measured(dead.since)) return;
  for (Member& witness : members_) {
    if (witness.up) settle_pair(dead, witness, recovered);
  }
  if (watching_ == 0) return;
  ++books_->tally().of_nodes[books_->batch_of(dead.since)].span_ns;
  for (std::size_t state = 0; state < kStatesOfNode; ++state)
    book_crash(kLevels + state, &dead.held[state], dead.since, recovered);
}

void Ledger::settle_pair(const Member& dead, Member& witness, bool recovered) {
  if (!dead.watched || !dead.is_timed || !books_->measured(dead.since)) return;
  if (!is_witness(witness, dead)) return;
  const std::uint32_t number = number_of_[dead.id.value];
  const Opinion* const opinion = witness.opinions.find(number);
  ++books_->tally().common[books_->batch_of(dead.since)].span_ns;
  for (std::size_t level = 0; level < kLevels; ++level)
    book_crash(level, opinion != nullptr ? &opinion->held[level] : nullptr, dead.since, recovered);
}

void Ledger::book_crash(std::size_t row, const Held* held, SimInstant crash, bool recovered) {
  qos::RowTally& tally = books_->row(row);
  qos::RowBatch& batch = tally.batches[books_->batch_of(crash)];
  const bool is_detected = held != nullptr && held->holds;
  std::int64_t time = is_detected ? std::max<std::int64_t>(0, (held->since - crash).ns) : 0;
  for (const auto& [at, skipped] : skips_)
    time += is_detected && crash < at && at <= held->since ? skipped.ns : 0;
  qos::kCrashCounts.count(batch, is_detected, time, recovered);
  if (!is_detected) {
    ++batch.unseen_ns;
  } else if (time == 0) {
    ++batch.already_ns;
  } else {
    // A crash counts as one nanosecond of crash instants.
    batch.detection_twice += 2 * qos::Wide{time} + 1;
    batch.detection.add_interval(time, time + 1);
    tally.detection_max_ns = std::max(tally.detection_max_ns, time);
  }
}

}  // namespace flatline::sim
