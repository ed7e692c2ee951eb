#pragma once
// The entry point for users' files. Each file is read once, and gives everything that it holds:
// alarms, pauses and heartbeats.
//
// What a file holds is decided by, in this order: the user's options, a format's signature, lines
// of known products, and guesses at unknown text.

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "flatline/base/result.hpp"
#include "trace/alarms/alarms.hpp"
#include "trace/heartbeats/arrivals.hpp"
#include "trace/heartbeats/senders.hpp"
#include "trace/pauses/pauses.hpp"

namespace flatline::trace {

struct ObserveOptions {
  AlarmWords words;
  ArrivalOptions columns;    ///< Also the unit and the tag (`target`) of a log of histograms.
  std::optional<Kind> kind;  ///< The kind that the user asks for.
  bool lists_lines = false;  ///< Fills Observations::lines, which takes a second reading.
  std::optional<Duration> crash_after{};  ///< As in AlarmLog.
};

/// The heartbeats of one file.
struct HeardFile {
  std::string path;
  Format format = Format::table;
  /// As read_senders() gives them: empty if a single sender has more than fit into memory.
  std::vector<std::shared_ptr<const SenderTrace>> senders;
};

/// The pauses of one host. Rotated files are one host.
struct HostPauses {
  std::vector<std::string> paths;
  Format format = Format::pause_lines;
  PauseLog log;  ///< With any number of pauses, and without a threshold.
};

/// A line that was used.
struct TakenLine {
  std::string path;
  std::int64_t line = 0;  ///< 0 for an entry of a document whose line is not known.
  Kind kind = Kind::alarms;
  std::string taken_for;  ///< "10.0.0.7 is given up", "a pause"
  std::string text;
};

struct Observations {
  /// Also set for a log without alarms, if its product is known or the user asks for alarms.
  std::optional<AlarmLog> alarms;
  std::vector<HostPauses> pauses;
  std::vector<HeardFile> heartbeats;
  std::vector<std::string> matrices;  ///< Files of round trips. They are not read here.
  /// The kinds that the files hold. The first is the one that a command uses: the kind that the
  /// user asks for, else alarms before pauses before heartbeats. A log without any alarm comes
  /// last.
  std::vector<Kind> kinds;
  /// Doubts about all files together. Those about one kind are stored with that kind.
  std::vector<Doubt> doubts;
  std::vector<TakenLine> lines;                  ///< By file and line.
  std::vector<std::string> not_understood = {};  ///< Files that `doubts` names as left out.

  [[nodiscard]] Kind kind() const { return kinds.front(); }
  /// Every doubt about one kind: those of all files, then those of the kind.
  [[nodiscard]] std::vector<Doubt> doubts_on(Kind of) const;
};

/// "alarms", "pauses", "heartbeats", "round trips"
std::string_view name_of(Kind kind);

/// Reads the files. Their order does not change the alarms, and empty files change nothing. Fails,
/// with file and line, if a file cannot be read, if no file is understood, or if none holds the
/// kind that the user asks for. REQUIRES: there is a path.
Result<Observations> observe(const std::vector<std::string>& paths, const ObserveOptions& options);

}  // namespace flatline::trace
