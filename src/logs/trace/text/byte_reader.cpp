// Reads the bytes of a file, and inflates them if they begin with the signature of gzip.

#include "trace/text/byte_reader.hpp"

#include <sys/stat.h>
#include <unistd.h>
#include <zlib.h>

#include <algorithm>
#include <atomic>
#include <cctype>
#include <cerrno>
#include <cstdint>
#include <cstring>
#include <string_view>
#include <system_error>
#include <utility>

#include "base/open_input.hpp"
#include "trace/reading_progress.hpp"
#include "trace/text/feed.hpp"

namespace flatline::trace {
namespace {

constexpr std::size_t kRawBuffer = std::size_t{1} << 18;

std::atomic<ReadingObserver> reading_observer{nullptr};

}  // namespace

void observe_reading(ReadingObserver observer) {
  reading_observer = observer;
}

// gzread() passes over whatever follows the last gzip member, so the members are inflated here.
struct ByteReader::State {
  enum class Part : std::uint8_t { next, plain, member, none };

  explicit State(int opened) : file(opened) {}
  State(const State&) = delete;
  State& operator=(const State&) = delete;
  ~State() {
    if (has_member) inflateEnd(&stream);
    if (file >= 0) close(file);
  }

  std::string_view unread(std::size_t wanted);
  void choose_part();
  std::size_t copy(char* to, std::size_t room);
  std::size_t unpack(char* to, std::size_t room);
  void stop(std::string why) {
    part = Part::none;
    if (error.empty()) error = std::move(why);
  }

  int file;
  std::unique_ptr<char[]> raw;
  std::size_t begin = 0, end = 0;  // of the bytes in `raw` that are not used yet
  z_stream stream{};
  Part part = Part::next;
  bool has_member = false;
  Feed* feed = nullptr;  // in place of the file
  std::string path;
  double size = 0, taken = 0;  // of a regular file
  std::string error;
  bool cut = false;
};

// The bytes that are not used yet; fewer than `wanted` only at the end of the file.
std::string_view ByteReader::State::unread(std::size_t wanted) {
  while (end - begin < wanted && error.empty()) {
    std::memmove(raw.get(), raw.get() + begin, end - begin);
    end -= std::exchange(begin, 0);
    const ssize_t got = ::read(file, raw.get() + end, kRawBuffer - end);
    if (got < 0) stop("cannot read: " + std::generic_category().message(errno));
    if (got <= 0) break;
    end += static_cast<std::size_t>(got);
    taken += static_cast<double>(got);
  }
  return {raw.get() + begin, end - begin};
}

// A member may be followed by zeros, by another member, or by a plain log that was appended.
void ByteReader::State::choose_part() {
  constexpr std::size_t kLookedAt = 256;
  constexpr int kGzipOnly = 16;
  while (has_member && unread(1).starts_with('\0')) ++begin;
  const std::string_view first = unread(kLookedAt).substr(0, kLookedAt);
  const auto is_binary = [](unsigned char c) { return c < ' ' && c != '\x1b' && !std::isspace(c); };
  if (first.empty()) return stop("");
  if (!first.starts_with("\x1f\x8b")) {
    part = Part::plain;
    if (has_member && std::ranges::any_of(first, is_binary))
      stop("the gzip stream is damaged: what follows it is neither gzip nor text");
    return;
  }
  part = Part::member;
  if ((has_member ? inflateReset(&stream) : inflateInit2(&stream, kGzipOnly + MAX_WBITS)) != Z_OK)
    return stop("cannot read: out of memory");
  has_member = true;
}

std::size_t ByteReader::State::copy(char* to, std::size_t room) {
  const std::size_t count = unread(1).copy(to, room);
  begin += count;
  if (count == 0) stop("");
  return count;
}

std::size_t ByteReader::State::unpack(char* to, std::size_t room) {
  const std::string_view packed = unread(1);
  stream.next_in = reinterpret_cast<Bytef*>(raw.get() + begin);
  stream.avail_in = static_cast<uInt>(packed.size());
  stream.next_out = reinterpret_cast<Bytef*>(to);
  stream.avail_out = static_cast<uInt>(room);
  const int status = inflate(&stream, Z_NO_FLUSH);
  begin = end - stream.avail_in;
  if (status == Z_STREAM_END) {
    part = Part::next;
  } else if (status != Z_OK) {
    cut = status == Z_BUF_ERROR && error.empty();
    stop(cut ? "the gzip stream is cut short" : "the gzip stream is damaged");
  }
  return room - stream.avail_out;
}

ByteReader::ByteReader(std::unique_ptr<State> state) : x_(std::move(state)) {}
ByteReader::ByteReader(ByteReader&&) noexcept = default;
ByteReader& ByteReader::operator=(ByteReader&&) noexcept = default;
ByteReader::~ByteReader() = default;

Result<ByteReader> ByteReader::open(const std::string& path) {
  const int file = open_input(path);
  if (file < 0) return file_problem(path, "cannot open: " + std::generic_category().message(errno));
  auto state = std::make_unique<State>(file);
  state->raw = std::make_unique_for_overwrite<char[]>(kRawBuffer);
  struct stat status{};
  state->path = path;
  state->size = fstat(file, &status) == 0 && S_ISREG(status.st_mode)
                    ? static_cast<double>(status.st_size)
                    : 0;
  return ByteReader(std::move(state));
}

ByteReader ByteReader::of(Feed& feed) {
  auto state = std::make_unique<State>(-1);
  state->feed = &feed;
  return ByteReader(std::move(state));
}

std::size_t ByteReader::read(char* to, std::size_t room) {
  std::size_t count = 0;
  if (x_->feed != nullptr) {
    for (std::size_t more = 1; more > 0 && count < room; count += more)
      more = x_->feed->read(to + count, room - count);
    return count;
  }
  while (count < room && x_->part != State::Part::none) {
    if (x_->part == State::Part::next) {
      x_->choose_part();
    } else {
      count += x_->part == State::Part::plain ? x_->copy(to + count, room - count)
                                              : x_->unpack(to + count, room - count);
    }
  }
  if (const ReadingObserver observer = reading_observer; observer != nullptr && x_->size > 0)
    observer(x_->path, (x_->taken - static_cast<double>(x_->end - x_->begin)) / x_->size);
  // What was inflated just before the damage may be wrong already.
  return x_->error.empty() || x_->cut ? count : 0;
}

const std::string& ByteReader::error() const {
  return x_->error;
}

bool ByteReader::cut_short() const {
  return x_->cut;
}

}  // namespace flatline::trace
