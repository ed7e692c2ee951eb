// Counts the false alarms of a log that would remain with a longer timeout. An alarm is spared if
// its node came back within the extra wait. Uncertain alarms enter only the upper bound.

#include "recordings/alarm_count.hpp"

#include <algorithm>

#include "base/failure.hpp"
#include "base/rates.hpp"
#include "recordings/regular_alarms.hpp"
#include "report/text/verdict_words.hpp"

namespace flatline::study {

std::int64_t alarms_in(const trace::AlarmLog& log) {
  return log.alarms.empty() ? log.leader_changes.value_or(0) : std::ssize(log.alarms);
}

bool tells_fates(const trace::AlarmLog& log) {
  return log.tells_ends && !log.leader_changes;
}

bool tells_lengths(const trace::AlarmLog& log) {
  return tells_fates(log) &&
         2 * std::ssize(log.false_alarm_lengths()) >= log.count(trace::Fate::alive);
}

std::int64_t beyond_timeout_in(const trace::AlarmLog& log) {
  return std::count_if(log.alarms.begin(), log.alarms.end(), [](const trace::Alarm& alarm) {
    return alarm.beyond_timeout &&
           (alarm.fate == trace::Fate::alive || alarm.fate == trace::Fate::unknown);
  });
}

std::vector<const trace::Alarm*> alarms_beyond(const trace::AlarmLog& log, Duration spared) {
  std::vector<const trace::Alarm*> out;
  for (const trace::Alarm& alarm : log.alarms) {
    if (alarm.fate == trace::Fate::crashed || alarm.fate == trace::Fate::planned) continue;
    const bool is_spared = spared.ns > 0 && alarm.fate == trace::Fate::alive &&
                           !alarm.beyond_timeout && !alarm.may_remain &&
                           alarm.length_ns <= spared.ns;
    if (!is_spared) out.push_back(&alarm);
  }
  return out;
}

conclusion::AlarmTally tally_of(const trace::AlarmLog& log,
                                const std::vector<const trace::Alarm*>& alarms) {
  conclusion::AlarmTally out;
  const trace::Alarm* first = nullptr;  // the first alarm of the current event
  for (const trace::Alarm* alarm : alarms) {
    if (first == nullptr || first->event != alarm->event) first = alarm;
    const Duration at{first->at_ns - log.from_ns};
    out.add(at, at + nanoseconds(1));
  }
  return out;
}

conclusion::WatchedDays days_of(const trace::AlarmLog& log) {
  conclusion::WatchedDays out;
  // The span excludes the gaps of a record, so alarms may lie beyond it.
  const std::int64_t last = log.alarms.empty() ? 0 : log.alarms.back().at_ns - log.from_ns;
  out.add({}, {std::max(log.span_ns, last)});
  return out;
}

bool points_to_timer(const trace::AlarmLog& log, double wait_s) {
  constexpr double kFewWaits = 4;
  using Kind = trace::Regularity::Kind;
  return std::ranges::any_of(log.regularities, [&](const trace::Regularity& one) {
    return one.kind == Kind::age ||
           (one.kind == Kind::period && one.shortest.seconds() <= kFewWaits * wait_s);
  });
}

conclusion::Count count_beyond(const trace::AlarmLog& log, Duration spared) {
  return count_beyond(log, spared, true);
}

conclusion::Count count_beyond(const trace::AlarmLog& log, Duration spared,
                               bool regular_ones_stay) {
  if (log.leader_changes) {
    conclusion::Count out = conclusion::plain_count(
        alarms_in(log) - log.count(trace::Fate::planned) - log.count(trace::Fate::crashed));
    if (spared.ns > 0) out.least = out.bounds.lo = 0;
    return out;
  }
  const conclusion::WatchedDays days = days_of(log);
  std::vector<const trace::Alarm*> left = alarms_beyond(log, spared);
  const conclusion::Count possible = tally_of(log, left).count(days);
  std::erase_if(left, [](const trace::Alarm* alarm) { return alarm->fate != trace::Fate::alive; });
  const auto is_outlasted = [&](const trace::Alarm* alarm) {
    return spared.ns > 0 && !alarm->beyond_timeout && alarm->length_ns <= spared.ns;
  };
  const auto expected = static_cast<double>(
      std::ssize(left) - (regular_ones_stay ? 0 : std::ranges::count_if(left, is_outlasted)));
  std::erase_if(left, is_outlasted);
  std::erase_if(left, [&](const trace::Alarm* alarm) {
    return spared.ns > 0 && !alarm->beyond_timeout && !alarm->has_length;
  });
  const conclusion::Count sure = tally_of(log, left).count(days);
  return {sure.least, expected, possible.most, {sure.bounds.lo, possible.bounds.hi}};
}

void require_extent(const SaidExtent& said, double seconds, std::int64_t nodes) {
  constexpr double kRounding = 1.1;
  if (said.time && said.time->seconds() * kRounding < seconds)
    fail(kUsage, "--in: the evidence covers " + long_time(seconds) + "; expected at least that");
  if (said.nodes && *said.nodes < nodes)
    fail(kUsage,
         "--on: the evidence names " + std::to_string(nodes) + " nodes; expected at least that");
}

bool AlarmExtent::may_allow_more(const scenario::Target& target) const {
  return !knows_nodes && !target.of_cluster();
}

AlarmExtent extent_of(const trace::AlarmLog& log, const systems::System& product,
                      const SaidExtent& said) {
  AlarmExtent out;
  // A product that watches its leader alone has one chance to err, however many members it has.
  out.is_of_leader =
      log.is_of_leader || log.leader_changes || (log.nodes == 0 && product.watched() == "leader");
  const std::int64_t named = out.is_of_leader || log.names_sessions ? 0 : log.nodes;
  out.seconds = Duration{log.span_ns}.seconds();
  require_extent(said, out.seconds, named);
  if (said.time) out.seconds = said.time->seconds();
  out.is_said = said.nodes || said.cluster;
  if (out.is_of_leader) return out;
  out.nodes = std::max({std::int64_t{1}, named, said.nodes.value_or(said.cluster.value_or(0))});
  out.knows_nodes = out.is_said || !log.names_sessions;
  return out;
}

bool is_foreign(const trace::AlarmLog& log, const systems::System& product) {
  const std::string& author = log.product;
  if (author.empty() || author == product.name() || author == product.like()) return false;
  const auto other = systems::System::find(author);
  if (other.ok() && other.value().like() == product.name()) return false;
  // Several files may describe one product, as "consul" and "consul-checks" do.
  const auto family_of = [](const std::string& name) { return name.substr(0, name.find('-')); };
  return !product.log().empty() || family_of(author) != family_of(product.name());
}

}  // namespace flatline::study
