#pragma once
// Sets of labels as Prometheus, Loki and Grafana write them: {app="hb", host="worker-17"}.

#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace flatline::trace {

struct Label {
  std::string_view name, value;
};
/// Parses a set of labels; empty if the text is none. "=" or ":" may follow a name, and quotes may
/// be doubled, as in CSV.
std::vector<Label> labels_in(std::string_view text);
/// The value of one of them; empty if it is not there.
std::string_view label_in(std::string_view text, std::string_view name);

/// The label that tells these distinct sets apart; of several, the one with the shortest values.
/// Empty if no single label does.
std::string telling_label(std::span<const std::string_view> sets);

}  // namespace flatline::trace
