#pragma once
// A file of deadlines as a detector of a replay.

#include <cstddef>
#include <memory>
#include <string>
#include <vector>

#include "flatline/recordings/replay.hpp"
#include "flatline/trace/deadlines.hpp"

namespace flatline::study {

class GivenDetector {
 public:
  /// Reads the file, and adds the detector and its settings to `request`. Throws Failure.
  static std::shared_ptr<GivenDetector> add(const LabelledFile& file, ReplayRequest& request);

  /// Matches the next rows of the file with the arrivals of one sender, and makes that sender the
  /// current one. Throws Failure(kInvalid) if the arrivals differ.
  void match(const std::string& sender, const sim::Arrivals& next);
  /// Throws Failure(kInvalid) if rows are left.
  void require_all_matched() const;
  /// Makes a sender the current one. Senders are numbered from 0, in the order of match().
  void turn_to(std::size_t sender) { current_ = sender; }

 private:
  struct Beat {
    std::int64_t seq = 0;
    Duration since_first{};
    std::size_t row = 0;
  };

  [[nodiscard]] std::optional<Duration> wait(std::size_t setting, SeqNo seq,
                                             Duration since_first) const;
  [[noreturn]] void refuse(std::size_t row, const std::string& found) const;

  std::string path_;
  trace::Deadlines file_;
  std::vector<std::vector<Beat>> senders_;  // each sorted by sequence number
  std::size_t matched_ = 0, current_ = 0;
};

}  // namespace flatline::study
