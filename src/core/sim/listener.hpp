#pragma once
// Who hears what happens in a run, for timelines and recordings. Null in measured runs.

#include <cstddef>

#include "flatline/base/ids.hpp"
#include "flatline/base/time.hpp"
#include "flatline/detect/detector.hpp"
#include "flatline/world/link.hpp"

namespace flatline::sim {

class Listener {
 public:
  virtual ~Listener() = default;
  /// A monitor changes its mind; `row` counts as the panel's rows do.
  virtual void verdict(NodeId /*monitored*/, NodeId /*monitor*/, std::size_t /*row*/,
                       bool /*suspect*/, SimInstant /*at*/) {}
  virtual void message(const char* /*event*/, NodeId /*from*/, NodeId /*to*/, SimInstant /*at*/) {}
  virtual void node(const char* /*event*/, NodeId /*node*/, SimInstant /*at*/) {}
  /// A heartbeat of this number was sent; message("send") follows.
  virtual void beat(NodeId /*from*/, NodeId /*to*/, SeqNo /*seq*/) {}
  /// What becomes of a message that is sent. For pings over TCP: of a lost packet of either end.
  virtual void passage(NodeId /*from*/, NodeId /*to*/, const world::Passage& /*passage*/,
                       SimInstant /*at*/) {}
  /// The monitor's process took this in.
  virtual void observed(NodeId /*monitored*/, NodeId /*monitor*/,
                        const detect::Observation& /*observation*/, SimInstant /*at*/) {}
};

}  // namespace flatline::sim
