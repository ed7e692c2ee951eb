#pragma once
// Rows on stdout, progress on stderr.

#include <boost/program_options.hpp>
#include <chrono>
#include <string>

#include "conclusion/table/table.hpp"
#include "conclusion/verdict/question.hpp"
#include "report/text/text.hpp"
#include "results/table.hpp"
#include "sweep/execute.hpp"

namespace flatline::cli {

/// Adds --format.
void add_format(boost::program_options::options_description& options);
/// The format asked for; throws Failure(kUsage) if there is no such format. Called before any work
/// is done.
std::string format_of(const boost::program_options::variables_map& values);

/// Adds --within and --at-most.
void add_targets(boost::program_options::options_description& options);
/// The targets that they give. Throws Failure(kUsage).
std::vector<scenario::Target> targets_of(const boost::program_options::variables_map& values);

/// Prints rows of cells.csv, some in memory at a time. If there are targets, it adds how each row
/// stands to them. The rows of a product also get the pause that they survive, except in CSV, which
/// stays the stored table. REQUIRES: the table has its `cells`.
void print_cells(conclusion::MeasuredTable table, const conclusion::Question& question,
                 const std::string& format, bool quiet);

/// A line on work that goes on: rewritten on a terminal, a new one every ten seconds elsewhere,
/// nothing if quiet.
class StatusLine {
 public:
  explicit StatusLine(bool quiet);
  StatusLine(const StatusLine&) = delete;
  StatusLine& operator=(const StatusLine&) = delete;
  ~StatusLine() { finish(); }  // an error is not printed behind it

  [[nodiscard]] bool is_on_terminal() const { return terminal_; }
  /// Whether it is time for another one; show() does nothing before.
  [[nodiscard]] bool is_due() const;
  void show(const std::string& text);
  /// Clears it.
  void finish();

 private:
  using Clock = std::chrono::steady_clock;

  bool quiet_;
  bool terminal_;
  bool shown_ = false;
  Clock::time_point last_;
};

/// When work will be over. It counts down, and corrects itself only where it was notably wrong.
class TimeLeft {
 public:
  /// "about 3 min left"; empty as long as nobody can know. `worked`: the share done in `elapsed`
  /// seconds, which may be less than `done`.
  std::string text(double elapsed, double worked, double done);

 private:
  double done_ = 0, moved_at_ = 0;
  double end_ = -1;  // in seconds since the begin
};

/// One bar for a whole command, with an estimate of the time left. It never goes back.
class ProgressMeter {
 public:
  explicit ProgressMeter(bool quiet);
  /// The next phase takes this share of the work that is left.
  void enter(double share, std::string what);
  /// This share of the work was done before the meter began.
  void skip(double share) {
    shown_ = share;
    enter(1, "");
  }
  /// `done`: the share of the phase.
  void advance(double done);
  /// A step of a search, whose length nobody knows. Each simulation then takes a part of what is
  /// left.
  void begin(const std::string& what);
  void operator()(const sweep::Progress& progress);
  void finish() { line_.finish(); }

 private:
  using Clock = std::chrono::steady_clock;
  bool quiet_;
  StatusLine line_;
  Clock::time_point begin_;
  TimeLeft left_;
  bool is_step_ = false;  // of a search
  std::string what_;
  double shown_ = 0;
  double before_ = 0, span_ = 1;  // the part of the bar that the phase has
  double of_phase_ = 0;
  double done_at_begin_ = -1;  // what a resumed run did not have to do again
};

}  // namespace flatline::cli
