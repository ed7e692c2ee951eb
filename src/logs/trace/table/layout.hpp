#pragma once
// Which columns hold the times, numbers and senders of heartbeats.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "trace/heartbeats/arrivals.hpp"
#include "trace/table/round_trip_columns.hpp"

namespace flatline::trace {

/// A column that counts heartbeats.
struct NumberField {
  std::size_t column = 0;
  NumberStyle style;
  bool by_option = false;
  bool may_count_rows = false;  ///< Its name is only a weak hint: "id" often counts rows.
};

struct RowLayout {
  TimeField at;
  std::optional<TimeField> sent;
  std::optional<NumberField> seq;
  std::optional<std::size_t> sender;
  std::optional<std::size_t> receiver;  ///< If set, each pair counts as a sender of its own.
  bool is_sorted = false;               ///< By sender, so the times begin anew with each.
  std::string sender_hint;              ///< Names a column that may hold senders; or empty.
  bool has_dates = false;
  bool allows_minutes = false;  ///< The heartbeats are slow enough for whole minutes.
  bool guesses_sender = false;  ///< No name of a column says who the sender is.
  std::string doubt;            ///< Whole sentences, if the rows speak against this layout.
  bool drops_port = false;      ///< Senders are "host:port", and the port changes.
  std::string label;            ///< If senders are sets of labels: the label that tells them apart.
  bool newest_first = false;    ///< Rows go back in time.
  /// The median time of the first rows, if they have dates and lie close together.
  std::optional<std::int64_t> usual_ns;
  std::vector<std::optional<std::int64_t>> times;  ///< Of the rows of the sample.
  /// If there are several, `sender` is a field behind the row's own, for the name of each in turn.
  std::vector<RoundTripField> round_trips;
  std::string on_round_trips;                ///< Sentences on the columns that hold them, or may.
  std::vector<RoundTripField> unused_trips;  ///< The possible columns, if none is used.

  /// The cells that tell whose heartbeat the row is: those of its sender and its receiver.
  using Pair = std::pair<std::string_view, std::string_view>;
  [[nodiscard]] Pair pair_in(const auto& row) const {
    return {sender ? std::string_view(row[*sender]) : "",
            receiver ? std::string_view(row[*receiver]) : ""};
  }
};

/// In a log of sentences, only the user can name the round trips.
Result<RowLayout> layout_of(const FieldRows& rows, const ArrivalOptions& options, bool is_log);

/// The address without its port; nothing if the name has no port.
std::optional<std::string_view> without_port(std::string_view name);

}  // namespace flatline::trace
