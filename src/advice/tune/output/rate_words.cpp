// Words a rate of false alarms in the unit of the user's limit.

#include <algorithm>
#include <cmath>
#include <format>

#include "base/months.hpp"
#include "report/text/grid_words.hpp"
#include "report/text/verdict_words.hpp"
#include "results/consequence.hpp"
#include "scenario/target_period.hpp"
#include "scenario/target_words.hpp"
#include "tune/output/advice_words.hpp"
#include "tune/output/shown_figures.hpp"

namespace flatline::study {

RateWords::RateWords(const Advice& advice)
    : is_assumed_(advice.basis == Basis::assumed || advice.basis == Basis::count) {
  const scenario::Target* rate = first_rate_limit(advice);
  const scenario::Target* unit = rate == nullptr && advice.seen ? &advice.seen->count : rate;
  const systems::System* system = advice.system();
  const std::string state = unit != nullptr ? unit->state : advice.state;
  alarms_ = system != nullptr
                ? system->alarms_name()
                : results::consequence_of(advice.protocol, state).alarm + std::string("s");
  if (system == nullptr && advice.basis == Basis::scenario && unit != nullptr &&
      !unit->state.empty())
    alarms_ += " (" + unit->state + ")";
  const auto nodes = static_cast<double>(advice.nodes);
  const bool is_of_all =
      unit != nullptr ? unit->of_cluster() : system != nullptr && advice.axis != "nodes";
  if (advice.nodes > 1)
    whose_ = is_of_all ? std::format(" on all {} nodes", readable_count(nodes))
                       : " per " + (system != nullptr ? system->watched() : "node");
  times_ = is_of_all ? nodes : 1;
  if (unit != nullptr) {
    const scenario::TargetPeriod period = scenario::period_of(*unit);
    period_ = period.text;
    asked_period_ = rate_period_of(*unit);
    times_ = period.factor / monthly_per(*unit, advice.nodes);
  }
  if (rate != nullptr) limit_ = rate->most * monthly_per(*rate, advice.nodes) * times_;
  if (has_rates_of_sweep(advice)) sweep_factor_ = sweep_factor(advice);
  // The length of the record does not limit a rate that rests on the user's count.
  if (advice.evidence && !advice.seen) rarest_ = advice.evidence->rarest_per_hour * kHoursOfMonth;
}

// Neither an assumption nor a simulation supports a smaller number.
double RateWords::least() const {
  constexpr double kLeast = 0.001;
  return limit_ > 0 ? std::min(kLeast, in_digits(limit_, 1)) : kLeast;
}

std::string RateWords::rough(double monthly) const {
  if (monthly * times_ < least()) return "fewer than " + plain_number(least());
  return (is_assumed_ ? "about " : "at least ") + number(monthly);
}

std::string RateWords::number(double monthly) const {
  constexpr double kRounding = 1.001;
  const double rate = monthly * times_;
  if (rate < least()) return "<" + plain_number(least());
  const int digits = is_assumed_ ? 1 : 2;
  double shown = in_digits(rate, digits);
  const double step = std::pow(10, std::floor(std::log10(rate)) + 1 - digits);
  if (limit_ > 0 && rate > limit_ * kRounding && shown <= limit_ * kRounding) shown += step;
  if (limit_ > 0 && rate <= limit_ && shown > limit_ * kRounding) shown -= step;
  return plain_number(in_digits(shown, digits));
}

std::string RateWords::counted(double monthly) const {
  return report::rounded(monthly * times_);
}

std::string RateWords::bound(double monthly) const {
  const double rate = std::max(monthly, rarest_) * times_;
  return limit_ > 0 && rate <= limit_ && rate > 0.9 * limit_ ? plain_number(limit_)
                                                             : report::rounded_up(rate);
}

std::string RateWords::interval(const qos::Estimate& monthly) const {
  if (!monthly.hi) return "not known";
  const double lo = report::low_end(monthly.lo.value_or(0), monthly.mean.value_or(0));
  return std::format("{} to {}", report::rounded(lo * times_), bound(*monthly.hi));
}

std::string RateWords::period() const {
  return period_;
}

std::string RateWords::unit() const {
  return period() + whose_;
}

std::string RateWords::phrase(const qos::Estimate& monthly) const {
  if (!monthly.mean && !monthly.hi) return "not known";
  if (sweep_factor_ > 0)
    return rate_phrase(asked_period_, for_report(monthly, sweep_factor_)) + whose_;
  if (is_assumed_ || !monthly.hi) return rough(monthly.mean.value_or(0)) + " " + unit();
  if (!(monthly.mean > 0) || *monthly.hi < rarest_)
    return std::format("at most {} {}", bound(*monthly.hi), unit());
  return std::format("{} {} ({})", number(*monthly.mean), unit(), interval(monthly));
}

std::string RateWords::limit() const {
  return limit_ > 0 ? plain_number(limit_) : "";
}

std::string limit_clause(const Advice& advice) {
  const std::string typed = RateWords(advice).limit();
  return typed.empty() ? "" : "; your limit is " + typed;
}

}  // namespace flatline::study
