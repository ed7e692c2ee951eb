#include "sim/stage.hpp"

#include <algorithm>

#include "detect/ping_counter.hpp"
#include "flatline/base/draws.hpp"
#include "sim/check_exchange.hpp"
#include "sim/external/programs.hpp"
#include "sim/membership/ledger.hpp"
#include "sim/uncertainty/phases.hpp"
#include "world/asked_connections.hpp"
#include "world/pair_links.hpp"
#include "world/steering.hpp"

namespace flatline::sim {
namespace {

bool any_pauses(const world::Truth& truth, const std::vector<NodeId>& nodes) {
  return std::any_of(nodes.begin(), nodes.end(),
                     [&](NodeId node) { return !truth.stalls(node).empty(); });
}

world::Truth truth_of(const PreparedWorld& world, const random::StreamFactory& streams,
                      world::Steering* steering) {
  world::Truth truth = world.truth(streams);
  truth.steer(steering);
  return truth;
}

/// A parameter of a setting that counts checks, if it has a value.
template <typename Value>
std::optional<Value> value_in(const JudgedSetting& judged, std::string_view name) {
  for (std::size_t i = 0; i < judged.setting.size(); ++i) {
    if (judged.info->parameters[i].name == name && judged.setting[i])
      return std::get<Value>(*judged.setting[i]);
  }
  return std::nullopt;
}

/// What a crash tells the monitors by closing connections.
qos::Notice notice_of(const PreparedWorld& world, const JudgedSetting& judged) {
  const scenario::Scenario& scenario = world.scenario();
  const protocol::PushSettings& push = scenario.push;
  if (!scenario.world.faults.crashes_close() || scenario.team || push.gossips) return {};
  if (push.asks) {
    // Checks that are refused take no time; who counts silence alone does not notice.
    if (judged.info->name != "health_check") return {};
    const std::int64_t failures = value_in<std::int64_t>(judged, "fall").value_or(1);
    Duration in_vain = push.asks->timeout * (push.asks->retries + 1);
    // The counters of one world may differ in their waits.
    const bool is_counter = detect::ping_counter_entry(*judged.info) != nullptr;
    if (is_counter) {
      in_vain = value_in<Duration>(judged, "interval").value_or(Duration{}) +
                value_in<Duration>(judged, "timeout").value_or(Duration{}) - push.interval;
    }
    if (!push.asks->connected && !push.asks->after_reply && in_vain > push.interval &&
        (push.asks->connects_anew() || judged.info == &detect::counter_on_grid()))
      in_vain += (in_vain - push.interval) * (failures - 1);
    // Ping and wait ends with its connection.
    if (!is_counter || failures > 1)
      return {(push.asks->after_reply ? in_vain * failures : in_vain).ns, -1};
  }
  const std::size_t watched = push.first_watched();
  const std::vector<NodeId> monitors = push.monitors_of(watched);
  if (monitors.empty()) return {};
  const world::LinkLaw law = world.links().law(push.from[watched], monitors.front());
  if (law.transport != world::Transport::tcp) return {};
  return {0, static_cast<std::int64_t>(law.delay.mean_seconds() * 1e9) + law.shift.ns};
}

/// The settings of the panel. A health_check counts checks that open their own connections by the
/// times of those checks.
std::vector<JudgedSetting> judging_in(const scenario::Scenario& scenario,
                                      std::vector<JudgedSetting> settings) {
  if (scenario.team) return {};
  for (JudgedSetting& judged : settings) judged = with_ticks_as_checks(scenario.push, judged);
  if (!scenario.push.asks || !scenario.push.asks->connects_anew()) return settings;
  const ChecksInVain checks(scenario.push);
  for (JudgedSetting& judged : settings) {
    for (std::size_t i = 0; judged.info->name == "health_check" && i < judged.setting.size(); ++i) {
      const std::string& name = judged.info->parameters[i].name;
      if (name == "interval") judged.setting[i] = checks.cycle;
      if (name == "timeout")
        judged.setting[i] = scenario.push.interval + checks.each - checks.cycle;
    }
  }
  return settings;
}

}  // namespace

Stage::Stage(const PreparedWorld& prepared, const std::vector<JudgedSetting>& settings,
             std::uint32_t replication_number, world::Steering* steering,
             const std::atomic<bool>* stop)
    : aimed(aim_at_leaders(prepared, replication_number, stop)),
      world(aimed ? &*aimed->prepared : &prepared),
      replication(replication_number),
      streams(prepared.scenario().seed, replication_number),
      truth(truth_of(*world, streams, steering)),
      panel(judging_in(prepared.scenario(), settings), prepared.scenario().push.interval,
            sample_every(prepared.scenario()), has_several_monitors(prepared.scenario().push),
            any_pauses(truth, prepared.scenario().push.to),
            prepared.scenario().push.asks && prepared.scenario().push.asks->connects_anew(),
            detect::Ties::late),
      judge_scratch(panel),
      addresses(prepared.scenario().world.cluster.size()) {
  const world::Cluster& cluster = prepared.scenario().world.cluster;
  std::uint32_t first = 0;
  for (const world::NodeGroup& group : cluster.groups()) {
    const std::uint32_t rank = group.count > 0 ? cluster.rank({first}) : 0;
    for (std::uint32_t i = 0; i < group.count; ++i) addresses[first + i].rank = rank + i;
    first += group.count;
  }
  const bool several = has_several_monitors(prepared.scenario().push);
  for (const JudgedRow& row : rows_of(settings, several)) {
    notices_.resize(std::max(notices_.size(), row.tallied + 1));
    notices_[row.tallied] = notice_of(prepared, settings[row.setting]);
    if (row.state <= State::dead && !settings[row.setting].check_every)
      rows_without_checks_.push_back(row.tallied);
  }
}

std::int64_t Stage::sample_every(const scenario::Scenario& scenario) {
  constexpr std::int64_t kLeastSamples = 8192, kLargest = 256;
  if (scenario.times_all.value_or(false)) return 1;
  const qos::Wide heartbeats = heartbeats_of(scenario, scenario.duration);
  std::int64_t every = 1;
  while (every < kLargest && heartbeats / (2 * every) >= kLeastSamples) every *= 2;
  return every;
}

qos::Tally Stage::make_tally() const {
  const qos::BatchPlan& batches = world->batches();
  const std::size_t each = batches.per_replication();
  const std::uint32_t nodes = world->scenario().world.cluster.size();
  qos::Tally tally = world->scenario().team ? Ledger::make_tally(*world->scenario().team, each,
                                                                 nodes, world->mistakes())
                                            : panel.make_tally(each, nodes, world->mistakes());
  for (std::size_t i = 0; i < notices_.size(); ++i) tally.rows[i].notice = notices_[i];
  tally.first_batch = replication * batches.per_replication();
  tally.all_batches = batches.size();
  tally.sampled = world->sample_plan().every() > 1;
  return tally;
}

Duration Stage::view_slice(std::size_t pairs) const {
  // Each row may change its mind twice an interval, and each pair reports once or less.
  constexpr std::size_t kMostChanges = std::size_t{1} << 20, kMostReports = std::size_t{1} << 17;
  if (panel.shared() == 0) return kLongestTime;
  pairs = std::max<std::size_t>(1, pairs);
  const std::size_t intervals = std::max<std::size_t>(
      1, std::min(kMostChanges / (panel.shared() * pairs), kMostReports / pairs));
  const Duration interval = world->scenario().push.interval;
  const auto most = static_cast<std::size_t>(kLongestTime.ns / interval.ns);
  return interval * static_cast<std::int64_t>(std::min(intervals, most));
}

// A moment costs a deadline per setting and monitor: 8,192 to 16,384 in all, but one in each batch
// of every node. How many settings there are must not matter, for none may change the rows of
// another.
Duration Stage::moment_spacing() const {
  constexpr qos::Wide kMost = 1 << 14;
  const scenario::Scenario& scenario = world->scenario();
  const protocol::PushSettings& push = scenario.push;
  const Duration longest{world->batches().end_of(0)};
  const qos::Wide heartbeats = qos::Wide{scenario.duration.ns / push.interval.ns} *
                               static_cast<qos::Wide>(push.from.size()) * scenario.replications;
  qos::Wide spacing = push.interval.ns;
  for (qos::Wide every = 1; heartbeats / every > kMost && spacing < longest.ns; every *= 2)
    spacing *= 2;
  return {static_cast<std::int64_t>(std::min<qos::Wide>(spacing, longest.ns))};
}

std::unique_ptr<NodeView> Stage::open_view(std::size_t sender, Books& books) const {
  if (panel.shared() == 0) return nullptr;
  const protocol::PushSettings& push = world->scenario().push;
  const NodeId node = push.from[sender];
  const std::uint64_t draw =
      streams.stream("crash moments/" + world->scenario().world.cluster.name(node)).bits(0);
  return std::make_unique<NodeView>(node, panel, push.monitors_of(sender).size(),
                                    CrashMoments(moment_spacing(), draw), books);
}

const Monitor& Stage::monitor(NodeId node) {
  const auto [entry, is_new] = monitors_.try_emplace(node);
  Monitor& monitor = entry->second;
  if (!is_new) return monitor;
  monitor.name = world->scenario().world.cluster.name(node);
  monitor.timers_first = world->scenario().push.timers_first;
  monitor.stalls = [this, node] { return truth.stalls(node); };
  monitor.last_stall = truth.last_stall();
  monitor.streams = &streams;
  monitor.rows_without_checks = rows_without_checks_;
  const std::uint64_t bits = streams.stream("check/" + monitor.name).bits(0);
  for (const Row& row : panel.rows()) {
    const auto every = static_cast<std::uint64_t>(row.check_every.ns);
    monitor.check_phases.push_back(
        {every == 0 ? 0 : static_cast<std::int64_t>(uniform_below(bits, every))});
  }
  // Each monitor has a slip of its own, so that monitors do not stay in step with each other.
  monitor.slip = 0.25 + static_cast<double>(random::rehash(bits) >> 11) * 0x1p-55;
  if (const world::Steering* steering = truth.steering())
    monitor.steered_waits = steering->waits_of(node);
  return monitor;
}

std::optional<detect::Range> Stage::usual_delays(NodeId from, NodeId to) const {
  const SamplePlan& plan = world->sample_plan();
  if (!plan.has_usual_delays() || truth.steering() != nullptr || !truth.clock(from).perfect() ||
      !truth.clock(to).perfect() || !truth.route_shifts(from, to).empty() ||
      !truth.backlogs(from, to).empty())
    return std::nullopt;
  return plan.usual_delays(world->links().law(from, to));
}

std::unique_ptr<DetectionSample> Stage::open_sample(NodeId monitored, NodeId monitor_id) const {
  if (world->sample_plan().every() == 1) return nullptr;
  const std::optional<detect::Range> delays = usual_delays(monitored, monitor_id);
  if (!delays) return nullptr;
  return std::make_unique<DetectionSample>(
      world->sample_plan(), streams.stream(link_name(monitored, monitor_id) + "/sample"), *delays);
}

CalmFinder* Stage::calm_finder(NodeId from, NodeId to) {
  const std::optional<detect::Range> delays =
      panel.recall() ? usual_delays(from, to) : std::nullopt;
  if (!delays) return nullptr;
  const world::LinkLaw law = world->links().law(from, to);
  return &calm_finders_
              .try_emplace(SamplePlan::key_of(law), panel, world->scenario().push, law, *delays)
              .first->second;
}

std::unique_ptr<PairAccount> Stage::open_account(NodeId monitored, NodeId monitor_id,
                                                 world::TimelineView& stalls, Books& books,
                                                 NodeView* view, Listener* listener) {
  Judge judge(panel, monitor(monitor_id), stalls, truth.clock(monitor_id),
              world->scenario().world.cluster.name(monitored), judge_scratch);
  for (std::size_t f = 0; programs != nullptr && f < panel.family_clocks().size(); ++f) {
    const bool wall_clock = panel.family_clocks()[f] == world::Face::wall;
    if (auto answers = programs->answers(panel.detector_of(f), wall_clock, monitored, monitor_id))
      judge.listen_to(f, std::move(answers));
  }
  const bool pings = pings_over_connections(world->scenario().push);
  auto account = std::make_unique<PairAccount>(
      PairSetup{monitored, monitor_id, pings || truth.clock(monitored).perfect(), truth.begin(),
                pings, world->scenario().push.asks.has_value()},
      std::move(judge), open_sample(monitored, monitor_id),
      Overloads(world::TimelineView(truth.overloads(monitored)),
                world::TimelineView(truth.overloads(monitor_id))),
      books, view, listener);
  if (!world->links().has_recorded_stalls()) return account;
  const world::LinkLaw law = world->links().law(monitored, monitor_id);
  if (law.record && law.record->places->has_stalls()) {
    account->take_record(std::make_unique<world::RecordReader>(
        *law.record, streams, link_name(monitored, monitor_id) + "/stretches"));
  }
  return account;
}

std::string Stage::link_name(NodeId from, NodeId to) const {
  return world::link_name(world->scenario().world.cluster, from, to);
}

world::Conditions Stage::conditions_of(NodeId from, NodeId to) const {
  return {truth.partitions(from, to), truth.route_shifts(from, to), truth.backlogs(from, to),
          truth.hold_ups(from, to)};
}

world::LinkParts Stage::parts_of_link(NodeId from, NodeId to) {
  world::LinkParts parts{world->links().law(from, to), link_name(from, to),
                         conditions_of(from, to)};
  world::Tcp& tcp = parts.law.tcp;
  if (const auto* quorum = std::get_if<protocol::QuorumSettings>(&world->scenario().watch);
      quorum != nullptr && tcp.redial_least_age && !tcp.redial_after)
    tcp.redial_after = quorum->patience() / 2;
  if (truth.steering() != nullptr) parts.conditions.steering = truth.steering()->link(from, to);
  if (!parts.law.queue.shared.empty()) {
    std::shared_ptr<world::Bottleneck>& shared = queues_[parts.law.queue.shared];
    if (!shared) shared = world::shared_queue(parts.law, streams, truth.begin());
    parts.shared_queue = shared;
  }
  return parts;
}

// The acknowledgements get a link of their own, which meets the same bursts and faults as the link
// of the other direction. They do not enter its queue.
world::ReturnPath Stage::return_path(NodeId from, NodeId to) const {
  const NodeId receiver = to, sender = from;
  world::LinkParts back{world->links().law(receiver, sender), link_name(receiver, sender),
                        conditions_of(receiver, sender)};
  back.law.queue = {};
  // Where monitors ask, the steering of that direction belongs to their own messages.
  if (truth.steering() != nullptr && !world->scenario().push.asks)
    back.conditions.steering = truth.steering()->link(receiver, sender);
  const auto* raft = std::get_if<protocol::RaftSettings>(&world->scenario().watch);
  return {std::move(back), truth.crashes(sender),
          raft != nullptr && raft->product == protocol::RaftSettings::Product::etcd};
}

// Like acknowledgements, the questions meet the bursts and faults of their direction.
void Stage::add_questions(NodeId node, NodeId monitor, world::ReturnPath& back) const {
  const protocol::PushSettings& push = world->scenario().push;
  if (push.questions.value_or(protocol::Questions::none) == protocol::Questions::none) return;
  const NodeId asker = monitor, answerer = node;
  auto& path =
      *(back.questions = std::make_shared<world::QuestionPath>(world::QuestionPath{
            return_path(answerer, asker).link, return_path(asker, answerer), truth.crashes(node)}));
  if (push.questions == protocol::Questions::mutual) path.mutual_interval = push.interval;
  world::Steering* const steering = truth.steering();
  path.link.conditions.steering =
      steering != nullptr ? steering->link_of_questions(asker, answerer) : nullptr;
  path.back.link.conditions.steering =
      steering != nullptr ? steering->link_of_questions(answerer, asker) : nullptr;
}

world::Link Stage::open_link(NodeId from, NodeId to) {
  world::LinkParts parts = parts_of_link(from, to);
  if (parts.law.transport == world::Transport::tcp) {
    const auto back = parts.conditions.return_path =
        std::make_shared<world::ReturnPath>(return_path(from, to));
    add_questions(from, to, *back);
    // A monitor of a team asks on its own connection, and gets its answers there.
    const auto& team = world->scenario().team;
    if (team && parts.law.tcp.redial_after &&
        std::ranges::contains(team->watched, from) != std::ranges::contains(team->watched, to)) {
      auto& connected = connected_[std::minmax(from, to)];
      if (!connected) connected = std::make_shared<SimInstant>(SimInstant::before_all());
      back->connected = connected;
      back->only_answers = std::ranges::contains(team->watched, from);
    }
  }
  return {std::move(parts.law),        streams,       parts.name,
          std::move(parts.conditions), truth.begin(), std::move(parts.shared_queue)};
}

}  // namespace flatline::sim
