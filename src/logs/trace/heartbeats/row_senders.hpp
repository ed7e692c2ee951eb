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

  /// Of a set of labels, the one that tells senders apart, unless another set has the same.
  [[nodiscard]] std::string_view called(std::string_view name) const;
  [[nodiscard]] bool knows(std::string_view name) const { return places_.contains(name); }
  /// The place of the row's sender; nothing if it is not the target.
  std::optional<std::size_t> sender_of(std::span<const std::string_view> row);
  /// A problem if containers take turns in telling of this sender, so that it would count twice.
  std::optional<Problem> heard_by_others(std::size_t sender);
  [[nodiscard]] Problem no_target() const;

 private:
  const FieldRows& rows_;
  const RowLayout& layout_;
  const std::string& target_;
  std::vector<std::string>& senders_;
  std::map<std::string, std::size_t, std::less<>> places_;
  mutable std::map<std::string, std::string, std::less<>>
      sets_;                                        // of labels, by the one that counts
  std::vector<std::vector<std::string>> heard_by_;  // containers, by sender
};

}  // namespace flatline::trace
