#pragma once

#include <memory>

#include "flatline/protocol/quorum.hpp"

namespace flatline::protocol {

/// Redis Cluster 7.4 (src/cluster_legacy.c).
std::unique_ptr<Team> make_redis_cluster(const QuorumSettings& settings, std::uint32_t nodes);

}  // namespace flatline::protocol
