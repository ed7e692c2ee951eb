#pragma once
// Lets a failure detector take in a batch ("run") of heartbeats and compute deadlines, as linear
// functions ("lines"), only on demand. Bounds on the lines show that most heartbeats come in time.

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "flatline/detect/detector.hpp"

namespace flatline::detect {

/// No line of a run has a lower base or slope than `least`, or a higher one than `most`. These
/// bases are relative: each counts from the arrival that set the line.
struct LineBounds {
  Line least, most;
};

/// What a family stores about a run, so that it can compute the lines later. The vector is reused
/// and only grows.
using RunNotes = std::vector<std::int64_t>;

/// What some families offer besides Family::observe_run().
class Sliding {
 public:
  /// Takes in the beats as observe_run() does, but writes only the bounds of each line. If it
  /// cannot, it changes nothing and returns false. REQUIRES: as observe_run(); there is a beat.
  virtual bool slide(const Beats& beats, Incarnation incarnation, RunNotes& notes,
                     std::span<LineBounds> out) = 0;

  /// The run that slide() has last taken in.
  struct Slid {
    std::span<const LocalInstant> at;
    const RunNotes* notes = nullptr;
  };
  /// Writes what observe_run() would have written for one line, for the beats in [first, last).
  virtual void write_lines(const Slid& run, std::size_t line, std::size_t first, std::size_t last,
                           const LineRun& out) const = 0;
  /// The same for the listed beats.
  virtual void write_lines(const Slid& run, std::size_t line, std::span<const std::size_t> beats,
                           const LineRun& out) const = 0;

 protected:
  ~Sliding() = default;
};

}  // namespace flatline::detect
