// The common heartbeat detector: a timer restarted by each beat.

#include "detect/family_of.hpp"

namespace flatline::detect {
namespace {

/// Remembers when the timer was last restarted.
class FixedTimeout {
 public:
  explicit FixedTimeout(const SettingReader& setting)
      : newest_only_(setting.choice("restart_on") == "newest") {}

  void beat(LocalInstant now, const Observation& observation) {
    if (newest_only_) {
      if (observation.seq <= newest_) return;
      newest_ = observation.seq;
    }
    last_ = now;
  }
  std::optional<std::array<LocalInstant, 2>> slide_noting(const Beats& beats, RunNotes& /*notes*/) {
    if (newest_only_) {
      if (beats.seq.front() <= newest_) return std::nullopt;
      newest_ = beats.seq.back();
    }
    last_ = beats.at.back();
    return std::array<LocalInstant, 2>{};
  }
  [[nodiscard]] static auto views_of(const Sliding::Slid& run) {
    return [at = run.at.data()](std::size_t i) { return at[i]; };
  }
  void reset() {
    last_ = LocalInstant::never();
    newest_ = kNoSeq;
  }
  [[nodiscard]] LocalInstant view() const { return last_; }
  template <typename Use>
  void corners(const Range& /*gaps*/, Use use) const {
    use(LocalInstant{});
  }

 private:
  LocalInstant last_ = LocalInstant::never();
  SeqNo newest_ = kNoSeq;
  bool newest_only_;
};

}  // namespace

Entry fixed_timeout_entry() {
  Entry entry = entry_for<SlidingFamilyOf<FixedTimeout>>("fixed_timeout");
  entry.info.summary = "Suspects when no heartbeat has arrived for a fixed time.";
  entry.info.source =
      "The common detector; analysed as the simple algorithm with a cutoff in Chen, Toueg, "
      "Aguilera, IEEE Trans. Computers 51(5), May 2002";
  entry.parameters = {
      Parameter::duration(
          "timeout",
          "Silence after which the process is suspected (TO), counted from the last arrival.")
          .dial()
          .above(0)
          .shift(),
      Parameter::choice("restart_on", {"any", "newest"},
                        "Which arrivals restart the timer: any, or only a sequence number above "
                        "all seen; an older one then changes nothing.")
          .by_default(std::string("any"))};
  return entry;
}

}  // namespace flatline::detect
