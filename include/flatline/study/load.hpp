#pragma once
// From a file and --set/--seed/--axis to a validated scenario.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "flatline/scenario/scenario.hpp"
#include "flatline/study/answer.hpp"
#include "flatline/sweep/plan.hpp"
#include "flatline/systems/system.hpp"

namespace flatline::study {

/// What --set also takes where a scenario has a "delay": twice that.
inline constexpr std::string_view kRoundTrip = "round_trip";

/// What a --set has to change: the scenario, or a crash of a product on a quiet network, which
/// faults and durations do not.
enum class Where : std::uint8_t { scenario, quiet_network };

struct Overrides {
  std::vector<std::string> set;   ///< KEY=VALUE
  std::vector<std::string> axes;  ///< NAME=values
  std::string seed;               ///< Empty: as the file says.
  Where where = Where::scenario;  ///< Who sets what changes nothing there is refused.
  std::vector<std::string> also_named = {};  ///< KEY=VALUE of other options, such as --now.
  bool is_searched = false;  ///< tune tries the values of the axes, each with all that it changes.

  std::optional<std::string> down_to = {};  ///< Empty: as the file says.

  /// All KEY=VALUE that the user has written.
  [[nodiscard]] std::vector<std::string> named() const;
};

struct Loaded {
  scenario::Document document;
  scenario::Scenario scenario;
  std::string folder;                     ///< Where relative file names start.
  scenario::ReadOptions options;          ///< How it was read, for who reads it again with changes.
  std::optional<systems::System> system;  ///< The product whose scenario it is, as it was set.
};

/// Options for read_scenario: recorded durations and round trips are read with the trace room.
scenario::ReadOptions read_options();

/// `path`: "-" is stdin. The name or the file of a product gives its scenario; what --set and
/// --axis say of its own settings goes to the product. Throws Failure: 4 if the file cannot be
/// read, 2 for a bad --set or --axis, 3 for a bad scenario.
Loaded load(const std::string& path, const Overrides& overrides);
/// The same for a product.
Loaded load(const systems::System& product, Overrides overrides);

/// The same for a scenario that is in no file, such as that of a fit. `files`: what it draws from.
/// `name` stands for its path in problems. `system`: the product that watches there.
Loaded load_text(const std::string& text, const std::string& name,
                 const std::vector<SideFile>& files, const Overrides& overrides,
                 std::optional<systems::System> system = std::nullopt);

/// Every world and cell of it; without `axes` those that the scenario itself names. Throws
/// Failure(kInvalid).
sweep::Plan plan_of(const Loaded& loaded, bool axes);

/// Throws Failure(kUsage) if two --axis have one name: the second would undo the first.
void require_different_axes(const std::vector<std::string>& axes);

/// Splits KEY=VALUE; throws Failure(kUsage) naming `option`.
std::pair<std::string, std::string> key_value(const std::string& text, const std::string& option);

}  // namespace flatline::study
