#include "sim/replay/record.hpp"

#include <deque>
#include <map>

#include "sim/event/event_engine.hpp"

namespace flatline::sim {
namespace {

// Follows one pair; everything else that happens on the wire is let pass.
class PairRecorder final : public Listener {
 public:
  PairRecorder(NodeId sender, NodeId monitor, SimInstant begin, bool drops_late_answers,
               const std::function<void(const BeatTaken&)>& take)
      : sender_(sender),
        monitor_(monitor),
        begin_(begin),
        drops_late_answers_(drops_late_answers),
        take_(take) {}

  void message(const char* event, NodeId from, NodeId to, SimInstant at) override {
    if (out_.restarted || from != sender_ || to != monitor_) return;
    if (std::string_view(event) != "arrive") return;
    if (drops_late_answers_) inbox_.clear();
    inbox_.push_back(at);
  }

  void beat(NodeId from, NodeId to, SeqNo seq) override {
    if (out_.restarted || from != sender_ || to != monitor_) return;
    const std::int64_t skipped = seq.value - out_.sent;
    if (skipped_.empty() || skipped_.rbegin()->second != skipped) skipped_[seq.value] = skipped;
    ++out_.sent;
  }

  void observed(NodeId monitored, NodeId monitor, const detect::Observation& observation,
                SimInstant at) override {
    if (out_.restarted || monitored != sender_ || monitor != monitor_) return;
    const SimInstant arrived = inbox_.front();
    if (!drops_late_answers_) inbox_.pop_front();
    take_({observation.seq.value, std::prev(skipped_.upper_bound(observation.seq.value))->second,
           since_begin({observation.sent_at.ns}), since_begin(at), at - arrived});
  }

  void node(const char* event, NodeId node, SimInstant) override {
    if (std::string_view(event) == "crash" && (node == sender_ || node == monitor_))
      out_.restarted = true;
  }

  [[nodiscard]] BeatsTaken result() const { return out_; }

 private:
  [[nodiscard]] SimInstant since_begin(SimInstant t) const { return {t.ns - begin_.ns}; }

  NodeId sender_, monitor_;
  SimInstant begin_;
  bool drops_late_answers_;  // The monitor takes in only the answer to its last question.
  const std::function<void(const BeatTaken&)>& take_;
  BeatsTaken out_;
  std::deque<SimInstant> inbox_;                  // arrivals not yet taken in
  std::map<std::int64_t, std::int64_t> skipped_;  // from this number on, so many were skipped
};

}  // namespace

BeatsTaken record_pair(const PreparedWorld& world,
                       const std::function<void(const BeatTaken&)>& take) {
  const scenario::Scenario& scenario = world.scenario();
  const std::vector<JudgedSetting> no_settings;
  Stage stage(world, no_settings, 0);
  qos::Tally tally = stage.make_tally();
  const std::size_t watched = scenario.push.first_watched();
  const NodeId sender = scenario.push.from[watched];
  const NodeId monitor = scenario.push.monitors_of(watched).front();
  const bool drops_late_answers = scenario.push.asks && !scenario.push.asks->connected;
  PairRecorder recorder(sender, monitor, stage.truth.begin(), drops_late_answers, take);
  EventEngine engine(stage, coupled(scenario, {0, watched, watched + 1}), {scenario.duration.ns},
                     tally, Judging::one_by_one, &recorder);
  engine.run(nullptr);
  return recorder.result();
}

}  // namespace flatline::sim
