#include "fit/loss.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <utility>

#include "base/portable.hpp"
#include "fit/loss_chain.hpp"
#include "fit/maximise.hpp"
#include "fit/rounded_bounds.hpp"

namespace flatline::fit {
namespace {

constexpr std::int64_t kLeastLost = 10;
constexpr double kNormal95 = 1.959963984540054;
constexpr double kLongest = 1e9;    // Seconds: no sojourn is longer.
constexpr double kShortest = 1e-3;  // Intervals: shorter sojourns are independent loss.
constexpr double kFarLogit = 30;
// An event of which none was seen has its 95 % bound where seeing none has 5 %: ln 20 below.
constexpr double kEdgeDrop = 2.995732273553991;
// A loss probability leaves its edge if twice the likelihood gains more: 5 % of the records whose
// law is at the edge do (half of chi-square with one degree of freedom; Self and Liang 1987, JASA
// 82).
constexpr double kOffEdge = 2.705543454095404;
constexpr double kInfinity = std::numeric_limits<double>::infinity();

double logit(double p) {
  return portable::log(p / (1 - p));
}
double expit(double x) {
  return 1 / (1 + portable::exp(-x));
}

/// Variables of a climb: the logarithms of both sojourns, then the loss probabilities on the logit
/// scale, whose ends are 0 and 1.
BurstParameters unpack(const Eigen::VectorXd& at) {
  const auto share = [](double x) { return std::abs(x) < kFarLogit ? expit(x) : x < 0 ? 0. : 1.; };
  return {portable::exp(at[0]), portable::exp(at[1]), share(at[2]), share(at[3])};
}

Eigen::VectorXd pack(const BurstParameters& law) {
  const auto place = [](double p) { return std::clamp(logit(p), -kFarLogit, kFarLogit); };
  return Eigen::Vector4d(portable::log(law.good_s), portable::log(law.bad_s), place(law.loss_good),
                         place(law.loss_bad));
}

/// Twice the likelihood, what each free variable must bring taken off.
double merit(const Top& model, double price) {
  const auto free = std::count(model.fixed.begin(), model.fixed.end(), false);
  return 2 * model.value - price * static_cast<double>(free);
}

Hill hill_of(const LossRecord& record) {
  const double shortest = portable::log(kShortest * record.interval_s());
  const double longest = portable::log(kLongest);
  const auto height = [&record](const Eigen::VectorXd& at) {
    const BurstParameters law = unpack(at);
    // Which state is called bad is a matter of names.
    return law.loss_good > law.loss_bad ? -kInfinity : record.log_likelihood(law);
  };
  return {height, Eigen::Vector4d(shortest, shortest, -kFarLogit, -kFarLogit),
          Eigen::Vector4d(longest, longest, kFarLogit, kFarLogit)};
}

/// Laws to start from: losses with at most `reach` delivered heartbeats between them make one bad
/// sojourn; those that stay alone are losses of the good state. With reach 0 it is Gilbert's
/// closed form.
std::vector<BurstParameters> starts_of(std::span<const Fate> fates, double interval_s) {
  std::vector<std::int64_t> lost;
  for (const Fate& fate : fates) {
    if (fate.lost) lost.push_back(fate.slot);
  }
  const auto places = static_cast<double>(fates.back().slot - fates.front().slot + 1);
  std::vector<BurstParameters> starts;
  const auto add = [&](double bursts, double span, double inside, double alone) {
    BurstParameters law;
    law.bad_s = std::max(0.5, span / bursts) * interval_s;
    law.good_s = std::max(0.5, (places - span) / bursts) * interval_s;
    law.loss_bad = std::clamp(inside / span, 1e-6, 1 - 1e-3);
    law.loss_good = std::clamp(alone / std::max(1.0, places - span), 1e-7, 0.5);
    starts.push_back(law);
  };
  for (const std::int64_t reach : {0, 1, 3, 10, 30, 100, 300, 1000}) {
    double bursts = 0, span = 0, inside = 0, alone = 0;
    for (std::size_t i = 0; i < lost.size();) {
      std::size_t end = i + 1;
      while (end < lost.size() && lost[end] - lost[end - 1] <= reach + 1) ++end;
      if (end - i == 1) {
        ++alone;
      } else {
        ++bursts;
        span += static_cast<double>(lost[end - 1] - lost[i] + 1);
        inside += static_cast<double>(end - i);
      }
      i = end;
    }
    if (bursts > 0) add(bursts, span, inside, alone);
    if (reach == 0) add(bursts + alone, inside + alone, inside + alone, 0);
  }
  return starts;
}

/// All four models, each loss probability free or at its edge: good first, then bad. Those that
/// exclude the record have the value -infinity.
struct Models {
  Top fitted[2][2];
};

Models climb_all(const Hill& hill, std::vector<BurstParameters> starts) {
  Models models;
  for (const auto& [good, bad] : {std::pair(0, 0), {1, 0}, {0, 1}, {1, 1}}) {
    Eigen::VectorXd start;
    double most = -kInfinity;
    for (BurstParameters from : starts) {
      if (good == 0) from.loss_good = 0;
      if (bad == 0) from.loss_bad = 1;
      const double value = hill.height(pack(from));
      if (value <= most) continue;
      most = value;
      start = pack(from);
    }
    Top& model = models.fitted[good][bad];
    model.value = most;
    if (!std::isfinite(most)) continue;
    model = maximise(hill, {start}, {false, false, good == 0, bad == 0});
    // A larger model starts no worse than the smaller ones ended.
    BurstParameters law = unpack(model.at);
    law.loss_good = std::max(law.loss_good, 1e-7);
    law.loss_bad = std::min(law.loss_bad, 1 - 1e-3);
    starts.push_back(law);
  }
  return models;
}

Parameter bounded(std::string name, bool is_duration, double at, double error) {
  const auto value = [&](double x) { return is_duration ? portable::exp(x) : expit(x); };
  if (std::isfinite(error)) {
    return {std::move(name), is_duration, value(at), value(at - kNormal95 * error),
            value(at + kNormal95 * error)};
  }
  return {std::move(name), is_duration, value(at), 0, is_duration ? kInfinity : 1.0};
}

/// Makes the intervals of both sojourns hold those of a law that the record allows too.
void widen_sojourns(std::vector<Parameter>& parameters, const BurstParameters& law) {
  for (const auto& [i, sojourn] : {std::pair(0U, law.good_s), {1U, law.bad_s}}) {
    parameters[i].lo = std::min(parameters[i].lo, sojourn);
    parameters[i].hi = std::max(parameters[i].hi, sojourn);
  }
}

std::vector<Parameter> parameters_of(const Hill& hill, const Models& models, const Top& model,
                                     bool chosen) {
  const std::vector<double> error = standard_errors(hill, model);
  const Eigen::VectorXd& at = model.at;
  std::vector<Parameter> parameters{
      bounded("good_mean", true, at[0], error[0]), bounded("bad_mean", true, at[1], error[1]),
      bounded("loss_good", false, at[2], error[2]), bounded("loss_bad", false, at[3], error[3])};
  // How far from its edge a held loss probability may be: where the likelihood, all else fitted
  // anew, has fallen by kEdgeDrop from its top.
  for (const std::size_t i : {std::size_t{2}, std::size_t{3}}) {
    if (!model.fixed[i]) continue;
    const bool good = i == 2;
    Parameter& held = parameters[i];
    held.value = good ? 0 : 1;
    held.lo = 0;
    held.hi = 1;
    if (!chosen) continue;  // Not worth the time: the law is not the one to use.
    const Top& freed =
        good ? models.fitted[1][model.fixed[3] ? 0 : 1] : models.fitted[model.fixed[2] ? 0 : 1][1];
    Top top = model;
    top.value = std::max(top.value, freed.value);
    const BurstParameters end =
        unpack(profile_end(hill, top, static_cast<Eigen::Index>(i), good, 2 * kEdgeDrop));
    (good ? held.hi : held.lo) = good ? end.loss_good : end.loss_bad;
    // The errors of the sojourns take the edge for certain. If a bad state lets some heartbeats
    // pass, several short runs of losses are one longer sojourn.
    widen_sojourns(parameters, end);
    if (!(freed.value > model.value)) continue;
    for (const Eigen::Index sojourn : {0, 1}) {
      for (const bool up : {false, true}) {
        const Eigen::VectorXd far = profile_end(hill, freed, sojourn, up, kNormal95 * kNormal95);
        widen_sojourns(parameters, unpack(far));
      }
    }
  }
  return parameters;
}

Duration in_seconds(double s) {
  return {std::max<std::int64_t>(1, std::llround(std::min(s, kLongest) * 1e9))};
}

/// The loss ratio and its interval, the heartbeats telling no more than one in `clustering`
/// independent ones.
Parameter ratio_of(double lost, double sent, double clustering) {
  const qos::Bounds bounds =
      rounded_bounds(qos::clopper_pearson(lost / clustering, sent / clustering));
  return {"loss", false, lost / sent, bounds.lo, bounds.hi};
}

/// Variance of the number of losses over that of independent ones: the fates of heartbeats that are
/// i places apart have the covariance s exp(-i r), which adds up over all i.
double clustering_of(const BurstParameters& law, double interval_s) {
  const double bad = law.bad_s / (law.good_s + law.bad_s);
  const double p = bad * law.loss_bad + (1 - bad) * law.loss_good;
  const double contrast = law.loss_bad - law.loss_good;
  const double covariance = bad * (1 - bad) * contrast * contrast;
  const double ahead = 1 / portable::expm1((1 / law.good_s + 1 / law.bad_s) * interval_s);
  return 1 + 2 * covariance / (p * (1 - p)) * ahead;
}

}  // namespace

LossFit fit_loss(std::span<const Fate> fates, Duration interval) {
  const LossRecord record(fates, interval);
  LossFit fit;
  fit.sent = record.sent();
  fit.lost = record.lost();
  const auto n = static_cast<double>(fit.sent);
  const auto k = static_cast<double>(fit.lost);
  const double p = k / n;
  fit.probability = ratio_of(k, n, 1);
  if (fit.lost == 0 || fit.lost == fit.sent) return fit;
  fit.bernoulli_likelihood = k * portable::log(p) + (n - k) * portable::log1p(-p);

  const BurstParameters independent{kLongest, kLongest, p, p};
  std::optional<BurstParameters> bursts;
  if (fit.lost >= kLeastLost) {
    const Hill hill = hill_of(record);
    const Models models = climb_all(hill, starts_of(fates, record.interval_s()));
    const Top* best = &models.fitted[0][0];
    for (const auto& [good, bad] : {std::pair(0, 1), {1, 0}, {1, 1}}) {
      const Top& other = models.fitted[good][bad];
      if (merit(other, kOffEdge) > merit(*best, kOffEdge)) best = &other;
    }
    if (std::isfinite(best->value)) {
      bursts = unpack(best->at);
      const double price = portable::log(n);  // Schwarz
      fit.choose_bursts = merit(*best, price) > 2 * fit.bernoulli_likelihood - price;
      fit.bursts = {{in_seconds(bursts->good_s), in_seconds(bursts->bad_s), bursts->loss_good,
                     bursts->loss_bad},
                    parameters_of(hill, models, *best, fit.choose_bursts),
                    best->value};
      if (fit.choose_bursts)
        fit.probability = ratio_of(k, n, clustering_of(*bursts, record.interval_s()));
    }
  }
  if (!fit.choose_bursts) bursts.reset();
  fit.burst_p_value = compare_runs(record, true, independent, bursts, fit.burst_lengths);
  fit.gap_p_value = compare_runs(record, false, independent, bursts, fit.gap_lengths);
  return fit;
}

}  // namespace flatline::fit
