#pragma once
// The detector "program" stands for a user's detector that another process runs (--program). In a
// scenario it is only a placeholder, so find_detector() knows it, but detectors() does not list it.

#include <string>
#include <string_view>

#include "detect/given_family.hpp"
#include "flatline/detect/registry.hpp"

namespace flatline::detect {

inline constexpr std::string_view kProgram = "program";

struct Entry;

/// Each label has a detector of its own, whose address never changes.
const DetectorInfo& program_named(const std::string& label);

/// Null unless `info` comes from program_named().
const Entry* program_entry(const DetectorInfo& info);
inline bool is_program(const DetectorInfo& info) {
  return info.name == kProgram && program_entry(info) != nullptr;
}

// These require is_program(info).

const std::string& label_of(const DetectorInfo& info);

/// The number that the program gets as this setting.
double number_of(const DetectorInfo& info, const Setting& setting);

/// The sentence for a command that has to ask the program, and was not given it.
std::string missing_program(const DetectorInfo& info);

/// Says where new families get their answers, as a replay does. Without it, a family that meets a
/// heartbeat before listen_to() throws. REQUIRES: no other thread uses the detector.
void keep_answers(const DetectorInfo& info, OpenAnswers open);

/// Whether it is a program for which no answers are kept.
bool has_to_be_asked(const DetectorInfo& info);

}  // namespace flatline::detect
