#pragma once
// Lines of logs that stand in one document: an answer of Loki's API.

#include <optional>
#include <string>
#include <string_view>

namespace flatline::trace {

/// Whether a file that begins like this is such an answer.
bool is_answer_of_loki(std::string_view beginning);

/// Its lines in the order of their times, each behind its own: "2026-12-01T23:54:40.004352000Z
/// ...". Where there are several streams, what tells them apart stands in front, as docker compose
/// writes the names of containers. Nothing if the document is damaged.
std::optional<std::string> lines_of_loki(std::string_view document);

}  // namespace flatline::trace
