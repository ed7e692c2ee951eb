// The manual of scenario files: how they are written, and every key.

#include <algorithm>
#include <utility>

#include "base/failure.hpp"
#include "base/text.hpp"
#include "base/words.hpp"
#include "build_info.hpp"
#include "explain/explain.hpp"
#include "scenario/manual.hpp"
#include "systems/system.hpp"

namespace flatline::study {
namespace {

using Rows = std::vector<std::vector<std::string>>;

constexpr const char* kSmallScenario = R"({
  "name": "standby takes over",
  "nodes": {"primary": 2, "witness": 1},
  "link": {"delay": {"lognormal": {"median": "800us", "sigma": 0.4}},
           "loss": 0.002},
  "watch": {"push": {"from": "primary", "to": "witness",
                     "interval": "500ms"}},
  "detectors": [{"fixed_timeout": {"timeout": "2s"}}],
  "duration": "7d"
}
)";

const std::vector<std::string>& introduction() {
  static const std::vector<std::string> all{
      "A scenario is a JSON file. It describes the cluster, who sends heartbeats to whom, what "
      "goes wrong, which failure detectors judge the heartbeats, and which settings are tried. "
      "Comments (`//` and `/* */`) are allowed. An unknown key, a key given twice and a value of "
      "the wrong kind are errors. flatline reports all of them at once, each with file, line and "
      "JSON pointer.",
      "`flatline validate --resolved FILE` prints a scenario with all defaults filled in. "
      "[scenario.schema.json](../scenario.schema.json) lets an editor complete keys and check "
      "values. `flatline explain scenario --format markdown` prints this page, and `flatline "
      "explain scenario faults` shows one key of it."};
  return all;
}

const Rows& values() {
  static const Rows all{
      {"duration",
       "A text with a unit: `250ms`, `1.5 s`, `1m30s`, `1 hour 30 minutes`, `1,5 s`, `PT30S` or "
       "`00:00:30`, larger units first. A month has 30 days. It is a whole number of nanoseconds, "
       "never negative and at most 36 years. What may mean two things, such as `5M` or `1,500 s`, "
       "is an error. A frequency stands for its period: `10Hz` is `100ms`."},
      {"number", "`0.01`, or a percentage in quotes: `\"1%\"`."},
      {"whole number", "Written without a decimal point or exponent, and read exactly."},
      {"node",
       "`\"worker/3\"`: the name of its group and its index. Where a scenario has one group, the "
       "number `3` is enough."},
      {"nodes",
       "A node, a group or a place, or a list of these. The name of a group or place stands for "
       "all its members. `\"all\"` stands for all nodes, unless a group or a place has "
       "that name."},
      {"distribution",
       "The distribution from which a duration is drawn: by name with its parameters, a range such "
       "as `20ms..40ms` (uniform), or a fixed duration."}};
  return all;
}

const Rows& targets() {
  static const Rows all{
      {"`\"detection_time p99 <= 30s\"`",
       "How soon a crash is detected: `mean`, `p50`, `p90`, `p99`, `p99.9` or `max`."},
      {"`\"false_alarms <= 1 per node-month\"`",
       "The number of false alarms per `node` or per `cluster` and `hour`, `day`, `week`, `month` "
       "(of 30 days), `quarter`, `year` or any duration, such as `3 per node-90d`; also in the words that "
       "`--at-most` takes."},
      {"`\"detection_time p99 <= 30s of majority\"`",
       "A specific state, instead of the one that a cluster acts on: `suspected`, `dead`, `first` "
       "or `majority`. If several monitors watch a node, the cluster acts as soon as the first of "
       "them suspects it."}};
  return all;
}

const Rows& settings() {
  static const Rows all{
      {"`threshold`, `check_every`, `pause`",
       "A parameter of every detector, or of its guard, whether it is given or has its default "
       "value."},
      {"`interval`, `loss`, `worker`",
       "A key of the simulated network or its nodes. `jitter` means the `ratio` of sending. "
       "`delay`, `loss`, `duplicate`, `order`, `transport` and `correlation_time` mean those in "
       "the file, of all links; if the file has none, they mean those of `link`."},
      {"`round_trip`",
       "Twice the `delay`: `round_trip=80ms` is `delay=40ms`. Each replaces the other, and the "
       "`jitter` of a link stays."},
      {"`3x.timeout`, `3x.dead_after`",
       "A label and a parameter: the parameter of this one detector."},
      {"`/links/0/loss`", "A JSON pointer."}};
  return all;
}

const Rows& conditions() {
  static const Rows all{
      {"`3x.timeout >= 2 * interval`",
       "Axes, numbers and durations can be combined with `+ - * /` and parentheses, and compared "
       "with `< <= > >= == !=`. A duration can only be compared with a duration."},
      {"`order == fifo`", "A word is compared with the words of its axis."},
      {"`timeout > 3s and not loss == 0`",
       "`and`, `or` and `not` join comparisons. If a comparison names an axis that does not affect "
       "a detector or a protocol, it is true for their rows, also under `not`."}};
  return all;
}

std::vector<report::PageTable> first_tables() {
  const auto table = [](const char* heading, std::vector<std::string> lead, const char* column,
                        const Rows& rows) {
    report::PageTable out;
    out.heading = heading;
    out.lead = std::move(lead);
    out.columns = {column, "meaning"};
    out.rows = rows;
    return out;
  };
  return {
      table("Values", {}, "value", values()),
      table("Targets",
            {"`run` and `sweep` tell which settings meet the `targets` "
             "([MODEL.md](MODEL.md#targets)). `--within` and `--at-most` replace targets on the "
             "same measure. Targets change no count, but can deepen the estimate."},
            "target", targets()),
      table("Settings by name",
            {"`--set KEY=VALUE` and the axes of a sweep name a setting in one of these ways. If a "
             "name has several meanings, flatline refuses it and lists the full names. Examples "
             "are `every` in a file with crashes and stalls, and `interval` beside the detector "
             "`health_check`."},
            "name", settings()),
      table("Axes and conditions",
            {"Axes are written into the scenario one after the other, in the order of the file. So "
             "one axis may choose a distribution and the next may set a parameter of it, but not "
             "the other way round. An axis over a detector sets one of its parameters. To compare "
             "whole detectors, list them in `detectors`: each gets its own rows. An axis is "
             "refused if all its values give the same run. `where` leaves out combinations, "
             "which then need not be valid:"},
            "condition", conditions())};
}

report::PageTable table_of(const scenario::ManualSection& section) {
  report::PageTable table;
  table.heading = section.title;
  table.lead = section.about;
  table.columns = {"key", "value", "meaning"};
  for (const scenario::ManualKey& key : section.keys)
    table.rows.push_back({key.name, key.value, key.meaning});
  return table;
}

using Manual = std::vector<scenario::ManualSection>;

report::Answer empty_answer() {
  report::Answer answer;
  answer.page.kind = "flatline explain";
  answer.page.version = FLATLINE_VERSION;
  answer.page.title = "The scenario file";
  answer.rows.columns = {"key", "value", "meaning"};
  return answer;
}

void add_section(const scenario::ManualSection& section, report::Answer& answer) {
  answer.page.tables.push_back(table_of(section));
  for (const scenario::ManualKey& key : section.keys)
    answer.rows.rows.push_back({key.name, key.value, key.meaning});
}

// "stall.length" for "/faults/0/stall/length": the last two names of a path.
std::string as_key(const std::string& word) {
  std::string object, key;
  for (std::size_t at = 0; at < word.size();) {
    const std::size_t end = std::min(word.find_first_of("./", at), word.size());
    if (end > at && !is_digit(word[at])) object = std::exchange(key, word.substr(at, end - at));
    at = end + 1;
  }
  return object.empty() ? key : object + "." + key;
}

// The key of that full name, else the keys of that name in any object.
std::vector<scenario::ManualKey> keys_named(const Manual& manual, const std::string& name) {
  const std::string last = "." + name.substr(name.rfind('.') + 1);
  std::vector<scenario::ManualKey> out;
  for (const scenario::ManualSection& section : manual) {
    for (const scenario::ManualKey& key : section.keys) {
      if (key.name == name) return {key};
      if (key.name.ends_with(last)) out.push_back(key);
    }
  }
  return out;
}

// A line for each kind of fault or protocol, to copy.
void add_examples(const Manual& manual, const scenario::ManualSection& kinds, report::Answer& answer) {
  constexpr std::string_view kExample = "Example: ";
  report::PageTable table;
  table.heading = "Examples";
  table.columns = {"kind", "example"};
  for (const scenario::ManualKey& kind : kinds.keys) {
    for (const scenario::ManualSection& section : manual) {
      if (section.name == kind.section && section.about.back().starts_with(kExample))
        table.rows.push_back({kind.name.substr(kind.name.find('.') + 1),
                              section.about.back().substr(kExample.size())});
    }
  }
  table.note = "For all keys of one kind: flatline explain scenario " + table.rows.front().front();
  answer.page.tables.push_back(std::move(table));
}

// Adds the objects of that name; tells whether there are any.
bool add_object(const Manual& manual, const std::string& name, report::Answer& answer) {
  const std::size_t before = answer.page.tables.size();
  for (const scenario::ManualSection& section : manual) {
    if (section.name != name && section.name != "watch." + name) continue;
    add_section(section, answer);
    if (name == "fault" || name == "watch") add_examples(manual, section, answer);
  }
  return answer.page.tables.size() > before;
}

// Adds the keys of that name, and the objects that they hold; tells whether there are any.
bool add_key(const Manual& manual, const std::string& name, report::Answer& answer) {
  const std::vector<scenario::ManualKey> keys = keys_named(manual, name);
  if (keys.empty()) return false;
  add_section({name, "The key `" + name + "`", {}, keys}, answer);
  std::vector<std::string> added;
  for (const scenario::ManualKey& key : keys) {
    if (std::find(added.begin(), added.end(), key.section) != added.end()) continue;
    added.push_back(key.section);
    add_object(manual, key.section, answer);
  }
  return true;
}

// What the manual says about a word; no tables if it says nothing.
report::Answer looked_up(const Manual& manual, const std::string& word) {
  report::Answer answer = empty_answer();
  std::string name = word;
  if (word == "pause") add_object(manual, "stall", answer);  // A guard has such a key too.
  if (!add_object(manual, name, answer) && !add_key(manual, as_key(name), answer)) {
    name = scenario::key_meant_by(word);
    if (!name.empty() && !add_object(manual, name, answer)) add_key(manual, name, answer);
  }
  for (report::PageTable& table : first_tables()) {
    const std::string& about = table.columns.front();
    const bool is_of_sweep = name == "sweep" || name == "where";
    if (about == "target" ? name == "targets" : about != "value" && is_of_sweep)
      answer.page.tables.push_back(std::move(table));
  }
  return answer;
}

}  // namespace

bool is_scenario_key(const std::string& word) {
  return !looked_up(scenario::manual(), word).page.tables.empty();
}

report::Answer scenario_overview() {
  report::Answer answer = empty_answer();
  answer.page.summary = {"A scenario is a JSON file with comments. To write one: flatline init"};
  report::PageTable table;
  table.columns = {"key", "what it says"};
  table.rows = {{"nodes", "groups of nodes, and their sizes"},
                {"watch", "who sends heartbeats to whom, and how often"},
                {"link", "delay and loss between any two nodes"},
                {"links", "exceptions for some pairs"},
                {"places", "racks and regions: named sets of nodes"},
                {"zones", "round trips between places or groups"},
                {"faults", "crashes, pauses (stall), partitions and more"},
                {"detectors", "timeouts and phi detectors that judge the heartbeats"},
                {"sweep", "the grid: values to try for any setting"},
                {"targets", "how soon crashes must be detected, and how rare false alarms must be"},
                {"duration", "how long is simulated"}};
  std::vector<std::string> others;
  const Manual manual = scenario::manual();
  for (const scenario::ManualKey& key : manual.front().keys) {
    const auto is_listed = [&](const auto& row) { return row.front() == key.name; };
    if (std::none_of(table.rows.begin(), table.rows.end(), is_listed)) others.push_back(key.name);
  }
  table.rows.push_back({"others", flatline::joined(others, ", ")});
  answer.page.tables = {std::move(table), {}};
  answer.page.tables.back().columns = {"to see", "type"};
  answer.page.tables.back().rows = {{"any key, with examples", "flatline explain scenario faults"},
                                    {"the whole reference", "flatline explain scenario all"}};
  return answer;
}

report::Answer explain_scenario(const std::string& object) {
  const Manual manual = scenario::manual();
  if (object.empty() || object == "all") {
    report::Answer answer = empty_answer();
    answer.page.summary = introduction();
    answer.page.paste = {{"A small scenario", "", kSmallScenario}};
    answer.page.tables = first_tables();
    for (const scenario::ManualSection& section : manual) add_section(section, answer);
    return answer;
  }
  report::Answer answer = looked_up(manual, object);
  if (!answer.page.tables.empty()) return answer;
  std::vector<std::string> known;
  for (const scenario::ManualSection& section : manual) known.push_back(section.name);
  for (const scenario::ManualSection& section : manual) {
    for (const scenario::ManualKey& key : section.keys)
      known.push_back(key.name.substr(key.name.rfind('.') + 1));
  }
  if (systems::System::is_known(object)) {
    const systems::System product = systems::System::find(object).value();
    const std::string protocol = product.dial().judge->of_team()
                                     ? "flatline explain protocol " + product.dial().detector + ", "
                                     : "";
    fail(kUsage, object + " is a product, and no object of a scenario\ntry: " + protocol +
                     "flatline explain system " + object);
  }
  const std::string nearest = nearest_name(object, known);
  fail(kUsage, "no object or key of a scenario is called \"" + object + "\"" +
                   (nearest.empty() ? "" : "; did you mean \"" + nearest + "\"?") +
                   "\ntry: flatline explain scenario");
}

}  // namespace flatline::study
