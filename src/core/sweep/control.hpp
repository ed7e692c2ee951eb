#pragma once
// What every simulation is given: its threads, a way to stop it, a listener, and its budget.

#include <algorithm>
#include <atomic>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <functional>

#include "sweep/cores.hpp"

namespace flatline::sweep {

/// How far it has got; judgements are the unit of work.
struct Progress {
  std::size_t worlds_done = 0;
  std::size_t worlds = 0;
  double done = 0;       ///< Share of the judgements, 0 to 1.
  bool resumed = false;  ///< Some worlds were found finished.
};

/// How work is carried out. No result depends on it.
struct Control {
  unsigned jobs = 1;
  const std::atomic<bool>* stop = nullptr;  ///< Once it is set, the work ends incomplete.
  /// Is called from any thread, but from one at a time. May be empty.
  std::function<void(const Progress&)> on_progress = {};
  Cores* cores = nullptr;  ///< The idle threads, if several simulations share them.

  [[nodiscard]] bool is_stopped() const { return stop != nullptr && *stop; }
  /// The threads that may run beside the caller's.
  [[nodiscard]] unsigned further_jobs() const { return std::max(1U, jobs) - 1; }
  void report(double done) const {
    if (on_progress) on_progress({.done = done});
  }
  /// For a step whose progress nobody is told.
  [[nodiscard]] Control silent() const { return {.jobs = jobs, .stop = stop, .cores = cores}; }
  /// For a step that takes this `share` of the work, after the share `before` it. REQUIRES: this
  /// outlives the result.
  [[nodiscard]] Control part(double before, double share) const {
    Control out = silent();
    out.on_progress = [=, this](const Progress& own) { report(before + share * own.done); };
    return out;
  }
};

/// The work that some simulations may still do, in the unit of base/budgets.hpp.
class Budget {
 public:
  Budget() = default;  ///< Has no limit, and only counts.
  explicit Budget(double ns) : most_ns_(ns) {}

  void spend(double ns) { used_ns_ += ns; }
  [[nodiscard]] double used_ns() const { return used_ns_; }
  [[nodiscard]] double left_ns() const { return most_ns_ - used_ns_; }
  [[nodiscard]] bool is_spent() const { return left_ns() <= 0; }
  /// For rare::Task::work, which an estimate adds to as it goes.
  [[nodiscard]] double* counter() { return &used_ns_; }

 private:
  double most_ns_ = HUGE_VAL, used_ns_ = 0;
};

/// Why a world has no rows.
enum class Skipped : std::uint8_t { stopped, too_costly, impossible };

}  // namespace flatline::sweep
