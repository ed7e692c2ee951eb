#include "cli/core/pictures.hpp"

#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <filesystem>

#include "base/words.hpp"
#include "cli/core/command.hpp"
#include "cli/core/file_options.hpp"
#include "results/store.hpp"
#include "sweep/cores.hpp"

extern char** environ;

namespace flatline::cli {
namespace {

constexpr std::string_view kScratch = ".flatline-png-";
constexpr const char* kConverter = "rsvg-convert";
constexpr const char* kNoConverter =
    "PNG and PDF need the program rsvg-convert. Install it with one of:\n"
    "  apt install librsvg2-bin\n  brew install librsvg\n  conda install -c conda-forge librsvg";

struct PictureKind {
  std::string format;  // also the end of a file's name
  std::string zoom;
  std::string group;  // of results::OwnFiles
};

// What went wrong; empty if the converter did it.
std::string convert(const std::string& from, const std::string& to, const PictureKind& kind) {
  if (kInBrowser) return kNoConverter;  // A browser starts no programs.
  const std::array<std::string, 6> words{
      kConverter, "--zoom=" + kind.zoom, "--format=" + kind.format, "--output=" + to, from, ""};
  std::array<char*, words.size()> arguments{};
  for (std::size_t i = 0; i + 1 < words.size(); ++i)
    arguments[i] = const_cast<char*>(words[i].c_str());  // which posix_spawnp does not change
  // Without a fixed date, each PDF would hold the time at which it was made.
  std::string date = "SOURCE_DATE_EPOCH=0";
  std::vector<char*> variables;
  for (char** variable = environ; *variable != nullptr; ++variable) variables.push_back(*variable);
  variables.insert(variables.end(), {date.data(), nullptr});
  pid_t child = 0;
  if (posix_spawnp(&child, kConverter, nullptr, nullptr, arguments.data(), variables.data()) != 0)
    return kNoConverter;
  std::string failed = "the converter failed on " + from;
  int status = 0;
  while (waitpid(child, &status, 0) < 0) {
    if (errno != EINTR) return failed;
  }
  return WIFEXITED(status) && WEXITSTATUS(status) == 0 ? "" : failed;
}

// A signal may have ended an earlier process during a conversion.
void remove_stale_scratch(const std::string& folder) {
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator(folder, error)) {
    const std::string name = entry.path().filename().string();
    const int writer = name.starts_with(kScratch) ? std::atoi(name.c_str() + kScratch.size()) : 0;
    if (writer > 0 && ::kill(writer, 0) != 0 && errno == ESRCH)
      std::filesystem::remove(entry.path(), error);
  }
}

std::vector<std::string> write_pictures(const std::string& folder, const results::Written& page,
                                        const PictureKind& kind, bool quiet, unsigned jobs,
                                        bool required) {
  namespace fs = std::filesystem;
  remove_stale_scratch(folder);
  std::vector<std::string> charts = page.paths;
  std::erase_if(charts, [](const std::string& path) { return !path.ends_with(".svg"); });
  std::vector<results::OwnFile> pictures(charts.size());
  std::vector<std::string> problems(charts.size());
  std::atomic<bool> lacks_converter = false;
  sweep::Cores(std::max(1U, jobs) - 1).for_each(charts.size(), [&](std::size_t i) {
    if (lacks_converter || interrupted()) return;
    const std::string &svg = charts[i], scratch = folder + "/" + std::string(kScratch) +
                                                  std::to_string(::getpid()) + "-" +
                                                  std::to_string(i);
    std::error_code error;
    problems[i] = convert(fs::absolute(svg, error).string(), scratch, kind);
    if (problems[i] == kNoConverter) lacks_converter = true;
    auto png = results::read_file(scratch);
    fs::remove(scratch, error);
    if (problems[i].empty() && !png) problems[i] = "rsvg-convert made no picture of " + svg;
    if (problems[i].empty())
      pictures[i] = {fs::path(svg).stem().string() + "." + kind.format, std::move(png).value(),
                     true, std::ranges::contains(page.set_aside, svg)};
  });
  std::erase_if(pictures, [](const results::OwnFile& one) { return one.name.empty(); });
  std::erase(problems, "");
  const auto written = results::OwnFiles(folder, kind.group).replace(pictures);
  if (interrupted()) fail(kInterrupted, "interrupted; the same command makes the missing pictures");
  if (required && !problems.empty())
    fail(kInputOutput, "the charts in " + folder + " are written as SVG, but " + problems.front());
  if (required && !written) fail(kInputOutput, written.problems());
  if (!written) return {};
  tell_of(written.value(), quiet);
  return written.value().paths;
}

}  // namespace

std::vector<std::string> write_pngs(const std::string& folder, const results::Written& page,
                                    bool quiet, unsigned jobs, bool required) {
  // Unless somebody has asked, a picture is about 1,100 pixels wide.
  return write_pictures(folder, page, {"png", required ? "2" : "1.5", "pictures"}, quiet, jobs,
                        required);
}

results::Written main_charts(const report::WrittenPage& page) {
  results::Written out = page.files;
  out.paths.clear();
  for (const std::string& path : page.charts) {
    std::error_code error;
    if (path == page.main_chart) {
      out.paths.insert(out.paths.begin(), path);
    } else if (exists(std::filesystem::path(path).replace_extension("png"), error)) {
      out.paths.push_back(path);
    }
  }
  return out;
}

std::vector<std::string> write_figure_pictures(const std::string& folder,
                                               const results::Written& figure,
                                               const std::string& format, bool quiet,
                                               bool required) {
  // A PDF keeps its size in points. A PNG gets 384 dots per inch, which is enough for print.
  const PictureKind kind{format, format == "pdf" ? "1" : "4", "figure_" + format};
  return write_pictures(folder, figure, kind, quiet, 1, required);
}

std::string picture_hint(const std::string& format) {
  if (lower_case(format) == "pdf")
    return "; for a figure to print, give the results folder to flatline figure, with --pdf";
  const std::vector<std::string> pictures = split_words("png|svg|jpg|jpeg");
  if (std::find(pictures.begin(), pictures.end(), lower_case(format)) == pictures.end()) return "";
  return "; for the charts of a results folder as SVG and PNG:" + on_a_line({"report", "--png"});
}

}  // namespace flatline::cli
