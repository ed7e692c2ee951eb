#pragma once
// Faults whose false alarms follow from a formula. Each has its text for a scenario, and its rate
// for a simple timeout. All times are in seconds.

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <functional>
#include <limits>
#include <string>

#include "base/text.hpp"
#include "oracle/gilbert_elliott.hpp"
#include "oracle/simple_timeout.hpp"
#include "support/pause_formulas.hpp"

namespace flatline::study::known {

using oracle::AfterPause;
using oracle::DelayLaw;

constexpr double kMinute = 60, kHour = 3600, kDay = 86400, kMonth = 30 * kDay;

inline std::string duration_text(double value) {
  return format_duration(Duration{std::llround(value * 1e9)});
}
inline std::string quoted(double value) {
  return '"' + duration_text(value) + '"';
}

/// How long a trouble lasts.
struct Length {
  std::string text;
  DelayLaw law;
  double mean;
};
inline Length always(double value) {
  return {quoted(value), DelayLaw::constant(value), value};
}
inline Length exponential(double mean) {
  return {R"({"exponential":{"mean":)" + quoted(mean) + "}}", DelayLaw::exponential(mean), mean};
}
inline Length lognormal(double median, double sigma) {
  return {
      R"({"lognormal":{"median":)" + quoted(median) + R"(,"sigma":)" + format_number(sigma) + "}}",
      DelayLaw::lognormal(median, sigma), median * std::exp(sigma * sigma / 2)};
}
inline Length between(double least, double most) {
  return {R"({"uniform":[)" + quoted(least) + "," + quoted(most) + "]}",
          DelayLaw::uniform(least, most), (least + most) / 2};
}

/// What a node sends, and what its link loses at any time.
struct Beats {
  double interval = 1;
  double loss = 0;
};

/// False alarms of one node in a month.
using Monthly = std::function<double(const Beats& beats, double timeout)>;

struct KnownFault {
  std::string fault;  ///< An entry of "faults".
  Monthly monthly;
  std::string push = {};  ///< What it needs among the settings of heartbeats.
};

/// The chance that a fault makes at least `slots` heartbeats in a row go missing. No heartbeat
/// arrives during the fault, and later ones keep their schedule.
inline double misses(const Length& length, double interval, double slots) {
  return oracle::false_suspicion_from_pause(length.law, interval, slots * interval,
                                            AfterPause::skips_to_grid);
}

/// The chance that one fault makes a false alarm. Lost heartbeats before and after it lengthen the
/// silence, and their numbers are geometric. False alarms from losses alone are left out.
inline double alarms_of_one(const Length& length, const Beats& beats, double timeout,
                            AfterPause after) {
  const double eta = beats.interval, lost = beats.loss;
  const double whole = std::floor(timeout / eta);
  constexpr double kNever = 1e-12;
  double sum = 0, before = 1 - lost;
  for (double j = 0; j < whole && before > kNever; ++j, before *= lost) {
    // The first heartbeat afterwards comes at once, or is one of the others.
    double arrives = 1;
    if (after == AfterPause::sends_at_once) {
      sum += before * (1 - lost) *
             oracle::false_suspicion_from_pause(length.law, eta, std::max(eta, timeout - j * eta),
                                                after);
      arrives = lost;
    }
    double behind = arrives * (1 - lost);
    for (double i = 0; i < whole - j && before * behind > kNever; ++i, behind *= lost)
      sum += before * behind * misses(length, eta, whole - j - i);
  }
  return sum;
}

/// The rate of a fault that begins a given time after the last one has ended.
inline Monthly monthly_of(double distance, const Length& length, AfterPause after) {
  return [=](const Beats& beats, double timeout) {
    return kMonth / (distance + length.mean) * alarms_of_one(length, beats, timeout, after);
  };
}

inline std::string fault_text(const std::string& kind, const std::string& whom,
                              const std::string& times, const Length& length,
                              const std::string& more = "") {
  return "{\"" + kind + "\":{" + whom + "," + times + R"(,"length":)" + length.text + more + "}}";
}
inline std::string at_random(double distance) {
  return R"("mean_time_between":)" + quoted(distance);
}

/// Each node pauses by itself.
inline KnownFault pauses(double distance, const Length& length) {
  return {fault_text("stall", R"("nodes":"node")", at_random(distance), length),
          monthly_of(distance, length, AfterPause::sends_at_once)};
}
/// The same, but nobody sends a heartbeat that is overdue.
inline KnownFault pauses_that_skip(double distance, const Length& length) {
  return {
      fault_text("stall", R"("nodes":"node")", at_random(distance), length, R"(,"on_wake":"skip")"),
      monthly_of(distance, length, AfterPause::skips_to_grid)};
}
/// Each node pauses by itself, always as long after the last time.
inline KnownFault backups(double distance, const Length& length) {
  return {fault_text("stall", R"("nodes":"node")", R"("time_between":)" + quoted(distance), length),
          monthly_of(distance, length, AfterPause::sends_at_once)};
}
/// All nodes pause at the same hour of each day.
inline KnownFault nightly(double length) {
  return {fault_text("stall", R"("nodes":"node")", R"("at":"2h","every":"1d")", always(length)),
          monthly_of(kDay - length, always(length), AfterPause::sends_at_once)};
}
/// Hosts of five nodes pause as a whole.
inline KnownFault pauses_of_hosts(double distance, const Length& length) {
  return {fault_text("stall", R"("places":"host")", at_random(distance), length),
          monthly_of(distance, length, AfterPause::sends_at_once)};
}
/// The monitor pauses, and judges all nodes before it reads what has come.
inline KnownFault pauses_of_monitor(double distance, const Length& length) {
  return {fault_text("stall", R"("nodes":"monitor")", at_random(distance), length),
          monthly_of(distance, length, AfterPause::sends_at_once),
          R"(,"on_monitor_wake":"timers")"};
}
/// The switch before the monitor fails: nothing that is sent meanwhile arrives.
inline KnownFault cuts(double distance, const Length& length) {
  return {fault_text("partition", R"("a":"node","b":"monitor")", at_random(distance), length),
          monthly_of(distance, length, AfterPause::skips_to_grid)};
}
/// The switch holds everything back for a while.
inline KnownFault hold_ups(double distance, const Length& length) {
  return {fault_text("hold_up", R"("from":"node","to":"monitor")", at_random(distance), length),
          monthly_of(distance, length, AfterPause::sends_at_once)};
}

/// A link, and what it does by itself.
struct Link {
  std::string text;
  double loss = 0;  ///< At any time.
  std::function<double(double interval, double timeout)> monthly;
};

inline Link link_of(const std::string& delay, const DelayLaw& law, double loss) {
  return {R"({"delay":)" + delay + R"(,"loss":)" + format_number(loss) + "}", loss,
          [=](double interval, double timeout) {
            return kMonth /
                   oracle::simple_timeout(law, loss, interval, timeout, oracle::Restart::any)
                       .mistakes.mistake_recurrence;
          }};
}
inline Link steady(double loss = 0) {
  return link_of(R"("1ms")", DelayLaw::constant(0.001), loss);
}
inline Link slow(double mean_delay, double loss = 0) {
  const Length delay = exponential(mean_delay);
  return link_of(delay.text, delay.law, loss);
}

/// A link whose bursts of loss are shared by all nodes, or separate for each node.
enum class Whose : std::uint8_t { shared, own };
inline std::string text_of(Whose whose) {
  return whose == Whose::shared ? R"(,"shared":"uplink"}}})" : "}}}";
}

/// Bursts of random length, in which a share of the heartbeats is lost.
inline Link bad_times(double good, double bad, double loss_bad, Whose whose, double loss_good = 0) {
  return {
      R"({"loss":{"gilbert_elliott":{"good_mean":)" + quoted(good) + R"(,"bad_mean":)" +
          quoted(bad) + R"(,"loss_bad":)" + format_number(loss_bad) + R"(,"loss_good":)" +
          format_number(loss_good) + text_of(whose),
      0, [=](double interval, double timeout) {
        const auto chain = oracle::slot_chain(good, bad, interval, loss_good, loss_bad);
        return kMonth /
               oracle::simple_timeout_gilbert_elliott(chain, interval, timeout).mistake_recurrence;
      }};
}

/// Bursts of one length at fixed distances. Among n heartbeats, a run of k losses can begin at the
/// first, or after any that arrived. That gives p^k (1 + (n - k) (1 - p)) false alarms.
inline Link bad_evenings(double good, double bad, double loss_bad, Whose whose) {
  return {R"({"loss":{"alternating":{"good":)" + quoted(good) + R"(,"bad":)" + quoted(bad) +
              R"(,"loss_bad":)" + format_number(loss_bad) + text_of(whose),
          0, [=](double interval, double timeout) {
            const double in_a_row = std::floor(timeout / interval);
            const double begins = 1 + (bad / interval - in_a_row) * (1 - loss_bad);
            return kMonth / (good + bad) * std::pow(loss_bad, in_a_row) * std::max(0.0, begins);
          }};
}

}  // namespace flatline::study::known
