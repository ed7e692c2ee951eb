#include "trace/text/line_reader.hpp"

#include <algorithm>
#include <cstring>
#include <limits>

#include "flatline/base/check.hpp"
#include "trace/text/feed.hpp"
#include "trace/text/lost_words.hpp"
#include "trace/text/text_reader.hpp"
#include "trace/text/wrappers.hpp"

namespace flatline::trace {
namespace {

constexpr std::size_t kChunk = std::size_t{1} << 19;
constexpr std::size_t kRoom = LineReader::kLongestLine + kChunk;

// On Windows, Python's csv module ends lines with "\r\r\n" unless it is told otherwise.
std::string_view bare_line(std::string_view line) {
  while (line.ends_with('\r')) line.remove_suffix(1);
  return line;
}

}  // namespace

struct LineReader::State {
  State(std::string file, ByteReader bytes) : path(std::move(file)), text(std::move(bytes), path) {}

  // Moves what is left to the front of the buffer and reads behind it.
  void fill();
  // Unwraps the lines that have become whole, in their place.
  void unwrap_new_lines();

  std::string path;
  TextReader text;
  Feed* feed = nullptr;  // in place of the text
  // Not cleared: a small file touches little of it.
  std::unique_ptr<char[]> buffer = std::make_unique_for_overwrite<char[]>(kRoom);
  std::size_t begin = 0;       // of what is not given yet
  std::size_t end = 0;         // of what is read
  std::size_t scanned = 0;     // no line end before here
  std::size_t last_begin = 0;  // of the line that was given last
  bool at_end = false;         // nothing more to read
  bool broken = false;  // and that is an error, told once the whole lines before it are given
  bool failed = false;
  bool last_ended = false;  // the line given last had an end
  std::int64_t line = 0;
  bool unwraps = false;
  std::size_t unwrapped = 0;  // up to here
  std::string plain;
  std::function<void(std::string_view)> listener;
  std::int64_t lost_word_line = 0;
  std::int64_t told = 0;  // the last line that the listener got
};

void LineReader::State::unwrap_new_lines() {
  if (!unwraps) return;
  char* const bytes = buffer.get();
  std::size_t from = unwrapped;
  while (from < end) {
    const std::string_view rest(bytes + from, end - from);
    const std::size_t length = rest.find('\n', scanned - std::min(scanned, from));
    if (length == std::string_view::npos && !at_end) break;
    const std::string_view whole = rest.substr(0, length), bare = bare_line(whole);
    const std::size_t next = std::min(end, from + whole.size() + 1);
    if (unwrap_line(bare, plain) && plain.size() <= bare.size()) {
      std::memcpy(bytes + unwrapped, plain.data(), plain.size());
      unwrapped += plain.size();
      from = static_cast<std::size_t>(bare.data() + bare.size() - bytes);
    }
    if (unwrapped != from) std::memmove(bytes + unwrapped, bytes + from, next - from);
    unwrapped += next - from;
    from = next;
  }
  if (from == unwrapped) return;
  std::memmove(bytes + unwrapped, bytes + from, end - from);
  end -= from - unwrapped;
  scanned = begin;
}

void LineReader::State::fill() {
  std::memmove(buffer.get(), buffer.get() + begin, end - begin);
  end -= begin;
  scanned -= begin;
  unwrapped -= std::min(unwrapped, begin);
  begin = 0;
  // The last piece may have ended within a character.
  const std::size_t fresh = end - std::min<std::size_t>(end, 2);
  if (feed != nullptr) {
    const std::size_t count = feed->read(buffer.get() + end, std::min(kRoom - end, kChunk));
    text.decoder().text_of(
        {buffer.get() + end, count});  // A feed is UTF-8, so this only checks it.
    end += count;
    at_end = count == 0;
  } else {
    end += text.read(buffer.get() + end, std::min(kRoom - end, kChunk));
    at_end = text.ended();
    broken = at_end && !text.bytes().error().empty();
  }
  end = fresh + make_blanks_plain({buffer.get() + fresh, end - fresh});
  scanned = std::min(scanned, fresh);
}

LineReader::LineReader(std::shared_ptr<State> state) : x_(std::move(state)) {}
LineReader::LineReader(LineReader&&) noexcept = default;
LineReader& LineReader::operator=(LineReader&&) noexcept = default;
LineReader::~LineReader() = default;

Result<LineReader> LineReader::open(const std::string& path) {
  Result<ByteReader> bytes = ByteReader::open(path);
  if (!bytes) return bytes.problems();
  return LineReader(std::make_unique<State>(path, std::move(bytes).value()));
}

LineReader LineReader::of(const std::string& name, Feed& feed) {
  auto state = std::make_unique<State>(name, ByteReader::of(feed));
  state->feed = &feed;
  return LineReader(std::move(state));
}

std::string_view LineReader::first_bytes() {
  State& s = *x_;
  FLATLINE_CHECK(s.line == 0 && !s.failed, "first_bytes() before the first line");
  if (s.end == 0 && !s.at_end) s.fill();
  return std::string_view(s.buffer.get(), s.end).substr(0, 16);
}

std::vector<std::string_view> LineReader::ahead(std::size_t most) {
  State& s = *x_;
  FLATLINE_CHECK(!s.failed && most <= kLongestLine, "ahead() before a failure, and not too far");
  const auto read = [&] { return std::string_view(s.buffer.get() + s.begin, s.end - s.begin); };
  s.unwrap_new_lines();
  while (!s.at_end && (read().size() < most || (read().find('\n') == std::string_view::npos &&
                                                read().size() <= kLongestLine))) {
    s.fill();
    s.unwrap_new_lines();
  }
  std::string_view text = read();
  std::vector<std::string_view> lines;
  for (std::size_t taken = 0; !text.empty() && (taken < most || lines.empty());) {
    const std::size_t end = text.find('\n');
    // The rest of a line that is not read yet tells nothing, unless it is the first.
    if (end == std::string_view::npos && !s.at_end && !lines.empty()) break;
    const std::string_view line = text.substr(0, end);
    text.remove_prefix(std::min(text.size(), line.size() + 1));
    taken += line.size() + 1;
    lines.push_back(bare_line(line));
  }
  return lines;
}

Result<std::optional<std::string_view>> LineReader::next() {
  State& s = *x_;
  FLATLINE_CHECK(!s.failed, "next() after a failure");
  ++s.line;
  while (true) {
    if (s.begin >= s.unwrapped) s.unwrap_new_lines();
    const char* from = s.buffer.get() + s.begin;
    const void* found = std::memchr(s.buffer.get() + s.scanned, '\n', s.end - s.scanned);
    const bool ended = found != nullptr;
    const char* to = ended ? static_cast<const char*>(found) : s.buffer.get() + s.end;
    std::string_view text(from, static_cast<std::size_t>(to - from));
    if (text.size() > kLongestLine) {
      s.failed = true;
      return problem("", "the line is longer than 1 MiB", "a text file");
    }
    if (text.starts_with("\x1f\x8b\x08")) {
      s.failed = true;
      return problem("", "a gzip stream begins within the text", "the two as files of their own");
    }
    if (looks_like_utf16(text)) {
      s.failed = true;
      return problem("", "this line is UTF-16, as PowerShell's >> writes it, but the file is not",
                     "the whole file in UTF-8");
    }
    if (s.line == s.text.decoder().appended_line()) {
      s.failed = true;
      return problem("", "this line is UTF-8, but the file began as UTF-16",
                     "the whole file in UTF-8");
    }
    if (!ended && s.broken) {
      s.failed = true;
      return problem("", s.text.bytes().error());
    }
    if (ended || s.at_end) {
      if (!ended && text.empty()) {
        --s.line;
        return std::optional<std::string_view>();
      }
      s.last_begin = s.begin;
      s.begin += text.size() + (ended ? 1 : 0);
      s.scanned = s.begin;
      text = bare_line(text);
      if (s.text.decoder().has_other_bytes() && s.lost_word_line == 0 && has_lost_word(text))
        s.lost_word_line = s.line;
      s.last_ended = ended;
      if (s.listener && s.line > s.told) s.listener(text);
      s.told = std::max(s.told, s.line);
      return std::optional<std::string_view>(text);
    }
    s.scanned = s.end;
    s.fill();
    s.unwrap_new_lines();
  }
}

Result<std::string_view> LineReader::piece() {
  State& s = *x_;
  FLATLINE_CHECK(!s.failed, "piece() after a failure");
  while (s.begin == s.end && !s.at_end) s.fill();
  s.failed = s.begin == s.end && s.broken;
  if (s.failed) return problem("", s.text.bytes().error());
  const std::string_view text(s.buffer.get() + s.begin, s.end - s.begin);
  s.begin = s.scanned = s.end;
  return text;
}

void LineReader::put_back() {
  FLATLINE_CHECK(x_->line > 0 && x_->begin > x_->last_begin && !x_->failed, "no line to put back");
  x_->begin = x_->scanned = x_->last_begin;
  --x_->line;
}

void LineReader::unwrap() {
  x_->unwraps = true;
}

void LineReader::tell(std::function<void(std::string_view)> listener) {
  x_->listener = std::move(listener);
}

LineReader LineReader::shared() const {
  return LineReader(x_);
}

std::string_view LineReader::last() const {
  const std::size_t from = std::min(x_->last_begin, x_->begin);
  return {x_->buffer.get() + from, x_->begin - from};
}

bool LineReader::ended() const {
  return x_->last_ended;
}

bool LineReader::failed() const {
  return x_->failed;
}

bool LineReader::cut_short() const {
  return x_->failed && x_->text.bytes().cut_short();
}

std::string LineReader::encoding_doubt() const {
  if (x_->lost_word_line == 0) return "";
  return "Line " + std::to_string(x_->lost_word_line) + " of " + x_->path +
         " has a time, a unit or a keyword that is not UTF-8, so it may be misread. Save the file "
         "as UTF-8.";
}

std::int64_t LineReader::line() const {
  return x_->line;
}

const std::string& LineReader::path() const {
  return x_->path;
}

Problem LineReader::problem(std::string column, std::string message, std::string expected) const {
  Problem p;
  p.file = x_->path;
  p.pointer = std::move(column);
  p.message = std::move(message);
  p.expected = std::move(expected);
  if (x_->line <= std::numeric_limits<int>::max()) {
    p.line = static_cast<int>(x_->line);
  } else {
    p.message = "line " + std::to_string(x_->line) + ": " + p.message;
  }
  return p;
}

}  // namespace flatline::trace
