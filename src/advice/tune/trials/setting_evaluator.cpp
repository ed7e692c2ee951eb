// Computes and caches the figures of each setting that `tune` or `check` asks about. The source of
// the false-alarm rate depends on the Basis. A scenario is simulated, and a recording is counted. A
// product's rate is the sum of the assumed pauses that outlast the setting and of simulated network
// faults. A user's count is scaled from today's setting to the others.

#include "tune/trials/setting_evaluator.hpp"

#include <algorithm>
#include <cmath>
#include <set>
#include <utility>

#include "base/months.hpp"
#include "qos/scaled.hpp"
#include "recordings/regular_alarms.hpp"
#include "scenario/target_words.hpp"
#include "sweep/cores.hpp"
#include "tune/trials/replayed_figures.hpp"

namespace flatline::study {
namespace {

// A log that has no lengths for most alarms tells only how many there were.
bool tells_only_count(const trace::AlarmLog& log) {
  return !tells_lengths(log) &&
         (!log.regularities.empty() ||
          count_beyond(log, {}).most > static_cast<double>(beyond_timeout_in(log)));
}

Basis basis_of(const TuneRequest& request, conclusion::Bar bar) {
  if (request.seen) return Basis::count;
  if (!request.record)
    return request.system && !request.evidence() ? Basis::assumed : Basis::scenario;
  if (request.record->kind() != trace::Kind::alarms) return Basis::recording;
  const bool is_scaled =
      bar == conclusion::Bar::proof && tells_only_count(request.record->observed().alarms());
  return is_scaled ? Basis::count : Basis::alarms;
}

// A step "transport" after the verdict is the time until the application learns of it.
Figures with_reporting_delay(Figures figures, const std::optional<systems::System>& system,
                             const std::vector<scenario::Target>& targets) {
  for (const systems::Stage& stage : system ? system->chain() : std::vector<systems::Stage>()) {
    if (!stage.delays_verdict()) continue;
    std::vector<qos::Estimate*> times{&figures.detection_mean, &figures.detection_p99};
    for (std::size_t t = 0; t < targets.size(); ++t) {
      if (!targets[t].is_rate()) times.push_back(&figures.asked[t]);
    }
    for (qos::Estimate* time : times) {
      for (std::optional<double>* end : {&time->mean, &time->lo, &time->hi}) {
        if (*end) **end += stage.most.seconds();
      }
    }
  }
  return figures;
}

// "0.5/month" is one false alarm in two months.
std::int64_t whole_events(const Seen& seen) {
  return std::max<std::int64_t>(1, static_cast<std::int64_t>(seen.events));
}

}  // namespace

SettingEvaluator::SettingEvaluator(const TuneRequest& request, const Question& question,
                                   const TrialOptions& options, conclusion::Bar bar)
    : request_(request),
      question_(question),
      options_(options),
      bar_(bar),
      basis_(basis_of(request, bar)) {
  counts_pauses_apart_ = basis_ == Basis::recording || (request.system && !request.evidence());
  options_.is_final = true;
  // Without a limit to compare with, rough rates are enough.
  if (!judges_alarms()) {
    options_.monthly = 0;
    options_.is_rough |= options_.is_of_product;
  }
  if (counts_pauses_apart_) options_.silences = nullptr;
  if (request.seen) {
    const scenario::Target& count = request.seen->count;
    node_months_ = static_cast<double>(whole_events(*request.seen)) /
                   (count.most * monthly_per(count, request.nodes()));
  } else if (request.record) {
    node_months_ = request.record->allowed({"false_alarms_per_node_month", 1, "", ""});
  }
}

SettingEvaluator::Id SettingEvaluator::add(TrialSetting setting, std::optional<Figures> figures) {
  const auto known = std::ranges::find_if(
      entries_, [&](const Entry& one) { return one.setting.is_same(setting); });
  const auto id = static_cast<Id>(known - entries_.begin());
  if (setting.candidate.is_now) today_ = id;
  if (known == entries_.end()) {
    entries_.push_back({std::move(setting), std::move(figures)});
    return id;
  }
  known->setting.candidate.is_now |= setting.candidate.is_now;
  if (known->setting.candidate.as_typed.empty())
    known->setting.candidate.as_typed = setting.candidate.as_typed;
  if (figures) known->figures = std::move(figures);
  return id;
}

void SettingEvaluator::simulate(const std::vector<Id>& ids) {
  std::vector<Id> wanted;
  std::vector<ClusterSetup> setups;
  std::vector<SettingRange> ranges;
  for (const Id id : ids) {
    if (entries_[id].figures || std::ranges::count(wanted, id) > 0) continue;
    if (const auto& times = replayed(id)) {
      entries_[id].figures =
          with_reporting_delay(figures_of(*times, scenario(id), request_.targets),
                               setting(id).candidate.system, request_.targets);
      continue;
    }
    auto [setup, range] = setting(id).setup_and_range();
    const bool shares_setup =
        !wanted.empty() && setting(id).range && setting(id).setup == setting(wanted.back()).setup;
    if (!shares_setup) setups.push_back(std::move(setup));
    range.setup = setups.size() - 1;
    ranges.push_back(std::move(range));
    wanted.push_back(id);
  }
  if (wanted.empty()) return;
  for (ClusterSetup& setup : setups) {
    for (WeightedWorld& weighted : setup.worlds) {
      if (counts_pauses_apart_) remove_stops(weighted.world.scenario);
    }
  }
  // Where the record or network() gives the rate, the simulation only has to time the crashes.
  auto all = counts_pauses_apart_ || basis_ == Basis::alarms
                 ? time_crashes(setups, ranges, options_)
                 : try_out(setups, ranges, 0, options_);
  for (std::size_t i = 0; i < wanted.size(); ++i)
    entries_[wanted[i]].figures =
        with_reporting_delay(all[i].front(), setting(wanted[i]).candidate.system, request_.targets);
}

const Figures& SettingEvaluator::figures(Id id) {
  simulate({id});
  return *entries_[id].figures;
}

void SettingEvaluator::settle(Id id) {
  if (basis_ == Basis::assumed) is_quiet(id);
  is_quick(id);
  for (std::size_t t = 0; t < request_.targets.size(); ++t) {
    if (!request_.targets[t].is_rate() && !figures(id).asked[t].hi) time_longer(id);
  }
}

void SettingEvaluator::time_longer(Id id) {
  if (!counts_pauses_apart_ || !scenario(id).team || entries_[id].is_timed_longer) return;
  entries_[id].is_timed_longer = true;
  TrialOptions options = options_;
  options.is_patient = true;
  const auto [setup, range] = without_pauses(id);
  entries_[id].figures = with_reporting_delay(time_crashes({setup}, {range}, options)[0][0],
                                              setting(id).candidate.system, request_.targets);
}

const scenario::Scenario& SettingEvaluator::scenario(Id id) {
  Entry& entry = entries_[id];
  if (!entry.scenario) entry.scenario = entry.setting.scenario();
  return *entry.scenario;
}

// The setting that applies to network faults: the peer may give up before the wait is over.
SettingEvaluator::Id SettingEvaluator::over_network(Id id) {
  const std::optional<systems::System>& system = setting(id).candidate.system;
  const auto shorter = system ? system->over_network() : std::nullopt;
  if (!shorter) return id;
  std::vector<std::string> turned;
  for (const NamedValue& value : setting(id).candidate.values) turned.push_back(value.name);
  return add(trial_setting(*shorter, setting(id).setup, turned, *shorter));
}

const Tolerance& SettingEvaluator::tolerance(Id id, Interruption interruption,
                                             const std::string& state) {
  if (interruption == Interruption::cut) id = over_network(id);
  const std::string& row = state.empty() ? options_.state : state;
  auto& known = entries_[id].tolerances;
  const auto found = known.find({interruption, row});
  if (found != known.end()) return found->second;
  Tolerance out = tolerance_of(scenario(id), row, interruption, options_.execute);
  if (interruption == Interruption::stop && replayed(id))
    out = held_against(*replayed(id), crashes_->mean_delay_s(), scenario(id).push.interval, out);
  return known[{interruption, row}] = std::move(out);
}

void SettingEvaluator::find_tolerances(const std::vector<Id>& ids) {
  const std::set<Id> distinct(ids.begin(), ids.end());
  const std::vector<Id> all(distinct.begin(), distinct.end());
  for (const Id id : all) scenario(id);
  sweep::Cores(std::max(1U, options_.execute.jobs) - 1).for_each(all.size(), [&](std::size_t i) {
    tolerance(all[i]);
  });
}

const Tried& SettingEvaluator::tried(Id id) {
  std::optional<Tried>& known = entries_[id].tried;
  if (known) return *known;
  const std::optional<systems::System>& system = setting(id).candidate.system;
  Tried out{scenario(id), {}, {}, system ? system->back_after() : Duration{}};
  if (basis_ == Basis::recording) {
    out.tolerance = tolerance(id);
  } else {
    out.noticed_s = figures(id).detection_mean.mean;
  }
  return known.emplace(std::move(out));
}

// Whether the setting survives a shorter pause than today's. With rarer heartbeats that can happen
// although it waits longer on average.
bool SettingEvaluator::is_more_fragile(Id id) {
  constexpr double kNoise = 0.9;
  if (scenario(id).push.interval <= scenario(today_).push.interval) return false;
  const auto here = tolerance(id).survives_s(), today = tolerance(today_).survives_s();
  return here && today && *here < kNoise * *today;
}

conclusion::Count SettingEvaluator::recorded_count(Id id) {
  if (basis_ == Basis::alarms && is_more_fragile(id)) {
    conclusion::Count today = count(today_);
    today.may_be_more = true;
    return today;
  }
  conclusion::Count out =
      request_.record->count(tried(id), tried(basis_ == Basis::recording ? id : today_));
  // A log without lengths cannot tell crashes from false alarms, so all of its alarms count.
  if (basis_ == Basis::count) out.expected = out.most;
  if (basis_ != Basis::recording || !needs_network(id)) return out;
  // Add simulated losses. A log of pauses shows none, and heartbeats that were recorded at another
  // interval show only some.
  const qos::Estimate network = times(this->network(id).monthly, *node_months_);
  if (network.mean.value_or(0) <= 0) return out;
  const auto with = [&](double& counted, double simulated) {
    const bool is_apart = request_.record->kind() == trace::Kind::pauses;
    counted = is_apart ? counted + simulated : std::max(counted, simulated);
  };
  with(out.expected, *network.mean);
  with(out.most, *network.mean);
  with(out.bounds.lo, network.lo.value_or(0));
  with(out.bounds.hi, network.hi.value_or(*network.mean));
  return out;
}

// The ratio of this setting's false alarms to today's. It uses the kind of machines on which a
// longer wait helps least.
double SettingEvaluator::share_of_today(Id id) {
  const auto ratio = [](double here, double today) { return today > 0 ? here / today : 1; };
  if (!counts_pauses_apart_)
    return ratio(figures(id).monthly.mean.value_or(0), count(today_).expected / *node_months_);
  const auto here = on_machines(id), today = on_machines(today_);
  if (!here || !today) return ratio(*assumed_rate(id).mean, *assumed_rate(today_).mean);
  double out = ratio(here->back(), today->back());
  for (std::size_t kind = 0; kind < here->size() && out < 1; ++kind) {
    if (today->at(kind) > 0) out = std::max(out, here->at(kind) / today->at(kind));
  }
  return out;
}

double SettingEvaluator::detection_s(Id id) {
  return figures(id).detection_mean.mean.value_or(1e300);
}

// The share of today's false alarms that remain, by the lengths that the user gave.
double SettingEvaluator::share_by_lengths(Id id) {
  const double longer_s = detection_s(id) - detection_s(today_);
  double sum = 0;
  for (const Lengths& one : request_.seen->lengths) {
    const double from = one.from.seconds(), to = one.to.seconds();
    sum += longer_s >= to ? 0 : longer_s <= from ? 1 : (to - longer_s) / (to - from);
  }
  return sum / static_cast<double>(request_.seen->lengths.size());
}

// Scaling takes the count for more of the assumed faults. That claims too much if the count is a
// thousand times theirs, or if the alarms come as fast as they can. Lengths that the user gives
// describe other faults, so only the second reason holds for them.
const std::optional<UnexplainedCount>& SettingEvaluator::unexplained() {
  constexpr double kFarMore = 1000, kMore = 10;
  if (!request_.seen || std::exchange(is_count_examined_, true)) return unexplained_;
  const double counted = count(today_).expected / *node_months_;
  const double interval_s = figures(today_).interval.seconds();
  UnexplainedCount out{options_.troubles.counted_over_simulated, kMonth / counted,
                       figures(today_).detection_mean.mean.value_or(0) + interval_s / 2};
  // A scenario's faults were scaled to the count, and may delay the detection of a crash.
  if (const auto survived = counts_pauses_apart_ ? std::nullopt : tolerance(today_).survives_s())
    out.silence_s = std::min(out.silence_s, *survived + 2 * interval_s);
  if (counts_pauses_apart_) {
    const auto machines = on_machines(today_);
    out.times_assumed = counted / (machines ? machines->back() : *assumed_rate(today_).mean);
  }
  const bool is_notable = has_lengths() ? out.is_cycle() : counted >= 1;
  if (is_notable && out.times_assumed > (out.is_cycle() ? kMore : kFarMore)) unexplained_ = out;
  return unexplained_;
}

// Scales today's count to another setting. The count proves only that a longer wait makes no more
// false alarms, and a shorter one no fewer. The rest is an estimate, unless the wait outlasts all
// alarm lengths that the user gave.
conclusion::Count SettingEvaluator::scaled_count(Id id) {
  if (id == today_)
    return request_.seen ? conclusion::plain_count(whole_events(*request_.seen))
                         : recorded_count(id);
  conclusion::Count out = count(today_);
  if (unexplained()) {
    out.least = out.bounds.lo = 0;
    out.may_be_more = true;
    return out;
  }
  if (detection_s(id) < detection_s(today_) || is_more_fragile(id)) {
    out.may_be_more = true;
    out.expected = out.most = out.most * std::max(1.0, share_of_today(id));
    return out;
  }
  const double by_lengths = has_lengths() ? share_by_lengths(id) : 0;
  // Faults that the user has not seen yet still come at their assumed rate.
  const double share =
      has_lengths() && counts_pauses_apart_
          ? std::max(by_lengths, std::min(1.0, *assumed_rate(id).mean * *node_months_ / out.most))
          : std::max(by_lengths, share_of_today(id));
  if (has_lengths() && by_lengths == 0) {
    conclusion::Count none = conclusion::plain_count(0);
    none.expected = none.most = share * out.most;
    none.bounds.hi += none.most;
    return none;
  }
  // Alarms that no timeout prevents are not scaled. Nor are those of a timer, but they are not
  // sure.
  const trace::AlarmLog* log = request_.record ? &request_.record->observed().alarms() : nullptr;
  out.least = log != nullptr ? static_cast<double>(beyond_timeout_in(*log)) : 0;
  const bool is_timer =
      log != nullptr && points_to_timer(*log, figures(today_).detection_p99.mean.value_or(0));
  out.expected = out.least + (out.most - out.least) * (is_timer ? 1 : std::min(1.0, share));
  out.bounds.lo = conclusion::plain_count(std::llround(out.least)).bounds.lo;
  return out;
}

double SettingEvaluator::not_outlasted(Id id) {
  return request_.seen ? share_by_lengths(id) * count(today_).most : count(id).least;
}

conclusion::Count SettingEvaluator::count(Id id) {
  if (!entries_[id].count)
    entries_[id].count = basis_ == Basis::count ? scaled_count(id) : recorded_count(id);
  return *entries_[id].count;
}

qos::Estimate SettingEvaluator::monthly(Id id) {
  if (basis_ == Basis::scenario) return figures(id).monthly;
  if (basis_ == Basis::assumed) {
    qos::Estimate worst = assumed_rate(id);
    // That was the first world. The other conditions of the scenario may have other pauses.
    const std::vector<WeightedWorld>& worlds = setting(id).setup->worlds;
    for (std::size_t w = 1; w < worlds.size(); ++w) {
      const qos::Estimate here = assumed_rate(id, "", worlds[w].world.scenario);
      if (here.mean > worst.mean) worst = here;
    }
    return worst;
  }
  if (id != today_ && unexplained()) return {};
  const conclusion::Count all = count(id);
  return qos::times(
      {all.expected, all.bounds.lo, all.may_be_more ? std::nullopt : std::optional(all.bounds.hi)},
      1 / *node_months_);
}

double SettingEvaluator::allowed(const scenario::Target& target) const {
  if (request_.record && !request_.seen) return request_.record->allowed(target);
  return target.most * monthly_per(target, request_.nodes()) * *node_months_;
}

bool SettingEvaluator::can_prove() const {
  return !node_months_ || std::ranges::all_of(request_.targets, [&](const auto& target) {
    return !target.is_rate() ||
           hold(conclusion::plain_count(0), allowed(target), bar_) == Verdict::met;
  });
}

std::optional<double> SettingEvaluator::estimate(Id id) {
  if (!is_counted_in_record()) return std::nullopt;
  return request_.record->estimate(tried(id), tried(basis_ == Basis::alarms ? today_ : id));
}

double SettingEvaluator::alarms_apart_from(Duration crash_after, Id id) {
  return request_.record->alarms_apart_from(crash_after, tried(id),
                                            tried(basis_ == Basis::alarms ? today_ : id));
}

std::vector<std::string> SettingEvaluator::cautions(Id id) {
  if (!is_counted_in_record()) return {};
  return request_.record->cautions(tried(id), tried(basis_ == Basis::alarms ? today_ : id),
                                   request_.targets);
}

}  // namespace flatline::study
