// Reconstructs heartbeats from Prometheus' samples of kube_lease_renew_time.
// Each sample gives only the time of the last renewal. Renewals between two samples are assumed to
// be regular, unless a sample shows an unusually old lease: then the node was silent from that
// renewal at least until that sample. So a silence longer than the sampling step is always seen,
// and its length is known to half a step. A shorter one is seen only by chance.

#include "trace/heartbeats/leases.hpp"

#include <algorithm>

#include "trace/alarms/alarm_replies.hpp"

namespace flatline::trace {
namespace {

using Renewals = std::vector<SampleReader::Renewal>;
using Leases = std::map<std::string, Renewals>;

constexpr std::int64_t kSecondMs = 1000;

struct LeaseBeat {
  std::int64_t at_ms = 0;
  std::uint32_t node = 0;
};

class LeaseSource : public Source {
 public:
  LeaseSource(std::vector<LeaseBeat> beats, std::vector<std::string> nodes, Duration interval,
              std::vector<Doubt> doubts)
      : beats_(std::move(beats)) {
    facts_.doubts = std::move(doubts);
    senders_ = std::move(nodes);
    facts_.interval = interval;
    facts_.since_1970 = beats_.front().at_ms * 1'000'000;
  }

  Result<std::optional<Arrival>> next_arrival() override {
    if (next_ == beats_.size()) return std::optional<Arrival>();
    const LeaseBeat& beat = beats_[next_++];
    Arrival arrival;
    arrival.at = LocalInstant{(beat.at_ms - beats_.front().at_ms) * 1'000'000};
    arrival.sender = beat.node;
    return std::optional<Arrival>(arrival);
  }
  [[nodiscard]] std::int64_t line() const override { return 1; }
  void note_filled_gaps(std::int64_t looks) {
    for (std::int64_t i = 0; i < looks; ++i)
      repaired("no metrics for a while, taken for ordinary heartbeats", 1);
  }

 private:
  std::vector<LeaseBeat> beats_;
  std::size_t next_ = 0;
};

std::int64_t quantile_of(std::vector<std::int64_t> values, std::size_t part, std::size_t of) {
  const std::size_t place = values.size() * part / of;
  std::nth_element(values.begin(), values.begin() + static_cast<std::ptrdiff_t>(place),
                   values.end());
  return values[place];
}

// Estimates the interval between renewals. The ages of leases at the samples are uniform over that
// interval, whatever the clock offsets. So the interval is twice their interquartile range.
std::int64_t interval_of(const Leases& leases) {
  constexpr std::size_t kEnough = 100'000;
  std::vector<std::int64_t> ages;
  for (const auto& [node, renewals] : leases) {
    for (const SampleReader::Renewal& one : renewals) {
      if (ages.size() < kEnough) ages.push_back(one.seen_ms - one.renewed_ms);
    }
  }
  const std::int64_t spread = 2 * (quantile_of(ages, 3, 4) - quantile_of(ages, 1, 4));
  // The kubelet renews a lease of 40 s every 10 s unless it is told otherwise.
  constexpr std::int64_t kUsual = 10 * kSecondMs;
  if (ages.size() < 100 || (spread > kUsual * 3 / 4 && spread < kUsual * 4 / 3)) return kUsual;
  return std::max(kSecondMs, (spread + kSecondMs / 2) / kSecondMs * kSecondMs);
}

std::int64_t step_of(const Leases& leases) {
  std::vector<std::int64_t> steps;
  for (const auto& [node, renewals] : leases) {
    for (std::size_t i = 1; i < std::min<std::size_t>(renewals.size(), 1000); ++i)
      steps.push_back(renewals[i].seen_ms - renewals[i - 1].seen_ms);
  }
  return std::max<std::int64_t>(1, quantile_of(std::move(steps), 1, 2));
}

class LeaseBeats {
 public:
  LeaseBeats(std::uint32_t node, std::int64_t interval_ms, std::int64_t step_ms,
             std::vector<LeaseBeat>& out)
      : node_(node), interval_(interval_ms), step_(step_ms), out_(out) {}

  /// Returns the number of gaps in the samples.
  std::int64_t add(const Renewals& renewals) {
    std::int64_t unseen = 0;
    // The smallest age of the lease: the offset of the node's clock, plus the exporter's delay.
    std::int64_t least = renewals.front().seen_ms - renewals.front().renewed_ms;
    for (const SampleReader::Renewal& one : renewals)
      least = std::min(least, one.seen_ms - one.renewed_ms);
    put(renewals.front().renewed_ms);
    for (std::size_t i = 1; i < renewals.size(); ++i) {
      const SampleReader::Renewal &before = renewals[i - 1], &now = renewals[i];
      const bool is_gap = now.seen_ms - before.seen_ms > 2 * step_ + step_ / 2;
      unseen += is_gap ? 1 : 0;
      unseen_ms_ += is_gap ? now.seen_ms - before.seen_ms : 0;
      if (now.renewed_ms <= last_) continue;
      const std::int64_t age = before.seen_ms - before.renewed_ms - least;
      std::int64_t from = last_;
      if (age > interval_ + interval_ / 2) {
        // The node was silent until the earlier sample, and had resumed by the renewal in the next
        // one. Assume that it resumed halfway between them.
        const std::int64_t heard = before.seen_ms - least;
        const std::int64_t since = std::max<std::int64_t>(0, now.renewed_ms - heard - 1);
        from = now.renewed_ms - since / interval_ / 2 * interval_;
        put(from);
      }
      const std::int64_t missing = (now.renewed_ms - from + interval_ / 2) / interval_;
      for (std::int64_t beat = 1; beat < missing; ++beat)
        put(from + (now.renewed_ms - from) * beat / missing);
      put(now.renewed_ms);
    }
    return unseen;
  }
  [[nodiscard]] std::int64_t unseen_ms() const { return unseen_ms_; }

 private:
  void put(std::int64_t at_ms) {
    if (at_ms <= last_) return;
    out_.push_back({at_ms, node_});
    last_ = at_ms;
  }

  std::uint32_t node_;
  std::int64_t interval_, step_;
  std::vector<LeaseBeat>& out_;
  std::int64_t last_ = 0, unseen_ms_ = 0;
};

}  // namespace

bool is_leases(std::string_view line) {
  return line.find("kube_lease_renew_time") != std::string_view::npos;
}

Result<std::unique_ptr<Source>> open_leases(LineReader lines, const std::string& target) {
  const std::string path = lines.path();
  constexpr std::int64_t kMostBeats = 20'000'000;
  SampleReader samples;
  Replies replies;
  const auto read = read_series(std::move(lines), samples, replies);
  if (!read) return read.problems();
  Leases leases = samples.take_renewals();
  if (samples.is_full()) return too_large(path);
  if (!target.empty()) {
    if (leases.find(target) == leases.end())
      return file_problem(path, "no node \"" + target + "\" renews its lease there",
                          leases.empty() ? "" : "one such as " + leases.begin()->first);
    std::erase_if(leases, [&](const auto& one) { return one.first != target; });
  }
  if (leases.empty())
    return file_problem(path, "no lease was looked at twice",
                        "an answer of /api/v1/query_range on kube_lease_renew_time");
  const std::int64_t interval = interval_of(leases), step = step_of(leases);
  std::int64_t all_ms = 0;
  for (const auto& [node, renewals] : leases) {
    const auto [first, last] =
        std::ranges::minmax_element(renewals, {}, &SampleReader::Renewal::renewed_ms);
    all_ms += last->renewed_ms - first->renewed_ms;
  }
  if (all_ms / interval > kMostBeats)
    return file_problem(path, "these are more than 20 million heartbeats",
                        "fewer days, or one node (--target " + leases.begin()->first + ")");
  std::vector<LeaseBeat> beats;
  beats.reserve(static_cast<std::size_t>(all_ms / interval) * 5 / 4);
  std::vector<std::string> nodes;
  std::int64_t unseen = 0, unseen_ms = 0;
  for (auto& [node, renewals] : leases) {
    LeaseBeats all(static_cast<std::uint32_t>(nodes.size()), interval, step, beats);
    unseen = std::max(unseen, all.add(renewals));
    unseen_ms += all.unseen_ms();
    nodes.push_back(node);
    Renewals().swap(renewals);
  }
  if (beats.empty()) return file_problem(path, "no lease was ever renewed", "times since 1970");
  std::sort(beats.begin(), beats.end(), [](const LeaseBeat& a, const LeaseBeat& b) {
    return std::pair(a.at_ms, a.node) < std::pair(b.at_ms, b.node);
  });
  std::vector<Doubt> doubts = replies.doubts();
  if (unseen_ms * 20 > all_ms)
    doubts.push_back(
        {"More than 5 % of the time has no samples. It counts as ordinary heartbeats, "
         "and may have had silences.",
         true});
  auto source = std::make_unique<LeaseSource>(std::move(beats), std::move(nodes),
                                              milliseconds(interval), std::move(doubts));
  source->note_filled_gaps(unseen);
  return std::unique_ptr<Source>(std::move(source));
}

}  // namespace flatline::trace
