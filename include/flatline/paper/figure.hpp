#pragma once
// Results folders as figures and tables for a paper.

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "flatline/report/asked.hpp"
#include "flatline/study/answer.hpp"

namespace flatline::study {

/// From when a detection time counts.
enum class TimeFrom : std::uint8_t {
  crash,     ///< A crash at any moment, as everywhere in flatline.
  heartbeat  ///< A crash right after sending a heartbeat that arrives, as most papers have it.
};

struct FigureRequest {
  std::vector<std::string> folders;
  /// What a label, a condition or a folder is to be called.
  std::vector<std::pair<std::string, std::string>> names;
  /// Only rows with these values: a parameter or "label", and its value. Values of one key add up.
  std::vector<std::pair<std::string, std::string>> only;
  std::string state;  ///< Empty: the one that counts.
  TimeFrom time_from = TimeFrom::crash;
  std::optional<bool> is_wide;  ///< Nothing: two columns if there are several conditions.
  bool has_bands = false;       ///< Draw the 95 % intervals.
  /// The targets of a folder, which its curves mark. Unset: it has none.
  std::function<report::Asked(const std::string&)> asked_in;
};

/// The files of the answer are figure.svg, figure.tex, figure.csv and table.tex; wins.tex for a
/// replay of several traces; and figure-2.svg and so on for more than four conditions; curves.svg
/// and curves.tex for a grid. Its page has the table, and its rows are those of figure.csv. Throws
/// Failure.
Answer figures_of(const FigureRequest& request);

/// Whether figures_of() may write a file of this name.
bool is_figure_file(const std::string& name);
/// Whether the file begins as those of figures_of() do.
bool is_made_by_figure(const std::string& path);

}  // namespace flatline::study
