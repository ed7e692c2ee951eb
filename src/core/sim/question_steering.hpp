#pragma once
// A steering that also decides on the packets of a second connection, which carries the questions
// of a monitor.

#include "world/steering.hpp"

namespace flatline::sim {

class QuestionSteering {
 public:
  virtual ~QuestionSteering() = default;
  /// As world::Steering::link(). The link to the monitor carries only acknowledgements.
  virtual world::LinkSteering* link_of_questions(NodeId from, NodeId to) = 0;
};

}  // namespace flatline::sim
