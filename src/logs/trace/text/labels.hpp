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
/// The labels of a set, with "=" or ":" behind their names, and with quotes as they are or written
/// twice, as in a table; empty if the text is no set of labels.
std::vector<Label> labels_in(std::string_view text);
/// The value of one of them; empty if it is not there.
std::string_view label_in(std::string_view text, std::string_view name);

/// The name of the label that tells these different sets apart with the shortest values; empty if
/// no single one does.
std::string telling_label(std::span<const std::string_view> sets);

}  // namespace flatline::trace
