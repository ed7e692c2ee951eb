#pragma once
// Push heartbeats: every worker sends to every monitor on its own schedule.

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "flatline/base/ids.hpp"
#include "flatline/base/shape.hpp"
#include "flatline/base/time.hpp"
#include "flatline/protocol/program.hpp"

namespace flatline::protocol {

/// How beat i strays from the grid: not at all, by U(+-ratio) intervals around i * interval (grid),
/// or by drawing each gap (interval), so that the phase wanders as it does with a sleep.
enum class JitterOf : std::uint8_t { none, grid, interval };

/// Where a sender's grid starts: all together, or uniform over one interval per sender.
enum class Phase : std::uint8_t { synchronised, spread };

/// Over TCP, all checks share one connection, or each opens its own.
enum class Connection : std::uint8_t { kept, each_check };
/// A check on its own connection only connects, or also sends a request and reads the answer.
enum class Exchange : std::uint8_t { request, connect };

/// Who asks for heartbeats: nobody, the monitors, or the monitors and the watched nodes.
enum class Questions : std::uint8_t { none, from_monitors, mutual };

/// Monitors that ask, and count an answer as a heartbeat, in place of nodes that beat by
/// themselves.
struct Asking {
  Duration timeout{};        ///< An answer that takes longer does not count, > 0.
  bool after_reply = false;  ///< The next check begins an interval after the last one has ended,
                             ///< not after it began.
  std::int64_t retries = 0;  ///< So often it asks again, at once, before a check has failed.
  bool deep = false;         ///< It asks the service, which may be dead while its process lives.
  bool connected = false;    ///< All its links are tcp, so each pair pings over one connection.
  /// This and the following are empty unless the scenario has them. pull.hpp explains them.
  std::optional<Connection> connection = {};
  std::optional<Exchange> exchange = {};
  std::optional<Duration> connect_timeout = {}, answer_timeout = {}, interval_after_failure = {};

  [[nodiscard]] bool connects_anew() const { return connection == Connection::each_check; }
};

/// Members that pass on how far each of them has counted, in place of heartbeats that go straight
/// to those who watch: what is new of a node counts as its heartbeat, whoever tells it.
struct Gossiping {
  std::int64_t fan_out = 1;   ///< To so many others each member turns by itself, at random.
  std::vector<NodeId> seeds;  ///< Whom members turn to now and then besides.
};

struct PushSettings {
  std::vector<NodeId> from;  ///< Workers, monitored.
  std::vector<NodeId> to;    ///< Monitors; a node that is both does not watch itself.
  /// Of each sender its monitors, where not all hear everybody; else empty.
  std::vector<std::vector<NodeId>> hearers = {};
  Duration interval{};  ///< eta, > 0.
  JitterOf jitter_of = JitterOf::none;
  double jitter_ratio = 0;  ///< grid: 0 to below 0.5; interval: 0 to below 1.
  Phase phase = Phase::spread;
  std::int64_t bytes = 64;  ///< Payload bytes of one heartbeat.
  /// A monitor that wakes from a stall runs its timers before it reads what has come: whoever is
  /// due is suspected, though his heartbeats lie in the socket.
  bool timers_first = true;
  /// A heartbeat says whether the service works that the node is there for; one that says no counts
  /// as none. Only then are gray failures found.
  bool reports_health = false;
  std::optional<Asking> asks = {};        ///< Then no node beats by itself; checks have the jitter.
  std::optional<Gossiping> gossips = {};  ///< The same; `from` and `to` are its members.
  /// Results have one state, `suspected`, which holds while any monitor suspects. Empty: false.
  std::optional<bool> any_monitor = {};
  std::optional<Questions> questions = {};  ///< Empty: none.

  /// Who watches from[sender].
  [[nodiscard]] std::vector<NodeId> monitors_of(std::size_t sender) const;
  /// The number of the first sender that somebody watches.
  [[nodiscard]] std::size_t first_watched() const;
  /// The most that watch one of them, itself included where it is a monitor.
  [[nodiscard]] std::size_t most_monitors() const;
};

/// When a sender's beats are due: a function of its start, its settings and its draws. Beats missed
/// during a stall do not move later ones.
class BeatSchedule {
 public:
  BeatSchedule() = default;
  /// `start` is the process's start; `phase_bits` places the grid of a first incarnation (ignored
  /// if it restarts: a restarted process beats at once).
  BeatSchedule(const PushSettings& settings, LocalInstant start, bool restarted,
               std::uint64_t phase_bits);

  [[nodiscard]] std::int64_t index() const { return index_; }
  /// When beat index() is due, given its jitter draw.
  [[nodiscard]] LocalInstant due() const { return due_; }
  /// Moves on to the next beat; `bits` is that beat's jitter draw.
  void advance(std::uint64_t bits);
  /// Moves on over many beats at once: writes when index(), index() + 1 ... are due, as many as are
  /// due before `before` and find room in `due`, and returns how many. bits[i] is the jitter draw
  /// of beat index() + 1 + i. What lies in `due` beyond those is undefined. REQUIRES: bits.size()
  /// >= due.size().
  std::size_t advance_run(std::span<const std::uint64_t> bits, LocalInstant before,
                          std::span<LocalInstant> due);
  /// Applies beat 0's jitter draw. Called once, before due() is first asked for.
  void begin(std::uint64_t bits);

  /// If gaps are drawn one by one, each is the shortest plus uniform_below(draw, gap_choices());
  /// else this is 0.
  [[nodiscard]] std::uint64_t gap_choices() const;
  /// Moves to beat `index`, forwards or back. `drawn` is the sum of what was drawn for the gaps on
  /// the way, `bits` the jitter draw of that beat.
  void move_to(std::int64_t index, std::uint64_t drawn, std::uint64_t bits);
  [[nodiscard]] Duration shortest_gap() const;
  /// The most time from one beat to the n-th after it.
  [[nodiscard]] Duration longest_span(std::int64_t n) const;
  /// The largest n whose longest_span() is at most `time`; it may be negative.
  [[nodiscard]] std::int64_t gaps_within(Duration time) const;

 private:
  [[nodiscard]] std::int64_t stray(std::uint64_t bits) const;
  void advance_all(std::span<const std::uint64_t> bits, std::span<LocalInstant> due);

  LocalInstant origin_{};
  LocalInstant due_{};
  std::int64_t interval_ = 0;
  std::int64_t reach_ = 0;  // jitter in ns each way
  JitterOf jitter_of_ = JitterOf::none;
  std::int64_t index_ = 0;
};

/// Whether a beat that is due goes out when the process comes round to it. `on_time`: it is due
/// now; `last`: no later one is due.
bool sends_late(CatchUp catch_up, bool on_time, bool last);

/// The index of heartbeat `seq` of an incarnation in every stream of draws that it has: its jitter,
/// its loss, its delay. Incarnations stay apart by the high bits.
constexpr std::uint64_t beat_index(Incarnation incarnation, std::int64_t seq) {
  return (std::uint64_t{incarnation.value} << 44) + static_cast<std::uint64_t>(seq);
}

constexpr Incarnation incarnation_of(std::uint64_t beat_index) {
  return {static_cast<std::uint32_t>(beat_index >> 44)};
}
constexpr SeqNo seq_of(std::uint64_t beat_index) {
  return {static_cast<std::int64_t>(beat_index & ((std::uint64_t{1} << 44) - 1))};
}

/// The heartbeat as it travels.
struct Heartbeat {
  std::int64_t seq = 0;
  std::int64_t sent_at = 0;  ///< The sender's clock, ns.
  std::uint64_t incarnation = 0;
};

/// A node of a push protocol: beats on its schedule to every monitor in `to` (none: it only
/// listens), and hands every heartbeat of a sender's newest incarnation to the detectors. `nodes`
/// is the size of the cluster.
std::unique_ptr<NodeProgram> make_push_node(const PushSettings& settings, std::vector<NodeId> to,
                                            std::uint32_t nodes);

/// A node where monitors ask (settings.asks): it checks each of `watched`, and answers whoever asks
/// it. An answer counts as a heartbeat with the check's number and the time at which the node
/// answered, by its own clock.
std::unique_ptr<NodeProgram> make_asking_node(const PushSettings& settings,
                                              std::vector<NodeId> watched);

/// A member of those that gossip (settings.gossips). It announces each of its own heartbeats. What
/// it hands to the detectors has no time of sending, for nobody says it. REQUIRES: `settings`
/// outlive it.
std::unique_ptr<NodeProgram> make_gossiping_node(const PushSettings& settings, NodeId self);

/// The words for Phase.
inline constexpr auto kPhases = [](KeyInfo& it) {
  key::words({{"spread", Phase::spread}, {"synchronised", Phase::synchronised}})(it);
};

/// "jitter" of a scenario; without it there is none.
struct Jitter {
  double ratio = 0;
  JitterOf of = JitterOf::grid;

  static std::optional<Jitter> get(const PushSettings& push) {
    if (push.jitter_of == JitterOf::none) return std::nullopt;
    return Jitter{push.jitter_ratio, push.jitter_of};
  }
  static void set(PushSettings& push, std::optional<Jitter> jitter) {
    push.jitter_of = jitter ? jitter->of : JitterOf::none;
    push.jitter_ratio = jitter ? jitter->ratio : 0;
  }
  static std::optional<Flaw> too_large(const Jitter& jitter) {
    const bool is_grid = jitter.of == JitterOf::grid;
    if (jitter.ratio < (is_grid ? 0.5 : 1.0)) return std::nullopt;
    return Flaw{"ratio", "is too large",
                is_grid ? "a number below 0.5, so that heartbeats keep their order"
                        : "a number below 1, so that time moves on"};
  }
};

/// The row of "jitter" for settings that have a member of that name.
template <typename Settings>
constexpr auto jitter_row() {
  return field("jitter", &Settings::jitter,
               "How far sending deviates from the grid; absent: not at all.", key::setting);
}

inline std::optional<Flaw> nobody_watched(const PushSettings& push) {
  if (push.from.size() != 1 || push.from != push.to) return std::nullopt;
  return Flaw{"to", "nobody is watched: a node does not watch itself", "at least one other node"};
}

/// The row "on_monitor_wake" of a protocol whose monitors only wait for heartbeats.
template <typename Settings>
constexpr auto wake_row() {
  return field("on_monitor_wake", &Settings::timers_first,
               "What a monitor does first after a stall. timers: it judges, although there are "
               "unread heartbeats, as most real programs do; drain: it reads the heartbeats that "
               "have arrived.",
               key::words({{"drain", false}, {"timers", true}}), key::setting);
}

}  // namespace flatline::protocol

namespace flatline {

template <std::same_as<protocol::Jitter> It>
inline constexpr auto kShape<It> = shape<It>(
    {"jitter", "Jitter of sending: `watch.push.jitter`",
     "How far sending deviates from the grid. A number alone is the `ratio`. The protocols `pull`, "
     "`all_to_all`, `ring`, `tree`, `gossip` and `swim` take it, too.",
     R"("jitter": {"ratio": 0.1, "of": "grid"})"},
    field("ratio", &It::ratio,
          "Largest deviation as a share of the interval: below 0.5 of the grid, below 1 of the "
          "interval.",
          key::ratio, key::required, key::setting),
    field("of", &It::of,
          "grid: each heartbeat deviates from its own place on the grid; interval: each gap is "
          "drawn at random, so the phase wanders.",
          key::words({{"grid", protocol::JitterOf::grid},
                      {"interval", protocol::JitterOf::interval}}),
          key::setting),
    Rule<It>{It::too_large});

template <std::same_as<protocol::PushSettings> It>
inline constexpr auto kShape<It> = shape<It>(
    {"push", "Pushed heartbeats: `watch.push`",
     "Every watched node sends heartbeats directly to every monitor.",
     R"("push": {"from": "worker", "to": "monitor", "interval": "1s"})"},
    field("from", &It::from, "The nodes that send and are watched.", key::required),
    field("to", &It::to, "The monitors; a node in both lists does not watch itself.", key::required,
          key::setting),
    Rule<It>{protocol::nobody_watched},
    field("interval", &It::interval, "Time between two heartbeats of one sender.", key::required,
          key::above(0), key::tuned(Tunes::interval)),
    field("jitter", protocol::Jitter::get, protocol::Jitter::set,
          "How far sending deviates from the grid; absent: not at all.", key::setting),
    field("phase", &It::phase,
          "spread: each sender starts uniformly within one interval; synchronised: all send "
          "together.",
          protocol::kPhases, key::setting),
    field("bytes", &It::bytes, "Payload bytes of one heartbeat.", key::from(0, 1e9), key::setting),
    protocol::wake_row<It>(),
    field("reports_health", &It::reports_health,
          "Whether a heartbeat reports a service that is dead although its process lives; such a "
          "heartbeat does not count.",
          key::setting),
    field("any_monitor", &It::any_monitor,
          "Whether the results have only the state `first`, under the name `suspected`. With two "
          "monitors, that is a session which falls when either end times out; absent: false.",
          key::optional),
    field("questions", &It::questions,
          "from_monitors: each heartbeat answers a question, and over TCP the two cross a "
          "connection each; mutual: the nodes also ask each other over those connections, and a "
          "node that is cut off suspects the others; absent: none.",
          key::words({{"none", protocol::Questions::none},
                      {"from_monitors", protocol::Questions::from_monitors},
                      {"mutual", protocol::Questions::mutual}}),
          key::optional));

}  // namespace flatline
