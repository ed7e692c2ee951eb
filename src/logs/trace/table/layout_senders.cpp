// Chooses the columns of a table that name the sender and the receiver of each heartbeat.

#include <algorithm>

#include "base/text.hpp"
#include "trace/table/cells.hpp"
#include "trace/table/layout_chooser.hpp"
#include "trace/table/table_shape.hpp"
#include "trace/text/labels.hpp"
#include "trace/text/vocabulary.hpp"

namespace flatline::trace {
namespace {

const WordList kReceivers("column receiver within");

bool are_regular(const std::vector<std::int64_t>& gaps) {
  return !gaps.empty() && gaps[gaps.size() / 4] > 0 &&
         gaps[gaps.size() * 3 / 4] / 3 * 2 <= gaps[gaps.size() / 4];
}

}  // namespace

// Whether each value of the column has one block of rows, and the times begin anew with each. A
// time of day that goes far back is read as one of the next day.
bool LayoutChooser::sorts_rows(std::size_t column) const {
  const std::size_t values = contents_[column].distinct;
  if (values < 2 || values * 3 > out_.times.size() || contents_[column].days > 0) return false;
  std::size_t blocks = 1;
  for (std::size_t i = 1; i < out_.times.size(); ++i) {
    if (rows_.sample()[i][column] == rows_.sample()[i - 1][column]) continue;
    const auto &before = out_.times[i - 1], &at = out_.times[i];
    const bool leaps = out_.at.is_stamp && !out_.has_dates && before && at > *before + hours(1).ns;
    if (++blocks > values || (!leaps && (out_.newest_first ? at <= before : at >= before)))
      return false;
  }
  return true;
}

// In a mesh, each receiver gets its own heartbeats of a sender. Merged, they would fill each
// other's silences.
void LayoutChooser::choose_receiver() {
  const std::vector<std::int64_t> merged = sorted_gaps();
  const std::vector<std::string_view>& senders = contents_[*out_.sender].cells;
  for (std::size_t i = 0; i < contents_.size() && !merged.empty(); ++i) {
    const Contents& found = contents_[i];
    if (i == out_.sender || found.distinct < 2 || found.distinct * 2 > found.given() ||
        found.is_stamp() || rank_of(name(i), Meaning::text))
      continue;
    const bool are_nodes = kReceivers.is_within(column_words(name(i))) ||
                           rank_of(name(i), Meaning::sender) || sorts_rows(i) ||
                           (found.numbers == 0 && std::ranges::count(senders, found.cells[0]) > 0);
    const bool are_names = is_identifier(name(i)) || !found.half(found.numbers);
    if (!are_nodes && (are_regular(merged) || !are_names)) continue;
    out_.receiver = i;
    const std::vector<std::int64_t> gaps = sorted_gaps();
    const auto quartile = [](const auto& all, std::size_t k) { return all[all.size() * k / 4]; };
    const auto grows = [&](std::size_t k) {
      return quartile(gaps, k) / 3 * 2 > quartile(merged, k);
    };
    // The sample of a large mesh may end before a pair comes again.
    const bool are_pairs =
        gaps.empty() ? are_nodes
                     : grows(1) && (are_regular(gaps) ||
                                    (are_nodes && quartile(gaps, 3) / 3 < quartile(gaps, 1)));
    // Other values may just take turns, unless their rows come at nearly the same time.
    if (are_pairs && (are_nodes || quartile(gaps, 1) / 10 > quartile(merged, 1))) {
      out_.on_round_trips.append(out_.on_round_trips.empty() ? "" : " ") +=
          "Each pair of " + rows_.name_of(*out_.sender) + " and " + rows_.name_of(i) +
          " counts as a sender of its own.";
      return;
    }
    out_.receiver.reset();
    if ((are_pairs || (are_nodes && grows(3))) && out_.doubt.empty())
      out_.doubt = "The heartbeats of a sender count together, though \"" + rows_.name_of(i) +
                   "\" may name several receivers. A silence at one of them would not show.";
  }
}

void LayoutChooser::choose_sender() {
  const bool crowded = is_crowded();
  std::optional<int> best;
  bool best_differs = false;
  for (std::size_t i = 0; i < contents_.size(); ++i) {
    if (i == out_.at.column.index || (out_.sent && i == out_.sent->column.index)) continue;
    const Contents& found = contents_[i];
    const auto rank = rank_of(name(i), Meaning::sender);
    if (!rank || found.given() == 0 || found.is_stamp()) continue;
    // A column with a new value in each row is a counter, not a sender.
    const bool repeats = found.distinct == 1 || found.distinct * 2 <= found.given();
    const bool few = found.given() < 6 && !found.mostly(found.numbers);
    if (!repeats && !few && !crowded) continue;
    const bool differs = found.distinct > 1;
    if (best && (best_differs != differs ? best_differs : *best <= *rank)) continue;
    best = rank;
    best_differs = differs;
    out_.sender = i;
  }
  if (best) return;
  for (std::size_t i = 0; i < contents_.size(); ++i) {
    if (name(i).empty() && i != out_.at.column.index && tells_senders_apart(contents_, i))
      out_.sender = i;
  }
  if (!out_.sender) guess_named_sender();
  for (std::size_t i = 0; crowded && !out_.sender && i < contents_.size(); ++i) {
    const Contents& found = contents_[i];
    if (name(i).empty() && found.distinct * 3 > found.given() && !found.is_time() &&
        are_numbered_names(contents_[i].cells))
      out_.sender = i;
  }
  out_.guesses_sender = out_.sender.has_value();
  out_.doubt = doubt_on_sender();
}

// Under a heading that is not known, values that take turns are senders if the rows of each come
// regularly. Either the heading is that of an identifier, or the rows together are not regular.
// Values by which the rows are sorted are senders too.
void LayoutChooser::guess_named_sender() {
  const bool is_one_stream = are_regular(sorted_gaps());
  for (std::size_t i = 0; i < contents_.size(); ++i) {
    if (i == out_.at.column.index || rank_of(name(i), Meaning::text)) continue;
    if (!sorts_rows(i) &&
        ((is_one_stream && !is_identifier(name(i))) || !tells_senders_apart(contents_, i)))
      continue;
    out_.sender = i;
    // Daily events under a few titles are no heartbeats, unless the titles sort the rows.
    if (are_regular(sorted_gaps()) && (sorts_rows(i) || sorted_gaps().front() < hours(1).ns))
      return;
    out_.sender.reset();
  }
}

// A guessed name is no list of fields and no result. Without a sender, a column whose values take
// turns or are addresses may name the senders under a heading that is not known.
std::string LayoutChooser::doubt_on_sender() const {
  if (out_.sender) {
    const std::vector<std::string_view>& cells = contents_[*out_.sender].cells;
    const auto odd = std::ranges::find_if(cells, [](std::string_view cell) {
      return says_failure(cell) || says_success(cell) ||
             (cell.find_first_of(",;") != std::string_view::npos && !cell.ends_with('}'));
    });
    return odd == cells.end() ? ""
                              : "\"" + shown(*odd) + "\" is taken for a sender, but may be none.";
  }
  for (std::size_t column = 0; column < contents_.size(); ++column) {
    if (column == out_.at.column.index || rank_of(name(column), Meaning::text)) continue;
    const bool take_turns = tells_senders_apart(contents_, column);
    if (take_turns || holds_addresses(contents_[column]))
      return std::string("All heartbeats count for one sender, but the values of \"")
          .append(rows_.name_of(column))
          .append(take_turns ? "\" take turns" : "\" are several addresses")
          .append(". If they name senders, call that field \"sender\".");
  }
  return "";
}

}  // namespace flatline::trace
