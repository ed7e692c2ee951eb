#include "parts.hpp"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <filesystem>

#include "base/text.hpp"
#include "files.hpp"
#include "flatline/base/check.hpp"

namespace flatline::results {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view kShard = "shard-";
constexpr std::string_view kOf = "-of-";

std::optional<std::size_t> count_at(std::string_view text, std::size_t from) {
  const std::size_t end = std::min(text.find_first_not_of("0123456789", from), text.size());
  const auto count = parse_count(text.substr(from, end - from));
  if (!count.ok() || count.value() < 1) return std::nullopt;
  return static_cast<std::size_t>(count.value());
}

// The names of all files in the folder, in order.
std::vector<std::string> files_in(const std::string& folder) {
  std::vector<std::string> names;
  std::error_code error;
  for (fs::directory_iterator at(folder, error); !error && at != fs::directory_iterator();
       at.increment(error)) {
    names.push_back(at->path().filename().string());
  }
  std::sort(names.begin(), names.end());
  return names;
}

std::string own_name(const Shard& shard, int tries) {
  std::array<char, 64> host{};
  if (::gethostname(host.data(), host.size() - 1) != 0) host[0] = '\0';
  return std::string(kWorking) + file_of(shard) + "-" + host.data() + "-" +
         std::to_string(::getpid()) + "-" + std::to_string(tries);
}

}  // namespace

std::string file_of(const Shard& shard) {
  return std::string(kShard) + std::to_string(shard.number) + std::string(kOf) +
         std::to_string(shard.of);
}

std::optional<Shard> shard_of(std::string_view file) {
  const bool is_working = file.starts_with(kWorking);
  if (is_working) file.remove_prefix(kWorking.size());
  const std::size_t of = file.find(kOf);
  if (!file.starts_with(kShard) || of == std::string_view::npos) return std::nullopt;
  const auto number = count_at(file, kShard.size()), all = count_at(file, of + kOf.size());
  if (!number || !all || *number > *all) return std::nullopt;
  const Shard shard{*number, *all};
  const std::string name = file_of(shard);
  if (!file.starts_with(name)) return std::nullopt;
  // Who works on it puts his name behind it.
  const std::string_view rest = file.substr(name.size());
  return (is_working ? rest.starts_with('-') : rest.empty()) ? std::optional(shard) : std::nullopt;
}

Result<std::unique_ptr<Parts>> Parts::alone(const std::string& folder, const std::string& plan) {
  std::unique_ptr<Parts> parts(new Parts(folder, plan, std::nullopt));
  auto own = PartLog::open(folder + "/" + std::string(kParts), plan);
  if (!own) return own.problems();
  if (!own.value()) return std::unique_ptr<Parts>();
  parts->own_ = std::move(own).value();
  for (const std::string& name : files_in(folder)) {
    if (shard_of(name)) parts->look_at(name);
  }
  std::sort(parts->found_.begin(), parts->found_.end());
  return parts;
}

Result<std::unique_ptr<Parts>> Parts::of_shard(const std::string& folder, const std::string& plan,
                                               const Shard& shard) {
  std::unique_ptr<Parts> parts(new Parts(folder, plan, shard));
  for (const std::string& name : files_in(folder)) {
    if (shard_of(name) == shard || name == kParts) parts->look_at(name);
    if (name == file_of(shard) && !parts->others_.empty())
      parts->delivered_ = parts->others_.back()->is_whole();
  }
  std::sort(parts->found_.begin(), parts->found_.end());
  return parts;
}

// What cannot be read, or is gone by now, is as if it were not there: its work is done again.
void Parts::look_at(const std::string& file) {
  std::unique_ptr<PartLog> log = PartLog::look(folder_ + "/" + file, plan_);
  if (!log) return;
  log->for_each([&](Kept kept, std::uint64_t number) {
    if (kept == Kept::whole) found_.push_back({number, others_.size()});
  });
  others_.push_back(std::move(log));
}

Result<std::monostate> Parts::begin() {
  const std::lock_guard lock(begins_);
  for (int tries = 0; !own_; ++tries) {
    const std::string path = folder_ + "/" + own_name(*shard_, tries);
    std::error_code error;
    if (fs::exists(path, error)) continue;  // of a process that had our number
    auto created = PartLog::create(path, plan_);
    if (!created) return created.problems();
    own_ = std::move(created).value();
  }
  return std::monostate{};
}

Result<std::monostate> Parts::add(Kept kept, std::uint64_t number, std::string_view bytes) {
  if (auto begun = begin(); !begun) return begun;
  return own_->add(kept, number, bytes);
}

const PartLog* Parts::own() const {
  const std::lock_guard lock(begins_);
  return own_.get();
}

const PartLog* Parts::log_of(std::uint64_t number) const {
  if (const PartLog* log = own(); log != nullptr && log->has(Kept::whole, number)) return log;
  const auto found = std::lower_bound(found_.begin(), found_.end(), Found{number, 0});
  return found != found_.end() && found->number == number ? others_[found->log].get() : nullptr;
}

bool Parts::has(std::uint64_t number) const {
  return log_of(number) != nullptr;
}

Result<std::string> Parts::read(std::uint64_t number) const {
  const PartLog* log = log_of(number);
  if (log != nullptr) return log->read(Kept::whole, number);
  Problem problem;
  problem.file = folder_;
  problem.message = "part " + std::to_string(number) + " is missing";
  return problem;
}

std::vector<std::string> Parts::begun(std::uint64_t number) const {
  std::vector<std::string> all;
  const auto take = [&](const PartLog& log) {
    if (!log.has(Kept::begun, number)) return;
    if (auto bytes = log.read(Kept::begun, number)) all.push_back(std::move(bytes).value());
  };
  if (const PartLog* log = own()) take(*log);
  for (const auto& log : others_) take(*log);
  return all;
}

Result<std::monostate> Parts::deliver(const std::vector<std::uint64_t>& numbers) {
  FLATLINE_CHECK(shard_.has_value(), "only a shard is delivered");
  std::vector<PartLog::Name> names;
  for (const std::uint64_t number : numbers)
    names.emplace_back(number, has(number) ? Kept::whole : Kept::begun);
  const auto written = PartLog::write_whole(
      folder_ + "/" + file_of(*shard_), plan_, names,
      [&](const PartLog::Name& name) -> Result<std::string> {
        if (name.second == Kept::whole) return read(name.first);
        FLATLINE_CHECK(own_ != nullptr, "what is begun was kept last by this process");
        return own_->read(Kept::begun, name.first);
      });
  if (!written) return written;
  delivered_ = true;
  remove_working();
  return std::monostate{};
}

void Parts::remove_working() const {
  for (const std::string& name : files_in(folder_)) {
    std::error_code error;
    if (name.starts_with(kWorking) && shard_of(name) == *shard_)
      fs::remove(folder_ + "/" + name, error);
  }
}

}  // namespace flatline::results
