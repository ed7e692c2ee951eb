// Keeps a small record for each pair of a large team, and opens a full Link only when needed.
#include "world/pair_links.hpp"

#include <algorithm>
#include <string_view>

namespace flatline::world {
namespace {

// The first instant at which a BurstState with these draws is bad. A BurstState would have to copy
// the distributions, which takes longer than all the rest of a new pair.
SimInstant first_burst(const BurstLaw& bursts, const random::Stream& sojourns, SimInstant begin) {
  std::uint64_t index = 0;
  if (!bursts.law.laws) {
    const double good_s = bursts.law.good_mean.seconds(), bad_s = bursts.law.bad_mean.seconds();
    if (sojourns.bits(index++) < random::threshold_for(bad_s / (good_s + bad_s))) return begin;
  }
  return begin + Duration{std::max<std::int64_t>(1, bursts.good(sojourns.bits(index)))};
}

}  // namespace

const std::string& PairLinks::name_of(NodeId node) {
  node_names_.resize(cluster_.size());
  std::string& name = node_names_[node.value];
  if (name.empty()) name = cluster_.name(node);
  return name;
}

PairLinks::Pair& PairLinks::add(NodeId from, NodeId to, bool has_draws, const BurstLaw* bursts) {
  Pair& pair = by_sender_[from.value].add({to.value});
  if (!has_draws) return pair;
  // This is link_name(), without a new string.
  name_.assign("link/").append(name_of(from)).append(1, '/').append(name_of(to));
  const auto stream = [this, length = name_.size()](std::string_view purpose) {
    name_.resize(length);
    return streams_.stream(name_.append(purpose));
  };
  pair.loss_draws = stream("/loss");
  pair.delay_draws = stream("/delay");
  if (bursts == nullptr) return pair;
  const std::string& shared = bursts->law.shared;
  pair.calm_until = first_burst(
      *bursts, shared.empty() ? stream("/bursts") : streams_.stream("shared/" + shared + "/bursts"),
      begin_);
  return pair;
}

}  // namespace flatline::world
