// Turns the rows of a table or a log into heartbeat arrivals. Each row passes three steps:
// read_row() parses its cells, next_without_strays() drops outlying times, and next_arrival()
// corrects steps of the clock and assigns a sequence number. Repairs and warnings go into `facts_`.

#include "trace/heartbeats/row_arrivals.hpp"

#include <algorithm>
#include <utility>

namespace flatline::trace {
namespace {

constexpr std::int64_t kMinuteNs = 60'000'000'000;
constexpr std::int64_t kHour = 60 * kMinuteNs;

}  // namespace

RowArrivals::RowArrivals(std::unique_ptr<FieldRows> rows, RowLayout layout, Format format,
                         const ArrivalOptions& options)
    : rows_(std::move(rows)),
      layout_(std::move(layout)),
      outcomes_(outcomes_of(*rows_, layout_)),
      target_(options.target),
      whole_(options.whole_nanoseconds) {
  facts_.format = format;
  facts_.guessed_form = rows_->guess().form + layout_.on_round_trips;
  facts_.round_trip = !layout_.round_trips.empty();
  if (facts_.round_trip) facts_.clocks = Clocks::one;
  const bool has_all_rows = !layout_.sent && format != Format::log;
  facts_.of_probes = has_all_rows && shows_failures(*rows_, outcomes_, layout_);
  // The first failure may come behind the sample.
  if (facts_.round_trip || (has_all_rows && !outcomes_.empty())) probes_.emplace(*rows_, layout_);
  if (probes_ && format != Format::log)
    rows_->keep_failures(std::max(layout_.sender, layout_.receiver));
  facts_.numbered_by_rows = (layout_.sent || probes_) && !layout_.seq;
  facts_.newest_first = layout_.newest_first;
  if (layout_.sender) senders_.clear();
  add_state();
}

Result<std::int64_t> RowArrivals::time_of(Row row, const TimeField& field, StampClock& clock) {
  is_local_ = false;
  if (!field.is_stamp) {
    NumberRoom room;
    const std::string_view text = row[field.column.index];
    return read_plain_time(*rows_, text, plain_number(text, field.style, room), field.column,
                           whole_);
  }
  const Result<RowInstant> read = read_instant(*rows_, row, field, clock);
  if (!read) return read.problems();
  const Stamp& stamp = read.value().stamp;
  if (stamp.step_ns >= kMinuteNs && !layout_.allows_minutes) {
    return rows_->problem(
        field.column.index,
        "the times are in whole minutes, which is too coarse for these heartbeats",
        "times with seconds, better with a part of them");
  }
  step_ns_ = stamp.step_ns;
  is_local_ = !stamp.has_zone && (stamp.has_date || stamp.cycle_ns > kHour);
  return read.value().ns;
}

Result<std::optional<std::int64_t>> RowArrivals::number_of(Row row) {
  if (!layout_.seq) return std::optional<std::int64_t>();
  const std::string_view field = row[layout_.seq->column];
  const std::optional<std::int64_t> number = read_whole(field, layout_.seq->style);
  if (!number && (layout_.seq->by_option || !is_missing(field))) {
    return rows_->problem(layout_.seq->column, "\"" + shown(field) + "\" is not a sequence number",
                          "a whole number from 0 on");
  }
  return number;
}

// Whether the last line, which has no end, lacks some of its characters.
bool RowArrivals::looks_cut(Row row) const {
  if (rows_->lines().ended() || rows_read_ == 0) return false;
  if (layout_.at.is_stamp && row[layout_.at.column.index].size() < shortest_time_) return true;
  if (layout_.seq && row[layout_.seq->column].size() < last_number_length_) return true;
  if (!layout_.sender || !target_.empty()) return false;
  return !names_.knows(names_.called(layout_.pair_in(row)));
}

// Counts the row if it says that its heartbeat failed.
bool RowArrivals::note_failure(Row row) {
  auto failed_at = rows_->failure_text();
  if (!failed_at) failed_at = failed_column(outcomes_, round_trip_, row);
  if (!failed_at) return false;
  if (!names_.is_wanted(layout_.pair_in(row))) return false;
  if (failed_++ == 0) {
    first_failure_ = rows_->name_of(*failed_at) + " is \"" + shown(row[*failed_at]) +
                     "\" in line " + std::to_string(rows_->line());
  }
  return true;
}

Result<RawRow> RowArrivals::raw_of(Row row, bool failed) {
  RawRow out;
  out.line = rows_->line();
  out.has_end = rows_->lines().ended();
  const Result<std::optional<std::int64_t>> number = number_of(row);
  if (!number) return number.problems();
  out.number = number.value();
  if (layout_.sent) {
    const Result<std::int64_t> sent = time_of(row, *layout_.sent, sent_clock_);
    if (!sent) return sent.problems();
    out.sent_ns = sent.value();
    out.sent_is_local = is_local_;
    if (is_missing(row[layout_.at.column.index])) return out;
  }
  if (failed) return out;
  if (round_trip_ != nullptr) {
    const Result<std::int64_t> ns = round_trip_->read(*rows_, row);
    if (!ns) return ns.problems();
    out.round_trip_ns = ns.value();
  }
  const Result<std::int64_t> at = time_of(row, layout_.at, clock_);
  if (!at) return at.problems();
  out.at_ns = at.value();
  out.is_local = is_local_;
  shortest_time_ = std::min(shortest_time_, row[layout_.at.column.index].size());
  if (layout_.seq) last_number_length_ = row[layout_.seq->column].size();
  return out;
}

// The next row. One with several round trips comes once for each, with the name of its column.
Result<RowArrivals::Row> RowArrivals::next_cells() {
  const std::vector<RoundTripField>& all = layout_.round_trips;
  if (cells_.empty() || round_trip_ == &all.back()) {
    Result<Row> row = rows_->next_row();
    round_trip_ = all.empty() ? nullptr : all.data();
    cells_.clear();
    if (all.size() < 2 || !row || row.value().empty()) return row;
    cells_.assign(row.value().begin(), row.value().end());
    cells_.emplace_back();
  } else {
    ++round_trip_;
  }
  target_name_ = rows_->name_of(round_trip_->length.column);
  cells_.back() = target_name_;
  return Row(cells_);
}

// A caller that follows a growing file passes over damaged rows by itself.
bool RowArrivals::leaves_out(const Problems& problems) {
  return leaves_out_damage_ && !whole_ && damaged_.admit(*rows_, problems.front());
}

Result<std::optional<RawRow>> RowArrivals::read_row() {
  while (true) {
    const std::int64_t line_before = rows_->line();
    const Result<Row> row = next_cells();
    facts_.left_out = rows_->left_out() + damaged_.count();
    facts_.other_words = rows_->other_words();
    if (const std::int64_t header = rows_->header_above(); header > 0) {
      repaired("repeated header", header);
      ++facts_.headers_again;
    }
    if (row && row.value().empty()) return std::optional<RawRow>();
    // A damaged gzip stream has no last line of its own.
    const bool may_be_cut = rows_read_ > 0 && !rows_->lines().ended() && !rows_->lines().failed();
    if (!row && !may_be_cut) {
      // An open quote takes the next lines with it.
      if (rows_->line() > line_before + 1 || !leaves_out(row.problems()))
        return damaged_.refusal(row.problems());
      continue;
    }
    if (row && !looks_cut(row.value())) {
      // In a table, a failed row stays as a lost heartbeat.
      const bool failed = note_failure(row.value());
      if (failed && !layout_.sent && !probes_) continue;
      const std::optional<std::size_t> sender = names_.sender_of(row.value());
      if (!sender) continue;
      if (auto problem = names_.heard_by_others(*sender)) return *std::move(problem);
      // Without dates, the next sender of a sorted table would begin on the next day.
      if (layout_.is_sorted && !layout_.has_dates && *sender >= states_.size()) clock_ = {};
      Result<RawRow> raw = raw_of(row.value(), failed);
      if (raw) {
        raw.value().sender = *sender;
        doubt_late_sender(raw.value());
        if (!failed) unused_losses_.add(row.value());
        if (raw.value().round_trip_ns) other_results_.add(outcomes_, row.value());
        if ((!failed || layout_.sent) && rows_read_++ == 0)
          facts_.guess = names_.guess_shown_by(row.value(), is_guess());
        return std::optional<RawRow>(raw.value());
      }
      if (!may_be_cut && leaves_out(raw.problems())) continue;
      if (!may_be_cut) return damaged_.refusal(raw.problems());
    }
    repaired("last line cut off", rows_->line());
    return std::optional<RawRow>();
  }
}

// Reads all rows of a file that has the newest first.
std::optional<Problem> RowArrivals::read_all() {
  constexpr std::size_t kMostRows = 5'000'000;
  all_read_ = true;
  while (true) {
    const Result<std::optional<RawRow>> row = read_row();
    if (!row) return row.problems().front();
    if (!row.value()) return std::nullopt;
    if (newest_first_.size() == kMostRows) {
      return rows_->problem(
          std::nullopt,
          "the newest row stands first, and there are more than " + std::to_string(kMostRows),
          "the oldest first, as tac or sort write them");
    }
    newest_first_.push_back(*row.value());
  }
}

Result<std::optional<RawRow>> RowArrivals::next_row() {
  if (!layout_.newest_first) return read_row();
  if (!all_read_) {
    if (std::optional<Problem> problem = read_all()) return *std::move(problem);
  }
  if (newest_first_.empty()) return std::optional<RawRow>();
  const RawRow row = newest_first_.back();
  newest_first_.pop_back();
  return std::optional<RawRow>(row);
}

// Skips rows with outlying times. A host without a clock dates its first lines 1970, and a damaged
// timestamp may have any value.
Result<std::optional<RawRow>> RowArrivals::next_without_strays() {
  constexpr std::int64_t kMonth = hours(31 * 24).ns, kMostStrays = 50;
  for (std::int64_t strays = 0;; ++strays) {
    Result<std::optional<RawRow>> read = ahead_ ? std::exchange(ahead_, std::nullopt) : next_row();
    std::optional<std::int64_t>& usual = layout_.usual_ns;
    if (!read || !read.value() || !usual) return read;
    const std::int64_t ns = read.value()->at_ns.value_or(*usual);
    bool is_stray = ns < *usual - kMonth && strays < kMostStrays;
    if (ns > *usual + kMonth) {
      Result<std::optional<RawRow>> next = next_row();
      if (!next) return next;
      ahead_ = next.value();
      is_stray = !ahead_ || std::abs(ahead_->at_ns.value_or(ns) - ns) > kMonth;
    }
    if (!is_stray) {
      usual = ns;
      return read;
    }
    doubts_.add_stray(read.value()->line);
  }
}

// Summer time moves local timestamps by an hour, at a full hour, while the numbers continue.
void RowArrivals::follow_summer_time(const RawRow& raw, Sender& sender) {
  if (!raw.is_local || !sender.first_ns) return;
  const std::int64_t ns = *raw.at_ns + sender.shift_ns;
  const std::int64_t due = raw.number ? sender.numbers.due_after_ns(*raw.number) : 0;
  for (const std::int64_t shift : {-kHour, kHour}) {
    if ((ns + shift) / kHour <= sender.last_ns / kHour) continue;
    if (std::abs(ns + shift - sender.last_ns - due) > kMinuteNs + due / 100) continue;
    if (due > 0) {
      repaired(shift < 0 ? "clock set forward by an hour, as for summer time"
                         : "clock set back by an hour",
               line_);
      sender.former_shift_ns = sender.shift_ns;
      sender.shift_ns += shift;
    } else if (shift < 0 && sender.last_ns - sender.before_last_ns < kHour / 2 &&
               !std::exchange(doubts_hour_, true)) {
      std::string note = "the silence of an hour before line " + std::to_string(line_);
      note += " may be the change to summer time; stamps with a zone would tell";
      facts_.notes.push_back(std::move(note));
    }
    return;
  }
}

// Corrects a time so that it does not precede the sender's last one, or says why that fails.
std::optional<Problem> RowArrivals::settle_time(std::int64_t& ns, Sender& sender) {
  const std::size_t column = layout_.at.column.index;
  ns += sender.shift_ns;
  if (!sender.first_ns) {
    sender.first_ns = sender.before_last_ns = sender.last_ns = ns;
    return std::nullopt;
  }
  if (ns < sender.last_ns && layout_.at.is_stamp) {
    const std::int64_t back = sender.last_ns - ns;
    if (back <= kLargestStepBack.ns) {
      repaired("time stepped back", line_);
      ns = sender.last_ns;
    } else if (back <= kHour && back > kHour - kHour / 60) {
      repaired("clock set back by an hour", line_);
      sender.former_shift_ns = sender.shift_ns;
      sender.shift_ns += kHour;
      ns += kHour;
    }
  }
  if (ns < sender.last_ns) {
    // A caller may continue after this error. One row dated far ahead must not make it lose all
    // later rows.
    if (ns >= sender.before_last_ns && sender.last_ns - kHour > ns) sender.last_ns = ns;
    if (const std::int64_t header = rows_->header_above(); header > 0) {
      return rows_->problem(column,
                            "time goes backwards: the header stands again at line " +
                                std::to_string(header) + ", where a second file seems to begin",
                            "one file for each");
    }
    return rows_->problem(
        column, "time goes backwards",
        layout_.at.is_stamp
            ? "the heartbeats of each sender in the order of their receipt" +
                  (layout_.sender_hint.empty() ? "" : "; if " + layout_.sender_hint)
            : "no time before the one of the row above, by the receiver's monotonic clock" +
                  list_hint(*rows_));
  }
  // Unsigned: from the most negative to the largest time is more than 63 bits.
  const std::uint64_t span =
      static_cast<std::uint64_t>(ns) - static_cast<std::uint64_t>(*sender.first_ns);
  if (span > static_cast<std::uint64_t>(kLongestTime.ns)) {
    return rows_->problem(column, "this is more than 36 years after the first arrival",
                          "times in " + std::string(name_of(layout_.at.column.unit)));
  }
  sender.before_last_ns = std::exchange(sender.last_ns, ns);
  return std::nullopt;
}

// The first number of a sender whose first rows have none, counted back from the first one given.
std::int64_t RowArrivals::first_number(std::size_t sender) const {
  std::int64_t before = 0;
  for (const std::vector<std::string>& row : rows_->sample()) {
    if (layout_.newest_first || layout_.round_trips.size() > 1) break;
    if (layout_.sender && names_.called(layout_.pair_in(row)) != senders_[sender]) continue;
    const auto number = read_whole(row[layout_.seq->column], layout_.seq->style);
    if (number) return std::max<std::int64_t>(*number - before, 0);
    ++before;
  }
  return 0;
}

std::optional<Problem> RowArrivals::finish() {
  ended_ = true;
  if (facts_.lost_rows > 0) facts_.sent_total = highest_ + 1;
  if (probes_) {
    facts_.of_probes = facts_.of_probes || failed_ > 0;
    probes_->write_totals(0, facts_);
  }
  if (layout_.seq && layout_.seq->may_count_rows && counts_rows_) facts_.numbered_by_rows = true;
  if (layout_.at.is_stamp) facts_.since_1970 = clock_.since_1970();
  if (failed_ > 0 && rows_read_ == 0) {
    return rows_->header_problem(std::nullopt, "all heartbeats failed: " + first_failure_,
                                 "some that arrived, or the file without that field");
  }
  if (failed_ > 0) {
    facts_.notes.push_back(std::string("heartbeats that failed ") +
                           (probes_ ? "count as lost (" : "are not counted as arrivals (") +
                           std::to_string(failed_) + "): " + first_failure_);
  }
  if (!target_.empty() && rows_read_ == 0) return names_.no_target();
  if (rows_read_ == 0)
    return rows_->problem(std::nullopt, "no row has the time of an arrival",
                          "a row for each heartbeat");
  facts_.doubts = doubts_.finish(passed(), step_ns_);
  if (probes_) probes_->finish(senders_, facts_.doubts);
  for (const std::string& doubt : {other_results_.doubt(), unused_losses_.doubt()}) {
    if (!doubt.empty()) facts_.doubts.push_back({doubt, true});
  }
  if (damaged_.count() > 0) facts_.doubts.push_back({damaged_.doubt(), false, true});
  if (is_guess() || facts_.round_trip || (rows_->width() > 1 && !layout_.sender && !layout_.sent))
    doubts_.judge_guess(passed(), step_ns_, layout_.seq.has_value(), facts_.doubts);
  for (const std::string& doubt : {rows_->guess().doubt, layout_.doubt, rows_->syntax_doubt()}) {
    if (!doubt.empty()) facts_.doubts.push_back({doubt, true, true});
  }
  return std::nullopt;
}

void RowArrivals::number(const RawRow& raw, std::int64_t ns, Arrival& arrival) {
  Sender& sender = states_[raw.sender];
  std::int64_t missing = 0;
  if (layout_.seq) {
    const bool has_begun = sender.numbers.has_begun();
    const std::int64_t due = has_begun    ? sender.numbers.next_number()
                             : raw.number ? 0
                                          : first_number(raw.sender);
    const std::int64_t written = raw.number.value_or(due);
    counts_rows_ = counts_rows_ && (written == row_ || written == row_ + 1);
    const Numbering::Numbered taken = sender.numbers.take(written, ns);
    if (taken.restarted) repaired("numbers begin again: the sender was restarted", line_);
    if (has_begun && !taken.restarted && written > due) missing = written - due;
    arrival.seq = taken.seq;
    arrival.skipped = sender.numbers.skipped();
  } else if (layout_.sent || probes_) {
    arrival.seq = probes_ ? probes_->rows_of(raw.sender) : row_;
  }
  if (probes_) probes_->count(arrival);
  ++row_;
  highest_ = std::max(highest_, arrival.seq.value_or(0));
  if (!raw.at_ns) return;
  if (probes_) settled_ = failed_;
  if (sender.arrivals++ > 0) doubts_.add_gap(ns - sender.before_last_ns, missing, passed());
  if (layout_.at.is_stamp && !layout_.has_dates && !layout_.sender && layout_.doubt.empty() &&
      !layout_.sender_hint.empty() && ns - sender.before_last_ns > 2 * kHour)
    layout_.doubt = "The time of day leaps in line " + std::to_string(line_) + ". If " +
                    layout_.sender_hint + ".";
  doubts_.add_arrival(line_, passed());
}

Result<std::optional<Arrival>> RowArrivals::next_arrival() {
  while (true) {
    if (const auto ready = probes_ ? probes_->take() : std::nullopt) {
      line_ = ready->line;
      return std::optional(ready->arrival);
    }
    if (ended_) return std::optional<Arrival>();
    const Result<std::optional<RawRow>> read = next_without_strays();
    if (!read) return read.problems();
    if (!read.value()) {
      if (auto problem = finish()) return *std::move(problem);
      continue;
    }
    const RawRow& raw = *read.value();
    line_ = raw.line;
    while (states_.size() <= raw.sender) add_state();
    Sender& sender = states_[raw.sender];
    Arrival arrival;
    arrival.sender = raw.sender;
    if (raw.sent_ns) arrival.sent = LocalInstant{*raw.sent_ns};
    std::int64_t ns = raw.at_ns.value_or(sender.last_ns);
    if (raw.at_ns) {
      follow_summer_time(raw, sender);
      if (std::optional<Problem> problem = settle_time(ns, sender)) {
        if (raw.has_end) return *std::move(problem);
        repaired("last line cut off", line_);
        if (auto last = finish()) return *std::move(last);
        continue;
      }
    }
    if (raw.sent_is_local) {
      // The heartbeat may have been sent before the clocks changed.
      const std::int64_t now = *raw.sent_ns + sender.shift_ns;
      const std::int64_t former = *raw.sent_ns + sender.former_shift_ns;
      arrival.sent = LocalInstant{std::abs(ns - former) < std::abs(ns - now) ? former : now};
    }
    number(raw, ns, arrival);
    if (!raw.at_ns) {
      ++facts_.lost_rows;
      continue;
    }
    arrival.at = LocalInstant{ns};
    if (!probes_) return std::optional<Arrival>(arrival);
    probes_->add({arrival, line_}, raw.round_trip_ns);
  }
}

Result<std::unique_ptr<Source>> open_rows(std::unique_ptr<FieldRows> rows, Format format,
                                          const ArrivalOptions& options) {
  Result<RowLayout> layout = layout_of(*rows, options, format == Format::log);
  if (!layout) return layout.problems();
  if (!options.target.empty() && !layout.value().sender) {
    Problem problem = rows->problem(std::nullopt,
                                    "a target is named (\"" + shown(options.target) + "\"), but " +
                                        std::string(name_of(format)) + " must say who sent what",
                                    "no target, or a column of senders");
    problem.line = 0;
    return problem;
  }
  return std::unique_ptr<Source>(
      std::make_unique<RowArrivals>(std::move(rows), std::move(layout).value(), format, options));
}

// The sample does not show that whole days of clock times are sorted by sender.
void RowArrivals::doubt_late_sender(const RawRow& raw) {
  if (layout_.has_dates || layout_.is_sorted || !layout_.at.is_stamp || !raw.at_ns) return;
  if (!first_ns_) first_ns_ = raw.at_ns;
  if (raw.sender >= states_.size() && *raw.at_ns - *first_ns_ >= hours(23).ns &&
      layout_.doubt.empty())
    layout_.doubt = "The times have no dates, and a sender begins a day late (line " +
                    std::to_string(raw.line) +
                    "). If the rows are sorted by sender, sort them by time.";
}

}  // namespace flatline::trace
