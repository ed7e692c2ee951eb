#pragma once
// Formats calendar times.

#include <cstdint>
#include <string>

namespace flatline::trace {

/// Nanoseconds since 1970 as "2026-12-01T06:00:00.123Z"; what is finer is cut.
std::string in_utc(std::int64_t ns);

}  // namespace flatline::trace
