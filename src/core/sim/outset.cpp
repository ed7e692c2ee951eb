// Tells who leads and when a sender beats at the start of a run, so that a fault can be aimed.
#include "sim/outset.hpp"

#include "sim/event/event_engine.hpp"
#include "sim/membership/ledger.hpp"

namespace flatline::sim {

std::optional<NodeId> leader_at_outset(const PreparedWorld& world, std::uint32_t replication,
                                       const std::atomic<bool>* stop) {
  Stage stage(world, {}, replication);
  qos::Tally tally = stage.make_tally();
  EventEngine engine(stage, coupled(world.scenario(), {replication, 0, 0}), SimInstant{1}, tally,
                     Judging::together, nullptr);
  engine.run(stop);
  return engine.ledger().leader();
}

Duration phase_at_outset(const scenario::Scenario& scenario, std::uint32_t replication,
                         NodeId sender) {
  const random::Stream draws =
      random::StreamFactory(scenario.seed, replication)
          .stream("node/" + scenario.world.cluster.name(sender) + "/phase");
  return {protocol::BeatSchedule(scenario.push, {}, false, draws.bits(0)).due().ns};
}

}  // namespace flatline::sim
