#pragma once
// Builds the simulations ("worlds") in which `tune` tries detector settings: one for the frequent
// faults, and short ones with one occurrence of a rare fault each.

#include <cstdint>
#include <utility>
#include <vector>

#include "tune/trials/trial.hpp"

namespace flatline::study {

/// The settings of all lines at one site, as cells of its worlds.
struct SettingBatch {
  std::vector<sweep::Cell> cells;
  std::vector<std::pair<std::size_t, std::size_t>> origins;  ///< For each cell: line and setting.
  std::int64_t samples = 0;  ///< The most warm-up samples that any detector needs.
};
SettingBatch batch_at(std::size_t site, const std::vector<Line>& lines);

/// A world to simulate, and the weight of its false alarms.
struct TrialWorld {
  sweep::World world;
  std::size_t site = 0;
  std::size_t condition = 0;
  double monthly = 0;      ///< Occurrences a month; 0 for the frequent part.
  bool is_shared = false;  ///< Its occurrence hits all watched nodes at once.
  Duration longest{};      ///< The longest length of its occurrence.
  std::size_t kind = 0;    ///< Equal for all bands of one fault. The bands ascend.
  Duration lasts{};        ///< The length of one run.

  double most_times = 1;       ///< The limit on its total length, as a multiple of `lasts`.
  double weight = 1;           ///< The cost of a heartbeat, relative to a plain timeout.
  bool runs_whole = false;     ///< It is repeated, not lengthened.
  bool has_one_crash = false;  ///< Each run has exactly one crash.
  bool is_as_counted = true;   ///< The user's count tells how often its fault comes.

  [[nodiscard]] bool is_rare() const { return monthly > 0; }
  /// The cost of one more run, in heartbeats of a plain timeout.
  [[nodiscard]] double cost() const;
  /// `lasts` multiplied by `times`, capped at the longest time that can be simulated.
  [[nodiscard]] Duration longer(double times) const;
};

/// Multiples of this tell the seeds of trials apart.
inline constexpr std::uint64_t kOtherSeed = 0x9e3779b97f4a7c15ULL;

/// Stretches the interval slightly, so that a heartbeat that is due exactly at a deadline is late.
/// No setting is then chosen because of a tie.
void break_ties(scenario::Scenario& scenario);

/// Whether the network or a fault can make a false alarm. Crashes cannot.
bool may_alarm_by_itself(const scenario::Scenario& scenario);

/// What try_out() simulates at a site.
std::vector<TrialWorld> trial_worlds(const Site& site, std::size_t place,
                                     const std::vector<Line>& lines, double node_seconds,
                                     std::uint64_t number, const TrialOptions& options);

}  // namespace flatline::study
