// Feeds a growing log to `flatline watch`. Its beginning is kept until its format is known.

#include "watch/growing_log.hpp"

#include <algorithm>
#include <cerrno>
#include <system_error>
#include <utility>

#include "base/failure.hpp"
#include "trace/text/line_reader.hpp"
#include "trace/time/instants.hpp"

namespace flatline::study {
namespace {

constexpr std::size_t kLargestPiece = std::size_t{1} << 18;

void add_stamped(std::string& to, std::string_view text, std::int64_t at, bool& within_line) {
  const std::string stamp = trace::in_utc(at) + " ";
  while (!text.empty()) {
    const std::size_t end = std::min(text.find('\n'), text.size() - 1) + 1;
    if (!within_line) to += stamp;
    to += text.substr(0, end);
    within_line = to.back() != '\n';
    text.remove_prefix(end);
  }
}

}  // namespace

GrowingLog::GrowingLog(const std::string& path, std::function<bool()> between)
    : follower_(value_or_fail(live::Follower::open(path), kInputOutput)),
      between_(std::move(between)),
      taken_(kLargestPiece + 1) {}

// Removes zero bytes from text, and cuts lines that are too long. Zeros appear after a crash, and
// when a log is truncated while its writer does not append.
std::string_view GrowingLog::cleaned(std::string_view piece) {
  constexpr std::size_t kLongest = trace::LineReader::kLongestLine - 64;  // leaves room for a stamp
  constexpr std::size_t kFront = 16;
  if (!is_text_) {
    if (piece.starts_with(std::string_view("\0\0", 2)))
      piece.remove_prefix(std::min(piece.find_first_not_of('\0'), piece.size()));
    if (piece.empty()) return piece;
    is_text_ = piece.substr(0, kFront).find('\0') == std::string_view::npos &&
               !trace::is_capture(piece) && !piece.starts_with("\x1f");
  }
  if (!*is_text_) return piece;
  cleaned_.clear();
  for (const char c : piece) {
    if (c == '\0') continue;
    // An answer of Loki or Prometheus is one long line.
    if (line_length_ == 0) is_document_ = c == '{' && lines_ < static_cast<std::int64_t>(kFront);
    line_length_ = c == '\n' ? 0 : line_length_ + 1;
    lines_ += c == '\n' ? 1 : 0;
    if (line_length_ <= kLongest || is_document_) {
      cleaned_ += c;
    } else if (line_length_ == kLongest + 1 && long_lines_.count++ == 0) {
      long_lines_.first_line = lines_ + 1;
    }
  }
  return cleaned_;
}

std::string_view GrowingLog::take() {
  while (true) {
    const live::Follower::Taken taken =
        value_or_fail(follower_.take(taken_.data() + 1, kLargestPiece), kInputOutput);
    if (is_capture_) {
      const std::string_view packets(taken_.data() + 1, taken.size);
      return taken.begins_file ? trace::to_append(packets) : packets;
    }
    // The last line of the old file must not run into the first of the new one.
    const bool ends_line = taken.begins_file && line_length_ > 0;
    taken_.front() = '\n';
    if (taken.begins_file) first_lines_.push_back(lines_ + (ends_line ? 2 : 1));
    const std::string_view piece =
        cleaned({taken_.data() + (ends_line ? 0 : 1), taken.size + (ends_line ? 1 : 0)});
    if (!piece.empty() || taken.size == 0 || !between_()) return piece;
  }
}

bool GrowingLog::gather() {
  const std::string_view piece = take();
  if (piece.empty()) return false;
  beginning_ += piece;
  pieces_.push_back({beginning_.size(), now()});
  is_capture_ = trace::is_capture(beginning_);
  return true;
}

std::string GrowingLog::prepared_beginning(bool& within_line) const {
  if (!stamps_) return beginning_;
  std::string out;
  std::size_t from = 0;
  for (const Piece& piece : pieces_) {
    add_stamped(out, std::string_view(beginning_).substr(from, piece.end - from), piece.came_at,
                within_line);
    from = piece.end;
  }
  return out;
}

std::string GrowingLog::copy_of_beginning() {
  bool within_line = false;
  std::string text = prepared_beginning(within_line);
  const std::size_t last_end = text.rfind('\n');
  // A JSON document may end without a newline, and binary data has no lines.
  const bool is_whole = ended() || text.find('\0') != std::string::npos ||
                        last_end == std::string::npos || text.substr(last_end) == "\n}" ||
                        text.substr(last_end) == "\n]";
  if (!is_whole) text.resize(last_end + 1);
  copy_.reset(std::tmpfile());
  if (!copy_ || std::fwrite(text.data(), 1, text.size(), copy_.get()) != text.size() ||
      std::fflush(copy_.get()) != 0)
    fail(kInputOutput, "cannot keep the beginning of the log in a temporary file: " +
                           std::generic_category().message(errno));
  return "/dev/fd/" + std::to_string(fileno(copy_.get()));
}

std::size_t GrowingLog::read(char* to, std::size_t room) {
  if (!std::exchange(is_read_, true)) {
    unfinished_ = prepared_beginning(within_line_);
    beginning_ = {};
    copy_.reset();
  }
  while (given_ == ready_.size()) {
    // A line that is still being written when the watch is stopped is left out.
    const bool gives_all =
        is_capture_ || ended() || unfinished_.size() > trace::LineReader::kLongestLine;
    const std::size_t whole = gives_all ? unfinished_.size() : unfinished_.rfind('\n') + 1;
    ready_.assign(unfinished_, 0, whole);
    unfinished_.erase(0, whole);
    given_ = 0;
    if (whole > 0) break;
    if (ended() || is_stopped_) return 0;
    is_stopped_ = !between_();
    const std::string_view piece = take();
    if (stamps_) {
      add_stamped(unfinished_, piece, now(), within_line_);
    } else {
      unfinished_ += piece;
    }
    if (piece.empty() && !ended() && !is_stopped_) wait();
  }
  const std::size_t count = ready_.copy(to, room, given_);
  given_ += count;
  return count;
}

}  // namespace flatline::study
