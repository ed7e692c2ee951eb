// A program as a detector of a replay. It is asked once, and each pass reads its answers.
// Nothing is rehearsed, because a replay knows no crash experiment beforehand.

#include <algorithm>

#include "base/failure.hpp"
#include "recordings/given_detector.hpp"
#include "sim/external/programs.hpp"

namespace flatline::study {
namespace {

class GivenProgram final : public GivenDetector {
 public:
  GivenProgram(const detect::DetectorInfo& info, const std::vector<double>& settings)
      : info_(&info), transcript_(settings, 0) {}
  ~GivenProgram() override { detect::keep_answers(*info_, {}); }

  // The replay goes on to find where the warm-up ends, which depends on no answer. So until
  // finish(), families only have a place to note heartbeats that nobody reads.
  void add_sender(const std::string& /*sender*/, const sim::Arrivals& /*recorded*/,
                  const sim::Arrivals& next) override {
    const auto notes = transcript_.note(senders_++);
    std::vector<Duration> waits(transcript_.settings().size());
    bool is_first = true;
    while (const auto arrival = value_or_fail(next(), kInvalid))
      notes->next({arrival->at, {arrival->seq}, std::exchange(is_first, false)}, waits);
    detect::keep_answers(*info_, [this] { return unread_.note(unread_pairs_++); });
  }

  void finish() override {
    if (!sim::ask_program(*info_, transcript_)) fail(kInterrupted, "interrupted");
  }

  void turn_to(std::size_t sender) override {
    detect::keep_answers(*info_, [this, sender] { return transcript_.play(sender); });
  }

 private:
  const detect::DetectorInfo* info_;
  sim::Transcript transcript_, unread_{transcript_.settings(), 0};
  std::size_t senders_ = 0, unread_pairs_ = 0;
};

}  // namespace

std::vector<std::shared_ptr<GivenDetector>> programs_of(const sweep::World& world) {
  std::vector<std::shared_ptr<GivenDetector>> all;
  for (const scenario::DetectorEntry& entry : world.scenario.detectors) {
    if (!detect::is_program(*entry.info)) continue;
    if (!std::ranges::contains(sim::named_programs(), entry.info))
      fail(kUsage, detect::missing_program(*entry.info));
    std::vector<double> settings;
    for (const sweep::Cell& cell : world.cells) {
      if (cell.judged.info == entry.info)
        settings.push_back(detect::number_of(*entry.info, cell.judged.setting));
    }
    all.push_back(std::make_shared<GivenProgram>(*entry.info, settings));
  }
  return all;
}

}  // namespace flatline::study
