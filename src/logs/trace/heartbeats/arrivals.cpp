#include "trace/heartbeats/arrivals.hpp"

#include <algorithm>

#include "flatline/base/check.hpp"
#include "trace/forms.hpp"
#include "trace/heartbeats/heartbeat_rows.hpp"
#include "trace/heartbeats/leases.hpp"
#include "trace/heartbeats/packets.hpp"
#include "trace/heartbeats/source.hpp"

namespace flatline::trace {
namespace {

// All formats but rows of fields have one layout only.
std::optional<Problem> refuse_options(const LineReader& lines, const ArrivalOptions& options,
                                      Format format) {
  const std::string* given = nullptr;
  for (const std::string* option : {&options.column, &options.unit, &options.seq_column,
                                    &options.send_column, &options.round_trips}) {
    if (given == nullptr && !option->empty()) given = option;
  }
  if (given == nullptr) return std::nullopt;
  return lines.problem("",
                       "a column or unit is named (\"" + *given + "\"), but this is " +
                           std::string(form_of(format).name) + ", whose columns are known",
                       "no options for columns and units");
}

Result<std::unique_ptr<Source>> open_fields_as(LineReader lines, Format format,
                                               const ArrivalOptions& options) {
  std::unique_ptr<FieldRows> rows;
  if (format == Format::table) {
    Result<RowReader> table = RowReader::open(std::move(lines), "arrivals");
    if (!table) return table.problems();
    rows = std::make_unique<RowReader>(std::move(table).value());
  } else {
    Result<std::unique_ptr<FieldRows>> log = format == Format::log
                                                 ? open_log_lines(std::move(lines))
                                                 : open_json_lines(std::move(lines));
    if (!log) return log.problems();
    rows = std::move(log).value();
    if (const std::string doubt = rows->syntax_doubt(); !doubt.empty())
      return file_problem(rows->lines().path(), "no row is left. " + doubt, "");
  }
  Result<std::unique_ptr<FieldRows>> chosen =
      heartbeats_among(std::move(rows), format != Format::table);
  if (!chosen) return chosen.problems();
  return open_rows(std::move(chosen).value(), format, options);
}

// Says what a file is where its rows make no sense, if that is known.
Result<std::unique_ptr<Source>> open_fields(LineReader lines, Format format,
                                            const ArrivalOptions& options) {
  const auto foreign = foreign_form(lines.ahead());
  Problem known = lines.problem("", "");
  Result<std::unique_ptr<Source>> out = open_fields_as(std::move(lines), format, options);
  if (!foreign || names_columns(options) || (out && !foreign->is_sure)) return out;
  known.message = "this is " + std::string(foreign->name) + ", which is not read";
  known.expected = foreign->instead;
  return known;
}

Result<std::unique_ptr<Source>> open_by_format(Opened opened, const ArrivalOptions& options,
                                               bool keeps) {
  if (const auto skipped = skip_to_form(opened); !skipped) return skipped.problems();
  Format format = opened.format;
  if (format == Format::alarm_table && !options.round_trips.empty()) format = Format::table;
  const bool columns = !options.column.empty() || !options.send_column.empty();
  if (((held_by(format) == Kind::round_trips || format == Format::pause_table ||
        format == Format::alarm_table) &&
       columns) ||
      (format == Format::log && names_columns(options)))
    format = Format::table;
  if (format == Format::table || format == Format::log || format == Format::json_lines)
    return open_fields(std::move(opened.lines), format, options);
  if (held_by(format) == Kind::alarms) {
    return problem_at_next(opened.lines,
                           "this is " + std::string(form_of(format).name) +
                               ", which tells of nodes that were called dead",
                           "\"flatline inspect\" or \"flatline tune\" to read it");
  }
  if (held_by(format) == Kind::round_trips || is_pause_log(format)) {
    return problem_at_next(
        opened.lines,
        "this is " + std::string(form_of(format).name) + ", which holds no arrivals of heartbeats",
        format == Format::matrix ? "for a table the column of arrivals as an option; a matrix is "
                                   "read by \"flatline fit\" alone"
                                 : "\"flatline fit\" to read it");
  }
  if (std::optional<Problem> problem = refuse_options(opened.lines, options, format))
    return *std::move(problem);
  if (!options.target.empty() && !form_of(format).has_targets) {
    return opened.lines.problem("",
                                "a target is named (\"" + options.target + "\"), but this is " +
                                    std::string(form_of(format).name) + ", which has one sender",
                                "no target");
  }
  switch (format) {
    case Format::ping:
    case Format::ping_windows:
    case Format::ping_powershell:
    case Format::fping:
    case Format::mtr:
      return open_echoes(std::move(opened.lines), format, options.target, keeps);
    case Format::leases:
      return open_leases(std::move(opened.lines), options.target);
    case Format::tcpdump:
      return open_tcpdump(std::move(opened.lines), options.target);
    case Format::pcap:
    case Format::pcapng:
      return open_capture(opened.lines.path(), format, options.target);
    case Format::ping_summary:
      return refuse_ping_summary(std::move(opened.lines));
    default:
      return open_recording(std::move(opened.lines));
  }
}

}  // namespace

bool names_columns(const ArrivalOptions& options) {
  return !options.column.empty() || !options.seq_column.empty() || !options.send_column.empty();
}

Result<std::unique_ptr<Source>> open_source(Opened opened, const ArrivalOptions& options,
                                            bool keeps) {
  LineReader lines = opened.lines.shared();
  Result<std::unique_ptr<Source>> source = open_by_format(std::move(opened), options, keeps);
  if (source) source.value()->check_encoding_of(std::move(lines));
  return source;
}

void Source::doubt_encoding() {
  const std::string doubt = text_ ? text_->encoding_doubt() : "";
  if (!doubt.empty()) facts_.doubts.push_back({doubt, true, true});
  text_.reset();
}

void add_repair(std::vector<Repair>& repairs, std::string_view what, std::int64_t line) {
  const auto same = std::find_if(repairs.begin(), repairs.end(),
                                 [&](const Repair& repair) { return repair.what == what; });
  if (same != repairs.end()) {
    ++same->count;
  } else {
    repairs.push_back({std::string(what), 1, line});
  }
}

struct ArrivalReader::State {
  explicit State(std::unique_ptr<Source> from) : source(std::move(from)) {}

  std::unique_ptr<Source> source;
  std::int64_t line = 0;
  bool failed = false;
};

ArrivalReader::ArrivalReader(std::unique_ptr<State> state) : x_(std::move(state)) {}
ArrivalReader::ArrivalReader(ArrivalReader&&) noexcept = default;
ArrivalReader& ArrivalReader::operator=(ArrivalReader&&) noexcept = default;
ArrivalReader::~ArrivalReader() = default;

Result<ArrivalReader> ArrivalReader::open(const std::string& path, const ArrivalOptions& options) {
  Result<Opened> opened = open_trace(path, !names_columns(options));
  if (!opened) return opened.problems();
  Result<std::unique_ptr<Source>> source = open_source(std::move(opened).value(), options);
  if (!source) return source.problems();
  return ArrivalReader(std::make_unique<State>(std::move(source).value()));
}

Result<ArrivalReader> ArrivalReader::follow(const std::string& name, Feed& feed, Format format,
                                            const ArrivalOptions& options) {
  const auto source_of = [&]() -> Result<std::unique_ptr<Source>> {
    if (format == Format::pcap || format == Format::pcapng)
      return open_capture(name, ByteReader::of(feed), format, options.target);
    Result<Opened> opened = open_trace(LineReader::of(name, feed), !names_columns(options));
    if (!opened) return opened.problems();
    return open_source(std::move(opened).value(), options);
  };
  Result<std::unique_ptr<Source>> source = source_of();
  if (!source) return source.problems();
  source.value()->report_damage();
  return ArrivalReader(std::make_unique<State>(std::move(source).value()));
}

void ArrivalReader::report_damage() {
  x_->source->report_damage();
}

bool ArrivalReader::pass_over_problem() {
  x_->failed = !x_->source->can_go_on();
  return !x_->failed;
}

Result<std::optional<Arrival>> ArrivalReader::next() {
  FLATLINE_CHECK(!x_->failed, "next() after a failure");
  Result<std::optional<Arrival>> arrival = x_->source->next();
  x_->failed = !arrival;
  if (arrival && arrival.value()) x_->line = x_->source->line();
  return arrival;
}

const TraceFacts& ArrivalReader::facts() const {
  return x_->source->facts();
}

std::int64_t ArrivalReader::line() const {
  return x_->line;
}

TraceFacts ArrivalReader::facts_of(std::size_t sender) const {
  return x_->source->facts_of(sender);
}

const std::vector<std::string>& ArrivalReader::senders() const {
  return x_->source->senders();
}

}  // namespace flatline::trace
