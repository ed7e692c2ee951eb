#pragma once
// The command-line options that say which columns and which sender of a trace to read.

#include <array>
#include <string>
#include <utility>
#include <vector>

#include "base/text.hpp"
#include "recordings/trace_scan.hpp"

namespace flatline::study {

struct ColumnOption {
  const char* name;  ///< Without the leading dashes.
  std::string trace::ArrivalOptions::* value;
};

/// A replay stores its options in this order.
inline constexpr std::array<ColumnOption, 6> kColumnOptions{
    {{"column", &trace::ArrivalOptions::column},
     {"unit", &trace::ArrivalOptions::unit},
     {"seq-column", &trace::ArrivalOptions::seq_column},
     {"sent-column", &trace::ArrivalOptions::send_column},
     {"target", &trace::ArrivalOptions::target},
     {"rtt", &trace::ArrivalOptions::round_trips}}};

inline constexpr const char* kCrashAfter = "crash-after";

/// The options that another command needs to read the trace in the same way, with their values.
inline std::vector<std::pair<std::string, std::string>> given_options(const TraceInput& input) {
  std::vector<std::pair<std::string, std::string>> out;
  for (const auto& [name, value] : kColumnOptions) {
    if (!(input.columns.*value).empty()) out.emplace_back(name, input.columns.*value);
  }
  if (input.crash_after) out.emplace_back(kCrashAfter, format_duration(*input.crash_after));
  return out;
}

}  // namespace flatline::study
