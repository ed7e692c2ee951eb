#include "report/text/conclusion_notes.hpp"

#include <algorithm>
#include <cmath>
#include <map>

#include "base/rates.hpp"
#include "base/text.hpp"
#include "base/words.hpp"
#include "conclusion/choice/choosing.hpp"
#include "conclusion/choice/contenders.hpp"
#include "conclusion/choice/shortlist.hpp"
#include "conclusion/other_states.hpp"
#include "report/text/alarm_words.hpp"
#include "report/text/cost_words.hpp"
#include "report/text/fleet_words.hpp"
#include "report/text/group_words.hpp"
#include "report/text/one_off_words.hpp"
#include "report/text/robustness_words.hpp"
#include "report/text/scope_words.hpp"
#include "report/text/text.hpp"
#include "report/text/traffic_words.hpp"

namespace flatline::report {
namespace {

template <typename Wanted>
std::size_t count_points(const Grid& grid, Wanted wanted) {
  return static_cast<std::size_t>(std::count_if(grid.points.begin(), grid.points.end(), wanted));
}

// What the figures rest on: the transport, and the sample.
void add_basis(const Conclusion& c, ConclusionWords& out) {
  const Facts& facts = c.grid.facts;
  const auto is_raft = [](const GridDetector& one) { return one.kind == "raft"; };
  const bool lacks_tcp =
      facts.has_udp && !facts.has_tcp && std::ranges::all_of(c.grid.detectors, is_raft);
  if (lacks_tcp) {
    out.cautions.add("The links use UDP. etcd and Consul use TCP: add --set transport=tcp.");
  } else if (facts.has_tcp || facts.has_udp) {
    out.details.add(transport_sentence(facts.has_tcp, facts.has_udp));
  }
  out.cautions.add(format_sample(c));
}

void add_idle_connection(const Conclusion& c, ConclusionWords& out) {
  const Grid& grid = c.grid;
  double interval_s = grid.facts.idle_interval_s;
  // A recording does not tell its transport.
  const bool is_recorded = c.input.source.replayed || grid.facts.rarest > 0;
  if (!c.chosen() || (is_recorded && grid.facts.idles_over_udp)) return;
  if (grid.interval && !std::isnan(interval_s) && !c.keeps_unlisted)
    interval_s = grid.value_of(*c.chosen(), *grid.interval).number;
  std::string text = idle_sentence(interval_s, grid.facts.idles_over_udp);
  if (text.empty() && grid.facts.disconnects())
    text = "A proxy's idle timeout (often 60 s) is not simulated, and may cut a wait short.";
  out.cautions.add(std::move(text));
}

void add_idle_counter(const Conclusion& c, ConclusionWords& out) {
  const Grid& grid = c.grid;
  const std::optional<Pulling>& pull = grid.facts.pull;
  const auto is_shown = [&](const GridDetector& detector) { return is_counter(grid, detector); };
  if (!pull || !pull->is_counter_idle ||
      std::any_of(grid.detectors.begin(), grid.detectors.end(), is_shown))
    return;
  out.details.add(
      "The rows \"pull\" count failed pings, and take no part in the answer. To compare them with "
      "your detectors, add --axis fall=3 to a sweep.");
}

// Targets may judge the time in one state and the rate in another. No system acts on both.
void add_two_states(const Conclusion& c, ConclusionWords& out) {
  const auto& best = c.chosen();
  if (!best || !best->has_two_states || c.asked.has_further_limits() ||
      !std::isfinite(best->time_in_rate_state))
    return;
  const std::string& state = c.grid.state;
  out.cautions.add("Your limits judge different states. In the state " + state +
                   ", the detection time is " + time_rounded_up(best->time_in_rate_state) +
                   ", and has no limit. To judge both there, end both targets with \"of " + state +
                   "\".");
}

// Gives the reason if the choice is only counted, or if a counted setting might have won.
void add_only_counted(const Conclusion& c, ConclusionWords& out) {
  const Grid& grid = c.grid;
  const auto& best = c.chosen();
  if (!best) return;
  const auto because = [&](const MeasuredSetting& point) {
    return " only counted, because " + grid.reasons_to_count[point.counted_because] + ".";
  };
  if (best->counted_because != 0)
    return out.cautions.add("The rate of this setting is" + because(*best));
  const bool is_proved = conclusion::is_proved(c);
  if (c.caveats.counts_loss)
    out.cautions.add(
        "For this protocol and these links, false alarms from loss and delay alone are "
        "only counted.");
  const auto might_win = [&](const MeasuredSetting& point) {
    const bool is_open = c.asked.limits.empty() ? !(point.rate.lo > kOnceAMonth)
                                                : point.judged.verdict == Verdict::undecided;
    return point.counted_because != 0 && is_open &&
           (!is_proved || (is_faster(point, *best) && !keeps_current(c)));
  };
  const auto first = std::find_if(grid.points.begin(), grid.points.end(), might_win);
  if (first == grid.points.end()) return;
  const std::size_t count = count_points(grid, might_win);
  out.cautions.add(plural(count, is_proved ? "faster setting" : "other setting") + " may do, but " +
                   (count == 1 ? "its rate is" : "their rates are") + because(*first));
}

// What the figures of the choice cannot show by themselves.
void add_crashes_and_splits(const Conclusion& c, ConclusionWords& out) {
  const auto& best = c.chosen();
  const std::size_t splitting =
      count_points(c.grid, [](const MeasuredSetting& p) { return p.splits; });
  if (splitting > 0) {
    const bool is_own = !best || best->splits;
    (is_own ? out.cautions : out.details)
        .add((best && is_own ? "With this setting" : "With " + plural(splitting, "setting")) +
             " the team can split for good, so that a healthy node stays dead." +
             (c.grid.is_estimated
                  ? ""
                  : " A split team raises few new false alarms, so the count is too low."));
  }
  if (best && c.caveats.has_forgetful_monitor && std::isinf(best->time.mean))
    out.cautions.add(
        "A monitor that restarts has forgotten the nodes, and never notices one that died "
        "meanwhile. "
        "No timeout fixes that; a second monitor does.");
  if (best && best->has_unforeseen_crashes)
    out.cautions.add(
        "Crashes in the run took longer than all crash experiments, so the detection "
        "time is that of the run's own crashes.");
}

// A single setting that always suspects is usual in a grid. A whole detector is a mistake.
void add_useless_detectors(const Grid& grid, ConclusionWords& out) {
  std::map<std::uint32_t, const MeasuredSetting*> useless;
  for (const MeasuredSetting& point : grid.points) useless.emplace(point.detector, &point);
  for (const MeasuredSetting& point : grid.points) {
    if (!point.always_suspects) useless.erase(point.detector);
  }
  std::vector<std::string> names;
  for (const auto& [detector, point] : useless) {
    names.push_back(detector_said(grid.detectors[detector]));
    for (std::size_t p = 0; p < grid.values.size(); ++p) {
      out.cautions.add(missing_axis(grid.table.parameters[p], grid.value_of(*point, p).text));
    }
  }
  if (!names.empty() && names.size() < grid.detectors.size())
    out.cautions.add(
        (grid.facts.is_run ? "Of no use: " : "Never chosen: ") + joined(names, " and ") +
        (names.size() == 1 ? ", which suspects" : ", which suspect") + " healthy nodes too often.");
}

// "With timeout 1 s and 2 other settings, ". Empty if the grid has no such setting.
std::string with_settings(const Grid& grid, bool MeasuredSetting::* flag) {
  const auto first = std::ranges::find_if(grid.points, flag);
  if (first == grid.points.end()) return "";
  const auto others = static_cast<std::size_t>(std::ranges::count_if(grid.points, flag)) - 1;
  if (others + 1 == grid.points.size())
    return others == 0 ? "With this setting, " : "With each of these settings, ";
  const std::string& condition = grid.conditions[first->condition];
  return "With " + name_in_sentence(grid, *first) + (condition.empty() ? "" : " at " + condition) +
         (others == 0 ? "" : ", and with " + plural(others, "other setting")) + ", ";
}

// Says whose rates the answer shows, if the groups of nodes differ.
void add_worst_group(const Conclusion& c, const MeasuredSetting& best, ConclusionWords& out) {
  constexpr double kNotablyWorse = 1.3;
  const Grid& grid = c.grid;
  if (grid.is_of_cluster) return;
  std::vector<MeasuredSetting> shown{best};
  for (const ShortRow& row : c.alternatives.shortlist) shown.push_back(row.at);
  const auto is_unknown = [](const MeasuredSetting& one) {
    return one.rate.group().empty() && one.rate.is_range();
  };
  // A value between the listed ones was measured only for its worst group. Below the rates
  // of several states, one average would not tell which it belongs to.
  const double average = answers_between(c) || (c.asked.has_further_limits() && grid.names_states)
                             ? kAbsent
                             : best.average;
  if (grid.has_worst_groups && std::ranges::any_of(shown, is_unknown))
    return out.cautions.add(unknown_group_sentence(average, grid.period));
  SharedScope scope(grid);
  for (const MeasuredSetting& one : shown) {
    scope.add(one.rate);
    for (const conclusion::Figure& figure : one.by_limit) {
      if (!figure.group().empty()) scope.add(figure);
    }
  }
  // A choice without a rate has no worst group, but the other rows of the table may.
  const auto first =
      std::ranges::find_if(shown, [](auto& one) { return !one.rate.group().empty(); });
  if (first == shown.end()) return;
  const bool differs = !(first->rate.mean < kNotablyWorse * first->average);
  (differs ? out.cautions : out.details)
      .add(scope.has_several_groups()
               ? worst_groups_sentence(average, grid.period)
               : worst_group_sentence(first->rate.group(), average, grid.period));
}

// The rate of one node is that of the worst group, and the sum of many is what an operator sees.
void add_nodes(const Conclusion& c, const MeasuredSetting& best, ConclusionWords& out) {
  constexpr double kSeveral = 1.5, kMany = 30;
  const Grid& grid = c.grid;
  // The cluster's restarts then take the place of the nodes' rates.
  if (counts_restarts(c)) return;
  add_worst_group(c, *answered(c), out);
  if (best.is_fast_enough) out.cautions.add(slow_group_sentence(c.caveats.groups));
  if (c.input.source.understates)
    out.cautions.add(
        "These rates of an earlier flatline may be too low for this scenario. For today's, sweep "
        "again with a new --out.");
  out.add_minor(incident_sentence(c.caveats.incident));
  if (answers_between(c)) return;  // It has no rate of the cluster.
  if (is_fleet(c)) return out.add_minor(fleet_sentence(c, best));
  if (!best.cluster_rate.has_mean() || !(best.watched > kSeveral) || grid.is_of_cluster) return;
  const bool is_asked =
      std::ranges::count(c.asked.limits, Measure::alarms_of_cluster, &Limit::measure) > 0;
  const std::string whole = "In the whole cluster, this setting makes a " + alarm_word(grid) + " " +
                            rate_phrase(grid.period, best.cluster_rate) + ".";
  is_asked || best.watched > kMany ? out.add_minor(whole) : out.details.add(whole);
}

// The cause is that of the false alarms whose limit decides.
void add_main_cause(const Conclusion& c, const MeasuredSetting& best, ConclusionWords& out) {
  const Grid& grid = c.grid;
  const std::optional<std::size_t> limit = deciding_limit(c);
  const conclusion::LimitFigure of =
      limit && c.asked.limits[*limit].is_rate()
          ? best.by_limit[*limit]
          : conclusion::LimitFigure{best.rate, best.cause_share, best.cause};
  if (!(of.cause_share > 0)) return;
  const std::string alarms = alarm_word(grid) + "s", &cause = grid.table.causes[of.cause];
  const std::string lead =
      capitalised(state_lead(grid, of) + "the main cause of " +
                  (answers_between(c) ? "the " + alarms + " of " + name_in_sentence(grid, best)
                                      : "its " + alarms));
  const std::string share = " (" + readable_percent(of.cause_share) + ").";
  if (c.caveats.has_empty_window && cause == name_of(qos::Cause::restart))
    return out.cautions.add(lead + ": the empty window after a restart" + share +
                            " Plain phi libraries keep their window, and do not make these.");
  (has_table(c) ? out.details : out.cautions).add(lead + ": " + cause_in_words(cause) + share);
}

// A central monitor bears all the load, which the total of all nodes does not show.
std::string busiest_sentence(const Conclusion& c) {
  std::vector<MeasuredSetting> points{*c.chosen()};
  for (const Contender& one : c.alternatives.contenders) points.push_back(one.best);
  std::vector<std::string> protocols, parts;
  for (const MeasuredSetting& point : points) {
    if (std::isnan(point.busiest) || std::ranges::contains(protocols, protocol_of(c.grid, point)))
      continue;
    protocols.push_back(protocol_of(c.grid, point));
    parts.push_back(plain_number(in_digits(point.busiest, 2)) +
                    (parts.empty() ? " messages a second with " : " with ") + protocols.back());
  }
  return parts.size() < 2 ? "" : "The busiest node handles " + joined(parts, " and ") + ".";
}

}  // namespace

std::string never_trusted_sentence(const Conclusion& c) {
  const auto first = std::ranges::find_if(c.grid.points, &MeasuredSetting::never_trusts);
  if (first == c.grid.points.end()) return "";
  const std::string with = with_settings(c.grid, &MeasuredSetting::never_trusts);
  if (!std::isnan(first->no_leader_share))
    return with + "the members cannot keep a single leader, even without faults.";
  constexpr std::size_t kMostNamed = 4;
  std::vector<std::string> names = c.caveats.never_trusted;
  if (names.size() > kMostNamed) {
    names[kMostNamed - 1] = std::to_string(names.size() + 1 - kMostNamed) + " more";
    names.resize(kMostNamed);
  }
  return with + nodes_of_groups(names) +
         " are never trusted, even without faults: their messages are lost or come too late.";
}

std::string two_holders_sentence(const Conclusion& c) {
  const std::string with = with_settings(c.grid, &MeasuredSetting::has_two_holders);
  if (with.empty()) return "";
  const bool is_ruled_out = std::ranges::any_of(c.grid.points, &MeasuredSetting::is_ruled_out);
  return with + "a holder that is cut off serves on past the ttl, so the lease has two holders. " +
         (is_ruled_out ? "Such a setting is chosen last." : "Shorten give_up_after.");
}

void add_notes(const Conclusion& c, ConclusionWords& out) {
  const Grid& grid = c.grid;
  if (!c.input.source.complete && !c.input.source.name.empty())
    out.cautions.add("These results are incomplete: rows are missing.");
  if (const std::optional<MeasuredSetting>& best = c.chosen()) {
    constexpr double kNotable = 0.01;
    if (best->no_leader_share > kNotable)
      out.cautions.add("Nobody leads for " +
                       plain_number(in_digits(100 * best->no_leader_share, 2)) + " % of the run.");
    if (const std::optional<double> survives_s = c.caveats.survives_s; survives_s > 0)
      out.add_minor("Your scenario has no pauses. This setting survives one of " +
                    round_time(rounded_down(*survives_s)) + ".");
    if (!c.keeps_unlisted) out.cautions.add(outlasting_sentences(c));
    add_nodes(c, *best, out);
    if (compares_protocols(grid)) out.add_minor(busiest_sentence(c));
    // Without a choice, the answer itself names the nodes that are never trusted.
    out.cautions.add(never_trusted_sentence(c));
    add_main_cause(c, *best, out);
  }
  out.cautions.add(two_holders_sentence(c));
  add_useless_detectors(grid, out);
  add_two_states(c, out);
  add_only_counted(c, out);
  add_crashes_and_splits(c, out);
  add_one_off_notes(c, out);
  add_idle_connection(c, out);
  add_idle_counter(c, out);
  if (grid.facts.misses_gray_failures) {
    out.cautions.add(kGrayCaution);
  } else if (c.caveats.misses_gray_failures) {
    out.cautions.add(
        "This setting misses gray failures, in which a service dies while its heartbeats go on. "
        "Other listed settings detect them.");
  }
  if (c.chosen() && c.chosen()->misses_crashes)
    out.details.add("Some crashed nodes were back before this setting detected them.");
  const std::size_t always_suspecting = count_points(
      grid, [](const MeasuredSetting& p) { return p.always_suspects && !p.never_trusts; });
  if (always_suspecting > 0 && always_suspecting < grid.points.size())
    out.details.add(plural(always_suspecting, "setting") +
                    (always_suspecting == 1 ? " makes" : " make") + " a " + alarm_word(grid) +
                    " too often: at more than one heartbeat in ten, or most of the time. Such a "
                    "setting is never chosen.");
  add_basis(c, out);
}

std::vector<std::string> facts_of(const Conclusion& c) {
  const Source& source = c.input.source;
  const std::size_t conditions = c.grid.conditions.size();
  std::vector<std::string> out;
  if (conditions == 1) {
    out.push_back(plural(c.grid.points.size(), "setting"));
  } else if (c.choice.settings * conditions == c.grid.points.size()) {
    out.push_back(plural(c.choice.settings, "setting") + under(c.grid, std::to_string(conditions)) +
                  "s");
  } else {
    out.push_back(plural(c.grid.points.size(), "setting") + " in " +
                  plural(conditions, condition_word(c.grid)));
  }
  const auto duration = parse_duration(source.duration);
  const std::string length =
      duration.ok() ? span_said(duration.value().seconds()) : source.duration;
  if (source.replayed) {
    out.push_back(length + " replayed");
    return out;
  }
  const double fewest = c.grid.facts.fewest_nodes;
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
