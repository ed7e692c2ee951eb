#pragma once
// programs.json: what a results folder knows of the programs that judged in it. The commands are
// there for people. Nothing ever starts one.

#include <cstdint>
#include <string>
#include <vector>

namespace flatline::results {

inline constexpr const char* kProgramsFile = "programs.json";

struct ProgramRecord {
  std::string label, command;
  /// The heartbeats that the digest covers: all of a replay, and a sample of a simulation.
  std::int64_t heartbeats = 0;
  std::string answers_sha256 = {};  ///< Of what the program wrote for these.
};

std::string programs_json(const std::vector<ProgramRecord>& records);

/// None if the folder has no such file. Throws Failure(kInputOutput) if the file is damaged.
std::vector<ProgramRecord> programs_in(const std::string& folder);

/// The label of a program that is in both lists, with other answers; empty if there is none.
std::string with_other_answers(const std::vector<ProgramRecord>& one,
                               const std::vector<ProgramRecord>& other);

}  // namespace flatline::results
