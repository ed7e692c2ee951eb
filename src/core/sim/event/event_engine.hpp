#pragma once
// The reference engine: node programs driven by one totally ordered queue of events.

#include <array>
#include <atomic>
#include <deque>
#include <memory>
#include <string>
#include <vector>

#include "base/huge_pages.hpp"
#include "engine/agenda.hpp"
#include "flatline/base/draws.hpp"
#include "flatline/protocol/program.hpp"
#include "flatline/protocol/team.hpp"
#include "flatline/sim/run.hpp"
#include "flatline/world/timeline.hpp"
#include "sim/asking_pair.hpp"
#include "sim/listener.hpp"
#include "sim/membership/hearsay.hpp"
#include "sim/membership/ledger.hpp"
#include "sim/stage.hpp"
#include "world/network.hpp"
#include "world/steering.hpp"

namespace flatline::sim {

/// How heartbeats are judged: nearly all of them change no verdict, and can be judged and booked
/// together; one by one is the plain way, which says the same.
enum class Judging : std::uint8_t { together, one_by_one };

class EventEngine final : private protocol::Context {
 public:
  /// Runs `block` up to measured instant `end` and adds to `tally`, which covers the whole plan.
  /// One engine at a time lives on a stage. REQUIRES: `stage` is of the block's replication.
  EventEngine(Stage& stage, const Block& block, SimInstant end, qos::Tally& tally, Judging judging,
              Listener* listener);
  ~EventEngine() override;

  /// Runs to the end: true. Or until one of the flags is set: false, and the tally is incomplete.
  /// The user sets `*stop`, and a listener `*enough`; both may be null. Call once.
  bool run(const std::atomic<bool>* stop, const std::atomic<bool>* enough = nullptr);
  /// The same, but the listener hears only what happens before `until`. REQUIRES: a team, whose
  /// verdicts are told at once; `until` is not after the end.
  bool run_heard_until(SimInstant until, const std::atomic<bool>* stop);
  /// REQUIRES: a team.
  [[nodiscard]] const Ledger& ledger() const { return *ledger_; }
  [[nodiscard]] Ledger& ledger() { return *ledger_; }

  // The steps of run(), for a caller that learns only on the way when to end.
  bool advance(SimInstant until, const std::atomic<bool>* stop, const std::atomic<bool>* enough);
  /// At the instant that advance() has reached. The node misses the scenario's crashes until its
  /// restart. REQUIRES: it is up.
  void crash_now(NodeId node, bool is_timed);
  /// REQUIRES: crash_now() has taken the node down.
  void restart_now(NodeId node);
  /// Gives all detectors the windows that they had at the first call (PairAccount::keep_windows()).
  void forget_since_first_call();
  /// Ends the run at that instant.
  void finish();

 private:
  // Order of events at one instant: class, then node (by name), then sender or timer, then index.
  enum class EventClass : std::uint64_t { fault = 0, delivery = 1, timer = 2, ping = 3 };
  enum class Fault : std::uint32_t { wake, recover, crash, stall, mend, gray };

  struct Background;
  struct Message;
  struct Node;
  struct Parcel;
  struct Route;
  struct Timer;

  bool run_until(SimInstant until, const std::atomic<bool>* stop, const std::atomic<bool>* enough);
  inline void fetch_ahead();
  void merge_views(SimInstant until);
  void add_nodes(const Block& block);
  void add_team(const protocol::TeamSettings& settings);
  void open_network();
  void start_all();
  [[nodiscard]] PairAccount* asked_by(const Node& monitor, const Node& node) const;
  std::uint32_t local_of(NodeId node);
  Background* add_background();
  [[nodiscard]] inline Node& node_of(NodeId node);
  [[nodiscard]] inline Message& message_at(std::uint64_t place);
  void add_pairs(std::uint32_t sender, const std::vector<NodeId>& monitors);
  void queue_pings(std::uint64_t order, std::uint64_t pair);
  inline Route* route_to(NodeId to);
  Route* find_route(NodeId to);

  void schedule_fault(std::uint32_t node, Fault fault, SimInstant at);
  void next_crash(std::uint32_t node);
  void next_stall(std::uint32_t node);
  void next_gray(std::uint32_t node);
  inline void handle(std::uint64_t order, std::uint64_t data);
  void handle_fault(std::uint32_t node, Fault fault);
  inline void handle_delivery(Message* message);
  inline void handle_timer(std::uint32_t node, std::uint64_t data);
  inline void deliver(Message* message);
  inline void take_up(const Message* message, NodeId initiator);
  inline void release(Message* message);
  void start_program(std::uint32_t node);
  static constexpr std::uint64_t order_of(EventClass event_class, std::uint64_t node,
                                          std::uint64_t stream);
  static inline engine::Event expiry_of(const Node& node, std::uint64_t timer, SimInstant at);
  inline void queue_timer(Node& node, std::uint64_t timer);
  void hold_beats(Node& node) const;
  void crash(std::uint32_t node, bool is_timed);
  void recover(std::uint32_t node);
  void stall(std::uint32_t node);
  void wake(std::uint32_t node);
  void service(std::uint32_t node, bool dies);

  // A message whose payload is set.
  inline Message* make_message(NodeId from, Node& to, std::span<const std::byte> payload);
  Parcel* take_parcel(std::span<const std::byte> payload);
  inline void expire_at(protocol::TimerId timer, SimInstant due);
  void set_timer_by_clock(protocol::TimerId timer, LocalInstant at);
  inline void deliver_at(SimInstant arrival, std::uint64_t order, std::uint64_t arrival_order,
                         const Message& message);
  inline void send_along(Route& route, std::span<const std::byte> payload, std::int64_t bytes,
                         SeqNo heartbeat);
  inline void count_sent(std::int64_t bytes);
  void deliver_copy(const Message& original, SimInstant arrival, std::uint64_t order,
                    std::uint64_t number);
  void go_on_connecting(Message* message);
  void observe_hearsay(PairAccount& account, NodeId subject, detect::Observation observation);
  void tell_of_send(NodeId from, NodeId to, std::optional<SeqNo> heartbeat,
                    const world::Passage& passage);

  // protocol::Context, for the node whose program is running.
  [[nodiscard]] NodeId self() const override;
  [[nodiscard]] Incarnation incarnation() const override;
  [[nodiscard]] LocalInstant now() const override;
  void send(NodeId to, std::span<const std::byte> payload, std::int64_t bytes) override;
  void beat(NodeId to, std::span<const std::byte> payload, std::int64_t bytes,
            SeqNo heartbeat) override;
  void send(NodeId to, std::span<const std::byte> payload, std::int64_t bytes,
            protocol::Dialogue dialogue) override;
  void set_timer(protocol::TimerId timer, LocalInstant at) override;
  void cancel_timer(protocol::TimerId timer) override;
  protocol::DrawsId open_draws(std::string_view purpose) override;
  [[nodiscard]] std::uint64_t draw(protocol::DrawsId draws, std::uint64_t index) const override;
  [[nodiscard]] std::vector<std::byte>& storage() override;
  void observe(NodeId subject, const detect::Observation& observation) override;
  void announce(const protocol::Fact& fact) override;

  Stage* stage_;
  Block block_;
  SimInstant end_;
  Listener* listener_;
  Books books_;

  engine::Agenda queue_;
  SimInstant clock_, reached_{};
  std::int64_t measured_messages_ = 0, measured_bytes_ = 0;
  std::unique_ptr<protocol::Team> team_;  // null where nobody acts; outlives the programs
  // In blocks: they stay where they are.
  std::vector<std::vector<Background, HugePages<Background>>> backgrounds_;
  std::vector<Node, HugePages<Node>> nodes_;
  Node* current_ = nullptr;
  // In blocks: messages stay where they are.
  std::vector<std::unique_ptr<Message[]>> messages_;
  std::uint32_t made_messages_ = 0;
  Message* free_messages_ = nullptr;
  std::vector<std::unique_ptr<Parcel>> parcels_;
  std::vector<Parcel*> free_parcels_;

  // Of a large team nothing is in the cache: what will be read soon is sent for early, first the
  // node, and when that has come its program.
  bool fetches_ = false;
  std::array<const Node*, 2> fetched_{};
  std::size_t next_fetch_ = 0;

  bool answers_for_service_ = false;
  bool is_in_timer_ = false;                 // kept only under `steering_`
  std::unique_ptr<world::Network> network_;  // for messages that go along no route
  world::Steering* steering_ = nullptr;  // null unless it steers messages
  std::unique_ptr<Hearsay> hearsay_;         // where heartbeats are told by others; else null
  std::unique_ptr<Ledger> ledger_;
  std::vector<std::unique_ptr<AskingPair>> ping_pairs_;  // in place of programs
};

}  // namespace flatline::sim
