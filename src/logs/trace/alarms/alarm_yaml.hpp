#pragma once
// Objects of Kubernetes as `kubectl ... -o yaml` writes them: blocks by indentation, and no more of
// YAML than that.

#include "trace/alarms/alarm_documents.hpp"

namespace flatline::trace {

/// Calls `take` with each entry of a list, or with each document that is none. Fails on what cannot
/// be read.
Result<DocumentsRead> read_yaml(LineReader lines, const TakeObject& take);

}  // namespace flatline::trace
