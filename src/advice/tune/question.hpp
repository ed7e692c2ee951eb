#pragma once
// What is asked of a setting, and what makes one better than another.

#include <cstddef>
#include <optional>
#include <vector>

#include "flatline/tune/standing.hpp"
#include "flatline/tune/tune.hpp"
#include "tune/trial.hpp"

namespace flatline::study {

struct Asked {
  scenario::Target target;       ///< What decides: the user's, or what the record can still tell.
  double wished = 0;             ///< What the user's target allows, whatever can be known.
  std::optional<double> rarest;  ///< The rarest rate that the record tells, as the target counts.
  bool is_beyond = false;        ///< The user's target is rarer than that.
  bool decides = true;
};

/// A record is known well enough when it has been drawn from so often: the rest is its own doubt.
inline constexpr double kRecords = 6;

/// What is asked, and what makes one setting better than another.
struct Question {
  std::vector<Asked> asked;
  Preference prefer = Preference::fast;
  std::optional<Losses> losses;
  double monthly = 1;  ///< The rate of false alarms per node that must be told from others.
  std::optional<double> record_s;  ///< Nothing is gained by simulating much longer than this.

  /// How a setting stands, its intervals made `margin` times as wide; by all targets, or by those
  /// on false alarms or on detection times alone.
  [[nodiscard]] Standing standing(const Figures& figures, double margin = 1,
                                  std::optional<bool> of_rates = std::nullopt) const;
  /// The same for one target.
  [[nodiscard]] Standing standing_of_target(const Figures& figures, std::size_t t,
                                            double margin = 1) const;
  /// The same for what the user asked, where the record can tell too little: it may still show that
  /// there are more false alarms than that.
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

/// How long what is frequent may have to be simulated, over all nodes, until its rate is known.
double seconds_to_tell(const Question& question);

}  // namespace flatline::study
