// Finds alarms that are too regular for chance: at a fixed age, at a fixed period, or all at once.

#include <algorithm>
#include <cstdlib>
#include <map>
#include <set>

#include "trace/alarms/alarm_merging.hpp"

namespace flatline::trace {
namespace {

using Rhythm = Regularity::Kind;

// A longer period is that of a job, and the lengths of its alarms tell what a longer wait spares.
constexpr std::int64_t kLongestTimerNs = hours(2).ns;

// The time before an alarm. A time that is not known is 0.
struct Lead {
  Alarm *alarm = nullptr, *former = nullptr;
  std::int64_t period = 0;  // since the former alarm began
  std::int64_t age = 0;     // since the node came back; the period if no line tells that
};
using Leads = std::vector<Lead>;
using Time = std::int64_t Lead::*;

// Alarms that begin together have the same lead for one reason, so they count as one occasion.
std::int64_t occasions_in(const Leads& leads, std::int64_t time) {
  std::int64_t out = 0, next = INT64_MIN;
  for (const Lead& lead : leads) {
    if (lead.alarm->at_ns < next) continue;
    ++out;
    next = lead.alarm->at_ns + std::min(time / 2, 2 * kOneEventNs);
  }
  return out;
}

std::vector<std::int64_t> sorted_times(const Leads& leads, Time time) {
  std::vector<std::int64_t> times;
  for (const Lead& lead : leads) {
    if (lead.*time > 0) times.push_back(lead.*time);
  }
  std::sort(times.begin(), times.end());
  return times;
}

// The leads with one time, if clearly more than half of all differ by at most 1 / `parts` of it.
Leads alike(Leads leads, Time time, std::int64_t parts, Duration step) {
  constexpr std::int64_t kFewest = 4;
  const std::int64_t blur = std::max(kTogetherNs, 2 * step.ns);
  const std::vector<std::int64_t> times = sorted_times(leads, time);
  std::ptrdiff_t most = 0;
  std::int64_t middle = 0;
  for (auto from = std::lower_bound(times.begin(), times.end(), 3 * blur); from != times.end();
       ++from) {
    const auto count =
        std::upper_bound(from, times.end(), *from + std::max(blur, *from / parts)) - from;
    if (count > most) middle = from[count / 2];
    most = std::max(most, count);
  }
  if (2 * most < std::ssize(times) + kFewest) return {};
  std::erase_if(leads, [&](const Lead& lead) {
    return std::abs(lead.*time - middle) > std::max(blur, middle / parts);
  });
  return occasions_in(leads, middle) >= kFewest ? leads : Leads{};
}

std::int64_t median_of(const Leads& leads, Time time) {
  const std::vector<std::int64_t> times = sorted_times(leads, time);
  return times.empty() ? 0 : times[times.size() / 2];
}

// Whether the alarms follow the returns of their nodes, and not the clock.
bool follows_returns(const Leads& leads) {
  const std::int64_t age = median_of(leads, &Lead::age), period = median_of(leads, &Lead::period);
  double off_age = 0, off_period = 0, periods = 0;
  for (const Lead& lead : leads) {
    if (lead.former == nullptr) continue;
    off_age += Duration{std::abs(lead.age - age)}.seconds();
    off_period += Duration{std::abs(lead.period - period)}.seconds();
    periods += Duration{period}.seconds();
  }
  if (period == 0 || 2 * off_age < off_period) return true;
  const bool has_first =
      std::ranges::any_of(leads, [](const Lead& lead) { return lead.former == nullptr; });
  // A job with pauses of one length has both an exact period and an exact age.
  const bool is_exact = 100 * off_period < periods;
  return age <= kLongestTimerNs && (has_first || (off_age < off_period && !is_exact));
}

class RegularityFinder {
 public:
  explicit RegularityFinder(AlarmLog& log) : log_(log) {}

  void find(const std::map<std::string_view, std::int64_t>& first_ups) {
    std::map<std::string_view, Leads> by_node;
    Leads of_nodes, in_turn;
    for (Alarm& alarm : log_.alarms) {
      if (alarm.fate == Fate::planned || (alarm.fate == Fate::crashed && !alarm.by_absence))
        continue;
      Leads& own = by_node[alarm.node];
      Lead lead = lead_of(alarm, own);
      if (own.empty()) firsts_.insert(&alarm);
      if (const auto up = first_ups.find(alarm.node); own.empty() && up != first_ups.end())
        lead.age = alarm.at_ns - up->second;
      own.push_back(lead);
      of_nodes.push_back(lead);
      if (may_be_false(alarm)) in_turn.push_back(lead_of(alarm, in_turn));
    }
    all_ = std::ssize(of_nodes);
    take_rhythm(of_nodes);
    for (const auto& [node, own] : by_node) take_rhythm(own);
    // Sessions have no former alarm, and a job may strike another node each time.
    if (found_.empty()) take(Rhythm::period, alike(in_turn, &Lead::period, kOfPeriod, log_.step));
    take_events(in_turn);
    for (auto& [kind, found] : found_) note(found);
  }

 private:
  // A clock is more exact than a timer, which its owner may check only now and then.
  static constexpr std::int64_t kOfPeriod = 25, kOfAge = 10;

  struct Found {
    Regularity regularity;
    std::set<Alarm*> alarms;
  };

  static bool may_be_false(const Alarm& alarm) {
    return alarm.fate == Fate::alive || alarm.fate == Fate::unknown;
  }

  static Lead lead_of(Alarm& alarm, const Leads& before) {
    if (before.empty()) return {&alarm};
    Alarm& former = *before.back().alarm;
    const std::int64_t period = alarm.at_ns - former.at_ns;
    const bool has_end = former.is_back && former.has_length && former.fate != Fate::unknown;
    return {&alarm, &former, period, period - (has_end ? former.length_ns : 0)};
  }

  void take_rhythm(const Leads& leads) {
    const Leads by_age = alike(leads, &Lead::age, kOfAge, log_.step);
    if (!by_age.empty() && follows_returns(by_age)) return take(Rhythm::age, by_age);
    const Leads by_clock = alike(leads, &Lead::period, kOfPeriod, log_.step);
    take(Rhythm::period, by_clock.size() < by_age.size() ? by_age : by_clock);
  }

  void take(Rhythm kind, const Leads& leads) {
    const auto is_new = [&](const Lead& lead) { return !taken_.contains(lead.alarm); };
    if (2 * std::count_if(leads.begin(), leads.end(), is_new) <= std::ssize(leads)) return;
    const std::int64_t time = median_of(leads, kind == Rhythm::age ? &Lead::age : &Lead::period);
    Found& found = found_.try_emplace(kind, Found{{kind, {time}, {time}}, {}}).first->second;
    found.regularity.shortest = std::min(found.regularity.shortest, {time});
    found.regularity.longest = std::max(found.regularity.longest, {time});
    for (const Lead& lead : leads) {
      // An age says nothing about the former alarm, unless that is the first of its node.
      for (Alarm* alarm : {lead.alarm, lead.former}) {
        if (alarm != nullptr &&
            (alarm == lead.alarm || kind == Rhythm::period || firsts_.contains(alarm)) &&
            taken_.insert(alarm).second)
          found.alarms.insert(alarm);
      }
    }
  }

  // Takes the events that strike most nodes, within a time too short for chance.
  void take_events(const Leads& leads) {
    constexpr std::size_t kFewestNodes = 3;
    constexpr double kByChance = 0.005;
    std::map<std::size_t, std::vector<Alarm*>> events;
    for (const Lead& lead : leads) events[lead.alarm->event].push_back(lead.alarm);
    const auto count = static_cast<double>(events.size());
    for (const auto& [event, alarms] : events) {
      std::set<std::string_view> nodes;
      for (const Alarm* alarm : alarms) nodes.insert(alarm->node);
      if (log_.names_sessions || nodes.size() < kFewestNodes || 2 * std::ssize(nodes) <= log_.nodes)
        continue;
      const Duration within = Duration{alarms.back()->at_ns - alarms.front()->at_ns} + log_.step;
      const double usual = (within.seconds() + 1) * static_cast<double>(leads.size()) /
                           (Duration{log_.span_ns}.seconds() + 1);
      double by_chance = count;
      for (std::size_t k = 1; k < nodes.size(); ++k) by_chance *= usual / static_cast<double>(k);
      if (by_chance > kByChance) continue;
      Found& found =
          found_.try_emplace(Rhythm::at_once, Found{{Rhythm::at_once}, {}}).first->second;
      found.alarms.insert(alarms.begin(), alarms.end());
    }
  }

  // What explains less than a third of the alarms does not decide the answer.
  void note(Found& found) {
    Regularity& one = found.regularity;
    one.alarms = std::ssize(found.alarms);
    one.of = all_;
    if (3 * one.alarms < all_) return;
    one.is_spared = one.kind == Rhythm::period && one.shortest.ns > kLongestTimerNs;
    for (Alarm* alarm : found.alarms) alarm->may_remain = alarm->may_remain || !one.is_spared;
    log_.regularities.push_back(one);
  }

  AlarmLog& log_;
  std::int64_t all_ = 0;
  std::map<Rhythm, Found> found_;
  std::set<const Alarm*> taken_, firsts_;
};

}  // namespace

void note_regularities(const std::map<std::string_view, std::int64_t>& first_ups, AlarmLog& log) {
  RegularityFinder(log).find(first_ups);
}

}  // namespace flatline::trace
