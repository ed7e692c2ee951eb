#include "conclusion/tune_command.hpp"

#include <algorithm>
#include <cmath>
#include <set>

#include "flatline/base/holds.hpp"
#include "flatline/base/shell.hpp"
#include "flatline/base/text.hpp"
#include "flatline/study/dial.hpp"
#include "scenario/target_period.hpp"

namespace flatline::study {
namespace {

// The words keep their quotes, as for_shell() has set them.
std::vector<std::string> shell_words(const std::string& line) {
  std::vector<std::string> words(1);
  bool is_quoted = false, is_escaped = false;
  for (const char c : line) {
    if (c == ' ' && !is_quoted) {
      words.emplace_back();
      continue;
    }
    words.back() += c;
    if (c == '\'' && !is_escaped) is_quoted = !is_quoted;
    is_escaped = c == '\\' && !is_quoted;
  }
  return words;
}

std::string option_for(const scenario::Target& target) {
  const std::string state = target.state.empty() ? "" : " of " + target.state;
  if (target.is_rate()) {
    const scenario::TargetPeriod period = scenario::period_of(target);
    return "--at-most " + for_shell(format_number(period.count) + "/" + period.typed +
                                    (target.of_cluster() ? " per cluster" : "") + state);
  }
  // The text is "detection_time p99 <= 30s of majority".
  const std::size_t name = target.text.find(' ') + 1, sign = target.text.find(" <= ");
  const std::string quantile = target.text.substr(name, sign - name);
  return "--within " +
         for_shell((quantile == "p99" ? "" : quantile + ":") + target.text.substr(sign + 4));
}

// From the choice to its neighbour. At an edge they reach a quarter, or eight times, of the choice.
std::string values_of_gap(const report::Parameter& dial, const report::GridGap& gap) {
  constexpr int kSteps = 6, kDigits = 2;
  const double chosen = gap.chosen.number;
  const double other = gap.neighbour ? gap.neighbour->number : chosen * (gap.is_below ? 0.25 : 2);
  const bool is_count = !dial.is_time && chosen == std::floor(chosen) &&
                        (!gap.neighbour || other == std::floor(other));
  const bool is_open = dial.is_time && !gap.neighbour && !gap.is_below;
  std::vector<std::string> values;
  for (int step = 0; step < kSteps; ++step) {
    const double value = is_open ? chosen * std::pow(8, step / (kSteps - 1.0))
                                 : chosen + (other - chosen) * step / kSteps;
    std::string text = is_count ? std::to_string(std::max(1LL, std::llround(value)))
                                : format_number(value, step == 0 ? 12 : kDigits);
    if (dial.is_time) text += 's';
    if (!holds(values, text)) values.push_back(text);
  }
  if (gap.is_below) std::reverse(values.begin(), values.end());
  std::string list;
  for (const std::string& value : values) list.append(list.empty() ? "" : ",").append(value);
  return list;
}

// `option` is "--axis NAME=..." or "--axis=NAME=...". Products write "-" where a column has "_".
bool is_axis_of(std::string option, std::string name) {
  std::erase(option, '\'');
  option.erase(0, std::string_view("--axis=").size());
  for (std::string* text : {&option, &name}) std::replace(text->begin(), text->end(), '-', '_');
  return option.starts_with(name + "=");
}

}  // namespace

std::string tune_command(const std::string& made_by, const std::string& folder,
                         const std::vector<scenario::Target>& targets, const Opening& opening) {
  static const std::set<std::string> kWithoutValue{"--summary", "--all", "--quiet",
                                                   "--until-decided", "--no-detection-csv"};
  const std::vector<std::string> words = shell_words(made_by);
  std::string file, options;
  for (std::size_t i = 2; i < words.size(); ++i) {
    const std::string& word = words[i];
    const std::string bare = word.starts_with('\'') ? word.substr(1) : word;
    if (!bare.starts_with('-') || bare == "-") {
      file = word;
      continue;
    }
    const bool has_next =
        word == "-j" || (word.starts_with("--") && word.find('=') == std::string::npos &&
                         !kWithoutValue.contains(word));
    const std::string whole = has_next && i + 1 < words.size() ? word + " " + words[++i] : word;
    const bool is_other_axis = bare.starts_with("--axis") && !is_axis_of(whole, opening.replaces);
    if (bare.starts_with("--set") || bare.starts_with("--seed") || bare.starts_with("--plugin") ||
        is_other_axis)
      options += " " + whole;
  }
  const bool is_simulation = words.size() > 2 && (words[1] == "sweep" || words[1] == "run");
  // What came through a pipe cannot be read again.
  if (!is_simulation || file.empty() || file == "-" || file.starts_with("/dev/") ||
      file.starts_with("/proc/")) {
    file = for_shell(folder + "/scenario.json");
    options.clear();
  }
  for (const scenario::Target& target : targets) options += " " + option_for(target);
  return "flatline tune " + file + options + (opening.option.empty() ? "" : " ") + opening.option;
}

Opening opening_of(const report::Conclusion& c, const report::GridGap& gap,
                   const std::vector<scenario::Axis>& axes) {
  const report::Parameter& dial = c.grid.table.parameters[gap.parameter];
  const report::GridDetector& detector = c.grid.detectors[c.choice.best->detector];
  const bool is_product = static_cast<bool>(c.asked.survives);
  if (is_product) return {"", dial.name};
  if (dial.label == detector.label && dial.name == dial_of_kind(detector.kind) &&
      dial.name != "fall")
    return {"--search between"};
  const std::string key = dial.name == "wait" ? "timeout" : dial.name;
  std::string name = key;
  for (const scenario::Axis& axis : axes) {
    if (axis.name == dial.label + "." + key || axis.name.ends_with("/" + key)) name = axis.name;
  }
  return {"--axis " + for_shell(name + "=" + values_of_gap(dial, gap)), name};
}

}  // namespace flatline::study
