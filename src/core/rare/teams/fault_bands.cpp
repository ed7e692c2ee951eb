// Measures the false alarms that one occurrence of a fault adds to a team, for each band of its
// lengths. A trial subtracts the false alarms of a twin run that lacks only this occurrence.
#include "rare/teams/fault_bands.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "flatline/base/plain_math.hpp"
#include "flatline/world/network.hpp"
#include "rare/fault_sources.hpp"
#include "rare/model_queries.hpp"
#include "rare/occurrences/analytic_bound.hpp"
#include "sim/short_run.hpp"
#include "world/link_rules.hpp"
#include "world/process.hpp"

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
    std::map<std::size_t, int> taken;
    std::vector<NodeId> others = team.members;
    std::erase_if(others, [&](NodeId node) { return ++taken[kinds[node.value]] > 2; });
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
    const auto [place, is_new] = places_.emplace(std::pair(fault.entry, class_), faults.size());
    const world::Process& process = *fault.process;
    if (is_new) {
      const bool renews = !process.at && !process.diurnal && !process.bursty;
      faults.push_back({Tails(fault.length), 0, process.on_wake, asked_.silences(),
                        renews ? std::optional(process.gap) : std::nullopt, process.repeat.every});
    }
    faults[place->second].streams.push_back(stream);
    faults[place->second].per_second += 1 / fault.cycle_s;
    return {};
  }
  world::LinkSteering* link(NodeId /*from*/, NodeId /*to*/) override { return nullptr; }

  std::vector<TeamFault> faults;

 private:
  std::set<std::string> seen_;
  std::map<std::pair<const void*, std::size_t>, std::size_t> places_;  // only looked up
  std::size_t class_ = 0;
};

Duration length_in(const LengthBand& band, const Tails& lengths, SequentialDraws& draws) {
  if (band.per_second == 0) return band.inner.above;
  if (band.is_last) return lengths.draw(band.outer, draws).time;
  return lengths.draw(band.outer, band.inner, draws).time;
}

std::size_t target_of(const TeamFault& fault, SequentialDraws& draws) {
  return draws.below(fault.streams.size() + fault.links.size());
}

void strike(TeamScript& script, const TeamFault& fault, std::size_t target, SimInstant start,
            Duration length) {
  const world::Interval interval{start, start + length, fault.on_wake};
  if (fault.links.empty()) return script.add_fault(fault.streams[target], interval);
  script.add_burst(fault.links[target].first, fault.links[target].second, interval);
}

}  // namespace

FaultBands::FaultBands(const TeamWorld& team, const TeamLinks& links, const OpenEndedWorld& world,
                       Duration patience)
    : team_(team),
      links_(links),
      world_(world),
      patience_(patience),
      faults_(FaultCensus(team, world).faults) {
  if (world::any_link_rule(team.scenario.world, has_bursts)) add_bursts();
}

void FaultBands::add_bursts() {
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
      const TeamLinks::Link& link = links_.of(from, to);
      if (!link.bursts || link.has_brief_contacts) continue;
      const world::BurstLaw& bursts = *link.bursts;
      if (!bursts.law.shared.empty() && !shared.insert(bursts.law.shared).second) continue;
      const auto [place, is_new] = places.emplace(
          std::tuple(&link, team_.class_of[from.value], team_.class_of[to.value]), faults_.size());
      if (is_new) faults_.push_back({Tails(bursts.bad), 0, world::OnWake::send, true, bursts.good});
      faults_[place->second].links.emplace_back(from, to);
      faults_[place->second].per_second +=
          1 / (bursts.good.mean_seconds() + bursts.bad.mean_seconds());
    }
  }
}

// The chance of an alarm rises steeply below the patience, so the bands are narrow there.
std::vector<LengthBand> FaultBands::bands(double negligible) const {
  constexpr double kNarrow = 1.4, kWide = 2.5;
  constexpr double kLongestInPaces = 2000;
  constexpr std::int64_t kShortestOfPatience = 64;
  const Duration longest =
      time_of(std::max(team_.pace.seconds() * kLongestInPaces, patience_.seconds() * 4));
  std::vector<LengthBand> out;
  for (std::size_t f = 0; f < faults_.size(); ++f) {
    const TeamFault& fault = faults_[f];
    Tails::Tail outer = fault.lengths.above({});
    for (Duration end = std::max(team_.pace / 4, patience_ / kShortestOfPatience);;) {
      const Tails::Tail inner = fault.lengths.above(end);
      const bool is_long = end >= patience_ * 3 / 2;
      const bool is_last = end >= longest || ((is_long || !fault.silences) &&
                                              inner.share * fault.per_second <= negligible);
      const double share = outer.share - (is_last ? 0 : inner.share);
      out.push_back({f, outer, inner, std::max(0.0, share) * fault.per_second, is_last});
      if (is_last) break;
      outer = inner;
      end = time_of(end.seconds() * (is_long ? kWide : kNarrow));
    }
  }
  return out;
}

FaultBands::Trial FaultBands::trial_at(SimInstant start, const LengthBand& band,
                                       SequentialDraws& draws) const {
  const TeamFault& fault = faults_[band.fault];
  const Duration whole = length_in(band, fault.lengths, draws);
  Trial trial{&fault, target_of(fault, draws), start, std::min(whole, band.inner.above)};
  trial.halves = 2 * whole.seconds() / trial.length.seconds() - 1;
  // After a fault, TCP may back off for as long again, and an overload has to drain.
  const world::Model& model = team_.scenario.world;
  const bool lingers = world::has_tcp(model) || !model.faults.overloads.empty();
  trial.over = start + trial.length * (lingers ? 3 : 1) + longest_reconnect(model);
  // A lone suspicion of memberlist lasts six times as long, and a full exchange can start another.
  const std::int64_t patiences = team_.family == Family::probes ? 16 : team_.scenario.team ? 3 : 1;
  trial.end = trial.over + reach_of(team_, patience_) * patiences + team_.pace * 5;
  return trial;
}

void FaultBands::add_later_faults(TeamScript& with, TeamScript& without, const Trial& trial,
                                  SequentialDraws& draws) const {
  const auto add = [&](const TeamFault& fault, std::size_t target, SimInstant at) {
    const Duration length = std::min(fault.lengths.draw(draws).time, trial.end - at);
    if (length.ns > 0) strike(with, fault, target, at, length);
    if (length.ns > 0) strike(without, fault, target, at, length);
    return length;
  };
  const TeamFault& own = *trial.fault;
  const bool renews = own.gaps || own.every.ns > 0;
  Duration length = trial.length;
  for (SimInstant at = trial.start; renews; length = add(own, trial.target, at)) {
    at += own.gaps ? length + Duration{1 + (*own.gaps)(draws.bits())}
                   : own.every * (1 + (length.ns - 1) / own.every.ns);
    if (at >= trial.end) break;
  }
  for (const TeamFault& fault : faults_) {
    for (SimInstant at = trial.start;;) {
      at += time_of(log_of_rest(draws.uniform()) / fault.per_second);
      if (at >= trial.end) break;
      const std::size_t target = target_of(fault, draws);
      if (!renews || &fault != &own || target != trial.target) add(fault, target, at);
    }
  }
}

TrialYields FaultBands::run(const LengthBand& band, std::uint32_t number, std::size_t count,
                            bool has_noise) const {
  SequentialDraws draws = team_.draws_of(number);
  TeamScript with(links_, team_.draws_of(~number)), without(links_, team_.draws_of(~number));
  std::vector<Trial> trials;
  for (SimInstant start = team_.settled_at(draws); trials.size() < count;) {
    const Trial& trial = trials.emplace_back(trial_at(start, band, draws));
    strike(with, *trial.fault, trial.target, start, trial.length);
    add_later_faults(with, without, trial, draws);
    start = trial.end + draws.within(team_.pace);
  }
  TrialYields out{std::vector<std::vector<WeightedAlarm>>(count)};
  const auto record_alarms = [&](sim::ShortRun& run, double weight) {
    const qos::Tally tally = run.finish();
    out.work += team_.work_of(tally);
    bool has_alarms = false;
    for (const sim::JudgedRow& row : team_.rows) {
      for (const qos::Mistake& one : tally.first_mistakes.of(row.tallied)) {
        const auto later = std::ranges::upper_bound(trials, one.start, {}, &Trial::start);
        if (later == trials.begin()) continue;
        const Trial& trial = *(later - 1);
        const Duration since = one.start - trial.start;
        const bool is_in_second_half = since >= trial.length / 2 && since < trial.length;
        // In a shorter occurrence, the second half may just be where the wait runs out.
        const bool repeats = is_in_second_half && trial.length > patience_ * 4;
        out.trials[static_cast<std::size_t>(later - trials.begin()) - 1].push_back(
            {row.tallied, one.cause, weight * (repeats ? trial.halves : 1)});
        has_alarms = true;
      }
    }
    return has_alarms;
  };
  sim::ShortRun run(world_.prepared, team_.settings, number, &with);
  // SWIM suspects a member before declaring it dead, so the run can end once nobody is suspected.
  SimInstant end = trials.back().end;
  if (team_.family == Family::probes) end = std::min(end, trials.back().over + team_.pace * 2);
  if (team_.family == Family::push_gossip) end = std::min(end, trials.back().over + patience_);
  for (run.run_until(end); end < trials.back().end && run.is_anybody_suspected();)
    run.run_until(end += team_.pace);
  if (record_alarms(run, 1) || has_noise) {
    sim::ShortRun twin(world_.prepared, team_.settings, number, &without);
    twin.run_until(end);
    record_alarms(twin, -1);
  }
  return out;
}

}  // namespace flatline::rare
