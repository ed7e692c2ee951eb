// Adds up a trial by occurrence. The false-alarm rate of a setting is its rate under the frequent
// faults plus, for each rare fault, the occurrences a month times the false alarms per occurrence.

#include "tune/trials/trial_results.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <utility>

#include "flatline/qos/scaled.hpp"
#include "flatline/sim/knowledge.hpp"
#include "flatline/study/months.hpp"
#include "flatline/tune/judging.hpp"

namespace flatline::study {
namespace {

using qos::Estimate;

constexpr double kTooLate = 0.01;  // the share of a team's crashes that may go undetected

// The row of a cell that a target judges.
std::size_t judged_row(const std::vector<sim::JudgedRow>& rows, std::size_t cell,
                       const scenario::Target& target) {
  std::vector<std::string> states;
  std::vector<std::size_t> places;
  for (std::size_t r = 0; r < rows.size(); ++r) {
    if (rows[r].setting != cell) continue;
    states.emplace_back(name_of(rows[r].state));
    places.push_back(r);
  }
  if (const auto state = judged_state(target, states)) return places[*state];
  fail_without_state(target);
}

std::size_t first_cause() {
  static const std::size_t first =
      qos::measure_index("mistakes_by_" + std::string(qos::name_of(static_cast<qos::Cause>(0))));
  return first;
}

// Keeps the larger of each value, so that the result holds under both conditions.
void take_worst(Estimate& worst, const Estimate& other) {
  const auto larger = [](std::optional<double>& a, const std::optional<double>& b) {
    if (b && (!a || *b > *a)) a = b;
  };
  // Without an upper end under one condition, there is none under both.
  if (worst.hi && other.hi) {
    larger(worst.hi, other.hi);
  } else {
    worst.hi.reset();
  }
  larger(worst.lo, other.lo);
  larger(worst.mean, other.mean);
}

void take_worst(Sight& worst, const Sight& other) {
  take_worst(worst.detection_mean, other.detection_mean);
  take_worst(worst.detection_p99, other.detection_p99);
  take_worst(worst.monthly, other.monthly);
}

// The elasticity of the rate: by how many per cent it falls if detection takes 1 % longer.
double steepness_between(const Figures& a, const Figures& b) {
  constexpr double kLeast = 1, kMost = 8;
  if (!a.monthly.mean || !b.monthly.mean || !a.detection_p99.mean || !b.detection_p99.mean)
    return kMost;
  const double apart = std::log(*b.detection_p99.mean / *a.detection_p99.mean);
  const double rarer = std::log(*a.monthly.mean / *b.monthly.mean);
  return apart > 0 ? std::clamp(rarer / apart, kLeast, kMost) : kLeast;
}

}  // namespace

TrialResults::TrialResults(const TrialWorld& lasting, const qos::Tally& tally, Duration simulated,
                           std::vector<RarePart> rare, const TrialOptions& options)
    : lasting_(lasting),
      world_(lasting.world),
      simulated_(simulated),
      options_(options),
      tally_(tally),
      rare_(std::move(rare)),
      analytic_(world_.scenario),
      rows_(sweep::judged_rows(world_)),
      measures_(tally.rows.size()) {
  const qos::Measurer measurer(tally, sim::knowledge_of(world_.scenario));
  for (const sim::JudgedRow& row : rows_)
    measures_[row.tallied] = measurer.measure(row.tallied, simulated, world_.scenario.replications);
}

std::size_t TrialResults::row_that_counts(std::size_t cell) const {
  return row_in_state(cell, options_.state_of_rates());
}

std::size_t TrialResults::row_in_state(std::size_t cell, const std::string& state) const {
  const auto named = std::ranges::find(*options_.targets, state, &scenario::Target::state);
  scenario::Target target = named == options_.targets->end() ? scenario::Target{} : *named;
  target.state = state;
  return judged_row(rows_, cell, target);
}

Figures TrialResults::figures(std::size_t cell) const {
  const std::size_t counts = row_that_counts(cell);
  const std::vector<Estimate> main = row(counts);
  Figures out;
  const std::size_t timed = row_in_state(cell, options_.state);
  static_cast<Sight&>(out) = sight(timed == counts ? main : row(timed));
  out.monthly = sight(main).monthly;
  out.time_state = name_of(rows_[timed].state);
  out.rate_state = name_of(rows_[counts].state);
  for (const scenario::Target& target : *options_.targets) {
    const std::size_t judged = row_in_state(cell, options_.state_of(target));
    out.asked.push_back(measure_in(judged == counts ? main : row(judged), target.measure));
  }
  out.always_suspects = measure_in(main, "mistakes_per_heartbeat").mean.value_or(0) > kUseless ||
                        is_too_late(rows_[counts].tallied);
  for (std::size_t c = 0; c < qos::kCauses; ++c)
    out.by_cause[c] = std::llround(main[first_cause() + c].mean.value_or(0));
  for (std::size_t r = 0; r < rows_.size(); ++r) {
    const bool may_agree = options_.state.empty() && r != counts;
    if (rows_[r].setting == cell && may_agree && rows_[r].state == State::majority)
      out.majority = sight(row(r));
  }
  return out;
}

// Whether too many crashes in a team ended before anybody detected them. The detection times of the
// other crashes are then biased.
bool TrialResults::is_too_late(std::size_t row) const {
  if (!world_.scenario.team || options_.state.empty() || options_.rate_state) return false;
  qos::Wide crashes = 0, unseen = 0;
  for (std::size_t b = 0; b < tally_.of_nodes.size(); ++b) {
    crashes += tally_.of_nodes[b].span_ns;
    unseen += tally_.rows[row].batches[b].unseen_ns;
  }
  // Each run may end before its last crash is detected.
  const double cut_off = lasting_.has_one_crash ? 0 : world_.scenario.replications;
  return static_cast<double>(unseen) > kTooLate * static_cast<double>(crashes) + cut_off;
}

Sight TrialResults::sight(const std::vector<Estimate>& all) const {
  return {measure_in(all, "detection_time_mean_s"), measure_in(all, "detection_time_p99_s"),
          measure_in(all, "false_alarms_per_node_month")};
}

// How long nothing is heard of a node before it is suspected; nothing if no crash is detected.
std::optional<double> TrialResults::silence_of(const std::vector<Estimate>& all) const {
  const auto& detected = all[qos::measure_index("detection_time_mean_s")].mean;
  if (!detected) return std::nullopt;
  return *detected + world_.scenario.push.interval.seconds() / 2;
}

// An upper bound on the chance that one occurrence makes a false alarm; nothing if no formula
// applies. In a quiet team, a pause far shorter than the detection time makes none.
std::optional<double> TrialResults::chance_of(const TrialWorld& rare, double silence) const {
  constexpr double kLongBefore = 0.35;
  if (analytic_.is_silent() && rare.longest.seconds() < kLongBefore * silence) return 0;
  return analytic_.beside(silence, rare.longest.seconds());
}

bool TrialResults::may_err(const TrialWorld& rare) const {
  return std::any_of(rows_.begin(), rows_.end(), [&](const sim::JudgedRow& row) {
    return chance_of(rare, silence_of(measures_[row.tallied]).value_or(0)) != 0.0;
  });
}

// The first addend is the frequent part. One addend for each rare part follows.
std::vector<rare::Addend> TrialResults::parts_of_row(std::size_t tallied) const {
  const std::vector<Estimate>& frequent = measures_[tallied];
  Estimate monthly = frequent[qos::measure_index("false_alarms_per_node_month")];
  // If no alarm was simulated, a formula may give a tighter upper bound than the simulation.
  const auto bound = [](Estimate& none_seen, const std::optional<double>& most) {
    if (!none_seen.mean && most) none_seen.hi = std::min(none_seen.hi.value_or(*most), *most);
  };
  const double silence = silence_of(frequent).value_or(0);
  bound(monthly, analytic_.monthly(silence));
  std::vector<rare::Addend> parts{
      analytic_.is_silent() ? rare::Addend{} : rare::counted_addend(tally_, tallied, monthly)};
  for (const RarePart& part : rare_) {
    const TrialWorld& own = *part.own;
    rare::Addend& sum = parts.emplace_back(
        part.occurrences->addend(tallied, own.lasts.seconds(), own.monthly, own.is_shared));
    const auto chance = chance_of(own, silence);
    bound(sum.alarms, chance ? std::optional(*chance * own.monthly) : std::nullopt);
  }
  // A longer fault makes no fewer false alarms. So longer bands without any alarm tighten the bound
  // of a shorter band.
  double none = 0;
  for (std::size_t p = rare_.size(); p-- > 0;) {
    if (p + 1 < rare_.size() && rare_[p].own->kind != rare_[p + 1].own->kind) none = 0;
    Estimate& alarms = parts[p + 1].alarms;
    none = alarms.mean || !alarms.hi ? 0 : none + 1;
    if (none > 1) *alarms.hi /= none;
  }
  return parts;
}

// Adds the sampling error of the record. The record's length limits how well the rate of its faults
// is known, however many of them are simulated.
void TrialResults::add_record_uncertainty(std::vector<rare::Addend>& parts) const {
  if (!world_.scenario.evidence || rare_.empty()) return;
  const double months = world_.scenario.evidence->worth.seconds() / kMonth;
  double monthly = 0;
  for (std::size_t p = 1; p < parts.size(); ++p) monthly += parts[p].alarms.mean.value_or(0);
  const qos::Bounds known = qos::garwood(std::llround(monthly * months), months);
  rare::Addend doubt;
  if (monthly > 0)
    doubt.alarms = {0, std::min(0.0, known.lo - monthly), std::max(0.0, known.hi - monthly)};
  else
    doubt.alarms.hi = known.hi;
  parts.push_back(doubt);
}

// Scales only the faults whose lengths match the alarms that the user counted.
Estimate TrialResults::scale_counted_parts(const std::vector<rare::Addend>& parts) const {
  std::vector<rare::Addend> counted, others;
  for (std::size_t p = 0; p < parts.size(); ++p) {
    const bool is_other = p > 0 && p <= rare_.size() && !rare_[p - 1].own->is_as_counted;
    (is_other ? others : counted).push_back(parts[p]);
  }
  others.emplace_back().alarms = as_counted(rare::sum_of(counted).alarms, options_.troubles);
  return rare::sum_of(others).alarms;
}

std::vector<Estimate> TrialResults::row(std::size_t r) const {
  const std::size_t tallied = rows_[r].tallied;
  std::vector<Estimate> all = measures_[tallied];
  std::vector<rare::Addend> parts = parts_of_row(tallied);
  add_record_uncertainty(parts);
  const rare::Addend sum = rare::sum_of(parts);
  all[qos::measure_index("false_alarms_per_node_month")] =
      options_.troubles.more_often.empty() ? sum.alarms : scale_counted_parts(parts);
  const double caused = std::accumulate(sum.by_cause.begin(), sum.by_cause.end(), 0.0);
  for (std::size_t c = 0; c < qos::kCauses && caused > 0; ++c)
    all[first_cause() + c].mean = static_cast<double>(sum.seen) * sum.by_cause[c] / caused;
  return all;
}

std::vector<double> TrialResults::parts_wanted(std::size_t cell, double steepness) const {
  const std::size_t tallied = rows_[row_that_counts(cell)].tallied;
  const std::vector<rare::Addend> parts = parts_of_row(tallied);
  const double monthly = rare::sum_of(parts).alarms.mean.value_or(0);
  // A rate far from the limit needs less precision.
  constexpr double kOfDistance = 1.0 / 3;
  const double matters = options_.monthly;
  const double precision = options_.precision * steepness;
  const double wanted =
      matters > 0 ? std::max(precision * matters, kOfDistance * std::fabs(matters - monthly))
                  : std::max(precision * monthly, options_.rarest);
  std::vector<rare::PartUncertainty> doubts;
  for (std::size_t p = 0; p < parts.size(); ++p) {
    const Estimate& alarms = parts[p].alarms;
    const double mean = alarms.mean.value_or(0);
    const double done = p == 0 ? 1 : rare_[p - 1].occurrences->worlds();
    doubts.push_back(
        {done, cost_of_part(p), alarms.mean.has_value(), alarms.hi.value_or(mean) - mean});
  }
  std::vector<double> out = rare::worlds_wanted(doubts, wanted);
  for (std::size_t p = 0; p < parts.size(); ++p) out[p] = std::max(0.0, out[p] - doubts[p].worlds);
  return out;
}

std::vector<double> TrialResults::wanted_for(const SettingBatch& batch) const {
  std::vector<double> out(1 + rare_.size());
  std::vector<Figures> figures;
  for (std::size_t c = 0; c < batch.cells.size(); ++c) figures.push_back(this->figures(c));
  for (std::size_t c = 0; c < figures.size(); ++c) {
    constexpr double kUsual = 2;
    const auto beside = [&](std::size_t a, std::size_t b) {
      return a < figures.size() && b < figures.size() &&
             batch.origins[a].first == batch.origins[b].first;
    };
    const double before = beside(c - 1, c) ? steepness_between(figures[c - 1], figures[c]) : kUsual;
    const double after = beside(c, c + 1) ? steepness_between(figures[c], figures[c + 1]) : before;
    const std::vector<double> own = parts_wanted(c, std::min(before, after));
    for (std::size_t p = 0; p < out.size(); ++p) out[p] = std::max(out[p], own[p]);
  }
  if (lasting_.has_one_crash) {
    // Only a crash of the leader shows how soon it is replaced, so repeat until there are enough.
    constexpr double kMostAgain = 10;
    double seen = 0;
    for (const qos::CommonBatch& of_nodes : tally_.of_nodes)
      seen += static_cast<double>(of_nodes.span_ns);
    out.front() = std::min(kMostAgain, options_.crashes / std::max(1.0, seen) - 1);
    return out;
  }
  out.front() = std::min(
      out.front(), lasting_.most_times - simulated_.seconds() / world_.scenario.duration.seconds());
  return out;
}

double TrialResults::cost_of_part(std::size_t part) const {
  return part == 0 ? lasting_.cost() * world_.scenario.replications : rare_[part - 1].own->cost();
}

Estimate TrialResults::measure_in(const std::vector<Estimate>& all,
                                  std::string_view measure) const {
  if (!measure.starts_with("false_alarms")) return all[qos::measure_index(measure)];
  // Several hosts are one tally, which does not know how many they are.
  const double unit =
      measure == "false_alarms_per_cluster_week" ? options_.nodes / kWeeksOfMonth : 1;
  Estimate out = held_against_record(all);
  if (options_.troubles.more_often.empty()) out = as_counted(out, options_.troubles);
  return times(out, unit);
}

// False alarms per node and month. If the record has more silences of that length than its model
// makes, the record's count is used.
Estimate TrialResults::held_against_record(const std::vector<Estimate>& all) const {
  const Estimate& modelled = all[qos::measure_index("false_alarms_per_node_month")];
  const std::optional<double> silence = silence_of(all);
  if (options_.silences == nullptr || !silence) return modelled;
  const auto longer =
      std::partition_point(options_.silences->begin(), options_.silences->end(),
                           [&](const Duration& recorded) { return recorded.seconds() > *silence; });
  const std::int64_t count = longer - options_.silences->begin();
  const double months = options_.record_s / kMonth;
  const double monthly = static_cast<double>(count) / months;
  if (count == 0 || monthly <= modelled.mean.value_or(0)) return modelled;
  const qos::Bounds bounds = qos::garwood(count, months);
  return {monthly, bounds.lo, bounds.hi};
}

Estimate as_counted(Estimate alarms, const Frequency& by) {
  if (alarms.mean) *alarms.mean *= by.mean;
  if (alarms.lo) *alarms.lo *= by.lo;
  if (alarms.hi) *alarms.hi *= by.hi;
  return alarms;
}

void take_worst(Figures& worst, const Figures& other) {
  for (std::size_t t = 0; t < worst.asked.size(); ++t) take_worst(worst.asked[t], other.asked[t]);
  take_worst(static_cast<Sight&>(worst), static_cast<const Sight&>(other));
  if (worst.counted_because.empty()) worst.counted_because = other.counted_because;
  if (worst.tripped_by.empty()) worst.tripped_by = other.tripped_by;
  worst.always_suspects = worst.always_suspects || other.always_suspects;
  for (std::size_t c = 0; c < qos::kCauses; ++c) worst.by_cause[c] += other.by_cause[c];
  if (worst.majority && other.majority) take_worst(*worst.majority, *other.majority);
}

}  // namespace flatline::study
