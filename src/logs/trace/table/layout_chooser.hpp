#pragma once
// The state of layout_of(). layout_senders.cpp has the parts that find senders and receivers.

#include "trace/table/columns.hpp"
#include "trace/table/layout.hpp"

namespace flatline::trace {

class LayoutChooser {
 public:
  LayoutChooser(const FieldRows& rows, const ArrivalOptions& options)
      : rows_(rows), options_(options), contents_(rows) {}

  Result<RowLayout> run(bool is_log);

 private:
  [[nodiscard]] std::string_view name(std::size_t column) const { return contents_.name(column); }
  [[nodiscard]] std::optional<std::size_t> arrivals_by_name() const;
  [[nodiscard]] std::optional<std::size_t> arrivals_by_contents() const;
  Result<TimeField> time_field(std::size_t column, const std::string& unit,
                               const char* other) const;
  [[nodiscard]] bool holds_sheet_dates(std::size_t column, NumberStyle style) const;
  Result<std::string> choose_round_trips(std::size_t times, bool is_log);
  void name_unused_columns();
  void choose_sender();
  void guess_named_sender();
  [[nodiscard]] bool sorts_rows(std::size_t column) const;
  void choose_receiver();
  [[nodiscard]] std::string doubt_on_sender() const;
  void choose_number();
  [[nodiscard]] double share_of_ones(std::size_t column, NumberStyle style) const;
  [[nodiscard]] bool is_crowded() const;
  void read_times();
  void name_senders();
  void look_at_order();
  [[nodiscard]] std::vector<std::int64_t> sorted_gaps() const;
  [[nodiscard]] std::optional<Problem> irregular() const;
  [[nodiscard]] bool may_be_sorted_list() const;

  const FieldRows& rows_;
  const ArrivalOptions& options_;
  Columns contents_;
  std::int64_t step_ns_ = 0;  // of the coarsest stamp
  RowLayout out_;
};

}  // namespace flatline::trace
