// Finds the limits on delay and on losses in a row within which no detector can suspect. Time
// within those limits is *calm*, and the stream engine skips it.
#include "sim/stream/calm.hpp"

#include <algorithm>
#include <utility>

#include "sim/stream/sample.hpp"

namespace flatline::sim {
namespace {

// Leaving calm time and entering it again costs as much as simulating this many heartbeats.
constexpr double kCostOfExit = 24;
constexpr std::int64_t kMostUnderWay = 256;

// The probability that a heartbeat ends the calm.
double exit_probability(const Calm& calm, double loss) {
  double in_a_row = 1;
  for (std::int64_t i = 0; i < calm.in_a_row; ++i) in_a_row *= loss;
  return in_a_row + calm.late.share();
}

}  // namespace

CalmFinder::CalmFinder(const Panel& panel, const protocol::PushSettings& push,
                       const world::LinkLaw& law, const detect::Range& delays)
    : panel_(&panel),
      schedule_(push, {}, false, 0),
      delay_(law.delay),
      shift_(law.shift),
      delays_(delays),
      settled_(panel.make_families(nullptr)) {
  const std::int64_t beats = std::min(panel.recall().value_or(detect::Recall{}).gaps + 2,
                                      kLongestTime.ns / push.interval.ns);
  for (std::int64_t seq = 0; seq < beats; ++seq) {
    const LocalInstant at{(push.interval * seq).ns};
    for (const auto& family : settled_)
      family->observe(at, {detect::ObservationKind::heartbeat, {}, {seq}, at, true});
  }
}

const Calm* CalmFinder::with_loss(double probability) {
  const auto [entry, is_new] = by_loss_.try_emplace(probability);
  std::optional<Calm>& calm = entry->second;
  if (is_new) calm = longest_calm(probability);
  return calm ? &*calm : nullptr;
}

// The calm with delays up to `latest`, and with as many losses in a row as all rows tolerate.
std::optional<Calm> CalmFinder::calm_up_to(Duration latest) const {
  const Duration spread = latest - delays_.least;
  const Duration shortest = schedule_.shortest_gap() - spread;
  const auto waits = panel_->waits(settled_, {shortest, schedule_.longest_span(1) + spread});
  if (!waits) return std::nullopt;
  const bool keeps_gaps = panel_->recall().value_or(detect::Recall{}).gaps > 0;
  const std::int64_t most_in_a_row = keeps_gaps ? kUsualSilence : world::Link::kMostInARow;
  const std::int64_t in_a_row =
      std::min(most_in_a_row, schedule_.gaps_within(waits->least - spread - nanoseconds(1)));
  const std::int64_t under_way = latest.ns / schedule_.shortest_gap().ns + 1;
  if (in_a_row < 1 || under_way > kMostUnderWay) return std::nullopt;
  return Calm{in_a_row,
              random::Tail(delay_, (latest - shift_).ns),
              {delays_.least, latest},
              {shortest, schedule_.longest_span(in_a_row) + spread},
              under_way};
}

// Stricter limits for delays make more heartbeats late, but leave room for more losses in a row.
std::optional<Calm> CalmFinder::longest_calm(double loss) const {
  constexpr int kTries = 16;
  const auto window = static_cast<double>(panel_->recall().value_or(detect::Recall{}).gaps);
  double fewest_exits = 1 / (kCostOfExit + 2 * window);
  std::optional<Calm> best;
  Duration spread = delays_.most - delays_.least;
  for (int i = 0; i < kTries; ++i, spread = spread - spread / 4) {
    std::optional<Calm> calm = calm_up_to(delays_.least + spread);
    if (!calm) continue;
    if (calm->late.share() >= fewest_exits) break;
    const double exits = exit_probability(*calm, loss);
    if (exits >= fewest_exits) continue;
    fewest_exits = exits;
    best = std::move(calm);
  }
  return best;
}

}  // namespace flatline::sim
