#pragma once
// Which pause each setting of a product's run or sweep survives. No results folder stores that, so
// it is simulated for the settings that are shown.

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "report/text/text.hpp"
#include "results/source.hpp"
#include "sweep/plan.hpp"
#include "systems/system.hpp"

namespace flatline::study {

/// The product that the folder's command named. Only the product knows which state is its verdict;
/// the stored scenario does not say.
std::optional<systems::System> product_of(const results::Source& source);

class CellSurvival {
 public:
  /// Null unless the folder holds a simulation of a product that this flatline can plan again.
  static std::shared_ptr<CellSurvival> of(const std::string& folder);
  CellSurvival(sweep::Plan plan, std::string state);

  /// The survived pause as survives_text() writes it; "-" if the cell has no row for the product's
  /// verdict.
  [[nodiscard]] std::string text(std::int64_t cell);
  /// The same rows with a last column "survives_s". It is filled in the row of each verdict, for
  /// the first most_listed() cells. REQUIRES: this object outlives the result.
  [[nodiscard]] results::TableLots beside(const results::TableLots& rows);
  /// A sentence if beside() leaves cells out; else empty.
  [[nodiscard]] std::string left_out() const;

 private:
  struct Survived {
    std::string state;  ///< Empty: the cell has no verdict.
    std::optional<double> seconds;
  };
  const Survived& survived(std::int64_t cell);
  [[nodiscard]] std::size_t most_listed() const;

  sweep::Plan plan_;
  std::string state_;
  std::map<std::int64_t, Survived> known_;
};

}  // namespace flatline::study
