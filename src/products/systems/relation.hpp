#pragma once
// What the files of scenarios/layers say, read.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "flatline/systems/layers.hpp"
#include "systems/formula.hpp"

namespace flatline::systems {

/// What a relation knows of a product beside its settings. It is read in one of three ways.
struct LayerFact {
  std::string name;
  config::Paths mentions;  ///< It is 1 if the product's files mention one of these.
  std::string trait;       ///< It is 1 if the block has this trait with one of the values `is`.
  std::vector<std::string> is;
  config::Paths paths;             ///< It is the value at one of these paths,
  bool is_among_settings = false;  ///< or at its name where the product's settings stand.
  std::string unit;                ///< Of a bare number: "s", "ms" or "flag".
  double usual = 0;
  bool is_beside = false;  ///< It may stand in any file beside the product's.
  bool is_guess = false;   ///< If it is absent, it may well be set in files that were not given.

  [[nodiscard]] bool is_time() const { return unit == "s" || unit == "ms"; }
};
const std::vector<LayerFact>& facts_of_layer(const std::string& product);
/// In nanoseconds, or 0 and 1. Nothing if the text is no such value.
std::optional<double> amount_of(const LayerFact& fact, const std::string& text);

/// What a name in a formula stands for.
struct Term {
  enum class Kind : std::uint8_t { setting, fact, survives, notices, value, step, silence };
  Kind kind = Kind::setting;
  std::size_t role = 0;  ///< Of a value or a step, its own place.
  std::string name;      ///< Without the role.
};

/// "a <= b", "a < b", or "a" for "0 < a".
struct Inequality {
  std::optional<Formula> less;
  Formula more;
  bool may_equal = false;
};
using Conditions = std::vector<Inequality>;

/// A text with what its braces name: a formula, a role, or the place of a role or a term.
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
  Conditions when, needs;  ///< Without `needs` it always holds that they conflict.
  Wording text;
  std::vector<Wording> warns;  ///< For each of the first two roles; empty: no warning.
};

/// A time that is equally likely anywhere from one end to the other, and is then cut.
struct UniformDelay {
  Formula from, to;
  std::optional<Formula> at_most;
};

struct StepRule {
  std::string name, label, title;
  std::vector<std::size_t> after;  ///< It begins when the last of these has ended.
  std::vector<UniformDelay> takes;
};

struct VariantRule {
  std::string title;
  Conditions when;
  std::size_t needed_role = 0, step = 0;
  std::vector<UniformDelay> takes;  ///< In place of those of the step.
};

struct Role {
  std::string name;
  std::vector<std::string> products;
};

struct Relation {
  std::string title, crash, otherwise, source;
  std::vector<Role> roles;  ///< The two that it is between, then those that may be missing.
  std::vector<Term> terms;
  std::vector<Formula> values;
  Conditions when;
  Conditions named_by;  ///< The first role's files name the second, so that one may be missing.
  std::vector<StepRule> steps;
  std::vector<VariantRule> variants;
  std::vector<ConflictRule> conflicts;
};

/// The relations in which one of these products has one of the first two roles.
std::vector<Relation> relations_with(const std::vector<std::string>& products);

}  // namespace flatline::systems
