// flatline verify: makes stored results again, and compares.

#include "paper/verify.hpp"

#include <algorithm>
#include <filesystem>
#include <iostream>

#include "base/shell.hpp"
#include "cli/core/command.hpp"
#include "cli/core/deliver.hpp"
#include "cli/core/folder.hpp"
#include "cli/core/output.hpp"
#include "cli/core/plugins.hpp"
#include "cli/core/programs.hpp"
#include "cli/core/terminal.hpp"

namespace flatline::cli {

namespace po = boost::program_options;

namespace {

// Discards all output to stdout during its lifetime.
class MutedOutput : private std::streambuf {
 public:
  MutedOutput() : before_(std::cout.rdbuf(this)) {}
  MutedOutput(const MutedOutput&) = delete;
  MutedOutput& operator=(const MutedOutput&) = delete;
  ~MutedOutput() override { std::cout.rdbuf(before_); }

 private:
  int_type overflow(int_type c) override { return traits_type::not_eof(c); }
  std::streamsize xsputn(const char*, std::streamsize count) override { return count; }

  std::streambuf* before_;
};

std::string archive_folder(const std::string& archive) {
  namespace fs = std::filesystem;
  std::error_code error;
  const bool is_manifest = fs::path(archive).filename() == "manifest.json";
  const fs::path folder = is_manifest ? fs::path(archive).parent_path() : fs::path(archive);
  if (fs::exists(folder / "manifest.json", error)) return folder.empty() ? "." : folder.string();
  fail(kInputOutput, archive +
                         ": there is no manifest.json; expected the folder of a finished "
                         "run, sweep or replay");
}

// A program is code, so only the user may name its command.
void require_programs_of(const std::string& folder, const std::vector<std::string>& given) {
  const std::vector<results::ProgramRecord> programs = results::programs_in(folder);
  for (const results::ProgramRecord& program : programs) {
    const auto names_it = [&](const std::string& text) {
      return text.starts_with(program.label + "=");
    };
    if (std::none_of(given.begin(), given.end(), names_it))
      fail(kUsage, folder + " was made with the program " + program.label +
                       ", and a results folder starts none; expected, if you trust it, --program " +
                       for_shell(program.label + "=" + program.command));
  }
  if (given.size() > programs.size())
    fail(kUsage, "--program: " + folder + " was made with " +
                     (programs.empty() ? "no program" : "fewer programs") +
                     "; expected only its own");
}

int verify_command(const Command& command, const Arguments& arguments) {
  po::options_description options("Options");
  options.add_options()("jobs,j", takes("N"), "threads (default: all cores)");
  add_plugin_option(options);
  add_program_options(options);
  add_format(options);
  options.add_options()("quiet,q", "no messages");
  po::variables_map values;
  if (!parse(command, arguments, options, {"folder"}, values)) return kOk;
  Delivery delivery;
  delivery.format = format_of(values);
  delivery.quiet = values.contains("quiet");
  study::VerifyRequest request;
  request.folder = archive_folder(required(values, "folder", command));
  for (const LoadedPlugin& plugin : load_plugins(values))
    request.plugins[plugin.info->name] = plugin.sha256;
  require_programs_of(request.folder, texts_of(values, "program"));
  request.repeat = [&](const std::string& out, bool with_axes, bool with_detection) {
    if (!delivery.quiet) print_remark("making " + request.folder + " again");
    const std::string scenario =
        std::filesystem::absolute(request.folder + "/scenario.json").string();
    Arguments again{scenario, "--out", out, "--quiet", "--format", "csv"};
    if (values.contains("jobs")) again.push_back("--jobs=" + option_or(values, "jobs"));
    if (!with_detection) again.push_back(std::string("--") + kNoDetection);
    for (const std::string& word : program_arguments(values)) again.push_back(word);
    const Command& how = with_axes ? commands::sweep : commands::run;
    const MutedOutput muted;
    how.run(how, again);
  };
  const study::Verified verified = study::verify(request);
  deliver(verified.answer, delivery);
  if (verified.outcome == study::Repeated::cannot_tell) return kCannotTell;
  return verified.outcome == study::Repeated::same ? kOk : kTargetsNotMet;
}

}  // namespace

const Command commands::verify{
    "verify", "make the results in a folder again, and check that they have the same bytes",
    "verify FOLDER [options]",
    "  flatline verify results/paper                   exit code 0: the same; 10: not; 12: "
    "unknown\n"
    "  flatline verify results/mine --plugin ./libmine.so --jobs 2\n"
    "  flatline verify results/mine --program 'mine=python3 mine.py'\n",
    verify_command};

}  // namespace flatline::cli
