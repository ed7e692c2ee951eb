// Turns series of samples into signs. A series is a state, or counts alarms or leaders.

#include <algorithm>
#include <cmath>
#include <optional>
#include <utility>

#include "trace/alarms/alarm_samples.hpp"

namespace flatline::trace {
namespace {

using OneSeries = std::pair<const SeriesKey, SampleRuns>;

bool is_state(SampleMeaning meaning) {
  return meaning == SampleMeaning::up || meaning == SampleMeaning::down ||
         meaning == SampleMeaning::ready || meaning == SampleMeaning::planned;
}

bool is_healthy(const SeriesKey& key, const SampleRun& run) {
  return (run.value != 0) ==
         (key.meaning == SampleMeaning::up || key.meaning == SampleMeaning::ready);
}

// How much a counter rose just before its run `i`. A counter restarts from 0 with its program.
std::int64_t rise_before(const SampleRuns& runs, std::size_t i) {
  constexpr double kLargest = 1e9;
  const double before = runs[i - 1].value, now = runs[i].value;
  return std::llround(std::clamp(now < before ? now : now - before, 0.0, kLargest));
}

std::int64_t length_of(const SampleRuns& runs) {
  return runs.back().last_ms - runs.front().first_ms;
}

class SampleSignBuilder {
 public:
  SampleSignBuilder(const Samples& samples, SignCollector& out, AlarmLog& log)
      : all_(samples), out_(out), log_(log) {
    for (const auto& [key, runs] : all_.series) {
      is_marked_ = is_marked_ || (key.meaning == SampleMeaning::marker && !key.metric.empty());
      has_marker_ = has_marker_ || key.meaning == SampleMeaning::marker;
      if (!is_state(key.meaning)) continue;
      Query& query = queries_[key.metric];
      query.has_down = query.has_down || key.meaning == SampleMeaning::down;
      query.is_continuous = query.is_continuous || shows_quiet_times(key, runs, all_);
      if (std::any_of(runs.begin(), runs.end(),
                      [&key = key](const SampleRun& run) { return is_healthy(key, run); }))
        query.show_recoveries.insert(key.meaning);
    }
  }

  bool build() {
    std::vector<const OneSeries*> node, leaders;
    for (const OneSeries& one : all_.series) {
      if (one.first.meaning == SampleMeaning::leaders) leaders.push_back(&one);
      if (!node.empty() && node.back()->first.node != one.first.node)
        add_node(std::exchange(node, {}));
      node.push_back(&one);
    }
    add_node(node);
    if (!leaders.empty()) add_leaders(leaders);
    add_doubts();
    return sign_count_ <= kMostSigns;
  }

 private:
  // What the query for one metric shows.
  struct Query {
    bool has_down = false, is_continuous = false;
    std::set<SampleMeaning> show_recoveries;
  };

  void emit(const SeriesKey& key, const SampleRun& run, std::int64_t at_ms, Sign sign) {
    if (++sign_count_ > kMostSigns) return;
    if (run.place != 0) {
      out_.in_file(all_.files[all_.places[run.place].file]);
      out_.at_line(all_.places[run.place].line);
    }
    out_.add(at_ms * 1'000'000, sign, sign == Sign::leads ? "" : key.node, {}, observer_);
  }

  void add_node(const std::vector<const OneSeries*>& series) {
    cordons_.clear();
    begins_.clear();
    for (const OneSeries* one : series) {
      const SampleMeaning meaning = one->first.meaning;
      if (meaning == SampleMeaning::cordoned || meaning == SampleMeaning::planned)
        cordons_.push_back(&one->second);
    }
    for (const OneSeries* one : series) {
      ++observer_;
      if (is_state(one->first.meaning)) add_state(one->first, one->second);
      if (one->first.meaning == SampleMeaning::started) add_starts(one->first, one->second);
    }
    std::sort(begins_.begin(), begins_.end());
    for (const OneSeries* one : series) {
      ++observer_;
      if (one->first.meaning == SampleMeaning::flaps) add_flaps(one->first, one->second);
    }
  }

  [[nodiscard]] bool is_cordoned(std::int64_t at_ms) const {
    return std::any_of(cordons_.begin(), cordons_.end(), [&](const SampleRuns* runs) {
      const auto next = std::partition_point(
          runs->begin(), runs->end(), [&](const SampleRun& run) { return run.first_ms <= at_ms; });
      return next != runs->begin() && (next - 1)->value != 0 &&
             !all_.is_gap(at_ms - (next - 1)->last_ms);
    });
  }

  void begin_alarm(const SeriesKey& key, const SampleRun& run, std::int64_t at_ms) {
    const bool is_planned = is_cordoned(at_ms);
    if (is_planned) emit(key, run, at_ms, Sign::leaves);
    emit(key, run, at_ms, Sign::down);
    if (sign_count_ <= kMostSigns) begins_.push_back(at_ms);
    if (key.meaning == SampleMeaning::ready && !is_planned) broad_metric_ = key.metric;
    if (!is_planned) unplanned_since_ms_ = at_ms;
  }

  void end_alarm(const SeriesKey& key, const SampleRun& run, std::int64_t at_ms) {
    emit(key, run, at_ms, Sign::up);
    const Duration away = milliseconds(at_ms - unplanned_since_ms_.value_or(at_ms));
    may_hide_reboots_ = may_hide_reboots_ || (away > minutes(2) && away <= kLongestAbsence);
    unplanned_since_ms_.reset();
  }

  void add_state(const SeriesKey& key, const SampleRuns& runs) {
    const Query& query = queries_[key.metric];
    unplanned_since_ms_.reset();
    // The query also has the exact series for "down", so this series only shows that the node
    // exists.
    if (key.meaning == SampleMeaning::ready && query.has_down)
      return emit(key, runs.front(), runs.front().first_ms, Sign::stays);
    if (!query.show_recoveries.contains(key.meaning) && (!is_marked_ || key.metric == kAlerts))
      return add_alarms_alone(key, runs);
    // A new node is not up at first, and that is no alarm.
    bool joins = query.is_continuous && key.meaning != SampleMeaning::down &&
                 all_.is_gap(runs.front().first_ms - all_.first_ms);
    for (std::size_t i = 0; i < runs.size(); ++i) {
      const bool is_up = is_healthy(key, runs[i]);
      joins = joins && !is_up;
      if (joins && i == 0) ++joined_;
      if (joins || (i > 0 && is_up == is_healthy(key, runs[i - 1]))) continue;
      if (is_up) {
        end_alarm(key, runs[i], runs[i].first_ms);
      } else {
        begin_alarm(key, runs[i], runs[i].first_ms);
      }
    }
  }

  // For a series that exists only while its node is down.
  void add_alarms_alone(const SeriesKey& key, const SampleRuns& runs) {
    lacks_recoveries_ = true;
    std::int64_t until = runs.front().first_ms;
    begin_alarm(key, runs.front(), until);
    for (const SampleRun& run : runs) {
      const std::uint32_t apart = all_.is_gap(run.gap_ms()) ? run.count : 1;
      for (std::uint32_t i = 0; i < apart; ++i) {
        const std::int64_t at = run.first_ms + i * run.gap_ms();
        if (all_.is_gap(at - until)) {
          end_alarm(key, run, until + all_.step_ms);
          begin_alarm(key, run, at);
        }
        until = std::max(until, apart > 1 ? at : run.last_ms);
      }
    }
    if (!has_marker_ || until < all_.last_ms) end_alarm(key, runs.back(), until + all_.step_ms);
  }

  // The value is the start time, so one later sample is enough to date a restart.
  void add_starts(const SeriesKey& key, const SampleRuns& runs) {
    has_starts_ = true;
    for (std::size_t i = 0; i < runs.size(); ++i) {
      const SampleRun& run = runs[i];
      if (i > 0 && std::abs(run.value - runs[i - 1].value) < 2) continue;
      const double at_ms = run.value * 1000;
      if (at_ms > static_cast<double>(i > 0 ? runs[i - 1].first_ms : all_.first_ms) &&
          at_ms <= static_cast<double>(run.first_ms)) {
        emit(key, run, std::llround(at_ms), Sign::restarted);
      } else if (i > 0) {
        emit(key, run, run.first_ms, Sign::restarted);
      }
    }
  }

  // Adds the alarms that a counter shows and the samples of the state missed.
  void add_flaps(const SeriesKey& key, const SampleRuns& runs) {
    emit(key, runs.front(), runs.front().first_ms, Sign::stays);
    auto begin = begins_.begin();
    for (std::size_t i = 1; i < runs.size(); ++i) {
      std::int64_t rise = rise_before(runs, i);
      begin = std::lower_bound(begin, begins_.end(), runs[i - 1].last_ms);
      for (; rise > 0 && begin != begins_.end() && !all_.is_gap(*begin - runs[i].first_ms); ++begin)
        --rise;
      has_flaps_ = has_flaps_ || rise > 0;
      for (; rise > 0 && sign_count_ <= kMostSigns; --rise)
        emit(key, runs[i], runs[i].first_ms, Sign::flapped);
    }
  }

  // Each member has its own counter, which also rises when the member loses the leader and finds
  // the same one again. So this takes the median of the members that were seen longest.
  void add_leaders(const std::vector<const OneSeries*>& members) {
    std::int64_t longest = 0;
    std::set<std::string> clusters;
    for (const OneSeries* one : members) {
      longest = std::max(longest, length_of(one->second));
      clusters.insert(one->first.who);
    }
    std::vector<std::pair<std::int64_t, std::size_t>> rises;
    for (std::size_t m = 0; m < members.size(); ++m) {
      const SampleRuns& runs = members[m]->second;
      if (length_of(runs) < longest - longest / 10) continue;
      rises.emplace_back(0, m);
      for (std::size_t i = 1; i < runs.size(); ++i) rises.back().first += rise_before(runs, i);
    }
    std::sort(rises.begin(), rises.end());
    const auto [count, middle] = rises[(rises.size() - 1) / 2];
    const auto& [key, runs] = *members[middle];
    for (std::size_t i = 1; i < runs.size(); ++i) {
      for (std::int64_t rise = rise_before(runs, i); rise > 0 && sign_count_ <= kMostSigns; --rise)
        emit(key, runs[i], runs[i].first_ms, Sign::leads);
    }
    log_.is_of_leader = queries_.empty();
    if (log_.is_of_leader) log_.leader_changes = count;
    log_.nodes = static_cast<std::int64_t>(rises.size());
    const std::int64_t least = rises.front().first, most = rises.back().first;
    if (count - least > 1 + count / 4 || (rises.size() == 1 && count > 0))
      log_.doubts.push_back(
          {"A member also counts when it loses the leader and finds the same one "
           "again. Most members should agree, but here " +
               (rises.size() == 1 ? "only one is seen all the time."
                                  : "they count from " + std::to_string(least) + " to " +
                                        std::to_string(most) + "."),
           false, true});
    if (clusters.size() > 1 && most > count)
      log_.doubts.push_back(
          {"The members have different labels. If they are of several clusters, "
           "ask for one cluster at a time.",
           true, true});
    if (longest * 10 < (all_.last_ms - all_.first_ms) * 9)
      log_.doubts.push_back(
          {"No member is seen all the time, so changes of the leader may be missing.", true,
           false});
  }

  void add_doubts() {
    if (joined_ > 0)
      log_.repairs.push_back({"new nodes that are not up at first, which is no alarm", joined_, 0});
    if (lacks_recoveries_)
      log_.doubts.push_back(
          {"The series exist only while a node is down, so a node that was removed cannot be told "
           "from one that recovered and may count as a false alarm. The query in "
           "docs/guide/alarms.md tells them apart."});
    if (broad_metric_)
      log_.doubts.push_back(
          {*broad_metric_ == kNodeConditions
               ? "status=\"true\" is also 0 while a new node joins, and while a node itself says "
                 "that it is not ready. No timeout changes that. Ask for status=\"unknown\"."
               : "The series for the healthy state is also 0 during maintenance. Ask for all "
                 "states of the metric."});
    out_.capabilities().shows_restarts = has_starts_ || !may_hide_reboots_ || log_.product.empty();
    if (has_flaps_ && queries_.empty()) {
      log_.tells_ends = false;
      log_.doubts.push_back(
          {"The counter also rises when a server crashes or goes into "
           "maintenance. Ask for haproxy_server_status too.",
           false, true});
    }
  }

  const Samples& all_;
  SignCollector& out_;
  AlarmLog& log_;
  std::map<std::string, Query> queries_;
  bool has_marker_ = false;
  bool is_marked_ = false;  // a marker says that the query shows recoveries
  bool lacks_recoveries_ = false, has_flaps_ = false;
  bool has_starts_ = false, may_hide_reboots_ = false;
  std::optional<std::string> broad_metric_;  // a metric whose 0 may mean other states than down
  std::uint32_t observer_ = 0;
  std::size_t sign_count_ = 0;
  std::int64_t joined_ = 0;
  // State of the current node.
  std::vector<const SampleRuns*> cordons_;
  std::vector<std::int64_t> begins_;
  std::optional<std::int64_t> unplanned_since_ms_;
};

}  // namespace

bool add_sample_signs(const Samples& samples, SignCollector& out, AlarmLog& log) {
  return SampleSignBuilder(samples, out, log).build();
}

}  // namespace flatline::trace
