#include "protocol/redis_cluster.hpp"

#include <algorithm>
#include <cstring>
#include <utility>

#include "flatline/base/draws.hpp"
#include "protocol/program_parts.hpp"

namespace flatline::protocol {
namespace {

// Names and values of cluster_legacy.c.
// A turn of the loop takes a little more than its 100 ms. So a timeout of whole seconds ends in the
// turn that sends the ping of that second, and the answer brings the others' suspicions at once.
constexpr Duration kCron = microseconds(100'001), kRandomPing = kCron * 10;
constexpr Duration kRankDelay = seconds(1);
constexpr std::uint32_t kRandomNodes = 5;
constexpr std::int64_t kClusterHeadBytes = 2256, kClusterItemBytes = 104;
constexpr TimerId kClusterCron{0};

enum class ClusterKind : std::uint32_t { ping, pong, fail, replaced };

/// The beginning of every packet; what the sender knows of some others follows.
struct ClusterHead {
  ClusterKind kind = ClusterKind::ping;
  std::uint32_t about = 0;  ///< fail and replaced only.
  Duration election{};      ///< fail: how long its replica waits before it wants votes.
};
struct ClusterItem {
  std::uint32_t about = 0;
  std::uint32_t failing = 0;
  Duration silent{};  ///< Since its last pong.
};

struct ClusterNodes final : Team {
  ClusterNodes(const QuorumSettings& of, std::uint32_t nodes)
      : settings(of), number_of(places_in(of.monitors, nodes)), turns(of.monitors.size()) {}
  [[nodiscard]] std::unique_ptr<NodeProgram> start(NodeId member) override;

  const QuorumSettings settings;
  std::vector<std::uint32_t> number_of;  // by NodeId
  // How often each master's loop has run. Promoted replicas have no nodes and no links, so this
  // stands for the answers to their pings.
  std::vector<std::uint32_t> turns;
};

/// A master; its replica goes with it, and takes over once it has failed.
class ClusterNode final : public NodeProgram {
 public:
  ClusterNode(ClusterNodes& team, NodeId self)
      : settings_(team.settings),
        team_(team),
        timeout_(team.settings.patience()),
        self_(team.number_of[self.value]),
        size_(static_cast<std::uint32_t>(team.settings.monitors.size())) {}

  void on_start(Context& context) override;
  void on_timer(Context& context, TimerId, CatchUp) override;
  void on_message(Context& context, NodeId from, std::span<const std::byte> payload) override;

 private:
  struct Report {
    std::uint32_t by = 0;
    LocalInstant at{};
  };
  struct Peer {
    LocalInstant ping_sent{}, pong{}, data{};
    LocalInstant failed{}, election{};
    LocalInstant link{};  // a connection that brings nothing is opened anew
    LocalInstant turned{};  // since when its loop is known to stand at `turns`
    std::uint32_t turns = 0;
    bool waits = false;
    bool suspected = false, dead = false, replaced = false;
    std::vector<Report> reports;  // by those that suspect it
  };

  [[nodiscard]] std::uint32_t draw_below(const Context& context, std::uint32_t n) {
    return static_cast<std::uint32_t>(uniform_below(draws_.next(context), n));
  }
  void send(Context& context, std::uint32_t to, const ClusterHead& head);
  void tell_all(Context& context, const ClusterHead& head);
  void ping(Context& context, std::uint32_t to, LocalInstant now);
  void ping_one_of_some(Context& context, LocalInstant now);
  LocalInstant look_at(Context& context, std::uint32_t about, LocalInstant now);
  void hear_of(Context& context, std::uint32_t from, const ClusterItem& item);
  void weigh(Context& context, std::uint32_t about);
  [[nodiscard]] std::size_t promoted() const {
    return static_cast<std::size_t>(std::ranges::count_if(peers_, &Peer::replaced));
  }
  void fail(Context& context, std::uint32_t about, Duration election);
  void elect(Context& context, std::uint32_t about, LocalInstant now);
  void take_pong(Context& context, std::uint32_t from);
  void believe(Context& context, std::uint32_t about, Belief belief) const {
    context.announce({Fact::Kind::believes, settings_.monitors[about], belief});
  }

  const QuorumSettings& settings_;
  ClusterNodes& team_;
  Duration timeout_;
  std::uint32_t self_, size_;
  OwnDraws draws_;
  LocalInstant next_cron_{}, next_random_{};
  std::vector<Peer> peers_;
  std::vector<std::byte> packet_;
};

std::unique_ptr<NodeProgram> ClusterNodes::start(NodeId member) {
  return std::make_unique<ClusterNode>(*this, member);
}

void ClusterNode::on_start(Context& context) {
  draws_.open(context, "cluster");
  const LocalInstant now = context.now();
  peers_.assign(size_, {});
  for (Peer& peer : peers_) {
    // As after a long time: the last pongs came at some time in the last half timeout.
    peer.pong = peer.data = now - time_below(draws_.next(context), timeout_ / 2 + nanoseconds(1));
  }
  next_cron_ = now + nanoseconds(draw_below(context, static_cast<std::uint32_t>(kCron.ns)));
  next_random_ = next_cron_ + kCron * draw_below(context, 10);
  context.set_timer(kClusterCron, next_cron_);
}

void ClusterNode::on_timer(Context& context, TimerId, CatchUp) {
  const LocalInstant now = context.now();
  ++team_.turns[self_];
  if (now >= next_random_) {
    ping_one_of_some(context, now);
    next_random_ = now + kRandomPing;
  }
  LocalInstant due = next_random_;
  for (std::uint32_t i = 0; i < size_; ++i) {
    if (i != self_) due = std::min(due, look_at(context, i, now));
  }
  // Ten times a second; those times at which nothing is due are left out.
  const std::int64_t steps = due <= now ? 1 : (due - now + kCron - nanoseconds(1)).ns / kCron.ns;
  next_cron_ = now + kCron * std::max<std::int64_t>(1, steps);
  context.set_timer(kClusterCron, next_cron_);
}

void ClusterNode::ping_one_of_some(Context& context, LocalInstant now) {
  std::optional<std::uint32_t> oldest;
  for (std::uint32_t i = 0; i < kRandomNodes; ++i) {
    const std::uint32_t one = draw_below(context, size_);
    if (one == self_ || peers_[one].waits) continue;
    if (!oldest || peers_[one].pong < peers_[*oldest].pong) oldest = one;
  }
  // Half of the nodes are replicas, which get half of these pings.
  if (draw_below(context, 2) == 0) return;
  if (oldest) ping(context, *oldest, now);
}

void ClusterNode::ping(Context& context, std::uint32_t to, LocalInstant now) {
  Peer& peer = peers_[to];
  peer.ping_sent = now;
  peer.waits = true;
  peer.link = now - timeout_ / 2;
  send(context, to, {ClusterKind::ping, 0, {}});
}

// Gives back when there is something to do about it next.
LocalInstant ClusterNode::look_at(Context& context, std::uint32_t about, LocalInstant now) {
  Peer& peer = peers_[about];
  if (peer.dead && !peer.replaced && now >= peer.election) elect(context, about, now);
  if (!peer.waits && now - peer.pong > timeout_ / 2) ping(context, about, now);
  const LocalInstant election = peer.dead && !peer.replaced ? peer.election : LocalInstant::never();
  if (!peer.waits) return std::min(election, peer.pong + timeout_ / 2 + nanoseconds(1));
  if (std::exchange(peer.turns, team_.turns[about]) != team_.turns[about]) peer.turned = now;
  if (peer.suspected && !peer.dead && promoted() > 0) weigh(context, about);
  // Any byte that comes proves that it lives. But the connection to one that is held dead is
  // broken, and is opened again whatever comes: the ping on it is answered when the process is
  // back.
  const LocalInstant silent_since = std::max(peer.ping_sent, peer.data);
  const LocalInstant opens = peer.suspected || peer.dead
                                 ? peer.link + timeout_
                                 : std::max(peer.link + timeout_, silent_since + timeout_ / 2);
  if (now > opens) {
    peer.link = now;
    send(context, about, {ClusterKind::ping, 0, {}});
  }
  const LocalInstant next =
      std::min(election, (now > opens ? now + timeout_ : opens) + nanoseconds(1));
  if (peer.suspected || peer.dead) return next;
  if (now - silent_since <= timeout_)
    return std::min(next, silent_since + timeout_ + nanoseconds(1));
  peer.suspected = true;
  believe(context, about, Belief::suspect);
  return next;
}

void ClusterNode::send(Context& context, std::uint32_t to, const ClusterHead& head) {
  std::vector<ClusterItem> items;
  const auto add = [&](std::uint32_t about) {
    const Peer& peer = peers_[about];
    // Times travel in whole seconds.
    const std::int64_t silent = (context.now() - peer.pong).ns / seconds(1).ns + 1;
    items.push_back({about, peer.suspected || peer.dead ? 1u : 0u, seconds(silent)});
  };
  if (head.kind == ClusterKind::ping || head.kind == ClusterKind::pong) {
    const std::uint32_t wanted = std::min(std::max(3u, size_ / 10), size_ > 2 ? size_ - 2 : 0);
    for (std::uint32_t tries = 3 * wanted; tries > 0 && items.size() < wanted; --tries) {
      const std::uint32_t one = draw_below(context, size_);
      const auto is_there = [&](const ClusterItem& item) { return item.about == one; };
      if (one == self_ || (peers_[one].suspected && !peers_[one].dead)) continue;
      if (std::none_of(items.begin(), items.end(), is_there)) add(one);
    }
    for (std::uint32_t i = 0; i < size_; ++i) {
      if (peers_[i].suspected && !peers_[i].dead) add(i);
    }
  }
  packet_.resize(sizeof head + items.size() * sizeof(ClusterItem));
  std::memcpy(packet_.data(), &head, sizeof head);
  if (!items.empty())
    std::memcpy(packet_.data() + sizeof head, items.data(), items.size() * sizeof(ClusterItem));
  context.send(settings_.monitors[to], packet_,
               kClusterHeadBytes + kClusterItemBytes * static_cast<std::int64_t>(items.size()));
}

void ClusterNode::tell_all(Context& context, const ClusterHead& head) {
  for (std::uint32_t i = 0; i < size_; ++i) {
    if (i != self_) send(context, i, head);
  }
}

void ClusterNode::on_message(Context& context, NodeId from, std::span<const std::byte> payload) {
  const auto head = read_as<ClusterHead>(payload);
  const std::uint32_t sender = team_.number_of[from.value];
  peers_[sender].data = context.now();
  switch (head.kind) {
    case ClusterKind::ping:
      send(context, sender, {ClusterKind::pong, 0, {}});
      break;
    case ClusterKind::pong:
      take_pong(context, sender);
      break;
    case ClusterKind::fail:
      // Should who found it not live to see the end, another replica is next.
      if (head.about != self_) fail(context, head.about, head.election + kRankDelay);
      return;
    case ClusterKind::replaced:
      if (head.about != self_ && peers_[head.about].dead) peers_[head.about].replaced = true;
      return;
  }
  for (std::size_t at = sizeof head; at < payload.size(); at += sizeof(ClusterItem)) {
    const auto item = read_as<ClusterItem>(payload.subspan(at));
    if (item.about != self_ && item.about != sender) hear_of(context, sender, item);
  }
}

void ClusterNode::take_pong(Context& context, std::uint32_t from) {
  Peer& peer = peers_[from];
  const LocalInstant now = context.now();
  peer.pong = now;
  peer.waits = false;
  if (!peer.suspected && !peer.dead) return;
  // A master that nobody has replaced yet stays failed for a while.
  if (peer.dead && !peer.replaced && now - peer.failed <= timeout_ * 2) return;
  if (peer.replaced)
    context.announce({Fact::Kind::acted, settings_.monitors[from], Belief::alive, false});
  peer.suspected = peer.dead = peer.replaced = false;
  believe(context, from, Belief::alive);
}

void ClusterNode::hear_of(Context& context, std::uint32_t from, const ClusterItem& item) {
  Peer& peer = peers_[item.about];
  const LocalInstant now = context.now();
  std::erase_if(peer.reports, [&](const Report& report) {
    return report.by == from || now - report.at > timeout_ * 2;
  });
  if (item.failing != 0) {
    peer.reports.push_back({from, now});
    return weigh(context, item.about);
  }
  // Others' pongs count as its own, so that it is pinged less often.
  if (!peer.suspected && !peer.dead && !peer.waits && peer.reports.empty())
    peer.pong = std::max(peer.pong, now - item.silent);
}

void ClusterNode::weigh(Context& context, std::uint32_t about) {
  const Peer& peer = peers_[about];
  if (!peer.suspected || peer.dead) return;
  // Promoted replicas vote too. They agree with most of the other masters, and they suspect a
  // master that has stopped. Their reports come with the next ping, within half a timeout.
  const std::size_t replicas = promoted(), reports = peer.reports.size() + 1;
  const bool has_stopped =
      peer.turns == team_.turns[about] && context.now() - peer.turned > timeout_ + timeout_ / 4;
  const bool agree = has_stopped || 2 * reports > size_ - replicas;
  if (reports + (agree ? replicas : 0) < settings_.votes_needed()) return;
  const Duration election =
      settings_.election_delay +
      time_below(draws_.next(context), settings_.election_delay + nanoseconds(1));
  fail(context, about, election);
  tell_all(context, {ClusterKind::fail, about, election});
}

void ClusterNode::fail(Context& context, std::uint32_t about, Duration election) {
  Peer& peer = peers_[about];
  if (peer.dead) return;
  peer.dead = peer.suspected = true;
  peer.failed = context.now();
  peer.election = peer.failed + election;
  believe(context, about, Belief::dead);
  // After a stall the next time may be over.
  next_cron_ = std::clamp(next_cron_, peer.failed, peer.failed + kCron);
  context.set_timer(kClusterCron, next_cron_);
}

// Its replica needs the votes of most masters, among them the replicas that were promoted before.
void ClusterNode::elect(Context& context, std::uint32_t about, LocalInstant now) {
  const auto votes = std::count_if(peers_.begin(), peers_.end(), [](const Peer& each) {
    return !each.suspected || each.replaced;
  });
  if (votes < size_ / 2 + 1) {
    peers_[about].election = now + 2 * std::max(timeout_ * 2, seconds(2));
    return;
  }
  peers_[about].replaced = true;
  context.announce({Fact::Kind::acted, settings_.monitors[about]});
  tell_all(context, {ClusterKind::replaced, about, {}});
}

}  // namespace

std::unique_ptr<Team> make_redis_cluster(const QuorumSettings& settings, std::uint32_t nodes) {
  return std::make_unique<ClusterNodes>(settings, nodes);
}

}  // namespace flatline::protocol
