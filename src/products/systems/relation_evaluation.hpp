#pragma once
// A relation with a layer in each of its roles: what its formulas come to.

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "systems/relation.hpp"

namespace flatline::systems {

/// What a result rests on beside the values that were read.
struct Doubts {
  std::string unknown;    ///< The first value that a template hides.
  bool is_guess = false;  ///< It used the default of something whose files are missing.
};

class Meeting {
 public:
  /// A role without a layer has its product's defaults. REQUIRES: the arguments outlive this.
  Meeting(const Relation& relation, std::vector<const Layer*> layers);

  /// The settings of a product, as formulas know them.
  static std::vector<Formula::Name> settings_of(const System& system);

  [[nodiscard]] const Relation& relation() const { return relation_; }
  [[nodiscard]] const Layer* layer(std::size_t role) const { return layers_[role]; }
  [[nodiscard]] std::string product(std::size_t role) const;

  /// The first role behaves as this system from now on.
  void set_first_system(const System& system) { systems_.front() = system; }
  /// The mean end of each step, in seconds, or the doubts that hide them.
  void set_step_ends(std::vector<double> ends_s, Doubts doubts);

  double value(const Formula& formula, Doubts& doubts) const;
  /// False only if one of them surely does not hold.
  bool may_hold(const Conditions& conditions, Doubts& doubts) const;
  /// The text. `at` becomes the first place that it names.
  std::string render(const Wording& wording, config::Given& at) const;

 private:
  struct FactValue {
    std::optional<double> amount;  // nothing: unknown
    std::optional<config::Given> given;
  };
  double term(std::size_t place, bool as_asked, Doubts& doubts) const;
  [[nodiscard]] const LayerFact& fact_of(const Term& term) const;
  [[nodiscard]] const FactValue& read(std::size_t place) const;
  std::string value_with_origin(std::size_t place, config::Given& at) const;

  const Relation& relation_;
  std::vector<const Layer*> layers_;
  std::vector<System> systems_;
  std::vector<double> ends_s_;
  Doubts of_steps_;
  mutable std::map<std::size_t, FactValue> facts_;  // by term
};

/// Nothing if the relation has no steps. Tells the meeting their ends.
std::optional<Recovery> recovery_of(Meeting& meeting);

}  // namespace flatline::systems
