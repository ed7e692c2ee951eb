#include "report/charts/slide.hpp"

#include <algorithm>
#include <ranges>

#include "base/words.hpp"
#include "conclusion/choice/choosing.hpp"
#include "conclusion/other_states.hpp"
#include "report/text/alarm_words.hpp"
#include "report/text/comparison_words.hpp"
#include "report/text/conclusion_words.hpp"
#include "report/text/scope_words.hpp"

namespace flatline::report {
namespace {

std::string plain_name(const Grid& grid, const MeasuredSetting& point) {
  constexpr std::string_view kTimeout = "timeout ", kPhi = "\u03c6 ";
  const std::string name = contender_name(grid, point.detector),
                    values = plain_values(grid, point, true);
  if (grid.detectors[point.detector].label == "fixed_timeout" && values.starts_with(kTimeout))
    return name + " of " + values.substr(kTimeout.size());
  if (values.starts_with(kPhi)) return name + " (threshold " + values.substr(kPhi.size()) + ")";
  return name + (values.empty() ? "" : " (" + values + ")");
}

// The answer names detectors and protocols as the scenario does, but an audience has not read that.
std::string slide_title(const Conclusion& c, const std::string& headline) {
  const MeasuredSetting& answer = *answered(c);
  if (answers_between(c) && !is_beyond_record(c.grid, c.asked, c.choice))
    return "Recommended: " + plain_name(c.grid, answer);
  // A measured curve may pass through the limits between two listed settings.
  if (c.choice.ground == Ground::nearest && !c.is_searched() && !c.keeps_unlisted)
    return "No listed setting meets your limits";
  const bool is_plain =
      !compares_protocols(c.grid) && c.grid.detectors[answer.detector].name == "fixed_timeout";
  if (is_plain || !recommends(c)) return headline;
  return (keeps_current(c) ? "Keep the current setting: " : "Recommended: ") +
         plain_name(c.grid, answer);
}

std::string load_in_place_of(const MeasuredSetting& own, const MeasuredSetting& other) {
  return "with " + messages_cell(own) + " messages a second in place of " + messages_cell(other);
}

// What the other protocols offer: the one with the fewest messages, and those that fail.
void add_rivals(const Conclusion& c, Sentences& out) {
  const MeasuredSetting& chosen = *c.chosen();
  const MeasuredSetting* cheapest = &chosen;
  std::vector<std::string> failing;
  for (const Contender& one : c.alternatives.contenders) {
    if (protocol_of(c.grid, one.best) == protocol_of(c.grid, chosen)) continue;
    const Verdict verdict = verdict_in(c, one.best);
    if (verdict == Verdict::met && is_cheaper(one.best, *cheapest)) cheapest = &one.best;
    if (verdict == Verdict::missed) failing.push_back(contender_name(c.grid, one.best.detector));
  }
  if (cheapest != &chosen)
    out.add(contender_name(c.grid, cheapest->detector) + " would do too, " +
            load_in_place_of(*cheapest, chosen) + ".");
  if (!failing.empty() && !c.asked.limits.empty())
    out.add("No tried setting of " + joined(failing, " or ") + " meets the limits.");
}

std::string slide_lead(const Conclusion& c) {
  const std::optional<Current> current = current_figures(c, c.grid);
  Sentences out;
  if (recommends(c)) {
    const MeasuredSetting& chosen = *c.chosen();
    const bool changes_load =
        current && (is_cheaper(chosen, *current->worst) || is_cheaper(*current->worst, chosen));
    out.add(capitalised(
        scope_lead(c.grid, chosen.time) + "it " + time_words(c.grid, time_cell(c, chosen)) +
        (changes_load ? ", " + load_in_place_of(chosen, *current->worst) : "") + "."));
    if (compares_protocols(c.grid)) add_rivals(c, out);
  }
  if (!recommends(c) && !answers_between(c))
    out.add("The nearest is " + plain_name(c.grid, *c.chosen()) + ".");
  if (current && unseen_miss(c, *current->worst) != nullptr)
    out.add("The current setting fails where this chart cannot show it. " +
            unseen_miss_sentence(c, *current->worst));
  if (!compares_protocols(c.grid))
    out.add(comparison_sentence(
        c, [&](std::size_t detector) { return contender_name(c.grid, detector); }));
  return out.text();
}

}  // namespace

// A wider slide has smaller letters on the wall, so this takes the narrowest on which all fits.
// Its height grows with its width, and what a panel needs does not.
Svg slide_of(const Conclusion& conclusion, Curves curves, const std::string& headline,
             const std::string& caption) {
  constexpr double kNarrowest = 800, kStep = 160, kMargin = 16, kLine = 17;
  constexpr double kWidestForTitle = 1120, kTitleInLabels = 17.0 / 14;
  const std::string title = slide_title(conclusion, headline), lead = slide_lead(conclusion);
  for (int steps = 0;; ++steps) {
    const double width = kNarrowest + kStep * steps, room = width - 2 * kMargin;
    const std::vector<std::string> lines =
        label_lines(title, room / kTitleInLabels, LabelRole::title);
    if (lines.size() > 1 && width < kWidestForTitle) continue;
    Scene slide;
    double y = -4;
    for (const std::string& line : lines | std::views::drop(1))
      slide.labels.push_back({LabelRole::title, {kMargin, y += kLine}, line});
    for (const std::string& line : label_lines(lead, room))
      slide.labels.push_back({LabelRole::tick, {kMargin, y += kLine}, line});
    const double height = width * 9 / 16 - Svg::kTitleHeight;
    curves.height = height - (y + kMargin / 2) - kMargin / 2;
    const Scene panel = panel_scenes(curves, room).front();
    if (panel.height > *curves.height + 1) continue;
    slide.add(panel, {kMargin, y + kMargin / 2});
    std::tie(slide.width, slide.height) = std::tuple(width, height);
    Svg svg = svg_of(slide, lines.front(), caption);
    svg.set_palette(curves.palette);
    return svg;
  }
}

}  // namespace flatline::report
