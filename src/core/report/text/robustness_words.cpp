#include "report/text/robustness_words.hpp"

#include <algorithm>
#include <cmath>
#include <nlohmann/json.hpp>

#include "base/rates.hpp"
#include "base/text.hpp"
#include "base/words.hpp"
#include "report/text/grid_words.hpp"

namespace flatline::report {
namespace {

// "in each group and with half or twice the delay"
std::string format_scope(const Headroom& headroom) {
  std::vector<std::string> parts;
  if (headroom.has_groups) parts.emplace_back("in each group");
  if (headroom.has_round_trips) parts.emplace_back("with half or twice the delay");
  return joined(parts, " and ");
}

std::string of_average_node(double average, const RatePeriod& period) {
  constexpr double kFewest = kOnceAYear / 100;
  return average > kFewest ? " An average node has " + rate_figure(period, {average}) + "." : "";
}

}  // namespace

std::string format_unchanged(const std::vector<std::string>& faults) {
  return "the " + joined(faults, " and the ") + " cannot be made worse";
}

std::string format_worse_faults(const Headroom& headroom, double factor) {
  return (!headroom.unchanged.empty() ? "the other faults are "
          : headroom.has_one_offs     ? "all recurring faults are "
                                      : "all faults are ") +
         (factor == 2 ? "twice" : format_number(factor) + " times") + " as frequent and as long";
}

std::string unknown_headroom_sentence(const std::string& reason) {
  return "Headroom is not known: " + reason + ".";
}

std::string headroom_sentence(const Headroom& headroom, bool has_others) {
  if (!headroom.obstacle.empty()) return unknown_headroom_sentence(headroom.obstacle);
  const std::string scope = format_scope(headroom);
  const std::string tail =
      (scope.empty() ? "." : ", " + scope + ".") +
      (headroom.has_rate_limit ? "" : " No target limits false alarms there: add --at-most.");
  if (!headroom.factor)
    return std::string("It has no headroom: ") + (has_others ? "no setting is" : "it is not") +
           " shown to meet your limits " + (scope.empty() ? "in each group" : scope) + ".";
  const std::string unknown = headroom.unchanged.empty() || headroom.asked == 1
                                  ? ""
                                  : unknown_headroom_sentence(format_unchanged(headroom.unchanged));
  if (!headroom.has_faults)
    return (unknown.empty() ? "No worse faults were tried: the scenario has no recurring fault or "
                              "burst of loss."
                            : unknown) +
           (scope.empty() ? "" : " It meets your limits " + scope + ".");
  const std::string holds =
      *headroom.factor > 1
          ? "meets your limits if " + format_worse_faults(headroom, *headroom.factor)
          : "meets your limits with the faults as given";
  if (!unknown.empty()) return unknown + " It " + holds + tail;
  if (*headroom.factor >= headroom.asked)
    return (headroom.asked > 1 ? "It still " : "It ") + holds + tail;
  return "It has less headroom than the " + format_number(headroom.asked) + " you asked for. It " +
         holds + tail;
}

std::string worst_group_sentence(const std::string& group, double average,
                                 const RatePeriod& period) {
  if (group.empty()) return "";
  return "The rate is that of the worst group, " + group + "." + of_average_node(average, period);
}

std::string worst_groups_sentence(double average, const RatePeriod& period) {
  return "Each rate is that of the group that fares worst with the setting." +
         of_average_node(average, period);
}

std::string unknown_group_sentence(double average, const RatePeriod& period) {
  return "The groups of nodes were not measured one by one, so the worst rate is unknown. Its "
         "upper end assumes that one group has all false alarms." +
         of_average_node(average, period);
}

std::string slow_group_sentence(const std::vector<GroupRate>& groups) {
  const auto slow = std::ranges::find_if(groups, &GroupRate::is_too_slow);
  if (slow == groups.end()) return "";
  return "The time limit is on all crashes together. Those of " + slow->names.front() +
         " alone take longer.";
}

std::string incident_sentence(const std::optional<Incident>& found) {
  if (!found) return "";
  const Incident& incident = *found;
  const double days = kOnceADay / incident.per_second;
  constexpr double kFewestDays = 3, kMostDays = 60;
  return "About " +
         (days >= kFewestDays && days <= kMostDays
              ? "every " + plain_number(std::round(days)) + " days"
              : times_said(incident.per_second)) +
         ", " + incident.faults + " mark " +
         (incident.has_all_nodes
              ? "all " + plain_number(std::round(incident.nodes))
              : "about " + plain_number(in_digits(std::round(incident.nodes), 2))) +
         " nodes dead at once.";
}

std::string lost_heartbeats_sentence(std::optional<std::int64_t> lost_in_a_row) {
  if (!lost_in_a_row) return "";
  if (*lost_in_a_row == 0) return "One lost heartbeat can trip it.";
  if (*lost_in_a_row == 1) return "It survives 1 lost heartbeat in a row.";
  return "It survives " + std::to_string(*lost_in_a_row) + " lost heartbeats in a row.";
}

std::string robustness_json(const std::optional<Headroom>& headroom,
                            const std::vector<GroupRate>& groups,
                            const std::optional<Incident>& incident) {
  // The library writes NaN as null.
  nlohmann::ordered_json out{
      {"headroom", headroom ? headroom->promised().value_or(kAbsent) : kAbsent},
      {"groups", nlohmann::ordered_json::array()},
      {"incidents", nullptr}};
  const auto rounded = [](double value) {
    return std::isfinite(value) ? parse_number(format_number(value, 4)).value() : kAbsent;
  };
  for (const GroupRate& group : groups) {
    for (const std::string& name : group.names)
      out["groups"].push_back({{"name", name},
                               {"false_alarms_per_node_month", rounded(group.monthly.mean)},
                               {"false_alarms_per_node_month_lo", rounded(group.monthly.lo)},
                               {"false_alarms_per_node_month_hi", rounded(group.monthly.hi)}});
  }
  if (incident)
    out["incidents"] = {{"faults", incident->faults},
                        {"per_month", rounded(incident->per_second / kOnceAMonth)},
                        {"nodes", std::llround(incident->nodes)}};
  return out.dump(-1, ' ', false, nlohmann::ordered_json::error_handler_t::replace);
}

}  // namespace flatline::report
