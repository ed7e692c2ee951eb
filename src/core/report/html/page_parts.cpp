#include "report/html/page_parts.hpp"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

#include "flatline/base/check.hpp"
#include "report/html/page_assets.hpp"
#include "report/text/columns.hpp"
#include "report/text/table_fitting.hpp"
#include "results/sha256.hpp"

namespace flatline::report {
namespace {

constexpr std::ptrdiff_t kLongestOpenCode = 12;  // Lines; more wait behind a click.
constexpr std::size_t kLongestOpenAside = 24;    // Rows of a table that only a page has.

// As a content policy names what may run: base64 of the digest.
std::string allowed(std::string_view text) {
  constexpr std::string_view kDigits =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
  const std::string hex = results::sha256_hex(text);
  unsigned bits = 0;
  int count = 0;
  std::string out = "'sha256-";
  for (const char c : hex) {
    bits = bits << 4 | static_cast<unsigned>(c <= '9' ? c - '0' : c - 'a' + 10);
    count += 4;
    if (count < 6) continue;
    count -= 6;
    out += kDigits[bits >> count & 63];
  }
  // 256 bits leave four over.
  out += kDigits[bits << 2 & 63];
  return out + "='";
}

struct Mark {
  std::string_view css;
  std::string_view words;  ///< For who cannot see the mark.
  std::string_view path;
};

Mark mark_of(Tone verdict) {
  switch (verdict) {
    case Tone::good:
      return {"good", "Good: ", "M3 10l4.5 4.5L16 5"};
    case Tone::bad:
      return {"bad", "Bad: ", "M4 4l11 11M15 4L4 15"};
    case Tone::neutral:
      break;
  }
  return {"neutral", "Neither good nor bad: ", "M4 9.5h11"};
}

// A long name of a setting must not make its column wide: it may break between its parts.
std::string heading_html(const std::string& heading) {
  constexpr std::size_t kShortName = 10, kLongName = 30;
  const std::size_t longest = layout::longest_word(heading);
  if (longest <= kShortName) return escaped(heading);
  std::string out;
  for (const char c : escaped(longest > kLongName ? last_part(heading) : heading)) {
    const char before = out.empty() ? ' ' : out.back();
    const bool follows_word = before >= 'a' && before <= 'z';
    if (follows_word && (c == '.' || c == '_' || (c >= 'A' && c <= 'Z'))) out += "<wbr>";
    out += c;
  }
  return out;
}

std::string table_row(const std::vector<std::string>& cells, const std::vector<bool>& numbers,
                      bool is_head, bool is_marked, bool is_brief = false) {
  std::string out = is_marked ? "<tr class=\"marked\">" : "<tr>";
  for (std::size_t i = 0; i < cells.size(); ++i) {
    const std::string tag = is_head || i == 0 ? "th" : "td";
    const std::string scope = is_head ? " scope=\"col\"" : i == 0 ? " scope=\"row\"" : "";
    out += "<" + tag + scope + (numbers[i] ? " class=\"n\"" : "") + ">" +
           (is_brief ? heading_html(cells[i]) : prose_html(cells[i])) + "</" + tag + ">";
  }
  return out + "</tr>\n";
}

std::string group_row(const PageTable& table) {
  if (table.group.empty()) return "";
  const std::string before = "<td colspan=\"" + std::to_string(table.grouped_from) + "\"></td>";
  return "<tr class=\"group\">" + (table.grouped_from > 0 ? before : "") + "<th colspan=\"" +
         std::to_string(table.columns.size() - table.grouped_from) + "\">" + escaped(table.group) +
         "</th></tr>\n";
}

// A line never breaks within an option: "--now".
std::string with_whole_options(std::string text) {
  const std::string opening = "<span class=\"whole\">";
  for (std::size_t at = text.find(" --"); at != std::string::npos; at = text.find(" --", at)) {
    text.insert(at + 1, opening);
    at = std::min(text.find(' ', at + 1 + opening.size()), text.size());
    text.insert(at, "</span>");
  }
  return text;
}

// All that stands above the body.
std::string page_head(const ChartPage& page) {
  const std::string css = std::string(page_css()) + std::string(chart_css());
  const std::string title = page.title.empty() ? page.kind : page.title + " - " + page.kind;
  return "<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n"
         "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; script-src " +
         allowed(page_script()) + "; style-src " + allowed(css) +
         "; base-uri 'none'; form-action 'none'\">\n"
         "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n"
         "<meta name=\"color-scheme\" content=\"light dark\">\n"
         "<meta name=\"generator\" content=\"flatline " +
         escaped(page.version) + "\">\n<title>" + escaped(title) + "</title>\n<style>" + css +
         "</style>\n</head>\n";
}

}  // namespace

std::string prose_html(std::string_view text) {
  constexpr std::array<std::string_view, 9> kUnits{"%", "ns",  "us", "µs", "ms",
                                                   "s", "min", "h",  "d"};
  constexpr std::string_view kNoBreakSpace = "\xc2\xa0";
  std::string out = with_whole_options(escaped(text));
  for (std::size_t at = out.find(' ', 1); at != std::string::npos; at = out.find(' ', at + 1)) {
    const std::string_view rest = std::string_view(out).substr(at + 1);
    const std::string_view word = rest.substr(0, rest.find_first_of(" .,;:)"));
    if (out[at - 1] >= '0' && out[at - 1] <= '9' && std::ranges::count(kUnits, word) > 0)
      out.replace(at, 1, kNoBreakSpace);
  }
  return out;
}

std::string element(std::string_view name, std::string_view text) {
  const std::string tag(name);
  const std::string html = name == "code" ? with_whole_options(escaped(text)) : prose_html(text);
  return "<" + tag + ">" + html + "</" + tag + ">\n";
}

std::pair<std::string, std::string> words_and_command(const std::string& sentence) {
  const std::size_t gap = std::min(sentence.find("  "), sentence.size());
  const std::size_t command = std::min(sentence.find_first_not_of(' ', gap), sentence.size());
  return {sentence.substr(0, gap), printable(sentence.substr(command))};
}

std::string closing_html(const std::vector<std::string>& sentences) {
  std::string out;
  for (const std::string& sentence : sentences) {
    const auto [words, command] = words_and_command(sentence);
    out += "<p class=\"closing\">" + prose_html(words) +
           (command.empty() ? "" : " <code>" + with_whole_options(escaped(command)) + "</code>") +
           "</p>\n";
  }
  return out;
}

std::string script_text(std::string_view text) {
  const std::string json = nlohmann::json(std::string(text))
                               .dump(-1, ' ', true, nlohmann::json::error_handler_t::replace);
  std::string out;
  for (const char c : json) {
    if (c == '<') {
      out += "\\u003c";
    } else {
      out += c;
    }
  }
  return out;
}

std::string section_opening(const std::string& id, std::string_view heading, std::string_view css) {
  const std::string opening =
      "<section" + (css.empty() ? "" : " class=\"" + std::string(css) + "\"");
  if (heading.empty()) return opening + ">\n";
  return opening + " aria-labelledby=\"" + id + "-name\"><h2 id=\"" + id + "-name\">" +
         escaped(heading) + "</h2>\n";
}

std::string id_of(const std::string& file) {
  return file.substr(0, file.find('.'));
}

std::string caption_html(std::string_view text) {
  constexpr int kOpenSentences = 3;
  std::size_t end = 0;
  for (int sentences = 0; sentences < kOpenSentences && end < text.size();) {
    end = std::min(text.find(". ", end), text.size()) + 1;
    if (!text.substr(0, end).ends_with(" .")) ++sentences;  // That dot is a command's folder.
  }
  if (end >= text.size()) return element("figcaption", text);
  return "<figcaption>" + prose_html(text.substr(0, end)) +
         " <details><summary>More about this chart</summary>" + prose_html(text.substr(end)) +
         "</details></figcaption>\n";
}

std::string figure_html(const Chart& chart) {
  const std::string id = id_of(chart.file);
  std::string out = section_opening(id, chart.heading, "figure");
  const std::string drawing =
      chart.phone ? desk_and_phone(*chart.svg, *chart.phone)
                  : "<div class=\"still\" tabindex=\"0\">\n" + chart.svg->inline_text() + "</div>";
  return out + "<figure id=\"" + id + "\">" + drawing + caption_html(chart.caption) +
         "</figure>\n</section>\n";
}

std::string desk_and_phone(const Svg& desk, const Svg& phone) {
  return "<div class=\"desk\">" + desk.inline_text() + "</div>\n<div class=\"phone\">" +
         phone.inline_text() + "</div>\n";
}

std::string notes_html(const ChartPage& page, const std::vector<Chart>& charts) {
  std::string items;
  for (const std::string& note : page.notes) items += element("li", note);
  for (const Chart& chart : charts) {
    if (!chart.svg) items += element("li", chart.caption);
  }
  if (items.empty()) return "";
  return section_opening("notes", "Notes") + "<ul class=\"notes\">\n" + items + "</ul></section>\n";
}

std::string figures_html(const std::vector<Chart>& charts) {
  std::string out;
  bool in_row = false;
  for (const Chart& chart : charts) {
    if (!chart.svg) continue;
    const bool is_narrow = chart.svg->is_narrow();
    if (is_narrow != in_row) out += is_narrow ? "<div class=\"charts\">\n" : "</div>\n";
    in_row = is_narrow;
    out += figure_html(chart);
  }
  return out + (in_row ? "</div>\n" : "");
}

std::string table_html(const PageTable& table, const std::string& id) {
  std::vector<bool> numbers;
  for (std::size_t i = 0; i < table.columns.size(); ++i) {
    std::vector<std::string> cells;
    for (const std::vector<std::string>& row : table.rows) {
      FLATLINE_CHECK(row.size() == table.columns.size(), "each row has a cell for each column");
      cells.push_back(row[i]);
    }
    numbers.push_back(i > 0 && are_numbers(cells));  // What names a row stands left.
  }
  std::string out = section_opening(id, table.heading);
  for (const std::string& sentence : table.lead) out += element("p", sentence);
  const std::string name =
      table.heading.empty() ? "aria-label=\"table\"" : "aria-labelledby=\"" + id + "-name\"";
  const bool is_folded = table.is_aside && table.rows.size() > kLongestOpenAside;
  if (is_folded)
    out += "<details><summary>Show " + std::to_string(table.rows.size()) + " rows</summary>\n";
  out += "<div class=\"wide\" tabindex=\"0\" role=\"region\" " + name + "><table>\n";
  if (!table.note.empty()) out += "<caption>" + escaped(table.note) + "</caption>\n";
  out += "<thead>" + group_row(table) +
         table_row(table.columns, numbers, true, false, table.is_early) + "</thead>\n<tbody>\n";
  for (std::size_t r = 0; r < table.rows.size(); ++r) {
    if (r > 0 && r == table.fixed_rows) out += "</tbody>\n<tbody>\n";
    out += table_row(table.rows[r], numbers, false, is_marked(table, r));
  }
  return out + "</tbody></table></div>\n" + (is_folded ? "</details>" : "") + "</section>\n";
}

std::string code_html(const CodeBlock& code, const std::string& id) {
  const std::string block = "<pre tabindex=\"0\"><code>" + escaped(code.text) + "</code></pre>\n";
  const auto lines = std::count(code.text.begin(), code.text.end(), '\n');
  std::string out = section_opening(id, code.heading);
  if (!code.lead.empty()) out += element("p", code.lead);
  if (!code.is_folded && lines <= kLongestOpenCode) return out + block + "</section>\n";
  return out + "<details><summary>Show " + std::to_string(lines) + " lines</summary>\n" + block +
         "</details></section>\n";
}

std::string findings_html(const Findings& findings) {
  std::string out;
  if (!findings.condition.empty()) out += element("h3", "With " + findings.condition);
  if (!findings.summary.empty()) out += element("p", findings.summary);
  out += "<div class=\"cards\">\n";
  for (const Finding& f : findings.settings) {
    out += "<div class=\"card\"><p class=\"role\">" + escaped(f.role) +
           "</p><p class=\"setting\">" + escaped(f.setting) + "</p>" + element("p", f.text) +
           "</div>\n";
  }
  return out + "</div>\n";
}

std::string check_list_html(const std::vector<Check>& checks) {
  if (checks.empty()) return "";
  std::string out = "<ul class=\"checks\">\n";
  for (const Check& check : checks) {
    const Mark mark = mark_of(check.verdict);
    out += "<li class=\"" + std::string(mark.css) +
           "\"><span class=\"mark\" aria-hidden=\"true\">" + icon_svg(mark.path) +
           "</span><span class=\"what\"><span class=\"unseen\">" + std::string(mark.words) +
           "</span>" + escaped(check.what) + "</span> <span class=\"found\">" +
           escaped(check.found) + "</span></li>\n";
  }
  return out + "</ul>\n";
}

std::string whole_page(const ChartPage& page, const std::string& body) {
  return page_head(page) + "<body>\n<main>\n" + body + "<footer><p>Written by flatline" +
         (page.version.empty() ? "" : " " + escaped(page.version)) +
         ". This page loads nothing from anywhere.</p></footer>\n</main>\n<script>" +
         std::string(page_script()) + "</script>\n</body>\n</html>\n";
}

}  // namespace flatline::report
