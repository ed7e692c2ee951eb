#pragma once
// Evaluates a relation: a rule from scenarios/layers on how the timeouts of products interact, such
// as those of a proxy and its server. A layer is one product as the user has configured it.

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "systems/relation.hpp"

namespace flatline::systems {

/// What makes a result uncertain.
struct Doubts {
  std::string unknown;     ///< The first value that a template hides.
  bool is_guess = false;   ///< A default was used for something whose files are missing.
  std::string least = {};  ///< A product's property for which the least possible value was used.
};

/// One relation, with a layer in each of its roles.
class RelationContext {
 public:
  /// A role without a layer gets its product's defaults. REQUIRES: the relation and the layers
  /// outlive this object.
  RelationContext(const Relation& relation, std::vector<const Layer*> layers);

  /// The names by which formulas refer to a product's settings.
  static std::vector<Formula::Name> settings_of(const System& system);

  [[nodiscard]] const Relation& relation() const { return relation_; }
  [[nodiscard]] const Layer* layer(std::size_t role) const { return layers_[role]; }
  [[nodiscard]] std::string product(std::size_t role) const;

  /// Replaces the system in the first role for all later evaluations.
  void set_first_system(const System& system) { systems_.front() = system; }
  /// Sets the mean time in seconds at which each step of a recovery ends, and the doubts on them.
  void set_step_ends(std::vector<double> ends_s, Doubts doubts);

  double value(const Formula& formula, Doubts& doubts) const;
  /// False only if one of the conditions surely fails.
  bool may_hold(const Conditions& conditions, Doubts& doubts) const;
  /// Fills in the placeholders. If `at` has no file yet, it gets the first place that is named.
  std::string render(const Wording& wording, config::Given& at) const;

 private:
  struct FactValue {
    std::optional<double> amount;  // nothing: unknown
    std::optional<config::Given> given;
    bool is_least = false;
  };
  static FactValue read_on_routes(const Layer& layer, const LayerFact& fact);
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

/// Nothing if the relation has no steps. Also calls set_step_ends() on `context`.
std::optional<Recovery> recovery_of(RelationContext& context);

}  // namespace flatline::systems
