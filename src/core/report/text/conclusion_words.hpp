#pragma once
// Phrases a conclusion as a form with fixed places, for HTML and the terminal alike.

#include <optional>
#include <string>
#include <vector>

#include "report/html/page_of_charts.hpp"
#include "report/terms.hpp"
#include "report/text/grid_words.hpp"

namespace flatline::report {

/// Whole sentences, which make one paragraph.
struct Sentences {
  std::vector<std::string> all;

  /// An empty sentence adds nothing.
  void add(std::string sentence);
  [[nodiscard]] std::string text() const;
};

/// The table stands between `room` and `cautions`.
struct ConclusionWords {
  std::string headline;  ///< Without a full stop.
  Sentences answer;      ///< The rule that chose.
  Sentences room;        ///< How much worse the faults may be.
  Sentences cautions;    ///< They change what the figures mean.
  std::string step;      ///< Ends with the options of Conclusion::next, if there are any.
  /// Those of the cautions that give way if the screen is full, from the last to the first.
  std::vector<std::string> minor;
  // Only the page and --why have the rest.
  Sentences figures;  ///< Of the choice, with their intervals, if the table has them too.
  Sentences details;
  std::vector<std::string> facts;  ///< "52 settings", "21 nodes"

  void add_minor(const std::string& sentence) {
    cautions.add(sentence);
    if (!sentence.empty()) minor.push_back(sentence);
  }
};

ConclusionWords words_of(const Conclusion& conclusion);

/// The headline, and the chosen setting if the headline does not name it. REQUIRES: choice.best.
std::string opening_sentences(const Conclusion& conclusion);

/// The few sentences below a table of all rows. REQUIRES: there are targets or costs.
std::string verdict_sentences(const Conclusion& conclusion);

/// The last sweep of a scenario that has changed since. No file of a folder may depend on it.
struct Earlier {
  std::string changes;                  ///< A sentence. Empty if nothing can be named.
  std::string choice;                   ///< Its name. Empty if that sweep had none.
  std::optional<MeasuredSetting> here;  ///< The same setting in the new grid.
  bool was_proved = false;
};

/// What has changed, and whether the earlier choice meets the targets of the conclusion.
std::string earlier_sentences(const Conclusion& conclusion, const Earlier& earlier);

/// A single setting has sentences instead of a table.
bool has_table(const Conclusion& conclusion);
/// Whether that table has a column for each limit.
bool shows_all_limits(const Conclusion& conclusion);

/// The limits, the shortlist, and the best setting under each condition. It lists all settings if
/// there are at most `few`.
PageTable short_table(const Conclusion& conclusion, std::size_t few,
                      const std::optional<Earlier>& earlier = {});
std::string name_in_table(const Conclusion& conclusion, const MeasuredSetting& point);
/// The same in the units of with_one_unit_each().
std::string name_in_table(const Conclusion& conclusion, const MeasuredSetting& point,
                          const Grid& in_units);
/// "met", "missed", "no headroom"
std::string verdict_word(const Conclusion& conclusion, const MeasuredSetting& point);

/// Narrows the columns of traffic, if a row of a short table does not fit on one line.
PageTable on_single_lines(const PageTable& table, std::size_t width);

/// What has changed since an `earlier` sweep, the answer, the room that it has, a small table, the
/// cautions and a next step.
std::string screen_text(const Conclusion& conclusion, std::size_t width,
                        const std::optional<Earlier>& earlier);
/// Moves minor cautions to the details until the screen has at most 150 words.
void fit_screen(const Conclusion& conclusion, ConclusionWords& words);
/// The first lines of screen_text(), as far as the curves and the margins cannot change them.
std::string screen_lead(const Conclusion& conclusion, std::size_t width,
                        const std::optional<Earlier>& earlier);
/// What --why adds.
std::string details_text(const Conclusion& conclusion, std::size_t width);

}  // namespace flatline::report
