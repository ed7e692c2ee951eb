#include "flatline/protocol/quorum.hpp"

#include "protocol/member.hpp"
#include "protocol/orleans.hpp"
#include "protocol/redis_cluster.hpp"
#include "protocol/sentinel.hpp"

namespace flatline::protocol {

std::unique_ptr<Team> QuorumSettings::gather(std::uint32_t nodes) const {
  switch (product) {
    case Product::sentinel:
      return make_sentinels(*this, nodes);
    case Product::redis_cluster:
      return make_redis_cluster(*this, nodes);
    case Product::orleans:
      break;
  }
  return make_silos(*this, nodes);
}

// All of them ask each second, but for those that ask as often as an answer may take.
Duration QuorumSettings::pace() const {
  return product == Product::sentinel ? std::min(seconds(1), patience()) : patience();
}

const detect::DetectorInfo& QuorumSettings::verdicts() const {
  static const detect::DetectorInfo info = verdicts_of(
      "quorum", {State::suspected, State::dead, State::first, State::majority, State::acted});
  return info;
}

}  // namespace flatline::protocol
