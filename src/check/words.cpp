#include "check/words.hpp"

#include <algorithm>
#include <array>
#include <cmath>

#include "flatline/base/words.hpp"
#include "flatline/report/units.hpp"
#include "flatline/study/months.hpp"
#include "flatline/study/verdict_words.hpp"

namespace flatline::study {
namespace {

std::string asked_value(const Setup& setup, const std::string& name) {
  for (const systems::Parameter& one : setup.system.parameters()) {
    if (one.name == name) return one.asked;
  }
  return "";
}

std::string time_clause(const scenario::Target& target, const qos::Estimate& time) {
  if (!time.mean) return "simulated crashes are over before they are noticed";
  const std::string when = report::readable_time(*time.mean);
  if (target.measure == "detection_time_mean_s")
    return "a crash is noticed after " + when + " on average";
  if (target.measure == "detection_time_max_s") return "a crash is noticed within " + when;
  std::string share = quantile_digits(target);
  if (share.size() > 2) share.insert(2, ".");
  return share + " % of crashes are noticed within " + when;
}

std::string rate_clause(const systems::System& system, const scenario::Target& target,
                        const qos::Estimate& rate) {
  return "a healthy " + system.watched() + " is " + system.verdict() + " " +
         (target.of_cluster() ? often(rate, Period::week) + " in the cluster" : often(rate));
}

std::string counted_clause(const Record& record, const Count& counted,
                           const scenario::Target& target) {
  const std::int64_t least = std::llround(counted.least), most = std::llround(counted.most);
  const std::string what =
      counts_leaders(record) ? so_many(most, "change") + " of the leader" : false_alarms_text(most);
  const std::string from = counted.may_be_more ? (least == most && most > 0 ? "at least " : "")
                           : least == most     ? ""
                           : least == 0        ? "at most "
                                               : std::to_string(least) + " to ";
  return "the evidence " +
         std::string(record.kind() == trace::Kind::alarms ? "has " : "would make ") + from + what +
         " in " + long_time(record.extent().seconds) + "; the limit for that time is " +
         rounded(record.allowed(target)) +
         (record.extent().may_allow_more(target) ? " for each node" : "");
}

std::string clause_of(const CheckRequest& request, const Standings& standings, std::size_t t,
                      const std::optional<Record>& record) {
  const scenario::Target& target = request.targets[t];
  if (target.is_rate() && record && standings.counted)
    return counted_clause(*record, *standings.counted, target);
  const qos::Estimate& figure = standings.simulated.asked[t];
  return (target.is_rate() ? rate_clause(standings.setup->system, target, figure)
                           : time_clause(target, figure)) +
         "; the limit is " + limit_text(target);
}

// The settings that a sentence names: those that changed, else the dial and all that are not usual.
std::vector<std::string> named_settings(const Finding& finding) {
  const Setup& setup = *finding.now.setup;
  std::vector<std::string> names;
  if (finding.before) names = differences(setup, *finding.before->setup);
  if (!names.empty()) return names;
  names = {setup.system.dial().name};
  for (const systems::Parameter& one : setup.system.parameters()) {
    if (one.is_setting && one.name != names.front() && one.asked != one.usual)
      names.push_back(one.name);
  }
  return names;
}

// "inter 1s (before: 3s) in backend shop"
std::string setting_text(const CheckRequest& request, const Finding& finding) {
  const Setup& setup = *finding.now.setup;
  const bool tells_change = finding.before && !differences(setup, *finding.before->setup).empty();
  std::vector<std::string> parts;
  for (const std::string& name : named_settings(finding)) {
    const std::string was =
        tells_change && finding.before ? asked_value(*finding.before->setup, name) : "";
    parts.push_back(name + " " + asked_value(setup, name) +
                    (is_set(request, name) ? " (--set)" : "") +
                    (was.empty() ? "" : " (before: " + was + ")"));
  }
  return joined(parts, " and ") + (setup.block.name.empty() ? "" : " in " + setup.block.name);
}

std::string why_unsure(const CheckRequest& request, const Finding& finding,
                       const std::optional<Record>& record) {
  const scenario::Target& target = request.targets[finding.target];
  if (finding.now.each[finding.target] == Standing::missed)
    return ", and the change may have made that worse";
  if (!target.is_rate() || !record || !finding.now.counted) return ", which is too close to tell";
  const Count& counted = *finding.now.counted;
  const Standing read = record->as_read(counted, target, Bar::count);
  if (read == Standing::met || read == Standing::missed)
    return ", but there is a doubt about the evidence";
  if (record->extent().may_allow_more(target)) return ", and the number of nodes is not known";
  if (counted.may_be_more) return ", and it cannot show how many more this setting makes";
  if (counted.most <= std::max(1.0, record->allowed(target)) && record->allowed(target) < 1)
    return ", so it takes " +
           long_time(record->extent().seconds / std::max(record->allowed(target), 1e-12)) +
           " to tell";
  return counted.least < counted.most ? ", and it does not show how many of them were false"
                                      : ", which chance can still explain";
}

}  // namespace

bool is_set(const CheckRequest& request, const std::string& name) {
  return std::any_of(request.set.begin(), request.set.end(),
                     [&](const std::string& text) { return text.starts_with(name + "="); });
}

config::Given line_of(const Finding& finding) {
  const Setup& setup = *finding.now.setup;
  if (!setup.unknown.empty()) return setup.unknown.front();
  std::vector<std::string> names;
  if (finding.before) names = differences(setup, *finding.before->setup);
  names.push_back(setup.system.dial().name);
  // Of what is not the dial, the first in the product's list that differs from its default.
  for (const systems::Parameter& one : setup.system.parameters()) {
    if (one.is_setting && one.asked != one.usual) names.push_back(one.name);
  }
  for (const std::string& name : names) {
    if (const config::Given* given = setup.block.find(name)) return *given;
  }
  if (!setup.block.settings.empty()) return setup.block.settings.front();
  return {"", "", setup.block.file, setup.block.line, false};
}

std::string sentence_of(const CheckRequest& request, const Finding& finding,
                        const std::optional<Record>& record) {
  constexpr std::array kWords{"Held: ", "Cannot tell: ", "Broken: "};
  const std::string verdict = finding.is_excused
                                  ? "No worse than before: "
                                  : kWords.at(static_cast<std::size_t>(finding.promise));
  const config::Given at = line_of(finding);
  const std::string place = " (" + at.file + ":" + std::to_string(at.line) + ")";
  const Setup& setup = *finding.now.setup;
  if (!setup.unknown.empty()) {
    if (!setup.system.has(at.name)) return verdict + at.value + place + ".";
    return verdict + at.name + " is " + at.value + place +
           ", which is decided elsewhere; give its value with --set " + at.name + "=VALUE.";
  }
  // The line is cited only if it has one of the settings that are named.
  const std::vector<std::string> names = named_settings(finding);
  const bool is_cited = std::count(names.begin(), names.end(), at.name) > 0;
  const std::string with =
      "with " + setting_text(request, finding) + (is_cited ? place : "") + ", ";
  if (request.targets.empty()) {
    scenario::Target usual;
    usual.measure = "detection_time_p99_s";
    return verdict + with + time_clause(usual, finding.now.simulated.detection_p99) + " and " +
           rate_clause(setup.system, {}, finding.now.simulated.monthly) +
           "; say what you want with --within and --at-most.";
  }
  if (finding.promise == Promise::held && !finding.is_excused)
    return verdict + with +
           (request.targets.size() == 1 ? "the target is met." : "the targets are met.");
  return verdict + with + clause_of(request, finding.now, finding.target, record) +
         (finding.promise == Promise::cannot_tell ? why_unsure(request, finding, record) : "") +
         ".";
}

std::vector<std::string> figures_of(const CheckRequest& request, const Finding& finding,
                                    const std::optional<Record>& record) {
  std::vector<std::string> out;
  const bool is_told = finding.promise != Promise::held || finding.is_excused;
  for (std::size_t t = 0; t < finding.now.each.size(); ++t) {
    if (is_told && t == finding.target) continue;
    out.push_back(capital(clause_of(request, finding.now, t, record)) + ".");
  }
  return out;
}

}  // namespace flatline::study
