#pragma once
// Turns a reply of Loki's API into the lines of a log.

#include <optional>
#include <string>
#include <string_view>

namespace flatline::trace {

/// Whether a file that begins like this is such an answer.
bool is_answer_of_loki(std::string_view beginning);

/// The log lines sorted by time, each behind its timestamp. If there are several streams, a name
/// for the stream stands in front, as docker compose writes the names of containers. Nothing if the
/// document is damaged.
std::optional<std::string> lines_of_loki(std::string_view document);

}  // namespace flatline::trace
