#pragma once
// A user's program as a process: lines go in, and answers come out.

#include <functional>
#include <stdexcept>
#include <string>
#include <string_view>

#include "flatline/base/time.hpp"
#include "sim/external/dialogue.hpp"

namespace flatline::cli {

/// What the program did wrong, the line at which it did, and its last words.
class ProgramFailed : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

/// Called at least ten times a second, with the bytes that have come since. False ends the process.
using OnAnswers = std::function<bool(std::string_view bytes)>;

/// Runs `sh -c command` through the whole dialogue. The program hangs if it neither reads nor
/// answers for `patience`. Returns false if `on_answers` ended it, and throws ProgramFailed. No
/// process is left afterwards. If flatline is killed, that holds for those in the command's group.
bool run_dialogue(const std::string& command, sim::Dialogue& dialogue, Duration patience,
                  const OnAnswers& on_answers);

}  // namespace flatline::cli
