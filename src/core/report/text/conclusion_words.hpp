#pragma once
// Phrases the recommended setting, its reasons and its caveats, for HTML and the terminal alike.

#include <cstdint>
#include <string>
#include <vector>

#include "flatline/report/conclusion.hpp"
#include "flatline/report/page_of_charts.hpp"
#include "report/text/grid_words.hpp"

namespace flatline::report {

/// When the screen is too short, remarks of the later priorities are dropped first.
enum class Priority : std::uint8_t { essential, important, useful, page_only };

struct Remark {
  Priority priority = Priority::essential;
  std::string text;
  std::string command = {};  ///< Follows the text, and is not broken like a sentence.
};

struct ConclusionWords {
  std::string headline;            ///< Without a full stop.
  std::vector<Remark> answer;      ///< The figures of the choice, and the alternatives.
  std::vector<Remark> grounds;     ///< The rule of the choice, cautions and advice.
  std::vector<Remark> doubts;      ///< What the choice rests on, and what the grid leaves open.
  std::vector<std::string> facts;  ///< "52 settings", "21 nodes"
  /// Where the detection time and the rate end in the first remark of `answer`.
  std::size_t figures_end = std::string::npos;
};

ConclusionWords words_of(const Conclusion& conclusion);

/// The headline, and the chosen setting if the headline does not name it. REQUIRES: choice.best.
std::string opening_sentences(const Conclusion& conclusion);

/// The few sentences below a table of all rows. REQUIRES: there are targets.
std::string verdict_sentences(const Conclusion& conclusion);

/// The best trade-offs, the best setting of each contender, and that under each condition. It has
/// no rows for a single setting, and lists all settings if there are at most `few`. Rows beyond
/// `most` are left out, but never that of a contender or a condition.
PageTable short_table(const Conclusion& conclusion, std::size_t few, std::size_t most = SIZE_MAX);

/// Narrows or drops the columns of traffic, if each row of a short table then fits on one line.
PageTable on_single_lines(const PageTable& table, std::size_t width);

}  // namespace flatline::report
