#pragma once
// Which heartbeats of a long run are crash experiments. Calm ones resemble each other, so blocks of
// them are drawn and stand for the rest. A crash always counts for itself if it follows a late
// heartbeat, was suspected already, waits for a stalled monitor, or meets a detector that remembers
// a long silence. Both engines draw the same sample.

#include <cstdint>
#include <map>
#include <optional>
#include <utility>

#include "flatline/base/ids.hpp"
#include "flatline/detect/detector.hpp"
#include "flatline/random/stream.hpp"
#include "flatline/scenario/scenario.hpp"
#include "flatline/sim/run.hpp"
#include "flatline/world/link.hpp"

namespace flatline::sim {

/// A silence of more intervals than these disturbs a detector that keeps gaps.
inline constexpr std::int64_t kUsualSilence = 3;

/// What all pairs of a world have in common.
class SamplePlan {
 public:
  /// Without `times_detection` no heartbeat of the sample is needed.
  SamplePlan(const scenario::Scenario& scenario, const world::LinkTable& links,
             const Sampling& sampling, bool times_detection);

  /// One block in so many is drawn; 1: all.
  [[nodiscard]] std::int64_t every() const { return every_; }
  /// Heartbeats of a block.
  [[nodiscard]] std::int64_t block() const { return block_; }
  /// The longest gap between arrivals that disturbs no detector, where delays are these.
  [[nodiscard]] Duration usual_gap(const detect::Range& delays) const {
    return usual_silence_ + delays.most - delays.least;
  }
  /// Whether usual_delays() has an answer for any link.
  [[nodiscard]] bool has_usual_delays() const { return !usual_.empty(); }
  /// The delays that are not late; heartbeats with them keep their order. Empty if all heartbeats
  /// of such a link must be simulated.
  [[nodiscard]] std::optional<detect::Range> usual_delays(const world::LinkLaw& law) const;

  /// What links with the same delays have in common. It is only looked up, so addresses will do.
  using Key = std::pair<std::uintptr_t, std::int64_t>;
  [[nodiscard]] static Key key_of(const world::LinkLaw& law);

 private:
  std::int64_t every_ = 1;
  std::int64_t block_ = 1;
  Duration usual_silence_{};
  std::map<Key, detect::Range> usual_;
};

/// The sample of one pair: one block at a random place in each stretch of `every` blocks.
class DetectionSample {
 public:
  DetectionSample(const SamplePlan& plan, const random::Stream& places, const detect::Range& delays)
      : every_(plan.every()),
        block_(plan.block()),
        places_(places),
        latest_(delays.most),
        usual_gap_(plan.usual_gap(delays)) {}

  /// Numbers from `first` up to `end`.
  struct Block {
    std::int64_t first = 0, end = 0;
  };
  /// The block that holds this number, or the next one.
  [[nodiscard]] const Block& block_from(SeqNo seq) {
    if (seq.value < asked_ || seq.value >= next_.end) [[unlikely]]
      find_block(seq.value);
    return next_;
  }
  /// For how many the span after this heartbeat counts, if it is calm otherwise.
  [[nodiscard]] std::int64_t weight(SeqNo seq, Duration delay) {
    if (delay > latest_) return 1;
    return seq.value >= block_from(seq).first ? every_ : 0;
  }
  /// A heartbeat is late if it is taken in longer than this after it was sent.
  [[nodiscard]] Duration latest() const { return latest_; }
  /// A longer gap between arrivals disturbs a detector that keeps gaps.
  [[nodiscard]] Duration usual_gap() const { return usual_gap_; }
  /// The number of the heartbeat that ended the last such gap.
  [[nodiscard]] std::int64_t disturbed() const { return disturbed_; }
  /// A heartbeat was taken in, so long after the one before; `newest` is the highest number since.
  void take_in(SeqNo newest, Duration gap) {
    if (gap > usual_gap_) disturbed_ = newest.value;
  }
  /// How many heartbeats were sent between the end of the last long silence and this one.
  [[nodiscard]] std::int64_t undisturbed(SeqNo seq) const { return seq.value - disturbed_; }
  /// The node has restarted, and counts its heartbeats anew.
  void restart(Incarnation incarnation) {
    incarnation_ = incarnation;
    next_ = {};
  }

 private:
  void find_block(std::int64_t seq);

  std::int64_t every_, block_;
  random::Stream places_;
  Duration latest_, usual_gap_;
  std::int64_t disturbed_ = 0;
  Incarnation incarnation_{};
  std::int64_t asked_ = 0;  // next_ is the answer from this number on
  Block next_;
};

}  // namespace flatline::sim
