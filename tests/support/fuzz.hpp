#pragma once
// What the targets share. A target reads one input as flatline would and says with expect() what
// must hold of any; libFuzzer makes the inputs, replay.cpp takes them from the corpus.

#include <unistd.h>

#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <string>
#include <string_view>

#include "base/platform.hpp"
#include "flatline/base/result.hpp"

// NOLINTNEXTLINE: the name is libFuzzer's.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size);

namespace flatline::fuzz {

/// Ends the program unless `holds`: that is how a target reports.
inline void expect(bool holds, std::string_view what, std::string_view found = "") {
  if (holds) return;
  std::fprintf(stderr, "broken: %.*s\n%.*s\n", static_cast<int>(what.size()), what.data(),
               static_cast<int>(found.size()), found.data());
  std::abort();
}

/// What every problem of a text must say.
inline void expect_words(const Problems& problems) {
  for (const Problem& problem : problems)
    expect(!problem.message.empty(), "a problem says what is wrong", problem.text());
}

/// The same of a file, which has lines.
inline void expect_place(const Problems& problems, std::string_view file) {
  expect_words(problems);
  for (const Problem& problem : problems)
    expect(problem.file == file && problem.line >= 1, "a problem names a place", problem.text());
}

inline std::string_view text_of(const std::uint8_t* data, std::size_t size) {
  return {reinterpret_cast<const char*>(data), size};
}

/// A file that lies in memory, for what takes a path.
class MemoryFile {
 public:
  explicit MemoryFile(std::string_view bytes) : fd_(platform::anonymous_file()) {
    const ssize_t written = fd_ < 0 ? -1 : ::pwrite(fd_, bytes.data(), bytes.size(), 0);
    expect(written == static_cast<ssize_t>(bytes.size()), "there is room for a file in memory");
  }
  MemoryFile(const MemoryFile&) = delete;
  MemoryFile& operator=(const MemoryFile&) = delete;
  ~MemoryFile() { ::close(fd_); }

  [[nodiscard]] std::string path() const {
    ::lseek(fd_, 0, SEEK_SET);  // On macOS, all who open this path share one position.
    return "/dev/fd/" + std::to_string(fd_);
  }

 private:
  int fd_;
};

}  // namespace flatline::fuzz
