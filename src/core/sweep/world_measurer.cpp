// Turns the tally of a world into measures. If the nodes are a sample, each stratum is weighted by
// the nodes that it stands for, so that the measures describe the whole fleet.
#include "sweep/world_measurer.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <string_view>

#include "base/plain_math.hpp"
#include "base/time_units.hpp"
#include "qos/scaled.hpp"
#include "scenario/node_sample.hpp"
#include "sim/uncertainty/knowledge.hpp"
#include "sim/uncertainty/phases.hpp"
#include "sim/uncertainty/team_crashes.hpp"
#include "sweep/axes.hpp"
#include "sweep/reported_rows.hpp"
#include "sweep/strata.hpp"

namespace flatline::sweep {
namespace {

using qos::Estimate;
using scenario::NodeSample;

qos::Knowledge knowledge_for(const scenario::Scenario& scenario, const std::vector<Cell>& cells) {
  return sim::knowledge_of(scenario, settings_in(cells));
}

// How many crashes of the run took clearly longer than every experiment. That is 0 if chance
// explains them: k of n crashes are the slowest of n + N with a probability below (n / (n + N))^k.
std::int64_t unforeseen_crashes(const qos::Tally& run, const qos::Tally& experiments,
                                std::size_t row) {
  constexpr double kClearly = 1.1, kUnlikely = 0.01;
  const double longest = kClearly * static_cast<double>(experiments.rows[row].detection_max_ns);
  qos::DetectionHistogram times;
  for (const qos::RowBatch& batch : run.rows[row].batches) times.merge(batch.detection);
  const std::vector<qos::DetectionHistogram::Point> points = times.cumulative();
  const auto beyond = std::ranges::find_if(
      points, [&](const auto& point) { return static_cast<double>(point.edge) > longest; });
  if (beyond == points.end()) return 0;
  // A row of pairs has a time for each witness of a crash.
  const auto own = static_cast<double>(crashes_in(run));
  const auto all = static_cast<double>(points.back().below);
  const double slow = (all - static_cast<double>(beyond->below)) / std::max(1.0, all / own);
  const double share = own / (own + static_cast<double>(crashes_in(experiments)));
  return slow * plain_log(share) < plain_log(kUnlikely) ? std::llround(std::ceil(slow)) : 0;
}

// Small whole numbers in the proportion of the strata's weights, because a tally holds integers.
std::vector<std::int64_t> whole_weights(const NodeSample& sample) {
  constexpr double kTolerance = 0.002;
  double least = sample.strata.front().weight();
  for (const NodeSample::Stratum& stratum : sample.strata)
    least = std::min(least, stratum.weight());
  for (int of_least = 1;; ++of_least) {
    std::vector<std::int64_t> weights;
    for (const NodeSample::Stratum& stratum : sample.strata) {
      const double exact = of_least * stratum.weight() / least;
      if (std::abs(std::round(exact) - exact) <= kTolerance * exact)
        weights.push_back(std::llround(exact));
    }
    if (weights.size() == sample.strata.size()) return weights;
  }
}

void add_times(qos::Tally& sum, qos::Tally part, std::int64_t times) {
  for (; times > 0; times /= 2) {
    if (times % 2 == 1) sum.merge(part);
    if (times > 1) part.merge(qos::Tally(part));
  }
}

// What is known of a tally in which a node counts `mean` times on average, and `most` times at
// most. The copies of a node err together, so they must not narrow an interval.
qos::Knowledge for_copies(qos::Knowledge knowledge, double mean, double most) {
  knowledge.together *= most;
  knowledge.nodes_together *= most;
  for (qos::Trouble& trouble : knowledge.troubles) {
    trouble.pairs *= mean;
    trouble.nodes *= mean;
  }
  if (knowledge.record) {
    const double ns = std::min(static_cast<double>(knowledge.record->ns) * mean,
                               static_cast<double>(kLongestTime.ns));
    knowledge.record = Duration{std::llround(ns)};
  }
  return knowledge;
}

// The weighted mean of one measure of all strata.
Estimate blend(const std::vector<std::vector<Estimate>>& strata, const std::vector<double>& weights,
               std::string_view measure) {
  qos::WeightedMean out;
  for (std::size_t s = 0; s < strata.size(); ++s) {
    if (weights[s] > 0) out.add(weights[s], strata[s][qos::measure_index(measure)]);
  }
  return out.result();
}

// The measures of detection come first.
std::size_t measures_of_detection() {
  static const std::size_t kCount = qos::measure_index("mistakes");
  return kCount;
}

// Multiplies the ends of the intervals of all rates. An infinite factor leaves no upper end.
void widen_rates(std::vector<Estimate>& measures, double lower, double higher) {
  const auto widen = [&](const char* name, double of_lo, double of_hi) {
    Estimate& one = measures[qos::measure_index(name)];
    if (one.lo) *one.lo *= of_lo;
    if (one.hi) one.hi = std::isinf(of_hi) ? std::nullopt : std::optional(*one.hi * of_hi);
  };
  for (const char* name : {"mistake_rate_per_hour", "false_alarms_per_node_month",
                           "false_alarms_per_cluster_week", "mistakes_per_heartbeat"})
    widen(name, lower, higher);
  for (const char* name : {"mistake_recurrence_mean_s", "good_period_mean_s"})
    widen(name, 1 / higher, lower > 0 ? 1 / lower : HUGE_VAL);
}

// The time in which a row could err, in seconds.
double seconds_watched(const qos::Tally& tally, std::size_t row) {
  qos::Wide ns = 0;
  for (const qos::CommonBatch& batch : row < tally.pair_rows ? tally.common : tally.of_nodes)
    ns += batch.both_up_ns;
  for (const qos::RowBatch& batch : tally.rows[row].batches) ns -= batch.unknown_ns;
  return static_cast<double>(ns) * 1e-9;
}

}  // namespace

std::int64_t crashes_in(const qos::Tally& of_team) {
  qos::Wide crashes = 0;
  for (const qos::CommonBatch& batch : of_team.of_nodes) crashes += batch.span_ns;
  return static_cast<std::int64_t>(crashes);
}

bool has_cut_crashes(const qos::Tally& of_team, std::size_t row) {
  constexpr std::int64_t kOneIn = 1000;  // Fewer hardly move the 99 % time.
  if (row >= of_team.rows.size()) return false;
  std::int64_t cut = 0, detected = 0;
  for (const qos::RowBatch& batch : of_team.rows[row].batches) {
    // A pair also ends if its monitor crashes, and the monitor's downtime is in no measure.
    cut += batch.missed + (row < of_team.pair_rows ? 0 : batch.censored);
    detected += batch.crashes_detected;
  }
  return cut * kOneIn > detected;
}

WorldMeasurer::WorldMeasurer(const World& world, const qos::Tally& tally,
                             std::optional<qos::Tally> crashes, NeverTrusted never_trusted,
                             std::span<const qos::MeasuredRow> long_times)
    : scenario_(world.scenario),
      tally_(&tally),
      crashes_(std::move(crashes)),
      never_trusted_(std::move(never_trusted)),
      long_times_(long_times) {
  kept_.resize(tally.rows.size());
  for (const sim::JudgedRow& row :
       scenario_.team ? std::vector<sim::JudgedRow>{} : simulated_rows(world)) {
    const sim::JudgedSetting& judged = world.cells[row.setting].judged;
    kept_[row.tallied] = {sim::kept_period(scenario_, judged, row.state),
                          sim::phases_of(scenario_, judged, State::suspected) == sim::Phases::kept};
  }
  if (sim::may_fail_pings_together(scenario_)) rows_ = sim::rows_of(settings_in(world.cells), true);
  if (crashes_) {
    qos::Knowledge knowledge;
    knowledge.crashes_together = sim::crashes_together(scenario_);
    of_crashes_ = std::make_unique<qos::Measurer>(*crashes_, knowledge);
  }
  if (has_strata(scenario_)) {
    weigh_strata(world);
    return;
  }
  if (scenario_.node_sample) fleet_factor_ = scenario_.node_sample->strata.front().weight();
  of_all_ = std::make_unique<qos::Measurer>(tally, knowledge_for(scenario_, world.cells));
}

void WorldMeasurer::weigh_strata(const World& world) {
  const NodeSample& sample = *scenario_.node_sample;
  const std::vector<std::int64_t> weights = whole_weights(sample);
  strata_ = strata_of(*tally_, sample.strata.size());
  scenario::Scenario alone = scenario_;
  double copies = 0;
  for (std::size_t s = 0; s < strata_.size(); ++s) {
    alone.push.from = sample.strata[s].nodes;
    of_strata_.push_back(
        std::make_unique<qos::Measurer>(strata_[s], knowledge_for(alone, world.cells)));
    add_times(weighted_, strata_[s], weights[s]);
    copies += static_cast<double>(weights[s] * std::ssize(alone.push.from));
  }
  tally_ = &weighted_;
  fleet_factor_ = static_cast<double>(sample.watched) / copies;
  const auto most = static_cast<double>(*std::max_element(weights.begin(), weights.end()));
  of_all_ = std::make_unique<qos::Measurer>(
      weighted_, for_copies(knowledge_for(scenario_, world.cells),
                            copies / static_cast<double>(sample.simulated), most));
}

qos::MeasuredRow WorldMeasurer::measure(std::size_t row, std::size_t points,
                                        const std::optional<Estimated>& estimated) const {
  static const std::size_t kOfCluster = qos::measure_index("false_alarms_per_cluster_week");
  qos::MeasuredRow out;
  if (points > 0) {
    out =
        of_all_->measure_with_distribution(row, scenario_.duration, scenario_.replications, points);
  } else {
    out.measures = of_all_->measure(row, scenario_.duration, scenario_.replications);
  }
  if (scenario_.team) time_team(out, row, points);
  if (kept_[row].period.ns > 0)
    sim::allow_for_kept_phases(scenario_, kept_[row].period, out.measures);
  if (row < long_times_.size() && !long_times_[row].measures.empty()) {
    std::copy_n(long_times_[row].measures.begin(), measures_of_detection(), out.measures.begin());
    if (points > 0) out.distribution = long_times_[row].distribution;
  }
  if (!strata_.empty()) blend_strata(out.measures, row);
  allow_for_phases(out.measures, row);
  if (row < never_trusted_.size()) {
    const std::vector<NodeId>& nodes = never_trusted_[row];
    out.measures[qos::measure_index("never_trusted_nodes")].mean =
        std::round(count_in_fleet(scenario_, nodes));
  }
  if (estimated) estimated->replace_rates(out.measures, row, *tally_, scenario_);
  if (!scenario_.node_sample) return out;
  // The interval keeps its relative width: the fleet tells no more than its sample.
  out.measures[kOfCluster] = qos::times(out.measures[kOfCluster], fleet_factor_);
  scale_load(out.measures);
  return out;
}

// A run keeps the phases of a node's monitors, and of a detector's ticks. Other phases may have far
// more false alarms.
void WorldMeasurer::allow_for_phases(std::vector<Estimate>& measures, std::size_t row) const {
  // Fewer phases of ticks easily miss the few that carry most false alarms, and nothing bounds
  // those.
  constexpr double kManyPhases = 100;
  const double draws = static_cast<double>(scenario_.push.from.size()) * scenario_.replications;
  if (kept_[row].has_ticks && draws < kManyPhases) return widen_rates(measures, 0, HUGE_VAL);
  const auto own = std::ranges::find(rows_, row, &sim::JudgedRow::tallied);
  if (own == rows_.end() || own->state < State::first) return;
  const std::size_t of_pairs =
      own[static_cast<int>(State::first) - static_cast<int>(own->state) - 1].tallied;
  const double hours = seconds_watched(*tally_, of_pairs) / units::kSecondsPerHour;
  const Estimate hourly = measures[qos::measure_index("mistake_rate_per_hour")];
  if (!hourly.hi || hours <= 0) return;
  // At the worst phases, each monitor is the first in turn, or all of them agree.
  const double times =
      own->state == State::first ? static_cast<double>(scenario_.push.most_monitors()) : 1;
  std::array<double, qos::kCauses> by_cause{};
  for (std::size_t c = 0; c < qos::kCauses; ++c)
    by_cause[c] = times * static_cast<double>(tally_->rows[of_pairs].causes[c]) / hours;
  const double seen = hourly.mean.value_or(0);
  widen_rates(measures, 1,
              std::max(1.0, (seen + sim::at_unseen_phases(seen, by_cause, draws)) / *hourly.hi));
}

// Detection times are those of a crash that lasts. The run's own crashes give them only if they
// are more than the experiments and all were detected, or if they contradict the experiments.
void WorldMeasurer::time_team(qos::MeasuredRow& out, std::size_t row, std::size_t points) const {
  static const std::size_t kLongest = qos::measure_index("detection_time_max_s");
  const bool is_cut = has_cut_crashes(*tally_, row);
  if (of_crashes_ && (is_cut || crashes_in(*crashes_) > crashes_in(*tally_))) {
    qos::MeasuredRow timed = of_crashes_->measure_with_distribution(
        row, scenario_.duration, qos::BatchPlan::kBatches, std::max<std::size_t>(2, points));
    // The experiments wait only so long, and the run may have reached a slower state.
    const bool is_reached = timed.measures[kLongest].mean.has_value();
    const std::int64_t unforeseen = is_reached ? unforeseen_crashes(*tally_, *crashes_, row) : 0;
    out.measures[qos::measure_index("unforeseen_crashes")].mean = static_cast<double>(unforeseen);
    if (is_reached && unforeseen == 0) {
      std::copy_n(timed.measures.begin(), measures_of_detection(), out.measures.begin());
      if (points > 0) out.distribution = std::move(timed.distribution);
      return;
    }
  }
  // The crashes that were cut short may have taken any time.
  for (std::size_t m = 0; is_cut && m < kLongest; ++m) out.measures[m].hi.reset();
}

// Replaces the counts, and the measures whose intervals rest on counts.
void WorldMeasurer::blend_strata(std::vector<Estimate>& measures, std::size_t row) const {
  const auto at = [&](std::string_view name) -> Estimate& {
    return measures[qos::measure_index(name)];
  };
  std::vector<std::vector<Estimate>> own;
  std::vector<double> watched_s, heartbeats, ended;  // of each stratum's part of the fleet
  for (std::size_t s = 0; s < strata_.size(); ++s) {
    const double weight = scenario_.node_sample->strata[s].weight();
    own.push_back(of_strata_[s]->measure(row, scenario_.duration, scenario_.replications));
    watched_s.push_back(weight * seconds_watched(strata_[s], row));
    heartbeats.push_back(weight * own.back()[qos::measure_index("heartbeats")].mean.value_or(0));
    ended.push_back(0);
    for (const qos::RowBatch& batch : strata_[s].rows[row].batches)
      ended.back() += weight * static_cast<double>(batch.ended);
  }
  for (std::size_t m = 0; m < measures.size(); ++m) {
    if (!qos::measures()[m].count) continue;
    double count = 0;
    for (const std::vector<Estimate>& stratum : own) count += stratum[m].mean.value_or(0);
    measures[m].mean = count;
  }
  const Estimate hourly = blend(own, watched_s, "mistake_rate_per_hour");
  const double at_once =
      seconds_watched(weighted_, row) / (scenario_.duration.seconds() * scenario_.replications);
  const Estimate recurrence = qos::reciprocal(qos::times(hourly, 1 / units::kSecondsPerHour));
  at("mistake_rate_per_hour") = hourly;
  at("false_alarms_per_node_month") = qos::times(hourly, units::kHoursPerMonth);
  at("false_alarms_per_cluster_week") = qos::times(hourly, units::kHoursPerWeek * at_once);
  at("mistakes_per_heartbeat") = blend(own, heartbeats, "mistakes_per_heartbeat");
  at("mistake_recurrence_mean_s") = recurrence;
  at("mistake_duration_mean_s") = blend(own, ended, "mistake_duration_mean_s");
  at("good_period_mean_s") = qos::times(recurrence, at("query_accuracy").mean.value_or(1));
}

// A watched node has only its own messages. A monitor has those of all nodes that they stand for.
void WorldMeasurer::scale_load(std::vector<Estimate>& measures) const {
  if (tally_->messages == 0) return;
  const NodeSample& sample = *scenario_.node_sample;
  const auto of_stratum = [&](std::size_t s) -> const qos::Tally& {
    return strata_.empty() ? *tally_ : strata_[s];
  };
  const auto in_fleet = [&](const auto& count) {
    double sum = 0;
    for (std::size_t s = 0; s < sample.strata.size(); ++s)
      sum += sample.strata[s].weight() * static_cast<double>(count(of_stratum(s)));
    return sum;
  };
  double busiest = 0;
  for (const NodeId node : scenario_.push.from) {
    const qos::Tally& own = of_stratum(sample.stratum_of[node.value]);
    busiest = std::max(busiest, static_cast<double>(own.node_messages[node.value]));
  }
  for (const NodeId node : scenario_.push.to) {
    busiest = std::max(
        busiest, in_fleet([&](const qos::Tally& part) { return part.node_messages[node.value]; }));
  }
  const auto scale = [&](std::string_view name, double fleet, std::int64_t counted) {
    Estimate& measure = measures[qos::measure_index(name)];
    measure = qos::times(measure, fleet / static_cast<double>(counted));
  };
  const double messages = in_fleet([](const qos::Tally& part) { return part.messages; });
  const std::int64_t most =
      *std::max_element(tally_->node_messages.begin(), tally_->node_messages.end());
  for (const char* name : {"messages_per_s", "bytes_per_s"})
    scale(name, messages, tally_->messages);
  for (const char* name : {"messages_per_s_busiest", "link_share"}) scale(name, busiest, most);
}

}  // namespace flatline::sweep
