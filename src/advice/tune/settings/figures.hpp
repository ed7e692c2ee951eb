#pragma once
// What a setting does: how soon it detects a crash, and how often it makes a false alarm.

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "conclusion/costs/lost_time.hpp"
#include "conclusion/verdict/verdict.hpp"
#include "flatline/base/time.hpp"
#include "flatline/qos/cause.hpp"
#include "flatline/scenario/target.hpp"
#include "qos/intervals.hpp"

namespace flatline::study {

using conclusion::Verdict;

/// False alarms per heartbeat of a setting that nobody should run.
inline constexpr double kUseless = 0.1;

/// Figures::by_cause adds up to about this.
inline constexpr double kCauseParts = 1e6;

/// Where a simulated rate of false alarms comes from. Each method tells less than the one before.
enum class Method : std::uint8_t {
  estimate,            ///< The module `rare`, as in a sweep.
  estimate_and_count,  ///< The estimate for the faults, and a count for links that it cannot force.
  count,               ///< A long run, or that of a sweep.
  short_count          ///< The run that times the crashes, for lack of anything better.
};

/// Tells how soon a crash is detected, and how often a healthy node is suspected.
struct MainFigures {
  qos::Estimate detection_mean, detection_p99;  ///< Seconds.
  qos::Estimate monthly;                        ///< False alarms per node.
};

/// What one setting did, in the worst of its worlds.
struct Figures : MainFigures {
  Duration interval{};               ///< Of the heartbeats.
  std::vector<qos::Estimate> asked;  ///< One for each target.
  /// For each target, the verdict that its figure cannot improve, as after a lost majority. Empty
  /// for a recording.
  std::vector<Verdict> at_best;
  bool always_suspects = false;  ///< It suspects at more than one heartbeat in ten.
  /// It suspects healthy nodes most of the time, or never trusts some. So it misses every target.
  bool distrusts = false, never_trusts = false;
  std::array<std::int64_t, qos::kCauses> by_cause{};  ///< In proportion to the false alarms.
  std::optional<MainFigures> majority;  ///< If most of several monitors have to agree.
  std::string time_state, rate_state;   ///< Of the times and of `monthly`.

  Method method = Method::short_count;
  bool is_swept = false;           ///< These are the figures that a sweep of the scenario has.
  bool is_repeatable = false;      ///< Another trial gives an independent rate.
  int estimates = 1;               ///< How many independent ones are pooled.
  std::string counted_because;     ///< For the user: why a count has replaced the estimate.
  std::string tripped_by;          ///< Faults without a rate that make a false alarm.
  std::string worst_group;         ///< The nodes that have `monthly`, if others have fewer.
  double average = 0;              ///< The mean of `monthly` for an average node.
  conclusion::LostTime lost = {};  ///< If a sweep has weighed it.
};

/// Calls `use` with each rate of `figures`, and the same rate of `other`.
template <typename Own, typename Use>
void for_each_rate(Own& figures, const Figures& other, const std::vector<scenario::Target>& targets,
                   Use use) {
  use(figures.monthly, other.monthly);
  for (std::size_t t = 0; t < targets.size(); ++t) {
    if (targets[t].is_rate()) use(figures.asked[t], other.asked[t]);
  }
}

/// Whether each rate has only an upper bound, from more than a short count.
bool is_too_rare(const Figures& figures, const std::vector<scenario::Target>& targets);

/// Keeps the larger of each value, so that the result holds under both conditions.
void take_worst(Figures& worst, const Figures& other);

/// Whether another trial of this setting is cheap, and narrows its interval.
bool is_worth_pooling(const Figures& figures);

/// Adds an independent trial of the same setting, if that is worth it.
void pool(Figures& known, Figures next, const std::vector<scenario::Target>& targets);

/// How long one node would have to be simulated as it is, in seconds, for an interval as narrow as
/// this.
double worth_of(const qos::Estimate& monthly);

}  // namespace flatline::study
