#pragma once
// Prepares the values and rates of a setting for the sentences and the table of an answer.

#include <string>

#include "base/rates.hpp"
#include "report/text/verdict_words.hpp"
#include "scenario/target_words.hpp"
#include "tune/advice.hpp"
#include "tune/output/views.hpp"
#include "tune/settings/candidate_name.hpp"

namespace flatline::study {

inline bool is_always_suspecting(const Candidate& one) {
  return one.always_suspects && !one.detection_p99.mean && !one.detection_mean.mean;
}

inline Estimate for_report(const qos::Estimate& estimate, double factor = 1) {
  const auto scale = [&](std::optional<double> end) { return end ? *end * factor : kAbsent; };
  return {scale(estimate.mean), scale(estimate.lo), scale(estimate.hi)};
}

/// Turns a monthly rate per node into a rate per second, of all nodes if the limit counts them all.
inline double sweep_factor(const Advice& advice) {
  const scenario::Target* limit = first_rate_limit(advice);
  const bool is_of_all = limit != nullptr && limit->of_cluster();
  return kOnceAMonth * (is_of_all ? static_cast<double>(advice.nodes) : 1);
}

inline RatePeriod asked_period(const Advice& advice) {
  const scenario::Target* limit = first_rate_limit(advice);
  return limit != nullptr ? rate_period_of(*limit) : RatePeriod{};
}

}  // namespace flatline::study
