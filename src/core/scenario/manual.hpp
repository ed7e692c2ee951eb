#pragma once
// The manual of scenario files: every object and every key, from the shapes that also read them.

#include <string>
#include <string_view>
#include <vector>

#include "flatline/detect/state.hpp"

namespace flatline::scenario {

struct ManualKey {
  std::string name;     ///< "queue.load"; a key of the whole file is "seed"
  std::string value;    ///< "number from 0 to 1; default 0"
  std::string meaning;  ///< One sentence.
  std::string section = {};  ///< That describes its value, if that is an object: "fault"
};

/// An object of the file, or a detector.
struct ManualSection {
  std::string name;  ///< "queue"
  std::string title;
  std::vector<std::string> about;  ///< Paragraphs; the last is an example.
  std::vector<ManualKey> keys;
  std::vector<State> states = {};  ///< Of a protocol that brings its own verdicts: its rows.
};

std::vector<ManualSection> manual();

/// The key that people mean by `word`: "stall" for "pauses". Empty if there is none.
std::string_view key_meant_by(std::string_view word);

}  // namespace flatline::scenario
