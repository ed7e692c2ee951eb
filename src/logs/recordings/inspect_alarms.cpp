// flatline inspect for logs of alarms.

#include <algorithm>
#include <cmath>

#include "base/units.hpp"
#include "recordings/alarm_causes.hpp"
#include "recordings/alarm_count.hpp"
#include "recordings/inspect_parts.hpp"
#include "trace/time/instants.hpp"

namespace flatline::study {
namespace {

using Json = nlohmann::ordered_json;

std::string fate_text(const trace::Alarm& alarm) {
  switch (alarm.fate) {
    case trace::Fate::alive:
      return alarm.beyond_timeout ? "false alarm, at any timeout" : "false alarm";
    case trace::Fate::crashed:
      return alarm.by_absence ? "crash, by its absence" : "crash: it restarted";
    case trace::Fate::planned:
      return "planned";
    case trace::Fate::unknown:
      return "not known";
    case trace::Fate::open:
      return "still open";
  }
  return "";
}

std::string absence_text(const trace::Alarm& alarm) {
  const std::string length = exact_time(Duration{alarm.length_ns}.seconds(), 3);
  if (alarm.fate == trace::Fate::unknown || !alarm.has_length) return "not known";
  return alarm.is_back ? length : "not back after " + length;
}

report::PageTable table_of(const trace::AlarmLog& log) {
  constexpr std::size_t kMostRows = 30;
  report::PageTable table;
  table.columns = {log.is_dated ? "since" : "after", log.names_sessions ? "session" : "node",
                   "away for", "what it was"};
  const bool has_zones = std::any_of(log.alarms.begin(), log.alarms.end(),
                                     [](const trace::Alarm& alarm) { return !alarm.zone.empty(); });
  if (has_zones) table.columns.insert(table.columns.begin() + 2, "zone");
  // Show the latest alarms, which people still remember.
  const std::size_t first = log.alarms.size() - std::min(log.alarms.size(), kMostRows);
  for (std::size_t i = first; i < log.alarms.size(); ++i) {
    const trace::Alarm& alarm = log.alarms[i];
    std::vector<std::string> row{log.is_dated
                                     ? trace::in_utc(alarm.at_ns)
                                     : exact_time(Duration{alarm.at_ns - log.from_ns}.seconds(), 4),
                                 node_text(log, alarm.node), absence_text(alarm), fate_text(alarm)};
    if (has_zones) row.insert(row.begin() + 2, alarm.zone);
    table.rows.push_back(std::move(row));
  }
  if (first > 0)
    table.note =
        "The last " + std::to_string(kMostRows) + " of " + std::to_string(log.alarms.size()) + ".";
  return table;
}

const char* fate_name(trace::Fate fate) {
  if (fate == trace::Fate::alive) return "false_alarm";
  if (fate == trace::Fate::crashed) return "crash";
  if (fate == trace::Fate::open) return "open";
  return fate == trace::Fate::planned ? "planned" : "unknown";
}

// What is not known stays empty, such as the length of an alarm that has not ended.
results::Table rows_of_alarms(const trace::AlarmLog& log) {
  using results::Cell;
  results::Table rows{{"since", "after_s", "node", "zone", "length_s", "fate"}, {}};
  for (const trace::Alarm& alarm : log.alarms) {
    const bool has_ended = alarm.is_back && alarm.has_length && alarm.fate != trace::Fate::unknown;
    rows.rows.push_back({log.is_dated ? Cell(trace::in_utc(alarm.at_ns)) : Cell(),
                         Duration{alarm.at_ns - log.from_ns}.seconds(), alarm.node, alarm.zone,
                         has_ended ? Cell(Duration{alarm.length_ns}.seconds()) : Cell(),
                         fate_name(alarm.fate)});
  }
  return rows;
}

std::int64_t changes_of_leader(const trace::AlarmLog& log) {
  return log.leader_changes.value_or(std::ssize(log.leader_changed_at_ns));
}

nlohmann::ordered_json numbers_of_alarms(const trace::AlarmLog& log) {
  const auto if_known = [](bool is_known, Json value) {
    return is_known ? std::move(value) : Json(nullptr);
  };
  Json lengths = Json::array();
  for (const trace::Alarm& alarm : log.alarms) {
    if (alarm.fate == trace::Fate::alive)
      lengths.push_back(if_known(alarm.has_length, static_cast<double>(alarm.length_ns) / 1e9));
  }
  Json remaining;
  for (const int longer : {10, 20, 30, 60})
    remaining[std::to_string(longer) + "s"] =
        std::llround(count_beyond(log, seconds(longer)).expected);
  const bool has_fates = tells_fates(log);
  const bool has_a_length = lengths.empty() || !log.false_alarm_lengths().empty();
  Json out{{"false_alarms", if_known(has_fates, log.count(trace::Fate::alive))},
           {"crashes", if_known(has_fates, log.count(trace::Fate::crashed))},
           {"lengths_s", if_known(has_fates && has_a_length, std::move(lengths))},
           {"nodes", if_known(!log.names_sessions, log.nodes)},
           {"remaining_if_longer", if_known(tells_lengths(log), std::move(remaining))},
           {"planned", log.count(trace::Fate::planned)},
           {"alarms", alarms_in(log)},
           {"open", if_known(has_fates, log.count(trace::Fate::open))},
           {"beyond_timeout", beyond_timeout_in(log)}};
  if (log.is_of_leader || log.leader_changes) out["leader_changes"] = changes_of_leader(log);
  return out;
}

std::vector<std::string> sentences_on_alarms(const trace::AlarmLog& log) {
  const std::string span = " in " + exact_time(Duration{log.span_ns}.seconds(), 2);
  const std::string changed = "The leader changed " + so_many(changes_of_leader(log), "time");
  if (log.leader_changes)
    return {changed + span + ". The log does not say whether the old ones had crashed."};
  if (!log.tells_ends) return {so_many(alarms_in(log), "alarm") + span + "."};
  const std::int64_t false_alarms = log.count(trace::Fate::alive);
  const std::int64_t crashes = log.count(trace::Fate::crashed);
  const bool has_nodes = log.nodes > 0 && !log.names_sessions;
  std::vector<std::string> out{false_alarms_text(false_alarms) + " and " + std::to_string(crashes) +
                               (crashes == 1 ? " crash" : " crashes") + span +
                               (has_nodes ? ", of " + so_many(log.nodes, "node") : "") + "."};
  const auto add = [&](trace::Fate fate, const char* one, const char* many, const char* rest) {
    if (const std::int64_t count = log.count(fate); count > 0)
      out.push_back(std::to_string(count) + " more " + (count == 1 ? one : many) + rest);
  };
  add(trace::Fate::planned, "was", "were", " planned: a drain, an upgrade or a shutdown.");
  add(trace::Fate::open, "is", "are", " still open when the record ends.");
  add(trace::Fate::unknown, "has", "have", " no known end, and may be false or not.");
  if (log.is_of_leader) out.push_back(changed + ".");
  if (false_alarms == 0) return out;
  const auto left = [&](int longer) {
    return std::to_string(std::llround(count_beyond(log, seconds(longer)).expected));
  };
  const bool is_unsure = std::ranges::any_of(log.alarms, &trace::Alarm::may_remain);
  out.push_back(tells_lengths(log)
                    ? "With a timeout longer by 10 s, " + left(10) + " of the false alarms " +
                          (is_unsure ? "might" : "would") + " be left; by 30 s, " + left(30) +
                          "; by 60 s, " + left(60) + "."
                    : "The record does not say how long most of them lasted.");
  return out;
}

}  // namespace

Inspected inspect_alarms(const Observed& observed) {
  const trace::AlarmLog& log = observed.alarms();
  Inspected out;
  out.form = log.form;
  out.span_s = Duration{log.span_ns}.seconds();
  if (log.is_dated) out.from_ns = log.from_ns;
  out.left_out = log.left_out;
  out.remarks = remarks_on(log);
  out.numbers = numbers_of_alarms(log);
  out.sentences = sentences_on_alarms(log);
  const AlarmCauses causes = alarm_causes(log, observed.found().pauses);
  out.numbers["causes"] = nlohmann::ordered_json::parse(causes.json);
  // A regularity comes before any word on timeouts.
  const auto rest = causes.sentences.begin() +
                    static_cast<std::ptrdiff_t>(causes.blames_a_node ? 0 : causes.leading);
  out.sentences.insert(out.sentences.begin() + 1, causes.sentences.begin(), rest);
  out.sentences.insert(out.sentences.end(), rest, causes.sentences.end());
  if (alarms_in(log) == 0 && log.left_out > 0 && !log.product.empty())
    out.sentences.push_back("Only alarms of " + log.product +
                            " were looked for. Name other lines with --down and --up.");
  if (log.leader_changes) {
    out.rows = {{"leader_changes", "nodes", "span_s"},
                {{*log.leader_changes, log.nodes, out.span_s}}};
    return out;
  }
  out.rows = rows_of_alarms(log);
  if (!log.alarms.empty()) out.tables.push_back(table_of(log));
  return out;
}

}  // namespace flatline::study
