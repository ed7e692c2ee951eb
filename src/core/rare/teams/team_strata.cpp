// Adds the strata of a team's estimate up to a rate. A stratum without a false alarm in n trials
// still raises the upper bound, by at most 3 / n of what an alarm in every trial would add.
#include "rare/teams/team_strata.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <utility>

#include "rare/rate_estimator.hpp"

namespace flatline::rare {
namespace {

using Sums = TeamStratum::Sums;

constexpr double kUnseen = 3;  // the upper 95 % bound of a Poisson count of 0
// A mean of this many equal terms is trusted. With fewer terms, a heavier one may be missing.
constexpr double kTrusted = 10;

// One more term of the usual size keeps a few equal terms from looking exact.
double variance_of_mean(const TeamStratum& stratum, const Sums& own) {
  if (own.hits == 0) return 0;
  const double spread = std::max(0.0, own.squares - own.sum * own.sum / stratum.trials);
  const double each = stratum.scale / stratum.trials;
  return (spread + own.squares / own.hits) * each * each;
}

class RowSum {
 public:
  RowSum(const TeamStrata& strata, std::size_t row, double at_once)
      : strata_(strata),
        all_(strata.all),
        row_(row),
        at_once_(at_once),
        variances_(all_.size()),
        unseen_(all_.size()),
        weights_(all_.size()) {}

  // Counting and forcing estimate the same rate. The count wins where it is the more precise one,
  // and where it shows more than the forced trials allow.
  void add_calm(std::size_t first_row, bool is_quiet) {
    const TeamStratum &counted = all_[TeamStrata::kCounted], &forced = all_[TeamStrata::kForced];
    const Sums& count = counted.rows[row_];
    double hidden = count.hits > 0 || is_quiet
                        ? 0
                        : kUnseen * counted.scale * strata_.calm_weight * at_once_ / counted.trials;
    std::size_t taken = TeamStrata::kCounted;
    if (forced.trials > 0 && forced.rows[first_row].peaks > 0) {
      const Sums &own = forced.rows[row_], &first = forced.rows[first_row];
      const double mean = own.sum / forced.trials, variance = variance_of_mean(forced, own);
      const double heavier =
          mean * mean > kTrusted * variance
              ? 0
              : kUnseen * at_once_ * first.peak_squares / first.peaks / forced.trials;
      const double of_count = count.sum * counted.scale / counted.trials;
      const double noise = variance_of_mean(counted, count);
      const bool is_better =
          count.hits >= kTrusted &&
          noise * counted.work < (2 * variance + heavier * heavier) * forced.work;
      const bool is_more = count.hits > 0 && of_count * count.hits / (count.hits + kTrusted) >
                                                 mean + 2 * std::sqrt(variance) + heavier;
      // Counting gets no trials while forcing is used, so its variance is predicted from the mean.
      const double foreseen = mean * at_once_ * counted.work * counted.scale / counted.trials;
      wants_count_ = count.hits < kTrusted && foreseen < 2 * variance * forced.work;
      if (!is_better && !is_more) {
        taken = TeamStrata::kForced;
        // A count without any false alarm bounds the rate too. Where suspicions are frequent, it
        // does so for less work.
        const bool bounds = count.hits == 0 && hidden > 0;
        wants_count_ = wants_count_ || (bounds && hidden * counted.work < heavier * forced.work &&
                                        hidden * hidden > 8 * variance);
        hidden = bounds ? std::min(hidden, heavier) : heavier;
      }
    } else if (forced.trials > 0 && forced.work < counted.work) {
      unseen_[TeamStrata::kForced] = std::exchange(hidden, 0);  // It may yet force a suspicion.
    }
    add_seen(taken);
    // Likelihood ratios are skewed, so a sample of them mostly shows too little of their variance.
    if (taken == TeamStrata::kForced) variances_[taken] *= 2;
    unseen_[taken] += hidden;
    of_calm_ = mean_;
    is_forced_ = taken == TeamStrata::kForced;
  }

  // The bands [first, end) of one fault, from the longest down.
  void add_bands(std::size_t first, std::size_t end) {
    constexpr double kFall = 3;
    std::size_t shortest_seen = first;
    while (shortest_seen < end && all_[shortest_seen].rows[row_].hits == 0) ++shortest_seen;
    double chance = 1, harmless_trials = 0, size = at_once_;
    std::size_t bounding = end - 1;
    for (std::size_t b = end; b-- > first;) {
      const TeamStratum& band = all_[b];
      const double weight = band.trials > 0 ? band.most_weights / band.trials : 1;
      if (const Sums& own = band.rows[row_]; own.hits > 0) {
        add_seen(b);
        unseen_[b] += band.scale * kUnseen / band.trials * (weight - 1) * at_once_;
        size = std::sqrt(own.squares / own.hits);
        chance = 1;
        harmless_trials = 0;
        continue;
      }
      harmless_trials += band.trials;
      if (band.trials > 0 && (shortest_seen == end ? band.is_brief : b < shortest_seen))
        chance /= kFall;
      if (harmless_trials == band.trials || kUnseen < chance * harmless_trials) bounding = b;
      if (harmless_trials > 0) chance = std::min(chance, kUnseen / harmless_trials);
      const double seen = shortest_seen == end ? std::min(chance, band.judged_share) : chance;
      unseen_[bounding] += band.scale * seen * size * weight;
    }
  }

  [[nodiscard]] TeamRate total() const {
    constexpr double kSquaredDeviations = 4;  // of an interval
    TeamRate out;
    double hidden = 0, most = 0, most_seen = 0;
    for (std::size_t s = 0; s < all_.size(); ++s) {
      const double square = unseen_[s] * unseen_[s];
      hidden += square;
      const bool is_for_count = s == TeamStrata::kForced && wants_count_;
      const double work = all_[s].work + (is_for_count ? all_[TeamStrata::kCounted].work : 0);
      const double gain = (kSquaredDeviations * variances_[s] + square) / (work + 1);
      if (gain > most) out.least_known = s;
      most = std::max(most, gain);
      if (variances_[s] / (work + 1) > most_seen) out.least_precise = s;
      most_seen = std::max(most_seen, variances_[s] / (work + 1));
    }
    if (wants_count_ && out.least_known == TeamStrata::kForced)
      out.least_known = TeamStrata::kCounted;
    const double variance = std::max(std::accumulate(variances_.begin(), variances_.end(), 0.0),
                                     variance_between_clusters());
    qos::Estimate& rate = out.rate.monthly;
    if (mean_ <= 0) {
      rate.hi = std::sqrt(hidden + kSquaredDeviations * variance);
      return out;
    }
    rate = interval_around(mean_, variance);
    rate.hi = mean_ + std::sqrt(hidden + (*rate.hi - mean_) * (*rate.hi - mean_));
    out.is_only_bound = std::sqrt(hidden) > kMostUnseen * mean_;
    out.calm_share = std::min(1.0, of_calm_ / mean_);
    out.is_forced = is_forced_;
    out.lasting_share = std::clamp(lasting_ / mean_, 0.0, 1.0);
    double caused = 0;
    for (const double part : by_cause_) caused += std::max(0.0, part);
    for (std::size_t c = 0; c < qos::kCauses; ++c)
      out.rate.shares[c] = std::max(0.0, by_cause_[c]) / caused;
    return out;
  }

 private:
  void add_seen(std::size_t s) {
    const TeamStratum& stratum = all_[s];
    const Sums& own = stratum.rows[row_];
    mean_ += own.sum * stratum.scale / stratum.trials;
    weights_[s] = stratum.scale / stratum.trials;
    lasting_ += own.lasting * weights_[s];
    variances_[s] = variance_of_mean(stratum, own);
    for (std::size_t c = 0; c < qos::kCauses; ++c)
      by_cause_[c] += own.by_cause[c] * stratum.scale / stratum.trials;
  }

  // The sum of the squares by which the clusters move the mean.
  [[nodiscard]] double variance_between_clusters() const {
    std::vector<double> moves(strata_.clusters);
    for (const auto& [cluster, s, trials] : strata_.trials)
      moves[cluster] -= weights_[s] * trials * all_[s].rows[row_].sum / all_[s].trials;
    for (const auto& [cluster, s, sum] : strata_.alarms[row_]) moves[cluster] += weights_[s] * sum;
    return std::inner_product(moves.begin(), moves.end(), moves.begin(), 0.0);
  }

  const TeamStrata& strata_;
  const std::vector<TeamStratum>& all_;
  std::size_t row_;
  double at_once_, mean_ = 0, of_calm_ = 0, lasting_ = 0;
  bool wants_count_ = false, is_forced_ = false;
  std::vector<double> variances_, unseen_, weights_;  // by stratum
  std::array<double, qos::kCauses> by_cause_{};
};

}  // namespace

void TeamStrata::add(const TrialYields& yields, std::size_t stratum) {
  // A cluster with a single trial adds nothing to the variance of its stratum.
  const bool is_shared = yields.trials.size() > 1;
  const auto note = [&](std::vector<Part>& parts, std::size_t s, double sum) {
    if (!is_shared) return;
    if (parts.empty() || parts.back().cluster != clusters || parts.back().stratum != s)
      parts.push_back({clusters, s, 0});
    parts.back().sum += sum;
  };
  for (const TrialYields::Trial& trial : yields.trials) {
    const std::size_t s = trial.band ? kFirstBand + *trial.band : stratum;
    std::vector<Sums>& rows = all[s].rows;
    all[s].trials += 1;
    all[s].most_weights += trial.most_weight;
    all[s].work += yields.work / static_cast<double>(yields.trials.size());
    note(trials, s, 1);
    std::vector<double> sums(trial.alarms.empty() ? 0 : rows.size()), peaks(sums.size());
    for (const auto& [row, cause, weight, lasts] : trial.alarms) {
      sums[row] += weight;
      peaks[row] = std::max(peaks[row], weight);
      rows[row].by_cause[static_cast<std::size_t>(cause)] += weight;
      rows[row].lasting += lasts ? weight : 0;
    }
    for (std::size_t row = 0; row < sums.size(); ++row) {
      Sums& own = rows[row];
      own.sum += sums[row];
      own.squares += sums[row] * sums[row];
      own.hits += sums[row] != 0 ? 1 : 0;
      own.peaks += peaks[row];
      own.peak_squares += peaks[row] * peaks[row];
      if (sums[row] != 0) note(alarms[row], s, sums[row]);
    }
  }
  clusters += is_shared ? 1 : 0;
}

TeamRate rate_of_row(const TeamStrata& strata, std::size_t row, std::size_t first_row,
                     double at_once) {
  RowSum sum(strata, row, at_once);
  sum.add_calm(first_row, strata.is_quiet);
  const std::vector<TeamStratum>& all = strata.all;
  for (std::size_t first = TeamStrata::kFirstBand, end = first; first < all.size(); first = end) {
    while (end < all.size() && all[end].fault == all[first].fault) ++end;
    sum.add_bands(first, end);
  }
  return sum.total();
}

}  // namespace flatline::rare
