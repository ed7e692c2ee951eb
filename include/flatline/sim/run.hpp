#pragma once
// Puts a run together: a scenario's world, its node programs and its detectors, one replication at
// a time, for a block of senders. Blocks share nothing but draws that are addressed by name, so
// they can run on any thread in any order; their tallies add up to the same bytes.

#include <atomic>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "flatline/base/time.hpp"
#include "flatline/detect/registry.hpp"
#include "flatline/qos/tally.hpp"
#include "flatline/scenario/scenario.hpp"
#include "flatline/world/link.hpp"

namespace flatline::world {
class Steering;
class Truth;
struct FaultLaws;
}  // namespace flatline::world

namespace flatline::sim {

using scenario::JudgedSetting;

/// So many states tell what the monitors of a node hold together: first, majority and all.
inline constexpr std::size_t kStatesOfNodes = 3;

/// One row of results.
struct JudgedRow {
  std::size_t setting = 0;
  State state = State::suspected;
  std::size_t tallied = 0;  ///< Its number among the rows of a tally.
};

/// The rows of these settings, setting by setting, in the order of State.
std::vector<JudgedRow> rows_of(const std::vector<JudgedSetting>& settings, bool several_monitors);

/// Whether some node has more than one monitor.
bool has_several_monitors(const protocol::PushSettings& push);

/// The warm-up that "auto" means for detectors that want to see so many samples first: half as many
/// intervals again, at least three.
Duration automatic_warm_up(std::int64_t samples, Duration interval);

/// Of all mistakes of a plan so many are kept one by one, shared out among its worlds.
inline constexpr std::size_t kMistakesListed = 10'000;
/// How many of each row a world keeps: its share, or less if there are very many rows.
std::size_t mistakes_to_keep(std::size_t rows, std::size_t worlds);

/// How many heartbeats all pairs send at most, if each replication lasts so long.
qos::Wide heartbeats_of(const scenario::Scenario& scenario, Duration duration);

/// Detection times of long runs come from a sample of the calm heartbeats, and from all others.
struct Sampling {
  std::int64_t size = std::int64_t{1} << 21;  ///< Heartbeats.
  /// Sample as in a run of this length, to see what that would cost; empty: the scenario's own.
  std::optional<Duration> duration = {};
};

class SamplePlan;

/// A scenario made ready to run; immutable, shared by all threads.
class PreparedWorld {
 public:
  /// `warm_up` is the same for all cells of a sweep; the first `mistakes` of each row are kept one
  /// by one. Without `times_detection` the tally may say nothing of how soon crashes are noticed,
  /// which takes half of the time. REQUIRES: `scenario` outlives this.
  PreparedWorld(const scenario::Scenario& scenario, Duration warm_up, std::size_t mistakes = 0,
                bool times_detection = true, const Sampling& sampling = {});

  [[nodiscard]] const scenario::Scenario& scenario() const { return *scenario_; }
  [[nodiscard]] const world::LinkTable& links() const { return links_; }
  /// The truth of one replication.
  [[nodiscard]] world::Truth truth(const random::StreamFactory& streams) const;
  [[nodiscard]] Duration warm_up() const { return warm_up_; }
  [[nodiscard]] std::size_t mistakes() const { return mistakes_; }
  [[nodiscard]] bool times_detection() const { return times_detection_; }
  [[nodiscard]] const qos::BatchPlan& batches() const { return batches_; }
  [[nodiscard]] const SamplePlan& sample_plan() const { return *sample_plan_; }

 private:
  const scenario::Scenario* scenario_;
  Duration warm_up_;
  std::size_t mistakes_;
  bool times_detection_;
  world::LinkTable links_;
  std::shared_ptr<const world::FaultLaws> fault_laws_;
  qos::BatchPlan batches_;
  std::shared_ptr<const SamplePlan> sample_plan_;
};

/// A part of the work: senders first <= i < last of push.from, one replication. All of them if
/// needs_events().
struct Block {
  std::uint32_t replication = 0;
  std::size_t first = 0;
  std::size_t last = 0;
};

/// Something that happened in a run, for the timeline of a report.
struct TimelineEntry {
  SimInstant at{};
  NodeId monitored{};
  NodeId monitor{};
  std::size_t row = 0;  ///< suspect and trust only.
  /// send lost arrive suspect trust, crash recover stall wake gray mend copy copied, partition heal
  const char* event = "";
};

/// Whether something couples the pairs, so that they run together on the event engine: a queue that
/// links share, members that act on what they find, or monitors that ask without a connection.
bool needs_events(const scenario::Scenario& scenario);

/// The block with all senders that its own share something with: what must run to see what it sees.
Block coupled(const scenario::Scenario& scenario, Block block);

/// Runs one block on the event engine. Stops early, with an incomplete tally, once `*stop` is set
/// (may be null).
qos::Tally run_events(const PreparedWorld& world, const std::vector<JudgedSetting>& settings,
                      const Block& block, const std::atomic<bool>* stop);
/// The same, judged one by one: the reference.
qos::Tally run_reference(const PreparedWorld& world, const std::vector<JudgedSetting>& settings,
                         const Block& block, const std::atomic<bool>* stop);

/// The same on the stream engine, which gives the same tally to the last bit. It takes scenarios
/// whose pairs do not influence each other: push heartbeats, and pings over tcp. REQUIRES: not
/// needs_events().
qos::Tally run_stream(const PreparedWorld& world, const std::vector<JudgedSetting>& settings,
                      const Block& block, const std::atomic<bool>* stop);

/// Runs one block on the engine that suits it, while `steering` (may be null) decides its troubles.
/// REQUIRES: the scenario has no team, its members do not gossip, and its links share no queue.
qos::Tally run_steered(const PreparedWorld& world, const std::vector<JudgedSetting>& settings,
                       const Block& block, world::Steering* steering);

/// The first suspicion or crash that is found in the first `search` of measured time of the block.
/// The search ends early once `*stop` is set.
std::optional<SimInstant> first_trouble(const PreparedWorld& world,
                                        const std::vector<JudgedSetting>& settings,
                                        const Block& block, Duration search,
                                        const std::atomic<bool>* stop = nullptr);

/// `length` of measured time of the block, as it happens, in time order; at most `limit` entries.
/// What began before `from` and lasts begins at `from`. Where a controller acts on nodes that it
/// holds dead, what it holds of all of them follows for longer.
std::vector<TimelineEntry> record_timeline(const PreparedWorld& world,
                                           const std::vector<JudgedSetting>& settings,
                                           const Block& block, Duration length, std::size_t limit,
                                           SimInstant from = {});

struct RecordedRun {
  qos::Tally tally;
  std::vector<TimelineEntry> timeline;
};

/// What run_events() gives for the whole team and record_timeline() for the block, from one
/// simulation. Both are incomplete once `*stop` is set. REQUIRES: the scenario has a team.
RecordedRun run_recorded(const PreparedWorld& world, const std::vector<JudgedSetting>& settings,
                         const Block& block, Duration length, std::size_t limit, SimInstant from,
                         const std::atomic<bool>* stop);

}  // namespace flatline::sim
