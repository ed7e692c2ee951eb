#include "report/text/one_off_words.hpp"

#include <algorithm>
#include <cmath>
#include <map>

#include "base/text.hpp"
#include "base/words.hpp"
#include "conclusion/choice/choosing.hpp"
#include "conclusion/conclusion.hpp"
#include "conclusion/table/one_offs.hpp"
#include "report/text/alarm_words.hpp"
#include "report/text/text.hpp"
#include "results/one_off_columns.hpp"
#include "results/outside_kind.hpp"

namespace flatline::report {

namespace {

std::string format_faults(const std::vector<std::string>& names) {
  constexpr std::size_t kMostNamed = 2;
  return names.size() <= kMostNamed ? joined(names, " and ")
                                    : names.front() + " and other one-off faults";
}

// The names of the faults that a setting can outlast.
std::vector<std::string> one_off_names(const Conclusion& c) {
  std::vector<std::string> names;
  for (const results::OneOffs& faults : c.input.source.one_offs) {
    if (!std::ranges::contains(faults.causes, std::string(results::kRestart)))
      names.push_back(faults.name);
  }
  // An estimate also leaves out faults that repeat a few times.
  for (std::size_t i = 0; names.empty() && i < c.grid.trips.size(); ++i) {
    names = c.grid.trips[i];
    std::erase(names, conclusion::kRestarts);
  }
  return names;
}

// Whether a fault that tripped nothing here could trip the setting at another moment.
bool may_be_luck(const Conclusion& c, const MeasuredSetting& point) {
  return c.grid.facts.has_roles || c.input.source.earlier ||
         results::is_outside_kind(c.grid.detectors[point.detector].kind);
}

std::string survivor_sentences(const Conclusion& c) {
  if (c.choice.settings == 1 || c.grid.facts.is_run) return "";
  if (!c.choice.survivor) return " No listed setting avoids them.";
  const MeasuredSetting& survivor = *c.choice.survivor;
  std::string out =
      (may_be_luck(c, survivor) ? " The fastest setting that avoided them in this run is "
                                : " The fastest setting that avoids them is ") +
      name_in_sentence(c.grid, survivor);
  if (survivor.time.has_mean()) out += " (" + time_cell(c, survivor) + ")";
  if (!c.asked.limits.empty())
    out += survivor.judged.verdict == Verdict::met      ? ", which meets your limits"
           : survivor.judged.verdict == Verdict::missed ? ", which misses your limits"
                                                        : ", which may miss the targets";
  return out + ".";
}

// No table has detection times without the one-off faults. Names those that touch enough of the
// run to move the time.
void add_one_offs_in_time(const Conclusion& c, ConclusionWords& out) {
  const auto duration = parse_duration(c.input.source.duration);
  if (!c.choice.best || !std::isfinite(c.choice.best->time.mean) || !duration.ok()) return;
  // Half the share of the crashes that may take longer than the time.
  const double notable = c.grid.time_measure == Measure::detection_max    ? 0
                         : c.grid.time_measure == Measure::detection_p999 ? 0.0005
                                                                          : 0.005;
  std::vector<std::string> names;
  for (const results::OneOffs& faults : c.input.source.one_offs) {
    double touched = 0;
    for (const auto& [from, to] : faults.spans) touched += to - from + c.choice.best->time.mean;
    if (!std::ranges::contains(faults.causes, std::string(results::kRestart)) &&
        (faults.spans.empty() || touched > notable * duration.value().seconds()))
      names.push_back(faults.name);
  }
  if (names.empty()) return;
  const std::string faults = joined(names, " and ");
  if (c.grid.facts.has_roles) {
    out.cautions.add("Detection times may leave out a crash during " + faults +
                     ". To time one, add a crash at that moment.");
  } else {
    out.cautions.add("Detection times include crashes during " + faults + ".");
  }
}

}  // namespace

std::string format_trips(const Grid& grid, const MeasuredSetting& point) {
  return format_faults(grid.trips[point.tripped]);
}

std::string outlasting_sentences(const Conclusion& c) {
  if (!c.choice.best) return "";
  const MeasuredSetting& best = *c.choice.best;
  std::vector<std::string> names = best.outlasts ? one_off_names(c) : c.grid.trips[best.tripped];
  if (names.empty()) return "";
  if (best.outlasts && may_be_luck(c, best))
    return "In this run, " + format_faults(names) + " added no " + alarm_word(c.grid) +
           " to this setting. Whether that always holds is unknown.";
  if (best.outlasts) return "This setting outlasts " + format_faults(names) + " in all trials.";
  // If the answer names a value that is not listed, "this setting" would seem to mean that one.
  if (c.unlisted() && !is_proved(c.choice))
    return "The rates omit " + format_faults(names) + ", which trips " +
           name_in_sentence(c.grid, best) + ".";
  // To replace a leader that is cut off for long is no needless election.
  if (const auto& done = consequence_in(c.grid, c.grid.state); done.result != nullptr)
    return "With this setting, " + std::string(done.mistake) + " during " + format_faults(names) +
           ". The rates omit that, and flatline timeline on the results folder tells how it goes." +
           (c.choice.survivor ? survivor_sentences(c) : "");
  return "This setting has " + alarm_word(c.grid) + "s during " + format_faults(names) +
         ", which the rates omit." + survivor_sentences(c);
}

void add_one_off_notes(const Conclusion& c, ConclusionWords& out) {
  const Grid& grid = c.grid;
  std::map<std::string, std::size_t> counts;
  for (const MeasuredSetting& point : grid.points) {
    for (const std::string& fault : grid.trips[point.tripped]) ++counts[fault];
  }
  for (const auto& [fault, count] : counts)
    out.details.add("Left out of the rates: " + fault + ", with " + alarm_word(grid) + "s in " +
                    readable_count(static_cast<double>(count)) + " of " +
                    plural(grid.points.size(), "setting") + ".");
  const Source& source = c.input.source;
  if (source.earlier && !c.input.facts && !source.one_offs.empty() && !grid.is_estimated)
    out.cautions.add("The rows of this older folder still count one-off faults.");
  if (grid.mixed > 0)
    out.cautions.add("The rates of " + plural(grid.mixed, "setting") +
                     " may still include a one-off fault. A new run leaves it out.");
  add_one_offs_in_time(c, out);
}

}  // namespace flatline::report
