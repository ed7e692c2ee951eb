// Chooses the length of a cluster's past from how long its leaders stay.
#include "rare/teams/team_past.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>

namespace flatline::rare {
namespace {

// After three terms, about 5 % of the influence of the first leader is left.
constexpr double kTerms = 3;

}  // namespace

// A band that changes the team only by rare coincidence would crowd the others out of the past. One
// that has changed it stays: a bad member may end few terms only because it has lost the lead.
void TeamPast::learn(const TrialYields& yields) {
  constexpr double kRare = 0.01;
  for (const TrialYields::Trial& trial : yields.trials) {
    if (!trial.band || !trial.is_alone || !team_.has_past()) continue;
    Band& band = bands_[*trial.band];
    band.trials += 1;
    // No verdict shows that a client has moved to another server, but a false alarm comes with it.
    const bool has_alarms = !trial.alarms.empty() && !team_.has_leader();
    band.changes += trial.changes_leader || has_alarms ? 1 : 0;
    band.lasts = band.lasts || band.changes > kRare * band.trials;
  }
}

void TeamPast::begin(double budget_s) {
  // A rate within 25 % needs about so many independent clusters, with their trials and twins.
  constexpr double kClusters = 150;
  longest_past_s_ = budget_s / kClusters;
}

Life TeamPast::past() const {
  Life life;
  double faults = 0, changes = 0, busy = 0;  // in a second
  for (std::size_t b = 0; b < bands_.size() && longest_past_s_ > 0; ++b) {
    const double rate =
        life.lasting.emplace_back(bands_[b].lasts ? faults_.bands()[b].per_second : 0);
    if (rate == 0) continue;
    faults += rate;
    changes += rate * bands_[b].changes / bands_[b].trials;
    busy += rate * (faults_.span_of(b, faults_.calm()) + faults_.calm()).seconds();
  }
  if (faults > 0)
    life.past = static_cast<std::size_t>(
        std::ceil(faults * std::min(kTerms / changes, longest_past_s_ / busy)));
  return life;
}

Life TeamPast::life_for(std::size_t band) const {
  constexpr double kFewChanges = 0.3, kFewestTrials = 16;
  Life life = past();
  life.band = band;
  life.is_alone = team_.has_past() && longest_past_s_ == 0 && !faults_.bands()[band].is_brief;
  if (longest_past_s_ == 0) return life;
  const auto past = static_cast<double>(life.past);
  const double rate = life.lasting[band],
               all = std::accumulate(life.lasting.begin(), life.lasting.end(), 0.0);
  const double affordable =
      kTerms * longest_past_s_ /
      (faults_.span_of(
           band, faults_.fault_of(band).is_crash() ? faults_.steady_crash() : faults_.longest()) +
       faults_.calm())
          .seconds();
  // A band that is frequent among the others needs no forcing.
  life.is_natural = rate * past > all;
  double trials = life.is_natural ? std::min(kTerms * past, affordable * all / rate)
                                  : std::min(past + kFewestTrials, affordable);
  if (const Band& own = bands_[band]; !life.is_natural && own.changes > 0)
    trials = std::min(trials, kFewChanges * own.trials / own.changes);
  life.trials = static_cast<std::size_t>(std::max(1.0, trials));
  return life;
}

}  // namespace flatline::rare
