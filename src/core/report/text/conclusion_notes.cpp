#include "report/text/conclusion_notes.hpp"

#include <algorithm>
#include <cmath>
#include <map>

#include "flatline/base/text.hpp"
#include "flatline/base/words.hpp"
#include "flatline/report/rates.hpp"
#include "report/choice/choosing.hpp"
#include "report/grid/grid_counter.hpp"
#include "report/text/fleet_words.hpp"
#include "report/text/one_off_words.hpp"
#include "report/text/robustness_words.hpp"
#include "report/text/traffic_words.hpp"

namespace flatline::report {
namespace {

template <typename Wanted>
std::size_t count_points(const Grid& grid, Wanted wanted) {
  return static_cast<std::size_t>(std::count_if(grid.points.begin(), grid.points.end(), wanted));
}

// What the figures rest on: the transport, and the sample.
void add_basis(const Conclusion& c, std::vector<Remark>& out) {
  const Facts& facts = facts_about(c.grid);
  const auto is_raft = [](const GridDetector& one) { return one.kind == "raft"; };
  const bool lacks_tcp =
      facts.has_udp && !facts.has_tcp && std::ranges::all_of(c.grid.detectors, is_raft);
  if (lacks_tcp) {
    out.push_back({Priority::essential,
                   "The links use UDP. etcd and Consul use TCP: add --set transport=tcp."});
  } else if (facts.has_tcp || facts.has_udp) {
    out.push_back({Priority::page_only, transport_sentence(facts.has_tcp, facts.has_udp)});
  }
  if (const std::string text = format_sample(c); !text.empty())
    out.push_back({Priority::essential, text});
}

void add_idle_connection(const Conclusion& c, std::vector<Remark>& out) {
  const Grid& grid = c.grid;
  double interval_s = facts_about(grid).idle_interval_s;
  // A recording does not tell its transport.
  const bool is_recorded = c.input.source.replayed || facts_about(grid).rarest > 0;
  if (!c.choice.best || (is_recorded && facts_about(grid).idles_over_udp)) return;
  if (grid.interval && !std::isnan(interval_s))
    interval_s = grid.value_of(*c.choice.best, *grid.interval).number;
  std::string text = idle_sentence(interval_s, facts_about(grid).idles_over_udp);
  if (text.empty() && facts_about(grid).disconnects())
    text = "A proxy's idle timeout (often 60 s) is not simulated, and may cut a wait short.";
  if (!text.empty()) out.push_back({Priority::essential, std::move(text)});
}

void add_idle_counter(const Conclusion& c, std::vector<Remark>& out) {
  const Grid& grid = c.grid;
  const std::optional<Pulling>& pull = facts_about(grid).pull;
  const auto is_shown = [&](const GridDetector& detector) { return is_counter(grid, detector); };
  if (!pull || !pull->is_counter_idle ||
      std::any_of(grid.detectors.begin(), grid.detectors.end(), is_shown))
    return;
  const bool decides = grid.unasked_meeting > 0 && c.meeting == grid.unasked_meeting;
  out.push_back(
      {decides ? Priority::important : Priority::page_only,
       std::string(decides ? "" : "The rows \"pull\" count failed pings, and are left out here. ") +
           "To compare them with your detectors, add --axis fall=3 to a sweep."});
}

// Targets may judge the time in one state and the rate in another. No system acts on both.
void add_two_states(const Conclusion& c, std::vector<Remark>& out) {
  const auto& best = c.choice.best;
  if (!best || !best->has_two_states || !std::isfinite(best->time_in_rate_state)) return;
  const std::string& state = c.grid.state;
  const bool misses = best->time_in_rate_state > time_limit(c.grid, c.asked);
  out.push_back({Priority::essential,
                 "The targets judge different states. In the state " + state +
                     ", the detection time is " + time_rounded_up(best->time_in_rate_state) +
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
  const bool is_proved = report::is_proved(c.choice);
  if (robustness_of(c).counts_loss)
    out.push_back({is_proved ? Priority::important : Priority::essential,
                   "For this protocol and these links, false alarms from loss and delay alone are "
                   "only counted. The interval includes the upper bound of that count."});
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

// What the figures of the choice cannot show by themselves.
void add_crashes_and_splits(const Conclusion& c, std::vector<Remark>& out) {
  const auto& best = c.choice.best;
  const std::size_t splitting = count_points(c.grid, [](const GridPoint& p) { return p.splits; });
  if (splitting > 0) {
    const bool is_own = !best || best->splits;
    out.push_back(
        {is_own ? Priority::essential : Priority::useful,
         (best && is_own ? "With this setting" : "With " + plural(splitting, "setting")) +
             " the team can split for good, so that a healthy node stays dead." +
             (c.grid.is_estimated
                  ? ""
                  : " A split team raises few new false alarms, so the count is too low.")});
  }
  if (best && best->has_unforeseen_crashes)
    out.push_back({Priority::essential,
                   "Crashes in the run took longer than all crash experiments, so the detection "
                   "time is that of the run's own crashes."});
  if (robustness_of(c).omits_restarts)
    out.push_back({Priority::essential,
                   "The estimate leaves out crashes, although a restart can cause a " +
                       alarm_word(c.grid) + " here. A long run without down_to counts those."});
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
                             (facts_about(grid).is_run ? "Of no use: " : "Never chosen: ") +
                                 joined(names, " and ") +
                                 (names.size() == 1 ? ", which suspects" : ", which suspect") +
                                 " healthy nodes all the time."});
}

std::string gray_caution(const Grid& grid) {
  return "In a gray failure a service dies while its heartbeats go on. Of " +
         readable_count(grid.gray_failures) + " in the run, no setting detected " +
         (grid.gray_found == 0 ? "any" : "more than " + readable_count(grid.gray_found)) +
         ": check the service itself as well.";
}

// "With timeout 1 s and 2 other settings, ". Empty if the grid has no such setting.
std::string with_settings(const Grid& grid, bool GridPoint::*flag) {
  const auto first = std::ranges::find_if(grid.points, flag);
  if (first == grid.points.end()) return "";
  const auto others = static_cast<std::size_t>(std::ranges::count_if(grid.points, flag)) - 1;
  if (others + 1 == grid.points.size())
    return others == 0 ? "With this setting, " : "With each of these settings, ";
  const std::string& condition = grid.conditions[first->condition];
  return "With " + name_in_sentence(grid, *first) + (condition.empty() ? "" : " at " + condition) +
         (others == 0 ? "" : ", and with " + plural(others, "other setting")) + ", ";
}

}  // namespace

std::string never_trusted_sentence(const Conclusion& c) {
  const auto first = std::ranges::find_if(c.grid.points, &GridPoint::never_trusts);
  if (first == c.grid.points.end()) return "";
  const std::string with = with_settings(c.grid, &GridPoint::never_trusts);
  if (!std::isnan(first->no_leader_share))
    return with + "the members cannot keep a single leader, even without faults.";
  constexpr std::size_t kMostNamed = 4;
  std::vector<std::string> names = robustness_of(c).never_trusted;
  if (names.size() > kMostNamed) {
    names[kMostNamed - 1] = plural(names.size() + 1 - kMostNamed, "more group");
    names.resize(kMostNamed);
  }
  return with + (names.empty() ? "some nodes" : "the nodes of " + joined(names, " and ")) +
         " are never trusted, even without faults: their messages are lost or come too late.";
}

std::string two_holders_sentence(const Conclusion& c) {
  const std::string with = with_settings(c.grid, &GridPoint::has_two_holders);
  if (with.empty()) return "";
  const bool is_ruled_out = std::ranges::any_of(c.grid.points, &GridPoint::is_ruled_out);
  return with + "a holder that is cut off serves on past the ttl, so the lease has two holders. " +
         (is_ruled_out ? "Such a setting is never chosen." : "Shorten give_up_after.");
}

std::string average_note(const Conclusion& c) {
  const UnlikeNodes& unlike = c.asked.unlike;
  if (const auto& best = c.choice.best; best && !robustness_of(c).groups.empty())
    return group_sentence(robustness_of(c), best->cluster_rate.mean / best->watched / kOnceAMonth,
                          c.choice.ground == Ground::met, c.grid.is_per_hour);
  if (unlike.count == 0 || c.grid.is_of_cluster) return "";
  return "That rate is the average over " + plural(unlike.count, "node") +
         " whose links or faults differ. To see the worst, " +
         (unlike.option.empty() ? "give every node the worst of them."
                                : "watch each kind alone, as with " + unlike.option + ".");
}

Remark deadline_tie_remark(const Conclusion& c) {
  const DeadlineTies& ties = robustness_of(c).deadline_ties;
  const auto& late = facts_about(c.grid).late_rows;
  const std::string tied = "A heartbeat that arrives exactly on its deadline counts as ";
  if (ties.is_untried)
    return {Priority::important,
            tied + "in time here. Jitter can make it late: wait a bit longer."};
  if (late.empty()) return {};
  const bool names_other = ties.choice_of_tables && !facts_about(c.grid).is_run;
  const bool matters =
      names_other || ties.change_verdict || !c.choice.best || late.contains(c.choice.best->cell);
  return {matters ? Priority::essential : Priority::useful,
          tied + "late here, but as in time in the full table" +
              (names_other ? ", where " + name_in_sentence(c.grid, *ties.choice_of_tables) +
                                 " is enough. A slightly longer timeout than that avoids the tie."
                           : ".")};
}

std::vector<Remark> cautions_of(const Conclusion& c) {
  const Grid& grid = c.grid;
  std::vector<Remark> out;
  add_useless_detectors(grid, out);
  // Without a choice, the answer itself names the nodes that are never trusted.
  for (std::string text :
       {c.choice.best ? never_trusted_sentence(c) : "", two_holders_sentence(c)}) {
    if (!text.empty()) out.push_back({Priority::essential, std::move(text)});
  }
  add_two_states(c, out);
  add_only_counted(c, out);
  add_crashes_and_splits(c, out);
  add_one_off_notes(c, out);
  if (Remark tie = deadline_tie_remark(c); !tie.text.empty()) out.push_back(std::move(tie));
  if (std::string text = exit_code_sentence(c); !text.empty())
    out.push_back({Priority::essential, std::move(text)});
  add_idle_connection(c, out);
  add_idle_counter(c, out);
  constexpr double kSeveral = 1.5, kMany = 30;
  if (const auto& best = c.choice.best; best && best->rate.has_mean() && best->watched > kSeveral &&
                                        !grid.is_of_cluster && !is_fleet(c)) {
    const Estimate all{best->rate.mean * best->watched, best->rate.lo * best->watched,
                       best->rate.hi * best->watched};
    const bool is_asked =
        std::any_of(c.asked.limits.begin(), c.asked.limits.end(),
                    [](const Limit& limit) { return limit.measure == Measure::alarms_of_cluster; });
    out.push_back({is_asked || best->watched > kMany ? Priority::important : Priority::page_only,
                   "In the whole cluster, this setting makes a " + alarm_word(grid) + " " +
                       rate_phrase(grid.is_per_hour, all) + "."});
  }
  if (grid.gray_failures > 0) out.push_back({Priority::important, gray_caution(grid)});
  if (c.choice.best && c.choice.best->misses_crashes)
    out.push_back(
        {Priority::page_only, "Some crashed nodes were back before this setting detected them."});
  const std::size_t always_suspecting =
      count_points(grid, [](const GridPoint& p) { return p.always_suspects && !p.never_trusts; });
  if (always_suspecting > 0 && always_suspecting < grid.points.size())
    out.push_back({Priority::page_only,
                   plural(always_suspecting, "setting") +
                       (always_suspecting == 1 ? " makes" : " make") + " a " + alarm_word(grid) +
                       " nearly all the time, as a timeout below the interval does. Such a setting "
                       "is never chosen."});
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
  const double fewest = facts_about(c.grid).fewest_nodes;
  if (source.nodes > 0)
    out.push_back((fewest < source.nodes ? readable_count(fewest) + " to " : "") +
                  plural(static_cast<std::uint64_t>(source.nodes), "node"));
  const std::string runs =
      source.replications > 1 ? std::to_string(source.replications) + " runs of " : "";
  if (!length.empty()) out.push_back(runs + length + " simulated");
  if (c.grid.down_to > 0) out.push_back("rates down to " + limit_said(c.grid.down_to));
  return out;
}

}  // namespace flatline::report
