#pragma once
// Results folders as figures and tables for a paper.

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "conclusion/answer.hpp"
#include "report/answer.hpp"

namespace flatline::study {

/// The moment from which a detection time is measured.
enum class TimeFrom : std::uint8_t {
  crash,     ///< A crash at any moment, as everywhere in flatline.
  heartbeat  ///< A crash right after sending a heartbeat that arrives, as in most papers.
};

struct FigureRequest {
  std::vector<std::string> folders;
  /// Pairs of a label, condition or folder and its name in print.
  std::vector<std::pair<std::string, std::string>> names;
  /// Selects rows by pairs of a key and a value. A key is a parameter or "label". If a key has
  /// several values, a row may have any of them.
  std::vector<std::pair<std::string, std::string>> only;
  std::string state;  ///< Empty: the state that results::judged_state() picks.
  TimeFrom time_from = TimeFrom::crash;
  std::optional<bool> is_wide;  ///< If empty: two columns if there are several conditions.
  bool has_bands = false;       ///< Draw the 95 % intervals.
  /// Gives a folder's targets and its choice, which its curves then mark.
  std::function<conclusion::Shown(const std::string&)> shown_in = [](const std::string&) {
    return conclusion::Shown{};
  };
};

/// The answer has the files figure.svg, figure.tex, figure.csv and table.tex. A replay of several
/// traces adds wins.tex. More than four conditions add figure-2.svg and so on. A grid adds
/// curves.svg and curves.tex. The answer's page has the table, and its rows are those of
/// figure.csv. Throws Failure.
report::Answer figures_of(const FigureRequest& request);

/// Whether figures_of() may write a file of this name.
bool is_figure_file(const std::string& name);
/// Whether the file's first line shows that figures_of() wrote it.
bool is_made_by_figure(const std::string& path);

}  // namespace flatline::study
