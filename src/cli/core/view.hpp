#pragma once
// How the results of run, sweep, replay and merge are shown: as a conclusion and a page, or row by
// row.

#include <boost/program_options.hpp>
#include <string>

#include "conclusion/conclusion.hpp"
#include "report/story/story_view.hpp"
#include "report/text/conclusion_words.hpp"

namespace flatline::cli {

class ProgressMeter;

struct View {
  std::string format;  ///< Of the rows.
  bool quiet = false;
  bool summary = false;
  unsigned jobs = 1;                      ///< Threads for the further simulations.
  std::optional<Preference> prefer = {};  ///< Empty: as the scenario says.
  bool has_margins = true;
  ProgressMeter* meter = nullptr;                   ///< Of the simulation that came before, if any.
  std::optional<std::size_t> width_of_choice = {};  ///< Set once the choice has been printed.
  std::size_t printed = 0;      ///< The bytes of the summary that the terminal has already.
  bool tells_why = false;       ///< The details follow the conclusion.
  std::string last_sweep = {};  ///< The folder of the same scenario before it was edited, if any.
  std::optional<report::Earlier> earlier = {};  ///< LiveScreen takes it from `last_sweep`.
  std::string command = {};  ///< Set if it reuses a folder, which has the command of its first use.
  report::Story story = {};  ///< LiveScreen sets it, for the page.

  /// Rows in another format than a table are data, which a conclusion does not replace.
  [[nodiscard]] bool prints_rows() const { return !summary || format != "table"; }
  /// How much of an answer it shows. Rows get a verdict below them, and a quiet view only the exit
  /// code.
  [[nodiscard]] conclusion::Depth depth() const {
    using conclusion::Depth;
    return summary ? Depth::page : quiet ? Depth::verdicts : Depth::choice;
  }
};

/// Adds --summary, --why, --all, --prefer and --format.
void add_view_options(boost::program_options::options_description& options);
/// Throws Failure(kUsage).
View view_of(const boost::program_options::variables_map& values);

void add_why_option(boost::program_options::options_description& options);

void add_prefer_option(boost::program_options::options_description& options);
/// Throws Failure(kUsage).
std::optional<Preference> preference_of(const boost::program_options::variables_map& values);

void add_margins_option(boost::program_options::options_description& options);

void add_headroom_option(boost::program_options::options_description& options);
/// Lets the value of --headroom replace the scenario's, unless it is empty. Throws Failure(kUsage).
void take_headroom(const std::string& given, bool has_costs, std::optional<double>& headroom);

/// Prints the conclusion and `last_lines`: on stdout, or on stderr if stdout has the rows.
void print_conclusion(const conclusion::Conclusion& conclusion, const std::string& last_lines,
                      const View& view);

/// Prints the verdict below the rows, unless the view has the whole conclusion. Returns the exit
/// code: 10 if there are targets and no setting meets them.
int finish_with(const conclusion::Conclusion& conclusion, const View& view);

/// Writes the page of a results folder, with the view's story. Throws Failure.
report::WrittenPage write_page(const std::string& folder, const conclusion::Conclusion& conclusion,
                               const View& view);

/// Writes the page of a results folder, unless it is too large or would replace a user's file.
/// Returns a line that names the page, or says how to get it.
std::string offer_page(const std::string& folder, const conclusion::Conclusion& conclusion,
                       const View& view);

/// Names the page, and the summary beside it.
std::string page_lines(const report::WrittenPage& page);

}  // namespace flatline::cli
