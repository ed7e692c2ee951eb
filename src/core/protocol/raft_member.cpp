#include "protocol/raft_member.hpp"

#include <algorithm>
#include <cstring>

namespace flatline::protocol {

RaftTeam::RaftTeam(const RaftSettings& of, std::uint32_t nodes)
    : settings(of),
      heartbeat_interval(of.beats_every()),
      roster(of.members, nodes),
      newness(of.members.size(), roster.size()) {
  std::uint32_t next = roster.size();
  for (const NodeId slow : of.behind) newness[roster.number_of(slow)] = --next;
}

RaftMember::RaftMember(const RaftTeam& team, NodeId self)
    : team_(&team),
      self_(team.roster.number_of(self)),
      ballots_(team.roster.size()),
      beliefs_(team.roster.size()) {}

void RaftMember::begin(Context& context) {
  draws_.open(context, "member");
  const std::vector<std::byte>& stored = context.storage();
  if (stored.size() == sizeof disk_) std::memcpy(&disk_, stored.data(), sizeof disk_);
  written_ = context.now();
}

void RaftMember::write(Context& context) {
  const auto bytes = bytes_of(disk_);
  context.storage().assign(bytes.begin(), bytes.end());
  // What one message changes is written at once.
  if (writes_since_ == context.now()) return;
  writes_since_ = context.now();
  written_ = std::max(written_, context.now()) + team_->settings.disk_write;
}

void RaftMember::enter(Context& context, std::uint32_t term, std::uint32_t vote) {
  disk_.term = term;
  disk_.vote = vote;
  write(context);
}

void RaftMember::vote_for(Context& context, std::uint32_t candidate) {
  if (disk_.vote == candidate) return;
  disk_.vote = candidate;
  write(context);
}

void RaftMember::take_log(Context& context) {
  if (disk_.log_term == disk_.term) return;
  disk_.log_term = disk_.term;
  write(context);
}

void RaftMember::play(Context& context, Role role) {
  if (role_ == Role::leader)
    context.announce({Fact::Kind::leads, context.self(), Belief::alive, false, term()});
  role_ = role;
  leader_ = kNoMember;
}

void RaftMember::follow(Context& context, std::uint32_t leader) {
  if (leader_ == leader) return;
  leader_ = last_leader_ = leader;
  believe(context, leader, Belief::alive);
  context.announce({Fact::Kind::follows, team_->roster.member(leader)});
}

void RaftMember::stand(Context& context, Role role) {
  play(context, role);
  if (last_leader_ != kNoMember && last_leader_ != self_)
    believe(context, last_leader_, role == Role::candidate ? Belief::dead : Belief::suspect);
  std::fill(ballots_.begin(), ballots_.end(), Ballot::none);
}

void RaftMember::lead(Context& context) {
  role_ = Role::leader;
  leader_ = last_leader_ = self_;
  context.announce({Fact::Kind::leads, context.self(), Belief::alive, true, term()});
  take_log(context);
}

void RaftMember::believe(Context& context, std::uint32_t about, Belief belief) {
  // Who has held it dead does not take that back to ask once more.
  if (beliefs_[about] == belief || (belief == Belief::suspect && beliefs_[about] == Belief::dead))
    return;
  beliefs_[about] = belief;
  context.announce({Fact::Kind::believes, team_->roster.member(about), belief});
}

RaftMember::Outcome RaftMember::count_vote(std::uint32_t from, bool yes) {
  if (ballots_[from] == Ballot::none) ballots_[from] = yes ? Ballot::yes : Ballot::no;
  const auto count = [&](Ballot ballot) {
    return static_cast<std::uint32_t>(std::count(ballots_.begin(), ballots_.end(), ballot));
  };
  if (count(Ballot::yes) >= quorum()) return Outcome::won;
  return count(Ballot::no) > members() - quorum() ? Outcome::lost : Outcome::open;
}

void RaftMember::send(Context& context, std::uint32_t to, const RaftLetter& letter) {
  // A leader does not wait for its own disk.
  if (role_ != Role::leader && context.now() < written_) {
    outbox_.emplace_back(to, letter);
    return context.set_timer(kDisk, written_);
  }
  constexpr std::int64_t kBytes = 40;  // a message of etcd without entries
  context.send(team_->roster.member(to), bytes_of(letter), kBytes);
}

void RaftMember::send_to_others(Context& context, const RaftLetter& letter) {
  for (std::uint32_t other = 0; other < members(); ++other) {
    if (other != self_) send(context, other, letter);
  }
}

void RaftMember::post(Context& context) {
  const auto letters = std::exchange(outbox_, {});
  for (const auto& [to, letter] : letters) send(context, to, letter);
}

Duration RaftMember::random(const Context& context, Duration low, Duration high) {
  const std::uint64_t bits = draw(context);
  if (high <= low) return low;
  return low + time_below(bits, high - low);
}

}  // namespace flatline::protocol
