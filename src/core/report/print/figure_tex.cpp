// Writes a figure for pgfplots. The figure takes its width and its font from the paper.

#include <algorithm>
#include <sstream>

#include "base/text.hpp"
#include "report/print/figure_layout.hpp"

namespace flatline::report {
namespace {

// LaTeX defines \@nodocument only until a document begins. The file uses that to tell whether it is
// compiled alone.
constexpr std::string_view kTexOpening =
    R"(% Made by flatline figure. In a paper with \usepackage{pgfplots}:
%   \begin{FIGURE}\input{THIS FILE}\caption{\flatlinecaption}\end{FIGURE}
% pdflatex also takes this file by itself.
\expandafter\ifx\csname @nodocument\endcsname\relax\else
\documentclass[twocolumn]{article}\usepackage[margin=19mm]{geometry}\usepackage{pgfplots}\pgfplotsset{compat=1.9}
\pagestyle{empty}\def\flatlinealone{}\begin{document}\begin{FLOAT}
\fi
)";
constexpr std::string_view kTexClosing =
    "\\ifdefined\\flatlinealone\\caption{\\flatlinecaption}\\end{FLOAT}\\end{document}\\fi\n";

std::string with_float(std::string_view part, bool is_wide) {
  std::string text(part);
  for (const std::string_view word : {"FIGURE", "FLOAT"}) {
    for (std::size_t at = 0; (at = text.find(word, at)) != std::string::npos;)
      text.replace(at, word.size(), is_wide ? "figure*" : "figure");
  }
  return text;
}

std::string in_points(double length) {
  return format_number(length, 5) + "pt";
}

std::string name_tex(std::string_view name) {
  const std::size_t mark = name.find('_');
  if (mark == std::string_view::npos) return tex_text(name);
  return tex_text(name.substr(0, mark)) + "$_{\\mathrm{" + name[mark + 1] + "}}$" +
         tex_text(name.substr(mark + 2));
}

// "xtick={1,10}, xticklabels={{1},{10}}, minor xtick={2,5}"
std::string ticks_tex(const std::string& axis, const std::vector<Tick>& ticks) {
  std::string major, labels, minor;
  for (const Tick& tick : ticks) {
    std::string& list = tick.label.empty() ? minor : major;
    list.append(list.empty() ? "" : ",").append(format_number(tick.value, 6));
    if (tick.label.empty()) continue;
    labels.append(labels.empty() ? "{" : ",{")
        .append(tick.label[0] == '^' ? "$10^{" + tick.label.substr(1) + "}$" : tick.label)
        .append("}");
  }
  return axis + "tick={" + major + "}, " + axis + "ticklabels={" + labels + "}, minor " + axis +
         "tick={" + minor + "}";
}

std::string line_style(std::size_t series, const char* width = ".8pt") {
  return "flatline" + std::to_string(series) + ", line width=" + width +
         dash_pattern(print_style(series).dashes);
}

std::string mark_style(std::size_t series, bool is_hollow) {
  const PrintStyle& style = print_style(series);
  const std::string colour = "flatline" + std::to_string(series);
  return "mark=flatline" + std::to_string(style.corners) +
         ", mark options={solid, line width=.5pt" + ", draw=" + colour +
         ", fill=" + (is_hollow ? "white" : colour) + ", rotate=" + std::to_string(style.turned) +
         "}";
}

constexpr const char* kCrossStyle = "black, only marks, mark=x, mark size=3.6pt, line width=.4pt";

// Marks are regular polygons, named after the number of their corners.
std::string styles_tex(std::size_t series) {
  std::string out =
      "\\pgfdeclareplotmark{flatline0}{\\pgfpathcircle{\\pgfpointorigin}{1.5pt}"
      "\\pgfusepathqfillstroke}%\n";
  for (int corners = 3; corners <= 6; ++corners) {
    out += "\\pgfdeclareplotmark{flatline" + std::to_string(corners) + "}{";
    for (int i = 0; i < corners; ++i)
      out.append(i == 0 ? "\\pgfpathmoveto" : "\\pgfpathlineto")
          .append("{\\pgfqpointpolar{" + std::to_string(90 + 360 * i / corners) + "}{2pt}}");
    out += "\\pgfpathclose\\pgfusepathqfillstroke}%\n";
  }
  for (std::size_t i = 0; i < series; ++i)
    out.append("\\definecolor{flatline" + std::to_string(i) + "}{HTML}{")
        .append(print_style(i).colour)
        .append("}%\n");
  return out;
}

std::string plot_tex(const std::string& style, const PrintPath& path, const char* end = "") {
  if (path.empty()) return "";
  std::string out = "\\addplot[" + style + "] coordinates {";
  for (const auto& [x, y] : path)
    out += "\n(" + format_number(x, 6) + "," + format_number(y, 6) + ")";
  return out + "}" + end + ";\n";
}

std::string lines_tex(const Figure& figure, const FigurePanel& panel, const PrintAxis& y) {
  std::string out;
  for (const FigureLine& line : panel.lines) {
    const PrintedLine printed = printed_line(line, y);
    const std::string colour = "flatline" + std::to_string(line.series);
    std::string label = figure.series[line.series].label;
    std::replace_if(
        label.begin(), label.end(), [](char c) { return c == '^' || (c >= 0 && c < ' '); }, ' ');
    out.append("% " + label + "\n");
    for (const auto& [joined, band] : printed.pieces) {
      if (figure.has_bands)
        out += joined.size() == 1
                   ? plot_tex(colour + ", line width=2pt, opacity=.3", band)
                   : plot_tex("draw=none, opacity=.12, fill=" + colour, band, " -- cycle");
      if (joined.size() > 1)
        out += plot_tex(line_style(line.series, line.curve.empty() ? ".5pt" : "1pt"), joined);
    }
    out.append(plot_tex(kCrossStyle, printed.formulas))
        .append(plot_tex("only marks, " + mark_style(line.series, false), printed.seen))
        .append(plot_tex("only marks, " + mark_style(line.series, true), printed.bounds));
  }
  return out;
}

// "0.5\linewidth+38pt"
std::string across_line(double share, double more) {
  return format_number(share, 5) + "\\linewidth" + (more < 0 ? "" : "+") + in_points(more);
}

std::string node_tex(const std::string& look, const std::string& x, double y,
                     const std::string& text) {
  return "\\node[inner sep=0pt, " + look + "] at ({" + x + "}," + in_points(y) + ") {" + text +
         "};\n";
}

std::string panel_tex(const Figure& figure, const FigureLayout& layout, std::size_t number) {
  const FigurePanel& panel = figure.panels[number];
  const PanelLayout& axes = layout.panels[number];
  const double cell = 1 / static_cast<double>(figure.across);
  const double left = axes.left;
  const double top = -axes.plot_top;  // TikZ counts upwards
  const std::string opening =
      "\\begin{loglogaxis}[anchor=north west, at={({" + across_line(left, FigureLayout::kLeft) +
      "}," + in_points(top) + ")}, scale only axis,\n  width=\\dimexpr" +
      across_line(cell, -FigureLayout::kLeft - FigureLayout::kRight) +
      "\\relax, height=" + in_points(layout.plot_height) +
      ",\n  xmin=" + format_number(axes.x.lo, 6) + ", xmax=" + format_number(axes.x.hi, 6) +
      ", ymin=" + format_number(axes.y.lo, 6) + ", ymax=" + format_number(axes.y.hi, 6) +
      ",\n  tick style={black}, major tick length=3pt, minor tick length=1.5pt,"
      " tick label style={font=\\footnotesize, inner sep=2.5pt},\n  ";
  std::string out = opening + "tick pos=left, grid=major, grid style={black!13}, clip=false,\n  " +
                    ticks_tex("x", axes.x.ticks) + ",\n  " + ticks_tex("y", axes.y.ticks) + "]\n" +
                    lines_tex(figure, panel, axes.y) + "\\end{loglogaxis}\n";
  const std::string middle =
      across_line(left + cell / 2, (FigureLayout::kLeft - FigureLayout::kRight) / 2);
  if (!panel.top_name.empty())
    out += opening + "xtick pos=right, xticklabel pos=right, ytick=\\empty, " +
           ticks_tex("x", axes.top) + "]\n\\end{loglogaxis}\n" +
           node_tex("anchor=base", middle, top + 15, name_tex(panel.top_name));
  if (!panel.title.empty())
    out += node_tex("anchor=base", middle, top + layout.above - FigureLayout::kTitle,
                    "\\textbf{" + tex_text(panel.title) + "}");
  return out +
         node_tex("anchor=base", middle, top - layout.plot_height - 21, name_tex(panel.x_name)) +
         node_tex("anchor=base, rotate=90", across_line(left, 7), top - layout.plot_height / 2,
                  name_tex(panel.y_name));
}

std::string legend_item_tex(const LegendItem& item) {
  const auto at = [&](double more) {
    return "({" + across_line(item.left, 2 + more) + "}," + in_points(4.5 - item.bottom) + ")";
  };
  std::string out;
  if (item.kind == LegendItem::Kind::series)
    out = "\\draw[" + line_style(item.series) + "] " + at(0) + " -- " + at(22) + ";\n";
  const std::string mark = item.kind == LegendItem::Kind::formula
                               ? kCrossStyle
                               : mark_style(item.series, item.kind == LegendItem::Kind::bound);
  return out + "\\draw[" + mark + "] plot coordinates {" + at(11) + "};\n" +
         node_tex("anchor=base west", across_line(item.left, 2 + FigureLayout::kLegendSample),
                  2 - item.bottom, tex_text(item.name));
}

std::vector<std::pair<std::string, std::string>> signs_in_formulas() {
  std::istringstream pairs(
      "\\ \\backslash ^ \\hat{} ~ \\sim < < > > | | [ [ ] ] − - ≤ \\le ≥ \\ge ≈ \\approx ∞ \\infty "
      "µ \\mu α \\alpha β \\beta γ \\gamma δ \\delta ε \\epsilon ζ \\zeta η \\eta θ \\theta ι "
      "\\iota "
      "κ \\kappa λ \\lambda μ \\mu ν \\nu ξ \\xi ο o π \\pi ρ \\rho σ \\sigma τ \\tau υ \\upsilon "
      "φ \\varphi ϕ \\phi χ \\chi ψ \\psi ω \\omega Γ \\Gamma Δ \\Delta Θ \\Theta Λ \\Lambda Ξ "
      "\\Xi "
      "Π \\Pi Σ \\Sigma Φ \\Phi Ψ \\Psi Ω \\Omega ◇ \\diamond");
  std::vector<std::pair<std::string, std::string>> out;
  for (std::string sign, command; pairs >> sign >> command;) out.emplace_back(sign, command);
  return out;
}

}  // namespace

std::string tex_text(std::string_view text) {
  // pdflatex prints these signs correctly only in math mode.
  static const std::vector<std::pair<std::string, std::string>> kInFormulas = signs_in_formulas();
  std::string out;
  while (!text.empty()) {
    const auto sign = std::find_if(kInFormulas.begin(), kInFormulas.end(),
                                   [&](const auto& one) { return text.starts_with(one.first); });
    if (sign != kInFormulas.end()) {
      out.append("\\ensuremath{").append(sign->second).append("}");
      text.remove_prefix(sign->first.size());
      continue;
    }
    const char c = text.front();
    if (std::string_view("#$%&_{}").find(c) != std::string_view::npos) out += '\\';
    // Keeps two hyphens from becoming a dash, and a number beside its percent sign.
    if (text.starts_with("--") || text.starts_with(" %")) {
      out += c == '-' ? "-{}" : "~";
    } else {
      out += c >= 0 && c < ' ' ? ' ' : c;
    }
    text.remove_prefix(1);
  }
  return out;
}

std::string figure_tex(const Figure& figure) {
  const FigureLayout layout(figure);
  std::string body;
  for (const LegendItem& item : layout.legend) body += legend_item_tex(item);
  for (std::size_t i = 0; i < figure.panels.size(); ++i) body += panel_tex(figure, layout, i);
  return tex_figure(
      styles_tex(figure.series.size()) +
          "\\noindent\\begin{tikzpicture}\n\\useasboundingbox (0,0) rectangle (\\linewidth," +
          in_points(-layout.height) + ");\n" + body + "\\end{tikzpicture}",
      figure.caption, figure.is_wide);
}

std::string dash_pattern(std::string_view dashes) {
  std::istringstream lengths{std::string(dashes)};
  std::string pattern;
  for (std::string on, off; lengths >> on >> off;)
    pattern.append(" on ").append(on).append("pt off ").append(off).append("pt");
  return pattern.empty() ? "" : ", dash pattern=" + pattern.substr(1);
}

std::string tex_figure(const std::string& picture, const std::string& caption, bool is_wide) {
  return with_float(kTexOpening, is_wide) + "\\gdef\\flatlinecaption{" + tex_text(caption) +
         "}%\n\\begingroup\\footnotesize\n" + picture + "\\endgroup%\n" +
         with_float(kTexClosing, is_wide);
}

}  // namespace flatline::report
