// Reads and writes programs.json, which identifies the --program detectors of a results folder.
#include "results/program_records.hpp"

#include <nlohmann/json.hpp>

#include "base/failure.hpp"
#include "base/open_input.hpp"
#include "results/store.hpp"

namespace flatline::results {

std::string programs_json(const std::vector<ProgramRecord>& records) {
  nlohmann::ordered_json all = nlohmann::ordered_json::array();
  for (const ProgramRecord& record : records) {
    all.push_back({{"label", record.label},
                   {"command", record.command},
                   {"heartbeats", record.heartbeats},
                   {"answers_sha256", record.answers_sha256}});
  }
  return all.dump(2, ' ', false, nlohmann::json::error_handler_t::replace) + "\n";
}

std::vector<ProgramRecord> programs_in(const std::string& folder) {
  const std::string path = folder + "/" + kProgramsFile;
  std::vector<ProgramRecord> records;
  if (!is_plain_file(path)) return records;
  const std::string text = value_or_fail(read_file(path), kInputOutput);
  try {
    for (const nlohmann::ordered_json& one : nlohmann::ordered_json::parse(text))
      records.push_back(
          {one.at("label"), one.at("command"), one.at("heartbeats"), one.at("answers_sha256")});
  } catch (const nlohmann::json::exception&) {
    fail(kInputOutput,
         path + ": this is damaged; expected the list of programs that flatline wrote");
  }
  return records;
}

std::string with_other_answers(const std::vector<ProgramRecord>& one,
                               const std::vector<ProgramRecord>& other) {
  for (const ProgramRecord& a : one) {
    for (const ProgramRecord& b : other) {
      if (a.label == b.label && a.answers_sha256 != b.answers_sha256) return a.label;
    }
  }
  return {};
}

}  // namespace flatline::results
