#include "paper/tables.hpp"

#include <algorithm>
#include <cmath>
#include <functional>
#include <map>
#include <tuple>

#include "base/evenly.hpp"
#include "base/text.hpp"
#include "report/print/figure.hpp"

namespace flatline::study {
namespace {

results::Cell cell_or_none(double value) {
  return std::isnan(value) ? results::Cell() : results::Cell(value);
}

// "2.1e-4"
std::string two_digits(double value) {
  if (std::isnan(value)) return "-";
  return value == 0 ? "0" : short_number(value);
}

std::string with_interval(const Estimate& value) {
  if (!value.has_mean()) return value.has_hi() ? "< " + two_digits(value.hi) : "-";
  return two_digits(value.mean) + " [" + two_digits(value.lo) + ", " + two_digits(value.hi) + "]";
}

std::string seconds_text(double seconds) {
  return std::isnan(seconds) ? "-" : std::isinf(seconds) ? "never" : format_number(seconds, 3);
}

// A column that is printed only if a row has something in it.
struct PaperColumn {
  std::string name;
  std::function<std::string(const PaperPoint&)> text;
};

std::vector<PaperColumn> columns_of(const PaperPoints& all) {
  const auto by_formula = [](double Formula::* value) {
    return [value](const PaperPoint& p) { return p.formula ? two_digits(*p.formula.*value) : "-"; };
  };
  return {
      {"condition", [&](const PaperPoint& p) { return all.conditions[p.condition]; }},
      {"detector", [&](const PaperPoint& p) { return all.detectors[p.detector].name; }},
      {"setting", [](const PaperPoint& p) { return p.setting(); }},
      {"T_D from crash (s)", [](const PaperPoint& p) { return seconds_text(p.from_crash.mean); }},
      {"T_D from heartbeat (s)",
       [](const PaperPoint& p) { return seconds_text(p.from_heartbeat); }},
      {"mistakes (1/s)", [](const PaperPoint& p) { return with_interval(p.rate); }},
      {"by formula", by_formula(&Formula::mistake_rate)},
      {"1 - P_A",
       [](const PaperPoint& p) {
         return p.inaccuracy.has_mean() ? two_digits(p.inaccuracy.mean) : "none";
       }},
      {"by formula", by_formula(&Formula::inaccuracy)},
      {"failed probes (1/s)", [](const PaperPoint& p) { return two_digits(p.failed_probes.mean); }},
      {"by formula", by_formula(&Formula::failed_probe_rate)}};
}

// Symbols become formulas, and a long heading takes two lines.
std::string heading_tex(const std::string& name) {
  if (name == "1 - P_A") return "$1-P_\\mathrm{A}$";
  const bool is_time = name.starts_with("T_D from ");
  if (!is_time && name != "by formula" && name != "failed probes (1/s)")
    return report::tex_text(name);
  const std::size_t blank = name.find(' ', is_time ? name.find("from") : 0);
  return "\\shortstack[r]{" + (is_time ? "$T_\\mathrm{D}$ from" : name.substr(0, blank)) + "\\\\" +
         name.substr(blank + 1) + "}";
}

// In a cell of numbers, writes "e-4" as a power of ten.
std::string field_tex(const std::string& text) {
  std::string out = report::tex_text(text);
  if (text.find_first_not_of("0123456789.e-+<[], ") != std::string::npos) return out;
  for (std::size_t at = 0; (at = out.find("e-", at)) != std::string::npos;) {
    const std::size_t end = std::min(out.find_first_not_of("0123456789", at + 2), out.size());
    out.replace(at, end - at, "${\\cdot}10^{" + out.substr(at + 1, end - at - 1) + "}$");
  }
  return out;
}

}  // namespace

results::Table data_of(const PaperPoints& all, const FigureRequest& request) {
  results::Table out{{"folder", "cell", "condition", "label", "name", "setting", "state"}, {}};
  for (const std::string name : {"detection_time_from_crash_s", "mistake_rate_per_s",
                                 "one_minus_query_accuracy", "failed_probes_per_s"})
    out.columns.insert(out.columns.end(), {name, name + "_lo", name + "_hi"});
  out.columns.insert(out.columns.end(),
                     {"detection_time_from_last_heartbeat_s", "mistakes", "formula",
                      "formula_detection_time_from_crash_s", "formula_mistake_rate_per_s",
                      "formula_one_minus_query_accuracy", "formula_failed_probes_per_s"});
  const bool has_one_offs =
      std::any_of(all.points.begin(), all.points.end(),
                  [](const PaperPoint& point) { return point.with_one_offs.has_value(); });
  for (const std::string name :
       {"recurring_mistake_rate_per_s", "recurring_one_minus_query_accuracy"}) {
    if (has_one_offs) out.columns.insert(out.columns.end(), {name, name + "_lo", name + "_hi"});
  }
  const bool has_groups = !all.remark_on_groups().empty();
  if (const std::string name = "worst_group_mistake_rate_per_s"; has_groups)
    out.columns.insert(out.columns.end(), {name, name + "_lo", name + "_hi"});
  std::map<std::string, std::size_t> places;
  for (const PaperPoint& point : all.points) {
    for (const auto& [name, value] : point.columns) {
      if (places.try_emplace(name, out.columns.size()).second)
        out.columns.push_back(std::ranges::contains(out.columns, name) ? "parameter_" + name
                                                                       : name);
    }
  }
  for (const PaperPoint& point : all.points) {
    const Estimate average = point.average.value_or(point.rate);
    const WithOneOffs counted =
        point.with_one_offs.value_or(WithOneOffs{average, point.inaccuracy, point.mistakes});
    const PaperDetector& detector = all.detectors[point.detector];
    std::vector<results::Cell> row{request.folders[point.folder],
                                   point.cell,
                                   all.conditions[point.condition],
                                   detector.label,
                                   detector.name,
                                   point.setting(),
                                   all.state};
    const auto add = [&](std::initializer_list<Estimate> values) {
      for (const Estimate& value : values)
        row.insert(row.end(),
                   {cell_or_none(value.mean), cell_or_none(value.lo), cell_or_none(value.hi)});
    };
    add({point.from_crash, counted.rate, counted.inaccuracy, point.failed_probes});
    const Formula formula = point.formula.value_or(Formula{});
    row.insert(row.end(),
               {cell_or_none(point.from_heartbeat), cell_or_none(counted.mistakes), formula.source,
                cell_or_none(formula.detection_s), cell_or_none(formula.mistake_rate),
                cell_or_none(formula.inaccuracy), cell_or_none(formula.failed_probe_rate)});
    if (has_one_offs) add({average, point.inaccuracy});
    if (has_groups) add({point.rate});
    row.resize(out.columns.size());
    for (const auto& [name, value] : point.columns) {
      const Result<double> number = parse_number(value);
      row[places.at(name)] = number ? results::Cell(number.value()) : results::Cell(value);
    }
    out.rows.push_back(std::move(row));
  }
  return out;
}

report::PageTable table_of(const PaperPoints& all) {
  constexpr std::size_t kRowsOfPage = 56;
  std::vector<const PaperPoint*> sorted;
  sorted.reserve(all.points.size());
  for (const PaperPoint& point : all.points) sorted.push_back(&point);
  std::stable_sort(sorted.begin(), sorted.end(), [](const PaperPoint* a, const PaperPoint* b) {
    return std::tie(a->condition, a->detector) < std::tie(b->condition, b->detector);
  });
  const std::vector<std::size_t> shown = evenly(sorted.size(), kRowsOfPage);
  report::PageTable out;
  out.rows.resize(shown.size());
  for (const PaperColumn& column : columns_of(all)) {
    std::vector<std::string> texts;
    texts.reserve(shown.size());
    for (const std::size_t i : shown) texts.push_back(column.text(*sorted[i]));
    const auto is_blank = [](const std::string& text) { return text.empty() || text == "-"; };
    if (std::all_of(texts.begin(), texts.end(), is_blank)) continue;
    out.columns.push_back(column.name);
    for (std::size_t row = 0; row < texts.size(); ++row) out.rows[row].push_back(texts[row]);
  }
  out.lead = {
      "Mean detection time counts from a crash at any moment, or from the sending of the last "
      "heartbeat that arrived. "
      "Brackets are 95 % confidence intervals; < marks the upper bound where "};
  out.lead.front() += all.is_estimated
                          ? "only that is known. Rates of mistakes are estimated, not counted."
                          : "no mistake was seen.";
  out.lead.front() += all.remark_on_groups();
  if (shown.size() < sorted.size())
    out.note = "These are " + std::to_string(shown.size()) + " of " +
               std::to_string(sorted.size()) + " settings, evenly chosen.";
  return out;
}

std::string table_tex(const report::PageTable& table) {
  std::string caption, alignment, body;
  for (const std::string& sentence : table.lead) caption += sentence + " ";
  for (const std::string& name : table.columns) {
    alignment += name == "condition" || name == "detector" || name == "setting" ? 'l' : 'r';
    body.append(body.empty() ? "" : " & ").append(heading_tex(name));
  }
  body += " \\\\\n\\hline\n";
  for (const std::vector<std::string>& row : table.rows) {
    for (std::size_t i = 0; i < row.size(); ++i)
      body.append(i == 0 ? "\\rule{0pt}{2.3ex}" : " & ").append(field_tex(row[i]));
    body += " \\\\\n";
  }
  return "% Made by flatline figure:\n"
         "%   \\begin{table*}\\centering\\input{THIS "
         "FILE}\\caption{\\flatlinecaption}\\end{table*}\n"
         "\\gdef\\flatlinecaption{" +
         report::tex_text(caption + table.note) +
         "}%\n{\\footnotesize\\setlength{\\tabcolsep}{4pt}\\setbox0\\hbox{%\n\\begin{tabular}{" +
         alignment + "}\n\\hline\\noalign{\\smallskip}\n" + body +
         "\\hline\n\\end{tabular}}%\n% With graphicx, a table that is too wide shrinks to the "
         "line.\n"
         "\\ifdefined\\resizebox\\ifdim\\wd0>\\linewidth\\setbox0\\hbox{\\resizebox{\\linewidth}{!}"
         "{\\box0}}"
         "\\fi\\fi\n\\noindent\\box0}\n";
}

}  // namespace flatline::study
