#include "rare/fault_sources.hpp"

#include <algorithm>
#include <set>
#include <tuple>

namespace flatline::rare {
namespace {

// Steers nothing. It only records the troubles and links that a run asks about.
struct SourceRecorder final : world::Steering {
  std::vector<world::Interval> intervals(const std::string& stream,
                                         const world::Recurring& trouble) override {
    troubles.emplace(stream, trouble);
    return {};
  }
  world::LinkSteering* link(NodeId from, NodeId to) override {
    links.emplace(from, to);
    return nullptr;
  }

  std::map<std::string, world::Recurring> troubles;
  std::set<std::pair<NodeId, NodeId>> links;
};

// A short run that still uses every link. With pull, a reply needs a request that has arrived, so
// the run is longer.
scenario::Scenario probe_of(scenario::Scenario scenario) {
  scenario.duration = time_of(scenario.push.interval.seconds() * (scenario.push.asks ? 100 : 1));
  scenario.replications = qos::BatchPlan::kBatches;
  return scenario;
}

bool is_steered_alike(const world::LinkLaw& a, const world::LinkLaw& b) {
  const auto bursts = [](const world::LinkLaw& law) {
    const world::GilbertElliott of = law.bursts ? law.bursts->law : world::GilbertElliott{};
    return std::tuple(law.bursts ? &law.bursts->good.table() : nullptr,
                      law.bursts ? &law.bursts->bad.table() : nullptr, of.loss_good, of.loss_bad,
                      of.laws.has_value(), of.shared.empty());
  };
  return &a.delay.table() == &b.delay.table() && a.loss == b.loss && bursts(a) == bursts(b) &&
         a.correlation_time == b.correlation_time && a.transport == b.transport;
}

world::Recurring bursts_of(const world::BurstLaw& law, const void* entry) {
  const auto source = [law](const random::StreamFactory& streams, SimInstant begin) {
    return world::IntervalSource(begin, law.good, law.bad, streams.stream("gap"),
                                 streams.stream("length"), world::OnWake::send);
  };
  return {entry, law.bad, law.good.mean_seconds() + law.bad.mean_seconds(), source};
}

// Splits the weight of a scenario's fault among the nodes that it strikes, so that it is not forced
// more often than other faults.
void share_out(std::vector<FaultSources::RecurringFault>& troubles) {
  for (FaultSources::RecurringFault& trouble : troubles) {
    const auto alike = std::count_if(troubles.begin(), troubles.end(), [&](const auto& other) {
      return other.forced == trouble.forced;
    });
    trouble.share = 1 / static_cast<double>(alike);
  }
}

}  // namespace

FaultSourceIndex::FaultSourceIndex(const scenario::Scenario& steady,
                                   const scenario::JudgedSetting& setting, const Episodes& episodes,
                                   double rarest)
    : probe_(probe_of(steady)),
      world_(probe_, {}, 0, false),
      setting_(setting),
      episodes_(episodes),
      rarest_(rarest),
      proposals_(sim::has_several_monitors(steady.push)) {}

const FaultSources& FaultSourceIndex::of(std::size_t sender) {
  const auto [at, is_new] = by_sender_.try_emplace(sender);
  FaultSources& sources = at->second;
  if (!is_new) return sources;
  SourceRecorder recorder;
  sim::run_steered(world_, {setting_}, {0, sender, sender + 1}, &recorder);
  sources.sender = sender;
  sources.monitors = probe_.push.monitors_of(sender).size();
  // A fault at the sender matters far more than the same fault at a monitor, so it gets its own
  // proposals.
  const NodeId node = probe_.push.from[sender];
  SourceRecorder own;
  world::Truth truth = world_.truth({0, 0});
  truth.steer(&own);
  static_cast<void>(truth.stalls(node));
  static_cast<void>(truth.overloads(node));
  for (const auto& [stream, trouble] : recorder.troubles)
    add_trouble(sources, stream, trouble, Placement::window, own.troubles.contains(stream));
  const std::size_t links = probe_.push.asks ? recorder.links.size() : sources.monitors;
  for (const auto& [from, to] : recorder.links) {
    add_link(sources, from, to, links);
    sources.links.back().acknowledges = !probe_.push.asks && from != node;
  }
  share_out(sources.troubles);
  return sources;
}

void FaultSourceIndex::add_trouble(FaultSources& sources, const std::string& stream,
                                   const world::Recurring& trouble, Placement placement,
                                   bool is_own) {
  const std::tuple key(trouble.entry, placement, is_own);
  auto known = std::find_if(troubles_.begin(), troubles_.end(),
                            [&](const auto& one) { return one.first == key; });
  if (known == troubles_.end()) {
    known = troubles_.emplace(known, key,
                              std::make_unique<ForcedTrouble>(trouble, placement, episodes_,
                                                              rarest_, proposals_.troubles));
  }
  sources.troubles.push_back({stream, trouble, known->second.get(), 1});
}

void FaultSourceIndex::add_link(FaultSources& sources, NodeId from, NodeId to, std::size_t links) {
  const world::LinkLaw law = world_.links().law(from, to);
  auto known = std::find_if(links_.begin(), links_.end(), [&](const auto& one) {
    return is_steered_alike(one.first, law) && one.second->links == static_cast<double>(links);
  });
  if (known == links_.end()) {
    known = links_.emplace(
        known, law,
        std::make_unique<ForcedLink>(law, links, probe_.push.interval, episodes_, rarest_));
  }
  FaultSources::Link& link =
      sources.links.emplace_back(FaultSources::Link{from, to, known->second.get(), {}});
  if (!law.bursts) return;
  const std::string& shared = law.bursts->law.shared;
  const world::Cluster& cluster = probe_.world.cluster;
  const std::string stream =
      shared.empty() ? "bursts/" + cluster.name(from) + "/" + cluster.name(to) : "shared/" + shared;
  const auto same =
      std::find_if(sources.troubles.begin(), sources.troubles.end(),
                   [&](const FaultSources::RecurringFault& one) { return one.stream == stream; });
  link.bursts = static_cast<std::size_t>(same - sources.troubles.begin());
  if (same != sources.troubles.end()) return;
  add_trouble(sources, stream, bursts_of(*law.bursts, link.forced),
              link.forced->chain ? Placement::window_begin : Placement::window, false);
}

}  // namespace flatline::rare
