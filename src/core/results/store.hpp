#pragma once
// Results on disk. A file appears whole or not at all, a folder of results belongs to one plan, and
// a run that was killed goes on where it stopped. Every failure is a Problem that names the path
// and what the system said.

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "flatline/base/result.hpp"
#include "results/edition.hpp"

namespace flatline::results {

/// Puts `bytes` into the file `path`, replacing it, so that a reader or a crash sees the old bytes
/// or the new ones and never a part: a temporary file in the same folder, fsync, rename, fsync of
/// the folder. The temporary is gone if anything fails. A symbolic link is followed; a device or a
/// pipe is written directly. A file keeps its permissions. This replaces any file: commands write
/// through own_files.hpp or ResultsFolder, which protect the files of users.
Result<std::monostate> write_file(const std::string& path, std::string_view bytes);

/// The same for a file that comes in pieces: it appears at commit(), whole, and not at all without.
class FileWriter {
 public:
  static Result<FileWriter> create(const std::string& path);
  FileWriter(FileWriter&& other) noexcept;
  FileWriter& operator=(FileWriter&&) = delete;
  ~FileWriter();  ///< Without commit() the temporary is removed.

  Result<std::monostate> add(std::string_view bytes);
  /// What becomes of a file that is there by now.
  enum class Existing : std::uint8_t { replaced, kept };
  /// REQUIRES: called once, after the last add().
  Result<std::monostate> commit(Existing existing = Existing::replaced);

 private:
  FileWriter(std::string path, std::string target, std::string temporary, int fd);
  [[nodiscard]] Problem problem(int error) const;

  std::string path_;       // as given, for problems
  std::string target_;     // what is replaced: the file behind a symbolic link
  std::string temporary_;  // empty: a device, written directly
  int fd_ = -1;
};

/// All bytes of a file.
Result<std::string> read_file(const std::string& path);

/// A file that users write, as UTF-8 (base/utf8.hpp).
Result<std::string> read_text(const std::string& path);

/// Calls use(bytes) for a file's bytes, piece by piece.
Result<std::monostate> read_pieces(const std::string& path,
                                   const std::function<void(std::string_view)>& use);

/// What was run and what came out: manifest.json, written last, so its presence says that the rest
/// is there.
struct Manifest {
  std::string name;             ///< Of the scenario.
  std::string scenario_sha256;  ///< Of scenario.json.
  std::uint64_t seed = 0;
  std::uint64_t replications = 0;
  std::string engine;   ///< "event" or "stream".
  std::string version;  ///< Of flatline.
  std::string compiler;
  std::string build_type;
  std::uint64_t rows = 0;        ///< Rows of cells.csv, header not counted.
  std::string digest;            ///< SHA-256 of cells.csv, as sha256sum prints it.
  std::string detection_sha256;  ///< Of detection.csv; empty (null) if that was left out.
  std::string mistakes_sha256;   ///< Of mistakes.csv.
  std::string plan_sha256;       ///< Of everything that decides the rows; resuming needs the same.
  std::uint64_t worlds = 0;      ///< Simulated worlds (cells that share one count once).
  bool complete = false;
  std::string duration;  ///< Simulated time per replication, as in the scenario: "30d".
  std::string command;   ///< The command line.
  /// Columns of cells.csv that say how the world was: no operator sets them.
  std::vector<std::string> conditions;
  std::uint64_t edition = kEdition;  ///< Whose numbers these are.
  std::string commit = {};           ///< Of flatline; empty if an earlier one did not say.
  /// The SHA-256 of each trace and other file that was read, and of each plug-in, by name.
  std::map<std::string, std::string> inputs = {}, plugins = {};
  // Up to edition 5, a manifest has none of these.
  std::optional<bool> swept = {};           ///< Whether the scenario's axes were used.
  std::optional<std::string> product = {};  ///< The product that was run; "" for a scenario.
  /// The scenario as it was named, with --set and --axis. They are missing if it came through a
  /// pipe.
  std::optional<std::string> input = {};
  std::optional<std::vector<std::string>> set = {}, axes = {};
  /// JSON pointers of the parts of scenario.json that flatline has chosen.
  std::optional<std::vector<std::string>> chosen = {};
  /// "none" if false alarms are only to be counted, so that no estimate comes by itself.
  std::optional<std::string> down_to = {};
  /// Only in editions 12 to 14. It ties estimate.csv to these tables.
  std::optional<std::string> estimate_sha256 = {};

  [[nodiscard]] bool has_detection() const { return !detection_sha256.empty(); }
  bool operator==(const Manifest&) const = default;
};

/// One JSON object, a key per line, keys as the members are named, ending in "\n".
std::string to_json(const Manifest& manifest);

/// Reads it back. Strict: fails on a missing, unknown or repeated key, on a value of another type,
/// and on a hash that is not 64 lower-case hex digits. Only the edition and what follows it may be
/// missing: it is the first edition then. `file` names the text in problems.
Result<Manifest> manifest_from_json(std::string_view text,
                                    const std::string& file = "manifest.json");

/// The manifest of the results in `folder`.
Result<Manifest> read_manifest(const std::string& folder);

/// The files that grow with a plan, written a piece at a time.
inline constexpr std::array<std::string_view, 3> kTables{"cells.csv", "detection.csv",
                                                         "mistakes.csv"};
/// Some bytes of each of them.
using TablePiece = std::array<std::string, kTables.size()>;

/// The files of a finished run; each is written as it stands.
struct FinishedFiles {
  /// The next bytes of the tables; nothing at their end.
  std::function<Result<std::optional<TablePiece>>()> tables;
  std::string timeline;        ///< timeline.csv
  std::string scenario;        ///< scenario.json
  bool with_detection = true;  ///< Whether detection.csv is among them.
};

/// One of several processes that share the work of a plan, each doing its own part of it.
struct Shard {
  std::size_t number = 1;  ///< From 1.
  std::size_t of = 1;
  bool operator==(const Shard&) const = default;
};

/// Among how many shards the plan of a folder is shared out; 0 if it is not.
std::size_t shards_of(const std::string& folder);
/// The digest of the plan that was begun in a folder; empty if it does not say.
std::string plan_begun_in(const std::string& folder);

/// What is kept of a part: all of it, or what is done so far.
enum class Kept : std::uint8_t { whole, begun };

/// A folder of results that belongs to one plan, and while a run goes on to one process, or to the
/// shards of one. It then holds plan.json and the finished parts; finish() turns these into the
/// result files. Copies are the same folder.
class ResultsFolder {
 public:
  /// Looks at `path` and touches nothing. Not there, or empty: take() will create it. There with
  /// the same plan: resumes. Refused: another plan, a folder with other things in it, a file.
  static Result<ResultsFolder> open(const std::string& path, const std::string& plan_sha256);

  [[nodiscard]] const std::string& path() const { return path_; }
  /// The digest that the folder was opened with.
  [[nodiscard]] const std::string& plan_sha256() const { return plan_sha256_; }

  /// Whether a run of this plan is finished here and its files are there, the tables unchanged (by
  /// their digests).
  [[nodiscard]] bool complete() const;

  /// Makes a finished run an unfinished one of the plan with this digest, of which nothing is done.
  /// Its tables stay until they are replaced.
  [[nodiscard]] Result<std::monostate> reopen(const std::string& for_plan) const;

  enum class Taken : std::uint8_t { ours, complete, delivered };
  /// Creates the folder and keeps other processes out until finish(), or until the last copy of
  /// this is gone. Fails, and says who it is, if another process is at work there. Nothing is taken
  /// if another process has finished the run. Refuses a folder whose scenario.json or tables were
  /// changed, as join() and reopen() do.
  [[nodiscard]] Result<Taken> take() const;

  /// Joins the others that work on this plan. Nobody is kept out: what two do twice is the same.
  /// `complete` if the run is finished, `delivered` if this shard is. Fails if the folder is shared
  /// out among another number of shards.
  [[nodiscard]] Result<Taken> join(const Shard& shard) const;
  /// As which shard this has joined; nothing if it was taken.
  [[nodiscard]] std::optional<Shard> shard() const;

  /// Keeps part `number` of the work, or what is done of it; later ones replace earlier ones.
  /// REQUIRES, like all that follow but finish(): the folder is ours, or joined. These may be
  /// called from several threads.
  Result<std::monostate> write_part(std::uint64_t number, std::string_view bytes,
                                    Kept kept = Kept::whole) const;
  /// Whether the part is there and whole.
  [[nodiscard]] bool has_part(std::uint64_t number) const;
  /// The bytes of a part. Fails if it is absent or damaged.
  [[nodiscard]] Result<std::string> read_part(std::uint64_t number) const;
  /// What processes have left of a part that is not whole.
  [[nodiscard]] std::vector<std::string> read_unfinished(std::uint64_t number) const;
  /// Puts these parts, which are all that a shard has to do, into one file: whole or not at all.
  /// Fails if the folder has become another plan's. Does nothing if the run was finished meanwhile.
  /// REQUIRES: joined.
  Result<std::monostate> deliver(const std::vector<std::uint64_t>& numbers) const;
  /// Keeps scenario.json, so that the folder says what is run in it.
  Result<std::monostate> keep_scenario(const std::string& text) const;
  /// Writes a table that only some runs have.
  Result<std::monostate> keep_table(const std::string& name, const std::string& csv) const;
  /// Copies the file `from` into the folder as `name`, where it stays. REQUIRES: not
  /// is_result(name).
  Result<std::monostate> keep_file(const std::string& name, const std::string& from) const;

  /// Whether a file of this name in a results folder is one of flatline's own.
  static bool is_result(const std::string& name);

  /// Writes the result files, the manifest last, then removes what only a run needs. Sets digest,
  /// scenario_sha256, plan_sha256 and complete itself; gives back the manifest as written. Only one
  /// piece of the tables is in memory at a time. Takes the folder if that has not been done.
  Result<Manifest> finish(const FinishedFiles& files, Manifest manifest) const;
  /// The same of a part of the tables: the manifest says that they are not complete, and nothing is
  /// removed, so that the run can go on.
  Result<Manifest> preview(const FinishedFiles& files, Manifest manifest) const;

  /// Moves what was done here, unfinished, into a folder `inside` this one, and gives the rest to
  /// the plan `to`. Who is killed meanwhile leaves the folder as it was, or can begin again. The
  /// folder is ours no more. REQUIRES: the folder was taken.
  Result<std::monostate> hand_over(const std::string& inside, const std::string& to) const;

  /// Puts another name and scenario.json into a folder that is complete: of the same plan, they
  /// differ in their texts alone. Also removes what a run left that was killed at its very end.
  Result<std::monostate> renew_texts(const std::string& name, const std::string& scenario) const;

 private:
  struct Work;
  ResultsFolder(std::string path, std::string plan_sha256);
  [[nodiscard]] Result<std::monostate> lock() const;
  [[nodiscard]] Result<std::monostate> note_plan(std::size_t shards) const;
  Result<Manifest> write_results(const FinishedFiles& files, Manifest manifest) const;

  std::string path_;
  std::string plan_sha256_;
  std::shared_ptr<Work> work_;
};

}  // namespace flatline::results
