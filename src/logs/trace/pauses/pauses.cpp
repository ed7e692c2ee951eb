#include "trace/pauses/pauses.hpp"

#include <algorithm>
#include <utility>

#include "flatline/base/check.hpp"
#include "trace/forms.hpp"
#include "trace/pauses/pause_source.hpp"
#include "trace/text/rotated.hpp"
#include "trace/text/wrappers.hpp"
#include "trace/time/local_decimal.hpp"

namespace flatline::trace {
namespace {

std::unique_ptr<PauseParser> parser_of(Format format, const LineReader& lines,
                                       PauseCollector& out) {
  switch (format) {
    case Format::gc_unified:
      return unified_parser(lines, out);
    case Format::gc_hotspot:
      return hotspot_parser(lines, out);
    case Format::gc_openj9:
      return openj9_parser(lines, out);
    case Format::gc_flight:
      return flight_parser(lines, out);
    case Format::pause_lines:
      return pause_line_parser(lines, out);
    default:
      return jrockit_parser(lines, out);
  }
}

Result<ToldPauses> read_log_or_table(Opened opened) {
  if (opened.format == Format::pause_table) return read_pause_table(std::move(opened.lines));
  PauseScan scan(opened.lines, is_pause_log(opened.format) ? opened.format : Format::pause_lines);
  while (true) {
    const Result<std::optional<std::string_view>> line = opened.lines.next();
    if (!line && (!opened.lines.cut_short() || !scan.has_begun())) return line.problems();
    if (!line) scan.cut_off();
    if (!line || !line.value()) break;
    scan.take(*line.value());
  }
  if (scan.has_begun()) return scan.finish();
  Problem problem = file_problem(opened.lines.path(), "this is no log of pauses",
                                 "a garbage collection or histogram log");
  problem.line = 1;
  return problem;
}

// Why nothing can be made of the pauses.
std::optional<Problem> too_little(const PauseLog& log, std::size_t fewest) {
  Problem problem;
  const std::size_t count = log.pauses.size();
  if (count < fewest) {
    problem.message =
        "the log tells of " + std::to_string(count) + (count == 1 ? " pause" : " pauses");
    if (log.threshold.ns > 0) problem.message += " longer than the threshold";
    problem.expected = "at least two, for their rate";
    return problem;
  }
  if (fewest > 0 && std::none_of(log.pauses.begin(), log.pauses.end(),
                                 [](const Pause& p) { return p.length_ns > 0; })) {
    problem.message = "the log tells of " + std::to_string(count) + " pauses, all of length 0";
    problem.expected = "a log with digits enough to tell how long they are";
    return problem;
  }
  return std::nullopt;
}

}  // namespace

PauseScan::PauseScan(const LineReader& lines, Format format)
    : lines_(lines), format_(format), out_(lines), parser_(parser_of(format, lines, out_)) {}

bool PauseScan::take(std::string_view text) {
  if (problem_ || trimmed(text).empty()) return false;
  // A collector's entry may go on in lines that its form does not claim.
  const bool stands_alone = format_ == Format::pause_lines;
  const bool may_count = stands_alone ? is_line_of_run(trimmed(text))
                                      : has_begun_ || form_of(format_).claims(trimmed(text));
  if (!may_count) {
    out_.passed_over();
    return false;
  }
  if (stands_alone && !is_pause_line(trimmed(text))) {
    // A start or a stop needs a stamp of its own, and lends it to no pause.
    const std::optional<Moment> of_pause = std::exchange(written_, {});
    const std::string_view who = wrapping_of(text).container;
    if (container_.empty() || who == container_) problem_ = read(text);
    written_ = of_pause;
    return false;
  }
  has_begun_ = true;
  const std::size_t before = out_.size();
  problem_ = read(text);
  if (problem_ && !lines_.ended() && !out_.empty()) {
    problem_.reset();
    cut_off();
  }
  return stands_alone || out_.size() > before;
}

std::optional<Problem> PauseScan::read(std::string_view text) {
  const Wrapping wrapping = wrapping_of(text);
  const std::string_view who = wrapping.container;
  if (!who.empty() && who != container_ && form_of(format_).claims(trimmed(text))) {
    if (!container_.empty())
      return lines_.problem("",
                            "the pauses of several containers stand in this log: " + container_ +
                                " and " + std::string(who),
                            "one at a time: grep \"" + container_ + "\" " + lines_.path() + " > " +
                                container_ + ".log");
    container_ = who;
  }
  const bool stands_alone = format_ == Format::pause_lines;
  // A collector has stamps of its own, so only that of a wrapper is of use.
  const auto moment = stands_alone             ? times_.at(text, wrapping, parser_->said_at(text))
                      : wrapping.stamp.empty() ? std::nullopt
                                               : times_.at(text.substr(0, wrapping.own), wrapping);
  if (moment && (!written_ || moment->dating == written_->dating)) written_ = moment;
  const bool is_stamped = written_ && (stands_alone || !wrapping.stamp.empty());
  out_.begin_line(is_stamped ? std::optional(written_->ns) : std::nullopt);
  if (stands_alone) return parser_->take(text);
  if (wrapping.is_cell && text.size() > wrapping.own && text.ends_with('"')) text.remove_suffix(1);
  return parser_->take(text.substr(wrapping.own));
}

Result<ToldPauses> PauseScan::finish() {
  if (problem_) return *problem_;
  if (parser_->unfinished()) cut_off();
  const Result<std::string> form = parser_->finish();
  if (!form) return form.problems();
  const bool is_dated = written_ && written_->dating == Dating::dated;
  Result<ToldPauses> told = out_.take(is_dated ? times_.since_1970() : std::nullopt);
  if (told) told.value().form = form.value().empty() ? name_of(format_) : form.value();
  return told;
}

PauseLog log_of_host(std::vector<ToldPauses> files, Duration threshold) {
  std::string form;
  for (const ToldPauses& file : files) {
    if (form.empty() || !file.empty()) form = file.form;
  }
  PauseLog log = put_together(std::move(files), threshold);
  log.format = form.empty() ? name_of(Format::pause_table) : form;
  return log;
}

std::optional<std::int64_t> stopped_for(std::string_view line) {
  static constexpr std::string_view kStopped =
      "Total time for which application threads were stopped: ";
  const auto at = line.find(kStopped);
  if (at == std::string_view::npos) return std::nullopt;
  line.remove_prefix(at + kStopped.size());
  const std::string_view number = take_local_decimal(line);
  // A number without its point has lost bytes.
  if (number.find_first_of(".,") == std::string_view::npos) return std::nullopt;
  const Decimal length = read_local_decimal(number, kSeconds);
  if (length.status != DecimalStatus::good || !line.starts_with(" seconds")) return std::nullopt;
  return length.ns;
}

Result<PauseLog> read_pauses(const std::vector<std::string>& paths, const PauseOptions& options) {
  FLATLINE_CHECK(!paths.empty(), "a file to read");
  std::vector<ToldPauses> files;
  for (const std::string& path : paths) {
    Result<Opened> opened = open_trace(path);
    if (!opened) return opened.problems();
    // A log that has just been rotated.
    if (paths.size() > 1 && opened.value().is_empty) continue;
    const Format format = opened.value().format;
    if (!is_pause_log(format) && !is_any_text(format))
      return problem_at_next(opened.value().lines, "this is no log of pauses",
                             "a garbage collection or histogram log");
    if (format == Format::histogram_log) {
      if (paths.size() > 1)
        return problem_at_next(opened.value().lines, "one of several files is a log of histograms",
                               "one at a time");
      if (const auto skipped = skip_to_form(opened.value()); !skipped) return skipped.problems();
      Result<PauseLog> log = read_histogram_log(std::move(opened.value().lines), options);
      if (!log) return log;
      if (auto problem = too_little(log.value(), options.fewest)) {
        problem->file = path;
        return *std::move(problem);
      }
      return log;
    }
    Result<ToldPauses> read = read_log_or_table(std::move(opened).value());
    if (!read) return read.problems();
    files.push_back(std::move(read).value());
  }
  PauseLog log = log_of_host(std::move(files), options.threshold);
  if (std::optional<Problem> problem = too_little(log, options.fewest)) {
    problem->file = paths.front();
    return *std::move(problem);
  }
  return log;
}

Result<std::vector<std::vector<std::size_t>>> files_by_host(const std::vector<std::string>& paths) {
  std::vector<std::vector<std::size_t>> out;
  for (const std::vector<std::size_t>& places : rotated_together(paths)) {
    std::vector<std::size_t> parts;
    for (const std::size_t place : places) {
      const Result<Opened> opened = open_trace(paths[place]);
      if (!opened) return opened.problems();
      const Format format = opened.value().format;
      // A log that has just been rotated holds nothing yet.
      const bool joins =
          opened.value().is_empty || (is_pause_log(format) && format != Format::histogram_log);
      if (joins && places.size() > 1) {
        parts.push_back(place);
      } else {
        out.push_back({place});
      }
    }
    if (!parts.empty()) out.push_back(std::move(parts));
  }
  std::sort(out.begin(), out.end());
  return out;
}

}  // namespace flatline::trace
