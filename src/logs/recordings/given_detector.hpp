#pragma once
// A detector of a replay that runs outside of flatline: a file of deadlines, or a program.

#include <cstddef>
#include <memory>
#include <string>
#include <vector>

#include "recordings/replay.hpp"

namespace flatline::study {

class GivenDetector {
 public:
  virtual ~GivenDetector() = default;

  /// Takes the arrivals of the next sender, and makes that sender the current one. `next` gives
  /// them without the crashes, as they are judged. Throws Failure.
  virtual void add_sender(const std::string& sender, const sim::Arrivals& recorded,
                          const sim::Arrivals& next) = 0;
  /// All senders are added. Throws Failure.
  virtual void finish() = 0;
  /// Makes a sender the current one. Senders are numbered from 0, in the order of add_sender().
  virtual void turn_to(std::size_t sender) = 0;
};

/// Reads the file, and adds the detector and its settings to `request`. Throws Failure.
std::shared_ptr<GivenDetector> add_deadlines(const LabelledFile& file, ReplayRequest& request);

/// One for each program among the cells. Throws Failure(kUsage) if --program has not named one.
std::vector<std::shared_ptr<GivenDetector>> programs_of(const sweep::World& world);

}  // namespace flatline::study
