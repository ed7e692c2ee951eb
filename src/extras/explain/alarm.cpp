// `flatline explain alarm`: tells the heartbeats and faults that led to one false alarm.
#include "explain/alarm.hpp"

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>

#include "base/text.hpp"
#include "base/units.hpp"
#include "build_info.hpp"
#include "report/text/text.hpp"
#include "story/listed_alarm.hpp"
#include "story/story.hpp"
#include "sweep/axes.hpp"

namespace flatline::study {
namespace {

using sim::AlarmEvent;

constexpr std::size_t kMostAlarmLines = 15;

// The detector, its first number, and what the sweep varies.
std::string setting_of_alarm(const story::ListedAlarm& alarm) {
  const std::string& label =
      alarm.world.scenario.detectors[alarm.world.cells.front().detector].label;
  const std::vector<sweep::ParameterColumn> columns = sweep::parameters_of(alarm.plan);
  const std::vector<results::Cell> row = sweep::parameter_rows(alarm.plan, alarm.world).front();
  std::string out = label;
  bool is_first = true;
  for (std::size_t i = 0; i < columns.size(); ++i) {
    const results::Cell& value = row[row.size() - columns.size() + i];
    const std::string text = results::cell_text(value);
    const std::optional<double> number = results::cell_number(value);
    const bool leads = number && columns[i].label == label && std::exchange(is_first, false);
    if (text.empty() || (!leads && columns[i].axis == nullptr)) continue;
    out +=
        ", " + columns[i].name + " " + (columns[i].is_time && number ? exact_time(*number) : text);
  }
  return out;
}

bool is_message(const AlarmEvent& event) {
  return event.event == "send" || event.event == "lost" || event.event == "arrive";
}

std::string message_words(const AlarmEvent& event) {
  const std::string subject(event.subject);
  if (event.event == "arrive") return subject + " arrives";
  if (event.event == "lost")
    return subject + (event.setback == world::Fate::cut ? " lost in the partition" : " lost");
  if (event.setback == world::Fate::delivered) return subject + " sent";
  return subject + (event.setback == world::Fate::held ? " held up" : " waits for a TCP retry");
}

std::string event_words(const story::ListedAlarm& alarm, const AlarmEvent& event) {
  static const std::map<std::string_view, std::string> kFaultWords{
      {"crash", " crashes"},
      {"recover", " is up again"},
      {"stall", " stalls"},
      {"wake", " wakes"},
      {"overload", " is overloaded"},
      {"relief", "'s overload ends"},
      {"gray", "'s service dies"},
      {"mend", "'s service works again"},
      {"partition", " is cut by a partition"},
      {"heal", " heals"},
      {"hold_up", " holds messages up"},
      {"release", " lets messages go"},
      {"clock_step", "'s clock is set"}};
  if (event.event == "arrive" && event.at == alarm.retraced.last_arrival)
    return message_words(event) + ", the last before the alarm";
  if (is_message(event)) return message_words(event);
  if (event.event == "left_out") return "the messages in the middle of the alarm are left out";
  if (event.event == "suspect") return "the deadline passes: the false alarm begins";
  if (event.event == "trust")
    return alarm.state <= State::dead
               ? "the monitor trusts the node again"
               : "the false alarm ends: too few monitors still suspect the node";
  if (event.event == "end")
    return event.at.ns == alarm.world.scenario.duration.ns ? "the run ends before trust returns"
                                                           : "that ends the false alarm";
  return "the " + std::string(event.subject) + kFaultWords.at(event.event);
}

// From the last heartbeat to the end of the alarm, and the start of each fault that lasts into it.
std::vector<AlarmEvent> story_of(const sim::RetracedAlarm& alarm) {
  std::vector<AlarmEvent> story = alarm.events;
  std::erase_if(story, [&](const AlarmEvent& event) {
    return event.at > alarm.mistake.end || (is_message(event) && event.at < alarm.since);
  });
  return story;
}

struct AlarmLine {
  AlarmEvent first;
  std::string words;
  std::size_t count = 1;
  SimInstant last = first.at;
};

// In a long story, equal events share a line. No line reaches across a verdict, and with
// `parts_at_faults` none across a fault.
std::vector<AlarmLine> folded_story(const story::ListedAlarm& alarm,
                                    const std::vector<AlarmEvent>& story, bool parts_at_faults) {
  std::vector<AlarmLine> lines;
  std::map<std::string, std::size_t> open;
  for (const AlarmEvent& event : story) {
    if (story.size() <= kMostAlarmLines || event.subject.empty() ||
        (parts_at_faults && !is_message(event)))
      open.clear();
    const auto [known, is_new] = open.try_emplace(event_words(alarm, event), lines.size());
    if (is_new) {
      lines.push_back({event, known->first});
    } else {
      ++lines[known->second].count;
      lines[known->second].last = event.at;
    }
  }
  return lines;
}

report::PageTable story_table(const story::ListedAlarm& alarm,
                              const std::vector<AlarmEvent>& story) {
  const int decimals = alarm.world.scenario.push.interval < milliseconds(10) ? 6 : 3;
  const auto time = [&](SimInstant at) {
    const Duration since = at - alarm.retraced.mistake.start;
    return (since.ns < 0 ? "-" : "+") + fixed(std::abs(since.seconds()), decimals) + " s";
  };
  std::vector<AlarmLine> lines = folded_story(alarm, story, true);
  if (lines.size() > kMostAlarmLines) lines = folded_story(alarm, story, false);
  report::PageTable table;
  table.columns = {"time", "event"};
  for (AlarmLine& line : lines) {
    if (line.count > 1) {
      line.words += " (" + report::plural(line.count, "time") +
                    (line.last == line.first.at ? "" : ", until " + time(line.last)) + ")";
    } else if (line.first.delay) {
      line.words += ", takes " + readable_time(line.first.delay->seconds());
    }
    table.rows.push_back({time(line.first.at), line.words});
  }
  return table;
}

std::vector<std::string> alarm_summary(const story::ListedAlarm& alarm,
                                       const std::string& setting) {
  const scenario::Scenario& scenario = alarm.world.scenario;
  const qos::Mistake& mistake = alarm.retraced.mistake;
  std::vector<std::string> out{
      "At " + fixed(Duration{mistake.start.ns}.seconds(), 3) + " s" +
          (scenario.replications > 1 ? " of replication " + std::to_string(mistake.replication)
                                     : "") +
          ", " + scenario.world.cluster.name(mistake.monitor) +
          (alarm.state == State::dead ? " gave up " : " suspected ") +
          scenario.world.cluster.name(mistake.monitored) + ". The false alarm lasted " +
          readable_time((mistake.end - mistake.start).seconds()) + ".",
      "Setting: " + setting + ". Cause: " + alarm.cause_in_words() + "."};
  if (!alarm.recurs) {
    out.emplace_back(
        "An earlier flatline listed this alarm, and today's run lacks it. So its heartbeats are "
        "unknown.");
    return out;
  }
  if (const auto wait = alarm.world.cells.front().judged.dead_after;
      wait && alarm.state != State::suspected)
    out.back() += " The deadline includes dead_after, " + exact_time(wait->seconds()) + ".";
  if (alarm.state > State::dead)
    out.push_back("With this monitor, the node reached the state \"" +
                  std::string(name_of(alarm.state)) + "\". Others are not shown.");
  if (scenario.push.asks && scenario.push.asks->connected)
    out.emplace_back("The simulation keeps the connection open after the deadline.");
  if (scenario.push.asks && scenario.push.asks->connects_anew())
    out.emplace_back("Each check opens a connection. Its losses are shown at its beginning.");
  else if (scenario.push.asks && !scenario.push.asks->connected)
    out.push_back("An answer counts as arrived only within " +
                  exact_time(scenario.push.asks->timeout.seconds()) + " of its ping.");
  if (scenario.push.gossips)
    out.emplace_back("Heartbeats travel by gossip. Their ways through other nodes are not shown.");
  if (!alarm.retraced.last_arrival)
    out.push_back("Nothing arrived in the " +
                  readable_time((mistake.start - alarm.retraced.since).seconds()) + " before.");
  return out;
}

}  // namespace

report::Answer explain_alarm(const std::string& folder, std::int64_t number) {
  const story::ListedAlarm alarm = story::listed_alarm(folder, number);
  const scenario::Scenario& scenario = alarm.world.scenario;
  const qos::Mistake& mistake = alarm.retraced.mistake;
  const std::vector<AlarmEvent> story =
      alarm.recurs ? story_of(alarm.retraced) : std::vector<AlarmEvent>();
  const std::string setting = setting_of_alarm(alarm);
  report::Answer answer;
  answer.page.kind = "flatline explain alarm";
  answer.page.title = "False alarm " + std::to_string(number) + " of " + folder;
  answer.page.version = FLATLINE_VERSION;
  answer.page.facts = story::simulated_in(std::vector{alarm.world});
  answer.page.summary = alarm_summary(alarm, setting);
  if (alarm.recurs) answer.page.tables = {story_table(alarm, story)};
  if (alarm.recurs) answer.page.beats = alarm.chart(setting);
  if (alarm.recurs && sweep::summary_of(alarm.plan).is_swept && !scenario.warm_up)
    answer.remarks = {
        "to see the same events with flatline run, give it this setting and --set warm_up=" +
        format_duration(alarm.world.warm_up)};

  const auto listed = [](SimInstant at) {  // with the digits of mistakes.csv
    return parse_number(format_number(static_cast<double>(at.ns) * 1e-9, 12)).value();
  };
  nlohmann::ordered_json json{{"start_s", listed(mistake.start)},
                              {"end_s", listed(mistake.end)},
                              {"cause", name_of(mistake.cause)},
                              {"setting", setting},
                              {"state", name_of(alarm.state)},
                              {"monitored", scenario.world.cluster.name(mistake.monitored)},
                              {"monitor", scenario.world.cluster.name(mistake.monitor)},
                              {"replication", mistake.replication}};
  answer.rows.columns = {"time_s", "event", "subject", "delay_s", "text"};
  for (const AlarmEvent& event : story) {
    answer.rows.rows.push_back(
        {listed(event.at), std::string(event.event), std::string(event.subject),
         event.delay ? results::Cell{event.delay->seconds()} : results::Cell{},
         event_words(alarm, event)});
  }
  json["events"] = nlohmann::ordered_json::parse(results::to_json(answer.rows));
  for (std::size_t i = 0; i < story.size(); ++i) json["events"][i]["time_s"] = listed(story[i].at);
  answer.json = json.dump(2, ' ', false, nlohmann::ordered_json::error_handler_t::replace) + "\n";
  return answer;
}

}  // namespace flatline::study
