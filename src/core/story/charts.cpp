// Chooses what the charts of a story show: the lanes, and the time of each close-up.

#include <algorithm>
#include <cmath>

#include "base/evenly.hpp"
#include "report/text/text.hpp"
#include "story/chapters.hpp"
#include "story/gauge.hpp"
#include "story/leaders.hpp"
#include "story/suspicions.hpp"
#include "story/words.hpp"

namespace flatline::story {
namespace {

using world::FaultKind;

constexpr std::size_t kMostLanes = 12, kMostPanels = 4;

// The time that a chart shows.
struct Window {
  SimInstant begin{}, end{};

  [[nodiscard]] bool meets(SimInstant first, SimInstant last) const {
    return first < end && last >= begin;
  }
  [[nodiscard]] report::Shade shade(SimInstant first, SimInstant last, std::string what,
                                    SimInstant origin = {}) const {
    return {(std::max(first, begin) - origin).seconds(), (std::min(last, end) - origin).seconds(),
            std::move(what)};
  }
  [[nodiscard]] std::vector<double> times(const std::vector<SimInstant>& all,
                                          SimInstant origin = {}) const {
    std::vector<double> out;
    for (const SimInstant at : all) {
      if (meets(at, at)) out.push_back((at - origin).seconds());
    }
    return out;
  }
};

bool has_bars(const Profile& profile) {
  return !profile.actions.empty() ||
         std::ranges::any_of(profile.bars, [](const auto& bar) { return !bar.empty(); });
}

class LaneChooser {
 public:
  LaneChooser(const Retelling& retelling, const std::vector<Incident>& notable, Window window)
      : retelling_(retelling), notable_(notable), window_(window) {}

  // Of a large cluster: the leaders, a few nodes of each notable fault, and then an even sample of
  // the nodes that were suspected. A first lane adds up all nodes.
  report::LanePanel panel(const Setting& setting, const std::vector<Profile>& profiles,
                          const std::string& title) {
    std::vector<NodeId> shown, suspected;
    for (std::uint32_t node = 0; node < profiles.size(); ++node) {
      if (retelling_.shows({node})) shown.push_back({node});
      if (retelling_.shows({node}) && has_bars(profiles[node])) suspected.push_back({node});
    }
    report::LanePanel out{title, {}};
    if (has_leaders(retelling_.scenario_of(setting))) out.lanes.push_back(gaps_lane(setting));
    std::vector<NodeId> chosen = shown;
    if (shown.size() > kMostLanes) {
      chosen = featured(setting);
      std::erase_if(suspected, [&](NodeId node) { return std::ranges::contains(chosen, node); });
      for (const std::size_t i : evenly(suspected.size(), kMostLanes - 1 - chosen.size()))
        chosen.push_back(suspected[i]);
      std::sort(chosen.begin(), chosen.end());
      out.lanes.push_back(lane_of_all(setting, profiles, shown));
      left_out_ = shown.size() - chosen.size();
    }
    for (const NodeId node : chosen) out.lanes.push_back(lane(setting, profiles[node.value], node));
    return out;
  }

  [[nodiscard]] std::string what_is_left_out() const {
    std::string out;
    if (left_out_ > 0)
      out +=
          " The first lane adds up all nodes. The others are those that the faults struck, and a "
          "sample of those that were suspected: " +
          report::plural(left_out_, "node") + (left_out_ == 1 ? " has" : " have") + " no lane.";
    if (hides_faults_) out += " Short faults that caused no alarm are not drawn.";
    return out;
  }

 private:
  [[nodiscard]] std::vector<NodeId> featured(const Setting& setting) const {
    std::vector<NodeId> nodes;
    const auto add = [&](NodeId node) {
      if (nodes.size() < kMostLanes * 2 / 3 && retelling_.shows(node) &&
          !std::ranges::contains(nodes, node))
        nodes.push_back(node);
    };
    for (const Incident& incident : notable_) {
      if (!window_.meets(incident.start, incident.end)) continue;
      const auto tracks = retelling_.tracks_of(setting.world, incident);
      for (const std::size_t t : evenly(tracks.size(), 2)) {
        add(tracks[t]->struck().front());
        if (!tracks[t]->node) add(tracks[t]->sides->b.front());
      }
    }
    for (const sim::Leadership& one : setting.leaders) {
      if (window_.meets(one.start, one.end)) add(one.node);
    }
    return nodes;
  }

  static void add_bars(const Profile& profile, double monitors, report::NodeLane& lane) {
    for (std::size_t b = 0; b < profile.bars.size(); ++b) {
      for (const Profile::Stretch& stretch : profile.bars[b]) {
        lane.bars[b].resize(kColumns);
        for (std::size_t column = stretch.first; column <= stretch.last; ++column)
          lane.bars[b][column] += stretch.monitors / std::max(1.0, monitors);
      }
    }
  }

  [[nodiscard]] report::NodeLane lane_of_all(const Setting& setting,
                                             const std::vector<Profile>& profiles,
                                             const std::vector<NodeId>& nodes) const {
    report::NodeLane lane{"all " + readable_count(static_cast<double>(nodes.size()))};
    double pairs = 0;
    for (const NodeId node : nodes)
      pairs += static_cast<double>(retelling_.monitors_of(setting.world, node).size());
    for (const NodeId node : nodes) add_bars(profiles[node.value], pairs, lane);
    return lane;
  }

  [[nodiscard]] report::NodeLane gaps_lane(const Setting& setting) const {
    report::NodeLane lane{"cluster"};
    for (const auto& [first, last] :
         cut_off_leaders(retelling_, setting, window_.begin, window_.end))
      add_shade(first, last, "leader_cut_off", lane);
    for (const bool several : {false, true}) {
      for (const auto& [first, last] : leader_gaps(setting, several, window_.begin, window_.end)) {
        // The leader's own lane has its pauses.
        if (several || !is_pause_of_leader(setting, first, last))
          add_shade(first, last, several ? "two_leaders" : "no_leader", lane);
      }
    }
    return lane;
  }

  // Shades that touch in the picture become one.
  void add_shade(SimInstant first, SimInstant last, const char* what,
                 report::NodeLane& lane) const {
    const report::Shade shade = window_.shade(first, last, what);
    if (!lane.shades.empty() && lane.shades.back().what == what &&
        shade.from >= lane.shades.back().from &&
        shade.from - lane.shades.back().to < column().seconds()) {
      lane.shades.back().to = std::max(lane.shades.back().to, shade.to);
    } else {
      lane.shades.push_back(shade);
    }
  }

  [[nodiscard]] Duration column() const { return (window_.end - window_.begin) / kColumns; }

  report::NodeLane lane(const Setting& setting, const Profile& profile, NodeId node) {
    report::NodeLane lane{retelling_.scenario().world.cluster.name(node)};
    add_bars(profile, static_cast<double>(retelling_.monitors_of(setting.world, node).size()),
             lane);
    lane.actions = window_.times(profile.actions);
    lane.tips = tips_of(retelling_, profile, window_.begin, window_.end);
    for (const std::uint32_t number : retelling_.faults(setting.world).tracks_of(node)) {
      const world::FaultTrack& track = retelling_.faults(setting.world).tracks()[number];
      const char* what = facts_of_kind(track.kind).key;
      if (!track.node) {
        const auto &a = track.sides->a, &b = track.sides->b;
        const std::vector<NodeId>& few = a.size() <= b.size() ? a : b;
        // If one member of a team is cut off from several, only that member is shaded.
        const bool is_alone =
            retelling_.scenario_of(setting).team && few.size() == 1 && a.size() != b.size();
        if (is_alone && few.front() != node) continue;
        if (!is_alone && track.kind == FaultKind::partition && !std::ranges::contains(few, node))
          what = "partition_other_side";
      }
      for (const world::Occurrence& one : track.occurrences) {
        if (!window_.meets(one.start, one.end)) continue;
        const Incident incident{one.start, track.kind, one.end};
        if (one.end >= one.start + column() / 2 || retelling_.outcomes.contains(incident) ||
            std::ranges::contains(notable_, incident)) {
          add_shade(one.start, one.end, what, lane);
        } else {
          hides_faults_ = true;
        }
      }
    }
    for (const sim::Leadership& one : setting.leaders) {
      if (one.node == node && window_.meets(one.start, one.end))
        add_shade(one.start, one.end, "leads", lane);
    }
    return lane;
  }

  const Retelling& retelling_;
  const std::vector<Incident>& notable_;
  Window window_;
  std::size_t left_out_ = 0;
  bool hides_faults_ = false;
};

constexpr const char* kBarsCaption =
    "The height of a bar is the share of the nodes that watch this one and suspect it; point at it "
    "to see who they are. Faults are shaded.";

std::string actions_in(const scenario::Scenario& scenario) {
  return format_action(scenario, has_leaders(scenario) ? State::replaced : State::acted);
}

report::LaneChart run_chart(const Retelling& retelling, const std::vector<Incident>& notable,
                            const std::vector<std::string>& names) {
  report::LaneChart chart{"run.svg", "Who was suspected, and when", kBarsCaption,
                          seconds_at(retelling.from), seconds_at(retelling.to)};
  for (const Incident& incident : notable) {
    if (incident.start >= retelling.from)
      chart.marks.emplace_back(seconds_at(incident.start),
                               format_incident(retelling, incident, false));
  }
  LaneChooser chooser(retelling, notable, {retelling.from, retelling.to});
  for (std::size_t s = 0; s < std::min(names.size(), kMostPanels); ++s) {
    const Setting& setting = retelling.settings[s];
    chart.panels.push_back(chooser.panel(setting, setting.profiles, names[s]));
    if (has_leaders(retelling.scenario_of(setting)))
      chart.heading = "Who led, and who was suspected";
    if (setting.states.back() >= State::replaced)
      chart.action = actions_in(retelling.scenario_of(setting));
  }
  chart.caption += " Anything shorter than " + round_time((chart.to - chart.from) / kColumns) +
                   " is drawn that wide." + chooser.what_is_left_out();
  if (names.size() > kMostPanels) chart.caption += " The table has the other settings.";
  return chart;
}

// From before the silence that led to a false alarm, until a little after its end.
Window window_of_alarm(const IncidentCloseUp& close_up, Duration interval) {
  constexpr std::int64_t kBeatsOfTeam = 30, kMargin = 3;
  const sim::Suspicion& alarm = close_up.alarm.value().suspicion;
  const SimInstant silent =
      close_up.incident.start < alarm.start
          ? close_up.incident.start
          : std::min(close_up.alarm->fault, alarm.start - interval * kBeatsOfTeam);
  const SimInstant begin = std::max(close_up.beats.from, silent - interval * kMargin);
  return {begin,
          std::min(close_up.beats.to,
                   std::min(alarm.end, alarm.start + (alarm.start - begin)) + interval * kMargin)};
}

// From a little before the fault until all have reacted, or until it is over if that is soon.
Window window_of(const Retelling& retelling, const IncidentCloseUp& close_up) {
  constexpr std::int64_t kFewestBeats = 5, kBeatsThatFit = 45, kReactionsThatFit = 4;
  const Incident& incident = close_up.incident;
  const Duration interval = retelling.worlds[close_up.world].scenario.push.interval;
  if (close_up.alarm) return window_of_alarm(close_up, interval);
  // By setting and state: when the first suspicion of this fault began, and when the last did.
  std::map<std::pair<std::uint32_t, State>, SimInstant> reactions;
  SimInstant over = incident.end;
  for (const StorySuspicion& one : close_up.suspicions) {
    if (one.fault != incident.start) continue;
    SimInstant& known =
        reactions.try_emplace({one.setting, one.state}, one.suspicion.start).first->second;
    known = one.suspicion.merit == sim::Merit::right && !close_up.beats.monitor
                ? std::max(known, one.suspicion.start)
                : std::min(known, one.suspicion.start);
    if (one.suspicion.is_taken_back) over = std::max(over, one.suspicion.end);
  }
  Duration reaction{};
  for (const auto& [key, at] : reactions) reaction = std::max(reaction, at - incident.start);
  const Duration recorded = close_up.beats.to - incident.start;
  const auto beats = [&](std::int64_t count) { return std::min(interval, recorded) * count; };
  Duration length = reaction + reaction / 3 + beats(1);
  if (over < close_up.beats.to &&
      (reactions.empty() ||
       over - incident.start <= std::max(beats(kBeatsThatFit), reaction * kReactionsThatFit)))
    length = std::max(length, (over - incident.start) * 21 / 20 + beats(2));
  length = std::min(recorded, std::max(length, beats(kFewestBeats)));
  const Duration before = std::max(interval * 5 / 2, length / 7);
  return {std::max(close_up.beats.from + interval, incident.start - before),
          incident.start + length};
}

report::PairCloseUp::Detector detector_in(const Retelling& retelling,
                                          const IncidentCloseUp& close_up, std::size_t s,
                                          const Window& window) {
  const SimInstant start = close_up.incident.start;
  report::PairCloseUp::Detector out{
      "", "no alarm in this time",
      gauge_of(retelling, close_up, retelling.settings[s], window.begin, window.end)};
  bool has_outcome = false;
  for (const StorySuspicion& one : close_up.suspicions) {
    const sim::Suspicion& suspicion = one.suspicion;
    if (one.setting != s || !window.meets(suspicion.start, suspicion.end)) continue;
    out.suspicions.emplace_back(
        window.shade(suspicion.start, suspicion.end, std::string(name_of(one.state)), start),
        suspicion.merit == sim::Merit::right);
    if (has_outcome || suspicion.end <= start) continue;
    has_outcome = close_up.alarm || one.fault == start || suspicion.start < start;
    if (close_up.alarm) {
      out.outcome = suspicion.merit == sim::Merit::right ? "detected" : "false alarm";
    } else if (suspicion.start < start) {
      out.outcome = "it suspected already";
    } else if (has_outcome) {
      out.outcome = (suspicion.merit == sim::Merit::right ? "detected" : "false alarm") +
                    (" after " + readable_time((suspicion.start - start).seconds()));
    } else {
      out.outcome = "no alarm from this fault";
    }
  }
  return out;
}

std::string caption_of(const scenario::Scenario& scenario, const report::PairCloseUp& pair) {
  std::string out;
  if (scenario.push.asks) out += "The monitor sends pings, and their answers arrive. ";
  if (scenario.push.gossips) out += "Heartbeats arrive by way of other nodes. ";
  if (!pair.losses.empty() && scenario.world.default_link.transport == world::Transport::tcp)
    out += "TCP sends a lost packet again, and may lose it again. ";
  out += "A detector is due to suspect where its line crosses the dashed one.";
  if (std::ranges::any_of(pair.faults, [&](const auto& fault) {
        return fault.first.what == facts_of_kind(FaultKind::stall).key &&
               fault.second == pair.monitor;
      }))
    out += " A paused monitor decides only when it wakes.";
  const auto has_no_wait = [](const report::PairCloseUp::Detector& one) {
    return one.gauge &&
           std::ranges::any_of(one.gauge->limit, [](const auto& at) { return at.second == 0; });
  };
  if (std::ranges::any_of(pair.detectors, has_no_wait))
    out += " While a deadline is at 0, its detector needs more heartbeats to trust again.";
  return out;
}

report::PairCloseUp pair_close_up(const Retelling& retelling, const IncidentCloseUp& close_up,
                                  const std::vector<std::string>& names) {
  const sim::CloseUp& beats = close_up.beats;
  const scenario::Scenario& scenario = retelling.worlds[close_up.world].scenario;
  const Window window = window_of(retelling, close_up);
  const SimInstant start = close_up.incident.start;
  report::PairCloseUp out;
  out.node = scenario.world.cluster.name(beats.node);
  out.monitor = scenario.world.cluster.name(*beats.monitor);
  out.from = (window.begin - start).seconds();
  out.to = (window.end - start).seconds();
  out.sends = window.times(beats.sends, start);
  out.losses = window.times(beats.losses, start);
  out.arrivals = window.times(beats.arrivals, start);
  for (const NodeId node : {beats.node, *beats.monitor}) {
    for (const std::uint32_t number : retelling.faults(close_up.world).tracks_of(node)) {
      const world::FaultTrack& track = retelling.faults(close_up.world).tracks()[number];
      if (track.sides != nullptr &&
          (!retelling.faults(close_up.world).separates(number, beats.node, *beats.monitor) ||
           (!track.node && node != beats.node)))
        continue;
      for (const world::Occurrence& one : track.occurrences) {
        if (window.meets(one.start, one.end))
          out.faults.emplace_back(
              window.shade(one.start, one.end, facts_of_kind(track.kind).key, start),
              scenario.world.cluster.name(node));
      }
    }
  }
  for (std::size_t s = 0; s < names.size() && out.detectors.size() < kMostPanels; ++s) {
    if (retelling.settings[s].world != close_up.world) continue;
    out.detectors.push_back(detector_in(retelling, close_up, s, window));
    out.detectors.back().name = names[s];
  }
  out.caption = caption_of(scenario, out);
  out.axis = close_up.alarm ? "time since the last arrival" : "time since the fault began";
  return out;
}

report::LaneChart team_close_up(const Retelling& retelling, const IncidentCloseUp& close_up,
                                const std::vector<Incident>& notable,
                                const std::vector<std::string>& names) {
  const auto own = std::ranges::find(retelling.settings, close_up.world, &Setting::world);
  const auto s = static_cast<std::size_t>(own - retelling.settings.begin());
  const Setting& setting = retelling.settings[s];
  const Window window = window_of(retelling, close_up);
  std::vector<Profile> profiles(setting.profiles.size());
  for (std::span<const StorySuspicion> rest = close_up.suspicions; !rest.empty();) {
    const NodeId node = rest.front().suspicion.node;
    std::size_t count = 0;
    while (count < rest.size() && rest[count].suspicion.node == node) ++count;
    profiles[node.value] = retelling.profile_of(rest.first(count), window.begin, window.end);
    rest = rest.subspan(count);
  }
  const auto origin =
      close_up.alarm ? std::nullopt : std::optional(seconds_at(close_up.incident.start));
  report::LaneChart chart{"", "", "", seconds_at(window.begin), seconds_at(window.end), origin};
  LaneChooser chooser(retelling, notable, window);
  chart.panels = {chooser.panel(setting, profiles, names[s])};
  const std::string sender = retelling.scenario().world.cluster.name(close_up.beats.node);
  report::NodeLane& messages = chart.panels.front().lanes.emplace_back();
  messages.name = "messages";
  messages.sends = window.times(close_up.beats.sends);
  messages.losses = window.times(close_up.beats.losses);
  chart.action = actions_in(retelling.scenario_of(setting));
  chart.caption = "The last lane has the messages that " + sender + " sent. " + kBarsCaption +
                  chooser.what_is_left_out();
  return chart;
}

std::string format_cause(qos::Cause cause) {
  return cause == qos::Cause::combination
             ? "It has several causes at once. "
             : "Its cause: " + report::cause_in_words(name_of(cause)) + ". ";
}

// Tells the close-ups of one fault apart, if the scenario lists several ways to watch.
std::string way_of(const Retelling& retelling, const IncidentCloseUp& close_up) {
  const std::vector<std::string>& values = retelling.worlds[close_up.world].values;
  return retelling.worlds.size() > 1 && !values.empty()
             ? " (" + scenario::brief(values.front()) + ")"
             : "";
}

}  // namespace

void add_charts(const Retelling& retelling, const std::vector<Incident>& notable,
                report::Story& story) {
  story.run = run_chart(retelling, notable, story.settings);
  story.suspicions = suspicion_table(retelling, story.settings);
  std::map<FaultKind, int> counts;
  for (const IncidentCloseUp& close_up : retelling.close_ups) {
    const Incident& incident = close_up.incident;
    const int number = ++counts[incident.kind];
    const std::optional<StorySuspicion>& alarm = close_up.alarm;
    const auto complete = [&](auto& chart, const std::string& opening) {
      chart.file = (alarm ? "false_alarm" : facts_of_kind(incident.kind).key) +
                   (number > 1 ? "_" + std::to_string(number) : "") + ".svg";
      chart.heading =
          (alarm ? "One false alarm at " + format_clock(retelling, alarm->suspicion.start)
                 : "Close-up at " + format_clock(retelling, incident.start) + ": " +
                       format_incident(retelling, incident, false)) +
          way_of(retelling, close_up);
      chart.caption.insert(0, alarm ? format_cause(alarm->suspicion.cause) : opening);
    };
    if (close_up.beats.monitor) {
      complete(story.pairs.emplace_back(pair_close_up(retelling, close_up, story.settings)),
               "This is one pair that the fault struck, and other pairs have other times. ");
    } else {
      complete(
          story.teams.emplace_back(team_close_up(retelling, close_up, notable, story.settings)),
          "");
    }
  }
}

}  // namespace flatline::story
