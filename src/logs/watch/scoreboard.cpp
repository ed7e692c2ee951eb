// Counts the false alarms of each candidate setting for `flatline watch`. If all senders fall
// silent together, the log counts as "off", and that time is hidden from the detectors.

#include "watch/scoreboard.hpp"

#include <algorithm>
#include <cmath>

#include "base/failure.hpp"
#include "recordings/crashes.hpp"
#include "trace/alarms/alarms.hpp"

namespace flatline::study {
namespace {

constexpr std::size_t kNoPlace = SIZE_MAX;
constexpr std::size_t kMostSenders = 100'000;
// Losses do not explain that several senders are silent for so long at once.
constexpr Duration kLeastOff = seconds(10);
constexpr std::int64_t kLeastIntervalsOff = 5;
// A prime, so that the sample does not align with periodic events.
constexpr std::int64_t kSampleEvery = 17;

}  // namespace

Scoreboard::Scoreboard(const WatchedCandidates& candidates, Duration interval,
                       const std::vector<scenario::Target>& targets,
                       std::optional<Duration> off_after, std::optional<Duration> crash_after)
    : candidates_(&candidates),
      targets_(&targets),
      off_after_(off_after),
      crash_after_(crash_after),
      shadow_(candidates.settings, interval),
      totals_(candidates.rows.size()) {
  for (Total& total : totals_) total.too_long.resize(targets.size());
}

std::size_t Scoreboard::place_of(std::size_t sender, const std::string& name) {
  if (places_.size() <= sender) places_.resize(sender + 1, kNoPlace);
  if (places_[sender] != kNoPlace) return places_[sender];
  if (senders_.size() == kMostSenders)
    fail(kInvalid, "the log names more than " + std::to_string(kMostSenders) +
                       " senders; expected fewer, or --target with one of them");
  Sender& added = senders_.emplace_back();
  added.name = name;
  added.alarms.resize(totals_.size());
  return places_[sender] = senders_.size() - 1;
}

// Moves the log's time on, and finds out whether the log was off meanwhile.
void Scoreboard::advance(LocalInstant at, std::size_t place, bool begins_file) {
  if (senders_.front().arrived == 0) first_ = now_ = at;
  if (at < now_) return;
  const Duration gap = at - now_;
  if (gap > off_after_.value_or(kLeastOff)) {
    const Duration usual = std::max(senders_[place].usual_gap(), senders_[newest_].usual_gap());
    const Duration least = off_after_.value_or(std::max(kLeastOff, usual * kLeastIntervalsOff));
    // The silence of the only sender is its own, unless a new file shows that the log was off.
    const bool are_several = other_heard_at_ && now_ - *other_heard_at_ <= least;
    // Consecutive long gaps mean a longer interval, not an outage of the log.
    const bool was_regular = !long_gap_ended_ || now_ - *long_gap_ended_ > least;
    if (usual.ns > 0 && gap > least && ((are_several && was_regular) || begins_file)) {
      offs_.push_back({now_, at});
      time_off_ += gap;
      if (!begins_file && !off_after_ && gap <= trace::kLongestAbsence) {
        ++times_guessed_;
        guessed_from_ = now_;
      }
    }
    if (gap > least) long_gap_ended_ = at;
  }
  if (place != newest_) other_heard_at_ = now_;
  newest_ = place;
  now_ = at;
}

// The sender's silence without the times in which the log was off. A heartbeat may have come during
// any of them, so only the longest piece counts, and at least a usual gap.
Duration Scoreboard::silence_before(LocalInstant at, Sender& sender) const {
  LocalInstant from = sender.last;
  Duration longest{};
  for (; sender.offs_passed < offs_.size(); ++sender.offs_passed) {
    const Off& off = offs_[sender.offs_passed];
    if (off.to > at) break;
    if (off.from < from) continue;
    longest = std::max({longest, off.from - from, sender.usual_gap()});
    from = off.to;
  }
  return std::min(std::max(longest, at - from), at - sender.last);
}

// `silence` is the time since the sender's last heartbeat, as silence_before() counts it.
void Scoreboard::count(std::size_t place, const sim::Arrival& beat, LocalInstant at,
                       Duration silence) {
  Sender& sender = senders_[place];
  const Duration from = sender.last - first_, to = at - first_;
  const bool is_judged = sender.arrived > 0 && shadow_.is_warm(place);
  const Duration usual =
      sender.arrived > 1 ? (sender.watched - silence) / (sender.arrived - 1) : silence;
  const bool is_crash = is_judged && to - from > longest_absence(usual, crash_after_);
  const bool is_guessed =
      is_judged && !is_crash && silence < to - from && sender.last <= guessed_from_;
  if (is_crash) {
    // A time in which the log was off is no silence of the sender.
    if (silence > longest_absence(usual, crash_after_)) ++crashes_;
    crashed_s_ += silence.seconds();
    absent_.add(from, to, -1);
  }
  if (is_guessed) {
    guessed_s_ += (to - from - silence).seconds();
    const std::span<const Duration> waits = shadow_.waits(place);
    for (std::size_t row = 0; row < waits.size(); ++row) {
      if (to - from > waits[row]) totals_[row].with_common.add(from, to);
    }
  }
  for (const std::size_t row : shadow_.arrive(place, beat)) {
    if (is_crash) continue;
    ++sender.alarms[row];
    totals_[row].alarms.add(from, to);
    if (!is_guessed) totals_[row].with_common.add(from, to);
  }
}

conclusion::WatchedDays Scoreboard::days() const {
  conclusion::WatchedDays out = absent_;
  for (const Sender& one : senders_)
    out.add(one.last - first_ - one.watched - one.left_out, one.last - first_);
  return out;
}

void Scoreboard::sample_waits(std::size_t place) {
  const std::span<const Duration> waits = shadow_.waits(place);
  ++sampled_;
  for (std::size_t row = 0; row < waits.size(); ++row) {
    const double wait = waits[row].seconds();
    totals_[row].waited_s += wait;
    for (std::size_t t = 0; t < targets_->size(); ++t)
      totals_[row].too_long[t] += wait > (*targets_)[t].most ? 1 : 0;
  }
}

void Scoreboard::take(const trace::Arrival& arrival, const std::string& name, bool begins_file) {
  const std::size_t place = place_of(arrival.sender, name);
  advance(arrival.at, place, begins_file);
  Sender& sender = senders_[place];
  const std::int64_t seq = arrival.seq.value_or(sender.arrived);
  const Duration silence = sender.arrived > 0 ? silence_before(arrival.at, sender) : Duration{};
  if (sender.arrived > 0) {
    if (const Duration left_out = arrival.at - sender.last - silence; left_out.ns > 0) {
      sender.left_out += left_out;
      // Skip the sequence numbers of that time too, or some detectors would count them as lost.
      const double steps =
          silence.seconds() / std::max(sender.usual_gap(), nanoseconds(1)).seconds();
      const std::int64_t kept = std::max<std::int64_t>(1, std::llround(steps));
      sender.numbers_left_out += std::max<std::int64_t>(0, seq - sender.last_seq - kept);
    }
    sender.watched += silence;
    if (shadow_.is_warm(place)) sender.judged += silence;
    sender.longest_silence = std::max(sender.longest_silence, silence);
  }
  sim::Arrival beat;
  beat.at = arrival.at - sender.left_out;
  beat.sent_at = arrival.sent.value_or(arrival.at) - sender.left_out;
  beat.seq = seq - sender.numbers_left_out;
  count(place, beat, arrival.at, silence);
  if (sender.arrived % kSampleEvery == 1 && shadow_.is_warm(place)) sample_waits(place);
  ++sender.arrived;
  sender.last = arrival.at;
  sender.last_seq = seq;
}

std::vector<std::int64_t> Scoreboard::alarms_of(std::size_t sender) const {
  std::vector<std::int64_t> out = senders_[sender].alarms;
  for (const std::size_t row : shadow_.just_suspecting(sender)) ++out[row];
  return out;
}

}  // namespace flatline::study
