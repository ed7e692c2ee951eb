#pragma once
// Lists the ways to make a scenario's recurring faults worse, for stress tests of a setting.

#include <optional>
#include <string>
#include <vector>

#include "conclusion/choice/robustness.hpp"
#include "flatline/qos/cause.hpp"
#include "flatline/scenario/scenario.hpp"

namespace flatline::conclusion {

/// One aspect of one fault. Faults that go by the same name get worse together.
struct Worsening {
  std::string name;  ///< "pauses", "partitions of eu"
  Margin::Aspect aspect = Margin::Aspect::rate;
  std::vector<qos::Cause> causes;  ///< Of the false alarms that it makes alone.
  /// For how long it keeps heartbeats away, if it does.
  std::optional<random::Distribution> silence = {};
  double monthly = 0;  ///< About how often it strikes one place.
  /// It is how hard a fault strikes, such as the loss within a burst. Headroom leaves that as it
  /// is.
  bool is_strength = false;

  /// Whether it is a fault or a burst, not steady loss or delay.
  [[nodiscard]] bool recurs() const { return monthly > 0; }
  bool operator==(const Worsening& other) const {
    return name == other.name && aspect == other.aspect;
  }
};

/// Faults that happen once have no rate of false alarms, and are left out. So are harmless crashes.
std::vector<Worsening> worsenings_of(const scenario::Scenario& scenario);

/// The loss of single messages, on all links.
Worsening steady_loss();

/// The rate of each fault or burst that silences nodes at random, also of those with one name.
std::vector<Worsening> random_silences_of(scenario::Scenario scenario);

/// Makes those of random_silences_of() that are `selected` `factor` times as frequent. Without a
/// selection, it takes all random faults and the steady loss.
void come_more_often(scenario::Scenario& scenario, double factor,
                     const std::vector<bool>& selected);

/// Adds the recurring faults that have no worsening, unless `names` has them: "recorded pauses".
void add_unchangeable(const scenario::Scenario& scenario, std::vector<std::string>& names);

/// Makes one aspect `factor` times as bad. Returns false if that gives no valid scenario.
bool worsen(scenario::Scenario& scenario, const Worsening& worsening, double factor);
/// The same for the rates and the lengths of all faults and bursts.
bool worsen_faults(scenario::Scenario& scenario, double factor);
/// The same for the delays of all links.
bool scale_delays(world::Model& model, double factor);

}  // namespace flatline::conclusion
