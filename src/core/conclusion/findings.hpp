#pragma once
// Caches in the results folder the extra simulations that test a recommended setting. They can take
// most of a sweep's time, so the same question on the same results does not repeat them.

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "conclusion/headroom.hpp"
#include "conclusion/whole_curves.hpp"

namespace flatline::study {

/// Each part is empty until it has been worked out.
struct Findings {
  std::optional<HeadroomChoice> headroom;
  /// The cells of Conclusion::worse_line, each with its false alarms a second.
  std::optional<std::vector<std::pair<std::int64_t, double>>> worse_rates;
  std::optional<std::vector<report::GroupRate>> groups;
  std::optional<std::optional<report::Incident>> incident;
  std::optional<std::vector<report::Margin>> margins;
  std::optional<UnlistedValues> unlisted;
  std::optional<std::optional<report::NextStep>> faster;
  std::optional<std::string> current_rows;  ///< As CSV, if the sweep does not list the setting.
};

/// Gives this part of the effort's findings. It calls `find` only if the part is not known yet.
template <typename Part, typename Find>
Part find_once(const Effort& effort, std::optional<Part> Findings::*part, const Find& find) {
  if (effort.findings == nullptr) return find();
  std::optional<Part>& known = effort.findings->*part;
  return known ? *known : known.emplace(find());
}

/// A line that names a folder's tables, its plan, and the targets of the question.
std::string input_digest(const std::string& folder, const sweep::Plan& plan, Judging judging);

/// The findings of a results folder, for one question.
class KeptFindings {
 public:
  /// Reads the stored findings if this version wrote them for the same tables, plan, targets,
  /// headroom and preference. REQUIRES: `plan` and `judging` outlive this object.
  KeptFindings(std::string folder, const sweep::Plan& plan, const Judging& judging);

  [[nodiscard]] Findings& findings() { return findings_; }
  /// Writes what is new. A folder that cannot be written only loses time, so that is no error.
  void keep();

 private:
  const sweep::Plan& plan_;
  const Judging& judging_;
  std::string folder_, stored_;
  std::string input_digest_;  // Empty until it is needed, because it hashes whole tables.
  Findings findings_;
};

}  // namespace flatline::study
