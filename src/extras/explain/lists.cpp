#include "explain/lists.hpp"

#include <algorithm>

#include "base/failure.hpp"
#include "base/text.hpp"
#include "explain/reference.hpp"
#include "flatline/detect/registry.hpp"
#include "loading/shipped.hpp"
#include "qos/measures.hpp"
#include "results/store.hpp"
#include "scenario/manual.hpp"
#include "scenario/node.hpp"
#include "systems/system.hpp"

namespace flatline::study {
namespace {

struct Entry {
  std::string name;
  std::string meaning;
};

// Two columns, the same for people and for scripts.
report::Answer answer_of(const std::string& what, const std::vector<Entry>& entries,
                 const std::string& note) {
  report::Answer answer;
  answer.rows.columns = {"name", "meaning"};
  report::PageTable table;
  table.columns = {what, "meaning"};
  table.note = note;
  for (const Entry& entry : entries) {
    answer.rows.rows.push_back({entry.name, entry.meaning});
    table.rows.push_back({entry.name, entry.meaning});
  }
  answer.page.tables = {std::move(table)};
  return answer;
}

report::Answer detectors() {
  report::Answer answer;
  answer.rows.columns = {"name", "summary", "source"};
  report::PageTable table;
  table.columns = {"detector", "what it does"};
  table.note = "flatline explain detector NAME shows its parameters and what they mean in time.";
  for (const detect::DetectorInfo& info : detect::detectors()) {
    answer.rows.rows.push_back({info.name, info.summary, info.source});
    table.rows.push_back({info.name, info.summary + " Source: " + info.source});
  }
  answer.page.tables = {std::move(table)};
  return answer;
}

report::Answer distributions() {
  return answer_of(
      "distribution",
      {{R"("20ms")", "constant"},
       {R"({"uniform": ["0s", "3s"]})", "equally likely between two"},
       {R"({"exponential": {"mean": "20ms"}})", "for events that are independent of each other"},
       {R"({"normal": {"mean": "20ms", "deviation": "5ms"}})", "conditioned on being >= 0"},
       {R"({"lognormal": {"median": "20ms", "sigma": 0.6}})", "its logarithm is normal"},
       {R"({"gamma": {"shape": 2, "scale": "50ms"}})", "a sum of exponential ones"},
       {R"({"weibull": {"shape": 0.7, "scale": "50ms"}})", "below 1 the tail is heavy"},
       {R"({"pareto": {"shape": 2.5, "scale": "10ms"}})", "the heaviest tail"},
       {R"({"empirical": "trace.csv"})", "recorded values, drawn with equal weight"},
       {R"({"mixture": [{"weight": 0.99, "of": "1ms"}, {"weight": 0.01, "of": "1s"}]})",
        "one of several"}},
      R"(Every distribution but a bare duration takes "plus": {"exponential": {"mean": "20ms"}, "plus": "5ms"})");
}

report::Answer protocols() {
  std::vector<Entry> entries;
  for (const scenario::ManualSection& section : protocol_manual())
    entries.push_back({protocol_name(section), section.about.front()});
  return answer_of("protocol", entries, "flatline explain protocol NAME shows its settings.");
}

report::Answer measures() {
  report::Answer answer;
  answer.rows.columns = {"name", "meaning", "plain_name", "unit", "formula"};
  report::PageTable table;
  table.columns = {"measure", "meaning"};
  table.note = "flatline explain measures shows how each is calculated.";
  for (const qos::MeasureInfo& measure : qos::measures()) {
    const auto text = [](std::string_view view) { return results::Cell(std::string(view)); };
    answer.rows.rows.push_back({text(measure.name), text(measure.meaning), text(measure.plain),
                                text(measure.unit), text(measure.formula)});
    table.rows.push_back({std::string(measure.name), std::string(measure.meaning)});
  }
  answer.page.tables = {std::move(table)};
  return answer;
}

report::Answer products() {
  std::vector<Entry> entries;
  for (const std::string& name : systems::System::names()) {
    const systems::System system = value_or_fail(systems::System::find(name), kFailed);
    const std::string dial = system.fixed().empty() ? ", by " + system.dial().name : "";
    entries.push_back({name, system.title() + dial});
  }
  return answer_of("system", entries,
                   "flatline explain system NAME shows its settings and what is simulated.");
}

report::Answer named_silences() {
  report::Answer answer;
  answer.rows.columns = {"name", "meaning", "length_s", "kind", "source"};
  report::PageTable table;
  table.columns = {"silence", "length", "what it is"};
  table.note =
      "Each length is the upper end of what its source calls usual. tune and check take a name as "
      "a target: flatline tune etcd --survives vm-snapshot";
  std::vector<systems::Silence> all = systems::silences();
  const std::vector<systems::Silence>& of_clients = systems::silences_of_clients();
  all.insert(all.end(), of_clients.begin(), of_clients.end());
  for (const systems::Silence& one : all) {
    const auto [kind, effect] = one.is_of_timers ? std::pair("timers", "Delays timers: ")
                                : one.is_cut     ? std::pair("cut", "Cuts the network: ")
                                                 : std::pair("stop", "Stops the node: ");
    answer.rows.rows.push_back({one.name, one.what, one.length.seconds(), kind, one.source});
    table.rows.push_back({one.name, format_number(one.length.seconds()) + " s",
                          effect + one.what + ". " + one.source + "."});
  }
  answer.page.tables = {std::move(table)};
  return answer;
}

report::Answer scenarios() {
  std::vector<Entry> entries;
  for (const std::string& name : loading::shipped_scenarios()) {
    const std::string path = loading::found_file("scenarios/" + name + ".json");
    const std::string text = value_or_fail(results::read_file(path), kInputOutput);
    const auto document = value_or_fail(scenario::Document::parse(text, path), kInvalid);
    const scenario::Node* why = document.root().find("why");
    entries.push_back({name, why == nullptr ? "" : why->text});
  }
  return answer_of(
      "scenario", entries,
      "flatline run NAME simulates one; flatline sweep NAME tries the settings that it compares.");
}

}  // namespace

const std::vector<Topic>& topics() {
  static const std::vector<Topic> all{{"detectors", detectors}, {"distributions", distributions},
                                      {"measures", measures},   {"protocols", protocols},
                                      {"scenarios", scenarios}, {"silences", named_silences},
                                      {"systems", products}};
  return all;
}

}  // namespace flatline::study
