#pragma once
// A long history of one watched node and its monitors, with the calm time cut out.
//
// Crashes come as the scenario draws them. After each crash and each recovery, the history is kept
// for as long as the detectors need to settle. The time from then to the next such event is cut
// out, because its false alarms are those of a world without crashes. Other faults at set times
// keep their places beside the crashes, and random ones strike the kept time at their usual rates.

#include <map>
#include <string>
#include <vector>

#include "flatline/sim/run.hpp"
#include "world/steering.hpp"

namespace flatline::rare {

/// How long the history is kept after an event. It is also kept for `of_crash` before a crash.
struct Settling {
  Duration of_crash{}, of_recovery{};
};

/// The recurring crashes of a watched node and its monitors.
struct CrashSources {
  /// `sender`: an index in push.from.
  CrashSources(const sim::PreparedWorld& world, std::size_t sender);

  struct Source {
    world::Recurring crashes;
    bool strikes_node = false;
    std::vector<std::size_t> monitors = {};  ///< The places in monitors_of() that it strikes.
  };
  std::map<std::string, Source> by_stream;
  std::size_t sender = 0, monitors = 0;
  double per_second = 0;  ///< The crashes of all sources.
};

class CrashHistory final : public world::Steering {
 public:
  /// A history with about so many `crashes`. Its run has a warm-up of `settling.of_recovery`.
  /// REQUIRES: there are sources.
  CrashHistory(const scenario::Scenario& scenario, const CrashSources& sources, Settling settling,
               double crashes, std::uint32_t replication);

  /// Of the kept time, which a run must simulate.
  [[nodiscard]] Duration duration() const { return duration_; }
  [[nodiscard]] std::size_t crashes() const { return crashes_; }

  std::vector<world::Interval> intervals(const std::string& stream,
                                         const world::Recurring& fault) override;
  world::LinkSteering* link(NodeId /*from*/, NodeId /*to*/) override { return nullptr; }

  /// The time that was cut out, in seconds.
  struct Cut {
    double all_s = 0;
    double watched_s = 0;  ///< While the node and one of its monitors were up.
    double of_pair_s = 0;  ///< While the node and a monitor were up, on average over the monitors.
  };
  [[nodiscard]] const Cut& cut() const { return cut_; }

 private:
  // A part of the history that is kept, and how much was cut out before it.
  struct Kept {
    SimInstant from{}, to{};
    Duration removed{};
  };

  [[nodiscard]] std::vector<world::Interval> draw(const std::string& stream,
                                                  const world::Recurring& fault, SimInstant from,
                                                  Duration length) const;
  [[nodiscard]] std::vector<world::Interval> in_kept_time(const std::string& stream,
                                                          const world::Recurring& fault) const;
  [[nodiscard]] SimInstant late_instant(const std::string& name, Duration first,
                                        double cycle_s) const;
  void cut_calm_time(const CrashSources& sources, Duration interval, Duration length);

  Settling settling_;
  random::StreamFactory streams_;
  std::map<std::string, std::vector<world::Interval>> by_stream_;
  SimInstant zero_{};  // the instant of the scenario at which the history begins
  std::vector<Kept> kept_;
  Duration duration_{};
  std::size_t crashes_ = 0;
  Cut cut_;
};

}  // namespace flatline::rare
