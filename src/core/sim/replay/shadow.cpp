// Runs detectors on the heartbeats of a live system, one by one, with the rules of a replay.
#include "sim/replay/shadow.hpp"

#include <algorithm>

#include "sim/replay/warm_up.hpp"
#include "sim/verdicts/judge.hpp"

namespace flatline::sim {

struct Shadow::State {
  // Instants count from the sender's first heartbeat.
  struct WatchedSender {
    WatchedSender(State& all, LocalInstant first_at)
        : first(first_at),
          judge(all.panel, monitor, all.no_stalls, {}, {}, all.scratch),
          verdicts(judge.fresh({}, 0)) {
      monitor.check_phases.resize(all.panel.rows().size());
    }

    LocalInstant first;
    Monitor monitor;
    Judge judge;
    Verdicts verdicts;
    std::int64_t seen = 0;
    SimInstant warm_since = SimInstant::never();
  };

  State(const std::vector<JudgedSetting>& settings, Duration interval)
      : panel(settings, interval, 1, false), scratch(panel), warm_up(settings, panel) {}

  // Periodic checks start when counting starts, as in a replay.
  void begin_to_count(WatchedSender& watched, SimInstant now) const {
    watched.warm_since = now;
    for (std::size_t row = 0; row < panel.rows().size(); ++row) {
      const Duration every = panel.rows()[row].check_every;
      if (every.ns > 0) watched.monitor.check_phases[row] = {now.ns % every.ns};
    }
    watched.judge.find_earliest(watched.verdicts);
  }

  Panel panel;
  JudgeScratch scratch;
  WarmUp warm_up;
  world::TimelineView no_stalls;
  std::vector<std::unique_ptr<WatchedSender>> senders;
  std::vector<std::size_t> alarms;
  std::vector<Duration> waits;
};

Shadow::Shadow(const std::vector<JudgedSetting>& settings, Duration interval)
    : x_(std::make_unique<State>(settings, interval)) {}

Shadow::~Shadow() = default;

std::span<const std::size_t> Shadow::arrive(std::size_t sender, const Arrival& beat) {
  State& s = *x_;
  if (s.senders.size() <= sender) s.senders.resize(sender + 1);
  if (!s.senders[sender]) s.senders[sender] = std::make_unique<State::WatchedSender>(s, beat.at);
  State::WatchedSender& watched = *s.senders[sender];
  const SimInstant now{beat.at.ns - watched.first.ns};
  s.alarms.clear();
  watched.judge.settle(watched.verdicts, now, [&](std::size_t row, const Verdict& verdict) {
    if (verdict.since >= watched.warm_since) s.alarms.push_back(row);
  });
  watched.judge.observe(watched.verdicts, now,
                        {detect::ObservationKind::heartbeat,
                         {0},
                         {beat.seq},
                         {beat.sent_at.ns - watched.first.ns},
                         true},
                        [](std::size_t, const Verdict&, Output) {});
  if (!is_warm(sender) && s.warm_up.is_over(watched.verdicts.families, watched.seen++))
    s.begin_to_count(watched, now);
  return s.alarms;
}

bool Shadow::is_warm(std::size_t sender) const {
  return x_->senders[sender]->warm_since != SimInstant::never();
}

std::vector<std::size_t> Shadow::just_suspecting(std::size_t sender) const {
  const State::WatchedSender& watched = *x_->senders[sender];
  const SimInstant last = watched.verdicts.observed_at;
  std::vector<std::size_t> out;
  if (watched.verdicts.earliest_due > last || watched.warm_since >= last) return out;
  Verdicts copy = watched.verdicts.clone();
  watched.judge.settle(copy, last + nanoseconds(1),
                       [&](std::size_t row, const Verdict&) { out.push_back(row); });
  return out;
}

std::span<const Duration> Shadow::waits(std::size_t sender) {
  State& s = *x_;
  const State::WatchedSender& watched = *s.senders[sender];
  const SimInstant last = watched.verdicts.observed_at;
  s.waits.assign(s.panel.rows().size(), Duration{});
  for (std::size_t c = 0; c < s.panel.curves().size(); ++c) {
    const std::vector<std::uint32_t>& rows = s.panel.curves()[c].rows;
    for (std::size_t k = 0; k < rows.size(); ++k) {
      const SimInstant due =
          k < watched.verdicts.curves[c].from
              ? watched.judge.final_suspicion(rows[k], watched.verdicts.rows[rows[k]])
              : watched.judge.due_of(watched.verdicts, c, k);
      s.waits[rows[k]] = std::clamp(due, last, last + kLongestTime) - last;
    }
  }
  return s.waits;
}

}  // namespace flatline::sim
