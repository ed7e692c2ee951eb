#pragma once
// The verdict on each block of a configuration, before it is put into words.

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "check/check.hpp"
#include "check/configuration.hpp"
#include "recordings/record.hpp"
#include "tune/advice.hpp"

namespace flatline::study {

/// How a setup stands to each target. The targets are numbered as in Candidate::targets.
struct Standings {
  const Setup* setup = nullptr;
  std::shared_ptr<const Advice> advice;  ///< Null if the setup has an unknown value.
  std::vector<Verdict> each;             ///< Includes the objections of `check` to a met rate.
  /// For each of the setup's cases, its title and when 99 % of such failures are noticed.
  std::vector<std::pair<std::string, std::optional<double>>> by_case = {};
  /// For each target, the key that overrules its figure; null if none does.
  std::vector<const config::UnreadKey*> keys = {};

  [[nodiscard]] const Candidate& figures() const { return advice->choice(); }
};

enum class Change : std::uint8_t { no_worse, unsure, worse };

/// Compares a rate or a time. A missing mean stands for "never".
Change change_of(const qos::Estimate& before, const qos::Estimate& now, bool is_rate);

Promise promise_of(Verdict standing);

/// The reason for a verdict.
enum class Reason : std::uint8_t {
  figure,       ///< The figure of the target.
  unshipped,    ///< Only a mild assumption keeps the rate, and the dial is below what makers ship.
  own_silence,  ///< The rate holds only in a log of pauses, which lacks the product's own silence.
  margin,       ///< After the change, some kind of machines misses the rate.
  unread        ///< A key that is not simulated overrules the figure.
};

struct Finding {
  Standings now;
  std::optional<Standings> before;
  Promise promise = Promise::held;
  std::size_t target = 0;  ///< The deciding target, or the one nearest to its limit.
  double excess = 0;       ///< The target's figure divided by its limit.
  Reason reason = Reason::figure;
  std::optional<systems::Machines> lost;  ///< The roughest machines that now miss the rate.
  bool is_changed = true;
  bool is_excused = false;  ///< It does not meet the target, but the change is not to blame.
  const config::UnreadKey* key = nullptr;  ///< The key of Reason::unread.

  /// Whether a key keeps the check from noticing the failure, so that no figure holds.
  [[nodiscard]] bool is_blind() const {
    return key != nullptr && key->effect == config::Effect::blind;
  }
  /// Whether the change shortens the pause that the setting survives.
  [[nodiscard]] bool is_shortened() const;
  /// The weaker finding compares as greater.
  bool operator<(const Finding& other) const;
};

/// Whether a file is the later version of another: it has the same place, or it was renamed.
bool may_become(const std::string& old_place, const std::string& place, const Configuration& before,
                const Configuration& now);

/// Whether the record counts every change of the leader, because it does not tell which were
/// needless.
bool counts_leaders(const Record& record);

/// The evidence of one product.
struct RecordSource {
  /// Gives the record, with the doubts that arise if `ran` is taken to have written it. Empty
  /// without evidence.
  std::function<std::shared_ptr<const Record>(const systems::System& ran)> written_by = {};
  bool has_alarms = false;  ///< The record is a log of alarms.
};

/// One finding for each setup. REQUIRES: all arguments outlive the result.
std::vector<Finding> findings_of(const CheckRequest& request, const Configuration& now,
                                 const std::optional<Configuration>& before,
                                 const RecordSource& records);

/// The deciding finding. REQUIRES: `findings` is not empty.
const Finding& weakest_of(const std::vector<Finding>& findings);

/// The names of the settings in which two setups differ, the dial first.
std::vector<std::string> differences(const Setup& a, const Setup& b);

}  // namespace flatline::study
