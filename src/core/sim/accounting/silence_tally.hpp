#pragma once
// One lost heartbeat can make hundreds of timeouts err until the next arrives. Their mistakes
// differ only by the shifts of their rows, so the silence is recorded once, and booked for each row
// at the end of the run.

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "flatline/qos/tally.hpp"
#include "sim/verdicts/panel.hpp"

namespace flatline::sim {

class SilenceTally {
 public:
  /// REQUIRES: both outlive this.
  SilenceTally(const Panel& panel, qos::Tally& tally);

  /// A silence in which each row of a curve is due at `base` plus its shift. It lies in one batch.
  struct Silence {
    std::size_t curve = 0, batch = 0;
    SimInstant base;
    SimInstant next_sent;  ///< When the heartbeat that ends it was sent.
    qos::Mistake mistake;  ///< The mistake of every row that errs, without start and cause.
  };

  /// Records a silence. cause_at(start) returns the cause of a suspicion that begins at `start`.
  /// REQUIRES: as `start` grows, cause_at() never returns to an earlier cause.
  template <typename CauseAt>
  void add(const Silence& silence, CauseAt&& cause_at) {
    const Curve& curve = panel_->curves()[silence.curve];
    const auto cause_of = [&](std::size_t k) { return cause_at(start_of(silence, curve, k)); };
    const std::size_t rows = count(silence);
    for (std::size_t first = 0; first < rows;) {
      const qos::Cause cause = cause_of(first);
      std::size_t end = rows;
      if (cause_of(rows - 1) != cause) {
        end = first + 1;
        for (std::size_t other = rows - 1; end < other;) {
          const std::size_t middle = (end + other) / 2;
          if (cause_of(middle) == cause) {
            end = middle + 1;
          } else {
            other = middle;
          }
        }
      }
      blame(silence, first, end, cause);
      first = end;
    }
  }

  /// Books all recorded silences into the rows. Call it once, at the end.
  void share_out();

 private:
  // Sums over the silences in which this row is the last one whose deadline precedes a certain
  // instant: the end of the silence, or the sending of the next heartbeat.
  struct Sum {
    std::int64_t count = 0;
    qos::Wide ns = 0;  // sum of the times from the base to that instant
  };
  struct Last {
    Sum before_end, before_next_sent;
  };
  struct Noted {
    std::vector<std::vector<Last>> last;  // by batch and row
    // By row and cause: the row's mistakes minus those of the row before it.
    std::vector<std::array<std::int64_t, qos::kCauses>> more;
    // By row: a silence with a later base adds nothing to the first mistakes of this row or of an
    // earlier row.
    std::vector<SimInstant> listed_until;
  };

  // When the mistake of row k begins. REQUIRES: the row errs.
  static SimInstant start_of(const Silence& silence, const Curve& curve, std::size_t k) {
    return std::min(silence.base + Duration{curve.shift[k]}, silence.mistake.end - curve.tie);
  }
  // Returns how many rows err.
  std::size_t count(const Silence& silence);
  void blame(const Silence& silence, std::size_t first, std::size_t end, qos::Cause cause);
  void share_out(const Curve& curve, const Noted& noted);

  const Panel* panel_;
  qos::Tally* tally_;
  std::vector<Noted> noted_;  // by curve
};

}  // namespace flatline::sim
