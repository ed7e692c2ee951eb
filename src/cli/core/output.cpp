#include "cli/core/output.hpp"

#include <cmath>
#include <iostream>
#include <utility>

#include "base/layout.hpp"
#include "base/printable.hpp"
#include "base/text.hpp"
#include "cli/core/activity.hpp"
#include "cli/core/command.hpp"
#include "cli/core/terminal.hpp"
#include "conclusion/grid/grid.hpp"
#include "conclusion/verdict/judge.hpp"
#include "loading/add_ons.hpp"
#include "report/text/fitted_rows.hpp"
#include "report/text/traffic_words.hpp"
#include "results/store.hpp"

namespace flatline::cli {

namespace po = boost::program_options;

namespace {

constexpr double kShareOfFirstStep = 0.4, kShareOfStep = 0.15;
constexpr std::chrono::milliseconds kRewriteEvery(100);
// A recorder calls about once a second; half of that is tolerance.
constexpr std::chrono::milliseconds kLineEvery(9500);
constexpr const char* kFormats = "table|json|ndjson|csv|markdown";

// It takes what the longest text beside it leaves, so that it keeps its length.
std::string bar_of(double done) {
  constexpr std::size_t kBeside = 54, kShortest = 10, kLongest = 30;
  const std::size_t width = terminal_width(Stream::err);
  if (width < kBeside + kShortest) return {};
  const std::size_t length = std::min(width - kBeside, kLongest);
  const auto filled = static_cast<std::size_t>(done * static_cast<double>(length));
  return "[" + std::string(filled, '#') + std::string(length - filled, '.') + "] ";
}

// Gives what a table for people knows of the scenario.
conclusion::Facts print_lots(const conclusion::MeasuredTable& input, const std::string& format) {
  using results::Table;
  const auto each = [&](const std::function<std::string(const Table&)>& text) {
    return input.cells([&](const Table& lot) {
      print_as(format, text(lot));
      return Result<std::monostate>(std::monostate{});
    });
  };
  Result<std::monostate> done = std::monostate{};
  if (format == "csv") {
    bool headed = false;
    done = each([&](const Table& lot) {
      const std::string text = results::write_csv(lot);
      return std::exchange(headed, true) ? text.substr(results::write_csv({lot.columns, {}}).size())
                                         : text;
    });
  } else if (format == "ndjson") {
    done = each(results::to_ndjson);
  } else if (format == "json") {
    results::JsonArray array;
    done = each([&](const Table& lot) { return array.add(lot); });
    if (done.ok()) std::cout << array.end();
  } else {
    const bool is_markdown = format == "markdown";
    const auto print = [&](std::string_view text) { print_as(format, text); };
    if (!is_markdown && is_terminal(Stream::out))
      return value_or_fail(report::print_fitted_rows(input, print, terminal_width()), kInputOutput);
    const auto style = is_markdown ? report::TableStyle::markdown : report::TableStyle::plain;
    return value_or_fail(report::print_rows_of(input, print, style), kInputOutput);
  }
  value_or_fail(std::move(done), kInputOutput);
  return {};
}

}  // namespace

void add_format(po::options_description& options) {
  options.add_options()("format", takes(kFormats)->default_value("table"), "output format");
}

std::string format_of(const po::variables_map& values) {
  return word_of(values, "format", kFormats);
}

void add_targets(po::options_description& options) {
  options.add_options()("within", takes_many("TIME"),
                        "time within which 99 % of crashes must be detected, or have a new "
                        "leader: 30s; p50:10s for another percentile; \"30s of first\" for another "
                        "state; repeatable")(
      "at-most", takes_many("RATE"),
      "false alarms allowed per node: 1/month, 3/90d; for all nodes together: \"20/week per "
      "cluster\"");
}

std::vector<scenario::Target> targets_of(const po::variables_map& values) {
  return conclusion::given_targets(texts_of(values, "within"), texts_of(values, "at-most"));
}

void print_cells(conclusion::MeasuredTable table, const conclusion::Question& question,
                 const std::string& format, bool quiet) {
  if (format == "csv" && question.targets.empty() && !table.folder.empty()) {
    const auto print = [](std::string_view piece) { print_as("csv", piece); };
    value_or_fail(results::read_pieces(table.folder + "/" + table.source.rows_file, print),
                  kInputOutput);
    return;
  }
  const auto survival = format == "csv" || table.folder.empty()
                            ? std::nullopt
                            : loading::add_on::survival_in(table.folder);
  const results::TableLots rows = table.cells;
  bool has_pairs = false;
  const results::TableLots looked_at = [&](const results::UseLot& use) {
    return rows([&](const results::Table& lot) {
      has_pairs = has_pairs || report::has_pairs_and_nodes(lot);
      return use(lot);
    });
  };
  const results::TableLots judged =
      question.targets.empty() ? looked_at : conclusion::with_verdicts(looked_at, for_table(question, table));
  table.cells = survival ? survival->beside(judged) : judged;
  const conclusion::Facts facts = print_lots(table, format);
  if (!quiet && (facts.has_tcp || facts.has_udp))
    print_remark(report::transport_sentence(facts.has_tcp, facts.has_udp));
  if (!quiet && facts.sample_nodes)
    print_remark("Of each group of alike nodes, at most " + std::to_string(*facts.sample_nodes) +
                 " were simulated. \"seen\" counts only these.");
  if (survival && !quiet && !survival->left_out.empty())
    print_remark(survival->left_out);
  if (has_pairs && format == "table" && !quiet) print_remark(std::string(report::kPairsAndNodes));
}

StatusLine::StatusLine(bool quiet)
    : quiet_(quiet), terminal_(takes_escape_codes()), last_(Clock::now()) {}

bool StatusLine::is_due() const {
  return !quiet_ && Clock::now() - last_ >= (terminal_ ? kRewriteEvery : kLineEvery);
}

void StatusLine::show(const std::string& text) {
  if (!is_due()) return;
  last_ = Clock::now();
  if (terminal_) {
    // A line that reaches the last column would wrap, and could not be rewritten.
    std::cerr << "\r\033[K" << layout::shortened(printable(text), terminal_width(Stream::err) - 1)
              << std::flush;
    shown_ = true;
  } else {
    print_remark(text);
  }
}

void StatusLine::finish() {
  if (shown_) std::cerr << "\r\033[K" << std::flush;
  shown_ = false;
}

ProgressMeter::ProgressMeter(bool quiet) : quiet_(quiet), line_(quiet), begin_(Clock::now()) {}

std::string TimeLeft::text(double elapsed, double worked, double done) {
  constexpr double kTooEarly = 0.05, kFirstSeconds = 2;
  constexpr double kLong = 60;      // then less of it tells enough
  constexpr double kNotable = 0.3;  // of what is left
  const double enough = elapsed < kLong ? kTooEarly : kTooEarly / 10;
  if (worked < enough || elapsed < kFirstSeconds) return "";
  // An estimate stands still while it looks for rare ways to a false alarm.
  if (done > std::exchange(done_, done)) moved_at_ = elapsed;
  if (elapsed - moved_at_ > kFirstSeconds + kNotable * moved_at_) return "time left unknown";
  const double end = elapsed + elapsed * (1 - done) / worked;
  const double told = std::max(end_ - elapsed, kFirstSeconds);
  if (end_ < 0 || std::fabs(end - end_) > kNotable * told) end_ = end;
  const double left = end_ - elapsed;
  constexpr double kMinute = 60, kHour = 3600;
  const auto about = [&](double step, double unit, const char* name) {
    return "about " + format_number(std::ceil(left / step) * step / unit, 3) + " " + name + " left";
  };
  if (left <= 5) return "a few seconds left";
  if (left <= 50) return about(10, 1, "s");
  return left <= 90 * kMinute ? about(kMinute, kMinute, "min") : about(kHour / 2, kHour, "hours");
}

void ProgressMeter::enter(double share, std::string what) {
  before_ = shown_;
  span_ = share * (1 - shown_);
  of_phase_ = 0;
  what_ = std::move(what);
}

void ProgressMeter::begin(const std::string& what) {
  if (!quiet_ && !what.empty() && !line_.is_on_terminal()) print_remark(what);
  enter(is_step_ ? kShareOfStep : kShareOfFirstStep, what);
  is_step_ = true;
}

void ProgressMeter::operator()(const sweep::Progress& progress) {
  const std::string worlds = std::to_string(progress.worlds_done) + " of " +
                             std::to_string(progress.worlds) + " simulations";
  if (done_at_begin_ < 0 && progress.resumed && !quiet_)
    print_remark("resuming: " + worlds + " are done");
  if (progress.done < of_phase_ / 2) enter(kShareOfStep, what_);  // A further simulation has begun.
  if (progress.worlds > 1 && !is_step_) what_ = worlds + " done";
  advance(progress.done);
}

void ProgressMeter::advance(double done) {
  of_phase_ = done;
  shown_ = std::max(shown_, before_ + span_ * done);
  if (done_at_begin_ < 0) done_at_begin_ = shown_;
  if (quiet_) note_activity("the simulation is done", shown_);  // another command may run it
  if (!line_.is_due()) return;
  const std::chrono::duration<double> elapsed = Clock::now() - begin_;
  const std::string left =
      is_step_ ? "" : left_.text(elapsed.count(), shown_ - done_at_begin_, shown_);
  line_.show((line_.is_on_terminal() ? bar_of(shown_) : "") +
             std::to_string(static_cast<int>(shown_ * 100)) + " %" +
             (what_.empty() ? "" : ", " + what_) + (left.empty() ? "" : ", " + left));
}

}  // namespace flatline::cli
