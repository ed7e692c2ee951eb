#include "loading/input_file.hpp"

#include <unistd.h>

#include <cctype>
#include <cerrno>
#include <climits>
#include <cstdint>
#include <cstdio>
#include <filesystem>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

#include "base/failure.hpp"
#include "base/open_input.hpp"
#include "base/text.hpp"
#include "base/utf8.hpp"
#include "loading/shipped.hpp"
#include "results/sha256.hpp"
#include "scenario/not_json.hpp"

namespace flatline::loading {
namespace {

[[noreturn]] void fail_with_errno(const std::string& path, const std::string& what) {
  fail(kInputOutput, path + ": " + what + ": " + std::generic_category().message(errno));
}

// "/dev/stdin" is 0, "/dev/fd/63" is 63; -1 for other paths.
int descriptor_of(const std::string& path) {
  constexpr std::string_view kFolder = "/dev/fd/";
  if (path == kStdinPath) return STDIN_FILENO;
  if (!path.starts_with(kFolder)) return -1;
  const auto number = parse_count(std::string_view(path).substr(kFolder.size()));
  return number.ok() && number.value() <= INT_MAX ? static_cast<int>(number.value()) : -1;
}

// Hands `keep` what a pipe gives, piece by piece.
template <typename Keep>
void drain(const std::string& path, const std::string& what, std::size_t most_bytes, Keep keep) {
  const int pipe = open_input(path);
  if (pipe < 0) fail_with_errno(path, "cannot open");
  std::vector<char> piece(1 << 16);
  ssize_t size = 0;
  std::size_t all = 0;
  while ((size = read(pipe, piece.data(), piece.size())) > 0) {
    all += static_cast<std::size_t>(size);
    if (all > most_bytes)
      fail(kInvalid, path + ": gives more than " + std::to_string(most_bytes >> 20) +
                         " MB; expected " + what + ", which is smaller");
    keep(std::string_view(piece.data(), static_cast<std::size_t>(size)));
  }
  if (size < 0) fail_with_errno(path, "cannot read");
  close(pipe);
}

// Copies what a pipe gives into a file without a name. Where the pipe was named by its descriptor,
// the file takes its place, so that messages still name what the user knows. A system without /tmp
// or /dev/fd has no such file, so the data stay in memory there.
std::string copied(const std::string& path, const std::string& what, std::size_t most_bytes) {
  std::error_code error;
  // It stays open to the end of the program.
  std::FILE* const copy = std::filesystem::exists("/dev/fd/", error) ? std::tmpfile() : nullptr;
  if (copy == nullptr) {
    std::string bytes;
    drain(path, what, most_bytes, [&](std::string_view piece) { bytes += piece; });
    keep_in_memory(path, std::move(bytes));
    return path;
  }
  drain(path, what, most_bytes, [&](std::string_view piece) {
    if (std::fwrite(piece.data(), 1, piece.size(), copy) != piece.size())
      fail_with_errno(path, "cannot save the data from the pipe");
  });
  if (std::fflush(copy) != 0) fail_with_errno(path, "cannot save the data from the pipe");
  const int place = descriptor_of(path);
  if (place >= 0 && dup2(fileno(copy), place) == place) return path;
  return "/dev/fd/" + std::to_string(fileno(copy));
}

}  // namespace

bool is_scenario(const std::string& path) {
  const std::string text = decoded(beginning_of_file(path, 1 << 16));
  const std::size_t begin = text.find_first_not_of(" \t\r\n");
  if (begin == std::string::npos) return false;
  // The reader refuses a scenario in YAML or in a Markdown fence, and says why.
  if (text[begin] != '{' && text[begin] != '/' &&
      (scenario::fence_line(text) == 0 || text.find("\"watch\"") == std::string::npos))
    return ("\n" + text).find("\nnodes:") != std::string::npos &&
           ("\n" + text).find("\nwatch:") != std::string::npos;
  // Kubernetes has nodes too, and a job of Prometheus may be called so.
  if (text.find("\"apiVersion\"") != std::string::npos ||
      text.find("\"resultType\"") != std::string::npos)
    return false;
  return text.find("\"nodes\"") != std::string::npos ||
         text.find("\"detectors\"") != std::string::npos ||
         text.find("\"replay\"") != std::string::npos;
}

bool is_empty_file(const std::string& path) {
  if (is_in_memory(path)) return beginning_of_file(path, 1).empty();
  std::error_code error;
  return std::filesystem::is_regular_file(path, error) &&
         std::filesystem::file_size(path, error) == 0 && !error;
}

std::string readable_path(const std::string& given, const std::string& what) {
  // A pipe may carry a long log. A device that gives this much, such as /dev/zero, never ends.
  constexpr std::size_t kMostOfDevice = std::size_t{64} << 20;
  std::error_code error;
  const bool is_device =
      std::filesystem::is_character_file(given == "-" ? kStdinPath : given, error);
  return readable_path(given, what, is_device ? kMostOfDevice : SIZE_MAX);
}

// A file that cannot be had is no invalid trace: it has its own exit code.
std::string readable_path(const std::string& given, const std::string& what,
                          std::size_t most_bytes) {
  const std::string path = given == "-" ? kStdinPath : found_file(given);
  if (is_in_memory(path)) return path;
  std::error_code error;
  if (std::filesystem::is_directory(path, error))
    fail(kInputOutput, path + ": this is a folder; expected " + what);
  if ((path == kStdinPath || std::filesystem::exists(path, error)) && !is_plain_file(path))
    return copied(path, what, most_bytes);
  const int file = open_input(path);
  if (file < 0) fail_with_errno(path, "cannot open");
  close(file);
  return path;
}

std::string file_sha256(const std::string& path) {
  results::Sha256 hash;
  const int file = open_input(path);
  if (file < 0) return hash.hex();
  std::string piece(1 << 20, '\0');
  for (ssize_t size = 0; (size = read(file, piece.data(), piece.size())) != 0;) {
    if (size < 0 && errno != EINTR) break;
    if (size > 0) hash.update(std::string_view(piece).substr(0, static_cast<std::size_t>(size)));
  }
  close(file);
  return hash.hex();
}

std::string slug(const std::string& name) {
  std::string out;
  for (const char c : name) {
    const auto u = static_cast<unsigned char>(c);
    if (std::isalnum(u) != 0) {
      out += static_cast<char>(std::tolower(u));
    } else if (!out.empty() && out.back() != '-') {
      out += '-';
    }
  }
  while (!out.empty() && out.back() == '-') out.pop_back();
  return out.empty() ? "run" : out;
}

}  // namespace flatline::loading
