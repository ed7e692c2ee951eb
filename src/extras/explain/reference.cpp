// The manuals of protocols and measures.

#include "explain/reference.hpp"

#include <algorithm>

#include "build_info.hpp"
#include "explain/explain.hpp"
#include "qos/measures.hpp"
#include "report/text/text.hpp"

namespace flatline::study {
namespace {

constexpr std::string_view kWatch = "watch.";

std::string code(std::string_view word) {
  return "`" + std::string(word) + "`";
}

std::string listed(const std::vector<State>& states) {
  std::string out;
  for (std::size_t i = 0; i < states.size(); ++i)
    out += (i == 0 ? "" : i + 1 < states.size() ? ", " : " and ") + code(name_of(states[i]));
  return out;
}

report::PageTable states_table() {
  report::PageTable table;
  table.heading = "States";
  table.lead = {
      "A row of results describes one setting and one state. It tells how soon after a crash the "
      "state is reached, and how often it is reached while the node lives."};
  table.columns = {"state", "what has happened"};
  for (const std::string_view state : kStates)
    table.rows.push_back({code(state), report::state_in_words(state)});
  return table;
}

report::Answer manual(const char* title, std::vector<std::string> summary) {
  report::Answer answer;
  answer.page.kind = "flatline explain";
  answer.page.version = FLATLINE_VERSION;
  answer.page.title = title;
  answer.page.summary = std::move(summary);
  return answer;
}

void add_keys(const scenario::ManualSection& section, report::PageTable& table, report::Answer& answer) {
  for (const scenario::ManualKey& key : section.keys) {
    table.rows.push_back({key.name, key.value, key.meaning});
    answer.rows.rows.push_back({key.name, key.value, key.meaning});
  }
}

report::PageTable letters_table() {
  report::PageTable table;
  table.heading = "Letters in the formulas";
  table.lead = {
      "The letters follow Chen, Toueg and Aguilera (2002) where that paper has one. All are sums "
      "over all replications and over the pairs of a monitor and a node that it watches. In rows "
      "of the states `first`, `majority` and `all` they are sums over the nodes."};
  table.columns = {"letter", "meaning"};
  table.rows = {
      {"C", "moments at which the node could crash: every moment between two heartbeats is tried"},
      {"D", "the moments of C after which the node is suspected for good"},
      {"T_D", "detection time: from such a moment until the node is suspected for good"},
      {"M", "false alarms, or mistakes: the node is suspected while it and its monitor are up"},
      {"W",
       "time in which the node and its monitor are up and the monitor has heard from the node"},
      {"S", "the part of W in which the node is suspected"}};
  return table;
}

report::PageTable other_columns() {
  report::PageTable table;
  table.heading = "The other columns";
  table.columns = {"column", "meaning"};
  table.rows = {{code("cell"), "number of the combination of settings, from 0"},
                {code("kind"), "the detector, or the protocol with its own verdicts"},
                {code("label"), "the detector's label in the scenario"},
                {code("state"), "what the row describes ([PROTOCOLS.md](PROTOCOLS.md#states))"},
                {"an axis, such as " + code("interval_s"),
                 "its value in this row; names that end in " + code("_s") + " are in seconds"},
                {"a label and a parameter, such as " + code("3 s.timeout_s"),
                 "the parameter in this row; empty in rows of other detectors"},
                {code("evidence"), code("recorded") + ", or " + code("assumed") +
                                       " if false alarms are rarer than the record behind the "
                                       "scenario can show; empty without a record"},
                {code("worst_group"),
                 "only if groups of nodes differ: the group with the most false alarms; empty if "
                 "none is worse than the average"},
                {code("worst_group_false_alarms_per_node_month"),
                 "the false alarms of a node in that group, without one-off faults. A limit per "
                 "node holds for this figure, and not for the average"},
                {code("estimated"),
                 "only in a table with estimates: false alarms an hour, a month, a week and per "
                 "heartbeat, and the time between them, are estimated. " +
                     code("down to RATE") + " if the interval is tight, " + code("short of RATE") +
                     " if the estimate reached its limit of work before, or no heartbeat arrives. "
                     "If it goes on with " +
                     code("; counted, because") +
                     ", the rates are those of the ordinary run. Columns that count, and "
                     "all others, come from the ordinary run"},
                {code("counted_false_alarms_per_node_month"),
                 "only with estimates: the rate in the ordinary run, with one-off faults"},
                {code("share_by_CAUSE"),
                 "only with estimates: the share of each cause in the estimated false alarms"},
                {code("tripped_by"),
                 "only with estimates or one-off faults: the one-off faults and the restarts that "
                 "made false alarms; they have no rate"},
                {code("one_off_mistakes"),
                 "only with one-off faults: the false alarms that these faults added"},
                {code("recurring_MEASURE"),
                 "only with one-off faults: a measure of false alarms, from a second run without "
                 "these faults"}};
  return table;
}

}  // namespace

std::vector<scenario::ManualSection> protocol_manual() {
  const std::vector<scenario::ManualSection> all = scenario::manual();
  const auto named = [&](std::string_view name) {
    return std::find_if(all.begin(), all.end(), [&](const auto& one) { return one.name == name; });
  };
  std::vector<scenario::ManualSection> out;
  for (const scenario::ManualKey& key : named("watch")->keys) {
    // One that shares its name with a detector has it in full.
    const auto in_full = named(key.name);
    out.push_back(in_full != all.end() ? *in_full
                                       : *named(std::string_view(key.name).substr(kWatch.size())));
  }
  return out;
}

std::string protocol_name(const scenario::ManualSection& section) {
  return section.name.starts_with(kWatch) ? section.name.substr(kWatch.size()) : section.name;
}

report::Answer explain_protocols() {
  report::Answer answer = manual(
      "Protocols",
      {"Every way in which nodes can watch each other, as printed by `flatline explain protocols "
       "--format markdown`. A scenario names one of them in `watch`. `flatline explain load` tells "
       "what each costs, and `scenarios/which-architecture.json` compares them in one cluster."});
  answer.rows.columns = {"key", "value", "meaning"};
  answer.page.tables = {states_table()};
  const std::vector<scenario::ManualSection> all = scenario::manual();
  for (const scenario::ManualSection& protocol : protocol_manual()) {
    const std::string name = protocol_name(protocol);
    report::PageTable table;
    table.heading = name;
    table.lead = protocol.about;
    table.lead.push_back(
        protocol.states.empty()
            ? "Rows of results: `suspected`; `dead` for detectors with `dead_after`; `first`, "
              "`majority` and `all` if several monitors watch a node."
            : "Rows of results: " + listed(protocol.states) + ".");
    table.columns = {"key", "value", "meaning"};
    add_keys(protocol, table, answer);
    // Objects within it: "Jitter of sending: `watch.push.jitter`".
    for (const scenario::ManualSection& inner : all) {
      if (inner.title.find("`watch." + name + ".") != std::string::npos)
        add_keys(inner, table, answer);
    }
    answer.page.tables.push_back(std::move(table));
  }
  return answer;
}

report::Answer explain_measures() {
  report::Answer answer = manual(
      "Measures",
      {"Every column of `cells.csv`, as printed by `flatline explain measures --format markdown`. "
       "`flatline run` and `sweep` write this table into the results folder. "
       "[MODEL.md](MODEL.md#what-is-counted) defines exactly what counts, and the "
       "[glossary](RESULTS.md#glossary) explains the terms.",
       "A measure that is not a count has two more columns, `..._lo` and `..._hi`: the ends of its "
       "95 % interval. If nothing was seen, the measure is empty and one end is a bound."});
  answer.rows.columns = {"name", "plain_name", "unit", "formula", "meaning"};
  report::PageTable table;
  table.heading = "What was measured";
  table.columns = {"column", "what people call it", "unit", "formula", "meaning"};
  for (const qos::MeasureInfo& measure : qos::measures()) {
    const auto text = [](std::string_view view) { return std::string(view); };
    answer.rows.rows.push_back({text(measure.name), text(measure.plain), text(measure.unit),
                                text(measure.formula), text(measure.meaning)});
    table.rows.push_back({code(measure.name), text(measure.plain), text(measure.unit),
                          text(measure.formula), text(measure.meaning)});
  }
  answer.page.tables = {letters_table(), std::move(table), other_columns()};
  return answer;
}

}  // namespace flatline::study
