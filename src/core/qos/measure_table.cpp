// What each measure is called, counted in and computed from: the columns of cells.csv.

#include <algorithm>
#include <array>

#include "flatline/base/check.hpp"
#include "qos/measures.hpp"

namespace flatline::qos {
namespace {

// Letters in formulas are those that `explain measures` explains.
constexpr std::array kMeasures{
    MeasureInfo{
        "detection_time_mean_s", false,
        "mean detection time, T_D, over every moment at which the node could crash and be detected",
        "mean detection time", "s", "sum of T_D / number of D"},
    MeasureInfo{"detection_time_p50_s", false, "median detection time",
                "time in which half of the crashes are detected", "s",
                "the least t with T_D <= t in 50 % of C"},
    MeasureInfo{"detection_time_p90_s", false, "detection time that 90 % of crashes stay within",
                "time in which 90 % are detected", "s", "the least t with T_D <= t in 90 % of C"},
    MeasureInfo{"detection_time_p99_s", false, "detection time that 99 % of crashes stay within",
                "time in which 99 % are detected", "s", "the least t with T_D <= t in 99 % of C"},
    MeasureInfo{"detection_time_p999_s", false, "detection time that 99.9 % of crashes stay within",
                "time in which 99.9 % are detected", "s",
                "the least t with T_D <= t in 99.9 % of C"},
    MeasureInfo{"detection_time_max_s", false, "longest detection time seen",
                "longest detection time", "s",
                "the largest T_D; infinite if one of C is never detected. Long runs of detectors "
                "whose wait varies try only a sample of C"},
    MeasureInfo{"already_suspected", false,
                "share of crashes at which the node was suspected for good",
                "suspected before it crashed", "share",
                "moments of C at which the node was already suspected and stayed so / C"},
    MeasureInfo{"never_detected", false,
                "share of crashes that are never detected (no deadline yet); infinite in quantiles",
                "never detected", "share", "(C - D) / C"},
    MeasureInfo{"mistakes", true,
                "false alarms: the node is suspected while it and its monitor are up",
                "false alarms", "count", "M"},
    MeasureInfo{"mistake_rate_per_hour", false,
                "false alarms an hour, lambda_M, of one monitored pair; of the states first, "
                "majority and all, of one node",
                "false alarms an hour", "1/h", "M / W"},
    MeasureInfo{
        "false_alarms_per_node_month", false,
        "false alarms in 30 days; for how often a healthy node is suspected, see the state first",
        "false alarms per node per month", "1/month", "720 h x M / W"},
    MeasureInfo{"false_alarms_per_cluster_week", false,
                "false alarms in the whole cluster in 7 days of simulated time: over all pairs; of "
                "the states first, majority and all, over all watched nodes",
                "false alarms per cluster per week", "1/week",
                "168 h x M / W x pairs (or nodes) watched at a time, on average"},
    MeasureInfo{"mistakes_per_heartbeat", false, "false alarms per heartbeat sent, over all pairs",
                "false alarms per heartbeat", "1", "M / heartbeats"},
    MeasureInfo{"mistake_recurrence_mean_s", false,
                "mean time between the beginnings of two false alarms, T_MR",
                "time between two false alarms", "s", "W / M"},
    MeasureInfo{"mistake_duration_mean_s", false,
                "mean duration of the false alarms that ended, T_M", "how long a false alarm lasts",
                "s", "time of the false alarms that ended / their number"},
    MeasureInfo{"query_accuracy", false,
                "P_A, the share of up time in which the node is not suspected",
                "how often the answer is right while the node is up", "share", "1 - S / W"},
    MeasureInfo{"good_period_mean_s", false,
                "mean time in which the node is trusted between two false alarms, T_G",
                "trusted time between two false alarms", "s", "(W - S) / M"},
    MeasureInfo{"missed", true,
                "crashes after which the node recovered before it was suspected for good",
                "crashes that nobody detected in time", "count",
                "crashes that happened and whose node was back before it was suspected for good"},
    MeasureInfo{
        "censored", true, "crashes still undetected when the run or the monitor ended",
        "crashes that were not detected before the end", "count",
        "crashes that happened and were not detected yet when the run or the monitor ended"},
    MeasureInfo{"crash_detection_time_mean_s", false,
                "mean detection time of the crashes that happened",
                "time to detect the crashes that happened", "s",
                "sum of the times from crash to lasting suspicion / crashes detected"},
    MeasureInfo{"heartbeats", true, "heartbeats sent, over all pairs", "heartbeats sent", "count",
                "heartbeats of all pairs"},
    MeasureInfo{"delivered_ratio", false, "share of heartbeats neither lost nor cut",
                "heartbeats that arrived", "share", "heartbeats neither lost nor cut / heartbeats"},
    MeasureInfo{"messages_per_s", false, "messages sent in the cluster",
                "messages a second, in the cluster", "1/s", "messages / simulated time"},
    MeasureInfo{"messages_per_s_busiest", false, "sent and received by the busiest node",
                "messages a second, of the busiest node", "1/s",
                "messages that it sends and gets / simulated time"},
    MeasureInfo{"bytes_per_s", false, "payload and 66 header bytes per message, in the cluster",
                "bytes a second, in the cluster", "B/s",
                "(payload + 66 bytes of headers) of all messages / simulated time"},
    MeasureInfo{"link_share", false, "of a 1 Gbit/s link, taken by the busiest node's messages",
                "how full a link of 1 Gbit/s gets", "share",
                "messages_per_s_busiest x bytes of a message x 8 / 10^9"},
    MeasureInfo{"gray_detected", true, "gray failures that were suspected when they ended",
                "gray failures detected", "count",
                "gray failures at whose end the node was suspected"},
    MeasureInfo{
        "gray_missed", true,
        "gray failures that were never detected: no monitor suspected the node at their end",
        "gray failures that nobody detected", "count",
        "gray failures at whose end the node was not suspected"},
    MeasureInfo{"gray_detection_time_mean_s", false,
                "mean detection time of the gray failures that were detected",
                "time to detect a gray failure", "s",
                "sum of the times from its beginning to lasting suspicion / gray_detected"},
    MeasureInfo{"suspicions_per_member_hour", false,
                "probes of a live member that got no answer at all; only swim and memberlist",
                "probes that failed without cause, per member per hour", "1/h",
                "probes of a live member that got no answer at all / hours that members were up"},
    MeasureInfo{"more_than_one_term_ratio", false,
                "share of crashed leaders whose place was not taken in the next term",
                "elections that had to be repeated", "share",
                "crashed leaders that were not replaced in the next term / crashed leaders that "
                "were replaced"},
    MeasureInfo{"two_leaders_s", false,
                "time in which two nodes led at once, neither of them stalled",
                "time with two leaders", "s",
                "time in which two nodes led at once, neither of them stalled"},
    MeasureInfo{"lease_overlap_s", false,
                "time in which two nodes held one lease at once, neither of them stalled",
                "time with two holders of one lease", "s",
                "time in which two nodes held it at once, neither of them stalled"},
    // In the order of qos::Cause.
    MeasureInfo{"mistakes_by_partition", true, "false alarms after a partition had cut a message",
                "false alarms by a partition", "count", "those of M with this cause"},
    MeasureInfo{"mistakes_by_sender_stall", true,
                "false alarms after a stall of the sender had held up a heartbeat",
                "false alarms by a stall of the sender", "count", "those of M with this cause"},
    MeasureInfo{"mistakes_by_monitor_stall", true,
                "false alarms while a heartbeat waited in the socket of a stalled monitor",
                "false alarms by a stall of the monitor", "count", "those of M with this cause"},
    MeasureInfo{"mistakes_by_host_stall", true,
                "the same, for stalls of a whole host, rack or zone",
                "false alarms by a stall of a whole host, rack or zone", "count",
                "those of M with this cause"},
    MeasureInfo{
        "mistakes_by_restart", true,
        "false alarms after a crash and restart: before the first heartbeat of the sender arrived, "
        "or by loss or delay while the detector's window had fewer than 30 gaps; "
        "in a team also those by crashes of the members that it needs",
        "false alarms by a restart", "count", "those of M with this cause"},
    MeasureInfo{"mistakes_by_hold_up", true, "false alarms after the link had held up a heartbeat",
                "false alarms by a link that held messages up", "count",
                "those of M with this cause"},
    MeasureInfo{
        "mistakes_by_overload", true,
        "false alarms while the sender or the monitor was overloaded, or in a team still behind",
        "false alarms by overload", "count", "those of M with this cause"},
    MeasureInfo{"mistakes_by_clock", true, "false alarms after the monitor's wall clock was set",
                "false alarms by a clock that was set", "count", "those of M with this cause"},
    MeasureInfo{"mistakes_by_loss", true, "false alarms after a lost message",
                "false alarms by loss", "count", "those of M with this cause"},
    MeasureInfo{"mistakes_by_delay", true, "false alarms caused only by delay",
                "false alarms by delay", "count", "those of M with this cause"},
    MeasureInfo{"mistakes_by_combination", true, "false alarms with several of these causes",
                "false alarms by several causes at once", "count", "those of M with this cause"},
    MeasureInfo{"lasting_mistake_share", false,
                "share of the false alarms that never ended, because a team had split for good",
                "false alarms that never ended", "share",
                "those of M that still stood long after the faults were over / M"},
    MeasureInfo{"unforeseen_crashes", true,
                "crashes of a team's run that took too long to fit its crash experiments; if there "
                "are any, the detection times are those of the run",
                "crashes that contradict the crash experiments", "count",
                "crashes that took longer than every experiment, if chance cannot explain so many"},
    MeasureInfo{"no_leader_share", false,
                "share of the time in which nobody led or held the lease; a stalled leader does "
                "not count",
                "time without a leader", "share",
                "time in which no node led that was up and not stalled / simulated time"},
    MeasureInfo{"never_trusted_nodes", true,
                "healthy nodes that are never trusted, even without faults and bursts of loss; "
                "where one member leads, all members if mostly nobody does",
                "nodes that are never trusted", "count",
                "nodes that are trusted for less than 1 % of a short calm trial"},
};

}  // namespace

std::span<const MeasureInfo> measures() {
  return kMeasures;
}

std::size_t measure_index(std::string_view name) {
  const auto at = std::find_if(kMeasures.begin(), kMeasures.end(),
                               [&](const MeasureInfo& info) { return info.name == name; });
  FLATLINE_CHECK(at != kMeasures.end(), "a measure has this name");
  return static_cast<std::size_t>(at - kMeasures.begin());
}

std::string_view name_of(Cause cause) {
  constexpr std::string_view kPrefix = "mistakes_by_";
  static const std::size_t first = measure_index("mistakes_by_partition");
  return kMeasures[first + static_cast<std::size_t>(cause)].name.substr(kPrefix.size());
}

}  // namespace flatline::qos
