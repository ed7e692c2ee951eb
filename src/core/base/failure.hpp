#pragma once
// How a study ends if it cannot give an answer.

#include <string>
#include <utility>

#include "flatline/base/result.hpp"

namespace flatline {

/// What went wrong. The numbers are the program's exit codes: users script against them (README).
enum Fault : int {
  kFailed = 1,  // the run failed, or flatline is wrong
  kUsage = 2,
  kInvalid = 3,  // scenario or trace
  kInputOutput = 4,
  kIncomplete = 5,  // some of the work is not done
  kTryAgain = 75,   // ended from outside (SIGTERM): the same command goes on
  kInterrupted = 130,
};

/// Thrown; ends a command with a message.
struct Failure {
  int code = kFailed;
  std::string message;  // may be several lines
};

/// Throws a Failure with every problem on a line of its own.
[[noreturn]] void fail(int code, const Problems& problems);
[[noreturn]] void fail(int code, const std::string& message);

template <typename T>
T value_or_fail(Result<T> result, int code) {
  if (!result.ok()) fail(code, result.problems());
  return std::move(result).value();
}

}  // namespace flatline
