// Reads each of the user's files once, for the readers of alarms, pauses and heartbeats together.

#include "trace/reading.hpp"

#include <algorithm>
#include <numeric>
#include <span>

#include "base/words.hpp"
#include "trace/alarms/alarm_guess.hpp"
#include "trace/alarms/alarm_rows.hpp"
#include "trace/alarms/nameless_guess.hpp"
#include "trace/heartbeats/phrase.hpp"
#include "trace/heartbeats/source.hpp"
#include "trace/table/json_lines.hpp"
#include "trace/table/round_trip_columns.hpp"
#include "trace/time/log_stamps.hpp"

namespace flatline::trace {
namespace {

constexpr std::size_t kGuessedFrom = std::size_t{1} << 20;

std::unique_ptr<AlarmForm> reader_of(Format format, const AlarmWords& words) {
  if (format == Format::samples) return samples_form();
  if (format == Format::kubernetes || format == Format::kubernetes_yaml) return kubernetes_form();
  return table_form(words.may_be_quiet);
}

bool is_document(Format format) {
  return format == Format::samples || format == Format::kubernetes ||
         format == Format::kubernetes_yaml;
}

// Whether one of the first lines has a stamp, and none of them begins a document.
bool is_stamped_text(std::span<const std::string_view> lines) {
  constexpr std::size_t kLookedAt = 5;
  lines = lines.first(std::min(lines.size(), kLookedAt));
  return std::any_of(lines.begin(), lines.end(),
                     [](std::string_view line) { return find_log_stamp(line).has_value(); }) &&
         std::none_of(lines.begin(), lines.end(), [](std::string_view line) {
           return line.starts_with('{') || trimmed(line) == "[" || is_kubernetes_yaml(line);
         });
}

// Whether a file of this format can hold nothing but heartbeats.
bool is_only_heartbeats(Format format) {
  return format == Format::recording || format == Format::leases || format == Format::pcap ||
         format == Format::pcapng;
}

// Whether the lines look like a table of states, but its returns are sentences: "UP after 20 s".
bool has_returns_in_words(std::span<const std::string_view> lines) {
  const auto says_up = [](const std::string& cell) { return sign_of_state(cell) == Sign::up; };
  return std::ranges::none_of(shape_of(lines).sample,
                              [&](const auto& row) { return std::ranges::any_of(row, says_up); }) &&
         nameless_words(lines);
}

class ReadingPass {
 public:
  ReadingPass(const ObserveOptions& options, const std::optional<LogWords>& guess)
      : options_(options) {
    out_.products = options.words.products;
    out_.products.insert(out_.products.end(), options.words.others.begin(),
                         options.words.others.end());
    if (guess) out_.products.push_back(*guess);
    out_.has_guess = guess.has_value();
    scanner_.emplace(out_.products, options_.words.guests, out_.names);
  }

  std::optional<Problem> read(const std::string& path);
  /// Patterns that were guessed after other files had been read. The pass must then start again.
  [[nodiscard]] const std::optional<LogWords>& late_guess() const { return late_guess_; }
  Result<FilesRead> finish();

 private:
  Format format_for(Opened& opened, bool is_known) const;
  std::optional<Problem> read_opened(Opened opened, FileRead& file);
  std::optional<Problem> read_form(Opened opened, FileRead& file);
  std::optional<Problem> read_text(Opened opened, bool is_known, FileRead& file);
  void guess_from(LineReader& lines);

  const ObserveOptions& options_;
  FilesRead out_;
  std::optional<LogScanner> scanner_;
  std::unique_ptr<AlarmForm> form_;
  std::size_t first_of_form_ = 0;
  bool has_verdicts_ = false;
  // Lines kept for the next guess, since a rotation may cut a log into short files.
  std::vector<std::string> short_logs_;
  std::optional<LogWords> late_guess_;
};

// The user's options beat a format's signature, and a product's lines beat a guess.
Format ReadingPass::format_for(Opened& opened, bool is_known) const {
  const Format format = opened.format;
  if (options_.words.are_given)
    return is_pause_log(format) && format != Format::pause_table && format != Format::histogram_log
               ? format
               : Format::product_log;
  const bool has_columns =
      !options_.columns.column.empty() || !options_.columns.send_column.empty();
  if (held_by(format) == Kind::round_trips && has_columns) return Format::table;
  const std::string& trips = options_.columns.round_trips;
  if (format == Format::table && !has_columns && !trips.empty() &&
      lacks_times(Columns(shape_of(opened.lines.ahead())), trips))
    return Format::round_trip_list;
  if (options_.kind == Kind::heartbeats || !trips.empty()) {
    if (format == Format::alarm_table || format == Format::pause_table) return Format::table;
    return format == Format::pause_lines ? Format::log : format;
  }
  if (format == Format::alarm_table && options_.words.may_guess &&
      has_returns_in_words(opened.lines.ahead()))
    return Format::log;
  // The states of probes are alarms only if the user asks for these.
  const bool wants_alarms = options_.kind == Kind::alarms;
  if (wants_alarms && format == Format::table && is_alarm_table(opened.lines.ahead()))
    return Format::alarm_table;
  return format == Format::json_lines && !is_known && are_alarm_objects(opened.lines) &&
                 (wants_alarms || !holds_probes(Columns(*open_json_lines(opened.lines.shared()))))
             ? Format::alarm_table
             : format;
}

std::optional<Problem> ReadingPass::read(const std::string& path) {
  Result<Opened> result = open_trace(path, !names_columns(options_.columns));
  if (!result) return result.problems().front();
  const LineReader lines = result.value().lines.shared();
  FileRead& file = out_.files.emplace_back();
  file.path = path;
  std::optional<Problem> problem = read_opened(std::move(result).value(), file);
  file.encoding_doubt = lines.encoding_doubt();
  return problem;
}

std::optional<Problem> ReadingPass::read_opened(Opened opened, FileRead& file) {
  file.format = opened.format;
  file.is_empty = opened.is_empty;
  bool is_known = false;
  if (!file.is_empty && !is_only_heartbeats(file.format)) {
    const std::vector<std::string_view> ahead = opened.lines.ahead();
    for (const std::string_view line : ahead) {
      const bool is_of_product = scanner_->knows(line);
      is_known = is_known || is_of_product;
      // A product's log may quote a keyword of a document, such as "apiVersion".
      if (is_of_product && is_document(file.format) &&
          (find_log_stamp(line) || is_stamped_text(ahead)) &&
          !form_of(file.format).claims(trimmed(line)))
        opened.format = file.format = Format::log;
      file.speaks_of_heartbeats = file.speaks_of_heartbeats || speaks_of_heartbeats(line);
    }
  }
  const Format format = format_for(opened, is_known);
  if (format != Format::product_log && held_by(format) == Kind::alarms)
    return read_form(std::move(opened), file);
  opened.format = file.format = format;
  if (file.is_empty || is_only_heartbeats(format)) {
    file.senders = read_senders(std::move(opened), options_.columns);
  } else if (format == Format::pause_table) {
    file.pauses = read_pause_table(std::move(opened.lines));
  } else if (format == Format::histogram_log) {
    PauseOptions of_histograms;
    of_histograms.unit = options_.columns.unit;
    of_histograms.tag = options_.columns.target;
    if (const auto skipped = skip_to_form(opened); !skipped) return skipped.problems().front();
    Result<PauseLog> log = read_histogram_log(std::move(opened.lines), of_histograms);
    if (!log) return log.problems().front();
    file.histograms = std::move(log).value();
  } else if (held_by(format) != Kind::round_trips) {
    return read_text(std::move(opened), is_known, file);
  }
  return std::nullopt;
}

std::optional<Problem> ReadingPass::read_form(Opened opened, FileRead& file) {
  file.is_of_alarms = true;
  if (!form_) {
    form_ = reader_of(file.format, options_.words);
    first_of_form_ = out_.files.size() - 1;
  }
  const FileRead& first = out_.files[first_of_form_];
  if (first.format != file.format)
    return file_problem(file.path,
                        "this is " + std::string(name_of(file.format)) + ", but " + first.path +
                            " is " + std::string(name_of(first.format)),
                        "files of one form");
  return form_->read(std::move(opened.lines), file.format);
}

void ReadingPass::guess_from(LineReader& lines) {
  constexpr std::size_t kShort = 2000;
  std::vector<std::string_view> texts(short_logs_.begin(), short_logs_.end());
  const std::vector<std::string_view> ahead = lines.ahead(kGuessedFrom);
  texts.insert(texts.end(), ahead.begin(), ahead.end());
  std::optional<LogWords> guess = guessed_words(texts);
  if (!guess) {
    if (texts.size() <= kShort) short_logs_.insert(short_logs_.end(), ahead.begin(), ahead.end());
  } else if (out_.logs.empty()) {
    out_.products.push_back(*std::move(guess));
    out_.has_guess = true;
    scanner_.emplace(out_.products, options_.words.guests, out_.names);
  } else {
    late_guess_ = std::move(guess);
  }
}

std::optional<Problem> ReadingPass::read_text(Opened opened, bool is_known, FileRead& file) {
  const bool is_any = is_any_text(file.format);
  if (is_any && !is_known && !has_verdicts_ && !out_.has_guess && options_.words.may_guess)
    guess_from(opened.lines);
  if (late_guess_) return std::nullopt;
  LineReader lines = opened.lines.shared();
  PauseScan pauses(lines, is_pause_log(file.format) ? file.format : Format::pause_lines);
  scanner_->begin(file.path);
  const bool is_plain = !is_known && !out_.has_guess;
  lines.tell([&](std::string_view line) {
    // Searching a long file for sentences takes a third of the time. Most rows of a table have no
    // words, and neither has a reply to a ping.
    constexpr std::int64_t kLongFile = 100'000;
    if (is_plain && lines.line() > kLongFile &&
        (file.format == Format::table ? line.find(' ') == line.rfind(' ')
                                      : file.format == Format::ping && line.contains("icmp_seq=")))
      return;
    scanner_->take(line, lines.line());
    if (pauses.take(line) && options_.lists_lines) file.pause_lines.push_back(lines.line());
  });
  // The reader of heartbeats pulls the lines, and the other readers get them as listeners. The loop
  // below reads whatever it leaves.
  const bool may_have_heartbeats = !is_any || !is_known || file.speaks_of_heartbeats ||
                                   options_.kind == Kind::heartbeats ||
                                   names_columns(options_.columns);
  if (held_by(file.format) == Kind::heartbeats && may_have_heartbeats)
    file.senders = read_senders(std::move(opened), options_.columns);
  std::optional<Problem> broken;
  if (lines.failed() && !file.has_heartbeats()) broken = file.senders->problems().front();
  while (!lines.failed()) {
    const Result<std::optional<std::string_view>> line = lines.next();
    if (!line) broken = line.problems().front();
    if (line && !line.value()) break;
  }
  lines.tell({});
  Result<ScannedLog> log = scanner_->end();
  if (!log) return log.problems().front();
  bool has_verdicts = false;
  for (const auto& [which, matches] : log.value().matches) {
    has_verdicts = has_verdicts || matches.verdicts > 0;
    file.is_marked = file.is_marked || matches.marks > 0;
    file.has_product = true;
  }
  has_verdicts_ = has_verdicts_ || has_verdicts;
  // A GC log may be cut off. A log of alarms may not, because their ends would be missing.
  if (broken && (!lines.cut_short() || !pauses.has_begun() || has_verdicts)) return broken;
  if (broken) pauses.cut_off();
  if (pauses.has_begun()) file.pauses = pauses.finish();
  for (const Coverage& coverage : log.value().coverage)
    file.has_stamps = file.has_stamps || coverage.lines() > 0;
  out_.logs.push_back(std::move(log).value());
  return std::nullopt;
}

Result<FilesRead> ReadingPass::finish() {
  out_.zones = scanner_->zones();
  scanner_.reset();
  if (!form_) return std::move(out_);
  Result<SignsRead> read = form_->finish();
  if (!read) return read.problems();
  if (auto problem = read.value().signs.overflow()) {
    problem->file = out_.files[first_of_form_].path;
    return *std::move(problem);
  }
  out_.of_form = std::move(read).value();
  return std::move(out_);
}

Result<FilesRead> read_with(const std::vector<std::string>& paths, const ObserveOptions& options,
                            const std::optional<LogWords>& guess) {
  // Files are read in the order of their names, and given back in the user's order.
  std::vector<std::size_t> order(paths.size());
  std::iota(order.begin(), order.end(), 0);
  std::stable_sort(order.begin(), order.end(),
                   [&](std::size_t a, std::size_t b) { return paths[a] < paths[b]; });
  ReadingPass pass(options, guess);
  for (const std::size_t place : order) {
    if (auto problem = pass.read(paths[place])) return *std::move(problem);
    if (pass.late_guess()) return read_with(paths, options, pass.late_guess());
  }
  Result<FilesRead> out = pass.finish();
  if (!out) return out;
  std::vector<FileRead> files(paths.size());
  for (std::size_t i = 0; i < order.size(); ++i) files[order[i]] = std::move(out.value().files[i]);
  out.value().files = std::move(files);
  return out;
}

}  // namespace

Result<FilesRead> read_files(const std::vector<std::string>& paths, const ObserveOptions& options) {
  return read_with(paths, options, std::nullopt);
}

}  // namespace flatline::trace
