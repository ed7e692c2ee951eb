#include "sim/event/event_engine.hpp"

#include <algorithm>
#include <utility>

#include "flatline/base/check.hpp"
#include "sim/event/event_nodes.hpp"
#include "sim/stop_flag.hpp"
#include "world/link_rules.hpp"

namespace flatline::sim {

namespace {

// The heartbeats that a pair gathers take 3 kB.
constexpr std::size_t kMostPairsThatGather = 16'384;

bool gathers(const protocol::PushSettings& push, const Block& block, Judging judging) {
  return judging == Judging::together &&
         (block.last - block.first) * push.most_monitors() <= kMostPairsThatGather;
}

}  // namespace

EventEngine::EventEngine(Stage& stage, const Block& block, SimInstant end, qos::Tally& tally,
                         Judging judging, Listener* listener)
    : stage_(&stage),
      block_(block),
      end_(end),
      listener_(listener),
      books_(stage.world->batches(), block.replication, tally,
             gathers(stage.world->scenario().push, block, judging), stage.world->times_detection()),
      clock_(stage.truth.begin()) {
  const protocol::PushSettings& push = stage.world->scenario().push;
  books_.report_to(stage.chronicle);
  answers_for_service_ = push.asks && push.asks->deep;
  if (stage.world->scenario().team) {
    add_team(*stage.world->scenario().team);
  } else {
    add_nodes(block);
  }
}

EventEngine::~EventEngine() {
  for (const Node& node : nodes_) stage_->addresses[node.id.value].place = Stage::kAbsent;
}

EventEngine::Background* EventEngine::add_background() {
  constexpr std::size_t kMost = 4096;
  if (backgrounds_.empty() || backgrounds_.back().size() == backgrounds_.back().capacity())
    backgrounds_.emplace_back().reserve(std::clamp<std::size_t>(nodes_.capacity(), 1, kMost));
  return &backgrounds_.back().emplace_back();
}

std::uint32_t EventEngine::local_of(NodeId id) {
  std::uint32_t& place = stage_->addresses[id.value].place;
  if (place != Stage::kAbsent) return place;
  place = static_cast<std::uint32_t>(nodes_.size());
  const world::Cluster& cluster = stage_->world->scenario().world.cluster;
  Node& node = nodes_.emplace_back();
  node.id = id;
  node.background = add_background();
  node.rank = stage_->addresses[id.value].rank;
  node.timer_data = timer_data(place, {});
  node.background->name = cluster.name(id);
  node.background->crashes = stage_->truth.crashes(id);
  node.background->stalls = stage_->truth.stalls(id);
  node.background->gray_failures = stage_->truth.gray_failures(id);
  node.background->host_stalls = world::TimelineView(stage_->truth.host_stalls(id));
  node.background->clock = stage_->truth.clock(id);
  node.shows_true_time = node.background->clock.perfect();
  return place;
}

void EventEngine::add_nodes(const Block& block) {
  const scenario::Scenario& scenario = stage_->world->scenario();
  const protocol::PushSettings& push = scenario.push;
  FLATLINE_CHECK(block.first < block.last && block.last <= push.from.size(), "a block has senders");
  for (std::size_t i = block.first; i < block.last; ++i) {
    const std::uint32_t sender = local_of(push.from[i]);
    nodes_[sender].background->beats_to = push.monitors_of(i);
    nodes_[sender].background->number = i;
    for (const NodeId monitor : nodes_[sender].background->beats_to) local_of(monitor);
  }
  for (const NodeId monitor : push.to) {
    if (stage_->addresses[monitor.value].place == Stage::kAbsent) continue;
    Node& node = nodes_[stage_->addresses[monitor.value].place];
    node.background->own_stalls =
        std::make_unique<world::TimelineView>(stage_->truth.stalls(monitor));
    node.watched_by_sender.assign(nodes_.size(), nullptr);
    node.watched.reserve(block.last - block.first);
  }
  for (std::uint32_t i = 0; i < nodes_.size(); ++i) add_pairs(i, nodes_[i].background->beats_to);
  if (push.gossips) hearsay_ = std::make_unique<Hearsay>(scenario.world.cluster.size());
  if ((push.asks && !pings_over_connections(push)) || push.gossips) open_network();
  start_all();
}

void EventEngine::add_team(const protocol::TeamSettings& settings) {
  const scenario::Scenario& scenario = stage_->world->scenario();
  const std::uint32_t nodes = scenario.world.cluster.size();
  const bool is_sound =
      !world::loses_or_cuts(scenario.world) && scenario.world.faults.hold_ups.empty();
  team_ = is_sound ? settings.gather_on_sound_links(nodes) : settings.gather(nodes);
  fetches_ = settings.members.size() > protocol::kMembersInCache;
  ledger_ = std::make_unique<Ledger>(scenario, stage_->truth, books_, listener_);
  nodes_.reserve(settings.members.size());
  for (const NodeId member : settings.members) local_of(member);
  open_network();
  start_all();
}

void EventEngine::open_network() {
  network_ = std::make_unique<world::Network>(
      stage_->world->scenario().world, stage_->world->links(), stage_->truth,
      [this](NodeId from, NodeId to) { return stage_->open_link(from, to); });
  world::Steering* const steering = stage_->truth.steering();
  if (steering != nullptr && steering->steers_messages()) steering_ = steering;
  for (Node& node : nodes_)
    node.sender.draws = stage_->streams.stream("network/" + node.background->name);
}

void EventEngine::start_all() {
  for (std::uint32_t i = 0; i < nodes_.size(); ++i) {
    next_crash(i);
    next_stall(i);
    next_gray(i);
    start_program(i);
  }
}

void EventEngine::add_pairs(std::uint32_t sender, const std::vector<NodeId>& monitors) {
  if (!monitors.empty())
    nodes_[sender].background->view = stage_->open_view(nodes_[sender].background->number, books_);
  nodes_[sender].background->routes.reserve(monitors.size());
  for (const NodeId id : monitors) {
    const std::uint32_t to = stage_->addresses[id.value].place;
    Node& from = nodes_[sender];
    Node& monitor = nodes_[to];
    monitor.watched.push_back(stage_->open_account(from.id, id, *monitor.background->own_stalls,
                                                   books_, from.background->view.get(), listener_));
    PairAccount* const account = monitor.watched.back().get();
    monitor.watched_by_sender[sender] = account;
    monitor.background->watches.push_back(from.id);
    from.background->routes.push_back({id, nullptr, &from, &monitor, account,
                                       order_of(EventClass::delivery, monitor.rank, from.rank),
                                       std::nullopt});
    if (pings_over_connections(stage_->world->scenario().push)) {
      ping_pairs_.push_back(open_asking_pair(*stage_, from.id, id, *account, listener_));
      queue_pings(order_of(EventClass::ping, monitor.rank, from.rank), ping_pairs_.size() - 1);
    } else {
      from.background->routes.back().link = stage_->open_link(from.id, id);
    }
  }
  Node& from = nodes_[sender];
  for (std::size_t i = 0; i < from.background->routes.size(); ++i) {
    from.background->routes[i].next =
        &from.background->routes[(i + 1) % from.background->routes.size()];
  }
  if (!from.background->routes.empty()) from.next_route = from.background->routes.data();
}

void EventEngine::queue_pings(std::uint64_t order, std::uint64_t pair) {
  const SimInstant next = ping_pairs_[pair]->next();
  if (next != SimInstant::never()) queue_.push({next.ns, order, pair});
}

// What the asking monitor has of the node that it asks; null if nobody asks.
PairAccount* EventEngine::asked_by(const Node& monitor, const Node& node) const {
  if (monitor.watched_by_sender.empty()) return nullptr;
  return monitor.watched_by_sender[stage_->addresses[node.id.value].place];
}

void EventEngine::handle_delivery(Message* message) {
  Node& node = *message->to;
  take_up(message, message->initiator);
  if (message->length == Message::kParcel) [[unlikely]] {
    if (message->parcel->step != Parcel::Step::on_way) return go_on_connecting(message);
    // A long message brings news, which moves timers and changes opinions.
    if (fetches_) {
      node.expect_later_timers();
      ledger_->expect(node.id);
    }
  }
  if (listener_ != nullptr && !hearsay_) [[unlikely]]
    listener_->message("arrive", message->from, node.id, clock_);
  node.measured_messages += node.up && clock_.ns >= 0 ? 1 : 0;
  if (node.up && node.stalled) [[unlikely]] {
    const bool host = node.background->host_stalls.covers(clock_);
    if (message->account != nullptr) {
      message->account->arrival_held(clock_, host);
    } else if (hearsay_) {
      Hearsay::hold_up(node.watched, clock_, host);
    } else if (PairAccount* const asker = asked_by(node_of(message->from), node)) {
      asker->beat_held(clock_, host);
    }
    node.background->inbox.push_back(message);
    return;
  }
  deliver(message);
}

void EventEngine::handle_timer(std::uint32_t place, std::uint64_t data) {
  Node& node = nodes_[place];
  const std::uint64_t id = data & kTimerMask;
  // Timers of an earlier incarnation are void, and a node that is down has none.
  if ((data ^ node.timer_data) > kTimerMask || !node.up) [[unlikely]]
    return;
  Timer& timer = node.timer_of(id);
  if (timer.due != clock_) [[unlikely]] {
    // It was moved: back, and is queued again, or forward, and has fired.
    if (timer.queued != clock_) return;
    timer.queued = SimInstant::never();
    if (timer.due != SimInstant::never()) queue_timer(node, id);
    return;
  }
  timer.queued = SimInstant::never();
  if (node.stalled) [[unlikely]] {
    hold_beats(node);
    node.background->overdue.push_back({static_cast<std::uint32_t>(id)});
    return;
  }
  timer.due = SimInstant::never();
  current_ = &node;
  take_up(nullptr, node.id);
  node.program->on_timer(*this, {static_cast<std::uint32_t>(id)}, protocol::CatchUp::last);
}

void EventEngine::handle(std::uint64_t order, std::uint64_t data) {
  switch (static_cast<EventClass>(order >> 61)) {
    case EventClass::fault:
      handle_fault(static_cast<std::uint32_t>(data >> 8), static_cast<Fault>(data & 0xff));
      break;
    case EventClass::delivery:
      handle_delivery(&message_at(static_cast<std::uint32_t>(data)));
      break;
    case EventClass::timer:
      handle_timer(static_cast<std::uint32_t>(data >> 40), data);
      break;
    case EventClass::ping:
      ping_pairs_[data]->run_until(clock_ + nanoseconds(1));
      queue_pings(order, data);
      break;
  }
}

bool EventEngine::run(const std::atomic<bool>* stop, const std::atomic<bool>* enough) {
  if (!advance(end_, stop, enough)) return false;
  finish();
  return true;
}

bool EventEngine::advance(SimInstant until, const std::atomic<bool>* stop,
                          const std::atomic<bool>* enough) {
  if (ledger_) return run_until(reached_ = std::max(reached_, until), stop, enough);
  std::size_t pairs = 0;
  for (const Node& node : nodes_) pairs += node.watched.size();
  const Duration slice = stage_->view_slice(pairs);
  for (; reached_ < until; merge_views(reached_)) {
    reached_ = until - reached_ > slice ? reached_ + slice : until;
    if (!run_until(reached_, stop, enough)) return false;
  }
  return true;
}

bool EventEngine::run_heard_until(SimInstant until, const std::atomic<bool>* stop) {
  if (!run_until(until, stop, nullptr)) return false;
  listener_ = nullptr;
  ledger_->drop_listener();
  return run(stop);
}

bool EventEngine::run_until(SimInstant until, const std::atomic<bool>* stop,
                            const std::atomic<bool>* enough) {
  for (;;) {
    const engine::Event* const next = queue_.next();
    if (next == nullptr || next->at >= until.ns) return true;
    if (is_set(stop) || is_set(enough)) return false;
    clock_ = {next->at};
    const std::uint64_t order = next->order, data = next->data;
    queue_.drop();
    if (fetches_) fetch_ahead();
    handle(order, data);
  }
}

void EventEngine::merge_views(SimInstant until) {
  for (const Node& node : nodes_) {
    if (!node.background->view) continue;
    SimInstant experiments = until;
    for (const Route& route : node.background->routes)
      experiments = std::min(experiments, route.account->settle_view(until));
    node.background->view->merge(until, experiments);
  }
}

void EventEngine::forget_since_first_call() {
  for (const Node& node : nodes_) {
    for (const auto& account : node.watched) {
      account->restore_windows();
      account->keep_windows();
    }
  }
}

void EventEngine::finish() {
  qos::Tally& tally = books_.tally();
  for (Node& node : nodes_) {
    for (const auto& account : node.watched) {
      if (hearsay_) hearsay_->close(*account);
      account->finish(reached_);
    }
    tally.node_messages[node.id.value] += node.measured_messages;
  }
  for (const auto& pair : ping_pairs_) pair->count_into(tally);
  tally.messages += measured_messages_;
  tally.bytes += measured_bytes_;
  if (ledger_) ledger_->finish(reached_);
  for (const Node& node : nodes_) {
    if (node.background->view)
      node.background->view->merge(SimInstant::never(), SimInstant::never());
  }
}

void EventEngine::start_program(std::uint32_t place) {
  const scenario::Scenario& scenario = stage_->world->scenario();
  Node& node = nodes_[place];
  node.must_start = false;
  node.background->opened_draws.clear();
  node.background->draw_names.clear();
  const protocol::PushSettings& push = scenario.push;
  node.program.reset();  // the next may take its place
  if (pings_over_connections(push)) return;
  node.program = team_          ? team_->start(node.id)
                 : push.asks    ? protocol::make_asking_node(push, node.background->watches)
                 : push.gossips ? protocol::make_gossiping_node(push, node.id)
                                : protocol::make_push_node(push, node.background->beats_to,
                                                           scenario.world.cluster.size());
  current_ = &node;
  node.program->on_start(*this);
}

NodeId EventEngine::self() const {
  return current_->id;
}
Incarnation EventEngine::incarnation() const {
  return current_->incarnation;
}
LocalInstant EventEngine::now() const {
  if (current_->shows_true_time) [[likely]]
    return {clock_.ns};
  return current_->background->clock.at(clock_, world::Face::monotonic);
}

protocol::DrawsId EventEngine::open_draws(std::string_view purpose) {
  Node& node = *current_;
  for (std::size_t i = 0; i < node.background->draw_names.size(); ++i) {
    if (node.background->draw_names[i] == purpose) return {static_cast<std::uint32_t>(i)};
  }
  node.background->draw_names.emplace_back(purpose);
  node.background->opened_draws.push_back(
      stage_->streams.stream("node/" + node.background->name + "/" + std::string(purpose)));
  node.draws = node.background->opened_draws.data();
  return {static_cast<std::uint32_t>(node.background->opened_draws.size() - 1)};
}

std::uint64_t EventEngine::draw(protocol::DrawsId draws, std::uint64_t index) const {
  return current_->draws[draws.value].bits(index);
}

std::vector<std::byte>& EventEngine::storage() {
  return current_->background->storage;
}

void EventEngine::announce(const protocol::Fact& fact) {
  if (ledger_) ledger_->take(current_->id, fact, clock_);
  if (!hearsay_) return;
  hearsay_->beat(current_->id, current_->incarnation, clock_);
  if (listener_ == nullptr) return;
  for (const Route& route : current_->background->routes) {
    listener_->beat(current_->id, route.to_id, hearsay_->newest(current_->id));
    listener_->message("send", current_->id, route.to_id, clock_);
  }
}

void EventEngine::observe(NodeId subject, const detect::Observation& observation) {
  PairAccount* const account = current_->watched_by_sender[stage_->addresses[subject.value].place];
  if (hearsay_ && account == nullptr) return;  // only some of the members are measured
  FLATLINE_CHECK(account != nullptr, "a monitor observes those it watches");
  if (hearsay_) return observe_hearsay(*account, subject, observation);
  if (listener_ != nullptr) listener_->observed(subject, current_->id, observation, clock_);
  account->observe(clock_, observation);
}

void EventEngine::observe_hearsay(PairAccount& account, NodeId subject,
                                  detect::Observation observation) {
  hearsay_->arrive(account, subject, observation, clock_);
  if (listener_ != nullptr && observation.kind == detect::ObservationKind::heartbeat) {
    listener_->message("arrive", subject, current_->id, clock_);
    listener_->observed(subject, current_->id, observation, clock_);
  }
  account.observe(clock_, observation);
}

}  // namespace flatline::sim
