#include "flatline/world/link.hpp"

#include <utility>

#include "flatline/base/check.hpp"
#include "world/link_extras.hpp"

namespace flatline::world {
namespace {

bool may_lose_packets(const LinkLaw& law, const Conditions& conditions) {
  return law.bursts || law.loss > 0 || law.queue.buffer_bytes > 0 || !conditions.partitions.empty();
}

// Over tcp, a link on which no packet is ever lost only keeps the order.
bool needs_connection(const LinkLaw& law, const Conditions& conditions) {
  const ReturnPath* const back = conditions.return_path.get();
  return law.transport == Transport::tcp &&
         (may_lose_packets(law, conditions) ||
          (back != nullptr && may_lose_packets(back->link.law, back->link.conditions)));
}

std::unique_ptr<OneWayConnection> connect(LinkParts out, const random::StreamFactory& streams,
                                          SimInstant begin) {
  ReturnPath back;
  if (const std::shared_ptr<ReturnPath> given = std::move(out.conditions.return_path)) {
    back = std::move(*given);
  } else {
    back.link.law.delay = out.law.delay;
    back.link.law.shift = out.law.shift;
    back.link.name = out.name + "/acknowledgements";
  }
  return std::make_unique<OneWayConnection>(std::move(out), std::move(back), streams, begin);
}

}  // namespace

Link::Chance Link::chance(double probability) {
  if (probability >= 1) return {0, true};
  return {random::threshold_for(probability), false};
}

Link::Link(LinkLaw law, const random::StreamFactory& streams, const std::string& name,
           Conditions conditions, SimInstant begin, std::shared_ptr<Bottleneck> queue)
    : shift_(law.shift),
      fifo_(law.order == Order::fifo || law.transport == Transport::tcp),
      loss_draws_(streams.stream(name + "/loss")),
      delay_draws_(streams.stream(name + "/delay")) {
  if (needs_connection(law, conditions)) {
    extras_ = std::make_unique<Extras>();
    const auto questions = conditions.return_path ? conditions.return_path->questions : nullptr;
    extras_->connection =
        connect({std::move(law), name, std::move(conditions), std::move(queue)}, streams, begin);
    if (!questions) return;
    extras_->asked = std::make_unique<AskedConnections>(std::move(*extras_->connection),
                                                        std::move(*questions), streams, begin);
    extras_->connection.reset();
    return;
  }
  delay_ = std::move(law.delay);
  partitions_ = TimelineView(std::move(conditions.partitions));
  if (law.duplicate > 0 && law.transport != Transport::tcp) {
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
  law.transport = Transport::udp;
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
}

Link::~Link() = default;
Link::Link(Link&& other) noexcept = default;
Link& Link::operator=(Link&& other) noexcept = default;

std::shared_ptr<Bottleneck> shared_queue(const LinkLaw& law, const random::StreamFactory& streams,
                                         SimInstant begin) {
  FLATLINE_CHECK(!law.queue.shared.empty(), "a shared queue has a name");
  return std::make_shared<Bottleneck>(law.queue, law.cross_traffic, streams,
                                      "shared/" + law.queue.shared + "/queue", begin);
}

}  // namespace flatline::world
