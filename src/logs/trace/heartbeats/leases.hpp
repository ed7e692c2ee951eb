#pragma once
// Renewals of Kubernetes' node leases, which kube-state-metrics exports as kube_lease_renew_time:
// heartbeats of every node, for as long as Prometheus keeps them.
//
// Each sample gives only the time of the last renewal. Renewals between two samples are assumed to
// be regular, unless a sample shows an unusually old lease: then the node was silent from that
// renewal at least until that sample. So a silence longer than the sampling step is always seen,
// and its length is known to half a step. A shorter one is seen only by chance.

#include <memory>
#include <string>

#include "trace/heartbeats/source.hpp"

namespace flatline::trace {

bool is_leases(std::string_view line);

/// `target`: see ArrivalOptions.
Result<std::unique_ptr<Source>> open_leases(LineReader lines, const std::string& target);

}  // namespace flatline::trace
