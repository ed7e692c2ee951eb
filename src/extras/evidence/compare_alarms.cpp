// The ratio of two rows' false alarms for `flatline compare`. False alarms can come in clusters, so
// the confidence interval rests on their counts in equal stretches of time.
#include "evidence/compare_alarms.hpp"

#include <algorithm>
#include <utility>

namespace flatline::study {
namespace {

// The shorter side is cut into this many stretches. A recording gets short stretches, so that false
// alarms that both sides raise at the same time can be told from the others.
constexpr std::int64_t kStretches = 20;
constexpr std::int64_t kStretchesOfRecording = 1000;

// False alarms in stretches of equal length.
struct Stretches {
  std::vector<std::int64_t> alarms;
  std::vector<double> watched_s;

  [[nodiscard]] qos::EventsOverTime events() const { return {alarms, watched_s}; }
};

// The time before `begin` and the remainder at the end belong to no stretch.
Stretches cut(const Side& side, const SideRow& row, std::int64_t begin, std::int64_t length) {
  const std::int64_t count = (side.simulated().ns - begin) / length;
  const double share = static_cast<double>(length) / static_cast<double>(side.simulated().ns);
  Stretches out;
  out.alarms.assign(static_cast<std::size_t>(count), 0);
  out.watched_s.assign(static_cast<std::size_t>(count), row.watched_s * share);
  for (const std::int64_t at : *row.alarms_at_ns) {
    const std::int64_t stretch = (at - begin) / length;
    if (at >= begin && stretch < count) ++out.alarms[static_cast<std::size_t>(stretch)];
  }
  return out;
}

// Cuts both sides into stretches of one length, if the times of their false alarms are known.
std::optional<std::pair<Stretches, Stretches>> stretches_of(const Side& a, const SideRow& row_a,
                                                            const Side& b, const SideRow& row_b) {
  if (!row_a.over_time || !row_b.over_time) return std::nullopt;
  const bool is_recording = judged_one_recording(a, b);
  if (!is_recording && a.duration == b.duration && a.replications == b.replications) {
    return std::pair(Stretches{row_a.over_time->mistakes, row_a.over_time->watched_s},
                     Stretches{row_b.over_time->mistakes, row_b.over_time->watched_s});
  }
  const std::int64_t count = is_recording ? kStretchesOfRecording : kStretches;
  const std::int64_t shorter = std::min(a.simulated().ns, b.simulated().ns);
  const std::int64_t length = shorter / count;
  if (!row_a.alarms_at_ns || !row_b.alarms_at_ns || length == 0) return std::nullopt;
  // Replays of one recording end together.
  const auto begin = [&](const Side& side) {
    return is_recording ? side.simulated().ns - shorter : 0;
  };
  return std::pair(cut(a, row_a, begin(a), length), cut(b, row_b, begin(b), length));
}

// A row whose false alarms are known by their number alone.
qos::EventsInAll in_all(const SideRow& row, bool is_recording) {
  if (!is_recording) return {row.false_alarms, row.watched_s, row.monthly};
  // On one recording only the setting differs, so the false alarms count as independent.
  const qos::Bounds alone = qos::garwood(row.false_alarms, row.watched_s);
  return {row.false_alarms, row.watched_s, {{}, alone.lo, alone.hi}};
}

}  // namespace

qos::RateRatio alarms_of(const Side& a, const SideRow& row_a, const Side& b, const SideRow& row_b,
                         double level) {
  if (row_a.watched_s <= 0 || row_b.watched_s <= 0) return {};
  const auto stretches = stretches_of(a, row_a, b, row_b);
  const bool is_recording = judged_one_recording(a, b);
  const std::pair all{in_all(row_a, is_recording), in_all(row_b, is_recording)};
  if (!stretches) return qos::ratio_of_rates(all.first, all.second, level);
  const auto& [in_a, in_b] = *stretches;
  if (is_recording) return qos::ratio_on_recording(in_a.events(), in_b.events(), level);
  const qos::Reach reach{
      1, std::max(row_a.over_time->reach.per_record, row_b.over_time->reach.per_record), level};
  return met_the_same(a, b) && qos::are_alike(in_a.watched_s, in_b.watched_s)
             ? qos::ratio_of_rates(in_a.events(), in_b.events(), reach)
             : qos::ratio_of_rates_apart(in_a.events(), in_b.events(), reach, all);
}

}  // namespace flatline::study
