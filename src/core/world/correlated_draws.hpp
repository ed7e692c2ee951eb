#pragma once
// Draws for correlated delays. Their normal scores follow an Ornstein-Uhlenbeck process, which is
// sampled when a message is sent. The marginal distribution of each draw is uniform.

#include <cstdint>
#include <optional>
#include <span>

#include "flatline/base/time.hpp"

namespace flatline::world {

class CorrelatedDraws {
 public:
  explicit CorrelatedDraws(Duration correlation_time)
      : tau_ns_(static_cast<double>(correlation_time.ns)) {}
  /// The draw of a message offered at `t`; `fresh` are its own 64 bits. REQUIRES: `t` never goes
  /// back.
  [[nodiscard]] std::uint64_t next(SimInstant t, std::uint64_t fresh);
  /// next() for a run of messages. Replaces their fresh `bits` by their draws. REQUIRES: 1 to kPart
  /// messages.
  void next_run(std::span<const SimInstant> sent, std::span<std::uint64_t> bits);

 private:
  // The weights of the old score and of the innovation after a gap.
  struct Weights {
    double keep = 0, renew = 1;
  };
  [[nodiscard]] const Weights& after(Duration gap);

  double tau_ns_;
  double score_ = 0;
  Weights weights_;  // cached for gap_
  Duration gap_{-1};
  std::optional<SimInstant> last_;
};

}  // namespace flatline::world
