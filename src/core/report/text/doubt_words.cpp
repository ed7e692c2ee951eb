// Warns that the faults of a sweep are guesses, and that its grid has gaps.

#include "report/text/doubt_words.hpp"

#include <algorithm>
#include <cmath>

#include "flatline/base/shell.hpp"
#include "flatline/base/text.hpp"
#include "flatline/base/words.hpp"
#include "report/choice/choosing.hpp"
#include "report/choice/grid_gap.hpp"
#include "report/grid/grid_counter.hpp"
#include "report/grid/grid_roles.hpp"
#include "report/text/grid_words.hpp"
#include "report/text/next_step.hpp"
#include "report/text/robustness_words.hpp"

namespace flatline::report {
namespace {

std::string format_examples(const Doubts& doubts) {
  if (doubts.has_only_examples) return "This rests on the example faults of flatline init.";
  if (doubts.examples.empty()) return "";
  return "The " + joined(doubts.examples, " and ") + " are still the examples of flatline init.";
}

// "1.2 times as long", "slightly higher"
std::string format_worse(const Margin& margin) {
  if (margin.factor > 1) return times_as(margin);
  return margin.aspect == Margin::Aspect::rate     ? "slightly more frequent"
         : margin.aspect == Margin::Aspect::length ? "slightly longer"
                                                   : "slightly higher";
}

std::string with_verb(const Margin& margin) {
  return margin.trouble + (margin.aspect == Margin::Aspect::level ? " is " : " are ") +
         format_worse(margin);
}

// Names the two tightest margins.
std::string format_margins(const Conclusion& c) {
  std::vector<Margin> found;
  double sure = HUGE_VAL;  // All margins that were not found are at least as wide.
  for (const Margin& margin : c.doubts.margins) {
    if (margin.end == Margin::End::found) {
      found.push_back(margin);
    } else {
      sure = std::min(sure, margin.factor);
    }
  }
  if (c.doubts.margins.empty()) return "";
  const std::vector<std::string>& unchanged = robustness_of(c).without_margin;
  const std::string unknown = unchanged.empty() ? "." : ": " + format_unchanged(unchanged) + ".";
  const bool has_only_times =
      !c.asked.limits.empty() && std::ranges::none_of(c.asked.limits, &Limit::is_rate);
  const std::string holds =
      has_only_times               ? "No target limits false alarms. The detection time holds "
      : c.choice.settings == 1     ? "The setting holds "
      : facts_about(c.grid).is_run ? name_in_sentence(c.grid, *c.choice.best) + " holds "
                                   : "The choice holds ";
  const Margin& first = found.empty() ? c.doubts.margins.front() : found.front();
  if (found.empty() && (first.factor <= 1 || first.end == Margin::End::beyond))
    return sure > 1 ? holds + "even if any one fault or loss is " + format_number(sure) +
                          " times as bad."
                    : "How much worse faults and loss may be is not fully known" + unknown;
  std::string text = holds + (found.empty() ? "at least until " : "until ") + with_verb(first);
  if (found.size() > 1)
    text += ", or " +
            (found[1].trouble == first.trouble ? format_worse(found[1]) : with_verb(found[1]));
  const double widest = found.size() > 1 ? found[1].factor : first.factor;
  return text +
         (sure < widest ? ". A smaller change of another fault may break it too" + unknown : ".");
}

Remark between_remark(const Conclusion& c, const Between& between) {
  const std::optional<Headroom>& headroom = robustness_of(c).headroom;
  std::string options;
  for (const std::string& one : between.set)
    options += (options.empty() ? "--set " : " --set ") + for_shell(one);
  return {Priority::essential,
          std::string("A value that you did not list ") +
              (c.asked.limits.empty() ? "is quiet enough" : "meets the targets") +
              (headroom && headroom->has_faults && headroom->factor > 1 ? " with the same headroom"
                                                                        : "") +
              (is_proved(c.choice) ? ", and takes only " : ", and takes ") +
              format_detection_time(between.time_s, time_limit(c.grid, c.asked)) + " (" +
              between.setting + "). Add it to the grid, or use flatline run with:",
          options};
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

}  // namespace

std::string times_as(const Margin& margin) {
  return (margin.factor == 2 ? "twice" : format_number(margin.factor) + " times") +
         (margin.aspect == Margin::Aspect::rate     ? " as frequent"
          : margin.aspect == Margin::Aspect::length ? " as long"
                                                    : " as high");
}

std::vector<Remark> format_doubts(const Conclusion& c) {
  std::vector<Remark> out;
  const std::string examples = format_examples(c.doubts), margins = format_margins(c);
  const auto is_known = [](const Margin& margin) {
    return margin.end == Margin::End::found || margin.factor > 1;
  };
  const bool has_news = !examples.empty() || !robustness_of(c).without_margin.empty() ||
                        std::any_of(c.doubts.margins.begin(), c.doubts.margins.end(), is_known);
  if (c.asked.preferred) {
    // The headroom has told what most readers need.
    if (!examples.empty()) out.push_back({Priority::important, examples});
    if (!margins.empty()) out.push_back({Priority::page_only, margins});
  } else if (!examples.empty() || !margins.empty())
    out.push_back({has_news ? Priority::important : Priority::useful,
                   examples + (examples.empty() || margins.empty() ? "" : " ") + margins});
  if (has_shortest_interval(c))
    out.push_back(
        {Priority::useful, "The interval lies at the edge of the grid: no shorter one was tried."});
  if (is_beyond_record(c)) {
    const std::string& command = c.doubts.tune_command;
    out.push_back(
        {Priority::essential,
         "This setting lies beyond the record. Its rate rests on the fitted model alone, "
         "so its timeout may be too short." +
             std::string(command.empty() ? ""
                                         : " For cautious advice from the recording "
                                           "alone, without your changes to the scenario:"),
         command});
  } else if (const std::optional<Between>& between = robustness_of(c).between) {
    out.push_back(between_remark(c, *between));
  } else if (const std::optional<GridGap> gap = gap_beside_choice(c);
             gap &&
             (!gap->neighbour || c.asked.survives || !is_on_measured_line(c, *c.choice.best) ||
              (c.choice.best->outlasts &&
               !std::ranges::all_of(c.grid.points, &GridPoint::outlasts)))) {
    const std::string& command = c.doubts.tune_command;
    // A search between the values takes 3 to 5 times as long as the grid. Pings get a new grid.
    const std::string cost = format_cost(c, facts_about(c.grid).pull ? 1 : 4);
    out.push_back({Priority::important,
                   format_gap(c.grid, *gap) + (command.empty() ? "." : cost + ":"), command});
  }
  return out;
}

}  // namespace flatline::report
