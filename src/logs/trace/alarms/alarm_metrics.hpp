#pragma once
// What a series of Prometheus says, by its name and its labels.

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "flatline/trace/arrivals.hpp"

namespace flatline::trace {

/// What a series of samples says of its node.
enum class SampleMeaning : std::uint8_t {
  up,        ///< 1: it is up, 0: it is down. Where only zeros are asked for, the rest is missing.
  down,      ///< The other way round: an alert that fires.
  either,    ///< One of these two, but no label says which.
  ready,     ///< 1: it is up. 0: it is in one of several other states, of which one is `down`.
  planned,   ///< 1: somebody has taken it out.
  started,   ///< When it started.
  cordoned,  ///< 1: nothing new is placed there.
  renewed,   ///< When it was heard last: kube_lease_renew_time.
  flaps,     ///< How often it went down.
  leaders,   ///< How often it saw a new leader.
  marker,    ///< Of no node. It shows when the query had data.
  nothing    ///< Another metric.
};

using SeriesLabels = std::map<std::string, std::string, std::less<>>;

/// Samples with the same key are one series.
struct SeriesKey {
  std::string node;
  std::string who;  ///< Looks at it, where several do.
  SampleMeaning meaning{};
  /// Series that have the same were asked for in the same way. Of a marker: its label `shows`.
  std::string metric;
  // The library of Debian's emscripten has no <=> for strings.
  bool operator<(const SeriesKey& other) const {
    return std::tie(node, who, meaning, metric) <
           std::tie(other.node, other.who, other.meaning, other.metric);
  }
};

inline constexpr std::string_view kNodeConditions = "kube_node_status_condition";
/// The metric of all series that have the name of an alert.
inline constexpr std::string_view kAlerts = "ALERTS";
/// What to ask Prometheus for, as messages say it.
inline constexpr std::string_view kUsualQuery =
    "kube_node_status_condition{condition=\"Ready\",status=\"unknown\"}";

std::string_view label_of(const SeriesLabels& labels, std::string_view name);
SeriesKey key_of(const SeriesLabels& labels);
/// Empty if no label tells it.
std::string_view zone_in(const SeriesLabels& labels);
/// The product whose verdicts the series shows. Empty if whoever asked has judged.
std::string_view product_in(const SeriesLabels& labels);

/// "a, b, c", and "..." in place of the sixth and later ones.
std::string some_of(const std::set<std::string, std::less<>>& names);

/// Lets those alerts pass that say that a node is dead, and remembers the others.
class AlertFilter {
 public:
  /// One without a name passes.
  bool passes(std::string_view name);
  /// The same of a series: ALERTS{alertname="NodeDown"}.
  bool passes_series(std::string_view series);
  /// Says which were left out, if any.
  void remark(std::vector<Repair>& out) const;

 private:
  std::set<std::string, std::less<>> others_;
};

/// Adds a name for a message. It keeps only as many as some_of() needs, and cuts long ones.
void remember(std::set<std::string, std::less<>>& names, std::string_view name);

}  // namespace flatline::trace
