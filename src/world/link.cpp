#include "flatline/world/link.hpp"

#include <algorithm>
#include <array>

#include "flatline/base/check.hpp"
#include "world/link_extras.hpp"

namespace flatline::world {
namespace {

// Messages of a run taken at a time.
constexpr std::size_t kPart = 512;

}  // namespace

Link::Chance Link::chance(double probability) {
  if (probability >= 1) return {0, true};
  return {random::threshold_for(probability), false};
}

Link::Link(LinkLaw law, const random::StreamFactory& streams, const std::string& name,
           Conditions conditions, SimInstant begin, std::shared_ptr<Bottleneck> queue)
    : delay_(std::move(law.delay)),
      shift_(law.shift),
      fifo_(law.order == Order::fifo),
      loss_draws_(streams.stream(name + "/loss")),
      delay_draws_(streams.stream(name + "/delay")),
      partitions_(TimelineView(std::move(conditions.partitions))) {
  if (law.duplicate > 0) {
    copies_ =
        std::make_unique<Copies>(Copies{chance(law.duplicate), streams.stream(name + "/duplicate"),
                                        streams.stream(name + "/duplicate/delay")});
  }
  if (law.bursts) {
    may_lose_ = true;
    loss_good_ = chance(law.bursts->law.loss_good);
    const Chance loss = chance(law.bursts->law.loss_bad);
    if (conditions.steering != nullptr) law.bursts->changes = conditions.steering->burst_changes();
    const std::string& shared = law.bursts->law.shared;
    const std::string owner = shared.empty() ? name : "shared/" + shared;
    bursts_ = std::make_unique<Bursts>(
        Bursts{{*std::move(law.bursts), streams.stream(owner + "/bursts"), begin}, loss});
  } else {
    may_lose_ = law.loss > 0;
    loss_good_ = chance(law.loss);
  }
  const bool queued = queue != nullptr || law.queue.bytes_per_second > 0;
  retransmits_ = law.transport == Transport::tcp;
  const bool plain =
      law.draws_each_delay() && !queued && conditions.shifts.empty() && conditions.backlogs.empty();
  if (plain && conditions.hold_ups.empty() && conditions.steering == nullptr) return;
  extras_ = std::make_unique<Extras>();
  extras_->only_hold_ups = plain;
  extras_->steering = conditions.steering;
  extras_->hold_ups = TimelineView(std::move(conditions.hold_ups));
  if (law.correlation_time.ns > 0)
    extras_->linked = std::make_unique<LinkedDraws>(law.correlation_time);
  if (law.record) {
    extras_->recorded =
        std::make_unique<RecordReader>(*std::move(law.record), streams, name + "/stretches");
  }
  if (queued && !queue) {
    queue = std::make_shared<Bottleneck>(law.queue, std::move(law.cross_traffic), streams,
                                         name + "/queue", begin);
  }
  extras_->queue = std::move(queue);
  if (!conditions.shifts.empty() || !conditions.backlogs.empty()) {
    extras_->detours = std::make_unique<Extras::Detours>(
        Extras::Detours{std::move(conditions.shifts), std::move(conditions.backlogs)});
  }
  if (retransmits_) connect(law.tcp, streams.stream(name + "/retry"));
}

Link::~Link() = default;
Link::Link(Link&& other) noexcept = default;
Link& Link::operator=(Link&& other) noexcept = default;

void Link::connect(const Tcp& law, const random::Stream& retries) {
  // It brings everything in once and in order.
  fifo_ = true;
  copies_.reset();
  Connection& connection = *(extras_->connection = std::make_unique<Connection>());
  connection.law = law;
  connection.retries = retries;
  if (bursts_) connection.states.emplace(std::move(bursts_->state));
}

std::shared_ptr<Bottleneck> shared_queue(const LinkLaw& law, const random::StreamFactory& streams,
                                         SimInstant begin) {
  FLATLINE_CHECK(!law.queue.shared.empty(), "a shared queue has a name");
  return std::make_shared<Bottleneck>(law.queue, law.cross_traffic, streams,
                                      "shared/" + law.queue.shared + "/queue", begin);
}

SimInstant Link::next_interruption(SimInstant t) {
  const SimInstant cut = partitions_.next_start(t);
  if (!extras_) return cut;
  const SimInstant held = std::min(cut, extras_->hold_ups.next_start(t));
  return extras_->steering != nullptr ? std::min(held, extras_->steering->next_window(t)) : held;
}

void Link::lose_by(const Chance& now, std::uint64_t first,
                   std::span<std::int64_t> arrival_ns) const {
  if (now.always) {
    std::fill(arrival_ns.begin(), arrival_ns.end(), SimInstant::never().ns);
  } else if (now.threshold > 0) {
    loss_draws_.mark_below(first, now.threshold, SimInstant::never().ns, arrival_ns);
  }
}

void Link::lose(std::span<const SimInstant> sent, std::uint64_t first,
                std::span<std::int64_t> arrival_ns) {
  if (!may_lose_) return;
  if (!bursts_) return lose_by(loss_good_, first, arrival_ns);
  for (std::size_t i = 0; i < sent.size();) {
    BurstState& state = bursts_->state;
    const Chance& now = state.bad_at(sent[i]) ? bursts_->loss : loss_good_;
    std::size_t end = sent.size();
    if (sent.back() >= state.until()) {
      const auto from = sent.begin() + static_cast<std::ptrdiff_t>(i) + 1;
      end = static_cast<std::size_t>(std::lower_bound(from, sent.end(), state.until()) -
                                     sent.begin());
    }
    lose_by(now, first + i, arrival_ns.subspan(i, end - i));
    i = end;
  }
}

void Link::transmit_run(std::span<const SimInstant> sent, std::uint64_t first, std::int64_t bytes,
                        std::span<SimInstant> arrival) {
  if (extras_ && !extras_->only_hold_ups) {
    for (std::size_t i = 0; i < sent.size(); ++i) {
      const Passage passage = transmit_specially(sent[i], first + i, bytes);
      arrival[i] = passage.fate == Fate::delivered ? passage.arrival : SimInstant::never();
    }
    return;
  }
  preview_run(sent, first, arrival);
  if (!fifo_) return;
  // A lost message is never overtaken, and holds nobody up.
  for (SimInstant& at : arrival.first(sent.size())) {
    const bool lost = at == SimInstant::never();
    at = std::max(at, last_arrival_);
    last_arrival_ = lost ? last_arrival_ : at;
  }
}

void Link::preview_run(std::span<const SimInstant> sent, std::uint64_t first,
                       std::span<SimInstant> arrival) {
  // On the stack and not in the link: links are many.
  std::array<std::int64_t, kPart> scratch;
  const std::int64_t shift = shift_.ns;
  const bool instant = delay_.min_ns() + shift < 1;
  for (std::size_t begin = 0; begin < sent.size(); begin += kPart) {
    const auto part = sent.subspan(begin, std::min(kPart, sent.size() - begin));
    const auto ns = std::span(scratch).first(part.size());
    delay_.fill(delay_draws_, first + begin, ns);
    if (instant) {
      for (std::int64_t& delay : ns) delay = std::max<std::int64_t>(1 - shift, delay);
    }
    for (std::size_t i = 0; i < ns.size(); ++i) ns[i] += part[i].ns + shift;
    lose(part, first + begin, ns);
    for (std::size_t i = 0; i < ns.size(); ++i) arrival[begin + i] = {ns[i]};
  }
}

}  // namespace flatline::world
