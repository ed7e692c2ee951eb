#pragma once
// The bytes of a file, plain or compressed with gzip, told apart by content.

#include <cstddef>
#include <memory>
#include <string>

#include "flatline/base/result.hpp"

namespace flatline::trace {

class Feed;

class ByteReader {
 public:
  /// Fails, with what the system says, if the file cannot be opened.
  static Result<ByteReader> open(const std::string& path);
  /// REQUIRES: the feed outlives the reader.
  static ByteReader of(Feed& feed);

  ByteReader(ByteReader&&) noexcept;
  ByteReader& operator=(ByteReader&&) noexcept;
  ~ByteReader();

  /// Reads as many bytes as there is room for; fewer only at the end, or where it fails.
  std::size_t read(char* to, std::size_t room);
  /// What went wrong, once read() gave fewer bytes than asked for; empty at an ordinary end.
  [[nodiscard]] const std::string& error() const;
  /// Whether the error is a gzip stream that is cut off.
  [[nodiscard]] bool cut_short() const;

 private:
  struct State;
  explicit ByteReader(std::unique_ptr<State> state);
  std::unique_ptr<State> x_;
};

}  // namespace flatline::trace
