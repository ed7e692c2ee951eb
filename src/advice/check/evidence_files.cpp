// Tells logs from configurations. After `--evidence *.log` the shell leaves all logs but the first
// among the configurations.

#include <filesystem>

#include "base/failure.hpp"
#include "check/sources.hpp"
#include "loading/input_file.hpp"
#include "recordings/observed.hpp"
#include "trace/text/rotated.hpp"

namespace flatline::study {

bool is_evidence(const ConfigFile& file) {
  if (is_folder(file)) return false;
  const std::filesystem::path name = trace::without_rotation(file.name);
  if (name.extension() == ".log") return true;
  const Result<trace::Format> format = trace::format_of(file.path);
  if (!format.ok() || loading::is_empty_file(file.path)) return false;
  const trace::Format found = format.value();
  // Any text may look like a table, and Kubernetes writes configurations and events alike.
  const bool may_configure = found == trace::Format::table || found == trace::Format::matrix ||
                             found == trace::Format::round_trip_list ||
                             found == trace::Format::kubernetes ||
                             found == trace::Format::kubernetes_yaml;
  if (!may_configure && found != trace::Format::json_lines) return true;
  if (may_configure && !products_configured(file).empty()) return false;
  try {
    return Observed({{file.path, {}, "auto"}}, {}).kind() != trace::Kind::round_trips;
  } catch (const Failure&) {
    return false;
  }
}

}  // namespace flatline::study
