#pragma once
// A whole trace turned into a model that a scenario can name: loss, delay, duplicates, and stalls
// of the sender, of the way and of the monitor; with checks of every assumption the model makes.

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "fit/clock.hpp"
#include "fit/correlation.hpp"
#include "fit/law.hpp"
#include "fit/loss.hpp"
#include "fit/stalls.hpp"

namespace flatline::fit {

/// One heartbeat as received, in ns.
struct Beat {
  std::int64_t seq = 0;      ///< Its place on the sender's grid.
  std::int64_t sent = 0;     ///< By the sender's clock; read only with Record::has_sent.
  std::int64_t at = 0;       ///< By the receiver's clock.
  std::int64_t skipped = 0;  ///< Places up to seq that were never sent.
  std::int64_t waited = 0;   ///< In the receiver's socket; read only with Record::has_waited.
};

/// A trace in memory. It has a column for each part of a Beat, as most traces need only three.
struct Record {
  std::vector<std::int64_t> seq, sent, at;    ///< In order of receipt, duplicates included.
  std::vector<std::int64_t> skipped, waited;  ///< Empty if all are 0.
  bool has_seq = false;     ///< Without, beats are numbered as they came and none is known lost.
  bool has_sent = false;
  bool has_waited = false;
  bool round_trip = false;
  std::optional<ClockLine> clocks;         ///< Where sender and receiver have different clocks.
  Duration interval{};                     ///< Nominal; 0: unknown.
  std::int64_t numbers_from = 0;           ///< The number of the first heartbeat sent (ping: 1).
  std::optional<std::int64_t> sent_total;  ///< Heartbeats sent, as the sender said.
  /// Each probe has a row, so those before the first reply are lost too. Three or more behind the
  /// last reply are a silence without an end, and do not count.
  bool of_probes = false;

  void add(const Beat& beat);
  /// Keeps these rows, in this order.
  void keep(std::span<const std::uint32_t> rows);
};

enum class LawChoice : std::uint8_t {
  automatic,  ///< The best family if it gives the rates that were recorded and does not go too
              ///< far, else what was recorded.
  family,     ///< The best family, right or not.
  recorded    ///< The recorded delays.
};

/// The law of some durations, and whether the model draws them from it.
struct DrawnLaw {
  std::vector<LawFit> families;  ///< Best first; empty with fewer than kLeastValues.
  /// The best one fits, but goes too far beyond the record to be drawn from: at two decades beyond
  /// the number of durations it is more than ten times the largest one seen. Laws of infinite
  /// variance are such.
  bool too_far = false;
  bool recorded = true;      ///< The model draws what was recorded, not the best family.
  double farthest_tail = 0;  ///< See farthest_tail().
};

/// `in_order`: the durations depend on their neighbours, which no family tells. REQUIRES: families
/// fitted to `sorted_ns`, which is not empty.
DrawnLaw drawn_law(std::vector<LawFit> families, std::span<const std::int64_t> sorted_ns,
                   LawChoice choice, bool in_order = false);

/// Stalls of one part of a heartbeat's way, and what the model draws.
struct StallPart : StallFit {
  DrawnLaw length;  ///< Has families only for pauses that a log tells of.
  /// They come in clusters, which a fault that comes at random does not. They stay what they are in
  /// the record, lateness, and are drawn with the delays in stretches.
  bool in_delays = false;
};

struct TraceFitOptions {
  /// What is sent or read later than this met a stall; 0: for each part ten times the lateness that
  /// 90 % stay below, from 1 % of the interval to half of it. Shorter hold-ups do not count.
  Duration stall{};
  Duration least_delay{};  ///< Added to all delays: what two clocks cannot tell.
  LawChoice laws = LawChoice::automatic;
};

/// An assumption of the model, held against the trace.
struct Feature {
  std::string name;
  bool holds = true;
  std::optional<double> p_value;  ///< Empty: not a test but a statement.
  std::string found;
  bool is_made_up_for = false;  ///< The scenario does without this assumption if it fails.
};
/// Features with a smaller p value do not hold.
inline constexpr double kLeastPValue = 0.01;

/// Where times leap for good.
struct Leap {
  enum class Of : std::uint8_t {
    receiver_clock,  ///< Or, between two clocks, the way: they cannot tell.
    sender_clock,
    clock,     ///< The one clock of both time stamps.
    arrivals,  ///< Without send times: a clock, the sender's schedule or the way.
    way        ///< Delays are others from there on. The only one that is not taken out.
  };
  Of of = Of::clock;
  std::int64_t size_ns = 0;  ///< Forward, or slower.
  Duration after{};          ///< Of the first heartbeat.
};
/// "receiver's clock" and so on.
std::string_view name_of(Leap::Of of);

/// How the time of a heartbeat comes about: quantiles of each part, ns.
struct PartQuantiles {
  std::string name;
  std::vector<double> quantiles;  ///< At kPartShares.
};
inline constexpr double kPartShares[] = {0, 0.5, 0.9, 0.99, 0.999, 1};

/// A delay for each interval, ns.
struct DelaysInOrder {
  std::vector<std::int64_t> all;
  /// What of each is due to stalls that stay in the delays; empty: nothing.
  std::vector<std::int64_t> sender_stalls, monitor_stalls;
};

/// What a record shows of the delay.
enum class Shown : std::uint8_t {
  delay,
  lateness,  ///< Without send times: by how much arrivals are later than the earliest ones.
  nothing
};

struct TraceFit {
  // What was read.
  std::int64_t received = 0;  ///< Different heartbeats.
  std::int64_t duplicates = 0;
  std::int64_t reordered = 0;  ///< Arrived after a higher number.
  Duration interval{};         ///< Of the sender's grid as measured, whole nanoseconds.
  bool nominal = false;        ///< Within 0.1 % of the nominal one, which is then `interval`.
  bool free_running = false;   ///< Each interval starts at the last send: there is no grid.
  double observed_s = 0;
  std::vector<Leap> leaps;

  // The model.
  std::optional<LossFit> loss;  ///< With Record::has_seq.
  DrawnLaw law;                 ///< Of the delay. Drawn as recorded are stretches of `in_order`.
  bool delays_depend = false;   ///< On their neighbours, more than by chance and a little.
  std::vector<std::int64_t> delays;    ///< Ascending; what is due to stalls taken off.
  DelaysInOrder in_order;              ///< The same in the order of sending.
  /// For as_recorded(): `in_order` with all stalls left in it; null if they are there already.
  std::shared_ptr<const DelaysInOrder> with_all_stalls;
  Duration stretch{};  ///< How long the stretches are.
  StallPart sender;
  std::optional<StallPart> way;      ///< Several heartbeats held up and let go together; with
                                     ///< Record::has_sent.
  std::optional<StallPart> monitor;  ///< With Record::has_waited.
  bool fifo = false;  ///< Never reordered, although independent delays would have been.
  double duplicate_ratio = 0;
  double jitter_ratio = 0;  ///< Only if free_running: uniform share of the interval.

  // How well.
  std::vector<PartQuantiles> parts;
  RankCorrelation correlation;  ///< Of successive delays.
  std::vector<Feature> features;

  // What the record can show.
  Duration rounding{};  ///< See Lateness.
  Shown shown = Shown::delay;
  /// Runs of lost heartbeats that are too long for `loss`, which is fitted without them.
  std::optional<StallPart> outages = {};
};

/// Fits a record. REQUIRES: at least two beats at different times.
TraceFit fit_trace(Record record, const TraceFitOptions& options = {});
/// The same fit, but its model draws all delays and stalls as they were recorded.
TraceFit as_recorded(TraceFit fit, const TraceFitOptions& options);

}  // namespace flatline::fit
