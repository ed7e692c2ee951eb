#include "base/platform.hpp"

#include <fcntl.h>
#include <sys/resource.h>
#include <unistd.h>
#ifdef __linux__
#include <sched.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/sysinfo.h>
#elif defined(__APPLE__)
#include <mach-o/dyld.h>
#endif

#include <algorithm>
#include <cerrno>
#include <climits>
#include <cmath>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <vector>

#include "base/text.hpp"

namespace flatline::platform {

#ifdef __linux__
// A container is a control group of version 2 or 1. Each group above it may have a limit too.
static std::vector<std::filesystem::path> control_groups(const std::string& controller) {
  std::vector<std::filesystem::path> out;
  std::ifstream groups("/proc/self/cgroup");
  for (std::string id, names, path;
       std::getline(std::getline(std::getline(groups, id, ':'), names, ':'), path);) {
    if (!names.empty() && ("," + names + ",").find("," + controller + ",") == std::string::npos)
      continue;
    const std::filesystem::path top = "/sys/fs/cgroup/" + (names.empty() ? "" : controller);
    for (auto group = std::filesystem::path(path).relative_path();; group = group.parent_path()) {
      out.push_back(top / group);
      if (group.empty()) break;
    }
  }
  return out;
}
#endif

unsigned usable_cores() {
  auto cores = static_cast<double>(sysconf(_SC_NPROCESSORS_ONLN));
#ifdef __linux__
  if (cpu_set_t allowed; sched_getaffinity(0, sizeof allowed, &allowed) == 0)
    cores = CPU_COUNT(&allowed);
  for (const std::filesystem::path& group : control_groups("cpu")) {
    double quota = 0, period = 0;
    std::ifstream(group / "cpu.max") >> quota >> period;
    std::ifstream(group / "cpu.cfs_quota_us") >> quota;
    std::ifstream(group / "cpu.cfs_period_us") >> period;
    if (quota > 0 && period > 0) cores = std::min(cores, std::ceil(quota / period));
  }
#endif
  return static_cast<unsigned>(std::max(1.0, cores));
}

double memory_limit() {
  double bytes = HUGE_VAL;
#ifdef __linux__
  if (struct sysinfo machine{}; sysinfo(&machine) == 0)
    bytes = static_cast<double>(machine.totalram + machine.totalswap) * machine.mem_unit;
  for (const std::filesystem::path& group : control_groups("memory")) {
    for (const char* name : {"memory.max", "memory.limit_in_bytes"}) {
      if (double limit = 0; std::ifstream(group / name) >> limit) bytes = std::min(bytes, limit);
    }
  }
#endif
  if (rlimit own{}; getrlimit(RLIMIT_AS, &own) == 0 && own.rlim_cur != RLIM_INFINITY)
    bytes = std::min(bytes, static_cast<double>(own.rlim_cur));
  return bytes;
}

int anonymous_file() {
#ifdef __linux__
  return memfd_create("flatline", MFD_CLOEXEC);  // It needs neither /tmp nor /proc.
#elif defined(__EMSCRIPTEN__)
  errno = ENOSYS;
  return -1;
#else
  std::error_code error;
  std::string name = (std::filesystem::temp_directory_path(error) / "flatline-XXXXXX").string();
  const int file = mkostemp(name.data(), O_CLOEXEC);
  if (file >= 0) unlink(name.c_str());
  return file;
#endif
}

// File systems that cannot do both in one step do them in two.
int rename_to_new(const std::string& from, const std::string& to) {
#if defined(__linux__) && defined(RENAME_NOREPLACE)
  if (renameat2(AT_FDCWD, from.c_str(), AT_FDCWD, to.c_str(), RENAME_NOREPLACE) == 0) return 0;
  if (errno != EINVAL && errno != ENOSYS) return errno;
#endif
  std::error_code error;
  if (std::filesystem::exists(std::filesystem::symlink_status(to, error))) return EEXIST;
  return std::rename(from.c_str(), to.c_str()) == 0 ? 0 : errno;
}

std::string program_path() {
  std::error_code error;
#ifdef __APPLE__
  std::uint32_t size = PATH_MAX;
  std::string path(size, '\0');
  if (_NSGetExecutablePath(path.data(), &size) != 0) return "";
  return std::filesystem::canonical(path.c_str(), error).string();
#else
  return std::filesystem::read_symlink("/proc/self/exe", error).string();
#endif
}

void adopt_orphans() {
#ifdef __linux__
  prctl(PR_SET_CHILD_SUBREAPER, 1);
#endif
}

std::set<pid_t> own_children() {
  std::set<pid_t> children;
  std::error_code error;
  for (std::filesystem::directory_iterator entry("/proc", error), end; !error && entry != end;
       entry.increment(error)) {
    const auto id = parse_count(entry->path().filename().string());
    std::string line;
    if (!id || !std::getline(std::ifstream(entry->path() / "stat"), line)) continue;
    // After the name in parentheses come a letter for the state, and the parent.
    const std::size_t parent = std::min(line.size(), line.rfind(')') + 4);
    if (line.substr(parent).starts_with(std::to_string(getpid()) + " "))
      children.insert(static_cast<pid_t>(id.value()));
  }
  return children;
}

}  // namespace flatline::platform
