// What follows from verdicts, over the whole cluster: how many nodes are down, how many are held
// dead, and about how many of them something is done.

#include <algorithm>
#include <array>
#include <limits>
#include <map>
#include <string>
#include <string_view>

#include "report/html/page.hpp"

namespace flatline::report {
namespace {

struct Kind {
  std::string_view name, begins, ends, state;
};
constexpr std::array<Kind, 4> kKinds{{{"down", "crash", "recover", ""},
                                      {"declared dead", "suspect", "trust", "dead"},
                                      {"acted on", "suspect", "trust", "acted"},
                                      {"data being copied", "copy", "copied", ""}}};

/// So many at a time, as steps.
class Count {
 public:
  explicit Count(const Kind& kind) : kind_(kind) {
    steps.name = kind.name;
    steps.style = LineStyle::steps;
  }

  /// A node counts from when the first of several monitors says so until none does.
  void take(double time, const std::string& node, std::string_view event, std::string_view state) {
    if (state != kind_.state || (event != kind_.begins && event != kind_.ends)) return;
    const std::size_t before = nodes_.size();
    if (event == kind_.begins) {
      ++nodes_[node];
    } else if (const auto at = nodes_.find(node); at != nodes_.end() && --at->second == 0) {
      nodes_.erase(at);
    }
    if (nodes_.size() != before) add(time, nodes_.size());
  }
  void add(double time, std::size_t nodes) {
    steps.x.push_back(time);
    steps.y.push_back(static_cast<double>(nodes));
  }
  [[nodiscard]] bool any() const { return steps.y.size() > 1; }

  ChartSeries steps;

 private:
  Kind kind_;
  std::map<std::string, int> nodes_;  // how many say so
};

}  // namespace

std::optional<LineChart> reaction_chart(const results::Table& events) {
  const auto time_of = [](const auto& row) { return results::cell_number(row[0]).value_or(0); };
  if (events.rows.empty()) return std::nullopt;
  std::vector<Count> counts(kKinds.begin(), kKinds.end());
  for (Count& count : counts) count.add(time_of(events.rows.front()), 0);
  for (const std::vector<results::Cell>& row : events.rows) {
    for (Count& count : counts)
      count.take(time_of(row), results::cell_text(row[1]), results::cell_text(row[5]),
                 results::cell_text(row[4]));
  }
  constexpr std::size_t kHeld = 1, kActed = 2;
  if (!counts[kHeld].any() || !counts[kActed].any()) return std::nullopt;
  LineChart chart{"reaction.svg",
                  "What was done about it",
                  "One run, around the first node that was declared dead: how many nodes are down, "
                  "are declared dead, and are acted on, that is replaced, emptied or copied. A "
                  "node that is declared dead but not down is a false alarm.",
                  {"time since the measurement began", false, true},
                  {"nodes", false, false},
                  {},
                  std::numeric_limits<double>::quiet_NaN(),
                  {}};
  if (!counts.front().any()) chart.caption += " Nobody was down.";
  for (Count& count : counts) {
    if (!count.any()) continue;
    count.add(time_of(events.rows.back()), static_cast<std::size_t>(count.steps.y.back()));
    chart.series.push_back(std::move(count.steps));
  }
  return chart;
}

}  // namespace flatline::report
