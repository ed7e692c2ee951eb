// Chooses one setting of a grid. Eligible are the settings with the best verdict on the targets, or
// without targets those with at most one false alarm a month. pick() takes one of them by the
// preference. Nearly equal figures count as a tie.
#include "conclusion/choice/choosing.hpp"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <limits>
#include <tuple>

#include "base/rates.hpp"
#include "conclusion/choice/current.hpp"
#include "conclusion/choice/safe.hpp"

namespace flatline::conclusion {
namespace {

// Another seed can move times and rates by these factors, so smaller differences decide nothing. A
// fixed timeout is easier to run than other detectors, and so wins if it is nearly as fast.
constexpr double kSameTime = 1.03, kNearlyAsFast = 1.1, kSameMessages = 1.1, kSameRate = 1.5;
constexpr std::size_t kNeighbours = 3;  // on each side of the best setting

double time_or_never(const MeasuredSetting& point) {
  return point.time.has_mean() ? point.time.mean : std::numeric_limits<double>::infinity();
}

template <typename Wanted>
Candidates filtered(const Candidates& all, Wanted wanted) {
  Candidates out;
  std::copy_if(all.begin(), all.end(), std::back_inserter(out),
               [&](const MeasuredSetting* point) { return wanted(*point); });
  return out;
}

// The candidates whose cost is at most `factor` times the least cost.
template <typename Cost>
Candidates near_least(const Candidates& all, double factor, Cost cost) {
  double least = std::numeric_limits<double>::infinity();
  for (const MeasuredSetting* point : all) least = std::fmin(least, cost(*point));
  return filtered(all,
                  [&](const MeasuredSetting& point) { return !(cost(point) > factor * least); });
}

// A time without an upper bound may be far longer than it seems, so it wins over no other time.
Candidates with_known_time(const Candidates& all) {
  const Candidates known = filtered(all, [](const MeasuredSetting& p) { return p.time.has_hi(); });
  return known.empty() ? all : known;
}

// An estimate's upper bound never beats a known rate below it. Counts that saw no false alarm all
// come from one run, so they are the quietest of it.
Candidates quietest_among(const Grid& grid, const Asked& asked, const Candidates& all) {
  const double negligible = negligible_rate(grid, asked);
  const Candidates quiet = near_least(all, kSameRate, [&](const MeasuredSetting& point) {
    const bool is_bound = grid.is_estimated && !point.rate.has_mean() && point.rate.has_hi();
    return std::fmax(is_bound ? point.rate.hi : measured_rate(point), negligible / kSameRate);
  });
  double least_known = HUGE_VAL;
  for (const MeasuredSetting* point : quiet) least_known = std::fmin(least_known, point->rate.mean);
  return filtered(quiet, [&](const MeasuredSetting& point) {
    return point.rate.has_mean() || !grid.is_estimated ||
           !(point.rate.hi > std::fmax(least_known, negligible));
  });
}

// The settings that remain for the choice, and the reason why they qualify.
struct Eligible {
  Ground ground = Ground::nothing;
  Candidates settings;
};

Eligible eligible_without_targets(const Grid& grid, const Asked& asked, const Candidates& all) {
  Candidates quiet =
      filtered(all, [](const MeasuredSetting& p) { return surely_keeps(p, kOnceAMonth); });
  if (!quiet.empty()) return {Ground::surely_quiet, quiet};
  quiet = filtered(all, [](const MeasuredSetting& p) { return seems_to_keep(p, kOnceAMonth); });
  if (!quiet.empty()) return {Ground::seems_quiet, quiet};
  quiet = filtered(all, [](const MeasuredSetting& p) { return seems_to_keep(p, kOnceADay); });
  if (!quiet.empty()) return {Ground::quietest, quietest_among(grid, asked, quiet)};
  return {Ground::too_noisy, quietest_among(grid, asked, all)};
}

Eligible eligible_with_targets(const Candidates& all) {
  const auto verdicts = [](const MeasuredSetting& p) {
    return std::pair(p.judged.verdict, p.judged.recurring);
  };
  auto least = std::pair(Verdict::missed, Verdict::missed);
  for (const MeasuredSetting* point : all) least = std::min(least, verdicts(*point));
  const Candidates best =
      filtered(all, [&](const MeasuredSetting& p) { return verdicts(p) == least; });
  const Verdict verdict = least.first, recurring = least.second;
  if (recurring == Verdict::met && (verdict == Verdict::met || verdict == Verdict::missed))
    return {verdict == Verdict::met ? Ground::met : Ground::tripped, best};
  const Ground ground = verdict == Verdict::undecided         ? Ground::open
                        : verdict == Verdict::beyond_evidence ? Ground::unproven
                                                              : Ground::nearest;
  const Candidates likely = filtered(best, [&](const MeasuredSetting& p) {
    return recurring != Verdict::missed && p.seems_quiet &&
           (p.is_fast_enough || !p.time.has_mean());
  });
  // The nearest is never the one of which least is known.
  const auto upper_end = [](const MeasuredSetting& p) {
    return p.is_surely_quiet ? 0 : p.rate.has_hi() ? p.rate.hi : HUGE_VAL;
  };
  if (!likely.empty())
    return {ground, ground == Ground::open ? near_least(likely, kSameRate, upper_end) : likely};
  return {ground,
          near_least(best, kSameTime, [](const MeasuredSetting& p) { return p.judged.excess; })};
}

// With limits on the false alarms of several states, the one that is nearest to its limit counts.
Candidates with_most_room(const Asked& asked, const Candidates& all) {
  if (std::ranges::count_if(asked.limits, &Limit::is_rate) < 2) return all;
  return near_least(all, kSameRate, [&](const MeasuredSetting& point) {
    double used = 0;
    for (std::size_t l = 0; l < point.by_limit.size(); ++l) {
      const Limit& limit = asked.limits[l];
      if (limit.is_rate())
        used = std::fmax(used, point.by_limit[l].mean / (limit.most * unit_of(limit)));
    }
    return used;
  });
}

Eligible eligible_of(const Grid& grid, const Asked& asked, const Candidates& all) {
  return asked.limits.empty() ? eligible_without_targets(grid, asked, all)
                              : eligible_with_targets(all);
}

bool is_fixed_timeout(const Grid& grid, const MeasuredSetting& point) {
  return grid.detectors[point.detector].kind == "fixed_timeout";
}

// Orders settings whose figures are all equal, without regard to labels or places in the file.
auto identity_of(const Grid& grid, const MeasuredSetting& point) {
  const std::vector<ColumnFacts>& columns = grid.facts.columns;
  std::vector<std::tuple<std::string, double, std::string>> values;
  for (std::size_t p = 0; p < columns.size(); ++p) {
    const GridValue& value = grid.value_of(point, p);
    if (!value.text.empty() && !columns[p].parameter.is_condition)
      values.emplace_back(columns[p].key, std::fmax(value.number, 0), value.text);
  }
  std::sort(values.begin(), values.end());
  const GridDetector& detector = grid.detectors[point.detector];
  return std::tuple(detector.kind, values, detector.name);
}

// The best setting and its neighbours on the trade-off curve, fastest first. Each neighbour is
// clearly quieter or clearly faster than the setting before it.
std::vector<MeasuredSetting> trade_offs_around(const Grid& grid, const MeasuredSetting& best,
                                               const Candidates& all) {
  std::vector<MeasuredSetting> out{best};
  for (std::size_t n = 0; n < kNeighbours && best.time.has_mean(); ++n) {
    const MeasuredSetting& last = out.back();
    const Candidates quieter = filtered(all, [&](const MeasuredSetting& p) {
      return measured_rate(p) * kSameRate < measured_rate(last) && p.time.mean > last.time.mean &&
             !(measured_rate(last) < grid.down_to);
    });
    if (quieter.empty()) break;
    out.push_back(*fastest_of(grid, quieter));
  }
  constexpr double kClearlyFaster = 1.2;
  for (std::size_t n = 0; n < kNeighbours; ++n) {
    const double time = time_or_never(out.front());
    const Candidates faster = filtered(
        all, [&](const MeasuredSetting& p) { return p.time.mean * kClearlyFaster < time; });
    if (faster.empty()) break;
    out.insert(out.begin(), *fastest_of(grid, near_least(faster, 1, measured_rate)));
  }
  return out;
}

// The fastest candidate, if its time differs visibly from the best setting's.
std::optional<MeasuredSetting> faster_than(const MeasuredSetting& best, const Candidates& all) {
  constexpr double kNoticeable = 1.003;
  const MeasuredSetting& fastest = *near_least(with_known_time(all), 1, time_or_never).front();
  const bool differs = time_rounded_up(fastest.time.mean) != time_rounded_up(best.time.mean) ||
                       kNoticeable * fastest.time.mean < best.time.mean;
  return is_sooner(fastest, best) && differs ? std::optional(fastest) : std::nullopt;
}

void add_best_for_each_limit(const Grid& grid, const Asked& asked, const Candidates& all,
                             Choice& choice) {
  if (std::isnan(rate_limit(grid, asked)) || std::isnan(time_limit(grid, asked))) return;
  const Candidates fast = filtered(all, [](const MeasuredSetting& p) { return p.is_fast_enough; });
  if (!fast.empty()) choice.in_time = *most_patient_of(grid, quietest_among(grid, asked, fast));
  Candidates quiet = filtered(all, [](const MeasuredSetting& p) { return p.is_surely_quiet; });
  if (quiet.empty()) quiet = filtered(all, [](const MeasuredSetting& p) { return p.seems_quiet; });
  if (!quiet.empty()) choice.quiet_enough = *pick(grid, asked, Preference::fast, quiet);
}

// The longest silence that a setting surely survives.
double wait_of(const Grid& grid, const MeasuredSetting& p) {
  const std::optional<std::size_t> dial = grid.detectors[p.detector].dial;
  return dial && is_fixed_timeout(grid, p) && grid.table.parameters[*dial].name == "timeout"
             ? grid.value_of(p, *dial).number
             : p.time.mean / kNearlyAsFast;
}

// The settings that outlast the longest silence of a record, or else those that wait longest.
Candidates most_patient(const Grid& grid, const Candidates& all) {
  const Candidates patient =
      filtered(all, [&](const MeasuredSetting& p) { return !fails_on_record(grid, p); });
  return patient.empty()
             ? near_least(all, 1, [&](const MeasuredSetting& p) { return 1 / wait_of(grid, p); })
             : patient;
}

// The model behind a record knows no silence that the record lacks, so its rates cannot choose. The
// longest wait in time is safest. Without a time limit, the wait must outlast what was recorded.
const MeasuredSetting* beyond_record(const Grid& grid, const Asked& asked, const Candidates& all) {
  if (!std::ranges::all_of(asked.limits, &Limit::is_rate)) {
    const Candidates in_time =
        filtered(all, [](const MeasuredSetting& p) { return p.is_fast_enough; });
    const auto speed = [](const MeasuredSetting& p) { return 1 / p.time.mean; };
    if (in_time.empty()) return nullptr;
    // The record says nothing about other intervals, so its own stays unless it is noisier.
    const Candidates longest =
        quietest_among(grid, asked, near_least(in_time, kNearlyAsFast, speed));
    const Candidates recorded = filtered(longest, [&](const MeasuredSetting& p) {
      return grid.interval &&
             grid.value_of(p, *grid.interval).number == grid.facts.recorded_interval_s;
    });
    return fastest_of(grid, near_least(recorded.empty() ? longest : recorded, kSameTime, speed));
  }
  const Candidates patient = most_patient(grid, all);
  if (patient.empty() || std::isnan(grid.facts.longest_silence_s)) return nullptr;
  return pick(grid, asked, Preference::quiet,
              near_least(patient, 1, [&](const MeasuredSetting& p) { return wait_of(grid, p); }));
}

// With the headroom, where that was tried.
double loss_of(const MeasuredSetting& point) {
  return std::fmax(point.lost.with_headroom, point.lost.all());
}

// The current setting stays if it loses about as little as any. REQUIRES: there is a candidate.
const MeasuredSetting* least_costly(const Grid& grid, const Candidates& all) {
  const MeasuredSetting* const best = fastest_of(grid, near_least(all, 1, loss_of));
  const auto kept = std::ranges::find_if(all, [&](const MeasuredSetting* one) {
    return is_current(grid, *one) && loses_about_as_little(*one, *best);
  });
  return kept == all.end() ? best : *kept;
}

// Losses that are mostly upper bounds rank nothing, and nor do those of all time.
bool tells_much(const LostTime& least) {
  return least.all() < 1 && 2 * least.unseen < least.all();
}

double lowest_limit(const Grid& grid, const Asked& asked, bool is_rate) {
  double most = kAbsent;
  for (const Limit& limit : asked.limits) {
    if (limit.is_rate() == is_rate && is_shown_limit(grid, limit))
      most = std::fmin(most, limit.most * unit_of(limit));
  }
  return most;
}

}  // namespace

const Limit* limit_without_state(const Grid& grid, const Asked& asked) {
  for (const Limit& limit : asked.limits) {
    if (!limit.state.empty() && !std::ranges::contains(grid.table.states, limit.state))
      return &limit;
  }
  return nullptr;
}

const MeasuredSetting* fastest_of(const Grid& grid, const Candidates& candidates) {
  const Candidates cheap =
      near_least(near_least(with_known_time(candidates), kSameTime, time_or_never), kSameMessages,
                 [](const MeasuredSetting& point) { return point.messages; });
  const auto figures = [&](const MeasuredSetting* point) {
    return std::tuple(measured_rate(*point), !is_fixed_timeout(grid, *point),
                      time_or_never(*point));
  };
  return *std::min_element(
      cheap.begin(), cheap.end(), [&](const MeasuredSetting* a, const MeasuredSetting* b) {
        return figures(a) == figures(b) ? identity_of(grid, *a) < identity_of(grid, *b)
                                        : figures(a) < figures(b);
      });
}

Preference preference_of(const Asked& asked) {
  return asked.prefer.value_or(Preference::safe);
}

double negligible_rate(const Grid& grid, const Asked& asked) {
  constexpr double kFarBelow = kOnceAYear / kOnceAMonth;
  return std::isnan(grid.down_to) ? kAbsent
                                  : std::fmin(grid.down_to, kFarBelow * rate_limit(grid, asked));
}

Candidates finalists_of(const Grid& grid, const Asked& asked, Preference prefer,
                        const Candidates& all) {
  constexpr double kSameInterval = 1.02;
  if (prefer == Preference::cheap)
    return near_least(all, kSameInterval,
                      [](const MeasuredSetting& point) { return point.messages; });
  return prefer == Preference::quiet ? quietest_among(grid, asked, most_patient(grid, all)) : all;
}

const MeasuredSetting* pick(const Grid& grid, const Asked& asked, Preference prefer,
                            const Candidates& candidates) {
  if (prefer == Preference::safe) return safe_choice(grid, asked, candidates, candidates).best;
  const Candidates finalists = finalists_of(grid, asked, prefer, candidates);
  const MeasuredSetting* const best = fastest_of(grid, finalists);
  const auto is_simple = [&](const MeasuredSetting& p) { return is_fixed_timeout(grid, p); };
  const Candidates fixed = filtered(candidates, is_simple);
  if (fixed.empty() || is_simple(*best)) return best;
  // A fixed timeout wins if it is nearly as fast, because the grid's step size alone can cause so
  // small a difference. Where false alarms decide, a tie in those is enough.
  const MeasuredSetting* const simple = fastest_of(grid, finalists_of(grid, asked, prefer, fixed));
  const bool ties = prefer == Preference::quiet && std::ranges::contains(finalists, simple) &&
                    simple->time.has_hi();
  const bool wins = (ties || simple->time.mean <= kNearlyAsFast * best->time.mean) &&
                    !is_cheaper(*best, *simple) &&
                    !(prefer == Preference::quiet && is_quieter(*best, *simple));
  return wins ? simple : best;
}

bool is_sooner(const MeasuredSetting& a, const MeasuredSetting& b) {
  return time_or_never(a) < time_or_never(b);
}

double measured_rate(const MeasuredSetting& point) {
  if (point.rate.has_mean()) return point.rate.mean;
  return point.rate.has_hi() ? 0 : std::numeric_limits<double>::infinity();
}

bool is_faster(const MeasuredSetting& a, const MeasuredSetting& b) {
  return kSameTime * time_or_never(a) < time_or_never(b);
}

bool is_quieter(const MeasuredSetting& a, const MeasuredSetting& b) {
  return kSameRate * measured_rate(a) < measured_rate(b);
}

bool is_cheaper(const MeasuredSetting& a, const MeasuredSetting& b) {
  return kSameMessages * a.messages < b.messages;
}

bool loses_about_as_little(const MeasuredSetting& own, const MeasuredSetting& best) {
  constexpr double kSameLoss = 1.03;
  return loss_of(own) <= kSameLoss * loss_of(best);
}

bool surely_keeps(const MeasuredSetting& point, double most) {
  return point.rate.hi <= most * kRoundingOfLimit;
}

bool seems_to_keep(const MeasuredSetting& point, double most) {
  return measured_rate(point) <= most * kRoundingOfLimit;
}

bool is_shown_limit(const Grid& grid, const Limit& limit) {
  if (!limit.is_rate())
    return limit.measure == grid.time_measure && limit.state == grid.state_of_time_limit;
  return (limit.measure == results::Measure::alarms_of_cluster) == grid.is_of_cluster &&
         limit.state == grid.state_of_rate_limit;
}

double time_limit(const Grid& grid, const Asked& asked) {
  return lowest_limit(grid, asked, false);
}

double rate_limit(const Grid& grid, const Asked& asked) {
  return lowest_limit(grid, asked, true);
}

double quiet_limit(const Grid& grid, const Asked& asked) {
  return asked.limits.empty() ? kOnceAMonth : rate_limit(grid, asked);
}

bool fails_on_record(const Grid& grid, const MeasuredSetting& point) {
  const double silence_s = grid.facts.longest_silence_s;
  return silence_s > 0 && wait_of(grid, point) <= silence_s;
}

bool is_beyond_record(const Grid& grid, const Asked& asked, const Choice& choice) {
  const bool limits_only_time = choice.ground == Ground::met &&
                                std::ranges::none_of(asked.limits, &Limit::is_rate) &&
                                preference_of(asked) == Preference::quiet;
  return grid.facts.rarest > 0 && choice.settings > 1 && !grid.facts.is_run &&
         !choice.is_by_costs &&
         (choice.ground == Ground::unproven || limits_only_time ||
          (choice.ground == Ground::nearest && time_limit(grid, asked) > 0) ||
          (asked.limits.empty() && !is_proved(choice)));
}

Candidates proved_among(const Asked& asked, const Candidates& all) {
  const Candidates proved = filtered(all, [&](const MeasuredSetting& p) {
    return is_met(p) && (!asked.limits.empty() || surely_keeps(p, kOnceAMonth));
  });
  const Candidates seeing =
      filtered(proved, [](const MeasuredSetting& p) { return !std::isinf(p.time.mean); });
  return asked.limits.empty() && !seeing.empty() ? seeing : proved;
}

Choice choose(const Grid& grid, const Asked& asked, const Candidates& all,
              std::optional<std::int64_t> preferred, const Candidates* whole) {
  Choice out;
  out.settings = all.size();
  if (!asked.limits.empty()) out.meeting = filtered(all, is_met).size();
  Candidates usable = filtered(all, is_usable);
  if (usable.empty() || limit_without_state(grid, asked) != nullptr) return out;
  const auto is_blind = [](const MeasuredSetting* point) { return std::isinf(point->time.mean); };
  if (out.meeting == 0 && !std::ranges::all_of(usable, is_blind)) std::erase_if(usable, is_blind);
  const Candidates weighed = filtered(usable, [&](const MeasuredSetting& p) {
    return std::isfinite(p.lost.all()) && (asked.limits.empty() || is_met(p));
  });
  out.is_by_costs = !weighed.empty() && tells_much(least_costly(grid, weighed)->lost);
  if (out.meeting == 0 && !out.is_by_costs) usable = without_refuted(grid, asked, usable);
  Eligible eligible =
      out.is_by_costs ? Eligible{asked.limits.empty() ? Ground::least_loss : Ground::met, weighed}
                      : eligible_of(grid, asked, usable);
  out.ground = eligible.ground;
  if (out.ground == Ground::met && preference_of(asked) == Preference::quiet && !preferred &&
      !out.is_by_costs)
    eligible.settings = with_most_room(asked, eligible.settings);
  const Candidates finalists = finalists_of(grid, asked, preference_of(asked), eligible.settings);
  const MeasuredSetting* const fastest = fastest_of(grid, finalists);
  MeasuredSetting best = *fastest;
  const bool holds = is_proved(out) || out.ground == Ground::tripped;
  if (out.is_by_costs) {
    best = *least_costly(grid, weighed);
  } else if (preference_of(asked) == Preference::safe &&
             (holds || (out.ground == Ground::seems_quiet && grid.is_estimated))) {
    const SafeChoice safe =
        safe_choice(grid, asked, eligible.settings, whole != nullptr ? *whole : all);
    best = *safe.best;
    out.safe = safe.reason;
  } else if (holds) {
    best = *pick(grid, asked, preference_of(asked), eligible.settings);
    out.is_simpler = best.cell != fastest->cell;
  } else if (out.ground == Ground::nearest) {
    add_best_for_each_limit(grid, asked, usable, out);
    best = out.in_time.value_or(out.quiet_enough.value_or(best));
  }
  if (is_beyond_record(grid, asked, out)) {
    const Candidates among = filtered(usable, [&](const MeasuredSetting& p) {
      return asked.limits.empty() || out.ground == Ground::nearest ||
             p.judged.verdict <= (out.meeting > 0 ? Verdict::met : Verdict::beyond_evidence);
    });
    if (const MeasuredSetting* patient = beyond_record(grid, asked, among)) best = *patient;
  }
  for (const MeasuredSetting* point : eligible.settings) {
    if (point->cell == preferred) best = *point;
  }
  out.best = best;
  if (!out.safe && !out.is_by_costs) out.faster = faster_than(best, finalists);
  out.trade_offs = trade_offs_around(grid, best, usable);
  const Candidates survivors =
      filtered(usable, [](const MeasuredSetting& p) { return p.outlasts; });
  if (!best.outlasts && !survivors.empty())
    out.survivor = *fastest_of(
        grid, eligible_of(grid, asked, near_least(survivors, kSameTime, time_or_never)).settings);
  return out;
}

}  // namespace flatline::conclusion
