// The API server only stores a record, and accepts an update that is based on its newest version.
// Each candidate decides by its own clock whether the record has been unchanged for the whole ttl.

#include "protocol/lease_client_go.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "protocol/program_parts.hpp"
#include "protocol/two_groups.hpp"

namespace flatline::protocol {
namespace {

constexpr TimerId kTry{0}, kDeadline{1}, kPatience{2}, kPromoted{3};
constexpr std::int64_t kRecordBytes = 500;
constexpr std::uint32_t kNoHolder = UINT32_MAX;

struct Record {
  std::uint64_t version = 0;
  std::uint64_t identity = 0;  // new after each start of the holder
  std::uint32_t holder = kNoHolder, transitions = 0;
};

// A request or its answer. An answer carries the server's record after the request.
struct Call {
  enum class Kind : std::uint32_t { get, update, conflict, reset };
  Record record;
  std::uint64_t number = 0;
  Kind kind = Kind::get;
  std::uint32_t unused = 0;
};

struct Candidates final : Team {
  Candidates(const LeaseSettings& of, std::uint32_t nodes)
      : settings(of), groups(of.holders, of.grantors, nodes) {}
  [[nodiscard]] std::unique_ptr<NodeProgram> start(NodeId member) override;

  const LeaseSettings settings;
  const TwoGroups groups;
};

class RecordKeeper final : public NodeProgram {
 public:
  explicit RecordKeeper(const LeaseSettings& settings) : settings_(&settings) {}

  void on_start(Context& context) override {
    if (!context.storage().empty()) record_ = read_as<Record>(context.storage());
    if (context.incarnation().value == 0) return;
    // A server that is down refuses requests, so candidates try again at each tick. One reset at
    // its return has the same effect.
    const Call reset{{}, 0, Call::Kind::reset};
    for (const NodeId holder : settings_->holders) context.send(holder, bytes_of(reset), 0);
  }

  void on_message(Context& context, NodeId from, std::span<const std::byte> payload) override {
    auto call = read_as<Call>(payload);
    if (call.kind == Call::Kind::update && call.record.version != record_.version)
      call.kind = Call::Kind::conflict;
    if (call.kind == Call::Kind::update) {
      record_ = call.record;
      ++record_.version;
      const std::span<const std::byte> bytes = bytes_of(record_);
      context.storage().assign(bytes.begin(), bytes.end());
    }
    call.record = record_;
    context.send(from, bytes_of(call), kRecordBytes);
  }

  void on_timer(Context&, TimerId, CatchUp) override {}

 private:
  const LeaseSettings* settings_;
  Record record_;
};

class Candidate final : public NodeProgram {
 public:
  explicit Candidate(const Candidates& team) : team_(&team), settings_(&team.settings) {}

  void on_start(Context& context) override {
    draws_.open(context, "lease");
    calls_ = std::uint64_t{context.incarnation().value} << 40;
    begin_process(context);
    context.set_timer(kTry, context.now() + time_below(draws_.next(context), settings_->pace()));
  }

  void on_timer(Context& context, TimerId timer, CatchUp) override {
    if (has_given_up(context)) return;
    if (timer.value == kTry.value) begin_try(context);
    if (timer.value == kPatience.value) fail(context);
    if (timer.value == kPromoted.value) announce(context, true);
  }

  void on_message(Context& context, NodeId, std::span<const std::byte> payload) override {
    const auto answer = read_as<Call>(payload);
    if (has_given_up(context) || step_ == Step::rests) return;
    if (answer.kind == Call::Kind::reset) {
      if (leads_) tick_ = next_tick(tick_, settings_->pace(), context.now()) - settings_->pace();
      rest(context);
      return fail(context);
    }
    if (answer.number != calls_) return;
    if (answer.kind == Call::Kind::conflict) return fail(context);
    const std::uint32_t former = seen_.holder;
    if (answer.record.version != seen_.version) seen_at_ = context.now();
    seen_ = answer.record;
    if (answer.kind == Call::Kind::update) return succeed(context, former);
    if (seen_.holder != kNoHolder && !is_mine(context) && is_valid()) return fail(context);
    update(context, Step::writes);
  }

 private:
  // A leader first writes without reading.
  enum class Step : std::uint8_t { rests, writes_blindly, reads, writes };

  [[nodiscard]] std::uint32_t number(const Context& context) const {
    return team_->groups.seat(context.self()).number;
  }
  [[nodiscard]] bool is_mine(const Context& context) const {
    return seen_.holder == number(context) && seen_.identity == identity_;
  }
  // Whether the lease is still valid. The record stores the ttl in whole seconds. The check uses
  // the time at which the attempt began, not the time of the answer.
  [[nodiscard]] bool is_valid() const {
    const Duration second = seconds(1);
    return tried_at_ < seen_at_ + second * (settings_->ttl.ns / second.ns);
  }

  void begin_process(Context& context) {
    identity_ = ++calls_;
    seen_ = {};
    step_ = Step::rests;
    leads_ = false;
    deadline_.reset();
    for (const TimerId timer : {kDeadline, kPatience, kPromoted}) context.cancel_timer(timer);
  }

  void begin_try(Context& context) {
    tried_at_ = context.now();
    // The renew deadline starts with the first attempt of a renewal. So a pause between two
    // renewals does not use it up.
    if (leads_ && !deadline_) {
      tick_ = tried_at_;
      deadline_ = tried_at_ + settings_->holding();
      context.set_timer(kDeadline, *deadline_);
    }
    if (!leads_) say_acted(context, context.self(), false);
    if (is_mine(context) && is_valid()) return update(context, Step::writes_blindly);
    call(context, Step::reads, {});
  }

  void update(Context& context, Step step) {
    Call request{seen_};
    request.kind = Call::Kind::update;
    request.record.transitions += is_mine(context) ? 0U : 1U;
    request.record.holder = number(context);
    request.record.identity = identity_;
    call(context, step, request);
  }

  void call(Context& context, Step step, Call request) {
    step_ = step;
    request.number = ++calls_;
    context.send(settings_->grantors.front(), bytes_of(request), kRecordBytes);
    context.set_timer(kPatience, context.now() + std::max(seconds(1), settings_->holding() / 2));
  }

  void fail(Context& context) {
    if (step_ == Step::writes_blindly) return call(context, Step::reads, {});
    rest(context);
    const Duration pace = settings_->pace();
    if (!leads_) {
      const Duration jitter = time_below(draws_.next(context), pace + pace / 5);
      return context.set_timer(kTry, context.now() + pace + jitter);
    }
    // A tick that fell within the attempt fires as soon as the attempt ends.
    const bool has_waited = tick_ + pace <= context.now();
    tick_ = has_waited ? next_tick(tick_, pace, context.now()) - pace : tick_ + pace;
    context.set_timer(kTry, std::max(tick_, context.now()));
  }

  void succeed(Context& context, std::uint32_t former) {
    rest(context);
    deadline_.reset();
    context.cancel_timer(kDeadline);
    const bool begins = !std::exchange(leads_, true);
    context.set_timer(kTry, context.now() + (begins ? Duration{} : settings_->pace()));
    // A leader may also take the lease back from a successor that fell silent in turn.
    if (begins || term_ != seen_.transitions) take_over(context, former);
  }

  void take_over(Context& context, std::uint32_t former) {
    term_ = seen_.transitions;
    if (settings_->promotion.ns == 0) {
      announce(context, true);
    } else {
      context.set_timer(kPromoted, context.now() + settings_->promotion);
    }
    say_acted(context, context.self(), false);
    if (former != kNoHolder && former != number(context))
      say_acted(context, settings_->holders[former], true);
  }

  void rest(Context& context) {
    step_ = Step::rests;
    context.cancel_timer(kPatience);
  }

  // At the renew deadline the process exits, even if it already knows of another leader. It
  // restarts at once with a new identity, so it treats its old record as another holder's.
  bool has_given_up(Context& context) {
    if (!deadline_ || context.now() < *deadline_) return false;
    say_acted(context, context.self(), true);
    announce(context, false);
    begin_process(context);
    context.set_timer(kTry, context.now() + time_below(draws_.next(context), settings_->pace()));
    return true;
  }

  static void say_acted(Context& context, NodeId about, bool holds) {
    Fact fact{Fact::Kind::acted, about};
    fact.holds = holds;
    context.announce(fact);
  }
  void announce(Context& context, bool serves) const {
    Fact fact{Fact::Kind::leads, context.self()};
    fact.holds = serves;
    fact.term = term_;
    context.announce(fact);
  }

  const Candidates* team_;
  const LeaseSettings* settings_;
  OwnDraws draws_;
  std::uint64_t calls_ = 0, identity_ = 0;
  Record seen_;
  LocalInstant seen_at_{};  // when it first saw this version
  LocalInstant tried_at_{}, tick_{};
  std::optional<LocalInstant> deadline_;  // of the renewal that is under way
  Step step_ = Step::rests;
  bool leads_ = false;
  std::uint32_t term_ = 0;
};

std::unique_ptr<NodeProgram> Candidates::start(NodeId member) {
  if (groups.seat(member).is_first) return std::make_unique<Candidate>(*this);
  return std::make_unique<RecordKeeper>(settings);
}

}  // namespace

std::unique_ptr<Team> gather_candidates(const LeaseSettings& settings, std::uint32_t nodes) {
  return std::make_unique<Candidates>(settings, nodes);
}

}  // namespace flatline::protocol
