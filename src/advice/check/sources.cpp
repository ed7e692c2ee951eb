// Reads the files and walks the folders that `check` was given.

#include "check/sources.hpp"

#include <fnmatch.h>

#include <algorithm>
#include <filesystem>
#include <format>
#include <iterator>
#include <set>

#include "base/failure.hpp"
#include "base/open_input.hpp"
#include "base/printable.hpp"
#include "base/utf8.hpp"
#include "base/words.hpp"
#include "config/switches.hpp"
#include "loading/input_file.hpp"
#include "trace/text/line_reader.hpp"
#include "trace/text/rotated.hpp"

namespace flatline::study {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kMostFiles = 20'000;
constexpr std::uintmax_t kMostRead = std::uintmax_t{200} << 20;
// A larger file is skipped as data.
constexpr std::uintmax_t kLargestSearched = std::uintmax_t{64} << 20;

// Only long names count, because a name such as "timeout" stands in any large file.
bool names_a_setting(const std::string& content) {
  constexpr std::size_t kTelling = 9;
  for (const std::string& product : systems::System::names()) {
    for (const config::Wanted& setting : systems::System::find(product).value().wanted()) {
      if (setting.name.size() >= kTelling &&
          content.find(lower_case(setting.name)) != std::string::npos)
        return true;
    }
  }
  return false;
}

std::string lines_of_file(const std::string& path) {
  const UnobservedEncoding for_now;
  trace::LineReader reader = value_or_fail(trace::LineReader::open(path), kInputOutput);
  std::string content;
  while (content.size() <= config::Text::kMostBytes) {
    const std::optional<std::string_view> line = value_or_fail(reader.next(), kInvalid);
    if (!line) break;
    content.append(*line).append("\n");
  }
  return content;
}

config::Text read_config(const ConfigFile& file) {
  const std::string content = lines_of_file(file.path);
  // Most files of a folder configure nothing, and their encoding deserves no warning.
  if (first_invalid_byte(content) != std::string::npos && names_a_setting(lower_case(content)))
    TextDecoder(file.name).text_of(content);
  return value_or_fail(config::Text::read(content, file.name), kInvalid);
}

bool has_keys_of_scenario(const std::string& text) {
  return text.find("\"nodes\"") != std::string::npos && text.find("\"watch\"") != std::string::npos;
}

// Documents, data, backups and flatline's own files name settings without setting them.
bool is_passed_over(const fs::path& path) {
  static const std::vector<std::string> kEndings{
      ".md",  ".markdown", ".mdx",     ".rst",      ".adoc",      ".html",    ".htm",
      ".svg", ".css",      ".map",     ".log",      ".csv",       ".tsv",     ".lock",
      ".sum", ".ipynb",    ".tfstate", ".patch",    ".diff",      ".bak",     ".orig",
      ".rej", ".old",      ".swp",     ".dpkg-old", ".dpkg-dist", ".rpmsave", ".rpmnew"};
  const fs::path name = lower_case(path.filename().string());
  const bool is_log = trace::without_rotation(name.string()).ends_with(".log");
  if (is_log || std::ranges::contains(kEndings, name.extension().string()) ||
      name.string().ends_with('~') || name.stem() == "readme" || name.stem() == "changelog")
    return true;
  constexpr std::size_t kFront = 4096;
  const std::string front = decoded(beginning_of_file(path.string(), kFront));
  const auto has = [&](const char* key) { return front.find(key) != std::string::npos; };
  const bool is_own =
      name.extension() == ".json" && (has("\"verdict\"") || has_keys_of_scenario(front));
  return is_own || front.find('\0') != std::string::npos;
}

// Whether the glob matches the last parts of the path. Only "**" matches across a slash.
bool matches_end(std::string glob, const std::string& path) {
  if (glob.starts_with("./")) glob.erase(0, 2);
  while (glob.ends_with('/')) glob.pop_back();
  if (const std::size_t any = glob.find("**/");
      any != std::string::npos && matches_end(std::string(glob).erase(any, 3), path))
    return true;
  const int flags = glob.find("**") == std::string::npos ? FNM_PATHNAME : 0;
  for (std::size_t at = 0; at < path.size(); ++at) {
    if ((at == 0 || path[at - 1] == '/') && fnmatch(glob.c_str(), &path[at], flags) == 0)
      return true;
  }
  return false;
}

std::string name_of_folder(const ConfigFile& folder) {
  return (fs::path(folder.path) / "").lexically_normal().parent_path().filename().string();
}

class Walker {
 public:
  Walker(const Exclusion& exclusion, const std::function<void(FileGroup)>& take)
      : exclusion_(exclusion), take_(take) {}

  // `matched` is the path that the globs are held against.
  bool excludes(const fs::path& matched, const std::string& name) {
    const std::string path = matched.lexically_normal().string();
    const auto is_it = [&](const std::string& glob) { return matches_end(glob, path); };
    if (std::ranges::none_of(exclusion_.globs, is_it)) return false;
    out_.excluded.push_back(printable(name));
    return true;
  }

  // The folders above the working directory do not count.
  bool excludes_named(const std::string& name) {
    fs::path path = name;
    for (; path.is_relative() && path.has_parent_path(); path = path.parent_path()) {
      if (excludes(path, name)) return true;
    }
    return excludes(path, name);
  }

  void take(FileGroup found) {
    for (std::size_t i = 0; i < found.texts.size(); ++i) {
      const config::Text& text = found.texts[i];
      out_.files.push_back({text.file(), found.places[i], text.content()});
      out_.has_words = out_.has_words || !text.words().empty();
    }
    if (!found.texts.empty()) take_(std::move(found));
  }

  // `below` ends with a slash, or is empty. `matched` is the folder's path for excludes().
  void walk(const fs::path& folder, const std::string& below, const fs::path& matched) {
    std::error_code error;
    // A link may lead to a folder that was read before.
    if (!seen_.insert(fs::canonical(folder, error)).second) return;
    std::vector<fs::path> entries;
    for (fs::directory_iterator at(folder, error), end; !error && at != end; at.increment(error))
      entries.push_back(at->path().lexically_normal());
    if (error) return leave(folder, folder.string() + ": cannot read: " + error.message());
    std::sort(entries.begin(), entries.end());
    std::erase_if(entries, [&](const fs::path& entry) {
      return excludes(matched / entry.filename(), entry.string());
    });
    FileGroup found;
    for (const fs::path& entry : entries) {
      if (fs::is_regular_file(entry, error)) read(entry, below, found);
    }
    take(std::move(found));
    for (const fs::path& entry : entries) {
      const std::string name = entry.filename().string();
      const bool is_foreign = name.starts_with('.') || name == "node_modules" || name == "vendor";
      if (!is_foreign && fs::is_directory(entry, error))
        walk(entry, below + name + "/", matched / name);
    }
  }

  WalkedFiles walked() && { return std::move(out_); }

 private:
  void leave(const fs::path& path, const std::string& message, const std::string& content = "") {
    out_.unread.push_back({printable(path.string()), message, content});
  }

  void read(const fs::path& path, const std::string& below, FileGroup& found) {
    std::error_code error;
    const std::uintmax_t size = fs::file_size(path, error);
    if (size > kLargestSearched || is_passed_over(path)) return;
    bytes_ += size;
    if (++files_ > kMostFiles || bytes_ > kMostRead)
      fail(kInvalid, path.string() + ": the folders hold more than " + std::to_string(kMostFiles) +
                         " text files or " + std::to_string(kMostRead >> 20) +
                         " MB of them; expected only the folders with configurations");
    try {
      found.texts.push_back(read_config({path.string(), path.string()}));
      found.places.push_back(below + path.filename().string());
    } catch (const Failure& failure) {
      if (failure.code != kInvalid) return leave(path, failure.message);
      const std::string content =
          decoded(beginning_of_file(path.string(), static_cast<std::size_t>(size)));
      if (names_a_setting(lower_case(content))) leave(path, failure.message, content);
    }
  }

  const Exclusion& exclusion_;
  const std::function<void(FileGroup)>& take_;
  WalkedFiles out_;
  std::set<fs::path> seen_;
  std::size_t files_ = 0;
  std::uintmax_t bytes_ = 0;
};

}  // namespace

void doubt_switches(const std::vector<OffSwitch>& switches, WalkedFiles& walked) {
  for (const ReadFile& file : walked.files) {
    if (switches.empty() || lower_case(file.content).find("enable") == std::string::npos) continue;
    const Result<config::Text> text = config::Text::read(file.content, file.name);
    if (!text.ok()) continue;
    for (const OffSwitch& off : switches) {
      const std::vector<config::Text::Match> keys = text.value().find(off.path);
      if (keys.empty() || config::is_false(text.value(), keys.back().word)) continue;
      const std::string message = std::format(
          "{}:{}: this switches settings off, but {}:{} may switch them on; expected the merged "
          "values, or --exclude for one of the files",
          off.file, off.line, file.name, text.value().words()[keys.back().word].line);
      walked.unread.push_back({off.file, message, off.content});
    }
  }
}

std::vector<config::Text> texts_with(const WalkedFiles& walked,
                                     const std::vector<std::string>& parts) {
  std::vector<config::Text> out;
  for (const ReadFile& file : walked.files) {
    const std::string content = lower_case(file.content);
    const auto is_in_it = [&](const std::string& part) {
      return content.find(lower_case(part)) != std::string::npos;
    };
    if (std::ranges::none_of(parts, is_in_it)) continue;
    if (auto text = config::Text::read(file.content, file.name); text.ok())
      out.push_back(std::move(text).value());
  }
  return out;
}

bool is_folder(const ConfigFile& file) {
  std::error_code error;
  return fs::is_directory(file.path, error);
}

WalkedFiles walk(const std::vector<ConfigFile>& files, const Exclusion& exclusion,
                 const std::function<void(FileGroup)>& take) {
  Walker walker(exclusion, take);
  FileGroup named{{}, {}, true};
  std::vector<ConfigFile> scenarios;
  for (const ConfigFile& file : files) {
    if (is_folder(file) || walker.excludes_named(file.name)) continue;
    config::Text text = read_config(file);
    // Two signs are enough, so that a scenario with an error is known too.
    const auto has = [&](const char* path) { return !text.find(path).empty(); };
    if ((loading::is_scenario(file.path) || has_keys_of_scenario(text.content())) &&
        (has("^.watch") || has("^.detectors") || has("^.link"))) {
      scenarios.push_back(file);
      continue;
    }
    named.texts.push_back(std::move(text));
    named.places.push_back(fs::path(file.name).filename().string());
  }
  walker.take(std::move(named));
  const bool has_several = std::ranges::count_if(files, is_folder) > 1;
  for (const ConfigFile& file : files) {
    if (!is_folder(file)) continue;
    const std::string name = name_of_folder(file);
    auto root = std::ranges::find(exclusion.roots, file.path, &ConfigFile::path);
    if (root == exclusion.roots.end())
      root = std::ranges::find_if(exclusion.roots, [&](const ConfigFile& one) {
        return is_folder(one) && (!has_several || name_of_folder(one) == name);
      });
    walker.walk(file.path, has_several ? name + "/" : "",
                root != exclusion.roots.end() ? root->path : file.path);
  }
  WalkedFiles out = std::move(walker).walked();
  out.scenarios = std::move(scenarios);
  return out;
}

std::size_t most_config_bytes() {
  return config::Text::kMostBytes;
}

}  // namespace flatline::study
