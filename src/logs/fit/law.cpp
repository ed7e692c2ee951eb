#include "fit/law.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "base/portable.hpp"
#include "fit/cells.hpp"
#include "fit/law_model.hpp"
#include "flatline/base/check.hpp"

namespace flatline::fit {
namespace {

using Eigen::Index;
using random::Distribution;
using random::Family;

constexpr Family kAll[] = {Family::uniform, Family::exponential, Family::normal, Family::lognormal,
                           Family::gamma,   Family::weibull,     Family::pareto};

/// A number of a law by the scenario's name.
struct Key {
  const char* name;
  bool is_duration;
  double RealLaw::*number;
};

std::vector<Key> keys_of(Family family, bool with_plus) {
  std::vector<Key> keys;
  switch (family) {
    case Family::uniform:
      return {{"lower", true, &RealLaw::a}, {"upper", true, &RealLaw::b}};
    case Family::normal:
      return {{"mean", true, &RealLaw::a}, {"deviation", true, &RealLaw::b}};
    case Family::exponential:
      keys = {{"mean", true, &RealLaw::a}};
      break;
    case Family::lognormal:
      keys = {{"median", true, &RealLaw::a}, {"sigma", false, &RealLaw::b}};
      break;
    default:
      keys = {{"scale", true, &RealLaw::a}, {"shape", false, &RealLaw::b}};
  }
  if (with_plus) keys.push_back({"plus", true, &RealLaw::plus});
  return keys;
}

// Whole nanoseconds, where random::compile accepts the law (its limits are those of the header).
std::optional<Distribution> as_scenario(const RealLaw& law, std::int64_t least) {
  const auto longest = static_cast<double>(kLongestTime.ns);
  if (!(law.a + law.plus < longest) || !(law.b < longest)) return std::nullopt;
  Distribution out;
  out.family = law.family;
  out.value = {std::llround(law.a)};
  // A law that begins above the least recorded value would call it impossible.
  out.plus = {std::clamp<std::int64_t>(std::llround(law.plus), 0, least)};
  if (law.family == Family::uniform) {
    out.second = {std::llround(law.b)};
    return out.second > out.value ? std::optional(out) : std::nullopt;
  }
  if (law.family == Family::normal) {
    out.second = {std::llround(law.b)};
  } else {
    out.shape = law.b;
  }
  if ((law.family == Family::normal ? out.second : out.value).ns < 1) return std::nullopt;
  // The sampler's tables end at probability 2^-56.
  const double farthest = LawFunctions(out).quantile(std::ldexp(1.0, -56), true);
  if (!(farthest < longest * (1 - 1e-9))) return std::nullopt;
  return out;
}

// How far twice the log-likelihood falls to the ends of a 95 % interval.
//
// Regular parameters: 3.84, the 95 % point of chi squared with one degree of freedom (Wilks 1938).
// An end of a law's range where the density does not vanish is not regular: with n values, the
// distance from the end to the first value, in mean spacings, is t, exponential with mean 1, and
// the profile likelihood of cells is ln t - t up to a constant. Twice its loss, 2 (t - 1 - ln t),
// stays below 4.41 with probability 95 %. It is exact for the least value of a shifted exponential
// (Lawless, Statistical Models and Methods for Lifetime Data, 2003, section 4.3, has the same
// pivot), pareto's scale and uniform's ends.
//
// Between these cases (Smith 1985, Biometrika 72, 67-90) the least value of gamma and weibull of
// shapes 0.8 to 2 has 4.41 as well. Below, at the pole of the density, 3.84 is enough: the
// statistic is smaller there. The tests measure the coverage.
double loss_of(const LawModel& model, const Top& top, Index i) {
  const RealLaw law = model.law(top.at);
  const bool has_pole =
      (law.family == Family::gamma || law.family == Family::weibull) && law.b < 0.8;
  return model.is_abrupt(i, top.at) && !has_pole ? 4.41 : 3.841;
}

// Every number with its least and largest value where the likelihood has fallen so far along one of
// the coordinates, all others at their best.
std::vector<Parameter> parameters_of(const LawModel& model, const Top& top, const Distribution& law,
                                     bool with_plus) {
  std::vector<RealLaw> ends{real_law(law)};
  for (Index i = 0; i < top.at.size(); ++i) {
    if (top.fixed[static_cast<std::size_t>(i)]) continue;
    for (const bool up : {false, true}) {
      ends.push_back(model.law(profile_end(model, top, i, up, loss_of(model, top, i))));
    }
  }
  std::vector<Parameter> out;
  for (const Key& key : keys_of(law.family, with_plus)) {
    const double unit = key.is_duration ? 1e-9 : 1;
    const auto [least, most] = std::minmax_element(
        ends.begin(), ends.end(),
        [&](const RealLaw& x, const RealLaw& y) { return x.*key.number < y.*key.number; });
    out.push_back({key.name, key.is_duration, unit * (ends.front().*key.number),
                   unit * ((*least).*key.number), unit * ((*most).*key.number)});
  }
  return out;
}

// What Pearson's test pays for: parameters known to 1 / sqrt(n). An end known to 1 / n fits no
// cell, and neither does a parameter at its bound.
int regular_count(const LawModel& model, const Top& top) {
  int count = 0;
  for (Index i = 0; i < top.at.size(); ++i) {
    const bool held = top.fixed[static_cast<std::size_t>(i)] || top.at[i] >= model.largest[i] ||
                      top.at[i] <= model.least[i];
    if (!held && !model.is_abrupt(i, top.at)) ++count;
  }
  return count;
}

std::optional<LawFit> fit_family(Family family, const Cells& cells,
                                 std::span<const std::int64_t> sorted_ns,
                                 const LawOptions& options) {
  // Two values do not tell where a range ends.
  if (family == Family::uniform && cells.bounds.size() < 3) return std::nullopt;
  const LawModel rough(family, cells);
  std::vector<bool> fixed(static_cast<std::size_t>(rough.least.size()), false);
  // Values of 0 leave no room below them.
  const bool room = options.with_plus && sorted_ns.front() > 0;
  if (rough.plus() >= 0) fixed[static_cast<std::size_t>(rough.plus())] = !room;
  Top top = maximise(rough, rough.starts(room), fixed);
  if (!std::isfinite(top.value)) return std::nullopt;
  const Cells smooth_cells = for_smooth_beginning(cells);
  const LawModel smooth(family, smooth_cells);
  const bool is_smooth = room && begins_smoothly(rough.law(top.at));
  if (is_smooth) top = maximise(smooth, {top.at}, fixed);
  const LawModel& model = is_smooth ? smooth : rough;
  const auto law = as_scenario(model.law(top.at), sorted_ns.front());
  if (!law) return std::nullopt;
  LawFit fit;
  fit.law = *law;
  fit.parameters = parameters_of(model, top, *law, options.with_plus);
  // One likelihood for all families, whatever cells served the fit.
  fit.log_likelihood = rough.height(top.at);
  fit.bic = static_cast<double>(fit.parameters.size()) *
                portable::log(options.information * static_cast<double>(sorted_ns.size())) -
            2 * fit.log_likelihood;
  fit.goodness = goodness_of(*law, sorted_ns, regular_count(model, top), options.information);
  return fit;
}

LawFit constant_fit(std::span<const std::int64_t> sorted_ns) {
  const std::int64_t value = sorted_ns[sorted_ns.size() / 2];
  LawFit fit;
  fit.law = Distribution::constant({value});
  fit.parameters = {{"value", true, fit.law.value.seconds(), Duration{sorted_ns.front()}.seconds(),
                     Duration{sorted_ns.back()}.seconds()}};
  fit.bic = portable::log(static_cast<double>(sorted_ns.size()));
  fit.goodness = goodness_of(fit.law, sorted_ns, 0);
  return fit;
}

}  // namespace

std::vector<LawFit> fit_laws(std::span<const std::int64_t> sorted_ns, const LawOptions& options) {
  FLATLINE_CHECK(sorted_ns.size() >= kLeastValues, "enough values");
  FLATLINE_CHECK(std::is_sorted(sorted_ns.begin(), sorted_ns.end()), "ascending values");
  FLATLINE_CHECK(sorted_ns.front() >= 0 && sorted_ns.back() <= kLongestTime.ns, "times in range");
  if (sorted_ns.front() == sorted_ns.back()) return {constant_fit(sorted_ns)};
  const Cells cells = cells_of(sorted_ns, options.information);
  std::vector<Family> families = options.families;
  if (families.empty()) families.assign(std::begin(kAll), std::end(kAll));
  std::vector<LawFit> fits;
  for (const Family family : families) {
    FLATLINE_CHECK(std::find(std::begin(kAll), std::end(kAll), family) != std::end(kAll),
                   "a family that can be fitted");
    if (auto fit = fit_family(family, cells, sorted_ns, options)) {
      fits.push_back(*std::move(fit));
    }
  }
  std::stable_sort(fits.begin(), fits.end(),
                   [](const LawFit& x, const LawFit& y) { return x.bic < y.bic; });
  if (fits.empty() && options.families.empty()) fits.push_back(constant_fit(sorted_ns));
  return fits;
}

}  // namespace flatline::fit
