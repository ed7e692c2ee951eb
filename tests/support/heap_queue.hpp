#pragma once
// The reference for engine::EventQueue, in tests and benchmarks.

#include <cstddef>
#include <queue>
#include <vector>

#include "engine/event_queue.hpp"

namespace flatline::engine {

/// The same contract on std::priority_queue: slower, obviously right.
class HeapQueue {
 public:
  void push(const Event& event) { heap_.push(event); }
  [[nodiscard]] const Event& top() { return heap_.top(); }
  Event pop() {
    const Event event = heap_.top();
    heap_.pop();
    return event;
  }
  [[nodiscard]] bool empty() const { return heap_.empty(); }
  [[nodiscard]] std::size_t size() const { return heap_.size(); }

 private:
  struct Later {
    bool operator()(const Event& a, const Event& b) const { return comes_before(b, a); }
  };
  std::priority_queue<Event, std::vector<Event>, Later> heap_;
};

}  // namespace flatline::engine
