#pragma once
// Holds the user's targets for false alarms and detection time, by which `tune` ranks settings.

#include <cstddef>
#include <optional>
#include <vector>

#include "conclusion/verdict/judge.hpp"
#include "conclusion/verdict/question.hpp"
#include "tune/settings/figures.hpp"
#include "tune/tune.hpp"

namespace flatline::study {

struct Asked {
  scenario::Target target;  ///< The user's target, or the rarest one that the record can prove.
  double wished = 0;        ///< The limit as the user gave it.
  std::optional<double> rarest;  ///< The rarest provable rate, in the target's unit.
  bool is_beyond = false;        ///< The user's target is rarer than that.
  bool decides = true;
};

/// Simulating this many times a record's length is enough. The record's own sampling error then
/// dominates.
inline constexpr double kRecords = 6;

/// What is asked, and what makes one setting better than another.
struct Question {
  std::vector<Asked> asked;
  Preference prefer = Preference::fast;
  std::optional<scenario::Costs> costs;
  double crashes = 0;  ///< With costs: those of a node in a month.
  double monthly = 1;  ///< The rate per node that the trials must resolve.
  /// For `quiet`, rates up to this one count as equal, so the time decides among them. Without it,
  /// the longest wait in time is the quietest.
  std::optional<double> negligible;
  bool counts_one_offs = true;  ///< A setting that one trips misses a limit on false alarms.

  /// How a setting stands. `of_rates` selects the targets: true for false alarms, false for
  /// detection times, and nothing for all.
  [[nodiscard]] Verdict standing(const Figures& figures,
                                 std::optional<bool> of_rates = std::nullopt) const;
  /// The same for one target, apart from one-off faults.
  [[nodiscard]] Verdict standing_of_target(const Figures& figures, std::size_t t) const;
  /// The same for the user's own limit. A record that is too short to prove the limit may still
  /// refute it.
  [[nodiscard]] Verdict standing_of_wish(const Figures& figures, std::size_t t) const;
  /// Whether a one-off fault makes the setting miss this target.
  [[nodiscard]] bool is_tripped(const Figures& figures, std::size_t t) const;
  /// Whether any target is rarer than the record can tell.
  [[nodiscard]] bool is_beyond() const;
  /// Whether the record by itself shows more false alarms than were asked for.
  [[nodiscard]] bool is_refuted(const Figures& figures) const;
  /// Whether the figures by themselves are within the targets, whatever their intervals.
  [[nodiscard]] bool is_within(const Figures& figures,
                               std::optional<bool> of_rates = std::nullopt) const;
  [[nodiscard]] bool is_negligible(const qos::Estimate& rate) const {
    return negligible && rate.hi && rate.mean.value_or(0) <= *negligible;
  }
  /// Guides a search along one range of settings: the smaller, the better.
  [[nodiscard]] double rank(const Figures& figures) const;

  struct Rival {
    const Figures* figures = nullptr;
    std::string kind;  ///< Of its detector.
  };
  /// The place of the setting that a sweep would choose, or of the one with the least losses.
  /// REQUIRES: there are some, and all meet the targets.
  [[nodiscard]] std::size_t best_of(const std::vector<Rival>& rivals) const;
};

Question question_of(const TuneRequest& request);

conclusion::Question judging_for(const scenario::Scenario& scenario, const Question& question);

}  // namespace flatline::study
