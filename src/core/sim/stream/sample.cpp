// Chooses the random blocks of heartbeats from which a long run takes its detection times.
#include "sim/stream/sample.hpp"

#include <algorithm>

#include "flatline/base/draws.hpp"
#include "flatline/protocol/push.hpp"
#include "flatline/random/tail.hpp"

namespace flatline::sim {
namespace {

// A detector's window correlates neighbouring heartbeats, so a sample needs many blocks.
constexpr std::int64_t kLeastBlocks = 8192;
constexpr std::int64_t kLongestBlock = 256;

// The heartbeats with the longest delays give the longest detection time, so they are exempt from
// sampling. Each kind of link expects this many late heartbeats. The chance that it has none, and
// misses the longest time, is then below 1e-10.
constexpr double kLeastLate = 32;
constexpr double kLeastLateShare = 0x1p-16;
// With more late heartbeats than this, a search for them saves nothing.
constexpr double kMostLateShare = 1.0 / 32;

bool may_be_searched(const world::LinkLaw& law) {
  return law.draws_each_delay() && law.duplicate == 0;
}

// The links that have the same delays.
struct LinkKind {
  world::LinkLaw law;
  std::int64_t pairs = 0;
};

std::map<SamplePlan::Key, LinkKind> link_kinds(const protocol::PushSettings& push,
                                               const world::LinkTable& links) {
  std::map<SamplePlan::Key, LinkKind> kinds;
  for (std::size_t sender = 0; sender < push.from.size(); ++sender) {
    for (const NodeId monitor : push.monitors_of(sender)) {
      world::LinkLaw law = links.law(push.from[sender], monitor);
      if (!may_be_searched(law)) continue;
      LinkKind& kind = kinds[SamplePlan::key_of(law)];
      if (kind.pairs++ == 0) kind.law = std::move(law);
    }
  }
  return kinds;
}

// The longest delay that does not count as late, for links that carry this many heartbeats in all.
std::int64_t latest_usual(const random::Sampler& delay, double heartbeats, std::int64_t every) {
  const double wanted = std::max(kLeastLateShare, kLeastLate / heartbeats);
  const std::int64_t limit = random::Tail::limit_for(delay, wanted);
  const double late = random::Tail(delay, limit).share();
  if (late * heartbeats >= 0.75 * kLeastLate) return limit;
  // Many delays equal the limit, and it may be the longest delay. It counts as late unless the
  // sample is nearly sure to contain it.
  const double at_limit = random::Tail(delay, limit - 1).share() - late;
  return at_limit * heartbeats >= kLeastLate * static_cast<double>(every) ? limit : limit - 1;
}

std::optional<detect::Range> usual_delays_of(const world::LinkLaw& law, Duration shortest_gap,
                                             std::int64_t latest) {
  const Duration least = std::max(nanoseconds(1), Duration{law.delay.min_ns()} + law.shift);
  if (latest < law.delay.min_ns()) return std::nullopt;
  const Duration most = std::min(std::max(least, Duration{latest} + law.shift),
                                 least + shortest_gap - nanoseconds(1));
  if (most < least || random::Tail(law.delay, (most - law.shift).ns).share() > kMostLateShare)
    return std::nullopt;
  return detect::Range{least, most};
}

}  // namespace

SamplePlan::SamplePlan(const scenario::Scenario& scenario, const world::LinkTable& links,
                       const Sampling& sampling, bool times_detection) {
  if (needs_events(scenario)) return;
  const protocol::PushSettings& push = scenario.push;
  const Duration duration = sampling.duration.value_or(scenario.duration);
  if (!scenario.times_all.value_or(false)) {
    every_ = static_cast<std::int64_t>(std::clamp<qos::Wide>(
        heartbeats_of(scenario, duration) / sampling.size, 1, qos::Wide{1} << 32));
    block_ = std::clamp<std::int64_t>(sampling.size / kLeastBlocks, 1, kLongestBlock);
  }
  if (every_ == 1 && times_detection) return;
  const double of_a_pair = duration.seconds() / push.interval.seconds() * scenario.replications;
  const protocol::BeatSchedule schedule(push, {}, false, 0);
  usual_silence_ = schedule.longest_span(kUsualSilence);
  for (const auto& [key, kind] : link_kinds(push, links)) {
    const double heartbeats = of_a_pair * static_cast<double>(kind.pairs);
    const std::int64_t latest =
        every_ > 1 ? latest_usual(kind.law.delay, heartbeats, every_) : kind.law.delay.max_ns();
    if (const auto delays = usual_delays_of(kind.law, schedule.shortest_gap(), latest))
      usual_.emplace(key, *delays);
  }
}

SamplePlan::Key SamplePlan::key_of(const world::LinkLaw& law) {
  return {reinterpret_cast<std::uintptr_t>(&law.delay.table()), law.shift.ns};
}

std::optional<detect::Range> SamplePlan::usual_delays(const world::LinkLaw& law) const {
  const auto found = usual_.find(key_of(law));
  if (found == usual_.end() || !may_be_searched(law)) return std::nullopt;
  return found->second;
}

void DetectionSample::find_block(std::int64_t seq) {
  asked_ = seq;
  for (std::int64_t stretch = seq / (every_ * block_);; ++stretch) {
    const std::uint64_t place =
        uniform_below(places_.bits(protocol::beat_index(incarnation_, stretch)),
                      static_cast<std::uint64_t>(every_));
    next_.first = (stretch * every_ + static_cast<std::int64_t>(place)) * block_;
    next_.end = next_.first + block_;
    if (next_.end > seq) return;
  }
}

}  // namespace flatline::sim
