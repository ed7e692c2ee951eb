#pragma once
// A log that grows: a file, also after it was rotated, or a pipe.

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>

#include "flatline/base/result.hpp"

namespace flatline::live {

class Follower {
 public:
  /// "-" is stdin. Fails, with what the system says, if the file cannot be opened.
  static Result<Follower> open(const std::string& path);

  Follower(Follower&&) noexcept;
  Follower& operator=(Follower&&) noexcept;
  ~Follower();

  struct Taken {
    std::size_t size = 0;
    bool begins_file = false;  ///< The log was rotated, and these are the first bytes since.
  };
  /// Reads the bytes that are available, without waiting.
  Result<Taken> take(char* to, std::size_t room);
  /// Waits for more, a tenth of a second at most.
  void wait();
  /// Whether a pipe was closed. A file never ends.
  [[nodiscard]] bool ended() const;
  /// Nanoseconds since 1970. The clock is monotonic, so it ignores changes of the system time.
  [[nodiscard]] std::int64_t now() const;

 private:
  struct State;
  explicit Follower(std::unique_ptr<State> state);
  std::unique_ptr<State> x_;
};

}  // namespace flatline::live
