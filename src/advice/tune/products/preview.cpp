// Estimates from formulas how long a product must wait, as a first answer while `tune` simulates.

#include "tune/products/preview.hpp"

#include <algorithm>
#include <cmath>

#include "base/months.hpp"
#include "base/rates.hpp"
#include "base/units.hpp"
#include "build_info.hpp"
#include "product_study/product.hpp"
#include "report/text/verdict_words.hpp"
#include "scenario/target_words.hpp"
#include "sim/forecast.hpp"
#include "tune/settings/setting_rules.hpp"

namespace flatline::study {
namespace {

constexpr double kShortestWait = 1e-3;  // seconds

// The tightest of the targets of each kind.
struct Limits {
  std::optional<double> monthly;  // of one node
  std::optional<double> within_s;
};

Limits limits_of(const TuneRequest& request) {
  Limits out;
  for (const scenario::Target& target : request.targets) {
    std::optional<double>& limit = target.is_rate() ? out.monthly : out.within_s;
    const double most = target.most * (target.is_rate() ? monthly_per(target, request.nodes()) : 1);
    limit = std::min(limit.value_or(most), most);
  }
  return out;
}

// The shortest wait with few enough false alarms; nothing if a day is too short.
std::optional<double> wait_for(const std::function<double(double)>& forecast, double monthly) {
  constexpr int kHalvings = 30;
  double low = kShortestWait, high = kDay;
  if (forecast(low) * kMonth <= monthly) return low;
  if (forecast(high) * kMonth > monthly) return std::nullopt;
  for (int i = 0; i < kHalvings; ++i) {
    const double middle = std::sqrt(low * high);
    (forecast(middle) * kMonth > monthly ? low : high) = middle;
  }
  return high;
}

std::string outlook(double wait_s, double within_s) {
  const std::string allowed = "the " + readable_time(within_s) + " that you allow";
  if (wait_s > within_s) return "That is more than " + allowed + ".";
  return "That is less than " + allowed + ", but the product may need longer.";
}

}  // namespace

report::Answer preview(const TuneRequest& request) {
  const systems::System& system = *request.system;
  const auto forecast = sim::forecast_of(request.base());
  const Limits limits = limits_of(request);

  const double monthly = limits.monthly.value_or(1);
  std::optional<double> wait_s =
      limits.monthly || !limits.within_s ? wait_for(forecast, monthly) : limits.within_s;
  // A silence that must be survived needs no formula.
  const bool is_by_time = limits.within_s && !limits.monthly && request.survives.empty();
  if (!request.survives.empty() && !limits.monthly) wait_s = 0;
  for (const systems::Silence& silence : request.survives) {
    if (silence.is_of_timers && only_answers(request)) continue;
    if (wait_s) wait_s = std::max(*wait_s, silence.length.seconds());
  }
  report::Answer answer;
  report::ChartPage& page = answer.page;
  page.kind = "flatline tune --preview";
  page.title = system.title();
  page.version = FLATLINE_VERSION;
  page.leads_with_answer = true;
  answer.rows.columns = {"system", "title", "nodes", "wait_s", "false_alarms_per_node_month"};
  const std::string alarms = "a healthy " + system.watched() + " is " + system.verdict();
  const auto said_rate = [](double per_second) {
    return per_second > 0 ? times_said(per_second) : "never";
  };
  const std::string allowed =
      (limits.monthly || request.survives.empty() || !wait_s ? limit_said(monthly / kMonth)
                                                             : said_rate(forecast(*wait_s))) +
      " at most";
  if (!wait_s) {
    page.summary = {"No wait of up to a day is likely to ensure that " + alarms + " " + allowed +
                    "."};
  } else if (is_by_time) {
    page.summary = {"With a wait of " + readable_time(*wait_s) + ", " + alarms + " roughly " +
                    said_rate(forecast(*wait_s)) + "."};
  } else if (*wait_s <= kShortestWait) {
    page.summary = {"The formulas know no fault that comes often enough to limit the setting."};
  } else {
    page.summary = {
        "The setting must outlast silences of about " + round_time(*wait_s) + ".",
        "Then " + alarms + " " + allowed + ", and a crash is detected after that time or later."};
    if (limits.within_s) page.summary.push_back(outlook(*wait_s, *limits.within_s));
  }
  answer.rows.rows = {{system.name(), system.title(), static_cast<std::int64_t>(request.nodes()),
                       wait_s ? results::Cell(*wait_s) : results::Cell(),
                       wait_s ? results::Cell(forecast(*wait_s) * kMonth) : results::Cell()}};
  page.summary.emplace_back(
      "This is an estimate from formulas. Only the simulation names a setting.");
  page.summary.push_back(assumptions(system, request.set_besides));
  return answer;
}

}  // namespace flatline::study
