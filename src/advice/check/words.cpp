// Words the verdict of `check` on one block, and picks the settings and the line that it cites.

#include "check/words.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <format>

#include "base/months.hpp"
#include "base/rates.hpp"
#include "base/shell.hpp"
#include "base/units.hpp"
#include "base/words.hpp"
#include "report/text/verdict_words.hpp"
#include "results/consequence.hpp"
#include "scenario/target_words.hpp"
#include "tune/output/reasons.hpp"
#include "tune/request/set_values.hpp"
#include "tune/settings/trial_setting.hpp"

namespace flatline::study {
namespace {

std::string time_clause(const Advice& advice, const scenario::Target& target,
                        const std::optional<double>& seconds) {
  if (!seconds && advice.choice().survives_s == 0.0) return "nodes are suspected before they crash";
  if (!seconds) return "no simulated crash is detected";
  const std::string when = time_text(advice, seconds);
  if (target.measure == "detection_time_mean_s")
    return std::format("a crash is detected after {} on average", when);
  const results::Consequence& done = results::consequence_of(advice.protocol, target.state);
  if (done.result == nullptr && target.measure == "detection_time_max_s")
    return "a crash is detected within " + when;
  return done.clause(share_of_crashes(target) + " of crashes", when);
}

std::string counted_clause(const Record& record, const conclusion::Count& count,
                           const scenario::Target& target, bool has_run) {
  const bool is_log = record.kind() == trace::Kind::alarms;
  const std::int64_t least = std::llround(count.least), most = std::llround(count.most);
  const bool is_range = least != most && is_log && !count.may_be_more;
  const std::string from = is_range ? (least == 0 ? "at most " : std::format("{} to ", least))
                           : count.may_be_more && least == most && most > 0 ? "at least "
                                                                            : "";
  // A pause counts with its chance to make a false alarm.
  const bool is_whole = is_log || count_text(count.most) == "none" || count_text(count.most) == "1";
  return std::format("the {} {}{} in {}; the limit for that time is {}{}",
                     is_log ? (has_run ? "log has" : "log would have") : "record would make", from,
                     counts_leaders(record) ? so_many(most, "change") + " of the leader"
                     : is_whole             ? false_alarms_text(most)
                                            : count_text(count.most) + " false alarms",
                     long_time(record.extent().seconds), report::rounded(record.allowed(target)),
                     record.extent().may_allow_more(target) ? " for each node" : "");
}

std::string margin_clause(const Finding& finding) {
  const RateWords rates(*finding.now.advice);
  const auto k = static_cast<std::size_t>(*finding.lost);
  const std::string limit = std::format("the limit of {} {} {}", rates.limit(), rates.unit(),
                                        finding.promise == Promise::broken ? "is" : "may be");
  const std::string now = rates.number(finding.now.figures().on_machines->at(k));
  return std::format(
      "{} missed on {} machines, where the old setting kept it{}", limit, name_of(*finding.lost),
      finding.promise == Promise::broken ? std::format(": {} rise to about {}", rates.alarms(), now)
                                         : "");
}

std::string why_unsure(const Finding& finding) {
  const Advice& advice = *finding.now.advice;
  if (finding.now.each[finding.target] == Verdict::missed)
    return "The change may have made that worse.";
  const scenario::Target& target = advice.targets[finding.target];
  if (!target.is_rate() && !advice.choice().detection_p99.mean)
    return advice.choice().survives_s == 0.0 ? "Is the unit right?"
                                             : "The detection time is unknown.";
  const qos::Estimate& rate = advice.choice().monthly;
  if (target.is_rate() && !advice.record && rate.hi > 2 * rate.lo.value_or(0))
    return "The simulation only shows a range of " + RateWords(advice).interval(rate) + ".";
  if (!target.is_rate() || !advice.record) return "That is too close to tell.";
  const Record& record = *advice.record;
  const conclusion::Count& count = *advice.choice().count;
  const Verdict read = record.as_read(count, target, conclusion::Bar::count);
  const double allowed = record.allowed(target);
  if (read == Verdict::met || read == Verdict::missed)
    return "A doubt about the evidence could overturn that.";
  if (record.extent().may_allow_more(target)) return "However, the number of nodes is not known.";
  if (count.may_be_more) return "The evidence cannot show how many more so short a wait makes.";
  if (count.most <= 1 && allowed < 1)
    return std::format("It takes {} to tell.",
                       long_time(record.extent().seconds / std::max(allowed, 1e-12)));
  return count.least < count.most && record.kind() == trace::Kind::alarms
             ? "The log does not show how many of them were false."
             : "Chance can still explain that.";
}

// "inter 1 s (before: 3 s) in backend shop (haproxy.cfg:7)"
std::string setting_text(const CheckRequest& request, const Finding& finding,
                         const std::vector<std::string>& names) {
  const Setup& setup = *finding.now.setup;
  std::vector<std::string> parts;
  for (const std::string& name : names) {
    const std::string is = asked_value(setup, name).brief;
    const std::string was = finding.before ? asked_value(*finding.before->setup, name).brief : is;
    parts.push_back(std::format("{} {}{}{}", name, is, is_set(request, name) ? " (--set)" : "",
                                was == is || was.empty() ? "" : " (before: " + was + ")"));
    const config::Given* const given = setup.block.find(name);
    if (setup.is_connection && given != nullptr)
      parts.back() += std::format(" ({}:{})", given->file, given->line);
  }
  if (setup.is_connection) {
    const bool is_cited = std::ranges::any_of(setup.block.settings, [&](const config::Given& one) {
      return one.file == setup.block.file && std::ranges::contains(names, one.name);
    });
    return joined(parts, " and ") +
           (is_cited || setup.block.name.empty() ? "" : " for " + setup.block.name);
  }
  // The line is cited only if it has one of the settings that are named.
  const config::Given at = line_of(finding);
  return joined(parts, " and ") + (setup.block.name.empty() ? "" : " in " + setup.block.name) +
         (std::ranges::contains(names, at.name) ? std::format(" ({}:{})", at.file, at.line) : "");
}

std::string reason_of(const CheckRequest& request, const Finding& finding) {
  const systems::System& system = finding.now.setup->system;
  if (!finding.now.advice) {
    const config::Given at = line_of(finding);
    if (!system.has(at.name)) return std::format("{} ({}:{}).", at.value, at.file, at.line);
    const std::string where = std::format("({}:{})", at.file, at.line);
    if (at.is_off) return std::format("{} {} {}.", at.name, where, at.why_unknown);
    return std::format("{0} {1}; to judge a value, add --set {0}=VALUE.", at.name,
                       at.why_unknown.empty()
                           ? std::format("is {} {}, which is decided elsewhere", at.value, where)
                           : where + " " + at.why_unknown);
  }
  const Advice& advice = *finding.now.advice;
  const std::vector<std::string> names = named_settings(finding);
  const std::string setting = setting_text(request, finding, names);
  if (finding.now.each.empty())
    return std::format("there is no target for {}. Give --survives, --within or --at-most.",
                       setting);
  if (finding.key != nullptr)
    return unread_text(*finding.key) + (finding.is_excused ? ""
                                                           : " To judge without it, add --accept " +
                                                                 for_shell(finding.key->key));
  if (finding.reason == Reason::unshipped)
    return std::format("{} is {}. Assumed rates are no proof for such a value.",
                       setting_text(request, finding, {system.dial().name}), beyond_text(system));
  if (finding.reason == Reason::own_silence)
    return std::format(
        "with {}, {} ({}) makes a false alarm. A log of pauses cannot show how often that happens.",
        setting, advice.given_up_silence->what,
        round_time(advice.given_up_silence->length.seconds()));
  if (finding.reason == Reason::margin)
    return std::format("with {}, {}.", setting, margin_clause(finding));
  if (finding.promise == Promise::held && !finding.is_excused)
    return std::format("{} {} your target{}.", setting, names.size() == 1 ? "meets" : "meet",
                       finding.now.each.size() == 1 ? "" : "s");
  const bool is_unsure = finding.promise == Promise::cannot_tell ||
                         finding.now.each[finding.target] != Verdict::missed;
  return std::format("with {}, {}.{}", setting, clause_of(advice, finding.target),
                     is_unsure ? " " + why_unsure(finding) : "");
}

}  // namespace

std::string share_of_crashes(const scenario::Target& target) {
  if (target.measure == "detection_time_max_s") return "100 %";
  std::string share = quantile_digits(target);
  if (share.size() > 2) share.insert(2, ".");
  return share.empty() ? share : share + " %";
}

std::string some_of(std::vector<std::string> names) {
  constexpr std::size_t kMostNamed = 4;
  if (names.size() > kMostNamed) {
    names[kMostNamed - 1] = std::format("{} more", names.size() + 1 - kMostNamed);
    names.resize(kMostNamed);
  }
  return joined(names, " and ");
}

const char* name_of(Promise promise) {
  constexpr std::array kNames{"held", "cannot_tell", "broken"};
  return kNames.at(static_cast<std::size_t>(promise));
}

std::vector<ShownSetting> settings_of(const CheckRequest& request, const Setup& setup) {
  using Source = ShownSetting::Source;
  std::vector<ShownSetting> out;
  for (const systems::Parameter& one : setup.system.parameters()) {
    if (const config::Given* given = setup.block.find(one.name)) {
      out.push_back(
          {one.name, setup.unknown.empty() && !given->is_variable ? one.asked : given->value,
           given->is_assumed ? "assumed" : given->file + ":" + std::to_string(given->line),
           given->is_assumed ? Source::assumed : Source::given, !given->is_variable});
    } else if (is_set(request, one.name)) {
      out.push_back({one.name, one.asked, "--set"});
    } else if (one.is_setting || one.name == setup.system.dial().name) {
      out.push_back({one.name, one.value, "default", Source::by_default});
    }
  }
  return out;
}

std::vector<std::string> defaults_of(const CheckRequest& request, const Setup& setup) {
  std::vector<std::string> out;
  for (const ShownSetting& one : settings_of(request, setup)) {
    if (one.source == ShownSetting::Source::by_default) out.push_back(one.name);
  }
  return out;
}

std::vector<std::string> gaps_of(const Finding& finding) {
  if (!finding.now.advice) return {};
  std::vector<std::string> out = finding.now.advice->cautions;
  std::erase_if(out, [](const std::string& one) { return !one.starts_with("Not simulated:"); });
  return out;
}

std::vector<std::string> named_settings(const Finding& finding) {
  const Setup& setup = *finding.now.setup;
  std::vector<std::string> names;
  if (finding.before) names = differences(setup, *finding.before->setup);
  if (!names.empty()) return names;
  names = {setup.system.dial().name};
  const std::vector<std::string> turned = setup.system.turned();
  const std::vector<systems::Parameter> all = setup.system.parameters();
  const bool is_cut = std::ranges::any_of(all, [&](const systems::Parameter& one) {
    return one.name == names.front() && one.asked != one.value;
  });
  for (const systems::Parameter& one : all) {
    const config::Given* const given = setup.block.find(one.name);
    if (one.name == names.front() || one.asked == one.usual ||
        (given != nullptr && given->is_variable))
      continue;
    // A value that changes the slowest kind of failure may outweigh the main setting (the dial).
    const auto matters = [&] {
      const Result<systems::System> without = setup.system.with(one.name, one.usual);
      return without.ok() && without.value().scenario() != setup.system.scenario();
    };
    const bool is_beside = !one.is_setting && given != nullptr;
    // A setting that caps the dial may also outweigh the dial.
    const bool may_cut = given != nullptr && is_cut;
    // If no server's file sets the dial, the client's value is named in its place.
    if (setup.is_connection && given != nullptr && !is_cut &&
        setup.block.find(names.front()) == nullptr &&
        (one.value == asked_value(setup, names.front()).brief || matters()))
      return {one.name};
    if (std::ranges::contains(turned, one.name) ||
        (((is_beside && !setup.cases.empty()) || may_cut) && matters()))
      names.push_back(one.name);
  }
  return names;
}

NamedValue asked_value(const Setup& setup, const std::string& name) {
  for (const systems::Parameter& one : setup.system.parameters()) {
    if (one.name != name) continue;
    return one.asked == one.value ? named_value(setup.system, name)
                                  : NamedValue{name, one.asked, one.asked};
  }
  return {name, "", ""};
}

bool is_set(const CheckRequest& request, const std::string& name) {
  return !values_set_for(name, request.set).empty();
}

config::Given line_of(const Finding& finding) {
  const Setup& setup = *finding.now.setup;
  if (!setup.unknown.empty()) return setup.unknown.front();
  if (const config::UnreadKey* key = finding.key)
    return {key->key, key->value, key->file, key->line};
  std::vector<std::string> names;
  if (finding.before) names = differences(setup, *finding.before->setup);
  if (setup.is_connection && names.empty()) {
    // Among several clients, each cites its own line. A single client cites the line that decides.
    for (const config::Given& given : setup.block.settings) {
      if (!setup.block.name.empty() && given.file == setup.block.file) return given;
    }
    if (!setup.block.name.empty()) return {"", "", setup.block.file, setup.block.line, false};
    names = {named_settings(finding).back()};
  }
  names.push_back(setup.system.dial().name);
  // After the dial come the settings that differ from their defaults, in the product's order.
  for (const systems::Parameter& one : setup.system.parameters()) {
    if (one.is_setting && one.asked != one.usual) names.push_back(one.name);
  }
  for (const std::string& name : names) {
    if (const config::Given* given = setup.block.find(name)) return *given;
  }
  if (!setup.block.settings.empty()) return setup.block.settings.front();
  return {"", "", setup.block.file, setup.block.line, false};
}

std::string clause_of(const Advice& advice, std::size_t target) {
  const Candidate& one = advice.choice();
  const qos::Estimate& found = one.targets[target].found;
  if (one.defect == Defect::no_trust) return "it " + no_trust_text(advice);
  if (target >= advice.targets.size()) {
    const systems::Silence& silence = advice.survives[target - advice.targets.size()];
    const std::string length = survives_text(silence.length.seconds());
    return std::format(
        "a healthy {} survives {} of {}; the target is {}", one.system->watched(),
        silence.is_cut                                      ? "a network cut"
        : found.mean && found.mean == one.survives_outage_s ? "an outage of its store"
                                                            : "a pause",
        survives_text(found.mean),
        silence.name.empty() ? length : std::format("{} ({})", silence.what, length));
  }
  const scenario::Target& asked = advice.targets[target];
  const std::string state = asked.state.empty() ? "" : " (" + asked.state + ")";
  if (!asked.is_rate())
    return std::format("{}{}; the limit is {}", time_clause(advice, asked, found.mean), state,
                       limit_text(asked));
  if (advice.record)
    return counted_clause(*advice.record, *one.count, asked,
                          advice.now() == nullptr || advice.now() == &one);
  const RateWords rates(advice);
  const auto machines = one.machines();
  const double monthly = found.mean.value_or(0) * monthly_per(asked, advice.nodes);
  return std::format(
      "{}{} {} come to {}; the limit is {}", rates.alarms(), state,
      machines ? std::format("on {} machines", name_of(*machines)) : "from the assumed pauses",
      assumed_phrase(advice, one, monthly), rates.limit());
}

std::string verdict_sentence(Promise promise, bool is_excused, const std::string& reason) {
  constexpr std::array kWords{"Held: ", "Cannot tell: ", "Broken: "};
  return std::format("{}{}{}", kWords.at(static_cast<std::size_t>(promise)),
                     is_excused ? "no worse than before. But " : "", reason);
}

const char* verdict_word(Promise promise, bool is_excused) {
  constexpr std::array kVerdicts{"held", "cannot tell", "broken"};
  return is_excused ? "no worse" : kVerdicts.at(static_cast<std::size_t>(promise));
}

std::string sentence_of(const CheckRequest& request, const Finding& finding,
                        const std::string& product) {
  return verdict_sentence(
      finding.promise, finding.is_excused,
      (product.empty() ? "" : "in " + product + ", ") + reason_of(request, finding));
}

}  // namespace flatline::study
