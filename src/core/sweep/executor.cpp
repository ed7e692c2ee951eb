#include "sweep/executor.hpp"

#include <algorithm>
#include <condition_variable>
#include <deque>
#include <exception>
#include <memory>
#include <mutex>
#include <set>
#include <thread>
#include <utility>

#include "base/budgets.hpp"
#include "random/kept_laws.hpp"
#include "sweep/estimated_plan.hpp"
#include "sweep/one_off_split.hpp"
#include "sweep/reported_rows.hpp"
#include "sweep/strata.hpp"
#include "sweep/timeline.hpp"

namespace flatline::sweep {
namespace {

// What is done of a world is saved at most each time that this part of it has been simulated.
constexpr double kPartAtRisk = 1.0 / 16;

// One world while its blocks are being run.
struct Running {
  Portion portion;
  World world;
  std::optional<World> recurring;  // the same without one-off faults
  std::unique_ptr<sim::PreparedWorld> prepared, prepared_recurring;
  std::vector<sim::JudgedSetting> settings;
  std::vector<sim::Block> blocks;
  Measured measured;
  Sum& sum = measured.count;
  std::uint64_t kept = 0;    // strands of the sum that are on disk
  std::size_t next = 0;      // first block not handed out
  std::size_t finished = 0;  // blocks
};

struct Job {
  std::shared_ptr<Running> running;
  sim::Block block;
};

class Executor {
 public:
  // `lists_mistakes`: whether what is kept names them one by one.
  Executor(std::span<const Plan> plans, std::vector<Portion> portions, Store store,
           const ExecuteOptions& options, bool lists_mistakes)
      : plans_(plans),
        portions_(std::move(portions)),
        store_(std::move(store)),
        options_(options),
        lists_mistakes_(lists_mistakes) {
    progress_.worlds = portions_.size();
    for (const Portion& portion : portions_) total_ += work_of(portion);
    for (const Plan& plan : plans_) {
      for (const WorldOutline& world : plan.worlds) of_estimates_ += world.estimate_ns;
    }
  }

  Result<Executed> run() {
    if (store_.is_done) leave_out_done();
    return run_all();
  }

 private:
  void leave_out_done() {
    std::vector<Portion> left;
    for (const Portion& portion : portions_) {
      if (stopped() || !store_.is_done(portion)) {
        left.push_back(portion);
        continue;
      }
      ++progress_.worlds_done;
      progress_.resumed = true;
      done_ += work_of(portion);
    }
    portions_ = std::move(left);
  }

  Result<Executed> run_all() {
    report_progress();
    std::vector<std::thread> threads;
    const unsigned jobs = std::max(1u, options_.jobs);
    for (unsigned i = 1; i < jobs; ++i) threads.emplace_back([this] { work(); });
    work();
    for (std::thread& thread : threads) thread.join();
    if (error_) std::rethrow_exception(error_);
    for (const std::shared_ptr<Running>& running : unfinished_) keep_begun(*running);
    if (!problems_.empty()) return problems_;
    const bool finished = progress_.worlds_done == progress_.worlds;
    return Executed{finished ? Outcome::finished : Outcome::interrupted, progress_.worlds_done,
                    progress_.worlds, std::move(timeline_)};
  }

  [[nodiscard]] bool stopped() const {
    return options_.stop != nullptr && options_.stop->load(std::memory_order_relaxed);
  }

  [[nodiscard]] const WorldOutline& outline(const Portion& portion) const {
    return plans_[portion.plan].worlds[portion.world];
  }

  // The share of a world that so many of its strands are.
  [[nodiscard]] double share(const Portion& portion, std::uint64_t strands) const {
    return static_cast<double>(strands) / static_cast<double>(outline(portion).strands);
  }

  [[nodiscard]] double work_of(const Portion& portion) const {
    return expected_ns(outline(portion)) * share(portion, portion.last - portion.first) +
           (is_measured(portion) ? outline(portion).estimate_ns : 0);
  }

  [[nodiscard]] bool is_measured(const Portion& portion) const {
    return store_.want && portion.last - portion.first == outline(portion).strands;
  }

  void work() {
    try {
      Job job;
      while (next_job(job)) run_job(job);
      cores_.release();
    } catch (...) {
      const std::lock_guard lock(mutex_);
      if (!error_) error_ = std::current_exception();
      changed_.notify_all();
    }
  }

  // The next block of a world in work; the first block of the next one if there is none. Worlds are
  // made ready outside the lock: with many small ones that is much of the work.
  bool next_job(Job& job) {
    std::unique_lock lock(mutex_);
    job = {};
    while (!stopped() && !error_ && problems_.empty()) {
      if (!ready_.empty()) {
        const std::shared_ptr<Running> running = ready_.front();
        job = {running, running->blocks[running->next++]};
        // Whoever finishes its last block is the last to hold it.
        if (running->next == running->blocks.size()) ready_.pop_front();
        return true;
      }
      if (next_ < portions_.size()) {
        const Portion portion = portions_[next_++];
        ++being_made_;
        lock.unlock();
        auto running = start(portion);
        lock.lock();
        --being_made_;
        changed_.notify_all();
        if (running->blocks.empty()) {
          lock.unlock();
          const bool kept = keep(*running);
          lock.lock();
          if (kept) ++progress_.worlds_done;
        } else {
          unfinished_.insert(running);
          ready_.push_back(std::move(running));
        }
      } else if (being_made_ > 0) {
        changed_.wait(lock);
      } else {
        return false;
      }
    }
    return false;
  }

  [[nodiscard]] std::shared_ptr<Running> start(const Portion& portion) {
    auto running = std::make_shared<Running>();
    const Plan& plan = plans_[portion.plan];
    running->portion = portion;
    running->world = plan.world(portion.world);
    const World& world = running->world;
    const std::size_t mistakes =
        lists_mistakes_ ? sim::mistakes_to_keep(simulated_rows(world).size(), plan.worlds.size())
                        : 0;
    running->prepared = std::make_unique<sim::PreparedWorld>(world.scenario, world.warm_up,
                                                             mistakes, world.times_detection);
    if (store_.want) running->recurring = recurring_world(plan, world);
    if (running->recurring)
      running->prepared_recurring = std::make_unique<sim::PreparedWorld>(
          running->recurring->scenario, world.warm_up, 0, world.times_detection);
    for (const Cell& cell : world.cells) running->settings.push_back(cell.judged);
    if (store_.begun) running->sum = store_.begun(portion);
    running->kept = running->sum.strands.size();
    running->blocks = blocks_of(world.scenario, portion.strands().without(running->sum.strands));
    if (running->kept > 0) {
      const std::lock_guard lock(mutex_);
      progress_.resumed = true;
      done_ += expected_ns(outline(portion)) * share(portion, running->kept);
    }
    return running;
  }

  qos::Tally simulate(const Running& running, const sim::Block& block) {
    const bool is_shown = running.portion.world == 0 && block.replication == 0;
    if (!store_.wants_timeline || !is_shown || !running.world.scenario.team)
      return run_block(options_.engine, *running.prepared, running.settings, block, options_.stop);
    TalliedTimeline run =
        run_with_timeline(running.world, *running.prepared, running.settings, options_.stop);
    if (!stopped()) timeline_ = std::move(run.csv);
    return std::move(run.tally);
  }

  void run_job(const Job& job) {
    Running& running = *job.running;
    Sum sum;
    sum.tally = simulate(running, job.block);
    if (running.recurring)
      sum.recurring = run_block(options_.engine, *running.prepared_recurring, running.settings,
                                job.block, options_.stop);
    if (stopped()) return;  // the block may be incomplete
    const Strands::Range strands = strands_in(running.world.scenario, job.block);
    sum.strands.add(strands.first, strands.last);
    const WorldOutline& world = outline(running.portion);
    bool portion_done = false;
    {
      const std::lock_guard lock(mutex_);
      running.sum.add(std::move(sum));
      portion_done = ++running.finished == running.blocks.size();
      const double part = share(running.portion, strands.last - strands.first);
      done_ += expected_ns(world) * part;
      if (portion_done) {
        unfinished_.erase(job.running);
      } else {
        const double at_risk = share(running.portion, running.sum.strands.size() - running.kept);
        if (at_risk >= std::max(kPartAtRisk, budget::kUnsavedHeartbeats / world.heartbeats))
          keep_begun(running);
      }
    }
    sum = {};
    const bool kept = portion_done && keep(running);
    const std::lock_guard lock(mutex_);
    if (kept) ++progress_.worlds_done;
    report_progress();
  }

  // False if the run is stopped meanwhile.
  bool complete(Running& running) {
    Want want = *store_.want;
    const Plan& plan = plans_[running.portion.plan];
    want.worlds = plan.worlds.size();
    want.groups = plan.has_groups;
    for (const std::string& state : plan.judged_states)
      want.states.push_back({.state = state, .reads_others = false});
    if (const double own = outline(running.portion).estimate_ns; own > 0 && plan.estimates_by_itself)
      want.most_ns = 2 * budget::kOwnEstimateNs * own / of_estimates_;
    double counted = 0;
    const auto advance = [&](const Progress& own) {
      const std::lock_guard lock(mutex_);
      done_ += outline(running.portion).estimate_ns * (own.done - std::exchange(counted, own.done));
      report_progress();
    };
    const Control control{.jobs = static_cast<unsigned>(options_.jobs / portions_.size()),
                          .stop = options_.stop, .on_progress = advance, .cores = &cores_};
    Budget unlimited;
    const bool is_whole = measure(running.world, want, running.measured, unlimited, control).has_value();
    if (is_whole) {
      control.report(1);
    } else {
      const std::lock_guard lock(mutex_);
      keep_begun(running);
    }
    return is_whole;
  }

  bool keep(Running& running) {
    if (is_measured(running.portion) && !complete(running)) return false;
    const auto stored = store_.keep(running.portion, running.world, running.measured);
    if (stored.ok()) return true;
    const std::lock_guard lock(mutex_);
    problems_.insert(problems_.end(), stored.problems().begin(), stored.problems().end());
    return false;
  }

  // REQUIRES: no other thread is at it.
  void keep_begun(Running& running) {
    if (!store_.keep_begun || running.sum.strands.size() == running.kept) return;
    running.kept = running.sum.strands.size();
    const auto stored = store_.keep_begun(running.portion, running.sum);
    if (!stored.ok())
      problems_.insert(problems_.end(), stored.problems().begin(), stored.problems().end());
  }

  void report_progress() {
    progress_.done = total_ > 0 ? std::min(1.0, done_ / total_) : 1;
    if (options_.on_progress) options_.on_progress(progress_);
  }

  std::span<const Plan> plans_;
  std::vector<Portion> portions_;
  Store store_;
  const ExecuteOptions& options_;
  bool lists_mistakes_;
  std::optional<std::string> timeline_;  // written by one job, read when all have ended

  Cores cores_{0};  // threads without a job help with the estimates of the others
  std::mutex mutex_;
  std::condition_variable changed_;                // a world is ready, or an error has come
  std::deque<std::shared_ptr<Running>> ready_;     // have blocks to hand out
  std::set<std::shared_ptr<Running>> unfinished_;  // have blocks that are not done
  std::size_t being_made_ = 0;
  std::size_t next_ = 0;  // first portion not begun
  double done_ = 0, total_ = 0, of_estimates_ = 0;
  Progress progress_;
  Problems problems_;
  std::exception_ptr error_;
};

}  // namespace

Result<Executed> run_portions(std::span<const Plan> plans, std::vector<Portion> portions,
                              Store store, const ExecuteOptions& options, bool lists_mistakes) {
  std::optional<random::KeptLaws> kept;
  if (!plans.empty() && plans.front().base.down_to) kept.emplace();
  return Executor(plans, std::move(portions), std::move(store), options, lists_mistakes).run();
}

}  // namespace flatline::sweep
