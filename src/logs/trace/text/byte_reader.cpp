#include "trace/text/byte_reader.hpp"

#include <sys/stat.h>
#include <unistd.h>
#include <zlib.h>

#include <atomic>
#include <cerrno>
#include <system_error>

#include "flatline/base/open_input.hpp"
#include "flatline/trace/feed.hpp"
#include "flatline/trace/reading.hpp"

namespace flatline::trace {
namespace {

constexpr unsigned kZlibBuffer = 1u << 18;

std::atomic<ReadingObserver> reading_observer{nullptr};

}  // namespace

void observe_reading(ReadingObserver observer) {
  reading_observer = observer;
}

struct ByteReader::State {
  explicit State(gzFile handle) : gz(handle) {}
  State(const State&) = delete;
  State& operator=(const State&) = delete;
  ~State() { gzclose(gz); }

  gzFile gz;
  Feed* feed = nullptr;  // in place of the file
  std::string path;
  double size = 0;  // of a regular file
  std::string trouble;
  bool cut = false;
};

ByteReader::ByteReader(std::unique_ptr<State> state) : x_(std::move(state)) {}
ByteReader::ByteReader(ByteReader&&) noexcept = default;
ByteReader& ByteReader::operator=(ByteReader&&) noexcept = default;
ByteReader::~ByteReader() = default;

Result<ByteReader> ByteReader::open(const std::string& path) {
  const int file = open_input(path);
  gzFile gz = file < 0 ? nullptr : gzdopen(file, "rb");
  if (gz == nullptr) {
    const int error = file < 0 ? errno : ENOMEM;
    if (file >= 0) close(file);
    return file_problem(path, "cannot open: " + std::generic_category().message(error));
  }
  gzbuffer(gz, kZlibBuffer);
  auto state = std::make_unique<State>(gz);
  struct stat status {};
  state->path = path;
  state->size = fstat(file, &status) == 0 && S_ISREG(status.st_mode)
                    ? static_cast<double>(status.st_size)
                    : 0;
  return ByteReader(std::move(state));
}

ByteReader ByteReader::of(Feed& feed) {
  auto state = std::make_unique<State>(nullptr);
  state->feed = &feed;
  return ByteReader(std::move(state));
}

std::size_t ByteReader::read(char* to, std::size_t room) {
  if (x_->feed != nullptr) {
    std::size_t count = 0;
    for (std::size_t more = 1; more > 0 && count < room; count += more)
      more = x_->feed->read(to + count, room - count);
    return count;
  }
  const int got = gzread(x_->gz, to, static_cast<unsigned>(room));
  const std::size_t count = got > 0 ? static_cast<std::size_t>(got) : 0;
  if (const ReadingObserver observer = reading_observer; observer != nullptr && x_->size > 0)
    observer(x_->path, static_cast<double>(gzoffset(x_->gz)) / x_->size);
  if (count == room) return count;
  // Only gzerror() tells a stream that is cut off from a complete one.
  int error = Z_OK;
  const char* text = gzerror(x_->gz, &error);
  if (got >= 0 && (error == Z_OK || error == Z_STREAM_END)) return count;
  x_->cut = error == Z_BUF_ERROR;
  x_->trouble = error == Z_ERRNO        ? "cannot read: " + std::generic_category().message(errno)
                : error == Z_BUF_ERROR  ? "the gzip stream is cut short"
                : error == Z_DATA_ERROR ? "the gzip stream is damaged"
                                        : "cannot read: " + std::string(text);
  return count;
}

const std::string& ByteReader::trouble() const {
  return x_->trouble;
}

bool ByteReader::cut_short() const {
  return x_->cut;
}

}  // namespace flatline::trace
