// Builds the charts that compare detectors or conditions by their Pareto fronts.
#include "report/charts/fronts.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <set>

#include "base/evenly.hpp"
#include "conclusion/choice/choosing.hpp"
#include "conclusion/choice/contenders.hpp"
#include "conclusion/grid/grid_roles.hpp"
#include "qos/pareto.hpp"
#include "report/charts/grid_panels.hpp"
#include "report/text/alarm_words.hpp"
#include "report/text/grid_words.hpp"

namespace flatline::report {
namespace {

std::string why_without_line(const MeasuredSetting* best) {
  if (best == nullptr || best->always_suspects) return " (no usable setting)";
  return std::isfinite(best->time.mean) ? "" : " (no detection time)";
}

// The best setting and the choice are drawn even if they are not on the front. They may have won by
// their headroom or their messages.
ShownLine front_line(std::string name, const conclusion::Candidates& own,
                     const MeasuredSetting* best, const MeasuredSetting* choice) {
  std::vector<qos::CostPair> costs;
  costs.reserve(own.size());
  for (const MeasuredSetting* point : own)
    costs.push_back({point->always_suspects ? kAbsent : point->time.mean, measured_rate(*point)});
  const std::vector<bool> is_unbeaten = qos::pareto_front(costs);
  std::vector<std::size_t> order(own.size());
  std::iota(order.begin(), order.end(), 0);
  std::ranges::stable_sort(
      order, [&](std::size_t a, std::size_t b) { return is_sooner(*own[b], *own[a]); });
  ShownLine line;
  line.name = std::move(name);
  line.best = best;
  const MeasuredSetting* slower = nullptr;
  for (const std::size_t i : order) {
    const bool is_named = own[i] == best || own[i] == choice;
    // A setting that is noisier, and hardly faster, would only add a step to the line.
    const bool is_on_front =
        is_unbeaten[i] && (is_named || slower == nullptr || is_faster(*own[i], *slower));
    if (is_on_front) slower = own[i];
    if (is_on_front || is_named) line.points.push_back(own[i]);
    if (!is_on_front && is_named) line.apart.push_back(own[i]);
  }
  std::ranges::reverse(line.points);
  return line;
}

// Replaces a front by the lower edge of its measured curves, if all of them are measured.
void follow_curves(const Conclusion& c, const conclusion::Candidates& own, ShownLine& front) {
  constexpr double kNoise = 1.5;
  std::set<std::int64_t> cells;
  for (const MeasuredSetting* point : own) cells.insert(point->cell);
  std::vector<std::pair<const MeasuredLine*, const MeasuredSetting*>> all;
  for (const MeasuredLine& line : c.curves.lines) {
    const MeasuredSetting& first = line.points.front();
    if (!cells.contains(first.cell)) continue;
    if (!line.is_measured() && measured_rate(first) > std::fmax(c.grid.down_to, 0)) return;
    for (const MeasuredSetting& point : line.points) {
      if (!point.always_suspects && point.time.has_mean()) all.emplace_back(&line, &point);
    }
  }
  if (all.empty()) return;
  std::ranges::stable_sort(all, {}, [](const auto& one) { return one.second->time.mean; });
  const MeasuredLine* lowest = nullptr;
  std::set<std::int64_t> on_edge;
  for (const auto& [line, point] : all) {
    if (lowest != nullptr && line != lowest &&
        !(kNoise * measured_rate(*point) < measured_rate(front.curve.back())))
      continue;
    // A noisier line that is hardly faster would only add a spike.
    if (line != lowest && !front.curve.empty() && !is_faster(front.curve.front(), *point)) {
      front.curve.clear();
      on_edge.clear();
    }
    lowest = line;
    front.curve.push_back(*point);
    if (point->is_listed) on_edge.insert(point->cell);
    if (!point->rate.has_mean()) break;
  }
  conclusion::Candidates marks = own;
  std::erase_if(marks, [&](const MeasuredSetting* point) {
    return !on_edge.contains(point->cell) && point != front.best &&
           !(c.choice.best && point->cell == c.choice.best->cell);
  });
  std::ranges::stable_sort(marks, [](const auto* a, const auto* b) { return is_sooner(*a, *b); });
  front.points = marks;
}

// Keeps as many lines as there are colours, and among them that of the choice.
Curves fronts_in_one_panel(const Curves& whole, std::vector<ShownLine> lines,
                           const MeasuredSetting* choice, std::size_t in_all,
                           double most_rate = kAbsent) {
  constexpr auto kColours = static_cast<std::size_t>(kSeriesCount);
  const std::vector<std::size_t> kept =
      evenly(lines.size(), kColours - (lines.size() > kColours ? 1 : 0));
  ShownPanel panel;
  panel.has_fronts = true;
  panel.choice = choice;
  for (std::size_t l = 0; l < lines.size(); ++l) {
    if (!std::ranges::contains(kept, l) && !std::ranges::contains(lines[l].points, choice))
      continue;
    lines[l].series = static_cast<int>(panel.lines.size());
    panel.lines.push_back(std::move(lines[l]));
  }
  panel.hidden_lines = in_all - panel.lines.size();
  Curves out = with_only(whole, std::move(panel), most_rate);
  out.palette = Palette::others;
  return out;
}

// The part of the chart in which the decision lies: around the limits and the named settings.
struct Focus {
  double most_s = kAbsent, most_rate = kAbsent;

  Focus(const Curves& whole, const std::vector<Contender>& contenders) {
    constexpr double kBeyondInTime = 2, kAboveLimit = 100, kAboveSetting = 5;
    most_s = kBeyondInTime * whole.within;
    most_rate = kAboveLimit * (whole.most > 0 ? whole.most : kOnceAMonth);
    const auto hold = [&](const MeasuredSetting& point) {
      if (point.always_suspects || !std::isfinite(point.time.mean)) return;
      most_s = std::fmax(most_s, kBeyondInTime * point.time.mean);
      most_rate = std::fmax(most_rate, kAboveSetting * point.rate.mean);
    };
    for (const Contender& one : contenders) {
      if (one.ground == whole.answer->choice.ground) hold(one.best);
    }
    if (whole.current) hold(*whole.current->worst);
    if (answered(*whole.answer)) hold(*answered(*whole.answer));
  }

  // Keeps the last point above the focus, so that the line enters from there.
  template <typename Points, typename Read>
  void cut(Points& points, Read read) const {
    std::erase_if(points, [&](const auto& one) { return read(one).time.mean > most_s; });
    const auto inside = std::ranges::find_if(
        points, [&](const auto& one) { return !(read(one).rate.mean > most_rate); });
    if (inside != points.begin()) points.erase(points.begin(), inside - 1);
  }

  [[nodiscard]] bool shows(const ShownLine& line) const {
    return line.curve.size() > 1 ||
           std::ranges::any_of(line.points, [&](const MeasuredSetting* one) {
             return !(one->rate.mean > most_rate);
           });
  }

  void cut(ShownLine& line) const {
    cut(line.points, [](const MeasuredSetting* one) -> const MeasuredSetting& { return *one; });
    cut(line.curve, [](const MeasuredSetting& one) -> const MeasuredSetting& { return one; });
  }
};

// The settings of one detector that send as often as `other`. All of them if its interval is fixed,
// or follows its wait.
conclusion::Candidates at_interval_of(const Grid& grid, const MeasuredSetting& other,
                                      conclusion::Candidates own) {
  std::erase_if(own, [&](const MeasuredSetting* point) {
    const std::optional<std::size_t> interval = interval_of(grid, *point);
    return interval && interval != grid.detectors[point->detector].dial &&
           in_digits(value_in(grid, *point, *interval).number, 9) !=
               in_digits(value_in(grid, other, *interval).number, 9);
  });
  return own;
}

// A line has one interval, and so one load. Detectors of the recommended protocol share that of the
// answer, because a shorter one would make a detector look better than it is.
conclusion::Candidates settings_on_line(const Conclusion& c, const MeasuredSetting& best,
                                        const std::deque<MeasuredSetting>& settings) {
  conclusion::Candidates all = conclusion::candidates_in(settings);
  std::erase_if(all,
                [&](const MeasuredSetting* point) { return point->detector != best.detector; });
  const MeasuredSetting& answer = answers_between(c) ? *c.unlisted() : *c.choice.best;
  const bool is_rival =
      !compares_protocols(c.grid) || protocol_of(c.grid, best) == protocol_of(c.grid, answer);
  conclusion::Candidates own =
      is_rival ? at_interval_of(c.grid, answer, all) : conclusion::Candidates();
  return own.empty() ? at_interval_of(c.grid, best, all) : own;
}

FrontChart contender_fronts(const Conclusion& c, const Curves& whole,
                            const std::vector<Contender>& contenders) {
  const auto settings = std::make_shared<const std::deque<MeasuredSetting>>(settings_of(c.grid));
  const Focus focus(whole, contenders);
  std::vector<ShownLine> lines;
  const MeasuredSetting* choice = answers_between(c) ? &*c.unlisted() : nullptr;
  for (const Contender& one : contenders) {
    const conclusion::Candidates own = settings_on_line(c, one.best, *settings);
    const auto found = std::ranges::find(own, one.best.index, &MeasuredSetting::index);
    const MeasuredSetting* const best = found == own.end() ? nullptr : *found;
    if (choice == nullptr && one.best.index == c.choice.best->index) choice = best;
    ShownLine& line = lines.emplace_back(
        front_line(contender_name(c.grid, one.best.detector), own, best, choice));
    // A detector without a setting that is good enough has none to recommend.
    if (one.ground != c.choice.ground || answers_between(c)) line.best = nullptr;
    if (c.by_condition.empty()) follow_curves(c, own, line);
    focus.cut(line);
    if (whole.current && one.best.detector == 0 &&
        !at_interval_of(c.grid, *whole.current->worst, own).empty())
      line.name += " (current)";
    if (const std::string load = load_words(line.points); !load.empty()) line.name += ", " + load;
    const std::string reason = why_without_line(&one.best);
    line.name += reason.empty() && !focus.shows(line) ? " (off the chart)" : reason;
    if (answers_between(c) && choice->detector == one.best.detector) {
      line.points.push_back(choice);
      line.apart.push_back(choice);
    }
  }
  const std::string kind = compares_protocols(c.grid) ? "protocol" : "detector";
  FrontChart out{
      "contenders.svg", "The best of each " + kind,
      "Each line shows the fewest false alarms of one " + kind +
          " at one interval, as far as they bear on the decision.",
      fronts_in_one_panel(whole, std::move(lines), choice, contenders.size(), focus.most_rate),
      true};
  out.curves.worst_cases = settings;
  out.curves.palette = Palette::detectors;
  return out;
}

FrontChart condition_fronts(const Conclusion& c, const Curves& whole) {
  const MeasuredSetting* choice = c.choice.best ? &c.grid.points[c.choice.best->index] : nullptr;
  std::vector<ShownLine> lines;
  for (const ConditionChoice& one : c.by_condition) {
    conclusion::Candidates own;
    for (const MeasuredSetting& point : c.grid.points) {
      if (point.condition == one.condition) own.push_back(&point);
    }
    const MeasuredSetting* const best = best_under(c, one);
    lines.push_back(
        front_line(c.grid.conditions[one.condition] + why_without_line(best), own, best, choice));
    follow_curves(c, own, lines.back());
  }
  return {"conditions.svg",
          (c.robustness.chosen ? "The choice" : "The best setting") + under(c.grid, "each"),
          "Each line shows the fewest false alarms at each detection time" + under(c.grid, "one") +
              ". A ring marks " + (c.robustness.chosen ? "the choice" : "the best setting") +
              " there. The filled label is the choice for all " + condition_word(c.grid) +
              "s, under its worst one.",
          fronts_in_one_panel(whole, std::move(lines), choice, c.grid.conditions.size())};
}

}  // namespace

std::vector<FrontChart> front_charts_of(const Conclusion& c, const Curves& whole) {
  std::vector<FrontChart> out;
  if (whole.panels.size() < 2 || c.grid.facts.is_run) return out;
  if (const std::vector<Contender> contenders = c.alternatives.contenders; contenders.size() > 1)
    out.push_back(contender_fronts(c, whole, contenders));
  if (!c.by_condition.empty()) out.push_back(condition_fronts(c, whole));
  std::erase_if(out, [](const FrontChart& one) { return one.curves.drawn == 0; });
  return out;
}

}  // namespace flatline::report
