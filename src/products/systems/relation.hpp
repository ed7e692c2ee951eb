#pragma once
// Holds the rules from scenarios/layers on how timeouts of dependent products must fit together.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "config/reach.hpp"
#include "systems/formula.hpp"
#include "systems/layers.hpp"

namespace flatline::systems {

/// A property of a product that a relation uses and that is not a setting. It comes from one of
/// `mentions`, `trait` and `paths`.
struct LayerFact {
  std::string name;
  config::Paths mentions;  ///< 1 if the product's files mention one of these.
  std::string trait;       ///< 1 if the block has this trait with one of the values in `is`.
  std::vector<std::string> is;
  config::Paths paths;  ///< The value at one of these paths.
  std::string unit;     ///< The unit of a bare number: "s", "ms" or "flag".
  double usual = 0;
  bool is_beside = false;  ///< The fact may stand in any file next to the product's files.
  bool is_guess = false;   ///< An absent fact may well be set in files that were not given.
  config::Routes routes =
      {};  ///< If it has a key, the fact is the least value of a proxy's routes.

  [[nodiscard]] bool is_time() const { return unit == "s" || unit == "ms"; }
};
const std::vector<LayerFact>& facts_of_layer(const std::string& product);
/// Parses a time into nanoseconds, or a flag into 0 or 1. Nothing if the text is invalid.
std::optional<double> amount_of(const LayerFact& fact, const std::string& text);

/// What a name in a formula stands for.
struct Term {
  enum class Kind : std::uint8_t {
    setting,
    fact,
    survives,
    notices,
    must_survive,
    value,
    step,
    silence
  };
  Kind kind = Kind::setting;
  std::size_t role = 0;  ///< The role's index. For a value or a step, the index of that instead.
  std::string name;      ///< Without the role.
};

/// "a <= b", "a < b", or "a" for "0 < a".
struct Inequality {
  std::optional<Formula> less;
  Formula more;
  bool may_equal = false;
};
using Conditions = std::vector<Inequality>;

/// Literal text, and the placeholder that follows it: a formula, a role's product, or the file and
/// line of a role or a term.
struct Phrase {
  std::string before;
  std::optional<Formula> formula;
  std::optional<std::size_t> role, term;
  bool is_place = false;
};
using Wording = std::vector<Phrase>;

struct ConflictRule {
  std::string name, source;
  Harm harm = Harm::remark;
  Conditions when, needs;  ///< The layers conflict if `when` holds and `needs` fails or is empty.
  Wording text;
  std::vector<Wording> warns;  ///< For each of the first two roles; empty: no warning.
};

/// A time that is uniform between `from` and `to`, and then capped at `at_most`.
struct UniformDelay {
  Formula from, to;
  std::optional<Formula> at_most;
};

struct StepRule {
  std::string name, label, title;
  std::vector<std::size_t> after;  ///< The step begins when all these steps have ended.
  std::vector<UniformDelay> takes;
};

struct VariantRule {
  std::string title;
  Conditions when;
  std::size_t needed_role = 0, step = 0;
  std::vector<UniformDelay> takes;  ///< Replaces the delays of the step.
};

struct Role {
  std::string name;
  std::vector<std::string> products;
};

struct Relation {
  std::string title, crash, otherwise, source;
  std::vector<Role> roles;  ///< The two roles of "between", then the optional ones of "with".
  std::vector<Term> terms;
  std::vector<Formula> values;
  Conditions when;
  /// If these hold, the first role's files name the second product, and the relation applies even
  /// without that product's files.
  Conditions named_by;
  /// If there are any, the second role is another block of the product that shares these traits.
  std::vector<std::string> same;
  std::vector<StepRule> steps;
  std::vector<VariantRule> variants;
  std::vector<ConflictRule> conflicts;
};

/// The relations in which one of these products has one of the first two roles.
std::vector<Relation> relations_with(const std::vector<std::string>& products);

}  // namespace flatline::systems
