// Bounds the chance of a long silence: the product of P(lost or too late) over its heartbeats.
#include "rare/occurrences/analytic_bound.hpp"

#include <algorithm>

#include "base/time_units.hpp"
#include "flatline/random/part.hpp"
#include "flatline/world/fault_list.hpp"
#include "rare/model_queries.hpp"

namespace flatline::rare {
namespace {

// Whether heartbeats are independent: no queue, no retransmission, and no memory except bursts of
// loss.
bool is_plain(const world::LinkRule& link) {
  const bool is_lossless = !link.loss || (!link.loss->bursts && link.loss->probability == 0);
  return !link.stretches && !link.queue && link.correlation_time.value_or(Duration{}).ns == 0 &&
         (is_lossless || link.transport.value_or(world::Transport::udp) == world::Transport::udp);
}

// Whether each fault that affects heartbeats is `allowed` and comes at random.
template <typename Allowed>
bool has_only(const world::Faults& faults, Allowed allowed) {
  const auto all = list_of(faults);
  return std::all_of(all.begin(), all.end(), [&](const auto& fault) {
    return fault.kind == world::FaultKind::gray_failure || (!fault.at && allowed(fault));
  });
}

}  // namespace

Duration longest_reconnect(const world::Model& model) {
  if (!model.reconnect) return {};
  return std::min(hours(1), Duration{random::compile(model.reconnect->takes).value().max_ns()});
}

AnalyticBound::AnalyticBound(const scenario::Scenario& scenario)
    : interval_s_(scenario.push.interval.seconds()) {
  const world::Model& model = scenario.world;
  applies_ = !scenario.team && !scenario.push.asks && !scenario.push.gossips && !model.zones &&
             model.clocks.empty() && is_plain(model.default_link) &&
             std::all_of(model.links.begin(), model.links.end(), is_plain) &&
             has_only(model.faults, [](const auto& fault) { return fault.silences(); });
  // Members that hear everything in time suspect nobody.
  const auto is_sure = [](const world::LinkRule& link) {
    return is_plain(link) && !(link.loss && (link.loss->bursts || link.loss->probability > 0));
  };
  is_silent_ = scenario.team && is_sure(model.default_link) &&
               std::all_of(model.links.begin(), model.links.end(), is_sure) &&
               has_only(model.faults,
                        [](const auto& fault) { return fault.kind == world::FaultKind::crash; });
  if (!applies_) return;
  reconnect_s_ = longest_reconnect(model).seconds();
  // Jitter stretches the interval, so fewer heartbeats are due in a silence.
  if (scenario.push.jitter_of != protocol::JitterOf::none)
    interval_s_ *= 1 + 2 * scenario.push.jitter_ratio;
  const auto add_pause = [&](const random::Distribution& length, double times = 1) {
    const double longest = static_cast<double>(random::compile(length).value().max_ns()) * 1e-9;
    longest_pause_s_ = std::max(longest_pause_s_, times * longest + reconnect_s_);
  };
  // With several links, take the worst of each property.
  for_each_rule(model, [&](const world::LinkRule& link) {
    if (has_bursts(link)) {
      const world::GilbertElliott& bursts = *link.loss->bursts;
      loss_ = std::max(loss_, bursts.loss_good);
      applies_ = applies_ && bursts.laws.has_value();
      if (bursts.laws) add_pause(bursts.laws->bad);
    } else if (link.loss) {
      loss_ = std::max(loss_, link.loss->probability);
    }
    if (!link.delay) return;
    for (const auto& part : random::plain_parts(*link.delay))
      delays_.emplace_back(part.weight, random::compile(part.of).value());
  });
  for (const auto& fault : list_of(model.faults)) {
    if (fault.silences() && fault.kind != world::FaultKind::overload) add_pause(*fault.length);
  }
  for (const auto& busy : model.faults.overloads) add_pause(busy.strikes.length, busy.growth);
}

double AnalyticBound::later_than(double seconds) const {
  if (seconds <= 0) return 1;
  const Duration time{static_cast<std::int64_t>(std::min(seconds, 1e9) * 1e9)};
  double share = 0;
  for (const auto& [weight, distribution] : delays_)
    share += weight * random::share_above(distribution, time);
  return std::min(1.0, share);
}

std::optional<double> AnalyticBound::chance(double silence) const {
  if (!applies_) return std::nullopt;
  // Two pauses may follow each other. In the rest of the silence, every due heartbeat must be lost
  // or late, and these events are independent.
  const double left = silence - 2 * longest_pause_s_;
  if (left <= interval_s_) return std::nullopt;
  double all = 1;
  for (double after = left - interval_s_; after > -interval_s_ && all > 1e-30; after -= interval_s_)
    all *= loss_ + (1 - loss_) * later_than(after);
  return all;
}

std::optional<double> AnalyticBound::monthly(double silence) const {
  const std::optional<double> each = chance(silence);
  return each ? std::optional(*each * units::kSecondsPerMonth / interval_s_) : std::nullopt;
}

std::optional<double> AnalyticBound::beside(double silence, double longest) const {
  // The last heartbeat before the fault and the first one after it may each add an interval.
  const double left = silence - longest - reconnect_s_ - 2 * interval_s_;
  if (applies_ && left > 0 && loss_ == 0 && later_than(left) == 0) return 0;
  const std::optional<double> each = chance(left);
  return each ? std::optional(std::min(1.0, *each * (2 + left / interval_s_))) : std::nullopt;
}

}  // namespace flatline::rare
