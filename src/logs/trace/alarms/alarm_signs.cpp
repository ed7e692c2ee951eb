// Collects signs, which are statements such as "node A is down", and the time that they cover.

#include "trace/alarms/alarm_signs.hpp"

#include <algorithm>

#include "base/text.hpp"
#include "trace/alarms/alarm_merging.hpp"

namespace flatline::trace {

Problem too_many_signs(const std::string& path) {
  return file_problem(path,
                      "the files tell of more than 1.8 million changes of nodes, or of more than a "
                      "million names, which would take too much memory",
                      "a shorter time, or a part of the cluster");
}

std::string rough_span(Duration time) {
  if (time < minutes(1)) return rough_duration(time);
  const Duration unit = time >= hours(48) ? hours(24) : time >= hours(2) ? hours(1) : minutes(1);
  return format_duration(unit * ((time.ns + unit.ns / 2) / unit.ns));
}

std::uint32_t Names::place_of(std::string_view name) {
  if (name.empty()) return 0;
  const auto found = places_.find(name);
  if (found != places_.end()) return found->second;
  const auto place = static_cast<std::uint32_t>(names_.size());
  places_.emplace(names_.emplace_back(name), place);
  return place;
}

void SignCollector::extend_span(std::int64_t at_ns) {
  is_far_off_ = is_far_off_ || at_ns < kEarliestSignNs || at_ns > kLatestSignNs;
  at_ns = std::clamp(at_ns, kEarliestSignNs, kLatestSignNs);
  first_ns_ = any_ ? std::min(first_ns_, at_ns) : at_ns;
  last_ns_ = any_ ? std::max(last_ns_, at_ns) : at_ns;
  any_ = true;
}

void SignCollector::add(std::int64_t at_ns, Sign sign, std::string_view node, std::string_view id,
                        std::uint32_t observer) {
  extend_span(at_ns);
  note({at_ns, 0, 0, observer, file_, line_, sign}, node, id);
}

void SignCollector::add_outside_span(std::int64_t at_ns, Sign sign, std::string_view node,
                                     std::string_view id) {
  note({at_ns, 0, 0, 0, file_, line_, sign}, node, id);
}

void SignCollector::note(NodeSign sign, std::string_view node, std::string_view id) {
  is_full_ = is_full_ || signs_.all.size() >= kMostSigns || signs_.names.size() >= kMostNames;
  if (is_full_) return;
  sign.at_ns = std::clamp(sign.at_ns, kEarliestSignNs, kLatestSignNs);
  ++counts_.at(static_cast<std::size_t>(sign.sign));
  sign.node = signs_.names.place_of(node);
  sign.id = signs_.names.place_of(id);
  signs_.all.push_back(sign);
}

std::optional<Problem> SignCollector::overflow() const {
  if (is_far_off_)
    return file_problem(signs_.names[file_], "a time lies before 1938 or after 2109",
                        "times of this century");
  return is_full_ ? std::optional(too_many_signs(signs_.names[file_])) : std::nullopt;
}

void SignCollector::in_zone(std::string_view node, std::string_view zone) {
  if (!zone.empty() && zones_.size() < kMostNames) zones_[std::string(node)] = zone;
}

void SignCollector::take(const SignCollector& other, std::uint32_t observer,
                         std::int64_t shift_ns) {
  const Names& names = other.signs_.names;
  for (NodeSign sign : other.signs_.all) {
    const auto next = static_cast<std::uint32_t>(taken_observers_.size());
    sign.observer = taken_observers_.try_emplace({observer, sign.observer}, next).first->second;
    sign.at_ns += shift_ns;
    sign.file = sign.file == 0 ? file_ : signs_.names.place_of(names[sign.file]);
    note(sign, names[sign.node], names[sign.id]);
  }
  is_full_ = is_full_ || other.is_full_;
  is_far_off_ = is_far_off_ || other.is_far_off_;
  for (const auto& [node, zone] : other.zones_) in_zone(node, zone);
  for (const auto& [from, to] : other.watched_) watched(from + shift_ns, to + shift_ns);
  if (!other.any_) return;
  extend_span(other.first_ns_ + shift_ns);
  extend_span(other.last_ns_ + shift_ns);
}

void SignCollector::watch_polls() {
  constexpr std::int64_t kHoleInGaps = 5;
  constexpr std::size_t kFewestPolls = 10, kMostRowsOfChange = 30;
  std::vector<const NodeSign*> rows, last(signs_.names.size());
  for (const NodeSign& sign : signs_.all) rows.push_back(&sign);
  std::ranges::stable_sort(rows, {}, &NodeSign::at_ns);
  std::vector<std::int64_t> gaps;  // between two rows that say that a node is up
  std::vector<bool> is_change;     // for each row
  std::size_t repeats = 0;
  for (const NodeSign* row : rows) {
    const NodeSign* before = std::exchange(last[row->node], row);
    is_change.push_back((before ? before->sign : Sign::up) != row->sign);
    if (!before || before->sign != row->sign) continue;
    ++repeats;
    if (row->sign == Sign::up && before->at_ns < row->at_ns)
      gaps.push_back(row->at_ns - before->at_ns);
  }
  if (gaps.size() < kFewestPolls || repeats * 2 < rows.size()) return;
  std::ranges::sort(gaps);
  const std::int64_t step = std::min(gaps[gaps.size() * 3 / 4], hours(24).ns);
  const auto begins_run = [&](std::size_t i) {
    return i == 0 || (rows[i]->at_ns - rows[i - 1]->at_ns) / kHoleInGaps > step;
  };
  // Several observers repeat each change too. Their rows come only when a node changes its state.
  std::size_t runs = 0, changes = 0;
  for (std::size_t i = 0; i < rows.size(); ++i) {
    if (!begins_run(i)) continue;
    ++runs;
    changes += is_change[i] ? 1U : 0U;
  }
  if (changes * 4 > runs * 3 && rows.size() < kMostRowsOfChange * runs) return;
  for (std::size_t i = 0; i < rows.size(); ++i) {
    if (begins_run(i)) watched(rows[i]->at_ns, 0);
    watched_.back().second = rows[i]->at_ns + step;
  }
}

// Gives the time between the samples, and adds a doubt if it is long.
std::int64_t SignCollector::leave_out_holes(AlarmLog& log) {
  std::ranges::sort(watched_);
  std::int64_t holes = 0, until = watched_.empty() ? 0 : watched_.front().first;
  for (const auto& [from, to] : watched_) {
    holes += std::max<std::int64_t>(0, from - until);
    until = std::max(until, to);
  }
  const std::int64_t all = last_ns_ - first_ns_;
  if (holes > all / 20 && holes >= minutes(1).ns)
    log.doubts.push_back({"There are no samples for " +
                              (holes > all - all / 20 ? "all but " + rough_span({all - holes})
                                                      : rough_span({holes})) +
                              " of the " + rough_span({all}) +
                              ". That time is left out, and may have had alarms.",
                          true, false});
  return holes;
}

void SignCollector::write_to(AlarmLog& log) {
  // A reader that excludes gaps from the span has set the span already.
  if (log.span_ns == 0) {
    log.from_ns = first_ns_;
    log.span_ns = last_ns_ - first_ns_ - leave_out_holes(log);
  }
  build_alarms(std::move(signs_), last_ns_, log);
  for (Alarm& alarm : log.alarms) {
    if (const auto zone = zones_.find(alarm.node); zone != zones_.end()) alarm.zone = zone->second;
  }
}

}  // namespace flatline::trace
