// How often the 95 % intervals of fitted laws hold what was planted, and such laws are rejected.

#include <algorithm>
#include <cstdlib>
#include <map>
#include <string>
#include <vector>

#include "law_traces.hpp"
#include "planted.hpp"
#include "support/catch.hpp"

namespace flatline::fit {
namespace {

using namespace traces;

struct Plant {
  Distribution law;
  bool with_plus = true;
};

double planted(const Distribution& d, const std::string& name) {
  if (name == "plus") return d.plus.seconds();
  if (name == "shape" || name == "sigma") return d.shape;
  if (name == "upper" || name == "deviation") return d.second.seconds();
  return d.value.seconds();
}

std::vector<Plant> ordinary() {
  return {{law(Family::uniform, k5ms, 0, {}, milliseconds(15))},
          {law(Family::exponential, k10ms, 0, k5ms)},
          {law(Family::normal, milliseconds(50), 0, {}, k5ms)},
          {law(Family::lognormal, k10ms, 1.2, k5ms)},
          {law(Family::gamma, k10ms, 1.5, k5ms)},
          {law(Family::weibull, k10ms, 1.5, k5ms)},
          {law(Family::weibull, k10ms, 0.8, {}), false},
          {law(Family::pareto, k10ms, 2.5, k5ms)}};
}

/// Other shapes, and laws without `plus`.
std::vector<Plant> more() {
  return {
      {law(Family::normal, k5ms, 0, {}, k5ms)},  // A sixth is cut off.
      {law(Family::exponential, k10ms, 0, {}), false}, {law(Family::lognormal, k10ms, 0.5, k5ms)},
      {law(Family::lognormal, k10ms, 0.8, {}), false}, {law(Family::gamma, k10ms, 2, {}), false},
      {law(Family::gamma, k10ms, 0.5, k5ms)},          {law(Family::gamma, k10ms, 1, k5ms)},
      {law(Family::gamma, k10ms, 2.5, k5ms)},          {law(Family::gamma, k10ms, 4, k5ms)},
      {law(Family::weibull, k10ms, 3, k5ms)},          {law(Family::weibull, k10ms, 0.6, k5ms)},
      {law(Family::weibull, k10ms, 1, k5ms)},          {law(Family::weibull, k10ms, 2.2, k5ms)},
      {law(Family::pareto, k10ms, 3, {}), false},      {law(Family::pareto, k10ms, 5, k5ms)}};
}

/// Traces whose intervals hold the planted number, for each parameter, and how often the fitted
/// law, which is true, has a small p value.
struct Tallied {
  int traces = 0, rejected = 0, low = 0;
  std::map<std::string, int> held;
};

// Adds traces of 2000 values until there are so many.
void count(Tallied& counts, const Plant& plant, int traces, std::int64_t tick) {
  const random::Sampler sampler = compiled(plant.law);
  LawOptions options;
  options.with_plus = plant.with_plus;
  options.families = {plant.law.family};
  for (; counts.traces < traces; ++counts.traces) {
    const auto values = draw(sampler, "coverage/" + label(plant.law),
                             static_cast<std::uint64_t>(counts.traces), 2000, tick);
    const auto fits = fit_laws(values, options);
    REQUIRE(fits.size() == 1);
    counts.rejected += fits.front().goodness.p_value < 0.05 ? 1 : 0;
    counts.low += fits.front().goodness.p_value < 0.5 ? 1 : 0;
    for (const Parameter& p : fits.front().parameters) {
      const double truth = planted(plant.law, p.name);
      counts.held[p.name] += p.lo <= truth && truth <= p.hi ? 1 : 0;
    }
  }
}

// 5 % of 200 is 10 with a standard deviation of 3.1. Fitting to other cells than Pearson's makes
// the true level a little larger than 5 % (Chernoff and Lehmann 1954), so 2 ... 20 it is: 1 % ...
// 10 %. Half of all p values are low: 3.5 standard deviations of 7.1 are 25, and 12 of 100 are 2.4.
bool seldom_rejected(const Tallied& counts) {
  return counts.rejected >= 2 && rare(counts.rejected, counts.traces) &&
         std::abs(counts.low - counts.traces / 2) <= (counts.traces == 100 ? 12 : 25);
}

}  // namespace

// Of 200 intervals with a coverage of 95 %, 190 hold the planted value on average, with a standard
// deviation of 3.1. 180 ... 198 (90 % ... 99 %) leaves out 0.2 % of such counts. Coverage of 85 %
// fails with probability 95 %, intervals twice too long nearly always.
TEST_CASE("95 % intervals hold the planted parameters, and true laws are seldom rejected",
          "[slow]") {
  for (const Plant& plant : ordinary()) {
    Tallied counts;
    for (const int traces : kLooks) {
      count(counts, plant, traces, 1);
      if (seldom_rejected(counts) &&
          std::all_of(counts.held.begin(), counts.held.end(),
                      [&](const auto& each) { return fair(each.second, traces); }))
        break;
    }
    for (const auto& [name, held] : counts.held) {
      INFO(label(plant.law) << ": " << name << " " << held << " of " << counts.traces);
      CHECK(fair(held, counts.traces));
    }
    INFO(label(plant.law) << ": " << counts.rejected << " rejected, " << counts.low << " low of "
                          << counts.traces);
    CHECK(seldom_rejected(counts));
  }
}

// Intervals of the least value may be too long where it is within the rounding: only the lower
// bound is a promise.
TEST_CASE("95 % intervals hold the planted parameters of values rounded to milliseconds",
          "[slow]") {
  for (const Plant& plant : {Plant{law(Family::lognormal, k10ms, 0.5, k5ms)},
                             Plant{law(Family::exponential, k10ms, 0, k5ms)},
                             Plant{law(Family::weibull, k10ms, 1.5, k5ms)},
                             Plant{law(Family::normal, milliseconds(50), 0, {}, k5ms)}}) {
    Tallied counts;
    count(counts, plant, 200, 1'000'000);
    for (const auto& [name, held] : counts.held) {
      INFO(label(plant.law) << ": " << name);
      CHECK(held >= 180);
      CHECK((name == "plus" || held <= 198));
    }
  }
}

// 500 traces: two standard deviations are 1.95 %. What asymptotics miss at n = 2000 (up to 2.5 %
// either way, most at shapes near 2 and below 1) comes on top: 90.6 % ... 99.4 %.
TEST_CASE("95 % intervals hold the planted parameters in 90.6 % to 99.4 % of 500 traces",
          "[exhaustive]") {
  std::vector<Plant> all = ordinary();
  for (const Plant& plant : more()) all.push_back(plant);
  for (const Plant& plant : all) {
    Tallied counts;
    count(counts, plant, 500, 1);
    for (const auto& [name, held] : counts.held) {
      INFO(label(plant.law) << ": " << name);
      CHECK(held >= 453);
      CHECK(held <= 497);
    }
  }
}

// An interval that begins at 0 cannot miss a planted 0 below: the coverage is 97.5 % or more.
TEST_CASE("The interval of plus holds 0 where nothing was added", "[slow]") {
  const random::Sampler sampler = compiled(law(Family::exponential, k10ms, 0, {}));
  LawOptions options;
  options.families = {Family::exponential};
  int held = 0;
  for (int t = 0; t < 200; ++t) {
    const auto fits =
        fit_laws(draw(sampler, "no plus", static_cast<std::uint64_t>(t), 2000), options);
    REQUIRE(fits.size() == 1);
    const Parameter& plus = fits.front().parameters.back();
    REQUIRE(plus.name == "plus");
    held += plus.lo == 0 ? 1 : 0;
    CHECK(plus.hi > 0);
  }
  CHECK(held >= 190);  // 4 standard deviations (2.2 of 200 at 97.5 %) below 195 is 186.
}

}  // namespace flatline::fit
