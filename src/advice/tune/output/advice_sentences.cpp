// The sentences above the table of `tune`: the headline, the times and the false alarms.

#include <algorithm>
#include <cmath>
#include <format>

#include "base/months.hpp"
#include "base/rates.hpp"
#include "base/text.hpp"
#include "base/units.hpp"
#include "base/words.hpp"
#include "report/text/robustness_words.hpp"
#include "report/text/verdict_words.hpp"
#include "results/consequence.hpp"
#include "scenario/target_words.hpp"
#include "tune/output/advice_writer.hpp"
#include "tune/output/reasons.hpp"
#include "tune/output/shown_figures.hpp"
#include "tune/products/pace.hpp"
#include "tune/settings/setting_rules.hpp"

namespace flatline::study {
namespace {

bool is_too_slow(const Advice& advice, const Candidate& one) {
  for (std::size_t t = 0; t < advice.targets.size(); ++t) {
    if (!advice.targets[t].is_rate() && one.targets[t].standing != Verdict::met) return true;
  }
  return false;
}

}  // namespace

Sentences AdviceWriter::write() {
  lead_with_silences();
  if (leading_causes() == 0 && is_logged_cycle(advice_))
    say(out_.lead, "These alarms come about as fast as the setting can give them. " +
                       other_causes_text(advice_, true));
  if (advice_.chosen) {
    lead_with_choice(advice_.choice());
  } else {
    lead_with_range();
  }
  // A long list of doubts would push the answer off the screen.
  constexpr std::size_t kFewDoubts = 4;
  const std::vector<std::string> doubts = sentences_on(advice_.origin.doubts);
  const bool all_fit = doubts.size() <= kFewDoubts;
  for (const std::string& doubt : doubts)
    say(out_.closing, doubt, all_fit || out_.closing.empty() ? Need::always : Need::much);
  if (!all_fit)
    say(out_.closing, std::format("There are {} doubts in all; --why shows each.", doubts.size()));
  for (const std::string& aside : advice_.origin.left_aside)
    say(out_.closing, aside, advice_.outage_offer ? Need::much : Need::always);
  for (const systems::Conflict& conflict : advice_.conflicts)
    say(out_.closing, conflict.text,
        &conflict == &advice_.conflicts.front() ? Need::always : Need::much);
  if (advice_.traffic)
    say(out_.closing, traffic_sentence(*advice_.traffic, advice_.nodes), Need::much);
  close_on_causes();
  close_on_basis();
  close_on_question();
  for (const std::string& aside : advice_.asides) say(out_.closing, aside, Need::little);
  out_.spare = spare_.up_to(Need::much);
  return std::move(out_);
}

void AdviceWriter::lead_with_range() {
  const auto [quick, slow] = std::ranges::minmax(advice_.candidates, {}, [](const Candidate& one) {
    return one.detection_p99.mean.value_or(1e300);
  });
  const std::string first = time_text(advice_, quick.detection_p99.mean),
                    last = time_text(advice_, slow.detection_p99.mean);
  if (advice_.candidates.size() == 1)
    return say(out_.lead,
               std::format("As it is, {} {}.", name_of(quick), facts_of(advice_, quick)));
  say(out_.lead,
      std::format(
          "{} {}.", advice_.axis.empty() ? "These settings" : "These values of " + advice_.axis,
          results::consequence_of(advice_.protocol, advice_.state)
              .within("99 % of crashes", first == last ? first : first + " to " + last, true)));
}

void AdviceWriter::lead_with_choice(const Candidate& one) {
  say(out_.lead, advice_.lost_majority);
  const bool has_offer = advice_.outage_offer.has_value();
  say(out_.lead, (has_offer ? "Without that option: " : "") + headline(one));
  for (const std::string& sentence : advice_.on_costs) say(out_.lead, sentence);
  for (const std::string& reason : advice_.reasons) say(out_.lead, reason);
  // If the sentences so far have also spoken of another setting, "it" could be either.
  const bool follows_base = base_ != nullptr && base_ != &one &&
                            (advice_.calls_base_broken ||
                             (advice_.standing == Verdict::met && is_unshipped(advice_, *base_)));
  const bool is_swept = !advice_.sweep_headline.empty();
  const bool follows_other =
      follows_base || !advice_.on_costs.empty() || (!one.tripped_by.empty() && is_swept);
  std::string facts =
      std::format("{} {}.", follows_other ? "With " + name_of(one, base_) + ", it" : "It",
                  facts_of(advice_, one));
  if (const std::string more = comparison_with_silences(advice_); !more.empty())
    facts += " " + more;
  say(out_.lead, facts, has_offer ? Need::some : Need::always);
  // An offer gives no order, so it has more need of its table and of what was recorded.
  if (!is_offer_from_record())
    say(out_.lead, lost_heartbeats_sentence(one), has_offer ? Need::little : Need::always);
  say_other_times(one);
  const bool is_in_table = is_offer_from_record() || has_offer ||
                           (advice_.basis == Basis::assumed && advice_.standing == Verdict::met);
  if (!one.always_suspects || one.monthly.mean)
    say(out_.lead, rate_sentence(one), is_in_table ? Need::little : Need::always);
  if (is_offer_from_record()) say(out_.lead, lost_heartbeats_sentence(one), Need::little);
  say(out_.lead, report::worst_group_sentence(one.worst_group, one.average * kOnceAMonth,
                                              asked_period(advice_)));
  if (one.worst_group.empty() && one.average > 0 && for_report(one.monthly).is_range())
    say(out_.lead,
        report::unknown_group_sentence(one.average * kOnceAMonth, asked_period(advice_)));
  if (advice_.standing == Verdict::met) say(out_.lead, report::slow_group_sentence(advice_.groups));
  if (advice_.headroom)
    say(out_.lead, report::headroom_sentence(*advice_.headroom, advice_.candidates.size() > 1));
  if (advice_.is_fragile)
    say(out_.lead, "This choice is fragile. To allow for worse faults, add --headroom " +
                       format_number(conclusion::kUsualHeadroom) + ".");
  say(out_.lead, report::incident_sentence(advice_.incident), Need::much);
  const std::string needed = assumed_need(one);
  const bool is_by_estimate =
      needed.empty() && std::ranges::all_of(advice_.targets, &scenario::Target::is_rate);
  say(out_.lead, margin_sentence(one), is_by_estimate ? Need::much : Need::some);
  say(out_.lead, needed);
  if (one.time_lost_s && advice_.on_costs.empty())
    say(out_.lead,
        std::format("False alarms and undetected crashes then cost each node {} {} a month.",
                    advice_.basis == Basis::recording ? "at most" : "about",
                    round_time(*one.time_lost_s)),
        Need::some);
  if (advice_.other_end) say(out_.lead, other_end(advice_.candidates[*advice_.other_end]));
  if (advice_.standing == Verdict::missed && target_count() > 0 && one.defect != Defect::no_trust &&
      !advice_.unexplained && !has_other_cause())
    say(out_.lead, other_settings_sentence(advice_), Need::much);
  if (advice_.standing != Verdict::met && base_ != nullptr && base_->is_now &&
      base_->monthly.mean < one.monthly.mean && is_too_slow(advice_, *base_))
    say(out_.lead, std::format("The current {} makes fewer false alarms, but it is too slow.",
                               name_of(*base_, &one)));
  if (advice_.given_up_silence) say(out_.lead, given_up_sentence(*advice_.given_up_silence));
  constexpr double kNotablySlower = 2;
  if (base_ != nullptr && base_->detection_p99.mean > 0 &&
      one.detection_p99.mean > kNotablySlower * *base_->detection_p99.mean)
    say(out_.lead,
        std::format("The price: a crash goes undetected {} times as long as {}.",
                    report::rounded(*one.detection_p99.mean / *base_->detection_p99.mean),
                    base_->is_now               ? "with the current setting"
                    : base_->default_of.empty() ? "with your setting"
                                                : "with the default"),
        Need::some);
}

std::string AdviceWriter::headline_for_axis(const Candidate& one, const std::string& name) const {
  const auto is_low = [&](const Candidate& any) {
    return is_unshipped(advice_, any) && shipping_of(*any.system) == Shipping::below;
  };
  const bool is_quiet = one.monthly.mean.value_or(1) * static_cast<double>(advice_.nodes) < 1;
  const std::string why =
      !is_quiet || is_low(one)
          ? "makes the fewest false alarms"
          : std::format(
                "is the quickest that {}makes less than one false alarm a month{}",
                std::ranges::any_of(advice_.candidates, is_low) ? "makers ship and that " : "",
                one.machines() ? std::format(" on {} machines", name_of(*one.machines())) : "");
  return std::format("Of these values, {} {}.{}", name, why,
                     is_unshipped(advice_, one) ? " It is " + beyond_text(*one.system) + "." : "");
}

std::string AdviceWriter::headline_for_offer(const Candidate& one) const {
  if (leading_causes() > 0)
    return std::format(
        "Apart from these silences, {} is the quickest with the fewest false alarms.",
        name_of(one));
  if (is_hardly_any(one.count->expected))
    return std::format("Of these settings, {} is the quickest without a false alarm.",
                       name_of(one));
  return std::format("All these settings make false alarms; {} makes the fewest.", name_of(one));
}

// The search has found nothing better than a broken setting, which is still no advice to keep it.
std::string AdviceWriter::headline_for_broken(const Candidate& one, const std::string& name) const {
  const bool is_missed = advice_.standing == Verdict::missed;
  if (target_count() > 0)
    return std::format("As it is, {} {} {}.{}", name,
                       advice_.standing == Verdict::met ? "meets" : "may meet", your_targets(),
                       caveat(one));
  if (advice_.costs) return std::format("As it is, {} loses the least time.", name);
  if (one.count && !is_missed) return std::format("As it is, {} is broken.{}", name, caveat(one));
  return std::format("As it is, {} is broken, and no longer wait that was tried fixes it.", name);
}

std::string AdviceWriter::headline(const Candidate& one) const {
  const std::string name = name_of(one, base_);
  if (system_ != nullptr && !system_->fixed().empty()) {
    const char* does = advice_.standing == Verdict::met      ? "meets"
                       : advice_.standing == Verdict::missed ? "misses"
                                                             : "may meet";
    return target_count() == 0 ? system_->fixed()
                               : std::format("As it is, {} {} {}. {}", name, does, your_targets(),
                                             system_->fixed());
  }
  // `sweep` knows no --now, so its headline cannot say whether to keep or to change a setting.
  if (!advice_.sweep_headline.empty() && !advice_.keeps() && (base_ == nullptr || !base_->is_now))
    return advice_.sweep_headline;
  if (is_offer_from_record()) return headline_for_offer(one);
  // Such a setting stays for lack of a better one.
  const bool is_reprieved = one.standing > advice_.standing;
  if ((advice_.unexplained || (has_other_cause() && (target_count() == 0 || is_reprieved))) &&
      advice_.keeps()) {
    std::string order = order_of(advice_);
    order[0] = small_letter(order[0]);
    return std::format("Until you know the cause, {}.{}", order,
                       one.standing == Verdict::missed && target_count() > 0
                           ? std::format(" It misses {}.", your_targets())
                           : "");
  }
  if (one.defect == Defect::no_trust) return std::format("As it is, {} cannot work.", name);
  const bool is_missed = advice_.standing == Verdict::missed && target_count() > 0;
  if (advice_.form != Advice::Form::choices && advice_.keeps() && one.is_broken() && !is_missed)
    return headline_for_broken(one, name);
  const std::string beyond =
      is_unshipped(advice_, one) ? ", which is " + beyond_text(*one.system) : "";
  if (is_missed) {
    const auto holds = [](const JudgedFigure& target) {
      return target.standing == Verdict::met || target.is_by_one_off;
    };
    if (!one.tripped_by.empty() && one.standing == Verdict::missed &&
        std::ranges::all_of(one.targets, holds))
      return std::format(
          "No setting meets {0}, because of {1}. Apart from {1}, the best is {2}{3}.",
          your_targets(), one.tripped_by, name, beyond);
    if (one.is_broken() && one.standing != Verdict::missed)
      return std::format("No usable setting meets {}. The nearest is {}{}.", your_targets(), name,
                         beyond);
    if (advice_.candidates.size() == 1)
      return std::format("As it is, {} misses {}.", name, your_targets());
    const std::string none =
        advice_.asked.empty() && !advice_.ends_list ? "No setting" : "None of these settings";
    return std::format("{} meets {}. The nearest is {}{}.", none,
                       target_count() == 1 ? "your target" : "all your targets", name, beyond);
  }
  if (advice_.form == Advice::Form::choices && advice_.asked.size() == 1)
    return std::format("You asked about {}.", name);
  if (advice_.form == Advice::Form::choices) return headline_for_axis(one, name);
  if (!beyond.empty() && !advice_.keeps() && advice_.basis == Basis::assumed &&
      advice_.standing == Verdict::undecided)
    return std::format("No setting is proved to meet {}. The nearest is {}{}.", your_targets(),
                       name, beyond);
  if (!beyond.empty() && !advice_.keeps())
    return std::format(
        "{} would need {}{}. Measure before you go there.",
        target_count() > 0 || advice_.costs ? report::capital(your_targets()) : "You", name,
        beyond);
  if (advice_.basis == Basis::recording && advice_.standing != Verdict::met &&
      is_above_limit(one.estimate))
    return std::format(
        "No setting is likely to meet your limit. The nearest is {}, which may not be enough.",
        name);
  return order_of(advice_) + beyond + "." + range_warning(one) + caveat(one);
}

// Evidence may lead out of the range that vendors ship. The reader should know when it does.
std::string AdviceWriter::range_warning(const Candidate& one) const {
  if (advice_.basis == Basis::assumed || advice_.keeps() || !one.system) return "";
  const Shipping shipping = shipping_of(*one.system);
  const bool rises = base_ != nullptr && base_->dial <= one.dial;
  if (!is_far_out(*one.system) &&
      (shipping != Shipping::below || rises || one.system->shipped()->values.size() < 2))
    return "";
  return std::format(" This is {}.", beyond_text(*one.system));
}

// Says why the choice is not proved, or why the setting should stay as it is.
std::string AdviceWriter::caveat(const Candidate& one) const {
  if (target_count() == 0 && !advice_.costs && advice_.keeps() && one.count &&
      one.count->expected >= 1) {
    const bool is_few =
        !one.is_broken() && are_few(one.count->expected, *advice_.node_months, advice_.nodes);
    if (is_few && advice_.record && advice_.record->extent().seconds < kDay)
      return " So few alarms are no reason to change it yet, but the record is short.";
    return is_few ? " So few alarms are no reason to change it."
                  : " A somewhat longer wait would spare few of these alarms, so look for their "
                    "cause.";
  }
  if (advice_.standing == Verdict::met && !advice_.keeps() && base_ != nullptr &&
      is_unshipped(advice_, *base_))
    return std::format(" {} is {}.",
                       report::capital(base_->is_now ? "the current value" : "your value"),
                       beyond_text(*base_->system));
  if (advice_.standing == Verdict::met) return "";
  if (target_count() > 0 && one.standing == Verdict::met && one.system && fails_check(*one.system))
    return std::format(" That meets {} as simulated, but check would not pass it; see below.",
                       your_targets());
  if (!advice_.origin.doubts.empty() && advice_.standing == Verdict::undecided &&
      (one.count ? holds_as_read(one) : true))
    return " That holds only if the files were read rightly; see the doubt below.";
  switch (advice_.basis) {
    case Basis::assumed:
      if (!one.detection_p99.mean) return " The detection time is unknown.";
      if (!one.detection_p99.hi && is_too_slow(advice_, one))
        return " That is probably quick enough, but too few crashes could be simulated to prove "
               "it.";
      if (one.monthly.hi > 2 * one.monthly.mean.value_or(0))
        return std::format(
            " That is probably enough, but for the network the simulation proves only at most {} "
            "{}.",
            rates_.bound(*one.monthly.hi), rates_.unit());
      return " That is too close to your limit to tell.";
    case Basis::count:
      if (advice_.unexplained) return " It is not known whether that spares a false alarm.";
      if (advice_.keeps()) return " Your count is too small to prove your limit.";
      if (is_above_limit(one.monthly.mean)) return " That is probably not enough.";
      return " That is an estimate, with a margin: a count at the current setting cannot prove it.";
    case Basis::scenario:
      if (advice_.standing == Verdict::undecided)
        return " That may be enough, but the simulation cannot prove it.";
      break;
    case Basis::recording:
    case Basis::alarms:
      if (one.count->may_be_more)
        return " The record cannot tell how many false alarms so quick a setting makes.";
      if (advice_.basis == Basis::alarms && has_other_cause() && !advice_.keeps())
        return " The log cannot prove that this helps.";
      if (one.count->most > 0 && one.count->least > 0)
        return " That may not be enough, and the record cannot tell.";
      if (is_above_limit(one.estimate))
        return " That is an estimate, and may not be enough: the record is too short to prove "
               "your limit.";
      break;
  }
  return " That is an estimate: the record is too short to prove your limit.";
}

bool AdviceWriter::is_above_limit(const std::optional<double>& monthly) const {
  return std::ranges::any_of(advice_.targets, [&](const scenario::Target& target) {
    return target.is_rate() && monthly > target.most * monthly_per(target, advice_.nodes);
  });
}

bool AdviceWriter::holds_as_read(const Candidate& one) const {
  return std::ranges::all_of(advice_.targets, [&](const scenario::Target& target) {
    return !target.is_rate() || !advice_.record ||
           advice_.record->as_read(*one.count, target, conclusion::Bar::proof) == Verdict::met;
  });
}

// The second sentence has only the 99 % quantile. Targets on other times and on cuts need their own
// figures.
void AdviceWriter::say_other_times(const Candidate& one) {
  for (std::size_t t = 0; t < advice_.targets.size(); ++t) {
    const scenario::Target& target = advice_.targets[t];
    const bool is_usual =
        target.measure == "detection_time_p99_s" &&
        (target.state.empty() || (system_ != nullptr && target.state == system_->dial().state));
    if (!target.is_rate() && !is_usual)
      say(out_.lead, std::format("For \"{}\", it takes {}.", target.text,
                                 time_text(advice_, one.targets[t].found.mean)));
  }
  for (std::size_t s = 0; s < advice_.survives.size(); ++s) {
    if (advice_.survives[s].is_cut)
      say(out_.lead,
          std::format("It survives a cut of the network of {}; {} takes {}.",
                      survives_text(one.targets[advice_.targets.size() + s].found.mean),
                      advice_.survives[s].what, round_time(advice_.survives[s].length.seconds())));
  }
}

std::string AdviceWriter::watched_text() const {
  const AlarmExtent& extent = advice_.record->extent();
  if (advice_.basis == Basis::recording && !advice_.origin.known.empty())
    return advice_.origin.known;
  return long_time(extent.seconds) +
         (extent.nodes > 1 && extent.knows_nodes ? std::format(" on {} nodes", extent.nodes) : "");
}

// "The log has 20 changes of the leader in 19 hours"
std::string AdviceWriter::logged_text() const {
  const bool is_of_leader = advice_.record->observed().alarms().leader_changes.has_value();
  return std::format("The log has {}{} in {}",
                     so_many(std::llround(base_->count->most), is_of_leader ? "change" : "alarm"),
                     is_of_leader ? " of the leader" : "", watched_text());
}

std::string AdviceWriter::rate_sentence(const Candidate& one) const {
  const std::string limit = limit_clause(advice_);
  const std::string rate = rates_.phrase(one.monthly);
  switch (advice_.basis) {
    case Basis::assumed: {
      const auto machines = one.machines();
      return limit.empty() &&
                     machines.value_or(systems::Machines::usual) == systems::Machines::usual
                 ? ""
                 : std::format("{}, on {}: {}{}.", report::capital(rates_.alarms()),
                               machines ? std::string(name_of(*machines)) + " machines"
                                        : "the assumed pauses",
                               assumed_phrase(advice_, one, one.monthly.mean.value_or(0)), limit);
    }
    case Basis::scenario:
      return std::format("{}: {}{}.", report::capital(rates_.alarms()), rate, limit);
    case Basis::count:
      return std::format("{} {} {}{}{}.", advice_.record ? logged_text() + ", or" : "You count",
                         rates_.counted(*base_->monthly.mean), rates_.unit(),
                         advice_.keeps() || !one.monthly.mean
                             ? ""
                             : "; this would make " + rates_.rough(*one.monthly.mean),
                         limit);
    case Basis::recording:
      // In a short record, a small part of an alarm is a rate that matters.
      return std::format("False alarms in {}: {}. That is {}{}.", watched_text(),
                         is_hardly_any(one.count->expected) && one.monthly.mean > 0
                             ? report::rounded(one.count->expected) + " on average"
                             : count_text(one.count->expected),
                         rate, limit);
    case Basis::alarms:
      break;
  }
  const std::string had =
      std::format("{} had {} in {}", advice_.is_today_told ? "You" : "With the default you",
                  false_alarms_text(std::llround(base_->count->expected)), watched_text());
  const bool is_unsure =
      may_be_more(advice_.origin.doubts) || has_other_cause() || is_logged_cycle(advice_);
  const std::string left = advice_.keeps() || one.count->may_be_more
                               ? ""
                               : std::format("; {}{} would remain", is_unsure ? "at best " : "",
                                             count_text(one.count->expected));
  return std::format("{}{}.{}", had, left,
                     limit.empty() ? "" : std::format(" That is {}{}.", rate, limit));
}

std::string AdviceWriter::other_end(const Candidate& other) const {
  std::string suffices = !advice_.survives.empty() ? "waits long enough"
                         : advice_.seen            ? "is quiet enough if your count was a lucky one"
                                                   : "is quiet enough";
  if (advice_.survives.empty() && rates_.limit().empty())
    suffices = std::format("has fewer {}, {}", rates_.alarms(), rates_.phrase(other.monthly));
  return std::format("The slower {} {}, but it needs {} for a crash{}.",
                     name_of(other, &advice_.choice()), suffices,
                     time_text(advice_, other.detection_p99.mean),
                     is_unshipped(advice_, other) && !is_unshipped(advice_, advice_.choice())
                         ? " and is " + beyond_text(*other.system)
                         : "");
}

std::string beyond_text(const systems::System& system) {
  const char* side = shipping_of(system) == Shipping::above ? "more" : "less";
  const std::string basis = system.shipped()->basis;
  if (basis == "default only")
    return std::format("{} than makers ship (only the default, {})", side, shipped_text(system));
  return std::format("{} than makers {} ({})", side, basis == "shipped" ? "ship" : "ship or advise",
                     shipped_text(system));
}

std::string given_up_sentence(const systems::Silence& silence) {
  return std::format("What you give up: {} ({}) will make false alarms.", silence.what,
                     round_time(silence.length.seconds()));
}

Sentences sentences_of(const Advice& advice) {
  return AdviceWriter(advice).write();
}

}  // namespace flatline::study
