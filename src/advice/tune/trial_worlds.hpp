#pragma once
// The worlds in which settings are tried: one with all that is frequent, and short ones with one
// occurrence of each rare trouble.

#include <cstdint>
#include <utility>
#include <vector>

#include "tune/trial.hpp"

namespace flatline::study {

/// The settings of all lines at one site, as cells of its worlds.
struct SettingBatch {
  std::vector<sweep::Cell> cells;
  std::vector<std::pair<std::size_t, std::size_t>> origins;  ///< Line and setting.
  std::int64_t samples = 0;  ///< That some detector wants to see first.
};
SettingBatch batch_at(std::size_t site, const std::vector<Line>& lines);

/// A world that is simulated, and what its false alarms count for.
struct TrialWorld {
  sweep::World world;
  std::size_t site = 0;
  std::size_t condition = 0;
  double monthly = 0;      ///< How often a month it comes true; 0: it lasts.
  bool is_shared = false;  ///< Its occurrence strikes all who are watched at once.
  Duration longest{};      ///< That its occurrence lasts.
  std::size_t kind = 0;    ///< The same for all lengths of one trouble, which ascend.
  Duration lasts{};        ///< Each of the worlds.

  double most_times = 1;       ///< It may be simulated for so many times its length.
  double weight = 1;           ///< What judging a heartbeat costs, beside a plain timeout.
  bool runs_whole = false;     ///< It is repeated, not lengthened.
  bool has_one_crash = false;  ///< In each run.
  bool is_as_counted = true;   ///< The user's count tells how often its trouble comes.

  [[nodiscard]] bool is_rare() const { return monthly > 0; }
  /// What simulating one more of them takes, in heartbeats of a plain timeout.
  [[nodiscard]] double cost() const;
  /// So many times its length, as far as time goes.
  [[nodiscard]] Duration longer(double times) const;
};

/// Whether the network or a fault can make a false alarm. Crashes cannot.
bool may_err_by_itself(const scenario::Scenario& scenario);

/// What try_out() simulates at a site.
std::vector<TrialWorld> trial_worlds(const Site& site, std::size_t place,
                                     const std::vector<Line>& lines, double node_seconds,
                                     std::uint64_t number, const TrialOptions& options);

}  // namespace flatline::study
