#pragma once

#include <memory>

#include "flatline/protocol/quorum.hpp"

namespace flatline::protocol {

/// Redis Sentinel 7.4 (src/sentinel.c).
std::unique_ptr<Team> make_sentinels(const QuorumSettings& settings, std::uint32_t nodes);

}  // namespace flatline::protocol
