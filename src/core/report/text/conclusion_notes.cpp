#include "report/text/conclusion_notes.hpp"

#include <algorithm>
#include <cmath>
#include <map>

#include "flatline/base/holds.hpp"
#include "flatline/base/text.hpp"
#include "flatline/base/words.hpp"
#include "flatline/report/rates.hpp"
#include "report/choice/choosing.hpp"
#include "report/grid/grid_counter.hpp"
#include "report/text/fleet_words.hpp"

namespace flatline::report {
namespace {

template <typename Wanted>
std::size_t count_points(const Grid& grid, Wanted wanted) {
  return static_cast<std::size_t>(std::count_if(grid.points.begin(), grid.points.end(), wanted));
}

// Says which settings had false alarms from a one-off fault: "3 of 8 settings, this one too".
std::string tripped_by(const Conclusion& c, const std::string& fault, bool are_many) {
  const Grid& grid = c.grid;
  const auto is_tripped = [&](const GridPoint& point) {
    const std::vector<std::string>& trips = grid.trips[point.tripped];
    return std::find(trips.begin(), trips.end(), fault) != trips.end();
  };
  const std::size_t count = count_points(grid, is_tripped);
  if (count == grid.points.size()) return count == 1 ? "the setting" : "every setting";
  double slowest = 0;
  for (const GridPoint& point : grid.points) {
    if (is_tripped(point)) slowest = std::fmax(slowest, point.time.mean);
  }
  std::string out =
      readable_count(static_cast<double>(count)) + " of " + plural(grid.points.size(), "setting");
  if (c.choice.best && is_tripped(*c.choice.best)) out += ", this one too";
  const auto is_slower = [&](const GridPoint& point) { return point.time.mean > slowest; };
  if (slowest > 0 && count_points(grid, is_slower) > 0)
    out += (are_many ? ". They spare" : ". It spares") + std::string(" all that are slower than ") +
           time_rounded_up(slowest);
  return out;
}

void add_left_out(const Conclusion& c, std::vector<Remark>& out) {
  std::map<std::string, std::size_t> counts;
  for (const GridPoint& point : c.grid.points) {
    for (const std::string& fault : c.grid.trips[point.tripped]) ++counts[fault];
  }
  std::vector<std::pair<std::string, std::size_t>> faults(counts.begin(), counts.end());
  std::stable_sort(faults.begin(), faults.end(),
                   [](const auto& a, const auto& b) { return a.second > b.second; });
  for (std::size_t i = 0; i < faults.size(); ++i) {
    const std::string& fault = faults[i].first;
    const bool are_many = fault.ends_with('s') && fault.find(" at ") == std::string::npos;
    out.push_back({i == 0 && fault != "restarts" ? Priority::important : Priority::page_only,
                   "Left out of the rates: " + fault +
                       (are_many ? ", which trip " : ", which trips ") +
                       tripped_by(c, fault, are_many) + "." +
                       (i == 0 && faults.size() > 1
                            ? " " + plural(faults.size() - 1, "more cause") + " without a rate " +
                                  (faults.size() > 2 ? "are" : "is") + " left out, too."
                            : "")});
  }
  if (!faults.empty() && !c.grid.is_estimated)
    out.push_back({Priority::page_only,
                   "A fault that happens once has no rate. cells.csv and the table of all rows "
                   "still count its false alarms."});
  if (c.grid.mixed > 0)
    out.push_back(
        {Priority::important, "The rates of " + plural(c.grid.mixed, "setting") +
                                  " may still include a scripted fault; --down-to leaves it out."});
}

// The conclusion ignores one-off faults, but the full table and the exit code count them. Adds a
// note where the two verdicts differ.
void add_counted_standing(const Conclusion& c, std::vector<Remark>& out) {
  const auto& best = c.choice.best;
  if (c.asked.limits.empty() || !best) return;
  const std::string counts = "The full table and the exit code count scripted faults: there ";
  const auto differs = [](const GridPoint& p) { return p.counted.standing != p.apart.standing; };
  if (differs(*best)) {
    out.push_back({Priority::essential, counts + "this setting's standing is \"" +
                                            std::string(standing_word(best->counted.standing)) +
                                            "\"."});
  } else if (count_points(c.grid, differs) > 0) {
    out.push_back({Priority::useful, counts + "some other settings stand worse."});
  }
}

// What the figures rest on: the transport, and the sample.
void add_basis(const Conclusion& c, std::vector<Remark>& out) {
  for (const std::string& text : {situation_of(c.grid).transport, sample_said(c)}) {
    if (!text.empty()) out.push_back({Priority::essential, text});
  }
}

void add_idle_counter(const Conclusion& c, std::vector<Remark>& out) {
  const Grid& grid = c.grid;
  const std::optional<Pulling>& pull = situation_of(grid).pull;
  const auto is_shown = [&](const GridDetector& detector) { return is_counter(grid, detector); };
  if (!pull || !pull->is_counter_idle ||
      std::any_of(grid.detectors.begin(), grid.detectors.end(), is_shown))
    return;
  const bool decides = grid.unasked_meeting > 0 && c.meeting == grid.unasked_meeting;
  out.push_back({decides ? Priority::essential : Priority::page_only,
                 std::string("The rows \"pull\" count failed pings, and are left out here.") +
                     (decides ? " Only they meet the targets, which the exit code counts." : "") +
                     " To compare them with your detectors, add --axis fall=3 to a sweep."});
}

// Targets may judge the time in one state and the rate in another. No system acts on both.
void add_two_states(const Conclusion& c, std::vector<Remark>& out) {
  const auto& best = c.choice.best;
  if (!best || !best->has_two_states || !std::isfinite(best->time_in_rate_state)) return;
  const std::string& state = c.grid.state;
  const bool misses = best->time_in_rate_state > time_limit(c.grid, c.asked);
  out.push_back({Priority::essential,
                 "The targets judge different states. In the state " + state +
                     ", noticing a crash takes " + time_rounded_up(best->time_in_rate_state) +
                     (misses ? ", which is over the limit" : "") +
                     ". To judge both there, end both targets with \"of " + state + "\"."});
}

// Gives the reason if the choice is only counted, or if a counted setting might have won.
void add_only_counted(const Conclusion& c, std::vector<Remark>& out) {
  const Grid& grid = c.grid;
  const auto& best = c.choice.best;
  if (!best) return;
  const auto because = [&](const GridPoint& point) {
    return " only counted, because " + grid.reasons_to_count[point.counted_because] + ".";
  };
  if (best->counted_because != 0)
    return out.push_back({Priority::essential, "The rate of this setting is" + because(*best)});
  const bool is_proved = c.choice.ground == Ground::met || c.choice.ground == Ground::surely_quiet;
  const auto might_win = [&](const GridPoint& point) {
    const bool is_open = c.asked.limits.empty() ? !(point.rate.lo > kOnceAMonth)
                                                : point.apart.standing == Standing::undecided;
    return point.counted_because != 0 && is_open && (!is_proved || is_faster(point, *best));
  };
  const auto first = std::find_if(grid.points.begin(), grid.points.end(), might_win);
  if (first == grid.points.end()) return;
  const std::size_t count = count_points(grid, might_win);
  out.push_back({Priority::important,
                 plural(count, is_proved ? "faster setting" : "other setting") + " may do, but " +
                     (count == 1 ? "its rate is" : "their rates are") + because(*first)});
}

// A single setting that always suspects is usual in a grid. A whole detector is a mistake.
void add_useless_detectors(const Grid& grid, std::vector<Remark>& out) {
  std::map<std::uint32_t, const GridPoint*> useless;
  for (const GridPoint& point : grid.points) useless.emplace(point.detector, &point);
  for (const GridPoint& point : grid.points) {
    if (!point.always_suspects) useless.erase(point.detector);
  }
  std::vector<std::string> names;
  for (const auto& [detector, point] : useless) {
    names.push_back(detector_said(grid.detectors[detector]));
    for (std::size_t p = 0; p < grid.values.size(); ++p) {
      std::string hint = missing_axis(grid.table.parameters[p], grid.value_of(*point, p).text);
      if (!hint.empty()) out.push_back({Priority::important, std::move(hint)});
    }
  }
  if (!names.empty() && names.size() < grid.detectors.size())
    out.insert(out.begin(), {Priority::important,
                             "Never chosen: " + joined(names, " and ") +
                                 (names.size() == 1 ? ", which suspects" : ", which suspect") +
                                 " healthy nodes all the time."});
}

// No table has detection times without the one-off faults. Names those that touch enough of the
// run to move the time.
void add_one_offs_in_time(const Conclusion& c, std::vector<Remark>& out) {
  const auto duration = parse_duration(c.input.source.duration);
  if (!c.choice.best || !std::isfinite(c.choice.best->time.mean) || !duration.ok()) return;
  // Half the share of the crashes that may take longer than the time.
  const double notable = c.grid.time_measure == Measure::detection_max    ? 0
                         : c.grid.time_measure == Measure::detection_p999 ? 0.0005
                                                                          : 0.005;
  std::vector<std::string> names;
  for (const OneOffs& faults : c.input.source.one_offs) {
    double touched = 0;
    for (const auto& [from, to] : faults.spans) touched += to - from + c.choice.best->time.mean;
    if (!holds(faults.causes, std::string("restart")) &&
        (faults.spans.empty() || touched > notable * duration.value().seconds()))
      names.push_back(faults.name);
  }
  if (!names.empty())
    out.push_back({Priority::essential,
                   "The detection times include crashes during " + joined(names, " and ") +
                       ". For the usual times, simulate without such faults."});
}

std::string gray_caution(const Grid& grid) {
  return "In a gray failure a service dies while its heartbeats go on. Of " +
         readable_count(grid.gray_failures) + " in the run, no setting noticed " +
         (grid.gray_found == 0 ? "any" : "more than " + readable_count(grid.gray_found)) +
         ": check the service itself as well.";
}

}  // namespace

std::string capitalised(std::string text) {
  if (!text.empty() && text[0] >= 'a' && text[0] <= 'z')
    text[0] = static_cast<char>(text[0] - 'a' + 'A');
  return text;
}

std::string average_note(const Conclusion& c) {
  const UnlikeNodes& unlike = c.asked.unlike;
  if (unlike.count == 0 || c.grid.is_of_cluster) return "";
  return "That rate is the average over " + plural(unlike.count, "node") +
         " whose links or faults differ. To see the worst, " +
         (unlike.option.empty() ? "give every node the worst of them."
                                : "watch each kind alone, as with " + unlike.option + ".");
}

std::vector<Remark> cautions_of(const Conclusion& c) {
  const Grid& grid = c.grid;
  std::vector<Remark> out;
  add_useless_detectors(grid, out);
  add_two_states(c, out);
  add_only_counted(c, out);
  add_left_out(c, out);
  add_one_offs_in_time(c, out);
  add_counted_standing(c, out);
  add_idle_counter(c, out);
  if (c.choice.best && c.choice.best->is_assumed)
    out.push_back({Priority::important,
                   "The rate is assumed: the record behind the scenario is too short to know it."});
  constexpr double kSeveral = 1.5;
  if (const auto& best = c.choice.best; best && best->rate.has_mean() && best->watched > kSeveral &&
                                        !grid.is_of_cluster && !is_fleet(c)) {
    const Estimate all{best->rate.mean * best->watched, best->rate.lo * best->watched,
                       best->rate.hi * best->watched};
    const bool is_asked =
        std::any_of(c.asked.limits.begin(), c.asked.limits.end(),
                    [](const Limit& limit) { return limit.measure == Measure::alarms_of_cluster; });
    out.push_back({is_asked ? Priority::important : Priority::page_only,
                   "In the whole cluster, this setting errs " + times_said(all) + "."});
  }
  if (grid.gray_failures > 0) out.push_back({Priority::important, gray_caution(grid)});
  if (c.choice.best && c.choice.best->misses_crashes)
    out.push_back(
        {Priority::page_only, "Some crashed nodes were back before this setting noticed them."});
  const std::size_t always_suspecting =
      count_points(grid, [](const GridPoint& p) { return p.always_suspects; });
  if (always_suspecting > 0 && always_suspecting < grid.points.size())
    out.push_back({Priority::page_only,
                   plural(always_suspecting, "setting") +
                       (always_suspecting == 1 ? " errs" : " err") +
                       " at more than one heartbeat in ten, as a timeout below the interval does, "
                       "or most of the time. Such a setting is never chosen."});
  add_basis(c, out);
  return out;
}

std::vector<std::string> facts_of(const Conclusion& c) {
  const Source& source = c.input.source;
  const std::size_t conditions = c.grid.conditions.size();
  std::vector<std::string> out;
  if (conditions == 1) {
    out.push_back(plural(c.grid.points.size(), "setting"));
  } else if (c.choice.settings * conditions == c.grid.points.size()) {
    out.push_back(plural(c.choice.settings, "setting") + " under " +
                  plural(conditions, "condition"));
  } else {
    out.push_back(plural(c.grid.points.size(), "setting") + " in " +
                  plural(conditions, "condition"));
  }
  const auto duration = parse_duration(source.duration);
  const std::string length =
      duration.ok() ? span_said(duration.value().seconds()) : source.duration;
  if (source.replayed) {
    out.push_back(length + " replayed");
    return out;
  }
  if (source.nodes > 0) out.push_back(plural(static_cast<std::uint64_t>(source.nodes), "node"));
  const std::string runs =
      source.replications > 1 ? std::to_string(source.replications) + " runs of " : "";
  if (!length.empty()) out.push_back(runs + length + " simulated");
  if (c.grid.down_to > 0) out.push_back("rates down to " + limit_said(c.grid.down_to));
  return out;
}

}  // namespace flatline::report
