#pragma once
// Formats false-alarm rates and other phrases that the output of `tune` and `check` shares.

#include <cstdint>
#include <string>
#include <vector>

#include "tune/advice.hpp"
#include "tune/settings/candidate_name.hpp"

namespace flatline::study {

/// Rates as the user counts them: of one node or of all together, in the user's own period.
class RateWords {
 public:
  /// Takes the unit of the limit, else that of the user's count, else all nodes in a month.
  explicit RateWords(const Advice& advice);

  /// "0.37"; one digit if the rate is assumed. `monthly` is always per node. A rate above the limit
  /// is never rounded down to the limit.
  [[nodiscard]] std::string number(double monthly) const;
  /// "about 0.5", "at least 3", "fewer than 0.001": a rate without an interval.
  [[nodiscard]] std::string rough(double monthly) const;
  /// A rate that was counted, with two digits.
  [[nodiscard]] std::string counted(double monthly) const;
  /// A rate, rounded up to two digits.
  [[nodiscard]] std::string bound(double monthly) const;
  /// "0.3 to 0.74"
  [[nodiscard]] std::string interval(const qos::Estimate& monthly) const;
  /// "a month", "in 90 days"
  [[nodiscard]] std::string period() const;
  /// " per node", " on all 300 nodes"; empty for a single node.
  [[nodiscard]] const std::string& scope() const { return whose_; }
  /// "a month", "a month per node", "a week on all 300 nodes"
  [[nodiscard]] std::string unit() const;
  /// "0.37 a month per node (0.3 to 0.74)", "at most 2 a week", "about 0.5 a month". A scenario
  /// has the words of `sweep`: "about 6 times a year (4 to 9) per node".
  [[nodiscard]] std::string phrase(const qos::Estimate& monthly) const;
  /// The limit in that unit: "1". Empty without a limit.
  [[nodiscard]] std::string limit() const;
  /// "needless elections"
  [[nodiscard]] const std::string& alarms() const { return alarms_; }

 private:
  [[nodiscard]] double least() const;

  std::string alarms_ = "false alarms", period_ = "a month", whose_;
  double times_ = 1, limit_ = 0, rarest_ = 0;
  double sweep_factor_ = 0;  // from monthly rates to those of `sweep`; 0 without its words
  RatePeriod asked_period_;
  bool is_assumed_ = false;
};

/// False alarms in a record: "none", "0.4", "1,234".
std::string count_text(double alarms);

/// A target of --survives in the JSON: "survives >= 10s", "survives >= vmotion".
std::string target_text(const systems::Silence& silence);

/// "1.8 s", "2 min 17 s". A detection time is rounded up, but never across a limit of the advice.
std::string time_text(const Advice& advice, const std::optional<double>& seconds);

/// "detects 99 % of crashes within 1.8 s and survives a pause of 0.8 s"
std::string facts_of(const Advice& advice, const Candidate& candidate);

/// Compares the chosen setting with the longest silence of the record, or else with known silences.
std::string comparison_with_silences(const Advice& advice);

/// "1000 to 5000", "9000". REQUIRES: the product has shipped().
std::string shipped_text(const systems::System& system);

/// "more than makers ship (1000 to 5000)". REQUIRES: the dial lies outside that range.
std::string beyond_text(const systems::System& system);

/// The question, for the head of a page.
std::vector<std::string> asked_for(const Advice& advice);

/// What the figures rest on, for the details.
report::TextSection certainty(const Advice& advice);

/// The candidates up to this rank, with the chosen one marked.
report::PageTable table_of(const Advice& advice, int rank);

/// The command that gives an answer on the user's own cluster, as a closing sentence.
std::string own_figures(const systems::System& system);

/// Adds what --why shows of a product: cures for false alarms, what makers ship, what is not
/// simulated, the sources, and the steps after a crash. It simulates those steps.
void explain_product(const Advice& advice, report::ChartPage& page);

/// Moves sentences from the summary and the closing into the details, in the order of `spare`,
/// until the page and `remarks` fit a terminal of 80 x 24. Returns whether they fit.
bool fit_screen(report::ChartPage& page, const std::vector<std::string>& spare,
                const std::vector<std::string>& remarks = {},
                std::ptrdiff_t most_words = PTRDIFF_MAX);

}  // namespace flatline::study
