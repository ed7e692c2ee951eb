#pragma once
// Runs the episodes of one group of settings until the rates of its rows are precise enough.

#include <cstddef>
#include <cstdint>
#include <deque>
#include <vector>

#include "rare/coincidence.hpp"
#include "rare/fault_sources.hpp"
#include "rare/rate_estimator.hpp"
#include "rare/vouched.hpp"

namespace flatline::rare {

/// A fraction of the target rate. A row below it gets only that upper bound.
inline constexpr double kLowest = 0.1;

class GroupEstimate {
 public:
  /// REQUIRES: `classes` outlives this.
  GroupEstimate(const scenario::Scenario& steady, const std::vector<SenderClass>& classes,
                const Group& group, std::vector<scenario::JudgedSetting> settings, double down_to);

  /// Returns false if `go_on` stopped it.
  bool run(const GoOn& go_on);
  /// `row`: its number in a tally of the group's settings.
  [[nodiscard]] VouchedRate rate(std::size_t row) const;

 private:
  // What is known of one class of senders.
  struct Progress {
    double runs = 0;
    double learnt_at = 0;                            // its episodes when its proposals last adapted
    std::vector<std::vector<Suspicion>> suspicions;  // summed over its runs
  };
  // What a row still needs.
  enum class Need : std::uint8_t { nothing, precision, exploring };

  void add_run(std::size_t of_class);
  [[nodiscard]] double work_of_run(std::size_t of_class) const;
  void learn();
  void expect_runs(const Group& group);
  void update_coincidences();
  [[nodiscard]] double fewest_runs() const;
  [[nodiscard]] double share_tried() const;
  [[nodiscard]] double share_known() const;
  [[nodiscard]] bool lies_below_chance(std::size_t row) const;
  [[nodiscard]] Need need_of(std::size_t row) const;
  [[nodiscard]] std::vector<std::size_t> next_runs() const;

  scenario::Scenario scenario_;
  sim::PreparedWorld world_;
  const std::vector<SenderClass>& classes_;
  Episodes episodes_;
  std::vector<scenario::JudgedSetting> settings_;
  double down_to_;
  Probe probe_;
  std::deque<FaultSources> sources_;  // by class
  std::vector<Progress> progress_;    // by class
  // By row of the group's tally.
  std::vector<RateEstimator> rows_;
  std::vector<double> urgency_, coincidences_;
  bool can_troubles_meet_ = false, is_too_large_ = false;
  double troubles_of_run_;
  double runs_needed_ = 0;  // of each class, before any rate is trusted
  std::uint32_t runs_ = 0;
  double work_ = 0;
};

}  // namespace flatline::rare
