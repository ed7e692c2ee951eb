#include "flatline/protocol/session.hpp"

#include <span>
#include <utility>

#include "protocol/member.hpp"
#include "protocol/two_groups.hpp"

namespace flatline::protocol {
namespace {

constexpr TimerId kPing{0}, kTick{1}, kHandOver{2};
constexpr std::int64_t kSessionBytes = 40, kFurtherSessionBytes = 12;
constexpr Dialogue kOnConnection = Dialogue::answers;

struct SessionLetter {
  enum class Kind : std::uint32_t {
    ping,     // client to server
    pong,     // and back
    collect,  // the leader asks a follower whom it has heard
    heard,    // so it has heard this client; one message has all of these letters
    ended     // the session is over, by the leader
  };
  Kind kind = Kind::ping;
  std::uint32_t client = 0;
  std::uint64_t session = 0;  // a client's later sessions have higher numbers
};

void post(Context& context, NodeId to, const SessionLetter& letter, Dialogue dialogue) {
  context.send(to, bytes_of(letter), kSessionBytes, dialogue);
}

/// The end of the tick in which `t` lies, also before 0. What lies on its beginning has a whole
/// one.
LocalInstant end_of_tick(LocalInstant t, Duration tick) {
  const std::int64_t over = (t.ns % tick.ns + tick.ns) % tick.ns;
  return t + Duration{tick.ns - over};
}

struct SessionTeam final : Team {
  SessionTeam(const SessionSettings& of, std::uint32_t nodes)
      : settings(of), groups(of.watched, of.servers, nodes) {}
  [[nodiscard]] std::unique_ptr<NodeProgram> start(NodeId member) override;

  const SessionSettings settings;
  const TwoGroups groups;
};

class SessionClient final : public NodeProgram {
 public:
  SessionClient(const SessionTeam& team, std::uint32_t number)
      : team_(&team), number_(number), server_(number) {}

  void on_start(Context& context) override {
    session_ = std::uint64_t{context.incarnation().value + 1} << 32;
    const std::uint64_t bits =
        context.draw(context.open_draws("session"), context.incarnation().value);
    heard_ = context.now() + time_below(bits, team_->settings.pace());
    context.set_timer(kPing, heard_);
  }

  void on_timer(Context& context, TimerId, CatchUp) override {
    const LocalInstant now = context.now();
    // It gives up a server that is silent for two thirds of the timeout.
    if (now - heard_ >= team_->settings.timeout * 2 / 3) {
      ++server_;
      heard_ = now;
      connected_ = false;
    }
    ping(context);
  }

  void on_message(Context& context, NodeId, std::span<const std::byte> payload) override {
    const auto letter = read_as<SessionLetter>(payload);
    if (letter.session != session_) return;
    heard_ = context.now();
    if (letter.kind != SessionLetter::Kind::ended) return;
    ++session_;
    ping(context);
  }

 private:
  void ping(Context& context) {
    const std::vector<NodeId>& servers = team_->settings.servers;
    post(context, servers[server_ % servers.size()], {SessionLetter::Kind::ping, number_, session_},
         connected_ ? kOnConnection : Dialogue::opens);
    connected_ = true;
    context.set_timer(kPing, context.now() + team_->settings.pace());
  }

  const SessionTeam* team_;
  std::uint32_t number_, server_;
  std::uint64_t session_ = 0;
  LocalInstant heard_{};  // from the server
  bool connected_ = false;
};

/// Answers its clients, and tells the leader of them when it asks.
class SessionFollower final : public NodeProgram {
 public:
  explicit SessionFollower(const SessionTeam& team)
      : team_(&team), heard_(team.settings.watched.size()), known_(heard_.size()) {}

  void on_start(Context&) override {}
  void on_timer(Context&, TimerId, CatchUp) override {}

  void on_message(Context& context, NodeId from, std::span<const std::byte> payload) override {
    const auto letter = read_as<SessionLetter>(payload);
    if (letter.kind == SessionLetter::Kind::collect) {
      report_clients(context);
    } else if (letter.kind == SessionLetter::Kind::ended) {
      post(context, team_->settings.watched[letter.client], letter, kOnConnection);
    } else {
      take_ping(context, from, letter);
    }
  }

 private:
  // One reply has all sessions, as in ZooKeeper's Learner.ping().
  void report_clients(Context& context) {
    if (to_tell_.empty()) return;
    report_.clear();
    for (const std::uint32_t client : to_tell_)
      report_.push_back({SessionLetter::Kind::heard, client, std::exchange(heard_[client], 0)});
    to_tell_.clear();
    context.send(team_->settings.servers.front(), std::as_bytes(std::span(report_)),
                 kSessionBytes + kFurtherSessionBytes * (std::ssize(report_) - 1), kOnConnection);
  }

  void take_ping(Context& context, NodeId from, SessionLetter letter) {
    post(context, from, {SessionLetter::Kind::pong, letter.client, letter.session}, kOnConnection);
    if (known_[letter.client] != letter.session) {
      // A session begins when the leader knows of it.
      known_[letter.client] = letter.session;
      letter.kind = SessionLetter::Kind::heard;
      return post(context, team_->settings.servers.front(), letter, kOnConnection);
    }
    if (heard_[letter.client] == 0) to_tell_.push_back(letter.client);
    heard_[letter.client] = letter.session;
  }

  const SessionTeam* team_;
  std::vector<std::uint64_t> heard_;  // sessions of clients since the leader has asked; or 0
  std::vector<std::uint64_t> known_;
  std::vector<std::uint32_t> to_tell_;
  std::vector<SessionLetter> report_;  // keeps its memory
};

/// Counts the time of all sessions.
class SessionLeader final : public NodeProgram {
 public:
  explicit SessionLeader(const SessionTeam& team)
      : team_(&team), sessions_(team.settings.watched.size()) {}

  void on_start(Context& context) override {
    // Of those that it has not heard yet it knows that they had a session.
    for (Session& each : sessions_) each.end = end_of(context.now());
    context.set_timer(kTick, end_of_tick(context.now(), tick()));
    if (team_->settings.servers.size() == 1) return;
    // It began to lead at some moment within a tick.
    const std::uint64_t bits =
        context.draw(context.open_draws("session"), context.incarnation().value);
    hand_over_ = context.now() + time_below(bits, half_tick());
    context.set_timer(kHandOver, hand_over_);
  }

  void on_timer(Context& context, TimerId timer, CatchUp) override {
    const LocalInstant now = context.now();
    if (timer.value == kHandOver.value) {
      for (std::size_t i = 1; i < team_->settings.servers.size(); ++i)
        post(context, team_->settings.servers[i], {SessionLetter::Kind::collect, 0, 0},
             kOnConnection);
      hand_over_ = next_tick(hand_over_, half_tick(), now);
      return context.set_timer(kHandOver, hand_over_);
    }
    for (std::uint32_t client = 0; client < sessions_.size(); ++client) {
      if (sessions_[client].ended || sessions_[client].end > now) continue;
      sessions_[client].ended = true;
      announce(context, client, true);
      tell_end(context, client);
    }
    context.set_timer(kTick, end_of_tick(now, tick()));
  }

  void on_message(Context& context, NodeId from, std::span<const std::byte> payload) override {
    for (; !payload.empty(); payload = payload.subspan(sizeof(SessionLetter)))
      take_letter(context, from, read_as<SessionLetter>(payload));
  }

 private:
  void take_letter(Context& context, NodeId from, const SessionLetter& letter) {
    if (letter.kind == SessionLetter::Kind::ping)
      post(context, from, {SessionLetter::Kind::pong, letter.client, letter.session},
           kOnConnection);
    Session& session = sessions_[letter.client];
    if (letter.session < session.number) return;
    session.through = from;
    if (letter.session == session.number && session.ended) return tell_end(context, letter.client);
    session.number = letter.session;
    session.end = end_of(context.now());
    if (!session.ended) return;
    session.ended = false;
    announce(context, letter.client, false);
  }

  struct Session {
    std::uint64_t number = 0;
    LocalInstant end{};
    NodeId through{};  // the server of the client, or the client itself
    bool ended = false;
  };

  [[nodiscard]] Duration tick() const { return team_->settings.tick; }
  [[nodiscard]] Duration half_tick() const {
    return std::max(nanoseconds(1), team_->settings.tick / 2);
  }
  [[nodiscard]] LocalInstant end_of(LocalInstant heard) const {
    return end_of_tick(heard + team_->settings.timeout, tick());
  }
  // Whose session ends loses what it held in it: that is what the system does about the dead.
  void announce(Context& context, std::uint32_t client, bool ends) {
    Fact fact{Fact::Kind::acted, team_->settings.watched[client]};
    fact.holds = ends;
    context.announce(fact);
  }
  void tell_end(Context& context, std::uint32_t client) {
    const Session& session = sessions_[client];
    if (session.number == 0) return;
    post(context, session.through, {SessionLetter::Kind::ended, client, session.number},
         kOnConnection);
  }

  const SessionTeam* team_;
  std::vector<Session> sessions_;  // the newest of each client
  LocalInstant hand_over_{};
};

std::unique_ptr<NodeProgram> SessionTeam::start(NodeId member) {
  const TwoGroups::Seat seat = groups.seat(member);
  if (seat.is_first) return std::make_unique<SessionClient>(*this, seat.number);
  if (seat.number > 0) return std::make_unique<SessionFollower>(*this);
  return std::make_unique<SessionLeader>(*this);
}

}  // namespace

std::unique_ptr<Team> SessionSettings::gather(std::uint32_t nodes) const {
  return std::make_unique<SessionTeam>(*this, nodes);
}

const detect::DetectorInfo& SessionSettings::verdicts() const {
  static const detect::DetectorInfo info = verdicts_of("session", {State::acted});
  return info;
}

}  // namespace flatline::protocol
