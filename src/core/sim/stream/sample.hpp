#pragma once
// Chooses the heartbeats of a long run that serve as crash experiments. Calm heartbeats resemble
// each other, so random blocks of them stand for the rest. Some crashes are exempt from sampling
// and always count once: after a late heartbeat, of a node that is suspected already, while the
// monitor stalls, and while a detector remembers a long silence. Both engines draw the same sample.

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

/// A silence of more than this many intervals disturbs a detector that keeps a window of gaps.
inline constexpr std::int64_t kUsualSilence = 3;

/// The parameters of the sample, which all pairs of a world share.
class SamplePlan {
 public:
  /// Without `times_detection` no heartbeat of the sample is needed.
  SamplePlan(const scenario::Scenario& scenario, const world::LinkTable& links,
             const Sampling& sampling, bool times_detection);

  /// One in every() blocks is sampled; 1 means all.
  [[nodiscard]] std::int64_t every() const { return every_; }
  /// The number of heartbeats in a block.
  [[nodiscard]] std::int64_t block() const { return block_; }
  /// The longest gap between arrivals that disturbs no detector, given these delays.
  [[nodiscard]] Duration usual_gap(const detect::Range& delays) const {
    return usual_silence_ + delays.most - delays.least;
  }
  /// Whether usual_delays() has an answer for any link.
  [[nodiscard]] bool has_usual_delays() const { return !usual_.empty(); }
  /// The delays that are not late; heartbeats with them keep their order. Empty if all heartbeats
  /// of such a link must be simulated.
  [[nodiscard]] std::optional<detect::Range> usual_delays(const world::LinkLaw& law) const;

  /// Identifies links with the same delays. No result depends on the order of keys, so a key may
  /// hold an address.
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

  /// The sequence numbers [first, end).
  struct Block {
    std::int64_t first = 0, end = 0;
  };
  /// The sampled block that contains `seq`, or else the next sampled block.
  [[nodiscard]] const Block& block_from(SeqNo seq) {
    if (seq.value < asked_ || seq.value >= next_.end) [[unlikely]]
      find_block(seq.value);
    return next_;
  }
  /// The weight of the span after this heartbeat, unless something else disturbs the span: 1 after
  /// a late heartbeat, `every` within a sampled block, and else 0.
  [[nodiscard]] std::int64_t weight(SeqNo seq, Duration delay) {
    if (delay > latest_) return 1;
    return seq.value >= block_from(seq).first ? every_ : 0;
  }
  /// A heartbeat is late if the monitor takes it in more than this long after it was sent.
  [[nodiscard]] Duration latest() const { return latest_; }
  /// A longer gap between arrivals disturbs a detector that keeps gaps.
  [[nodiscard]] Duration usual_gap() const { return usual_gap_; }
  /// The number of the heartbeat that ended the last such gap.
  [[nodiscard]] std::int64_t disturbed() const { return disturbed_; }
  /// Records that a heartbeat was taken in `gap` after the one before. `newest` is the highest
  /// sequence number so far.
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
  std::int64_t asked_ = 0;  // next_ is valid from this sequence number on
  Block next_;
};

}  // namespace flatline::sim
