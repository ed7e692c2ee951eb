#include "flatline/world/link.hpp"

#include <utility>

#include "flatline/base/check.hpp"
#include "world/link_extras.hpp"

namespace flatline::world {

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
  extras_->steering = conditions.steering;
  extras_->hold_ups = TimelineView(std::move(conditions.hold_ups));
  if (law.correlation_time.ns > 0)
    extras_->correlated = std::make_unique<CorrelatedDraws>(law.correlation_time);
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

}  // namespace flatline::world
