// An advice as rows and JSON, with the lines to paste. Each kind of question has its own shape.

#include <algorithm>
#include <cmath>
#include <nlohmann/json.hpp>

#include "base/months.hpp"
#include "base/text.hpp"
#include "product_study/chain.hpp"
#include "product_study/product.hpp"
#include "report/text/robustness_words.hpp"
#include "results/consequence.hpp"
#include "scenario/target_words.hpp"
#include "sweep/dial.hpp"
#include "tune/output/advice_json.hpp"
#include "tune/output/reasons.hpp"
#include "tune/output/views.hpp"
#include "tune/settings/figures.hpp"
#include "tune/settings/trial_setting.hpp"

namespace flatline::study {
namespace {

using Json = nlohmann::ordered_json;
using results::Cell;
using results::cell_of;
using Cells = std::vector<std::pair<std::string, Cell>>;

// Ten digits, as in tables. The last digits depend on the machine's mathematical library, and a
// browser has another one.
Json portable_number(const std::optional<double>& value) {
  constexpr int kSureDigits = 10;
  if (!value || !std::isfinite(*value)) return nullptr;
  const auto rounded = parse_number(format_number(*value, kSureDigits));
  return rounded.ok() ? rounded.value() : *value;
}

Json json_of_cells(const Cells& cells) {
  Json out = Json::object();
  for (const auto& [name, cell] : cells) {
    if (const auto* text = std::get_if<std::string>(&cell)) out[name] = *text;
    if (const auto* count = std::get_if<std::int64_t>(&cell)) out[name] = *count;
    if (const auto* plain = std::get_if<double>(&cell)) out[name] = *plain;
    if (std::holds_alternative<std::monostate>(cell)) out[name] = nullptr;
  }
  return out;
}

// How many alarms of a log remain with a setting; nothing if the log cannot tell.
Cell alarms_left_by(const Advice& advice, const Candidate& one) {
  if (one.count->may_be_more || (advice.basis == Basis::count && !one.is_now)) return {};
  return std::int64_t{std::llround(one.count->expected)};
}

const char* basis_name(const Advice& advice, const Candidate& one) {
  switch (advice.basis) {
    case Basis::assumed:
      return "assumed";
    case Basis::scenario:
      return "simulated";
    case Basis::count:
      return one.is_now ? "counted" : "assumed";
    default:
      return "counted";
  }
}

// As in all tables, a rate without any observed alarm has only its upper bound.
qos::Estimate rate_in_rows(const Advice& advice, const Candidate& one) {
  const bool is_unseen = advice.basis == Basis::recording && one.monthly.mean == 0.0;
  return is_unseen ? qos::Estimate{{}, {}, one.monthly.hi} : one.monthly;
}

void add_rate(const std::string& name, const qos::Estimate& rate, double times, Cells& out) {
  const auto scaled = [&](const std::optional<double>& value) {
    return value ? Cell(*value * times) : Cell();
  };
  out.insert(out.end(), {{name, scaled(rate.mean)},
                         {name + "_lo", scaled(rate.lo)},
                         {name + "_hi", scaled(rate.hi)}});
}

Cells choice_row(const Advice& advice, const Candidate& one) {
  const std::optional<double> detected = one.detection_mean.mean, action = acts_after(*one.system);
  Cells out{{advice.axis, one.as_typed.empty() ? value_in(*one.system, advice.axis) : one.as_typed},
            {"noticed_after_s", cell_of(detected)},
            {"acts_after_s", action && detected ? Cell(*detected + *action) : Cell()}};
  const bool counts_nodes = advice.axis == "nodes" && advice.nodes > 1;
  const double nodes = counts_nodes ? parse_number(value_in(*one.system, "nodes")).value()
                                    : static_cast<double>(advice.nodes);
  add_rate("false_alarms_per_month", rate_in_rows(advice, one), nodes, out);
  out.emplace_back("rests_on", one.monthly.mean > 0           ? Cell(basis_name(advice, one))
                               : is_rate_unknown(advice, one) ? Cell()
                                                              : Cell("none_seen"));
  const bool is_default = advice.axis != "version" && !one.default_of.empty() &&
                          one.dial == one.system->usual_dial_value();
  out.emplace_back("whose", one.is_now ? Cell("now") : is_default ? Cell("default") : Cell());
  out.emplace_back("simulated_node_seconds", worth_of(one.monthly));
  return out;
}

// The keys of a scenario that were chosen besides the interval and the dial.
void add_chosen_keys(const Advice& advice, const Candidate& one, Cells& out) {
  for (const NamedValue& value : advice.choice().values) {
    if (value.name.empty() || value.name == "interval" ||
        std::ranges::count(out, value.name, &Cells::value_type::first) > 0)
      continue;
    const auto own = std::ranges::find(one.setting, value.name, &Cells::value_type::first);
    out.emplace_back(value.name, own == one.setting.end() ? Cell() : own->second);
  }
}

Cells row_of(const Advice& advice, const Candidate& one) {
  const Cell is_chosen = std::int64_t{advice.chosen && &one == &advice.choice()};
  const Cells times{{"detection_time_mean_s", cell_of(one.detection_mean.mean)},
                    {"detection_time_p99_s", cell_of(one.detection_p99.mean)}};
  const bool has_wish = !advice.targets.empty() || !advice.survives.empty();
  const bool is_scaled_log = has_alarm_log(advice) && advice.basis == Basis::count;
  Cells out;
  if (advice.basis == Basis::alarms) {
    out = {{advice.dial, value_in(*one.system, advice.dial)},
           {"false_alarms", alarms_left_by(advice, one)},
           times[0],
           times[1],
           {"chosen", is_chosen}};
    if (!advice.axis.empty() && advice.axis != advice.dial)
      out.emplace_back(advice.axis, value_in(*one.system, advice.axis));
  } else if (advice.form == Advice::Form::choices ||
             (is_scaled_log && !has_wish && !advice.axis.empty())) {
    out = choice_row(advice, one);
  } else if (advice.form == Advice::Form::offer || (is_scaled_log && !has_wish)) {
    out = {{"setting", name_of(one) + (one.default_of.empty() ? "" : ", " + one.default_of)},
           {"detector", one.detector},
           {"interval_s", one.interval.seconds()},
           times[0],
           times[1]};
    add_rate("false_alarms_per_node_month", rate_in_rows(advice, one), 1, out);
  } else {
    out = {{"chosen", is_chosen},
           {"interval_s", one.interval.seconds()},
           {"detector", one.detector},
           {advice.dial.empty() ? "setting" : advice.dial,
            one.dial ? detect::format_value(*one.dial) : ""},
           times[0],
           times[1]};
    add_rate("false_alarms_per_node_month", rate_in_rows(advice, one), 1, out);
    out.emplace_back("targets", std::string(name_of(one.standing)));
  }
  out.emplace_back("survives_s", cell_of(one.survives_s));
  if (!advice.conditions.value_or("").empty())
    out.emplace_back("worst_case_for", *advice.conditions);
  for (const systems::Machines kind : systems::kAllMachines) {
    if (advice.basis != Basis::assumed) break;
    out.emplace_back(
        "false_alarms_per_node_month_" + std::string(name_of(kind)),
        one.on_machines ? Cell(one.on_machines->at(static_cast<std::size_t>(kind))) : Cell());
  }
  // Other settings than the dial may tell the rows of a product apart.
  for (const NamedValue& value : one.values) {
    if (one.system && std::ranges::count(out, value.name, &Cells::value_type::first) == 0 &&
        value.name != advice.dial)
      out.emplace_back(value.name, value_in(*one.system, value.name));
  }
  if (advice.form == Advice::Form::offer && advice.chosen) out.emplace_back("chosen", is_chosen);
  if (std::ranges::any_of(advice.candidates,
                          [](const auto& any) { return any.estimate.has_value(); }))
    out.emplace_back("false_alarms_per_node_month_estimate", cell_of(one.estimate));
  if (advice.costs) out.emplace_back("time_lost_s_per_node_month", cell_of(one.time_lost_s));
  out.emplace_back("broken", is_rate_unknown(advice, one) && !one.is_broken()
                                 ? Cell()
                                 : std::int64_t{one.is_broken()});
  if (!one.system && advice.form == Advice::Form::verdict) add_chosen_keys(advice, one, out);
  return out;
}

void add_rates(const Advice& advice, const Candidate& one, Json& out) {
  out["survives_s"] = portable_number(one.survives_s);
  if (one.survives_outage_s) out["survives_outage_s"] = portable_number(one.survives_outage_s);
  if (one.lost) out["survives_lost_heartbeats"] = one.lost->survived;
  out["false_alarms_per_node_month"] = rate_json(one.monthly, portable_number);
  if (one.estimate) out["false_alarms_per_node_month"]["estimate"] = portable_number(one.estimate);
  out["broken"] =
      is_rate_unknown(advice, one) && !one.is_broken() ? Json(nullptr) : Json(one.is_broken());
  if (advice.costs) {
    out["time_lost_s_per_node_month"] = portable_number(one.time_lost_s);
    out["time_lost_share"] =
        portable_number(one.time_lost_s.transform([](double lost_s) { return lost_s / kMonth; }));
  }
  if (one.on_machines) out["on_machines"] = on_machines_json(one, portable_number);
  if (has_alarm_log(advice))
    out.update(json_of_cells({{"false_alarms", alarms_left_by(advice, one)}}));
}

Json neighbour_json(const Advice& advice, const Candidate& one) {
  Json out{{"setting", json_of_cells(one.setting)},
           {"detection_time_mean_s", portable_number(one.detection_mean.mean)},
           {"detection_time_p99_s", portable_number(one.detection_p99.mean)}};
  add_rates(advice, one, out);
  return out;
}

// Adds the targets. "binds" is the first missed one, or else the one that keeps the setting from
// being better by the user's preference.
void add_targets(const Advice& advice, Json& out) {
  const Candidate& one = advice.choice();
  out["targets"] = Json::array();
  out["binds"] = nullptr;
  bool is_missed = false;
  for (std::size_t t = 0; t < one.targets.size(); ++t) {
    const bool is_silence = t >= advice.targets.size();
    Json target = target_json(advice, t, portable_number);
    target["met"] = one.targets[t].standing == Verdict::met;
    target["standing"] = name_of(one.targets[t].standing);
    const bool asks_patience = is_silence || advice.targets[t].is_rate();
    target["rests_on"] = asks_patience && !is_silence ? basis_name(advice, one) : "simulated";
    out["targets"].push_back(target);
    if (is_missed) continue;
    is_missed = one.targets[t].standing == Verdict::missed;
    if (is_missed || t == 0 || asks_patience == (advice.prefer == Preference::fast))
      out["binds"] = target["target"];
  }
}

void add_product(const Advice& advice, Json& out) {
  const systems::System& system = *advice.choice().system;
  out.update(Json::parse(product_json(system, comment_on(advice))));
  if (!offers_paste(advice)) out.update({{"snippet", nullptr}, {"snippets", Json::array()}});
  const auto machines = advice.choice().machines();
  out["machines"] = machines ? Json(name_of(*machines)) : Json(nullptr);
  const Shipping shipping = shipping_of(system);
  out["shipped"] = shipping == Shipping::unknown ? Json(nullptr) : Json(name_of(shipping));
  if (advice.traffic)
    out["traffic"] = {{"messages_per_s", portable_number(advice.traffic->messages_per_s)},
                      {"bytes_per_s", portable_number(advice.traffic->bytes_per_s)}};
  out["conflicts"] = Json::array();
  for (const systems::Conflict& one : advice.conflicts)
    out["conflicts"].push_back({{"between", one.between}, {"text", one.text}});
}

void add_alarms(const Advice& advice, Json& out) {
  const Candidate& now = *advice.now();
  const trace::AlarmLog& log = advice.record->observed().alarms();
  Json remaining = Json::array();
  const auto add = [&](const Candidate& one) {
    Json& row = remaining.emplace_back(Json{{"setting", json_of_cells(one.setting)}});
    row.update(json_of_cells({{"false_alarms", alarms_left_by(advice, one)}}));
  };
  for (const Candidate& one : advice.candidates) {
    if (advice.asked.empty() && advice.basis == Basis::alarms && !one.is_now &&
        one.rank <= Candidate::kAside)
      add(one);
  }
  for (const std::size_t asked : advice.asked) add(advice.candidates[asked]);
  out["alarms"] = {
      {"seen", std::llround(advice.basis == Basis::count ? now.count->most : now.count->expected)},
      {"now", json_of_cells(now.setting)},
      {"remaining", remaining}};
  const AlarmExtent& extent = advice.record->extent();
  out["evidence"] = {
      {"record_s", portable_number(extent.seconds)},
      {"form", log.form},
      {"nodes", !extent.knows_nodes
                    ? Json(nullptr)
                    : Json(extent.is_said && !extent.is_of_leader ? extent.nodes : log.nodes)}};
  out["causes"] = Json::parse(advice.causes->json);
  if (advice.basis == Basis::count && advice.targets.empty())
    out["simulated"] = Json::parse(results::to_json(rows_of(advice, Candidate::kAside)));
}

void add_evidence(const Advice& advice, Json& out) {
  if (!advice.record && !advice.evidence) return;
  if (has_alarm_log(advice)) {
    add_alarms(advice, out);
  } else {
    const double record_s =
        advice.evidence ? advice.evidence->record.seconds() : *advice.node_months * kMonth;
    out["evidence"] = {{"record_s", portable_number(record_s)},
                       {"rarest_per_node_month", portable_number(kNoneSeen / record_s * kMonth)}};
  }
  if (const auto wanted = wanted_record_s(advice))
    out["evidence"]["wanted_record_s"] = portable_number(wanted);
  if (advice.record) out["evidence"].update(Json::parse(outages_json(advice)));
  out["doubts"] = texts_of(advice.origin.doubts);
}

}  // namespace

std::string outages_json(const Advice& advice) {
  const auto listed = [](const std::vector<SilenceEvent>& events) {
    Json out = Json::array();
    for (const SilenceEvent& event : events)
      out.push_back({{"sender", event.is_shared() ? Json(nullptr) : Json(event.sender)},
                     {"length_s", portable_number(event.length().seconds())}});
    return out;
  };
  Json out{{"taken_for_crashes", listed(advice.origin.crashes.events)},
           {"possible_outages", nullptr}};
  if (const auto& offer = advice.outage_offer)
    out["possible_outages"] = {
        {"silences", listed(offer->outages.events)},
        {"crash_after_s", portable_number(offer->outages.crash_after.seconds())}};
  return out.dump(-1, ' ', false, Json::error_handler_t::replace);
}

std::string target_text(const systems::Silence& silence) {
  return "survives >= " + (silence.name.empty() ? format_duration(silence.length) : silence.name);
}

double recorded_node_months(const Advice& advice) {
  return advice.evidence ? advice.evidence->record.seconds() / kMonth
                         : advice.node_months.value_or(0);
}

std::optional<double> wanted_record_s(const Advice& advice) {
  const double node_months = recorded_node_months(advice);
  std::optional<double> out;
  for (const scenario::Target& target : advice.targets) {
    if (!target.is_rate() || node_months <= 0) continue;
    const double allowed = advice.record
                               ? advice.record->allowed(target)
                               : target.most * monthly_per(target, advice.nodes) * node_months;
    if (allowed < kNoneSeen)
      out = std::max(out.value_or(0), kNoneSeen / allowed * node_months * kMonth);
  }
  return out;
}

bool is_unshipped(const Advice& advice, const Candidate& one) {
  if (advice.basis != Basis::assumed || !one.system) return false;
  const Shipping shipping = shipping_of(*one.system);
  return shipping == Shipping::below || shipping == Shipping::above;
}

bool is_far_out(const systems::System& system) {
  // A default that nobody is known to change is no limit.
  constexpr double kOfDefaultAlone = 3;
  const auto shipped = system.shipped();
  return shipped && sweep::size_of(system.dial_value()) >
                        sweep::size_of(shipped->values.back()) *
                            (shipped->values.size() > 1 ? 1 : kOfDefaultAlone);
}

bool offers_paste(const Advice& advice) {
  if (!advice.chosen || !advice.choice().system || advice.standing == Verdict::missed) return false;
  const Candidate& one = advice.choice();
  if (advice.standing == Verdict::met || advice.keeps()) return !is_unshipped(advice, one);
  for (std::size_t t = 0; t < advice.targets.size(); ++t) {
    if (advice.targets[t].is_rate() && one.targets[t].found.mean > advice.targets[t].most)
      return false;
  }
  return !is_unshipped(advice, one) && !is_far_out(*one.system);
}

std::vector<std::string> comment_on(const Advice& advice) {
  const Candidate& one = advice.choice();
  std::vector<std::string> out{
      "flatline: this " +
      results::consequence_of(advice.protocol, advice.state)
          .within("99 % of crashes", time_text(advice, one.detection_p99.mean)) +
      "."};
  if (one.survives_s)
    out.push_back("It survives a pause of " + survives_text(one.survives_s) + ".");
  if (one.is_broken())
    out.emplace_back(one.defect == Defect::no_trust ? "It " + no_trust_text(advice) + "."
                                                    : "It makes very many false alarms.");
  if (advice.standing != Verdict::met)
    out.emplace_back("It is not proved that it meets all targets.");
  return out;
}

results::Table rows_of(const Advice& advice, int rank) {
  results::Table out;
  for (const Candidate& one : advice.candidates) {
    if (one.rank > rank) continue;
    std::vector<Cell>& row = out.rows.emplace_back();
    for (auto& [name, cell] : row_of(advice, one)) {
      if (out.rows.size() == 1) out.columns.push_back(name);
      row.push_back(std::move(cell));
    }
  }
  return out;
}

std::string json_of(const Advice& advice, const std::vector<std::string>& sentences) {
  if (advice.form != Advice::Form::verdict) return "";
  const Candidate& one = advice.choice();
  Json out{{"verdict", name_of(advice.standing)}, {"setting", json_of_cells(one.setting)}};
  add_targets(advice, out);
  out["neighbours"] = Json::array();
  for (const Candidate& other : advice.candidates) {
    if (&other != &one && other.rank <= Candidate::kAside)
      out["neighbours"].push_back(neighbour_json(advice, other));
  }
  if (advice.is_today_told) out["now"] = neighbour_json(advice, *advice.now());
  out["snippet"] = nullptr;
  if (one.system) add_product(advice, out);
  out["detection_time_s"] = {{"mean", portable_number(one.detection_mean.mean)},
                             {"p99", portable_number(one.detection_p99.mean)}};
  add_rates(advice, one, out);
  if (advice.conditions)
    out.update(
        Json::parse(report::robustness_json(advice.headroom, advice.groups, advice.incident)));
  out["silences"] = {
      {"survived", Json::array()},
      {"next", advice.survival.next ? Json(advice.survival.next->name) : Json(nullptr)}};
  for (const systems::Silence& silence : advice.survival.survived)
    out["silences"]["survived"].push_back(silence.name);
  add_evidence(advice, out);
  if (const auto& count = advice.unexplained)
    out["unexplained"] = {{"times_assumed", portable_number(count->times_assumed)},
                          {"every_s", portable_number(count->every_s)},
                          {"silence_s", portable_number(count->silence_s)}};
  out["simulated_node_seconds"] = portable_number(worth_of(one.monthly));
  out["sentences"] = sentences;
  return out.dump(1, ' ', false, Json::error_handler_t::replace) + "\n";
}

}  // namespace flatline::study
