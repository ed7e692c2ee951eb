#include "flatline/protocol/lease.hpp"

#include <algorithm>
#include <bit>
#include <utility>

#include "protocol/lease_client_go.hpp"
#include "protocol/lease_grants.hpp"
#include "protocol/member.hpp"
#include "protocol/two_groups.hpp"

namespace flatline::protocol {
namespace {

constexpr TimerId kAsk{0}, kEnd{1}, kServe{2}, kFree{0};
constexpr std::int64_t kLeaseBytes = 40;

struct LeaseAnswer {
  enum class Says : std::uint32_t { refused, granted, free };
  std::uint32_t process = 0, number = 0;  // of the request; free: 0
  std::uint32_t term = 0;                 // the highest that the grantor knows; free: of the lease
  Says says = Says::refused;
  std::uint32_t served = kNobody;  // who had the lease
};

template <typename Letter>
void post(Context& context, NodeId to, const Letter& letter) {
  context.send(to, bytes_of(letter), kLeaseBytes);
}

struct LeaseTeam final : Team {
  LeaseTeam(const LeaseSettings& of, std::uint32_t nodes)
      : settings(of), groups(of.holders, of.grantors, nodes) {}
  [[nodiscard]] std::unique_ptr<NodeProgram> start(NodeId member) override;

  const LeaseSettings settings;
  const TwoGroups groups;
};

class Grantor final : public NodeProgram {
 public:
  explicit Grantor(const LeaseTeam& team)
      : team_(&team), grants_(team.settings.holders.size(), team.settings.grantors.size() == 1) {}

  void on_start(Context& context) override {
    // Nobody knows how old the last grant is, so it counts as new.
    if (team_->settings.after_restart == LeaseSettings::AfterRestart::remembers)
      grants_.load(context.storage(), context.now() + team_->settings.ttl);
    watch_end(context);
  }

  void on_message(Context& context, NodeId from, std::span<const std::byte> payload) override {
    const auto request = read_as<LeaseRequest>(payload);
    const LocalInstant now = context.now();
    const Grants::Outcome outcome =
        grants_.take(team_->groups.seat(from).number, request, now, now + team_->settings.ttl);
    grants_.save(context.storage());
    if (outcome == Grants::Outcome::outdated) return;
    const bool granted = outcome == Grants::Outcome::granted;
    if (granted) watch_end(context);
    post(context, from,
         LeaseAnswer{request.process, request.number, grants_.highest_term(),
                     granted ? LeaseAnswer::Says::granted : LeaseAnswer::Says::refused,
                     grants_.served()});
  }

  void on_timer(Context& context, TimerId, CatchUp) override {
    for (const NodeId holder : team_->settings.holders)
      post(context, holder,
           LeaseAnswer{0, 0, grants_.term(), LeaseAnswer::Says::free, grants_.served()});
  }

 private:
  void watch_end(Context& context) {
    if (team_->settings.tells_when_free && grants_.owner() != Asker())
      context.set_timer(kFree, context.now() + team_->settings.ttl);
  }

  const LeaseTeam* team_;
  Grants grants_;
};

class Holder final : public NodeProgram {
 public:
  explicit Holder(const LeaseTeam& team) : team_(&team) {}

  void on_start(Context& context) override {
    process_ = context.incarnation().value;
    draws_ = context.open_draws("lease");
    ask_at(context, context.now() + part_of_round(context));
  }

  void on_timer(Context& context, TimerId timer, CatchUp) override {
    stop_in_time(context);
    if (timer.value == kEnd.value) return;
    if (timer.value == kServe.value) return serve(context);
    ask(context);
    ask_at(context, next_tick(next_, team_->settings.pace(), context.now()));
  }

  void on_message(Context& context, NodeId from, std::span<const std::byte> payload) override {
    // Who was stalled looks at the lease before anything else.
    if (!renews_first()) stop_in_time(context);
    const auto answer = read_as<LeaseAnswer>(payload);
    if (answer.term >= heard_) served_ = answer.served;
    heard_ = std::max(heard_, answer.term);
    if (answer.says == LeaseAnswer::Says::free) return take_free(context, from, answer.term);
    const auto request = std::find_if(open_.begin(), open_.end(), [&](const Request& each) {
      return answer.process == process_ && each.number == answer.number;
    });
    if (request == open_.end()) return;
    // A grantor that knows a later term only prolongs an unbroken lease: in a gap, that term may
    // have served.
    const bool granted =
        answer.says == LeaseAnswer::Says::granted && (leads_ || answer.term <= request->term);
    (granted ? request->granted : request->refused) |= bit_of(from);
    const int grantors = static_cast<int>(team_->settings.grantors.size());
    if (std::popcount(request->granted) >= majority()) {
      hold(context, *request);
    } else if (std::popcount(request->refused) > grantors - majority()) {
      lose(context, *request);
    }
  }

 private:
  struct Request {
    std::uint32_t number = 0, term = 0;
    LocalInstant sent{};
    std::uint64_t granted = 0, refused = 0;  // a bit for each grantor
  };

  [[nodiscard]] std::uint64_t bit_of(NodeId grantor) const {
    return std::uint64_t{1} << team_->groups.seat(grantor).number;
  }
  [[nodiscard]] bool renews_first() const {
    return team_->settings.after_pause == LeaseSettings::AfterPause::renews;
  }
  [[nodiscard]] int majority() const {
    return static_cast<int>(team_->settings.grantors.size()) / 2 + 1;
  }

  // A grantor says that the lease of this term has run out. Fewer than a majority cannot give it.
  void take_free(Context& context, NodeId grantor, std::uint32_t term) {
    if (term > free_term_) free_at_ = 0;
    free_term_ = std::max(free_term_, term);
    if (term < free_term_ || leads_) return;
    free_at_ |= bit_of(grantor);
    if (std::popcount(free_at_) == majority()) ask(context);
  }

  void ask(Context& context) {
    const LocalInstant now = context.now();
    // An answer to an older one would be worth nothing.
    std::erase_if(
        open_, [&](const Request& each) { return now - each.sent >= team_->settings.holding(); });
    open_.push_back({++number_, leads_ ? term_ : heard_ + 1, now, 0, 0});
    tell(context, leads_ ? LeaseRequest::Kind::renew : LeaseRequest::Kind::ask, open_.back());
    if (leads_) return wait_for_renewal(context);
    come_back(context);
  }

  // Whoever took it for dead sees it again.
  static void come_back(Context& context) {
    Fact back{Fact::Kind::acted, context.self()};
    back.holds = false;
    context.announce(back);
  }

  // The first renewal gets as much time after a pause as it would have had without one.
  void wait_for_renewal(Context& context) {
    if (std::exchange(waits_, true) || !renews_first()) return;
    end_ = std::max(end_, context.now() + (team_->settings.holding() - team_->settings.pace()));
    context.set_timer(kEnd, end_);
  }

  void tell(Context& context, LeaseRequest::Kind kind, const Request& request) {
    for (std::size_t i = 0; i < team_->settings.grantors.size(); ++i) {
      if ((request.refused >> i & 1) == 0)
        post(context, team_->settings.grantors[i],
             LeaseRequest{kind, process_, request.number, request.term});
    }
  }

  // A majority has granted it.
  void hold(Context& context, const Request request) {
    std::erase_if(open_, [&](const Request& each) { return each.number <= request.number; });
    const LocalInstant end = request.sent + team_->settings.holding();
    waits_ = false;
    if (end <= context.now()) return;
    end_ = end;
    context.set_timer(kEnd, end_);
    if (leads_ && term_ >= request.term) return;
    const bool begins = !leads_;
    if (begins) come_back(context);  // A late answer may have brought the lease back.
    leads_ = true;
    term_ = std::max(term_, request.term);
    if (serves_ || team_->settings.promotion.ns == 0) serve(context);
    if (!begins) return;
    if (!serves_) context.set_timer(kServe, context.now() + team_->settings.promotion);
    const std::vector<NodeId>& holders = team_->settings.holders;
    if (served_ != kNobody && holders[served_] != context.self())
      context.announce({Fact::Kind::acted, holders[served_]});
    // All grantors learn who has it, also those that have not granted it.
    ask(context);
  }

  // No majority will grant it. Those who have would keep the others from it: several who ask at the
  // same time try again at different ones.
  void lose(Context& context, const Request request) {
    std::erase_if(open_, [&](const Request& each) { return each.number <= request.number; });
    if (leads_ && request.term == term_) return stop(context);
    const auto all = static_cast<int>(team_->settings.grantors.size());
    if (leads_ || std::popcount(request.refused) == all) return;
    tell(context, LeaseRequest::Kind::release, request);
    if (request.granted != 0) ask_at(context, context.now() + part_of_round(context));
  }

  void stop_in_time(Context& context) {
    if (leads_ && context.now() >= end_ && (waits_ || !renews_first())) stop(context);
  }
  void stop(Context& context) {
    // It lives, and has lost the lease.
    context.announce({Fact::Kind::acted, context.self()});
    leads_ = serves_ = false;
    announce(context);
  }
  void serve(Context& context) {
    if (!leads_) return;  // it has lost the lease before it could serve
    serves_ = true;
    announce(context);
  }
  void announce(Context& context) {
    Fact fact{Fact::Kind::leads, context.self()};
    fact.holds = serves_;
    fact.term = term_;
    context.announce(fact);
  }

  void ask_at(Context& context, LocalInstant at) {
    next_ = at;
    context.set_timer(kAsk, at);
  }
  Duration part_of_round(const Context& context) {
    const std::uint64_t bits = context.draw(draws_, std::uint64_t{process_} << 40 | drawn_++);
    return time_below(bits, team_->settings.pace());
  }

  const LeaseTeam* team_;
  DrawsId draws_{};
  std::uint64_t drawn_ = 0;
  std::uint32_t process_ = 0, number_ = 0;
  std::uint32_t heard_ = 0;         // the highest term that a grantor has named
  std::uint32_t served_ = kNobody;  // who had the lease then
  std::vector<Request> open_;       // no majority has answered
  std::uint32_t free_term_ = 0;     // the last lease of which a grantor has said that it is over
  std::uint64_t free_at_ = 0;       // who said so, a bit for each grantor
  LocalInstant next_{};
  bool leads_ = false, serves_ = false;  // it has the lease; and makes use of it
  bool waits_ = false;                   // for a renewal to be granted
  std::uint32_t term_ = 0;
  LocalInstant end_{};
};

std::unique_ptr<NodeProgram> LeaseTeam::start(NodeId member) {
  if (groups.seat(member).is_first) return std::make_unique<Holder>(*this);
  return std::make_unique<Grantor>(*this);
}

}  // namespace

std::unique_ptr<Team> LeaseSettings::gather(std::uint32_t nodes) const {
  if (product == Product::client_go) return gather_candidates(*this, nodes);
  return std::make_unique<LeaseTeam>(*this, nodes);
}

const detect::DetectorInfo& LeaseSettings::verdicts() const {
  static const detect::DetectorInfo info = verdicts_of("lease", {State::replaced, State::acted});
  return info;
}

}  // namespace flatline::protocol
