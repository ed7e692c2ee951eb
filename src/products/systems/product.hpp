#pragma once
// What a file of scenarios/systems says, read; and its settings worked out.

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "flatline/base/result.hpp"
#include "flatline/scenario/document.hpp"
#include "systems/formula.hpp"
#include "systems/system.hpp"

namespace flatline::systems {

/// How a product writes a setting. Inside, times are nanoseconds.
enum class Unit { time, ms, s, number, count, word };

inline bool is_time(Unit unit) {
  return unit == Unit::time || unit == Unit::ms || unit == Unit::s;
}

/// A value, a multiple of another setting, or a formula.
struct Quantity {
  double value = 0;               ///< Or how many times the other.
  std::optional<std::size_t> of;  ///< The other's place among the parameters.
  std::optional<Formula> formula = {};
  std::string means = {};    ///< The formula as people are told it.
  Unit unit = Unit::number;  ///< Its value is cut to what this unit can say.
};

/// One end of a range.
struct Bound {
  Quantity at;
  bool is_upper = false;
  bool is_allowed = true;  ///< The value itself, and not only what lies inside.
};

/// Where a setting goes in the scenario: as it is, or a multiple of it, up to a limit.
struct Target {
  std::string pointer;
  double times = 1;
  std::optional<std::size_t> times_of;  ///< Another setting, by which it is multiplied as well.
  std::optional<std::size_t> plus;      ///< Another setting's place, which is added.
  std::optional<double> most;
  std::optional<Formula> formula;  ///< In place of the setting's own value.
  /// The setting counts the first nodes of this group, which are written with the groups `besides`.
  std::string first_of;
  std::string prefix;  ///< Stands before the value: "v" makes "v3".
  std::vector<std::string> besides;
};

/// What a setting comes to in one kind of failure.
struct FactCase {
  std::string name, title;
  Quantity amount;
};

struct Fact {
  std::string name;
  std::string meaning;
  Unit unit = Unit::count;
  bool bare_is_ms = false;         ///< A time without a unit is taken for milliseconds.
  bool has_fractions = false;      ///< Seconds need not be whole.
  std::vector<std::string> words;  ///< Of a word: what it may be. Its amount is the place here.
  std::vector<Quantity> usual;     ///< The default: one, or one per release or word of the profile.
  std::vector<Bound> bounds;       ///< Lower ones first.
  bool is_clamped = false;         ///< What lies beyond is brought back in silence, not refused.
  bool has_own_limit = false;      ///< The upper end is flatline's, not the product's.
  std::optional<Quantity> step;    ///< The product cuts it to a whole multiple of this.
  enum class Rounding : std::uint8_t { down, nearest, up } rounding = Rounding::down;
  std::optional<Quantity> follows;  ///< What tune makes of it with the dial, unless it is set.
  bool only_if_set = false;         ///< Its default is that of the scenario.
  std::vector<Target> sets;
  std::vector<FactCase> cases;  ///< If it has some, its default is the largest of them.

  [[nodiscard]] Unit finest_unit() const {
    return has_fractions && unit == Unit::s ? Unit::time : unit;
  }

  /// A switch has no third value. Other words may lack one that is not simulated.
  [[nodiscard]] bool is_switch() const {
    return words.size() == 2 && (words[0] == "off" || words[0] == "false");
  }
};

struct Release {
  std::string from, to;  ///< Both among them; `to` is empty for the newest.
};

/// A step of what happens after a crash, as its file tells it.
struct Step {
  Stage stage;                                           ///< Without what follows from settings.
  std::vector<std::pair<std::string, std::string>> cut;  ///< Pointer and value: `without`.
  Quantity least, most;                                  ///< Of a step after the verdict.
};

/// Lines to paste. "{name}" stands for a setting's value.
struct Snippet {
  std::string comment;  ///< What begins a comment line.
  std::string join;
  std::vector<std::string> parts;
  std::string file, place, effect;
  std::vector<std::string> always;  ///< Settings that are written even with their default.
};

/// Which nodes of a product run on the three kinds of machines.
struct OnMachines {
  std::vector<std::string> groups;
  int line = 0;                      ///< Where its file names them.
  std::string adds;                  ///< An addition of machines.json, or nothing.
  std::optional<Silence> silence;    ///< That addition, if it is a named silence.
  std::optional<std::size_t> place;  ///< Of the fact that chooses the kind.
  std::string cut_from;              ///< The group that a gap in coverage cuts off, or nothing.
};

struct Turn {
  std::size_t fact = 0;
  Quantity amount;
};

/// How operators make a product wait longer or shorter.
struct Turns {
  std::vector<Turn> longer, shorter;    ///< How far each setting goes, in order, before the dial.
  std::vector<Turn> at_most, at_least;  ///< Sane limits, which the product itself need not have.
};

/// An entry of "not_simulated".
struct Gap {
  std::string text;
  std::string remark_with = {};  ///< `check` prints the text for a setting with this "NAME=VALUE".
  bool matters_with_loss = false, matters_with_cuts = false;
};

struct Product {
  std::string name, title, verdict, assumed, advice, record;
  std::string like, fixed, rollout, caution;
  Pace pace;
  Cure cure;
  Former former;
  std::string watched = "node", alarms_name = "false alarms";
  std::optional<OnMachines> machines;  ///< Nothing: its scenario has all its troubles.
  std::vector<std::string> also;       ///< Other names.
  std::vector<std::string> variants;   ///< Names under which its file changes some of its keys.
  /// Products that flatline does not know and that this one comes nearest to, each with what
  /// differs.
  std::vector<std::pair<std::string, std::string>> near;
  std::vector<Release> releases;  ///< The newest first; none: it has but one set of defaults.
  std::vector<Fact> facts;
  std::optional<std::size_t> profile;  ///< The fact whose words have defaults of their own.
  scenario::Document scenario;
  std::size_t dial_place = 0;  ///< Among the facts.
  Dial dial;
  std::optional<std::size_t> stand_in;  ///< A count that users may give in place of the dial.
  std::optional<Quantity> gives_up;     ///< The dial at which the other side gives up by itself.
  Turns turns;
  Shipped shipped;                      ///< Without its values.
  std::vector<double> shipped_amounts;  ///< Ascending; empty if its file does not say.
  /// Of a protocol: what dial.judge points to.
  std::optional<detect::DetectorInfo> verdicts = {};
  std::vector<Snippet> snippets;
  std::vector<Step> chain;  ///< Those before the verdict first.
  std::vector<std::vector<LogLine>> log;
  bool shares_log = false;  ///< Its lines stand in the log of another product.
  Quantity back_after;
  std::vector<config::Way> ways;  ///< At least one.
  bool has_own_ways = false;
  std::vector<std::string> known_by;
  Metrics metrics;
  std::vector<std::string> simulated, corrections, sources;
  std::vector<Gap> gaps;
  std::string hang;  ///< The parameter that says how long the assumed troubles last, or nothing.
  /// What people take for a setting, with what holds instead.
  std::vector<std::pair<std::string, std::string>> instead;

  [[nodiscard]] std::optional<std::size_t> place_of(std::string_view fact) const;
  [[nodiscard]] std::vector<std::string> names() const;  ///< Of the facts.
};

/// What is wrong with the steps of a chain in the product's scenario, with its place in the file.
Problems problems_of_chain(const Product& product, const scenario::Document& scenario);

/// Every problem of the file at once. REQUIRES: `variant` is empty, or one of the file's.
Result<std::shared_ptr<const Product>> read_product(std::string_view text, const std::string& file,
                                                    const std::string& variant = {});

/// A value as the product, or a user, writes it. The problem has no place.
Result<double> parse_amount(const Fact& fact, std::string_view text);
/// As the product writes it.
std::string format_amount(const Fact& fact, double amount);
/// As a scenario writes it.
std::string scenario_text(const Fact& fact, double amount);
/// The least difference between two amounts that the product can be given.
double step_of(Unit unit);
/// The nearest amount that the product can be given.
double rounded(Unit unit, double amount);

/// An amount of the dial in the terms of the parameter behind it, which may take less than the
/// product does.
Result<detect::Value> dial_value_of(const Product& product, double amount);

/// The settings in force: those given, and defaults for all others.
class Settings {
 public:
  /// REQUIRES: the others outlive this unchanged; a value, or nothing, for each fact.
  Settings(const Product& product, std::size_t release,
           const std::vector<std::optional<double>>& given)
      : product_(product), release_(release), given_(given), granted_(given.size()) {}

  [[nodiscard]] double usual(std::size_t fact) const;
  /// Whether the profile chooses its default.
  [[nodiscard]] bool follows_profile(std::size_t fact) const {
    return product_.profile && product_.facts[fact].usual.size() > 1;
  }
  [[nodiscard]] bool is_given(std::size_t fact) const { return given_[fact].has_value(); }
  [[nodiscard]] double asked(std::size_t fact) const;
  /// What the product makes of it.
  [[nodiscard]] double granted(std::size_t fact) const;
  [[nodiscard]] bool is_usual(std::size_t fact) const { return granted(fact) == usual(fact); }
  [[nodiscard]] double amount(const Quantity& quantity) const;

  /// "5 to 16"; says so if the product does not refuse others.
  [[nodiscard]] std::string range(std::size_t fact) const;
  /// What the product does not take; without a place.
  [[nodiscard]] Problems refusals() const;
  /// What it takes for another value, a sentence each.
  [[nodiscard]] std::vector<std::string> remarks() const;
  [[nodiscard]] std::vector<Place> places(std::size_t fact) const;
  /// The product's scenario with all of them. Fails only before the product was checked.
  [[nodiscard]] Result<scenario::Document> scenario() const;

  /// Whether pause_every or pause_length is given.
  [[nodiscard]] bool has_own_pauses() const;
  /// Whether partition_every or partition_length is given.
  [[nodiscard]] bool has_gaps() const;
  /// REQUIRES: the product has machines.
  [[nodiscard]] Machines machines() const;

 private:
  /// The faults that the machines or the user's pauses add to the scenario, each as JSON.
  [[nodiscard]] std::vector<std::string> stops() const;
  [[nodiscard]] bool is_set(std::string_view fact) const;
  [[nodiscard]] std::string first_nodes(std::size_t fact, const Target& target) const;
  [[nodiscard]] std::string text(const Fact& fact, const Quantity& quantity) const;
  [[nodiscard]] double worked_out(const Formula& formula) const;
  [[nodiscard]] std::string text_of(std::size_t fact, const Target& target) const;
  [[nodiscard]] std::string allowed(const Fact& fact) const;
  /// The end of the range that it lies beyond, or nullptr.
  [[nodiscard]] const Bound* broken(std::size_t fact) const;

  const Product& product_;
  std::size_t release_;
  const std::vector<std::optional<double>>& given_;
  // Formulas ask for the same settings again and again.
  mutable std::vector<std::optional<double>> granted_;
};

}  // namespace flatline::systems
