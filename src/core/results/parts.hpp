#pragma once
// The parts that a folder holds, whoever wrote them, and the one file of them that is ours to
// write.

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "flatline/base/result.hpp"
#include "part_log.hpp"
#include "results/store.hpp"

namespace flatline::results {

/// The parts of who has the folder to himself.
inline constexpr std::string_view kParts = ".flatline-parts";

/// The file of a shard that is done: "shard-3-of-50". While it is worked on, each process has a
/// file of its own, so that none needs to wait for, or trust, another.
std::string file_of(const Shard& shard);
/// Which shard a file belongs to, done or worked on; nothing if it is no such file, whatever it
/// looks like.
std::optional<Shard> shard_of(std::string_view file);

class Parts {
 public:
  /// For who has the folder to himself: reads what all have left. Nothing if another process is at
  /// work alone as well.
  static Result<std::unique_ptr<Parts>> alone(const std::string& folder, const std::string& plan);
  /// For a shard: reads what it has left before, and what a process alone has.
  static Result<std::unique_ptr<Parts>> of_shard(const std::string& folder, const std::string& plan,
                                                 const Shard& shard);

  /// These may be called from several threads.
  Result<std::monostate> add(Kept kept, std::uint64_t number, std::string_view bytes);
  [[nodiscard]] bool has(std::uint64_t number) const;
  [[nodiscard]] Result<std::string> read(std::uint64_t number) const;
  /// What is there of a part that is not finished, from each file that has some.
  [[nodiscard]] std::vector<std::string> begun(std::uint64_t number) const;

  /// Whether nobody has removed what this process alone keeps here.
  [[nodiscard]] bool is_in_place() const { return own_->is_in_place(); }
  /// Whether the shard's file is there and whole.
  [[nodiscard]] bool is_delivered() const { return delivered_; }
  /// Writes the shard's file from the parts with these numbers. REQUIRES: each is there.
  Result<std::monostate> deliver(const std::vector<std::uint64_t>& numbers);
  /// Removes what this shard's processes have left: it is of no more use. Who else may be at work
  /// has it open.
  void remove_working() const;

 private:
  // A whole part that another file has.
  struct Found {
    std::uint64_t number = 0;
    std::size_t log = 0;
    auto operator<=>(const Found&) const = default;
  };
  Parts(std::string folder, std::string plan, std::optional<Shard> shard)
      : folder_(std::move(folder)), plan_(std::move(plan)), shard_(shard) {}
  void look_at(const std::string& file);
  Result<std::monostate> begin();
  [[nodiscard]] const PartLog* log_of(std::uint64_t number) const;
  // What this process has written; null before its first part.
  [[nodiscard]] const PartLog* own() const;

  std::string folder_;
  std::string plan_;
  std::optional<Shard> shard_;
  bool delivered_ = false;
  std::unique_ptr<PartLog> own_;  // of a shard: when it has its first part
  mutable std::mutex begins_;
  std::vector<std::unique_ptr<PartLog>> others_;
  std::vector<Found> found_;  // sorted
};

}  // namespace flatline::results
