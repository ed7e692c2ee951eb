#pragma once
// What further simulations tell about a recommended setting, for `sweep` and `tune` alike: how it
// tolerates worse faults, and which nodes its false alarms strike.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/units.hpp"

namespace flatline::conclusion {

/// A choice with less headroom is called fragile.
inline constexpr double kUsualHeadroom = 1.5;

struct Headroom {
  double asked = 1;
  std::string obstacle = {};          ///< Why it cannot be computed, as a clause. Empty if it can.
  std::optional<double> factor = {};  ///< What the choice is shown to have.
  // What the worse worlds vary.
  bool has_faults = false, has_groups = false, has_round_trips = false;
  bool has_one_offs = false;                ///< They are left out there.
  bool has_rate_limit = true;               ///< Otherwise only detection times were judged there.
  std::vector<std::string> unchanged = {};  ///< The recurring faults that cannot be made worse.

  /// The factor, if it was tried and speaks for all recurring faults.
  [[nodiscard]] std::optional<double> promised() const {
    return asked == 1 || (has_faults && unchanged.empty()) ? factor : std::nullopt;
  }
  /// Whether it was tried, and no setting has all that was asked.
  [[nodiscard]] bool is_short() const { return obstacle.empty() && factor.value_or(0) < asked; }
};

/// Watched nodes with equal links and faults.
struct GroupRate {
  std::vector<std::string> names;
  Estimate monthly;          ///< False alarms of one node.
  bool is_too_slow = false;  ///< Its own crashes surely take longer than the time limit.
};

/// One fault makes false alarms of several nodes.
struct Incident {
  std::string faults;  ///< "partitions"
  double per_second = 0;
  double nodes = 0;  ///< The median.
  bool has_all_nodes = false;
};

/// Whether a setting has the headroom of the choice.
enum class RivalHeadroom : std::uint8_t { same, less, unknown };

/// How much worse one fault may be, all else being equal, while the choice meets its targets.
struct Margin {
  enum class Aspect : std::uint8_t { rate, length, level };
  enum class End : std::uint8_t {
    found,   ///< A little beyond `factor`, the choice is no longer sure to meet them.
    beyond,  ///< It still meets them at `factor`, the largest that is tried.
    unknown  ///< Nothing is known beyond `factor`.
  };
  std::string fault;  ///< "pauses", "bursts of loss", "loss"
  Aspect aspect = Aspect::rate;
  double factor = 1;
  End end = End::unknown;
};

}  // namespace flatline::conclusion
