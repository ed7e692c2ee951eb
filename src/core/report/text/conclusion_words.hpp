#pragma once
// A conclusion in words, for the page and the terminal alike.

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
  std::string headline;         ///< Without a full stop.
  std::vector<Remark> answer;   ///< The figures of the choice, and the alternatives.
  std::vector<Remark> grounds;  ///< The rule of the choice, cautions and advice.
  std::vector<Remark> doubts;   ///< What the choice rests on, and what the grid leaves open.
  /// The best trade-offs, or the choice under each condition. It has no rows for a single setting.
  PageTable table;
  std::vector<std::string> facts;  ///< "52 settings", "21 nodes"
};

ConclusionWords words_of(const Conclusion& conclusion);

/// The table of ConclusionWords. It lists all settings if there are at most `few`.
PageTable short_table(const Conclusion& conclusion, std::size_t few);

/// Makes the first heading of a short_table() say how many conditions its rows show. Does nothing
/// if no condition varies.
void update_condition_heading(const Conclusion& conclusion, PageTable& table);

}  // namespace flatline::report
