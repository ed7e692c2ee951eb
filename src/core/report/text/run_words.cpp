#include "report/text/run_words.hpp"

#include <algorithm>
#include <cmath>

#include "base/words.hpp"
#include "conclusion/choice/choosing.hpp"
#include "conclusion/conclusion.hpp"
#include "report/text/grid_words.hpp"
#include "report/text/text.hpp"

namespace flatline::report {

std::optional<std::string> run_headline(const Conclusion& c) {
  constexpr std::size_t kMostNamed = 3;
  const std::deque<MeasuredSetting> points = settings_of(c.grid);
  const std::string all = plural(points.size(), "setting");
  if (c.asked.limits.empty()) {
    const auto has_time = [](const MeasuredSetting& point) {
      return std::isfinite(point.time.mean);
    };
    if (!std::all_of(points.begin(), points.end(), has_time))
      return "Detection times and false alarms of " + all;
    const auto [soonest, latest] =
        std::minmax_element(points.begin(), points.end(), conclusion::is_sooner);
    const std::string from = time_cell(c, *soonest), to = time_cell(c, *latest);
    return "The " + all + " " + time_words(c.grid, from == to ? to : from + " to " + to, true) +
           (c.grid.time_state == "first" ? ", by the first monitor" : "");
  }
  if (c.choice.ground != Ground::met) return std::nullopt;
  if (c.choice.meeting == points.size())
    return (points.size() == 2 ? "Both settings" : "All " + all) + " meet your limits";
  std::vector<std::string> names;
  for (const MeasuredSetting& point : points) {
    if (is_met(point)) names.push_back(name_in_sentence(c.grid, point));
  }
  return std::to_string(c.choice.meeting) + " of " + all +
         (c.choice.meeting == 1 ? " meets" : " meet") + " your limits" +
         (names.size() == c.choice.meeting && names.size() <= kMostNamed
              ? ": " + joined(names, " and ")
              : "");
}

}  // namespace flatline::report
