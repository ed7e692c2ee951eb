#include "engine/agenda.hpp"

#include <deque>
#include <random>
#include <set>
#include <utility>
#include <vector>

#include "support/catch.hpp"
#include "support/heap_queue.hpp"

using namespace flatline::engine;

namespace {

// Events as an engine makes them: some set equally far ahead, some at random, many at one instant.
// Some are taken back, the next to come or the last that was set; a heap leaves them out later.
template <typename Queue>
class Play {
 public:
  Play(std::uint64_t seed, std::int64_t grid) : dice_(seed), grid_(grid) {}

  std::vector<std::uint64_t> run(std::size_t events) {
    for (int i = 0; i < 100; ++i) push(static_cast<std::int64_t>(dice_() % 2000) / grid_ * grid_);
    std::vector<std::uint64_t> order;
    while (order.size() < events) {
      const Event event = take();
      if (taken_back_.count(event.data) > 0) continue;
      order.push_back(event.data);
      now_ = event.at;
      follow(event.data);
    }
    return order;
  }

 private:
  // One event makes another at least, and now and then there is a crowd.
  void follow(std::uint64_t data) {
    timers_.push_back(push(1000));
    if (data % 2 == 0) push(333);
    if (data % 3 == 0) push(static_cast<std::int64_t>(dice_() % 5000) / grid_ * grid_);
    if (data % 997 == 0) {
      for (int k = 0; k < 200; ++k) push(static_cast<std::int64_t>(dice_() % 50));
    }
    while (timers_.front().first.at <= now_) timers_.pop_front();
    if (data % 5 == 0) take_back(data % 2 == 0 ? timers_.front() : timers_.back());
  }
  std::pair<Event, std::uint32_t> push(std::int64_t ahead) {
    const Event event{now_ + ahead, dice_() % 8, made_++};
    std::uint32_t hint = 0;
    if constexpr (requires { queue_.push_ahead(event, ahead, hint); }) {
      queue_.push_ahead(event, ahead, hint);
      return {event, hint};
    } else {
      queue_.push(event);
      return {event, 0};
    }
  }
  Event take() {
    if constexpr (requires { queue_.next(); }) {
      const Event event = *queue_.next();
      queue_.drop();
      return event;
    } else {
      return queue_.pop();
    }
  }
  void take_back(const std::pair<Event, std::uint32_t>& timer) {
    if (!taken_back_.insert(timer.first.data).second) return;
    if constexpr (requires { queue_.withdraw(timer.first, timer.second); })
      queue_.withdraw(timer.first, timer.second);
  }

  std::mt19937_64 dice_;
  std::int64_t grid_;
  Queue queue_;
  std::deque<std::pair<Event, std::uint32_t>> timers_;
  std::set<std::uint64_t> taken_back_;
  std::uint64_t made_ = 0;
  std::int64_t now_ = -1'000'000;
};

}  // namespace

TEST_CASE("agenda: gives events in the order of a heap, whatever waits in lanes") {
  for (std::uint64_t seed = 1; seed <= 40; ++seed) {
    for (const std::int64_t grid : {1, 10, 500}) {
      INFO(seed << " " << grid);
      REQUIRE(Play<Agenda>(seed, grid).run(3000) == Play<HeapQueue>(seed, grid).run(3000));
    }
  }
}

TEST_CASE("agenda: what is taken back does not come, and is said to be gone") {
  Agenda agenda;
  std::vector<std::uint32_t> hints(6);
  // The third that is set as far ahead as others opens a lane.
  for (std::uint64_t i = 0; i < 6; ++i)
    agenda.push_ahead({static_cast<std::int64_t>(100 + i), 0, i}, 100, hints[i]);
  CHECK(agenda.withdraw({105, 0, 5}, hints[5]));
  CHECK(agenda.withdraw({104, 0, 4}, hints[4]));
  CHECK_FALSE(agenda.withdraw({100, 0, 0}, hints[0]));  // in no lane: it comes
  std::vector<std::uint64_t> come;
  for (const Event* next = agenda.next(); next != nullptr; next = agenda.next()) {
    come.push_back(next->data);
    agenda.drop();
  }
  CHECK(come == std::vector<std::uint64_t>{0, 1, 2, 3});
}
