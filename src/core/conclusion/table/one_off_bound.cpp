#include "conclusion/table/one_off_bound.hpp"

#include <algorithm>
#include <cmath>
#include <memory>

#include "qos/troubles.hpp"
#include "rare/scripted.hpp"
#include "scenario/node_sample.hpp"
#include "sim/uncertainty/knowledge.hpp"

namespace flatline::conclusion {
namespace {

// An axis of counts, names or objects may change who watches whom. An axis of times or shares
// cannot.
bool may_change_cluster(const scenario::Axis& axis) {
  const auto is_number = [](const std::string& value) {
    return value.find_first_of("0123456789") == 0;
  };
  const auto is_count = [](const std::string& value) {
    return value.find_first_not_of("0123456789") == std::string::npos;
  };
  if (axis.name.ends_with("threshold") || axis.name.ends_with("window")) return false;
  return !std::ranges::all_of(axis.values, is_number) || std::ranges::all_of(axis.values, is_count);
}

// The upper bound on a row's rate if the scenario had no one-off faults. When no false alarm was
// seen, qos::rate_of_events() allows for one unseen event that hits as many pairs as the largest
// fault, and for rare faults that the run may have missed. A one-off fault must not count as that
// event.
class BoundWithoutOneOffs {
 public:
  BoundWithoutOneOffs(const scenario::Scenario& whole, scenario::Scenario rest)
      : rest_(std::move(rest)),
        with_(sim::knowledge_of(whole)),
        without_(sim::knowledge_of(rest_)) {
    const double hours = whole.duration.seconds() / 3600 * whole.replications;
    for (std::size_t sender = 0; sender < whole.push.from.size(); ++sender) {
      pair_hours_ += hours * static_cast<double>(whole.push.monitors_of(sender).size());
      node_hours_ += hours;
    }
  }

  [[nodiscard]] double of(const results::Row& row) const {
    using results::Measure;
    const bool of_nodes = row.state != "suspected" && row.state != "dead";
    const double together = of_nodes ? without_.nodes_together : without_.together;
    const Estimate& hourly = row.of(Measure::mistake_rate);
    if (!(row.mistakes() > 0)) {
      // The hours are an upper bound on the time watched, so this never subtracts too much.
      const double spared = (of_nodes ? with_.nodes_together : with_.together) - together;
      return hourly.hi - qos::kMayBeMissed * spared / (of_nodes ? node_hours_ : pair_hours_);
    }
    const double middle = row.of(Measure::detection_p50).mean;
    const double late = row.of(Measure::detection_p90).mean;
    if (!std::isfinite(middle) || !std::isfinite(late)) return kAbsent;
    const qos::Reach reach =
        qos::Outlook(without_.troubles, {}, of_nodes ? qos::Quorum::first : qos::Quorum::pair)
            .for_alarms({}, 0, {std::max(2 * middle - late, 0.0), middle, late});
    return (qos::kMayBeMissed * together + reach.missing) * hourly.mean / row.mistakes();
  }

 private:
  scenario::Scenario rest_;
  qos::Knowledge with_, without_;
  double pair_hours_ = 0, node_hours_ = 0;
};

}  // namespace

std::function<double(const results::Row&)> bound_without_one_offs(
    const scenario::Scenario& scenario) {
  const std::vector<scenario::Axis>& axes = scenario.sweep.axes;
  if (scenario.team || scenario.evidence || has_strata(scenario) ||
      std::ranges::any_of(axes, may_change_cluster))
    return {};
  if (!rare::has_one_offs(scenario)) return {};
  const auto bound =
      std::make_shared<const BoundWithoutOneOffs>(scenario, rare::without_one_offs(scenario));
  return [bound](const results::Row& row) { return bound->of(row); };
}

}  // namespace flatline::conclusion
