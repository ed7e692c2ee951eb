#pragma once
// Lines of a text file, plain or compressed with gzip (told apart by content, not by name), one at
// a time. The one buffer is made when the file is opened and never grows, whatever the size of the
// file.

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "flatline/base/result.hpp"

namespace flatline::trace {

class Feed;

/// Reads a file line by line. Not for several threads at once.
class LineReader {
 public:
  /// A longer line (in bytes, without its end) is a problem: the file is not text.
  static constexpr std::size_t kLongestLine = std::size_t{1} << 20;

  /// Fails, with what the system says, if the file cannot be opened.
  static Result<LineReader> open(const std::string& path);
  /// Of plain text that grows (feed.hpp): a line is given as soon as it has come. REQUIRES: the
  /// feed outlives the reader.
  static LineReader of(const std::string& name, Feed& feed);

  LineReader(LineReader&&) noexcept;
  LineReader& operator=(LineReader&&) noexcept;
  ~LineReader();

  /// The next line without its end ("\n", "\r\n", or "\r" in a file that has no other; the last
  /// line may have none), or nothing after the last. The view holds until the next call. The text
  /// has passed TextDecoder and make_blanks_plain(). Fails, with file and line, on: a read error, a
  /// gzip stream that is cut or damaged (the line that the cut leaves unfinished is not given), a
  /// line in another encoding, a line longer than kLongestLine. REQUIRES: no earlier call
  /// failed.
  Result<std::optional<std::string_view>> next();

  /// The next bytes as they come, for documents whose lines may be of any length. Empty at the end.
  /// The view holds until the next call. Fails as next() does. line() does not count them.
  Result<std::string_view> piece();

  /// The lines that next() will give first, as far as they fit into `most` bytes, or the first one
  /// if it alone is longer. The views hold until next() is called. REQUIRES: no earlier call
  /// failed, and `most` is at most kLongestLine.
  std::vector<std::string_view> ahead(std::size_t most = std::size_t{1} << 16);

  /// The first bytes of the file: a few, or all if there are fewer. REQUIRES:
  /// next() was not called.
  std::string_view first_bytes();

  /// Makes next() give the line that it gave last once more. REQUIRES: it gave one.
  void put_back();

  /// From now on, lines come without colours and without the JSON of docker, journald, fluent-bit
  /// or Loki around them. What such JSON knew stands in front: "db-1  | 2026-12-01T06:00:00Z text".
  /// REQUIRES: nothing was read yet.
  void unwrap();

  /// Calls `listener` once with each line that next() gives from now on.
  void tell(std::function<void(std::string_view)> listener);

  /// A second handle on the same reading. It can go on where another reader has stopped.
  [[nodiscard]] LineReader shared() const;

  /// The line that next() gave last, with its end. It holds until the reader reads on.
  [[nodiscard]] std::string_view last() const;

  /// Whether the line that next() gave last had an end; only the last of a file may have none.
  [[nodiscard]] bool ended() const;
  /// Whether next() has failed.
  [[nodiscard]] bool failed() const;
  /// Whether next() failed because a gzip stream stops before its end.
  [[nodiscard]] bool cut_short() const;

  /// Sentences on the first line so far with a word of lost_words.hpp; empty if there is none.
  [[nodiscard]] std::string encoding_doubt() const;

  /// The number of the line that next() gave last, from 1; 0 before the first call.
  [[nodiscard]] std::int64_t line() const;
  [[nodiscard]] const std::string& path() const;

  /// A problem in this file, at the line that next() gave last.
  [[nodiscard]] Problem problem(std::string column, std::string message,
                                std::string expected = {}) const;

 private:
  struct State;
  explicit LineReader(std::shared_ptr<State> state);
  std::shared_ptr<State> x_;
};

}  // namespace flatline::trace
