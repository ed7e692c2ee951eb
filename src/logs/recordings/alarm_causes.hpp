#pragma once
// Looks for causes of alarms in the files: a node, its pauses, an hour, a zone or a log line.

#include <string>
#include <vector>

#include "trace/alarms/alarms.hpp"
#include "trace/observe.hpp"

namespace flatline::study {

struct AlarmCauses {
  std::vector<std::string> sentences;  ///< The most telling first.
  std::string json;                    ///< An object: `causes` in docs/reference/RESULTS.md.
  /// One node has most of the false alarms, far beyond chance. The first sentence then says so.
  bool blames_a_node = false;
  std::size_t leading = 0;  ///< So many sentences matter more than any setting.
};

/// `pauses`: what the same files tell of pauses.
AlarmCauses alarm_causes(const trace::AlarmLog& log, const std::vector<trace::HostPauses>& pauses);

/// Whether a node with `alarms` of `all` has the majority, beyond chance. Chance would give that to
/// any of the `nodes` in fewer than 1 of 100 records.
bool is_to_blame(double alarms, double all, std::int64_t nodes);

/// A node's name for people. A long id is shortened, and gets the name of the node's own log.
std::string node_text(const trace::AlarmLog& log, const std::string& node);

}  // namespace flatline::study
