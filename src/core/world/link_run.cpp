// Transmits a run of messages over one link. Each step handles a whole part of the run: the delays,
// the extra delays, the losses, the queue and the order.

#include <algorithm>
#include <bit>
#include <limits>

#include "base/lanes.hpp"
#include "flatline/world/link.hpp"
#include "world/link_extras.hpp"
#include "world/part.hpp"

namespace flatline::world {

class Link::Part {
 public:
  /// The messages of a run from place `begin` on, at most kPart.
  // NOLINTNEXTLINE(cppcoreguidelines-pro-type-member-init): the first step fills the arrays.
  Part(Link& link, std::span<const SimInstant> sent, std::uint64_t first, std::size_t begin)
      : link_(link),
        sent_(sent.subspan(begin, std::min(kPart, sent.size() - begin))),
        first_(first + begin),
        begin_(begin) {}

  void preview(SimInstant* arrival);
  void transmit(std::int64_t bytes, SimInstant* arrival, Incidents& incidents);

 private:
  // The value in delay_ns_ that marks a lost message.
  static constexpr std::int64_t kLost = std::numeric_limits<std::int64_t>::max();

  template <typename Value>
  [[nodiscard]] std::span<Value> used(ForPart<Value>& values) const {
    return std::span(values).first(sent_.size());
  }
  // The first message after number i that is sent at `until` or later.
  [[nodiscard]] std::size_t first_from(SimInstant until, std::size_t i) const;

  void draw_plain_delays();
  void draw_delays();
  void read_record(RecordReader& reader);
  void add_detours();
  void lose(LinkSteering* steering);
  void steer(LinkSteering& steering, std::size_t from, std::size_t end, bool in_burst);
  void pass_queue(Bottleneck& queue, std::int64_t bytes);
  template <typename Extra>
  void arrive_with(Extra extra, SimInstant* arrival) const;
  void arrive(SimInstant* arrival) const;
  void keep_order(SimInstant* arrival, std::size_t from, std::size_t end);
  void copy_and_keep_order(SimInstant* arrival, Incidents& incidents);

  Link& link_;
  std::span<const SimInstant> sent_;
  std::uint64_t first_;
  std::size_t begin_;
  ForPart<std::int64_t> delay_ns_;  // drawn from the link's distribution
  ForPart<std::int64_t> extra_ns_;  // added to the delay, also to that of a duplicate
  bool is_plain_ = true;            // extra_ns_ is unused: each extra is the link's shift
};

std::size_t Link::Part::first_from(SimInstant until, std::size_t i) const {
  if (sent_.back() < until) return sent_.size();
  // A shortcut for states that change at every message, where a binary search would be slower.
  if (i + 1 == sent_.size() || sent_[i + 1] >= until) return i + 1;
  const auto later = sent_.subspan(i + 1);
  return static_cast<std::size_t>(std::lower_bound(later.begin(), later.end(), until) -
                                  sent_.begin());
}

void Link::Part::draw_plain_delays() {
  link_.delay_.fill(link_.delay_draws_, first_, used(delay_ns_));
}

void Link::Part::draw_delays() {
  Extras* const extras = link_.extras_.get();
  is_plain_ = !link_.copies_ &&
              (extras == nullptr || !(extras->detours || extras->recorded || extras->queue));
  if (!is_plain_) std::fill_n(extra_ns_.begin(), sent_.size(), link_.shift_.ns);
  if (extras == nullptr) return draw_plain_delays();
  if (extras->detours) add_detours();
  const bool is_recorded = extras->recorded && !extras->recorded->record().places->draws.empty();
  if (extras->recorded) read_record(*extras->recorded);
  if (is_recorded) return;
  if (!extras->correlated) return draw_plain_delays();
  ForPart<std::uint64_t> bits;
  link_.delay_draws_.fill(first_, used(bits));
  extras->correlated->next_run(sent_, used(bits));
  link_.delay_.fill(used(bits), used(delay_ns_));
}

void Link::Part::read_record(RecordReader& reader) {
  const RecordedPlaces& record = *reader.record().places;
  const std::size_t n = sent_.size();
  ForPart<std::size_t> places;
  reader.places_at(sent_, used(places));
  if (record.has_stalls()) {
    for (std::size_t i = 0; i < n; ++i) extra_ns_[i] += record.stalled(places[i]).ns;
  }
  if (record.draws.empty()) return;
  ForPart<std::uint64_t> bits;
  for (std::size_t i = 0; i < n; ++i) bits[i] = record.draws[places[i]];
  link_.delay_.fill(used(bits), used(delay_ns_));
}

void Link::Part::add_detours() {
  for (std::size_t i = 0; i < sent_.size();) {
    const Duration extra = link_.extras_->extra_delay(sent_[i]);
    const std::size_t end = first_from(link_.extras_->detours->steady_until(sent_[i]), i);
    if (extra.ns == 0) i = end;
    for (; i < end; ++i) extra_ns_[i] += extra.ns;
  }
}

void Link::Part::steer(LinkSteering& steering, std::size_t from, std::size_t end, bool in_burst) {
  for (std::size_t i = from; i < end;) {
    const std::optional<Transmission> decided = steering.transmit(sent_[i], sent_[i], in_burst);
    if (!decided) {
      i = first_from(steering.next_window(sent_[i]), i);
      continue;
    }
    delay_ns_[i] = decided->is_lost ? kLost
                   : decided->delay ? decided->delay->time.ns
                                    : link_.delay_(link_.delay_draws_.bits(first_ + i));
    ++i;
  }
}

void Link::Part::lose(LinkSteering* steering) {
  if (!link_.may_lose_ && steering == nullptr) return;
  Bursts* const bursts = link_.bursts_.get();
  for (std::size_t i = 0; i < sent_.size();) {
    const Chance& now =
        bursts != nullptr && bursts->state.bad_at(sent_[i]) ? bursts->loss : link_.loss_good_;
    const std::size_t end = bursts != nullptr ? first_from(bursts->state.until(), i) : sent_.size();
    const auto alike = std::span(delay_ns_).subspan(i, end - i);
    if (now.always) {
      std::fill(alike.begin(), alike.end(), kLost);
    } else if (now.threshold > 0) {
      link_.loss_draws_.mark_below(first_ + i, now.threshold, kLost, alike);
    }
    if (steering != nullptr) steer(*steering, i, end, &now != &link_.loss_good_);
    i = end;
  }
}

// A message that the link loses does not enter the queue.
void Link::Part::pass_queue(Bottleneck& queue, std::int64_t bytes) {
  ForPart<Duration> passing;
  const auto delays = used(delay_ns_);
  for (std::size_t begin = 0; begin < delays.size();) {
    const auto rest = delays.subspan(begin);
    const auto n =
        static_cast<std::size_t>(std::find(rest.begin(), rest.end(), kLost) - rest.begin());
    queue.offer_all(sent_.subspan(begin, n), bytes, &passing[begin]);
    begin += n + 1;
  }
  lanes::run([delays, extra = extra_ns_.data(), passing = passing.data()] {
    for (std::size_t i = 0; i < delays.size(); ++i) {
      const std::int64_t lost = passing[i] == Bottleneck::kNoRoom ? kLost : 0;
      extra[i] += passing[i].ns & ~lost;
      delays[i] = lost != 0 ? kLost : delays[i];
    }
  });
}

template <typename Extra>
void Link::Part::arrive_with(Extra extra, SimInstant* arrival) const {
  lanes::run([=, delay = delay_ns_.data(), sent = sent_] {
    for (std::size_t i = 0; i < sent.size(); ++i) {
      const std::int64_t lost = delay[i] == kLost ? kLost : 0;
      const SimInstant at = sent[i] + on_way({delay[i] & ~lost}, {extra(i)});
      arrival[i].ns = lost != 0 ? SimInstant::never().ns : at.ns;
    }
  });
}

void Link::Part::arrive(SimInstant* arrival) const {
  if (is_plain_) return arrive_with([ns = link_.shift_.ns](std::size_t) { return ns; }, arrival);
  arrive_with([ns = extra_ns_.data()](std::size_t i) { return ns[i]; }, arrival);
}

// On a FIFO link no message arrives before an earlier one. Lost messages delay no others.
void Link::Part::keep_order(SimInstant* arrival, std::size_t from, std::size_t end) {
  if (!link_.fifo_) return;
  SimInstant last = link_.last_arrival_;
  for (std::size_t i = from; i < end; ++i) {
    const bool lost = arrival[i] == SimInstant::never();
    arrival[i] = std::max(arrival[i], last);
    last = lost ? last : arrival[i];
  }
  link_.last_arrival_ = last;
}

void Link::Part::copy_and_keep_order(SimInstant* arrival, Incidents& incidents) {
  const Copies& copies = *link_.copies_;
  const std::size_t n = sent_.size();
  std::array<std::uint64_t, kPart / 64> hits{};
  hits.fill(~std::uint64_t{0});
  if (!copies.chance.always)
    copies.draws.bits_below(first_, copies.chance.threshold, std::span(hits).first((n + 63) / 64));
  std::size_t ordered = 0;
  for (std::size_t word = 0; 64 * word < n; ++word) {
    for (std::uint64_t left = hits[word]; left != 0; left &= left - 1) {
      const std::size_t i = 64 * word + static_cast<std::size_t>(std::countr_zero(left));
      if (i >= n || delay_ns_[i] == kLost) continue;
      keep_order(arrival, ordered, i + 1);
      ordered = i + 1;
      incidents.copies.push_back(
          {begin_ + i,
           link_.arrival_after(sent_[i], copies.delay_draws.bits(first_ + i), {extra_ns_[i]})});
    }
  }
  keep_order(arrival, ordered, n);
}

void Link::Part::preview(SimInstant* arrival) {
  draw_plain_delays();
  lose(nullptr);
  arrive(arrival);
}

void Link::Part::transmit(std::int64_t bytes, SimInstant* arrival, Incidents& incidents) {
  Bottleneck* const queue = link_.extras_ ? link_.extras_->queue.get() : nullptr;
  if (queue != nullptr) queue->draw_ahead();
  draw_delays();
  lose(link_.extras_ ? link_.extras_->steering : nullptr);
  if (queue != nullptr) pass_queue(*queue, bytes);
  arrive(arrival);
  if (link_.copies_) return copy_and_keep_order(arrival, incidents);
  keep_order(arrival, 0, sent_.size());
}

SimInstant Link::next_interruption(SimInstant t) {
  if (extras_ && extras_->connection) return extras_->connection->next_interruption(t);
  if (extras_ && extras_->asked) return extras_->asked->next_interruption(t);
  const SimInstant cut = partitions_.next_start(t);
  if (!extras_) return cut;
  const SimInstant held = std::min(cut, extras_->hold_ups.next_start(t));
  // A steered draw moves the later ones of these delays.
  const bool steers_alone =
      extras_->steering != nullptr && (extras_->correlated || extras_->recorded);
  return steers_alone ? std::min(held, extras_->steering->next_window(t)) : held;
}

void Link::transmit_run(std::span<const SimInstant> sent, std::uint64_t first, std::int64_t bytes,
                        std::span<SimInstant> arrival) {
  Incidents unheard;
  transmit_run(sent, first, bytes, arrival, unheard);
}

void Link::transmit_run(std::span<const SimInstant> sent, std::uint64_t first, std::int64_t bytes,
                        std::span<SimInstant> arrival, Incidents& incidents) {
  incidents.copies.clear();
  incidents.late.clear();
  incidents.waited.clear();
  if (extras_ && extras_->connection)
    return extras_->connection->transmit_run(sent, first, bytes, arrival, incidents);
  if (extras_ && extras_->asked)
    return extras_->asked->transmit_run(sent, bytes, arrival, incidents);
  for (std::size_t begin = 0; begin < sent.size(); begin += kPart)
    Part(*this, sent, first, begin).transmit(bytes, &arrival[begin], incidents);
}

void Link::preview_run(std::span<const SimInstant> sent, std::uint64_t first,
                       std::span<SimInstant> arrival) {
  for (std::size_t begin = 0; begin < sent.size(); begin += kPart)
    Part(*this, sent, first, begin).preview(&arrival[begin]);
}

}  // namespace flatline::world
