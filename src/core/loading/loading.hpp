#pragma once
// From a scenario file and --set, --seed and --axis to a validated scenario.

#include <cstddef>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "flatline/scenario/scenario.hpp"
#include "loading/input_file.hpp"
#include "sweep/plan.hpp"

namespace flatline::loading {

/// What run and sweep say about a product beside its rows.
class ProductNotes {
 public:
  virtual ~ProductNotes() = default;

  [[nodiscard]] virtual std::string name() const = 0;
  /// The state that is the product's verdict; empty if it has only one.
  [[nodiscard]] virtual std::string verdict_state() const = 0;
  /// Sentences on values that the product does not take as they are.
  [[nodiscard]] virtual std::vector<std::string> remarks() const = 0;
  /// Names what is not simulated, and matters in this scenario. May be empty.
  [[nodiscard]] virtual std::string gaps_in(const scenario::Scenario& scenario) const = 0;
  /// Sentences on the assumed troubles. `set` is what the user gave to --set.
  [[nodiscard]] virtual std::string assumptions(const std::vector<std::string>& set) const = 0;
  /// The steps from a crash until the product has acted.
  [[nodiscard]] virtual std::string chain_text(std::size_t width) const = 0;
};

struct LoadedScenario {
  scenario::Document document;
  scenario::Scenario scenario;
  std::string folder;             ///< Where relative file names start.
  scenario::ReadOptions options;  ///< How it was read, for reading it again with changes.
  std::shared_ptr<const ProductNotes> product;  ///< Null unless it is the scenario of a product.
  /// JSON pointers of the parts that flatline has chosen. A sweep searches its axes if there are
  /// any.
  std::vector<std::string> chosen = {};
};

/// A file that is valid JSON, but not yet known to be a valid scenario.
struct ScenarioFile {
  std::string path, text;
  std::string folder;  ///< Where relative file names start.
  scenario::Document document;
};

/// "-" is stdin. Throws Failure, which says so if the file is a recording or a stored replay.
ScenarioFile read_scenario_file(const std::string& given);

/// The key and the value of a --set, with a round trip converted to "delay". Throws
/// Failure(kUsage).
std::pair<std::string, std::string> in_scenario_words(const std::string& text);

/// Suggests the name that is nearest to an unknown `key`, among `names` and the scenario's own
/// suggestion. Returns that name, or nothing.
std::string suggest_name(Problem& problem, const std::string& key, std::vector<std::string> names);

/// Applies each --set. Throws Failure(kUsage).
scenario::Document with_overrides(scenario::Document document, const std::vector<std::string>& set);

/// Whether the axis overwrites all or a part of what this KEY=VALUE has set in the document.
bool is_overruled(const scenario::Document& document, const std::string& set,
                  const scenario::Axis& axis);

/// Applies all overrides but --set, and validates the result. Throws Failure.
LoadedScenario validated(scenario::Document document, const std::string& folder,
                         const scenario::ReadOptions& options, const Overrides& overrides);

/// Adds a detector for each --program that the scenario lacks. Throws Failure.
scenario::Document with_programs(scenario::Document document);

/// Applies --program and all overrides to a file that names no product, and validates it. Throws
/// Failure.
LoadedScenario load_file(ScenarioFile file, const Overrides& overrides);

/// Plans all worlds and cells. Without `axes`, it plans only the scenario's own values. Throws
/// Failure(kInvalid).
sweep::Plan plan_of(const LoadedScenario& loaded, bool axes);

/// Targets that name no state get this one.
void set_default_state(std::vector<scenario::Target>& targets, const std::string& state);

/// Reads the scenario from its changed document. It keeps its targets, headroom, preference and
/// costs, which options may have set. Throws Failure(kInvalid).
void read_again(LoadedScenario& loaded);

/// The scenario of a plan. REQUIRES: make_plan() made the plan, and it outlives the result.
LoadedScenario scenario_of(const sweep::Plan& plan);

}  // namespace flatline::loading
