// How the settings of a table stand to the targets, in a sentence.

#include <algorithm>
#include <cmath>
#include <limits>
#include <tuple>
#include <utility>

#include "conclusion/conclusion_world.hpp"
#include "conclusion/lot_judge.hpp"
#include "flatline/base/text.hpp"
#include "flatline/report/units.hpp"
#include "results/outside_kind.hpp"
#include "scenario/target_period.hpp"

namespace flatline::study {
namespace {

using report::plain_number;

constexpr double kMuchLonger = 1000;

// The setting to name: the first to notice a crash of those that meet all targets, else the one
// that comes nearest.
struct Named {
  results::Table row;  // alone
  TargetJudged worst;
  double p99 = 0;
  std::string state;  // of p99, if some target judges another
};

// Finds it, and counts.
class Counted {
 public:
  explicit Counted(const Judging& judging) : judging_(judging) {}

  void add(const results::Table& lot) {
    const LotJudge judge(lot, judging_);
    for (const SettingRows& setting : judge.settings()) {
      const TargetJudged worst = judge.worst(setting);
      const std::size_t at = worst.row.value_or(setting.first);
      ++outcome_.settings;
      can_tune_ = can_tune_ && !results::is_outside_kind(judge.row(at).kind);
      if (worst.standing == Standing::met) ++outcome_.meeting;
      // What suspects all the time notices every crash at once: nobody should run it.
      if (judge.row(at).always_suspects()) continue;
      const report::Row& timed = judge.row(timed_row(judge, setting).value_or(at));
      const auto p99 = timed.measured(report::Measure::detection_p99).mean;
      Named next{{}, worst, p99.value_or(std::numeric_limits<double>::infinity()), {}};
      for (std::size_t t = 0; t < judging_.targets.size(); ++t) {
        const auto row = judge.judge(setting, t).row;
        if (row && judge.row(*row).state != timed.state) next.state = timed.state;
      }
      if (named_ && !is_better(next, *named_)) continue;
      next.row = {lot.columns, {lot.rows[at]}};
      named_ = std::move(next);
    }
  }

  [[nodiscard]] const Outcome& outcome() const { return outcome_; }
  [[nodiscard]] const std::optional<Named>& named() const { return named_; }
  [[nodiscard]] bool can_tune() const { return can_tune_; }

 private:
  // The row that the first target on time judges.
  [[nodiscard]] std::optional<std::size_t> timed_row(const LotJudge& judge,
                                                     const SettingRows& setting) const {
    for (std::size_t t = 0; t < judging_.targets.size(); ++t) {
      if (!judging_.targets[t].is_rate()) return judge.judge(setting, t).row;
    }
    return std::nullopt;
  }

  static bool is_better(const Named& a, const Named& b) {
    if (a.worst.standing != b.worst.standing) return a.worst.standing < b.worst.standing;
    return a.worst.standing == Standing::met ? a.p99 < b.p99 : a.worst.excess < b.worst.excess;
  }

  const Judging& judging_;
  Outcome outcome_;
  std::optional<Named> named_;
  bool can_tune_ = true;
};

// How many times as long one would have to look for the bound to leave the interval.
double times_as_long(const Judging& judging, std::size_t t, const qos::Estimate& e) {
  const scenario::Target& target = judging.targets[t];
  if (!target.is_rate() && e.mean && !e.hi) return times_to_bound(judging.scenario.get(), target);
  if (!e.mean) return e.hi ? *e.hi / target.most : kMuchLonger;
  const bool is_below = *e.mean < target.most;
  const double reach = is_below ? e.hi.value_or(*e.mean) - *e.mean : *e.mean - e.lo.value_or(0);
  const double room = std::fabs(target.most - *e.mean);
  return room > 0 ? std::pow(reach / room, 2) : kMuchLonger;
}

std::string met(const Outcome& outcome, const std::string& name, const Named& named) {
  const std::string noticed = "99 % of crashes within " + report::readable_time(named.p99) +
                              (named.state.empty() ? "" : " (state " + named.state + ")");
  if (outcome.settings == 1)
    return named.state.empty() ? "The targets are met."
                               : "The targets are met, but in different states.";
  if (outcome.meeting == 1) {
    return "1 of " + std::to_string(outcome.settings) + " settings meets the targets: " + name +
           ". It notices " + noticed + ".";
  }
  return std::to_string(outcome.meeting) + " of " + std::to_string(outcome.settings) +
         " settings meet the targets. Of these " + name + " notices a crash first: " + noticed +
         ".";
}

std::string not_met(const Judging& judging, const Counted& counted, const std::string& name,
                    const TargetJudged& worst) {
  const Outcome& outcome = counted.outcome();
  const scenario::Target& target = judging.targets[worst.target];
  const std::string asked = "\"" + scenario::text_as_typed(target) + "\"";
  const bool is_alone = outcome.settings == 1;
  const std::string who = is_alone ? "The setting" : "The nearest, " + name + ",";
  const std::string none = "None of " + std::to_string(outcome.settings) + " settings ";
  if (!worst.row) {
    return "No setting has the state that " + asked + " judges; expected " +
           (target.state == "dead" ? "detectors with dead_after." : "several monitors.");
  }
  if (worst.standing == Standing::beyond_evidence) {
    return "Nobody can promise " + asked +
           ": the record behind the scenario is too short to know of fewer than " +
           plain_number(*worst.rarest) +
           (target.of_cluster() ? " a week in the cluster" : " a month on a node") + ". Record " +
           plain_number(std::max(2.0, std::ceil(*worst.rarest / target.most))) +
           " times as long; flatline tune names the best setting until then.";
  }
  const bool is_measured = target.is_rate() || worst.measured.mean;
  if (!is_measured && !judging.missing.empty()) return judging.missing;
  if (worst.standing == Standing::undecided) {
    return (is_alone ? "" : none + "clearly meets the targets. ") + who + " may still miss " +
           asked + ": " + to_decide(judging, worst.target, worst.measured) + ".";
  }
  const double value = worst.measured.mean.value_or(report::kAbsent);
  return (is_alone ? "" : none + "meets the targets. ") + who + " misses " + asked + " with " +
         (target.is_rate() ? plain_number(value * scenario::period_of(target).factor)
                           : report::readable_time(value)) +
         (counted.can_tune() ? ". Let flatline tune search for one that meets them."
                             : ". Relax a target, or try other settings.");
}

}  // namespace

std::string to_decide(const Judging& judging, std::size_t target, const qos::Estimate& measured) {
  const std::string what = judging.simulated ? "simulate " : "take a trace ";
  const double times = std::max(2.0, std::ceil(times_as_long(judging, target, measured)));
  // No simulation narrows what the record leaves open.
  if (times >= kMuchLonger || judging.rarest_per_hour) return what + "much longer to know";
  const std::string out = what + plain_number(times) + " times as long to know";
  if (judging.simulated && judging.replications > 1)
    return out + " (--set replications=" + format_number(times * judging.replications) + ")";
  const bool fits =
      judging.simulated && judging.simulated->seconds() * times < (kLongestTime / 2).seconds();
  if (!fits) return out;
  const Duration duration = *judging.simulated * static_cast<std::int64_t>(times);
  return out + " (--set duration=" + format_duration(duration) + ")";
}

Result<double> times_to_decide(const report::TableLots& rows, const Judging& judging) {
  double times = 1;
  const auto done = whole_settings(rows)([&](const results::Table& lot) {
    const LotJudge judge(lot, judging);
    for (const SettingRows& setting : judge.settings()) {
      for (std::size_t t = 0; t < judging.targets.size(); ++t) {
        const TargetJudged judged = judge.judge(setting, t);
        const bool can_tell = judging.missing.empty() || judging.targets[t].is_rate();
        if (judged.standing == Standing::undecided && can_tell)
          times = std::max(times, times_as_long(judging, t, judged.measured));
      }
    }
    return Result<std::monostate>(std::monostate{});
  });
  if (!done) return done.problems();
  return times;
}

Result<Outcome> outcome_of(const report::TableLots& rows, const Judging& judging) {
  Counted counted(judging);
  const auto done = whole_settings(rows)([&](const results::Table& lot) {
    counted.add(lot);
    return Result<std::monostate>(std::monostate{});
  });
  if (!done) return done.problems();
  Outcome outcome = counted.outcome();
  const bool is_useful =
      counted.named() && (outcome.meeting == 0 || counted.named()->worst.standing == Standing::met);
  if (!is_useful) {
    outcome.sentence =
        std::string(outcome.meeting > 0 ? "The targets are met only by settings that suspect"
                                        : "No setting meets the targets, and all suspect") +
        " healthy nodes at more than one in ten heartbeats, or most of the time: try longer "
        "timeouts, and ask for few "
        "false alarms too (--at-most).";
    return outcome;
  }
  const Named& named = *counted.named();
  const auto name = report::name_of_row(rows, named.row);
  if (!name) return name.problems();
  outcome.sentence = outcome.meeting > 0 ? met(outcome, name.value(), named)
                                         : not_met(judging, counted, name.value(), named.worst);
  return outcome;
}

}  // namespace flatline::study
