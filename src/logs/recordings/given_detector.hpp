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

  /// Takes the next rows of the file for these arrivals of one sender, and turns to them. Throws
  /// Failure(kInvalid) if they are other arrivals.
  void match(const std::string& sender, const sim::Arrivals& next);
  /// Throws Failure(kInvalid) if rows are left.
  void require_all_matched() const;
  /// From now on it judges the sender that was matched as this number, from 0.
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
  std::vector<std::vector<Beat>> senders_;  // each by seq
  std::size_t matched_ = 0, current_ = 0;
};

}  // namespace flatline::study
