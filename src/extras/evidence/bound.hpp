#pragma once
// "I saw none in 3 hours on 20 nodes: what may I claim?"

#include <cstdint>
#include <optional>
#include <string_view>

#include "flatline/base/result.hpp"
#include "flatline/base/time.hpp"
#include "flatline/scenario/target.hpp"
#include "report/answer.hpp"

namespace flatline::study {

/// So many nodes, for so long.
struct Extent {
  double nodes = 1;  ///< Whole, above 0.
  Duration time{};   ///< Above 0.

  [[nodiscard]] double node_seconds() const { return nodes * time.seconds(); }
};
/// "1000 nodes, 30d".
Result<Extent> parse_extent(std::string_view text);

struct BoundRequest {
  std::int64_t seen = 0;  ///< False alarms.
  Extent watched;
  std::optional<Extent> claim;              ///< For which something is to be claimed.
  std::optional<scenario::Target> at_most;  ///< What one would like to claim.
};

/// What the count proves, if nodes err independently. Its targets are met if `at_most` may be
/// claimed.
report::Answer bound(const BoundRequest& request);

}  // namespace flatline::study
