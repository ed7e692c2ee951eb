// Lists the recurring faults of a team, and draws their occurrences: alone, around an instant as an
// endless run would have them, or as the past of a cluster.
#include "rare/teams/team_faults.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <numeric>
#include <set>
#include <tuple>

#include "base/plain_math.hpp"
#include "rare/fault_sources.hpp"
#include "rare/model_queries.hpp"
#include "world/link_rules.hpp"
#include "world/network.hpp"

namespace flatline::rare {
namespace {

// Lists the recurring faults of a world, by asking its truth for every timeline.
class FaultCensus final : public FaultLister {
 public:
  FaultCensus(const TeamWorld& team, const OpenEndedWorld& world) {
    const random::StreamFactory streams(0, 0);
    world::Truth truth = world.prepared.truth(streams);
    truth.steer(this);
    // Two members of each kind reach every cut, also one that takes each member by itself.
    const std::vector<std::size_t> kinds = world::kinds_of_nodes(team.scenario.world);
    const bool has_cuts = std::ranges::any_of(list_of(world.scenario.world.faults),
                                              [](const auto& one) { return one.sides != nullptr; });
    std::map<std::size_t, int> taken;
    std::vector<NodeId> others = team.members;
    std::erase_if(others, [&](NodeId node) { return !has_cuts || ++taken[kinds[node.value]] > 2; });
    for (const NodeId node : team.members) {
      class_ = team.class_of[node.value];
      ask(truth, node);
      for (const NodeId other : others) {
        if (other != node) ask(truth, node, other);
        if (other != node) ask(truth, other, node);
      }
    }
  }

  std::vector<world::Interval> intervals(const std::string& stream,
                                         const world::Recurring& fault) override {
    if (!seen_.insert(stream).second) return {};
    const world::Process& process = *fault.process;
    const bool in_turn = asked_.kind == world::FaultKind::crash && process.at;
    const auto [place, is_new] = places_.emplace(
        in_turn ? Key{nullptr, process.repeat.every.ns} : Key{fault.entry, class_}, faults.size());
    if (is_new) faults.push_back({Tails(fault.length), process, 0, asked_.silences(), asked_.kind});
    TeamFault& own = faults[place->second];
    own.streams.push_back(stream);
    own.per_second = (in_turn ? 0 : own.per_second) + 1 / fault.cycle_s;
    if (!in_turn) return {};
    const SimInstant start{process.at->ns % process.repeat.every.ns};
    own.in_turn.push_back({start,
                           start + Duration{fault.length.max_ns()},
                           {},
                           0,
                           Duration{process.slow_start->max_ns()}});
    return {};
  }
  world::LinkSteering* link(NodeId /*from*/, NodeId /*to*/) override { return nullptr; }

  std::vector<TeamFault> faults;

 private:
  using Key = std::pair<const void*, std::size_t>;
  std::set<std::string> seen_;
  std::map<Key, std::size_t> places_;  // only looked up
  std::size_t class_ = 0;
};

// Turns intervals that repeat so that they begin at 0 after their longest calm, and shortens every
// calm between them to `calm`.
void put_in_turn(std::vector<world::Interval>& intervals, Duration period, Duration calm) {
  std::vector<world::Interval*> order;
  order.reserve(intervals.size());
  for (world::Interval& one : intervals) order.push_back(&one);
  std::ranges::stable_sort(order, {}, &world::Interval::start);
  SimInstant over = SimInstant{} - period;
  for (const world::Interval& one : intervals) over = std::max(over, one.end + one.by - period);
  std::vector<Duration> gaps;  // before each
  for (const world::Interval* const one : order) {
    gaps.push_back(one->start - over);
    over = std::max(over, one->end + one->by);
  }
  const auto first = static_cast<std::size_t>(std::ranges::max_element(gaps) - gaps.begin());
  Duration cut{};
  for (std::size_t i = first; i < first + order.size(); ++i) {
    world::Interval& one = *order[i % order.size()];
    if (i == order.size()) cut -= period;
    cut +=
        i == first ? one.start - SimInstant{} : std::max(gaps[i % order.size()] - calm, Duration{});
    one.start = one.start - cut;
    one.end = one.end - cut;
  }
}

// The time from the end of an occurrence to the start of the next on its stream. A fault that is
// `bursty` has mostly struck in a busy time.
Duration gap_of(const world::Process& process, Duration length, bool is_busy,
                SequentialDraws& draws) {
  const Duration every = process.repeat.every;
  if (process.at) return every * (1 + (length.ns - 1) / every.ns) - length;
  const double longer = process.diurnal              ? 1 + process.diurnal->amplitude
                        : process.bursty && !is_busy ? process.bursty->factor
                                                     : 1;
  return nanoseconds(1) + time_of(Duration{process.gap(draws.bits())}.seconds() * longer);
}

// By how much the time to connect again may lengthen a pause, up to an hour.
Duration longest_reconnect(const world::Model& model) {
  if (!model.reconnect) return {};
  return std::min(hours(1), Duration{random::compile(model.reconnect->takes).value().max_ns()});
}

}  // namespace

SimInstant in_trial(SimInstant at, const std::vector<CalmCut>& cuts) {
  for (const CalmCut& cut : cuts) {
    if (at >= cut.end) at = std::max(cut.end - nanoseconds(1), at - cut.skipped);
  }
  return at;
}

Duration lead_in(const Strikes& strikes) {
  SimInstant first{};
  for (const Strike& strike : strikes) first = std::min(first, strike.when.start);
  return SimInstant{} - first;
}

TeamFaults::TeamFaults(const TeamWorld& team, const OpenEndedWorld& world, const TeamLinks* links,
                       Duration patience, double negligible)
    : team_(team),
      patience_(patience),
      longest_(time_of(std::max(team.pace.seconds() * 2000, patience.seconds() * 4))),
      reconnect_(longest_reconnect(team.scenario.world)),
      backoff_(world::longest_backoff(team.scenario.world)),
      faults_(FaultCensus(team, world).faults) {
  if (links != nullptr && world::any_link_rule(team.scenario.world, has_bursts)) add_bursts(*links);
  for (std::size_t f = 0; f < faults_.size(); ++f) {
    put_in_turn(faults_[f].in_turn, faults_[f].process.repeat.every, calm() + backoff_);
    add_bands(f, negligible);
  }
}

void TeamFaults::add_bursts(const TeamLinks& links) {
  const protocol::TeamSettings* const roles = team_.scenario.team.get();
  std::vector<bool> is_client(team_.class_of.size());  // Such members send each other nothing.
  if (roles != nullptr && roles->whom() == protocol::TeamSettings::Watched::some) {
    for (const NodeId node : roles->watched) is_client[node.value] = true;
  }
  std::map<std::tuple<const void*, std::size_t, std::size_t>, std::size_t> places;
  std::set<std::string> shared;
  for (const NodeId from : team_.members) {
    for (const NodeId to : team_.members) {
      if (from == to || (is_client[from.value] && is_client[to.value])) continue;
      const TeamLinks::Link& link = links.of(from, to);
      if (!link.bursts || link.has_brief_contacts) continue;
      const world::BurstLaw& bursts = *link.bursts;
      if (!bursts.law.shared.empty() && !shared.insert(bursts.law.shared).second) continue;
      const auto [place, is_new] = places.emplace(
          std::tuple(&link, team_.class_of[from.value], team_.class_of[to.value]), faults_.size());
      if (is_new) faults_.push_back({Tails(bursts.bad), {}});
      TeamFault& fault = faults_[place->second];
      fault.process.gap = bursts.good;
      fault.process.length = bursts.bad;
      fault.links.emplace_back(from, to);
      fault.per_second += 1 / (bursts.good.mean_seconds() + bursts.bad.mean_seconds());
    }
  }
}

// The chance of an alarm rises steeply below the patience, so the bands are narrow there. A short
// crash can do more harm than a long one, so a crash has only the bands that it really has.
void TeamFaults::add_bands(std::size_t fault, double negligible) {
  constexpr double kNarrow = 1.4, kWide = 2.5;
  constexpr std::int64_t kShortestOfPatience = 64;
  const TeamFault& own = faults_[fault];
  Tails::Tail outer = own.lengths.above({});
  for (Duration end =
           std::max(team_.pace / 4, patience_ / (own.is_crash() ? 4 : kShortestOfPatience));
       ;) {
    const Tails::Tail inner = own.lengths.above(end);
    const bool is_long = end >= patience_ * 3 / 2;
    const bool is_last = end >= time_of(HUGE_VAL) || ((is_long || !own.silences) &&
                                                      inner.share * own.per_second <= negligible &&
                                                      (inner.share < 1 || end >= longest_));
    const double share = std::max(0.0, outer.share - (is_last ? 0 : inner.share));
    const bool is_brief =
        own.silences && end.seconds() * (1 + own.process.drains_in) < patience_.seconds() / 2;
    if (share > 0 || !own.is_crash())
      bands_.push_back({fault, outer, inner, share * own.per_second, is_last, is_brief});
    if (is_last) break;
    outer = inner;
    end = time_of(end.seconds() * (is_long || own.is_crash() ? kWide : kNarrow));
  }
}

Duration TeamFaults::length_in(std::size_t band, SequentialDraws& draws) const {
  const LengthBand& own = bands_[band];
  const Tails& lengths = fault_of(band).lengths;
  if (own.per_second == 0) return own.inner.above;
  return (own.is_last ? lengths.draw(own.outer, draws) : lengths.draw(own.outer, own.inner, draws))
      .time;
}

Strikes TeamFaults::occurrence(std::size_t band, Duration length, SequentialDraws& draws) const {
  const TeamFault& fault = fault_of(band);
  Strikes out;
  for (const world::Interval& when : fault.in_turn) out.push_back({band, out.size(), when});
  if (!out.empty()) return out;
  // A route change draws its extra delay by the index of the occurrence.
  world::Interval when{{}, SimInstant{} + length, fault.process.on_wake, draws.bits()};
  if (fault.process.slow_start)
    when.by =
        std::clamp(Duration{(*fault.process.slow_start)(draws.bits())}, nanoseconds(1), longest_);
  return {{band, draws.below(fault.streams.size() + fault.links.size()), when}};
}

SimInstant TeamFaults::over(const Strike& strike) const {
  const TeamFault& fault = fault_of(strike.band);
  const Duration length = strike.when.end - strike.when.start;
  const bool loses = fault.is_crash() || fault.kind == world::FaultKind::partition;
  return strike.when.end + strike.when.by + (loses ? std::min(length * 2, backoff_) : reconnect_) +
         time_of(length.seconds() * fault.process.drains_in);
}

Duration TeamFaults::span_of(std::size_t band, Duration most) const {
  const TeamFault& fault = fault_of(band);
  const Duration length{
      std::min({bands_[band].inner.above.ns, fault.process.length.max_ns(), most.ns})};
  world::Interval longest{{}, SimInstant{} + length};
  if (fault.process.slow_start)
    longest.by = std::min({Duration{fault.process.slow_start->max_ns()}, longest_, most});
  SimInstant end = over({band, 0, longest});
  for (const world::Interval& when : fault.in_turn) end = std::max(end, over({band, 0, when}));
  return end - SimInstant{};
}

// Any ranking gives the same sum. Brief bands rank lowest, because their trials are many and should
// be cheap. Then the more frequent a length, the lower its rank: a harmful fault beside a more
// frequent lead would bury the lead's own harm in noise.
bool TeamFaults::is_beside(std::size_t band, std::optional<std::size_t> lead, bool is_later) const {
  if (!lead) return true;
  const auto rank = [&](std::size_t b) {
    return std::tuple(!bands_[b].is_brief, -bands_[b].outer.share * fault_of(b).per_second, b);
  };
  return band == *lead ? is_later : rank(band) < rank(*lead);
}

Duration TeamFaults::longest_lead(std::optional<std::size_t> band) const {
  constexpr double kMostMet = 20;
  // A backlog grows with the length, so none of that time is calm.
  if (band && fault_of(*band).process.drains_in > 0) return longest_;
  double per_second = 0;
  for (std::size_t b = 0; b < bands_.size(); ++b)
    per_second += !bands_[b].is_brief && is_beside(b, band, true) ? bands_[b].per_second : 0;
  return std::max(longest_, time_of(kMostMet / per_second));
}

// On the lead's own stream, occurrences follow each other as the fault's gaps say.
void TeamFaults::add_neighbours(const Strike& lead, SimInstant until, Strikes& out,
                                SequentialDraws& draws) const {
  const TeamFault& fault = fault_of(lead.band);
  const std::optional<world::Bursty>& bursty = fault.process.bursty;
  const double busy_s = bursty ? bursty->factor * bursty->busy_mean.seconds() : 0;
  const bool is_busy = bursty && draws.hits(busy_s / (busy_s + bursty->calm_mean.seconds()));
  for (const bool is_later : {true, false}) {
    for (Strike next = lead;;) {
      const Duration length = std::max(nanoseconds(1), fault.lengths.draw(draws).time);
      const world::Interval last = next.when;
      const Duration gap =
          gap_of(fault.process, is_later ? last.end - last.start : length, is_busy, draws);
      next.when = occurrence(lead.band, length, draws).front().when;
      next.when.start = is_later ? last.end + gap : last.start - gap - length;
      next.when.end = next.when.start + length;
      if (next.when.start >= until || over(next) < SimInstant{} - patience_) break;
      while (length > bands_[next.band].inner.above && !bands_[next.band].is_last &&
             next.band + 1 < bands_.size() && &fault_of(next.band + 1) == &fault)
        ++next.band;
      while (length <= bands_[next.band].outer.above && next.band > 0 &&
             &fault_of(next.band - 1) == &fault)
        --next.band;
      if (is_beside(next.band, lead.band, is_later)) out.push_back(next);
    }
  }
}

Strikes TeamFaults::around(const Strike* lead, SimInstant until, bool is_brief,
                           SequentialDraws& draws) const {
  const auto band = lead != nullptr ? std::optional(lead->band) : std::nullopt;
  Strikes out;
  if (band && fault_of(*band).in_turn.empty()) add_neighbours(*lead, until, out, draws);
  std::erase_if(out, [&](const Strike& one) { return bands_[one.band].is_brief != is_brief; });
  for (std::size_t b = 0; b < bands_.size(); ++b) {
    const TeamFault& fault = fault_of(b);
    if (bands_[b].per_second == 0 || bands_[b].is_brief != is_brief || !is_beside(b, band, true))
      continue;
    // Faults at set times stay apart (timetable.hpp).
    if (band && fault.process.at && fault_of(*band).process.at && &fault != &fault_of(*band))
      continue;
    for (double at_s = -(span_of(b, kLongestTime) + patience_).seconds();;) {
      at_s += log_of_rest(draws.uniform()) / bands_[b].per_second;
      if (at_s >= (until - SimInstant{}).seconds()) break;
      const Duration length = std::min(length_in(b, draws), bands_[b].inner.above);
      for (Strike strike : occurrence(b, length, draws)) {
        const bool is_own = band && &fault_of(*band) == &fault &&
                            (strike.target == lead->target || !fault.in_turn.empty());
        const Duration at{static_cast<std::int64_t>(at_s * 1e9)};
        strike.when.start += at;
        strike.when.end += at;
        if (!is_own && strike.when.start < until && over(strike) >= SimInstant{} - patience_ &&
            is_beside(b, band, at.ns > 0))
          out.push_back(strike);
      }
    }
  }
  // A team has long got used to a fault that began much earlier. But a backlog keeps growing, and
  // so does the backoff of TCP, which matters if the fault ends in time.
  for (Strike& strike : out) {
    const Duration age = fault_of(strike.band).process.drains_in > 0
                             ? longest_
                             : calm() + (strike.when.end < until ? backoff_ : Duration{});
    strike.when.start = std::max(strike.when.start, std::min(strike.when.end, SimInstant{}) - age);
  }
  return out;
}

std::vector<CalmCut> TeamFaults::cut_calm(Strikes& strikes, Duration most) const {
  std::vector<std::pair<SimInstant, SimInstant>> busy;
  for (const Strike& one : strikes) {
    const bool grows = fault_of(one.band).process.drains_in > 0;
    busy.emplace_back(one.when.start, grows ? one.when.end : one.when.start);
    busy.emplace_back(one.when.end, over(one));
  }
  std::ranges::sort(busy);
  std::vector<CalmCut> cuts;
  SimInstant calm_since{};
  Duration skipped{};
  for (const auto& [from, to] : busy) {
    if (from - calm_since > most) {
      skipped += from - calm_since - most;
      cuts.push_back({from - skipped, from - calm_since - most});
    }
    calm_since = std::max(calm_since, to);
  }
  for (Strike& one : strikes) {
    one.when.start = in_trial(one.when.start, cuts);
    one.when.end = in_trial(one.when.end, cuts);
  }
  return cuts;
}

void TeamFaults::play(const Strike& strike, SimInstant zero, TeamScript& script) const {
  const TeamFault& fault = fault_of(strike.band);
  world::Interval when = strike.when;
  when.start += zero - SimInstant{};
  when.end += zero - SimInstant{};
  if (fault.links.empty()) return script.add_fault(fault.streams[strike.target], when);
  script.add_burst(fault.links[strike.target].first, fault.links[strike.target].second, when);
}

// The past only decides who leads and what the members remember. A fault that has outlasted the
// team's reaction adds nothing to that, so it ends early.
SimInstant TeamFaults::play_past(std::span<const double> rates, std::size_t count, SimInstant start,
                                 std::span<TeamScript* const> scripts,
                                 SequentialDraws& draws) const {
  const double sum = std::accumulate(rates.begin(), rates.end(), 0.0);
  for (std::size_t i = 0; i < count && sum > 0 && team_.has_room_at(start); ++i) {
    const std::size_t band = draws.pick(rates, sum);
    const SimInstant zero = start + draws.within(team_.pace);
    Strikes strikes = occurrence(band, std::min(length_in(band, draws), calm()), draws);
    cut_calm(strikes, calm() + backoff_);
    for (const Strike& strike : strikes) {
      for (TeamScript* const script : scripts) play(strike, zero, *script);
      start = std::max(start, zero + (over(strike) - SimInstant{}) + calm());
    }
  }
  return start;
}

}  // namespace flatline::rare
