// Compares a count of false alarms with a limit. Alarms come in clusters, so n alarms count as n /
// lump Poisson events, and the interval of those events is multiplied by lump. The "lump" is the
// mean size of an alarm's cluster, or the dispersion between days or weeks if that is larger.
#include "conclusion/verdict/limit.hpp"

#include <algorithm>
#include <cmath>

#include "base/months.hpp"
#include "base/portable.hpp"
#include "conclusion/verdict/event_bounds.hpp"

namespace flatline::conclusion {
namespace {

// The index of dispersion (variance over mean) of the alarms in blocks of `days_in_block` days.
// Returns 0 if clusters of `lump` alarms explain the variance. This uses a likelihood-ratio test,
// because Pearson's test would take two alarms on one day of a month for a bad day.
double dispersion_in_blocks(const std::map<std::int64_t, double>& by_day, const WatchedDays& days,
                            std::size_t days_in_block, double lump) {
  constexpr double kOneInThousand = 3.09;  // the 99.9 % quantile of the normal distribution
  struct Block {
    double watched = 0, alarms = 0;
  };
  const std::vector<double>& watched = days.node_seconds();
  std::vector<Block> blocks(watched.size() / days_in_block + 1);
  for (std::size_t day = 0; day < watched.size(); ++day)
    blocks[day / days_in_block].watched += watched[day];
  for (const auto& [day, alarms] : by_day)
    blocks[std::min(static_cast<std::size_t>(day) / days_in_block, blocks.size() - 1)].alarms +=
        alarms;
  std::erase_if(blocks, [](const Block& block) { return block.watched < 1; });
  Block all;
  for (const Block& block : blocks) all = {all.watched + block.watched, all.alarms + block.alarms};
  if (blocks.size() < 3 || all.alarms == 0) return 0;
  double deviance = 0, squares = 0;
  for (const Block& block : blocks) {
    const double even = all.alarms * block.watched / all.watched;
    if (block.alarms > 0) deviance += 2 * block.alarms * portable::log(block.alarms / even);
    squares += (block.alarms - even) * (block.alarms - even);
  }
  // Wilson and Hilferty's quantile of the chi-squared distribution.
  const auto freedom = static_cast<double>(blocks.size() - 1);
  const double root = 1 - 2 / (9 * freedom) + kOneInThousand * std::sqrt(2 / (9 * freedom));
  if (deviance / lump <= freedom * root * root * root) return 0;
  return std::min(all.alarms, squares / all.alarms * (freedom + 1) / freedom);
}

}  // namespace

qos::Bounds bounds_of_events(double alarms, double squares) {
  const double lump = alarms > 0 ? std::max(1.0, squares / alarms) : 1;
  const double events = alarms / lump, part = events - std::floor(events);
  const qos::Bounds below = qos::garwood(static_cast<std::int64_t>(events), 1.0),
                    above = qos::garwood(static_cast<std::int64_t>(events) + 1, 1.0);
  return {lump * (below.lo + part * (above.lo - below.lo)),
          lump * (below.hi + part * (above.hi - below.hi))};
}

void WatchedDays::add(Duration from, Duration to, double nodes) {
  constexpr Duration kOneDay = days(1);
  for (std::int64_t day = std::max<std::int64_t>(0, from.ns / kOneDay.ns);
       day <= to.ns / kOneDay.ns; ++day) {
    const auto place = static_cast<std::size_t>(day);
    if (node_seconds_.size() <= place) node_seconds_.resize(place + 1);
    const Duration begin = kOneDay * day;
    node_seconds_[place] +=
        nodes * (std::min(to - begin, kOneDay) - std::max(from - begin, Duration{})).seconds();
  }
}

void AlarmTally::add(Duration from, Duration to, double chance) {
  if (from >= event_until_) in_event_ = 0;
  squares_ += chance * (2 * in_event_ + 1);
  in_event_ += chance;
  alarms_ += chance;
  event_until_ = std::max(event_until_, to);
  by_day_[std::max<std::int64_t>(0, to.ns / days(1).ns)] += chance;
}

double AlarmTally::lump(const WatchedDays& days) const {
  constexpr std::size_t kDaysOfWeek = 7;
  if (alarms_ == 0) return 1;
  const double of_events = squares_ / alarms_;
  return std::max({of_events, dispersion_in_blocks(by_day_, days, 1, of_events),
                   dispersion_in_blocks(by_day_, days, kDaysOfWeek, of_events)});
}

bool AlarmTally::has_bad_days(const WatchedDays& days) const {
  return alarms_ > 0 && lump(days) > squares_ / alarms_;
}

Count AlarmTally::count(const WatchedDays& days) const {
  return {alarms_, alarms_, alarms_, bounds_of_events(alarms_, alarms_ * lump(days))};
}

// The margin grows a little faster than the standard deviation. For a Poisson process, the chance
// that the upper end ever lies below the truth is 2.5 % before the first event, and stays below 5 %
// for the first 10,000.
Count AlarmTally::count_at_any_look(const WatchedDays& days) const {
  const double size = lump(days), events = alarms_ / size;
  Count out = count(days);
  out.bounds.hi += size * std::sqrt(events) * (1 + portable::log1p(events) / 8);
  return out;
}

Verdict hold(const Count& count, double allowed, Bar bar) {
  // A log of 30 days that lacks its last minutes still counts as a month.
  constexpr double kRounding = 1.001;
  const bool is_proof = bar == Bar::proof;
  const double most = is_proof ? allowed : allowed * kRounding;
  if (count.bounds.lo > most) return Verdict::missed;
  if (count.may_be_more || most < (is_proof ? kNoneSeen : 1)) return Verdict::beyond_evidence;
  return (is_proof ? count.bounds.hi : count.most) <= most ? Verdict::met : Verdict::undecided;
}

Count plain_count(std::int64_t alarms) {
  const auto all = static_cast<double>(alarms);
  return {all, all, all, bounds_of_events(all, all)};
}

}  // namespace flatline::conclusion
