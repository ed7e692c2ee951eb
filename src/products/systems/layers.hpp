#pragma once
// Products that depend on each other: whether their timeouts fit together, and how long it takes
// from a crash until all requests work. The relations are data, in scenarios/layers.

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "config/finder.hpp"
#include "systems/system.hpp"

namespace flatline::systems {

using SharedTexts = std::shared_ptr<const std::vector<config::Text>>;

/// A product as one block of a configuration sets it.
struct Layer {
  System system;
  std::string product = {};  ///< The user's name for it; `system` may be an older variant.
  config::Block block = {};  ///< Where its settings stand. A variable among them is unknown.
  config::Way way = {};
  /// The product's own files, and all files next to them. Either may be null.
  SharedTexts own = {}, beside = {};
  /// The pause that the product survives, and its time to notice a crash. Nothing if unknown.
  std::optional<double> survives_s = {}, notices_s = {};
  double must_survive_s = 0;  ///< The longest silence among the targets.
  /// Gives the files of all folders that contain one of these texts. May be empty.
  std::function<std::vector<config::Text>(const config::Paths&)> files_with = {};
};

/// From the mildest to the worst.
enum class Harm : std::uint8_t {
  remark,   ///< It depends on what the files do not say.
  unknown,  ///< It depends on a value that is not known, and may break a target.
  broken    ///< Trials or the vendors' documents show the harm.
};

struct Conflict {
  std::string name;  ///< "election"
  std::array<std::string, 2> between;
  Harm harm = Harm::remark;
  std::string text, source;
  std::string file;  ///< With `line`: the place that the conflict is about.
  int line = 1;
  std::size_t layer = 0;  ///< The index of the layer that is harmed.
  double excess = 1;      ///< The factor by which the offending value is too large.
};

/// The distribution of a time since the crash, in seconds.
class Spread {
 public:
  /// The values are equally likely. REQUIRES: there is at least one.
  explicit Spread(std::vector<double> values);
  [[nodiscard]] double mean() const { return mean_; }
  [[nodiscard]] double quantile(double share) const;

 private:
  std::vector<double> ascending_;
  double mean_ = 0;
};

struct RecoveryStep {
  std::string label, title;  ///< "new UP", "HAProxy: the new primary is UP"
  double begins_s = 0;       ///< On average.
  Spread ends;
};

/// The same crash under another condition.
struct RecoveryVariant {
  std::string title;  ///< "if a host is gone"
  Spread ends;
};

/// From a crash until all requests work, in the slowest kind of failure.
struct Recovery {
  std::string title;    ///< "HAProxy before Patroni"
  std::string crash;    ///< "the primary"
  std::string failure;  ///< "a server hangs"; empty if all kinds take equally long.
  std::string source;
  std::vector<RecoveryStep> steps;  ///< The last step ends the recovery. Empty if `unknown` is set.
  std::vector<RecoveryVariant> variants;
  std::string unknown;    ///< The setting that a template hides, or nothing.
  std::size_t layer = 0;  ///< The index of the layer in front.
};

struct Relations {
  std::vector<Conflict> conflicts;
  std::vector<Recovery> recoveries;
  std::vector<std::string> notes;
};

/// Pairs each layer with the neighbours whose files lie nearest to its own.
Relations relations_of(const std::vector<Layer>& layers);

/// The conflicts that these settings would have with the usual neighbours at their defaults.
std::vector<Conflict> conflicts_with_usual_neighbours(const System& system);

}  // namespace flatline::systems
