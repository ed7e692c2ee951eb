#pragma once
// Measures one world. Every figure of a table comes from here, for a sweep and for the reruns of
// its conclusion alike. work_size.hpp has the price.

#include <cmath>
#include <optional>
#include <string>
#include <vector>

#include "qos/measures.hpp"
#include "sweep/estimated.hpp"
#include "sweep/execute.hpp"
#include "sweep/groups.hpp"
#include "sweep/never_trusted.hpp"
#include "sweep/strands.hpp"

namespace flatline::sweep {

/// What is needed beyond the count.
struct Want {
  bool times = true;     ///< Crash experiments or a long run, if the times are vague.
  bool one_offs = true;  ///< Which one-off faults trip each row.
  bool rates = true;     ///< The estimate, if the scenario has "down_to".
  bool groups = true;    ///< The worst group, if the watched nodes differ.
  std::vector<WantedRate> states = {};  ///< Empty: all rows get the promised precision.
  std::size_t worlds = 1;               ///< So many share the budgets of those.
  bool is_patient = false;              ///< More crashes narrow the interval of the 99 % time.
  double most_ns = HUGE_VAL;            ///< The estimate ends short of its goal after this work.
  bool is_one_of_many = false;        ///< It is one trial of a search, so its long run stays cheap.
  std::vector<bool> only_timed = {};  ///< By cell, or empty: those that need no estimate.
};

struct Measured {
  Sum count;
  std::optional<qos::Tally> crashes = {};
  std::optional<Estimated> rates = {};
  Trips trips = {};
  NeverTrusted never_trusted = {};
  std::vector<qos::MeasuredRow> long_times = {};  ///< See long_times.hpp.
  std::vector<WorstGroup> worst = {};  ///< By row of a tally. Where nodes are alike, their average.
};

/// Tables are also made where no program may start, so a detector that trusts any heartbeat takes
/// the place of a program.
sim::JudgedSetting without_program(sim::JudgedSetting setting);

/// The ordinary run. It chooses its own engine. Empty if it is stopped.
std::optional<qos::Tally> count_world(const World& world, ExecuteOptions options = {});

/// Adds what is wanted to the count. Returns false if the work is stopped.
bool measure(const World& world, const Want& want, Measured& measured, Work work = {});

}  // namespace flatline::sweep
