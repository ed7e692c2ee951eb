#include "check/sources.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <set>

#include "flatline/base/holds.hpp"
#include "flatline/base/printable.hpp"
#include "flatline/base/words.hpp"
#include "flatline/study/failure.hpp"
#include "flatline/trace/line_reader.hpp"
#include "flatline/trace/rotated.hpp"

namespace flatline::study {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kMostFiles = 20'000;
constexpr std::uintmax_t kMostRead = std::uintmax_t{200} << 20;
// A larger file is skipped as data.
constexpr std::uintmax_t kLargestSearched = std::uintmax_t{64} << 20;

config::Text read_config(const ConfigFile& file) {
  trace::LineReader reader = value_or_fail(trace::LineReader::open(file.path), kInputOutput);
  std::string content;
  while (content.size() <= config::Text::kMostBytes) {
    const std::optional<std::string_view> line = value_or_fail(reader.next(), kInvalid);
    if (!line) break;
    content.append(*line).append("\n");
  }
  return value_or_fail(config::Text::read(content, file.name), kInvalid);
}

std::string beginning_of(const fs::path& path, std::size_t bytes) {
  std::string text(bytes, '\0');
  std::ifstream file(path, std::ios::binary);
  file.read(text.data(), static_cast<std::streamsize>(bytes));
  text.resize(static_cast<std::size_t>(file.gcount()));
  return text;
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
  if (is_log || holds(kEndings, name.extension().string()) || name.string().ends_with('~') ||
      name.stem() == "readme" || name.stem() == "changelog")
    return true;
  constexpr std::size_t kFront = 4096;
  const std::string front = beginning_of(path, kFront);
  const auto has = [&](const char* key) { return front.find(key) != std::string::npos; };
  const bool is_utf16 = front.starts_with("\xff\xfe") || front.starts_with("\xfe\xff");
  const bool is_own =
      name.extension() == ".json" && (has("\"verdict\"") || (has("\"nodes\"") && has("\"watch\"")));
  return is_own || (!is_utf16 && front.find('\0') != std::string::npos);
}

// Only long names count, because a name such as "timeout" stands in any large file.
bool names_a_setting(const fs::path& path, std::uintmax_t size) {
  constexpr std::size_t kTelling = 9;
  const std::string content = lower_case(beginning_of(path, static_cast<std::size_t>(size)));
  for (const std::string& product : systems::System::names()) {
    for (const config::Wanted& setting : systems::System::find(product).value().wanted()) {
      if (setting.name.size() >= kTelling &&
          content.find(lower_case(setting.name)) != std::string::npos)
        return true;
    }
  }
  return false;
}

class Walker {
 public:
  explicit Walker(const std::function<void(FileGroup)>& take) : take_(take) {}

  void take(FileGroup found) {
    for (const config::Text& text : found.texts) {
      out_.names.push_back(text.file());
      out_.has_words = out_.has_words || !text.words().empty();
    }
    out_.places.insert(out_.places.end(), found.places.begin(), found.places.end());
    if (!found.texts.empty()) take_(std::move(found));
  }

  // `below` ends with a slash, or is empty.
  void walk(const fs::path& folder, const std::string& below) {
    std::error_code error;
    // A link may lead to a folder that was read before.
    if (!seen_.insert(fs::canonical(folder, error)).second) return;
    std::vector<fs::path> entries;
    for (fs::directory_iterator at(folder, error), end; !error && at != end; at.increment(error))
      entries.push_back(at->path().lexically_normal());
    if (error) return leave(folder, folder.string() + ": cannot read: " + error.message());
    std::sort(entries.begin(), entries.end());
    FileGroup found;
    for (const fs::path& entry : entries) {
      if (fs::is_regular_file(entry, error)) read(entry, below, found);
    }
    take(std::move(found));
    for (const fs::path& entry : entries) {
      const std::string name = entry.filename().string();
      const bool is_foreign = name.starts_with('.') || name == "node_modules" || name == "vendor";
      if (!is_foreign && fs::is_directory(entry, error)) walk(entry, below + name + "/");
    }
  }

  WalkedFiles walked() && { return std::move(out_); }

 private:
  void leave(const fs::path& path, const std::string& message) {
    out_.unread.push_back({printable(path.string()), message});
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
      if (failure.code != kInvalid || names_a_setting(path, size)) leave(path, failure.message);
    }
  }

  const std::function<void(FileGroup)>& take_;
  WalkedFiles out_;
  std::set<fs::path> seen_;
  std::size_t files_ = 0;
  std::uintmax_t bytes_ = 0;
};

}  // namespace

bool is_folder(const ConfigFile& file) {
  std::error_code error;
  return fs::is_directory(file.path, error);
}

WalkedFiles walk(const std::vector<ConfigFile>& files, const std::function<void(FileGroup)>& take) {
  FileGroup named{{}, {}, true};
  for (const ConfigFile& file : files) {
    if (is_folder(file)) continue;
    named.texts.push_back(read_config(file));
    named.places.push_back(fs::path(file.name).filename().string());
  }
  Walker walker(take);
  walker.take(std::move(named));
  const bool has_several = std::ranges::count_if(files, is_folder) > 1;
  for (const ConfigFile& file : files) {
    const fs::path name = (fs::path(file.path) / "").lexically_normal().parent_path().filename();
    if (is_folder(file)) walker.walk(file.path, has_several ? name.string() + "/" : "");
  }
  return std::move(walker).walked();
}

std::size_t most_config_bytes() {
  return config::Text::kMostBytes;
}

}  // namespace flatline::study
