#include "protocol/orleans.hpp"

#include <algorithm>

#include "protocol/program_parts.hpp"

namespace flatline::protocol {
namespace {

constexpr TimerId kProbes{0};
constexpr std::int64_t kProbeBytes = 100;

enum class ProbeKind : std::uint32_t { probe, answer, dead, joined };
struct Probe {
  ProbeKind kind = ProbeKind::probe;
  std::uint32_t about = 0;    ///< dead: who.
  std::uint32_t number = 0;   ///< Of the probe.
  std::uint32_t process = 0;  ///< dead: which of its processes.
};

/// The members and their table, which all of them read and write, and which never fails.
struct Silos final : Team {
  struct Vote {
    std::uint32_t by = 0;
    LocalInstant at{};
  };
  struct Entry {
    std::vector<Vote> votes;
    bool dead = false;
    std::uint32_t process = 0;
  };

  Silos(const QuorumSettings& of, std::uint32_t nodes)
      : settings(of), number_of(places_in(of.monitors, nodes)), table(of.monitors.size()) {}
  [[nodiscard]] std::unique_ptr<NodeProgram> start(NodeId member) override;

  const QuorumSettings settings;
  std::vector<std::uint32_t> number_of;  // by NodeId
  std::vector<Entry> table;              // by member
};

class Silo final : public NodeProgram {
 public:
  Silo(Silos& team, NodeId self)
      : team_(team),
        settings_(team.settings),
        self_(team.number_of[self.value]),
        size_(static_cast<std::uint32_t>(team.settings.monitors.size())),
        peers_(size_) {}

  void on_start(Context& context) override {
    join(context);
    const DrawsId draws = context.open_draws("silo");
    const std::uint64_t bits = context.draw(draws, context.incarnation().value);
    context.set_timer(kProbes, context.now() + time_below(bits, settings_.patience()));
  }

  // A probe may take as long as the time between two of them.
  void on_timer(Context& context, TimerId, CatchUp) override {
    // Who reads in the table that it is dead ends, and starts anew.
    if (team_.table[self_].dead) join(context);
    ++number_;
    const auto others = std::min<std::int64_t>(settings_.probed, size_ - 1);
    std::int64_t probed = 0;
    for (std::uint32_t step = 1; step < size_ && probed < others; ++step) {
      const std::uint32_t about = (self_ + step) % size_;
      if (team_.table[about].dead) continue;
      ++probed;
      Peer& peer = peers_[about];
      if (peer.waits) ++peer.missed;
      if (peer.missed >= settings_.misses) vote(context, about);
      peer.waits = !team_.table[about].dead;
      if (peer.waits) send(context, about, {ProbeKind::probe, 0, number_, 0});
    }
    context.set_timer(kProbes, context.now() + settings_.patience());
  }

  void on_message(Context& context, NodeId from, std::span<const std::byte> payload) override {
    const auto probe = read_as<Probe>(payload);
    const std::uint32_t sender = team_.number_of[from.value];
    switch (probe.kind) {
      case ProbeKind::probe:
        return send(context, sender, {ProbeKind::answer, 0, probe.number, 0});
      case ProbeKind::answer:
        if (probe.number != number_) return;  // too late
        peers_[sender].waits = false;
        peers_[sender].missed = 0;
        return believe(context, sender, Belief::alive);
      case ProbeKind::dead:
        if (probe.about == self_) return team_.table[self_].dead ? join(context) : void();
        if (team_.table[probe.about].process == probe.process)
          believe(context, probe.about, Belief::dead);
        return;
      case ProbeKind::joined:
        peers_[sender].missed = 0;
        believe(context, sender, Belief::alive);
    }
  }

 private:
  struct Peer {
    std::int64_t missed = 0;
    bool waits = false;
    Belief belief = Belief::alive;
  };

  void send(Context& context, std::uint32_t to, const Probe& probe) const {
    context.send(settings_.monitors[to], bytes_of(probe), kProbeBytes);
  }

  void tell_all(Context& context, const Probe& probe) const {
    for (std::uint32_t i = 0; i < size_; ++i) {
      if (i != self_) send(context, i, probe);
    }
  }

  void believe(Context& context, std::uint32_t about, Belief belief) {
    if (peers_[about].belief == belief) return;
    peers_[about].belief = belief;
    context.announce({Fact::Kind::believes, settings_.monitors[about], belief});
  }

  void join(Context& context) {
    Silos::Entry& mine = team_.table[self_];
    if (mine.dead)
      context.announce({Fact::Kind::acted, settings_.monitors[self_], Belief::alive, false});
    mine = {{}, false, mine.process + 1};
    if (mine.process > 1) tell_all(context, {ProbeKind::joined, 0, 0, 0});
  }

  void vote(Context& context, std::uint32_t about) {
    believe(context, about, Belief::suspect);
    Silos::Entry& entry = team_.table[about];
    const LocalInstant now = context.now();
    std::erase_if(entry.votes, [&](const Silos::Vote& vote) {
      return vote.by == self_ || now - vote.at > settings_.vote_lifetime;
    });
    entry.votes.push_back({self_, now});
    if (entry.votes.size() < settings_.votes_needed()) return;
    entry.dead = true;
    believe(context, about, Belief::dead);
    context.announce({Fact::Kind::acted, settings_.monitors[about]});
    tell_all(context, {ProbeKind::dead, about, 0, entry.process});
  }

  Silos& team_;
  const QuorumSettings& settings_;
  std::uint32_t self_, size_, number_ = 0;
  std::vector<Peer> peers_;
};

std::unique_ptr<NodeProgram> Silos::start(NodeId member) {
  return std::make_unique<Silo>(*this, member);
}

}  // namespace

std::unique_ptr<Team> make_silos(const QuorumSettings& settings, std::uint32_t nodes) {
  return std::make_unique<Silos>(settings, nodes);
}

}  // namespace flatline::protocol
