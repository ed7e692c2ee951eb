// Implements --program: registers the user's commands as detectors, and warns if one is slow.
#include "cli/core/programs.hpp"

#include <chrono>
#include <cmath>
#include <map>
#include <mutex>

#include "base/text.hpp"
#include "base/units.hpp"
#include "cli/core/command.hpp"
#include "cli/core/estimate.hpp"
#include "cli/core/program_process.hpp"
#include "cli/core/terminal.hpp"
#include "results/sha256.hpp"
#include "sim/external/programs.hpp"

namespace flatline::cli {

namespace po = boost::program_options;

namespace {

constexpr const char* kProgramOption = "program";
constexpr const char* kPatienceOption = "program-timeout";

struct NamedProgram {
  results::ProgramRecord record;
  results::Sha256 answers = {};
  bool has_reported_pace = false;
};

struct ProgramState {
  std::map<std::string, NamedProgram> named;  // by label
  Duration patience = seconds(30);
  bool is_quiet = false, is_recording = true;
  double heartbeats = 0;

  std::mutex mutex;  // guards what follows, and has_reported_pace
  std::string failure;
  double seconds_taken = 0;
};

ProgramState& program_state() {
  static ProgramState state;
  return state;
}

// Finds what a heartbeat takes in one process. The start of the process is not taken for pace,
// because it may take far longer than a small sample does.
class Pace {
 public:
  Pace(NamedProgram& program, const sim::Dialogue& dialogue)
      : program_(program), dialogue_(dialogue) {}

  [[nodiscard]] double elapsed_s() const {
    return std::chrono::duration<double>(std::chrono::steady_clock::now() - begun_).count();
  }

  /// Further answers are about to be read.
  void note_answers() {
    if (answered_at_first_ == 0) {
      first_s_ = last_s_;
      answered_at_first_ = dialogue_.answered();
    } else if (last_s_ - first_s_ >= 1 && dialogue_.answered() > answered_at_first_) {
      const auto since = static_cast<double>(dialogue_.answered() - answered_at_first_);
      report_pace((last_s_ - first_s_) / since + (is_sample() ? 0 : first_s_ / beats()));
    }
    last_s_ = elapsed_s();
  }

  void finish() {
    if (!is_sample() && program_state().heartbeats > 0) report_pace(elapsed_s() / beats());
  }

 private:
  [[nodiscard]] static bool is_sample() {
    return program_state().is_recording && program_state().heartbeats > 0;
  }
  [[nodiscard]] double beats() const { return static_cast<double>(dialogue_.beats()); }

  void report_pace(double each_s) {
    constexpr double kWorthTellingS = 10;
    ProgramState& state = program_state();
    const auto real = static_cast<double>(dialogue_.real_beats());
    const double all = state.heartbeats > 0 ? state.heartbeats : real;
    const double all_s = each_s * all * (is_sample() ? 1 : beats() / real);
    const std::lock_guard lock(state.mutex);
    if (state.is_quiet || all_s < kWorthTellingS || std::exchange(program_.has_reported_pace, true))
      return;
    const double rounded_s = all_s < 100 ? all_s : 60 * in_digits(std::round(all_s / 60), 2);
    print_remark("The program " + program_.record.label + " will take " +
                 time_on_one_core(rounded_s) + ", for " + readable_count(all) + " heartbeats.");
  }

  NamedProgram& program_;
  const sim::Dialogue& dialogue_;
  std::chrono::steady_clock::time_point begun_ = std::chrono::steady_clock::now();
  double first_s_ = 0, last_s_ = 0;  // when the first and the latest bytes came
  std::int64_t answered_at_first_ = 0;
};

// The first failure ends the processes of all threads, and all report it.
bool ask_process(NamedProgram& program, sim::Dialogue& dialogue) {
  ProgramState& state = program_state();
  Pace pace(program, dialogue);
  const auto on_answers = [&](std::string_view bytes) {
    if (state.is_recording) program.answers.update(bytes);
    if (!bytes.empty()) pace.note_answers();
    return !interrupted() && !has_program_failed();
  };
  bool is_done = false;
  std::string failure;
  try {
    is_done = run_dialogue(program.record.command, dialogue, state.patience, on_answers);
  } catch (const ProgramFailed& failed) {
    failure = "the program " + program.record.label + " failed: " + failed.what();
  }
  if (is_done) pace.finish();
  if (state.is_recording) program.record.heartbeats += dialogue.beats();
  const std::lock_guard lock(state.mutex);
  state.seconds_taken += pace.elapsed_s();
  if (state.failure.empty()) state.failure = failure;
  if (!state.failure.empty()) fail(kFailed, state.failure);
  return is_done;
}

// The name becomes a label, and the first part of the keys of --set and --axis.
results::ProgramRecord program_of(const std::string& text) {
  const std::size_t equals = text.find('=');
  const std::string label = text.substr(0, equals);
  const bool is_name = equals != std::string::npos && !label.empty() &&
                       label.find_first_of("\"',/") == std::string::npos &&
                       label.find(" -") == std::string::npos;
  if (!is_name || text.find_first_not_of(' ', equals + 1) == std::string::npos)
    fail(kUsage, "--program \"" + text +
                     "\" is not NAME=COMMAND; expected a name without quotes, commas and slashes, "
                     "as in --program 'mine=python3 mine.py'");
  return {label, text.substr(equals + 1)};
}

}  // namespace

void add_program_options(po::options_description& options) {
  options.add_options()(
      kProgramOption, takes_many("NAME=COMMAND"),
      "a detector of your own in any language (docs/guide/own-detector.md); sh runs the command; "
      "--axis NAME.setting=1,2,4 gives its settings; repeatable")(
      kPatienceOption, takes("TIME"),
      "how long such a program may neither read nor answer (default: 30s)");
}

std::vector<std::string> program_arguments(const po::variables_map& values) {
  std::vector<std::string> arguments;
  for (const std::string& text : texts_of(values, kProgramOption))
    arguments.insert(arguments.end(), {"--program", text});
  if (values.contains(kPatienceOption))
    arguments.insert(arguments.end(), {"--program-timeout", option_or(values, kPatienceOption)});
  return arguments;
}

void load_programs(const po::variables_map& values) {
  if (!values.contains(kProgramOption)) {
    if (values.contains(kPatienceOption)) fail(kUsage, "--program-timeout needs --program");
    return;
  }
  if (kInBrowser) fail(kUsage, "--program: a browser starts no programs");
  ProgramState& state = program_state();
  state.is_quiet = values.contains("quiet") || values.contains("dry-run");
  if (values.contains(kPatienceOption)) {
    const std::string text = option_or(values, kPatienceOption);
    const auto patience = parse_duration(text);
    if (!patience || patience.value().ns == 0)
      fail(kUsage, "--program-timeout " + text + " is no time above 0; expected one such as 2m");
    state.patience = patience.value();
  }
  for (const std::string& text : texts_of(values, kProgramOption)) {
    const results::ProgramRecord record = program_of(text);
    const auto [entry, is_new] = state.named.try_emplace(record.label, NamedProgram{record});
    if (!is_new)
      fail(kUsage,
           "--program: the name \"" + record.label + "\" is given twice; expected one for each");
    NamedProgram* const program = &entry->second;
    sim::name_program(detect::program_named(record.label), [program](sim::Dialogue& dialogue) {
      return ask_process(*program, dialogue);
    });
  }
  for (const std::string& axis : texts_of(values, "axis")) {
    const std::size_t dot = axis.find(".window=");
    if (dot != std::string::npos && is_named_program(axis.substr(0, dot)))
      fail(kUsage, "--axis " + axis +
                       ": a program does not get its window, so all values would give "
                       "the same rows; expected --set, or an axis of its setting");
  }
}

bool is_named_program(const std::string& label) {
  return program_state().named.contains(label);
}

void expect_heartbeats(double heartbeats) {
  program_state().heartbeats = heartbeats;
}

std::vector<results::ProgramRecord> recorded_answers() {
  program_state().is_recording = false;
  std::vector<results::ProgramRecord> records;
  for (const auto& [label, program] : program_state().named) {
    records.push_back(program.record);
    records.back().answers_sha256 = program.answers.hex();
  }
  return records;
}

bool has_program_failed() {
  const std::lock_guard lock(program_state().mutex);
  return !program_state().failure.empty();
}

double seconds_in_programs() {
  const std::lock_guard lock(program_state().mutex);
  return program_state().seconds_taken;
}

}  // namespace flatline::cli
