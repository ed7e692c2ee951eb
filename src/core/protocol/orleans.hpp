#pragma once

#include <memory>

#include "flatline/protocol/quorum.hpp"

namespace flatline::protocol {

/// Microsoft Orleans: members that probe each other and vote in a table.
std::unique_ptr<Team> make_silos(const QuorumSettings& settings, std::uint32_t nodes);

}  // namespace flatline::protocol
