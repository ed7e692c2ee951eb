#pragma once
// Renewals of Kubernetes' node leases, which kube-state-metrics exports as kube_lease_renew_time:
// heartbeats of every node, for as long as Prometheus keeps them.
//
// Each sample says only when a lease was renewed last. Between two samples the renewals came as
// usual, unless the lease was older than usual when it was looked at: then the node was silent from
// that renewal on, at least until that look. So a silence that is longer than the step between two
// samples is always seen, and its length is known to half a step; a shorter one is seen by chance.

#include <memory>
#include <string>

#include "trace/heartbeats/source.hpp"

namespace flatline::trace {

bool is_leases(std::string_view line);

/// `target`: see ArrivalOptions.
Result<std::unique_ptr<Source>> open_leases(LineReader lines, const std::string& target);

}  // namespace flatline::trace
