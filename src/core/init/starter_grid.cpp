#include "init/starter_grid.hpp"

#include <algorithm>

#include "base/budgets.hpp"
#include "base/text.hpp"

namespace flatline::init {
namespace {

// If too few of them fit into the limit, two that do take the place of the neighbours.
Times intervals_around(Duration interval, std::optional<Duration> limit, std::int64_t fewest) {
  Times out{round_near(interval / 2), interval, round_near(interval * 2)};
  if (limit && out.front() * fewest > *limit)
    out = {round_near(*limit / (3 * fewest)), round_near(*limit * 2 / (3 * fewest)), interval};
  std::ranges::sort(out);
  out.erase(std::unique(out.begin(), out.end()), out.end());
  return out;
}

}  // namespace

std::int64_t calmer_of(Duration interval, Duration timeout, bool is_ping) {
  return calmer_at(std::max(interval, timeout / kUsualMisses), is_ping ? seconds(5) : kUsualBeat);
}

PushGrid push_grid(Duration interval, Duration timeout, bool is_tcp,
                   std::optional<Duration> limit) {
  constexpr std::int64_t kMostBeatsTried = 50, kFewestBeats = 4;
  const std::int64_t calmer = calmer_of(interval, timeout, false);
  // Some setting of the grid meets the targets: it outlasts most faults, and several losses. TCP
  // can double a silence.
  const Duration patient =
      is_tcp ? std::max(seconds(20) / calmer, kSeveralResends) : seconds(10) / calmer;
  const Duration within = limit.value_or(round_above(std::max(timeout * 3, patient)));
  const Times intervals = intervals_around(interval, limit, kFewestBeats);
  // A timeout of very many heartbeats is of little use, and its false alarms take long to estimate.
  const Duration inside = just_below(within * 96 / 100);
  const Duration needed = std::max(timeout, is_tcp ? patient : std::min(patient, inside));
  const std::int64_t beats = std::max({kMostBeatsTried, (needed.ns - 1) / interval.ns + 1,
                                       (inside.ns - 1) / intervals.back().ns + 1});
  const Times timeouts =
      axis_between(std::max(intervals.front() * 3 / 2, std::min(timeout, within) / 5),
                   std::min(round_above(within * 2), intervals.back() * beats),
                   timeout == inside ? Times{timeout} : Times{timeout, inside});
  std::string where = timeout * 2 >= interval * 3 ? "timeout >= 1.5 * interval"
                      : timeout > interval        ? "timeout > interval"
                                                  : "";
  if (timeouts.back() > intervals.front() * beats)
    where +=
        (where.empty() ? "" : " and ") + ("timeout <= " + std::to_string(beats)) + " * interval";
  return {intervals, timeouts, where, within};
}

PingGrid ping_grid(Duration interval, Duration wait, bool is_tcp, std::optional<Duration> limit) {
  // Some setting of the grid meets the targets: this wait outlasts nearly all faults, and over
  // UDP five failures in a row outlast the losses.
  const Duration patient =
      round_above(std::max(seconds(180) / calmer_of(interval, wait, true), kSeveralResends));
  const std::int64_t fall = is_tcp ? 1 : 5;
  const Times intervals = intervals_around(interval, limit, 2 * fall);
  const bool is_too_slow = limit && interval * fall * 4 > *limit * 3;
  const Duration before = (is_too_slow ? intervals.front() : interval) * fall;
  const Duration within =
      limit.value_or(just_above(std::max((interval + wait) * 2, (before + patient) * 102 / 100)));
  const Duration inside = just_below(within * 100 / 102 - before);
  Times kept{wait};
  if (wait < inside || (limit && wait != inside && inside.ns > 0)) kept.push_back(inside);
  // Over UDP each wait needs a simulation of its own, so there are fewer waits and pings.
  constexpr std::size_t kWaitsOverTcp = 9, kWaitsOverUdp = 4;
  return {intervals,
          axis_between(std::min(wait, within) / 4, round_above(std::max(wait * 2, within)), kept,
                       is_tcp ? kWaitsOverTcp : kWaitsOverUdp),
          within, is_tcp ? budget::kChosenRunHeartbeats : budget::kChosenRunOfUdpPings};
}

}  // namespace flatline::init
