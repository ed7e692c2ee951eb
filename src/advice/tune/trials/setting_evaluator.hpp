#pragma once
// What settings do, and how they stand to the targets. Each figure is simulated or counted when it
// is first needed, because a search needs few of them. setting_evaluator.cpp has the figures,
// assumed_rates.cpp the rates of a product, and setting_standings.cpp judges them.

#include <deque>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "recordings/replayed_crashes.hpp"
#include "tune/settings/trial_setting.hpp"
#include "tune/trials/trial.hpp"

namespace flatline::study {

class SettingEvaluator {
 public:
  using Id = std::size_t;

  /// REQUIRES: the arguments outlive this.
  SettingEvaluator(const TuneRequest& request, const Question& question,
                   const TrialOptions& options, conclusion::Bar bar);

  /// A setting that was added before keeps its id. `figures`: results that a search already has.
  /// A log of alarms or a count belongs to the setting with `is_now`, or else to the first one.
  /// REQUIRES: that setting is added before such a rate is read.
  Id add(TrialSetting setting, std::optional<Figures> figures = {});

  /// Says that these differ only in how long they wait, and that each waits longer than the last.
  void set_order(std::vector<Id> ids) { order_ = std::move(ids); }

  [[nodiscard]] Basis basis() const { return basis_; }
  /// Whether the rates rest on the false alarms that today's setting made.
  [[nodiscard]] bool is_counted_today() const {
    return basis_ == Basis::alarms || basis_ == Basis::count;
  }
  /// Whether the record counts the false alarms of each setting.
  [[nodiscard]] bool is_counted_in_record() const {
    return basis_ == Basis::recording || basis_ == Basis::alarms;
  }
  [[nodiscard]] const TrialSetting& setting(Id id) const { return entries_[id].setting; }
  [[nodiscard]] std::optional<double> node_months() const { return node_months_; }
  /// Whether a record without any false alarm would prove all limits.
  [[nodiscard]] bool can_prove() const;

  /// Nothing unless the user's count is far beyond the assumed faults.
  const std::optional<UnexplainedCount>& unexplained();

  /// Whether the setting surely detects crashes soon enough, as far as the simulation can bound
  /// that.
  bool is_quick(Id id);
  /// Whether it surely makes more false alarms than a limit allows.
  bool is_too_noisy(Id id);
  /// Whether the record or the user tells how long today's false alarms lasted.
  [[nodiscard]] bool has_lengths() const {
    return basis_ == Basis::alarms || (request_.seen && !request_.seen->lengths.empty());
  }
  /// Those of today's false alarms that remain if the nodes were just silent for so long.
  /// REQUIRES: has_lengths().
  double not_outlasted(Id id);
  std::optional<LostHeartbeats> lost_heartbeats(Id id);
  /// Whether it survives the silences that were asked for.
  bool survives_enough(Id id);
  /// Whether its false alarms keep the limits. With Basis::count this is only an estimate. If the
  /// user does not judge false alarms, it is enough that the setting is not broken.
  bool is_quiet(Id id);
  /// Whether the user has said which false alarms are acceptable, by a limit or by their cost.
  [[nodiscard]] bool judges_alarms() const;
  bool never_trusts(Id id);
  /// A product's false alarms a month from its network, if that only loses messages. Otherwise 0.
  double rate_of_steady_loss(Id id);
  bool is_broken(Id id) { return defect(id) != Defect::none; }
  /// Seconds per node and month. REQUIRES: the question has losses.
  double time_lost(Id id);
  /// Whether the estimate from the record's tail keeps the limits; true if there is no estimate.
  bool seems_quiet(Id id);

  /// Simulates these together, which is quicker than one by one.
  void simulate(const std::vector<Id>& ids);
  /// Spends more work on the chosen setting, if a team leaves a target open for lack of it.
  void settle(Id id);
  /// Finds the pauses that these survive, on all cores.
  void find_tolerances(const std::vector<Id>& ids);
  const Figures& figures(Id id);
  /// The mean detection time, or a huge number if no crash is detected.
  double detection_s(Id id);
  const Tolerance& tolerance(Id id, Interruption interruption = Interruption::stop,
                             const std::string& state = "");
  /// REQUIRES: node_months().
  conclusion::Count count(Id id);
  /// False alarms a month of one node.
  qos::Estimate monthly(Id id);
  /// The causes of the false alarms. REQUIRES: Basis::assumed.
  std::array<std::int64_t, qos::kCauses> assumed_causes(Id id);
  /// Warnings on what the count of this setting hides, such as one node with most of the alarms.
  std::vector<std::string> cautions(Id id);
  /// Its false alarms in the record with this --crash-after. REQUIRES: is_counted_in_record().
  double alarms_apart_from(Duration crash_after, Id id);
  Candidate candidate(Id id, int rank);
  const Tried& tried(Id id);

 private:
  using ByMachines = std::array<double, systems::kAllMachines.size()>;

  struct Entry {
    TrialSetting setting;
    std::optional<Figures> figures = {};
    std::optional<Figures> network = {};
    bool is_estimated_longer = false, is_timed_longer = false;
    std::optional<scenario::Scenario> scenario = {};
    std::map<std::pair<Interruption, std::string>, Tolerance> tolerances = {};
    std::optional<conclusion::Count> count = {};
    std::optional<Tried> tried = {};
    std::optional<std::string> tripped_by = {};
    std::optional<qos::Estimate> assumed = {};
    std::optional<ByMachines> assumed_on_machines = {};
    std::optional<std::optional<ReplayedCrashes::Times>> replayed = {};
  };

  const scenario::Scenario& scenario(Id id);
  const std::optional<ReplayedCrashes::Times>& replayed(Id id);
  Id over_network(Id id);
  bool needs_network(Id id);
  [[nodiscard]] std::pair<ClusterSetup, SettingRange> without_pauses(Id id) const;
  TrialOptions options_for_network(Id id);
  void estimate_network_longer(Id id);
  void time_longer(Id id);
  bool has_only_counted_bound(Id id, std::size_t target);
  bool bounds_network(Id quicker, Id id);
  const Figures& network(Id id);
  qos::Estimate assumed_rate(Id id, const std::string& state,
                             const scenario::Scenario& with_pauses);
  const qos::Estimate& assumed_rate(Id id);
  double unseen_rate(Id id);
  const ByMachines& assumed_on_machines(Id id, const systems::System& system);
  std::optional<ByMachines> on_machines(Id id);
  bool is_more_fragile(Id id);
  conclusion::Count recorded_count(Id id);
  conclusion::Count scaled_count(Id id);
  double share_of_today(Id id);
  double share_by_lengths(Id id);
  [[nodiscard]] double allowed(const scenario::Target& target) const;
  std::optional<double> estimate(Id id);
  const std::string& tripped_by(Id id);
  Defect defect(Id id);
  JudgedFigure judged_time(Id id, std::size_t target);
  JudgedFigure judged_rate(Id id, std::size_t target);
  JudgedFigure judged_silence(Id id, const systems::Silence& silence);

  const TuneRequest& request_;
  const Question& question_;
  TrialOptions options_;
  conclusion::Bar bar_;
  Basis basis_ = Basis::scenario;
  bool counts_pauses_apart_ = false;  // Tolerances count the pauses, and trials all else.
  std::optional<double> node_months_;
  Id today_ = 0;
  bool is_count_examined_ = false;
  std::optional<UnexplainedCount> unexplained_;
  std::optional<ReplayedCrashes> crashes_;
  std::vector<Id> order_;
  std::deque<Entry> entries_;
};

}  // namespace flatline::study
