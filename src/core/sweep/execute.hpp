#pragma once
// Carries a plan out: worlds, replications and blocks of senders over threads, each world kept on
// disk as it is done, so that neither threads nor an interruption change a byte of the tables.

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>

#include "flatline/base/result.hpp"
#include "flatline/qos/tally.hpp"
#include "results/store.hpp"
#include "sweep/control.hpp"
#include "sweep/plan.hpp"

namespace flatline::sweep {

/// Which engine a plan needs. With `event`, a world that can do without it still gets the stream
/// engine. `reference` is the event engine that judges heartbeat by heartbeat. All give the same
/// rows to the last bit.
enum class Engine : std::uint8_t { event, stream, reference };

/// The engine that suits a plan: stream where the protocol is passive, as push heartbeats are, and
/// nothing couples the pairs.
Engine suitable_engine(const Plan& plan);

/// Processes that simulate the same worlds in the same order, round by round, and share the work:
/// each does its own part of a round, takes what the others left, and does itself what nobody did.
/// None waits, so one alone gets to the end as well, and one that is started again goes on.
struct Together {
  results::Shard shard;
  std::function<std::optional<std::string>(const std::string& name)> read;  ///< If it is there.
  /// Leaves something for the others. It may be lost: then it is done again.
  std::function<void(const std::string& name, const std::string& bytes)> write;
  std::size_t rounds = 0;  ///< That were shared so far.
};

/// How a whole plan is carried out. If it is stopped, what is done is kept.
struct ExecuteOptions : Control {
  Engine engine = Engine::event;
  Together* together = nullptr;  ///< Of execute_in_memory; null: this process does all.
  /// Of execute_in_memory: tallies name their first mistakes one by one, as folders do.
  bool lists_mistakes = false;
};

enum class Outcome : std::uint8_t { finished, interrupted };

struct Executed {
  Outcome outcome = Outcome::finished;
  std::size_t worlds_done = 0;  ///< Kept in the folder, those found there included.
  std::size_t worlds = 0;       ///< To be done; of a shard its own.
  /// timeline.csv, if it was recorded on the way.
  std::optional<std::string> timeline = {};
};

/// Puts the scenario and the files that it names into a folder that is ours, or joined.
Result<std::monostate> keep_inputs(const Plan& plan, const results::ResultsFolder& folder);

/// Takes the folder, copies the plan's files into it, runs what it does not hold yet and keeps each
/// world there as it is done, a long one from time to time; executed_files then puts the tables
/// together. A folder that a shard has joined gets what the shard has to do, in one file. Memory
/// holds the worlds in work, at most two per thread, and a few bytes for each of the others.
Result<Executed> execute(const Plan& plan, const results::ResultsFolder& folder,
                         const ExecuteOptions& options);

/// The worlds that nobody has finished, alone or together. REQUIRES: the folder is ours.
std::vector<std::size_t> missing_worlds(const Plan& plan, const results::ResultsFolder& folder);

/// Makes whole parts of the worlds that several have done together, all but the `missing` ones. Such
/// worlds may still have to be estimated.
Result<Executed> combine(const Plan& plan, const results::ResultsFolder& folder,
                         const std::vector<std::size_t>& missing, const ExecuteOptions& options);

/// Takes what world `world` of plan number `plan` added up to.
using UseTally = std::function<void(std::size_t plan, const World& world, const qos::Tally& tally)>;

/// The rows of each world as execute() would keep them, without a folder. Nothing if it is stopped.
std::optional<std::vector<results::TablePiece>> pieces_in_memory(const Plan& plan,
                                                                 const ExecuteOptions& options);
/// Keeps the rows of world `w`. REQUIRES: the folder is ours.
Result<std::monostate> store_part(const results::ResultsFolder& folder, const Plan& plan,
                                  std::size_t w, results::TablePiece rows);

/// Runs several plans over the same threads and keeps nothing on disk: each world goes to `use` as
/// it is done, from worker threads, one at a time, in any order.
Executed execute_in_memory(std::span<const Plan> plans, const UseTally& use,
                           const ExecuteOptions& options);

}  // namespace flatline::sweep
