// The baseline of the grid benchmark: the sweep of grid.json in straightforward C++.
#include "grid_baseline.hpp"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <deque>
#include <numbers>
#include <queue>
#include <random>
#include <vector>

#include "detect/phi.hpp"

namespace flatline::bench {
namespace {

constexpr int kGridWorkers = 20;
constexpr std::size_t kWindow = 1000;
constexpr double kHour = 3600, kDay = 24 * kHour;

enum class GridKind : std::uint8_t { send, arrival, burst, stall, crash, partition };

struct GridEvent {
  double time = 0;
  GridKind kind = GridKind::send;
  int worker = 0;
  double sent = 0;  // arrival only
  bool operator<(const GridEvent& other) const { return time > other.time; }
};

struct GridWorker {
  bool in_burst = false;
  double stalled_until = 0, down_until = 0;
  // What the monitor knows.
  double last_arrival = -1, last_sent = 0;
  std::deque<double> gaps;
  double sum = 0, squares = 0;
  std::vector<double> deadlines;  // one for each setting
};

class World {
 public:
  World(Phi phi, double interval, std::uint64_t seed)
      : phi_(phi), interval_(interval), random_(seed), workers_(kGridWorkers) {
    for (const double timeout : {0.75, 1.0, 1.5, 2.5, 3.5, 5.0, 7.0, 10.0, 15.0, 20.0}) {
      if (timeout >= 1.2 * interval) timeouts_.push_back(timeout);
    }
    for (const double threshold : {1.0, 1.5, 2.0, 3.0, 4.0, 6.0, 8.0, 12.0, 16.0}) {
      factors_.push_back(phi == Phi::normal ? detect::normal_phi_inverse(threshold)
                                            : threshold * std::numbers::ln10);
    }
    mistakes_.resize(timeouts_.size() + factors_.size());
    detection_.resize(mistakes_.size());
    for (int w = 0; w < kGridWorkers; ++w) {
      queue_.push({interval * uniform_(random_), GridKind::send, w});
      queue_.push({exponential(kHour), GridKind::burst, w});
      queue_.push({exponential(2 * kHour), GridKind::stall, w});
      queue_.push({exponential(7 * kDay), GridKind::crash, w});
    }
    queue_.push({exponential(30 * kDay), GridKind::partition});
  }

  void run(double seconds, GridResult& result) {
    while (queue_.top().time < seconds) {
      const GridEvent event = queue_.top();
      queue_.pop();
      handle(event);
    }
    result.heartbeats += heartbeats_;
    for (const std::uint64_t mistakes : mistakes_) result.mistakes += mistakes;
    for (const double sum : detection_) result.detection_seconds += sum / (seconds * kGridWorkers);
  }

 private:
  double exponential(double mean) { return std::exponential_distribution(1 / mean)(random_); }
  double lognormal(double median, double sigma) {
    return std::lognormal_distribution(std::log(median), sigma)(random_);
  }

  void handle(GridEvent event) {
    GridWorker& worker = workers_[static_cast<std::size_t>(event.worker)];
    switch (event.kind) {
      case GridKind::arrival:
        return arrive(worker, event);
      case GridKind::send:
        event.time = send(worker, event);
        break;
      case GridKind::burst:
        worker.in_burst = !worker.in_burst;
        event.time += exponential(worker.in_burst ? 1 : kHour);
        break;
      case GridKind::stall:
        worker.stalled_until = event.time + lognormal(0.2, 1);
        event.time += exponential(2 * kHour);
        break;
      case GridKind::crash:
        worker.down_until = event.time + exponential(180);
        event.time = worker.down_until + exponential(7 * kDay);
        break;
      case GridKind::partition:
        cut_until_ = event.time + lognormal(3, 0.8);
        event.time += exponential(30 * kDay);
        break;
    }
    queue_.push(event);
  }

  // Returns when the next heartbeat is due.
  double send(const GridWorker& worker, const GridEvent& event) {
    const double awake = std::max(worker.stalled_until, worker.down_until);
    if (event.time < awake) return awake;
    ++heartbeats_;
    if (uniform_(random_) >= (worker.in_burst ? 0.7 : 0.005) && event.time >= cut_until_)
      queue_.push({event.time + delay_(random_), GridKind::arrival, event.worker, event.time});
    return event.time + interval_ * (0.9 + 0.2 * uniform_(random_));
  }

  void arrive(GridWorker& worker, const GridEvent& event) {
    if (worker.last_arrival < worker.down_until && worker.down_until <= event.sent) {
      // The node has restarted: its silence was no mistake, and the monitor learns anew.
      worker.gaps.clear();
      worker.deadlines.clear();
      worker.sum = worker.squares = 0;
      for (const double gap : {0.75, 1.25}) add_gap(worker, gap);
    } else {
      add_gap(worker, event.time - worker.last_arrival);
    }
    const double span = event.sent - worker.last_sent, middle = worker.last_sent + span / 2;
    for (std::size_t s = 0; s < worker.deadlines.size(); ++s) {
      if (worker.deadlines[s] < event.time) ++mistakes_[s];
      detection_[s] += span * std::max(0.0, worker.deadlines[s] - middle);
    }
    worker.last_arrival = event.time;
    worker.last_sent = event.sent;
    set_deadlines(worker);
  }

  static void add_gap(GridWorker& worker, double gap) {
    worker.gaps.push_back(gap);
    worker.sum += gap;
    worker.squares += gap * gap;
    if (worker.gaps.size() <= kWindow) return;
    worker.sum -= worker.gaps.front();
    worker.squares -= worker.gaps.front() * worker.gaps.front();
    worker.gaps.pop_front();
  }

  void set_deadlines(GridWorker& worker) const {
    const auto n = static_cast<double>(worker.gaps.size());
    const double mean = worker.sum / n;
    const bool is_normal = phi_ == Phi::normal;
    const double base = worker.last_arrival + (is_normal ? mean : 0);
    const double slope =
        is_normal ? std::sqrt(std::max(0.0, worker.squares / n - mean * mean)) : mean;
    worker.deadlines.clear();
    for (const double timeout : timeouts_)
      worker.deadlines.push_back(worker.last_arrival + timeout);
    for (const double factor : factors_) worker.deadlines.push_back(base + factor * slope);
  }

  Phi phi_;
  double interval_;
  std::mt19937_64 random_;
  std::uniform_real_distribution<double> uniform_;
  std::lognormal_distribution<double> delay_{std::log(0.020), 0.6};
  std::priority_queue<GridEvent> queue_;
  std::vector<GridWorker> workers_;
  double cut_until_ = 0;
  std::vector<double> timeouts_, factors_;
  std::uint64_t heartbeats_ = 0;
  std::vector<std::uint64_t> mistakes_;
  std::vector<double> detection_;  // integrals over the moments of a crash
};

}  // namespace

GridResult run_grid_baseline(Phi phi, double seconds, std::uint64_t seed) {
  GridResult result;
  for (const double interval : {0.25, 1.0, 2.0}) World(phi, interval, seed).run(seconds, result);
  return result;
}

}  // namespace flatline::bench
