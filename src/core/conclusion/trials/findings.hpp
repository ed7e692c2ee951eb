#pragma once
// Caches in the results folder the extra simulations that test a recommended setting. They can take
// most of a sweep's time, so the same question on the same results does not repeat them.

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "conclusion/conclusion.hpp"
#include "conclusion/steps/unlisted_value.hpp"
#include "conclusion/trials/headroom.hpp"

namespace flatline::conclusion {

/// Each part is empty until it has been worked out.
struct Findings {
  std::optional<HeadroomChoice> headroom;
  /// The cells of Margins::worse_line, each with its false alarms a second.
  std::optional<std::vector<std::pair<std::int64_t, double>>> worse_rates;
  std::optional<std::vector<GroupRate>> groups;
  std::optional<std::optional<Incident>> incident;
  std::optional<std::vector<Margin>> margins;
  std::optional<UnlistedValues> unlisted;
  std::optional<std::string> current_rows;  ///< As CSV, if the sweep does not list the setting.
  std::optional<std::pair<Weighing, std::vector<LostTime>>> costs;  ///< By point of the grid.
};

/// Calls `find` only if this part of the findings is not known yet.
template <typename Part, typename Find>
const Part& find_once(std::optional<Part>& known, const Find& find) {
  return known ? *known : known.emplace(find());
}

/// A line that names the tables of a folder, its plan, and the targets and rules of the question.
std::string input_digest(const MeasuredTable& table, Question question);

/// The findings of a results folder, for one question.
class KeptFindings : public Findings {
 public:
  /// Reads the stored findings if the depth of the question takes them, and if this version wrote
  /// them for the same tables, plan, targets, headroom and preference.
  KeptFindings(const MeasuredTable& table, const Question& question);

  /// Writes what is new. A folder that cannot be written only loses time, so that is no error.
  void keep(const MeasuredTable& table, const Question& question);

 private:
  std::string stored_;
  std::string input_digest_;  // Empty until it is needed, because it hashes whole tables.
};

}  // namespace flatline::conclusion
