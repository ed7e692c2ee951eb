#pragma once
// Reads the arrival times of heartbeats from the rows of tables, logs and JSON.

#include "trace/heartbeats/numbering.hpp"
#include "trace/heartbeats/outcomes.hpp"
#include "trace/heartbeats/probes.hpp"
#include "trace/heartbeats/row_doubts.hpp"
#include "trace/heartbeats/row_senders.hpp"
#include "trace/heartbeats/source.hpp"
#include "trace/heartbeats/unread_rows.hpp"
#include "trace/table/layout.hpp"
#include "trace/time/stamps.hpp"

namespace flatline::trace {

/// A row as written.
struct RawRow {
  std::optional<std::int64_t> at_ns, sent_ns, number, round_trip_ns;
  std::size_t sender = 0;
  std::int64_t line = 0;
  bool has_end = true;                           // its line has a line end
  bool is_local = false, sent_is_local = false;  // stamps without a zone
};

class RowArrivals : public Source {
 public:
  RowArrivals(std::unique_ptr<FieldRows> rows, RowLayout layout, Format format,
              const ArrivalOptions& options);

  Result<std::optional<Arrival>> next_arrival() override;
  [[nodiscard]] std::int64_t line() const override { return line_; }
  [[nodiscard]] TraceFacts facts_of(std::size_t sender) const override {
    TraceFacts out = facts_;
    if (probes_) probes_->write_totals(sender, out);
    return out;
  }
  [[nodiscard]] bool can_go_on() const override {
    return !ended_ && !layout_.newest_first && !rows_->lines().failed();
  }
  void report_damage() override { leaves_out_damage_ = false; }

 private:
  void doubt_late_sender(const RawRow& raw);
  using Row = std::span<const std::string_view>;

  struct Sender {
    explicit Sender(bool numbers_may_leap) : numbers(numbers_may_leap) {}

    Numbering numbers;
    std::optional<std::int64_t> first_ns;
    std::int64_t last_ns = 0, before_last_ns = 0, arrivals = 0;
    // After and before the last change of summer time.
    std::int64_t shift_ns = 0, former_shift_ns = 0;
  };

  [[nodiscard]] bool is_guess() const {
    return !rows_->guess().form.empty() || layout_.guesses_sender;
  }
  void add_state() { states_.emplace_back(layout_.seq && layout_.seq->by_option); }
  Result<Row> next_cells();
  Result<std::optional<RawRow>> read_row();
  Result<std::optional<RawRow>> next_row();
  Result<std::optional<RawRow>> next_without_strays();
  [[nodiscard]] RowDoubts::Passed passed() const {
    if (layout_.newest_first) return {};
    const std::int64_t open = failed_ - settled_;
    return {rows_->left_out() + open, rows_->failures().count + open, rows_->other_words().count};
  }
  void number(const RawRow& raw, std::int64_t ns, Arrival& arrival);
  bool note_failure(Row row);
  bool leaves_out(const Problems& problems);
  Result<RawRow> raw_of(Row row, bool failed);
  Result<std::int64_t> time_of(Row row, const TimeField& field, StampClock& clock);
  Result<std::optional<std::int64_t>> number_of(Row row);
  [[nodiscard]] bool looks_cut(Row row) const;
  void follow_summer_time(const RawRow& raw, Sender& sender);
  std::optional<Problem> settle_time(std::int64_t& ns, Sender& sender);
  std::optional<Problem> read_all();
  std::optional<Problem> finish();
  [[nodiscard]] std::int64_t first_number(std::size_t sender) const;

  std::unique_ptr<FieldRows> rows_;
  RowLayout layout_;
  std::vector<OutcomeField> outcomes_;
  std::optional<Probes> probes_;
  const RoundTripField* round_trip_ = nullptr;  // of the last row
  std::vector<std::string_view> cells_;         // the last row, if it has several round trips
  std::int64_t failed_ = 0;
  std::int64_t settled_ = 0;  // failed probes before the last reply, which are losses
  OtherResults other_results_;
  DamagedRows damaged_;
  UnusedLosses unused_losses_{*rows_, layout_};
  std::string first_failure_;  // "status is 503"
  std::string target_, target_name_;
  bool whole_;
  bool leaves_out_damage_ = true;
  RowSenders names_{*rows_, layout_, target_, senders_};
  std::vector<Sender> states_;
  StampClock clock_, sent_clock_;
  std::optional<std::int64_t> first_ns_;
  RowDoubts doubts_;
  std::optional<RawRow> ahead_;  // read ahead to judge the previous row
  std::int64_t step_ns_ = 0;
  std::vector<RawRow> newest_first_;
  bool is_local_ = false;  // the last time read had no zone
  bool doubts_hour_ = false;
  bool all_read_ = false, ended_ = false;
  std::int64_t rows_read_ = 0, row_ = 0, line_ = 0;
  std::int64_t highest_ = -1;  // the highest number, lost heartbeats included
  bool counts_rows_ = true;    // the sequence numbers only count the rows
  std::size_t shortest_time_ = std::string::npos, last_number_length_ = 0;
};

}  // namespace flatline::trace
