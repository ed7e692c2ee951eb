// `explain system`: what is known of a product, how soon it notices a crash, and which pause it
// survives.

#include <format>
#include <nlohmann/json.hpp>
#include <utility>

#include "base/failure.hpp"
#include "base/text.hpp"
#include "base/units.hpp"
#include "base/words.hpp"
#include "build_info.hpp"
#include "explain/explain.hpp"
#include "product_study/chain.hpp"
#include "product_study/load.hpp"
#include "product_study/product.hpp"
#include "product_study/store_outage.hpp"
#include "product_study/survival.hpp"

namespace flatline::study {
namespace {

using Json = nlohmann::ordered_json;

struct Survives {
  std::optional<double> seconds, outage_s;
  Survival named;
};

Survives survives_of(const systems::System& system) {
  const Tolerance stops = tolerance_of(system, Interruption::stop);
  const auto outage_s =
      survived_outage_s(load_text(system.scenario(), system.name(), {}, {}).scenario, system);
  return {stops.survives_s(), outage_s,
          survival_of(
              with_store_outage(stops, outage_s),
              [&] { return tolerance_of(system, Interruption::cut); }, system.lacks_jvm())};
}

std::string survives_said(const systems::System& system, const Survives& survives) {
  if (survives.seconds == 0.0) return "These settings make false alarms even without any pause.";
  return std::format("A healthy {} survives a pause of {} in 99 of 100 cases{}. {}",
                     system.watched(), survives_text(survives.seconds),
                     survives.outage_s
                         ? ", and an outage of its store of " + survives_text(survives.outage_s)
                         : "",
                     survival_sentence(survives.named));
}

void add_survives(Json& out, const Survives& survives) {
  out["survives_s"] = survives.seconds ? Json(*survives.seconds) : Json(nullptr);
  out["silences"]["survived"] = Json::array();
  for (const systems::Silence& silence : survives.named.survived)
    out["silences"]["survived"].push_back(silence.name);
  out["silences"]["next"] = survives.named.next ? Json(survives.named.next->name) : Json(nullptr);
}

void add_list(std::vector<std::string>& page, const std::string& head,
              const std::vector<std::string>& sentences) {
  if (sentences.empty()) return;
  page.push_back(head);
  for (const std::string& sentence : sentences) page.push_back("  " + sentence);
}

// "/link/delay=40ms"
std::vector<std::string> changes_of(const systems::System& system) {
  std::vector<std::string> out;
  for (const systems::Place& place : system.world())
    out.push_back(place.pointer + "=" + place.value);
  return out;
}

// As the product writes them.
std::vector<std::string> shipped_values(const systems::System& system) {
  std::vector<std::string> out;
  const auto shipped = system.shipped();
  if (!shipped) return out;
  for (const detect::Value& value : shipped->values) out.push_back(system.written(value));
  return out;
}

std::string shipped_sentence(const systems::System& system) {
  const auto shipped = system.shipped();
  if (!shipped) return "";
  const std::string& basis = shipped->basis;
  const char* const whose = basis == "shipped"   ? "Makers and distributions ship "
                            : basis == "advice"  ? "Manuals advise "
                            : basis == "example" ? "Defaults and examples have "
                                                 : "The maker ships ";
  return whose + system.dial().name + " " + flatline::joined(shipped_values(system), " or ") + "." +
         (shipped->note.empty() ? "" : " " + shipped->note);
}

report::ChartPage page_about(const systems::System& system, const Noticed& noticed,
                             const Survives& survives, const std::vector<ChainStep>& chain) {
  report::ChartPage page;
  page.kind = "flatline explain";
  page.version = FLATLINE_VERSION;
  page.title = system.title();
  const std::string release = system.release().empty() ? "" : " (" + system.release() + ")";
  // Where crashes have to happen, the slowest of them is a matter of chance.
  const std::string most = system.dial().judge->of_team()
                               ? readable_time(noticed.p99) + " in 99 % of cases"
                               : readable_time(noticed.most) + " at most";
  page.summary = {system.title() + release + ": a " + system.watched() + " that crashes is " +
                      system.verdict() + " after " + readable_time(noticed.mean) +
                      " on average and " + most + ", with the settings below on a quiet network.",
                  survives_said(system, survives), assumptions(system, changes_of(system))};
  const char* indent = "";  // The later sentences belong to the first.
  for (const std::string& sentence : cure_of(system))
    page.summary.push_back(std::exchange(indent, "  ") + sentence);
  for (const std::string& sentence :
       {system.caution(), shipped_sentence(system), system.fixed(), rollout_of(system)}) {
    if (!sentence.empty()) page.summary.push_back(sentence);
  }
  add_lines_to_paste(system, {}, page);
  add_list(page.summary, "Simulated:", system.simulated());
  add_list(page.summary, "Not simulated:", system.not_simulated());
  add_list(page.summary, "Often said otherwise:", system.corrections());
  add_list(page.summary, "Sources:", system.sources());
  if (const auto shipped = system.shipped())
    add_list(page.summary, "Sources of the values that makers name:", shipped->sources);
  add_chain(system, chain, page);
  report::PageTable& table = page.tables.emplace_back();
  table.heading = "Settings";
  table.lead = {"Values outside a range are refused, unless stated otherwise."};
  table.columns = {"setting", "value", "default", "range", "meaning"};
  for (const systems::Parameter& one : system.parameters())
    table.rows.push_back({one.name, one.value, one.usual, one.range, one.meaning});
  table.note =
      "flatline tune " + system.name() + " --within TIME --at-most RATE " +
      (system.fixed().empty() ? "finds " : "judges ") + system.dial().name +
      "; --set NAME=VALUE changes any of them" +
      (!system.release().empty() ? ", and --set version=VERSION uses the defaults of a release."
                                 : ".");
  return page;
}

Json chain_json(const std::vector<ChainStep>& chain) {
  Json out = Json::array();
  for (const auto& [stage, over, median] : chain) {
    out.push_back({{"stage", stage.name},
                   {"title", stage.title},
                   {"after_verdict", stage.acts},
                   {"takes_s", median},
                   {"over_p50_s", over.p50},
                   {"over_p99_s", over.p99},
                   {"over_max_s", over.most},
                   {"meaning", stage.meaning},
                   {"source", stage.source}});
  }
  return out;
}

Json json_about(const systems::System& system, const Noticed& noticed, const Survives& survives,
                const std::vector<ChainStep>& chain) {
  Json out{{"name", system.name()},
           {"title", system.title()},
           {"release", system.release().empty() ? Json(nullptr) : Json(system.release())},
           {"watched", system.watched()},
           {"verdict", system.verdict()},
           {"assumed", system.assumed()},
           {"advice", system.advice().empty() ? Json(nullptr) : Json(system.advice())},
           {"dial", system.dial().name}};
  out["detection_time_s"] = {{"mean", noticed.mean}, {"p50", noticed.p50}, {"max", noticed.most}};
  add_survives(out, survives);
  out["chain"] = chain_json(chain);
  out["parameters"] = Json::array();
  for (const systems::Parameter& one : system.parameters()) {
    out["parameters"].push_back({{"name", one.name},
                                 {"value", one.value},
                                 {"default", one.usual},
                                 {"range", one.range},
                                 {"meaning", one.meaning}});
  }
  out["machines"] = system.machines() ? Json(name_of(*system.machines())) : Json(nullptr);
  out["turned"] = system.turned();
  out["shipped"] = nullptr;
  if (const auto shipped = system.shipped()) {
    out["shipped"] = {{"values", shipped_values(system)},
                      {"basis", shipped->basis},
                      {"note", shipped->note.empty() ? Json(nullptr) : Json(shipped->note)},
                      {"sources", shipped->sources}};
  }
  out["simulated"] = system.simulated();
  out["not_simulated"] = system.not_simulated();
  out["corrections"] = system.corrections();
  out["sources"] = system.sources();
  out.update(Json::parse(product_json(system, {})));
  out["scenario"] = Json::parse(system.scenario());
  return out;
}

}  // namespace

report::Answer explain_system(const systems::System& system) {
  const Crashes crashes = crashes_of(system);
  const Noticed& noticed = crashes.verdict;
  const std::vector<ChainStep> chain = chain_of(system, crashes);
  const Survives survives = survives_of(system);
  report::Answer answer;
  answer.page = page_about(system, noticed, survives, chain);
  answer.json = json_about(system, noticed, survives, chain).dump(2) + "\n";
  answer.rows.columns = {"setting", "value", "default", "range", "meaning"};
  for (const systems::Parameter& one : system.parameters())
    answer.rows.rows.push_back({one.name, one.value, one.usual, one.range, one.meaning});
  answer.remarks = system.remarks();
  return answer;
}

}  // namespace flatline::study
