#include "shards/shared_work.hpp"

#include <filesystem>

#include "base/failure.hpp"
#include "results/sha256.hpp"

namespace flatline::study {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kNameDigits = 16;  // of the question's digest
// Version 0.1.0 named its folders with this prefix. Another prefix would lose half-done work.
constexpr const char* kDigestPrefix = "0.1.0\n";

}  // namespace

SharedWork::SharedWork(const std::string& folder, const std::string& question,
                       const results::Shard& shard)
    : folder_(folder + "/.flatline-work-" +
              results::sha256_hex(kDigestPrefix + std::to_string(shard.of) + "\n" + question)
                  .substr(0, kNameDigits)) {
  std::error_code error;
  fs::create_directories(folder_, error);
  if (error) fail(kInputOutput, folder_ + ": " + error.message());
  together_.shard = shard;
  // The digest of the rest stands in the first line.
  together_.read = [this](const std::string& name) -> std::optional<std::string> {
    auto bytes = results::read_file(folder_ + "/" + name);
    const std::size_t line = bytes ? bytes.value().find('\n') : std::string::npos;
    if (line == std::string::npos) return std::nullopt;
    std::string rest = bytes.value().substr(line + 1);
    if (results::sha256_hex(rest) != bytes.value().substr(0, line)) return std::nullopt;
    return rest;
  };
  together_.write = [this](const std::string& name, const std::string& bytes) {
    // If that fails, the others do it themselves.
    (void)results::write_file(folder_ + "/" + name, results::sha256_hex(bytes) + "\n" + bytes);
  };
}

void SharedWork::remove() const {
  std::error_code error;
  fs::remove_all(folder_, error);
}

}  // namespace flatline::study
