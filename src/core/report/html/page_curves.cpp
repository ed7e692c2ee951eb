#include "report/html/page_curves.hpp"

#include <algorithm>
#include <utility>

#include "base/words.hpp"
#include "conclusion/other_states.hpp"
#include "report/charts/fronts.hpp"
#include "report/charts/slide.hpp"
#include "report/html/page_parts.hpp"

namespace flatline::report {
namespace {

constexpr double kPanelWidth = 518, kLonePanelWidth = 720, kBetweenPanels = 36;
constexpr double kMainHeight = 510;  // leaves room for a headline of two lines on a screen of 720
constexpr std::size_t kOpenPanels = 6;  // further ones wait behind a click

// A piece of HTML that belongs to one condition.
struct Tile {
  std::size_t condition = 0;
  std::string html;
};

// The first tiles side by side. The others wait behind a click, condition by condition.
std::string tiles_html(const Grid& grid, std::vector<Tile> tiles) {
  const std::size_t open = std::min(tiles.size(), kOpenPanels);
  std::stable_sort(tiles.begin() + static_cast<std::ptrdiff_t>(open), tiles.end(),
                   [](const Tile& a, const Tile& b) { return a.condition < b.condition; });
  std::string out = tiles.size() == 1 ? "<div class=\"tiles lone\">\n" : "<div class=\"tiles\">\n";
  for (std::size_t i = 0; i < tiles.size(); ++i) {
    if (i == open || (i > open && tiles[i].condition != tiles[i - 1].condition)) {
      const std::string& condition = grid.conditions[tiles[i].condition];
      out += std::string(i == open ? "</div>" : "</div></details>") + "\n<details><summary>" +
             escaped(condition.empty() ? "More" : "More with " + condition) +
             "</summary><div class=\"tiles\">\n";
    }
    out += "<div>" + tiles[i].html + "</div>\n";
  }
  return out + (tiles.size() > open ? "</div></details>\n" : "</div>\n");
}

Svg curves_svg(const Curves& curves, const Scene& scene, const std::string& title,
               const std::string& description) {
  Svg svg = svg_of(scene, title, description);
  svg.set_palette(curves.palette);
  return svg;
}

// For explorer.js: a list for each line, with its name and then the figures of each of its stops.
std::string readings_html(const Scene& scene) {
  std::vector<std::string> lines;
  for (const SceneShape& shape : scene.shapes) {
    if (shape.role != ShapeRole::stops) continue;
    std::string& line = lines.emplace_back("[" + script_text(shape.tip));
    for (const std::string& reading : shape.readings) line += "," + script_text(reading);
    line += "]";
  }
  return R"(<script type="application/json" class="readings">[)" + joined(lines, ",\n") +
         "]</script>";
}

std::string curves_html(Curves curves, const Chart& chart, double width) {
  if (!chart.svg) return "";
  curves.has_stops = true;
  std::vector<Tile> tiles;
  const std::vector<Scene> desk = panel_scenes(curves, width);
  const std::vector<Scene> phone = panel_scenes(curves, kPhoneWidth);
  for (std::size_t i = 0; i < desk.size(); ++i) {
    const ShownPanel& panel = curves.panels[i];
    const std::string& title = panel.title.empty() ? chart.heading : panel.title;
    const std::string description = "The tables below have the same figures.";
    tiles.push_back(
        {panel.condition, desk_and_phone(curves_svg(curves, desk[i], title, description),
                                         curves_svg(curves, phone[i], title, description)) +
                              readings_html(desk[i])});
  }
  const std::string id = id_of(chart.file);
  return section_opening(id, chart.heading, "first") + "<figure id=\"" + id + "\">\n" +
         tiles_html(*curves.grid, std::move(tiles)) + caption_html(chart.caption) +
         "</figure></section>\n";
}

// Where rates fall steeply, a front has only a point or two above the strip.
bool has_no_curve(const Curves& fronts) {
  const auto is_on_axis = [&](const MeasuredSetting* point) {
    return fronts.is_drawn(*point) && !fronts.is_below(*point);
  };
  return std::ranges::all_of(fronts.panels.front().lines, [&](const ShownLine& line) {
    return line.curve.empty() && std::ranges::count_if(line.points, is_on_axis) < 3;
  });
}

CurveSections own_sections(const Conclusion& conclusion, const Curves& curves,
                           const std::string& headline, std::vector<Chart>& files) {
  CurveSections out;
  const auto add = [&](Curves panel, const Chart& chart) {
    panel.most_height = kMainHeight;
    const double width = out.main.empty() ? kLonePanelWidth : kPanelWidth;
    (out.main.empty() ? out.main : out.others) += curves_html(panel, chart, width);
  };
  Curves rest = curves;
  Chart all = curves_chart(curves, kCurvesChart, curves_heading(conclusion.grid));
  files.push_back(all);
  const auto add_first_panel = [&] {
    const Curves first = with_only(curves, curves.panels.front());
    add(first, curves_chart(first, "first_panel.svg", all.heading));
    rest.panels.erase(rest.panels.begin());
    all.heading = "The other curves";
    all.caption = curves_caption(rest);
  };
  for (const FrontChart& fronts : front_charts_of(conclusion, curves)) {
    if (out.main.empty() && all.svg &&
        (is_too_short(conclusion) ||
         ((has_no_curve(fronts.curves) || !curves.panels.front().lines.front().curve.empty()) &&
          curves.panels.front().lines.size() > 1 && conclusion.by_condition.empty() &&
          !compares_protocols(conclusion.grid))))
      add_first_panel();
    if (out.main_file.empty()) out.main_file = fronts.file;
    files.push_back(curves_chart(fronts.curves, fronts.file, fronts.heading));
    files.back().caption.insert(0, fronts.lead + " ");
    add(fronts.curves, files.back());
    if (fronts.is_slide)
      files.back().svg = slide_of(conclusion, fronts.curves, headline, files.back().caption);
  }
  if (!all.svg) return out;
  if (out.main_file.empty() && curves.panels.size() <= 2) out.main_file = all.file;
  if (out.main_file.empty()) {
    out.main_file = "choice.svg";
    files.push_back(
        curves_chart(with_only(curves, curves.panels.front()), out.main_file, all.heading));
  }
  if (curves.panels.size() == 1) {
    add(curves, all);
    return out;
  }
  if (out.main.empty()) add_first_panel();
  rest.most_height = kMainHeight;
  std::string panels = curves_html(rest, all, kPanelWidth);
  if (rest.panels.size() == 1) out.others += std::exchange(panels, "");
  if (!out.others.empty()) out.others = "<div class=\"tiles\">\n" + out.others + "</div>\n";
  out.others += panels;
  return out;
}

// Each further state with limits gets a chart with its own times, rates and limits. That of the
// state which decides comes first.
void add_judged_states(const Report& report, CurveSections& sections, std::vector<Chart>& files) {
  for (const Grid& grid : report.judged_states) {
    const Curves curves = curves_of(grid, report.conclusion);
    const Chart chart =
        curves_chart(curves, "limits_of_" + grid.state + ".svg", "The state " + grid.state);
    files.push_back(chart);
    const bool decides = &grid == &deciding_grid(report) && chart.svg,
               is_lone = curves.panels.size() == 1;
    if (!decides || !is_lone)
      sections.others.insert(0,
                             curves_html(curves, chart, is_lone ? kLonePanelWidth : kPanelWidth));
    if (!decides) continue;
    Curves first = with_only(curves, curves.panels.front());
    first.most_height = kMainHeight;
    const Chart own = curves_chart(first, is_lone ? chart.file : "deciding.svg",
                                   chart.heading + ", which decides");
    sections.others.insert(0,
                           std::exchange(sections.main, curves_html(first, own, kLonePanelWidth)));
    sections.main_file = own.file;
    if (!is_lone) files.push_back(own);
  }
}

}  // namespace

CurveSections curve_sections(const Report& report, const Curves& curves,
                             const std::string& headline, std::vector<Chart>& files) {
  CurveSections out = own_sections(report.conclusion, curves, headline, files);
  add_judged_states(report, out, files);
  return out;
}

std::string tables_html(const Grid& grid, const GridTables& tables, const std::string& id,
                        const std::string& heading) {
  if (tables.tables.empty()) return "";
  std::vector<Tile> tiles;
  tiles.reserve(tables.tables.size());
  for (const GridTable& table : tables.tables)
    tiles.push_back({table.condition, grid_table_html(table)});
  return section_opening(id, heading) + "<figure id=\"" + id + "\">\n" +
         caption_html(tables.caption) + tiles_html(grid, std::move(tiles)) +
         "</figure></section>\n";
}

Chart curves_chart(const Curves& curves, const std::string& file, const std::string& heading) {
  if (curves.drawn == 0)
    return {
        file, heading, "There are no curves: no setting has both a detection time and a rate.", {}};
  Chart chart{file, heading, curves_caption(curves), {}};
  const auto drawn = [&](double width, std::size_t across, double margin) {
    Scene all;
    all.add(tiled(panel_scenes(curves, width), across, kBetweenPanels), {margin, 0});
    all.width += margin;
    all.height += margin / 2;
    return curves_svg(curves, all, heading, chart.caption);
  };
  constexpr double kMargin = 15;
  chart.svg = drawn(curves.panels.size() == 1 ? kLonePanelWidth : kPanelWidth, 2, kMargin);
  chart.phone = drawn(kPhoneWidth, 1, 0);
  return chart;
}

const Grid& deciding_grid(const Report& report) {
  const std::optional<std::size_t> limit = deciding_limit(report.conclusion);
  const std::string state = limit ? report.conclusion.chosen()->by_limit[*limit].state() : "";
  const auto found = std::ranges::find(report.judged_states, state, &Grid::state);
  return found == report.judged_states.end() ? report.conclusion.grid : *found;
}

}  // namespace flatline::report
