#pragma once
// Writes down what happens in some minutes of a run or a replay, and finds minutes worth a look.

#include <algorithm>
#include <array>
#include <atomic>
#include <cstddef>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "flatline/sim/run.hpp"
#include "sim/listener.hpp"

namespace flatline::sim {

class TimelineRecorder final : public Listener {
 public:
  TimelineRecorder(std::size_t limit, NodeId any_monitor, SimInstant from = {})
      : limit_(limit), monitor_(any_monitor), from_(from) {}

  void message(const char* event, NodeId from, NodeId to, SimInstant at) override {
    if (at >= from_) add({at, from, to, 0, event});
  }
  void node(const char* event, NodeId node, SimInstant at) override {
    add({at, node, monitor_, 0, event});
  }
  void verdict(NodeId monitored, NodeId monitor, std::size_t row, bool suspect,
               SimInstant at) override {
    add({at, monitored, monitor, row, suspect ? "suspect" : "trust"});
  }

  // Verdicts are found lazily, after the fact: the order of time is restored here.
  std::vector<TimelineEntry> take() {
    entries_.insert(entries_.begin(), lasting_.begin(), lasting_.end());
    keep_earliest();
    return std::move(entries_);
  }

  void add(TimelineEntry entry) {
    if (entry.at >= from_) {
      entries_.push_back(entry);
      if (entries_.size() / 2 > limit_) keep_earliest();
    } else if (from_.ns > 0) {
      note_lasting(entry);
    }
  }

 private:
  void keep_earliest() {
    std::stable_sort(entries_.begin(), entries_.end(),
                     [](const TimelineEntry& a, const TimelineEntry& b) { return a.at < b.at; });
    if (entries_.size() > limit_) entries_.resize(limit_);
  }

  // Keeps what has begun before `from_` and not ended.
  void note_lasting(TimelineEntry entry) {
    static constexpr std::array<std::pair<std::string_view, std::string_view>, 6> kBands{
        {{"suspect", "trust"},
         {"crash", "recover"},
         {"stall", "wake"},
         {"partition", "heal"},
         {"gray", "mend"},
         {"copy", "copied"}}};
    const std::string_view event = entry.event;
    entry.at = from_;
    for (const auto& [begins, ends] : kBands) {
      if (event == begins) lasting_.push_back(entry);
      if (event != ends) continue;
      std::erase_if(lasting_, [&, began = begins](const TimelineEntry& e) {
        return e.event == began && e.monitored == entry.monitored && e.monitor == entry.monitor &&
               e.row == entry.row;
      });
    }
  }

  std::size_t limit_;
  NodeId monitor_;
  SimInstant from_;
  std::vector<TimelineEntry> entries_;
  std::vector<TimelineEntry> lasting_;
};

// Hears of the first suspicion or crash, and asks the run to stop there.
class TroubleFinder final : public Listener {
 public:
  /// `counts_crashes`: a crash is trouble even if nobody notices it.
  explicit TroubleFinder(bool counts_crashes = true) : counts_crashes_(counts_crashes) {}

  void node(const char* event, NodeId, SimInstant at) override {
    if (counts_crashes_ && std::string_view(event) == "crash") note(at);
  }
  void verdict(NodeId, NodeId, std::size_t, bool suspect, SimInstant at) override {
    if (suspect) note(at);
  }

  [[nodiscard]] const std::atomic<bool>* stop() const { return &found_; }
  [[nodiscard]] std::optional<SimInstant> first() const { return first_; }

 private:
  void note(SimInstant at) {
    if (at < SimInstant{0}) return;
    first_ = first_ ? std::min(*first_, at) : at;
    found_.store(true, std::memory_order_relaxed);
  }

  bool counts_crashes_;
  std::optional<SimInstant> first_;
  std::atomic<bool> found_ = false;
};

/// Passes on what happens to some senders and to the monitors, of all nodes that run.
class Follower final : public Listener {
 public:
  Follower(const scenario::Scenario& scenario, const Block& block, Listener& listener)
      : listener_(&listener), senders_(scenario.world.cluster.size()), nodes_(senders_) {
    if (is_acted_on(scenario)) {
      worked_on_.resize(nodes_.size());
      for (const NodeId node : scenario.team->watched) worked_on_[node.value] = true;
    }
    for (std::size_t i = block.first; i < block.last; ++i) {
      senders_[scenario.push.from[i].value] = nodes_[scenario.push.from[i].value] = true;
      for (const NodeId monitor : scenario.push.monitors_of(i)) nodes_[monitor.value] = true;
    }
  }

  /// Heartbeats are followed up to here only.
  void follow_messages_until(SimInstant end) { messages_end_ = end; }
  /// Whether a controller or a vote acts on nodes that are held dead.
  static bool is_acted_on(const scenario::Scenario& scenario) {
    return scenario.team && scenario.team->whom() == protocol::TeamSettings::Watched::some;
  }

  void message(const char* event, NodeId from, NodeId to, SimInstant at) override {
    // What these send each other is their work, and no heartbeat.
    if (at >= messages_end_ || (is_worked_on(from) && is_worked_on(to))) return;
    if (senders_[from.value]) listener_->message(event, from, to, at);
  }
  void node(const char* event, NodeId node, SimInstant at) override {
    if (nodes_[node.value] || is_worked_on(node)) listener_->node(event, node, at);
  }
  void verdict(NodeId monitored, NodeId monitor, std::size_t row, bool suspect,
               SimInstant at) override {
    if (senders_[monitored.value] || is_worked_on(monitored))
      listener_->verdict(monitored, monitor, row, suspect, at);
  }

 private:
  [[nodiscard]] bool is_worked_on(NodeId node) const {
    return !worked_on_.empty() && worked_on_[node.value];
  }

  Listener* listener_;
  std::vector<bool> senders_, nodes_;  // by NodeId
  std::vector<bool> worked_on_;        // the same: on whom somebody acts; empty: nobody does
  SimInstant messages_end_ = SimInstant::never();
};

}  // namespace flatline::sim
