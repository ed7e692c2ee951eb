#pragma once
// Infers from a Prometheus series' name and labels what it says of a node, such as up or down.

#include <compare>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "trace/heartbeats/arrivals.hpp"

namespace flatline::trace {

/// What a series of samples says of its node.
enum class SampleMeaning : std::uint8_t {
  up,        ///< 1: up, 0: down. A query for `== 0` lacks the ones.
  down,      ///< 1: down, 0: up, as for an alert that fires.
  either,    ///< `up` or `down`, but no label says which.
  ready,     ///< 1: up. 0: in one of several other states, such as down.
  planned,   ///< 1: the node is in maintenance.
  started,   ///< The value is the node's start time.
  cordoned,  ///< 1: no new work is scheduled on the node.
  renewed,   ///< The value is the time of the last heartbeat: kube_lease_renew_time.
  flaps,     ///< Counts how often the node went down.
  leaders,   ///< Counts how often the node saw a new leader.
  marker,    ///< Belongs to no node. It shows when the query had data.
  nothing    ///< Another metric.
};

using SeriesLabels = std::map<std::string, std::string, std::less<>>;

/// Samples with the same key are one series.
struct SeriesKey {
  std::string node;
  std::string who;  ///< Tells several observers of one node apart.
  SampleMeaning meaning{};
  /// Series with the same metric come from the same query. For a marker: its label `shows`.
  std::string metric;
  auto operator<=>(const SeriesKey&) const = default;
};

inline constexpr std::string_view kNodeConditions = "kube_node_status_condition";
/// The metric of every series that has the label `alertname`.
inline constexpr std::string_view kAlerts = "ALERTS";
/// The query that messages recommend.
inline constexpr std::string_view kUsualQuery =
    "kube_node_status_condition{condition=\"Ready\",status=\"unknown\"}";

std::string_view label_of(const SeriesLabels& labels, std::string_view name);
SeriesKey key_of(const SeriesLabels& labels);
/// Empty if no label gives the zone.
std::string_view zone_in(const SeriesLabels& labels);
/// The product whose verdicts the series shows. Empty if the verdicts are the monitoring's own.
std::string_view product_in(const SeriesLabels& labels);

/// "a, b, c", and "..." in place of the sixth and later ones.
std::string some_of(const std::set<std::string, std::less<>>& names);

/// Passes the alerts that say that a node is dead, and remembers the names of the others.
class AlertFilter {
 public:
  /// An alert without a name passes.
  bool passes(std::string_view name);
  /// The same for the name of a series: ALERTS{alertname="NodeDown"}.
  bool passes_series(std::string_view series);
  /// Adds a note that lists the alerts that were left out, if any.
  void remark(std::vector<Repair>& out) const;

 private:
  std::set<std::string, std::less<>> others_;
};

/// Adds a name for a message. It keeps only as many as some_of() needs, and cuts long ones.
void remember(std::set<std::string, std::less<>>& names, std::string_view name);

}  // namespace flatline::trace
