#pragma once
// What a plan will cost, found by doing a little of it.

#include <string>
#include <optional>

#include "cli/core/view.hpp"
#include "sweep/execute.hpp"
#include "sweep/work_size.hpp"

namespace flatline::cli {

/// The index of the world with the most heartbeats.
std::size_t busiest_world(const sweep::Plan& plan);
/// The time of all worlds together, and the largest trial and memory of one.
sweep::WorkSize size_of(const sweep::Plan& plan);

/// The nanoseconds of the runs, crash experiments and estimates, guessed without a trial.
double guessed_ns(const sweep::Plan& plan, const sweep::WorkSize& size);
/// Whether a short trial of a plan is short indeed.
bool allows_trial(const sweep::WorkSize& size);

struct Forecasting {
  bool is_brief = false;  ///< The trials take half a second in place of two, and tell less.
  std::optional<sweep::WorkSize> size = {};  ///< size_of(plan), if the caller has it already.
};

/// Seconds of one core that a plan takes, plug-ins included.
double estimated_seconds(const sweep::Plan& plan, sweep::Engine engine, const View& view, Forecasting how = {});

/// About which share of the time goes into the rows, if margins follow.
double share_before_margins(const sweep::Plan& plan, const View& view);

/// "about 12 s on one core", "about 11 h on one core".
std::string time_on_one_core(double seconds);

}  // namespace flatline::cli
