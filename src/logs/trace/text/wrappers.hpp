#pragma once
// Strips what docker, journald and the like add around a log line. No other code does that.

#include <cstddef>
#include <string>
#include <string_view>

namespace flatline::trace {

/// Writes a line without its colours and without the JSON of docker, journald, fluent-bit or Loki.
/// The time and the writer that the JSON knew become a prefix. False if the line has neither.
bool unwrap_line(std::string_view line, std::string& out);

/// What stands in front of a program's own text:
///
///   2026-12-01T06:00:00.005312456Z [0.005s][info][gc] Using G1       kubectl, docker --timestamps
///   2026-12-01T06:00:00.005312456Z stdout F [0.005s][info][gc] ...   /var/log/pods
///   2026-12-01T06:00:00Z {pod="db-0"} ...                            logcli
///   [pod/db-0/db] ...   db-1  | ...                                  kubectl --prefix, compose
///   Dec 01 06:00:00 node-1 java[812]: ...                            journald, syslog
///   node-1/system.log:...                                            grep of several files
///
/// A timestamp that is followed by a colon is the program's own.
struct Wrapping {
  std::string_view container;  ///< "db-1", "pod/db-1/db"
  std::string_view writer;     ///< The container, else the file, the labels, or host and program.
  std::string_view stamp;
  std::size_t own = 0;  ///< Where the program's own text begins.
  bool is_sure =
      false;  ///< More than a stamp shows the wrapper. Else the stamp may be the program's.
  bool is_cell = false;  ///< The text is a quoted cell of a table.
};
Wrapping wrapping_of(std::string_view line);

/// Wrapping::own.
std::size_t behind_prefix(std::string_view line);
/// Wrapping::container, which is quicker to find than the rest.
std::string_view container_of(std::string_view line);

/// Whether journalctl wrote the line itself: "-- Logs begin at ...".
bool is_note_of_journal(std::string_view line);

/// Text without blanks and tabs at its ends.
std::string_view trimmed(std::string_view text);

}  // namespace flatline::trace
