#include "flatline/protocol/vrrp.hpp"

#include <span>

#include "protocol/member.hpp"

namespace flatline::protocol {
namespace {

constexpr TimerId kAdvertDue{0}, kMasterDown{1};

struct Advert {
  std::int64_t priority = 0;
  // No part of VRRP: it tells those who measure which of two masters came later.
  std::uint64_t term = 0;
};

struct VrrpTeam final : Team {
  VrrpTeam(const VrrpSettings& of, std::uint32_t nodes)
      : settings(of), places(places_in(of.members, nodes)) {}
  [[nodiscard]] std::unique_ptr<NodeProgram> start(NodeId member) override;

  const VrrpSettings settings;
  const std::vector<std::uint32_t> places;
};

class Router final : public NodeProgram {
 public:
  Router(const VrrpTeam& team, NodeId self)
      : team_(&team), priority_(team.settings.priority_of(team.places[self.value])) {}

  void on_start(Context& context) override { wait(context); }

  void on_timer(Context& context, TimerId timer, CatchUp) override {
    if (timer.value == kMasterDown.value) {
      // Who takes the address from a weaker one that lives does not hold it dead.
      if (!master_is_weaker_) ++term_;
      leads_ = true;
      context.announce({Fact::Kind::leads, context.self(), Belief::alive, true, term_});
    }
    advertise(context);
    context.set_timer(kAdvertDue, context.now() + team_->settings.advert_interval);
  }

  void on_message(Context& context, NodeId from, std::span<const std::byte> payload) override {
    const auto advert = read_as<Advert>(payload);
    if (leads_) {
      // Of equals the higher address stays; the other one is told at once.
      if (advert.priority < priority_ ||
          (advert.priority == priority_ && from.value < context.self().value))
        return advertise(context);
      leads_ = false;
      context.cancel_timer(kAdvertDue);
      context.announce({Fact::Kind::leads, from, Belief::alive, false, term_});
    }
    term_ = advert.term;
    master_is_weaker_ = team_->settings.preempt && advert.priority < priority_;
    if (!master_is_weaker_) wait(context);
  }

 private:
  void wait(Context& context) {
    context.set_timer(kMasterDown, context.now() + team_->settings.patience(priority_));
  }
  void advertise(Context& context) {
    constexpr std::int64_t kBytes = 20;  // with one address
    const Advert advert{priority_, term_};
    for (const NodeId other : team_->settings.members) {
      if (other != context.self()) context.send(other, bytes_of(advert), kBytes);
    }
  }

  const VrrpTeam* team_;
  std::int64_t priority_;
  std::uint64_t term_ = 0;  // of the master that was heard last
  bool master_is_weaker_ = false;
  bool leads_ = false;
};

std::unique_ptr<NodeProgram> VrrpTeam::start(NodeId member) {
  return std::make_unique<Router>(*this, member);
}

}  // namespace

std::unique_ptr<Team> VrrpSettings::gather(std::uint32_t nodes) const {
  return std::make_unique<VrrpTeam>(*this, nodes);
}

const detect::DetectorInfo& VrrpSettings::verdicts() const {
  static const detect::DetectorInfo info = verdicts_of("vrrp", {State::replaced});
  return info;
}

}  // namespace flatline::protocol
