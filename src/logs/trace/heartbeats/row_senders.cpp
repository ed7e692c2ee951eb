// Identifies the sender of each row of heartbeats, and applies --target.

#include "trace/heartbeats/row_senders.hpp"

#include <algorithm>

#include "base/utf8.hpp"
#include "trace/text/labels.hpp"

namespace flatline::trace {

std::string_view RowSenders::called(std::string_view name) const {
  if (layout_.drops_port) return without_port(name).value_or(name);
  if (layout_.label.empty()) return name;
  const std::string_view brief = label_in(name, layout_.label);
  if (brief.empty()) return name;
  const auto known = sets_.find(brief);
  if (known == sets_.end()) return sets_.emplace(brief, name).first->first;
  return known->second == name ? brief : name;
}

std::string_view RowSenders::called(RowLayout::Pair pair) const {
  if (!layout_.receiver) return called(pair.first);
  return pair_.assign(called(pair.first)).append(" -> ").append(pair.second);
}

bool RowSenders::is_wanted(RowLayout::Pair pair) const {
  // Users can type a name only as it is shown.
  const auto is = [&](std::string_view name) {
    return name == target_ ||
           (first_invalid_byte(name) != std::string_view::npos && valid_utf8(name) == target_);
  };
  return target_.empty() || is(called(pair.first)) || (layout_.receiver && is(called(pair)));
}

std::optional<std::size_t> RowSenders::sender_of(std::span<const std::string_view> row) {
  if (!layout_.sender) return 0;
  const bool wanted = is_wanted(layout_.pair_in(row));
  const std::string_view name = called(layout_.pair_in(row));
  if (!wanted) {
    if (places_.size() < 20 && !places_.contains(name)) places_.emplace(name, senders_.size());
    return std::nullopt;
  }
  const auto known = places_.find(name);
  if (known != places_.end()) return known->second;
  places_.emplace(name, senders_.size());
  senders_.emplace_back(name);
  return senders_.size() - 1;
}

std::optional<Problem> RowSenders::heard_by_others(std::size_t sender) {
  const std::string_view container = rows_.container();
  if (container.empty()) return std::nullopt;
  if (heard_by_.size() <= sender) heard_by_.resize(sender + 1);
  std::vector<std::string>& known = heard_by_[sender];
  if (!known.empty() && known.back() == container) return std::nullopt;
  if (std::find(known.begin(), known.end(), container) == known.end()) {
    known.emplace_back(container);
    return std::nullopt;
  }
  const std::string one = shown(container), other = shown(known.back());
  return rows_.problem(
      std::nullopt, "several containers tell of the same heartbeats: " + one + " and " + other,
      "one at a time: grep \"" + one + "\" " + rows_.lines().path() + " > one.log");
}

std::string RowSenders::guess_shown_by(std::span<const std::string_view> row, bool is_guess) const {
  if (!is_guess) return layout_.on_round_trips;
  std::string text(rows_.lines().last().substr(0, rows_.lines().last().find_first_of("\r\n")));
  // If only the sender's column is guessed, the reader needs to see where the columns part.
  const bool shows_columns = layout_.sender && rows_.guess().form.empty();
  // The time may stand above the line, and an object may fill many lines or have escapes.
  if (shows_columns || text.find("\\u") != std::string::npos ||
      text.find(row[layout_.at.column.index]) == std::string::npos) {
    text.clear();
    for (const std::string_view field : row)
      text.append(text.empty() ? "" : shows_columns ? " | " : " ").append(field);
  }
  const std::string sender =
      layout_.sender ? ", here of " + shown(called(row[*layout_.sender])) : "";
  return layout_.on_round_trips + (layout_.on_round_trips.empty() ? "" : " ") + "Lines like line " +
         std::to_string(rows_.line()) + " are taken for heartbeats" + sender + ": " +
         quoted_line(text, KeptPart::beginning);
}

Problem RowSenders::no_target() const {
  std::string known;
  for (const auto& [name, place] : places_) known += (known.empty() ? "" : ", ") + shown(name);
  return rows_.header_problem(
      layout_.sender, "there is no sender \"" + shown(target_) + "\"",
      known.empty() ? "no target: this file does not name its senders" : "one of " + known);
}

}  // namespace flatline::trace
