#pragma once
// Runs the episodes of one group of settings until the rates of its rows are precise enough.
//
// Each round adds runs, adapts the proposals, and asks what each row still needs. Precision is
// measured by the effective count of rate_estimator.hpp, which cannot show a way to a false alarm
// that no episode has taken yet. So a minimum of episodes comes first. The work ends when
// - the minimum is reached (share_tried() >= 1), and need_of() asks for nothing more;
// - every row is so clear that the minimum does not matter (can_end_early());
// - only hard settings are left, which continue in a new group; or the budget is used up.
// The constants trade time against the risk of stopping before a rare way is found.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <vector>

#include "rare/coincidence.hpp"
#include "rare/fault_sources.hpp"
#include "rare/rate_estimator.hpp"
#include "rare/steered_run.hpp"
#include "rare/vouched.hpp"

namespace flatline::rare {

/// A fraction of the target rate. A row below it gets only that upper bound.
inline constexpr double kLowest = 0.1;

/// The work of a group whose rates are not hard to find, in nanoseconds.
double usual_work(const scenario::Scenario& steady, std::size_t classes, const Group& group,
                  Precision precision = Precision::tight);

/// What the episodes so far say about a row.
struct RowEstimate {
  explicit RowEstimate(std::size_t classes)
      : all(classes), spared(classes), unseen(classes), repeated(classes) {}

  /// The share of its rate that a sample of monitors may have added wrongly.
  [[nodiscard]] double overstated() const;

  [[nodiscard]] RowEstimate of_class(std::size_t number) const {
    RowEstimate out(0);
    out.all = all.of_class(number);
    out.unseen = unseen.of_class(number);
    out.repeated = repeated.of_class(number);
    return out;
  }

  RateEstimator all, spared, unseen, repeated;  ///< See Sum.
  double work = 0;                              ///< Of the groups that the row was in.
  std::uint32_t next_run = 0;  ///< No earlier group has used the draws of this one.
};

/// The fewer false alarms an interval rests on, the more it may have missed.
double cautious_bound_of(double upper_end, double effective_count);

class GroupEstimate {
 public:
  /// An effective count of false alarms, below which an interval is not trusted.
  static constexpr double kFewestToBound = 12;

  /// REQUIRES: `classes` and `group` outlive this, and the task has a goal for each row.
  GroupEstimate(const scenario::Scenario& steady, const std::vector<SenderClass>& classes,
                const Group& group, std::vector<scenario::JudgedSetting> settings, Task task,
                std::vector<RowEstimate> so_far);

  /// Ends early if a few settings need far more episodes than the others, so that those settings
  /// can continue in a group of their own. Returns false if Task::go_on stopped the work.
  bool run();
  /// `row`: its number in a tally of the group's settings.
  [[nodiscard]] VouchedRate rate(std::size_t row) const;
  [[nodiscard]] RowEstimate so_far(std::size_t row) const;
  /// By setting: whether it has to go on in another group.
  [[nodiscard]] const std::vector<bool>& left_open() const { return left_open_; }

 private:
  // Effective counts of false alarms at which the ends of an interval differ by a factor of 1.25
  // and of 1.8. With fewer than kFewestToBound, no rate is shown to lie below the target rate.
  static constexpr double kSmooth = 400, kPromised = 60;

  // What is known of one class of senders.
  struct Progress {
    double runs = 0;
    double adapted_at = 0;                           // its episodes when its proposals last adapted
    std::vector<std::vector<Suspicion>> suspicions;  // summed over its runs
  };
  // `precision` adds runs to the least known class of senders, and `exploring` to all classes.
  enum class Need : std::uint8_t { nothing, precision, exploring };

  bool add_runs(std::span<const std::size_t> of_classes, double done);
  void add_run(std::size_t of_class, WeightedAlarms& found);
  [[nodiscard]] VouchedRate rate_at_seen_phases(std::size_t row) const;
  [[nodiscard]] double count_of(std::size_t row) const { return rows_[row].all.effective_count(); }
  [[nodiscard]] Rate found_in(std::size_t row) const;
  [[nodiscard]] double cautious_bound(std::size_t row) const;
  [[nodiscard]] bool is_hopeless(std::size_t row) const;
  [[nodiscard]] bool straddles_round_limit(std::size_t row) const;
  [[nodiscard]] bool meets_loose_goal(std::size_t row) const;
  [[nodiscard]] bool is_frequent(std::size_t row) const;
  [[nodiscard]] double early_bound(std::size_t row) const;
  [[nodiscard]] bool is_far_below_limit(std::size_t row) const;
  [[nodiscard]] bool can_end_early() const;
  bool leave_hard_settings_open();
  void adapt();
  void add_chance_rates();
  void update_coincidences();
  [[nodiscard]] double fewest_runs() const;
  [[nodiscard]] double share_tried() const;
  [[nodiscard]] double share_done() const;
  [[nodiscard]] bool lies_below_chance(std::size_t row) const;
  [[nodiscard]] Need need_of(std::size_t row) const;
  [[nodiscard]] std::vector<std::size_t> next_runs() const;

  scenario::Scenario scenario_;
  sim::PreparedWorld world_;
  const std::vector<SenderClass>& classes_;
  const Group& group_;
  std::vector<scenario::JudgedSetting> settings_;
  std::vector<sim::JudgedRow> judged_rows_;
  Task task_;
  Probe probe_;
  std::deque<FaultSources> sources_;  // by class
  std::vector<Progress> progress_;    // by class
  // By row of the group's tally.
  std::vector<RowEstimate> rows_;
  std::vector<double> urgency_, coincidences_;
  std::vector<double> at_unseen_phases_;  // what its upper bound must allow for
  std::vector<bool> left_open_;           // by setting
  std::vector<double> alarms_;            // by setting: how many were simulated
  std::vector<bool> is_joint_;            // by row: several monitors have to agree
  bool can_faults_coincide_ = false, is_too_large_ = false;
  bool has_cuts_ = false;   // Faults cut connections of TCP.
  bool may_fail_together_;  // sim::may_fail_pings_together()
  double work_of_run_;
  double runs_needed_ = 0;  // of each class, before any rate is trusted
  std::uint32_t runs_ = 0;
  double work_ = 0;
};

}  // namespace flatline::rare
