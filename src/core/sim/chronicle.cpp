// Records the suspicions, leaders and single heartbeats of a run, for `flatline timeline`.
#include "sim/chronicle.hpp"

#include <algorithm>
#include <string_view>

#include "sim/event/event_engine.hpp"
#include "sim/stream/stream_engine.hpp"

namespace flatline::sim {
namespace {

constexpr std::uint32_t kAllMonitors = UINT32_MAX;

bool is_within(const CloseUp& close_up, SimInstant at) {
  return at >= close_up.from && at < close_up.to;
}

// The steps are fine up to the deadline, where a level rises, and coarse beyond it.
std::vector<std::pair<float, float>> levels_of(const Judge& judge, const Verdicts& verdicts,
                                               const Outlook& outlook) {
  constexpr int kStepsToDeadline = 20, kFineSteps = 26, kLastStep = 1000;
  std::vector<std::pair<float, float>> levels;
  if (outlook.deadline <= outlook.at || outlook.deadline == SimInstant::never()) return levels;
  const Row& row = judge.panel().rows()[outlook.row];
  const LocalInstant now = judge.shown(row.family, outlook.at);
  const Duration step =
      std::min(outlook.deadline - outlook.at, kLongestTime / kLastStep) / kStepsToDeadline;
  for (int i = 0; i < kLastStep; i = i < kFineSteps ? i + 1 : i * 3 / 2) {
    const double level = verdicts.families[row.family]->suspicion(row.member, now + step * i);
    levels.emplace_back((step * i).seconds(), std::min(level, 1e30));
  }
  return levels;
}

}  // namespace

void Chronicle::record(const PreparedWorld& world, const std::vector<JudgedSetting>& settings,
                       const Block& block, SimInstant end, const std::atomic<bool>* stop) {
  Stage stage(world, settings, block.replication);
  stage.chronicle = this;
  stage.end = end;
  stage.heard_by = close_ups.empty() ? nullptr : this;
  for (const CloseUp& one : close_ups) stage.heard.push_back({one.from, one.to});
  std::sort(stage.heard.begin(), stage.heard.end());
  if (needs_events(*scenario_)) {
    qos::Tally tally = stage.make_tally();
    EventEngine(stage, block, end, tally, Judging::together, stage.heard_by).run(stop, &is_full_);
  } else {
    run_stream(stage, block, stop);
  }
  while (!open_.empty()) close(open_.begin(), SimInstant::never(), false);
}

void Chronicle::begin(const Suspicion& suspicion, bool by_all) {
  if (suspicions.size() + open_.size() >= most_) is_full_ = true;
  if (is_full_) return;
  open_.try_emplace(
      {suspicion.node.value, by_all ? kAllMonitors : suspicion.by.value, suspicion.row}, suspicion);
}

void Chronicle::end(NodeId node, std::optional<NodeId> by, std::size_t row, SimInstant at,
                    bool is_taken_back) {
  const auto open = open_.find({node.value, by ? by->value : kAllMonitors, row});
  if (open != open_.end()) close(open, at, is_taken_back);
}

void Chronicle::end_all(NodeId node, SimInstant at, bool is_taken_back) {
  auto open = open_.lower_bound({node.value, 0, 0});
  while (open != open_.end() && open->second.node == node) open = close(open, at, is_taken_back);
}

Chronicle::Open::iterator Chronicle::close(Open::iterator open, SimInstant at, bool is_taken_back) {
  open->second.end = at;
  open->second.is_taken_back = is_taken_back;
  if (at >= from_) suspicions.push_back(open->second);
  return open_.erase(open);
}

void Chronicle::lead(NodeId node, bool holds, SimInstant at) {
  if (holds) return leaders.push_back({node, at});
  std::find_if(leaders.rbegin(), leaders.rend(), [&](const Leadership& one) {
    return one.node == node;
  })->end = at;
}

void Chronicle::count_leaders(std::uint32_t count, SimInstant at) {
  if (leader_counts.empty() || leader_counts.back().count != count)
    leader_counts.push_back({at, count});
}

bool Chronicle::looks_closely(NodeId node, NodeId monitor, SimInstant at) const {
  return std::any_of(close_ups.begin(), close_ups.end(), [&](const CloseUp& one) {
    return one.node == node && one.monitor == monitor && is_within(one, at);
  });
}

void Chronicle::note_arrival(NodeId node, NodeId monitor, const Judge& judge,
                             const Verdicts& verdicts, SimInstant at) {
  const std::vector<Curve>& curves = judge.panel().curves();
  for (CloseUp& one : close_ups) {
    if (one.node != node || one.monitor != monitor || !is_within(one, at)) continue;
    one.arrivals.push_back(at);
    for (std::size_t c = 0; c < curves.size(); ++c) {
      if (verdicts.curves[c].line.base == LocalInstant::before_all()) continue;
      for (std::size_t k = 0; k < curves[c].rows.size(); ++k) {
        Outlook outlook{at, judge.due_of(verdicts, c, k), curves[c].rows[k], {}};
        outlook.levels = levels_of(judge, verdicts, outlook);
        one.outlooks.push_back(std::move(outlook));
      }
    }
  }
}

// With gossip, and with pings over TCP, the fate of a message is open when it is sent.
bool Chronicle::sends_blindly() const {
  return scenario_->push.gossips || pings_over_connections(scenario_->push);
}

void Chronicle::message(const char* event, NodeId from, NodeId to, SimInstant at) {
  if (sends_blindly() && std::string_view(event) == "send") {
    for (CloseUp& one : close_ups) {
      const bool is_beat = scenario_->push.asks ? one.node == to && one.monitor == from
                                                : one.node == from && one.monitor == to;
      if (is_beat && is_within(one, at)) one.sends.push_back(at);
    }
  }
}

void Chronicle::passage(NodeId from, NodeId to, const world::Passage& passage, SimInstant at) {
  for (CloseUp& one : close_ups) {
    if (!is_within(one, at)) continue;
    const bool is_from_node = one.node == from && one.monitor.value_or(to) == to;
    const bool is_ping = scenario_->push.asks && one.node == to && one.monitor == from;
    if (!is_from_node && !is_ping) continue;
    if (!sends_blindly() && (is_ping || !scenario_->push.asks)) one.sends.push_back(at);
    // TCP sends a lost message again, so that it arrives late.
    const world::Fate fate =
        passage.fate == world::Fate::delivered ? passage.held_up_by : passage.fate;
    if (fate != world::Fate::delivered && fate != world::Fate::held) one.losses.push_back(at);
  }
}

}  // namespace flatline::sim
