#pragma once
// Who sent the heartbeats of a table or a log.

#include <map>

#include "trace/table/layout.hpp"

namespace flatline::trace {

class RowSenders {
 public:
  /// Adds each new sender to `senders`. REQUIRES: all four outlive this object.
  RowSenders(const FieldRows& rows, const RowLayout& layout, const std::string& target,
             std::vector<std::string>& senders)
      : rows_(rows), layout_(layout), target_(target), senders_(senders) {}

  /// The sender's short name: an address without its port, or the one label that tells senders
  /// apart. A set of labels keeps its full text if another set has the same short name.
  [[nodiscard]] std::string_view called(std::string_view name) const;
  /// The same, or "db-1 -> db-2" for a pair. Valid until the next call.
  [[nodiscard]] std::string_view called(RowLayout::Pair pair) const;
  /// Whether no target is named, or it is this pair or its sender.
  [[nodiscard]] bool is_wanted(RowLayout::Pair pair) const;
  [[nodiscard]] bool knows(std::string_view name) const { return places_.contains(name); }
  /// The index of the row's sender; nothing if it is not the target.
  std::optional<std::size_t> sender_of(std::span<const std::string_view> row);
  /// Fails if several containers report this sender in turns, so that it would count twice.
  std::optional<Problem> heard_by_others(std::size_t sender);
  [[nodiscard]] Problem no_target() const;
  /// TraceFacts::guess. With `is_guess`, it shows the row that was just read as an example.
  [[nodiscard]] std::string guess_shown_by(std::span<const std::string_view> row,
                                           bool is_guess) const;

 private:
  const FieldRows& rows_;
  const RowLayout& layout_;
  const std::string& target_;
  std::vector<std::string>& senders_;
  std::map<std::string, std::size_t, std::less<>> places_;
  mutable std::map<std::string, std::string, std::less<>>
      sets_;  // full sets of labels, by short name
  mutable std::string pair_;
  std::vector<std::vector<std::string>> heard_by_;  // containers, by sender
};

}  // namespace flatline::trace
