// Recognises tables of outages or node states, and hands each to its reader of alarms.

#include <algorithm>
#include <utility>

#include "trace/alarms/alarm_rows.hpp"
#include "trace/table/json_lines.hpp"

namespace flatline::trace {
namespace {

std::optional<Problem> read_table_of_alarms(LineReader lines, Format format, StampClock& clock,
                                            SignsRead& out) {
  const bool are_objects = format == Format::json_lines;
  std::unique_ptr<FieldRows> rows;
  if (are_objects) {
    rows = open_json_lines(std::move(lines));
  } else {
    // A header alone is a table without outages.
    if (shape_of(rows_ahead(lines, std::size_t{1} << 16)).first_row == 0) return std::nullopt;
    Result<RowReader> table = RowReader::open(std::move(lines), "outages");
    if (!table) return table.problems().front();
    table.value().allow_ragged_rows();
    rows = std::make_unique<RowReader>(std::move(table).value());
  }
  const Columns all(*rows);
  if (const auto columns = alarm_columns(all, are_objects)) {
    std::optional<Problem> problem = read_alarm_rows(*rows, *columns, clock, out);
    if (const std::string doubt = rows->syntax_doubt(); !doubt.empty())
      out.log.doubts.push_back({doubt, true, true});
    return problem;
  }
  if (has_state_columns(all)) return read_state_columns(*rows, all, clock, out);
  return rows->header_problem(std::nullopt,
                              "the first rows look like outages, but later ones do not",
                              "columns such as node,down,up or time,node,state");
}

class TableForm : public AlarmForm {
 public:
  explicit TableForm(bool may_be_quiet) : may_be_quiet_(may_be_quiet) {}

  std::optional<Problem> read(LineReader lines, Format format) override {
    AlarmLog& log = out_.log;
    if (files_ == 0) {
      first_ = lines.path();
      log.is_dated = true;
      log.form = format == Format::json_lines ? "JSON objects of outages" : name_of(format);
      if (format == Format::event_rows) log.product = "kubernetes";
    }
    SignsRead read;
    StampClock clock;
    read.signs.in_file(lines.path());
    out_.signs.in_file(lines.path());
    if (auto problem = format == Format::event_rows
                           ? read_event_rows(std::move(lines), read)
                           : read_table_of_alarms(std::move(lines), format, clock, read))
      return problem;
    if (!read.signs.is_empty()) log.is_dated = log.is_dated && clock.since_1970();
    // The first table's signs are moved, to spare the copy of a large table.
    if (files_++ == 0 && clock.since_1970().value_or(0) == 0) {
      out_.signs = std::move(read.signs);
    } else {
      out_.signs.take(read.signs, files_ - 1, clock.since_1970().value_or(0));
    }
    log.left_out += read.log.left_out;
    for (const Repair& remark : read.log.repairs) {
      const auto is_same = [&](const Repair& one) { return one.what == remark.what; };
      if (std::ranges::none_of(log.repairs, is_same)) log.repairs.push_back(remark);
    }
    log.doubts.insert(log.doubts.end(), read.log.doubts.begin(), read.log.doubts.end());
    log.step = std::max(log.step, read.log.step);
    log.tells_ends = log.tells_ends && read.log.tells_ends;
    return out_.signs.overflow();
  }

  Result<SignsRead> finish() override {
    if (out_.log.product.empty() && out_.log.step.ns == 0) out_.signs.watch_polls();
    if (!out_.signs.is_empty()) return std::move(out_);
    if (!out_.log.product.empty()) return no_node_in(first_);
    const std::vector<Repair>& repairs = out_.log.repairs;
    if (may_be_quiet_ && repairs.empty() && out_.log.left_out == 0) return std::move(out_);
    const std::string rows = out_.log.left_out == 0 ? ": the table has no rows" : "";
    return file_problem(
        first_, "no node stands in it" + (repairs.empty() ? rows : ". " + repairs.front().what),
        "a row for each time that a node was down");
  }

 private:
  bool may_be_quiet_;
  std::string first_;
  std::uint32_t files_ = 0;
  SignsRead out_;
};

}  // namespace

std::unique_ptr<AlarmForm> table_form(bool may_be_quiet) {
  return std::make_unique<TableForm>(may_be_quiet);
}

bool is_alarm_table(std::span<const std::string_view> lines) {
  const TableShape shape = shape_of(lines);
  // Blanks as delimiters prove nothing, because they also separate the words of any log.
  if (shape.delimiter == ' ' || shape.width < 2) return false;
  const Columns all(shape);
  return alarm_columns(all, false) || has_state_columns(all);
}

bool are_alarm_objects(const LineReader& lines) {
  return alarm_columns(Columns(*open_json_lines(lines.shared())), true).has_value();
}

}  // namespace flatline::trace
