// Gathers the patterns that find alarms in logs, and words the remarks on a log that was read.

#include "recordings/alarm_log.hpp"

#include <algorithm>
#include <utility>

#include "base/failure.hpp"
#include "base/units.hpp"
#include "base/words.hpp"

namespace flatline::study {
namespace {

trace::Sign sign_named(const std::string& key) {
  std::size_t place = 0;
  while (trace::name_of(static_cast<trace::Sign>(place)) != key) ++place;
  return static_cast<trace::Sign>(place);
}

// `mark` is put before the text, and stays out of an error.
trace::SignPattern checked(trace::SignPattern pattern, const std::string& whose,
                           std::string_view mark = "") {
  const std::string text = pattern.text;
  pattern.text.insert(0, mark);
  if (auto problem = trace::problem_of_pattern(pattern))
    fail(kInvalid, whose + " \"" + text + "\": " + problem->text());
  return pattern;
}

trace::LogWords words_of(const systems::System& system) {
  trace::LogWords out{system.name(), {}};
  const std::string whose = system.name() + ": log";
  for (const std::vector<systems::LogLine>& patterns : system.log()) {
    trace::Telling& telling = out.tellings.emplace_back();
    trace::TellingLimits& limits = out.limits.emplace_back();
    for (const systems::LogLine& line : patterns) {
      if (line.says == "without_witness") {
        limits.without_witness = line.pattern;
      } else if (line.says == "other_setting") {
        limits.other_setting = line.pattern;
      } else if (line.says == "unspared") {
        limits.unspared = line.pattern;
      } else if (line.says == "with_symptom") {
        limits.with_symptom = line.pattern;
      } else if (line.says != "dial_per_node") {
        telling.push_back(checked({sign_named(line.says), line.pattern}, whose));
      }
    }
  }
  return out;
}

}  // namespace

trace::AlarmWords alarm_words(const AlarmInput& input) {
  trace::AlarmWords out;
  out.may_be_quiet = input.may_be_quiet;
  if (!input.down.empty() || !input.up.empty()) {
    if (input.down.empty())
      fail(kUsage, "--up needs --down: a pattern for the line that says when a node is given up");
    // Without any name, the lines are about the one thing that their writer watches.
    const bool has_names = std::ranges::any_of(input.down, trace::names_a_node) ||
                           std::ranges::any_of(input.up, trace::names_a_node);
    const std::string_view mark = has_names ? "" : trace::kSelfMark;
    trace::Telling telling;
    for (const std::string& text : input.down)
      telling.push_back(checked({trace::Sign::down, text, trace::Author::user}, "--down", mark));
    for (const std::string& text : input.up)
      telling.push_back(checked({trace::Sign::up, text, trace::Author::user}, "--up", mark));
    out.products = {{input.system ? input.system->name() : "", {std::move(telling)}}};
    out.are_given = true;
    return out;
  }
  // "heartbeat" names no product: it stands for any program of the user's own.
  out.may_guess = !input.system || input.system->name() == "heartbeat";
  const bool is_named = input.system && !input.system->log().empty();
  if (is_named) out.products = {words_of(*input.system)};
  for (const std::string& name : systems::System::names()) {
    const systems::System system = systems::System::find(name).value();
    if (system.log().empty() || (is_named && system.log() == input.system->log())) continue;
    if (!system.like().empty() &&
        system.log() == systems::System::find(system.like()).value().log())
      continue;
    // Without a log of its own, a product's lines stand in the logs of other products.
    if (!system.has_own_log()) {
      out.guests.push_back(words_of(system));
      continue;
    }
    // A derived product's log counts too: RabbitMQ logs the verdicts of Erlang.
    const bool is_asked = !is_named || system.like() == input.system->name();
    (is_asked ? out.products : out.others).push_back(words_of(system));
  }
  return out;
}

std::string so_many(std::int64_t count, const std::string& noun) {
  return std::to_string(count) + " " + noun + (count == 1 ? "" : "s");
}

std::string false_alarms_text(std::int64_t count) {
  return so_many(count, "false alarm");
}

std::string timeouts_text(const trace::AlarmLog& log) {
  std::vector<std::string> values = log.dials;
  if (values.size() == trace::kMostValues) values.back() = "others";
  return (values.size() == 1 ? "a timeout of " : "timeouts of ") + joined(values, " and ");
}

std::vector<std::string> remarks_on(const trace::AlarmLog& log) {
  std::vector<std::string> out;
  const auto by_absence = std::ranges::count_if(log.alarms, &trace::Alarm::by_absence);
  const auto gone = std::ranges::count_if(
      log.alarms, [](const trace::Alarm& alarm) { return alarm.by_absence && !alarm.is_back; });
  const std::string limit = log.crash_after ? exact_time(log.crash_after->seconds()) : "an hour";
  if (by_absence > 0)
    out.push_back(std::to_string(by_absence) +
                  (by_absence == 1 ? " alarm counts as a crash" : " alarms count as crashes") +
                  " without a sign of a restart: " +
                  (gone == by_absence
                       ? "away until the record ends"
                       : "away for more than " + limit + ", or until the record ends") +
                  ".");
  if (log.without_act > 0)
    out.push_back(so_many(log.without_act, "time") + " a node was marked and came back, but " +
                  (log.product.empty() ? "the product" : log.product) +
                  " did not act. That counts as no alarm.");
  if (!log.tells_ends && !log.leader_changes)
    out.push_back(
        "The record says when nodes are given up, but not when they are back, so that crashes "
        "cannot be told from false alarms. Lines on the return of nodes would tell.");
  if (log.step.ns > 0)
    out.push_back("The state is known every " + exact_time(log.step.seconds(), 3) +
                  ", so that shorter alarms may be missing and lengths are as rough.");
  if (!log.dials.empty()) out.push_back("The lines name " + timeouts_text(log) + ".");
  if (!log.limits.other_setting.empty()) out.push_back(log.limits.other_setting);
  for (const trace::Repair& repair : log.repairs)
    out.push_back(repair.what +
                  (repair.count > 0 ? " (" + std::to_string(repair.count) + ")" : ""));
  return out;
}

}  // namespace flatline::study
