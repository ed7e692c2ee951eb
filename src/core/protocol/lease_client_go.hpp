#pragma once
// The leader election of Kubernetes' client-go: candidates compete to update one lease record.

#include <cstdint>
#include <memory>

#include "flatline/protocol/lease.hpp"

namespace flatline::protocol {

/// REQUIRES: one grantor, which stands for the API server.
std::unique_ptr<Team> gather_candidates(const LeaseSettings& settings, std::uint32_t nodes);

}  // namespace flatline::protocol
