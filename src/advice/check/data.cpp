// The answer of `check` as data for scripts.

#include <cmath>
#include <nlohmann/json.hpp>

#include "check/gate.hpp"
#include "check/words.hpp"
#include "tune/output/advice_json.hpp"

namespace flatline::study {
namespace {

using CheckJson = nlohmann::ordered_json;

CheckJson finite(const std::optional<double>& value) {
  return value && std::isfinite(*value) ? CheckJson(*value) : CheckJson(nullptr);
}

CheckJson settings_json(const CheckRequest& request, const Setup& setup) {
  CheckJson out = CheckJson::object();
  for (const ShownSetting& one : settings_of(request, setup))
    out[one.name] = one.is_known ? CheckJson(one.value) : CheckJson(nullptr);
  return out;
}

CheckJson evidence_json(const Record& record, const conclusion::Count& counted) {
  const AlarmExtent& extent = record.extent();
  const bool has_count = record.kind() != trace::Kind::alarms || counts_leaders(record) ||
                         tells_fates(record.observed().alarms());
  return {
      {"form", record.form()},
      {"record_s", extent.seconds},
      {"nodes", extent.knows_nodes ? CheckJson(extent.nodes) : CheckJson(nullptr)},
      {"false_alarms", has_count ? CheckJson(std::llround(counted.expected)) : CheckJson(nullptr)},
      {"at_most", std::llround(counted.most)},
      {"kind", trace::name_of(record.observed().kind())},
      {"files", record.observed().files().size()}};
}

CheckJson targets_json(const Standings& standings) {
  CheckJson out = CheckJson::array();
  for (std::size_t t = 0; t < standings.each.size(); ++t) {
    const Advice& advice = *standings.advice;
    const scenario::Target* target = t < advice.targets.size() ? &advice.targets[t] : nullptr;
    const bool is_counted = target != nullptr && target->is_rate() && advice.record;
    out.push_back(target_json(advice, t, finite));
    out.back()["standing"] = name_of(standings.each[t]);
    out.back()["rests_on"] = is_counted ? "counted" : "simulated";
    if (const config::UnreadKey* key = standings.keys[t]) {
      out.back()["value"] = nullptr;
      out.back()["key"] = key->key;
    }
    if (!is_counted || standings.keys[t] != nullptr) continue;
    // The verdict goes by all alarms that may be false.
    const double allowed = advice.record->allowed(*target);
    out.back()["value"] = finite(advice.choice().count->most * target->most / allowed);
    out.back()["allowed"] = allowed;
  }
  return out;
}

// The fields that the JSON has for each block, and for the setting before the change.
CheckJson facts_json(const Standings& standings) {
  CheckJson out{{"survives_s", nullptr}, {"machines", nullptr}, {"shipped", nullptr}};
  if (!standings.advice) return out;
  const Candidate& one = standings.figures();
  out["survives_s"] = finite(one.survives_s);
  if (const Shipping shipping = shipping_of(*one.system); shipping != Shipping::unknown)
    out["shipped"] = name_of(shipping);
  if (!one.on_machines) return out;
  out["machines"] = name_of(*one.machines());
  out["on_machines"] = on_machines_json(one, finite);
  return out;
}

CheckJson product_data(const JudgedProduct& one, results::Table& rows) {
  const CheckRequest& request = one.request;
  const Record* const record = one.record.get();
  const Finding& weakest = one.weakest();
  const Setup& setup = *weakest.now.setup;
  const std::string& product = one.now.product.name();
  CheckJson out{{"system", product},
                {"settings", settings_json(request, setup)},
                {"verdict", name_of(weakest.promise)},
                {"sentence", sentence_of(request, weakest)},
                {"file", line_of(weakest).file},
                {"line", line_of(weakest).line},
                {"block", setup.block.name},
                {"defaults", defaults_of(request, setup)},
                {"targets", targets_json(weakest.now)}};
  out.update(facts_json(weakest.now));
  if (setup.system.name() != product) out["judged_as"] = setup.system.name();
  if (weakest.before) {
    out["before"] = {{"settings", settings_json(request, *weakest.before->setup)},
                     {"targets", targets_json(*weakest.before)}};
    out["before"].update(facts_json(*weakest.before));
  }
  if (record != nullptr && weakest.now.advice) {
    out["evidence"] = evidence_json(*record, *weakest.now.figures().count);
    out["evidence"].update(CheckJson::parse(outages_json(*weakest.now.advice)));
  }
  out["doubts"] = record != nullptr ? texts_of(record->doubts()) : std::vector<std::string>{};
  if (record != nullptr && record->kind() == trace::Kind::alarms) {
    // A block with an unknown value has no advice.
    const Observed& observed = record->observed();
    out["causes"] = CheckJson::parse(
        weakest.now.advice ? weakest.now.advice->causes->json
                           : alarm_causes(observed.alarms(), observed.found().pauses).json);
  }
  for (const Finding& finding : one.findings) {
    const config::Given at = line_of(finding);
    const Standings& now = finding.now;
    out["blocks"].push_back({{"block", now.setup->block.name},
                             {"file", at.file},
                             {"line", at.line},
                             {"settings", settings_json(request, *now.setup)},
                             {"verdict", name_of(finding.promise)}});
    out["blocks"].back().update(facts_json(now));
    rows.rows.push_back({product, now.setup->block.name, at.file, std::int64_t{at.line},
                         std::string(name_of(finding.promise)),
                         results::cell_of(now.advice ? now.figures().survives_s : std::nullopt)});
  }
  return out;
}

// The worst figure for each target, under one condition or under all.
CheckJson targets_json(const CurrentSetting& setting, const std::string* condition = nullptr) {
  CheckJson out = CheckJson::array();
  std::map<std::size_t, std::pair<Verdict, double>> worst;
  for (const ScenarioFigure& one : setting.figures) {
    const std::pair rank{one.verdict, one.excess};
    if (condition != nullptr && one.condition != *condition) continue;
    if (worst.contains(one.target) && rank <= worst[one.target]) continue;
    worst[one.target] = rank;
    out[one.target] = {{"target", setting.plan.base.targets[one.target].text}};
    const bool is_rate = setting.plan.base.targets[one.target].is_rate();
    out[one.target].update((is_rate ? rate_json : estimate_json)(one.measured, finite));
    out[one.target].update({{"standing", name_of(one.verdict)}, {"rests_on", "simulated"}});
  }
  return out;
}

// The blocks of a scenario are its conditions.
CheckJson scenario_data(const JudgedScenario& one, results::Table& rows) {
  const auto& [promise, sentence, file, line] = one.complaint;
  CheckJson out{{"system", nullptr},
                {"settings", one.now.values},
                {"verdict", name_of(promise)},
                {"sentence", sentence},
                {"file", file},
                {"line", line},
                {"block", one.condition},
                {"defaults", one.now.defaults},
                {"targets", targets_json(one.now)}};
  out.update(facts_json({}));
  if (one.before)
    out["before"] = {{"settings", one.before->values}, {"targets", targets_json(*one.before)}};
  for (const std::string& name : one.now.conclusion.grid.conditions) {
    const std::string verdict =
        name_of(one.by_condition.contains(name) ? one.by_condition.at(name) : promise);
    out["blocks"].push_back({{"block", name},
                             {"file", file},
                             {"line", line},
                             {"settings", one.now.values},
                             {"verdict", verdict},
                             {"targets", targets_json(one.now, &name)}});
    rows.rows.push_back({std::string(), name, file, std::int64_t{line}, verdict, {}});
  }
  return out;
}

CheckJson conflict_data(const JudgedConflict& one) {
  const systems::Conflict& conflict = one.conflict;
  const bool is_remark = conflict.harm == systems::Harm::remark;
  return {{"between", conflict.between}, {"text", conflict.text},
          {"name", conflict.name},       {"verdict", is_remark ? "remark" : name_of(one.promise)},
          {"file", conflict.file},       {"line", conflict.line},
          {"source", conflict.source}};
}

CheckJson time_data(const systems::Spread& time) {
  constexpr double kInMs = 1000;
  const auto rounded_s = [&](double seconds) { return std::round(seconds * kInMs) / kInMs; };
  return {{"mean", rounded_s(time.mean())}, {"p99", rounded_s(time.quantile(kShownQuantile))}};
}

CheckJson stack_data(const JudgedStack& one) {
  const systems::Recovery& recovery = one.recovery;
  const config::Block& block = one.front->block;
  CheckJson out{{"title", recovery.title},
                {"block", block.name},
                {"file", block.file},
                {"line", block.line},
                {"verdict", one.target != nullptr ? CheckJson(name_of(one.promise)) : CheckJson()},
                {"end_to_end_s",
                 recovery.steps.empty() ? CheckJson() : time_data(recovery.steps.back().ends)},
                {"steps", CheckJson::array()},
                {"variants", CheckJson::array()}};
  for (const systems::RecoveryStep& step : recovery.steps)
    out["steps"].push_back({{"title", step.title}, {"ends_s", time_data(step.ends)}});
  for (const systems::RecoveryVariant& variant : recovery.variants)
    out["variants"].push_back(
        {{"title", variant.title}, {"end_to_end_s", time_data(variant.ends)}});
  return out;
}

}  // namespace

void add_data(const Gate& gate, std::size_t deciding,
              const std::vector<std::vector<std::string>>& of_products,
              const std::vector<std::string>& sentences, Checked& checked) {
  results::Table& rows = checked.answer.rows;
  rows.columns = {"system", "block", "file", "line", "verdict", "survives_s"};
  CheckJson products = CheckJson::array();
  for (const JudgedProduct& one : gate.products) products.push_back(product_data(one, rows));
  for (const JudgedScenario& one : gate.scenarios) products.push_back(scenario_data(one, rows));
  for (std::size_t p = 0; p < products.size(); ++p) products[p]["sentences"] = of_products[p];
  CheckJson out = products.empty() ? CheckJson{{"system", nullptr}} : products[deciding];
  out.update({{"verdict", name_of(checked.promise)},
              {"sentence", checked.sentence},
              {"file", checked.file},
              {"line", checked.line},
              {"sentences", sentences},
              {"systems", std::move(products)},
              {"conflicts", CheckJson::array()},
              {"end_to_end_s", nullptr},
              {"stacks", CheckJson::array()},
              {"unread", CheckJson::array()},
              {"excluded", gate.files.excluded}});
  // Conflicts, stacks and unread files get a row if they are not held. Otherwise the table could
  // look green while the check fails.
  const auto add_row = [&](const std::string& system, const std::string& block,
                           const std::string& file, int line, Promise promise) {
    if (promise != Promise::held)
      rows.rows.push_back({system, block, file, std::int64_t{line}, std::string(name_of(promise)),
                           results::cell_of(std::optional<double>())});
  };
  for (const JudgedConflict& one : gate.conflicts) {
    const systems::Conflict& conflict = one.conflict;
    out["conflicts"].push_back(conflict_data(one));
    add_row(conflict.between[0], "conflict with " + conflict.between[1], conflict.file,
            conflict.line, one.promise);
  }
  for (const JudgedStack& one : gate.stacks) {
    out["stacks"].push_back(stack_data(one));
    add_row(gate.products[one.product].now.product.name(), one.recovery.title,
            one.front->block.file, one.front->block.line, one.promise);
  }
  for (const UnreadFile& file : gate.files.unread) {
    out["unread"].push_back(file.message);
    add_row("", "not read", file.path, 1, file.is_excused ? Promise::held : Promise::cannot_tell);
  }
  for (const Ruling& doubt : gate.doubts)
    add_row("", "not understood", doubt.complaint.file, doubt.complaint.line, Promise::cannot_tell);
  if (!gate.stacks.empty()) out["end_to_end_s"] = out["stacks"][0]["end_to_end_s"];
  checked.answer.json = out.dump(1, ' ', false, CheckJson::error_handler_t::replace) + "\n";
  checked.answer.ndjson = out.dump(-1, ' ', false, CheckJson::error_handler_t::replace) + "\n";
}

}  // namespace flatline::study
