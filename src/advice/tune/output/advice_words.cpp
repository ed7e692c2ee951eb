// Names a setting and words its figures, for the answers of `tune` and `check`.

#include "tune/output/advice_words.hpp"

#include <algorithm>
#include <cmath>
#include <format>

#include "base/rates.hpp"
#include "base/words.hpp"
#include "report/text/grid_words.hpp"
#include "report/text/verdict_words.hpp"
#include "results/consequence.hpp"
#include "tune/output/reasons.hpp"
#include "tune/output/shown_figures.hpp"

namespace flatline::study {
namespace {

// The tightest time limit that `seconds` meets, or NaN.
double limit_above(const Advice& advice, double seconds) {
  double limit = kAbsent;
  for (const scenario::Target& target : advice.targets) {
    if (!target.is_rate() && seconds <= target.most) limit = std::fmin(limit, target.most);
  }
  return limit;
}

}  // namespace

std::string count_text(double alarms) {
  constexpr double kMany = 10;
  if (is_hardly_any(alarms)) return "none";
  return alarms >= kMany ? readable_count(std::round(alarms)) : report::rounded(alarms);
}

std::string order_of(const Advice& advice) {
  const Candidate& one = advice.choice();
  const Candidate* base = advice.base ? &advice.candidates[*advice.base] : nullptr;
  const bool keeps = advice.keeps();
  std::vector<NamedValue> values = keeps ? one.values : values_apart(one, base);
  if (!keeps) values.insert(values.end(), one.following.begin(), one.following.end());
  std::string detector;
  std::vector<std::string> parts;
  for (const NamedValue& value : values) {
    if (value.name.empty()) {
      detector = value.full;
    } else {
      parts.push_back(std::format("{} {} {}", value.name, keeps ? "at" : "to", value.full));
    }
  }
  if (parts.empty()) return std::format("Keep {} as it is", detector);
  const std::string all = joined(parts, " and ");
  if (!detector.empty())
    return keeps ? std::format("Keep {}, with {}", detector, all)
                 : std::format("Use {}, and set {}", detector, all);
  std::string label = one.default_of;
  if (!label.empty() && values.size() > 1)
    label.insert(std::min(label.find(' '), label.size()), "s");
  return std::format("{} {}{}", keeps ? "Keep" : "Set", all, label.empty() ? "" : ", the " + label);
}

std::string time_text(const Advice& advice, const std::optional<double>& seconds) {
  return seconds ? report::format_detection_time(*seconds, limit_above(advice, *seconds)) : "never";
}

std::string facts_of(const Advice& advice, const Candidate& candidate) {
  const Estimate p99 = for_report(candidate.detection_p99);
  const std::string time = advice.sweep_headline.empty()
                               ? time_text(advice, p99.mean)
                               : report::format_detection_time(p99, limit_above(advice, p99.mean));
  const results::Consequence& done = results::consequence_of(advice.protocol, advice.state);
  std::string detects = std::isinf(p99.mean)     ? "never detects some crashes"
                        : p99.has_mean()         ? done.within("99 % of crashes", time)
                        : done.result != nullptr ? "never fails over"
                                                 : "detects no simulated crash";
  if (candidate.defect == Defect::no_trust) return no_trust_text(advice);
  if (is_always_suspecting(candidate))
    return "suspects healthy nodes all the time, so no detection time can be given";
  if (!candidate.survives_s) return detects;
  if (*candidate.survives_s <= 0) return detects + " and survives no pause";
  const std::optional<double> outage = candidate.survives_outage_s;
  return std::format("{} and survives a pause of {}{}", detects,
                     survives_text(candidate.survives_s),
                     outage ? ", or an outage of its store of " + survives_text(outage) : "");
}

}  // namespace flatline::study
