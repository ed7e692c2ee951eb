#include "story/gauge.hpp"

#include <algorithm>
#include <cmath>

namespace flatline::story {
namespace {

// Absent unless the detector holds a level against a threshold.
double threshold_of(const sim::JudgedSetting& judged) {
  for (std::size_t p = 0; p < judged.setting.size(); ++p) {
    if (judged.info->parameters[p].name != "threshold" || !judged.setting[p] ||
        !detect::has_level(*judged.info, judged.setting))
      continue;
    if (const auto* value = std::get_if<double>(&*judged.setting[p])) return *value;
  }
  return kAbsent;
}

// The levels in the `gap` after a heartbeat that came `at` that time.
void add_levels(const sim::Outlook& outlook, double at, double gap, report::Gauge& gauge) {
  double before = 0, level_before = 0;
  for (const auto& [since, level] : outlook.levels) {
    if (since >= gap && since > before) {
      level_before += (level - level_before) * (gap - before) / (since - before);
      break;
    }
    gauge.curve.emplace_back(at + since, level);
    std::tie(before, level_before) = std::pair(since, level);
  }
  if (!outlook.levels.empty()) gauge.curve.emplace_back(at + gap, level_before);
}

}  // namespace

std::optional<report::Gauge> gauge_of(const Retelling& retelling, const IncidentCloseUp& close_up,
                                      const Setting& setting, SimInstant begin, SimInstant end) {
  const sim::JudgedSetting& judged = retelling.worlds[setting.world].cells[setting.cell].judged;
  // A level on a clock that is set does not follow from the time that has passed.
  const double threshold = judged.wall_clock ? kAbsent : threshold_of(judged);
  const bool has_level = !std::isnan(threshold);
  report::Gauge gauge{has_level ? "level" : "silence", has_level ? "threshold" : "deadline"};
  std::vector<const sim::Outlook*> outlooks;
  for (const sim::Outlook& one : close_up.beats.outlooks) {
    if (one.row == setting.first_row && one.at < end) outlooks.push_back(&one);
  }
  for (std::size_t i = 0; i < outlooks.size(); ++i) {
    const sim::Outlook& one = *outlooks[i];
    const SimInstant next = i + 1 < outlooks.size() ? outlooks[i + 1]->at : end;
    if (next <= begin) continue;
    const double at = (one.at - close_up.incident.start).seconds(), gap = (next - one.at).seconds();
    if (has_level) {
      add_levels(one, at, gap, gauge);
    } else {
      gauge.curve.insert(gauge.curve.end(), {{at, 0}, {at + gap, gap}});
    }
    if (one.deadline == SimInstant::never()) continue;
    const double limit =
        has_level ? threshold : (std::max(one.deadline, one.at) - one.at).seconds();
    gauge.limit.insert(gauge.limit.end(), {{at, limit}, {at + gap, limit}});
  }
  return gauge.curve.empty() || gauge.limit.empty() ? std::nullopt : std::optional(gauge);
}

}  // namespace flatline::story
