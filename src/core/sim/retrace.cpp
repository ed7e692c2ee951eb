// Simulates one listed false alarm again, and collects the messages and faults around it.
#include "sim/retrace.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "base/text.hpp"
#include "sim/event/event_engine.hpp"
#include "sim/stream/stream_engine.hpp"

namespace flatline::sim {
namespace {

constexpr std::int64_t kBeatsAround = 3;
constexpr std::int64_t kBeatsAtEachEnd = 200;  // of a long alarm, at least
constexpr std::int64_t kSilencesKept = 8;      // more than a chart shows

Duration times_within_run(Duration length, std::int64_t count) {
  return std::min(length, kLongestTime / count) * count;
}

// mistakes.csv rounds its times to 12 digits.
bool is_listed_as(SimInstant time, SimInstant listed) {
  return std::abs((time - listed).ns) <= listed.ns / 100'000'000'000 &&
         format_number(static_cast<double>(time.ns) * 1e-9, 12) ==
             format_number(static_cast<double>(listed.ns) * 1e-9, 12);
}

class AlarmRecorder final : public Listener {
 public:
  AlarmRecorder(const protocol::PushSettings& push, const qos::Mistake& wanted, SimInstant from)
      : push_(&push), alarm_{wanted, std::nullopt, from, {}}, from_(from) {}

  void beat(NodeId from, NodeId to, SeqNo seq) override {
    if (is_pair(from, to)) unsent_.push_back(seq);
    if (is_pair(to, from) && push_->asks) ++answers_back_;
  }
  // With gossip, and with pings over TCP, the fate of a message is open when it is sent.
  void message(const char* event, NodeId from, NodeId to, SimInstant at) override {
    if ((push_->gossips || pings_over_connections(*push_)) && std::string_view(event) == "send")
      add_message(from, to, {at, "send"});
  }
  void passage(NodeId from, NodeId to, const world::Passage& passage, SimInstant at) override {
    if (passage.fate == world::Fate::delivered) {
      add_message(from, to, {at, "send", {}, passage.held_up_by, passage.arrival - at});
    } else if (!pings_over_connections(*push_)) {
      add_message(from, to, {at, "lost", {}, passage.fate});
    } else if (is_pair(from, to)) {
      add({at, "lost", "packet", passage.fate});
    }
  }
  void observed(NodeId node, NodeId monitor, const detect::Observation& observation,
                SimInstant at) override {
    if (at < from_ || !is_pair(node, monitor) ||
        observation.kind != detect::ObservationKind::heartbeat)
      return;
    if (at < alarm_.mistake.start && !is_listed_as(at, alarm_.mistake.start)) {
      alarm_.last_arrival = at;
      alarm_.since = sent_.try_emplace(observation.seq, at).first->second;
    }
    add({at, "arrive", push_->asks ? "answer" : "heartbeat"});
  }

  RetracedAlarm take() { return std::move(alarm_); }

 private:
  [[nodiscard]] bool is_pair(NodeId first, NodeId second) const {
    return first == alarm_.mistake.monitored && second == alarm_.mistake.monitor;
  }

  void add_message(NodeId from, NodeId to, AlarmEvent event) {
    if (is_pair(from, to) && !unsent_.empty()) {
      if (event.at >= from_ && event.at < alarm_.mistake.start) sent_[unsent_.back()] = event.at;
      unsent_.pop_back();
      event.subject = push_->asks ? "answer" : "heartbeat";
      add(event);
    } else if (is_pair(to, from) && push_->asks) {
      event.subject = "ping";
      if (answers_back_ == 0) add(event);
      answers_back_ = std::max(0, answers_back_ - 1);
    }
  }

  void add(const AlarmEvent& event) {
    if (event.at < from_) return;
    const qos::Mistake& mistake = alarm_.mistake;
    const Duration kept = std::max(times_within_run(push_->interval, kBeatsAtEachEnd),
                                   times_within_run(mistake.start - alarm_.since, kSilencesKept));
    if (event.at - mistake.start <= kept || mistake.end - event.at <= kept) {
      alarm_.events.push_back(event);
    } else if (alarm_.events.empty() || alarm_.events.back().event != "left_out") {
      alarm_.events.push_back({event.at, "left_out"});
    }
  }

  const protocol::PushSettings* push_;
  RetracedAlarm alarm_;
  SimInstant from_;
  std::vector<SeqNo> unsent_;  // beat() has announced them
  int answers_back_ = 0;       // the same for the monitor's own, if the node watches it too
  std::map<SeqNo, SimInstant> sent_;
};

std::vector<AlarmEvent> faults_around(const Stage& stage, const qos::Mistake& mistake,
                                      SimInstant from) {
  std::vector<AlarmEvent> events;
  const auto add = [&](world::Timeline faults, const char* begins, const char* ends,
                       const char* subject) {
    for (auto one = faults.next(); one && one->start <= stage.end; one = faults.next()) {
      if (one->end <= from) continue;
      events.push_back({one->start, begins, subject});
      if (one->end != SimInstant::never()) events.push_back({one->end, ends, subject});
    }
  };
  const world::Truth& truth = stage.truth;
  const NodeId node = mistake.monitored, monitor = mistake.monitor;
  for (const auto& [id, subject] : {std::pair{node, "node"}, std::pair{monitor, "monitor"}}) {
    add(truth.crashes(id), "crash", "recover", subject);
    add(truth.stalls(id), "stall", "wake", subject);
    add(truth.overloads(id), "overload", "relief", subject);
  }
  add(truth.gray_failures(node), "gray", "mend", "node");
  add(truth.partitions(node, monitor), "partition", "heal", "link");
  add(truth.hold_ups(node, monitor), "hold_up", "release", "link");
  add(truth.partitions(monitor, node), "partition", "heal", "way back");
  add(truth.hold_ups(monitor, node), "hold_up", "release", "way back");
  if (const auto step = truth.clock(monitor).step_in(std::max(from, truth.begin()), mistake.start))
    events.push_back({*step, "clock_step", "monitor"});
  return events;
}

// Adds the faults and the verdicts to the messages.
void complete_events(const Stage& stage, RetracedAlarm& alarm) {
  const scenario::Scenario& scenario = stage.world->scenario();
  const qos::Mistake& mistake = alarm.mistake;
  const SimInstant from = alarm.since - times_within_run(scenario.push.interval, kBeatsAround);
  std::vector<AlarmEvent> events;
  bool is_cut_short = mistake.end.ns == scenario.duration.ns;
  std::set<std::pair<SimInstant, std::string_view>> of_link;
  for (const AlarmEvent& fault : faults_around(stage, mistake, from)) {
    if (fault.subject == "link") of_link.emplace(fault.at, fault.event);
    if (fault.subject == "way back" && of_link.contains({fault.at, fault.event})) continue;
    events.push_back(fault);
    is_cut_short |= fault.at == mistake.end && (fault.event == "crash" || fault.event == "gray");
  }
  events.push_back({mistake.start, "suspect"});
  std::copy_if(alarm.events.begin(), alarm.events.end(), std::back_inserter(events),
               [&](const AlarmEvent& event) { return event.at >= from; });
  events.push_back({mistake.end, is_cut_short ? "end" : "trust"});
  std::stable_sort(events.begin(), events.end(),
                   [](const AlarmEvent& a, const AlarmEvent& b) { return a.at < b.at; });
  alarm.events = std::move(events);
}

qos::Tally run_heard(Stage& stage, const Block& block) {
  const scenario::Scenario& scenario = stage.world->scenario();
  if (!needs_events(scenario)) return run_stream(stage, block, nullptr);
  qos::Tally tally = stage.make_tally();
  EventEngine(stage, coupled(scenario, block), stage.end, tally, Judging::together, stage.heard_by)
      .run(nullptr);
  return tally;
}

}  // namespace

std::optional<RetracedAlarm> retrace(const scenario::Scenario& scenario, Duration warm_up,
                                     const JudgedSetting& setting, std::size_t row,
                                     const qos::Mistake& wanted) {
  const protocol::PushSettings& push = scenario.push;
  const auto sender = static_cast<std::size_t>(
      std::find(push.from.begin(), push.from.end(), wanted.monitored) - push.from.begin());
  if (sender == push.from.size()) return std::nullopt;
  const PreparedWorld world(scenario, warm_up, kMistakesListed, false);
  RetracedAlarm alarm;
  // A second run looks further back if the first has not recorded the last arrival.
  for (const std::int64_t beats_before : {1'000, 300'000}) {
    Stage stage(world, {setting}, wanted.replication);
    const SimInstant heard_from =
        std::max(stage.truth.begin(), wanted.start - times_within_run(push.interval, beats_before));
    stage.heard = {{heard_from, SimInstant::never()}};
    // It stops between two heartbeats, so that the last one does not look lost.
    stage.end =
        std::min(wanted.end + times_within_run(push.interval, kBeatsAround) - push.interval / 2,
                 SimInstant{scenario.duration.ns});
    AlarmRecorder recorder(push, wanted, heard_from);
    stage.heard_by = &recorder;
    const std::vector<qos::Mistake> all =
        run_heard(stage, {wanted.replication, sender, sender + 1}).first_mistakes.of(row);
    const auto found = std::find_if(all.begin(), all.end(), [&](const qos::Mistake& one) {
      return one.monitored == wanted.monitored && one.monitor == wanted.monitor &&
             one.cause == wanted.cause && is_listed_as(one.start, wanted.start) &&
             is_listed_as(one.end, wanted.end);
    });
    if (found == all.end()) return std::nullopt;
    alarm = recorder.take();
    alarm.mistake = *found;
    complete_events(stage, alarm);
    if (alarm.last_arrival || heard_from == stage.truth.begin()) break;
  }
  return alarm;
}

}  // namespace flatline::sim
