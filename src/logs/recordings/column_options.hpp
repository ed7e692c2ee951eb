#pragma once
// The command-line options that say which columns and which sender of a trace to read.

#include <array>
#include <string>

#include "recordings/trace_scan.hpp"

namespace flatline::study {

struct ColumnOption {
  const char* name;  ///< Without the leading dashes.
  std::string trace::ArrivalOptions::*value;
};

/// A replay stores its options in this order.
inline constexpr std::array<ColumnOption, 6> kColumnOptions{
    {{"column", &trace::ArrivalOptions::column},
     {"unit", &trace::ArrivalOptions::unit},
     {"seq-column", &trace::ArrivalOptions::seq_column},
     {"sent-column", &trace::ArrivalOptions::send_column},
     {"target", &trace::ArrivalOptions::target},
     {"rtt", &trace::ArrivalOptions::round_trips}}};

}  // namespace flatline::study
