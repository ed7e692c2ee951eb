#include "sim/verdicts/panel.hpp"

#include <algorithm>
#include <array>
#include <numeric>

#include "detect/ping_counter.hpp"
#include "detect/program.hpp"

namespace flatline::sim {
namespace {

// Fewer rows are booked one by one as fast.
constexpr std::size_t kLeastToShare = 4;

world::Face clock_of(const JudgedSetting& judged) {
  return judged.wall_clock ? world::Face::wall : world::Face::monotonic;
}

// The guard that the scenario asks for, else the one that the detector has itself.
std::optional<detect::PauseGuard> guard_of(const JudgedSetting& judged) {
  if (judged.guard) return judged.guard;
  if (judged.info->guard == nullptr || !judged.check_every) return std::nullopt;
  return judged.info->guard(judged.setting);
}

// Whether a suspicion can go on after a heartbeat, with a deadline that does not say since when.
bool may_outlast_heartbeats(const JudgedSetting& judged) {
  for (std::size_t i = 0; i < judged.setting.size(); ++i) {
    const bool is_rise = judged.info->parameters[i].name == "rise" && judged.setting[i];
    if (is_rise && judged.setting[i] != detect::Value(std::int64_t{1})) return true;
  }
  return judged.trust_after > 1 || detect::is_program(*judged.info);
}

}  // namespace

std::vector<JudgedRow> rows_of(const std::vector<JudgedSetting>& settings, bool several_monitors) {
  // Rows of pairs are tallied first, then those of nodes.
  std::size_t pair_row = 0, node_row = settings.size();
  for (const JudgedSetting& setting : settings) node_row += setting.dead_after ? 1u : 0u;
  std::vector<JudgedRow> rows;
  for (std::size_t i = 0; i < settings.size(); ++i) {
    // A protocol that judges by itself is alone in its world, whose tally has a row for each state.
    for (const State state : settings[i].info->states)
      rows.push_back({i, state, static_cast<std::size_t>(state)});
    if (settings[i].info->of_team()) continue;
    rows.push_back({i, State::suspected, pair_row++});
    if (settings[i].dead_after) rows.push_back({i, State::dead, pair_row++});
    if (!several_monitors) continue;
    for (const State state : {State::first, State::majority, State::all})
      rows.push_back({i, state, node_row++});
  }
  return rows;
}

bool has_several_monitors(const protocol::PushSettings& push) {
  if (!push.hearers.empty()) return push.most_monitors() > 1;
  if (push.to.size() != 2) return push.to.size() > 2;
  return std::any_of(push.from.begin(), push.from.end(),
                     [&](NodeId node) { return node != push.to[0] && node != push.to[1]; });
}

bool Panel::Group::takes(const JudgedSetting& judged) const {
  return info == judged.info && clock == clock_of(judged) &&
         detect::share_family(*info, settings.front(), judged.setting);
}

Panel::Panel(const std::vector<JudgedSetting>& settings, Duration interval,
             std::int64_t sample_every, bool several_monitors, bool monitors_pause,
             bool times_checks, detect::Ties ties)
    : sample_every_(sample_every), interval_(interval), ties_(ties) {
  // Where each setting's deadline ends up: its group, and its place in it.
  std::vector<std::pair<std::size_t, std::size_t>> place;
  for (const JudgedSetting& judged : settings) {
    std::size_t group = 0;
    while (group < groups_.size() && !groups_[group].takes(judged)) ++group;
    if (group == groups_.size()) groups_.push_back({judged.info, clock_of(judged), {}});
    place.emplace_back(group, groups_[group].settings.size());
    groups_[group].settings.push_back(judged.setting);
  }
  shared_ = several_monitors ? settings.size() : 0;
  for (const JudgedRow& row : rows_of(settings, false)) {
    const JudgedSetting& judged = settings[row.setting];
    const auto [group, member] = place[row.setting];
    rows_.push_back({group,
                     member,
                     judged.info->initial == detect::InitialOutput::suspect,
                     judged.check_every.value_or(Duration{}),
                     judged.trust_after,
                     judged.info->needs_interval,
                     clock_of(judged),
                     {}});
    // Only a program knows whether it keeps a window.
    if (!detect::is_program(*judged.info))
      rows_.back().nearly_empty =
          interval * std::min(kFewGaps, detect::samples_wanted(*judged.info, judged.setting));
    // Who has a guard is judged by himself, and so is who looks now and then.
    if (monitors_pause || !judged.check_every) rows_.back().guard = guard_of(judged);
    const bool counts = (row.state == State::dead) == judged.dead_after.has_value();
    if (several_monitors && counts) rows_.back().shared = static_cast<std::uint32_t>(row.setting);
    if (row.state != State::dead) continue;
    rows_.back().dead_after = *judged.dead_after;
    rows_.back().trust_after = 1;
    rows_.back().follows_suspicion = may_outlast_heartbeats(judged);
    has_linked_curves_ = has_linked_curves_ || rows_.back().follows_suspicion;
  }
  for (Group& group : groups_) {
    group.is_timed =
        times_checks && group.info->name == "health_check" && group.clock == world::Face::monotonic;
    fresh_.push_back(detect::make_family(*group.info, group.settings,
                                         {interval, nullptr, true, group.is_timed}, ties));
    family_clocks_.push_back(group.clock);
  }
  place_rows();
  find_recall();
}

void Panel::find_recall() {
  detect::Recall all;
  bool all_forget = true;
  for (Curve& curve : curves_) {
    const std::optional<detect::Recall> one = fresh_[rows_[curve.rows.front()].family]->recall();
    curve.sampled = one && !curve.guarded;
    // A gap has left the window by then, even if half of the heartbeats are lost.
    if (one && curve.sampled && one->gaps > 0) curve.unsettled = 2 * one->gaps + 16;
    unsettled_ = std::max(unsettled_, curve.unsettled);
    all_forget = all_forget && curve.sampled;
    if (one) all = {std::max(all.gaps, one->gaps), std::min(all.longest, one->longest)};
  }
  if (all_forget) recall_ = all;
}

std::optional<detect::Range> Panel::waits(
    const std::vector<std::unique_ptr<detect::Family>>& families, const detect::Range& gaps) const {
  detect::Range all{kLongestTime, {}};
  for (const Curve& curve : curves_) {
    const Row &first = rows_[curve.rows.front()], &last = rows_[curve.rows.back()];
    const auto shortest = families[first.family]->waits(first.member, gaps);
    const auto longest =
        &first == &last ? shortest : families[last.family]->waits(last.member, gaps);
    if (!shortest || !longest) return std::nullopt;
    // A detector may learn from its own verdict, so that counts and not the later one of `dead`.
    all = {std::min(all.least, shortest->least),
           std::max(all.most, longest->most + last.dead_after + last.check_every)};
  }
  return all;
}

void Panel::place_rows() {
  first_line_.push_back(0);
  for (const auto& family : fresh_) first_line_.push_back(first_line_.back() + family->lines());
  std::map<CurveKey, std::size_t> known;
  for (std::uint32_t row = 0; row < rows_.size(); ++row) {
    const Row& source = rows_[row];
    const detect::Family& family = *fresh_[source.family];
    Placed placed{row, family.place(source.member), family.sloped()};
    placed.place.line += first_line_[source.family];
    add_to_curve(placed, known);
  }
  for (Curve& curve : curves_) sort_rows(curve);
}

// Rows share a curve if their order is the same whatever the line: with a slope, the same shift.
// Checks lie on a grid of each row's own, and so do the holds of a guard; who is slow to trust
// counts for himself.
void Panel::add_to_curve(const Placed& placed, std::map<CurveKey, std::size_t>& known) {
  const Row& source = rows_[placed.row];
  const bool alone = source.check_every.ns > 0 || source.guard || source.trust_after > 1 ||
                     source.follows_suspicion;
  const std::int64_t shift = (placed.place.shift + source.dead_after).ns;
  const CurveKey key{placed.place.line, placed.sloped ? shift : 0, alone ? placed.row : UINT32_MAX};
  const auto [entry, is_new] = known.try_emplace(key, curves_.size());
  if (is_new) {
    Curve& curve = curves_.emplace_back();
    curve.line = placed.place.line;
    curve.sloped = placed.sloped;
    curve.check_every = source.check_every;
    curve.guarded = source.guard.has_value();
    curve.slow_to_trust = source.trust_after > 1;
    curve.follows_suspicion = source.follows_suspicion;
    curve.clock = source.clock;
    const Group& group = groups_[source.family];
    if (ties_ == detect::Ties::late &&
        !detect::outgrows_jitter(*group.info, group.settings[source.member]))
      curve.tie = nanoseconds(1);
  }
  Curve& curve = curves_[entry->second];
  curve.rows.push_back(placed.row);
  curve.shift.push_back(shift);
  curve.factor.push_back(placed.place.factor);
}

void Panel::sort_rows(Curve& curve) const {
  std::vector<std::size_t> order(curve.rows.size());
  std::iota(order.begin(), order.end(), std::size_t{0});
  std::stable_sort(order.begin(), order.end(), [&](std::size_t a, std::size_t b) {
    return std::pair(curve.shift[a], curve.factor[a]) < std::pair(curve.shift[b], curve.factor[b]);
  });
  const Curve unsorted = curve;
  for (std::size_t k = 0; k < order.size(); ++k) {
    curve.rows[k] = unsorted.rows[order[k]];
    curve.shift[k] = unsorted.shift[order[k]];
    curve.factor[k] = unsorted.factor[order[k]];
  }
  curve.shared = order.size() >= kLeastToShare;
}

qos::Tally Panel::make_tally(std::size_t batches, std::size_t nodes, std::size_t mistakes) const {
  qos::Tally tally(rows_.size(), batches, nodes, kStatesOfNodes * shared_);
  tally.first_mistakes = qos::FirstMistakes(tally.rows.size(), mistakes);
  for (const Curve& curve : curves_) {
    if (curve.shared) tally.curves.push_back({curve.rows, curve.shift, curve.sloped, curve.factor});
  }
  return tally;
}

bool Panel::needs_draws() const {
  return std::any_of(groups_.begin(), groups_.end(),
                     [](const Group& group) { return group.info->needs_draws; });
}

bool Panel::counts_pings(std::size_t family) const {
  return detect::ping_counter_entry(*groups_[family].info) != nullptr;
}

bool Panel::has_guards() const {
  return std::any_of(rows_.begin(), rows_.end(),
                     [](const Row& row) { return row.guard.has_value(); });
}

std::vector<std::unique_ptr<detect::Family>> Panel::make_families(const Draws* draws) const {
  std::vector<std::unique_ptr<detect::Family>> families;
  for (std::size_t f = 0; f < fresh_.size(); ++f) {
    const Group& group = groups_[f];
    families.push_back(
        group.info->needs_draws && draws != nullptr
            ? detect::make_family(*group.info, group.settings, {interval_, draws, true}, ties_)
            : fresh_[f]->clone());
  }
  return families;
}

}  // namespace flatline::sim
