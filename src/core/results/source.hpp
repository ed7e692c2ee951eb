#pragma once
// Where results come from: what manifest.json and scenario.json say.

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/units.hpp"
#include "flatline/base/result.hpp"
#include "results/store.hpp"

namespace flatline::results {

/// The faults of one kind that happen once, at a set time. They have no rate.
struct OneOffs {
  std::string name;                 ///< "the partition at 1 h", "the 3 scripted stalls"
  std::vector<std::string> causes;  ///< The causes of their false alarms, as in mistakes_by_CAUSE.
  bool is_only_source = false;      ///< Nothing else in the scenario has these causes.
  /// The start and end of each fault, in seconds. Empty if the scenario does not fix them.
  std::vector<std::pair<double, double>> spans;
};

struct Source {
  std::string name;
  std::string why;
  std::string expect;
  std::string command;
  /// The command that has asked the folder another question than its sweep did. May be empty.
  std::string report_command;
  std::string version;
  std::string duration;
  std::string seed;
  std::uint64_t replications = 0;
  bool replayed = false;  ///< A recorded trace, not a simulation.
  std::string scenario_sha256;
  std::string digest;
  bool complete = true;
  bool has_detection = true;  ///< The run wrote detection.csv.
  bool earlier = false;       ///< An edition before 12 made the results, so nothing is rerun.
  bool understates = false;   ///< Its edition gave this scenario lower rates than today's does.
  /// Name and value, for "how to reproduce".
  std::vector<std::pair<std::string, std::string>> facts;
  std::string scenario;  ///< The JSON as it stands in the folder.

  std::vector<std::string> conditions;  ///< Columns of parameters that an operator cannot set.
  std::vector<std::string> targets;     ///< As the scenario writes them.
  std::vector<std::string> faults;      ///< The kinds of faults, each once: "partitions".
  std::vector<OneOffs> one_offs;
  double nodes = 0;                         ///< Of all groups together.
  std::optional<std::string> product = {};  ///< As in the manifest.
  std::string rows_file = "cells.csv";      ///< Editions 12 to 14 kept an estimate beside that.
};

/// The part of a Source that the manifest has. `scenario` is only kept as text.
Source source_of(const Manifest& manifest, const std::string& scenario);

/// Fails if the scenario is not a JSON object.
Result<Source> read_source(const Manifest& manifest, const std::string& scenario);
/// Reads the manifest and the scenario from a results folder.
Result<Source> read_source(const std::string& folder);

}  // namespace flatline::results
