#include "engine/agenda.hpp"

#include <utility>

namespace flatline::engine {

void Agenda::Lane::grow() {
  std::vector<Event> larger(2 * ring.size());
  const auto larger_wrap = static_cast<std::uint32_t>(larger.size() - 1);
  for (std::uint32_t i = first; i != last; ++i) larger[i & larger_wrap] = at(i);
  ring = std::move(larger);
  wrap = larger_wrap;
}

// Of those that expire at one instant the order may be another than that in which they were set.
std::uint32_t Agenda::Lane::add_among_equals(const Event& event) {
  std::uint32_t place = last++;
  for (; place != first && comes_before(event, at(place - 1)); --place) at(place) = at(place - 1);
  at(place) = event;
  if (place == first) due = event.at;
  return place;
}

void Agenda::push_elsewhere(std::int64_t at, std::uint64_t order, std::uint64_t data,
                            std::int64_t ahead, std::uint32_t& hint) {
  const Event event{at, order, data};
  for (std::uint32_t i = 0; i < kLanes; ++i) {
    Lane& lane = lanes_[i];
    if (lane.ahead != ahead) continue;
    if (lane.last - lane.first > lane.wrap) lane.grow();
    const std::uint32_t place =
        lane.takes(at) ? lane.add(at, order, data) : lane.add_among_equals(event);
    hint = place * kLanes + i;
    return;
  }
  if (open_ < kLanes) consider(ahead);
  push(event);
  hint = 0;
}

}  // namespace flatline::engine
