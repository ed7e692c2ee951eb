// Chen, Toueg and Aguilera's detectors that know when heartbeats are due: NFD-S by synchronised
// clocks, NFD-U by being told.

#include "detect/family_of.hpp"

namespace flatline::detect {
namespace {

/// Keeps the freshness point of the newest heartbeat, but for the shift. Known arrival times are
/// known sending times plus the mean delay as the monitor's clock sees it, so NFD-U is the same
/// with a shift in two parts.
class NfdS {
 public:
  explicit NfdS(const SettingReader& setting)
      : interval_(setting.surroundings().heartbeat_interval) {}

  void beat(LocalInstant /*now*/, const Observation& observation) {
    if (observation.seq <= newest_) return;
    newest_ = observation.seq;
    next_send_ = observation.sent_at + interval_;
  }
  void reset() {
    newest_ = kNoSeq;
    next_send_ = LocalInstant::before_all();
  }
  [[nodiscard]] LocalInstant view() const { return next_send_; }

 private:
  Duration interval_;
  SeqNo newest_ = kNoSeq;
  LocalInstant next_send_ = LocalInstant::before_all();
};

}  // namespace

Entry nfd_s_entry() {
  Entry entry = entry_for<FamilyOf<NfdS>>("nfd_s");
  entry.info.summary =
      "Suspects at fixed points after each sending time, by the sender's time stamps; needs "
      "synchronised clocks.";
  entry.info.source =
      "NFD-S in Chen, Toueg, Aguilera, On the quality of service of failure detectors, IEEE Trans. "
      "Computers 51(5), May 2002";
  entry.parameters = {Parameter::duration("shift",
                                          "How long after its sending time a heartbeat may still "
                                          "come (delta): detection takes at most interval + shift.")
                          .dial()
                          .shift()};
  entry.info.initial = InitialOutput::suspect;
  entry.info.needs_interval = true;
  entry.info.needs_sent_at = true;
  return entry;
}

Entry nfd_u_entry() {
  Entry entry = entry_for<FamilyOf<NfdS>>("nfd_u");
  entry.info.summary =
      "Suspects a fixed margin after each expected arrival time, which is given to it; the clocks "
      "may differ.";
  entry.info.notes =
      "It has the same quality as nfd_s with a shift of expected_delay + safety_margin.";
  entry.info.source =
      "NFD-U in Chen, Toueg, Aguilera, On the quality of service of failure detectors, IEEE Trans. "
      "Computers 51(5), May 2002";
  entry.parameters = {
      Parameter::duration("safety_margin",
                          "How long after its expected arrival a heartbeat may still come (alpha).")
          .dial()
          .shift(),
      Parameter::duration(
          "expected_delay",
          "Mean time from the sender's time stamp to the arrival on the monitor's clock (E(D), "
          "plus the offset of the clocks if the monitor's is ahead). The paper assumes that the "
          "expected arrival times are known, and does not say how; nfd_e estimates them.")
          .shift()};
  entry.info.initial = InitialOutput::suspect;
  entry.info.needs_interval = true;
  entry.info.needs_sent_at = true;
  return entry;
}

}  // namespace flatline::detect
