#pragma once
// How often something happens, as people write it: "1/month", "20 a week per cluster", "once in 90
// days".

#include <optional>
#include <string_view>

#include "flatline/base/result.hpp"

namespace flatline::scenario {

struct Rate {
  double count = 0;
  double days = 0;                 ///< The period of the count; above 0.
  std::optional<bool> of_cluster;  ///< True per cluster, false per node; empty if not stated.
};

Result<Rate> parse_rate(std::string_view text);

}  // namespace flatline::scenario
