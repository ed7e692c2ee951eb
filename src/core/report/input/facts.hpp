#pragma once
// What the words of an answer take from the scenario: how nodes are watched, and over what.

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "flatline/report/rows.hpp"
#include "flatline/report/text.hpp"

namespace flatline::report {

/// A key of `pull`.
struct PullKey {
  std::optional<std::size_t> axis;  ///< In Rows::parameters. Empty if no axis sets the key.
  std::string said;                 ///< Its value without an axis: "25 s".
};

/// Monitors send pings or checks, and wait for the answers.
struct Pulling {
  PullKey interval, wait, fall, rise;
  bool is_ping = false;  ///< The first answer that fails ends it, in all settings.
  /// The scenario names detectors, and says nothing that is meant for the counter of failures.
  bool is_counter_idle = false;
};

struct Facts {
  std::optional<Pulling> pull;  ///< Empty unless all rows are of one `pull`.
  bool names_pull = false;      ///< One of the scenario's detectors has the label "pull".
  bool disconnects = false;     ///< A false alarm closes the connection, so it has no length.
  /// A sentence on TCP and UDP. Empty if nothing is lost or cut, or if an axis sets the transport.
  std::string transport;
  std::string sample_nodes;  ///< The value of that key, if the scenario has it.

  /// `text` with "disconnect" in place of "false alarm", if that is what happens.
  [[nodiscard]] std::string worded(std::string text) const;
};

using Situation = Facts;

/// Of the scenario in a results folder, and the parameters of its table. Any other text gives the
/// default.
Situation situation_in(const std::string& scenario_text, const std::vector<Parameter>& parameters);

/// Whether rows of this kind and label can be those of the counter that `pull` brings along.
bool may_be_counter(std::string_view kind, std::string_view label);

/// print_text_table() in the words of this scenario. Gives its situation.
Result<Situation> print_rows_of(const std::string& scenario, const TableLots& lots,
                                const std::function<void(std::string_view)>& print,
                                TableStyle style);

}  // namespace flatline::report
