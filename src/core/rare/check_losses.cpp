// Builds the tree of packet losses of a health check, by playing the check with each list of fates.
#include "rare/check_losses.hpp"

#include <algorithm>
#include <array>

#include "sim/check_exchange.hpp"

namespace flatline::rare {

// Gives the packets of one check the listed fates. Further packets arrive.
struct CheckLosses::ListedFates {
  SimInstant carry(sim::Toward toward, SimInstant at) {
    if (sent == is_lost.size()) next = toward;
    const bool loses = sent < is_lost.size() && is_lost[sent];
    ++sent;
    last = std::max(last, at);
    return loses ? SimInstant::never() : at + delays[static_cast<std::size_t>(toward)];
  }
  static bool is_dead(SimInstant /*at*/) { return false; }
  static SimInstant awake_from(SimInstant at) { return at; }

  sim::CheckRules rules;
  std::array<Duration, 2> delays;  // by sim::Toward
  std::array<double, 2> losses;
  std::vector<bool> is_lost = {};
  std::size_t sent = 0;
  sim::Toward next = sim::Toward::node;  // of the first packet after the listed ones
  SimInstant last{};
};

namespace {

Duration median_delay_of(const world::LinkLaw& link) {
  return std::max(nanoseconds(1), Duration{link.delay(std::uint64_t{1} << 63)} + link.shift);
}

// A link that loses only in bursts still needs a chance for its other packets. The value only sets
// how much the tree prefers failures with few losses.
double usual_loss_of(const world::LinkLaw& link) {
  constexpr double kBetweenBursts = 0.01;
  return link.bursts ? std::max(link.bursts->law.loss_good, kBetweenBursts) : link.loss;
}

}  // namespace

CheckLosses::CheckLosses(const protocol::Asking& asks, const world::LinkLaw& to_node,
                         const world::LinkLaw& to_monitor) {
  ListedFates fates{{asks, to_node},
                    {median_delay_of(to_node), median_delay_of(to_monitor)},
                    {usual_loss_of(to_node), usual_loss_of(to_monitor)}};
  grow(fates);
  longest_ = fates.last - SimInstant{} + fates.delays[0] + fates.delays[1];
}

std::size_t CheckLosses::grow(ListedFates& fates) {
  // A check that has lost so many packets is rare enough to count as failed. This bounds the tree.
  constexpr std::ptrdiff_t kMostLosses = 12;
  fates.sent = 0;
  const sim::CheckResult result = sim::CheckExchange(fates.rules, fates, SimInstant{}).play();
  if (fates.sent <= fates.is_lost.size()) return result.passed() ? kPassed : kFailed;
  if (std::ranges::count(fates.is_lost, true) == kMostLosses) return kFailed;
  const std::size_t own = packets_.size();
  const double loss = fates.losses[static_cast<std::size_t>(fates.next)];
  Packet packet{fates.next == sim::Toward::node};
  packets_.emplace_back();
  fates.is_lost.push_back(true);
  packet.lost = grow(fates);
  fates.is_lost.back() = false;
  packet.kept = grow(fates);
  fates.is_lost.pop_back();
  packet.failure =
      loss * packets_[packet.lost].failure + (1 - loss) * packets_[packet.kept].failure;
  packets_[own] = packet;
  return own;
}

double CheckLosses::loss_if_failing(std::size_t packet, double loss) const {
  const double by_loss = loss * packets_[packets_[packet].lost].failure;
  const double all = by_loss + (1 - loss) * packets_[packets_[packet].kept].failure;
  return all > 0 ? by_loss / all : loss;
}

}  // namespace flatline::rare
