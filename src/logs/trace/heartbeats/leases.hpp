#pragma once
// Reads the renewals of Kubernetes' node leases, as kube-state-metrics exports them, as heartbeats.

#include <memory>
#include <string>

#include "trace/heartbeats/source.hpp"

namespace flatline::trace {

bool is_leases(std::string_view line);

/// `target`: see ArrivalOptions.
Result<std::unique_ptr<Source>> open_leases(LineReader lines, const std::string& target);

}  // namespace flatline::trace
