#include "conclusion/choice/shortlist.hpp"

#include <algorithm>
#include <array>

#include "base/rates.hpp"
#include "conclusion/choice/choosing.hpp"
#include "conclusion/choice/contenders.hpp"
#include "conclusion/choice/current.hpp"
#include "conclusion/conclusion.hpp"
#include "conclusion/costs/rivals.hpp"

namespace flatline::conclusion {
namespace {

void add_picks(const Conclusion& c, Candidates all, Shortlist& rows) {
  if (!is_proved(c) || c.grid.facts.is_run || c.choice.is_by_costs) return;
  if (c.current && c.current->worst && (c.keeps_unlisted || !c.robustness.chosen))
    all.push_back(&*c.current->worst);
  const Candidates proved = proved_among(c.asked, all);
  const auto& with_headroom = c.robustness.picks;
  for (const Preference prefer : kPreferences) {
    const MeasuredSetting* best = pick(c.grid, c.asked, prefer, proved);
    for (const MeasuredSetting* point : proved) {
      if (with_headroom.contains(prefer) && with_headroom.at(prefer) == point->cell) best = point;
    }
    add_row(c.grid, prefer == rule_of(c) ? *c.chosen() : *best, {static_cast<Role>(prefer)}, rows);
  }
}

// The setting that would be the choice if its open verdict turned out well.
std::optional<MeasuredSetting> undecided_rival(const Conclusion& c, Candidates all) {
  if (c.choice.ground != Ground::met || c.choice.safe || c.choice.is_by_costs) return std::nullopt;
  std::erase_if(all, [&](const MeasuredSetting* point) {
    return point->judged.verdict != Verdict::undecided || !is_usable(*point) ||
           !point->seems_quiet || !point->is_fast_enough;
  });
  all.push_back(&*c.choice.best);
  return *pick(c.grid, c.asked, rule_of(c), all);
}

}  // namespace

bool ShortRow::has(Role role) const {
  return std::ranges::contains(roles, role);
}

const char* name_of(Role role) {
  constexpr std::array kNames{"fastest", "quietest", "cheapest", "now", "unlisted", "before"};
  return kNames.at(static_cast<std::size_t>(role));
}

void add_row(const Grid& grid, const MeasuredSetting& point, std::vector<Role> roles,
             Shortlist& rows) {
  const auto known = std::ranges::find_if(rows, [&](const ShortRow& row) {
    if (point.cell < 0 || row.at.cell < 0) return point.cell == row.at.cell;
    return row.is_listed() && is_same_setting(grid, row.at, point);
  });
  if (known == rows.end()) return rows.push_back({point, std::move(roles)});
  known->roles.insert(known->roles.end(), roles.begin(), roles.end());
}

Shortlist shortlist_of(const Conclusion& c) {
  constexpr std::size_t kFewest = 3, kWithRivals = 5;
  if (!c.chosen()) return {};
  const std::deque<MeasuredSetting> settings = settings_of(c.grid);
  const Candidates all = candidates_in(settings);
  Shortlist rows{{*c.chosen()}};
  add_picks(c, all, rows);
  const auto now =
      std::ranges::find_if(settings, [&](auto& one) { return is_current(c.grid, one); });
  if (now != settings.end()) add_row(c.grid, *now, {Role::now}, rows);
  if (c.current && c.current->worst) add_row(c.grid, *c.current->worst, {Role::now}, rows);
  if (c.unlisted()) rows.push_back({*c.unlisted(), {Role::unlisted}});
  const auto add = [&](const std::optional<MeasuredSetting>& point, std::size_t most) {
    if (point && rows.size() < most) add_row(c.grid, *point, {}, rows);
  };
  add(instead_of_current(c), kMostInShortlist);
  add(least_loss_as_given(c), kMostInShortlist);
  add(least_loss_beyond_limits(c), kMostInShortlist);
  if (!c.choice.best) return rows;
  for (const auto& one : {c.choice.in_time, c.choice.quiet_enough}) add(one, kWithRivals);
  for (const Contender& one : contenders_of(c)) {
    const auto is_own = [&](const ShortRow& row) {
      return row.at.detector == one.best.detector && (row.is_listed() || row.has(Role::unlisted));
    };
    if (std::ranges::none_of(rows, is_own)) add(one.best, kMostInShortlist);
  }
  add(undecided_rival(c, all), kWithRivals);
  // A short list gets the neighbours that show why the choice is no faster, and no slower.
  add(c.robustness.without_headroom, kFewest);
  const std::vector<MeasuredSetting>& curve = c.choice.trade_offs;
  const auto own = std::ranges::find(curve, c.choice.best->index, &MeasuredSetting::index);
  if (own != curve.begin()) add(own[-1], kFewest);
  if (curve.end() - own > 1) add(own[1], kFewest);
  for (const MeasuredSetting& point : settings)
    add(point, settings.size() <= kFewest ? kFewest : 0);
  return rows;
}

const ShortRow* row_with(const Shortlist& rows, Role role) {
  const auto found = std::ranges::find_if(rows, [&](const ShortRow& row) { return row.has(role); });
  return found == rows.end() ? nullptr : &*found;
}

const ShortRow* much_quieter(const Shortlist& rows) {
  const ShortRow* const quietest = row_with(rows, Role::quietest);
  if (quietest == nullptr || quietest->at.cell < 0) return nullptr;
  const Estimate& rate = quietest->at.rate;
  return (rate.has_mean() ? rate.mean : rate.hi) < kMuchQuieter * rows.front().at.rate.mean
             ? quietest
             : nullptr;
}

Verdict verdict_in(const Decision& c, const MeasuredSetting& setting) {
  if (!proved_among(c.asked, {&setting}).empty()) return Verdict::met;
  const bool fails = c.asked.limits.empty() ? setting.rate.lo > kOnceAMonth
                                            : setting.judged.verdict == Verdict::missed;
  return fails || !is_usable(setting) ? Verdict::missed : Verdict::undecided;
}

bool is_proved(const Decision& c) {
  return c.keeps_unlisted || is_proved(c.choice);
}

bool keeps_current(const Decision& c) {
  return c.keeps_unlisted ||
         (is_proved(c.choice) && c.choice.settings > 1 && is_current(c.grid, *c.choice.best));
}

std::optional<MeasuredSetting> instead_of_current(const Decision& c) {
  constexpr double kFarSlower = 3, kThinShare = 0.5;
  if (!keeps_current(c) || !c.choice.safe || !is_proved(c.choice)) return std::nullopt;
  const MeasuredSetting &own = *c.chosen(), &other = c.choice.safe->by_steps;
  // An unlisted setting lies on no line, so only its own rate can tell.
  const bool is_thin =
      c.keeps_unlisted
          ? own.rate.mean > kThinShare * quiet_limit(c.grid, c.asked) && is_quieter(other, own)
          : c.choice.safe->is_thin;
  return is_thin || own.time.mean > kFarSlower * other.time.mean ? std::optional(other)
                                                                 : std::nullopt;
}

bool recommends(const Decision& c) {
  return is_proved(c) && (c.choice.settings > 1 || c.keeps_unlisted) && !c.grid.facts.is_run;
}

bool names_unlisted(const Conclusion& c) {
  return c.unlisted() && (!is_proved(c.choice) || is_beyond_record(c.grid, c.asked, c.choice));
}

bool answers_between(const Conclusion& c) {
  return names_unlisted(c) && !c.keeps_unlisted;
}

const std::optional<MeasuredSetting>& answered(const Conclusion& c) {
  return answers_between(c) ? c.unlisted() : c.chosen();
}

Preference rule_of(const Decision& c) {
  const bool takes_longest = is_beyond_record(c.grid, c.asked, c.choice) &&
                             !std::ranges::all_of(c.asked.limits, &Limit::is_rate);
  return takes_longest ? Preference::quiet : preference_of(c.asked);
}

bool is_too_short(const Decision& c) {
  const Ground ground = c.choice.ground;
  return !c.keeps_unlisted && c.choice.settings > 1 && c.choice.best &&
         !c.choice.best->is_estimated && !c.input.source.replayed && !c.grid.facts.is_run &&
         (ground == Ground::seems_quiet ||
          (ground == Ground::open && c.asked.limits[c.choice.best->judged.target].is_rate()));
}

bool is_quietest_unknown(const Decision& c) {
  return c.choice.ground == Ground::met && c.choice.meeting > 1 &&
         !c.choice.best->rate.has_mean() && preference_of(c.asked) == Preference::quiet;
}

}  // namespace flatline::conclusion
