// The sentences in which `tune` says why a setting is broken, or why no other setting helps.

#include "tune/output/reasons.hpp"

#include <algorithm>
#include <array>
#include <format>

#include "base/months.hpp"
#include "base/text.hpp"
#include "base/words.hpp"
#include "product_study/survival.hpp"
#include "recordings/alarm_log.hpp"
#include "recordings/likely_causes.hpp"
#include "report/text/verdict_words.hpp"
#include "tune/output/advice_words.hpp"
#include "tune/output/spare_sentences.hpp"
#include "tune/settings/setting_rules.hpp"
#include "tune/settings/trial_setting.hpp"

namespace flatline::study {
namespace {

std::string defect_text(const Advice& advice, const Candidate& one) {
  if (one.defect == Defect::no_trust) return no_trust_text(advice);
  if (one.defect == Defect::no_pause) return "survives no pause at all";
  const bool is_hourly = one.defect == Defect::hourly;
  const std::string nodes = readable_count(static_cast<double>(advice.nodes));
  return std::format("makes more than one false alarm {}{}", is_hourly ? "an hour" : "a day",
                     advice.nodes == 1 ? ""
                     : is_hourly       ? " on all " + nodes + " nodes together"
                                       : " on each node");
}

bool misses_rate(const Advice& advice, const Candidate& one) {
  for (std::size_t t = 0; t < advice.targets.size(); ++t) {
    if (advice.targets[t].is_rate() && one.targets[t].standing == Verdict::missed) return true;
  }
  return false;
}

// Users of ping and pong know the wait for the pong, and take it for the timeout.
std::string mistaken_timeout(const Candidate& one) {
  if (!one.system || one.system->pace().interval.empty() || one.system->pace().is_answer ||
      one.detector != "fixed_timeout" || !one.system->is_given(one.system->dial().name))
    return "";
  const Duration* const timeout = std::get_if<Duration>(&*one.dial);
  if (timeout == nullptr || *timeout > one.interval) return "";
  return std::format(
      "The {0} counts from the last heartbeat. If {1} is the wait for an answer, the {0} is {2}.",
      one.system->dial().name, set_time(*timeout), set_time(*timeout + one.interval));
}

}  // namespace

std::string unseen_bound(const Advice& advice, double monthly, double unseen) {
  constexpr double kFarMore = 3;
  const RateWords rates(advice);
  const double most = monthly + unseen;
  return most > kFarMore * monthly && rates.number(most) != rates.number(0) ? rates.bound(most)
                                                                            : "";
}

std::string assumed_phrase(const Advice& advice, const Candidate& one, double monthly) {
  const RateWords rates(advice);
  const std::string bound = unseen_bound(advice, monthly, one.unseen);
  if (bound.empty()) return rates.phrase({monthly, {}, {}});
  return std::format("{} to {} {}", rates.number(monthly), bound, rates.unit());
}

std::string no_trust_text(const Advice& advice) {
  const bool leads = std::ranges::contains(std::array{"raft", "lease", "vrrp"}, advice.protocol);
  return std::format(
      "{}, even without faults: messages are lost, or come later than it waits for them",
      leads ? "cannot keep a single leader" : "never trusts some healthy nodes");
}

std::string lost_heartbeats_sentence(const Candidate& one) {
  if (!one.lost || one.always_suspects) return "";
  const auto [survived, timeout, next, is_over_tcp] = *one.lost;
  // The other side may give up by itself, and then no timeout helps.
  const auto* dial = one.dial ? std::get_if<Duration>(&*one.dial) : nullptr;
  const auto longer = one.system && dial != nullptr ? one.system->dialled(*dial * 2) : std::nullopt;
  const bool is_capped = longer && longer->over_network();
  if (survived == 0)
    return std::string(is_over_tcp ? "A single heartbeat that is one interval late"
                                   : "A single lost heartbeat") +
           " can make a false alarm" +
           (is_capped ? "." : ", unless the timeout is above " + set_time(next) + ".");
  constexpr std::int64_t kFew = 5;  // beyond that, one more hardly matters
  constexpr double kRounding = 1.05;
  std::string out = "It survives " + so_many(survived, "lost heartbeat");
  if (survived > 1) out += " in a row";
  if (one.survives_s && *one.survives_s * kRounding < (one.interval * survived).seconds())
    out += " if the others come on time";
  if (next == timeout && !is_capped && survived < kFew)
    out += std::format(", and {} with a slightly longer timeout", survived + 1);
  return out + ".";
}

void add_defects(const TuneRequest& request, Advice& advice) {
  const Candidate& one = advice.choice();
  const Candidate& base = advice.candidates[advice.base.value_or(*advice.chosen)];
  const bool opens_with_causes =
      advice.unexplained || (advice.causes && advice.causes->leading > 0 && !request.system);
  if (one.is_broken() && one.defect != Defect::no_trust && !misses_rate(advice, one) &&
      !opens_with_causes) {
    const bool follows_warning =
        advice.standing == Verdict::missed || (advice.keeps() && !request.has_wish());
    advice.reasons.push_back((follows_warning ? "It " : "But it ") + defect_text(advice, one) +
                             ".");
  }
  advice.calls_base_broken =
      base.is_broken() && !one.is_broken() && !advice.judges_alarms() && !advice.unexplained;
  if (advice.calls_base_broken)
    advice.reasons.push_back(std::format("{}, {}, is broken: it {}.",
                                         base.is_now               ? "Today's setting"
                                         : base.default_of.empty() ? "Your setting"
                                                                   : "The default",
                                         name_of(base, &one), defect_text(advice, base)));
  if (const std::string hint = mistaken_timeout(base); !hint.empty())
    advice.reasons.push_back(hint);
  if (!request.system) return;
  const std::optional<double> wait_s = wait_for_round_trips_s(request);
  const bool is_short = is_shorter(*one.system, wait_s);
  if (is_short || is_shorter(*base.system, wait_s))
    advice.reasons.push_back(std::format(
        "The makers of {} want {} to span at least {} round trips, which is {} here.{}",
        request.system->name(), advice.dial, report::rounded(request.system->dial().round_trips),
        readable_time(*wait_s), is_short ? " This setting is shorter." : ""));
}

bool is_logged_cycle(const Advice& advice) {
  constexpr double kFewestAlarms = 3;
  if (advice.basis != Basis::alarms) return false;
  const Candidate& today = advice.candidates[*advice.base];
  if (today.count->expected < kFewestAlarms) return false;
  const double every_s = *advice.node_months * kMonth / today.count->expected;
  return UnexplainedCount{0, every_s, today.detection_p99.mean.value_or(0)}.is_cycle();
}

std::vector<std::string> why_no_wait_helps(const Advice& advice) {
  constexpr double kRounding = 1.2, kMost = 1e6;
  const UnexplainedCount& count = *advice.unexplained;
  const std::string every = std::format("A node has one every {}", round_time(count.every_s));
  const std::string silence = round_time(count.silence_s);
  const systems::System* system = advice.system();
  const std::string sign =
      count.silence_s > kRounding * count.every_s
          ? std::format("{}, which leaves no time for a silence of {}.", every, silence)
      : count.is_cycle()
          ? std::format("{}, and each takes a silence of {}: hardly a heartbeat counts.", every,
                        silence)
          : std::format("You count {} times as many as {} would make.",
                        count.times_assumed > kMost
                            ? "over a million"
                            : readable_count(in_digits(count.times_assumed, 1)),
                        system == nullptr    ? "the scenario"
                        : system->machines() ? "rough machines"
                                             : "the assumed faults");
  return {"Do not count on a longer wait: pauses do not explain these false alarms. " + sign,
          other_causes_text(advice, count.is_cycle())};
}

std::string other_causes_text(const Advice& advice, bool is_cycle) {
  const Duration interval = advice.candidates[advice.base.value_or(0)].interval;
  const bool has_peers =
      !advice.protocol.empty() &&
      !std::ranges::contains(std::array{"lease", "session", "controller"}, advice.protocol);
  std::string causes = likely_causes(has_peers  ? AlarmSymptom::among_peers
                                     : is_cycle ? AlarmSymptom::back_to_back
                                                : AlarmSymptom::too_many);
  const bool is_own_service = advice.system() == nullptr || advice.system()->name() == "heartbeat";
  if (interval >= minutes(1) && is_own_service && !has_peers)
    causes = std::format(
        "But if a scheduler such as cron sends the heartbeats, it may start late or skip a run, "
        "and a timeout well above {} helps. {}",
        set_time(interval * 2), causes);
  return causes +
         " A slow link is one too, and there a longer wait does help: measure the round trip. See "
         "docs/guide/alarms.md.";
}

std::string other_settings_sentence(const Advice& advice) {
  const Candidate& one = advice.choice();
  if (!one.system) return "";
  const std::string scenario = one.system->scenario();
  std::vector<std::string> names, with_values;
  for (const systems::Parameter& other : one.system->parameters()) {
    const auto number = parse_number(other.value);
    const bool was_turned = other.name == advice.dial ||
                            (other.value != other.usual &&
                             std::ranges::count(one.values, other.name, &NamedValue::name) > 0);
    const auto is_of_return = [](const systems::Place& place) {
      return place.pointer.ends_with("/rise");
    };
    if (!other.is_setting || !(other.time || number) || was_turned ||
        std::ranges::any_of(one.system->places(other.name), is_of_return))
      continue;
    const auto changes_run = [&](std::int64_t halves) {
      const auto changed = one.system->with(
          other.name, other.time
                          ? format_duration(*other.time * halves / 2)
                          : format_number(number.value() * static_cast<double>(halves) / 2, 9));
      return changed && changed.value().scenario() != scenario;
    };
    if (!changes_run(4) && !changes_run(3) && !changes_run(1)) continue;
    names.push_back(other.name);
    with_values.push_back(other.name +
                          (other.value == other.usual ? "" : " (here " + other.value + ")"));
  }
  if (names.empty()) return "";
  return std::format("The wait also depends on {}. To search with another value:  --set {}=VALUE",
                     joined(with_values, " and "), names.size() == 1 ? names.front() : "NAME");
}

void add_survival(const Advice& advice, report::ChartPage& page) {
  if (!advice.chosen || advice.is_explained || !advice.survives.empty()) return;
  const Candidate& one = advice.choice();
  const std::string named = survival_sentence(advice.survival);
  if (named.empty() || !one.survives_s || one.always_suspects) return;
  const std::string longest = "The setting survives a pause of " + survives_text(one.survives_s);
  page.sections.push_back({"What it survives", {longest + ". " + named}, false});
}

std::string why_no_quicker(const Advice& advice) {
  const Candidate& one = advice.choice();
  if (!one.system || !one.system->fixed().empty()) return "";
  const std::vector<systems::Parameter> all = one.system->parameters();
  const std::string& range = std::ranges::find(all, advice.dial, &systems::Parameter::name)->range;
  const auto takes = [&](int quarters) {
    const auto lower = one.system->dialled(std::visit(
        [&](const auto& value) -> detect::Value {
          if constexpr (requires { value / 2; }) return value * quarters / 4;
          return value;
        },
        *one.dial));
    return lower && lower->dial_value() < *one.dial;
  };
  if (!takes(2) && !takes(3) && range != "any")
    return std::format("Nothing quicker was tried: for {}, {} takes {}.", advice.dial,
                       one.system->name(), range.substr(0, range.find(';')));
  constexpr double kFewBeats = 3;
  if (one.detection_p99.mean < kFewBeats * one.interval.seconds())
    return std::format("Nothing quicker can work while heartbeats come only every {}.",
                       set_time(one.interval));
  return std::format("Nothing quicker was tried. To try other values:  --axis {}=A,B", advice.dial);
}

std::string why_not_more_often(const TuneRequest& request) {
  const auto& loss = request.base().world.default_link.loss;
  return loss && loss->bursts
             ? "Sending more often does not help, because losses come in bursts."
             : "Sending more often does not help, because the silences last just as long.";
}

}  // namespace flatline::study
