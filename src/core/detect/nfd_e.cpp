// Chen, Toueg and Aguilera's detector for clocks that are not synchronised, which estimates when
// the next heartbeat is expected to arrive; and Tomsic and others' with two windows, which takes
// the later of two estimates.

#include "detect/expected_arrival.hpp"
#include "detect/family_of.hpp"

namespace flatline::detect {
namespace {

class NfdE {
 public:
  explicit NfdE(const SettingReader& setting) : arrivals_(setting, "window") {}

  /// REQUIRES: |seq| * interval <= kLongestTime.
  void beat(LocalInstant now, const Observation& observation) {
    arrivals_.add(now, observation.seq);
    if (observation.seq <= newest_) return;
    newest_ = observation.seq;
    expected_ = arrivals_.after(newest_);
  }

  template <typename Emit>
  void slide(const Beats& beats, Emit emit) {
    SeqNo newest = newest_;
    LocalInstant expected = expected_;
    arrivals_.slide(beats.at, beats.seq, [&](std::size_t i, LocalInstant after) {
      if (beats.seq[i] > newest) {
        newest = beats.seq[i];
        expected = after;
      }
      emit(i, expected);
    });
    newest_ = newest;
    expected_ = expected;
  }

  void reset() {
    arrivals_.reset();
    newest_ = kNoSeq;
    expected_ = LocalInstant::before_all();
  }
  [[nodiscard]] LocalInstant view() const { return expected_; }
  [[nodiscard]] bool warmed_up() const { return arrivals_.full(); }

 private:
  ExpectedArrival arrivals_;
  SeqNo newest_ = kNoSeq;
  LocalInstant expected_ = LocalInstant::before_all();
};

class TwoWindow {
 public:
  explicit TwoWindow(const SettingReader& setting)
      : short_(setting, "short_window"), long_(setting, "long_window") {}

  /// REQUIRES: |seq| * interval <= kLongestTime.
  void beat(LocalInstant now, const Observation& observation) {
    short_.add(now, observation.seq);
    long_.add(now, observation.seq);
    if (observation.seq <= newest_) return;
    newest_ = observation.seq;
    expected_ = std::max(short_.after(newest_), long_.after(newest_));
  }
  void reset() {
    short_.reset();
    long_.reset();
    newest_ = kNoSeq;
    expected_ = LocalInstant::before_all();
  }
  [[nodiscard]] LocalInstant view() const { return expected_; }
  [[nodiscard]] bool warmed_up() const { return short_.full() && long_.full(); }

 private:
  ExpectedArrival short_;
  ExpectedArrival long_;
  SeqNo newest_ = kNoSeq;
  LocalInstant expected_ = LocalInstant::before_all();
};

}  // namespace

Entry nfd_e_entry() {
  Entry entry = entry_for<FamilyOf<NfdE>>("nfd_e");
  entry.info.summary =
      "Suspects a fixed margin after the expected arrival time, which it calculates from the last "
      "arrivals; the clocks may differ.";
  entry.info.source =
      "NFD-E in Chen, Toueg, Aguilera, On the quality of service of failure detectors, IEEE Trans. "
      "Computers 51(5), May 2002";
  entry.parameters = {
      Parameter::duration("safety_margin",
                          "How long after its expected arrival a heartbeat may still come (alpha).")
          .dial()
          .shift(),
      Parameter::window(
          "Number of latest arrivals from which the expected arrival is averaged (n).")};
  entry.info.initial = InitialOutput::suspect;
  entry.info.needs_interval = true;
  return entry;
}

Entry two_window_entry() {
  Entry entry = entry_for<FamilyOf<TwoWindow>>("two_window");
  entry.info.summary =
      "Suspects a fixed margin after the later of two expected arrival times, from a short and a "
      "long window.";
  entry.info.notes = "It never suspects earlier than nfd_e with either window and the same margin.";
  entry.info.source =
      "2W-FD in Tomsic, Sens, Garcia, Arantes, Sopena, 2W-FD: A failure detector algorithm with "
      "QoS, IPDPS 2015";
  entry.parameters = {
      Parameter::duration("safety_margin",
                          "How long after the later of the two expected arrivals a heartbeat may "
                          "still come; chosen as for nfd_e.")
          .dial()
          .shift(),
      Parameter::samples("short_window",
                         "Number of latest arrivals in the short window (n1), which follows a "
                         "burst at once; open in the paper, 1 is usual.")
          .by_default(std::int64_t{1}),
      Parameter::samples("long_window",
                         "Number of latest arrivals in the long window (n2), which remembers a "
                         "burst for long; open in the paper.")
          .by_default(std::int64_t{1000})};
  entry.info.initial = InitialOutput::suspect;
  entry.info.needs_interval = true;
  return entry;
}

}  // namespace flatline::detect
