#pragma once
// Reads the output of `kubectl ... -o yaml` with libyaml, one object at a time.

#include "trace/alarms/alarm_documents.hpp"

namespace flatline::trace {

/// Calls `take` with every mapping, the inner ones first, as read_documents() does for JSON.
/// Fails, with file and line, on invalid YAML, on an alias, and on an object that is too large or
/// too deeply nested. A file that is cut off is read as far as it goes.
Result<DocumentsRead> read_yaml(LineReader lines, const TakeObject& take);

}  // namespace flatline::trace
