// Finds the best setting of each detector or protocol (a "contender") in a grid.
#include "conclusion/choice/contenders.hpp"

#include <algorithm>

#include "conclusion/choice/choosing.hpp"

namespace flatline::conclusion {

std::vector<Contender> contenders_of(const Decision& c) {
  if (!c.choice.best) return {};
  const Contender winner{*c.choice.best, c.choice.ground};
  if (c.grid.detectors.size() == 1) return {winner};
  const std::deque<MeasuredSetting> settings = settings_of(c.grid);
  std::map<std::uint32_t, Candidates> by_detector;
  for (const MeasuredSetting& point : settings) by_detector[point.detector].push_back(&point);
  const auto& picked = c.robustness.rivals;
  std::vector<Contender> out;
  for (const auto& [detector, own] : by_detector) {
    if (detector == winner.best.detector) {
      out.push_back(winner);
      continue;
    }
    const Choice choice = choose(c.grid, c.asked, own, c.robustness.chosen);
    // Without a choice, all its settings suspect healthy nodes all the time.
    Contender one{choice.best.value_or(*own.back()), choice.ground};
    for (const MeasuredSetting* point : own) {
      if (const auto found = picked.find(point->cell); found != picked.end())
        one = {.best = *point, .ground = choice.ground, .headroom = found->second};
    }
    out.push_back(one);
  }
  return out;
}

const MeasuredSetting* best_under(const Decision& c, const ConditionChoice& condition) {
  const std::optional<MeasuredSetting>& best =
      c.robustness.chosen ? c.choice.best : condition.choice.best;
  if (!best) return nullptr;
  const auto found = std::ranges::find_if(c.grid.points, [&](const MeasuredSetting& point) {
    return point.condition == condition.condition && is_same_setting(c.grid, point, *best);
  });
  return found == c.grid.points.end() ? nullptr : &*found;
}

std::string protocol_of(const Grid& grid, const MeasuredSetting& point) {
  const std::string& name = grid.detectors[point.detector].name;
  return name.substr(0, name.find(", "));
}

bool compares_protocols(const Grid& grid) {
  return std::ranges::any_of(grid.table.parameters, [](const results::Parameter& parameter) {
    return parameter.column == "watch" && parameter.varies && !parameter.is_condition;
  });
}

}  // namespace flatline::conclusion
