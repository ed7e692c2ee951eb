#include "report/text/doubt_words.hpp"

#include <algorithm>
#include <cmath>
#include <ranges>

#include "base/plain_math.hpp"
#include "base/rates.hpp"
#include "base/shell.hpp"
#include "base/shell_path.hpp"
#include "base/text.hpp"
#include "base/words.hpp"
#include "conclusion/choice/choosing.hpp"
#include "conclusion/choice/current.hpp"
#include "conclusion/choice/grid_gap.hpp"
#include "conclusion/curves/lines.hpp"
#include "conclusion/grid/grid_roles.hpp"
#include "conclusion/steps/next_step.hpp"
#include "report/text/alarm_words.hpp"
#include "report/text/change_words.hpp"
#include "report/text/grid_words.hpp"
#include "report/text/robustness_words.hpp"
#include "report/text/text.hpp"

namespace flatline::report {
namespace {

std::string format_examples(const conclusion::Assumptions& faults) {
  if (faults.has_only_examples) return "This rests on the example faults of flatline init.";
  if (faults.examples.empty()) return "";
  return "The " + joined(faults.examples, " and ") + " are still the examples of flatline init.";
}

// "1.2 times as long", "slightly higher"
std::string format_worse(const Margin& margin) {
  if (margin.factor > 1) return times_as(margin);
  return margin.aspect == Margin::Aspect::rate     ? "slightly more frequent"
         : margin.aspect == Margin::Aspect::length ? "slightly longer"
                                                   : "slightly higher";
}

std::string with_verb(const Margin& margin) {
  return margin.fault + (margin.aspect == Margin::Aspect::level ? " is " : " are ") +
         format_worse(margin);
}

// "pauses that are over 5 % longer"
std::string format_slightly_worse(const Margin& margin) {
  const bool is_level = margin.aspect == Margin::Aspect::level;
  return margin.fault + (is_level ? " that is " : " that are ") +
         (margin.factor > 1 ? "over " + plain_number(std::round(100 * (margin.factor - 1))) + " %"
                            : "slightly") +
         (is_level                                ? " higher"
          : margin.aspect == Margin::Aspect::rate ? " more frequent"
                                                  : " longer");
}

// Says what was made worse: "any one fault is 10 times as frequent or as long".
std::string format_tried(const std::vector<Margin>& margins, double factor) {
  const auto has = [&](Margin::Aspect aspect) {
    return std::ranges::contains(margins, aspect, &Margin::aspect);
  };
  const std::string times = " " + format_number(factor) + " times as ";
  std::vector<std::string> parts;
  if (has(Margin::Aspect::rate)) {
    parts.push_back("any one fault is" + times + "frequent or as long");
  } else if (has(Margin::Aspect::length)) {
    parts.push_back("delays are" + times + "long");
  }
  if (has(Margin::Aspect::level)) parts.push_back("loss is" + times + "high");
  return joined(parts, ", or ");
}

// Names the tightest margins, at most so many.
std::string format_margins(const Conclusion& c, std::size_t most) {
  std::vector<std::string> found, tight;
  double widest = 1, sure = HUGE_VAL;  // All margins that were not found are at least as wide.
  for (const Margin& margin : c.margins.of_faults) {
    if (margin.end != Margin::End::found) {
      sure = std::min(sure, margin.factor);
    } else if (found.size() < most) {
      found.push_back(with_verb(margin));
      tight.push_back(format_slightly_worse(margin));
      widest = margin.factor;
    }
  }
  if (c.margins.of_faults.empty()) return "";
  const std::vector<std::string>& unchanged = c.caveats.without_margin;
  const std::string unknown = unchanged.empty() ? "." : ": " + format_unchanged(unchanged) + ".";
  const std::string holds = std::isnan(quiet_limit(c.grid, c.asked))
                                ? "No target limits " + alarm_word(c.grid) + "s. The time holds "
                                : "It holds ";
  const Margin& first = c.margins.of_faults.front();
  if (found.empty() && (first.factor <= 1 || first.end == Margin::End::beyond))
    return sure > 1 ? holds + "even if " + format_tried(c.margins.of_faults, sure) + "."
                    : "How much worse faults and loss may be is not fully known" + unknown;
  if (found.empty()) widest = first.factor;
  // A tight margin is a warning by itself. A wide one must not pass for that of all faults.
  const bool is_tight = !found.empty() && widest < conclusion::kUsualHeadroom;
  return (is_tight        ? "Little margin: " + joined(tight, ", or ") + " can break " +
                                (c.asked.limits.empty() ? "that limit" : "your limit")
          : found.empty() ? holds + "at least until " + with_verb(first)
                          : holds + "until " + joined(found, ", or ")) +
         (sure < widest && (!is_tight || most > 1)
              ? ". Another fault may leave less room" + (most > 1 ? unknown : ".")
              : ".");
}

std::string format_gap(const Grid& grid, const GridGap& gap) {
  const Parameter& parameter = grid.table.parameters[gap.parameter];
  if (gap.neighbour) {
    const GridValue& low = gap.is_below ? *gap.neighbour : gap.chosen;
    const GridValue& high = gap.is_below ? gap.chosen : *gap.neighbour;
    return "The grid jumps from " + parameter.name + " " + exact_value(grid, gap.parameter, low) +
           " to " + exact_value(grid, gap.parameter, high) + ". A value in between may be better";
  }
  const char* const further = parameter.is_time ? (gap.is_below ? "shorter" : "longer")
                                                : (gap.is_below ? "lower" : "higher");
  return "The grid ends at " + parameter.name + " " + exact_value(grid, gap.parameter, gap.chosen) +
         ". A " + further + " one may be better";
}

// Without a time limit, only the tail of the record can tell how long a wait should be.
bool needs_tune(const Conclusion& c) {
  return !c.assumptions.tune_arguments.empty() && is_beyond_record(c.grid, c.asked, c.choice) &&
         std::ranges::all_of(c.asked.limits, &Limit::is_rate);
}

std::string tune_command(const std::vector<std::string>& arguments) {
  std::string out = "flatline tune ";
  out += arguments.front().empty() ? "RECORDING" : path_for_shell(arguments.front());
  for (const std::string& word : arguments | std::views::drop(1)) out += " " + for_shell(word);
  return out;
}

std::string sentence_on(const conclusion::WayToDecide& way) {
  using Way = conclusion::WayToDecide::Kind;
  if (way.kind == Way::settle_doubt) return "Settle the doubt about the record to know.";
  if (way.kind == Way::longer_record) return "Record the network for longer to know.";
  const std::string option =
      way.replications ? " (--set replications=" + format_number(*way.replications) + ")"
      : way.duration   ? " (--set duration=" + format_duration(*way.duration) + ")"
                       : "";
  if (way.kind == Way::whole_period)
    return "Simulate a whole period of the faults to know" + option + ".";
  const char* const what = way.kind == Way::more_crashes
                               ? "Too few crashes were simulated; simulate "
                           : way.kind == Way::longer_run ? "Simulate "
                                                         : "Take a trace ";
  return what + (way.times ? plain_number(*way.times) + " times as long" : "much longer") +
         " to know" + option + ".";
}

// What to do if no option of the same command changes the outcome.
std::string sentence_without_step(const Conclusion& c) {
  const MeasuredSetting& best = *c.choice.best;
  if (c.to_decide) return sentence_on(*c.to_decide);
  if (best.time.has_mean() || c.caveats.never_crashing.empty()) return "";
  return R"(No node crashes in this scenario, so it cannot tell the detection time: add a "crash" )"
         R"(to "faults", such as {"crash": {"nodes": ")" +
         c.caveats.never_crashing + R"(", "mean_time_between": "6h", "down": "2m"}}.)";
}

// What may help if even the nearest setting is too noisy.
std::string way_out(const Conclusion& c) {
  constexpr double kNearLimit = 0.75;
  const MeasuredSetting& best = *c.choice.best;
  if (c.asked.has_further_limits() || c.choice.settings == 1) return "";
  if (!c.is_searched() && !(best.time.mean > kNearLimit * time_limit(c.grid, c.asked)))
    return "Try longer waits.";
  if (!(best.cause_share > 0) ||
      c.grid.table.causes[best.cause] == name_of(qos::Cause::combination))
    return "Allow more time, or accept more " + alarm_word(c.grid) + "s.";
  return "Allow more time, or fix the main cause: " +
         cause_in_words(c.grid.table.causes[best.cause]) + ".";
}

}  // namespace

bool outlasts_record(const Conclusion& c) {
  const std::optional<MeasuredSetting>& value = c.unlisted();
  if (!value || !is_beyond_record(c.grid, c.asked, c.choice)) return false;
  const MeasuredSetting& best = *c.choice.best;
  const double own = c.grid.value_of(best, c.grid.detectors[best.detector].dial.value()).number;
  return own + value->time.mean - best.time.mean > c.grid.facts.longest_silence_s;
}

std::string times_as(const Margin& margin) {
  return (margin.factor == 2 ? "twice" : format_number(margin.factor) + " times") +
         (margin.aspect == Margin::Aspect::rate     ? " as frequent"
          : margin.aspect == Margin::Aspect::length ? " as long"
                                                    : " as high");
}

void add_room(const Conclusion& c, const Shortlist& rows, ConclusionWords& words) {
  const std::string headroom =
      c.robustness.headroom ? headroom_sentence(*c.robustness.headroom, c.choice.settings > 1) : "";
  // Headroom is open as long as the targets are, and the answer has said that.
  (is_proved(c) ? words.room : words.details)
      .add(c.unlisted() && !is_proved(c.choice) ? "" : headroom);
  const std::string tightest = c.robustness.chosen ? "" : format_margins(c, 1);
  words.room.add(tightest);
  if (const std::string all = format_margins(c, SIZE_MAX); all != tightest) words.details.add(all);
  if (const ShortRow* quieter = rule_of(c) == Preference::safe ? nullptr : much_quieter(rows))
    words.room.add("For more room, take " + name_in_sentence(c.grid, quieter->at) +
                   (c.is_searched() && rule_of(c) == Preference::cheap
                        ? ": run flatline report on the results with --prefer quiet."
                        : ": use --prefer quiet."));
  words.cautions.add(format_examples(c.assumptions));
  if (c.robustness.without_headroom)
    words.details.add("Without headroom, the choice is " +
                      name_in_sentence(c.grid, *c.robustness.without_headroom) + ".");
  if (const ShortRow* quietest = row_with(rows, Role::quietest);
      quietest != nullptr && c.grid.down_to > 0) {
    // Neither the table nor the answer may seem to deny that a setting is the quietest.
    const auto is_less = [&](const MeasuredSetting& one) {
      return is_met(one) && is_quieter(one, quietest->at) && !c.robustness.lacks_headroom(one.cell);
    };
    const bool shows_less = rule_of(c) == Preference::quiet
                                ? std::ranges::any_of(settings_of(c.grid), is_less)
                                : std::ranges::any_of(rows, [&](const ShortRow& row) {
                                    return !row.has(Role::unlisted) && is_less(row.at);
                                  });
    const std::string equal =
        "Rates below " + limit_said(negligible_rate(c.grid, c.asked)) + " count as equal.";
    shows_less&& rule_of(c) != Preference::safe ? words.add_minor(equal) : words.details.add(equal);
  }
  if (const std::optional<MeasuredSetting>& value = c.unlisted()) {
    words.details.add("To list " + value->named->name + ", sweep with" +
                      shell_words(axis_options(*value)));
  } else if (const auto gap = c.alternatives.gap;
             gap && !c.grid.facts.is_run &&
             (!gap->neighbour || measured_line(c.curves.lines, *c.choice.best) == nullptr)) {
    words.details.add(format_gap(c.grid, *gap) + ".");
  }
  const MeasuredSetting& best = *c.chosen();
  if (is_beyond_record(c.grid, c.asked, c.choice) || best.is_assumed ||
      (c.grid.facts.rarest > 0 && !best.rate.has_mean()))
    words.add_minor("Its rate rests on the fitted model alone, which may lack longer silences.");
  if (!c.assumptions.tune_arguments.empty() && !needs_tune(c))
    words.details.add("To ask the recording alone, without your changes to the scenario: " +
                      tune_command(c.assumptions.tune_arguments));
}

std::string longest_silence(const Grid& grid) {
  return "the record's longest silence of " + exact_time(grid.facts.longest_silence_s, 3);
}

std::string rule_beyond_record(const Conclusion& c) {
  const MeasuredSetting& best = *c.choice.best;
  std::string out;
  if (!std::ranges::all_of(c.asked.limits, &Limit::is_rate)) {
    if (best.is_fast_enough)
      out = std::string("That is the longest ") + (c.unlisted() ? "" : "listed ") +
            "wait within your time limit.";
  } else if (fails_on_record(c.grid, best)) {
    out = "That is the longest listed wait.";
  } else if (c.grid.facts.longest_silence_s > 0) {
    out = "That is the shortest listed wait that outlasts " + longest_silence(c.grid) + ".";
  }
  if (is_proved(c.choice) || c.choice.ground == Ground::nearest) return out;
  // A record without an event rules out ln 40 events in its length.
  const double most = quiet_limit(c.grid, c.asked) / (c.grid.is_of_cluster ? best.watched : 1);
  const double needed_s = plain_log(40) / most, days = needed_s / hours(24).seconds();
  return out + (out.empty() ? "" : " ") + "To prove " +
         (c.asked.limits.empty() ? "one " + alarm_word(c.grid) + " a month" : "your limit") +
         ", record for " +
         (days >= 2 ? plain_number(rounded_up(days)) + " days." : exact_time(needed_s, 2) + ".");
}

std::string step_sentence(const Conclusion& c) {
  constexpr double kLongSeconds = 10;
  const std::optional<NextStep>& step = c.next;
  if (needs_tune(c))
    return "To estimate the margin for longer silences, ask the recording: " +
           tune_command(c.assumptions.tune_arguments);
  if (!step) {
    if (c.keeps_unlisted) return "";
    if (c.choice.ground == Ground::nearest && !c.choice.best->seems_quiet) return way_out(c);
    return sentence_without_step(c);
  }
  const std::string options = shell_words(c.next->options());
  const std::string again = c.grid.facts.is_run ? "run again with" : "sweep again with";
  const std::string cost =
      step->seconds < kLongSeconds
          ? ""
          : " (about " + round_time(kLongSeconds * std::round(step->seconds / kLongSeconds)) +
                " on one core)";
  switch (step->kind) {
    case NextStep::Kind::unlisted_value:
      return "To list that value, " + again + options;
    case NextStep::Kind::headroom_value:
      return "With " + c.curves.safer.value().named->name + " you get that headroom: " + again +
             options;
    case NextStep::Kind::estimate:
      return "To estimate rare " + alarm_word(c.grid) + "s" + cost + ", " + again + options;
    case NextStep::Kind::longer_run:
      return "A longer run can tell" + cost + ": " + again + options;
    case NextStep::Kind::nearest_limit:
      break;
  }
  if (!conflict_sentence(c).empty() && c.choice.quiet_enough && step->add.front() == "--within" &&
      step->add.size() == 2)
    return (c.choice.in_time ? "Fix the cause, or allow more time:" : "Allow more time:") + options;
  return "The nearest limit that a listed setting surely meets is" + options;
}

}  // namespace flatline::report
