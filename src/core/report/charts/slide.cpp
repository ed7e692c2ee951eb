#include "report/charts/slide.hpp"

#include <algorithm>
#include <ranges>

#include "base/words.hpp"
#include "conclusion/choice/choosing.hpp"
#include "report/text/alarm_words.hpp"
#include "report/text/comparison_words.hpp"
#include "report/text/conclusion_words.hpp"
#include "report/text/scope_words.hpp"

namespace flatline::report {
namespace {

// The answer names protocols as the scenario does, but an audience has not read that.
std::string slide_title(const Conclusion& c, const std::string& headline) {
  if (!compares_protocols(c.grid) || !recommends(c)) return headline;
  const MeasuredSetting& chosen = *c.chosen();
  const std::string values = chosen.is_listed ? values_name(c.grid, chosen) : "";
  return (keeps_current(c) ? "Keep the current setting: " : "Recommended: ") +
         contender_name(c.grid, chosen.detector) + (values.empty() ? "" : " (" + values + ")");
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
  Sentences out;
  if (recommends(c)) {
    const MeasuredSetting& chosen = *c.chosen();
    const std::optional<Current> current = current_figures(c, c.grid);
    const bool changes_load =
        current && (is_cheaper(chosen, *current->worst) || is_cheaper(*current->worst, chosen));
    out.add(capitalised(
        scope_lead(c.grid, chosen.time) + "it " + time_words(c.grid, time_cell(c, chosen)) +
        (changes_load ? ", " + load_in_place_of(chosen, *current->worst) : "") + "."));
    if (compares_protocols(c.grid)) add_rivals(c, out);
  }
  if (!compares_protocols(c.grid)) out.add(comparison_sentence(c));
  return out.text();
}

}  // namespace

// A wider slide has smaller letters on the wall, so this takes the narrowest on which all fits.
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
