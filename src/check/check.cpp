// `check` from the files to the answer, and that answer as data for scripts.

#include "flatline/check/check.hpp"

#include <algorithm>
#include <cmath>
#include <nlohmann/json.hpp>

#include "check/words.hpp"
#include "flatline/base/text.hpp"
#include "flatline/study/failure.hpp"
#include "flatline/study/input_file.hpp"

namespace flatline::study {
namespace {

using CheckJson = nlohmann::ordered_json;

CheckJson finite(const std::optional<double>& value) {
  return value && std::isfinite(*value) ? CheckJson(*value) : CheckJson(nullptr);
}

CheckJson settings_json(const CheckRequest& request, const Setup& setup) {
  CheckJson out = CheckJson::object();
  for (const Shown& one : settings_of(request, setup))
    out[one.name] = one.is_known ? CheckJson(one.value) : CheckJson(nullptr);
  return out;
}

CheckJson evidence_json(const Record& record, const Count& counted) {
  const AlarmExtent& extent = record.extent();
  const bool is_told = record.kind() != trace::Kind::alarms || counts_leaders(record) ||
                       tells_fates(record.observed().alarms());
  return {
      {"form", record.form()},
      {"record_s", extent.seconds},
      {"nodes", extent.knows_nodes ? CheckJson(extent.nodes) : CheckJson(nullptr)},
      {"false_alarms", is_told ? CheckJson(std::llround(counted.expected)) : CheckJson(nullptr)},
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
    const qos::Estimate& figure = advice.choice().targets[t].found;
    out.push_back(
        {{"target", target != nullptr ? target->text
                                      : target_text(advice.survives[t - advice.targets.size()])},
         {"value", finite(figure.mean)},
         {"lo", finite(figure.lo)},
         {"hi", finite(figure.hi)},
         {"standing", name_of(standings.each[t])},
         {"rests_on", is_counted ? "counted" : "simulated"}});
    if (!is_counted) continue;
    // The verdict goes by all alarms that may be false.
    const double allowed = advice.record->allowed(*target);
    out.back()["value"] = finite(advice.choice().count->most * target->most / allowed);
    out.back()["allowed"] = allowed;
  }
  return out;
}

// What the JSON tells of each block, and of the setting before the change.
CheckJson facts_json(const Standings& standings) {
  CheckJson out{{"survives_s", nullptr}, {"machines", nullptr}, {"shipped", nullptr}};
  if (!standings.advice) return out;
  const Candidate& one = standings.figures();
  out["survives_s"] = finite(one.survives_s);
  if (const Shipping shipping = shipping_of(*one.system); shipping != Shipping::unknown)
    out["shipped"] = name_of(shipping);
  if (!one.on_machines) return out;
  out["machines"] = name_of(*one.machines());
  for (const systems::Machines kind : systems::kAllMachines)
    out["on_machines"][name_of(kind)] = one.on_machines->at(static_cast<std::size_t>(kind));
  return out;
}

void add_data(const CheckRequest& request, const Configuration& configuration, const Record* record,
              const std::vector<Finding>& findings, const std::vector<std::string>& sentences,
              Checked& checked) {
  const Finding& weakest = weakest_of(findings);
  const Setup& setup = *weakest.now.setup;
  const std::string& product = configuration.product.name();
  CheckJson out{{"system", product},
                {"settings", settings_json(request, setup)},
                {"verdict", name_of(checked.promise)},
                {"sentence", checked.sentence},
                {"file", checked.file},
                {"line", checked.line},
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
  if (record != nullptr && weakest.now.advice)
    out["evidence"] = evidence_json(*record, *weakest.now.figures().count);
  out["doubts"] = record != nullptr ? texts_of(record->doubts()) : std::vector<std::string>{};
  if (record != nullptr && record->kind() == trace::Kind::alarms)
    out["causes"] = CheckJson::parse(
        alarm_causes(record->observed().alarms(), record->observed().found().pauses).json);
  results::Table& rows = checked.answer.rows;
  rows.columns = {"system", "block", "file", "line", "verdict", "survives_s"};
  for (const Finding& finding : findings) {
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
  out["sentences"] = sentences;
  checked.answer.json = out.dump(1, ' ', false, CheckJson::error_handler_t::replace) + "\n";
  checked.answer.ndjson = out.dump(-1, ' ', false, CheckJson::error_handler_t::replace) + "\n";
  checked.answer.targets_met = checked.promise == Promise::held;
}

// What cannot be read was no promise: the change may be the one that mends it.
std::optional<Configuration> former_configuration(const CheckRequest& request,
                                                  const std::optional<systems::System>& product,
                                                  std::vector<std::string>& notes) {
  if (request.against.empty()) return std::nullopt;
  if (are_blank(request.against)) {
    notes.emplace_back("The earlier file is empty, so the new one is judged by itself.");
    return std::nullopt;
  }
  try {
    Configuration out =
        configuration_of(request.against, product, request.set, product.has_value());
    if (std::all_of(out.setups.begin(), out.setups.end(),
                    [](const Setup& one) { return one.block.settings.empty(); }))
      notes.push_back("The earlier file has no setting of " + out.product.name() +
                      ", so it counts with the defaults.");
    return out;
  } catch (const Failure& failure) {
    if (failure.code != kInvalid) throw;
    notes.push_back("The new file is judged by itself, because the earlier one is refused: " +
                    failure.message + ".");
    return std::nullopt;
  }
}

// A change may take the last setting out of a file, and with it all that shows whose it is.
Configuration present_configuration(const CheckRequest& request) {
  try {
    return configuration_of(request.files, request.system, request.set);
  } catch (const Failure& failure) {
    if (failure.code != kInvalid || request.against.empty()) throw;
    std::optional<systems::System> product;
    try {
      product = configuration_of(request.against, request.system, request.set).product;
    } catch (const Failure&) {
      throw failure;
    }
    return configuration_of(request.files, product, request.set, true);
  }
}

std::optional<std::int64_t> nodes_as_set(const std::vector<std::string>& set) {
  constexpr std::string_view kNodes = "nodes=";
  std::optional<std::int64_t> out;
  for (const std::string& text : set) {
    const auto count =
        parse_typed_count(text.starts_with(kNodes) ? text.substr(kNodes.size()) : "");
    if (count.ok()) out = count.value();
  }
  return out;
}

std::shared_ptr<const Observed> observed_evidence(const EvidenceInput& input,
                                                  const systems::System& product) {
  const auto is_empty = [](const TraceInput& file) { return is_empty_file(file.path); };
  if (!input.time && std::all_of(input.files.begin(), input.files.end(), is_empty))
    fail(kInvalid,
         input.files.front().path +
             ": is empty; expected a log, or --in with the time in which there was no alarm");
  AlarmInput alarms = input.alarms;
  alarms.system = product;
  alarms.may_be_quiet = true;
  auto out = std::make_shared<const Observed>(input.files, alarms);
  // Another product's log would pass for a quiet month.
  if (out->kind() == trace::Kind::alarms && is_foreign(out->alarms(), product))
    fail(kInvalid, input.files.front().path + ": this is " + out->alarms().form +
                       "; expected one of " + product.name());
  return out;
}

}  // namespace

Checked check(const CheckRequest& request) {
  Configuration now = present_configuration(request);
  const std::optional<Configuration> before = former_configuration(request, now.product, now.notes);
  std::shared_ptr<const Record> record;
  if (!request.evidence.files.empty())
    record = std::make_shared<const Record>(
        observed_evidence(request.evidence, now.product), now.product,
        SaidExtent{request.evidence.time, request.evidence.nodes, nodes_as_set(request.set)});
  const std::vector<Finding> findings = findings_of(request, now, before, record);
  const Finding& weakest = weakest_of(findings);
  const config::Given at = line_of(weakest);
  Checked out{weakest.promise, {}, sentence_of(request, weakest), at.file, at.line};
  const std::vector<std::string> sentences =
      write_screen(request, now, record.get(), findings, out.answer.page);
  add_data(request, now, record.get(), findings, sentences, out);
  return out;
}

}  // namespace flatline::study
