#include "report/text/robustness_words.hpp"

#include <algorithm>
#include <cmath>
#include <nlohmann/json.hpp>

#include "flatline/base/text.hpp"
#include "flatline/base/words.hpp"
#include "flatline/report/rates.hpp"
#include "report/text/grid_words.hpp"

namespace flatline::report {
namespace {

constexpr double kGroupNoise = 1.5;

// "in each group and with half or twice the delay"
std::string format_scope(const Headroom& headroom) {
  std::vector<std::string> parts;
  if (headroom.has_groups) parts.emplace_back("in each group");
  if (headroom.has_round_trips) parts.emplace_back("with half or twice the delay");
  return joined(parts, " and ");
}

std::string format_group(const GroupRate& group) {
  constexpr std::size_t kMostNames = 3;
  if (group.names.size() <= kMostNames) return joined(group.names, " and ");
  return group.names.front() + " and " + std::to_string(group.names.size() - 1) + " others";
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

std::string headroom_sentence(const Robustness& found, bool has_others) {
  if (!found.headroom)
    return found.is_fragile ? "This choice is fragile. To allow for worse faults, add --headroom " +
                                  format_number(kUsualHeadroom) + "."
                            : "";
  const Headroom& headroom = *found.headroom;
  if (!headroom.obstacle.empty()) return unknown_headroom_sentence(headroom.obstacle);
  const std::string scope = format_scope(headroom);
  const std::string tail =
      (scope.empty() ? "." : ", " + scope + ".") +
      (headroom.has_rate_limit ? "" : " No target limits false alarms there: add --at-most.");
  if (!headroom.factor)
    return std::string("It has no headroom: ") + (has_others ? "no setting is" : "it is not") +
           " shown to meet the targets " + (scope.empty() ? "in each group" : scope) + ".";
  const std::string unknown = headroom.unchanged.empty() || headroom.asked == 1
                                  ? ""
                                  : unknown_headroom_sentence(format_unchanged(headroom.unchanged));
  if (!headroom.has_faults)
    return (unknown.empty() ? "No worse faults were tried: the scenario has no recurring fault or "
                              "burst of loss."
                            : unknown) +
           (scope.empty() ? "" : " It meets the targets " + scope + ".");
  const std::string holds =
      *headroom.factor > 1
          ? "meets the targets if " + format_worse_faults(headroom, *headroom.factor)
          : "meets the targets with the faults as given";
  if (!unknown.empty()) return unknown + " It " + holds + tail;
  if (*headroom.factor >= headroom.asked)
    return (headroom.asked > 1 ? "It still " : "It ") + holds + tail;
  return "It has less headroom than the " + format_number(headroom.asked) + " you asked for. It " +
         holds + tail;
}

bool has_worse_group(const Robustness& found, double average) {
  // The groups have simulations of their own, so chance can put all below the average.
  return !found.groups.empty() && ((found.groups.front().monthly.mean >= average &&
                                    found.groups.front().monthly.lo > average) ||
                                   std::ranges::any_of(found.groups, [&](const GroupRate& group) {
                                     return group.monthly.hi > kGroupNoise * average;
                                   }));
}

std::string group_sentence(const Robustness& found, double average, const std::string& alarm,
                           bool is_per_hour) {
  if (found.groups.empty()) return "";
  if (!has_worse_group(found, average))
    return "No group of nodes has clearly more " + alarm + "s than the others.";
  const GroupRate& worst = found.groups.front();
  double most = 0;
  for (const GroupRate& group : found.groups) most = std::fmax(most, group.monthly.hi);
  // A small group with few counted alarms may be the worst all the same.
  const bool is_known = !(worst.monthly.mean < average) && most <= kGroupNoise * worst.monthly.hi;
  const Estimate rate =
      is_known ? Estimate{worst.monthly.mean * kOnceAMonth, worst.monthly.lo * kOnceAMonth,
                          worst.monthly.hi * kOnceAMonth}
               : Estimate{kAbsent, kAbsent, most * kOnceAMonth};
  return (rate.has_mean() ? "A node of the worst group, " + format_group(worst) + ","
                          : "A node of any group") +
         " has a " + alarm + " " + rate_phrase(is_per_hour, rate) + ".";
}

std::string failing_group(const Robustness& found) {
  const auto worst = std::ranges::max_element(found.groups, {}, &GroupRate::standing);
  if (worst == found.groups.end() || worst->standing == Standing::met) return "";
  return "Group " + format_group(*worst) +
         (worst->standing == Standing::missed ? " misses" : " may miss") +
         (worst->is_too_slow ? " the time limit" : " the rate limit") +
         ", which the average meets.";
}

std::string incident_sentence(const Robustness& found) {
  if (!found.incident) return "";
  const Incident& incident = *found.incident;
  const double days = kOnceADay / incident.per_second;
  constexpr double kFewestDays = 3, kMostDays = 60;
  return "About " +
         (days >= kFewestDays && days <= kMostDays
              ? "every " + plain_number(std::round(days)) + " days"
              : times_said(incident.per_second)) +
         ", " + incident.faults + " make it give up " +
         (incident.has_all_nodes
              ? "all " + plain_number(std::round(incident.nodes))
              : "some " + plain_number(in_digits(std::round(incident.nodes), 2))) +
         " nodes at once.";
}

std::string lost_heartbeats_sentence(const Robustness& found) {
  if (!found.lost_in_a_row) return "";
  if (*found.lost_in_a_row == 0) return "One lost heartbeat can trip it.";
  if (*found.lost_in_a_row == 1) return "It survives 1 lost heartbeat in a row.";
  return "It survives " + std::to_string(*found.lost_in_a_row) + " lost heartbeats in a row.";
}

std::string robustness_json(const Robustness& found) {
  // The library writes NaN as null.
  nlohmann::ordered_json out{
      {"headroom", found.headroom ? found.headroom->promised().value_or(kAbsent) : kAbsent},
      {"groups", nlohmann::ordered_json::array()},
      {"incidents", nullptr}};
  const auto rounded = [](double value) {
    return std::isfinite(value) ? parse_number(format_number(value, 4)).value() : kAbsent;
  };
  for (const GroupRate& group : found.groups) {
    for (const std::string& name : group.names)
      out["groups"].push_back({{"name", name},
                               {"false_alarms_per_node_month", rounded(group.monthly.mean)},
                               {"false_alarms_per_node_month_lo", rounded(group.monthly.lo)},
                               {"false_alarms_per_node_month_hi", rounded(group.monthly.hi)}});
  }
  if (found.incident)
    out["incidents"] = {{"faults", found.incident->faults},
                        {"per_month", rounded(found.incident->per_second / kOnceAMonth)},
                        {"nodes", std::llround(found.incident->nodes)}};
  return out.dump(-1, ' ', false, nlohmann::ordered_json::error_handler_t::replace);
}

}  // namespace flatline::report
