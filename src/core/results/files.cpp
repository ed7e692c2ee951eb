// Files that appear whole or not at all.

#include "files.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <atomic>
#include <cerrno>
#include <charconv>
#include <filesystem>
#include <system_error>
#include <tuple>
#include <utility>

#include "base/open_input.hpp"
#include "base/utf8.hpp"
#include "flatline/base/check.hpp"
#include "results/sha256.hpp"
#include "results/store.hpp"

namespace flatline::results {
namespace {

// A descriptor that closes itself.
class Descriptor {
 public:
  explicit Descriptor(int fd) : fd_(fd) {}
  Descriptor(const Descriptor&) = delete;
  Descriptor& operator=(const Descriptor&) = delete;
  ~Descriptor() {
    if (fd_ >= 0) ::close(fd_);
  }
  [[nodiscard]] int get() const { return fd_; }

 private:
  int fd_;
};

// The file behind symbolic links, even if it does not exist yet.
std::string behind_links(const std::string& path) {
  constexpr int kMostLinks = 40;
  std::filesystem::path target = path;
  std::error_code error;
  for (int i = 0; i < kMostLinks && std::filesystem::is_symlink(target, error); ++i)
    target = target.parent_path() / std::filesystem::read_symlink(target, error);
  return target.string();
}

// Some file systems have neither owners nor permissions, and only root may give a file away.
void take_permissions(int fd, const struct stat& of) {
  if (::fchown(fd, of.st_uid, of.st_gid) != 0)
    std::ignore = ::fchown(fd, static_cast<uid_t>(-1), of.st_gid);
  std::ignore = ::fchmod(fd, of.st_mode & (S_IRWXU | S_IRWXG | S_IRWXO));
}

// 0, or the error.
int write_all(int fd, std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t written = ::write(fd, bytes.data(), bytes.size());
    if (written < 0) {
      if (errno == EINTR) continue;
      return errno;
    }
    bytes.remove_prefix(static_cast<std::size_t>(written));
  }
  return 0;
}

}  // namespace

std::string folder_of(const std::string& path) {
  const auto slash = path.find_last_of('/');
  if (slash == std::string::npos) return ".";
  return slash == 0 ? "/" : path.substr(0, slash);
}

std::optional<int> descriptor_named(std::string_view path) {
  if (path == "/dev/stdout") return STDOUT_FILENO;
  if (path == "/dev/stderr") return STDERR_FILENO;
  for (const std::string_view folder : {"/dev/fd/", "/proc/self/fd/"}) {
    if (!path.starts_with(folder)) continue;
    int fd = 0;
    const char* const end = path.data() + path.size();
    const auto read = std::from_chars(path.data() + folder.size(), end, fd);
    if (read.ec == std::errc() && read.ptr == end) return fd;
  }
  return std::nullopt;
}

Problem system_problem(const std::string& path, const std::string& what, int error) {
  Problem p;
  p.file = path;
  p.message = what + ": " + std::generic_category().message(error);
  return p;
}

int sync_folder(const std::string& folder) {
  Descriptor handle(::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (handle.get() < 0) return errno;
  // Some file systems cannot sync a folder and say so; there is nothing more to do then.
  if (::fsync(handle.get()) != 0 && errno != EINVAL && errno != ENOTSUP) return errno;
  return 0;
}

FileWriter::FileWriter(std::string path, std::string target, std::string temporary, int fd)
    : path_(std::move(path)),
      target_(std::move(target)),
      temporary_(std::move(temporary)),
      fd_(fd) {}

FileWriter::FileWriter(FileWriter&& other) noexcept
    : path_(std::move(other.path_)),
      target_(std::move(other.target_)),
      temporary_(std::exchange(other.temporary_, {})),
      fd_(std::exchange(other.fd_, -1)) {}

FileWriter::~FileWriter() {
  if (fd_ >= 0) ::close(fd_);
  if (!temporary_.empty()) ::unlink(temporary_.c_str());
}

Problem FileWriter::problem(int error) const {
  return system_problem(path_, "cannot write", error);
}

Result<FileWriter> FileWriter::create(const std::string& path) {
  struct stat there {};
  const bool exists = ::stat(path.c_str(), &there) == 0;
  if (exists && S_ISDIR(there.st_mode)) return system_problem(path, "cannot write", EISDIR);
  // A rename would put a file in the place of a device, or of the file that stdout appends to.
  const std::optional<int> open_already = descriptor_named(path);
  if (open_already || (exists && !S_ISREG(there.st_mode))) {
    const int fd = open_already ? ::fcntl(*open_already, F_DUPFD_CLOEXEC, 0)
                                : ::open(path.c_str(), O_WRONLY | O_CLOEXEC);
    if (fd < 0) return system_problem(path, "cannot write", errno);
    return FileWriter(path, path, "", fd);
  }
  const std::string target = behind_links(path);
  static std::atomic<unsigned> counter{0};
  std::string temporary;
  int fd = -1;
  do {
    temporary = folder_of(target) + "/" + std::string(kTemporary) + std::to_string(::getpid()) +
                "-" + std::to_string(counter.fetch_add(1));
    fd = ::open(temporary.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0666);
  } while (fd < 0 && errno == EEXIST);
  if (fd < 0) return system_problem(path, "cannot write", errno);
  if (exists) take_permissions(fd, there);
  return FileWriter(path, target, temporary, fd);
}

Result<std::monostate> FileWriter::add(std::string_view bytes) {
  if (const int error = write_all(fd_, bytes); error != 0) return problem(error);
  return std::monostate{};
}

Result<std::monostate> FileWriter::commit(Existing existing) {
  FLATLINE_CHECK(fd_ >= 0, "a file is committed once");
  const bool direct = temporary_.empty();
  if (!direct && ::fsync(fd_) != 0) return problem(errno);
  // Some file systems report a failed write only when the file is closed.
  if (::close(std::exchange(fd_, -1)) != 0) return problem(errno);
  if (direct) return std::monostate{};
  // A second name, unlike a new one, never takes the place of a file. Some file systems know none.
  const bool is_there = existing == Existing::kept &&
                        (::link(temporary_.c_str(), target_.c_str()) == 0 || errno == EEXIST);
  if (!is_there) {
    if (::rename(temporary_.c_str(), target_.c_str()) != 0) return problem(errno);
    temporary_.clear();
  }
  if (const int error = sync_folder(folder_of(target_)); error != 0) return problem(error);
  return std::monostate{};
}

Result<std::monostate> write_file(const std::string& path, std::string_view bytes) {
  Result<FileWriter> file = FileWriter::create(path);
  if (!file) return file.problems();
  if (Result<std::monostate> added = file.value().add(bytes); !added) return added;
  return file.value().commit();
}

Result<std::monostate> read_pieces(const std::string& path,
                                   const std::function<void(std::string_view)>& use) {
  const Descriptor file(open_input(path));
  if (file.get() < 0) return system_problem(path, "cannot read", errno);
  std::array<char, 65536> buffer{};
  while (true) {
    const ssize_t got = ::read(file.get(), buffer.data(), buffer.size());
    if (got == 0) return std::monostate{};
    if (got > 0) {
      use({buffer.data(), static_cast<std::size_t>(got)});
    } else if (errno != EINTR) {
      return system_problem(path, "cannot read", errno);
    }
  }
}

Result<std::string> read_file(const std::string& path) {
  try {
    std::string bytes;
    const auto done = read_pieces(path, [&](std::string_view piece) { bytes += piece; });
    if (!done) return done.problems();
    return bytes;
  } catch (const std::bad_alloc&) {
    return system_problem(path, "is too large to read", ENOMEM);
  }
}

Result<std::string> read_text(const std::string& path) {
  const Result<std::string> bytes = read_file(path);
  return bytes ? Result<std::string>(decoded(bytes.value())) : bytes;
}

std::string sha256_of_file(const std::string& path) {
  Sha256 digest;
  const auto read = read_pieces(path, [&](std::string_view piece) { digest.update(piece); });
  return read ? digest.hex() : "";
}

Result<std::string> set_aside(const std::string& path) {
  const std::string target = behind_links(path);
  for (int number = 1;; ++number) {
    std::string aside = target + ".~" + std::to_string(number) + "~";
    struct stat there {};
    if (::lstat(aside.c_str(), &there) == 0) continue;
    if (::rename(target.c_str(), aside.c_str()) != 0)
      return system_problem(path, "cannot rename", errno);
    // An empty file hands the permissions on to the next one. Every command may replace it.
    const Descriptor empty(::open(target.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600));
    if (empty.get() >= 0 && ::stat(aside.c_str(), &there) == 0)
      take_permissions(empty.get(), there);
    return aside;
  }
}

Result<std::monostate> keep_text(const std::string& path, std::string_view bytes) {
  const auto there = read_file(path);
  if (there && there.value() == bytes) return std::monostate{};
  return write_file(path, bytes);
}

}  // namespace flatline::results
