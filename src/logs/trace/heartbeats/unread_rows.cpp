// Counts the damaged rows of a table and the losses in unused columns, to warn about both.

#include "trace/heartbeats/unread_rows.hpp"

#include "trace/text/vocabulary.hpp"

namespace flatline::trace {
namespace {

const WordList kLossNames("column loss within");
const WordList kSentNames("column probes sent within"), kBackNames("column probes back within");

bool begins_with_digit(std::string_view cell) {
  return !cell.empty() && is_digit(cell.front());
}

}  // namespace

bool DamagedRows::admit(const FieldRows& rows, const Problem& problem) {
  constexpr std::int64_t kFewestRows = 20, kRowsForOneMore = 50;
  // A row with several round trips is read once for each.
  if (count_ > 0 && rows.line() == last_line_) return !rows.lines().failed();
  const std::int64_t known = std::max<std::int64_t>(std::ssize(rows.sample()), rows.line() - 1);
  if (rows.lines().failed()) return false;
  are_too_many_ = known < kFewestRows || count_ > known / kRowsForOneMore;
  if (are_too_many_) return false;
  if (count_++ == 0) first_ = problem;
  last_line_ = rows.line();
  return true;
}

std::string DamagedRows::doubt() const {
  if (count_ == 0) return "";
  return "Damaged rows are left out (" + std::to_string(count_) + ", first in line " +
         std::to_string(first_.line) + ": " + first_.message + "). Each may leave a gap.";
}

UnusedLosses::UnusedLosses(const FieldRows& rows, const RowLayout& layout) {
  for (const RoundTripField& field : layout.unused_trips) candidates_.push_back({field});
  const Columns all(rows);
  for (std::size_t i = 0; i < all.size() && layout.round_trips.empty() && !layout.sent; ++i) {
    if (i != layout.sender && all[i].distinct > 3 && all[i].half(all.count(i, begins_with_digit)))
      marked_.push_back({i, rows.name_of(i)});
  }
  // Sequence numbers show the losses themselves.
  if (layout.sent || (layout.seq && !layout.seq->may_count_rows)) return;
  for (std::size_t i = 0; i < all.size(); ++i) {
    const Contents& found = all[i];
    if (i == layout.at.column.index || found.is_stamp() ||
        !found.half(all.count(i, begins_with_digit)))
      continue;
    const std::string words = column_words(all.name(i));
    if (!loss_ && kLossNames.is_within(words)) loss_ = i;
    // A count of bytes or a running total would change from row to row.
    if (!sent_ && kSentNames.is_within(words) && found.distinct <= 3) sent_ = i;
    if (!back_ && kBackNames.is_within(words) && words.find("byte") == std::string::npos) back_ = i;
  }
  if (loss_) {
    names_ = rows.name_of(*loss_);
  } else if (sent_ && back_) {
    names_ = rows.name_of(*sent_) + " and " + rows.name_of(*back_);
  }
}

void UnusedLosses::add(std::span<const std::string_view> row) {
  for (Candidate& one : candidates_) {
    const std::string_view cell = row[one.field.length.column];
    const std::int64_t ns = one.field.in(cell).value_or(0);
    if (ns <= 0 || ns > kLongestTrip.ns) {
      if (one.field.is_lost(cell) && std::ranges::none_of(row, says_success) && one.lacking++ == 0)
        one.first_lacking = shown(cell);
    } else if (one.longest.add(ns)) {
      one.longest_text = shown(cell);
    }
  }
  for (Marked& one : marked_) {
    const std::string_view cell = row[one.column];
    if (cell.starts_with('-') && begins_with_digit(cell.substr(1)))
      ++(cell == "-1" || cell == "-1.0" ? one.marks : one.lower);
  }
  if (loss_) {
    const std::string_view cell = row[*loss_];
    if (begins_with_digit(cell) && cell.find_first_of("123456789") != std::string_view::npos)
      ++lossy_;
  } else if (sent_ && back_) {
    const auto sent = read_whole(row[*sent_], {}), back = read_whole(row[*back_], {});
    if (sent && back && *back < *sent) ++lossy_;
  }
}

std::string UnusedLosses::doubt() const {
  for (const Candidate& one : candidates_) {
    // Any measurement may be missing or 0 once or twice.
    const bool lacks =
        one.lacking > (one.first_lacking.empty() || one.first_lacking == "0" ? 2 : 0);
    const bool is_capped =
        one.longest.may_mark_timeout() && one.longest.ns / 2 > one.longest.second_ns;
    if (!lacks && !is_capped) continue;
    const std::string& text = lacks ? one.first_lacking : one.longest_text;
    return "Rows with " + (text.empty() ? "nothing" : "\"" + text + "\"") +
           " in place of a round trip count as heartbeats (" +
           std::to_string(lacks ? one.lacking : one.longest.rows) + "). If these probes failed, " +
           (lacks ? "" : "empty these cells and ") + "name the column of round trips with --rtt.";
  }
  for (const Marked& one : marked_) {
    if (one.marks > 0 && one.lower == 0)
      return "Rows with -1 in " + one.name + " count as heartbeats (" + std::to_string(one.marks) +
             "). If that marks a failure, leave these rows out.";
  }
  if (lossy_ == 0) return "";
  return "The losses in " + names_ + " are not used: each row counts as one heartbeat, though " +
         std::to_string(lossy_) + (lossy_ == 1 ? " row shows" : " rows show") +
         " a loss. Put the loss into a fitted scenario yourself, or record a row for each probe.";
}

}  // namespace flatline::trace
