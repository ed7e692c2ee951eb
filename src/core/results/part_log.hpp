#pragma once
// Finished parts of a run in one file. Parts are added at its end as they come, without waiting for
// the disk: a killed process loses nothing, a power cut the last moments, and what was written only
// in part is known by its SHA-256. That also covers the plan: parts of another one, which somebody
// may have left in the folder, count as damaged.

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <variant>

#include "flatline/base/result.hpp"
#include "results/store.hpp"

namespace flatline::results {

class PartLog {
 public:
  /// Opens or creates the file and finds the parts in it. Nothing if another process has it open:
  /// the lock (flock) lasts as long as this object, and ends with its process. File systems without
  /// locks are taken as they are.
  static Result<std::unique_ptr<PartLog>> open(const std::string& path, const std::string& plan);
  /// Creates the file, locked in the same way. Fails with EEXIST if it is there.
  static Result<std::unique_ptr<PartLog>> create(const std::string& path, const std::string& plan);
  /// To read what is there, whoever may be writing. Nothing if it cannot be read.
  static std::unique_ptr<PartLog> look(const std::string& path, const std::string& plan);
  PartLog(const PartLog&) = delete;
  PartLog& operator=(const PartLog&) = delete;
  ~PartLog();

  /// Who opened the file last: "process 123 on host"; empty if it does not say.
  static std::string owner(const std::string& path);
  /// Whether a process has it open to write.
  static bool is_at_work(const std::string& path);

  /// These may be called from several threads. What is kept twice counts as it was kept last.
  Result<std::monostate> add(Kept kept, std::uint64_t number, std::string_view bytes);
  [[nodiscard]] bool has(Kept kept, std::uint64_t number) const;
  /// Fails if it is absent or was damaged since.
  [[nodiscard]] Result<std::string> read(Kept kept, std::uint64_t number) const;

  /// How many it holds.
  [[nodiscard]] std::size_t count(Kept kept) const;
  /// All that it holds, in order.
  void for_each(const std::function<void(Kept, std::uint64_t)>& use) const;
  /// Whether the file is still where it was opened: nobody has removed or replaced it.
  [[nodiscard]] bool is_in_place() const;
  /// Whether there are parts, and none of them is of this plan, or good.
  [[nodiscard]] bool is_foreign() const { return damaged_ > 0 && places_.empty(); }
  /// Whether it was written whole (write_whole) and nothing of it has changed.
  [[nodiscard]] bool is_whole() const { return whole_; }

  /// One that is in the log: whether it is whole, and its number.
  using Name = std::pair<std::uint64_t, Kept>;
  /// Writes a file of these parts, which `read` gives: whole or not at all, and the same bytes
  /// whoever writes it.
  static Result<std::monostate> write_whole(
      const std::string& path, const std::string& plan, const std::vector<Name>& names,
      const std::function<Result<std::string>(const Name&)>& read);

 private:
  struct Place {
    std::uint64_t offset = 0, size = 0;  // of its bytes
    std::uint64_t checksum = 0;  // of them, when they were written or their digest was right
  };
  PartLog(std::string path, std::string plan, int fd)
      : path_(std::move(path)), plan_(std::move(plan)), fd_(fd) {}
  Result<std::monostate> find_parts();
  Result<std::monostate> sign();
  void release(const Place& place) const;

  std::string path_;
  std::string plan_;
  int fd_ = -1;
  std::uint64_t end_ = 0;    // of the last whole part
  std::size_t damaged_ = 0;  // parts, when it was opened
  bool whole_ = false;
  bool of_one_alone_ = false;
  std::map<Name, Place> places_;
  mutable Place read_last_;  // of the large parts
  mutable std::mutex mutex_;
};

}  // namespace flatline::results
