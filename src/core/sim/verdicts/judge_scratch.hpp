#pragma once
// Room to judge in, shared by judges that take turns; above all for runs of heartbeats: what is due
// after each of them.

#include <bit>
#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "detect/sliding.hpp"
#include "flatline/base/ids.hpp"
#include "flatline/base/time.hpp"
#include "flatline/detect/line.hpp"
#include "sim/verdicts/panel.hpp"

namespace flatline::sim {

/// Heartbeats that were sent and arrive one after the other, none overtaken and none twice,
/// while nothing strikes either node and the link is not cut.
struct Run {
  std::span<const SimInstant> sent, at;  ///< Ascending; some may arrive at once.
  std::span<const SeqNo> seq;
  std::span<const LocalInstant> stamps = {};  ///< By the sender's clock; empty if it shows `sent`.
};

struct JudgeScratch {
  explicit JudgeScratch(const Panel& panel);

  std::vector<std::size_t> changed;     ///< Rows that have just changed their verdict.
  std::vector<detect::Line> lines_now;  ///< After one heartbeat.

  /// Begins a run. The heartbeat before it was sent and taken in at these instants.
  void begin(const Run& run, SimInstant newest_sent, SimInstant taken_in);

  // What stands under index t belongs to heartbeat t of the run, counted from 1; under 0 stands
  // what came before.
  std::vector<LocalInstant> sent, at;
  std::vector<std::vector<LocalInstant>> base;    ///< Per line.
  std::vector<std::vector<detect::Slope>> slope;  ///< Per line; empty without a slope.
  std::vector<bool> sloped;                       ///< Per line.
  std::vector<detect::LineRun> lines;             ///< Both, from index 1 on.
  SimInstant next_stall{};                        ///< The monitor's.
  /// Between two of `at`; and from `sent` to `at`. With them most runs need no second look.
  Duration longest_gap{}, longest_delay{};
  // Only if the monitor's clock is wrong.
  std::vector<LocalInstant> shown;    ///< What it shows at the arrivals, counted from 0.
  std::vector<SimInstant> first_due;  ///< Judge::unchecked_due() of the first row of one curve.
  std::vector<SimInstant> due;        ///< Judge::dues_by_clock().

  [[nodiscard]] detect::Line line(std::size_t l, std::size_t t) const {
    return {base[l][t], slope[l].empty() ? detect::Slope{} : slope[l][t]};
  }

  // Of a family that slides, a line is at first known only by its bounds, and under index 0.
  // Whoever reads it elsewhere has it written before.

  struct Source {
    const detect::Sliding* family = nullptr;  ///< Null once all of the line is written.
    detect::Sliding::Slid run;
    std::size_t line = 0;  ///< Among those of the family.
  };
  std::vector<Source> sources;             ///< Per line.
  std::vector<detect::LineBounds> bounds;  ///< Per line.
  std::vector<detect::RunNotes> notes;     ///< Per family.

  [[nodiscard]] bool has_all(std::size_t l) const { return sources[l].family == nullptr; }
  void write_all(std::size_t l);
  /// Under the indices [first, last).
  void write(std::size_t l, std::size_t first, std::size_t last) {
    const Source& of = sources[l];
    if (!has_all(l))
      of.family->write_lines(of.run, of.line, first - (first > 0), last - 1, lines[l]);
  }
  /// Under the index before each of these. REQUIRES: none is below 2.
  void write_before(std::size_t l, std::span<std::size_t> steps);

  // Heartbeats that one curve must look at by themselves.
  void clear_steps(std::size_t n);
  /// Heartbeat t has bit t - 1.
  [[nodiscard]] std::uint64_t* step_words() { return steps_.data(); }
  void step_at(std::size_t t) { steps_[(t - 1) / 64] |= std::uint64_t{1} << ((t - 1) % 64); }
  /// The first from t on; n + 1 if there is none. REQUIRES: t <= n + 1.
  [[nodiscard]] std::size_t next_step(std::size_t t) const {
    std::size_t w = (t - 1) / 64;
    std::uint64_t word = steps_[w] & (~std::uint64_t{0} << ((t - 1) % 64));
    while (word == 0) word = steps_[++w];
    return w * 64 + static_cast<std::size_t>(std::countr_zero(word)) + 1;
  }
  /// All from `first` to n. The list is the caller's until the next call.
  [[nodiscard]] std::span<std::size_t> list_steps(std::size_t first, std::size_t n);

  /// A heartbeat that may end a mistake of some rows (short_mistakes.cpp). Its times count from the
  /// base of the line before it.
  struct Late {
    detect::NearSlope slope;
    Duration at{};
    Duration lost{};  ///< The first loss after the heartbeat before it, or `at` if that is sooner.
    /// When it was sent, if the sample leaves its span out. Else earlier than any deadline.
    Duration left_out_until{};
    std::size_t t = 0;
  };
  std::vector<Late> late;

 private:
  void make_room(std::size_t n);

  std::vector<std::uint64_t> steps_;  // bits; that of heartbeat n + 1 is always set
  std::vector<std::size_t> listed_steps_;
};

/// What a row's deadline is at each heartbeat of a run, without the wait for a check.
template <bool kSloped>
class Deadlines {
 public:
  Deadlines(const JudgeScratch& room, const Curve& curve, std::size_t k)
      : base_(room.base[curve.line].data()),
        slope_(kSloped ? room.slope[curve.line].data() : nullptr),
        shift_(curve.shift[k]),
        factor_(curve.factor[k]) {}

  [[nodiscard]] std::int64_t operator[](std::size_t t) const {
    if constexpr (kSloped) return detect::deadline_on(base_[t], slope_[t], {shift_}, factor_).ns;
    return detect::deadline_on(base_[t], {shift_}).ns;
  }
  /// Where there is a deadline, and no slope.
  [[nodiscard]] std::int64_t known(std::size_t t) const { return base_[t].ns + shift_; }

 private:
  const LocalInstant* base_;
  const detect::Slope* slope_;
  std::int64_t shift_, factor_;
};

}  // namespace flatline::sim
