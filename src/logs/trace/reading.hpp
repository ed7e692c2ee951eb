#pragma once
// Reads each of the user's files once, and gives its lines to every reader that fits.

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "trace/alarms/log_scan.hpp"
#include "trace/forms.hpp"
#include "trace/observe.hpp"
#include "trace/pauses/pause_source.hpp"

namespace flatline::trace {

/// What the readers made of one file.
struct FileRead {
  std::string path;
  Format format = Format::table;
  std::string encoding_doubt;
  bool is_empty = false;
  bool is_of_alarms = false;          ///< An AlarmForm has read the file.
  bool speaks_of_heartbeats = false;  ///< In its first lines.
  bool has_stamps = false;
  bool has_product = false;  ///< A line fits a pattern.
  bool is_marked = false;    ///< A line matches a mark, which identifies a product.
  std::optional<Result<ToldPauses>> pauses;
  std::vector<std::int64_t> pause_lines;  ///< Only with ObserveOptions::lists_lines.
  std::optional<PauseLog> histograms;
  std::optional<Result<std::vector<std::shared_ptr<const SenderTrace>>>> senders;

  [[nodiscard]] bool has_heartbeats() const { return senders && senders->ok(); }
};

struct FilesRead {
  std::vector<FileRead> files;
  /// The user's products, then the others, then the words that were guessed, if any.
  std::vector<LogWords> products;
  bool has_guess = false;
  std::vector<ScannedLog> logs;
  Names names;
  std::map<std::string, std::string> zones;
  /// On unmatched lines that report a failure; signs_of_logs() sets it.
  std::optional<Doubt> unread;
  std::optional<SignsRead> of_form;  ///< Alarms of documents or tables.
};

inline bool names_product(const AlarmWords& words) {
  return words.products.size() == 1 || !words.others.empty();
}

/// Fails on a file that cannot be read, or that has the signature of a format and violates it.
Result<FilesRead> read_files(const std::vector<std::string>& paths, const ObserveOptions& options);

/// The alarms of the logs among the files; nothing if they are no logs of a product.
Result<std::optional<SignsRead>> signs_of_logs(FilesRead& read, const ObserveOptions& options);

/// Marks the alarms that began only when a pause of minutes ended. Their observer slept too, so
/// their lengths do not say which timeout would have spared them.
void blame_sleep(const std::vector<HostPauses>& hosts, AlarmLog& log);

/// Adds the lines that gave these signs.
void list_lines(const Signs& signs, std::vector<TakenLine>& lines);
/// Adds the lines of pauses and heartbeats, sorts all lines, and reads their texts.
void complete_lines(const std::vector<FileRead>& files, Observations& out);

}  // namespace flatline::trace
