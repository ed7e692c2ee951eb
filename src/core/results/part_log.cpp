#include "part_log.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <bit>
#include <cerrno>
#include <cstring>
#include <optional>
#include <utility>

#include "base/text.hpp"
#include "files.hpp"
#include "results/sha256.hpp"

namespace flatline::results {
namespace {

// The first line says who writes. It has one length, so that the next process can put its name over
// it.
constexpr std::string_view kSigned = "parts of a flatline run, kept by ";
constexpr std::size_t kSignatureLength = 128;
// Then for each part "part NUMBER LENGTH SHA256", a line end, and its bytes; "begun ..." if it is
// not finished.
constexpr std::string_view kMarks[] = {"part ", "begun "};
constexpr std::size_t kLongestHeader = 128;
// A file that was written whole ends with this, the number of parts, and a digest of that.
constexpr std::string_view kEnd = "end ";
constexpr std::string_view kWhole = "whole";

// At most `length` bytes; fewer at the end of the file. Nothing if it cannot be read.
std::optional<std::string> read_at(int fd, std::uint64_t offset, std::size_t length) {
  std::string bytes(length, '\0');
  std::size_t got = 0;
  while (got < length) {
    const ssize_t n =
        ::pread(fd, bytes.data() + got, length - got, static_cast<off_t>(offset + got));
    if (n < 0 && errno == EINTR) continue;
    if (n < 0) return std::nullopt;
    if (n == 0) break;
    got += static_cast<std::size_t>(n);
  }
  bytes.resize(got);
  return bytes;
}

// 0, or the error.
int write_at(int fd, std::uint64_t offset, std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t n = ::pwrite(fd, bytes.data(), bytes.size(), static_cast<off_t>(offset));
    if (n < 0 && errno == EINTR) continue;
    if (n < 0) return errno;
    bytes.remove_prefix(static_cast<std::size_t>(n));
    offset += static_cast<std::uint64_t>(n);
  }
  return 0;
}

// The bytes stay in the file, whether the system follows the advice or not.
void advise_unneeded([[maybe_unused]] int fd, [[maybe_unused]] std::uint64_t offset,
                     [[maybe_unused]] std::uint64_t length) {
#ifdef POSIX_FADV_DONTNEED
  ::posix_fadvise(fd, static_cast<off_t>(offset), static_cast<off_t>(length), POSIX_FADV_DONTNEED);
#endif
}

// The plan and the number belong to what is protected.
std::string digest_of(const std::string& plan, std::uint64_t number, std::string_view bytes) {
  Sha256 hash;
  hash.update(plan + " " + std::to_string(number) + "\n");
  hash.update(bytes);
  return hash.hex();
}

// The line before the bytes of a part.
std::string line_before(const std::string& plan, Kept kept, std::uint64_t number,
                        std::string_view bytes) {
  return std::string(kMarks[static_cast<std::size_t>(kept)]) + std::to_string(number) + " " +
         std::to_string(bytes.size()) + " " + digest_of(plan, number, bytes) + "\n";
}

// It tells whether bytes have changed while this process ran, ten times as quickly as SHA-256. Each
// step can be undone, so one changed word always changes it. It is never stored.
std::uint64_t checksum_of(std::string_view bytes) {
  constexpr std::uint64_t kOdd = 0x9e3779b97f4a7c15;
  const auto step = [](std::uint64_t sum, std::uint64_t word) {
    return std::rotl((sum ^ word) * kOdd, 29);
  };
  const auto word = [&](std::size_t at) {
    std::uint64_t value = 0;
    std::memcpy(&value, bytes.data() + at, sizeof value);
    return value;
  };
  std::uint64_t a = bytes.size(), b = 0, c = 0, d = 0;
  for (; bytes.size() >= 32; bytes.remove_prefix(32)) {
    a = step(a, word(0));
    b = step(b, word(8));
    c = step(c, word(16));
    d = step(d, word(24));
  }
  for (const char byte : bytes) a = step(a, static_cast<unsigned char>(byte));
  return step(step(step(a, b), c), d);
}

std::string end_of(const std::string& plan, std::size_t parts) {
  return std::string(kEnd) + std::to_string(parts) + " " + digest_of(plan, parts, "") + "\n";
}

struct Header {
  Kept kept = Kept::whole;
  std::uint64_t number = 0;
  std::uint64_t length = 0;
  std::string sha256;
  std::size_t size = 0;  // of the header itself
};

std::optional<Header> header_of(std::string_view text) {
  Header header;
  if (!text.starts_with(kMarks[0])) header.kept = Kept::begun;
  const std::string_view mark = kMarks[static_cast<std::size_t>(header.kept)];
  const std::size_t line = text.find('\n');
  if (!text.starts_with(mark) || line == std::string_view::npos) return std::nullopt;
  const std::string_view fields = text.substr(mark.size(), line - mark.size());
  const std::size_t first = fields.find(' ');
  const std::size_t second = fields.find(' ', first + 1);
  if (first == std::string_view::npos || second == std::string_view::npos) return std::nullopt;
  const auto number = parse_count(fields.substr(0, first));
  const auto length = parse_count(fields.substr(first + 1, second - first - 1));
  if (!number || !length || number.value() < 0 || length.value() < 0) return std::nullopt;
  header.number = static_cast<std::uint64_t>(number.value());
  header.length = static_cast<std::uint64_t>(length.value());
  header.sha256 = std::string(fields.substr(second + 1));
  header.size = line + 1;
  return header;
}

std::string signature_of(const std::string& who) {
  std::string line = std::string(kSigned) + who;
  line.resize(kSignatureLength - 1, ' ');
  return line + "\n";
}

// Nothing where the file system knows no locks: then it is taken as it is.
std::optional<int> lock(int fd) {
  while (::flock(fd, LOCK_EX | LOCK_NB) != 0) {
    if (errno == EINTR) continue;
    if (errno == ENOLCK || errno == ENOSYS || errno == EOPNOTSUPP) break;
    return errno;
  }
  return std::nullopt;
}

// Whether the open file still has its name: who held the lock before may have removed it.
bool has_name(int fd, const std::string& path) {
  struct stat open {};
  struct stat named {};
  return ::fstat(fd, &open) == 0 && ::stat(path.c_str(), &named) == 0 &&
         open.st_ino == named.st_ino && open.st_dev == named.st_dev;
}

}  // namespace

Result<std::unique_ptr<PartLog>> PartLog::open(const std::string& path, const std::string& plan) {
  while (true) {
    const int fd = ::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0666);
    if (fd < 0) return system_problem(path, "cannot write", errno);
    std::unique_ptr<PartLog> log(new PartLog(path, plan, fd));
    if (const auto error = lock(fd)) {
      if (*error == EWOULDBLOCK) return std::unique_ptr<PartLog>();
      return system_problem(path, "cannot lock", *error);
    }
    if (!has_name(fd, path)) continue;
    if (auto found = log->find_parts(); !found) return found.problems();
    // Behind a part that was cut off nothing could be found again.
    if (::ftruncate(fd, static_cast<off_t>(log->end_)) != 0)
      return system_problem(path, "cannot write", errno);
    if (auto done = log->sign(); !done) return done.problems();
    log->of_one_alone_ = true;
    return log;
  }
}

Result<std::unique_ptr<PartLog>> PartLog::create(const std::string& path, const std::string& plan) {
  const int fd = ::open(path.c_str(), O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0666);
  if (fd < 0) return system_problem(path, "cannot write", errno);
  std::unique_ptr<PartLog> log(new PartLog(path, plan, fd));
  (void)lock(fd);  // only to show that somebody is at work
  log->end_ = kSignatureLength;
  if (auto done = log->sign(); !done) return done.problems();
  return log;
}

std::unique_ptr<PartLog> PartLog::look(const std::string& path, const std::string& plan) {
  const int fd = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
  if (fd < 0) return nullptr;
  std::unique_ptr<PartLog> log(new PartLog(path, plan, fd));
  return log->find_parts() ? std::move(log) : nullptr;
}

// Who came only to look leaves nothing.
PartLog::~PartLog() {
  if (of_one_alone_ && end_ == kSignatureLength && is_in_place()) ::unlink(path_.c_str());
  ::close(fd_);
}

bool PartLog::is_in_place() const {
  return has_name(fd_, path_);
}

std::string PartLog::owner(const std::string& path) {
  const int fd = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
  if (fd < 0) return {};
  const std::string line = read_at(fd, 0, kSignatureLength).value_or("");
  ::close(fd);
  if (!line.starts_with(kSigned)) return {};
  return line.substr(kSigned.size(), line.find_last_not_of(" \n") + 1 - kSigned.size());
}

bool PartLog::is_at_work(const std::string& path) {
  const int fd = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
  if (fd < 0) return false;
  const bool locked = ::flock(fd, LOCK_SH | LOCK_NB) != 0 && errno == EWOULDBLOCK;
  ::close(fd);
  return locked;
}

Result<std::monostate> PartLog::sign() {
  std::array<char, 64> host{};
  if (::gethostname(host.data(), host.size() - 1) != 0) host[0] = '\0';
  const std::string line =
      signature_of("process " + std::to_string(::getpid()) + " on " + host.data());
  if (const int error = write_at(fd_, 0, line); error != 0)
    return system_problem(path_, "cannot write", error);
  return std::monostate{};
}

Result<std::monostate> PartLog::find_parts() {
  struct stat file {};
  if (::fstat(fd_, &file) != 0) return system_problem(path_, "cannot read", errno);
  const auto size = static_cast<std::uint64_t>(file.st_size);
  end_ = kSignatureLength;
  while (end_ < size) {
    const auto start = read_at(fd_, end_, kLongestHeader);
    if (!start) return system_problem(path_, "cannot read", errno);
    whole_ = damaged_ == 0 && *start == end_of(plan_, places_.size());
    const auto header = header_of(*start);
    if (!header ||
        header->length > size - end_ - std::min<std::uint64_t>(size - end_, header->size))
      break;
    const auto bytes = read_at(fd_, end_ + header->size, header->length);
    if (!bytes) return system_problem(path_, "cannot read", errno);
    if (digest_of(plan_, header->number, *bytes) == header->sha256) {
      places_[{header->number, header->kept}] = {end_ + header->size, header->length,
                                                 checksum_of(*bytes)};
    } else {
      ++damaged_;
    }
    end_ += header->size + header->length;
  }
  return std::monostate{};
}

Result<std::monostate> PartLog::add(Kept kept, std::uint64_t number, std::string_view bytes) {
  const std::string line = line_before(plan_, kept, number, bytes);
  const std::uint64_t checksum = checksum_of(bytes);
  const std::lock_guard lock(mutex_);
  int error = write_at(fd_, end_, line);
  if (error == 0) error = write_at(fd_, end_ + line.size(), bytes);
  if (error != 0) return system_problem(path_, "cannot write", error);
  places_[{number, kept}] = {end_ + line.size(), bytes.size(), checksum};
  end_ += line.size() + bytes.size();
  return std::monostate{};
}

bool PartLog::has(Kept kept, std::uint64_t number) const {
  const std::lock_guard lock(mutex_);
  return places_.contains({number, kept});
}

// A part is read to be written into another file. That file can take over the part's pages in the
// system's cache, and fresh pages are dear. The system frees only pages that are on disk, so the
// first advice starts the writing, and the second one frees them.
void PartLog::release(const Place& place) const {
  constexpr std::uint64_t kLeastWorthIt = std::uint64_t{1} << 20;
  if (place.size < kLeastWorthIt) return;
  if (read_last_.size > 0) advise_unneeded(fd_, read_last_.offset, read_last_.size);
  advise_unneeded(fd_, place.offset, place.size);
  read_last_ = place;
}

Result<std::string> PartLog::read(Kept kept, std::uint64_t number) const {
  const std::lock_guard lock(mutex_);
  const auto found = places_.find({number, kept});
  if (found != places_.end()) {
    auto bytes = read_at(fd_, found->second.offset, found->second.size);
    if (bytes && checksum_of(*bytes) == found->second.checksum) {
      release(found->second);
      return *std::move(bytes);
    }
  }
  Problem problem;
  problem.file = path_;
  problem.message =
      "part " + std::to_string(number) + (found == places_.end() ? " is missing" : " is damaged");
  return problem;
}

std::size_t PartLog::count(Kept kept) const {
  std::size_t count = 0;
  for_each([&](Kept each, std::uint64_t) { count += each == kept ? 1 : 0; });
  return count;
}

void PartLog::for_each(const std::function<void(Kept, std::uint64_t)>& use) const {
  for (const auto& [name, place] : places_) use(name.second, name.first);
}

Result<std::monostate> PartLog::write_whole(
    const std::string& path, const std::string& plan, const std::vector<Name>& names,
    const std::function<Result<std::string>(const Name&)>& read) {
  Result<FileWriter> file = FileWriter::create(path);
  if (!file) return file.problems();
  auto added = file.value().add(signature_of(std::string(kWhole)));
  for (const Name& name : names) {
    const Result<std::string> bytes = read(name);
    if (!bytes) return bytes.problems();
    if (added) added = file.value().add(line_before(plan, name.second, name.first, bytes.value()));
    if (added) added = file.value().add(bytes.value());
  }
  if (added) added = file.value().add(end_of(plan, names.size()));
  return added ? file.value().commit() : added;
}

}  // namespace flatline::results
