#pragma once
// Laws of durations, and what else stands behind a key in place of a number.

#include "flatline/base/shape.hpp"
#include "flatline/random/distribution.hpp"

namespace flatline {

template <>
inline constexpr Takes kTakes<random::Distribution> = Takes::law;

template <>
inline constexpr auto kShape<random::Distribution::Component> =
    shape<random::Distribution::Component>(
        {"component", "One distribution of a `mixture`", "A distribution and its weight.",
         R"("mixture": [{"weight": 0.99, "of": "1ms"}, {"weight": 0.01, "of": "1s"}])"},
        field("weight", &random::Distribution::Component::weight,
              "Its share, relative to the other weights.", key::required, key::above(0)),
        row("of", Takes::law, "The distribution of this component.", key::required));

}  // namespace flatline

namespace flatline::scenario {

using random::Distribution;

/// A family whose parameters are members of Distribution.
template <typename Rows>
struct Law {
  random::Family family;
  Rows shape;
};
template <typename... Rows>
constexpr auto law(random::Family family, Heading heading, Rows... rows) {
  const auto inner = shape<Distribution>(heading, rows...);
  return Law<decltype(inner)>{family, inner};
}

inline constexpr std::string_view kLawPrefix = "law_";

inline constexpr std::tuple kLaws{
    law(random::Family::exponential,
        {"law_exponential", "`exponential`", "Exponential distribution.",
         R"("exponential": {"mean": "20ms"})"},
        field("mean", &Distribution::value, "Mean.", key::required, key::above(0))),
    law(random::Family::normal,
        {"law_normal", "`normal`", "Normal distribution, cut at zero.",
         R"("normal": {"mean": "20ms", "deviation": "5ms"})"},
        field("mean", &Distribution::value, "Mean before the cut at zero.", key::required),
        field("deviation", &Distribution::second, "Standard deviation before the cut.",
              key::required)),
    law(random::Family::lognormal,
        {"law_lognormal", "`lognormal`", "Lognormal distribution.",
         R"("lognormal": {"median": "20ms", "sigma": 0.6})"},
        field("median", &Distribution::value, "Median.", key::required, key::above(0)),
        field("sigma", &Distribution::shape, "Standard deviation of the natural logarithm.",
              key::required)),
    law(random::Family::gamma,
        {"law_gamma", "`gamma`", "Gamma distribution.",
         R"("gamma": {"shape": 2, "scale": "50ms"})"},
        field("shape", &Distribution::shape, "Shape parameter (k).", key::required, key::above(0)),
        field("scale", &Distribution::value, "Scale parameter (theta).", key::required,
              key::above(0))),
    law(random::Family::weibull,
        {"law_weibull", "`weibull`", "Weibull distribution.",
         R"("weibull": {"shape": 0.7, "scale": "50ms"})"},
        field("shape", &Distribution::shape, "Shape parameter (k).", key::required, key::above(0)),
        field("scale", &Distribution::value, "Scale parameter (lambda).", key::required,
              key::above(0))),
    law(random::Family::pareto,
        {"law_pareto", "`pareto`", "Pareto distribution.",
         R"("pareto": {"shape": 2.5, "scale": "10ms"})"},
        field("shape", &Distribution::shape, "Tail index (alpha).", key::required, key::above(0)),
        field("scale", &Distribution::value, "Smallest value (x_m).", key::required,
              key::above(0)))};

inline constexpr auto kLaw = shape<ByHand>(
    {"law", "A distribution: an object behind `delay`, `down`, `length` or `of`",
     "A duration alone is a constant, and a range such as `\"10s..60s\"` is evenly spread between "
     "its ends. Otherwise use one of these distributions, with `plus` if you want.",
     R"("delay": {"lognormal": {"median": "20ms", "sigma": 0.6}, "plus": "5ms"})"},
    row("uniform", Takes::laws, "Lowest and highest duration.", key::one_of(1)),
    std::apply([](const auto&... each) { return std::tuple{kind(each.shape, kLawPrefix)...}; },
               kLaws),
    row("empirical", Takes::text,
        "A file of recorded durations, drawn with equal weight; relative to the scenario's folder.",
        key::one_of(1)),
    row("mixture", Takes::list,
        "Several distributions. For each value, one of them is chosen first.", key::of("component"),
        key::from(1), key::one_of(1)),
    row("plus", Takes::duration, "Added to every sample.", key::if_absent("\"0s\"")));

}  // namespace flatline::scenario
