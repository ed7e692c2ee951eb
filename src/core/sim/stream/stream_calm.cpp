// Skips the calm time of one pair. A search in the draws of the link finds the next heartbeat that
// could change a verdict. The heartbeats before it are only counted. The detectors receive just
// enough of the last ones to fill their windows.

#include <algorithm>
#include <span>

#include "sim/stream/stream_engine.hpp"

namespace flatline::sim {
namespace {

// Below this number, simulating heartbeats is faster than skipping them.
constexpr std::int64_t kFewToPass = 6;
// One skip covers at most this many heartbeats, so that a stop request takes effect soon.
constexpr std::int64_t kMostToPass = std::int64_t{1} << 22;
constexpr std::int64_t kLongestWaitForCalm = 1024;

// Whether the arrivals have enough gaps to fill the detectors' windows.
bool fills(const detect::Recall& recall, std::span<const SimInstant> at) {
  std::int64_t gaps = 0;
  for (std::size_t i = 1; i < at.size(); ++i) gaps += at[i] - at[i - 1] <= recall.longest ? 1 : 0;
  return gaps >= recall.gaps;
}

}  // namespace

// Skips as many calm heartbeats as possible, and returns their number. Sets `to_simulate_` to the
// number of heartbeats before the next attempt.
std::int64_t StreamPair::pass_calm(RunBuffer& buffer, SimInstant before) {
  if (timer_.ns < 0) return wait_for_calm(-timer_.ns / push_->interval.ns);
  const world::Losing losing = link_.losing(timer_);
  before = std::min(before, losing.until);
  const Calm* const calm = calm_finder_->with_loss(losing.probability);
  if (calm == nullptr) return wait_for_calm((before - timer_).ns / push_->interval.ns);
  const std::optional<CalmStart> start = calm_start(buffer, *calm);
  const auto leeway =
      start ? account_->leeway(calm->gaps, start->next_arrival, clock_) : std::nullopt;
  if (!leeway) return wait_for_calm(calm->under_way);
  const std::int64_t first = schedule_.index();
  if (leeway->sampled.first < first + kFewToPass) return wait_for_calm(leeway->sampled.end - first);

  protocol::BeatSchedule ahead = schedule_;
  const world::Uneventful found =
      search(ahead, *calm, start->lost, std::min(before, leeway->until) - calm->delays.most,
             std::min(kMostToPass, leeway->sampled.first + 1 - first));
  // The skip ends with a heartbeat that arrives, because losses after it may be the cause of a
  // later mistake.
  const std::int64_t n = found.messages - found.lost_at_end;
  const std::size_t under_way = buffer.count;
  if (n < kFewToPass || !make_last_calm(buffer, ahead, first + n))
    return wait_for_calm(found.messages + calm->under_way);
  const std::int64_t delivered = n - (found.lost - found.lost_at_end);
  const std::int64_t arrived = static_cast<std::int64_t>(under_way) + delivered;
  const std::size_t last = buffer.count - under_way;
  const Run run{std::span(buffer.sent).subspan(under_way, last),
                std::span(buffer.at).subspan(under_way, last),
                std::span(buffer.seq).subspan(under_way, last)};
  account_->sent_run(run.sent.back(), n, delivered);
  account_->pass_over(run, arrived - static_cast<std::int64_t>(last));
  clock_ = run.at.back();
  buffer.count = 0;
  schedule_ = ahead;
  timer_ = {schedule_.due().ns};
  sent_ += n;
  arrived_ += arrived;
  stage_->passed_over += n;
  // Simulate enough heartbeats to pass the trouble, and to bring the timer past the last arrival
  // again.
  to_simulate_ = found.lost_at_end + calm->under_way + 2;
  calm_wait_ = 1;
  return n;
}

// Backs off exponentially after a failed attempt. Returns 0, the number of skipped heartbeats.
std::int64_t StreamPair::wait_for_calm(std::int64_t heartbeats) {
  calm_wait_ = std::min(2 * calm_wait_, kLongestWaitForCalm);
  to_simulate_ = std::max<std::int64_t>(0, heartbeats) + calm_wait_;
  return 0;
}

// Where a skip starts from. Empty unless the last heartbeat taken in and all heartbeats in flight
// are calm.
std::optional<StreamPair::CalmStart> StreamPair::calm_start(const RunBuffer& buffer,
                                                            const Calm& calm) const {
  Heard last = account_->heard();
  if (last.taken_in - last.sent > calm.delays.most) return std::nullopt;
  for (std::size_t i = 0; i < buffer.count; ++i) {
    const Duration gap = buffer.at[i] - last.taken_in;
    last = {buffer.sent[i], buffer.at[i]};
    if (gap < calm.gaps.least || gap > calm.gaps.most ||
        last.taken_in - last.sent > calm.delays.most)
      return std::nullopt;
  }
  const SeqNo newest =
      buffer.count > 0 ? buffer.seq[buffer.count - 1] : account_->newest_seen().seq;
  const std::int64_t lost = schedule_.index() - 1 - newest.value;
  if (lost >= calm.in_a_row || timer_ + calm.delays.least - last.taken_in < calm.gaps.least)
    return std::nullopt;
  return CalmStart{
      lost, buffer.count > 0 ? buffer.at[0] : last.sent + calm.delays.least + calm.gaps.most};
}

// Counts the calm heartbeats from the next one on: at most `most`, all sent before `before`. Moves
// `ahead` close to their end.
world::Uneventful StreamPair::search(protocol::BeatSchedule& ahead, const Calm& calm,
                                     std::int64_t lost, SimInstant before,
                                     std::int64_t most) const {
  world::Uneventful all{0, 0, lost};
  for (;;) {
    // With jitter the gaps are random, so it takes several rounds to get close to `before`.
    const std::int64_t n =
        std::min(most - all.messages, ahead.gaps_within(before - SimInstant{ahead.due().ns}));
    if (n < kFewToPass) return all;
    const world::Uneventful part =
        link_.uneventful(address_of(ahead.index()), n, calm.late, calm.in_a_row, all.lost_at_end);
    all = {all.messages + part.messages, all.lost + part.lost, part.lost_at_end};
    if (part.messages < n) return all;
    move(ahead, ahead.index() + n);
  }
}

void StreamPair::move(protocol::BeatSchedule& schedule, std::int64_t index) const {
  const std::int64_t low = std::min(index, schedule.index()),
                     high = std::max(index, schedule.index());
  const std::uint64_t choices = schedule.gap_choices();
  const std::uint64_t drawn =
      choices == 0 ? 0
                   : jitter_.uniform_sum(address_of(low + 1),
                                         static_cast<std::uint64_t>(high - low), choices);
  schedule.move_to(index, drawn, jitter_bits(index));
}

// Adds to the buffer the last heartbeats before number `end`, enough to fill the detectors'
// windows, and moves `ahead` there. Returns false if that needs most of the calm heartbeats.
bool StreamPair::make_last_calm(RunBuffer& buffer, protocol::BeatSchedule& ahead,
                                std::int64_t end) {
  const detect::Recall recall = stage_->panel.recall().value_or(detect::Recall{});
  const std::size_t under_way = buffer.count;
  for (std::int64_t back = 1 + recall.gaps + (recall.gaps + 15) / 16;
       back < end - schedule_.index(); back += (back + 1) / 2) {
    const auto n = static_cast<std::size_t>(back);
    move(ahead, end - back);
    make_sends(buffer, ahead, SimInstant::never(), n);
    link_.preview_run(std::span(buffer.made).first(n), address_of(end - back), buffer.fates);
    buffer.sort_out(end - back, n);
    if (fills(recall, std::span(buffer.at).subspan(under_way, buffer.count - under_way)))
      return true;
    buffer.count = under_way;
  }
  return false;
}

}  // namespace flatline::sim
