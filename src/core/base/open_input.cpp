// Opens an input by its path, whether the file lies on disk, in memory or inside the program.
#include "base/open_input.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <filesystem>
#include <map>
#include <mutex>
#include <optional>
#include <system_error>
#include <utility>

#include "base/built_in.hpp"
#include "base/platform.hpp"

namespace flatline {
namespace {

struct KeptFiles {
  std::mutex mutex;
  std::multimap<std::string, std::string> bytes;  // Nothing is replaced, so views stay valid.
};

KeptFiles& kept_files() {
  static KeptFiles files;
  return files;
}

std::optional<std::string_view> bytes_in_memory(const std::string& path) {
  if (path.starts_with(kBuiltIn)) {
    const std::string name =
        std::filesystem::path(path.substr(kBuiltIn.size())).lexically_normal().string();
    for (const BuiltInFile& file : built_in_table()) {
      if (file.name == name) return file.bytes;
    }
  }
  KeptFiles& kept = kept_files();
  const std::scoped_lock lock(kept.mutex);
  const auto [first, end] = kept.bytes.equal_range(path);
  if (first == end) return std::nullopt;
  return std::prev(end)->second;
}

// Each reader gets a copy with a position of its own.
int descriptor_with(std::string_view bytes) {
  const int file = platform::anonymous_file();
  for (std::size_t done = 0; file >= 0 && done < bytes.size();) {
    const ssize_t count =
        pwrite(file, bytes.data() + done, bytes.size() - done, static_cast<off_t>(done));
    if (count >= 0) {
      done += static_cast<std::size_t>(count);
    } else if (const int error = errno; error != EINTR) {
      close(file);
      errno = error;
      return -1;
    }
  }
  return file;
}

}  // namespace

std::vector<std::string> built_in_files() {
  std::vector<std::string> paths;
  for (const BuiltInFile& file : built_in_table())
    paths.push_back(std::string(kBuiltIn).append(file.name));
  return paths;
}

void keep_in_memory(const std::string& path, std::string bytes) {
  KeptFiles& kept = kept_files();
  const std::scoped_lock lock(kept.mutex);
  kept.bytes.emplace(path, std::move(bytes));
}

bool is_in_memory(const std::string& path) {
  return bytes_in_memory(path).has_value();
}

bool is_plain_file(const std::string& path) {
  std::error_code error;
  return is_in_memory(path) || std::filesystem::is_regular_file(path, error);
}

int open_input(const std::string& path) {
  if (const auto bytes = bytes_in_memory(path)) return descriptor_with(*bytes);
  const int file = open(path.c_str(), O_RDONLY | O_CLOEXEC);
  return file < 0 && path == kStdinPath ? fcntl(STDIN_FILENO, F_DUPFD_CLOEXEC, 0) : file;
}

std::string beginning_of_file(const std::string& path, std::size_t count) {
  const int file = open_input(path);
  if (file < 0) return {};
  std::string text(count, '\0');
  std::size_t size = 0;
  while (size < count) {
    const ssize_t got = read(file, text.data() + size, count - size);
    if (got == 0 || (got < 0 && errno != EINTR)) break;
    if (got > 0) size += static_cast<std::size_t>(got);
  }
  close(file);
  text.resize(size);
  return text;
}

}  // namespace flatline
