#pragma once
// Holds the user's targets for false alarms and detection time, by which `tune` ranks settings.

#include <cstddef>
#include <optional>
#include <vector>

#include "flatline/tune/standing.hpp"
#include "flatline/tune/tune.hpp"
#include "tune/trials/trial.hpp"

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
  std::optional<Losses> losses;
  double monthly = 1;              ///< The rate per node that the trials must resolve.
  std::optional<double> record_s;  ///< Nothing is gained by simulating much longer than this.

  /// How a setting stands if its intervals are `margin` times as wide. `of_rates` selects the
  /// targets: true for false alarms, false for detection times, and nothing for all.
  [[nodiscard]] Standing standing(const Figures& figures, double margin = 1,
                                  std::optional<bool> of_rates = std::nullopt) const;
  /// The same for one target.
  [[nodiscard]] Standing standing_of_target(const Figures& figures, std::size_t t,
                                            double margin = 1) const;
  /// The same for the user's own limit. A record that is too short to prove the limit may still
  /// refute it.
  [[nodiscard]] Standing standing_of_wish(const Figures& figures, std::size_t t) const;
  /// Whether any target is rarer than the record can tell.
  [[nodiscard]] bool is_beyond() const;
  /// Whether the record by itself shows more false alarms than were asked for.
  [[nodiscard]] bool is_refuted(const Figures& figures) const;
  /// Whether the figures by themselves are within the targets, whatever their intervals.
  [[nodiscard]] bool is_within(const Figures& figures,
                               std::optional<bool> of_rates = std::nullopt) const;
  /// The smaller, the better.
  [[nodiscard]] double rank(const Figures& figures) const;
};

Question question_of(const TuneRequest& request);

/// REQUIRES: the request outlives the result.
TrialOptions options_for(const TuneRequest& request, const Question& question);

/// The most time to simulate of the frequent part, summed over all nodes.
double seconds_to_tell(const Question& question);

}  // namespace flatline::study
