#pragma once
// The log that is watched. Recognising its format takes many lines. So its beginning is kept, and
// is read anew until enough lines have come.

#include <cstdint>
#include <cstdio>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "live/follow.hpp"
#include "trace/text/feed.hpp"

namespace flatline::study {

class GrowingLog : public trace::Feed {
 public:
  /// `between` is called several times a second while read() waits or reads; false ends the log.
  GrowingLog(const std::string& path, std::function<bool()> between);

  /// Adds new input to the beginning, and returns whether there was any. Throws Failure.
  bool gather();
  void wait() { follower_.wait(); }
  [[nodiscard]] bool ended() const { return follower_.ended(); }
  [[nodiscard]] std::int64_t now() const { return follower_.now(); }
  /// The beginning, without added time stamps.
  [[nodiscard]] const std::string& beginning() const { return beginning_; }

  /// Whether each line is prefixed with the time at which it came.
  void set_stamps(bool stamps) { stamps_ = stamps; }
  [[nodiscard]] bool stamps() const { return stamps_; }
  /// The path of a copy of the beginning, without an unfinished last line. The path is valid until
  /// the next call.
  std::string copy_of_beginning();

  /// Gives the beginning, and then all that comes.
  std::size_t read(char* to, std::size_t room) override;

  /// The numbers of the lines that were the first of a file after a rotation.
  [[nodiscard]] const std::vector<std::int64_t>& first_lines() const { return first_lines_; }
  /// The lines that were too long to be read whole.
  [[nodiscard]] const trace::OtherWords& long_lines() const { return long_lines_; }

 private:
  struct Piece {
    std::size_t end = 0;  // in beginning_
    std::int64_t came_at = 0;
  };

  std::string_view take();
  std::string_view cleaned(std::string_view piece);
  [[nodiscard]] std::string prepared_beginning(bool& within_line) const;

  live::Follower follower_;
  std::function<bool()> between_;
  std::vector<char> taken_;
  std::string beginning_;
  std::vector<Piece> pieces_;
  bool stamps_ = false;
  std::unique_ptr<std::FILE, int (*)(std::FILE*)> copy_{nullptr, &std::fclose};
  std::int64_t lines_ = 0;
  std::optional<bool> is_text_;  // known from the first byte that is not zero
  std::string cleaned_;
  std::size_t line_length_ = 0;  // of the last line so far
  bool is_document_ = false;     // the last line may be a JSON document
  trace::OtherWords long_lines_;
  std::vector<std::int64_t> first_lines_;
  bool is_read_ = false, within_line_ = false, is_stopped_ = false, is_capture_ = false;
  std::string ready_, unfinished_;  // for read(): whole lines, and the rest
  std::size_t given_ = 0;
};

}  // namespace flatline::study
