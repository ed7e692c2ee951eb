#pragma once
// The setting of a scenario that runs today, measured as `run` measures it.

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "check/check.hpp"
#include "conclusion/conclusion.hpp"
#include "conclusion/verdict/judge.hpp"

namespace flatline::study {

/// How the setting stands to one target under one condition.
struct ScenarioFigure : conclusion::Judgement {
  std::string condition;  ///< Empty if there is only one.
  std::size_t point = 0;  ///< In Grid::points.
  std::size_t trips = 0;  ///< The one-off faults that trip it, if the target limits false alarms.
  qos::Estimate of_node = {}, of_all = {};  ///< For such a target: the average node, and the sum.
};

/// The first detector, or else the protocol, without the axes that an operator sets.
struct CurrentSetting {
  sweep::Plan plan;  ///< It has all conditions.
  int line = 1;
  std::map<std::string, std::string> values;
  std::vector<std::string> defaults, notes;
  // measure() fills in the rest.
  conclusion::Conclusion conclusion;
  std::vector<ScenarioFigure> figures;
};

/// An earlier version gets only the targets of the request, and not its own. Throws Failure.
CurrentSetting current_setting(const ConfigFile& file, const CheckRequest& request,
                               bool is_earlier);

/// Simulates the setting, and judges it by the targets of its plan. Throws Failure.
void measure(CurrentSetting& setting, const CheckRequest& request);

struct JudgedScenario {
  CurrentSetting now;
  std::optional<CurrentSetting> before = {};
  Complaint complaint = {};  ///< Its promise may also be `held`.
  bool is_excused = false;
  std::string name = {}, condition = {};  ///< Of the setting, and of the deciding condition.
  std::map<std::string, Promise> by_condition = {};
  report::ChartPage page = {};
};

}  // namespace flatline::study
