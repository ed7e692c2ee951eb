// Lists the file formats that flatline reads, and recognises a file's format by its first lines.

#include "trace/forms.hpp"

#include <algorithm>
#include <array>

#include "base/utf8.hpp"
#include "flatline/base/check.hpp"
#include "trace/alarms/alarm_forms.hpp"
#include "trace/heartbeats/heartbeat_rows.hpp"
#include "trace/heartbeats/leases.hpp"
#include "trace/heartbeats/packets.hpp"
#include "trace/heartbeats/phrase.hpp"
#include "trace/heartbeats/recording_text.hpp"
#include "trace/heartbeats/source.hpp"
#include "trace/pauses/pause_source.hpp"
#include "trace/table/round_trip_columns.hpp"
#include "trace/time/stamps.hpp"

namespace flatline::trace {
namespace {

bool is_recording(std::string_view line) {
  return line.starts_with(kRecordingMark);
}

// Any log has timestamps, so the line must also mention heartbeats.
bool is_heartbeat_line(std::string_view line) {
  return is_log_line(line) && speaks_of_heartbeats(line);
}
bool is_heartbeat_object(std::string_view line) {
  return is_json_line(line) && speaks_of_heartbeats(line);
}

constexpr std::array kForms{
    Form{Format::recording, Kind::heartbeats, "a recording of flatline", is_recording},
    Form{Format::histogram_log, Kind::pauses, "a log of histograms", is_histogram_log},
    Form{Format::ping, Kind::heartbeats, "the output of ping", is_ping, nullptr, true, true},
    Form{Format::ping_windows, Kind::heartbeats, "the output of Windows' ping", is_windows_ping,
         nullptr, true, true},
    Form{Format::ping_powershell, Kind::heartbeats, "the output of PowerShell's Test-Connection",
         is_test_connection, nullptr, true, true},
    Form{Format::fping, Kind::heartbeats, "the output of fping", is_fping, nullptr, true, true},
    Form{Format::mtr, Kind::heartbeats, "the output of mtr", is_mtr_raw, nullptr, true, true},
    Form{Format::ping_summary, Kind::heartbeats, "a summary of pings", is_ping_summary, nullptr,
         true, true},
    Form{Format::gc_unified, Kind::pauses, "a log of JVM unified logging", is_unified},
    Form{Format::gc_hotspot, Kind::pauses, "a garbage collection log of HotSpot", is_hotspot},
    Form{Format::pause_lines, Kind::pauses, "a log that tells of pauses", is_pause_line},
    Form{Format::gc_jrockit, Kind::pauses, "a garbage collection log of JRockit", is_jrockit},
    Form{Format::gc_openj9, Kind::pauses, "a garbage collection log of OpenJ9", is_openj9},
    Form{Format::gc_flight, Kind::pauses, "events of Java's Flight Recorder", is_flight_record},
    Form{Format::pause_table, Kind::pauses, "a table of pauses", nullptr, is_pause_table, true},
    Form{Format::kubernetes, Kind::alarms, "events or nodes of Kubernetes", is_kubernetes},
    Form{Format::kubernetes_yaml, Kind::alarms, "YAML of Kubernetes", is_kubernetes_yaml},
    Form{Format::event_rows, Kind::alarms, "the table of kubectl get events", is_event_row},
    Form{Format::leases, Kind::heartbeats, "lease renewals from Prometheus", is_leases, nullptr,
         true, true},
    Form{Format::samples, Kind::alarms, "an answer of Prometheus", is_samples},
    Form{Format::product_log, Kind::alarms, "a log of a product", nullptr},
    Form{Format::alarm_table, Kind::alarms, "a table of outages", nullptr, is_alarm_table},
    Form{Format::tcpdump, Kind::heartbeats, "the output of tcpdump", is_tcpdump, nullptr, true,
         true},
    Form{Format::json_lines, Kind::heartbeats, "a log of JSON objects", is_heartbeat_object,
         nullptr, true, true},
    Form{Format::log, Kind::heartbeats, "a log of lines with a time", is_heartbeat_line, nullptr,
         true, true},
    Form{Format::pcap, Kind::heartbeats, "a capture of packets (pcap)", nullptr, nullptr, true,
         true},
    Form{Format::pcapng, Kind::heartbeats, "a capture of packets (pcapng)", nullptr, nullptr, true,
         true},
    Form{Format::matrix, Kind::round_trips, "a matrix of round trips", nullptr},
    Form{Format::round_trip_list, Kind::round_trips, "a list of round trips", nullptr},
    Form{Format::table, Kind::heartbeats, "a table", nullptr, nullptr, true, true},
};

// The format that claims most of these lines; in a tie, the first in the list. Foreign lines may
// stand anywhere. Without any claim, the overall shape decides, and the default is a table.
Format recognised(std::span<const std::string_view> lines) {
  std::array<std::size_t, kForms.size()> claimed{};
  for (const std::string_view line : lines) {
    const std::string_view text = trimmed(line);
    if (text.empty()) continue;
    for (std::size_t i = 0; i < kForms.size(); ++i) {
      if (kForms[i].claims != nullptr && kForms[i].claims(text)) {
        ++claimed[i];
        break;
      }
    }
  }
  // One or two lines of a log may resemble any format. Such claims count only for pauses and
  // heartbeats, which do occur among other lines.
  const auto stamped = static_cast<std::size_t>(std::ranges::count_if(
      lines, [](std::string_view line) { return is_log_line(trimmed(line)); }));
  for (std::size_t i = 0; i < kForms.size(); ++i) {
    const bool is_whole_file = kForms[i].kind != Kind::pauses && !is_any_text(kForms[i].format);
    if (is_whole_file && claimed[i] <= 2 && stamped > 2 * claimed[i] + 2) claimed[i] = 0;
  }
  const auto most = std::max_element(claimed.begin(), claimed.end());
  if (*most > 0) return kForms[static_cast<std::size_t>(most - claimed.begin())].format;
  const auto whole = std::ranges::find_if(
      kForms, [&](const Form& form) { return form.fits != nullptr && form.fits(lines); });
  if (whole != kForms.end()) return whole->format;
  // Without other evidence, each line of a log is taken for a heartbeat.
  const auto mostly = [&](bool (*is_one)(std::string_view)) {
    std::size_t texts = 0, found = 0;
    for (const std::string_view line : lines) {
      texts += trimmed(line).empty() ? 0U : 1U;
      found += is_one(trimmed(line)) ? 1U : 0U;
    }
    return found > 0 && found * 2 >= texts;
  };
  // An object, or a list of them, printed over many lines.
  const auto first = std::find_if_not(lines.begin(), lines.end(), is_decoration);
  const bool is_document =
      first != lines.end() && (trimmed(*first) == "[" || trimmed(*first) == "{");
  return is_document || mostly(is_json_line)             ? Format::json_lines
         : mostly(is_log_line) || has_times_above(lines) ? Format::log
                                                         : Format::table;
}

// Whether lines that begin with a time are the rows of a table with a header, or of round trips.
bool is_table_of_times(std::span<const std::string_view> lines) {
  const TableShape shape = shape_of(lines);
  if (shape.first_row == 0) return false;
  if (shape.columns.empty() && (shape.width != 2 || !goes_up_and_down(Columns(shape), 1)))
    return false;
  // No header has a time in it.
  if (std::ranges::any_of(shape.columns,
                          [](const std::string& name) { return find_stamp(name).has_value(); }))
    return false;
  // A last note may be missing, or have tabs of its own.
  if (shape.delimiter == '\t' && shape.header > 0 && rank_of(shape.columns.back(), Meaning::remark))
    return true;
  std::vector<std::string_view> fields;
  for (std::size_t i = shape.first_row; i <= lines.size(); ++i) {
    if (is_decoration(lines[i - 1])) continue;
    split_fields(lines[i - 1], shape.delimiter, shape.comma_seconds, fields);
    if (fields.size() != shape.width && i < lines.size()) return false;
  }
  return shape.width > 1;
}

// Whether the lines are rows of a table whose cells keep the words of ping. A cell with a whole
// line of ping is read as that, unless the user names columns.
bool is_table_of_pings(std::span<const std::string_view> lines, bool names_columns) {
  const TableShape shape = shape_of(lines);
  if (shape.columns.empty() || shape.delimiter == ' ' || !is_table_of_times(lines)) return false;
  const auto is_line = [](const std::string& cell) { return std::ranges::count(cell, '=') > 1; };
  return names_columns || std::ranges::none_of(shape.sample, [&](const auto& row) {
           return std::ranges::any_of(row, is_line);
         });
}

// A matrix has as many rows as columns.
bool is_matrix(std::span<const std::string_view> lines) {
  std::size_t rows = 0, columns = 0;
  for (const std::string_view line : lines) {
    const std::string_view text = trimmed(line);
    if (text.empty() || text.front() == '#') continue;
    if (rows == 0 && !is_matrix_row(line)) return false;
    if (rows++ == 0) columns = static_cast<std::size_t>(std::ranges::count(line, '\t')) + 1;
  }
  return rows > 0 && rows <= columns;
}

}  // namespace

const Form& form_of(Format format) {
  const auto found = std::ranges::find(kForms, format, &Form::format);
  FLATLINE_CHECK(found != kForms.end(), "each format stands in the list");
  return *found;
}

bool is_any_text(Format format) {
  return format == Format::table || format == Format::log || format == Format::json_lines;
}

std::string_view name_of(Format format) {
  return form_of(format).name;
}

Kind held_by(Format format) {
  return form_of(format).kind;
}

bool is_pause_log(Format format) {
  return held_by(format) == Kind::pauses;
}

Result<Opened> open_trace(const std::string& path, bool unwraps) {
  Result<LineReader> opened = LineReader::open(path);
  if (!opened) return opened.problems();
  return open_trace(std::move(opened).value(), unwraps);
}

Result<Opened> open_trace(LineReader lines, bool unwraps) {
  Opened out{std::move(lines), Format::table};
  if (const auto capture = capture_format(out.lines.first_bytes())) {
    out.format = *capture;
    return out;
  }
  if (looks_like_utf16(out.lines.first_bytes()))
    return problem_at_next(out.lines,
                           "every second byte is zero, as in UTF-16 without a byte-order mark",
                           "the file saved as UTF-8");
  if (unwraps) out.lines.unwrap();
  const std::vector<std::string_view> ahead = out.lines.ahead();
  // If the look-ahead is full of blank lines, text may still follow.
  constexpr std::size_t kMostBlankLines = 1000;
  out.is_empty =
      ahead.size() < kMostBlankLines &&
      std::ranges::all_of(
          ahead,
          [](std::string_view line) { return trimmed(line).empty() || is_note_of_journal(line); });
  out.format = recognised(ahead);
  if (out.format == Format::log && is_table_of_times(ahead)) out.format = Format::table;
  if ((out.format == Format::ping || out.format == Format::ping_windows) &&
      is_table_of_pings(ahead, !unwraps))
    out.format = Format::table;
  if (out.format == Format::table && is_matrix(ahead)) out.format = Format::matrix;
  // The header of a table with a column for each node may fill the whole look-ahead.
  constexpr std::size_t kFewLines = 16;
  if (out.format == Format::table && ahead.size() < kFewLines &&
      is_alarm_table(rows_ahead(out.lines, 1)))
    out.format = Format::alarm_table;
  if (out.format != Format::table && out.format != Format::alarm_table) return out;
  const TableShape shape = shape_of(ahead);
  const Columns all(shape);
  if (out.format == Format::alarm_table) {
    if (holds_probes(all)) out.format = Format::table;
  } else if (listed_round_trips(all)) {
    out.format = Format::round_trip_list;
  } else if (has_times_within(ahead, shape)) {
    out.format = Format::log;
  }
  return out;
}

Result<std::int64_t> skip_to_form(Opened& opened) {
  std::int64_t left_out = 0;
  const Form& form = form_of(opened.format);
  // Whole documents may stand on one line.
  if (form.kind == Kind::alarms || form.from_top) return left_out;
  while (true) {
    const Result<std::optional<std::string_view>> line = opened.lines.next();
    if (!line) return line.problems();
    if (!line.value()) return left_out;
    const std::string_view text = trimmed(*line.value());
    if (form.claims != nullptr ? form.claims(text) : !text.empty() && text.front() != '#') break;
    if (form.claims != nullptr && !text.empty()) ++left_out;
  }
  opened.lines.put_back();
  return left_out;
}

Result<Format> format_of(const std::string& path) {
  const Result<Opened> opened = open_trace(path);
  if (!opened) return opened.problems();
  return opened.value().format;
}

Problem problem_at_next(const LineReader& lines, std::string message, std::string expected) {
  Problem problem = lines.problem("", std::move(message), std::move(expected));
  ++problem.line;
  return problem;
}

}  // namespace flatline::trace
