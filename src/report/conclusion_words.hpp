#pragma once
// A conclusion in words, for the page and the terminal alike.

#include <cstdint>
#include <string>
#include <vector>

#include "flatline/report/conclusion.hpp"
#include "flatline/report/page_of_charts.hpp"

namespace flatline::report {

/// A short screen leaves out the later kinds first.
enum class Weight : std::uint8_t { essential, important, useful, page_only };

struct Remark {
  Weight weight = Weight::essential;
  std::string text;
};

struct ConclusionWords {
  std::string headline;         ///< Without a full stop.
  std::vector<Remark> answer;   ///< What the choice does and costs, and what comes next.
  std::vector<Remark> grounds;  ///< How it was chosen, what is left out, and what to try.
  /// The best trade-offs, or the choice under each condition. It has no rows for a single setting.
  PageTable table;
  std::vector<std::string> facts;  ///< "52 settings", "21 nodes"
};

ConclusionWords words_of(const Conclusion& conclusion);

/// "99 % of crashes within", "a crash on average within".
std::string time_words(const Grid& grid);
/// Whose false alarms the rates are: "one node", "one pair", "the cluster".
std::string rate_unit(const Grid& grid);
/// For a table: "5.1 s", "never", "unknown".
std::string time_cell(const GridPoint& point);
/// For a table: "6 a year", "none seen".
std::string rate_cell(const Grid& grid, const GridPoint& point);
std::string_view standing_word(Standing standing);

}  // namespace flatline::report
