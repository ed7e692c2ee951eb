// How long the runs of lost and of delivered heartbeats are, against what a loss law brings: by
// simulating records of that law.

#include <algorithm>
#include <cmath>
#include <numeric>

#include "base/portable.hpp"
#include "fit/loss_chain.hpp"
#include "flatline/random/stream.hpp"

namespace flatline::fit {
namespace {

constexpr int kRecords = 199;
constexpr double kMostLosses = 2e7;  // simulated, all records together

/// A record of a law, stretch by stretch of one state, and in it from loss to loss.
class SimulatedRuns {
 public:
  SimulatedRuns(bool of_losses, random::Stream bits) : of_losses_(of_losses), bits_(bits) {}

  std::vector<std::int64_t> of(const BurstParameters& law, double interval_s, double sent) {
    bool bad = uniform() * (law.good_s + law.bad_s) < law.bad_s;
    double left = 0;  // a part of a place, from one state to the next
    for (double place = 0; place < sent; bad = !bad) {
      left += (bad ? law.bad_s : law.good_s) / interval_s * -portable::log(uniform());
      const double places = std::min(std::floor(left), sent - place);
      pass(places, bad ? law.loss_bad : law.loss_good);
      left -= places;
      place += places;
    }
    return std::move(runs_);
  }

 private:
  double uniform() { return (static_cast<double>(bits_.bits(next_++) >> 11) + 0.5) * 0x1p-53; }

  void pass(double places, double loss) {
    if (loss >= 1) return add(true, places);
    const double log_kept = portable::log1p(-loss);
    while (places > 0) {
      const double to_next = loss > 0 ? std::floor(portable::log(uniform()) / log_kept) : places;
      add(false, std::min(to_next, places));
      if (to_next < places) add(true, 1);
      places -= to_next + 1;
    }
  }

  void add(bool lost, double count) {
    if (count <= 0) return;
    if (lost != lost_) {
      // What came before the first change began before the record.
      if (changes_++ > 0 && lost_ == of_losses_) runs_.push_back(static_cast<std::int64_t>(run_));
      lost_ = lost;
      run_ = 0;
    }
    run_ += count;
  }

  bool of_losses_;
  random::Stream bits_;
  std::uint64_t next_ = 0;
  std::vector<std::int64_t> runs_;
  bool lost_ = false;
  int changes_ = 0;
  double run_ = 0;
};

/// Pearson's distance of counts from what is expected of as many.
double distance(std::span<const std::int64_t> counts, const std::vector<double>& shares) {
  const auto all =
      static_cast<double>(std::accumulate(counts.begin(), counts.end(), std::int64_t{0}));
  double sum = 0;
  for (std::size_t c = 0; c < counts.size(); ++c) {
    const double off = static_cast<double>(counts[c]) - shares[c] * all;
    sum += off * off / (shares[c] * all + 1);
  }
  return sum;
}

/// Lower ends of cells that hold every run: 1, 2, 3, 4, 5, 7, 11, 19 and so on, each twice as wide.
std::vector<std::int64_t> run_cells(std::span<const std::int64_t> runs) {
  const std::int64_t longest = *std::max_element(runs.begin(), runs.end());
  std::vector<std::int64_t> cells{1};
  for (std::int64_t width = 1; cells.size() < 7 || cells.back() + width <= longest;) {
    cells.push_back(cells.back() + width);
    if (cells.size() >= 5) width *= 2;
  }
  return cells;
}

/// How many of the runs lie in each cell, the last being open.
std::vector<std::int64_t> count_runs(std::span<const std::int64_t> runs,
                                     std::span<const std::int64_t> cells) {
  std::vector<std::int64_t> counts(cells.size(), 0);
  for (const std::int64_t run : runs) {
    std::size_t below = 0;  // Counted without a branch, which would be mispredicted.
    for (const std::int64_t cell : cells) below += cell <= run ? 1 : 0;
    ++counts[below - 1];
  }
  return counts;
}

/// Gives the share of simulated records whose runs stray from what is expected as far as the
/// observed ones, or farther. The law was fitted to the record, which therefore strays a little
/// less: 0.05 is rather 0.03. `expected`: of as many runs as were observed.
double expect_runs(const BurstParameters& law, const LossRecord& record, bool lost,
                   const RunLengths& table, std::vector<double>& expected) {
  const auto records = static_cast<int>(std::clamp<double>(
      kMostLosses / static_cast<double>(record.lost()), kRecords / 10.0, kRecords));
  std::vector<std::vector<std::int64_t>> simulated;
  std::vector<double> shares(table.length.size(), 0);
  double all = 0;
  for (int i = 0; i < records; ++i) {
    const random::StreamFactory streams(1, static_cast<std::uint64_t>(i));
    const auto runs = SimulatedRuns(lost, streams.stream("fit/runs"))
                          .of(law, record.interval_s(), static_cast<double>(record.sent()));
    simulated.push_back(count_runs(runs, table.length));
    for (std::size_t c = 0; c < shares.size(); ++c)
      shares[c] += static_cast<double>(simulated.back()[c]);
    all += static_cast<double>(runs.size());
  }
  for (double& share : shares) share /= std::max(all, 1.0);
  const double off = distance(table.observed, shares);
  double farther = 1;
  for (const auto& counts : simulated) farther += distance(counts, shares) >= off ? 1 : 0;
  const auto runs = static_cast<double>(
      std::accumulate(table.observed.begin(), table.observed.end(), std::int64_t{0}));
  for (const double share : shares) expected.push_back(share * runs);
  return farther / (records + 1);
}

}  // namespace

double compare_runs(const LossRecord& record, bool lost, const BurstParameters& independent,
                    const std::optional<BurstParameters>& bursts, RunLengths& table) {
  const std::vector<std::int64_t>& runs = lost ? record.bursts() : record.gaps();
  if (runs.empty()) return 1;
  table.length = run_cells(runs);
  table.observed = count_runs(runs, table.length);
  const double p_value = expect_runs(independent, record, lost, table, table.bernoulli);
  return bursts ? expect_runs(*bursts, record, lost, table, table.gilbert) : p_value;
}

}  // namespace flatline::fit
